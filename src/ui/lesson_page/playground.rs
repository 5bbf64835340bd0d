//! The page in a playground: its presses, its switch and its pace. Part of the chunk `actions`.

use super::LessonPage;
use crate::i18n::fill;
use crate::session::Session;
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::model::modes::{Event, STORY_TAB};
use crate::ui::model::run::RunCell;
use crate::ui::model::stage_tool::StageTool;
use crate::ui::model::standstill::Motion;
use crate::ui::widgets::notices::Tone;
use kit::session::playground::{Player, PlaygroundView, Tick};
use yew::Context;

/// What is to be pressed next.
const NEXT: &str = ".playground .btn--primary[data-role=suggestion], .playground [data-role=side]";

/// What a clicker's Next does in a playground, in this order.
#[derive(Copy, Clone)]
pub(super) enum Press {
    Suggestion(usize),
    /// Skips to this time, at which the outcomes are known.
    Outcome(Micros),
    OtherSide,
    /// An act that is only offered. It shows the limits of the safeguard, so it is done with that.
    Optional(usize),
    Leave,
}

impl LessonPage {
    pub(super) fn with_player<T>(&mut self, work: impl FnOnce(&mut Player, &mut dyn Session) -> T) -> Option<T> {
        let (player, run) = (self.modes.player_mut()?, self.run.as_ref()?);
        Some(work(player, &mut **run.borrow_mut()))
    }

    pub(super) fn open_playground(&mut self) {
        self.panes.inside = false;
        self.change(Event::Playground);
        self.attention.focus = Some(NEXT);
        self.refresh();
    }

    pub(super) fn enter_playground(&mut self) {
        self.free.tool = StageTool::Look;
        self.playback.choose(None);
        self.play_or_rest();
    }

    /// Shows what is under way, or else waits for the next act.
    pub(super) fn play_or_rest(&mut self) {
        if self.with_player(|player, _| player.is_under_way()) == Some(true) {
            self.play();
        } else {
            self.playback.stop();
            self.playback.motion = Motion::Rests;
        }
    }

    /// A playground that came by a link is the reader's from their first press on.
    fn own_playground(&mut self) {
        if let Some(first) = self.with_player(|player, _| player.first_step()) {
            self.modes.own_from(first);
        }
        (self.panes.banner, self.panes.open) = (false, None);
        (self.playback.until, self.free.skip_to) = (None, None);
        self.news.notices.retain(|notice| notice.offer.is_none());
        self.leave_drive();
    }

    pub(super) fn suggest(&mut self, place: usize) {
        let view = self.free.playground.as_ref();
        if !view.is_some_and(|view| view.suggestions.get(place).is_some_and(|it| it.is_possible)) {
            return;
        }
        self.own_playground();
        if self.with_player(|player, run| player.press(run, place)) == Some(Tick::Refused) {
            self.tell_refusal();
        }
        if !self.is_playing() {
            self.play_or_rest();
        }
        // The focus goes on to the next button.
        if crate::ui::browser::focus::is_on_page("[data-role=suggestion]:focus") {
            self.attention.focus = Some(NEXT);
        }
        self.refresh();
    }

    pub(super) fn switch_side(&mut self, side: usize) {
        if self.free.playground.as_ref().is_none_or(|view| view.side == side) {
            return;
        }
        self.with_player(Player::switch);
        self.own_playground();
        self.stage_run();
        self.free.reset();
        self.free.tool = StageTool::Look;
        self.play_or_rest();
        self.refresh();
    }

    pub(super) fn next_press(&self) -> Option<Press> {
        let (view, player) = (self.free.playground.as_ref()?, self.modes.shown().player.as_ref()?);
        let offered = view.suggestions.iter().position(|it| it.is_possible && !it.is_done && !it.starts_over);
        Some(match (view.next, view.horizon) {
            (Some(next), _) => Press::Suggestion(next),
            (_, Some(horizon)) if player.is_under_way() || !view.is_settled => Press::Outcome(horizon),
            _ if view.side == 0 && !self.free.has_compared => Press::OtherSide,
            _ => offered.map_or(Press::Leave, Press::Optional),
        })
    }

