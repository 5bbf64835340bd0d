//! The learner's tasks: undo a finished map, crash a worker at no cost, and make a reduce finish twice. Also the runs
//! that refute common mistakes about repeated work. `Part` is a map or a reduce.

use crate::MapReduceLesson as This;
use crate::job::{Step, has_ended};
use crate::protocol::{MapReduce, Note, Task as Part};
use engine::sim::{What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, crashed, mistake, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<MapReduce>> {
    vec![
        task!("back", settings: ["variant" = "none"], |world, step, it: Progress| {
            never crashed(step) => ("no node crashes", "没有节点崩溃");
            milestone it.holders != 0 => ("a map is done", "有 Map 完成");
            it.was_undone, impossible_if has_ended(world) => ("it no longer counts as done", "它不再算作完成");
        }),
        task!("spared", settings: ["variant" = "none", "backups" = "off"], |_, _, it: Progress| {
            never it.was_repeated => ("no task is repeated", "没有任务重做");
            milestone it.holders != 0 => ("a map is done", "有 Map 完成");
            it.has_holder_crashed, impossible_if it.has_ended
                => ("its worker crashes before the job ends", "它的工作节点在作业结束前崩溃");
            it.has_ended => ("the job ends", "作业结束");
        }),
        task!("renames", settings: ["variant" = "none", "backups" = "off"], |_, _, it: Progress| {
            milestone it.was_reduce_repeated => ("a reduce is repeated", "有 Reduce 重做");
            it.was_republished => ("both attempts rename their files", "两次尝试都重命名了自己的文件");
        }),
        task!("miscount", settings: ["variant" = "random-split", "backups" = "off"], breaks "result"),
        task!("build-once", settings: ["rule" = "once", "variant" = "none"], |_, _, it: Progress| {
            it.has_ended => ("the job ends", "作业结束");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<MapReduce>> {
    vec![
        mistake!("done-is-done", script: "back", settings: [], solves "back"),
        mistake!("runs-once", script: "renames", settings: [], solves "renames"),
        mistake!("any-function", script: "variant.random-split", settings: ["variant" = "random-split"],
            breaks "result"),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The workers whose maps have counted as done, as bits.
    holders: u8,
    /// One of them has crashed before the job's end.
    has_holder_crashed: bool,
    was_undone: bool,
    was_repeated: bool,
    was_reduce_repeated: bool,
    was_republished: bool,
    has_ended: bool,
}

impl Memory<MapReduce> for Progress {
    fn observe(&mut self, _: &World<MapReduce>, step: Step) {
        for record in step {
            self.has_holder_crashed |=
                !self.has_ended && record.crashed().is_some_and(|id| self.holders & (1 << id.0) != 0);
            let What::Noted { note, .. } = record.what else { continue };
            match note {
                Note::Accepted(Part::Map(_), worker) => self.holders |= 1 << worker.0,
                Note::Undone(..) => self.was_undone = true,
                Note::Repeated(task, _) => {
                    self.was_repeated = true;
                    self.was_reduce_repeated |= matches!(task, Part::Reduce(_));
                }
                Note::Republished(_) => self.was_republished = true,
                Note::Ended => self.has_ended = true,
                _ => {}
            }
        }
    }
}
