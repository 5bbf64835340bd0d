//! The tasks on load balancing: let one server capture the traffic, hide a crash or maintenance from the users,
//! overload the site, and break or build the balancer's rules. The refutations are stored runs against common mistakes.
//!
//! In a task, `it` is what the task remembers of the run. A server's *picks* are the requests that it got among the
//! balancer's last `RECENT` choices.

use super::BalancingLesson as This;
use super::parts::{S3, Site, Step, backend, balancer, chosen, picks};
use crate::protocol::{Backend, Balancer, Balancing, Note, Outcome, Policy, RECENT};
use engine::checks::Monitor;
use engine::sim::Micros;
use kit::session::{Refutation, Task};
use kit::{Memory, Setting, checklist, given, is_down, mistake, noted, notes, runs_at_full_speed, task, when};

const USUAL: &[Setting] = given!["mode" = "health", "variant" = "none", "nodes" = 6, "rate" = 24, "work_ms" = 150];
const PROBES_ONLY: &[Setting] = given![USUAL; "policy" = "least", "passive" = "off", "latency_ms" = 2];

const OVERLOAD_FOR: Micros = Micros::from_s(30);
const MOST_DOWN_FOR: Micros = Micros::from_s(20);
/// The requests that a crash may cost if few users are to notice it.
const LOST_MAX: u32 = 4;

/// The tasks, in the order of the prose.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Balancing>> {
    vec![
        task!("captured", settings: [PROBES_ONLY;], |world, step| {
            balancer(world).is_some() => ("a balancer runs", "有均衡器在运行");
            balancer(world).is_some_and(are_usable_and_equal) => ("all servers are usable, with equal weights", "所有服务器都可用，且权重相同");
            milestone has_third_of_picks(world, most_picks(world)) => (
                "one gets 67 of the last 200 requests: {} of {} now", "一台得到最近 200 个请求中的 67 个：目前 {}/{}",
                most_picks(world), picks(world));
            chosen(step).and_then(|id| backend(world, id)).is_some_and(|it| has_third_of_picks(world, it.picked))
                => ("it then gets the latest request too", "此时最新的请求也发给了它");
        }),
        task!("unseen",
            settings: [USUAL; "policy" = "round-robin", "passive" = "off", "inter_ms" = 2000, "fall" = 3], |world, _, it: Shielded| {
            has_round_robin_traffic(world) => ("the users run, and a balancer uses round robin", "用户在运行，且均衡器使用轮询");
            it.victim(world).is_none_or(|server| !it.contains(server))
                => ("that stays so from before the crash, and the server is not drained", "从崩溃前起一直如此，且没有排空该服务器");
            it.victim(world).is_some_and(is_down_and_idle)
                => ("it has crashed, is marked down, and has no open request", "它已崩溃并下线，且没有未完成请求");
            it.victim(world).map_or(0, losses) <= LOST_MAX
                => ("it loses at most 4 requests: {} so far", "它丢失的请求不超过 4 个：目前 {} 个", it.victim(world).map_or(0, losses));
        }),
        task!("maintenance", settings: [USUAL; "work" = "fixed", "cold" = 1], |world, step, it: Traffic| {
            never has_failure(step) => ("no request has failed in this run", "本次运行中没有请求失败");
            it.outage.is_long_enough() => (
                "S3 is off for 10 s, while 150 requests are served: {} s and {} so far", "S3 停机 10 秒，期间处理 150 个请求：目前 {} 秒，{} 个",
                it.outage.length.as_ms() / 1_000, it.outage.served);
            it.outage.is_over(world) => ("S3 then runs and is usable again", "随后 S3 恢复运行，并重新可用");
        }),
        task!("no-headroom", settings: [USUAL; "policy" = "least", "queue" = 8], |world, step, it: Traffic| {
            balancer(world).is_some() => ("a balancer runs", "有均衡器在运行");
            are_candidates_healthy(world) => ("every server in use runs at full speed", "正在使用的服务器都全速运行");
            it.load.overloaded_since().is_some()
                => ("full queues refuse 10 % of the requests: {} % so far", "10% 的请求因队列已满被拒绝：目前为 {}%", it.load.busy_pct());
            waits OVERLOAD_FOR, since it.load.overloaded_since()
                => ("that share is measured long enough", "这一比例的统计时间足够长");
            ended(step).is_some() => ("one more request then ends", "随后又有一个请求结束");
        }),
        task!("all-ill", settings: [USUAL; "check" = "deep", "orders_pct" = 0], |world, step, it: Traffic| {
            are_most_down(world)
                => ("at least 4 servers are marked down: {} now", "至少 4 台服务器已下线：目前 {} 台", marked_down(world));
            !it.has_last_failed => ("no request fails", "没有请求失败");
            waits MOST_DOWN_FOR, since are_most_down(world).then_some(it.most_down_since)
                => ("all this lasts", "以上持续成立");
            ended(step).is_some() => ("one more request then ends", "随后又有一个请求结束");
        }),
        task!("break-probes", settings: ["mode" = "health", "variant" = "black-hole"], breaks "errors-bounded"),
        task!("break-cap", settings: ["mode" = "health", "variant" = "ejects-everyone", "orders_pct" = 80],
            breaks "never-nobody"),
        task!("break-deep", settings: ["mode" = "health", "variant" = "deep-check"], breaks "never-nobody"),
        task!("break-start", settings: ["mode" = "health", "variant" = "no-slow-start", "policy" = "round-robin"],
            breaks "no-flood"),
        task!("break-pardon", settings: ["mode" = "health", "variant" = "pardons"], breaks "errors-bounded"),
        task!("break-turns", settings: ["mode" = "spread", "variant" = "starts-over", "policy" = "round-robin"],
            breaks "turns-kept"),
        task!("build-pick", settings: ["rule" = "pick", "mode" = "health", "variant" = "none", "policy" = "least"],
            serves_despite_crash()),
        task!("build-turn", settings: ["rule" = "turn", "mode" = "spread", "variant" = "none", "policy" = "round-robin"],
            serves_despite_crash()),
    ]
}

