//! Shows the run of a student's program: the stage with its menus, the debugger, the dock and the inspector.
//!
//! After each change it reports a [`Moment`] to the page, which highlights the lines of the program that ran.

use super::debugger::Debugger;
use crate::checks::Verdict;
use crate::i18n::Text;
use crate::session::PropertyView;
use crate::sim::{MessageId, Micros, RecordId};
use crate::ui::browser::animation::reduced_motion;
use crate::ui::lesson_page::driver::{Driver, Msg};
use crate::ui::lesson_page::views::{dock, inspector, layout, play_panel, stage};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Modes;
use crate::ui::model::player::clock::Target;
use crate::ui::model::player::overlays::Overlay;
use crate::ui::model::player::violation::FailedProperty;
use crate::ui::model::player::{PageKind, RunId, RunPlayer};
use crate::ui::model::run::OpenedRun;
use crate::ui::model::thing::Thing;
use yew::prelude::*;

/// The intended length of a replay in seconds. It is shorter if the usual speed is quicker.
const REPLAY_S: u64 = 12;
/// An estimate of the virtual time that a replay spends on each step, given that idle time is skipped.
const STEP_MS: u64 = 8;
/// The fastest replay, in thousandths of real time.
const SPEED_MILLI_MAX: u64 = 1_000;

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Start {
    Paused,
    Playing,
    /// The run is played from its beginning to its present moment.
    Replaying,
}

/// What the editor and the debugger know of the run's present moment.
#[derive(Clone, PartialEq, Default)]
pub struct Moment {
    pub run: RunId,
    pub step: u32,
    /// The program's function that ran in that step.
    pub handler: &'static str,
    pub is_playing: bool,
    pub has_inspector: bool,
    /// The message whose menu was opened last, until the run moves.
    pub picked: Option<MessageId>,
    /// The step and the event of the violation that the run is paused at, or is played towards.
    pub failure: Option<(u32, RecordId)>,
    /// See [`first_broken`].
    pub broken: Option<(&'static str, Text)>,
    /// Sends a command to the run.
    pub on: Callback<Command>,
}

/// The id of the property that was violated first, and what happened.
pub fn first_broken(properties: &[PropertyView]) -> Option<(&'static str, Text)> {
    let violations = properties.iter().filter_map(|property| match &property.verdict {
        Verdict::Violated(mark, why) => Some((mark.step, property.id, why)),
        _ => None,
    });
    violations.min_by_key(|(step, ..)| *step).map(|(_, id, why)| (id, why.clone()))
}

#[derive(Properties, PartialEq, Clone)]
pub struct Props {
    pub run: OpenedRun,
    pub start: Start,
    pub on_moment: Callback<Moment>,
}

pub struct RunStage {
    player: RunPlayer,
    driver: Driver,
    /// The violation at which the run was opened, with its step.
    failure: Option<(u32, FailedProperty)>,
    /// [`Moment::picked`], with the step at which its menu was open.
    picked: Option<(u32, MessageId)>,
}

impl Component for RunStage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut driver = Driver::new(ctx.link());
        let modes = Modes::watching(None, ctx.props().run.0.clone());
        let mut player = RunPlayer::new(modes, PageKind::Other, driver.lang(), driver.platform());
        let (asks_questions, stops_at_violations) = (false, true);
        player.set_interruptions(asks_questions, stops_at_violations);
        driver.sync(&mut player);
        let end = player.snapshot().status.clone();
        let failure = player.snapshot().violation.clone().map(|violation| (end.step, violation));
        if ctx.props().start == Start::Playing && failure.is_none() {
            driver.command(&mut player, Command::Resume);
        } else if ctx.props().start == Start::Replaying && !reduced_motion() && end.now > Micros::ZERO {
            let busy_ms = end.now.as_ms().min(u64::from(end.step) * STEP_MS);
            driver.command(&mut player, Command::SeekStep(0));
            // Virtual milliseconds per real second are thousandths of real time.
            let speed_milli = (busy_ms / REPLAY_S).min(SPEED_MILLI_MAX) as u32;
            player.replay_to(end.step, end.now, Some(speed_milli));
            driver.command(&mut player, Command::Resume);
        }
        let mut stage = Self { player, driver, failure, picked: None };
        ctx.props().on_moment.emit(stage.moment());
        stage
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        if matches!(msg, Msg::Frame(_)) {
            skip_idle_time(&self.player);
        }
        let revision = self.player.snapshot().revision;
        let must_render = self.driver.update(&mut self.player, msg);
        if self.player.snapshot().revision != revision {
            ctx.props().on_moment.emit(self.moment());
        }
        must_render
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let view = &mut self.driver.view(&self.player);
        if let Some((_, violation)) = &self.failure {
            // The history strip shows the nodes that the violation involves.
            view.lane_nodes = violation.nodes.clone();
        }
        html! {
            <>
                { stage::with_tools(view, stage::stage(view)) }
                if let Some(account) = play_panel::consequences(view) {
                    <div class="play play--caption">{ account }{ play_panel::undo_and_repair(view) }</div>
                }
                { inspector::inspector(view).unwrap_or_else(|| html! { <Debugger strip={layout::strip(view)} /> }) }
                <div class="workshop__dock">{ dock::dock(view) }</div>
                { layout::overlays(view) }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.driver.move_focus();
    }
}

impl RunStage {
    fn moment(&mut self) -> Moment {
        let snapshot = self.player.snapshot();
        let step = snapshot.status.step;
        self.picked = match self.player.overlays().current() {
            Some(Overlay::Menu(Thing::Message(message))) => Some((step, *message)),
            _ => self.picked.filter(|(picked_at, _)| *picked_at == step),
        };
        let failure_here = snapshot.violation.as_ref().map(|violation| (step, violation.record));
        // An act of the student forks a branch, in which the original failure may not happen.
        let is_original_run = snapshot.branches.len() == 1;
        let failure_ahead = self.failure.as_ref().filter(|_| is_original_run);
        Moment {
            run: self.player.run_id(),
            step,
            handler: self.player.run().borrow().handler(self.driver.lang()).map_or("", |handler| handler.function),
            is_playing: self.player.clock().is_running(),
            has_inspector: self.player.panels().has_inspector(),
            picked: self.picked.map(|(_, message)| message),
            failure: failure_here.or(failure_ahead.map(|(step, violation)| (*step, violation.record))),
            broken: first_broken(&snapshot.properties),
            on: self.driver.callbacks().command.clone(),
        }
    }
}

/// Shortens the waits in which no message is in flight: each frame skips a sixteenth of the time to the next event.
/// This applies to a replay, and to free play unless that is at reading speed.
fn skip_idle_time(player: &RunPlayer) {
    let end = match player.clock().target() {
        Some(Target::ReplayEnd(_, at)) => *at,
        None if !player.clock().is_at_reading_speed() => Micros::MAX,
        _ => return,
    };
    let mut run = player.run().borrow_mut();
    let status = run.status();
    let is_network_quiet = || run.shortest_way().is_none();
    if let Some(next_at) = status.next_at.filter(|_| player.clock().is_running() && is_network_quiet()) {
        let wait = next_at.min(end).since(status.now);
        let steps_max = 1;
        run.advance(status.now + Micros(wait.0 / 16), steps_max);
    }
}