    pub(super) fn playground_onward(&mut self, ctx: &Context<Self>) -> Option<()> {
        match self.next_press()? {
            Press::Suggestion(place) => self.suggest(place),
            Press::Outcome(horizon) => self.skip_to(horizon),
            Press::OtherSide => self.switch_side(1),
            Press::Optional(place) => {
                self.switch_side(0);
                self.finish_animation(ctx);
                self.free.has_compared = true;
                self.suggest(place);
            }
            Press::Leave => self.next_story().unwrap_or_else(|| self.back_to_story()),
        }
        Some(())
    }

    /// A clicker's Back: the same in reverse.
    pub(super) fn playground_back(&mut self) -> Option<()> {
        match self.free.playground.as_ref()? {
            view if view.side == 1 => self.switch_side(0),
            view if view.has_acts => self.undo(),
            _ => self.back_to_story(),
        }
        Some(())
    }

    pub(super) fn back_to_story(&mut self) {
        if self.panes.presenter {
            self.links.ask.emit(super::Ask::Tab(STORY_TAB));
        }
    }

    /// The time at which the playground has something to do.
    pub(super) fn playground_due_at(&self, run: &RunCell) -> Option<Micros> {
        self.modes.shown().player.as_ref()?.next_at(&**run.borrow())
    }

    /// Does that. Returns whether play has ended.
    pub(super) fn tick_playground(&mut self) -> bool {
        match self.with_player(Player::tick) {
            // A suggestion does not stop the run before the learner's own act has had its consequences.
            Some(Tick::Rests) if self.is_own_act_unfinished() => self.free.skip_to = None,
            Some(Tick::Rests) => {
                self.free.skip_to = None;
                self.play_or_rest();
                self.refresh();
            }
            Some(Tick::Refused) => self.tell_refusal(),
            _ => {}
        }
        !self.is_playing()
    }

    fn is_own_act_unfinished(&self) -> bool {
        let has_more = self.free.report.as_ref().is_some_and(|report| report.next_at.is_some());
        self.free.playground.as_ref().is_some_and(|view| view.has_own_acts && (has_more || !view.is_settled))
    }

    /// A step by hand, if what the playground has to do comes before the world's next event.
    pub(super) fn step_playground(&mut self) -> Option<()> {
        self.with_player(|player, run| {
            let is_first = |due: &Micros| run.status().next_at.is_none_or(|at| at > *due);
            let due = player.next_at(run).filter(is_first)?;
            Some(run.advance(due, 1))
        })??;
        self.playback.stop();
        self.tick_playground();
        self.refresh();
        Some(())
    }

    fn tell_refusal(&mut self) {
        self.notify(Tone::Info, PlayStrings::of(self.lang()).not_possible.to_owned());
    }

    /// Both outcomes, for a screen reader. Those that hold only so far are not read out at every change.
    pub(super) fn spoken_outcomes(&self) -> Option<String> {
        let view = self.free.playground.as_ref().filter(|view| view.is_settled || view.is_resting)?;
        let (strings, both) = (PlayStrings::of(self.lang()), view.outcomes.as_ref()?.iter().enumerate());
        Some(
            both.map(|(side, it)| fill(strings.side_outcome, &[&side_label(view, side, strings), &it.words])).collect(),
        )
    }
}

/// The name of a side, with the moment of its outcome unless that is settled and of the present.
pub(super) fn side_label(view: &PlaygroundView, side: usize, strings: &PlayStrings) -> String {
    let name = &view.sides[side];
    match view.compared_at {
        Some(at) => fill(strings.side_at, &[name, &at.to_string()]),
        None if view.is_settled || view.horizon.is_none() => name.clone(),
        None => fill(strings.side_so_far, &[name]),
    }
}
