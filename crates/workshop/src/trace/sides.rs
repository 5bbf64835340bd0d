//! Explains a failure by the few steps that led to it.
//!
//! A violation usually consists of two conflicting events, here called facts, such as "S1 leads term 7" and "S3 leads
//! term 7". Each gets a `Side`: its nearest probable causes, plus the last crashes and restarts of the servers
//! involved, with each step trimmed to its relevant effects. A `place` is an index into the trace's steps.
//! A `Position` is a place and, optionally, one effect of that step. A step's `number` is the one shown to the reader.

use super::causes::{Causes, Position, is_crash};
use super::{EffectKind, Event, Fate, Step, Trace};
use crate::rules;
use engine::i18n::Text;
use std::collections::{BTreeMap, BTreeSet};

/// The most steps of a side, besides crashes and restarts.
const STEPS_MAX: usize = 12;
/// A cause that is further from the fact than this is left out: see [`Causes`].
const DISTANCE_MAX: u32 = 8;
const CRASHES_MAX: usize = 3;
/// The most steps that handle an identical message and change nothing. Two suffice to show the repetition.
const ECHOES_MAX: usize = 2;
/// A step shows every effect that links it to another step, and is filled up to this number with other effects.
const EFFECTS_MAX: usize = 7;

/// How one of the facts of a failure came about.
#[derive(Clone, Debug)]
pub struct Side {
    /// The fact, without a full stop: "S3 leads term 7".
    pub title: Text,
    /// The number of the step in which it came about.
    pub step: u32,
    /// The steps that bear on it, in order. Each has only the effects that do: [`Trace::step`] gives all.
    pub steps: Vec<Step>,
}

/// The indexes of a side's steps, each with the indexes of the effects that link it to another step.
type Chosen = BTreeMap<usize, BTreeSet<usize>>;

impl Trace {
    /// The sides of the first violation up to the present moment, the earlier one first. A failure that is not a
    /// contradiction, such as an error or a missing answer, has one side. Keep the result: finding it takes a search.
    pub fn sides(&self) -> Vec<Side> {
        let violation = self.replay.as_ref().and_then(|replay| replay.violation.as_ref());
        let Some((failing_step, facts)) = violation.filter(|(step, _)| *step <= self.present) else {
            return Vec::new();
        };
        let steps = self.steps();
        let steps = &steps[..steps.partition_point(|step| step.number <= *failing_step)];
        let is_only_side = facts.len() == 1;
        let mut found = Vec::new();
        for fact in facts.iter() {
            if let Some(position) = self.position(fact, steps) {
                found.push((fact, position, nearest(steps, position, is_only_side)));
            }
        }
        // Of a contradiction, crashes before the earliest cause are left out.
        let earliest_cause = found.iter().filter_map(|(_, _, chosen)| chosen.keys().next()).min();
        let crashes_since = earliest_cause.copied().filter(|_| !is_only_side).unwrap_or(0);
        let (mut sides, mut shown_crashes) = (Vec::new(), BTreeSet::new());
        // Backwards, so that a crash that bears on both sides is shown in the later.
        for (fact, position, mut chosen) in found.into_iter().rev() {
            let servers: BTreeSet<_> = chosen.keys().map(|at| steps[*at].server).collect();
            let is_involved = |at: &usize| is_only_side || servers.contains(&steps[*at].server);
            let crashes = (crashes_since..steps.len()).rev().filter(|at| is_crash(&steps[*at]));
            let new_crashes = crashes.filter(is_involved).filter(|at| shown_crashes.insert(*at));
            for crash in new_crashes.take(CRASHES_MAX) {
                // The next step of a crashed server can only be its restart.
                let restart = (crash + 1..steps.len()).find(|at| steps[*at].server == steps[crash].server);
                for place in restart.into_iter().chain([crash]) {
                    chosen.entry(place).or_default();
                }
            }
            let trimmed = |(at, links): (&usize, _)| self.trimmed(*at, links, *at == position.place);
            let side = Side {
                title: fact.label.clone(),
                step: steps[position.place].number,
                steps: chosen.iter().map(trimmed).collect(),
            };
            sides.insert(0, side);
        }
        sides
    }

    /// Where a fact came about. For a client that got no answer, that is where its request last arrived.
    fn position(&self, fact: &rules::Side, steps: &[Step]) -> Option<Position> {
        let recorded = self.replay.as_ref()?.positions.get(&fact.record).copied();
        let involves_node = |it: &Step| it.server == fact.node || it.delivery().is_some_and(|it| it.from == fact.node);
        let last = || steps.iter().rposition(involves_node).or(steps.len().checked_sub(1));
        recorded.or_else(|| last().map(Position::step))
    }

