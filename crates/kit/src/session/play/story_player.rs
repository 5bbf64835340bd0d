//! [`Drive`] implements *Continue*: it plays the run to the story's next step (a card), at a speed that the reader can
//! follow.
//!
//! Each frame performs the story's act if that is due, chooses a speed, and advances the run. A clone runs ahead to
//! find the next message and the step, so that idle time can be fast-forwarded, and an unreachable step is reported at
//! once. The story's acts earn the learner no task.
//!
//! A lookahead (`Ahead`) has three times: that of the next card (`story`), of the next notable `message`, and of the
//! story's next `act`. *Virtual* time is the run's, and *real* time the reader's.

use crate::scene::Vital;
use crate::session::api::views::{Advance, Ahead};
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::sim::{Input, Lie, MessageId, Micros, NodeFault};

/// How long a message takes on the stage at least, in microseconds of real time.
pub const MESSAGE_US_MIN: u64 = 800_000;

/// How far a message is on its way when the story does something to it, in parts per million: far enough
/// to be seen.
const CAUGHT_PPM: u32 = 450_000;
/// How far the drive looks ahead for the next step before reporting it as unreachable.
const STEPS_AHEAD: u32 = 60_000;
/// How often one drive performs the same act. A story that asks for it again goes in circles, as when it reads key after
/// key from a crashed node.
const SAME_ACT_MAX: usize = 3;
/// How far it looks for the next message.
const STEPS_NEAR: u32 = 1_000;
/// The longest that messages are followed one by one, in microseconds of real time: after that, the rest of a step is
/// repetition.
const FOLLOWED_US: u64 = 18_000_000;
/// How long the rest of a step takes then, in microseconds of real time.
const REST_US: u64 = 4_000_000;
/// How many steps one frame may take.
const STEPS_PER_FRAME: u32 = 600;
/// The duration of a fast-forward, in microseconds of real time.
const FAST_FORWARD_US: u64 = 1_500_000;
/// The duration of a step that is about metrics rather than individual messages, in microseconds of real time.
const SKIMMED_US: u64 = 8_000_000;

/// With no event in sight, the run plays at this multiple of the lesson's usual speed.
const IDLE_SPEED_FACTOR: u64 = 4;
/// Above this multiple of the usual speed, a frame stops at the next event.
const FAST_SPEED_FACTOR: u64 = 4;
const US_PER_S: u64 = 1_000_000;
/// The `step` of a drive to an event. No story has such a step, so no act is offered.
const NO_STORY_STEP: usize = usize::MAX;
/// An `event` that every run has passed, which ends the drive.
const ALREADY_REACHED: (u32, Micros) = (0, Micros::ZERO);

/// How a frame of the drive ended.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Driven {
    /// The run goes on.
    Going,
    /// The run has come to the step.
    Arrived,
    /// A question waits.
    Question,
    /// Nothing that the story does can bring the step about from here.
    Stuck,
    /// A property broke.
    Violation,
    /// The run is at its limit.
    Limit,
}

/// The playback speed of a story: why time goes by as it does.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Haste {
    /// Slow enough to follow the messages in flight.
    #[default]
    Slow,
    /// Fast-forwarding, because no message worth following is in flight.
    Quiet,
    /// The story is about metrics over time, or the messages in flight repeat earlier ones.
    Numbers,
}

/// The story player: advances a run to the story's next step, or to an event worth seeing.
#[derive(Debug)]
pub struct Drive {
    /// The number of the step that it goes to.
    step: usize,
    /// The step count and the time of the target, if that is an event instead of a step of the story.
    event: Option<(u32, Micros)>,
    /// The story's acts for this step that were performed, in order.
    done: Vec<Input>,
    /// The lookahead all the way to the step; valid until the world is changed.
    ahead: Option<Ahead>,
    /// A short lookahead, taken from a later moment.
    near: Option<Ahead>,
    /// Virtual time that a frame did not use, in millionths of a microsecond.
    rest: u64,
    /// How long the drive has gone on, in microseconds of real time.
    driven_us: u64,
    haste: Haste,
    /// Whether a question comes before the step, as of the last lookahead. `None` if nobody needs to know.
    asks: Option<bool>,
}

impl Drive {
    /// The drive to the next step; `None` when the story is at its end.
    pub fn begin(run: &Session) -> Option<Self> {
        Self::begin_unwatched(run).map(|drive| Self { asks: Some(run.look_for_question(STEPS_AHEAD)), ..drive })
    }

    /// Like [`Self::begin`], but skips the costly lookahead for [`Self::asks`], which then stays false.
    pub fn begin_unwatched(run: &Session) -> Option<Self> {
        let story = run.story();
        let step = story.iter().rposition(|step| step.reached.is_some());
        let step = step.map_or(0, |last| last + 1);
        (step < story.len()).then(|| Self { asks: None, ..Self::to(step, None) })
    }

