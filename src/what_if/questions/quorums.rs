//! Which N, R and W? A user saves through one replica, and at once reloads through another.

use super::servers::{self, DELAY, NORMAL_DAY, NOTHING_FAILS, WAIT, joined, listed, times};
use crate::i18n::{Lang, Text, say, text};
use crate::protocols::quorum_replication::QUEUE_MAX;
use crate::sim::Micros;
use crate::what_if::listing::QUORUMS;
use crate::what_if::{Case, Clients, Count, Due, Incident, Kind, Plan, Question, RowName, Script, Shows, Theory};
use crate::what_if::{Demand, Sweep, Trouble};
use crate::what_if::{Values, set_time};
use kit::param;

const SAVES: u64 = 40;

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &QUORUMS,
    numbers: &[
        DELAY,
        param!("lag_ms", 1..=2_000 "ms", default: 200,
            label: ("Time of a message from S1 to S2", "S1 到 S2 一条消息的耗时"),
            help: ("Only while that link lags. So do the links to S4 and S6, if any.", "仅在这条链路变慢时。如果有 S4 和 S6，到它们的链路也一样慢。")),
        WAIT,
    ],
    sentence: Text::new(
        "A user saves through replica S1, and at once reloads through S2. A message takes {delay_ms}.",
        "用户通过副本 S1 保存，随即通过 S2 重新读取。一条消息耗时 {delay_ms}。",
    ),
    remark: |_, _| None,
    corner: Text::new("Median time to save / to reload", "保存 / 读取耗时的中位数"),
    options: &[
        param!("n", 1..=7, default: 3,
            label: ("Replicas (N)", "副本数（N）"),
            help: ("So many servers keep a copy.", "保存副本的服务器数量。")),
        param!("r", 1..=7, default: 2,
            label: ("Copies for a read (R)", "读取所需的副本数（R）"),
            help: ("A reload is answered once so many copies are read.", "读到这么多个副本后才答复。")),
        param!("w", 1..=7, default: 2,
            label: ("Copies for a write (W)", "写入所需的副本数（W）"),
            help: ("A save is confirmed once so many replicas have it.", "这么多个副本写入后才确认保存。")),
    ],
    rows: &["3,1,1", "3,2,2", "3,1,3", "5,3,3"],
    name,
    objection,
    may_read_old,
    incidents: &[
        Incident { trouble: Trouble::Normal, title: NORMAL_DAY, shows: Shows::SaveAndReload },
        Incident {
            trouble: Trouble::Lag,
            title: Text::new("S1 to S2 (S4, S6) takes {lag_ms}", "S1 到 S2（S4、S6）耗时 {lag_ms}"),
            shows: Shows::SaveAndReload,
        },
        Incident { trouble: Trouble::OneDown, title: Text::new("One replica is down", "一个副本宕机"), shows: Shows::SaveAndReload },
        Incident { trouble: Trouble::TwoDown, title: Text::new("Two are down", "两个副本宕机"), shows: Shows::SaveAndReload },
        Incident {
            trouble: Trouble::CrashAfterSave,
            title: Text::new("S1 crashes just after a save", "S1 在保存后立即崩溃"),
            shows: Shows::SaveAndReload,
        },
    ],
    sweep: Some(Sweep {
        trouble: Trouble::Lag,
        key: "lag_ms",
        demand: Demand::Serves,
        sizes: Text::new("lags", "链路延迟"),
    }),
    trials: 5,
    plan,
    count: Count::Requests,
    theory,
    is_ranked: true,
    assumptions: &[
        Text::new(
            "A run has 40 saves, each with its reload. A reload is old if it lacks the last confirmed save, and then \
             does not count as served.",
            "每次运行有 40 次保存，每次保存后读取一次。读取结果不含最近一次已确认的保存，就是旧数据，不算得到处理。",
        ),
        Text::new(
            "A message takes half its average time plus an exponential delay. The client is as far from the replicas \
             as they are from each other. If it were farther, fewer reloads would be old.",
            "消息的耗时是平均值的一半，再加一段指数分布的延迟。客户端到副本的距离与副本之间相同；客户端越远，读到旧数据的情况越少。",
        ),
        Text::new(
            "Only R + W > N makes every reload meet the last confirmed save. Another row can return old data even if \
             these runs show none.",
            "只有 R + W > N 才能保证每次读取都遇到最近一次已确认的保存。其他的行即使在这些运行中没有读到旧数据，也仍有这种可能。",
        ),
        Text::new(
            "The last replicas are down, for the whole run. If S2 is among them, the user reloads through S1.",
            "宕机的是编号最大的副本，并且整次运行都不恢复。如果其中有 S2，用户就通过 S1 读取。",
        ),
        Text::new(
            "Where S1 crashes, a run has one save and one reload. The save reaches no more replicas than it needs, the \
             user reloads through the last replica, and S1 never returns.",
            "S1 崩溃的那一列，每次运行只有一次保存和一次读取。保存只到达它所需数量的副本，用户通过最后一个副本读取，S1 不再恢复。",
        ),
        Text::new(
            "Every request goes to all replicas, and no other server stands in for one. A save that fails is not \
             undone, so a reload may still show it.",
            "每个请求都发给所有副本，没有别的服务器来替补。失败的保存不会撤销，所以之后仍可能读到它。",
        ),
    ],
};

