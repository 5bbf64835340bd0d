//! Replays a script, either to describe a failure for the report or to detect nondeterminism.

use super::{Cause, Check, Failure};
use crate::explore::Act;
use crate::i18n::Lang;
use crate::internal::attempt::Attempt;
use crate::internal::words::{Speaker, Told, tell};
use crate::sim::{Lie, NodeId, Payload, Protocol, Record, Slot, What, World, digest};
use core::marker::PhantomData;

/// How many records a failure shows.
const RECORDS_SHOWN: usize = 15;

/// A run, step by step.
struct Replay<'a, P: Protocol> {
    world: World<P>,
    script: &'a [Act],
    trace: Vec<Record<P>>,
}

impl<P: Protocol> Replay<'_, P> {
    /// Takes the next step, and gives its records.
    fn step(&mut self) -> &[Record<P>] {
        let before = self.trace.len();
        match self.script.split_first() {
            Some((act, rest)) if act.step == self.world.steps() => {
                self.script = rest;
                self.world.apply(&act.input, act.at, &mut self.trace);
            }
            _ => drop(self.world.step(&mut self.trace)),
        }
        &self.trace[before..]
    }

    /// The node at which a record was made, as it is now.
    fn slot_of(&self, record: usize) -> Option<(NodeId, &Slot<P>)> {
        let id = self.trace.get(record)?.node()?;
        Some((id, self.world.slot(id)?))
    }

    /// One line of text for each record from index `from` on.
    fn trace_lines(&self, from: usize) -> Vec<String> {
        let line = |record: &Record<P>| {
            let words = tell(&erase_types(record, &self.trace), &DebugNames::<P>(PhantomData), Lang::En);
            format!("{:>9}  {words}", record.at.to_string())
        };
        self.trace[from..].iter().map(line).collect()
    }
}

impl<P: Protocol> Check<P> {
    fn replay<'a>(&self, seed: u64, script: &'a [Act]) -> Replay<'a, P> {
        let (world, trace) = (self.start(seed).world, Vec::new());
        Replay { world, script, trace }
    }

    /// Builds a [`Failure`]. Replays `steps` steps of the script, to get the end of the trace.
    pub(super) fn failure(
        &self,
        cause: Cause,
        (property, why): (&'static str, String),
        seed: u64,
        script: Vec<Act>,
        steps: u32,
    ) -> Failure {
        let mut run = self.replay(seed, &script);
        for _ in 0..steps {
            run.step();
        }
        let act = |act: &Act| {
            let words = tell(&Told::Input(&act.input, None), &DebugNames::<P>(PhantomData), Lang::En);
            format!("{:>9}  {words}", act.at.to_string())
        };
        Failure {
            cause,
            property,
            why,
            seed,
            world_seed: seed,
            acts: script.iter().map(act).collect(),
            trace: run.trace_lines(run.trace.len().saturating_sub(RECORDS_SHOWN)),
            script,
        }
    }

    /// Makes a run twice, side by side, up to the first step that differs.
    pub(super) fn nondeterminism(&self, seed: u64, attempt: &Attempt) -> Option<Failure> {
        let mut runs = [(); 2].map(|()| self.replay(seed, &attempt.acts));
        for step in 0..attempt.steps {
            let before = runs[0].trace.len();
            let digests = runs.each_mut().map(|run| digest(run.step()));
            let [one, other] = &runs;
            let is_same = digests[0] == digests[1] && one.world.next_at() == other.world.next_at();
            let states = [one, other].map(|run| run.slot_of(before).map(|(_, slot)| (&slot.node, &slot.disk)));
            if is_same && states[0] == states[1] {
                continue;
            }
            let mut trace = Vec::new();
            for (run, title) in runs.iter().zip(["the first time:", "the second time:"]) {
                trace.push(title.to_owned());
                trace.extend(run.trace_lines(before));
                let state = |(id, Slot { node, disk, .. }): (NodeId, &Slot<P>)| {
                    format!("{:>9}  node {} is {node:?}, its disk {disk:?}", "", id.0)
                };
                trace.extend(run.slot_of(before).map(state));
            }
            let why = format!(
                "Step {step} differs. A handler may use only its node, its disk and its `Cx`: no `HashMap`, clock or global."
            );
            let script = attempt.acts.iter().filter(|act| act.step <= step).cloned().collect();
            return Some(Failure { trace, ..self.failure(Cause::Nondeterministic, ("", why), seed, script, 0) });
        }
        None
    }
}

/// Names nodes by number, and timers and requests by their `Debug` output.
struct DebugNames<P>(PhantomData<P>);

impl<P: Protocol> Speaker for DebugNames<P> {
    fn name(&self, id: NodeId) -> String {
        format!("node {}", id.0)
    }

    fn role(&self, number: u8) -> String {
        format!("role {number}")
    }

    fn timer(&self, timer: &Payload) -> String {
        timer.read::<P::Timer>().map_or_else(String::new, |timer| format!("timer {timer:?}"))
    }

    fn request(&self, request: &Payload) -> String {
        request.read::<P::Request>().map_or_else(String::new, |request| format!("{request:?}"))
    }

    fn lie(&self, _: Lie) -> Option<String> {
        None
    }
}

/// A record in the protocol-independent form that `tell` turns into a sentence.
fn erase_types<'a, P: Protocol>(record: &'a Record<P>, trace: &[Record<P>]) -> Told<'a> {
    let sent = match record.what {
        What::Sent { .. } => Some(record),
        _ => record.cause.and_then(|cause| trace.get(cause.0 as usize)),
    };
    let message_text = match sent.map(|sent| &sent.what) {
        Some(What::Sent { message, payload, .. }) => format!("{payload:?} (message {})", message.0),
        _ => String::new(),
    };
    match &record.what {
        What::Input { input, node } => Told::Input(input, *node),
        What::Ignored { input, error } => Told::Ignored(input, *error),
        What::Booted { node } => Told::Booted(*node),
        What::Sent { from, to, .. } => Told::Sent(*from, *to, message_text),
        What::Delivered { from, to, .. } => Told::Delivered(*from, *to, message_text),
        What::Lost { from, to, reason, .. } => Told::Lost(*from, *to, message_text, *reason),
        What::Fired { node, timer } => Told::Fired(*node, format!("timer {timer:?}")),
        What::Invoked { node, request, .. } => Told::Invoked(*node, format!("{request:?}")),
        What::Replied { node, reply, .. } => Told::Replied(*node, reply.as_ref().map(|reply| format!("{reply:?}"))),
        What::Spoiled { node, torn } => Told::Spoiled(*node, *torn),
        What::Noted { node, note } => Told::Noted(*node, format!("{note:?}")),
    }
}
