//! Which retry policy? Many clients call one service that has a slow tail and a queue.

mod traffic;

use crate::i18n::{Lang, Text, say, text};
use crate::protocols::retry::{OPS_MAX, SERVICE};
use crate::sim::Micros;
use crate::what_if::listing::RETRY;
use crate::what_if::units::{both, two_digits};
use crate::what_if::{Case, Clients, Count, Incident, Plan, Question, RowName, Script, Shows, Theory, Values};
use crate::what_if::{Demand, Sweep, Trouble};
use crate::what_if::{set_time, time};
use kit::param;
use traffic::{Service, TAIL_PERCENT};

/// The longest backoff: the most that the lesson takes.
const BACKOFF_MAX_MS: u64 = 60_000;

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &RETRY,
    numbers: &[
        param!("call_ms", 1..=5_000 "ms", default: 80,
            label: ("Time of a call", "一次调用的耗时"),
            help: ("How long a worker needs for most calls.", "工作线程处理大多数调用所需的时间。")),
        param!("slow_ms", 1..=30_000 "ms", default: 400,
            label: ("Time of a slow call", "慢调用的耗时"),
            help: ("One call in twenty takes about this long.", "每二十次调用中有一次大约需要这么久。")),
        param!("busy", 5..=95 "%", default: 60,
            label: ("How busy the service is", "服务的繁忙程度"),
            help: ("The share of the workers’ time that first attempts need.", "首次尝试占用工作线程时间的比例。")),
        param!("queue", 0..=10_000, default: 200,
            label: ("Length of the queue", "队列长度"),
            help: ("The service turns further calls away.", "再多的调用会被服务拒绝。")),
        param!("wait_ms", 50..=60_000 "ms", default: 2_000,
            label: ("How long users wait", "用户愿意等待的时间"),
            help: ("A later answer counts as a failure.", "更晚的答复算作失败。")),
        param!("loss", 0..=500 "‰", default: 50,
            label: ("Messages lost", "消息丢失率"),
            help: ("Calls and answers are lost alike. It may have one decimal, as in 0.1.", "调用和答复同样会丢失。可以有一位小数，例如 0.1。")),
        param!("freeze_ms", 10..=30_000 "ms", default: 1_000,
            label: ("Length of the freeze", "卡顿时长"),
            help: ("The runs spread it from 0.6 to 1.4 times this.", "各次运行取它的 0.6 到 1.4 倍。")),
        param!("workers", 1..=1_000, default: 8,
            label: ("Workers", "工作线程数"),
            help: ("So many calls are served at once.", "同时处理这么多个调用。")),
        param!("refusal", 0..=100 "%", default: 20,
            label: ("Cost of refusing a call", "拒绝一次调用的开销"),
            help: ("As a share of the time of a call.", "占一次调用耗时的比例。")),
    ],
    sentence: Text::new(
        "A call takes {call_ms}, and 1 in 20 takes {slow_ms}. The service has {workers} workers, is {busy} busy, and queues {queue} calls.",
        "一次调用耗时 {call_ms}，每 20 次中有 1 次耗时 {slow_ms}。服务有 {workers} 个工作线程，繁忙程度是 {busy}，队列能容纳 {queue} 个调用。",
    ),
    remark,
    corner: Text::new("Requests served within {wait_ms}", "在 {wait_ms} 内得到处理的请求"),
    options: &[
        param!("timeout_ms", 5..=60_000 "ms", default: 1_000,
            label: ("Timeout", "超时"),
            help: ("How long a client waits for each attempt.", "客户端为每次尝试等待多久。")),
        param!("attempts", 1..=10, default: 3,
            label: ("Attempts", "尝试次数"),
            help: ("Three attempts are two retries.", "尝试三次就是重试两次。")),
        param!("backoff_ms", 1..=10_000 "ms", default: 200,
            label: ("Backoff", "退避"),
            help: ("The longest wait before the first retry. It then doubles.", "第一次重试前最多等待多久，之后逐次加倍。")),
        param!("budget", 0..=100 "%", default: 0,
            label: ("Retry budget", "重试预算"),
            help: (
                "A client stops retrying while its failures exceed this share of its successes. 0 is no limit.",
                "失败数超过成功数的这个比例时，客户端停止重试。0 表示不限。",
            )),
        param!("hedge_ms", 0..=30_000 "ms", default: 0,
            label: ("Hedge after", "对冲请求延时"),
            help: (
                "A client sends a second copy without waiting for the timeout. It counts as an attempt. 0 is never.",
                "客户端不等超时就再发一份，算作一次尝试。0 表示从不。",
            )),
        param!("breaker", flag, default: 0,
            label: ("Circuit breaker", "断路器"),
            help: (
                "If half of a client’s last ten calls have failed, its requests fail at once for 2 s.",
                "某个客户端最近十次调用中有一半失败时，它的请求在 2 秒内直接失败。",
            )),
    ],
    rows: &["1000,1", "300,3,200", "300,3,1000", "1000,3,200", "1000,3,200,10"],
    name,
    objection,
    may_read_old: |_| false,
    incidents: &[
        Incident { trouble: Trouble::Normal, title: Text::new("Normal day", "平常"), shows: Shows::Slow },
        Incident { trouble: Trouble::Loss, title: Text::new("{loss} of messages lost", "丢失 {loss} 的消息"), shows: Shows::Slow },
        Incident {
            trouble: Trouble::Freeze,
            title: Text::new("Service freezes for about {freeze_ms}", "服务卡顿约 {freeze_ms}"),
            shows: Shows::Slow,
        },
    ],
    sweep: Some(Sweep {
        trouble: Trouble::Freeze,
        key: "freeze_ms",
        demand: Demand::Recovers,
        sizes: Text::new("freezes", "卡顿"),
    }),
    trials: 5,
    plan,
    count: Count::Requests,
    theory,
    is_ranked: true,
    assumptions: &[
        Text::new(
            "Clients send requests by the clock, whether or not earlier ones were answered. There are twenty, or more if the \
             traffic needs them. Their traffic has no peaks. A message takes 1 ms.",
            "客户端按时间发出请求，不管之前的请求是否得到了答复。客户端有二十个，流量大时会更多。流量没有高峰。每条消息耗时 1 ms。",
        ),
        Text::new(
            "The service finishes every call that it has queued, even if the client has given up. While it is frozen, \
             calls wait for it. Refusing a call takes some of its workers’ time too.",
            "服务会处理完队列里的每个调用，即使客户端已经放弃。服务卡顿期间，调用会一直等着。拒绝调用也会占用工作线程的一些时间。",
        ),
        Text::new(
            "A client accepts a late answer to an earlier attempt, and stops trying when its user stops waiting. Waits \
             have full jitter. There is no fallback. Idempotency keys make retries safe.",
            "客户端会接受之前某次尝试迟到的答复；用户不再等待时，它就停止尝试。等待时间带完全抖动。没有降级。幂等键保证重试是安全的。",
        ),
        Text::new(
            "If a run would have thousands of requests, it simulates fewer workers and a shorter queue, and in a freeze \
             perhaps longer calls. The service stays as busy, and a full queue takes as long. The run says so when it plays.",
            "如果一次运行会有成千上万个请求，就改为模拟较少的工作线程和较短的队列；卡顿时还可能加长每次调用。\
             服务的繁忙程度不变，处理完整个队列所需的时间也不变。播放运行时会注明这一点。",
        ),
        Text::new(
            "If a row has a retry budget, it is gRPC’s. Each client has a reserve of five failures before it applies.",
            "如果某一行设了重试预算，它采用 gRPC 的做法。每个客户端有五次失败的余量，用完后预算才起作用。",
        ),
        Text::new(
            "The share after a freeze depends on how long one counts. A run counts from the start of the freeze, for \
             twice the time that the service needs to catch up if nobody retries, and for at least 300 requests. Each \
             cell’s run states that time.",
            "卡顿之后的比例取决于统计多久。统计从卡顿开始算起，时长是无人重试时服务处理完积压所需时间的两倍，且至少包含 300 个请求。每一格的运行都会注明这个时长。",
        ),
    ],
};

