//! Where reads and writes can still gather a quorum, given who runs and who reaches whom.
//!
//! A *home* is one of the N servers that keep a copy. With sloppy quorums, *spares* stand in for homes that do not
//! answer.

use crate::protocol::{Quorums, Repair, Variant};
use crate::view::name;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_talk, is_awake, join_with};

/// The length beyond which no second warning is added, so that the text fits on a phone.
const CHARS_MAX: usize = 135;
/// The smallest difference between two clocks that gets a warning.
const SKEW_MIN_US: i64 = 1_000;

/// Whether a server has a new disk and still awaits copies from others. It takes writes, but answers no reads.
fn is_refilling(world: &World<Quorums>, id: NodeId) -> bool {
    let slot = world.slot(id);
    slot.is_some_and(|slot| slot.disk.parts().any(|part| !part.missing.is_empty()))
}

// Indexes into the result of `has_quorums`.
const READ: usize = 0;
const WRITE: usize = 1;

/// Whether the coordinator `me` can finish `[a read, a write]` with the servers that it reaches.
pub fn has_quorums(world: &World<Quorums>, me: NodeId, is_reachable: &dyn Fn(NodeId) -> bool) -> [bool; 2] {
    let quorums = world.protocol();
    let copies_for = |kind: usize| {
        let is_write = kind == WRITE;
        let answers = |id: &NodeId| is_reachable(*id) && (is_write || !is_refilling(world, *id));
        let homes = quorums.home_ids().filter(answers).count();
        // One spare is asked for each silent home, in a fixed order.
        let spares_asked = if is_write || quorums.sloppy { usize::from(quorums.homes) - homes } else { 0 };
        // A coordinator that is a spare counts itself, but for a read only if it keeps a copy for some home.
        let own_copy_counts = is_write || world.slot(me).is_some_and(|slot| !slot.disk.kept_for.is_empty());
        let spares = quorums.spare_ids().filter(|id| *id != me).take(spares_asked).filter(|id| is_reachable(*id));
        homes + spares.count() + usize::from(!quorums.is_home(me) && own_copy_counts)
    };
    let has_read_quorum = copies_for(READ) >= quorums.r.into();
    let has_write_quorum = copies_for(WRITE) >= quorums.w.into();
    // A read that repairs the copies before it answers must also write.
    let can_read = has_read_quorum && (has_write_quorum || quorums.repair != Repair::Before);
    let can_write = has_write_quorum || quorums.variants.has(Variant::AnswersAtOnce);
    [can_read, can_write]
}

/// A warning for each kind of fault that is present, the most important first.
fn warnings(world: &World<Quorums>, lang: Lang) -> [Option<String>; 5] {
    let (quorums, all) = (world.protocol(), world.protocol().homes);
    let awake_homes = || quorums.home_ids().filter(|id| is_awake(world, *id));
    let homes_reached = |me| quorums.home_ids().filter(|id| can_talk(world, me, *id)).count();
    let offset_us = |id: &NodeId| world.slot(*id).map_or(0, |slot| slot.clock.offset_us(world.now()));
    let uses_clocks = quorums.variants.has(Variant::LatestWins);
    let is_ahead = |id: &NodeId| awake_homes().any(|other| offset_us(id) - offset_us(&other) >= SKEW_MIN_US);
    let furthest_ahead = awake_homes().max_by_key(offset_us).filter(|id| uses_clocks && is_ahead(id));
    let worst_connected =
        awake_homes().min_by_key(|id| homes_reached(*id)).filter(|id| homes_reached(*id) < all.into());
    [
        quorums.client_ids().find(|id| !is_awake(world, *id)).map(|id| {
            say!(lang, " {} is not running, and sends no requests.", "{} 没有在运行，不会发出请求。", name(quorums, id))
        }),
        awake_homes()
            .find(|id| is_refilling(world, *id))
            .map(|id| say!(lang, " S{id}'s new disk does not count for reads yet.", "S{id} 的新磁盘还不参与读取。")),
        furthest_ahead.map(|id| {
            say!(
                lang,
                " S{id}'s clock is ahead, so its writes can beat later ones.",
                "S{id} 的时钟偏快，它的写入可能盖过更晚的写入。"
            )
        }),
        worst_connected.map(|id| match homes_reached(id) {
            reached if reached == awake_homes().count() => {
                say!(lang, " Replicas that run: {reached} of {all}.", "{all} 个副本中有 {reached} 个在运行。")
            }
            reached => say!(
                lang,
                " S{id} reaches {reached} of {all} replicas, counting itself.",
                "S{id} 连同自己能联系到 {all} 个副本中的 {reached} 个。"
            ),
        }),
        quorums
            .spare_ids()
            .find(|id| !is_awake(world, *id))
            .map(|id| say!(lang, " Stand-in S{id} is not running.", "替补 S{id} 没有在运行。")),
    ]
}

