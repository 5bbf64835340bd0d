//! A run on the workshop's page: the stage with its menus, the strip, the dock and the inspector, and no story.

use super::{LessonPage, Msg, Open};
use crate::checks::Verdict;
use crate::i18n::Text;
use crate::session::PropertyView;
use crate::sim::{MessageId, Micros, RecordId, digest_hex};
use crate::ui::browser::chunks::Chunk;
use crate::ui::model::act::{Act, Thing};

use crate::ui::stage::violation_card::Violation;
use crate::ui::widgets::notices::notices;
use std::cell::{Cell, OnceCell};
use std::rc::Rc;
use yew::prelude::*;

/// A recorded run is played in about so many seconds, unless the usual speed is quicker.
const PLAYING_S: u64 = 12;

/// A page that takes over what a lesson's page hears and shows. It is an object, so that lessons load none of its code.
pub trait Hosting {
    /// Stands in for the component's `update`.
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool;
    /// Stands in for its `view`.
    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html;
}

/// A [`Hosting`] as a property.
#[derive(Clone)]
pub struct Host(pub(super) Rc<dyn Hosting>);

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// How a run begins.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(in crate::ui) enum Opening {
    Stands,
    Plays,
    /// It is played from its start to its present moment.
    Replays,
}

/// What the page round the run shows of the present moment.
#[derive(Clone, PartialEq, Default)]
pub(in crate::ui) struct Moment {
    /// The function that ran in the last step.
    pub handler: &'static str,
    /// How many steps are behind.
    pub step: u32,
    /// It differs whenever the run's future may: in another branch, and after an act was taken back.
    pub history: (usize, usize),
    pub is_playing: bool,
    /// Whether the inspector is open.
    pub is_inside: bool,
    /// The message whose menu was opened last, until the run moves.
    pub picked: Option<MessageId>,
    /// The step and the record of the violation that the run stands at, or is played towards.
    pub failure: Option<(u32, RecordId)>,
    pub act: Callback<Act>,
    /// The id of a violated property, and what happened.
    pub broken: Option<(&'static str, Text)>,
}

/// The id of the property that was violated first, and what happened.
pub(in crate::ui) fn first_broken(properties: &[PropertyView]) -> Option<(&'static str, Text)> {
    let violations = properties.iter().filter_map(|it| match &it.verdict {
        Verdict::Violated(mark, why) => Some((mark.step, it.id, why)),
        _ => None,
    });
    let (_, id, why) = violations.min_by_key(|it| it.0)?;
    Some((id, why.clone()))
}

struct Workshop {
    opening: Cell<Option<Opening>>,
    /// The violation at which the run stood when it was opened, with its step.
    ending: OnceCell<(u32, Violation)>,
    /// A message, and the step at which it was picked.
    picked: Cell<Option<(MessageId, u32)>>,
    on_moment: Callback<Moment>,
    /// Draws the pane below the stage, given the strip.
    pane: fn(Html) -> Html,
}

impl Host {
    pub(in crate::ui) fn workshop(opening: Opening, on_moment: Callback<Moment>, pane: fn(Html) -> Html) -> Self {
        let opening = Cell::new(Some(opening));
        Self(Rc::new(Workshop { opening, ending: OnceCell::new(), picked: Cell::new(None), on_moment, pane }))
    }
}

impl Hosting for Workshop {
    fn update(&self, page: &mut LessonPage, ctx: &Context<LessonPage>, msg: Msg) -> bool {
        let (revision, is_frame) = (page.data.revision, matches!(msg, Msg::Frame(_)));
        if let Some(opening) = self.opening.take() {
            page.refresh();
            let step = page.data.status.as_ref().map(|status| status.step);
            if let Some(ending) = step.zip(page.data.violation.clone()) {
                self.ending.get_or_init(|| ending);
            }
            page.open_hosted(ctx, opening);
        }
        match msg {
            Msg::Act(Act::Presenter | Act::Quiz | Act::Continue | Act::StoryBack) => return false,
            Msg::Frame(_) if !page.playback.is_reading || page.playback.until.is_some() => page.skip_silence(),
            _ => {}
        }
        let has_changed = page.handle(ctx, msg);
        if let Some((_, violation)) = self.ending.get() {
            // The strip has no room for every node.
            page.data.actors = violation.guilty.clone();
        }
        if page.data.revision != revision || !is_frame {
            self.on_moment.emit(self.moment(page));
        }
        has_changed
    }

