//! Why the cluster has survived a fault, or what it waits for.
//!
//! The sentence is shown after the learner has caused a fault. `Aftermath` holds the records since then, and the
//! resulting world.
//!
//! Each `explain_*` function looks in the records for one course of events, and returns `None` if it did not happen. A
//! request is identified by its client and its sequence number.

use crate::RaftLesson;
use crate::outlook::{Reach, best_candidate, best_connected, old_entry, outlook};
use crate::protocol::{Message, Note, Raft, Reply, Variant};
use crate::story::leads;
use engine::i18n::{Lang, say};
use engine::protocols::variants::Variants;
use engine::sim::{Input, LossReason, NodeId, RecordId, What};
use kit::session::playground::Played;
use kit::session::{Aftermath, Conclusion};
use kit::{can_deliver, can_talk};

/// Picks the first explanation that applies: leaders that come and go, a replaced log entry, a harmless dropped message, an election forced by a
/// returning server, or an ordinary election. Without a working leader, or if none applies, it falls back on the
/// outlook, which describes only the present state.
pub fn conclusion(aftermath: &Aftermath<Raft>, lang: Lang) -> Conclusion {
    let (world, raft) = (aftermath.world, aftermath.world.protocol());
    let serves =
        |(id, reach): &(NodeId, Reach)| reach.is_majority() && raft.client_ids().any(|it| can_talk(world, *id, it));
    let is_candidacy = |note: &Note| matches!(note, Note::BecameCandidate { .. });
    let is_victory = |note: &Note| matches!(note, Note::BecameLeader { .. });
    if let Some(unstable) = kit::unstable_leadership::<RaftLesson>(aftermath, [is_candidacy, is_victory], lang) {
        return unstable;
    }
    let Some((leader, Reach { reached, all })) = best_connected(world, &|id| leads(world, id)).filter(serves) else {
        return outlook(world, lang).sentence.into();
    };
    let majority = all / 2 + 1;
    if let Some(sentence) = explain_replaced_entry(aftermath, leader, lang)
        .or_else(|| explain_dropped_message(aftermath, leader, (majority, all), lang))
    {
        return sentence;
    }
    let Some(won) = victory(aftermath, leader).filter(|won| *won >= aftermath.records[0].id) else {
        return outlook(world, lang).sentence.into();
    };
    let mut sentence = explain_election(aftermath, leader, Reach { reached, all }, lang).trim_end().to_owned();
    sentence.extend(old_entry(world, leader, lang));
    Conclusion::new(sentence, &[won])
}

/// What stood in the way in a trial in which no write succeeded.
pub fn obstacle(played: &Played<Raft>, lang: Lang) -> Option<String> {
    let (world, raft) = (played.world, played.world.protocol());
    let follows = |id| world.node(id)?.server()?.leader;
    let has_noted = |is: fn(&Note) -> bool| played.notes().any(|(.., note)| is(note));
    if let Some((leader, _)) = best_connected(world, &|id| leads(world, id)).filter(|(_, it)| it.is_majority()) {
        let clients = |id| raft.client_ids().any(|client| can_talk(world, client, id));
        if let Some(old) = raft.server_ids().find(|id| leads(world, *id) && clients(*id) && !clients(leader)) {
            return Some(say!(lang, "The old leader S{old} lacks a majority.", "旧领导者 S{old} 凑不齐多数派。"));
        }
        if !leads(played.start, leader) && !clients(leader) {
            return Some(say!(
                lang,
                "S{leader} is elected, but reaches no client.",
                "S{leader} 当选了，却联系不上任何客户端。"
            ));
        }
        let turns_to = |id| world.node(id)?.client().map(|client| client.server).or_else(|| follows(id));
        return Some(kit::client_obstacle::<RaftLesson>(world, leader, &turns_to, lang)?.trim_start().to_owned());
    }
    let (candidate, _) = best_candidate(world).filter(|_| !has_noted(|it| matches!(it, Note::BecameLeader { .. })))?;
    let (log, voters) = (|id: NodeId| &world.slots()[id.index()].disk.log, raft.server_ids());
    let voters = Vec::from_iter(voters.filter(|id| can_talk(world, candidate, *id)));
    let hears_leader = |id: &NodeId| {
        let leader = follows(*id).filter(|it| it != id && leads(world, *it))?;
        can_deliver(world, leader, *id).then_some((*id, leader))
    };
    let is_ahead = |id: &&NodeId| !log(**id).no_newer_than(log(candidate).last_index(), log(candidate).last_term());
    let (needed, ahead) = (Reach::of(world, candidate).all / 2 + 1, Vec::from_iter(voters.iter().filter(is_ahead)));
    let has_stood = has_noted(|it| matches!(it, Note::BecameCandidate { .. } | Note::AskedForPreVotes { .. }));
    Some(match voters.iter().find_map(hears_leader) {
        Some((_, leader)) if !has_stood => say!(
            lang,
            "The others that run still hear S{leader}, so they call no election.",
            "其他运行中的服务器仍能听到 S{leader}，所以不发起选举。"
        ),
        Some((voter, leader)) => say!(
            lang,
            "Nobody is elected: S{voter} still hears S{leader}, and backs no rival.",
            "没有服务器当选：S{voter} 仍能听到 S{leader}，不支持其他候选人。"
        ),
        None if voters.len() < needed + ahead.len() && !ahead.is_empty() => say!(
            lang,
            "Nobody is elected: S{candidate} reaches a majority, but its log is behind, so S{} refuses it.",
            "没有服务器当选：S{candidate} 能联系到多数派，但它的日志落后，所以 S{} 拒绝投票。",
            ahead[0]
        ),
        None => say!(lang, "Timers keep running out, and nobody is elected.", "计时器不断超时，却没有服务器当选。"),
    })
}

