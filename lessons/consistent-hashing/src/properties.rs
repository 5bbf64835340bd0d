//! The properties of the ring: acknowledged writes stay readable, a change of members moves no key needlessly, and
//! loads and shares stay within their bounds.
//!
//! The keeper is the router that commits each new ring, a `View`, under a higher number, its epoch. `unless` withdraws
//! a guarantee once its assumption is broken, and `regardless` still reports the damage.

mod readable;
mod writes;

use super::setup::BROKEN;
use super::{Ch, HashingLesson};
use crate::protocol::placement::{Scheme, capacity};
use crate::protocol::{self as hashing, Key, Note, Op, Reply, Request, Version, View};
use engine::checks::linearizable::register::{Input, Output};
use engine::checks::linearizable::{Judged, Register, Told, Value, judged, recorded};
use engine::checks::{Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{answers, find_in_notes, noted, progress_monitor, stateful_monitor, wiped};
use readable::{Assumptions, Readable};

impl Claims for HashingLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Ch>] = &[Service::new("progress")];
    const TOLERATE_WIPES: &'static [&'static str] = &["readable", "affected-arcs", "bound", "balance"];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "affected-arcs",
            "A key changes owner only if a newcomer takes it or its owner leaves.",
            "只有新节点接管或原节点离开，键的归属才会改变。",
        ),
        Promise::new(
            "readable",
            "A confirmed write is kept unless all its replicas fail.",
            "只要副本没有全部失效，已确认的写入就不会丢失。",
        ),
        Promise::new(
            "balance",
            "No node owns far more than its fair share of the ring.",
            "没有节点在环上的份额远超均等份额。",
        ),
    ];

    fn properties(params: &Params) -> Vec<Watch<Ch>> {
        let config = Self::protocol(params);
        let scheme = config.scheme;
        let mut all = properties();
        all.retain(|watch| match watch.id {
            "affected-arcs" => matches!(scheme, Scheme::Ring | Scheme::Rendezvous | Scheme::Modulo | Scheme::KeyRange),
            "bound" => scheme == Scheme::Bounded,
            // The bound is statistical. A test shows that it holds for all members of ring 0; a rare salt exceeds it.
            "balance" if config.salt != 0 => false,
            "balance" => matches!(scheme, Scheme::Ring | Scheme::KeyRange) && !config.is_by_key_range(),
            _ => true,
        });
        all
    }
    fn tolerance(world: &World<Ch>, pace: Micros) -> Option<Tolerance<Ch>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }
    fn history_judge(_: &Params) -> Option<HistoryJudge<Ch>> {
        Some(HistoryJudge::new(writes::replaced_read).until(ends_fresh_reads))
    }
    /// In every second plan, a storage node loses its disk, unless that holds the only copies.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let config = Self::protocol(params);
        // One draw decides both whether and where: half of these ids are not members.
        let id = NodeId(random.below(2 * u64::from(config.members)) as u16);
        if config.replicas == 1 || id.0 >= config.members {
            return Vec::new();
        }
        wiped(id, random.span(Micros::ZERO, setting.faults_for - setting.pace)).into()
    }
    /// Checks the history with each key as a separate register.
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Ch>>, limit: u64) -> Option<Judged> {
        let content = |value: hashing::Value| Some(Value::Number(i64::from(value)));
        let asked = |request: &Request| match *request {
            Request::Do(Op::Put(key, value)) => Some((key, Input::Write(content(value)))),
            Request::Do(Op::Get(key)) => Some((key, Input::Read)),
            Request::Fill | Request::Join(_) | Request::Leave(_) => None,
        };
        let answered = |reply: &Reply| {
            Told::Answer(match reply {
                Reply::Written(..) => Output::Done,
                Reply::Found(_, item) => Output::Holds(item.and_then(|item| content(item.value))),
            })
        };
        let history = recorded(records, asked, answered);
        Some(judged(&Register::default(), &history, limit))
    }
}