#[rustfmt::skip]
fn serves_despite_crash() -> impl Monitor<Balancing> {
    checklist!(|world, step| {
        world.protocol().server_ids().any(|id| is_down(world, id)) => ("a server has crashed", "有服务器已崩溃");
        ended(step) == Some(Outcome::Served) => ("a request still succeeds", "仍有请求成功");
    })
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Balancing>> {
    vec![
        mistake!("least-is-best", script: "captured", settings: [PROBES_ONLY;], solves "captured"),
        mistake!("dead-is-worst", script: "dead-is-worst", settings: [PROBES_ONLY;], many_fail()),
        mistake!("one-in-n", script: "captured", settings: [PROBES_ONLY;], solves "captured"),
        mistake!("deeper-is-better", script: "break-deep", settings: ["mode" = "health", "variant" = "deep-check"],
            breaks "never-nobody"),
        mistake!("eject-all", script: "break-cap", settings: ["mode" = "health", "variant" = "ejects-everyone", "orders_pct" = 80],
            breaks "never-nobody"),
        mistake!("age-is-a-detail", script: "herd", settings: ["variant" = "stale-load", "report_ms" = 3000],
            breaks "share-bounded"),
        mistake!("any-node", script: "any-node", settings: ["policy" = "round-robin"], many_fail()),
    ]
}

fn many_fail() -> impl Monitor<Balancing> {
    when::<Balancing>(|world, _| backend(world, S3).is_some_and(|it| it.is_usable() && it.failed >= 40))
}

fn most_picks(world: &Site) -> u32 {
    balancer(world).and_then(|state| state.backends.iter().map(|it| it.picked).max()).unwrap_or(0)
}

fn has_third_of_picks(world: &Site, picked: u32) -> bool {
    picks(world) == RECENT && picked as usize * 3 >= RECENT
}

fn are_usable_and_equal(state: &Balancer) -> bool {
    state.count(|it| !it.is_usable() || it.weight > 1) == 0
}

fn has_round_robin_traffic(world: &Site) -> bool {
    // The users' ids follow that of the database.
    let mut users = world.ids().filter(|id| *id > world.protocol().database());
    balancer(world).is_some_and(|state| state.settings.policy == Policy::RoundRobin)
        && users.all(|id| runs_at_full_speed(world, id))
}

fn is_down_and_idle(server: &Backend) -> bool {
    !server.up && server.open == 0
}

/// The open requests of a crashed server count as lost.
fn losses(server: &Backend) -> u32 {
    server.failed + server.open
}

fn are_candidates_healthy(world: &Site) -> bool {
    balancer(world).is_some_and(|state| state.seats.iter().all(|seat| runs_at_full_speed(world, seat.id)))
}

fn marked_down(world: &Site) -> usize {
    balancer(world).map_or(0, |state| state.count(|it| !it.up))
}

fn are_most_down(world: &Site) -> bool {
    marked_down(world) * 2 > usize::from(world.protocol().servers)
}

/// The outcome of the user's request that ended in this step.
fn ended(step: &Step) -> Option<Outcome> {
    let (_, Note::Ended(_, outcome)) = notes(step).next()? else { return None };
    Some(*outcome)
}

fn has_failure(step: &Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Ended(_, it) | Note::Closed(_, it) if *it != Outcome::Served))
}

