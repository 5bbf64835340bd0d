//! The properties: no data is lost, replicas are placed well, and the cluster heals. The monitors compare the name
//! node's decisions with the disks.
//!
//! A file has one block, which has the file's number. `file.len` is `None` while the file is open, and `file.wanted` is
//! its replication factor, or zero once it is deleted. A *holder* is a node with a valid replica on its disk. The
//! *journal* is the name node's durable list of files. `Nodes` is a bit set. A function that returns `Option<Text>`
//! describes what it has found in this step, and a first `&mut` argument is its memory.

mod history;
mod released;

use super::HdfsLesson as This;
use super::cluster::{
    Cluster, Records, available, counted, down_nodes, file, files, find_block, holders, letter, name_node, names,
    suffice,
};
use super::setup::BROKEN;
use crate::protocol::{FILES_MAX, File, Hdfs, Message, Node, Nodes, Note, Order, Reply, State, Timer};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal, Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, text};
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId, Random, RecordId, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Tolerance};
use kit::{answers, event_monitor, find_in_notes, given, notes, on_note, runs_at_full_speed, sent, stateful_monitor};

/// A monitor that hits with this text when `is` holds. It takes a function pointer, so that all uses share their code.
fn hits_when(en: &'static str, zh: &'static str, is: fn(&Cluster, &Records) -> bool) -> impl Monitor<Hdfs> {
    event_monitor(Text::new(en, zh), is)
}

/// A monitor that hits whenever `violation` returns a description.
fn hits_on(violation: fn(&Cluster, &Records) -> Option<Text>) -> impl Monitor<Hdfs> {
    sometimes(violation)
}

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    // A wiped data node's replicas count until it reports, and a recovery believes whatever length it has. A wiped name
    // node reuses the names of files. So the properties on deletions, recoveries and copies need the disks.
    const TOLERATE_WIPES: &'static [&'static str] =
        &["reads-true", "one-a-node", "spread", "fair-blame", "replies-only"];
    const PROMISES: &'static [Promise] =
        &[Promise::new("reads-true", "A read never returns only part of a file.", "读取不会只返回文件的一部分。")];
    const REQUEST_BYTES: usize = 0;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["racks" = 2, "per_rack" = 2, "recheck_s" = 5, "report_s" = 3, "lease_s" = 5, "safe_mode" = "off"],
        given!["racks" = 2, "replication" = 2, "packets" = 1, "recheck_s" = 5, "files" = 0],
        given!["decommissioned" = 2, "capacity" = 8, "files" = 6, "copy_s" = 2, "latency_ms" = 4],
        given!["racks" = 2, "per_rack" = 2, "replication" = 1, "files" = 1, "lease_s" = 5, "recheck_s" = 5],
    ];

    /// A rough measure of memory: each node may keep a small entry for each file.
    fn weight(world: &Cluster) -> usize {
        files(world).len() * world.slots().len() / 12
    }

    /// One plan in four takes a whole rack down.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let hdfs = Self::protocol(params);
        // Three draws in four name a rack that does not exist, and so crash nothing.
        let rack = random.below(4 * u64::from(hdfs.racks));
        let at = random.span(Micros::ZERO, setting.faults_for - setting.pace);
        let undo_after = Some(random.span(setting.pace, setting.faults_for - at));
        let crash = |id| Planned { at, input: Input::node(id, NodeFault::Crash), undo_after };
        let nodes = hdfs.data_nodes().only(&|id| rack == hdfs.rack(id).into());
        nodes.map(crash).collect()
    }

    fn tolerance(world: &Cluster, pace: Micros) -> Option<Tolerance<Hdfs>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn history_judge(_: &Params) -> Option<HistoryJudge<Hdfs>> {
        Some(HistoryJudge::new(history::reads_differ).until(history::has_name_node_lost_data))
    }

    fn properties(_: &Params) -> Vec<Watch<Hdfs>> {
        let text = Text::new;
        [
            Watch::always(
                "never-delete-last",
                text("The last replica stays", "不删最后的副本"),
                text(
                    "No order deletes the last valid replica of an existing file, or leaves it only on nodes that had crashed before the name node saw a reason to delete.",
                    "任何命令都不会删除现存文件的最后一个有效副本，也不会只在名称节点发现删除理由之前就已崩溃的节点上留下副本。",
                ),
                stateful_monitor(last_replica_deleted),
            )
            .with_goal(released::last_replica())
            .unless(journal_loss()),
            Watch::always(
                "reads-true",
                text("Reads are complete", "读取完整"),
                text(
                    "A read returns as many packets as the closed file has.",
                    "读取返回的数据包数与已关闭文件的数据包数相同。",
                ),
                hits_on(wrong_read_length),
            )
            .unless(journal_loss())
            .regardless(hits_on(wrong_read_length)),
            Watch::always(
                "acked-kept",
                text("Acknowledged packets stay", "已确认的数据包不丢失"),
                text(
                    "A recovery keeps every acknowledged packet, and invents none.",
                    "恢复会保留所有已确认的数据包，也不会凭空增加数据包。",
                ),
                stateful_monitor(acked_lost),
            )
            .unless(journal_loss()),
            Watch::always(
                "one-a-node",
                text("One replica per node", "每个节点一个副本"),
                text("No node is chosen or listed twice for a block.", "同一数据块不会重复选中或列出同一个节点。"),
                hits_when("A node counts twice.", "有节点被重复计数。", counts_twice),
            ),
            Watch::always(
                "spread",
                text("Two racks", "跨两个机架"),
                text(
                    "A block that needs several replicas spans two racks, or waits for a copy.",
                    "需要多个副本的数据块要么跨两个机架，要么正在等待复制。",
                ),
                hits_on(one_rack),
            )
            .unless(journal_loss()),
            Watch::always(
                "no-needless-copy",
                text("No needless copy", "没有多余的复制"),
                text(
                    "No copy is ordered if living nodes have already reported enough valid replicas.",
                    "存活节点已报告足够的有效副本时，不会再下令复制。",
                ),
                hits_on(needless_copy),
            ),
            Watch::always(
                "fair-blame",
                text("The faulty node leaves", "排除真正的故障节点"),
                text(
                    "After a checksum error, the writer drops a node that has damaged a packet.",
                    "出现校验和错误后，写入者会排除损坏过数据包的节点。",
                ),
                stateful_monitor(wrong_blame),
            ),
            Watch::always(
                "replies-only",
                text("Only replies", "只作答复"),
                text(
                    "The name node sends only replies, and never file data.",
                    "名称节点只发送答复，从不发送文件数据。",
                ),
                hits_when("The name node sent more than a reply.", "名称节点发送了答复以外的消息。", speaks_unasked),
            ),
        ]
        .into_iter()
        .chain(recoveries())
        .collect()
    }
}

