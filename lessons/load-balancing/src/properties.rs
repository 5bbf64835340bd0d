//! The properties of a load balancer: it spreads requests as its policy says, stops using broken servers, and lets
//! failures become rare again. Every *always* holds for any random draws; none is a statistical threshold.
//!
//! A balancer has a memory only while it runs, so several properties hold only `unless` it restarts. In *panic mode*,
//! too few servers are usable, and the balancer ignores its health checks.

mod routing;
#[cfg(test)]
mod statistics;
#[cfg(test)]
mod tests;
mod users;

use super::BalancingLesson as This;
use super::parts::{Site, Step, balancer};
use super::setup::{BROKEN, has_checks};
use crate::protocol::{Balancing, Check, Note};
use engine::checks::{Monitor, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Micros, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance};
use kit::{Setting, event_monitor, given, noted, stateful_monitor};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Balancing>] = &[Service::of_stream("all-used", users::traffic)];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "errors-bounded",
            "Checking answers stops requests to a server that keeps failing, if enough others remain.",
            "只要其余服务器够多，检查答复就能停用连续出错的服务器。",
        ),
        Promise::new(
            "ejected-unused",
            "A server that you drain gets no new requests.",
            "被排空的服务器不会收到新请求。",
        ),
    ];
    const REQUEST_BYTES: usize = 0;
    #[rustfmt::skip]
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["mode" = "health", "policy" = "round-robin", "weight" = 2, "rate" = 12, "fall" = 1, "base_s" = 1, "slow_start_s" = 6],
        given!["mode" = "health", "policy" = "random", "check" = "deep", "rate" = 12, "max_ejection_pct" = 50],
        given!["mode" = "health", "policy" = "two-choices", "balancers" = 2, "work" = "fixed", "rate" = 12, "fall" = 2],
    ];

    /// Memory grows with the open requests. Each has a timer, so the timers are counted.
    fn weight(world: &World<Balancing>) -> usize {
        world.slots().iter().map(|slot| slot.timers.len()).sum()
    }

    fn step_work(world: &World<Balancing>) -> u64 {
        Self::weight(world) as u64 / 32
    }

    fn properties(params: &Params) -> Vec<Watch<Balancing>> {
        let protocol = Self::protocol(params);
        let mut all = policy_properties(users::window(&protocol));
        if has_checks(params) {
            all.extend(health_check_properties());
        } else {
            all.push(turns_property());
        }
        all
    }

    fn tolerance(world: &World<Balancing>, _: Micros) -> Option<Tolerance<Balancing>> {
        Some(crate::tolerance::declared(world))
    }
}

/// A monitor that hits when an assumption of a property fails. It takes a function pointer, so it is compiled once.
fn breach(why: fn(&Site, &Step) -> Option<Text>) -> impl Monitor<Balancing> {
    sometimes(why)
}

fn no_headroom(world: &Site, _: &Step) -> Option<Text> {
    (!has_headroom(world.protocol())).then(|| {
        Text::new("the load is too high, or the queues or the timeout are too short.", "负载过高，或者队列、超时过短。")
    })
}

fn no_panic(world: &Site, _: &Step) -> Option<Text> {
    (world.protocol().panic_pct == 0).then(|| Text::new("the panic threshold is zero.", "恐慌阈值为零。"))
}

/// Only probes can mark a server up again.
fn no_probes(world: &Site, _: &Step) -> Option<Text> {
    let balancer = balancer(world).filter(|it| it.settings.check == Check::Off)?;
    (balancer.count(|it| !it.up) > 0).then(|| {
        Text::new("the probes were off while a server was marked down.", "有服务器处于下线状态，探测却已关闭。")
    })
}

const QUEUE_MIN: u16 = 8;
/// The timeout must allow for the work of this many requests, so that one at the end of a queue rarely times out.
const TIMEOUT_MIN_REQUESTS: u64 = 15;

/// Whether even random choices rarely fail. At 75 % utilisation, a queue of eight refuses 2.7 % of its requests.
pub(crate) fn has_headroom(protocol: &Balancing) -> bool {
    let heaviest = u64::from(protocol.first_weight);
    let weights = heaviest + u64::from(protocol.servers) - 1;
    // The first server gets `heaviest / weights` of the requests. One arrives every `gap`, and takes `work`.
    let is_at_most_three_quarters_busy = 4 * protocol.work.0 * heaviest <= 3 * protocol.gap.0 * weights;
    // Under least connections, each balancer fills the first server up to its weight before it uses an idle one.
    let holds_its_weight = heaviest * u64::from(protocol.balancers) <= u64::from(protocol.queue);
    is_at_most_three_quarters_busy
        && holds_its_weight
        && protocol.queue >= QUEUE_MIN
        && protocol.work.0 * TIMEOUT_MIN_REQUESTS <= protocol.timeout.0
}