/// The properties of all schemes.
fn properties() -> Vec<Watch<Ch>> {
    vec![
        Watch::always(
            "readable",
            Text::new("Acknowledged keys stay readable", "已确认的键始终可读"),
            Text::new(
                "While fewer than R replicas of a key are down or wiped, a running replica has the last acknowledged write, and a read that uses the current ring finds it.",
                "只要一个键宕机或被清空的副本少于 R 个，运行中的副本里就有它最后一次确认的写入；按当前的环读取，也总能读到。",
            ),
            kit::quiet_after(stateful_monitor(Assumptions::broken), stateful_monitor(Readable::unreadable)),
        )
        .unless(stateful_monitor(Assumptions::broken))
        .regardless(stateful_monitor(Readable::regardless))
        .with_goal(stateful_monitor(readable::by_versions)),
        Watch::always(
            "affected-arcs",
            Text::new("Only the affected arcs move", "只移动受影响的弧段"),
            Text::new(
                "When the members change, a key gets a new owner only if the new owner has just joined or the old one has left.",
                "成员变化时，只有新的归属节点刚刚加入，或原来的归属节点已经离开，键的归属才会改变。",
            ),
            stateful_monitor(moved_needlessly),
        ),
        Watch::always(
            "bound",
            Text::new("No node above its bound", "没有节点超过上限"),
            Text::new(
                "No node owns more keys than the load factor times the mean, rounded up.",
                "任何节点拥有的键数都不超过负载系数与平均值之积（向上取整）。",
            ),
            sometimes(above_bound),
        ),
        Watch::always(
            "balance",
            Text::new("Shares as even as promised", "份额与承诺的一样均匀"),
            Text::new(
                "With V points per node, no node owns more than (1 + 5.5/√V) times its fair share of the ring.",
                "每个节点有 V 个点时，任何节点在环上的份额都不超过均等份额的 (1 + 5.5/√V) 倍。",
            ),
            sometimes(unbalanced),
        ),
        Watch::sometimes(
            "handover",
            Text::new("Keys change hands", "键的移交"),
            Text::new("A node takes keys over from another.", "有节点从另一个节点接管键。"),
            sometimes(|_, records| find_in_notes(records, took_over)),
        ),
        Watch::sometimes(
            "failover",
            Text::new("Failover", "故障转移"),
            Text::new("A router gets no answer, and tries the next replica.", "路由器等不到应答，改试下一个副本。"),
            sometimes(|_, records| find_in_notes(records, failed_over)),
        ),
        Watch::eventually(
            "progress",
            Text::new("Progress", "取得进展"),
            Text::new(
                "When all faults have been repaired and a client writes, the write is acknowledged.",
                "所有故障都恢复之后，只要有客户端写入，写入就会得到确认。",
            ),
            progress_monitor(|_, records| {
                let (key, _) = written(records).next()?;
                Some(text!("A write of {key} was acknowledged.", "对 {key} 的写入得到确认。"))
            }),
        )
        .unless(sometimes(without_replicas)),
    ]
}

/// The writes that were acknowledged in a step.
pub(super) fn written(records: &[Record<Ch>]) -> impl Iterator<Item = (Key, Version)> {
    answers(records).filter_map(|(_, _, reply)| match *reply? {
        Reply::Written(key, version) => Some((key, version)),
        Reply::Found(..) => None,
    })
}

/// The ring that the keeper has on disk.
pub(super) fn ring_now(world: &World<Ch>) -> Option<&View> {
    let slot = world.slot(world.protocol().keeper())?;
    Some(&slot.disk.view)
}

/// The ring, when it was committed in this step.
pub(super) fn committed<'a>(world: &'a World<Ch>, records: &[Record<Ch>]) -> Option<&'a View> {
    let commits = noted(records, |_, note| matches!(note, Note::Commits(_)));
    commits.then(|| ring_now(world)).flatten()
}

fn took_over(to: NodeId, note: &Note) -> Option<Text> {
    let Note::TookOver(from, keys) = note else {
        return None;
    };
    let count = keys.len();
    Some(text!("S{to} took {count} keys over from S{from}.", "S{to} 从 S{from} 接管了 {count} 个键。"))
}

fn failed_over(_: NodeId, note: &Note) -> Option<Text> {
    let Note::FailsOver(key, to) = note else {
        return None;
    };
    Some(text!("The request for {key} went on to S{to}, a replica.", "{key} 改向副本 S{to} 请求。"))
}

