//! The wording: messages, timers and notes in words.

use super::MonitoringLesson;
use crate::protocol::{Alert, Ask, Message, Monitoring, Never, Note, STUCK, SWALLOWS, Timer};
use crate::view::{FAILED, percent};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId, World};
use kit::phrases;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Picture, Wanted, Wording};

/// An alert in words.
pub fn alert(world: &World<Monitoring>, alert: Alert, lang: Lang) -> String {
    phrases! { lang, match alert {
        Alert::Silent { node } if node == world.protocol().users() => say("no numbers about users", "没有用户数据"),
        Alert::Silent { node } => say("{} does not answer", "{} 没有答复", MonitoringLesson::name(world, node)),
        Alert::Unhealthy { node } => say("{} cannot write", "{} 无法写入", MonitoringLesson::name(world, node)),
        Alert::Errors => say("too many requests fail", "失败的请求太多"),
        Alert::FastBurn => say("the error budget goes fast", "错误预算消耗很快"),
        Alert::SlowBurn => say("the error budget goes slowly", "错误预算在慢慢流失"),
        Alert::FullSoon { node } => say("the disk of {} will be full", "{} 的磁盘将会写满", MonitoringLesson::name(world, node)),
    } }
}

pub fn brief(alert: Alert, lang: Lang) -> &'static str {
    match alert {
        Alert::Errors => lang.pick("requests fail", "请求失败"),
        Alert::Silent { .. } => lang.pick("no data", "没有数据"),
        Alert::FastBurn => lang.pick("fast burn", "快速消耗"),
        Alert::SlowBurn => lang.pick("slow burn", "缓慢消耗"),
        Alert::FullSoon { .. } => lang.pick("disk fills", "磁盘将满"),
        Alert::Unhealthy { .. } => lang.pick("cannot write", "无法写入"),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Request { .. } => {
            kind: Client, exchange: Asks, letters: "R", handler: "serve",
            label: ("request", "请求"),
            description: ("a user's request", "用户的请求"),
        }
        Answer { ok: true, .. } => {
            kind: Client, exchange: Answers, letters: "ok", handler: "on_answer",
            label: ("done", "完成"),
        }
        Answer { .. } => {
            kind: Client, exchange: Answers, letters: "E", handler: "on_answer",
            label: ("reply", "答复"), chip: (say!(lang, "error", "出错"), FAILED),
            description: ("error", "出错"),
        }
        Scrape { .. } => {
            kind: Periodic, exchange: Asks, letters: "?", handler: "answer_scrape",
            label: ("your numbers?", "询问数据"),
            description: ("what are your numbers?", "你的数据是多少？"),
        }
        Sample { sample, .. } => {
            kind: Periodic, exchange: Acks, letters: "#", handler: "take_sample",
            label: {match (sample.used_ppm, sample.failed, sample.requests) {
                (0, 0, count) => say!(lang, "counter: {count}", "计数器：{count}"),
                (0, failed, count) => say!(lang, "{failed} of {count} failed", "失败 {failed}/{count}"),
                (used, ..) => say!(lang, "disk {}", "磁盘 {}", percent(used)),
            }},
            description: {match sample.is_unhealthy {
                true => say!(lang, "my last write failed", "最近一次写入失败"),
                false => say!(lang, "{} requests since the start, {} failed", "启动以来 {} 个请求，失败 {} 个", sample.requests, sample.failed),
            }},
        }
        Report { firing, .. } if firing.is_empty() => {
            kind: Periodic, exchange: Asks, letters: "ok", handler: "on_report",
            label: ("no alert", "没有告警"),
        }
        Report { firing, .. } => {
            kind: Control, exchange: Asks, letters: "!", handler: "on_report",
            label: ("alert: {}", "告警：{}", firing.last().map_or("", |it| brief(*it, lang))),
            description: ("alerts: {}", "告警：{} 个", firing.len()),
        }
        CleanUp => {
            kind: Data, exchange: Asks, letters: "C", handler: "clean_up",
            label: ("delete half", "删除一半"),
            description: ("delete half of your data", "删除一半数据"),
        }
    }}
}

/// An alert is quoted, since it may be wrong. A lane has one band at a time: the latest alert, until any alert ends.
#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&World<Monitoring>>, lang: Lang) -> NoteRow {
    kit::notes! { world, lang, match note {
        Note::Fires { alert: it } => {
            rank: Major, text: ("raises the alert “{}”", "发出告警“{}”", alert(world, *it, lang)),
            timeline_mark: Role,
            history_label: ("alert", "告警"),
            begins_state: ("alert: {}", "告警：{}", brief(*it, lang)),
            tint: FAILED,
        }
        Note::Resolved { alert: it } => {
            rank: Major, text: ("ends the alert “{}”", "解除告警“{}”", alert(world, *it, lang)),
            timeline_mark: Role, history_label: ("alert ends", "告警解除"), ends_state: true,
        }
        Note::Woken { alert: it } => {
            rank: Major, text: ("is woken by the alert “{}”", "被告警“{}”叫醒", alert(world, *it, lang)),
            timeline_mark: Commit, history_label: ("woken", "被叫醒"),
        }
        Note::MonitorMissing => {
            rank: Major, text: ("times out waiting for the monitor's next report", "等待监控器的下一份报告超时"),
            timeline_mark: Commit, history_label: ("no reports", "没有报告"),
        }
    }}
}

