//! The situations in which the store rightly serves nobody, however long it waits.
//!
//! The view service is the `keeper` node, and its `Book` holds the current view. A view is `confirmed` once all its
//! members hold its log. Until then, only its first server is known to have every answered write.

use crate::outlook::{blocked_hop, is_wiped};
use crate::properties::log_is_gone;
use crate::protocol::Store;
use crate::store::{book, disk};
use engine::i18n::{Text, text};
use engine::sim::World;
use kit::{can_deliver, can_talk, is_awake};

/// Why no view that could serve can begin before a fault is repaired, as a clause that can follow "because".
pub fn why_stuck(world: &World<Store>) -> Option<Text> {
    const NO_VIEW_SERVICE: Text =
        Text::new("the view service is needed, but cannot be reached.", "此时需要视图服务，却联系不上它。");
    if let Some(why) = log_is_gone(world, &[]) {
        return Some(why);
    }
    let (server, book) = (&world.protocol().server, book(world)?);
    let (keeper, view) = (server.keeper(), &book.view);
    let has_spare = || server.replica_ids().any(|id| view.place(id).is_none() && can_talk(world, id, keeper));
    let Some(first) = view.first() else {
        return (!has_spare()).then_some(NO_VIEW_SERVICE);
    };
    let has_successor = book.confirmed && (view.members.len() > 1 || (server.restores && has_spare()));
    if !is_awake(world, first) && !has_successor {
        return Some(text!(
            "S{first} is not running, and no other server is known to have every answered write.",
            "S{first} 没有在运行，又无法确定其他服务器拥有全部已答复的写入。"
        ));
    }
    if disk(world, first)?.seen.number < view.number && !book.confirmed && !can_talk(world, first, keeper) {
        return Some(text!(
            "S{first} cannot learn that it leads the new view.",
            "S{first} 无法得知自己是新视图的第一台服务器。"
        ));
    }
    let needs_keeper = || !is_awake(world, first) || is_wiped(world, book, first);
    let Some((from, to)) = blocked_hop(world, book) else {
        return (!is_awake(world, keeper) && needs_keeper()).then_some(NO_VIEW_SERVICE);
    };
    let is_heard = |id| can_deliver(world, id, keeper);
    if !is_awake(world, keeper) || (to == keeper && (is_heard(from) || !has_successor)) {
        return Some(NO_VIEW_SERVICE);
    }
    (is_heard(from) && is_heard(to) && !can_talk(world, from, to)).then(|| {
        text!(
            "S{from} and S{to} cannot talk, but the view service hears both, and replaces neither.",
            "S{from} 与 S{to} 无法通信，而视图服务两边都听得到，谁也不替换。"
        )
    })
}
