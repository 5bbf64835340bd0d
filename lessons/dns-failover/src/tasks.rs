//! The tasks, in which the learner delays, hides or provokes a failover, and the runs that refute mistakes about DNS.
//!
//! `www` points to the site A until the primary name server, N1, changes it to B. Each line of a task is a condition
//! with its label. A `never` line must stay false for the whole run, and a `milestone` shows progress on the way. Under
//! `when_remembered`, a function's first argument is state that it keeps between steps.

use super::DnsLesson as This;
use super::parts::{
    Step, fired, is_expired, is_in_sync, outcome, points_to_b, resolver, response, results, served_stale, zone,
};
use super::view::ttl_arc;
use crate::protocol::{Ask, Data, Dns, Job, Message, Note, Outcome, PRIMARY, Site, Timer};
use engine::checks::Monitor;
use engine::sim::{Input, Micros, NodeId, World};
use kit::session::{Refutation, Task};
use kit::{
    Memory, ask, count_reachable, inputs, is_down, mistake, noted, runs_at_full_speed, sent, task, when_lasting,
    when_remembered,
};

const A: NodeId = Site::A.id();
/// 95 % of the longest failover, which takes 92 s: three probe intervals of 10 s, a timeout of 2 s, and a TTL of 60 s.
const NEARLY_WORST: Micros = Micros::from_ms(87_400);
/// The time allowed for a planned move, and the time for which its result is watched.
const MOVE_TIME: Micros = Micros::from_s(10);

