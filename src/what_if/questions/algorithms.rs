//! Which replication algorithm? Four lessons keep one value for a user who saves and reloads in turn.

use super::servers::{self, DELAY, NORMAL_DAY, NOTHING_FAILS, ONE_CLIENT, WAIT, majority, times};
use crate::i18n::{Lang, Text, say, text};
use crate::protocols::{client, quorum_replication};
use crate::sim::Micros;
use crate::what_if::listing::ALGORITHMS;
use crate::what_if::{Case, Clients, Count, Due, Incident, Kind, Plan, Question, RowName, Script, Shows, Theory};
use crate::what_if::{Demand, Sweep, Trouble};
use crate::what_if::{Values, set_time};
use kit::param;

/// The saves before the counted requests. The servers recover from a first crash in that time.
const SAVES_BEFORE: u64 = 10;
const REQUESTS: u64 = 16;

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &ALGORITHMS,
    numbers: &[
        DELAY,
        param!("notice_ms", 100..=5_000 "ms", default: 500,
            label: ("Time to notice a crash", "发现崩溃所需的时间"),
            help: ("The mean election timeout, or five missing heartbeats.", "即平均的选举超时，或连续缺少五次心跳的时间。")),
        servers::client_timeout(250),
        param!("slow_ms", 1..=1_000 "ms", default: 100,
            label: ("Delay of the slow follower", "慢跟随者的延迟"),
            help: ("It handles everything this much later.", "它处理每件事都要晚这么久。")),
        WAIT,
        param!("ship_ms", 10..=5_000 "ms", default: 100,
            label: ("A primary that does not wait sends saves every", "不等备份的主节点发送保存的间隔"),
            help: ("What it has not yet sent is lost with it.", "尚未发出的保存会随它一起丢失。")),
    ],
    sentence: Text::new(
        "A message takes {delay_ms}. Servers notice a crash after about {notice_ms}. \
         The client tries another server after {client_timeout_ms}.",
        "一条消息耗时 {delay_ms}。服务器约 {notice_ms} 后发现崩溃。客户端等待 {client_timeout_ms} 后改问另一台服务器。",
    ),
    remark: |_, _| None,
    corner: Text::new("Requests served within {wait_ms}", "在 {wait_ms} 内得到处理的请求"),
    options: &[
        param!("algorithm",
            among [
                "sync" => ("Primary, waits for backups", "主节点，等待备份"),
                "async" => ("Primary, does not wait", "主节点，不等备份"),
                "quorums" => ("Majority quorums", "多数派法定人数"),
                "raft" => ("Raft", "Raft"),
                "paxos" => ("Multi-Paxos", "Multi-Paxos"),
            ],
            default: "raft",
            label: ("Algorithm", "算法"),
            help: ("Each is the code of its lesson.", "运行的都是各课中的代码。")),
        param!("servers", 2..=5, default: 3,
            label: ("Servers", "服务器数"),
            help: ("Raft and Multi-Paxos take 3 or 5.", "Raft 和 Multi-Paxos 只能是 3 或 5。")),
    ],
    rows: &["sync", "async", "quorums", "raft", "paxos"],
    name,
    objection,
    may_read_old: |_| false,
    incidents: &[
        Incident { trouble: Trouble::Normal, title: NORMAL_DAY, shows: Shows::Median },
        Incident {
            trouble: Trouble::Slow,
            title: Text::new("A follower is {slow_ms} slower", "一个跟随者慢了 {slow_ms}"),
            shows: Shows::Median,
        },
        Incident {
            trouble: Trouble::CrashAfterSave,
            title: Text::new("Leader crashes just after a save", "领导者在保存后立即崩溃"),
            shows: Shows::LongestWait,
        },
        Incident {
            trouble: Trouble::SecondCrash,
            title: Text::new("Later, a second server crashes", "之后又有一台服务器崩溃"),
            shows: Shows::LongestWait,
        },
    ],
    sweep: Some(Sweep {
        trouble: Trouble::CrashAfterSave,
        key: "notice_ms",
        demand: Demand::Serves,
        sizes: Text::new("detection times", "发现崩溃的时间"),
    }),
    trials: 15,
    plan,
    count: Count::Requests,
    theory,
    // The primaries would win only because their view service is not counted, and never fails.
    is_ranked: false,
    assumptions: &[
        Text::new(
            "A view service, on one more machine, chooses the primary, and drops a backup that is dead or far too \
             slow. It never fails here. A real one is itself replicated with Raft or Paxos, so no row is named safest.",
            "另一台机器上的视图服务负责选定主节点，并移出宕机或过慢的备份。这里它从不故障。\
             真实的视图服务本身要靠 Raft 或 Paxos 复制，所以这里不评出最稳妥的一行。",
        ),
        Text::new(
            "S1 is the leader or primary at first. Quorums have neither, so there it is the server that the client \
             asks. That client never repeats a request: if its server is down, it gives up after 1 s or eight message \
             times, whichever is longer.",
            "起初 S1 是领导者或主节点。法定人数复制没有领导者，S1 只是客户端询问的那台服务器。\
             它的客户端从不重发请求：如果所问的服务器宕机，等待 1 s 或消息耗时的八倍（取较长者）后就放弃。",
        ),
        Text::new(
            "The crash is aimed just after a save is confirmed. At a random moment, it would lose a save less often.",
            "崩溃被特意安排在一次保存刚被确认之后。如果时机随机，丢失保存的情况会少一些。",
        ),
        Text::new(
            "Raft and Multi-Paxos usually replace a leader equally fast. Raft’s longest waits are those of the few \
             runs in which a vote splits, and everybody waits for another timeout. In Paxos, ballots cannot tie.",
            "Raft 和 Multi-Paxos 更换领导者的速度通常一样。Raft 最长的等待来自少数几次选票被瓜分的运行，那时大家都要再等一次超时。\
             Paxos 的提案编号不会相同，所以没有平局。",
        ),
        ONE_CLIENT,
        Text::new(
            "A run counts 16 requests, reloads and saves in turn. No reload is answered from a cache or under a lease.",
            "每次运行统计 16 个请求，读取与保存交替进行。读取不使用缓存，也不使用租约。",
        ),
    ],
};

