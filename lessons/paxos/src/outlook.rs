//! What Paxos can still do, given who runs and who reaches whom.
//!
//! `Mode::Single` chooses one value; `Mode::Multi` has a leader and chooses a sequence of commands. `can_deliver` tests
//! a link in one direction, and `can_talk` in both.

use crate::protocol::{Mode, Paxos, Roles, Variant};
use crate::story::{chosen, leads};
use crate::view::{name, names, value_words};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// How many acceptors pass a test.
pub fn count_acceptors(paxos: &Paxos, passes: &dyn Fn(NodeId) -> bool) -> usize {
    paxos.acceptors().filter(|id| passes(*id)).count()
}

/// The promises that phase 1 needs and the votes that phase 2 needs, also in a broken variant.
pub fn quorums(paxos: &Paxos) -> (usize, usize) {
    let is_one_enough = paxos.variants.has(Variant::OnePromiseEnough);
    let promises = if is_one_enough { 1 } else { paxos.quorums.phase_1 };
    (promises.into(), votes_needed(paxos))
}

/// How many votes in one ballot choose a value.
pub fn votes_needed(paxos: &Paxos) -> usize {
    paxos.phase_2_quorum().into()
}

/// Whether a leader reaches a quorum of acceptors that would still accept in its ballot.
pub fn has_quorum(world: &World<Paxos>, id: NodeId) -> bool {
    let paxos = world.protocol();
    let machine = |id| world.node(id).and_then(|node| node.machine());
    let ballot = machine(id).map(|leader| leader.proposer.ballot);
    let would_accept =
        |other| paxos.variants.has(Variant::LowerBallotObeyed) || machine(other).map(|it| it.promised) <= ballot;
    leads(world, id)
        && count_acceptors(paxos, &|other| can_talk(world, id, other) && would_accept(other)) >= votes_needed(paxos)
}

/// Names the leader if it has a quorum. Otherwise says which proposers could complete a ballot, and names a separate
/// learner that would miss the result.
pub fn outlook(world: &World<Paxos>, lang: Lang) -> Outlook {
    let paxos = world.protocol();
    let (all, (promises, votes)) = (paxos.acceptors().count(), quorums(paxos));
    let reach = |id| count_acceptors(paxos, &|other| can_talk(world, id, other));
    if paxos.mode == Mode::Multi
        && let Some(id) = paxos.proposers().find(|id| has_quorum(world, *id))
    {
        let (leader, count) = (name(paxos, id), reach(id));
        let mut sentence = say!(
            lang,
            "{leader} leads and reaches {count} of {all} acceptors, so it can get commands chosen.",
            "{leader} 是领导者，能联系上 {all} 个接受者中的 {count} 个，因此可以让命令被选定。"
        );
        let apart: Vec<NodeId> = paxos.client_ids().filter(|client| !can_talk(world, *client, id)).collect();
        if !apart.is_empty() {
            sentence += &say!(lang, " But {} cannot talk with it.", "但 {} 无法与它通信。", names(paxos, &apart, lang));
        }
        let facts = say!(
            lang,
            "{leader} leads and reaches {count} of {all} acceptors.",
            "{leader} 是领导者，能联系上 {all} 个接受者中的 {count} 个。"
        );
        return Outlook::new(Some(id), sentence)
            .resting_on(facts)
            .promising_if(apart.len() < paxos.client_ids().count())
            .naming(apart);
    }
    let need = promises.max(votes);
    let with_quorum: Vec<NodeId> = paxos.proposers().filter(|id| reach(*id) >= need).collect();
    let who = names(paxos, &with_quorum, lang);
    let mut sentence = match (with_quorum.iter().map(|id| reach(*id)).min(), paxos.mode) {
        (Some(least), Mode::Single) => say!(
            lang,
            "A ballot needs {need} of {all} acceptors. {who} can reach at least {least}, enough to complete one.",
            "一轮提案需要 {all} 个接受者中的 {need} 个。{who} 至少能联系上 {least} 个，足以完成提案。"
        ),
        (Some(least), Mode::Multi) => say!(
            lang,
            "No running leader has a quorum. {who} can reach at least {least} of {all} acceptors, enough to lead.",
            "没有哪个运行中的领导者能凑齐法定人数。{who} 至少能联系上 {all} 个接受者中的 {least} 个，足以担任领导者。"
        ),
        (None, _) if !paxos.proposers().any(|id| is_awake(world, id)) => say!(
            lang,
            "No proposer is running, so no new ballot can begin.",
            "没有提议者在运行，因此无法发起新的提案。"
        ),
        (None, _) => say!(
            lang,
            "No proposer can talk with {need} of the {all} acceptors, so none can {}.",
            "没有提议者能与 {all} 个接受者中的 {need} 个通信，因此谁也无法{}。",
            match paxos.mode {
                Mode::Multi if promises == votes =>
                    lang.pick("win the lead or confirm a new command", "当选领导者或确认新的命令"),
                _ => lang.pick("complete a new ballot", "完成新的提案"),
            }
        ),
    };
    let hears_no_quorum = |id: &NodeId| {
        paxos.roles(*id) != Roles::ALL && count_acceptors(paxos, &|from| can_deliver(world, from, *id)) < votes
    };
    if !with_quorum.is_empty()
        && let Some(id) = paxos.learners().find(hears_no_quorum)
    {
        sentence += &say!(lang, " But {} cannot hear a quorum.", "但 {} 收不到法定人数的投票。", name(paxos, id));
    }
    let choice = choice_without_proposer(world, lang).unwrap_or_default();
    Outlook::new(None, choice.clone() + &sentence)
        .resting_on(choice.trim_end().to_owned())
        .promising_if(!with_quorum.is_empty())
        .denying_if(with_quorum.is_empty() && promises == votes && paxos.mode == Mode::Multi)
}

/// With a single value and a stopped proposer, says that a value is chosen all the same.
fn choice_without_proposer(world: &World<Paxos>, lang: Lang) -> Option<String> {
    let paxos = world.protocol();
    let vote =
        chosen(world).filter(|_| paxos.mode == Mode::Single && paxos.proposers().any(|id| !is_awake(world, id)))?;
    let value = value_words(vote.decree, lang);
    Some(say!(lang, "The acceptors have already chosen {value}. ", "接受者已经选定了{value}。"))
}

/// Which phases the running acceptors on one side of a partition suffice for.
pub fn side(world: &World<Paxos>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let paxos = world.protocol();
    let (all, (promises, votes)) = (paxos.acceptors().count(), quorums(paxos));
    let count = count_acceptors(paxos, &|id| nodes.contains(&id) && is_awake(world, id));
    let verdict = match (count >= promises, count >= votes) {
        (true, true) => lang.pick(" acceptors: a quorum", "够法定人数"),
        (true, false) => lang.pick(": only phase 1", "只够第一阶段"),
        (false, true) => lang.pick(": only phase 2", "只够第二阶段"),
        (false, false) => lang.pick(" acceptors: no quorum", "不够法定人数"),
    };
    let has_machine = nodes.iter().any(|id| paxos.is_machine(*id));
    has_machine.then(|| say!(lang, "{count} of {all}{verdict}", "接受者 {count}/{all}：{verdict}"))
}
