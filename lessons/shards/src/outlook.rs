//! What the database can still do, given who runs and who reaches whom.

use crate::groups::{Database, World, disk, leader};
use crate::protocol::{ADMIN, Account, C1, Group, Status};
use crate::view::name;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::session::Outlook;
use kit::{can_talk, is_awake, join_with};

/// The servers of a group that reach another one, and so a majority.
fn electable(world: &World, group: Group) -> Vec<NodeId> {
    let has_majority = |id: &NodeId| group.servers().any(|other| other != *id && can_talk(world, *id, other));
    group.servers().filter(has_majority).collect()
}

pub fn outlook(world: &World, lang: Lang) -> Outlook {
    let electable = Group::ALL.map(|group| electable(world, group));
    let is_reached = |id: &NodeId| [C1, ADMIN].into_iter().any(|client| can_talk(world, client, *id));
    let is_denied = !electable.iter().flatten().any(is_reached);
    let stuck = Vec::from_iter(Group::ALL.into_iter().filter(|group| electable[*group as usize].is_empty()));
    let sentence = match stuck[..] {
        [] => return with_majorities(world, &electable, lang).denying_if(is_denied),
        [group] => without_majority(world, group, lang),
        _ => say!(lang, "Neither group has a majority, so nothing can commit.", "两个组都没有多数派，什么都无法提交。"),
    };
    Outlook::new(None, sentence).denying_if(is_denied)
}

/// The accounts that a group serves, as "Ann or Max".
fn accounts_of(world: &World, group: Group, lang: Lang) -> String {
    let database = Database::of(world);
    let served = Account::ALL.into_iter().filter(|account| database.has(group, *account, Status::Serving));
    join_with(served.map(|account| format!("{account:?}")), lang.pick(" or ", "、"))
}

fn without_majority(world: &World, group: Group, lang: Lang) -> String {
    let accounts = accounts_of(world, group, lang);
    if accounts.is_empty() {
        return say!(
            lang,
            "Group {group:?} has no majority, so it can commit nothing.",
            "{group:?} 组没有多数派，什么都无法提交。"
        );
    }
    say!(
        lang,
        "Group {group:?} has no majority, so it can commit nothing, and answers no request for {accounts}.",
        "{group:?} 组没有多数派，什么都无法提交，也无法答复有关 {accounts} 的请求。"
    )
}

fn with_majorities(world: &World, electable: &[Vec<NodeId>; 2], lang: Lang) -> Outlook {
    let facts = say!(lang, "Each group has a majority.", "两个组都有多数派。");
    let lasting = Group::ALL.map(|group| leader(world, group).filter(|id| electable[group as usize].contains(id)));
    if let [Some(a), Some(b)] = lasting
        && !can_talk(world, a, b)
    {
        let (a, b) = (name(a), name(b));
        let sentence = say!(
            lang,
            "{facts} But {a} and {b} do not both hear each other. While they lead, no new move or transfer between the groups can finish.",
            "{facts}但 {a} 与 {b} 不能双向通信。只要它们还是领导者，两组之间新的迁移和转账就无法结束。"
        );
        return Outlook::new(None, sentence);
    }
    let reaches = |client| electable.iter().flatten().any(|id| can_talk(world, client, *id));
    if !reaches(C1) && !reaches(ADMIN) {
        return Outlook::new(
            None,
            say!(lang, "{facts} But no running client reaches one.", "{facts}但没有运行中的客户端能联系到它们。"),
        );
    }
    let obstacle = |id: NodeId| missed_leader(world, id, lang).or_else(|| undecided_transfer(world, id, lang));
    if let Some(obstacle) = lasting.into_iter().flatten().find_map(obstacle) {
        return Outlook::new(None, facts + lang.pick(" ", "") + &obstacle);
    }
    let sentence =
        say!(lang, "Each group has a majority, so requests can be answered.", "两个组都有多数派，请求可以得到答复。");
    Outlook::new(None, sentence).resting_on(facts).promising_if(true)
}

/// Followers pass no request on, and Raft does not replace a leader that still has its majority.
fn missed_leader(world: &World, leader: NodeId, lang: Lang) -> Option<String> {
    let accounts = Some(accounts_of(world, Group::of(leader)?, lang)).filter(|it| !it.is_empty())?;
    let misses = |client: &NodeId| is_awake(world, *client) && !can_talk(world, *client, leader);
    let clients = join_with([C1, ADMIN].into_iter().filter(misses).map(name), lang.pick(" or ", "、"));
    if clients.is_empty() {
        return None;
    }
    let leader = name(leader);
    Some(say!(
        lang,
        "But {leader} cannot exchange messages with {clients}. While it leads, no request of {clients} for {accounts} is answered.",
        "但 {leader} 与 {clients} 无法互通消息。只要它还是领导者，{clients} 有关 {accounts} 的请求就得不到答复。"
    ))
}

fn undecided_transfer(world: &World, leader: NodeId, lang: Lang) -> Option<String> {
    let server = world.node(leader)?.server()?;
    let payer = Account::ALL.into_iter().find(|it| world.protocol().is_orphan(server, disk(world, leader), *it))?;
    let leader = name(leader);
    Some(say!(
        lang,
        "But {payer:?} stays locked while {leader} leads, since only the server that began the transfer may decide it.",
        "但只要 {leader} 是领导者，{payer:?} 就一直被锁定，因为只有发起这笔转账的服务器才能做出决定。"
    ))
}