/// Whether a read is served by an old ring, or a disk loses data that is not refilled.
fn ends_fresh_reads(world: &World<Ch>, records: &[Record<Ch>]) -> bool {
    let epoch_now = ring_now(world).map_or(0, View::epoch);
    noted(records, |_, note| matches!(note, Note::Served(_, epoch, _) if *epoch != epoch_now))
        || world.last_data_loss().is_some_and(|loss| !world.protocol().is_storage(loss.node))
        || kit::data_loss(world, records).is_some_and(|loss| is_time_zero(world, loss.node))
}

/// Whether a node would take an empty disk for its first one.
fn is_time_zero(world: &World<Ch>, id: NodeId) -> bool {
    world.slots()[id.index()].clock.monotonic(world.now()) == Micros::ZERO
}

/// Reports a key whose replicas have all lost their disks. Nobody can hand it over, so the ring cannot change.
fn without_replicas(world: &World<Ch>, _: &[Record<Ch>]) -> Option<Text> {
    world.last_data_loss()?;
    let ring = ring_now(world)?;
    let is_empty = |id: &NodeId| {
        let disk = &world.slots()[id.index()].disk;
        // Such a node has merely missed the commit.
        let is_prepared = disk.pending.as_ref().is_some_and(|next| next.prepared && next.view.epoch() == ring.epoch());
        disk.synced_epoch == 0 && !is_prepared
    };
    let mut keys = world.protocol().key_ids();
    let key = keys.find(|key| ring.epoch() > 0 && ring.replicas(*key).iter().all(is_empty))?;
    Some(text!(
        "every replica of {key} lost its disk, so no node can hand that key over to the next ring.",
        "{key} 的所有副本都丢失了磁盘，没有节点能把它移交给下一个环。"
    ))
}

/// Remembers the ring that was committed before. Looks for a key that got a new owner, which had not
/// joined, from an old one that had not left.
fn moved_needlessly(before: &mut View, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
    let new = committed(world, records)?;
    let old = core::mem::replace(before, new.clone());
    world.protocol().key_ids().find_map(|key| {
        let (from, to) = (old.owner(key)?, new.owner(key)?);
        let needless = from != to && old.contains(to) && new.contains(from);
        needless.then(|| {
            text!(
                "{key} moved from S{from} to S{to}, although neither of them has just joined or left.",
                "{key} 从 S{from} 移到了 S{to}，而两者都不是刚加入或刚离开的节点。"
            )
        })
    })
}

fn above_bound(world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
    let (config, view) = (world.protocol(), committed(world, records)?);
    let members = u32::try_from(view.members.nodes.len()).unwrap_or(u32::MAX);
    let load_percent = config.settings.load_percent;
    let most = capacity(u64::from(config.keys), members, load_percent);
    view.members.nodes.iter().find_map(|id| {
        let owns = |key: &Key| view.owner(*key) == Some(*id);
        let owned = config.key_ids().filter(owns).count() as u64;
        (owned > most).then(|| {
            text!(
                "S{id} owns {owned} keys, but no node may own more than {most}.",
                "S{id} 拥有 {owned} 个键，而上限是 {most} 个。"
            )
        })
    })
}

fn unbalanced(world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
    let config = world.protocol();
    let members = &committed(world, records)?.members.nodes;
    let ring = config.ring(members);
    // The bound uses the configured number of points, even if a broken variant uses fewer.
    // A share's relative standard deviation is about 1/√V, for V points per node.
    let deviations_max = 5.5;
    let promised = 1.0 + deviations_max / libm::sqrt(f64::from(config.settings.vnodes));
    let fair_ppm = 1e6 / members.len().max(1) as f64;
    let mut shares = members.iter().zip(ring.shares_ppm());
    shares.find_map(|(id, ppm)| {
        let times_fair = f64::from(ppm) / fair_ppm;
        (times_fair > promised).then(|| {
            let (hundredths, most) = ((times_fair * 100.0) as u32, (promised * 100.0) as u32);
            text!(
                "S{id} owns {hundredths} % of its fair share of the ring. At most {most} % was promised.",
                "S{id} 在环上的份额是均等份额的 {hundredths} %，而承诺的上限是 {most} %。"
            )
        })
    })
}