    /// A copy of a step with only the effects in `links`, and the most informative of the others. `is_fact` says that
    /// the fact came about in this step.
    fn trimmed(&self, place: usize, links: &BTreeSet<usize>, is_fact: bool) -> Step {
        let mut step = self.steps()[place].clone();
        let matters = |kind: &EffectKind| match (kind, &step.event) {
            (EffectKind::Change(it), Event::Crash) => self.changed_since_start(&it.name, place),
            (EffectKind::Change(it), Event::Restart) => {
                it.before.is_some() || self.changed_since_start(&it.name, place)
            }
            (EffectKind::Send(it), _) => is_fact || self.fate(it.id) == Fate::Lost,
            (EffectKind::SetTimer(..) | EffectKind::CancelTimer(_), _) => is_fact,
            _ => true,
        };
        let others = (0..step.effects.len()).filter(|at| !links.contains(at));
        let others = others.filter(|at| matters(&step.effects[*at].kind));
        let mut others: Vec<_> = others.collect();
        let kind = |at: usize| core::mem::discriminant(&step.effects[at].kind);
        let is_first_of_kind = |at| (0..at).all(|earlier| kind(earlier) != kind(at));
        // The lower its rank, the more informative an effect is.
        others.sort_by_cached_key(|at| match &step.effects[*at].kind {
            EffectKind::Error(_) => 0,
            EffectKind::Announce(_) | EffectKind::Reply(_) if is_first_of_kind(*at) => 0,
            EffectKind::Change(it) if it.name.starts_with("disk.") => 1,
            EffectKind::Change(_) => 2,
            EffectKind::Send(it) if self.fate(it.id) == Fate::Lost => 3,
            _ => 4,
        });
        others.truncate(EFFECTS_MAX.saturating_sub(links.len()).max(1));
        let mut index = 0;
        step.effects.retain(|_| {
            let is_kept = links.contains(&index) || others.contains(&index);
            index += 1;
            is_kept
        });
        step
    }

    /// Whether a handler changed this variable between the server's previous start and the step at `place`.
    fn changed_since_start(&self, name: &str, place: usize) -> bool {
        let (steps, server) = (&self.steps()[..place], self.steps()[place].server);
        let own = steps.iter().rev().filter(|it| it.server == server);
        let mut own = own.take_while(|it| !matches!(it.event, Event::Start | Event::Restart));
        own.any(|it| !is_crash(it) && it.changes().any(|(it, _)| *it.name == *name))
    }
}

/// The steps nearest to a fact in the graph of causes, by Dijkstra's algorithm. A tie goes to the later step.
fn nearest(steps: &[Step], fact: Position, is_only_side: bool) -> Chosen {
    // The queue is sorted by distance, and then by descending place.
    let queue_key = |(distance, position): (u32, Position)| (distance, usize::MAX - position.place, position);
    let (causes, mut chosen) = (Causes(steps), Chosen::new());
    let requests = causes.last_requests().filter(|_| is_only_side);
    let starts = causes.related_to_fact(fact).into_iter().chain(requests);
    let mut queue: BTreeSet<_> = starts.map(queue_key).collect();
    while let Some((distance, _, position)) = queue.pop_first() {
        if !chosen.contains_key(&position.place) {
            let echoes = chosen.keys().filter(|at| is_echo(&steps[**at], &steps[position.place]));
            if chosen.len() == STEPS_MAX || distance > DISTANCE_MAX || echoes.count() == ECHOES_MAX {
                continue;
            }
            // What led to a later step belongs to the other side.
            if position.place <= fact.place {
                let further = causes.direct_causes(position.place).into_iter();
                queue.extend(further.map(|(more, it)| queue_key((distance + more, it))));
            }
        }
        chosen.entry(position.place).or_default().extend(position.effect);
    }
    // Where one chosen step triggered another, show the send or the timer that links them.
    let origins: Vec<_> = chosen.keys().filter_map(|at| steps[*at].origin()).collect();
    for origin in origins {
        if let Some(links) = chosen.get_mut(&origin.place) {
            links.insert(origin.effect);
        }
    }
    chosen
}

/// Whether two steps of a server handled identical messages from one sender, and changed nothing.
fn is_echo(one: &Step, other: &Step) -> bool {
    let [one, other] = [one, other].map(|step| {
        let delivery = step.delivery().filter(|_| step.changes().next().is_none());
        delivery.map(|it| (step.server, it.from, &it.text))
    });
    one.is_some() && one == other
}