fn quorums(row: &Values) -> [u64; 3] {
    ["n", "r", "w"].map(|key| row.number(key))
}

/// A few hundred reloads need not meet the race that such a row can lose.
fn may_read_old(row: &Values) -> bool {
    let [n, r, w] = quorums(row);
    r + w <= n
}

fn name(row: &Values, lang: Lang) -> RowName {
    let [n, r, w] = quorums(row);
    let title = say!(lang, "N {n}, R {r}, W {w}", "N {n}，R {r}，W {w}");
    let risk = if may_read_old(row) { lang.pick("; reads can be old", "，可能读到旧数据") } else { "" };
    let detail = say!(lang, "read {r} of {n}, write {w} of {n}{risk}", "{n} 个副本，读 {r} 个，写 {w} 个{risk}");
    RowName { phrase: title.clone(), title, detail }
}

fn objection(_: &Values, row: &Values) -> Option<Text> {
    let [n, r, w] = quorums(row);
    (r.max(w) > n).then(|| {
        text!(
            "R and W count replicas, so neither can be more than N, which is {n}.",
            "R 和 W 都是副本的个数，不能大于 N（这里是 {n}）。"
        )
    })
}

/// How many replicas are up. They are the first ones.
fn up(case: &Case) -> u64 {
    let down = match case.incident {
        Trouble::OneDown => 1,
        Trouble::TwoDown => 2,
        _ => 0,
    };
    case.row.number("n").saturating_sub(down)
}

fn plan(case: &Case) -> Plan {
    let plan = saving_and_reloading(case);
    if case.incident == Trouble::CrashAfterSave { with_crash(plan, case) } else { plan }
}

/// Leaves one save, which reaches only W replicas. S1 is one of them, and crashes before the reload.
fn with_crash(mut plan: Plan, case: &Case) -> Plan {
    let ([n, _, w], delay) = (quorums(case.row), case.numbers.ms("delay_ms"));
    for replica in w + 1..=n {
        plan.script.add(delay, format!("cut S1-S{replica}"));
    }
    let crash_at = plan.from + times(15, delay);
    servers::crash(&mut plan.script, crash_at, &[1]);
    let dues = vec![
        Due { at: plan.from, kind: Kind::Save(1), words: "put 1 S1".to_owned() },
        Due { at: crash_at + delay, kind: Kind::Reload, words: format!("get S{n}") },
    ];
    let Text { en, zh } = listed(&Vec::from_iter(1..=w));
    Plan {
        clients: Clients::Scripted { dues, open_max: QUEUE_MAX + 1, is_missing_lost: w == 1 },
        until: crash_at + times(2, delay),
        caption: Text::made(
            format!("The save reaches only {en}. S1 confirms it, and crashes for good. The user reloads through S{n}."),
            format!("这次保存只到达 {zh}。S1 确认保存之后崩溃，不再恢复。用户通过 S{n} 读取。"),
        ),
        ..plan
    }
}