#[rustfmt::skip]
fn policy_properties(window: u32) -> Vec<Watch<Balancing>> {
    vec![
        Watch::always("one-outcome", Text::new("One outcome per request", "每个请求只有一个结果"), Text::new(
            "A request ends at most once. At a user without faults, it ends within 3.5 s.",
            "请求至多结束一次；只要用户没有故障，请求就在 3.5 秒内结束。",
        ), stateful_monitor(users::one_outcome)),
        Watch::always("ejected-unused", Text::new("Removed servers get nothing", "移出的服务器不接收请求"), Text::new(
            "A drained server gets no request. Outside panic mode, neither does a server that is marked down or ejected.",
            "排空的服务器不接收请求；除恐慌模式外，下线或被摘除的服务器也不接收请求。",
        ), sometimes(routing::ejected_unused)).unless(breach(routing::balancer_restarted))
        .regardless(stateful_monitor(routing::drain_forgotten)),
        Watch::always("fair", Text::new("Round robin is exact", "轮询严格按权重分配"), Text::new(
            "With unchanged candidates and no slow start, round robin gives a server of weight w exactly w requests in every round.",
            "候选服务器不变且没有慢启动时，轮询每轮恰好给权重为 w 的服务器 w 个请求。",
        ), stateful_monitor(routing::fair)).unless(breach(routing::balancer_restarted)),
        Watch::always("share-bounded", Text::new("No herding", "请求不扎堆"), Text::new(
            "Among several candidates of equal weight, least connections and two choices never pick one that holds six or more open requests and over half of the total.",
            "有多台等权重的候选服务器时，若某台的未完成请求达到六个且超过总数的一半，最少连接和随机二选一都不会选中它。",
        ), sometimes(routing::share_bounded)),
        Watch::eventually("errors-rare", Text::new("Failures become rare", "失败变得罕见"), text!(
            "Counting from 3.5 s after the last fault, eventually at most 5 % of {window} consecutive requests fail.",
            "从最后一次故障后 3.5 秒起计，终会有连续 {window} 个请求，其中至多 5% 失败。"
        ), users::ErrorsRare::default()).unless(breach(no_headroom)),
        Watch::eventually("all-used", Text::new("Healthy servers are used", "健康的服务器得到使用"), Text::new(
            "After the last fault, every running server is marked up, and each usable server of the highest current weight gets a request.",
            "最后一次故障之后，运行中的服务器全部上线，当前权重最高的每台可用服务器都得到请求。",
        ), users::AllUsed::default()).while_true(users::are_in_use).unless(breach(no_probes)),
    ]
}

#[rustfmt::skip]
fn turns_property() -> Watch<Balancing> {
    Watch::always("turns-kept", Text::new("No server loses its turn", "轮次不会丢失"), Text::new(
        "Round robin keeps all servers that have always been candidates of weight 1 within one request of each other.",
        "对于一直是候选且权重为 1 的服务器，轮询分给它们的请求数至多相差一个。",
    ), stateful_monitor(routing::turns_kept)).unless(breach(routing::restart_or_slow_start))
}

fn health_check_properties() -> [Watch<Balancing>; 8] {
    let event = |id, name, claim: Text, is: fn(&Note) -> bool| {
        Watch::sometimes(
            id,
            name,
            claim.clone(),
            event_monitor::<Balancing>(claim, move |_, records| noted(records, |_, note| is(note))),
        )
    };
    [
        Watch::always(
            "capped",
            Text::new("Ejections are capped", "摘除不超过上限"),
            Text::new(
                "A balancer never ejects more servers at once than its cap allows.",
                "均衡器同时摘除的服务器数不超过上限。",
            ),
            sometimes(routing::capped),
        ),
        Watch::always(
            "never-nobody",
            Text::new("There is always a candidate", "总有候选服务器"),
            Text::new(
                "The balancer never answers \"no server\" while it can reach a running server that is not drained.",
                "只要还能连通一台运行中且未排空的服务器，均衡器就不会答复“无服务器”。",
            ),
            sometimes(routing::never_nobody),
        )
        .unless(breach(no_panic)),
        Watch::always(
            "errors-bounded",
            Text::new("Five failures are enough", "连续失败五次即停用"),
            Text::new(
                "With the passive check on, five failures in a row stop requests to a server for a whole ejection period, unless the cap or panic mode applies.",
                "开启被动检查时，连续失败五次的服务器在整个摘除期内不接收请求，除非已达摘除上限或处于恐慌模式。",
            ),
            stateful_monitor(routing::errors_bounded),
        )
        .unless(breach(routing::restart_or_manual_readmission))
        .regardless(stateful_monitor(routing::ejection_cut_short)),
        Watch::always(
            "no-flood",
            Text::new("A returning server is spared", "恢复的服务器不被压垮"),
            Text::new(
                "With unchanged candidates, round robin sends a returning server at most three requests more than its slow-start weight allows.",
                "候选服务器不变时，轮询发给刚恢复的服务器的请求，至多比慢启动权重允许的多三个。",
            ),
            stateful_monitor(routing::no_flood),
        )
        .unless(breach(routing::balancer_restarted)),
        event(
            "ejected",
            Text::new("An ejection", "摘除"),
            Text::new("A server is ejected.", "一台服务器被摘除。"),
            |note| matches!(note, Note::Ejected(..)),
        ),
        event(
            "returned",
            Text::new("A return", "恢复"),
            Text::new("A server is usable again.", "一台服务器重新可用。"),
            |note| matches!(note, Note::Returned(_)),
        ),
        event(
            "panicked",
            Text::new("Panic mode", "恐慌模式"),
            Text::new("The balancer ignores its checks.", "均衡器忽略检查结果。"),
            |note| *note == Note::Panic(true),
        ),
        event(
            "ramped",
            Text::new("Full weight", "权重恢复"),
            Text::new("A server completes its slow start.", "一台服务器完成慢启动。"),
            |note| matches!(note, Note::Ramped(_)),
        ),
    ]
}