/// Hits once the name node has lost files from its journal, which the protocol assumes never happens.
fn journal_loss() -> impl Monitor<Hdfs> {
    stateful_monitor(Journal::loss)
}

/// The properties on repairs: three that some run should show, and two that every run must reach.
fn recoveries() -> Vec<Watch<Hdfs>> {
    let text = Text::new;
    vec![
        Watch::sometimes(
            "recovered-pipeline",
            text("Pipeline recovery", "流水线恢复"),
            text("A write continues without a failed node.", "写入在排除故障节点后继续。"),
            hits_when("A block got a new stamp.", "数据块获得了新的世代戳。", on_note!(Note::Restamped(..))),
        ),
        Watch::sometimes(
            "re-replicated",
            text("A replica is restored", "补齐副本"),
            text("A data node copies a block to another.", "数据节点把数据块复制给另一个节点。"),
            hits_when("A copy arrived.", "复制完成。", on_note!(Note::Copied(..))),
        ),
        Watch::sometimes(
            "left-safe-mode",
            text("Safe mode ends", "退出安全模式"),
            text("The name node learns enough locations.", "名称节点获知了足够的副本位置。"),
            hits_when("Safe mode ended.", "已退出安全模式。", on_note!(Note::LeftSafeMode)),
        ),
        Watch::eventually(
            "healed",
            text("The cluster heals", "集群恢复"),
            text("Every block gets all its replicas, on two racks.", "每个数据块都会补齐副本，并跨两个机架。"),
            Settles::new(is_restored, text("No replica is missing.", "副本已补齐。")),
        )
        .unless(stateful_monitor(cannot_heal))
        .while_true(is_restored),
        Watch::eventually(
            "no-excess",
            text("No excess", "没有多余副本"),
            text(
                "Running nodes delete replicas beyond the replication factor.",
                "运行中的节点会删除超出副本系数的副本。",
            ),
            Settles::new(|world| !has_excess(world), text("No excess is left.", "没有多余副本。")),
        )
        .while_true(|world| !has_excess(world))
        .unless(journal_loss()),
    ]
}

