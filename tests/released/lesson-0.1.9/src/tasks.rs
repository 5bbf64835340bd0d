//! The tasks: make B pass over a duplicate, and make the broken variant take one. Also the runs that refute common
//! mistakes about duplicates, loss and crashes.

use crate::MyProtocolLesson as This;
use crate::protocol::{MyProtocol, Note, RECEIVER};
use engine::sim::{Record, What, World};
use kit::session::{Refutation, Task};
use kit::{mistake, noted, restarted, task};

type Step = [Record<MyProtocol>];

/// A task is solved at the first step at which all its lines hold. The page shows those lines as boxes.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<MyProtocol>> {
    vec![
        task!("passed-over", settings: ["variant" = "none"], |_, step| {
            once noted(step, |_, note| matches!(note, Note::Took(_))) => ("B takes a number", "B 接收一个数字");
            passes_over(step) => ("B passes over a number", "B 忽略一个数字");
        }),
        task!("taken-twice", settings: ["variant" = "takes-all"], breaks "once"),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<MyProtocol>> {
    vec![
        mistake!("never-twice", script: "passed-over", settings: [], solves "passed-over"),
        mistake!("told-is-taken", script: "lost", settings: [], |_, step| loses_a_message(step)),
        mistake!("crash-forgets", script: "crash", settings: [],
            |world, step| restarted(world, step) && knows_a_number(world)),
    ]
}

pub fn passes_over(step: &Step) -> bool {
    noted(step, |_, note| matches!(note, Note::PassedOver(_)))
}

fn loses_a_message(step: &Step) -> bool {
    step.iter().any(|record| matches!(record.what, What::Lost { .. }))
}

fn knows_a_number(world: &World<MyProtocol>) -> bool {
    world.slot(RECEIVER).is_some_and(|slot| slot.disk.number > 0)
}