    fn view(&self, page: &LessonPage, ctx: &Context<LessonPage>) -> Html {
        if self.opening.get().is_some() {
            ctx.link().send_message(Msg::Here);
            return Html::default();
        }
        let Some(status) = &page.data.status else {
            return Html::default();
        };
        let (links, strings) = (&page.links, page.prefs.strings());
        html! {
            <>
                <section class="lesson__stage" aria-label={strings.stage_name} data-role="run"
                    data-step={status.step.to_string()} data-digest={page.data.digest.map(digest_hex)}
                    data-playing={page.is_playing().to_string()} onpointerenter={|_| Chunk::Tools.ahead()}>
                    { page.tool_bar() }
                    { page.stage() }
                </section>
                if page.free.report.is_some() { <div class="play play--caption">{ page.caused() }{ page.undo_and_repair() }</div> }
                if page.panes.inside { { page.inspector(ctx, status) } } else { { (self.pane)(page.strip(ctx, status)) } }
                <div class="workshop__dock">{ page.dock(ctx, status) }</div>
                { notices(strings, &page.news.notices, &links.dismiss) }
                { page.overlay(ctx) }
                { page.live_region() }
            </>
        }
    }
}

impl Workshop {
    fn moment(&self, page: &LessonPage) -> Moment {
        let Some(run) = &page.run else {
            return Moment::default();
        };
        let (run, shown) = (run.borrow(), &page.data);
        let step = run.status().step;
        self.picked.set(match page.panes.open {
            Some(Open::Menu(Thing::Message(message))) => Some((message, step)),
            _ => self.picked.get().filter(|it| it.1 == step),
        });
        let here = shown.violation.as_ref().map(|it| (step, it.record));
        let ahead = self.ending.get().filter(|_| shown.branches.len() == 1);
        let branch = shown.branches.iter().find(|it| it.current);
        Moment {
            handler: run.handler(page.lang()).map_or("", |it| it.function),
            step,
            history: (branch.map_or(0, |it| it.id), page.source.begun),
            is_playing: page.is_playing(),
            is_inside: page.panes.inside,
            picked: self.picked.get().map(|it| it.0),
            failure: here.or(ahead.map(|(step, it)| (*step, it.record))),
            act: page.links.act.clone(),
            broken: first_broken(&shown.properties),
        }
    }
}

impl LessonPage {
    fn open_hosted(&mut self, ctx: &Context<Self>, opening: Opening) {
        self.modes.watch();
        self.panes.inside = false;
        let Some(status) = self.data.status.clone() else {
            return;
        };
        match opening {
            Opening::Plays if self.data.violation.is_none() => self.play(),
            Opening::Replays if !self.playback.still && status.now > Micros::ZERO => {
                // Silence is skipped, so few steps take little time however far apart they are.
                let busy_ms = status.now.as_ms().min(u64::from(status.step) * 8);
                self.playback.speed_milli = self.playback.usual_milli.max((busy_ms / PLAYING_S).min(1_000) as u32);
                self.source.brought_at = Some((status.step, status.now));
                self.replay(ctx);
            }
            _ => {}
        }
    }

    /// While nothing is on its way, time closes in on the next event.
    fn skip_silence(&mut self) {
        let Some(run) = self.run.as_ref().filter(|_| self.is_playing() && self.story_state.drive.is_none()) else {
            return;
        };
        let mut run = run.borrow_mut();
        let status = run.status();
        if let (None, Some(next_at)) = (run.shortest_way(), status.next_at) {
            let end = self.playback.until.map_or(next_at, |(_, at)| at.min(next_at));
            run.advance(status.now + Micros(end.since(status.now).0 / 16), 1);
        }
    }
}
