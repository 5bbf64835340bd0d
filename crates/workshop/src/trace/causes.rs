//! Guesses the earlier steps on which a step depended, to explain a violation.
//!
//! A trace knows what a handler wrote, but not what it read. So heuristics propose causes, as pairs of a distance and a
//! position in the trace. The greater the distance, the less likely the cause is to matter. For a step that adds a
//! third vote to `node.votes`, the sending of that vote is at distance 1, and the counting of the second vote at 2.
//!
//! Here a fact is one of the events that violate the property, such as "S3 leads term 7". A round is a series of steps
//! that add to a variable since it was last reset. A `place` is an index into the steps. A `Difference` is the
//! change of one part of a variable; if it only adds something, `grown` names the collection or counter that grew.

use super::difference::{Difference, Parts};
use super::{Change, EffectKind, Event, Origin, Step};
use crate::protocol::LEADER;
use std::collections::BTreeMap;

/// To the step that sent the handled message, or that handled an earlier copy of it.
const MESSAGE_DISTANCE: u32 = 1;
/// To another step of the same round.
const ROUND_DISTANCE: u32 = 2;
/// To the step in which the server became the leader.
const LEADERSHIP_DISTANCE: u32 = 2;
/// To the previous change of the same variable, or to the step that set the timer that fired.
const PREVIOUS_DISTANCE: u32 = 7;
/// From a step that overwrites a variable to the steps of the round that it thereby ends.
const ENDED_ROUND_DISTANCE: u32 = 2 * ROUND_DISTANCE;
/// To the reset that began a round. It is far because it may belong to an earlier round: a reset to the value that
/// the variable already has leaves no trace.
const RESET_DISTANCE: u32 = PREVIOUS_DISTANCE - 1;
/// From a step that changed nothing to its server's last change, which it presumably read.
const READ_DISTANCE: u32 = 2;
/// To one of the last requests. It is also the limit for steps that followed from a fact.
const CONTEXT_DISTANCE: u32 = 4;
const REQUESTS_MAX: usize = 4;
/// A round has at most so many steps. A longer chain is a log or a counter.
const ROUND_STEPS_MAX: usize = 6;
/// The search looks at this many steps of a server, and at `CHANGES_MAX` changes of each.
const STEPS_MAX: usize = 400;
const CHANGES_MAX: usize = 12;
/// A log entry is looked for in so many of the last steps of all servers.
const LOG_STEPS_MAX: usize = 10 * STEPS_MAX;

/// A position in the trace: the index of a step, and optionally of one of its effects.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub place: usize,
    pub effect: Option<usize>,
}

impl Position {
    pub fn step(place: usize) -> Self {
        let effect = None;
        Self { place, effect }
    }

    fn effect(place: usize, effect: usize) -> Self {
        let effect = Some(effect);
        Self { place, effect }
    }

    pub fn of(origin: Origin) -> Self {
        Self::effect(origin.place, origin.effect)
    }
}

/// The steps up to a violation.
pub struct Causes<'a>(pub &'a [Step]);

