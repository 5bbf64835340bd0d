//! Whether the clients of a replicated register find its leader.
//!
//! A client asks one server. That may redirect it to a leader, and after a timeout the client tries the next server in
//! its list. So an old leader and the follower that comes after it can keep the client between them.

use super::acts::{can_deliver, can_talk};
use crate::session::Picture;
use engine::i18n::{Lang, say};
use engine::protocols::client::Serves;
use engine::sim::{NodeId, World};

/// Why no client is sure to be served by `leader`, a server that reaches a quorum and leads or could lead. It is `None` if
/// one is sure, or if none can talk with that server at all.
///
/// `turns_to` gives the server that a client asks, or the leader that a server names. Only a leader names itself.
pub fn client_obstacle<L: Picture<P: Serves>>(
    world: &World<L::P>,
    leader: NodeId,
    turns_to: &dyn Fn(NodeId) -> Option<NodeId>,
    lang: Lang,
) -> Option<String> {
    let (asked_in_turn, first_client) = (world.protocol().to_ask(), world.protocol().first_client());
    let servers = || (0..first_client.0).map(NodeId);
    let leaders_side = || servers().filter(|id| can_talk(world, leader, *id));
    let is_apart = |id| !leaders_side().any(|it| can_deliver(world, it, id));
    let old_leader_of = |id| turns_to(id).filter(|old| *old != id && turns_to(*old) == Some(*old) && is_apart(*old));
    let redirect_loop = |client| {
        let (mut asked, mut found) = (turns_to(client)?, None);
        // Until the election, the servers on the new leader's side still name the old one.
        if turns_to(leader) != Some(leader) {
            asked = old_leader_of(asked).unwrap_or(asked);
        }
        // Two rounds of the servers lead into a loop, and through it.
        for _ in 0..2 * asked_in_turn.len() {
            if can_talk(world, client, asked) {
                if !is_apart(asked) {
                    return None;
                }
                if let Some(old) = old_leader_of(asked).filter(|old| can_deliver(world, *old, asked)) {
                    (found, asked) = (Some((old, asked)), old);
                }
            }
            asked = asked_in_turn
                [asked_in_turn.iter().position(|it| *it == asked).map_or(0, |at| at + 1) % asked_in_turn.len()];
        }
        found
    };
    let is_contested = asked_in_turn.iter().any(|id| {
        let follows = turns_to(*id) == Some(leader) && can_deliver(world, leader, *id);
        !follows && leaders_side().any(|it| can_deliver(world, *id, it))
    });
    let mut obstacle = None;
    for client in world.ids().filter(|id| *id >= first_client && can_talk(world, leader, *id)) {
        let name = L::name(world, client);
        let misses_a_server = || asked_in_turn.iter().any(|id| !is_apart(*id) && !can_talk(world, client, *id));
        obstacle = Some(match redirect_loop(client) {
            Some((old, follower)) => say!(
                lang,
                " But {name} cannot find it. When the old leader, {0}, does not answer, {name} tries {1}, which sends it back to {0}.",
                "但 {name} 找不到它。旧领导者 {0} 不答复时，{name} 改问 {1}，而后者又让它去找 {0}。",
                L::name(world, old),
                L::name(world, follower)
            ),
            None if is_contested && misses_a_server() => say!(
                lang,
                " But the next leader may be one that {name} cannot reach.",
                "但下一任领导者可能是 {name} 联系不上的服务器。"
            ),
            None => return None,
        });
    }
    obstacle
}
