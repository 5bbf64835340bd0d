//! The wording of messages, timers, notes and instructions.

use super::BalancingLesson;
use super::parts::Site;
use super::setup::PARAMS;
use super::view::FAILED;
use crate::protocol::{Ask, Balancing, Check, HANG, Kind, Message, Note, Outcome, Policy, QUICK_ERROR, Timer};
use engine::i18n::{Lang, Text};
use engine::sim::{Lie, NodeId};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Choice, Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};

// Indexes into `PARAMS`.
const POLICY_PARAM: usize = 3;
const CHECK_PARAM: usize = 16;

static POLICIES: &[Choice] = PARAMS[POLICY_PARAM].kind.choices();
static CHECKS: &[Choice] = PARAMS[CHECK_PARAM].kind.choices();

/// The ways in which a server can misbehave, each with its name in scripts and its label.
static LIES: [(Lie, &str, Text); 2] = [
    (QUICK_ERROR, "quick-error", Text::new("it answers every request at once with an error", "对每个请求立即返回错误")),
    (HANG, "hang", Text::new("it answers probes, but no requests", "只答复探测，不答复请求")),
];

/// The name of a policy.
pub fn policy_name(policy: Policy) -> &'static Text {
    &POLICIES[policy as usize].label
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Request(_, Kind::Page) | Forward(_, Kind::Page) => {
            kind: Client, exchange: Asks, letters: "R", handler: "route",
            label: ("request", "请求"),
            description: ("load a page", "加载页面"),
        }
        Request(..) | Forward(..) => {
            kind: Client, exchange: Asks, letters: "R", handler: "route",
            label: ("order", "订单"),
            description: ("place an order", "提交订单"),
        }
        Answer(_, Outcome::Served) | Result(_, Outcome::Served) => {
            kind: Client, exchange: Answers, letters: "ok", handler: "finish",
            label: ("served", "成功"),
            description: ("success", "成功"),
        }
        // A failure has another kind, so that it stands out from the successes.
        Answer(_, outcome) | Result(_, outcome) => {
            kind: Control, exchange: Answers, letters: "E", handler: "finish",
            label: {String::new()}, chip: (BalancingLesson::reply(outcome, lang), FAILED),
            description: {BalancingLesson::reply(outcome, lang)},
        }
        Probe(_, Check::Deep) => {
            kind: Periodic, exchange: Asks, letters: "?", handler: "answer_probe",
            label: ("alive?", "还在吗？"),
            description: ("deep probe", "深层探测"),
        }
        Probe(..) => {
            kind: Periodic, exchange: Asks, letters: "?", handler: "answer_probe",
            label: ("alive?", "还在吗？"),
            description: ("probe", "探测"),
        }
        Health(_, true) => {
            kind: Periodic, exchange: Acks, letters: "+", handler: "judge_probe",
            label: ("alive", "还在"),
            description: ("probe passed", "探测通过"),
        }
        Health(..) => {
            kind: Control, exchange: Answers, letters: "!", handler: "judge_probe",
            label: ("probe failed", "探测失败"),
        }
        Load(load) => {
            kind: Periodic, exchange: Asks, letters: "L", handler: "on_message",
            label: ("queue {load}", "队列 {load}"),
            description: ("queue length {load}", "队列长度 {load}"),
        }
        Query(_) => {
            kind: Data, exchange: Asks, letters: "D", handler: "on_message",
            label: ("query", "查询"),
            description: ("database query", "数据库查询"),
        }
        Rows(_) => {
            kind: Data, exchange: Acks, letters: "D", handler: "end_query",
            label: ("data", "数据"),
            description: ("database reply", "数据库答复"),
        }
    }}
}

