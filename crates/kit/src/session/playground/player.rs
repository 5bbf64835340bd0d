//! [`Player`] controls a playground: its suggestion buttons, the switch between its sides, and the playback speed.
//!
//! A *press* of a suggestion puts its inputs on the `Agenda`, and `tick` injects them when they are due. Playback
//! pauses at the *rest*, once their effects have been shown. The outcomes are final no earlier than the *horizon*,
//! which may be later.
//!
//! A suggestion that *catches* a message is *armed* when pressed, and acts only when that message is in flight.
//! *Reading speed* is the speed at which labels can be read; playback is faster where that would take too long.

use super::acts::{Acts, LearnerInput};
use super::agenda::Agenda;
use super::answer::Answer;
use super::comparison::Comparison;
use super::setup::{Open, Setup, Side};
use crate::board::Remedy;
use crate::session::lesson::playground::PLAYGROUND_SEED;
use crate::session::narration::report::last_gesture;
use crate::session::play::remedies::remedies;
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::sim::{Input, Micros};

/// The real seconds that playback may take: for the effects of one press, and up to the final outcomes.
const PRESS_S: f64 = 5.5;
const OUTCOME_S: f64 = 9.0;
/// A link with more inputs or steps than this opens as free play, since reading its acts would hold up the page.
const RESUMED_INPUTS_MAX: usize = 100;
const RESUMED_STEPS_MAX: u32 = 30_000;

/// What a playground did after its run had moved.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tick {
    /// Nothing.
    Idle,
    /// It injected inputs of a press.
    Acted,
    /// An input of a press was not possible.
    Refused,
    /// The run has shown what the presses cause, and should stand still.
    Rests,
}

/// Plays a playground. Each method takes the run that the player was made for.
pub struct Player {
    pub(super) setup: Setup,

    pub(super) side: Side,
    pub(super) acts: Acts,
    pub(super) agenda: Agenda,
    pub(super) comparison: Option<Comparison>,
    pub(super) answer: Option<Answer>,
    /// See [`Acts::rest_and_horizon`].
    pub(super) rest_and_horizon: Option<(Micros, Micros)>,
    /// Whether the run is on its way to a rest. After an act of the learner's own it plays on.
    pub(super) will_rest: bool,
    /// The multiple of reading speed that keeps playback within `PRESS_S` or `OUTCOME_S`.
    haste: f64,
    /// The repairs of the faults that belong to the prepared start.
    start_remedies: Vec<Remedy>,
}

impl Player {
    /// Whether there is a playground that goes with a run.
    pub fn exists_for(run: &Session) -> bool {
        run.state.world.playground(&run.params).is_some()
    }

    /// Whether the run's playground belongs to a story other than the lesson's first.
    pub fn is_of_later_story(run: &Session) -> bool {
        let playground = run.state.world.playground(&run.params);
        playground.is_some_and(|it| it.plan().question.is_some())
    }

    /// Opens the playground that goes with the run `like`, at its start and with the safeguard.
    pub fn start(like: &Session, open: Open) -> Option<(Self, Box<Session>)> {
        let setup = Setup::of(like, open)?;
        let run = Box::new(setup.starts[Side::With].fork());
        Some((Self::new(setup, Side::With), run))
    }

    /// The player of a run that began in a playground.
    pub fn resume(run: &Session, open: Open) -> Option<Self> {
        let branch = run.branch();
        if run.seed != PLAYGROUND_SEED || branch.script.0.len() > RESUMED_INPUTS_MAX || branch.steps > RESUMED_STEPS_MAX
        {
            return None;
        }
        let setup = Setup::of(run, open)?;
        let side = setup.side_of(run)?;
        let mut player = Self::new(setup, side);
        player.update(run);
        Some(player)
    }

    fn new(setup: Setup, side: Side) -> Self {
        let start = &setup.starts[Side::With];
        let staging = start.staging(Micros::ZERO, None, Lang::En);
        Self {
            start_remedies: remedies(start, &staging, Lang::En),
            setup,
            side,
            acts: Acts::default(),
            agenda: Agenda::default(),
            comparison: None,
            answer: None,
            rest_and_horizon: None,
            will_rest: false,
            haste: 1.0,
        }
    }

    /// The step from which on the acts are the learner's.
    pub fn first_step(&self) -> u32 {
        self.setup.starts[self.side].state.at.steps
    }

    /// Whether a repair would undo the start.
    pub fn undoes_start(&self, remedy: &Remedy) -> bool {
        let mut all = self.start_remedies.iter();
        all.any(|own| own.inputs == remedy.inputs)
    }

