//! Whether the clients of a replicated register find its leader.
//!
//! A client asks one server. That may redirect it to a leader, and after a timeout the client tries the next server in
//! its list. So an old leader and the follower that comes after it can keep the client between them.

use super::acts::{can_deliver, can_talk};
use crate::session::Picture;
use engine::i18n::{Lang, say};
use engine::protocols::client::Serves;
use engine::sim::{NodeId, World};

/// Says that redirects keep the clients from `leader`, a server that reaches a quorum and leads or could lead. It is `None`
/// if one will find it, or if none can talk with it at all. The English text begins with a space.
///
/// The two remedies that it names are those of section 6.2 of Ongaro's dissertation.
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
    let mut clients = world.ids().filter(|id| *id >= first_client && can_talk(world, leader, *id));
    let (client, (old, follower)) = clients.try_fold(None, |_, id| Some(Some((id, redirect_loop(id)?))))??;
    let [name, old, follower] = [client, old, follower].map(|id| L::name(world, id));
    Some(say!(
        lang,
        " When the old leader, {old}, does not answer, {name} tries {follower}, which sends it back. This client asks servers in a fixed order; a real one can pick at random, and a real leader can step down without a majority.",
        "旧领导者 {old} 不答复时，{name} 改问 {follower}，又被指回 {old}。这里的客户端按固定顺序询问服务器；真实的客户端可以随机挑选，真实的领导者失去多数派后也可以主动退位。"
    ))
}