#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&Site>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        // The subject is plural: "Users U1".
        Ended(_, Outcome::Timeout) => { rank: Minor, text: ("see a request time out", "有一个请求超时") }
        Ended(_, outcome) => {
            rank: Detail, text: ("get the answer “{}”", "得到答复“{}”", BalancingLesson::reply(outcome, lang)),
        }
        Closed(id, Outcome::Served) => {
            rank: Detail, text: ("passes S{id}'s answer on to the user", "把 S{id} 的答复转给用户"),
        }
        Closed(id, Outcome::Timeout) => {
            rank: Minor, text: ("gives up waiting for S{id} to answer a request", "不再等待 S{id} 答复一个请求"),
        }
        Closed(id, Outcome::Busy) => {
            rank: Minor, text: ("loses a request to S{id}'s full queue", "有一个请求因 S{id} 的队列已满而失败"),
        }
        Closed(id, Outcome::NoDatabase) => {
            rank: Minor,
            text: (
                "learns that an order failed at S{id} for lack of the database",
                "得知一个订单因 S{id} 等不到数据库而失败",
            ),
        }
        Closed(id, _) => {
            rank: Minor,
            text: ("gets an error from S{id} and passes it on to the user", "收到 S{id} 的错误，并把它转给用户"),
        }
        Down(id) => {
            rank: Major, text: ("marks S{id} down for failing its probes", "因探测失败而把 S{id} 标记为下线"),
            timeline_mark: Role, history_label: ("marks down", "标记下线"),
        }
        Ejected(id, span) => {
            rank: Major,
            text: (
                "ejects S{id} for {} s after a series of failed requests",
                "因请求连续失败而把 S{id} 摘除 {} 秒",
                span.0 / 1_000_000,
            ),
            timeline_mark: Role, history_label: ("ejects", "摘除"),
        }
        Returned(id) => {
            rank: Major, text: ("counts S{id} as healthy again", "重新把 S{id} 视为健康"),
            timeline_mark: Role, history_label: ("takes back", "重新启用"),
        }
        Ramped(id) => {
            rank: Minor,
            text: ("ends S{id}'s slow start and gives it its full weight", "结束 S{id} 的慢启动，恢复它的全部权重"),
            timeline_mark: Role,
        }
        Panic(true) => {
            rank: Major,
            text: (
                "has too few usable servers, so it panics and ignores its checks",
                "因可用服务器太少而进入恐慌模式，不再理会检查结果",
            ),
            timeline_mark: Role,
            history_label: ("panic mode", "恐慌模式"),
            begins_state: ("ignores its checks", "不理会检查"),
            tint: Tint(1),
        }
        Panic(false) => {
            rank: Major, text: ("leaves panic mode and heeds its checks again", "退出恐慌模式，重新听从检查结果"),
            timeline_mark: Role, ends_state: true,
        }
        NoServer => {
            rank: Major, text: ("has no usable server and refuses a request", "没有可用的服务器，拒绝了一个请求"),
        }
    }}
}