    /// The drive to the next event that leaves a mark on the timeline; `None` when nothing more does.
    pub fn to_event(run: &Session) -> Option<Self> {
        let event = run.interesting(STEPS_AHEAD)?;
        Some(Self::to(NO_STORY_STEP, Some(event)))
    }

    fn to(step: usize, event: Option<(u32, Micros)>) -> Self {
        Self {
            step,
            event,
            done: Vec::new(),
            ahead: None,
            near: None,
            rest: 0,
            driven_us: 0,
            haste: Haste::Slow,
            asks: Some(false),
        }
    }

    /// Whether it goes to an event, and not to a step of the story.
    pub fn is_to_event(&self) -> bool {
        self.event.is_some()
    }

    /// The index of the story step that it goes to.
    pub fn step(&self) -> Option<usize> {
        self.event.is_none().then_some(self.step)
    }

    /// Whether a question may come before that step, so that the step's words would give the answer away.
    pub fn asks(&self) -> bool {
        self.asks == Some(true)
    }

    /// The reason for the present speed.
    pub fn haste(&self) -> Haste {
        self.haste
    }

    /// Called when the world is changed from outside: the lookahead is stale, and the change counts as an event.
    pub(crate) fn look_again(&mut self) {
        (self.ahead, self.near) = (None, None);
        self.event = self.event.map(|_| ALREADY_REACHED);
    }

    /// Advances by one frame of the given length in microseconds.
    pub fn frame(&mut self, run: &mut Session, frame_us: u64) -> Driven {
        run.set_story_stops(true);
        let driven = self.advance_frame(run, frame_us);
        run.set_story_stops(false);
        if driven == Driven::Question {
            self.ahead = None;
        }
        driven
    }

    fn advance_frame(&mut self, run: &mut Session, frame_us: u64) -> Driven {
        if self.is_there(run) {
            return Driven::Arrived;
        }
        let act = self.act(run);
        if self.done.iter().filter(|done| Some(*done) == act.as_ref()).count() >= SAME_ACT_MAX {
            return Driven::Stuck;
        }
        if let Some(act) = act
            && run.inject(act.clone()).is_ok()
        {
            self.done.push(act);
            self.look_again();
            let progress = self.progress(run);
            if progress != Driven::Going {
                return progress;
            }
        }
        let ahead = self.ahead(run);
        // An act can still come only if the run has events left. The one in the lookahead may be a later step's.
        let expects_act = ahead.act.is_some() && run.status().next_at.is_some();
        // An offered act waits until its message has travelled far enough to be visible.
        if ahead.story.is_none() && !expects_act && self.offered(run).is_none() {
            return Driven::Stuck;
        }
        self.driven_us += frame_us;
        let due = self.due(run, frame_us);
        if self.event.is_some_and(|(_, at)| run.status().now + due >= at) {
            // Of all that happens at that moment, the run stops at the event.
            run.next_interesting(STEPS_AHEAD);
            return self.progress(run);
        }
        match run.advance(run.status().now + due, STEPS_PER_FRAME) {
            Advance::Limit => Driven::Limit,
            Advance::Violation => Driven::Violation,
            _ => self.progress(run),
        }
    }

    /// Whether the run has come to where the drive goes, or a question waits.
    fn progress(&self, run: &Session) -> Driven {
        if run.question_waits() {
            Driven::Question
        } else if self.is_there(run) {
            Driven::Arrived
        } else {
            Driven::Going
        }
    }

    /// Whether the run has reached the step, or a later one that the reader triggered.
    pub fn is_there(&self, run: &Session) -> bool {
        if let Some((step, _)) = self.event {
            return run.status().step >= step;
        }
        let story = run.story();
        let mut later = story.iter().skip(self.step);
        later.any(|step| step.reached.is_some())
    }

    /// The act that the story performs now. It is performed once and, if it targets a message, as soon as that is
    /// visible. Any part of the run that is already known is replayed.
    fn act(&mut self, run: &Session) -> Option<Input> {
        let act = self.offered(run)?;
        // After a rewind or an earlier act, the step may come without this act.
        let may_be_needless = run.status().in_past || !self.done.is_empty();
        if may_be_needless && self.ahead(run).story.is_some() {
            return None;
        }
        match act {
            Input::Message(id, _) => is_visible(run, id).then_some(act),
            _ => Some(act),
        }
    }

    /// The act that the story offers and has not yet performed.
    fn offered(&self, run: &Session) -> Option<Input> {
        let act = run.story().get(self.step)?.act.clone();
        act.filter(|act| self.done.last() != Some(act))
    }