/// The record in which the leader won its present term.
fn victory(aftermath: &Aftermath<Raft>, leader: NodeId) -> Option<RecordId> {
    let won = Note::BecameLeader { term: aftermath.world.slot(leader)?.disk.current_term };
    let record =
        aftermath.all().rfind(|it| matches!(&it.what, What::Noted { node, note } if (*node, note) == (leader, &won)));
    Some(record?.id)
}

/// Why there has been an election since the fault.
fn explain_election(aftermath: &Aftermath<Raft>, leader: NodeId, Reach { reached, all }: Reach, lang: Lang) -> String {
    let (world, raft, majority) = (aftermath.world, aftermath.world.protocol(), all / 2 + 1);
    if let Some(id) = disrupter(aftermath) {
        return say!(
            lang,
            "While cut off, S{id} raised its term in failed elections. That term made the leader step down, and S{leader} was elected.",
            "S{id} 被隔离时竞选失败，任期却升高了。这个任期迫使领导者退位，随后 S{leader} 当选。"
        );
    }
    let sentence = say!(
        lang,
        "S{leader} leads and reaches {reached} of {all} servers, after a follower's timer ran out and began an election. ",
        "一个跟随者的计时器超时，引发了选举；现在 S{leader} 是领导者，能联系到 {all} 台中的 {reached} 台。"
    );
    let term = |id: NodeId| world.slots()[id.index()].disk.current_term;
    if let Some(old) = raft.server_ids().find(|id| leads(world, *id) && term(*id) < term(leader)) {
        return sentence + &say!(lang, "S{old} has not heard of the new term.", "S{old} 还不知道新的任期。");
    }
    if let Some(old) = deposed(aftermath, term(leader)) {
        return say!(
            lang,
            "S{old} stepped down on hearing of a newer term, in which a majority elected S{leader}. S{leader} reaches {reached} of {all} servers.",
            "S{old} 得知有了更新的任期，于是退位；多数派在这个任期选出了 S{leader}。S{leader} 能联系到 {all} 台中的 {reached} 台。"
        );
    }
    let usual =
        say!(lang, "A majority of {majority} is enough to elect it and to commit.", "当选和提交都只需 {majority} 台。");
    sentence
        + &explain_repeated_request(aftermath, leader, lang).or((reached < all).then_some(usual)).unwrap_or_default()
}

/// The number in a client's name, counted from one. The clients' ids follow those of the servers.
fn client_number(raft: &Raft, client: NodeId) -> u16 {
    client.0 - raft.servers + 1
}

/// Why a request that the leader's log has more than once does no harm.
fn explain_repeated_request(aftermath: &Aftermath<Raft>, leader: NodeId, lang: Lang) -> Option<String> {
    let log = &aftermath.world.slot(leader)?.disk.log;
    aftermath.notes().find_map(|(_, note)| {
        let Note::DuplicateIgnored { client, sequence } = *note else { return None };
        let mut copies = log.entries().iter().filter(|entry| (entry.client, entry.sequence) == (client, sequence));
        let _second_copy = copies.nth(1)?;
        let _retry = aftermath.notes().find(|(id, note)| match **note {
            Note::ClientRetried { sequence: resent, .. } | Note::ClientRedirected { sequence: resent, .. } => {
                (*id, resent) == (client, sequence)
            }
            _ => false,
        })?;
        let client = client_number(aftermath.world.protocol(), client);
        Some(say!(
            lang,
            "C{client} sent its request again, so the log repeats it, but it is applied only once.",
            "C{client} 重发了请求，所以它在日志中重复出现，但只会应用一次。"
        ))
    })
}