/// The servers whose crash does not count for the task "unseen", with one bit each. A server is *shielded* once it is
/// drained or round-robin traffic stops, since it then has no requests to lose. It stays so until it gets traffic again
/// while it runs and is marked up.
#[derive(Clone, Default, Hash)]
struct Shielded(u32);

impl Memory<Balancing> for Shielded {
    fn observe(&mut self, world: &Site, _: &Step) {
        let Some(balancer) = balancer(world) else { return };
        let has_round_robin_traffic = has_round_robin_traffic(world);
        for it in &balancer.backends {
            if it.drained || !has_round_robin_traffic {
                self.0 |= 1 << it.id.0;
            } else if it.up && runs_at_full_speed(world, it.id) {
                self.0 &= !(1 << it.id.0);
            }
        }
    }
}

impl Shielded {
    fn contains(&self, server: &Backend) -> bool {
        self.0 >> server.id.0 & 1 == 1
    }

    /// The crashed server that the checklist describes: one that meets the goal, or else the one that lost least.
    fn victim<'a>(&self, world: &'a Site) -> Option<&'a Backend> {
        let meets_goal = |it: &Backend| !self.contains(it) && is_down_and_idle(it) && losses(it) <= LOST_MAX;
        let crashed = balancer(world)?.backends.iter().filter(|it| is_down(world, it.id));
        crashed.min_by_key(|it| (!meets_goal(it), losses(it)))
    }
}

/// What has become of the users' requests.
#[derive(Clone, Default, Hash)]
struct Traffic {
    outage: Outage,
    load: Load,
    has_last_failed: bool,
    /// Every request after this time was served while most servers were marked down.
    most_down_since: Micros,
}

impl Memory<Balancing> for Traffic {
    fn observe(&mut self, world: &Site, step: &Step) {
        if !self.outage.is_long_enough() {
            self.outage.watch(world, step);
        }
        let Some(outcome) = ended(step) else { return };
        self.has_last_failed = outcome != Outcome::Served;
        if self.has_last_failed || !are_most_down(world) {
            self.most_down_since = world.now();
        }
        if balancer(world).is_some() {
            self.load.count(world, outcome);
        }
    }
}

/// The time since S3 last ran, and the requests that were served in it.
#[derive(Clone, Default, Hash)]
struct Outage {
    ran_at: Micros,
    length: Micros,
    served: usize,
}

impl Outage {
    fn watch(&mut self, world: &Site, step: &Step) {
        if is_down(world, S3) {
            self.length = world.now() - self.ran_at;
            self.served += notes(step).filter(|(_, note)| matches!(note, Note::Ended(_, Outcome::Served))).count();
        } else {
            *self = Self { ran_at: world.now(), ..Self::default() };
        }
    }

    fn is_long_enough(&self) -> bool {
        self.length >= Micros::from_s(10) && self.served >= 150
    }

    fn is_over(&self, world: &Site) -> bool {
        self.is_long_enough() && !is_down(world, S3) && backend(world, S3).is_some_and(Backend::is_usable)
    }
}

/// The requests that have ended since all servers in use run at full speed, and the refused ones.
#[derive(Clone, Default, Hash)]
struct Load {
    since: Micros,
    all: u32,
    busy: u32,
}

impl Load {
    fn count(&mut self, world: &Site, outcome: Outcome) {
        if !are_candidates_healthy(world) {
            *self = Self { since: world.now(), ..Self::default() };
        }
        self.all += 1;
        self.busy += u32::from(outcome == Outcome::Busy);
    }

    fn busy_pct(&self) -> u32 {
        100 * self.busy / self.all.max(1)
    }

    fn overloaded_since(&self) -> Option<Micros> {
        (self.busy_pct() >= 10).then_some(self.since)
    }
}
