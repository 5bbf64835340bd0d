//! What each mode can still do, given who runs, who lies and who reaches whom.
//!
//! - Majority: modules compute an answer, and one or three voters pass the majority's answer to the client.
//! - Quorum: a client collects votes from copies (representatives), `r` to read and `w` to update.
//! - Byzantine: generals agree on an order by the oral-messages algorithm OM(m), which takes m + 1 rounds.

use super::quorum::plates::disk;
use super::{ModePicture, VotingLesson, World, lies};
use crate::protocol::Voting;
use crate::protocol::byzantine::Byzantine;
use crate::protocol::majority::{self, Majority, lies::SPLIT};
use crate::protocol::quorum::{self, Quorum};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::session::{Outlook, Picture};
use kit::{can_deliver, can_talk, is_awake};

/// A fault that is certain, in parts per million.
const ALWAYS: u32 = 1_000_000;

pub fn outlook(world: &World, lang: Lang) -> Outlook {
    match world.protocol() {
        Voting::Majority(protocol) => majority_outlook(protocol, world, lang),
        Voting::Quorum(protocol) => quorum_outlook(protocol, world, lang),
        Voting::Byzantine(protocol) => byzantine_outlook(protocol, world, lang),
    }
}

/// How many answers a voter needs at least. The broken variant takes the majority of however few have arrived.
pub fn needed(protocol: &Majority) -> usize {
    match protocol.variants.has(majority::Variant::OfThoseThatCame) {
        true => 1,
        false => protocol.threshold().into(),
    }
}

fn majority_outlook(protocol: &Majority, world: &World, lang: Lang) -> Outlook {
    let (client, need) = (protocol.client_id(), needed(protocol));
    if !is_awake(world, client) {
        let sentence =
            say!(lang, "The client is not running, so it cannot get a result.", "客户端没有运行，无法得到结果。");
        return Outlook::new(Some(client), sentence).denying_if(true);
    }
    // The most right answers that any working voter can get, and how many voters can get enough.
    let (mut most, mut voters) = (None, 0);
    for voter in protocol.voter_ids() {
        if can_deliver(world, voter, client) && !lies(world, voter) && protocol.voter_fault_ppm < ALWAYS {
            // Under the lie `SPLIT`, a module still gives the first voter the right answer.
            let is_honest = |id| {
                let is_first_voter = voter.0 == protocol.modules;
                !lies(world, id) || (is_first_voter && world.slot(id).is_some_and(|slot| slot.lie == SPLIT))
            };
            let answers =
                |id: &NodeId| can_deliver(world, client, *id) && can_deliver(world, *id, voter) && is_honest(*id);
            let right = protocol.module_ids().filter(|id| protocol.module_fault_ppm < ALWAYS && answers(id)).count();
            most = most.max(Some(right));
            voters += u16::from(right >= need);
        }
    }
    let most_voters_succeed = voters * 2 > protocol.voters;
    let verdict = match most_voters_succeed {
        true => lang.pick("can get", "可以得到"),
        false => lang.pick("cannot count on", "不能指望得到"),
    };
    let all = protocol.modules;
    let why = match most {
        None => say!(lang, "No voter is both correct and within reach", "没有既不出错、又联系得上的表决器"),
        Some(right) if protocol.voters == 1 => say!(
            lang,
            "For a new request, the voter needs {need} of {all} modules and could hear the right answer from {right}",
            "若再发请求，表决器需要 {need}/{all} 个模块一致，能从 {right} 个收到正确答案"
        ),
        Some(right) => say!(
            lang,
            "For a new request, up to {right} of {all} modules and {voters} of 3 voters could deliver the right answer",
            "若再发请求，至多 {right}/{all} 个模块和 {voters}/3 个表决器能送达正确答案"
        ),
    };
    let sentence =
        say!(lang, "{why}, so the client {verdict} the right result.", "{why}，所以客户端{verdict}正确结果。");
    Outlook::new(Some(client), sentence).promising_if(most_voters_succeed)
}

/// What a number of votes suffices for. An update begins with a read, so it needs both quorums.
enum Access {
    Nothing,
    ReadOnly,
    ReadAndUpdate,
}

fn access(protocol: &Quorum, votes: u16) -> Access {
    if votes < protocol.r() {
        Access::Nothing
    } else if votes >= protocol.w() || protocol.variants.has(quorum::Variant::SilenceAgrees) {
        Access::ReadAndUpdate
    } else {
        Access::ReadOnly
    }
}