/// Why a server has deleted an entry, and what has become of the write in it.
fn explain_replaced_entry(aftermath: &Aftermath<Raft>, leader: NodeId, lang: Lang) -> Option<Conclusion> {
    let world = aftermath.world;
    // A broken rule or a lost disk can undo a committed entry too.
    let has_sound_log = [Variants::NONE, Variant::OldRoundCounted.into()].contains(&world.protocol().variants);
    if !has_sound_log || world.last_data_loss().is_some() {
        return None;
    }
    let mut sentence = None;
    for (deletion, id, note) in aftermath.noted() {
        let Note::Truncated { from } = *note else { continue };
        // A later leader may bring the deleted entry back (figure 8).
        if world.slot(id)?.disk.log.term_at(from) != world.slot(leader)?.disk.log.term_at(from) {
            continue;
        }
        if let Some((client, retry)) = resender(aftermath, id, from, leader) {
            let client = client_number(world.protocol(), client);
            return Some(Conclusion::new(
                say!(
                    lang,
                    "S{id}'s copy of the write was never committed, which takes a majority, so a new leader replaced it. The write took effect because C{client} sent it again.",
                    "S{id} 保存的那条写入从未提交（提交需要多数派），所以被新领导者覆盖了。写入最终生效，是因为 C{client} 重发了请求。"
                ),
                &[retry, deletion],
            ));
        }
        sentence = Some(Conclusion::new(
            say!(
                lang,
                "S{id}'s entry {from} was never committed, so it was replaced by the one that the leader, S{leader}, has there.",
                "S{id} 的条目 {from} 从未提交，所以被替换成了领导者 S{leader} 在该位置的条目。"
            ),
            &[deletion],
        ));
    }
    sentence
}

/// The client whose write an `old` leader had at this index, if it succeeded only as a newer entry, and its
/// last retry.
fn resender(aftermath: &Aftermath<Raft>, old: NodeId, index: u64, leader: NodeId) -> Option<(NodeId, RecordId)> {
    let mut records = aftermath.records.iter();
    // The entry is gone from the log, but the messages that carried it still tell what it was.
    let lost = records.find_map(|record| {
        let What::Sent { from, payload, .. } = &record.what else { return None };
        let Message::AppendEntries(append) = &**payload else { return None };
        let offset = index.checked_sub(append.prev_log_index + 1)?;
        append.entries.get(offset as usize).filter(|_| *from == old)
    })?;
    let (request, mut retry) = ((lost.client, lost.sequence), None);
    let log = &aftermath.world.slot(leader)?.disk.log;
    let kept = log.entries().iter().find(|it| (it.client, it.sequence) == request)?;
    // In the records after that message, a retry must come before the client's answer.
    for record in records {
        match &record.what {
            What::Noted {
                node,
                note: Note::ClientRetried { sequence, .. } | Note::ClientRedirected { sequence, .. },
            } if (*node, *sequence) == request => retry = Some(record.id),
            What::Replied { node, op, reply: Some(Reply::Written) } if (*node, *op) == request => {
                return (kept.term > lost.term).then_some((*node, retry?));
            }
            _ => {}
        }
    }
    None
}

/// A server that has stepped down for this term, and was no candidate since the fault.
fn deposed(aftermath: &Aftermath<Raft>, term: u64) -> Option<NodeId> {
    let was_candidate =
        |id| aftermath.notes().any(|(node, note)| node == id && matches!(note, Note::BecameCandidate { .. }));
    let mut since_election = aftermath.notes().skip_while(|(_, note)| **note != Note::BecameLeader { term });
    since_election.find(|(id, note)| **note == Note::SteppedDown { term } && !was_candidate(*id)).map(|(id, _)| id)
}

