//! The tasks: force view changes, and make honest replicas disagree with too many liars or a broken rule. Also the runs
//! that refute common mistakes about PBFT.

use crate::PbftLesson as This;
use crate::protocol::lies::HONEST;
use crate::protocol::{Note, Pbft, Proof, Value};
use crate::replicas::{Step, replica};
use engine::checks::Monitor;
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeFault, Target, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, checklist, mistake, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Pbft>> {
    vec![
        task!("depose", settings: ["variant" = "none", "nodes" = 4, "votes" = "on"], |_, step, it: Progress| {
            never it.liars != 0 || step.iter().any(|record| record.crashed().is_some())
                => ("no node lies or crashes", "没有节点说谎或崩溃");
            it.highest_proposed_view > 0 => ("a new primary proposes", "新的主节点发出提议");
        }),
        task!("third", settings: ["variant" = "none", "nodes" = 4, "votes" = "on"], |_, _, it: Progress| {
            it.highest_proposed_view >= 2
                => ("the primary of view 2, or a later one, proposes", "视图 2 或更晚视图的主节点发出提议");
        }),
        task!("views", settings: ["variant" = "none", "nodes" = 4, "votes" = "on", "all" = "off"], |world, _, it: Progress| {
            milestone it.has_honestly_executed(|_| true) => ("an honest replica executes", "一个诚实的副本执行");
            it.has_two_views() => (|lang| second_view_words(it, world, lang));
        }),
        task!("pair", settings: ["variant" = "none", "nodes" = 4, "liars" = "both", "votes" = "on", "all" = "off"],
            disagreement()),
        task!("five",
            settings: ["variant" = "two-f-plus-one", "nodes" = 5, "liars" = "r1", "votes" = "on", "all" = "off"],
            disagreement()),
        task!("trust",
            settings: ["variant" = "trusts-new-view", "nodes" = 4, "liars" = "r2", "votes" = "on", "all" = "off"],
            breaks "agreement"),
        task!("build-agree", settings: [
            "rule" = "agree", "variant" = "none", "nodes" = 4, "liars" = "r1", "votes" = "on", "all" = "off",
        ], |_, _, it: Progress| {
            it.is_answered => ("the client gets a result", "客户端得到结果");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Pbft>> {
    vec![
        mistake!("majority", script: "three", settings: ["nodes" = 3], disagreement()),
        mistake!("one-round", script: "variant.no-commit", settings: ["variant" = "no-commit"], breaks "agreement"),
        mistake!("guilty", script: "depose", settings: [], solves "depose"),
    ]
}

fn disagreement() -> impl Monitor<Pbft> {
    checklist!(|_, _, it: Progress| {
        it.has_value(Value::A) => ("an honest replica executes A", "一个诚实的副本执行 A");
        it.has_value(Value::B) => ("an honest replica executes B", "一个诚实的副本执行 B");
    })
}

/// The client and up to five replicas, which is the most that a task has.
const NODES_MAX: usize = 6;

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The replicas that were ever set to lie, as bits.
    liars: u32,
    highest_proposed_view: u32,
    /// The view and the request of each replica's execution, by node id.
    executed: [Option<Proof>; NODES_MAX],
    is_answered: bool,
}

impl Memory<Pbft> for Progress {
    fn observe(&mut self, _: &World<Pbft>, step: Step) {
        for record in step {
            match &record.what {
                What::Input { input, .. } => {
                    if let Input::Node(Target::Node(id), NodeFault::Lie(lie)) = **input
                        && lie != HONEST
                    {
                        self.liars |= 1 << id.0;
                    }
                }
                What::Noted { note: Note::Proposed(view, _), .. } => {
                    self.highest_proposed_view = self.highest_proposed_view.max(*view)
                }
                What::Noted { node, note: Note::Executed(view, value) } => {
                    self.executed[node.index()] = Some(Proof { view: *view, value: *value })
                }
                What::Replied { .. } => self.is_answered = true,
                _ => {}
            }
        }
    }
}

impl Progress {
    fn is_honest(&self, id: u16) -> bool {
        self.liars & (1 << id) == 0
    }

    /// Whether an honest replica's execution passes a test.
    fn has_honestly_executed(&self, passes: impl Fn(Proof) -> bool) -> bool {
        let honest = (0..).zip(self.executed).filter(|(id, _)| self.is_honest(*id));
        honest.filter_map(|(_, proof)| proof).any(passes)
    }

    fn has_two_views(&self) -> bool {
        self.has_honestly_executed(|first| self.has_honestly_executed(|other| other.view != first.view))
    }

    fn has_value(&self, wanted: Value) -> bool {
        self.has_honestly_executed(|proof| proof.value == wanted)
    }
}

/// The label of the second goal of the task `views`. A replica may execute on commits from another view than the one on
/// its plate. The task then looks solved although it is not, so the label explains why.
fn second_view_words(progress: &Progress, world: &World<Pbft>, lang: Lang) -> String {
    let goal = lang.pick("another executes by the commits of another view", "另一个凭另一视图的提交票执行");
    let mut honest = world.protocol().replica_ids().filter(|id| progress.is_honest(id.0));
    let near_miss = honest.find_map(|id| {
        let state = replica(world, id);
        let used = state.executed?.view;
        (used != state.view).then_some((id.0, state.view, used))
    });
    match near_miss {
        Some((id, view, used)) if !progress.has_two_views() => say!(
            lang,
            "{goal} (R{id} is in view {view}, but used forwarded commits of view {used})",
            "{goal}（R{id} 虽在视图 {view}，用的却是其他副本转发的视图 {used} 的提交票）"
        ),
        _ => goal.to_owned(),
    }
}