/// The number of files that the journal has held, and whether it has ever lost one.
#[derive(Clone, Default, Hash)]
struct Journal {
    files: usize,
    has_lost_files: bool,
}

impl Journal {
    fn loss(&mut self, world: &Cluster, _: &Records) -> Option<Text> {
        let count = files(world).len();
        *self = Self { files: count, has_lost_files: self.has_lost_files || count < self.files };
        self.has_lost_files
            .then(|| Text::new("the name node lost files from its journal.", "名称节点的日志丢失了文件。"))
    }
}

/// Hits when `is_good` holds at one of the name node's periodic replica checks. It starts over at each fault, and when
/// `is_good` stops holding while a fault lasts.
#[derive(Clone)]
struct Settles {
    is_good: fn(&Cluster) -> bool,
    text: Text,
    last_fault: Option<RecordId>,
    was_good: bool,
    journal: Journal,
}

impl Settles {
    fn new(is_good: fn(&Cluster) -> bool, text: Text) -> Self {
        Self { is_good, text, last_fault: None, was_good: false, journal: Journal::default() }
    }
}

impl Hash for Settles {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.last_fault, self.was_good, &self.journal).hash(hasher);
    }
}

impl Monitor<Hdfs> for Settles {
    fn observe(&mut self, world: &Cluster, records: &Records) -> Signal {
        let is_check = self.journal.loss(world, records).is_none() && is_replica_check(records);
        let has_active_fault =
            || world.network().cuts().next().is_some() || !world.ids().all(|id| runs_at_full_speed(world, id));
        let has_relapsed = || is_check && self.was_good && has_active_fault() && !(self.is_good)(world);
        if world.last_fault() != self.last_fault || has_relapsed() {
            (self.last_fault, self.was_good) = (world.last_fault(), false);
            return Signal::Reset;
        }
        if !is_check || self.was_good || !(self.is_good)(world) {
            return Signal::Quiet;
        }
        self.was_good = true;
        Signal::Hit(self.text.clone())
    }
}

/// Why no name node could restore every block.
fn cannot_heal(journal: &mut Journal, world: &Cluster, records: &Records) -> Option<Text> {
    let loss = journal.loss(world, records);
    if loss.is_some() || !is_replica_check(records) {
        return loss;
    }
    if let Some(name) = unavailable(world).map(letter) {
        return Some(text!("no running node has a replica of file {name}.", "运行中的节点都没有文件 {name} 的副本。"));
    }
    let running = Nodes(world.protocol().data_nodes().0 & !down_nodes(world).0);
    let short_of = |others: Nodes| {
        let candidates = |block| Nodes(others.0 | available(world, block).0);
        find_block(world, &|block, file| file.len.is_some() && !suffice(world, block, candidates(block))).map(letter)
    };
    if let Some(name) = short_of(running) {
        return Some(text!(
            "too few nodes or racks are left for file {name}.",
            "剩余的节点或机架不足以存放文件 {name}。"
        ));
    }
    let name = short_of(running.only(&|id| has_room(world, id)))?;
    Some(text!("too few nodes have room for file {name}.", "还有空间的节点不足以存放文件 {name}。"))
}

/// Whether a data node may take one more replica.
fn has_room(world: &Cluster, id: NodeId) -> bool {
    let replicas = world.slots()[id.index()].disk.replicas.iter();
    replicas.filter(|replica| replica.state != State::Absent).count() < usize::from(world.protocol().capacity)
}

/// A closed file without a running holder.
fn unavailable(world: &Cluster) -> Option<u16> {
    find_block(world, &|block, file| file.len.is_some() && file.wanted > 0 && available(world, block).size() == 0)
}

/// Whether every closed file has enough running holders. Unlike [`is_healed`], this fails if a file has none.
fn is_restored(world: &Cluster) -> bool {
    is_healed(world) && unavailable(world).is_none()
}

/// Whether the name node has just counted the replicas. Monitors scan all blocks only then.
fn is_replica_check(records: &Records) -> bool {
    matches!(records.first().map(|record| &record.what), Some(What::Fired { timer: Timer::Redundancy, .. }))
}

/// Whether every closed file that still has a running holder has enough of them.
pub fn is_healed(world: &Cluster) -> bool {
    let lacking = find_block(world, &|block, file| {
        let nodes = available(world, block);
        file.len.is_some() && nodes.size() > 0 && !suffice(world, block, nodes)
    });
    lacking.is_none()
}

