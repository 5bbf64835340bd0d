//! The sentence that sums up a run after a fault: why a value was chosen anyway, or what a proposer still waits
//! for.
//!
//! A decree is a proposed value, and a vote is a decree with the ballot in which an acceptor accepted it. In
//! `Note::Proposed`, `reported` means that the proposer adopted the decree from a vote that a promise reported.

use crate::PaxosLesson;
use crate::outlook::{count_acceptors, has_quorum, outlook, quorums, votes_needed};
use crate::protocol::{FIRST_INSTANCE, Message, Mode, Note, Paxos, Phase, Vote};
use crate::story::{chosen, leads};
use crate::view::{name, value_words};
use engine::i18n::{Lang, say};
use engine::protocols::variants::Variants;
use engine::sim::{NodeId, World};
use kit::session::playground::Played;
use kit::session::{Aftermath, Conclusion};
use kit::{can_deliver, can_talk, is_awake};

/// The state of a proposer that is still trying.
struct Attempt {
    /// What it waits for.
    sentence: String,
    reaches_quorum: bool,
}

pub fn conclusion(aftermath: &Aftermath<Paxos>, lang: Lang) -> Conclusion {
    let world = aftermath.world;
    let choice = chosen(world).map(|vote| why_chosen(aftermath, vote, lang));
    match (world.protocol().mode, choice, best_attempt(world, lang)) {
        (Mode::Multi, ..) => kit::unstable_leadership::<PaxosLesson>(aftermath, [is_prepare, is_victory], lang)
            .unwrap_or_else(|| outlook(world, lang).sentence.into()),
        (_, None, None) => outlook(world, lang).sentence.into(),
        (_, Some(choice), Some(Attempt { sentence, reaches_quorum: false })) => {
            Conclusion::from(choice).then(&sentence, lang)
        }
        (_, Some(choice), _) => {
            let reason = already_chosen(aftermath, lang).or_else(|| after_retry(aftermath, lang));
            reason.or_else(|| Some(adopted(aftermath, lang)?.then(&choice, lang))).unwrap_or(choice.into())
        }
        (_, None, Some(Attempt { sentence, .. })) => sentence.into(),
    }
}

fn is_prepare(note: &Note) -> bool {
    matches!(note, Note::Prepared { .. })
}

fn is_victory(note: &Note) -> bool {
    matches!(note, Note::BecameLeader { .. })
}

/// What stood in the way in a trial of Multi-Paxos in which no write succeeded.
pub fn obstacle(played: &Played<Paxos>, lang: Lang) -> Option<String> {
    let (world, paxos) = (played.world, played.world.protocol());
    if let Some(leader) = paxos.proposers().find(|id| has_quorum(world, *id)) {
        if !has_quorum(played.start, leader) && !paxos.client_ids().any(|id| can_talk(world, id, leader)) {
            let who = name(paxos, leader);
            return Some(say!(
                lang,
                "{who} takes over, but reaches no client.",
                "{who} 接任了，却联系不上任何客户端。"
            ));
        }
        let turns_to = |id| world.node(id)?.client().map(|it| it.server).or_else(|| world.node(id)?.machine()?.leader);
        return Some(kit::client_obstacle::<PaxosLesson>(world, leader, &turns_to, lang)?.trim_start().to_owned());
    }
    let is_heard = |id: &NodeId| paxos.proposers().any(|other| other != *id && can_deliver(world, *id, other));
    let is_unopposed = !played.notes().any(|(.., note)| is_prepare(note));
    let leader = name(paxos, paxos.proposers().find(|id| is_unopposed && leads(world, *id) && is_heard(id))?);
    Some(say!(
        lang,
        "{leader} leads without hearing a quorum, but the others still hear it, so none tries to take over.",
        "领导者 {leader} 听不到法定人数的答复，但其他服务器仍能听到它，所以谁也不尝试接任。"
    ))
}

