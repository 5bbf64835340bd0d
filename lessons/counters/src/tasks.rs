//! The tasks, in which the learner makes replicas disagree, lose an update or count it twice, and the runs that refute
//! mistakes about merging.
//!
//! A *slot* is one replica's contribution to the counter, and it is *hidden* while only a crashed replica has it. Where
//! the counter stands for a stock, a subtraction is a *sale*, which is *checked* if its client has just read that there
//! is enough.

use super::CountersLesson as This;
use super::cluster::{R1, Record, World, agree, client, disks, is_down_with_only_copy, is_honest, own, total};
use super::properties::Ledger;
use crate::protocol::{Count, Counters, Identity, Reply, Request};
use engine::checks::Monitor;
use engine::sim::{NodeId, What};
use kit::session::{Refutation, Task};
use kit::{Memory, answers, checklist, is_down, mistake, task, when_remembered};

/// The total of the additions in the scripts `seven` and `lossy`.
const SCRIPTED_TOTAL: i64 = 7;
/// A count that exceeds all requested additions by more than this is taken for a lie.
const LIE_MARGIN: i64 = 1_000;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Counters>> {
    vec![
        task!("apart", settings: ["mode" = "state", "variant" = "none"], |world, _| {
            milestone totals(world).any(|count| count.value() != total(world, R1).value())
                => ("two replicas hold different values", "两个副本的值不同");
            reads_differ(world) => ("their clients have both read those values", "它们的客户端都读到了各自的值");
        }),
        task!("away", settings: ["mode" = "state", "variant" = "none", "fan" = "all"], |world, _, it: Progress| {
            milestone it.hidden_owner(world).is_some()
                => ("a replica is down with an addition that no other has", "有副本宕机，它的一次累加别的副本都没有");
            milestone it.hidden_owner(world).is_some_and(|id| !is_down(world, id))
                => ("it restarts with its disk", "它带着磁盘重启");
            it.has_hidden_spread(world) => ("the addition reaches every replica", "这次累加传到所有副本");
        }),
        task!("below-zero", settings: ["mode" = "state", "variant" = "none", "fan" = "all", "kind" = "pn"], |world, _, it: Progress| {
            milestone it.checked_sales >= 2
                => ("two subtractions each follow a read that showed enough stock", "两次减法之前，客户端都读到了足够的库存");
            it.is_oversold(world) => ("such subtractions take a replica below zero", "这样的减法使某个副本的值小于零");
        }),
        task!("poison", settings: ["mode" = "state", "variant" = "none", "fan" = "all", "lies" = "all", "checksum" = "on"], |world, _, it: Progress| {
            is_honest(world) => ("no replica lies now", "现在没有副本说谎");
            milestone totals(world).any(|count| it.is_false(count))
                => ("a replica has merged a false count", "有副本合并了错误的计数");
            it.is_false(total(world, R1)) && agree(world) => ("all replicas hold the same false value", "所有副本持有同一个错误的值");
        }),
        task!("lww", settings: ["mode" = "state", "variant" = "plain-lww"], breaks "no-lost-add"),
        task!("double", settings: ["mode" = "state", "variant" = "merge-adds"], breaks "never-over"),
        task!("minus", settings: ["mode" = "state", "variant" = "one-map", "kind" = "pn"], breaks "no-lost-add"),
        task!("twice", settings: ["mode" = "state", "variant" = "retries-elsewhere"], breaks "never-over"),
        task!("forget", settings: ["mode" = "state", "variant" = "slot-forgotten"], breaks "no-lost-add"),
        task!("repeat", settings: ["mode" = "op", "variant" = "ops-undeduped"], breaks "never-over"),
        task!("build-merge", settings: ["rule" = "merge", "mode" = "state", "variant" = "none", "nodes" = 2], agree_again()),
        task!("build-count", settings: ["rule" = "count", "mode" = "state", "variant" = "none", "nodes" = 2], agree_again()),
    ]
}