fn saving_and_reloading(case: &Case) -> Plan {
    let Case { numbers, row, .. } = case;
    let ([n, r, w], up) = (quorums(row), up(case));
    let delay = numbers.ms("delay_ms");
    let lag = if case.incident == Trouble::Lag { numbers.ms("lag_ms") } else { Micros::ZERO };
    // Long enough for every replica that is up, so that this timeout decides nothing.
    let slowest = lag + times(15, delay);
    let timeout_ms = slowest.as_ms().max(500);
    // A save and its reload end before the next are due. The client waits two timeouts for a request that fails.
    let period = if up < r.max(w) { Micros::from_ms(5 * timeout_ms) } else { times(2, slowest) };
    let from = times(2, delay);

    let mut script = Script::default();
    script.add(Micros::ZERO, format!("latency all exponential {0}us {0}us", delay.0 / 2));
    let down: Vec<u64> = (up + 1..=n).collect();
    servers::crash(&mut script, delay, &down);
    let incident = if !down.is_empty() {
        let (Text { en, zh }, verb) = (listed(&down), if down.len() == 1 { "is" } else { "are" });
        Text::made(format!("{en} {verb} down."), format!("{zh} 宕机。"))
    } else if case.incident == Trouble::Lag && n > 1 {
        // With S2 alone behind, any R of 2 would find the save, whether or not the quorums overlap.
        let behind: Vec<u64> = (2..=n).step_by(2).collect();
        for replica in &behind {
            script.add(delay, format!("latency S1>S{replica} fixed {}us", lag.0));
        }
        let (Text { en, zh }, lag) = (listed(&behind), set_time(numbers.get("lag_ms")));
        Text::made(format!("Messages from S1 to {en} take {lag}."), format!("从 S1 到 {zh} 的消息耗时 {lag}。"))
    } else {
        NOTHING_FAILS
    };
    let reader = if up > 1 { "S2" } else { "S1" };
    let user =
        text!("The user saves through S1, and reloads through {reader}.", "用户通过 S1 保存，通过 {reader} 读取。");
    let save_and_reload = |value| {
        let at = from + times(value - 1, period);
        let save = Due { at, kind: Kind::Save(value), words: format!("put {value} S1") };
        [save, Due { at, kind: Kind::Reload, words: format!("get {reader}") }]
    };
    Plan {
        lesson: "quorum-replication",
        settings: format!(
            "nodes={n} r={r} w={w} clients=1 compare_ms=0 op_timeout_ms={timeout_ms} latency_ms={} story=overlap",
            delay.as_ms()
        ),
        script,
        clients: Clients::Scripted {
            dues: (1..=SAVES).flat_map(save_and_reload).collect(),
            open_max: QUEUE_MAX + 1,
            is_missing_lost: false,
        },
        from,
        until: from + times(SAVES, period),
        patience: numbers.ms("wait_ms"),
        watch_from: Micros::ZERO,
        caption: joined(&incident, &user),
        sites: Vec::new(),
    }
}

fn theory(case: &Case) -> Option<Theory> {
    let ([n, r, w], up) = (quorums(case.row), up(case));
    if case.incident == Trouble::CrashAfterSave {
        let reason = Text::new(
            "The save is confirmed. The reload needs all replicas, and S1 is down.",
            "保存得到了确认。读取需要全部副本，而 S1 已经宕机。",
        );
        return (r == n).then_some(Theory { value: 0.5, reason });
    }
    let counts = text!(
        "Half of the requests are saves, which need {w} of the {n} replicas. The others are reloads, which need {r}. \
         Replicas that are up: {up}.",
        "一半请求是保存，需要 {n} 个副本中的 {w} 个；另一半是读取，需要 {r} 个。现有 {up} 个副本在运行。"
    );
    let (can_save, can_reload) = (up >= w, up >= r);
    let rest = match (can_save, can_reload) {
        (false, false) => return Some(Theory { value: 0.0, reason: counts }),
        // Whether a reload is old then depends on a race.
        (true, true) if r + w <= up => return None,
        (true, true) => Text::new(
            "R + W is more than that, so every reload meets the last save. The formula allows any answer, however late.",
            "R + W 大于这个数，所以每次读取都能遇到最近的保存。公式假定答复无论多晚都有效。",
        ),
        _ => Text::new("The formula allows any answer, however late.", "公式假定答复无论多晚都有效。"),
    };
    Some(Theory { value: if can_save && can_reload { 1.0 } else { 0.5 }, reason: joined(&counts, &rest) })
}