fn has_excess(world: &Cluster) -> bool {
    find_block(world, &|block, file| world.protocol().staying(available(world, block)).size() > file.wanted).is_some()
}

fn last_deleted(world: &Cluster, records: &Records) -> Option<Text> {
    last_deleted_among(world, records, |_, _| true)
}

/// Like [`last_deleted`], but ignores replicas of an earlier file with the same name: a name node that has lost files
/// reuses their names. An open file has replicas only in its pipeline, so any other belongs to an earlier file.
fn own_last_deleted(world: &Cluster, records: &Records) -> Option<Text> {
    match world.last_data_loss() {
        Some(_) => last_deleted_among(world, records, |file, id| file.len.is_some() || file.pipeline.contains(&id)),
        None => last_deleted(world, records),
    }
}

/// Reports the deletion of a file's last valid replica, on a node that `may_hold` accepts.
fn last_deleted_among(world: &Cluster, records: &Records, may_hold: fn(&File, NodeId) -> bool) -> Option<Text> {
    find_in_notes(records, |id, note| {
        let Note::Deleted(block, replica) = *note else {
            return None;
        };
        let (file, name) = (file(world, block)?, letter(block));
        (file.wanted > 0 && may_hold(file, id) && file.matches(replica) && holders(world, block).size() == 0).then(
            || {
                text!(
                    "D{id} obeyed an order, and deleted the last replica of file {name}.",
                    "D{id} 按命令删除了文件 {name} 的最后一个副本。"
                )
            },
        )
    })
}

/// What the name node's clock showed when each node last crashed.
type CrashTimes = Vec<Micros>;

fn last_replica_deleted(crashed_at: &mut CrashTimes, world: &Cluster, records: &Records) -> Option<Text> {
    for id in records.iter().filter_map(|record| record.crashed()) {
        crashed_at.resize(world.slots().len(), Micros::ZERO);
        crashed_at[id.index()] = world.slots()[world.protocol().name_node().index()].clock.monotonic(world.now());
    }
    own_last_deleted(world, records).or_else(|| left_on_crashed(crashed_at, world, records))
}

/// Reports an order to delete the only replica on a running node, if the other holders were down already when the name
/// node saw its reason.
fn left_on_crashed(crashed_at: &[Micros], world: &Cluster, records: &Records) -> Option<Text> {
    find_in_notes(records, |_, note| {
        let (Note::Excess(block, id) | Note::Bad(block, id)) = *note else {
            return None;
        };
        let noticed = name_node(world)?.blocks[usize::from(block)].excess_since;
        let was_down = |other: NodeId| {
            down_nodes(world).has(other)
                && noticed.is_none_or(|noticed| crashed_at.get(other.index()).is_some_and(|at| *at < noticed))
        };
        let is_last_running = counted(world, block).all(was_down) && available(world, block).has(id);
        let name = letter(block);
        (file(world, block)?.wanted > 0 && is_last_running).then(|| {
            text!(
                "D{id} is told to delete file {name}, although all other holders had crashed before.",
                "其他持有者此前都已崩溃，D{id} 却被命令删除文件 {name}。"
            )
        })
    })
}

fn wrong_read_length(world: &Cluster, records: &Records) -> Option<Text> {
    let (.., reply) = answers(records).next()?;
    let Reply::Read(block, got) = *reply? else {
        return None;
    };
    let (len, name) = (file(world, block)?.len?, letter(block));
    (got != len).then(|| {
        text!(
            "A read of file {name} returned {got} of {len} packets.",
            "文件 {name} 有 {len} 个数据包，却读到了 {got} 个。"
        )
    })
}

/// Reports a file that is closed without an acknowledged packet, or a recovery that lengthens a replica. `acked`
/// has the number of acknowledged packets of each block.
fn acked_lost(acked: &mut [u16; FILES_MAX as usize], world: &Cluster, records: &Records) -> Option<Text> {
    notes(records).find_map(|(id, note)| {
        let block = match *note {
            Note::Acked(block, count) => {
                *acked.get_mut(usize::from(block))? = count;
                block
            }
            // An earlier file may have had this name, if the name node has lost it.
            Note::Placed(block, _) => {
                *acked.get_mut(usize::from(block))? = 0;
                return None;
            }
            Note::Closed(block, _) => block,
            Note::Truncated(_, had, len) if len > had => {
                return Some(text!(
                    "D{id} claims packet {len}, which it never received.",
                    "D{id} 声称拥有从未收到的数据包 {len}。"
                ));
            }
            _ => return None,
        };
        let (count, name) = (*acked.get(usize::from(block))?, letter(block));
        (file(world, block)?.len? < count).then(|| {
            text!(
                "File {name} was closed without the acknowledged packet {count}.",
                "文件 {name} 关闭时缺少已确认的数据包 {count}。"
            )
        })
    })
}