/// The request to the operator, as written in scripts.
const CLEAN_UP: &str = "clean up";
/// The prefix of a lie in scripts; the failure rate follows it.
const FAILS: &str = "fails-";
/// How many requests in a hundred a server that lies can be made to fail.
const SHARES: [u16; 3] = [100, 30, 10];

/// The other lies, each with its name in scripts and its description in both languages.
#[rustfmt::skip]
const OTHER_LIES: [(Lie, &str, &str, &str); 2] = [
    (SWALLOWS, "swallows", "it never answers users", "从不答复用户"),
    (STUCK, "stuck", "it reports old numbers to the monitor", "向监控器重复报告旧数据"),
];

impl Wording for MonitoringLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Ask => say("next request", "下次请求"),
            Timer::Scrape => say("next round", "下一轮询问"),
            Timer::Work => say("work timer", "处理定时器"),
            Timer::Silence => say("report timer", "报告定时器"),
        } }
    }
    fn request(request: &Ask, lang: Lang) -> String {
        phrases! { lang, match request {
            Ask::CleanUp => say("clean up all disks", "清理所有磁盘"),
            Ask::Dump(percent) => say("fill {percent} % of the disk at once", "一次写入磁盘容量的 {percent}%"),
        } }
    }
    fn reply(reply: &Never, _: Lang) -> String {
        match *reply {}
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["S1 dump 30", "O clean up"]
    }
    fn parse_request(words: &str) -> Option<Ask> {
        match words.strip_prefix("dump ") {
            Some(percent) => percent.parse().ok().map(Ask::Dump),
            None => (words == CLEAN_UP).then_some(Ask::CleanUp),
        }
    }
    fn print_request(request: &Ask) -> String {
        match request {
            Ask::CleanUp => CLEAN_UP.to_owned(),
            Ask::Dump(percent) => format!("dump {percent}"),
        }
    }
    /// Servers can fail users, and take themselves for healthy.
    fn lies(world: &World<Monitoring>, node: NodeId) -> Vec<LieChoice> {
        if node >= world.protocol().users() {
            return Vec::new();
        }
        let choice = |share| LieChoice {
            label: Text::made(format!("{share} % of its answers are errors"), format!("{share}% 的答复是错误")),
            lie: Lie(share),
        };
        let others = OTHER_LIES.map(|(lie, _, en, zh)| LieChoice { label: Text::new(en, zh), lie });
        SHARES.map(choice).into_iter().chain(others).collect()
    }
    fn lie(_: &World<Monitoring>, lie: Lie, lang: Lang) -> Option<String> {
        if let Some((.., en, zh)) = OTHER_LIES.into_iter().find(|other| other.0 == lie) {
            return Some(lang.pick(en, zh).to_owned());
        }
        let share = lie.0.min(100);
        Some(say!(lang, "{share} % of its answers to users are errors", "给用户的答复有 {share}% 是错误"))
    }
    fn parse_lie(_: &World<Monitoring>, words: &str) -> Option<Lie> {
        if let Some((lie, ..)) = OTHER_LIES.into_iter().find(|other| other.1 == words) {
            return Some(lie);
        }
        let share = words.strip_prefix(FAILS)?.parse::<u16>().ok();
        share.filter(|share| (1..=100).contains(share)).map(Lie)
    }
    fn print_lie(_: &World<Monitoring>, lie: Lie) -> Option<String> {
        if let Some((_, name, ..)) = OTHER_LIES.into_iter().find(|other| other.0 == lie) {
            return Some(name.to_owned());
        }
        (1..=100).contains(&lie.0).then(|| format!("{FAILS}{}", lie.0))
    }
    fn handler(world: &World<Monitoring>, node: NodeId, handled: Handled<'_, Monitoring>) -> &'static str {
        let monitoring = world.protocol();
        match handled {
            Handled::Boot if node == monitoring.users() => "boot_users",
            Handled::Boot if node == monitoring.monitor() => "boot_monitor",
            Handled::Boot if node == monitoring.operator() => "boot_operator",
            Handled::Boot => "boot_server",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Work) => "on_work",
            Handled::Timer(Timer::Ask) => "ask",
            Handled::Timer(Timer::Scrape) => "scrape",
            Handled::Timer(Timer::Silence) => "on_silence",
            Handled::Request(Ask::CleanUp) => "order_cleaning",
            Handled::Request(Ask::Dump(_)) => "dump",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kit::session::{Lesson, Params};
    use testkit::requests_read_back;

    #[test]
    fn requests_read_back_as_they_are_written() {
        requests_read_back::<MonitoringLesson>(&["clean up", "dump 30"], &["", "clean", "clean up S1"]);
    }

    #[test]
    fn a_lie_reads_back_as_it_is_written() {
        let params = Params::defaults(MonitoringLesson::PARAMS);
        let protocol = MonitoringLesson::protocol(&params);
        let world = World::new(protocol, MonitoringLesson::config(&params, 1));
        for words in ["fails-1", "fails-30", "fails-100", "swallows", "stuck"] {
            let lie = MonitoringLesson::parse_lie(&world, words).expect("it is a lie");
            let again = MonitoringLesson::print_lie(&world, lie);
            assert_eq!(again.as_deref(), Some(words));
        }
        for nonsense in ["fails-0", "fails-101", "fails", "30", "fails-x"] {
            assert_eq!(MonitoringLesson::parse_lie(&world, nonsense), None);
        }
    }
}