    /// The lookahead all the way to the step.
    fn ahead(&mut self, run: &Session) -> Ahead {
        // `begin` has looked for a question. Once the drive has moved, that is repeated with each new lookahead.
        let has_moved = !self.done.is_empty() || self.driven_us > 0;
        if self.ahead.is_none() && self.event.is_none() && has_moved {
            self.asks = self.asks.map(|_| run.look_for_question(STEPS_AHEAD));
        }
        let look = || match self.event {
            Some((_, at)) => Ahead { story: Some(at), ..run.ahead(None, STEPS_NEAR) },
            None => run.ahead(self.done.last(), STEPS_AHEAD),
        };
        *self.ahead.get_or_insert_with(look)
    }

    /// A short lookahead from the present moment. The latest lookahead is reused until its first event has passed.
    fn near(&mut self, run: &Session) -> Ahead {
        let now = run.status().now;
        let is_yet_to_come = |ahead: &Ahead| ahead.next().is_none_or(|at| at > now);
        let whole = self.ahead(run);
        let known = [Some(whole), self.near].into_iter().flatten();
        if let Some(near) = known.last().filter(is_yet_to_come) {
            return near;
        }
        let near = Ahead { from: whole.from, story: whole.story, ..run.ahead(self.done.last(), STEPS_NEAR) };
        self.near = Some(near);
        near
    }

    /// How much virtual time a frame is worth.
    fn due(&mut self, run: &Session, frame_us: u64) -> Micros {
        let now = run.status().now;
        let (us_per_s, until) = self.pace(run, now);
        let exact = self.rest + us_per_s.saturating_mul(frame_us);
        self.rest = exact % US_PER_S;
        let due = Micros(exact / US_PER_S);
        until.map_or(due, |until| due.min(until.max(now) - now))
    }

    /// The speed in virtual microseconds per real second, and a time that this frame must not pass.
    fn pace(&mut self, run: &Session, now: Micros) -> (u64, Option<Micros>) {
        let usual = u64::from(run.speed_milli()) * 1_000;
        let speed_to_reach = |at: Micros, us: u64| (at.max(now) - now).0.saturating_mul(US_PER_S) / us;
        let ahead = self.ahead(run);
        self.haste = Haste::Slow;
        if let (Some(us), Some(at)) = (self.hurry_us(run), ahead.story.or(ahead.act)) {
            self.haste = Haste::Numbers;
            return (speed_to_reach(at, budget_left_us(us, ahead, now)).max(usual), None);
        }
        if let Some(travel_time) = run.shortest_way() {
            let following = travel_time.0.saturating_mul(US_PER_S) / MESSAGE_US_MIN;
            // A slow message is played fast. If its arrival sends a quick one, the frame must not skip that flight.
            let until = (following > FAST_SPEED_FACTOR * usual).then(|| self.near(run).next());
            return (following, until.flatten());
        }
        let near = self.near(run);
        let Some(at) = near.next() else {
            self.haste = Haste::Quiet;
            return (usual * IDLE_SPEED_FACTOR, None);
        };
        let quick = speed_to_reach(at, budget_left_us(FAST_FORWARD_US, near, now));
        if quick > usual {
            self.haste = Haste::Quiet;
        }
        (quick.max(usual), Some(at))
    }

    /// In how much real time the step is to be reached, when its messages are not followed one by one.
    fn hurry_us(&self, run: &Session) -> Option<u64> {
        if self.driven_us > FOLLOWED_US {
            return Some(REST_US);
        }
        let story = run.story();
        let skims = story.get(self.step).is_some_and(|step| step.skims);
        skims.then_some(SKIMMED_US)
    }
}

/// Whether a message is far enough on its way to be seen before something is done to it.
fn is_visible(run: &Session, message: MessageId) -> bool {
    run.on_its_way(message).is_none_or(|ppm| ppm >= CAUGHT_PPM)
}

/// The inputs that undo lasting faults: nodes restart, resume and stop being slow or lying, and links heal.
pub fn repairs(run: &Session) -> Vec<Input> {
    let scene = run.scene(Micros::ZERO, Lang::default());
    let mut repairs = Vec::new();
    for node in &scene.nodes {
        let mut cure = |is_needed: bool, fault| {
            repairs.extend(is_needed.then(|| Input::node(node.id, fault)));
        };
        cure(node.vital == Vital::Down, NodeFault::Restart);
        cure(node.vital == Vital::Paused, NodeFault::Resume);
        cure(node.slow > Micros::ZERO, NodeFault::Slow(Micros::ZERO));
        cure(node.lying, NodeFault::Lie(Lie(0)));
    }
    let is_cut = scene.links.iter().any(|link| link.cut_ab || link.cut_ba);
    repairs.extend(is_cut.then_some(Input::HealAll));
    repairs
}

/// Spreads `us` of real time evenly from the lookahead's start to its target, and returns the part after `now`.
fn budget_left_us(us: u64, ahead: Ahead, now: Micros) -> u64 {
    let until = ahead.story.or(ahead.next()).unwrap_or(now);
    let whole = (until.max(ahead.from) - ahead.from).0.max(1);
    let rest = (until.max(now) - now).0;
    (us.saturating_mul(rest) / whole).max(1)
}