/// The choices of the option `algorithm`.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Algorithm {
    SyncPrimary,
    AsyncPrimary,
    Quorums,
    Raft,
    Paxos,
}
use Algorithm::{AsyncPrimary, Paxos, Quorums, Raft, SyncPrimary};

fn algorithm(row: &Values) -> Algorithm {
    [SyncPrimary, AsyncPrimary, Quorums, Raft, Paxos][row.number("algorithm") as usize]
}

fn name(row: &Values, lang: Lang) -> RowName {
    let title = QUESTION.options[0].kind.choices()[algorithm(row) as usize].label.get(lang).to_owned();
    let servers = row.get("servers");
    let detail = match algorithm(row) {
        SyncPrimary | AsyncPrimary => say!(
            lang,
            "{servers} servers, and a view service that never fails here",
            "{servers} 台服务器，另有这里从不故障的视图服务"
        ),
        Quorums => say!(lang, "{servers} servers; the client does not retry", "{servers} 台服务器，客户端不重试"),
        Raft | Paxos => say!(lang, "{servers} servers", "{servers} 台服务器"),
    };
    RowName { phrase: say!(lang, "{title} ({detail})", "{title}（{detail}）"), title, detail }
}

fn objection(numbers: &Values, row: &Values) -> Option<Text> {
    if matches!(algorithm(row), Raft | Paxos) && row.number("servers").is_multiple_of(2) {
        return Some(Text::new(
            "Raft and Multi-Paxos run on 3 or 5 servers here. An even number survives no more crashes than one fewer.",
            "这里的 Raft 和 Multi-Paxos 只能有 3 或 5 台服务器。偶数台能容忍的崩溃并不比少一台时多。",
        ));
    }
    let least_ms = 5 * numbers.get("delay_ms");
    let least = set_time(least_ms);
    (algorithm(row) != Quorums && numbers.get("notice_ms") < least_ms).then(|| {
        text!(
            "With such slow messages, servers would take each other for dead. Give them at least {least} to notice a crash.",
            "消息这么慢，服务器会误以为对方已经崩溃。请把发现崩溃所需的时间设为至少 {least}。"
        )
    })
}

/// How much later than usual S2 handles everything.
fn slowness(case: &Case) -> Micros {
    if case.incident == Trouble::Slow { case.numbers.ms("slow_ms") } else { Micros::ZERO }
}

fn lesson_and_settings(case: &Case) -> (&'static str, String) {
    let Case { numbers, row, .. } = case;
    let (delay_ms, notice_ms) = (numbers.number("delay_ms"), numbers.number("notice_ms"));
    let servers = row.number("servers");
    let client = format!("client_timeout_ms={}", numbers.get("client_timeout_ms"));
    let primary = format!("servers={servers} ping_ms={} dead_pings=5 {client}", notice_ms / 5);
    // An election timeout is drawn from one to two times this.
    let election_ms = notice_ms * 2 / 3;
    let (lesson, settings) = match algorithm(row) {
        SyncPrimary => ("primary-backup", format!("{primary} wait=all")),
        AsyncPrimary => ("primary-backup", format!("{primary} wait=none ship_ms={}", numbers.get("ship_ms"))),
        Quorums => {
            // Long enough for every server that is up.
            let timeout_ms = (4 * delay_ms + slowness(case).as_ms()).max(500);
            let quorum = majority(servers);
            let settings = format!("nodes={servers} r={quorum} w={quorum} op_timeout_ms={timeout_ms} story=overlap");
            ("quorum-replication", settings)
        }
        Raft => {
            ("raft", format!("nodes={servers} election_min_ms={election_ms} election_spread_ms={election_ms} {client}"))
        }
        Paxos => {
            let ballots = format!("ballot_timeout_ms={} backoff_ms={}", 10 * delay_ms, 5 * delay_ms);
            ("paxos", format!("mode=multi nodes={servers} election_ms={election_ms} {ballots} {client}"))
        }
    };
    (lesson, format!("{settings} clients=1 latency_ms={delay_ms}"))
}

