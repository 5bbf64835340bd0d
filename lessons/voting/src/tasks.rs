//! The tasks, in which a learner defeats a majority vote, a quorum or the generals, and the runs that refute common
//! mistakes about voting.

use crate::byzantine::{decided, shown};
use crate::majority::view::{computed, is_right};
use crate::majority::{a_voter_lies, used};
use crate::protocol::Voting;
use crate::protocol::byzantine::Byzantine;
use crate::protocol::majority::{Majority, Output};
use crate::protocol::quorum::{Quorum, Reply, Version};
use crate::quorum::{copies_up, replied};
use crate::story::decisions;
use crate::{Mode, ModeWording, Record, VotingLesson as This, World, lies};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Lie, NodeFault, NodeId, Slot, What};
use kit::session::{Refutation, Task};
use kit::{Memory, add_once, is_awake, mistake, task, when};

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Voting>> {
    vec![
        task!("outvote-the-truth", settings: ["mode" = "majority", "variant" = "none", "modules" = 5],
            |world, step, progress: Progress| {
            !a_voter_lies(world) => ("no voter lies", "没有表决器说谎");
            uses_wrong(step) => (|lang| progress.wrong_value_label(lang));
        }),
        task!("single-point", settings: ["mode" = "majority", "variant" = "none", "modules" = 9, "voters" = 1],
            |world, step, progress: Progress| {
            right_modules(world) == 9
                => ("all nine modules answer rightly (now {})", "九个模块都答对（现有 {} 个）", right_modules(world));
            uses_wrong(step) => (|lang| progress.wrong_value_label(lang));
        }),
        task!("blocked", settings: ["mode" = "quorum", "variant" = "none", "nodes" = 5, "clients" = 2],
            |world, step, progress: Progress| {
            running_copies(world) == 5
                => ("all five copies run (now {})", "五个副本都在运行（现有 {} 个）", running_copies(world));
            world.network().cuts().next().is_none() => ("no link is cut", "没有断链");
            Quorum::replies(step).any(|reply| *reply == Reply::TooFew) => (|lang| progress.too_few_label(lang));
        }),
        task!("lost-update", settings: ["mode" = "quorum", "variant" = "half-passes", "nodes" = 5, "clients" = 2],
            breaks "no-lost-update"),
        task!("stale-read", settings: ["mode" = "quorum", "variant" = "none", "nodes" = 5, "r" = 2, "w" = 3],
            breaks "fresh-read"),
        task!("two-traitors", settings: ["mode" = "byzantine", "variant" = "none", "generals" = 4, "m" = 1],
            |world, _, progress: Progress| {
            progress.traitors.len() >= 2
                => ("two generals lie (now {})", "两位将军说谎（现有 {} 个）", progress.traitors.len());
            milestone have_decided(world) => ("every loyal lieutenant decides", "每个忠诚的副官都作出决定");
            agree(world) == Some(false) => (|lang| disagreement_label(world, lang));
        }),
        task!("three-generals", settings: ["mode" = "byzantine", "variant" = "three-m", "m" = 1], breaks "ic2"),
        task!("one-round", settings: ["mode" = "byzantine", "variant" = "one-round-short", "generals" = 7, "m" = 2],
            breaks "ic1"),
        task!("break-first", settings: ["mode" = "majority", "variant" = "first-answer", "modules" = 3],
            breaks "right-output"),
        task!("break-half", settings: ["mode" = "majority", "variant" = "half-is-enough", "modules" = 5],
            breaks "right-output"),
        task!("break-silence", settings: ["mode" = "majority", "variant" = "of-those-that-came", "modules" = 3],
            breaks "right-output"),
        task!("break-input", settings: ["mode" = "majority", "variant" = "input-unchecked", "modules" = 3],
            breaks "right-output"),
        task!("break-read", settings: ["mode" = "quorum", "variant" = "reads-one", "nodes" = 5], breaks "fresh-read"),
        task!("break-doubt", settings: ["mode" = "quorum", "variant" = "doubt-abandons", "nodes" = 5],
            breaks "one-update-a-version"),
        task!("build-update", settings: ["mode" = "quorum", "rule" = "update", "variant" = "none", "nodes" = 3],
            |_, step| {
            Quorum::replies(step).any(|reply| matches!(reply, Reply::Passed(..)))
                => ("an update passes", "一次更新获得通过");
        }),
        task!("build-order",
            settings: ["mode" = "byzantine", "rule" = "order", "variant" = "none", "generals" = 5, "m" = 1],
            |world, _| {
            agree(world) == Some(true) => ("all loyal lieutenants obey the same order", "所有忠诚的副官都服从同一命令");
        }),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Voting>> {
    vec![
        mistake!("more-is-better", script: "more-is-better",
            settings: ["mode" = "majority", "modules" = 9, "module_fault_pct" = 60],
            when(alone_is_better)),
        mistake!("majority-of-copies", script: "majority-of-copies", settings: ["mode" = "quorum"],
            when(minority_is_current)),
        mistake!("always-half", script: "always-half",
            settings: ["mode" = "quorum", "nodes" = 3, "first_votes" = 2, "r" = 2, "w" = 3],
            when(one_suffices)),
        mistake!("loyal-majority", script: "loyal-majority", settings: ["mode" = "byzantine", "generals" = 3, "m" = 1],
            breaks "ic2"),
        mistake!("agreement-is-obedience", script: "agreement-is-obedience", settings: ["mode" = "byzantine"],
            when(agreed_on_another)),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    last_output: Option<Output>,
    last_reply: Option<Reply>,
    /// The nodes that were ever made to lie.
    traitors: Vec<NodeId>,
}

impl Memory<Voting> for Progress {
    fn observe(&mut self, _: &World, step: &[Record]) {
        self.last_output = used(step).map(|(output, _)| output).or(self.last_output);
        self.last_reply = replied(step).or(self.last_reply);
        for record in step {
            if let What::Input { input, node: Some(id) } = &record.what
                && matches!(**input, Input::Node(_, NodeFault::Lie(Lie(1..))))
            {
                add_once(&mut self.traitors, *id);
            }
        }
    }
}

impl Progress {
    fn wrong_value_label(&self, lang: Lang) -> String {
        let goal = lang.pick("meanwhile, the client uses a wrong value", "在此期间，客户端采用错误的值");
        with_result(goal, self.last_output.map(|it| Majority::reply(&it, lang)), lang)
    }

    fn too_few_label(&self, lang: Lang) -> String {
        let goal = lang.pick("meanwhile, a request gets too few votes", "在此期间，一个请求得不到足够的票");
        with_result(goal, self.last_reply.map(|it| Quorum::reply(&it, lang)), lang)
    }
}

fn with_result(goal: &str, result: Option<String>, lang: Lang) -> String {
    match result {
        Some(result) => say!(lang, "{goal} (last result: {result})", "{goal}（上次结果：{result}）"),
        None => goal.to_owned(),
    }
}

fn disagreement_label(world: &World, lang: Lang) -> String {
    match have_decided(world) {
        true => say!(lang, "they disagree ({})", "他们意见不一（{}）", decisions(world, lang)),
        false => say!(lang, "they disagree", "他们意见不一"),
    }
}

/// True when the client uses a wrong value.
fn uses_wrong(step: &[Record]) -> bool {
    matches!(used(step), Some((Output::Value(_), false)))
}

/// True for a module whose last answer was right.
fn computed_rightly(world: &World, id: NodeId) -> bool {
    let last = computed(world, id);
    last.is_some_and(|last| last.answer.is_some_and(|value| is_right(last.input, value)))
}

fn right_modules(world: &World) -> usize {
    Majority::of(world).map_or(0, |it| it.module_ids().filter(|id| computed_rightly(world, *id)).count())
}

fn running_copies(world: &World) -> usize {
    copies_up(world).filter(|id| is_awake(world, *id)).count()
}

fn have_decided(world: &World) -> bool {
    decided(world).is_some_and(|orders| !orders.is_empty())
}

/// Whether the loyal lieutenants obey the same order; `None` until all have decided.
fn agree(world: &World) -> Option<bool> {
    decided(world).map(|orders| orders.windows(2).all(|pair| pair[0] == pair[1]))
}

/// The majority is wrong where the first module alone would have been right.
fn alone_is_better(world: &World, step: &[Record]) -> bool {
    computed_rightly(world, NodeId(0)) && matches!(used(step), Some((_, false)))
}

fn version_read(step: &[Record]) -> Option<Version> {
    Quorum::replies(step).find_map(|reply| match reply {
        Reply::Value(version, _) => Some(*version),
        _ => None,
    })
}

/// A read returns a version held by fewer than half of the reachable copies.
fn minority_is_current(world: &World, step: &[Record]) -> bool {
    let read = version_read(step);
    let up = || copies_up(world).filter_map(|id| world.slot(id));
    let holds = |slot: &&Slot<Voting>| Some(slot.disk.quorum.version) == read;
    let holders = up().filter(holds).count();
    holders > 0 && holders * 2 < up().count()
}

/// A read is answered by one representative, while all others are down.
fn one_suffices(world: &World, step: &[Record]) -> bool {
    let read = version_read(step).is_some_and(|version| version > 0);
    read && copies_up(world).count() == 1
}

/// All loyal lieutenants obey one order, and it is not the one that the commander was given.
fn agreed_on_another(world: &World, _: &[Record]) -> bool {
    let given = || {
        let (commander, _) = shown(world).filter(|(commander, _)| lies(world, *commander))?;
        Byzantine::node(world, commander)?.commanded
    };
    match (given(), decided(world)) {
        (Some((_, given)), Some(orders)) => !orders.is_empty() && orders.iter().all(|order| *order != given),
        _ => false,
    }
}