impl Wording for BalancingLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Next => say("next request", "下次请求"),
            Timer::Probe(id) => say("next probe of S{id}", "下次探测 S{id}"),
            Timer::ProbeTimeout(id, _) => say("probe timeout of S{id}", "S{id} 的探测超时"),
            Timer::Ejection(id) => say("ejection timer of S{id}", "S{id} 的摘除定时器"),
            Timer::Tick => say("weight timer", "权重定时器"),
            Timer::Work => say("work timer", "处理定时器"),
            Timer::Report => say("report timer", "报告定时器"),
            Timer::Query(_) => say("database timeout", "数据库超时"),
            Timer::Request(id) => say("timeout of request {id}", "请求 {id} 超时"),
        } }
    }

    fn request(request: &Ask, lang: Lang) -> String {
        phrases! { lang, match request {
            Ask::Send(Kind::Page) => say("load a page", "加载页面"),
            Ask::Send(Kind::Order) => say("place an order", "提交订单"),
            Ask::Drain(id) => say("drain S{id}", "排空 S{id}"),
            Ask::Undrain(id) => say("undrain S{id}", "取消排空 S{id}"),
            Ask::Weight(id, weight) => say("give S{id} weight {weight}", "将 S{id} 的权重设为 {weight}"),
            Ask::Policy(policy) => say("switch to {}", "改用{}", policy_name(*policy).get(lang)),
            Ask::Check(check) => say("set probes to {}", "将探测设为{}", CHECKS[*check as usize].label.get(lang)),
            Ask::Passive(true) => say("turn the passive check on", "开启被动检查"),
            Ask::Passive(false) => say("turn the passive check off", "关闭被动检查"),
        } }
    }

    fn reply(outcome: &Outcome, lang: Lang) -> String {
        phrases! { lang, match outcome {
            Outcome::Served => say("success", "成功"),
            Outcome::Error => say("error", "错误"),
            Outcome::Busy => say("queue full", "队列已满"),
            Outcome::NoDatabase => say("no database", "数据库不可用"),
            Outcome::NoServer => say("no server", "无服务器"),
            Outcome::Timeout => say("timeout", "超时"),
        } }
    }

    fn serves(outcome: &Outcome) -> bool {
        matches!(outcome, Outcome::Served)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["B1 weight S1 2", "B1 policy random", "B1 check deep", "B1 passive on"]
    }
    fn parse_request(words: &str) -> Option<Ask> {
        let server = |name: &str| name.strip_prefix('S')?.parse::<u16>().ok()?.checked_sub(1).map(NodeId);
        let index = |choices: &[Choice], name: &str| choices.iter().position(|it| it.name == name);
        Some(match words.split(' ').collect::<Vec<_>>()[..] {
            ["page"] => Ask::Send(Kind::Page),
            ["order"] => Ask::Send(Kind::Order),
            ["drain", name] => Ask::Drain(server(name)?),
            ["undrain", name] => Ask::Undrain(server(name)?),
            ["weight", name, weight] => Ask::Weight(server(name)?, weight.parse().ok()?),
            ["policy", name] => Ask::Policy(Policy::ALL[index(POLICIES, name)?]),
            ["check", name] => Ask::Check(Check::ALL[index(CHECKS, name)?]),
            ["passive", state @ ("on" | "off")] => Ask::Passive(state == "on"),
            _ => return None,
        })
    }

    fn print_request(request: &Ask) -> String {
        match *request {
            Ask::Send(Kind::Page) => "page".to_owned(),
            Ask::Send(Kind::Order) => "order".to_owned(),
            Ask::Drain(_) | Ask::Undrain(_) => Self::request(request, Lang::En),
            Ask::Weight(id, weight) => format!("weight S{id} {weight}"),
            Ask::Policy(policy) => format!("policy {}", POLICIES[policy as usize].name),
            Ask::Check(check) => format!("check {}", CHECKS[check as usize].name),
            Ask::Passive(is_on) => format!("passive {}", if is_on { "on" } else { "off" }),
        }
    }

    fn lies(world: &Site, node: NodeId) -> Vec<LieChoice> {
        let lies = LIES.iter().filter(|_| node.0 < world.protocol().servers);
        lies.map(|(lie, _, label)| LieChoice { label: label.clone(), lie: *lie }).collect()
    }

    fn lie(_: &Site, lie: Lie, lang: Lang) -> Option<String> {
        let (_, _, label) = LIES.iter().find(|(known, ..)| *known == lie)?;
        Some(label.get(lang).to_owned())
    }

    fn parse_lie(_: &Site, words: &str) -> Option<Lie> {
        let (lie, ..) = LIES.iter().find(|(_, name, _)| *name == words)?;
        Some(*lie)
    }

    fn print_lie(_: &Site, lie: Lie) -> Option<String> {
        let &(_, name, _) = LIES.iter().find(|(known, ..)| *known == lie)?;
        Some(name.to_owned())
    }

    fn handler(world: &Site, node: NodeId, handled: Handled<'_, Balancing>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Request(Ask::Send(_)) => "on_request",
            Handled::Request(_) => "configure",
            // A request and its answer have one row for both hops, whose handler is the balancer's.
            Handled::Message(Message::Forward(..)) => "enqueue",
            Handled::Message(Message::Answer(..)) => "end_request",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Next => "next_request",
                Timer::Probe(_) => "probe",
                Timer::ProbeTimeout(..) => "judge_probe",
                Timer::Ejection(_) => "readmit",
                Timer::Tick => "tick",
                Timer::Work => "end_work",
                Timer::Report => "report_load",
                Timer::Query(_) => "end_query",
                Timer::Request(_) if node > world.protocol().database() => "end_request",
                Timer::Request(_) => "finish",
            },
        }
    }
}
