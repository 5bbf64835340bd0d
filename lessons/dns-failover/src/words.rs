//! Messages, notes, timers and requests in words.

use super::DnsLesson as This;
use super::view::{FAILED, tint};
use crate::protocol::{Answer, Ask, Data, Dns, Job, Message, Name, Note, Outcome, Site, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// The name of a site.
pub fn letter(site: Site) -> &'static str {
    ["A", "B"][site as usize]
}

/// A domain name.
pub fn domain(name: Name) -> &'static str {
    ["www", "new"][name as usize]
}

/// The content of an answer.
pub fn content(data: Data, lang: Lang) -> &'static str {
    match data {
        Data::One(site) => letter(site),
        Data::Both => "A+B",
        Data::Empty => "∅",
        Data::NxDomain => lang.pick("no such name", "域名不存在"),
        Data::ServFail => lang.pick("server failure", "服务器故障"),
    }
}

/// A checker's opinion.
pub fn health(is_healthy: bool, lang: Lang) -> &'static str {
    if is_healthy { lang.pick("healthy", "健康") } else { lang.pick("unhealthy", "不健康") }
}

/// An answer with its TTL.
pub fn answer_words(answer: Answer, lang: Lang) -> String {
    let (content, ttl) = (content(answer.data, lang), answer.ttl_s);
    phrases! { lang, match answer {
        Answer { data: Data::ServFail, .. } => content.to_owned(),
        Answer { is_stale: true, .. } => say("{content} (stale), TTL {ttl} s", "{content}（陈旧），TTL {ttl} 秒"),
        _ => say("{content}, TTL {ttl} s", "{content}，TTL {ttl} 秒"),
    } }
}

/// An answer, in the same words on a message, in a cache and in the zone.
pub fn record(name: Name, data: Data, lang: Lang) -> String {
    let (name, content) = (domain(name), content(data, lang));
    match data {
        Data::One(_) | Data::Both => say!(lang, "{name} is at {content}", "{name} 位于 {content}"),
        Data::NxDomain => say!(lang, "no name “{name}”", "没有域名 {name}"),
        Data::Empty => say!(lang, "no address", "没有地址"),
        Data::ServFail => content.to_owned(),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let verdict = |site, seq, is_healthy| {
        say!(lang, "verdict {seq}: {} is {}", "{seq} 号判定：{} {}", letter(site), health(is_healthy, lang))
    };
    kit::messages! { wanted, match message {
        Query { name, .. } => {
            kind: Data, exchange: Asks, letters: "Q", handler: "answer_query",
            label: ("where is {}?", "{} 在哪？", domain(*name)),
            description: ("query for {}", "查询 {}", domain(*name)),
        }
        Response { name, answer, .. } if answer.data.has_address() => {
            kind: Data, exchange: Answers, letters: "R", handler: "on_address",
            label: ("{} is at", "{} 位于", domain(*name)),
            chip: (content(answer.data, lang).to_owned(), tint(answer.data)),
            description: {answer_words(*answer, lang)},
        }
        Response { name, answer, .. } => {
            kind: Data, exchange: Answers, letters: "E", handler: "on_address",
            label: {record(*name, answer.data, lang)},
            description: {answer_words(*answer, lang)},
        }
        Probe { seq } => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_message",
            label: ("probe", "探测"),
            description: ("probe {seq}", "{seq} 号探测"),
        }
        ProbeOk { seq } => {
            kind: Periodic, exchange: Acks, letters: "ok", handler: "end_probe",
            label: ("I am up", "运行正常"),
            description: ("reply to probe {seq}", "{seq} 号探测的应答"),
        }
        Verdict { site, seq, is_healthy: true } => {
            kind: Periodic, exchange: Asks, letters: "V", handler: "on_verdict",
            label: ("{} healthy", "{} 健康", letter(*site)),
            description: {verdict(*site, seq, true)},
        }
        Verdict { site, seq, .. } => {
            kind: Vote, exchange: Asks, letters: "V!", handler: "on_verdict",
            label: ("{} unhealthy", "{} 不健康", letter(*site)),
            description: {verdict(*site, seq, false)},
        }
        Notify { serial } => {
            kind: Control, exchange: Asks, letters: "N", handler: "ask_serial",
            label: ("zone changed", "区域已变更"),
            description: ("notification of serial {serial}", "通知：序列号 {serial}"),
        }
        SoaQuery => {
            kind: Control, exchange: Asks, letters: "S?", handler: "serve_secondary",
            label: ("your serial?", "序列号是多少？"),
            description: ("query for the serial", "查询序列号"),
        }
        Soa { serial } => {
            kind: Control, exchange: Answers, letters: "S", handler: "on_serial",
            label: ("serial {serial}", "序列号 {serial}"),
        }
        TransferQuery => {
            kind: Control, exchange: Asks, letters: "Z?", handler: "serve_secondary",
            label: ("send the zone", "请传送区域"),
            description: ("request for the zone", "请求区域传送"),
        }
        Transfer(zone) => {
            kind: Control, exchange: Answers, letters: "Z", handler: "on_transfer",
            label: ("zone", "区域"), chip: (record(Name::Www, zone.www, lang), tint(zone.www)),
            description: ("zone #{}", "区域 #{}", zone.serial),
        }
        Connect { .. } => {
            kind: Client, exchange: Asks, letters: "C", handler: "on_message",
            label: ("open page", "打开页面"),
            description: ("connection", "连接"),
        }
        Page { .. } => { kind: Client, exchange: Answers, letters: "D", handler: "on_page", label: ("page", "页面") }
    }}
}

