//! Which election timeout? A short one replaces a dead leader sooner, and also deposes a live one.

use super::servers::{self, DELAY, NORMAL_DAY, NOTHING_FAILS, ONE_CLIENT};
use super::servers::{SAVES_SERVED, WAIT, WARM_UP, times};
use crate::i18n::{Lang, Text, say, text};
use crate::sim::Micros;
use crate::what_if::listing::RAFT_TIMEOUT;
use crate::what_if::{Case, Count, Incident, Plan, Question, RowName, Script, Shows, Values, set_time, time};
use crate::what_if::{Demand, Sweep, Trouble};
use kit::param;

const SERVERS: u64 = 3;
const SAVES_MIN: u64 = 12;
const SAVES_MAX: u64 = 24;

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &RAFT_TIMEOUT,
    numbers: &[
        DELAY,
        // Near 100 ms, the seeds decide whether pre-vote saves a timeout of 150 ms.
        param!("slow_ms", 1..=3_000 "ms", default: 150,
            label: ("Time of a message on a slow network", "网络变慢时一条消息的耗时"),
            help: ("One way, on average. A few take several times as long.", "单程的平均耗时，少数消息要慢上好几倍。")),
        param!("away_ms", 500..=20_000 "ms", default: 2_000,
            label: ("How long the follower is cut off", "跟随者每次断开的时长"),
            help: ("The runs spread it from 0.6 to 1.4 times this.", "各次运行取它的 0.6 到 1.4 倍。")),
        servers::client_timeout(100),
        WAIT,
        param!("run_ms", 2_000..=60_000 "ms", default: 8_000,
            label: ("Length of a run, at least", "每次运行的最短时长"),
            help: ("The same pause is a smaller share of a longer run.", "运行越长，同样的停顿所占的比例越小。")),
        param!("stall_ms", 10..=20_000 "ms", default: 300,
            label: ("How long the leader stalls", "领导者每次停顿的时长"),
            help: (
                "As with a slow disk or a garbage collection. The runs spread it from 0.6 to 1.4 times this.",
                "例如磁盘变慢或垃圾回收。各次运行取它的 0.6 到 1.4 倍。",
            )),
    ],
    sentence: Text::new(
        "Three Raft servers. A message takes {delay_ms}. The client tries another server after {client_timeout_ms}.",
        "三台 Raft 服务器。一条消息耗时 {delay_ms}。客户端等待 {client_timeout_ms} 后改问另一台服务器。",
    ),
    remark: |_, _| None,
    corner: SAVES_SERVED,
    options: &[
        param!("timeout_ms", 20..=5_000 "ms", default: 500,
            label: ("Election timeout", "选举超时"),
            help: ("A follower waits one to two times this long for its leader.", "跟随者等待领导者的时间是它的一到两倍。")),
        param!("pre_vote", flag, default: 0,
            label: ("Pre-vote", "预投票"),
            help: ("A server asks whether it would win before it starts an election.", "服务器先询问自己能否胜选，再发起选举。")),
    ],
    rows: &["150,off", "150,on", "500,on", "1000,on"],
    name,
    objection,
    may_read_old: |_| false,
    incidents: &[
        Incident { trouble: Trouble::Normal, title: NORMAL_DAY, shows: Shows::Median },
        Incident { trouble: Trouble::LeaderCrash, title: Text::new("Leader crashes", "领导者崩溃"), shows: Shows::LongestWait },
        Incident {
            trouble: Trouble::Slow,
            title: Text::new("Slow network: {slow_ms} a message", "网络变慢：每条消息 {slow_ms}"),
            shows: Shows::LongestWait,
        },
        Incident {
            trouble: Trouble::FollowerAway,
            title: Text::new("A follower keeps dropping out for about {away_ms}", "跟随者反复断开，每次约 {away_ms}"),
            shows: Shows::LongestWait,
        },
        Incident {
            trouble: Trouble::LeaderStall,
            title: Text::new("Leader stalls for about {stall_ms}", "领导者停顿约 {stall_ms}"),
            shows: Shows::LongestWait,
        },
    ],
    sweep: Some(Sweep {
        trouble: Trouble::Slow,
        key: "slow_ms",
        demand: Demand::Serves,
        sizes: Text::new("message delays", "消息延迟"),
    }),
    trials: 15,
    plan,
    count: Count::RequestsAndElections,
    theory: |_| None,
    is_ranked: true,
    assumptions: &[
        Text::new(
            "The servers take turns to stand first for election, one in each run. A leader sends two heartbeats per \
             timeout; etcd’s sends ten.",
            "各次运行由各台服务器轮流率先参选。领导者在一个选举超时内发送两次心跳，而 etcd 发送十次。",
        ),
        Text::new(
            "Usually a message takes ½ to 1½ times its average. On the slow network it takes the usual time plus an \
             exponential delay, and so do the client’s messages.",
            "平常，消息的耗时是平均值的一半到一倍半。网络变慢时，在平常的耗时之上再加一段指数分布的延迟，客户端的消息也是如此。",
        ),
        ONE_CLIENT,
        Text::new(
            "Each time that a server asks for votes counts as a needless election, unless a leader has crashed. A pre-vote \
             does not count.",
            "只要没有领导者崩溃，服务器每请求一轮投票都算一次多余的选举。预投票不算。",
        ),
        Text::new(
            "A run counts 12 to 24 saves, and the first is due just as the incident begins.",
            "每次运行统计 12 到 24 次保存，第一次恰好在事故开始时产生。",
        ),
    ],
};