pub fn outlook(world: &World<Quorums>, lang: Lang) -> Outlook {
    let (quorums, Quorums { r, w, .. }) = (world.protocol(), world.protocol());
    let [readers, writers] = [READ, WRITE].map(|kind| {
        let is_able =
            |me: &NodeId| is_awake(world, *me) && has_quorums(world, *me, &|id| can_talk(world, *me, id))[kind];
        join_with(
            (0..quorums.coordinators()).map(NodeId).filter(is_able).map(|id| name(quorums, id)),
            lang.pick(", ", "、"),
        )
    });
    let mut sentence = match (readers.is_empty(), writers.is_empty()) {
        (true, true) => say!(
            lang,
            "No server can gather a quorum to read (R = {r}) or write (W = {w}).",
            "没有服务器能凑齐读（R = {r}）或写（W = {w}）的法定人数。"
        ),
        (true, false) => say!(
            lang,
            "{writers} can write (W = {w}), but no server can read (R = {r}).",
            "{writers} 可以写（W = {w}），但没有服务器能读（R = {r}）。"
        ),
        (false, true) => say!(
            lang,
            "{readers} can read (R = {r}), but no server can write (W = {w}).",
            "{readers} 可以读（R = {r}），但没有服务器能写（W = {w}）。"
        ),
        _ if readers == writers => {
            say!(lang, "{readers} can gather a quorum to read and to write.", "{readers} 能凑齐读和写的法定人数。")
        }
        _ => say!(
            lang,
            "{readers} can read (R = {r}), and {writers} can write (W = {w}).",
            "{readers} 可以读（R = {r}），{writers} 可以写（W = {w}）。"
        ),
    };
    if quorums.spares > 0 && !writers.is_empty() {
        sentence.insert_str(0, lang.pick("With stand-ins, ", "算上替补，"));
    }
    for (index, warning) in warnings(world, lang).iter().flatten().enumerate() {
        if index == 0 || sentence.chars().count() + warning.chars().count() <= CHARS_MAX {
            sentence += warning;
        }
    }
    Outlook::new(None, sentence)
        .promising_if(!readers.is_empty() && !writers.is_empty())
        .denying_if(readers.is_empty() && writers.is_empty())
}

/// The label for one side of a partition: how many replicas it has, and what they can do.
pub fn side(world: &World<Quorums>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (quorums, is_here) = (world.protocol(), |id| nodes.contains(&id) && is_awake(world, id));
    let me = (0..quorums.coordinators()).map(NodeId).find(|id| is_here(*id))?;
    let (reached, all) = (quorums.home_ids().filter(|id| is_here(*id)).count(), quorums.homes);
    let [can_read, can_write] = has_quorums(world, me, &is_here);
    let verdict = match [can_read, can_write] {
        [true, true] if reached < quorums.r.max(quorums.w).into() => lang.pick("needs stand-ins", "靠替补凑齐"),
        [true, true] => lang.pick("reads and writes", "可读可写"),
        [true, false] => lang.pick("reads only", "只能读"),
        [false, true] => lang.pick("writes only", "只能写"),
        [false, false] => lang.pick("no quorum", "凑不齐"),
    };
    Some(say!(lang, "{reached} of {all}: {verdict}", "{reached}/{all} 台：{verdict}"))
}