impl Causes<'_> {
    /// Where the search starts: the fact itself, what followed from it or undid it, and the other steps that concern
    /// the same log entry or transaction.
    pub(crate) fn related_to_fact(&self, fact: Position) -> Vec<(u32, Position)> {
        let mut found = vec![(0, fact)];
        let effect = fact.effect.map(|at| &self.0[fact.place].effects[at].kind);
        let text = effect.and_then(announced).unwrap_or_default();
        // A log entry is identified by its request's client and number.
        match (field(text, "client"), field(text, "number")) {
            (Some(client), Some(number)) => found.extend(self.log_entry_moves(client, number)),
            _ => found.extend(self.undoings(fact.place)),
        }
        found.extend(self.aftermath(fact.place));
        if let Some(txn) = field(text, "txn") {
            let is_about = |it: &EffectKind| announced(it).is_some_and(|text| field(text, "txn") == Some(txn));
            let all = (0..self.0.len()).flat_map(|place| self.effects(place, is_about));
            found.extend(all.map(|position| (ROUND_DISTANCE, position)));
        }
        found
    }

    /// The last requests that changed something. A wrong sum has no other cause to show.
    pub(crate) fn last_requests(&self) -> impl Iterator<Item = (u32, Position)> {
        let is_changing_request = |it: &Step| matches!(it.event, Event::Request(_)) && it.changes().next().is_some();
        let all = (0..self.0.len()).rev().filter(move |at| is_changing_request(&self.0[*at]));
        all.take(REQUESTS_MAX).map(|at| (CONTEXT_DISTANCE, Position::step(at)))
    }

    /// The last message that the step's server has ignored since, and, for a request, the steps that it triggered. They
    /// help where the mistake is that something did not happen.
    fn aftermath(&self, place: usize) -> Vec<(u32, Position)> {
        let (step, later) = (&self.0[place], place + 1..self.0.len());
        let is_ignored =
            |it: &Step| it.server == step.server && matches!(it.event, Event::Message(_)) && it.effects.is_empty();
        let ignored = later.rev().find(|at| is_ignored(&self.0[*at]));
        let mut found = Vec::from_iter(ignored.map(|at| (ROUND_DISTANCE, Position::step(at))));
        if matches!(step.event, Event::Request(_)) {
            let start = self.first_delivery(place).unwrap_or(place);
            let mut distances = BTreeMap::from([(start, ROUND_DISTANCE), (place, ROUND_DISTANCE)]);
            for (at, later) in self.0.iter().enumerate().skip(start) {
                let cause = later.origin().and_then(|it| distances.get(&it.place));
                if let Some(distance) = cause.map(|it| it + 1).filter(|it| *it <= CONTEXT_DISTANCE) {
                    distances.insert(at, distance);
                    found.push((distance, Position::step(at)));
                }
            }
        }
        found
    }

    /// The step that first handled the same message or request, unless it did nothing.
    fn first_delivery(&self, place: usize) -> Option<usize> {
        let number = self.0[place].delivery()?.repeats?;
        let first = self.0.partition_point(|it| it.number < number);
        (first < place && !self.0[first].effects.is_empty()).then_some(first)
    }

    /// The changes that put a request on a disk, or took it off.
    fn log_entry_moves(&self, client: &str, number: &str) -> Vec<(u32, Position)> {
        let is_wanted = |it: &&str| (field(it, "client"), field(it, "number")) == (Some(client), Some(number));
        let has_entry =
            |value: Option<&str>| value.and_then(Parts::of).is_some_and(|it| it.items.iter().any(is_wanted));
        let moves = |kind: &EffectKind| {
            disk_change(kind).is_some_and(|it| has_entry(it.before.as_deref()) != has_entry(it.after.as_deref()))
        };
        let last_ones = (0..self.0.len()).rev().take(LOG_STEPS_MAX);
        let all = last_ones.map(|place| self.effects(place, moves).collect::<Vec<_>>());
        // An entry that is taken off and put back by one handler has not moved.
        let moved = all.filter(|positions| positions.len() % 2 == 1).flatten();
        moved.map(|position| (MESSAGE_DISTANCE, position)).collect()
    }

    /// The later changes that took away what a step had added.
    fn undoings(&self, place: usize) -> Vec<(u32, Position)> {
        let later = (place + 1..self.0.len()).filter(|at| self.0[*at].server == self.0[place].server);
        let later: Vec<_> = later.take(STEPS_MAX).flat_map(|at| self.changed_parts(at)).collect();
        let undoing = |(_, added): (Position, Difference)| {
            let item = added.after.as_deref().filter(|_| added.grown.is_some())?;
            let removes = |it: &Difference| {
                let was = it.before.as_deref().filter(|_| it.after.is_none());
                it.path == added.path && was.is_some_and(|was| was.contains(item))
            };
            let (removal, _) = later.iter().find(|(_, difference)| removes(difference))?;
            Some((ROUND_DISTANCE, *removal))
        };
        self.changed_parts(place).into_iter().filter_map(undoing).collect()
    }

    /// The direct causes of a step. A start, a restart and a crash have none.
    pub(crate) fn direct_causes(&self, place: usize) -> Vec<(u32, Position)> {
        let (step, mut found) = (&self.0[place], Vec::new());
        let is_boot = |at: &usize| matches!(self.0[*at].event, Event::Start | Event::Restart);
        if is_boot(&place) || is_crash(step) {
            return found;
        }
        // The origin is the effect that sent the handled message, or set the timer that fired.
        let distance = if step.delivery().is_some() { MESSAGE_DISTANCE } else { PREVIOUS_DISTANCE };
        let origin = step.origin().filter(|it| !is_boot(&it.place));
        found.extend(origin.map(|it| (distance, Position::of(it))));
        found.extend(self.first_delivery(place).map(|at| (MESSAGE_DISTANCE, Position::step(at))));
        found.extend(self.leadership(place).map(|it| (LEADERSHIP_DISTANCE, it)));
        let changes_same_server =
            |it: &Step| it.server == step.server && !is_crash(it) && it.changes().next().is_some();
        let earlier_writes = (0..place).rev().filter(|at| changes_same_server(&self.0[*at]));
        let earlier_writes: Vec<_> = earlier_writes.take(STEPS_MAX).collect();
        let changed_parts = self.changed_parts(place);
        if changed_parts.is_empty() {
            // The step only read, presumably its server's last write to disk or its last change of any kind.
            let on_disk = |at: &usize| self.effects(*at, |it| disk_change(it).is_some()).last();
            let last = [earlier_writes.iter().find_map(on_disk), earlier_writes.first().copied().map(Position::step)];
            let last = last.into_iter().flatten().filter(|it| !is_boot(&it.place));
            found.extend(last.map(|it| (READ_DISTANCE, it)));
        }
        let earlier: Vec<_> = earlier_writes.iter().flat_map(|at| self.changed_parts(*at).into_iter().rev()).collect();
        for (_, part) in changed_parts {
            found.extend(earlier_changes(&part, &earlier, |it| is_boot(&it.place)));
        }
        found
    }

    /// Where a server became the leader, if it has not crashed or changed its role since.
    fn leadership(&self, place: usize) -> Option<Position> {
        let leads = |it: &EffectKind| announced(it).and_then(|it| it.split('(').next()) == Some(LEADER);
        for at in (0..=place).rev().filter(|at| self.0[*at].server == self.0[place].server) {
            if let Some(position) = self.effects(at, leads).next() {
                return Some(position);
            }
            let step = &self.0[at];
            if is_crash(step) || step.changes().any(|(change, _)| &*change.name == "node.role") {
                break;
            }
        }
        None
    }

    fn effects(&self, place: usize, is_wanted: impl Fn(&EffectKind) -> bool) -> impl Iterator<Item = Position> {
        let all = self.0[place].effects.iter().enumerate();
        all.filter_map(move |(at, it)| is_wanted(&it.kind).then_some(Position::effect(place, at)))
    }

    /// The smallest parts of variables that a step changed.
    fn changed_parts(&self, place: usize) -> Vec<(Position, Difference)> {
        let all = self.0[place].effects.iter().enumerate();
        let changes = all.filter_map(|(at, effect)| match &effect.kind {
            EffectKind::Change(change) => Some((Position::effect(place, at), change)),
            _ => None,
        });
        let mut changed_parts = Vec::new();
        for (position, change) in changes.take(CHANGES_MAX) {
            changed_parts.extend(change.smallest_differences().into_iter().map(|it| (position, it)));
        }
        changed_parts
    }
}