fn name(row: &Values, lang: Lang) -> RowName {
    let timeout = set_time(row.get("timeout_ms"));
    let detail = match row.get("pre_vote") {
        0 => say!(lang, "without pre-vote", "无预投票"),
        _ => say!(lang, "with pre-vote", "有预投票"),
    };
    RowName {
        title: say!(lang, "Timeout {timeout}", "超时 {timeout}"),
        phrase: say!(lang, "{timeout} {detail}", "超时 {timeout}，{detail}"),
        detail,
    }
}

fn objection(numbers: &Values, _: &Values) -> Option<Text> {
    let (delay, slow) = (set_time(numbers.get("delay_ms")), set_time(numbers.get("slow_ms")));
    (numbers.get("slow_ms") < numbers.get("delay_ms")).then(|| {
        text!(
            "The slow network ({slow} a message) cannot be faster than the usual one ({delay}).",
            "变慢的网络（每条消息 {slow}）不能比平常（{delay}）还快。"
        )
    })
}

/// The time between saves, and their number. It is the same in every row, so that their shares can be compared.
fn pace(case: &Case) -> (Micros, u64) {
    let Case { numbers, incident, .. } = case;
    let mut length = numbers.ms("run_ms");
    if *incident == Trouble::FollowerAway {
        length = length.max(times(3, numbers.ms("away_ms")));
    }
    if *incident == Trouble::LeaderStall {
        length = length.max(times(3, numbers.ms("stall_ms")));
    }
    let mut period = servers::period_min(numbers.ms("delay_ms")).max(Micros(length.0.div_ceil(SAVES_MAX)));
    if *incident == Trouble::Slow {
        // Still longer than a save, with less to spare: a short timeout costs many steps in a long run.
        period = period.max(times(7, numbers.ms("slow_ms")));
    }
    (period, length.0.div_ceil(period.0).max(SAVES_MIN))
}

fn plan(case: &Case) -> Plan {
    let Case { numbers, row, .. } = case;
    let (delay_ms, timeout_ms) = (numbers.number("delay_ms"), row.number("timeout_ms"));
    let (period, count) = pace(case);
    let from = times(WARM_UP + 1, period) + case.spread(Micros::ZERO, Micros::from_ms(timeout_ms / 2));
    let until = from + times(count, period);

    let mut script = Script::default();
    let first = case.turn(SERVERS);
    servers::elect(&mut script, first);
    let caption = match case.incident {
        Trouble::LeaderCrash => {
            // A plain `crash leader` is refused where the timeout is too short for anybody to lead.
            script.add(Micros::ZERO, format!("every {}us x1: crash leader", from.0));
            Text::new("The leader crashes, if there is one.", "领导者（如果有）崩溃。")
        }
        Trouble::Slow => {
            let extra_ms = numbers.number("slow_ms").saturating_sub(delay_ms);
            script.add(from, format!("latency all exponential {delay_ms}ms {extra_ms}ms"));
            let slow = set_time(numbers.get("slow_ms"));
            text!(
                "No server fails, but messages now take {slow} on average.",
                "没有服务器故障，但消息的平均耗时变为 {slow}。"
            )
        }
        Trouble::FollowerAway => {
            let follower = first % SERVERS + 1;
            let usual = numbers.ms("away_ms");
            let away = case.spread(Micros(usual.0 * 6 / 10), Micros(usual.0 * 14 / 10));
            drop_out(&mut script, follower, away, from..until);
            let away = time(away);
            text!(
                "S{follower} is cut off from the other servers for {away} at a time, and is back for half as long.",
                "S{follower} 与其他服务器反复断开，每次 {away}，其间恢复连接的时间是它的一半。"
            )
        }
        Trouble::LeaderStall => {
            let usual = numbers.ms("stall_ms");
            let stall = case.spread(Micros(usual.0 / 2), Micros(usual.0 * 3 / 2));
            script.add(Micros::ZERO, format!("every {}us x1 undo {}us: pause leader", from.0, stall.0));
            let stall = time(stall);
            text!("The leader stalls for {stall}, and then goes on.", "领导者停顿 {stall}，随后继续运行。")
        }
        _ => NOTHING_FAILS,
    };
    Plan {
        lesson: "raft",
        settings: format!(
            "nodes={SERVERS} latency_ms={delay_ms} election_min_ms={timeout_ms} election_spread_ms={timeout_ms} \
             pre_vote={} client_timeout_ms={}",
            row.word("pre_vote"),
            numbers.get("client_timeout_ms")
        ),
        script,
        clients: servers::saves(from, period, count),
        from,
        until,
        patience: numbers.ms("wait_ms"),
        watch_from: from - Micros(period.0 / 10),
        caption,
        sites: Vec::new(),
    }
}

fn drop_out(script: &mut Script, follower: u64, away: Micros, window: core::ops::Range<Micros>) {
    let mut at = window.start;
    while at < window.end {
        for other in (1..=SERVERS).filter(|other| *other != follower) {
            script.add(at, format!("cut S{follower}-S{other}"));
        }
        script.add(at + away, "heal all");
        at += Micros(away.0 * 3 / 2);
    }
}