fn name(row: &Values, lang: Lang) -> RowName {
    let (timeout, backoff) = (set_time(row.get("timeout_ms")), set_time(row.get("backoff_ms")));
    let mut detail = match (row.get("attempts"), row.get("budget")) {
        (1, _) => say!(lang, "no retry", "不重试"),
        (attempts, 0) => say!(lang, "{attempts} attempts, backoff {backoff}", "尝试 {attempts} 次，退避 {backoff}"),
        (attempts, budget) => say!(
            lang,
            "{attempts} attempts, backoff {backoff}, budget {budget} %",
            "尝试 {attempts} 次，退避 {backoff}，预算 {budget}%"
        ),
    };
    if row.get("hedge_ms") > 0 {
        detail += &say!(lang, ", hedge after {}", "，{} 后对冲", set_time(row.get("hedge_ms")));
    }
    if row.get("breaker") > 0 {
        detail += lang.pick(", breaker", "，有断路器");
    }
    // In a sentence, this tells the row from the same one with a budget.
    let lacks =
        if row.get("attempts") > 1 && row.get("budget") == 0 { lang.pick(", no budget", "，无预算") } else { "" };
    RowName {
        title: say!(lang, "Timeout {timeout}", "超时 {timeout}"),
        phrase: say!(lang, "a timeout of {timeout}, with {detail}{lacks}", "超时 {timeout}，{detail}{lacks}"),
        detail,
    }
}

