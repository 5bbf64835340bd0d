//! The sentence that says, after a fault, whether reads and writes still work, and which price a read gets.

use crate::prices::{cache, is_app, is_delete_due, price, stale};
use crate::protocol::{CACHE, DATABASE, LookAside};
use crate::words::number;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, World};
use kit::session::Outlook;
use kit::{can_talk, is_awake, phrases};

enum Situation {
    NoCache,
    /// The cache has this old price, and nothing will remove it.
    Stale(u32),
    /// This app cannot reach the cache or the database.
    CutOff(NodeId),
    /// With the cached price, if there is one.
    NoDatabase(Option<u32>),
    Healthy,
}

fn situation(world: &World<LookAside>) -> Situation {
    let reaches = |id, server| !is_awake(world, server) || can_talk(world, id, server);
    let mut apps = world.protocol().app_ids().filter(|id| is_awake(world, *id));
    let never_expires = world.protocol().lifetime == Micros::ZERO;
    let is_permanent = !is_delete_due(world) && never_expires;
    if !is_awake(world, CACHE) {
        Situation::NoCache
    } else if let Some(old) = stale(world).filter(|_| is_permanent) {
        Situation::Stale(old)
    } else if !is_awake(world, DATABASE) {
        Situation::NoDatabase(cache(world).price)
    } else {
        let cut_off = apps.find(|id| !reaches(*id, CACHE) || !reaches(*id, DATABASE));
        cut_off.map_or(Situation::Healthy, Situation::CutOff)
    }
}

pub fn outlook(world: &World<LookAside>, lang: Lang) -> Outlook {
    let situation = situation(world);
    let sentence = phrases! { lang, match situation {
        Situation::NoCache => say("The cache is not running, so reads and writes get no answer. A write may change the database all the same.",
            "缓存没有运行，读和写都得不到答复。不过，写入仍可能修改数据库。"),
        Situation::Stale(old) => say("The cache has {old} and the database {}, and nobody owes a delete. Reads return the old price.",
            "缓存里是 {old}，数据库里是 {}，而且没有谁还会发来删除。读到的都是旧价格。", price(world)),
        Situation::NoDatabase(Some(cached)) => say("The database is not running. Reads still get {cached} from the cache, but writes wait.",
            "数据库没有运行。读取仍能从缓存得到 {cached}，写入只能等待。"),
        Situation::NoDatabase(None) => say("The database is not running and the cache is empty, so reads and writes wait.",
            "数据库没有运行，缓存又是空的，读写都只能等待。"),
        Situation::CutOff(id) if can_talk(world, id, CACHE) => say("A{} cannot reach the database, so only its hits are answered.",
            "A{} 联系不上数据库，只有命中缓存的读取能完成。", number(id)),
        Situation::CutOff(id) => say("A{} cannot reach the cache, so it can finish neither a read nor a write.",
            "A{} 联系不上缓存，读和写都无法完成。", number(id)),
        Situation::Healthy => say("Every running app can reach the cache and the database.", "每个运行中的应用都能联系到缓存和数据库。"),
    } };
    let has_app = world.protocol().app_ids().any(|id| is_awake(world, id));
    Outlook::new(None, sentence)
        .promising_if(has_app && matches!(situation, Situation::Healthy))
        .denying_if(matches!(situation, Situation::NoCache | Situation::NoDatabase(None)))
}

/// What the apps on one side of a partition can do.
pub fn side(nodes: &[NodeId], lang: Lang) -> Option<&'static str> {
    if !nodes.iter().any(|id| is_app(*id)) {
        return None;
    }
    Some(match (nodes.contains(&CACHE), nodes.contains(&DATABASE)) {
        (true, true) => lang.pick("reads and writes", "可读可写"),
        (true, false) => lang.pick("only hits", "只能读缓存"),
        (false, _) => lang.pick("no cache", "没有缓存"),
    })
}
