//! What the clients can still do, given who runs and who reaches whom.

use crate::memory::{behind, client, is_majority};
use crate::protocol::{Abd, Variant, Version};
use crate::words::content;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_talk, is_awake, joined};

/// Two sentences: how many servers the worst connected clients reach, and what follows for reads and writes.
pub fn outlook(world: &World<Abd>, lang: Lang) -> Outlook {
    let (abd, needed) = (world.protocol(), usize::from(world.protocol().quorum));
    let servers_reached = |id| abd.server_ids().filter(|server| can_talk(world, id, *server)).count();
    let awake_clients = || abd.client_ids().filter(|id| is_awake(world, *id));
    let Some(least) = awake_clients().map(servers_reached).min() else {
        return Outlook::new(None, say!(lang, "No client is running.", "没有客户端在运行。")).denying_if(true);
    };
    let worst_connected = joined(
        awake_clients().filter(|id| servers_reached(*id) == least).map(|id| format!("C{}", abd.number(id))),
        lang.pick(", ", "、"),
    );
    let with_quorum = || awake_clients().filter(|id| servers_reached(*id) >= needed);
    // A read can miss a version if the servers that lack it form a quorum.
    let can_be_missed = |(key, version): &(_, Version)| behind(world, *key, version.stamp) >= needed;
    let has_wrong_clock = |id| {
        abd.variants.has(Variant::OwnClock) && world.slot(id).is_some_and(|slot| slot.clock.offset_us(world.now()) != 0)
    };
    let working_clients = with_quorum().count();
    let missable_result = abd.client_ids().find_map(|id| client(world, id)?.result.filter(can_be_missed));
    let consequence = match (working_clients, missable_result) {
        (0, _) => say!(lang, "That is too few for any read or write.", "这不足以完成任何读写。"),
        (_, Some((key, version))) => say!(
            lang,
            "Too few have {}, so a later read can miss it.",
            "存有 {} 的服务器太少，之后的读取可能读不到它。",
            content(key, version)
        ),
        _ if awake_clients().any(has_wrong_clock) => say!(
            lang,
            "A clock is wrong, so a later write can get a smaller stamp.",
            "有时钟不准，较晚的写入可能得到较小的版本戳。"
        ),
        (count, None) => say!(
            lang,
            "{count} of {} clients can read, and {} can write.",
            "{} 个客户端中，{count} 个能读，{} 个能写。",
            abd.clients,
            with_quorum().filter(|id| abd.may_write(*id)).count()
        ),
    };
    Outlook::new(
        None,
        say!(
            lang,
            "{worst_connected} can reach {least} of {} servers, and {needed} must answer. {consequence}",
            "{worst_connected} 能联系到 {} 台服务器中的 {least} 台，读写需要 {needed} 台应答。{consequence}",
            abd.servers
        ),
    )
    .naming(awake_clients().filter(|id| least < needed && servers_reached(*id) == least))
    .promising_if(working_clients > 0)
    .denying_if(working_clients == 0)
}

/// The label of one side of a partition: whether it has enough servers. `None` for a side without a client, since
/// servers do nothing on their own.
pub fn side(world: &World<Abd>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let abd = world.protocol();
    abd.client_ids().find(|id| nodes.contains(id))?;
    let count = abd.server_ids().filter(|id| nodes.contains(id) && is_awake(world, *id)).count();
    let verdict = match is_majority(world, count) {
        true if count < usize::from(abd.quorum) => lang.pick("all are needed", "需要全部"),
        true => lang.pick("a majority", "过半"),
        false => lang.pick("no majority", "未过半"),
    };
    Some(say!(lang, "{count} of {}: {verdict}", "{count}/{} 台：{verdict}", abd.servers))
}
