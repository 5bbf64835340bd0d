//! A run as its program saw it: each handler's prints, messages and changes, with their lines.
//!
//! The program that is checked has no instrumentation. A [`Trace`] plays the run again in a world of its own.

mod causes;
mod difference;
mod replay;
mod sides;
mod step;
mod twin;
mod words;

pub use difference::Difference;
pub use sides::Side;
pub use step::{Change, Delivery, Effect, EffectKind, Event, Origin, Sent, Step};

use crate::program::Program;
use engine::sim::{MessageId, NodeId};
use kit::session::Session;
use replay::Replay;

/// What became of a message.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It is on its way.
    InFlight,
    /// It first arrived in the step of this number.
    Arrived(u32),
    /// It was lost, with all its copies.
    Lost,
}

/// The trace of a program's run. Its methods describe the run as it was at the last call of [`Trace::follow`].
pub struct Trace {
    program: Program,
    replay: Option<Replay>,
    /// How many steps the run had taken when it was last followed.
    present: u32,
}

impl Trace {
    /// An empty trace for runs of this program.
    pub fn new(program: &Program) -> Self {
        Self { program: program.clone(), replay: None, present: 0 }
    }

    /// Goes to the present moment of a run of its program. Only steps that it has not seen take work, so a rewind
    /// takes none. After a branch, or for another run, it starts over.
    pub fn follow(&mut self, run: &Session) {
        self.follow_for(run, u32::MAX);
    }

    /// Like [`Trace::follow`], but plays at most `steps_max` steps. Returns whether it has caught up.
    pub fn follow_for(&mut self, run: &Session, steps_max: u32) -> bool {
        let (present, script) = (run.status().step, run.script());
        self.replay.take_if(|it| !it.agrees(run, &script, present));
        let begin = || Replay::new(&self.program, run);
        let replay = self.replay.get_or_insert_with(begin);
        let until = present.min(replay.played().saturating_add(steps_max));
        replay.play(&script, until);
        self.present = present;
        until == present || replay.is_full()
    }

    /// The steps of the servers up to the present moment, in order.
    pub fn steps(&self) -> &[Step] {
        let all = self.replay.as_ref().map_or(&[][..], |it| &it.steps);
        &all[..all.partition_point(|step| step.number <= self.present)]
    }

    /// The step of this number. A client's step has none, nor has a fault of the network.
    pub fn step(&self, number: u32) -> Option<&Step> {
        let steps = self.steps();
        let first = steps.get(steps.partition_point(|step| step.number < number));
        first.filter(|step| step.number == number)
    }

    /// Whether the steps end before the present moment, because a trace holds at most 64 MB.
    pub fn is_cut_short(&self) -> bool {
        let is_short = |it: &Replay| it.is_full() && it.played() < self.present;
        self.replay.as_ref().is_some_and(is_short)
    }

    /// A node's name: `S1`, `C2`.
    pub fn name(&self, node: NodeId) -> String {
        let name = |it: &Replay| it.world.protocol().name(node);
        self.replay.as_ref().map(name).unwrap_or_default()
    }

    /// Where a server sent this message or answer, or the one of which it is a copy.
    pub fn origin(&self, message: MessageId) -> Option<Origin> {
        let origin = self.replay.as_ref()?.original(message)?.origin;
        origin.filter(|origin| origin.step <= self.present)
    }

    /// What has become of a message and its copies.
    pub fn fate(&self, message: MessageId) -> Fate {
        let tracked = self.replay.as_ref().and_then(|it| it.original(message));
        let is_past = |step: &u32| *step <= self.present;
        match tracked.map(|it| (it.arrived.filter(is_past), it.lost.filter(is_past))) {
            Some((Some(step), _)) => Fate::Arrived(step),
            Some((_, Some(_))) => Fate::Lost,
            _ => Fate::InFlight,
        }
    }

    /// The last change of a server's variable, such as `disk.term`, in the step of this number or before it.
    pub fn last_change(&self, server: NodeId, name: &str, step: u32) -> Option<(Origin, &Change)> {
        let steps = self.steps();
        let steps = &steps[..steps.partition_point(|it| it.number <= step)];
        let own = steps.iter().enumerate().filter(|it| it.1.server == server);
        own.rev().find_map(|(place, it)| {
            let mut effects = it.effects.iter().enumerate().rev();
            effects.find_map(|(effect, Effect { line, kind })| match kind {
                EffectKind::Change(change) if *change.name == *name => {
                    let (step, line) = (it.number, *line);
                    Some((Origin { step, line, place, effect }, change))
                }
                _ => None,
            })
        })
    }
}