/// A server that raised its term in failed elections while it was cut off, and whose term made the leader step down
/// after the network healed.
///
/// The records must show, in order: candidates before the heal; a server that was no candidate (the old leader)
/// stepping down for the highest term of a candidate; and only then a won election.
fn disrupter(aftermath: &Aftermath<Raft>) -> Option<NodeId> {
    let (mut highest_candidacy, mut is_healed, mut has_deposed_leader) = (None, false, false);
    let mut candidates = Vec::new();
    for record in &aftermath.records {
        match &record.what {
            What::Input { input, .. } => is_healed |= matches!(**input, Input::Heal(..) | Input::HealAll),
            What::Noted { node, note: Note::BecameCandidate { term } } => {
                // After the heal, only a server that stands again counts.
                if !has_deposed_leader && (!is_healed || candidates.contains(node)) {
                    highest_candidacy = highest_candidacy.max(Some((*term, *node)));
                }
                candidates.push(*node);
            }
            What::Noted { node, note: Note::SteppedDown { term } } if is_healed && !candidates.contains(node) => {
                let (highest_term, _) = highest_candidacy?;
                has_deposed_leader |= *term == highest_term;
            }
            What::Noted { note: Note::BecameLeader { .. }, .. } => {
                let (_, candidate) = highest_candidacy?;
                return (has_deposed_leader && was_cut_off(aftermath, candidate)).then_some(candidate);
            }
            _ => {}
        }
    }
    None
}

/// Whether cuts have kept a server's messages from so many others that it could not get a majority.
fn was_cut_off(aftermath: &Aftermath<Raft>, id: NodeId) -> bool {
    let is_lost = |other: &NodeId| {
        aftermath.records.iter().any(|it| {
            matches!(it.what, What::Lost { from, to, reason: LossReason::Cut, .. } if [(id, *other), (*other, id)].contains(&(from, to)))
        })
    };
    let all = Reach::of(aftermath.world, id).all;
    aftermath.world.protocol().server_ids().filter(is_lost).count() >= all - all / 2
}

/// Why a dropped message has done no harm.
fn explain_dropped_message(
    aftermath: &Aftermath<Raft>,
    leader: NodeId,
    (majority, all): (usize, usize),
    lang: Lang,
) -> Option<Conclusion> {
    let (from, to, message) = aftermath.dropped?;
    let has_new_election = aftermath.notes().any(|(_, note)| matches!(note, Note::BecameCandidate { .. }));
    if has_new_election {
        return None;
    }
    let mut records = aftermath.records.iter();
    let next = records.find(|it| matches!(it.what, What::Delivered { from: a, to: b, .. } if (a, b) == (from, to)));
    // With pre-vote, a follower can time out without becoming a candidate.
    let mut before = aftermath.all().rev().skip_while(|it| next.is_some_and(|next| it.id >= next.id));
    let timeout = before.find_map(|it| match it.what {
        What::Noted { node, note: Note::AskedForPreVotes { .. } } if node == to => Some(Some(it.id)),
        What::Delivered { from: a, to: b, .. } if (a, b) == (from, to) => Some(None),
        _ => None,
    });
    let mut credited = timeout.flatten().filter(|_| from == leader);
    let sentence = match message {
        _ if credited.is_some() => say!(
            lang,
            "S{to} timed out, but it has won no pre-vote, so no election has begun and S{leader} still leads.",
            "S{to} 超时了，但没有赢得预投票，所以没有发起选举，S{leader} 仍是领导者。"
        ),
        Message::AppendEntries(append) if from == leader && append.entries.is_empty() => match next {
            Some(next) => {
                credited = Some(next.id);
                say!(
                    lang,
                    "S{leader} still leads, because its next message reached S{to} before S{to} timed out.",
                    "S{leader} 仍是领导者，因为它的下一条消息在 S{to} 超时之前就送到了。"
                )
            }
            None if !can_talk(aftermath.world, leader, to) => return None,
            None => say!(lang, "S{to} waits for the next heartbeat.", "S{to} 在等下一次心跳。"),
        },
        Message::AppendEntries(_) | Message::AppendEntriesReply(_) if from == leader || to == leader => say!(
            lang,
            "S{leader} needs only {majority} of {all} servers to commit, and asks each again with every heartbeat.",
            "S{leader} 提交只需 {all} 台中的 {majority} 台，而且每次心跳都会再问一遍。"
        ),
        Message::RequestVote(_) | Message::RequestVoteReply(_) if from == leader || to == leader => {
            credited = Some(victory(aftermath, leader)?);
            say!(
                lang,
                "S{leader} has won without that message, because it needs only {majority} of {all} votes.",
                "没有那条消息，S{leader} 也当选了，因为 {all} 票中有 {majority} 票就够。"
            )
        }
        Message::ClientRequest { .. } | Message::ClientReply { .. } | Message::Redirect { .. } => say!(
            lang,
            "S{leader} still leads, and a client that gets no answer asks again after its timeout.",
            "S{leader} 仍是领导者；客户端得不到答复，超时后就会重发。"
        ),
        _ => return None,
    };
    Some(Conclusion::new(sentence, credited.as_slice()))
}
