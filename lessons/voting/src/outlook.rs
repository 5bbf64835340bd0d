//! What each mode can still do, given who runs, who lies and who reaches whom.

use super::quorum::plates::disk;
use super::{Drawn, VotingLesson, World, lies};
use crate::protocol::Voting;
use crate::protocol::byzantine::Byzantine;
use crate::protocol::majority::{self, Majority, lies::SPLIT};
use crate::protocol::quorum::{self, Quorum};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Power};
use kit::session::{Outlook, Picture};

/// A fault that is certain, in parts per million.
const ALWAYS: u32 = 1_000_000;

/// Neither down nor paused.
fn runs(world: &World, id: NodeId) -> bool {
    let power = world.slot(id).map(|slot| &slot.power);
    matches!(power, Some(Power::Up | Power::Off))
}

fn reaches(world: &World, from: NodeId, to: NodeId) -> bool {
    runs(world, from) && runs(world, to) && world.network().cut(from, to).is_none()
}

pub fn outlook(world: &World, lang: Lang) -> Outlook {
    let (node, sentence) = match world.protocol() {
        Voting::Majority(it) => (Some(it.client_id()), of_majority(it, world, lang)),
        Voting::Quorum(it) => of_quorum(it, world, lang),
        Voting::Byzantine(it) => (None, of_byzantine(it, world, lang)),
    };
    Outlook::new(node, sentence)
}

/// How many answers a voter needs at least.
pub fn needed(it: &Majority) -> usize {
    match it.variants.has(majority::Variant::OfThoseThatCame) {
        true => 1,
        false => it.threshold().into(),
    }
}