fn agree_again() -> impl Monitor<Counters> {
    checklist!(|world, _| {
        once !agree(world) => ("the replicas' counters have differed", "各副本的计数器曾经不同");
        agree(world) => ("all replicas hold the same counter now", "现在所有副本的计数器都相同");
    })
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Counters>> {
    vec![
        mistake!("merge-is-sum", script: "double", settings: ["variant" = "merge-adds"], breaks "never-over"),
        mistake!("lower-the-slot", script: "variant.one-map", settings: ["variant" = "one-map", "nodes" = 2],
            breaks "no-lost-add"),
        mistake!("eventual-loses", script: "lossy", settings: ["fan" = "all"], when_remembered(seven_despite_losses)),
        mistake!("fresh-reads", script: "apart", settings: [], |world, _| reads_differ(world) && is_split(world)),
        mistake!("guards-stock", script: "below-zero", settings: ["fan" = "all"], when_remembered(oversold_apart)),
        mistake!("retry-anywhere", script: "twice", settings: ["variant" = "retries-elsewhere"], breaks "never-over"),
        mistake!("sum-of-copies", script: "seven", settings: ["fan" = "all"], |world, _| all_count_seven(world)),
        mistake!("largest-wins", script: "seven", settings: ["nodes" = 2], |world, _| all_count_seven(world)),
        mistake!("needs-locks", script: "alone", settings: [],
            |world, step| answers(step).next().is_some() && only_r1_runs(world)),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    ledger: Ledger,
    /// The latest slot that existed only on a crashed replica.
    hidden: Option<(Identity, Count)>,
    /// How many subtractions followed a read that showed enough stock.
    checked_sales: u8,
    /// The sum of all other subtractions.
    unchecked_amount: i64,
}

impl Memory<Counters> for Progress {
    fn observe(&mut self, world: &World, step: &[Record]) {
        self.ledger.observe(world, step);
        if let Some((id, disk)) = disks(world).find(|(id, _)| is_down_with_only_copy(world, *id)) {
            self.hidden = Some((disk.identity(id), own(world, id)));
        }
        for record in step {
            if let What::Invoked { node, request: Request::Sub(amount), .. } = record.what {
                let last = client(world, node).and_then(|client| client.last);
                if matches!(last, Some(Reply::Value(stock)) if stock >= i64::from(amount)) {
                    self.checked_sales = self.checked_sales.saturating_add(1);
                } else {
                    self.unchecked_amount += i64::from(amount);
                }
            }
        }
    }
}

impl Progress {
    /// The replica that owns the hidden slot, unless it has lost its disk.
    fn hidden_owner(&self, world: &World) -> Option<NodeId> {
        let (owner, _) = self.hidden?;
        disks(world).find(|(id, disk)| disk.identity(*id) == owner).map(|(id, _)| id)
    }

    fn has_hidden_spread(&self, world: &World) -> bool {
        self.hidden.is_some_and(|(owner, count)| disks(world).all(|(_, disk)| disk.counter.get(owner).covers(count)))
    }

    /// Whether a value is negative even without the unchecked subtractions.
    fn is_oversold(&self, world: &World) -> bool {
        totals(world).any(|count| count.value() < -self.unchecked_amount)
    }

    /// Whether a count has far more additions (`p`) than the clients have requested.
    fn is_false(&self, count: Count) -> bool {
        count.p > self.ledger.begun.p.saturating_add(LIE_MARGIN)
    }
}

fn totals(world: &World) -> impl Iterator<Item = Count> {
    world.protocol().replica_ids().map(|id| total(world, id))
}

/// Two clients have read different values, and their replicas still hold these values.
fn reads_differ(world: &World) -> bool {
    let mut reads = world.ids().filter_map(|id| {
        let client = client(world, id)?;
        client.last.filter(|last| *last == Reply::Value(total(world, client.replica).value()))
    });
    reads.next().is_some_and(|first| reads.any(|other| other != first))
}

fn is_split(world: &World) -> bool {
    world.network().cuts().next().is_some()
}

fn only_r1_runs(world: &World) -> bool {
    world.protocol().peers(R1).all(|id| is_down(world, id))
}

fn all_count_seven(world: &World) -> bool {
    agree(world) && total(world, R1).value() == SCRIPTED_TOTAL
}

fn seven_despite_losses(has_lost: &mut bool, world: &World, step: &[Record]) -> bool {
    *has_lost |= step.iter().any(|record| matches!(record.what, What::Lost { .. }));
    *has_lost && all_count_seven(world)
}

/// The stock is negative after buyers checked it on replicas that could not reach each other.
fn oversold_apart((asked_apart, progress): &mut (bool, Progress), world: &World, step: &[Record]) -> bool {
    *asked_apart |= is_split(world) && answers(step).next().is_some();
    progress.observe(world, step);
    *asked_apart && progress.is_oversold(world)
}
