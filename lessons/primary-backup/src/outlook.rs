//! The sentences on what the servers and the view service can still do, given who runs and who reaches whom. The
//! view service is the `keeper` node, and its `Book` holds the current view.
//!
//! A *view* is a numbered list of servers, whose first is the primary or the head of the chain. On a server's disk,
//! `seen` is the newest view that it knows, and `sync` the number of the view whose log it holds, or 0 for none.
//! A view is `confirmed` once all its members hold its log; only then is a backup a safe successor. A *spare* is a
//! server outside the view.

use crate::PrimaryBackupLesson as This;
use crate::protocol::{Book, Mode, Store, View};
use crate::store::{book, disk, serving};
use crate::view::listed;
use crate::words::first_role;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::{Outlook, Picture};
use kit::{can_deliver, can_talk, is_awake};

/// Whether a server has lost the disk with which it joined the view.
pub fn is_wiped(world: &World<Store>, book: &Book, id: NodeId) -> bool {
    let had_log = book.confirmed && book.view.place(id).is_some();
    disk(world, id).is_some_and(|disk| disk.is_new || (had_log && disk.sync == 0))
}

/// The first server of the view that cannot get records confirmed, and the one that it waits for.
pub fn blocked_hop(world: &World<Store>, book: &Book) -> Option<(NodeId, NodeId)> {
    book.view.members.iter().find_map(|from| {
        let mut downstream = world.protocol().server.below(&book.view, *from).into_iter();
        Some((*from, downstream.find(|to| !can_talk(world, *from, *to) || is_wiped(world, book, *to))?))
    })
}

/// The sentence on whether `first`, the primary or the head of the chain, can take writes.
fn writes(world: &World<Store>, book: &Book, first: NodeId, lang: Lang) -> Outlook {
    let (server, View { number, members }) = (&world.protocol().server, &book.view);
    let is_chain = server.mode == Mode::Chain;
    let replier = members.last().copied().filter(|_| is_chain).unwrap_or(first);
    let is_served = |client| {
        can_deliver(world, client, first) && (can_deliver(world, first, client) || can_deliver(world, replier, client))
    };
    let has_old_view = || disk(world, first).is_some_and(|disk| disk.seen.number < *number);
    let mut can_write = false;
    let status = if !is_awake(world, first) {
        say!(lang, "is not running", "没有在运行")
    } else if is_wiped(world, book, first) {
        say!(lang, "has lost its disk", "丢失了磁盘")
    } else if has_old_view() && !can_deliver(world, server.keeper(), first) {
        say!(lang, "cannot get view {number} from the view service", "无法从视图服务得到视图 {number}")
    } else if let Some((from, to)) = blocked_hop(world, book) {
        let to = This::name(world, to);
        let sentence = say!(lang, "S{from} cannot get writes confirmed by {to}.", "S{from} 得不到 {to} 对写入的确认。");
        return Outlook::new(Some(first), sentence);
    } else if !world.protocol().client_ids().any(is_served) {
        say!(lang, "reaches no running client", "联系不上任何运行中的客户端")
    } else {
        can_write = true;
        if members.len() > 1 {
            say!(lang, "can take writes and copy them to {}", "可以接受写入，并复制给 {}", listed(&members[1..], ", "))
        } else if server.witness {
            say!(lang, "can take writes and copy them to the view service", "可以接受写入，并复制给视图服务")
        } else {
            say!(lang, "can take writes, but has no backup", "可以接受写入，但没有备份")
        }
    };
    let sentence = say!(lang, "The {}, S{first}, {status}.", "{} S{first} {status}。", first_role(world, lang));
    Outlook::new(Some(first), sentence).promising_if(can_write)
}

/// The sentence on what the view service can do about a failed member; `None` if there is nothing to say.
fn remedy(world: &World<Store>, book: &Book, first: NodeId, lang: Lang) -> Option<String> {
    let (server, members) = (&world.protocol().server, &book.view.members);
    let is_heard = |id| can_deliver(world, id, server.keeper());
    let is_healthy = |id: &NodeId| is_heard(*id) && !is_wiped(world, book, *id);
    let spares: Vec<NodeId> =
        server.replica_ids().filter(|id| !members.contains(id) && can_talk(world, *id, server.keeper())).collect();
    let status = if !is_awake(world, server.keeper()) {
        say!(lang, "is not running, and can replace nobody", "没有在运行，无法替换任何服务器")
    } else if let Some(failed) = members.iter().find(|id| !is_healthy(id)) {
        let action = match members.iter().find(|id| is_healthy(id)) {
            _ if *failed != first => say!(lang, "can drop it", "可以将它移出视图"),
            Some(next) if book.confirmed => say!(lang, "can promote S{next}", "可以让 S{next} 接替"),
            _ if server.restores && book.confirmed && members.len() == 1 && !spares.is_empty() => {
                say!(lang, "can restore a spare", "可以恢复一台备用服务器")
            }
            _ => say!(lang, "has no safe successor", "没有可靠的接替者"),
        };
        match is_heard(*failed) {
            true => {
                say!(lang, "hears of S{failed}'s empty disk, and {action}", "能得知 S{failed} 的磁盘已空，{action}")
            }
            false => say!(lang, "does not hear S{failed}, and {action}", "听不到 S{failed}，{action}"),
        }
    } else if blocked_hop(world, book).is_some_and(|(_, to)| to != server.keeper()) {
        say!(lang, "hears both, so it drops neither", "两者都听得到，不会移出任何一个")
    } else if let Some(old) = serving(world).iter().find(|id| **id != first) {
        let role = first_role(world, lang);
        return Some(say!(lang, " S{old} believes that it is the {role}.", "S{old} 自认为是{role}。"));
    } else if spares.is_empty() {
        return None;
    } else {
        say!(lang, "can add {} when needed", "可以在需要时加入 {}", listed(&spares, ", "))
    };
    Some(say!(lang, " The view service {status}.", "视图服务{status}。"))
}

/// Describes the view service's current view, which the servers may not know yet.
pub fn outlook(world: &World<Store>, lang: Lang) -> Option<Outlook> {
    let book = book(world)?;
    let Some(first) = book.view.first() else {
        let sentence = say!(lang, "No server is in charge yet.", "还没有服务器负责。");
        return Some(Outlook::new(None, sentence));
    };
    let mut outlook = writes(world, book, first, lang);
    outlook.sentence += &remedy(world, book, first, lang).unwrap_or_default();
    Some(outlook)
}

/// The label for one side of a partition: whether its nodes can keep or form a view.
pub fn side(world: &World<Store>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (server, book) = (&world.protocol().server, book(world)?);
    let (is_here, number) = (|id: &NodeId| nodes.contains(id) && is_awake(world, *id), book.view.number);
    let can_lead =
        |id: &NodeId| is_here(id) && !is_wiped(world, book, *id) && (book.confirmed || book.view.first() == Some(*id));
    let has_view_service = is_here(&server.keeper());
    let has_possible_primary = book.view.members.iter().any(can_lead);
    Some(match (has_view_service, has_possible_primary) {
        (_, true) if book.view.members.iter().all(is_here) => {
            say!(lang, "has all of view {number}", "视图 {number} 的成员都在")
        }
        (true, true) => say!(lang, "can form a new view", "可以组成新视图"),
        (true, false) => say!(lang, "no server fit to take over", "没有能接管的服务器"),
        _ if server.replica_ids().any(|id| is_here(&id)) => say!(lang, "no view service", "没有视图服务"),
        _ => return None,
    })
}
