//! Why the cluster has survived a fault, or what it waits for.

use crate::outlook::{Reach, answers, best, outlook};
use crate::protocol::{Message, Note, Raft};
use crate::story::leads;
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId, What};
use kit::session::Aftermath;

pub fn conclusion(aftermath: &Aftermath<Raft>, lang: Lang) -> String {
    let (world, raft) = (aftermath.world, aftermath.world.protocol());
    let serves =
        |(id, reach): &(NodeId, Reach)| reach.is_majority() && raft.client_ids().any(|it| answers(world, *id, it));
    let Some((leader, Reach { near, all })) = best(world, &|id| leads(world, id)).filter(serves) else {
        return outlook(world, lang).sentence;
    };
    let need = all / 2 + 1;
    if let Some(words) = after_drop(aftermath, leader, (need, all), lang) {
        return words;
    }
    if !aftermath.notes().any(|(_, note)| matches!(note, Note::BecameLeader { .. })) {
        return outlook(world, lang).sentence;
    }
    if let Some(id) = disrupter(aftermath) {
        return say!(
            lang,
            "While cut off, S{id} raised its term in failed elections. That term made the leader step down, and S{leader} was elected.",
            "S{id} 被隔离时竞选失败，任期却升高了。这个任期迫使领导者退位，随后 S{leader} 当选。"
        );
    }
    let words = say!(
        lang,
        "S{leader} leads and reaches {near} of {all} servers. {need} are enough to elect it and to commit.",
        "S{leader} 是领导者，能联系到 {all} 台中的 {near} 台。当选和提交都只需 {need} 台。"
    );
    let term = |id: NodeId| world.slots()[id.index()].disk.current_term;
    match raft.server_ids().find(|id| leads(world, *id) && term(*id) < term(leader)) {
        Some(old) => words + &say!(lang, " S{old} has not heard of the new term.", "S{old} 还不知道新的任期。"),
        None => match deposed(aftermath, term(leader)) {
            Some(old) => say!(
                lang,
                "S{old} stepped down on hearing of a newer term, in which a majority elected S{leader}. S{leader} reaches {near} of {all} servers.",
                "S{old} 得知有了更新的任期，于是退位；多数派在这个任期选出了 S{leader}。S{leader} 能联系到 {all} 台中的 {near} 台。"
            ),
            None => words,
        },
    }
}

/// A server that has stepped down for this term, and was no candidate since the fault.
fn deposed(aftermath: &Aftermath<Raft>, term: u64) -> Option<NodeId> {
    let has_stood =
        |id| aftermath.notes().any(|(node, note)| node == id && matches!(note, Note::BecameCandidate { .. }));
    let mut since_election = aftermath.notes().skip_while(|(_, note)| **note != Note::BecameLeader { term });
    since_election.find(|(id, note)| **note == Note::SteppedDown { term } && !has_stood(*id)).map(|(id, _)| id)
}

/// A server that campaigned in vain before a heal, while others kept their leader, and whose term ended that leader's.
fn disrupter(aftermath: &Aftermath<Raft>) -> Option<NodeId> {
    let (mut highest, mut is_healed, mut has_struck) = (None, false, false);
    let mut candidates = Vec::new();
    for record in &aftermath.records {
        match &record.what {
            What::Input { input, .. } => is_healed |= matches!(**input, Input::Heal(..) | Input::HealAll),
            What::Noted { node, note: Note::BecameCandidate { term } } => {
                if !has_struck && (!is_healed || candidates.contains(node)) {
                    highest = highest.max(Some((*term, *node)));
                }
                candidates.push(*node);
            }
            What::Noted { node, note: Note::SteppedDown { term } } if is_healed && !candidates.contains(node) => {
                has_struck |= *term == highest?.0;
            }
            What::Noted { note: Note::BecameLeader { .. }, .. } => return has_struck.then_some(highest?.1),
            _ => {}
        }
    }
    None
}

/// Why a dropped message has done no harm.
fn after_drop(aftermath: &Aftermath<Raft>, leader: NodeId, (need, all): (usize, usize), lang: Lang) -> Option<String> {
    let (from, to, message) = aftermath.dropped?;
    let has = |is: fn(&Note) -> bool| aftermath.notes().any(|(_, note)| is(note));
    if has(|note| matches!(note, Note::BecameCandidate { .. })) {
        return None;
    }
    let mut records = aftermath.records.iter();
    let has_heard = records.any(|it| matches!(it.what, What::Delivered { from: a, to: b, .. } if (a, b) == (from, to)));
    Some(match message {
        Message::AppendEntries(append) if from == leader && append.entries.is_empty() => match has_heard {
            true => say!(
                lang,
                "S{leader} still leads, because its next message reached S{to} before S{to} timed out.",
                "S{leader} 仍是领导者，因为它的下一条消息在 S{to} 超时之前就送到了。"
            ),
            false => say!(
                lang,
                "S{to} waits for the next heartbeat. It calls an election only if it times out first.",
                "S{to} 在等下一次心跳。只有先超时，它才会发起选举。"
            ),
        },
        Message::AppendEntries(_) | Message::AppendEntriesReply(_) if from == leader || to == leader => say!(
            lang,
            "S{leader} needs only {need} of {all} servers to commit, and asks each again with every heartbeat.",
            "S{leader} 提交只需 {all} 台中的 {need} 台，而且每次心跳都会再问一遍。"
        ),
        Message::RequestVote(_) | Message::RequestVoteReply(_) => say!(
            lang,
            "S{leader} has won without that message, because {need} of {all} votes are enough.",
            "没有那条消息，S{leader} 也当选了，因为 {all} 票中有 {need} 票就够。"
        ),
        Message::ClientRequest { .. } | Message::ClientReply { .. } | Message::Redirect { .. } => say!(
            lang,
            "S{leader} still leads, and a client that gets no answer asks again after its timeout.",
            "S{leader} 仍是领导者；客户端得不到答复，超时后就会重发。"
        ),
        _ => return None,
    })
}