/// Whether the name node lists a node twice for a block, or orders a copy to a node that already counts.
pub fn counts_twice(world: &Cluster, records: &Records) -> bool {
    records.iter().any(|record| match &record.what {
        What::Sent { payload, .. } => {
            matches!(&**payload, Message::Located(.., nodes) if nodes.len() > Nodes::of(nodes).size().into())
        }
        What::Noted { note: Note::Copying(block, to), .. } => counted(world, *block).has(*to),
        _ => false,
    })
}

/// Reports a block whose replicas share one rack, if it awaits no copy or has just been trimmed to that rack.
fn one_rack(world: &Cluster, records: &Records) -> Option<Text> {
    if !is_replica_check(records) {
        return None;
    }
    let hdfs = world.protocol();
    let name = letter(find_block(world, &|block, file| {
        let live = hdfs.staying(counted(world, block));
        let gives_up_rack =
            |(_, note): (_, &Note)| matches!(*note, Note::Excess(of, id) if of == block && !hdfs.shares_rack(id, live));
        file.wanted > 1
            && hdfs.racks_of(live) == 1
            && (hdfs.queue(live, file.wanted).is_none() || notes(records).any(gives_up_rack))
    })?);
    Some(text!(
        "The name node leaves all replicas of file {name} in one rack.",
        "名称节点把文件 {name} 的所有副本留在了同一个机架。"
    ))
}

/// Reports a copy that is ordered although enough replicas exist. A replica counts only once its node has reported. No
/// time limit would do, because every report may be lost.
fn needless_copy(world: &Cluster, records: &Records) -> Option<Text> {
    find_in_notes(records, |_, note| {
        let Note::Copying(block, _) = *note else {
            return None;
        };
        let name = name_node(world)?;
        let reported = holders(world, block).only(&|id: NodeId| {
            let Some(Node::Data(data)) = world.node(id) else {
                return false;
            };
            let entry = &name.entries[id.index()];
            let is_up_to_date = name.reported.has(id) && data.header == entry.known;
            is_up_to_date && !entry.orders.contains(&Order::Delete(block))
        });
        suffice(world, block, reported).then(|| {
            let (name, nodes) = (letter(block), names(reported));
            text!(
                "File {name} is being copied, although it is intact on {nodes}.",
                "文件 {name} 在 {nodes} 上完好无损，却仍被复制。"
            )
        })
    })
}

/// Reports a writer that drops only healthy nodes after a checksum error. `faulty` collects the senders of damaged
/// packets.
fn wrong_blame(faulty: &mut Nodes, _: &Cluster, records: &Records) -> Option<Text> {
    if sent(records).any(|(_, message)| matches!(message, Message::Write(_, /* damaged */ true))) {
        faulty.set(records.last()?.node()?, true);
    }
    let nodes = find_in_notes(records, |_, note| match *note {
        Note::Dropped(nodes, damaged) if damaged && nodes.0 & faulty.0 == 0 => Some(names(nodes)),
        _ => None,
    })?;
    Some(text!(
        "The writer dropped the healthy node {nodes}, and kept the faulty one.",
        "写入者排除了正常的 {nodes}，却留下了故障节点。"
    ))
}

/// Whether the name node sends file data, or sends anything to a node other than the one that has just asked.
pub fn speaks_unasked(world: &Cluster, records: &Records) -> bool {
    let mut asker = None;
    // The network, not the name node, sends a duplicate.
    let is_copy = |input: &Input| matches!(input, Input::Message(_, MessageFault::Duplicate));
    records.iter().any(|record| match &record.what {
        What::Delivered { from, .. } => {
            asker = Some(*from);
            false
        }
        What::Sent { .. } if kit::inputs(records).any(is_copy) => false,
        What::Sent { from, to, payload, .. } if *from == world.protocol().name_node() => {
            asker != Some(*to) || matches!(**payload, Message::Write(..) | Message::Data(..))
        }
        _ => false,
    })
}