pub fn note(note: &Note, world: Option<&World<Dns>>, lang: Lang) -> NoteRow {
    use Note::*;
    let target = |data: Data| if data.has_address() { content(data, lang) } else { lang.pick("no site", "空地址") };
    kit::notes! { world, lang, match note {
        ProbeFailed(site) => {
            rank: Minor,
            text: ("counts its unanswered probe of {} as a failure", "把对 {} 的一次无应答探测记为失败", letter(*site)),
            history_label: ("probe fails", "探测失败"),
        }
        Changed(zone) => {
            rank: Major,
            text: (
                "points {0} to {1} with a TTL of {2} s, under serial {3}",
                "把 {0} 指向 {1}，TTL 为 {2} 秒，序列号为 {3}",
                if zone.has_new { lang.pick("www and “new”", "www 和 new") } else { "www" }, target(zone.www), zone.ttl_s, zone.serial,
            ),
            timeline_mark: Role,
            history_label: ("zone edited", "区域变更"),
            begins_state: ("points to {}", "指向 {}", target(zone.www)),
            tint: tint(zone.www),
        }
        Transferred(serial) => {
            rank: Major,
            text: ("copies the primary's records, with serial {serial}", "从主服务器复制序列号为 {serial} 的记录"),
            timeline_mark: Commit, history_label: ("zone copied", "已复制区域"),
        }
        Refreshed => {
            rank: Minor, text: ("renews its copy of the primary's records", "为自己的记录副本续期"),
            ends_state: true,
        }
        Expired => {
            rank: Major,
            text: (
                "has no valid copy of the records, and can answer only with errors",
                "没有有效的记录副本，只能以错误应答",
            ),
            timeline_mark: Role,
            history_label: ("expired", "已过期"),
            begins_state: ("no valid copy", "无有效副本"),
            tint: FAILED,
        }
        Fetched(name, answer) => {
            rank: Minor,
            text: (
                "caches the answer “{}”, whose TTL is {} s",
                "缓存应答“{}”，其 TTL 为 {} 秒",
                record(*name, answer.data, lang), answer.ttl_s,
            ),
            timeline_mark: Commit, history_label: ("cached", "存入缓存"),
        }
        Hit => { rank: Detail, text: ("answers from its cache", "用缓存应答") }
        AllFailed(name) => {
            rank: Major,
            text: (
                "gives up on {} after asking every name server twice",
                "向每台域名服务器查询两次后，放弃解析 {}",
                domain(*name),
            ),
        }
    }}
}

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Probe => say("next probe", "下次探测"),
            Timer::ProbeTimeout => say("probe timeout", "探测超时"),
            Timer::Refresh => say("zone refresh", "区域刷新"),
            Timer::Retry => say("zone retry", "区域重试"),
            Timer::Expire => say("zone expiry", "区域过期"),
            Timer::Try(name) => say("query timeout for {}", "{} 的查询超时", domain(*name)),
            Timer::Client(name) => say("stale timer for {}", "{} 的陈旧应答定时器", domain(*name)),
            Timer::Next => say("next visit", "下次访问"),
            Timer::GiveUp => say("visit timeout", "访问超时"),
        } }
    }

    fn request(request: &Ask, lang: Lang) -> String {
        phrases! { lang, match request {
            Ask::Get(name) => say("visit {}", "访问 {}", domain(*name)),
            Ask::Ttl(seconds) => say("set the TTL to {seconds} s", "把 TTL 设为 {seconds} 秒"),
            Ask::Point(site) => say("point www to {}", "把 www 指向 {}", letter(*site)),
            Ask::AddNew => say("add the name “new”", "添加域名 new"),
            Ask::Flush => say("empty the cache", "清空缓存"),
        } }
    }

    fn reply(reply: &Outcome, lang: Lang) -> String {
        phrases! { lang, match reply {
            Outcome::Served(site) => say("page from {}", "来自 {} 的页面", letter(*site)),
            Outcome::TimedOut(site) => say("no reply from {}", "{} 没有应答", letter(*site)),
            Outcome::NoSuchName => content(Data::NxDomain, lang).to_owned(),
            Outcome::NoAddress => say("no address", "没有地址"),
        } }
    }

    fn serves(reply: &Outcome) -> bool {
        matches!(reply, Outcome::Served(_))
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["N1 point A"]
    }
    fn parse_request(words: &str) -> Option<Ask> {
        Some(match words {
            "get www" => Ask::Get(Name::Www),
            "get new" => Ask::Get(Name::New),
            "point A" => Ask::Point(Site::A),
            "point B" => Ask::Point(Site::B),
            "add new" => Ask::AddNew,
            "flush" => Ask::Flush,
            _ => Ask::Ttl(words.strip_prefix("ttl ")?.parse().ok()?),
        })
    }

    fn print_request(request: &Ask) -> String {
        match *request {
            Ask::Get(name) => format!("get {}", domain(name)),
            Ask::Ttl(seconds) => format!("ttl {seconds}"),
            Ask::Point(site) => format!("point {}", letter(site)),
            Ask::AddNew => "add new".to_owned(),
            Ask::Flush => "flush".to_owned(),
        }
    }

    fn handler(world: &World<Dns>, node: NodeId, handled: Handled<'_, Dns>) -> &'static str {
        let is_resolver = world.protocol().job(node).0 == Job::Resolver;
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::Query { .. }) if is_resolver => "on_query",
            Handled::Message(Message::Response { .. }) if is_resolver => "on_response",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Probe) => "probe",
            Handled::Timer(Timer::ProbeTimeout) => "end_probe",
            Handled::Timer(Timer::Refresh | Timer::Retry) => "ask_serial",
            Handled::Timer(Timer::Expire) => "watch_expiry",
            Handled::Timer(Timer::Try(_)) => "try_next",
            Handled::Timer(Timer::Client(_)) => "on_client_timer",
            Handled::Timer(Timer::GiveUp) => "on_timeout",
            Handled::Timer(Timer::Next) | Handled::Request(Ask::Get(_)) => "visit",
            Handled::Request(Ask::Flush) => "on_request",
            Handled::Request(_) => "on_operator",
        }
    }
}
