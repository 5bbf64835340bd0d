//! What the users, the name servers and the checkers can still do.
//!
//! The outlook tests one ability after another, such as "users can reach site A". Each ability that some node lacks
//! adds a sentence, such as "Only 2 of 3 users can reach A." Only the first sentences are shown.

use crate::parts::{is_expired, local_us, resolver, user, zone};
use crate::protocol::{Data, Dns, Job, PRIMARY, Site};
use crate::words::letter;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// The most sentences that fit on a phone.
const SENTENCES_MAX: usize = 2;

/// Whether a running name server or a cache still gives this site's address.
fn is_still_advertised(world: &World<Dns>, site: Site) -> bool {
    world.ids().filter(|id| is_awake(world, *id)).any(|id| {
        let now_us = local_us(world, id);
        let cached = resolver(world, id).and_then(|it| world.protocol().cached(it, now_us));
        let cached = cached.or_else(|| user(world, id)?.entry?.fresh(now_us));
        let own = zone(world, id).map(|it| it.www);
        let data = own.or(cached.map(|it| it.data));
        data == Some(Data::One(site)) || data == Some(Data::Both)
    })
}

/// Tells the learner what the faults prevent, the worst first, and then what all users can still do.
pub fn outlook(world: &World<Dns>, lang: Lang) -> Outlook {
    let (dns, mut sentences) = (world.protocol(), Vec::new());
    // Returns whether all nodes with a job pass the test `can`, and adds a sentence if not. Only running users count.
    let mut report_unless_all = |job, what: &str, can: &dyn Fn(NodeId) -> bool| {
        let ids = || dns.ids(job).filter(|id| job != Job::User || is_awake(world, *id));
        let (able, total) = (ids().filter(|id| can(*id)).count(), ids().count());
        let (who, zh) = match job {
            Job::User => ("user", "用户"),
            Job::Checker => ("checker", "检查器"),
            _ => ("name server", "域名服务器"),
        };
        let who = lang.pick(who, zh);
        match able {
            _ if able == total => {}
            0 => sentences.push(say!(lang, "No {who} can {what}.", "没有{who}能{what}。")),
            _ => sentences.push(say!(
                lang,
                "Only {able} of {total} {who}s can {what}.",
                "{total} 个{who}中只有 {able} 个能{what}。"
            )),
        }
        able == total
    };
    let reach = |site| say!(lang, "reach {}", "连上 {}", letter(site));
    let [all_reach_a, all_reach_b] =
        Site::ALL.map(|site| report_unless_all(Job::User, &reach(site), &|user| can_talk(world, user, site.id())));
    let answers = |server, resolver| can_talk(world, resolver, server) && !is_expired(world, server);
    let can_look_up = report_unless_all(
        Job::User,
        lang.pick("get a fresh address from a name server", "从域名服务器得到新地址"),
        &|user| {
            can_talk(world, user, dns.resolver_of(user))
                && dns.ids(Job::NameServer).any(|server| answers(server, dns.resolver_of(user)))
        },
    );
    if can_look_up {
        let what = lang.pick("answer all running resolvers", "应答所有运行中的解析器");
        report_unless_all(Job::NameServer, what, &|id| {
            is_awake(world, id) && dns.ids(Job::Resolver).all(|asker| !is_awake(world, asker) || answers(id, asker))
        });
    }
    report_unless_all(Job::NameServer, lang.pick("get changes to the record", "得到记录的变更"), &|id| {
        can_talk(world, id, PRIMARY)
    });
    if is_awake(world, PRIMARY)
        && report_unless_all(Job::Checker, lang.pick("report to N1", "向 N1 报告"), &|id| {
            can_deliver(world, id, PRIMARY)
        })
    {
        for site in Site::ALL.into_iter().filter(|site| is_awake(world, site.id())) {
            report_unless_all(Job::Checker, &reach(site), &|id| can_talk(world, id, site.id()));
        }
    }
    let cut_off = if all_reach_a { Site::B } else { Site::A };
    if can_look_up && all_reach_a != all_reach_b && is_still_advertised(world, cut_off) {
        sentences.push(say!(
            lang,
            "{0} is ready, but users go to {1} for as long as the record or a cache sends them there.",
            "{0} 已就绪，但只要记录或缓存还把用户引向 {1}，他们就仍会访问 {1}。",
            letter(cut_off.other()),
            letter(cut_off)
        ));
    } else if can_look_up && (all_reach_a || all_reach_b) {
        let sites = if all_reach_a && all_reach_b {
            lang.pick("both sites", "A 和 B")
        } else {
            letter(if all_reach_b { Site::B } else { Site::A })
        };
        sentences.push(say!(
            lang,
            "All running users can look up www and reach {sites}.",
            "运行中的用户都能解析 www 并连上 {sites}。"
        ));
    }
    sentences.truncate(SENTENCES_MAX);
    let has_user = dns.ids(Job::User).any(|id| is_awake(world, id));
    Outlook::new(None, sentences.join(lang.pick(" ", "")))
        .promising_if(has_user && can_look_up && all_reach_a && all_reach_b)
}

/// A label for one side of a partition: the most important thing that its nodes cannot reach.
pub fn side(world: &World<Dns>, nodes: &[NodeId], lang: Lang) -> Option<&'static str> {
    let dns = world.protocol();
    // Whether this side has running nodes with the job, and none of them can talk to any `wanted` node.
    let none_reaches = |job, wanted: &dyn Fn(NodeId) -> bool| {
        let here = || dns.ids(job).filter(|id| nodes.contains(id) && is_awake(world, *id));
        here().next().is_some()
            && !here().any(|id| world.ids().any(|other| wanted(other) && can_talk(world, id, other)))
    };
    let has_job = |job| move |id| dns.job(id).0 == job;
    Some(match () {
        () if none_reaches(Job::User, &has_job(Job::Site)) => lang.pick("users reach no site", "用户连不上站点"),
        () if none_reaches(Job::User, &has_job(Job::Resolver)) => {
            lang.pick("users reach no resolver", "用户连不上解析器")
        }
        () if none_reaches(Job::Resolver, &has_job(Job::NameServer)) => {
            lang.pick("cached addresses only", "只剩缓存的地址")
        }
        () if none_reaches(Job::NameServer, &|id| id == PRIMARY) => {
            lang.pick("no primary: no changes", "没有主服务器：无法更新")
        }
        () if none_reaches(Job::Site, &has_job(Job::Checker)) && dns.checkers > 0 => {
            lang.pick("no checker reaches here", "检查器探测不到这一侧")
        }
        () => return None,
    })
}