fn of_majority(it: &Majority, world: &World, lang: Lang) -> String {
    let (client, need) = (it.client_id(), needed(it));
    if !runs(world, client) {
        return say!(lang, "The client is not running, so it cannot get a result.", "客户端没有运行，无法得到结果。");
    }
    let (mut most, mut voters) = (None, 0);
    for voter in it.voter_ids() {
        if reaches(world, voter, client) && !lies(world, voter) && it.voter_fault_ppm < ALWAYS {
            let is_honest =
                |id| !lies(world, id) || voter.0 == it.modules && world.slot(id).is_some_and(|slot| slot.lie == SPLIT);
            let answers = |id: &NodeId| reaches(world, client, *id) && reaches(world, *id, voter) && is_honest(*id);
            let right = it.module_ids().filter(|id| it.module_fault_ppm < ALWAYS && answers(id)).count();
            most = most.max(Some(right));
            voters += u16::from(right >= need);
        }
    }
    let so = match voters * 2 > it.voters {
        true => lang.pick("can get", "可以得到"),
        false => lang.pick("cannot count on", "不能指望得到"),
    };
    let all = it.modules;
    let why = match most {
        None => say!(lang, "No working voter can reach the client", "没有正常工作的表决器能联系到客户端"),
        Some(right) if it.voters == 1 => say!(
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
    say!(lang, "{why}, so the client {so} the right result.", "{why}，所以客户端{so}正确结果。")
}

/// Whether these votes suffice for a read, and for an update, which begins with a read.
fn suffice(it: &Quorum, votes: u16) -> (bool, bool) {
    let passes = votes >= it.w() || it.variants.has(quorum::Variant::SilenceAgrees);
    (votes >= it.r(), passes)
}

/// Tells of the client that is worst off, and of the one that is best off if they differ.
fn of_quorum(it: &Quorum, world: &World, lang: Lang) -> (Option<NodeId>, String) {
    let talk = |a, b| reaches(world, a, b) && reaches(world, b, a);
    // A copy gives no vote while it cannot learn the outcome of the update that locks it.
    let is_stuck = |id| {
        disk(world, id).and_then(|disk| disk.intention).is_some_and(|held| {
            let is_coming = world.in_flight().values().any(|flight| (flight.from, flight.to) == (held.client, id));
            runs(world, id) && !talk(held.client, id) && !is_coming && !it.variants.has(quorum::Variant::DoubtAbandons)
        })
    };
    let free = |client| it.representative_ids().filter(move |id| talk(client, *id) && !is_stuck(*id));
    let votes = |client| runs(world, client).then(|| it.votes_of(free(client)));
    let first = NodeId(it.representatives());
    let (mut worst, mut best) = ((votes(first), first), (None, first));
    for client in it.client_ids() {
        let own = (votes(client), client);
        (worst, best) = (worst.min(own), best.max(own));
    }
    let tell = |who: &str, votes: Option<u16>| {
        let Some(votes) = votes else { return say!(lang, "{who}is not running. ", "{who}没有运行。") };
        let so = match suffice(it, votes) {
            (true, true) => lang.pick("enough to read and update", "足够读取和更新"),
            (true, false) => lang.pick("enough to read but not to update", "足够读取，但不够更新"),
            (false, _) => lang.pick("too few to read or update", "不够读取或更新"),
        };
        say!(lang, "{who}can get {votes} of {} votes, {so}. ", "{who}能得到 {votes}/{} 票，{so}。", it.votes_all())
    };
    let mut words = match worst.0 {
        _ if worst.0 != best.0 => tell(&(it.name(worst.1) + " "), worst.0) + &tell(&(it.name(best.1) + " "), best.0),
        None => say!(lang, "No client is running. ", "没有客户端在运行。"),
        votes => tell(lang.pick("Each client ", "每个客户端"), votes),
    };
    if it.representative_ids().any(is_stuck) {
        words += lang
            .pick("A copy stays locked while its client is out of reach.", "联系不到锁定它的客户端，副本就一直锁定。");
    }
    (Some(worst.1), words.trim_end().to_owned())
}

/// How many faulty generals the rounds withstand: OM(m) needs more than 2k + m generals against k (Lemma 1).
fn withstood(it: &Byzantine) -> u16 {
    let m = it.rounds() - 1;
    m.min(it.generals.saturating_sub(m + 1) / 2)
}

fn of_byzantine(it: &Byzantine, world: &World, lang: Lang) -> String {
    // A cut link makes one of its ends faulty. The smallest set of generals that explains every fault counts.
    let mut faulty = u32::from(it.generals);
    for set in 0..1_u32 << it.generals {
        let holds = |id: NodeId| set >> id.0 & 1 == 1;
        if set.count_ones() < faulty
            && it.general_ids().all(|id| holds(id) || runs(world, id) && !lies(world, id))
            && world.network().cuts().all(|(from, to)| holds(from) || holds(to))
        {
            faulty = set.count_ones();
        }
    }
    let (all, most) = (it.generals, withstood(it));
    let so = match faulty <= most.into() {
        true => lang.pick("can agree", "可以达成一致"),
        false => lang.pick("cannot count on agreeing", "不能指望达成一致"),
    };
    say!(
        lang,
        "With {faulty} of {all} generals lying, stopped or behind a cut, the loyal ones {so}: their vote withstands {most}.",
        "{all} 个将军中有 {faulty} 个说谎、停止或链路被切断，忠诚者{so}：表决能容忍 {most} 个。"
    )
}

/// The verdict on the nodes that run on one side of a partition.
pub fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let here = || nodes.iter().copied().filter(|id| runs(world, *id) && VotingLesson::is_server(world, *id));
    here().next()?;
    let (enough, too_few) = (lang.pick("enough", "足够"), lang.pick("too few", "不够"));
    let (count, all, of, verdict) = match world.protocol() {
        Voting::Majority(it) => {
            let modules = here().filter(|id| it.is_module(*id)).count();
            let verdict = match modules < here().count() {
                false => lang.pick("no voter", "没有表决器"),
                true if modules < needed(it) => too_few,
                true => enough,
            };
            (modules, it.modules, lang.pick(" modules", " 个模块"), verdict)
        }
        Voting::Quorum(it) => {
            let votes = it.votes_of(here());
            let verdict = match suffice(it, votes) {
                (true, true) => enough,
                (true, false) => lang.pick("reads only", "只够读取"),
                (false, _) => too_few,
            };
            (votes.into(), it.votes_all(), lang.pick(" votes", " 票"), verdict)
        }
        Voting::Byzantine(it) => {
            let loyal = here().filter(|id| !lies(world, *id)).count();
            let can = loyal >= (it.generals - withstood(it)).into();
            let verdict =
                if can { lang.pick("can agree", "可以一致") } else { lang.pick("no guarantee", "没有保证") };
            (here().count(), it.generals, "", verdict)
        }
    };
    Some(say!(lang, "{count} of {all}{of}: {verdict}", "{count}/{all}{of}：{verdict}"))
}