/// Explains that a rival's earlier ballot had chosen the value, so a later ballot had to adopt it. `None` if that
/// did not happen.
fn already_chosen(aftermath: &Aftermath<Paxos>, lang: Lang) -> Option<Conclusion> {
    let (paxos, last_chosen) = (aftermath.world.protocol(), chosen(aftermath.world)?);
    // Replay the votes to find the first that won a quorum.
    let (mut votes, mut first_chosen) = (Vec::new(), None);
    let mut last_vote = None;
    for (record, id, note) in aftermath.noted() {
        match *note {
            Note::Accepted { vote, .. } if first_chosen.is_none() && !votes.contains(&(id, vote)) => {
                votes.push((id, vote));
                last_vote = Some(record);
                let voters = count_acceptors(paxos, &|acceptor| votes.contains(&(acceptor, vote)));
                first_chosen = (voters >= votes_needed(paxos)).then_some(vote);
            }
            Note::Proposed { ballot, reported: true, .. } if ballot == last_chosen.ballot => {
                let is_same_value_by_rival =
                    |vote: &Vote| vote.decree == last_chosen.decree && vote.ballot.proposer != ballot.proposer;
                let won = first_chosen.filter(is_same_value_by_rival)?.ballot;
                // Ballots number their proposers from 1, and node ids start at 0.
                let winner = name(paxos, NodeId(won.proposer.checked_sub(1)?));
                let (who, value) = (name(paxos, id), value_words(last_chosen.decree, lang));
                let need = votes_needed(paxos);
                let sentence = say!(
                    lang,
                    "{winner}'s ballot {won} had already chosen {value}, since a quorum is {need}. {who} therefore had to adopt it in ballot {ballot}.",
                    "{winner} 的提案 {won} 已经选定了{value}（{need} 票就够），所以 {who} 的提案 {ballot} 只能沿用这个值。"
                );
                return Some(Conclusion::new(sentence, &[last_vote?, record]));
            }
            _ => {}
        }
    }
    None
}

/// Says that the winning proposer has adopted its value from an earlier vote. `None` if it has not, since the fault.
fn adopted(aftermath: &Aftermath<Paxos>, lang: Lang) -> Option<Conclusion> {
    let vote = chosen(aftermath.world)?;
    let adopts = |note: &Note| matches!(note, Note::Proposed { ballot, reported: true, .. } if *ballot == vote.ballot);
    let (record, id, _) = aftermath.noted().find(|(.., note)| adopts(note))?;
    let (who, value) = (name(aftermath.world.protocol(), id), value_words(vote.decree, lang));
    let sentence = say!(
        lang,
        "{who} had to adopt {value}, because a promise reported an earlier vote for it.",
        "{who} 只能沿用{value}，因为有个承诺报告了此前对它的投票。"
    );
    Some(Conclusion::new(sentence, &[record]))
}

/// Explains why the winning proposer had to give up an earlier ballot. `None` if it gave up none.
fn after_retry(aftermath: &Aftermath<Paxos>, lang: Lang) -> Option<Conclusion> {
    let (world, paxos, vote) = (aftermath.world, aftermath.world.protocol(), chosen(aftermath.world)?);
    let (mut first_failure, mut source) = (None, "");
    for (record, id, note) in aftermath.noted() {
        let (ballot, why) = match *note {
            Note::TimedOut { ballot } => (ballot, lang.pick("too few answered in time", "没能及时收到足够的答复")),
            Note::Preempted { ballot, .. } => (ballot, lang.pick("it met a higher one", "遇到更高的编号")),
            Note::Proposed { ballot, reported: true, .. } if ballot == vote.ballot => {
                source = lang.pick(", adopted from an earlier vote", "（沿用此前已接受的值）");
                continue;
            }
            _ => continue,
        };
        if ballot.proposer == vote.ballot.proposer && ballot < vote.ballot {
            first_failure = first_failure.or(Some((record, id, ballot, why)));
        }
    }
    let (failure, id, first, why) = first_failure?;
    let (who, value, later) = (name(paxos, id), value_words(vote.decree, lang), vote.ballot);
    let count =
        count_acceptors(paxos, &|id: NodeId| world.slots()[id.index()].disk.votes.get(&FIRST_INSTANCE) == Some(&vote));
    let all = paxos.acceptors().count();
    let sentence = say!(
        lang,
        "{who} gave up ballot {first} because {why}. Its ballot {later} followed: {count} of {all} acceptors voted for {value}{source}.",
        "{who} 因{why}而放弃了提案 {first}。随后它发起提案 {later}：{all} 个接受者中有 {count} 个接受了{value}{source}。"
    );
    let conclusion = Conclusion::new(sentence, &[failure]);
    let is_unaware = aftermath.notes().any(|(_, note)| matches!(note, Note::TimedOut { ballot } if *ballot == later));
    let unaware = say!(lang, "{who} did not hear enough of these votes in time.", "{who} 没能及时收到足够多的这些票。");
    Some(if is_unaware { conclusion.then(&unaware, lang) } else { conclusion })
}