/// Describes the client that can get the fewest votes, and the one that can get the most if they differ.
fn quorum_outlook(protocol: &Quorum, world: &World, lang: Lang) -> Outlook {
    // A copy gives no vote while it cannot learn the outcome of the update that locks it.
    let locker = |id| is_awake(world, id).then_some(disk(world, id)?.intention?.client);
    let waits = !protocol.variants.has(quorum::Variant::DoubtAbandons);
    let is_stuck = |id| waits && locker(id).is_some_and(|client| !can_talk(world, client, id));
    let available_copies =
        |client| protocol.representative_ids().filter(move |id| can_talk(world, client, *id) && !is_stuck(*id));
    let votes = |client| is_awake(world, client).then(|| protocol.votes_of(available_copies(client)));
    let first_client = NodeId(protocol.representatives());
    // Pairs of (votes, client). A client that does not run has `None`, which orders below any number of votes.
    let (mut worst, mut best) = ((votes(first_client), first_client), (None, first_client));
    for client in protocol.client_ids() {
        let own = (votes(client), client);
        (worst, best) = (worst.min(own), best.max(own));
    }
    let describe = |who: &str, votes: Option<u16>| {
        let Some(votes) = votes else { return say!(lang, "{who}is not running. ", "{who}没有运行。") };
        let verdict = match access(protocol, votes) {
            Access::ReadAndUpdate => lang.pick("enough to read and update", "足够读取和更新"),
            Access::ReadOnly => lang.pick("enough to read but not to update", "足够读取，但不够更新"),
            Access::Nothing => lang.pick("too few to read or update", "不够读取或更新"),
        };
        say!(
            lang,
            "{who}can get {votes} of {} votes, {verdict}. ",
            "{who}能得到 {votes}/{} 票，{verdict}。",
            protocol.votes_all()
        )
    };
    let ((fewest_votes, worst_off), (most_votes, best_off)) = (worst, best);
    let mut words = match fewest_votes {
        _ if fewest_votes != most_votes => {
            describe(&(protocol.name(worst_off) + " "), fewest_votes)
                + &describe(&(protocol.name(best_off) + " "), most_votes)
        }
        None => say!(lang, "No client is running. ", "没有客户端在运行。"),
        votes => describe(lang.pick("Each client ", "每个客户端"), votes),
    };
    if protocol.representative_ids().any(is_stuck) {
        words += lang
            .pick("A copy stays locked while its client is out of reach.", "联系不到锁定它的客户端，副本就一直锁定。");
    }
    let can_read = most_votes.is_some_and(|votes| votes >= protocol.r());
    Outlook::new(Some(worst_off), words.trim_end().to_owned()).promising_if(can_read).denying_if(!can_read)
}

/// How many faulty generals OM(m) withstands: at most m, and k of them only if there are more than 2k + m generals
/// (Lamport, Shostak and Pease 1982, Lemma 1).
fn faults_tolerated(protocol: &Byzantine) -> u16 {
    let m = protocol.rounds() - 1;
    m.min(protocol.generals.saturating_sub(m + 1) / 2)
}

fn byzantine_outlook(protocol: &Byzantine, world: &World, lang: Lang) -> Outlook {
    // As in the verdict, a message that cannot arrive counts against its sender.
    let is_unheard =
        |id| protocol.general_ids().any(|to| to != id && is_awake(world, to) && !can_deliver(world, id, to));
    let faulty =
        protocol.general_ids().filter(|id| !is_awake(world, *id) || lies(world, *id) || is_unheard(*id)).count();
    let (all, most) = (protocol.generals, faults_tolerated(protocol));
    let verdict = match faulty <= most.into() {
        true => lang.pick("can agree", "可以达成一致"),
        false => lang.pick("cannot count on agreeing", "不能指望达成一致"),
    };
    let sentence = say!(
        lang,
        "In the next battle, with {faulty} of {all} generals lying, stopped or unheard, the loyal ones {verdict}: their vote withstands {most}.",
        "下一场战斗，{all} 个将军中有 {faulty} 个说谎、停止或消息送不到，忠诚者{verdict}：表决能容忍 {most} 个。"
    );
    Outlook::new(None, sentence).promising_if(faulty <= most.into())
}

/// The verdict on the nodes that run on one side of a partition; `None` if no server runs there.
pub fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let servers_here =
        || nodes.iter().copied().filter(|id| is_awake(world, *id) && VotingLesson::is_server(world, *id));
    servers_here().next()?;
    let (enough, too_few) = (lang.pick("enough", "足够"), lang.pick("too few", "不够"));
    let (count, all, unit, verdict) = match world.protocol() {
        Voting::Majority(protocol) => {
            let modules = servers_here().filter(|id| protocol.is_module(*id)).count();
            // Every server that is not a module is a voter.
            let has_voter = modules < servers_here().count();
            let verdict = match has_voter {
                false => lang.pick("no voter", "没有表决器"),
                true if modules < needed(protocol) => too_few,
                true => enough,
            };
            (modules, protocol.modules, lang.pick(" modules", " 个模块"), verdict)
        }
        Voting::Quorum(protocol) => {
            let votes = protocol.votes_of(servers_here());
            let verdict = match access(protocol, votes) {
                Access::ReadAndUpdate => enough,
                Access::ReadOnly => lang.pick("reads only", "只够读取"),
                Access::Nothing => too_few,
            };
            (votes.into(), protocol.votes_all(), lang.pick(" votes", " 票"), verdict)
        }
        Voting::Byzantine(protocol) => {
            let loyal = servers_here().filter(|id| !lies(world, *id)).count();
            let can_agree = loyal >= (protocol.generals - faults_tolerated(protocol)).into();
            let verdict = if can_agree {
                lang.pick("can agree", "可以一致")
            } else {
                lang.pick("no guarantee", "没有保证")
            };
            (servers_here().count(), protocol.generals, "", verdict)
        }
    };
    Some(say!(lang, "{count} of {all}{unit}: {verdict}", "{count}/{all}{unit}：{verdict}"))
}
