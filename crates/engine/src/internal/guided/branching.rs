//! Plays short stretches from saved worlds, until one violates a property.

use super::archive::Archive;
use super::branch::{Branch, Deed, Event};
use super::run::Run;
use super::strike::Striker;
use crate::explore::Planned;
use crate::explore::random::Setting;
use crate::sim::{Micros, Random};

/// The random stream of this search, separate from those of worlds and plans.
const STREAM: u64 = 1 << 57;
/// One stretch in this many begins at the root.
const ROOT_EVERY: u64 = 8;
/// The mean length of a stretch from a saved world, and from the root, in steps.
const STRETCH_STEPS: u64 = 140;
const ROOT_STRETCH_STEPS: u64 = 300;
/// No world is saved that is more steps than this from the root.
const DEPTH_MAX: u64 = 1_500;
/// A stretch ends after this many steps in a row that send nothing, or this many acts in a row that are refused.
const SILENT_STEPS_MAX: u64 = 20;
const REFUSALS_MAX: u64 = 50;
/// Copying this much memory counts as a step of work.
const BYTES_IN_A_STEP: usize = 8_000;

/// A run that violates a property.
pub(super) struct Find {
    pub acts: Vec<Planned>,
    /// The time of the violation.
    pub at: Micros,
    pub property: &'static str,
}

pub(super) struct Branching {
    root: Run,
    archive: Archive,
    striker: Striker,
    /// Those of the last step.
    events: Vec<Event>,
    /// A run ends when it has this many acts.
    pub acts_max: usize,
    pub steps: u64,
    /// Its steps, and its copying of worlds.
    pub work: u64,
}

impl Branching {
    pub fn new(root: Box<dyn Branch>, from: Micros, setting: &Setting, seed: u64) -> Self {
        Self {
            root: Run::new(root, from, setting.servers.len() + setting.clients.len()),
            archive: Archive::default(),
            striker: Striker::new(setting.servers.clone(), setting.pace, Random::stream(seed, STREAM)),
            events: Vec::new(),
            acts_max: usize::MAX,
            steps: 0,
            work: 0,
        }
    }

    /// Searches on to the next violation, or until its work has reached `end`.
    pub fn search_until(&mut self, end: u64) -> Option<Find> {
        while self.work < end {
            if let Some(find) = self.play_a_stretch() {
                return Some(find);
            }
        }
        None
    }

    fn play_a_stretch(&mut self) -> Option<Find> {
        self.striker.change_mood();
        let random = &mut self.striker.random;
        let picked = if random.below(ROOT_EVERY) > 0 { self.archive.pick(self.acts_max, random) } else { None };
        let (index, mut run, mean) = match picked {
            Some((index, run)) => (Some(index), run, STRETCH_STEPS),
            None => (None, self.root.clone(), ROOT_STRETCH_STEPS),
        };
        let steps = random.between(mean / 2, mean * 3 / 2);
        if random.below(2) == 0 {
            self.striker.strike_once(&mut run);
        }
        self.work += 1 + (run.world.bytes() / BYTES_IN_A_STEP) as u64;
        let has_noted = self.play(&mut run, steps);
        if let Some(index) = index
            && !has_noted
        {
            self.archive.mark_dull(index);
        }
        let property = run.world.violated()?;
        Some(Find { acts: run.script(), at: run.world.now(), property })
    }

    /// Plays at most so many steps, and stops at a violation. Returns whether a node made a note.
    fn play(&mut self, run: &mut Run, steps: u64) -> bool {
        let (mut has_noted, mut silent_steps, mut refusals) = (false, 0, 0);
        let mut request_at = run.now() + self.striker.request_gap();
        let end = run.depth + steps;
        while run.depth < end && refusals < REFUSALS_MAX {
            if !self.advance(run, &mut request_at) {
                refusals += 1;
                continue;
            }
            refusals = 0;
            self.steps += 1;
            self.work += 1;
            has_noted |= self.events.iter().any(|event| event.deed == Deed::Noted);
            let has_sent = self.events.iter().any(|event| matches!(event.deed, Deed::Sent(_)));
            silent_steps = if has_sent { 0 } else { silent_steps + u64::from(!self.events.is_empty()) };
            if run.world.violated().is_some() || run.acts >= self.acts_max || silent_steps >= SILENT_STEPS_MAX {
                break;
            }
            if run.follow(&self.events) && run.depth <= DEPTH_MAX {
                let key = run.key(&self.striker.servers);
                self.work += (self.archive.offer(key, run) / BYTES_IN_A_STEP) as u64;
            }
        }
        has_noted
    }

    /// Takes the next step, planned act or request; false if that is refused. As in any plan, events come before the
    /// acts of their time. Otherwise the acts would replay differently.
    fn advance(&mut self, run: &mut Run, request_at: &mut Micros) -> bool {
        self.events.clear();
        let next_at = run.world.next_at().unwrap_or(Micros::MAX);
        if next_at > run.world.now() {
            self.striker.react(run);
        }
        let act_at = run.agenda.first().map_or(Micros::MAX, |act| act.at);
        if next_at <= act_at.min(*request_at) {
            run.world.step(&mut self.events);
            return true;
        }
        if act_at <= *request_at {
            let act = run.agenda.remove(0);
            return run.act(act, &mut self.events);
        }
        let at = *request_at;
        *request_at += self.striker.request_gap();
        self.striker.request(run).is_some_and(|request| run.act(Planned::once(at, request), &mut self.events))
    }
}