/// Explains the choice by the first reason that applies: enough promises despite a dropped message, a rival that
/// stopped too early, or simply enough votes.
fn why_chosen(aftermath: &Aftermath<Paxos>, vote: Vote, lang: Lang) -> String {
    let (paxos, disk) = (aftermath.world.protocol(), |id: NodeId| &aftermath.world.slots()[id.index()].disk);
    let (value, (promises, votes)) = (value_words(vote.decree, lang), quorums(paxos));
    // `dropped` is (sender, receiver, message). Losing either message of phase 1 leaves one acceptor unheard.
    if let Some((_, unheard, Message::Prepare { ballot, .. }) | (unheard, _, Message::Promise { ballot, .. })) =
        aftermath.dropped
    {
        // A vote raises a promise too, so this count includes acceptors that only voted in the ballot.
        let others = count_acceptors(paxos, &|id| id != unheard && disk(id).promised == *ballot);
        if *ballot == vote.ballot && others >= promises {
            return say!(
                lang,
                "{others} of the other acceptors promised, and a quorum is {promises}. The vote that followed chose {value}.",
                "另有 {others} 个接受者作出了承诺，而 {promises} 个就够。随后的投票选定了{value}。"
            );
        }
    }
    let proposes_own_value =
        |note: &Note| matches!(note, Note::Proposed { ballot, reported: false, .. } if *ballot == vote.ballot);
    let stopped_after_trying = |id: NodeId| !is_awake(aftermath.world, id) && disk(id).tried > 0;
    if let Some((winner, _)) = aftermath.notes().find(|(_, note)| proposes_own_value(note))
        && paxos.variants == Variants::NONE
        && let Some(gone) = paxos.proposers().find(|id| *id != winner && stopped_after_trying(*id))
    {
        let (gone, winner) = (name(paxos, gone), name(paxos, winner));
        return say!(
            lang,
            "{gone} stopped before it had won enough votes. Only the first quorum of promises counted, and it reported no vote, so {winner} was free to get {value} chosen.",
            "{gone} 还没得到足够的票就停止了。只有最先凑够法定人数的那些承诺算数，它们都没有报告已接受的值，因此 {winner} 可以让{value} 被选定。"
        );
    }
    let (count, all) =
        (count_acceptors(paxos, &|id| disk(id).votes.get(&FIRST_INSTANCE) == Some(&vote)), paxos.acceptors().count());
    say!(
        lang,
        "{count} of {all} acceptors voted for {value}, and a quorum is {votes}, so it is chosen.",
        "{all} 个接受者中有 {count} 个接受了{value}，而 {votes} 个就够，所以它已被选定。"
    )
}

/// Of the proposers still trying, describes the one that reaches the most acceptors.
fn best_attempt(world: &World<Paxos>, lang: Lang) -> Option<Attempt> {
    let (paxos, machine) = (world.protocol(), |id| world.node(id)?.machine());
    let is_trying =
        |id: &NodeId| is_awake(world, *id) && machine(*id).is_some_and(|it| it.proposer.phase != Phase::Idle);
    let reaches =
        paxos.proposers().filter(is_trying).map(|id| (count_acceptors(paxos, &|other| can_talk(world, id, other)), id));
    let ((reach, id), (promises, votes)) = (reaches.max()?, quorums(paxos));
    let (who, need) = (name(paxos, id), promises.max(votes));
    let is_one_way = |other| is_awake(world, other) && can_deliver(world, id, other) != can_deliver(world, other, id);
    let both_ways = if paxos.acceptors().any(is_one_way) { lang.pick(" in both directions", "双向") } else { "" };
    let sentence = match reach >= need {
        true => say!(
            lang,
            "{who} is still trying. Each phase of a ballot needs timely answers from {need} of the acceptors.",
            "{who} 仍在尝试。提案的每个阶段都需要 {need} 个接受者及时答复。"
        ),
        false => say!(
            lang,
            "{who} needs {need} of the acceptors but reaches {reach}{both_ways}, so it must wait for more to come back.",
            "{who} 需要 {need} 个接受者，却只能{both_ways}联系上 {reach} 个，只好等更多接受者恢复。"
        ),
    };
    Some(Attempt { sentence, reaches_quorum: reach >= need })
}