/// Saves until `last_save`, and then a reload and a save in turn from `from` on.
fn clients(algorithm: Algorithm, last_save: Micros, from: Micros, period: Micros) -> Clients {
    let (key, queue_max) = match algorithm {
        Quorums => ("", quorum_replication::QUEUE_MAX),
        _ => (" x", client::QUEUE_MAX),
    };
    let save = |at, value| Due { at, kind: Kind::Save(value), words: format!("put{key} {value}") };
    let before = (1..=SAVES_BEFORE).map(|value| save(last_save - times(SAVES_BEFORE - value, period), value));
    let counted = (0..REQUESTS).map(|index| {
        let at = from + times(index, period);
        if index.is_multiple_of(2) {
            Due { at, kind: Kind::Reload, words: format!("get{key}") }
        } else {
            save(at, SAVES_BEFORE + index.div_ceil(2))
        }
    });
    Clients::Scripted { dues: before.chain(counted).collect(), open_max: queue_max + 1, is_missing_lost: true }
}

fn plan(case: &Case) -> Plan {
    let Case { numbers, row, .. } = case;
    let algorithm = algorithm(row);
    let (delay, notice) = (numbers.ms("delay_ms"), numbers.ms("notice_ms"));
    let slow = slowness(case);
    // Requests do not queue behind a slow follower, and a few periods are enough to recover from a crash.
    let recovery = notice + numbers.ms("client_timeout_ms").max(Micros::from_ms(500));
    let period = (servers::period_min(delay) + slow).max(Micros(recovery.0 / 3));
    // The shift keeps saves out of step with heartbeats, and with the primary's timer for sending them on.
    let last_save = times(SAVES_BEFORE, period) + case.spread(Micros::ZERO, numbers.ms("ship_ms"));
    // A message takes at most 1½ delays. The answer leaves after one message, or after three if it waits for others.
    let messages = if algorithm == AsyncPrimary { 1 } else { 3 };
    let confirmed = last_save + Micros(messages * delay.0 * 3 / 2 + 1);
    let from = last_save + times(6, delay);

    let mut script = Script::default();
    match algorithm {
        // The first server that the view service hears becomes the primary. Message 0 is S1's first heartbeat.
        SyncPrimary | AsyncPrimary => script.add(Micros::ZERO, "deliver 0"),
        Quorums => {}
        Raft | Paxos => servers::elect(&mut script, 1),
    }
    let caption = match case.incident {
        Trouble::Slow => {
            script.add(from, format!("slow S2 {}us", slow.0));
            let slow = set_time(numbers.get("slow_ms"));
            text!("S2 handles everything {slow} late.", "S2 处理每件事都晚 {slow}。")
        }
        Trouble::CrashAfterSave => {
            servers::crash(&mut script, confirmed, &[1]);
            text!(
                "S1 confirms that the value {SAVES_BEFORE} is saved, and crashes. The user then reloads.",
                "S1 确认数值 {SAVES_BEFORE} 已保存，随即崩溃。接着用户重新读取。"
            )
        }
        Trouble::SecondCrash => {
            // In turn, since one of them has taken over from S1.
            let second = 1 + case.turn(row.number("servers") - 1);
            servers::crash(&mut script, times(3, period), &[1]);
            servers::crash(&mut script, confirmed, &[second]);
            text!(
                "S1 crashed earlier. The user saves the value {SAVES_BEFORE}, S{second} crashes too, and the user reloads.",
                "S1 早先已经崩溃。用户保存数值 {SAVES_BEFORE} 之后，S{second} 也崩溃了，接着用户重新读取。"
            )
        }
        _ => NOTHING_FAILS,
    };
    let (lesson, settings) = lesson_and_settings(case);
    Plan {
        lesson,
        settings,
        script,
        clients: clients(algorithm, last_save, from, period),
        from,
        until: from + times(REQUESTS, period),
        patience: numbers.ms("wait_ms"),
        watch_from: last_save - delay,
        caption,
        sites: Vec::new(),
    }
}

fn theory(case: &Case) -> Option<Theory> {
    let crashed = match case.incident {
        Trouble::CrashAfterSave => 1,
        Trouble::SecondCrash => 2,
        _ => 0,
    };
    match algorithm(case.row) {
        SyncPrimary | AsyncPrimary => None,
        Quorums | Raft | Paxos => servers::without_majority(case.row.number("servers"), crashed),
    }
}