fn objection(numbers: &Values, row: &Values) -> Option<Text> {
    let hedge_ms = row.get("hedge_ms");
    if hedge_ms > 0 && (row.get("attempts") == 1 || hedge_ms >= row.get("timeout_ms")) {
        return Some(Text::new(
            "A hedge needs a second attempt, and must come before the timeout.",
            "对冲请求需要第二次尝试，而且必须早于超时。",
        ));
    }
    if numbers.get("slow_ms") < numbers.get("call_ms") {
        return Some(Text::new("A slow call cannot be faster than a usual one.", "慢调用不能比平常的调用还快。"));
    }
    None
}

/// The least time after which a client stops waiting for a call.
fn shortest_wait_ms(Case { numbers, row, .. }: &Case) -> u64 {
    let waits = [numbers.number("wait_ms"), row.number("timeout_ms"), row.number("hedge_ms")];
    waits.into_iter().filter(|ms| *ms > 0).min().expect("users wait")
}

fn remark(numbers: &Values, lang: Lang) -> Option<String> {
    let own = Service::of(numbers);
    let rate = two_digits(own.rate());
    let is_smaller = Service::simulated(numbers, Trouble::Freeze, numbers.number("wait_ms")) != own;
    let smaller = if is_smaller {
        lang.pick(
            " Some runs simulate a smaller service with the same ratios.",
            "有些运行模拟的是比例相同、规模较小的服务。",
        )
    } else {
        ""
    };
    Some(say!(lang, "That is {rate} requests per second.{smaller}", "也就是每秒 {rate} 个请求。{smaller}"))
}

/// Says how a run's service differs from the user's, if it does.
fn difference(numbers: &Values, simulated: Service, lang: Lang) -> String {
    if simulated == Service::of(numbers) {
        return String::new();
    }
    let (workers, queue, call) = (simulated.workers, simulated.queue, set_time(simulated.call_ms as i64));
    say!(
        lang,
        " The service is smaller than yours, but as busy: it has {workers} workers, calls of {call} and a queue of {queue}.",
        "这里的服务比你的小，但同样繁忙：有 {workers} 个工作线程，一次调用耗时 {call}，队列长 {queue}。"
    )
}

/// The longest that a request stays open: until its attempts are used up, or its user stops waiting.
fn lifetime(Case { numbers, row, .. }: &Case) -> Micros {
    let attempts = row.number("attempts");
    let backoffs = (0..attempts - 1).map(|retry| (row.number("backoff_ms") << retry).min(BACKOFF_MAX_MS));
    Micros::from_ms(attempts * row.number("timeout_ms") + backoffs.sum::<u64>()).min(numbers.ms("wait_ms"))
}

fn settings(case: &Case, service: Service) -> String {
    let Case { numbers, row, .. } = case;
    let budget = match row.get("budget") {
        0 => "budget=none".to_owned(),
        percent => format!("budget=tokens budget_percent={percent}"),
    };
    let (Service { workers, queue, call_ms, slow_ms, .. }, wait_ms) = (service, numbers.number("wait_ms"));
    let [timeout_ms, attempts, backoff_ms] = ["timeout_ms", "attempts", "backoff_ms"].map(|key| row.number(key));
    let (hedge_ms, refusal) = (row.get("hedge_ms"), numbers.get("refusal"));
    let breaker = if row.get("breaker") > 0 { "count" } else { "none" };
    let (clients, tail_ms) = (service.clients(lifetime(case)), slow_ms - call_ms);
    format!(
        "{clients} workers={workers} queue={queue} service_ms={call_ms} tail_percent={TAIL_PERCENT} tail_ms={tail_ms} \
         latency_ms=1 deadline_ms={wait_ms} timeout_ms={timeout_ms} attempts={attempts} base_ms={backoff_ms} \
         cap_ms={BACKOFF_MAX_MS} {budget} hedge_ms={hedge_ms} breaker={breaker} refuse_percent={refusal} backup=off cache=off"
    )
}