/// The tasks, in the order of the prose.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Dns>> {
    vec![
        task!("worst-user", settings: [
            "mode" = "failover", "variant" = "none", "ttl_s" = 60, "probe_s" = 10, "fails" = 3, "probe_timeout_s" = 2,
            "app_cache" = "none", "min_ttl_s" = 0
        ], |world, step, it: Attempt| {
            never it.has_other_fault || has_request_to(world, step, Job::NameServer)
                => ("no fault but A's crash, and no request to a name server", "除 A 崩溃外没有其他故障，也不操作域名服务器");
            it.crashed_at.is_some() => ("A crashes", "A 崩溃");
            milestone it.is_cached_until_late(world)
                => ("a resolver caches A until 87.4 s after the crash", "有解析器把 A 缓存到崩溃后 87.4 秒");
            it.since_crash(world.now()) >= NEARLY_WORST && tries_a(step), due it.crashed_at.map(|at| at + NEARLY_WORST)
                => ("a user tries A that late: {} s so far", "届时仍有用户尝试 A：已过 {} 秒", it.since_crash(world.now()).as_ms() / 1_000);
        }),
        task!("unnoticed", settings: ["variant" = "none", "ttl_s" = 45, "ask_every_s" = 5, "app_cache" = "none"], |world, step, it: Attempt| {
            never matches!(outcome(step), Some(Outcome::TimedOut(_) | Outcome::NoAddress)) => ("no visit fails", "没有失败的访问");
            never it.has_other_fault || has_request_to(world, step, Job::Resolver)
                => ("no fault but A's crash, and no request to a resolver", "除 A 崩溃外没有其他故障，也不操作解析器");
            points_to_b(world) && it.crashed_at.is_some_and(|at| at - it.named_a_until <= MOVE_TIME)
                => ("www points to B, and A crashes within 10 s of that", "www 指向 B，此后 10 秒内 A 崩溃");
            waits MOVE_TIME, since it.crashed_at => ("10 s more pass", "再过 10 秒");
        }),
        task!("nobody-home", settings: ["variant" = "none", "stale" = "on"], |world, step| {
            world.protocol().ids(Job::NameServer).all(|id| is_down(world, id))
                => ("all name servers are down", "域名服务器全部宕机");
            served_stale(world, step) => ("a resolver gives an address whose TTL has run out", "解析器给出 TTL 已耗尽的地址");
        }),
        task!("false-alarm", settings: ["mode" = "failover", "variant" = "none", "checkers" = 3, "agree" = "few"], |world, step| {
            never inputs(step).any(|input| !runs_at_full_speed(world, A) || *input == ask(PRIMARY, &Ask::Point(Site::B)))
                => ("A has always run well, and nobody has pointed www to B by hand", "A 始终正常运行，也没有人手动把 www 指向 B");
            all_reach_a(world) => ("every user can reach A", "每个用户都能连上 A");
            points_to_b(world) => ("N1 points www to B", "N1 把 www 指向 B");
        }),
        task!("forgotten-zone", settings: ["mode" = "zone", "variant" = "none", "expire_s" = 40, "refresh_s" = 15], |world, step| {
            milestone world.protocol().ids(Job::NameServer).any(|id| is_expired(world, id))
                => ("a secondary has no valid copy", "辅服务器没有有效的副本");
            response(world, step, Job::NameServer).is_some_and(|(.., answer)| answer.data == Data::ServFail)
                => ("a resolver asks it, and gets an error", "解析器向它查询，得到错误");
        }),
        task!("break-floor", settings: ["variant" = "ttl-floor", "ask_every_s" = 0], breaks "ttl-kept"),
        task!("break-once", settings: ["variant" = "cached-for-ever", "ttl_s" = 45, "ask_every_s" = 5], |world, _| {
            all_say_b(world) => ("every name server says B", "所有域名服务器都指向 B");
            is_anyone_at_a(world) => ("a user still goes to A", "仍有用户前往 A");
            lasts Micros::from_s(60);
        }),
        task!("break-closed", settings: ["mode" = "failover", "variant" = "fail-closed"], breaks "never-empty"),
        task!("break-verdict", settings: ["mode" = "failover", "variant" = "old-verdict-wins", "checkers" = 1, "ask_every_s" = 0],
            breaks "newest-verdict"),
        task!("break-serial", settings: ["mode" = "zone", "variant" = "serial-forgotten"], breaks "same-serial-same-zone"),
        task!("break-negative", settings: ["mode" = "zone", "variant" = "negative-too-long"], breaks "negative-bounded"),
        task!("build-answer", settings: ["rule" = "answer", "variant" = "none", "ask_every_s" = 0], |_, step| {
            noted(step, |_, note| matches!(note, Note::Hit)) => ("a resolver answers from its cache", "解析器用缓存应答");
        }),
        task!("build-transfer", settings: ["rule" = "transfer", "variant" = "none", "probe_s" = 2], |_, step| {
            noted(step, |_, note| matches!(note, Note::Transferred(_)))
                => ("a secondary copies a newer zone", "辅服务器复制了较新的区域");
        }),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Dns>> {
    vec![
        mistake!("lower-late", script: "unnoticed.tempting", settings: [],
            |world, step| outcome(step) == Some(Outcome::TimedOut(Site::A)) && zone(world, PRIMARY).is_some_and(|zone| zone.ttl_s == 1)),
        mistake!("propagates", script: "propagates", settings: ["mode" = "crowd"], left_behind(Micros::from_s(30))),
        mistake!("takes-over", script: "steady", settings: ["mode" = "zone", "ttl_s" = 0, "ask_every_s" = 0],
            |world, step| runs_at_full_speed(world, PRIMARY) && response(world, step, Job::NameServer).is_some_and(|(id, ..)| id != PRIMARY)),
        mistake!("low-is-free", script: "steady", settings: ["ttl_s" = 0, "ask_every_s" = 0],
            when_remembered(many_queries)),
        mistake!("stop-answering", script: "break-closed", settings: ["variant" = "fail-closed"], breaks "never-empty"),
        mistake!("more-servers", script: "crash", settings: ["mode" = "crowd", "secondaries" = 2, "checkers" = 5],
            left_behind(Micros::from_s(10))),
        mistake!("forwards", script: "forwards", settings: ["mode" = "zone", "ttl_s" = 0],
            |_, step| matches!(fired(step), Some(Timer::Try(_)))),
        mistake!("harmonic", script: "crash", settings: [], left_behind(Micros::from_s(10))),
        mistake!("if-empty", script: "break-once", settings: ["variant" = "cached-for-ever"],
            left_behind(Micros::from_s(60))),
        mistake!("no-way-back", script: "no-way-back", settings: ["mode" = "zone", "users" = 1, "ttl_s" = 0, "ask_every_s" = 2],
            when_remembered(back_and_forth)),
    ]
}

/// An attempt at a task that allows only one fault: the crash of A.
#[derive(Clone, Hash, Default)]
struct Attempt {
    crashed_at: Option<Micros>,
    /// The last time at which the record still named A.
    named_a_until: Micros,
    has_other_fault: bool,
}

impl Memory<Dns> for Attempt {
    fn observe(&mut self, world: &World<Dns>, step: &Step) {
        if !points_to_b(world) {
            self.named_a_until = world.now();
        }
        for input in inputs(step) {
            match input {
                // The page sends requests in the background, and stops them when the learner sends one.
                Input::Every(schedule) if matches!(schedule.input, Input::Request(..)) => {}
                Input::Request(..) | Input::StopSchedules => {}
                _ if self.crashed_at.is_none() && is_down(world, A) => self.crashed_at = Some(world.now()),
                _ => self.has_other_fault = true,
            }
        }
    }
}

impl Attempt {
    fn since_crash(&self, until: Micros) -> Micros {
        self.crashed_at.map_or(Micros::ZERO, |at| until - at)
    }

    /// Whether a resolver has cached A until `NEARLY_WORST` after the crash, or longer.
    fn is_cached_until_late(&self, world: &World<Dns>) -> bool {
        world.protocol().ids(Job::Resolver).any(|id| {
            let entry = resolver(world, id).and_then(|it| it.entry).filter(|it| it.answer.data == Data::One(Site::A));
            // The countdown that the stage draws gives the expiry in true time, as `fire_at`.
            let ttl = ttl_arc(entry, &world.slots()[id.index()], world.now());
            ttl.is_some_and(|ttl| self.since_crash(ttl.fire_at) >= NEARLY_WORST)
        })
    }
}

/// Whether the learner makes a request of a node with this job.
fn has_request_to(world: &World<Dns>, step: &Step, job: Job) -> bool {
    inputs(step).any(|input| matches!(input, Input::Request(id, _) if world.protocol().job(*id).0 == job))
}

fn tries_a(step: &Step) -> bool {
    sent(step).any(|(to, message)| to == A && matches!(message, Message::Connect { .. }))
}

fn all_reach_a(world: &World<Dns>) -> bool {
    count_reachable(world, A, world.protocol().ids(Job::User)) == usize::from(world.protocol().users)
}

fn is_anyone_at_a(world: &World<Dns>) -> bool {
    results(world).any(|last| matches!(last, Some(Outcome::Served(Site::A) | Outcome::TimedOut(Site::A))))
}

fn all_say_b(world: &World<Dns>) -> bool {
    points_to_b(world) && is_in_sync(world)
}

/// A user stays with A for this long while every name server says B.
fn left_behind(span: Micros) -> impl Monitor<Dns> {
    when_lasting::<Dns>(span, |world| all_say_b(world) && is_anyone_at_a(world))
}

/// Whether the name servers have answered ten queries.
fn many_queries(count: &mut u32, world: &World<Dns>, step: &Step) -> bool {
    *count += u32::from(response(world, step, Job::NameServer).is_some());
    *count >= 10
}

/// Whether the user has been served by B, then A, then B. `matched` counts how many of the three have happened.
fn back_and_forth(matched: &mut u32, _: &World<Dns>, step: &Step) -> bool {
    let next = if *matched == 1 { Site::A } else { Site::B };
    *matched += u32::from(outcome(step) == Some(Outcome::Served(next)));
    *matched == 3
}
