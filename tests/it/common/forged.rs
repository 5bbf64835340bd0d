//! Generates well-formed links with extreme parameters and acts, to find runs that are expensive to replay.

use netsplit::lessons::{self, Entry};
use netsplit::session::{Param, ParamKind, Params, STEPS_MAX, seal_link};
use netsplit::sim::{
    DiskFault, Input, Latency, LinkChange, LinkTo, MessageFault, MessageId, Micros, NodeFault, NodeId, Payload, Random,
    Schedule,
};

/// The contents of a link: its lesson, parameters, seed, acts, and how far it was run.
#[derive(Clone)]
pub struct Forged {
    pub lesson: &'static Entry,
    params: Vec<i64>,
    seed: u64,
    acts: Vec<Input>,
    /// The step of the first act.
    first_act_step: u32,
    /// When the run ends, in microseconds.
    until: u64,
}

/// The most acts of one link.
const ACTS_MAX: u64 = 9_000;

impl Forged {
    /// A run of a random lesson, after twelve random changes.
    pub fn random(random: &mut Random) -> Self {
        let all = lessons::all();
        let lesson = &all[random.below(all.len() as u64) as usize];
        let mut forged = Self::untouched(lesson, random);
        for _ in 0..12 {
            forged = forged.changed(random);
        }
        forged
    }

    /// A run to the limit without any act. About half of its parameters are changed.
    pub fn untouched(lesson: &'static Entry, random: &mut Random) -> Self {
        let any = |spec: &Param| match (&spec.kind, random.below(2)) {
            (ParamKind::Span(..) | ParamKind::Rule(_), _) | (_, 0) => spec.default,
            _ => value(spec, random),
        };
        Self {
            lesson,
            params: lesson.params.iter().map(any).collect(),
            seed: random.below(u64::MAX),
            acts: Vec::new(),
            first_act_step: 0,
            until: u64::MAX,
        }
    }

    /// A copy with one random change: to a parameter, the acts, their first step, or the end of the run.
    pub fn changed(&self, random: &mut Random) -> Self {
        let mut other = self.clone();
        match random.below(8) {
            0 | 1 => {
                let specs = self.lesson.opening.params;
                let index = random.below(specs.len() as u64) as usize;
                other.params[index] = value(&specs[index], random);
            }
            2 => {
                let act = act(self.lesson, random, true);
                let count = 1 + random.below(ACTS_MAX);
                other.acts.extend((0..count).map(|_| act.clone()));
            }
            3 => other.acts.truncate(random.below(1 + other.acts.len() as u64) as usize),
            4 => other.first_act_step = random.below(60_000) as u32,
            5 => other.until = [10_000, 1_000_000, 100_000_000, u64::MAX][random.below(4) as usize],
            _ => {
                let at = random.below(1 + other.acts.len() as u64) as usize;
                other.acts.insert(at, act(self.lesson, random, true));
            }
        }
        other.acts.truncate(ACTS_MAX as usize);
        other
    }

    /// The link of the whole run.
    pub fn link(&self) -> String {
        self.sample(1)
    }

    /// The link of a shorter run: the step limit and the step of the first act are divided by `times`.
    pub fn sample(&self, times: u32) -> String {
        let steps = if times == 1 { u32::MAX } else { STEPS_MAX / times };
        let mut now = 0;
        let acts: Vec<(u32, Micros, Input)> = (self.first_act_step / times..steps)
            .zip(&self.acts)
            .map(|(step, act)| {
                now += 1;
                (step, Micros(now), act.clone())
            })
            .collect();
        let until = Micros(self.until);
        // The same fields in the same order as a link has them.
        let fields = (self.lesson.about.id, &self.params, self.seed, acts, steps, until, steps, until);
        seal_link(&Payload::of(&fields).0)
    }
}

/// A value that a parameter takes: mostly at or near an end. A period costs most just above zero, which often
/// switches it off.
fn value(spec: &Param, random: &mut Random) -> i64 {
    match &spec.kind {
        ParamKind::Choice(choices) => choices[random.below(choices.len() as u64) as usize].value,
        ParamKind::Range(low, high, _) => match random.below(5) {
            0 => *low,
            1 => *high,
            2 | 3 => (low + 10_i64.pow(random.below(3) as u32)).min(*high),
            _ => low + random.below((high - low + 1).unsigned_abs()) as i64,
        },
        ParamKind::Flag => random.below(2) as i64,
        ParamKind::Span(..) | ParamKind::Rule(_) => random.below(1 << 12) as i64,
    }
}

/// One of the requests that a lesson offers at its start.
fn request(lesson: &Entry, random: &mut Random) -> Option<Input> {
    let choices = (lesson.open)(Params::defaults(lesson.params), 1).ok()?.requests();
    let choice = choices.get(random.below(choices.len().max(1) as u64) as usize)?;
    Some(Input::Request(choice.node, choice.request.clone()))
}

/// A random fault or request. With `may_repeat`, it can also be a schedule that repeats one.
fn act(lesson: &Entry, random: &mut Random, may_repeat: bool) -> Input {
    let node = |random: &mut Random| NodeId(random.below(8) as u16);
    let span = |random: &mut Random| {
        let spans = [0, 1, 1_000, 60_000_000, u64::MAX];
        Micros(spans[random.below(spans.len() as u64) as usize])
    };
    match random.below(if may_repeat { 20 } else { 18 }) {
        0 => Input::node(node(random), NodeFault::Pause),
        1 => Input::node(node(random), NodeFault::Resume),
        2 | 3 => Input::node(node(random), NodeFault::Slow(span(random))),
        4 => Input::node(node(random), NodeFault::Drift(9_000_000)),
        5 => Input::node(node(random), NodeFault::Skew(i64::MIN + random.below(9) as i64)),
        6 => Input::Link(LinkTo::All, LinkChange::Duplication(1_000_000)),
        7 => Input::Link(LinkTo::All, LinkChange::Latency(Latency::Fixed(span(random)))),
        8 => Input::Partition((0..[3, 8, 200][random.below(3) as usize]).map(|node| vec![NodeId(node)]).collect()),
        9 => Input::HealAll,
        10 => {
            let message = MessageId(random.below(50_000) as u32);
            Input::Message(message, MessageFault::Duplicate)
        }
        11 => {
            use DiskFault::{Lies, Loses, Sound, Tears};
            let fault = [Lies, Loses, Tears, Sound][random.below(4) as usize];
            Input::node(node(random), NodeFault::Disk(fault))
        }
        // Most disk faults take effect only after a crash and a restart.
        12 => Input::node(node(random), NodeFault::Crash),
        13 => Input::node(node(random), NodeFault::Restart),
        14..18 => request(lesson, random).unwrap_or(Input::HealAll),
        _ => Input::Every(Box::new(Schedule {
            every: Micros::from_ms(random.below(3)),
            times: 0,
            input: act(lesson, random, false),
            undo_after: Some(Micros(1)),
        })),
    }
}