fn plan(case: &Case) -> Plan {
    let (service, lifetime) =
        (Service::simulated(&case.numbers, case.incident, shortest_wait_ms(case)), lifetime(case));
    // Requests are counted once the queue is as full as usual, and retries have joined the traffic.
    let settled = Micros(10 * service.call().0);
    let from = settled + lifetime;
    let window = service.window(&case.numbers, case.incident);
    let mut script = Script::default();
    let incident = match case.incident {
        Trouble::Loss => {
            let loss = case.numbers.word("loss");
            script.add(settled, format!("loss all {loss}%"));
            text!("The network loses {loss} % of all messages.", "网络丢失 {loss}% 的消息。")
        }
        Trouble::Freeze => {
            let freeze = case.numbers.ms("freeze_ms");
            let length = case.spread(Micros(freeze.0 / 2), Micros(freeze.0 * 3 / 2));
            script.add(from, "pause S");
            script.add(from + length, "resume S");
            let length = time(length);
            text!(
                "In this run, the service freezes for {length}. It refuses nothing meanwhile, so more calls can wait than its queue holds.",
                "在这次运行中，服务卡顿了 {length}。卡顿期间它不会拒绝调用，所以等待的调用可能比队列能容纳的还多。"
            )
        }
        _ => Text::new("Nothing goes wrong, but some calls are slow.", "没有故障，只是有些调用比较慢。"),
    };
    let span = time(window);
    let can_overload = case.row.number("attempts") * case.numbers.number("busy") >= 100;
    Plan {
        lesson: "retry",
        settings: settings(case, service),
        script,
        clients: Clients::Automatic { service: SERVICE, open_max: OPS_MAX, can_overload },
        from,
        until: from + window,
        patience: lifetime,
        watch_from: from - service.call(),
        caption: both(|lang| {
            let (incident, difference) = (incident.get(lang), difference(&case.numbers, service, lang));
            say!(
                lang,
                "{incident} Requests are counted for {span}.{difference}",
                "{incident}统计的是 {span} 内的请求。{difference}"
            )
        }),
        sites: Vec::new(),
    }
}

/// Under loss, 1 − pⁿ. There is none where something other than loss decides: a budget, a hedge, a breaker, a timeout
/// shorter than a call, or retries that overload the service.
fn theory(case: &Case) -> Option<Theory> {
    let Case { numbers, row, incident, .. } = case;
    let [call_ms, wait_ms, busy, loss] = ["call_ms", "wait_ms", "busy", "loss"].map(|key| numbers.number(key));
    let timeout_ms = row.number("timeout_ms");
    let is_plain = ["budget", "hedge_ms", "breaker"].iter().all(|key| row.get(key) == 0);
    if *incident != Trouble::Loss || !is_plain || call_ms >= timeout_ms.min(wait_ms) {
        return None;
    }
    let attempts = row.number("attempts").min((wait_ms - call_ms).div_ceil(timeout_ms));
    let arrives = 1.0 - loss as f64 / 1000.0;
    let attempt_fails = 1.0 - arrives * arrives;
    let value = 1.0 - attempt_fails.powi(attempts as i32);
    // A request makes `value / arrives²` attempts, and a share `arrives` of them reaches the service.
    if busy as f64 * value / arrives >= 100.0 {
        return None;
    }
    let reason = text!(
        "An attempt fails if its call or its answer is lost. The number of attempts that fit into the user’s wait is \
         {attempts}. This is the best case: slow calls, the queue and the backoff can only lower it, and by far if \
         retries overload the service.",
        "调用或答复丢失，这次尝试就失败。用户等待期间最多来得及尝试 {attempts} 次。这是最好的情况：慢调用、排队和退避只会使它降低；\
         如果重试使服务过载，还会低得多。"
    );
    Some(Theory { value, reason })
}