/// The earlier changes of the same part of a variable: all of its round if it is in one, and otherwise only the latest.
/// `earlier` has the latest change first.
fn earlier_changes(
    part: &Difference,
    earlier: &[(Position, Difference)],
    is_boot: impl Fn(&Position) -> bool,
) -> Vec<(u32, Position)> {
    let path = part.grown.as_ref().unwrap_or(&part.path);
    // Walk back through the changes of `path`, up to one that replaced it as a whole.
    let (mut steps, mut found_reset) = (Vec::new(), false);
    for (position, other) in earlier {
        let grows = other.grown.as_ref().is_some_and(|it| is_within(it, path));
        found_reset = !grows && is_within(path, &other.path);
        if grows || found_reset || is_within(&other.path, path) {
            steps.push(*position);
            if found_reset || steps.len() > ROUND_STEPS_MAX {
                break;
            }
        }
    }
    // A variable has no rounds if it is on disk, or if only a start of the server has reset it.
    let has_rounds = found_reset && !path.starts_with("disk.") && !steps.iter().any(&is_boot);
    let adds = part.grown.is_some();
    let is_round = has_rounds && (adds || steps.len() > 1);
    steps.retain(|it| !is_boot(it));
    let distance = |index: usize| {
        let is_reset = index + 1 == steps.len();
        if !is_round {
            PREVIOUS_DISTANCE
        } else if is_reset {
            RESET_DISTANCE
        } else if adds {
            ROUND_DISTANCE
        } else {
            ENDED_ROUND_DISTANCE
        }
    };
    let kept = steps.iter().take(if is_round { steps.len() } else { 1 });
    kept.enumerate().map(|(at, it)| (distance(at), *it)).collect()
}

pub fn is_crash(step: &Step) -> bool {
    matches!(step.event, Event::Crash)
}

fn announced(effect: &EffectKind) -> Option<&str> {
    match effect {
        EffectKind::Announce(text) => Some(text),
        _ => None,
    }
}

/// A change of the disk.
fn disk_change(effect: &EffectKind) -> Option<&Change> {
    match effect {
        EffectKind::Change(change) if change.name.starts_with("disk.") => Some(change),
        _ => None,
    }
}

/// Whether a part of a variable is another part, or lies within it.
fn is_within(inner: &str, outer: &str) -> bool {
    let rest = inner.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['[', '.']))
}

/// The first whole number that follows a name, as in `txn=3` and `'client': 1`.
fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.split(name).skip(1).find_map(|rest| {
        let rest = rest.trim_start_matches(['\'', '"']);
        let rest = rest.strip_prefix([':', '='])?.trim_start();
        let digits = rest.split(|it: char| !it.is_ascii_digit()).next();
        digits.filter(|it| !it.is_empty())
    })
}