    /// Catches up with the acts of the run.
    pub fn update(&mut self, run: &Session) {
        if self.acts.update(&self.setup, run, &self.agenda) {
            self.comparison = None;
            self.answer = Answer::of(&self.setup, (self.side, run), &self.acts, self.answer.take());
            self.rest_and_horizon = self.acts.rest_and_horizon(&self.setup);
        }
    }

    /// Prepares for an act of the learner's own. The start cannot be changed, and a new branch has no presses planned.
    pub fn before_act(&mut self, run: &mut Session) {
        let start = &self.setup.starts[self.side];
        if (run.state.at.steps, run.now) < (start.state.at.steps, start.now) {
            run.go_before(start.state.at.steps, start.now);
        }
        if run.status().in_past {
            self.agenda.planned.clear();
        }
        (self.will_rest, self.agenda.is_armed_last) = (false, false);
    }

    /// Follows a suggestion now. The press before it is first played to its end, so quick presses give the same run.
    pub fn press(&mut self, run: &mut Session, suggestion: usize) -> Tick {
        self.agenda.is_armed_last = self.setup.moves(suggestion).catches;
        if self.agenda.is_armed_last {
            self.agenda.armed = Some(suggestion);
            return Tick::Idle;
        }
        self.finish(run);
        let starts_over = self.setup.plan().suggestions[suggestion].starts_over;
        if let Some(first) = self.acts.presses.first().filter(|_| starts_over) {
            run.go_before(first.step, first.at);
        }
        self.before_act(run);
        let (moves, from) = (self.setup.moves(suggestion), run.now);
        let inputs = moves.inputs.iter().map(|(at, offer)| (from + *at, *offer));
        self.agenda.planned = inputs.collect();
        (self.agenda.busy_until, self.will_rest) = (from + moves.span, true);
        let tick = self.tick(run);
        self.hurry(run);
        tick
    }

    /// Plays the rest of the press that is under way, at once.
    fn finish(&mut self, run: &mut Session) {
        while self.is_busy(run) {
            let end = self.agenda.busy_until;
            let until = self.agenda.next_at(&self.setup, run).map_or(end, |at| at.min(end)).max(run.now);
            while run.next_at().is_some_and(|at| at <= until) {
                if !run.step() {
                    return;
                }
            }
            run.wait_until(until);
            if run.now < until {
                return;
            }
            self.tick(run);
        }
    }

    /// Whether a press is still being played.
    pub(super) fn is_busy(&self, run: &Session) -> bool {
        !self.agenda.planned.is_empty() || self.will_rest && run.now < self.agenda.busy_until
    }

    /// The virtual time that playback is heading for, and how many real seconds it may take. `None` before any act.
    fn goal(&self) -> Option<(Micros, f64)> {
        let (rest, horizon) = self.rest_and_horizon?;
        let Some((last_at, _)) = self.agenda.planned.last() else {
            let end = if self.will_rest { rest } else { horizon };
            return Some((end, if end < horizon { PRESS_S } else { OUTCOME_S }));
        };
        // Inputs are still planned, and `rest` and `horizon` do not include those yet.
        let end = self.agenda.busy_until;
        let settled = end.max(*last_at + self.setup.plan().settles_in);
        let needs_another_press = rest < horizon;
        Some(if needs_another_press { (end, PRESS_S) } else { (settled, OUTCOME_S) })
    }

    /// Sets the pace after an act.
    pub fn hurry(&mut self, run: &Session) {
        self.update(run);
        self.haste =
            self.goal().map_or(1.0, |(end, seconds)| self.agenda.clone().reading_s(&self.setup, run, end) / seconds);
    }

    /// How many times faster than reading speed the run plays now.
    pub fn haste(&self, run: &Session) -> f64 {
        let goal = self.goal().filter(|(end, _)| run.now < *end);
        goal.map_or(1.0, |_| self.haste.max(1.0))
    }

    /// The time beyond which the run must not go before [`Self::tick`].
    pub fn next_at(&self, run: &Session) -> Option<Micros> {
        let goal = self.goal().map(|(end, _)| end);
        let goal = goal.filter(|end| self.will_rest || *end > run.now);
        let next = goal.into_iter().chain(self.agenda.next_at(&self.setup, run));
        next.min().map(|at| at.max(run.now))
    }

    /// Does what is due, after the run has reached a time.
    pub fn tick(&mut self, run: &mut Session) -> Tick {
        if let Some(was_possible) = self.agenda.perform(&self.setup, run) {
            self.update(run);
            return if was_possible { Tick::Acted } else { Tick::Refused };
        }
        let has_reached_goal = self.goal().is_none_or(|(end, _)| end <= run.now);
        if self.will_rest && has_reached_goal && self.agenda.planned.is_empty() {
            self.will_rest = false;
            return Tick::Rests;
        }
        Tick::Idle
    }

