//! What the cluster can still do, given who runs and who reaches whom.

use crate::RaftLesson;
use crate::protocol::{Raft, Variant};
use crate::setup::LEADER_ROLE;
use crate::story::leads;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::{Outlook, Picture};
use kit::{can_deliver, can_talk, is_awake};

/// How many members of the cluster a server can reach. Its own log says who the members are.
#[derive(Copy, Clone)]
pub struct Reach {
    pub reached: usize,
    pub all: usize,
}

impl Reach {
    /// Counts the server itself, and the members that can answer it.
    pub fn of(world: &World<Raft>, id: NodeId) -> Self {
        Self::among(world, id, &|other| other == id || can_talk(world, id, other))
    }

    fn among(world: &World<Raft>, id: NodeId, counts: &dyn Fn(NodeId) -> bool) -> Self {
        let members = world.slot(id).map_or(Vec::new(), |slot| world.protocol().members(&slot.disk.log));
        let (reached, all) = (members.iter().filter(|id| counts(**id)).count(), members.len());
        Self { reached, all }
    }

    pub fn is_majority(self) -> bool {
        self.reached > self.all / 2
    }
}

/// The best connected of the running, eligible servers. Reaching a majority counts first, then being the current
/// leader, then the number of members reached.
pub fn best_connected(world: &World<Raft>, is_eligible: &dyn Fn(NodeId) -> bool) -> Option<(NodeId, Reach)> {
    let servers = world.protocol().server_ids().filter(|id| is_awake(world, *id) && is_eligible(*id));
    let reaches = servers.map(|id| (id, Reach::of(world, id)));
    reaches.max_by_key(|(id, reach)| (reach.is_majority(), world.player(LEADER_ROLE) == Some(*id), reach.reached))
}

/// Says whether the best connected leader can commit. If it reaches no majority, adds whether an election can
/// succeed.
pub fn outlook(world: &World<Raft>, lang: Lang) -> Outlook {
    let raft = world.protocol();
    let count = |Reach { reached, all }| match raft.membership {
        true => say!(lang, "{reached} of {all} members", "{all} 个成员中的 {reached} 个"),
        false => say!(lang, "{reached} of {all} servers", "{all} 台服务器中的 {reached} 台"),
    };
    let leader = best_connected(world, &|id| leads(world, id));
    let mut sentence = say!(lang, "No running server leads.", "运行中的服务器里没有领导者。");
    let mut facts = String::new();
    if let Some((id, reach)) = leader {
        let (name, count) = (RaftLesson::name(world, id), count(reach));
        let is_one_way = |other| can_deliver(world, id, other) != can_deliver(world, other, id);
        let both_ways = if raft.server_ids().any(is_one_way) { lang.pick(" in both directions", "双向") } else { "" };
        let end = match (reach.is_majority(), raft.client_ids().any(|client| can_talk(world, id, client))) {
            (true, true) => lang.pick("so writes can commit", "写入可以提交"),
            (true, false) => lang.pick("but it reaches no running client", "但联系不上任何运行中的客户端"),
            // Some broken variants commit all the same.
            (false, _) => lang.pick("but Raft needs a majority to commit", "而 Raft 需要多数派才能提交"),
        };
        facts =
            say!(lang, "{name} leads and reaches {count}{both_ways}.", "领导者 {name} 能{both_ways}联系到 {count}。");
        sentence = say!(
            lang,
            "{name} leads and reaches {count}{both_ways}, {end}.",
            "领导者 {name} 能{both_ways}联系到 {count}，{end}。"
        );
    }
    // The server that could commit, now or after an election.
    let mut able = leader.filter(|(_, reach)| reach.is_majority());
    sentence.extend(able.and_then(|(id, _)| old_entry(world, id, lang)));
    if able.is_none() {
        able = best_candidate(world);
        facts.clone_from(&sentence);
        sentence += &match able {
            Some((_, reach)) => say!(
                lang,
                " A candidate could reach {}, enough to win.",
                "候选人可以联系到 {}，足以当选。",
                count(reach)
            ),
            None => say!(
                lang,
                " No candidate reaches a majority, so no new election can succeed.",
                "候选人都联系不到多数派，新的选举无法成功。"
            ),
        };
    }
    let has_client = |id| raft.client_ids().any(|client| can_talk(world, id, client));
    // A working leader without a client gets a sentence that promises nothing.
    let is_promised = able.is_some_and(|(id, _)| has_client(id) || !leads(world, id));
    let outlook = Outlook::new(leader.map(|(id, _)| id), sentence).resting_on(facts);
    outlook.promising_if(is_promised).denying_if(able.is_none())
}

/// A further sentence, if the leader's log ends in an entry that counting its copies cannot commit (section 5.4.2).
pub fn old_entry(world: &World<Raft>, leader: NodeId, lang: Lang) -> Option<String> {
    let server = world.node(leader)?.server()?;
    let log = &world.slot(leader)?.disk.log;
    let index = log.last_index();
    let is_old = log.last_term() < server.current_term && !world.protocol().variants.has(Variant::CommitByCounting);
    (is_old && server.commit_index < index).then_some(say!(
        lang,
        " Entry {index} is from an earlier term, so S{leader} takes it for committed only once an entry of its own term is.",
        "条目 {index} 来自更早的任期，所以要等本任期的某个条目提交之后，S{leader} 才认定它已提交。"
    ))
}

/// The best connected server that may stand for election, if it reaches a majority.
pub fn best_candidate(world: &World<Raft>) -> Option<(NodeId, Reach)> {
    let may_stand = |id| {
        world.slot(id).is_some_and(|slot| {
            let server = slot.node.as_ref().and_then(|node| node.server());
            server.is_none_or(|server| world.protocol().may_stand(server, &slot.disk.log, id))
        })
    };
    best_connected(world, &may_stand).filter(|(_, reach)| reach.is_majority())
}

/// The label of one side of a partition: how many members run there. If the side has a leader, its log says who the
/// members are.
pub fn side(world: &World<Raft>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let servers = nodes.iter().filter(|id| world.protocol().is_server(**id));
    let reference_server = *servers.max_by_key(|id| leads(world, **id))?;
    let reach = Reach::among(world, reference_server, &|id| nodes.contains(&id) && is_awake(world, id));
    let Reach { reached, all } = reach;
    Some(match reach.is_majority() {
        true => say!(lang, "{reached} of {all}: a majority", "{reached}/{all} 台：过半"),
        false => say!(lang, "{reached} of {all}: no majority", "{reached}/{all} 台：未过半"),
    })
}
