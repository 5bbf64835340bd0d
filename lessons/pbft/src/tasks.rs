//! The tasks, and the runs that refute common mistakes.

use crate::PbftLesson as This;
use crate::protocol::{Note, Pbft, Value};
use crate::replicas::{Step, replica};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Lie, NodeFault, Record, Target, What, World};
use kit::session::{Refutation, Seen, Task, TaskCondition};
use kit::{mistake, remember, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Pbft>> {
    vec![
        task!("depose", ["variant" = "none", "nodes" = 4, "votes" = "on"], remember(deposed)),
        task!("third", ["variant" = "none", "nodes" = 4, "votes" = "on"], remember(third_primary)),
        task!("views", ["variant" = "none", "nodes" = 4, "votes" = "on", "all" = "off"], remember(two_views)),
        task!("pair", ["variant" = "none", "nodes" = 4, "liars" = "both", "votes" = "on", "all" = "off"], remember(split)),
        task!("five", ["variant" = "two-f-plus-one", "nodes" = 5, "liars" = "r1", "votes" = "on", "all" = "off"], remember(split)),
        task!("trust", ["variant" = "trusts-new-view", "nodes" = 4, "liars" = "r2", "votes" = "on", "all" = "off"], breaks "agreement"),
        task!("build-agree", ["rule" = "agree", "variant" = "none", "nodes" = 4, "liars" = "r1", "votes" = "on", "all" = "off"], remember(answered)),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Pbft>> {
    vec![
        mistake!("majority", "three", ["nodes" = 3], remember(split)),
        mistake!("one-round", "variant.no-commit", ["variant" = "no-commit"], breaks "agreement"),
        mistake!("guilty", "depose", [], remember(deposed)),
    ]
}

/// What the goals and their conditions need to know of a run. Sets of replicas, views and requests are bits.
#[derive(Clone, Hash, Default)]
struct Progress {
    has_crashed: bool,
    liars: u32,
    highest_proposed: u32,
    /// The view and the request of each replica's execution.
    executed: [Option<(u32, Value)>; 6],
    is_answered: bool,
}

impl Progress {
    fn after<'a>(&mut self, records: impl IntoIterator<Item = &'a Record<Pbft>>) -> &Self {
        for record in records {
            self.has_crashed |= record.crashed().is_some();
            match &record.what {
                What::Input { input, .. } => {
                    if let Input::Node(Target::Node(id), NodeFault::Lie(Lie(1..))) = **input {
                        self.liars |= 1 << id.0;
                    }
                }
                What::Noted { note: Note::Proposed(view, _), .. } => {
                    self.highest_proposed = self.highest_proposed.max(*view)
                }
                What::Noted { node, note: Note::Executed(view, value) } => {
                    self.executed[node.index()] = Some((*view, *value))
                }
                What::Replied { .. } => self.is_answered = true,
                _ => {}
            }
        }
        self
    }

    fn has_honestly_executed(&self, is: impl Fn(u32, Value) -> bool) -> bool {
        let honest = (0..).zip(self.executed).filter(|(id, _)| self.liars & (1 << id) == 0);
        honest.filter_map(|it| it.1).any(|(view, value)| is(view, value))
    }

    fn has_two_views(&self) -> bool {
        self.has_honestly_executed(|first, _| self.has_honestly_executed(|view, _| view != first))
    }

    fn has_value(&self, wanted: Value) -> bool {
        self.has_honestly_executed(|_, value| value == wanted)
    }
}

fn deposed(progress: &mut Progress, _: &World<Pbft>, step: Step) -> Option<Text> {
    let (it, text) = (
        progress.after(step),
        Text::new("a primary that neither lied nor crashed is replaced", "主节点既没说谎也没崩溃，却被换掉了"),
    );
    (it.highest_proposed > 0 && it.liars == 0 && !it.has_crashed).then_some(text)
}

fn third_primary(progress: &mut Progress, _: &World<Pbft>, step: Step) -> Option<Text> {
    (progress.after(step).highest_proposed >= 2)
        .then(|| Text::new("a third primary proposes", "第三个主节点发出了提议"))
}

fn two_views(progress: &mut Progress, _: &World<Pbft>, step: Step) -> Option<Text> {
    progress
        .after(step)
        .has_two_views()
        .then(|| Text::new("honest replicas execute in different views", "诚实的副本在不同的视图中执行"))
}

fn split(progress: &mut Progress, _: &World<Pbft>, step: Step) -> Option<Text> {
    let (it, text) =
        (progress.after(step), Text::new("honest replicas execute different requests", "诚实的副本执行了不同的请求"));
    (it.has_value(Value::A) && it.has_value(Value::B)).then_some(text)
}

fn answered(progress: &mut Progress, _: &World<Pbft>, step: Step) -> Option<Text> {
    progress.after(step).is_answered.then(|| Text::new("the client gets a result", "客户端得到了结果"))
}

/// A plate shows the view that a replica is in, which need not be the view of the commits by which it executed.
fn second_view(progress: &Progress, world: &World<Pbft>, lang: Lang) -> TaskCondition {
    let goal = lang.pick("another executes by the commits of another view", "另一个凭另一视图的提交票执行");
    let mut honest = world.protocol().replica_ids().filter(|id| progress.liars & (1 << id.0) == 0);
    let near_miss = honest.find_map(|id| {
        let state = replica(world, id);
        let used = state.executed?.view;
        (used != state.view).then_some((id.0, state.view, used))
    });
    let is_met = progress.has_two_views();
    let words = match near_miss {
        Some((id, view, used)) if !is_met => say!(
            lang,
            "{goal} (R{id} is in view {view}, but used forwarded commits of view {used})",
            "{goal}（R{id} 虽在视图 {view}，用的却是其他副本转发的视图 {used} 的提交票）"
        ),
        _ => goal.to_owned(),
    };
    TaskCondition::new(is_met, words)
}

pub fn conditions(task: &str, seen: &Seen<'_, Pbft>, lang: Lang) -> Vec<TaskCondition> {
    let is = |is_met, en, zh| TaskCondition::new(is_met, lang.pick(en, zh));
    let mut progress = Progress::default();
    let it = progress.after(seen.records.iter().copied());
    match task {
        "depose" => vec![
            is(it.liars == 0 && !it.has_crashed, "no node lies or crashes", "没有节点说谎或崩溃"),
            is(it.highest_proposed > 0, "a new primary proposes", "新的主节点发出提议"),
        ],
        "third" => vec![is(
            it.highest_proposed >= 2,
            "the primary of view 2, or a later one, proposes",
            "视图 2 或更晚视图的主节点发出提议",
        )],
        "views" => vec![
            is(it.has_honestly_executed(|_, _| true), "an honest replica executes", "一个诚实的副本执行"),
            second_view(it, seen.world, lang),
        ],
        "pair" | "five" => vec![
            is(it.has_value(Value::A), "an honest replica executes A", "一个诚实的副本执行 A"),
            is(it.has_value(Value::B), "an honest replica executes B", "一个诚实的副本执行 B"),
        ],
        _ => Vec::new(),
    }
}