    /// Whether a press or a replay is being shown.
    pub fn is_under_way(&self) -> bool {
        self.will_rest
    }

    /// Takes back the last press or act as a whole.
    pub fn undo(&mut self, run: &mut Session) {
        // The press of each input, from the latest back to the last input that was not suggested.
        let mut presses = self.acts.all.iter().rev().map_while(|act| Some(self.acts.presses[act.part_of?.0]));
        let (mut armed, mut press) = (self.agenda.armed, presses.next());
        // A suggestion that waits for a message was pressed before the one that sent the message. So undo the sending,
        // and let the first wait again.
        let caught = press.filter(|it| armed.is_none() && self.setup.moves(it.suggestion).catches);
        if let Some((caught, sent)) = caught.zip(presses.next()) {
            (armed, press, self.agenda.is_armed_last) = (Some(caught.suggestion), Some(sent), false);
        }
        // If the last thing done was to arm a suggestion, undoing it leaves the run as it is.
        let only_disarms = armed.take_if(|_| self.agenda.is_armed_last).is_some();
        let rewind_to = match press {
            _ if only_disarms => None,
            Some(press) => Some((press.step, press.at)),
            None => last_gesture(run, self.first_step()),
        };
        if let Some((step, at)) = rewind_to {
            run.take_back(step, at);
        }
        (self.agenda, self.will_rest) = (Agenda::default(), false);
        self.update(run);
        (self.agenda.armed, self.agenda.is_armed_last) = (armed, self.acts.all.is_empty());
    }

    /// Compares both sides at the run's moment and looks ahead, until that is done or it is `time_to_stop`. Returns
    /// whether it is done.
    pub fn work(&mut self, run: &Session, time_to_stop: &dyn Fn() -> bool) -> bool {
        if !self.compare(run, time_to_stop) {
            return false;
        }
        let ready = self.comparison.as_mut().zip(self.rest_and_horizon).filter(|_| self.agenda.planned.is_empty());
        ready.is_none_or(|(comparison, (_, horizon))| {
            comparison.look_ahead(&self.setup, (self.side, run, &self.acts), horizon, time_to_stop)
        })
    }

    fn compare(&mut self, run: &Session, time_to_stop: &dyn Fn() -> bool) -> bool {
        let (setup, Some((_, horizon))) = (&self.setup, self.rest_and_horizon) else {
            return true;
        };
        let comparison = self.comparison.get_or_insert_with(|| Comparison::new(setup, self.side, run, &self.acts));
        let is_done = comparison.play(setup, run, [comparison.due_at(run, horizon), horizon], time_to_stop);
        if is_done {
            comparison.compare(setup, (self.side, run), horizon);
        }
        is_done
    }

    /// Puts the other side's run in the place of this one, just before the first act, to be played at least up to the
    /// present. Switching back restores this one.
    pub fn switch(&mut self, run: &mut Session) {
        self.compare(run, &|| false);
        let known_until = run.branch().known_until;
        // If an act targets a message, the other side may send that message later, and so must be played further.
        let targets_message = |act: &LearnerInput| matches!(act.entry.input, Input::Message(..));
        let awaits_message = self.agenda.planned.is_empty() && self.acts.all.iter().any(targets_message);
        let comparison =
            self.comparison.get_or_insert_with(|| Comparison::new(&self.setup, self.side, run, &self.acts));
        let end = self.rest_and_horizon.map_or(known_until, |(rest, horizon)| {
            let wanted = if awaits_message { known_until.max(rest) } else { known_until };
            horizon.min(wanted).max(comparison.due_at(run, horizon))
        });
        comparison.play(&self.setup, run, [end, end], &|| false);
        core::mem::swap(run, &mut comparison.other.run);
        (self.side, self.acts) = (self.side.other(), Acts::default());
        self.acts.update(&self.setup, run, &self.agenda);
        if let Some(first) = self.acts.all.first() {
            run.go_before(first.entry.step, first.entry.at);
        }
        // The new side now plays from its first act, and pauses no earlier than `end`.
        self.rest_and_horizon = self.rest_and_horizon.map(|(rest, horizon)| (rest.max(end), horizon));
        if self.agenda.planned.is_empty() {
            self.agenda.busy_until = self.rest_and_horizon.map_or(end, |(rest, _)| rest);
        }
        self.will_rest = self.rest_and_horizon.is_some();
        self.hurry(run);
    }
}
