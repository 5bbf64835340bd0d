//! Plays timed acts, and finds the questions on the way.

use engine::i18n::Lang;
use engine::sim::{Input, Micros};
use kit::session::script::{Entry, Script};
use kit::session::{Params, Shared};
use practice::{Answer, Form, KindInfo, Marked, Practice, Simulation};

/// The page replays a moment from its start, so no moment is later than this step.
const STEPS_MAX: u32 = 1_200;

/// A run that can be edited: its acts have times, but no steps.
#[derive(Clone)]
pub struct Plan {
    pub params: Params,
    pub seed: u64,
    pub acts: Vec<(Micros, Input)>,
    pub end: Micros,
}

impl Plan {
    pub fn of_link(practice: &Practice, link: &str) -> Self {
        let Shared { params, seed, script, now, .. } =
            practice.lesson.link_format.read(link).expect("a stored link opens");
        Self { params, seed, acts: script.0.into_iter().map(|it| (it.at, it.input)).collect(), end: now }
    }

    pub fn insert(&mut self, at: Micros, input: Input) {
        self.acts.insert(self.acts.partition_point(|(other, _)| *other <= at), (at, input));
    }
}

/// A plan that is being played.
pub struct Run {
    pub simulation: Box<dyn Simulation>,
    pub plan: Plan,
    pub now: Micros,
    pub steps: u32,
    next_act: usize,
    script: Script,
}

impl Run {
    pub fn new(practice: &Practice, plan: Plan) -> Self {
        let simulation = (practice.start)(&plan.params, plan.seed);
        Self { simulation, plan, now: Micros::ZERO, steps: 0, next_act: 0, script: Script::default() }
    }

    /// Takes the next step, unless the plan has ended. An act that is not possible is skipped.
    pub fn step(&mut self) -> bool {
        let event_at = self.simulation.next_at().unwrap_or(Micros::MAX);
        let act = self.plan.acts.get(self.next_act).filter(|(at, _)| *at < event_at);
        let act = act.map(|(at, input)| Entry { step: self.steps, at: *at, input: input.clone() });
        let at = act.as_ref().map_or(event_at, |act| act.at);
        if at > self.plan.end || self.steps >= STEPS_MAX {
            return false;
        }
        self.next_act += usize::from(act.is_some());
        if act.as_ref().is_some_and(|act| !self.simulation.allows(&act.input)) {
            return self.step();
        }
        self.simulation.step(act.as_ref());
        self.script.0.extend(act);
        (self.now, self.steps) = (at, self.steps + 1);
        true
    }

    /// Plays until a step is wanted.
    pub fn find(mut self, is_wanted: &dyn Fn(&Self) -> bool) -> Option<Self> {
        while self.step() {
            if is_wanted(&self) {
                return Some(self);
            }
        }
        None
    }

    /// Removes every act without which some step is still wanted.
    pub fn shrunk(mut self, practice: &Practice, is_wanted: &dyn Fn(&Self) -> bool) -> Self {
        let mut index = self.script.0.len();
        while index > 0 {
            index -= 1;
            let mut plan = self.so_far();
            // A fixed latency stays: without it, one lost message shifts all later ones, and twins are rare.
            if !matches!(plan.acts.remove(index), (_, Input::Link(..))) {
                self = Self::new(practice, plan).find(is_wanted).unwrap_or(self);
            }
            index = index.min(self.script.0.len());
        }
        self
    }

    /// The plan of what has happened.
    pub fn so_far(&self) -> Plan {
        let acts = self.script.0.iter().map(|it| (it.at, it.input.clone())).collect();
        Plan { params: self.plan.params.clone(), seed: self.plan.seed, acts, end: self.now }
    }

    pub fn link(&self, practice: &Practice) -> String {
        let shared = Shared {
            lesson: practice.lesson.about.id.to_owned(),
            params: self.plan.params.clone(),
            seed: self.plan.seed,
            script: self.script.clone(),
            step: self.steps,
            now: self.now,
            steps_known: self.steps,
            known_until: self.now,
        };
        practice.lesson.link_format.marked(shared).encode().expect("a short run fits a link")
    }
}

/// The index of a question's case, and its right answer.
pub fn classify(kind: &KindInfo, marked: &Marked) -> (usize, Answer) {
    let id = marked.given.explanation(&marked.answer, Lang::En).case;
    let case = kind.cases.iter().position(|it| it.id == id).unwrap_or_else(|| panic!("{} has no case {id}", kind.id));
    match kind.form {
        Form::Know => (case, Answer::one(kind.cases[case].answer.expect("each case of a claim has an answer"))),
        _ => (case, marked.answer.clone()),
    }
}

/// See [`practice::Moment::digest`].
pub fn digest(marked: &Marked) -> String {
    let text = marked.given.json() + &marked.answer.ids.join(" ");
    format!("{:04x}", xxhash_rust::xxh64::xxh64(text.as_bytes(), 0) as u16)
}
