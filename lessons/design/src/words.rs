//! The shop's messages, notes and requests in words.

use crate::DesignLesson as This;
use crate::protocol::{Call, Message, Note, Part, Request, Shop, Timer, Wait, is_order};
use crate::scorecard::{Address, Choices, Level};
use crate::state::ShopWorld;
use crate::view::{FAILED, ORDER, WARNING, name};
use ::raft::protocol as raft;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

fn request_badge(call: &Call) -> (String, Tint) {
    (call.request.to_string(), ORDER)
}

/// "order 35" or "request 36".
pub fn request_name(request: u32, lang: Lang) -> String {
    match is_order(request) {
        true => say!(lang, "order {request}", "订单 {request}"),
        false => say!(lang, "request {request}", "请求 {request}"),
    }
}

pub fn wait_name(wait: Wait, lang: Lang) -> &'static str {
    match wait {
        Wait::Cache => lang.pick("the cache", "缓存"),
        Wait::Database => lang.pick("the database", "数据库"),
        Wait::Provider => lang.pick("the provider", "支付方"),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    use raft::Message::{AppendEntries, PreVote, PreVoteReply, RequestVote, RequestVoteReply};
    kit::messages! { wanted, match message {
        Ask(call, _) if call.attempt > 1 => {
            kind: Client, exchange: Asks, letters: "R", handler: "on_message",
            label: ("try {}:", "第 {} 次：", call.attempt), chip: request_badge(call),
        }
        Ask(call, _) if is_order(call.request) => {
            kind: Client, exchange: Asks, letters: "O", handler: "on_message",
            label: ("order", "订单"), chip: request_badge(call),
        }
        Ask(call, _) => {
            kind: Client, exchange: Asks, letters: "V", handler: "on_message",
            label: ("request", "请求"), chip: request_badge(call),
        }
        Answer(call, false) => {
            kind: Client, exchange: Answers, letters: "no", handler: "on_message",
            label: ("failed", "失败"), chip: request_badge(call),
        }
        Answer(call, true) if is_order(call.request) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_message",
            label: ("confirmed", "已确认"), chip: request_badge(call),
        }
        Answer(call, true) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_message",
            label: ("page for", "页面"), chip: request_badge(call),
        }
        Probe => { kind: Periodic, exchange: Asks, letters: "P", handler: "on_message", label: ("probe", "探测") }
        Healthy => {
            kind: Periodic, exchange: Answers, letters: "H", handler: "on_message",
            label: ("healthy", "健康"),
        }
        Get(call, _) => {
            kind: Data, exchange: Asks, letters: "G", handler: "on_message",
            label: ("look up", "查缓存"), chip: request_badge(call),
        }
        Got(call, true) => {
            kind: Data, exchange: Answers, letters: "Y", handler: "on_message",
            label: ("hit", "命中"), chip: request_badge(call),
        }
        Got(call, false) => {
            kind: Data, exchange: Answers, letters: "M", handler: "on_message",
            label: ("miss", "未命中"), chip: request_badge(call),
        }
        Put(page) => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_message",
            label: ("keep page {page}", "存入页面 {page}"),
        }
        Query(call) if is_order(call.request) => {
            kind: Data, exchange: Asks, letters: "Q", handler: "on_message",
            label: ("store", "保存"), chip: request_badge(call),
        }
        Query(call) => {
            kind: Data, exchange: Asks, letters: "Q", handler: "on_message",
            label: ("read", "读取"), chip: request_badge(call),
        }
        Queried(call, true) => {
            kind: Data, exchange: Answers, letters: "D", handler: "on_message",
            label: ("done", "完成"), chip: request_badge(call),
        }
        Queried(call, false) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_message",
            label: ("not primary", "不是主库"), chip: request_badge(call),
        }
        Charge(call) => {
            kind: Vote, exchange: Asks, letters: "C", handler: "on_message",
            label: ("charge", "扣款"), chip: request_badge(call),
        }
        Charged(call) => {
            kind: Vote, exchange: Answers, letters: "$", handler: "on_message",
            label: ("charged", "已扣款"), chip: request_badge(call),
        }
        Declined(call) => {
            kind: Vote, exchange: Answers, letters: "no", handler: "on_message",
            label: ("declined", "卡被拒"), chip: request_badge(call),
        }
        Ship(from, entries) => {
            kind: Data, exchange: Asks, letters: "S", handler: "on_message",
            label: ("log", "日志"),
            description: ("the log from {from} to {}", "日志，从 {from} 到 {}", *from as usize + entries.len()),
        }
        Holds(length) => {
            kind: Data, exchange: Acks, letters: "ok", handler: "on_message",
            label: ("holds {length}", "已有 {length} 条"),
        }
        Beat(_) => { kind: Periodic, exchange: Asks, letters: "B", handler: "on_message", label: ("heartbeat", "心跳") }
        Unleased(_) => {
            kind: Periodic, exchange: Asks, letters: "B−", handler: "on_message",
            label: ("heartbeat, no lease", "心跳，无租约"),
        }
        Lease(_) => { kind: Periodic, exchange: Answers, letters: "L", handler: "on_message", label: ("lease", "租约") }
        Promoted => {
            kind: Control, exchange: Asks, letters: "N", handler: "on_message",
            label: ("new primary", "新主库"),
        }
        Raft(PreVote(_)) => {
            kind: Vote, exchange: Asks, letters: "PV", handler: "on_message",
            label: ("would you vote?", "会投我吗？"),
        }
        Raft(PreVoteReply(reply)) if reply.vote_granted => {
            kind: Vote, exchange: Answers, letters: "VR", handler: "on_message",
            label: ("would vote", "会投"),
        }
        Raft(RequestVote(ask)) => {
            kind: Vote, exchange: Asks, letters: "RV", handler: "on_message",
            label: ("vote? term {}", "任期 {} 请投票", ask.term),
        }
        Raft(RequestVoteReply(reply)) if reply.vote_granted => {
            kind: Vote, exchange: Answers, letters: "VR", handler: "on_message",
            label: ("my vote", "投你一票"),
        }
        Raft(PreVoteReply(_) | RequestVoteReply(_)) => {
            kind: Vote, exchange: Answers, letters: "no", handler: "on_message",
            label: ("no vote", "不投"),
        }
        Raft(AppendEntries(append)) if append.entries.is_empty() => {
            kind: Periodic, exchange: Asks, letters: "B", handler: "on_message",
            label: ("heartbeat", "心跳"),
        }
        Raft(AppendEntries(append)) => {
            kind: Data, exchange: Asks, letters: "AE", handler: "on_message",
            label: ("entries: {}", "{} 个条目", append.entries.len()),
        }
        Raft(_) => { kind: Data, exchange: Acks, letters: "AR", handler: "on_message", label: ("reply", "答复") }
        Leads(term) => {
            kind: Periodic, exchange: Asks, letters: "T", handler: "on_message",
            label: ("I lead term {term}", "我领导任期 {term}"),
        }
        Fetch(_) => {
            kind: Periodic, exchange: Asks, letters: "F", handler: "on_message",
            label: ("what is new?", "有什么新的？"),
        }
        Copy(_, orders) => {
            kind: Periodic, exchange: Answers, letters: "K", handler: "on_message",
            label: ("orders: {}", "{} 笔订单", orders.count()),
        }
        Restore(orders) => {
            kind: Control, exchange: Asks, letters: "X", handler: "on_message",
            label: ("restore {}", "恢复 {} 笔", orders.count()),
        }
    }}
}

pub fn note(note: &Note, world: Option<&ShopWorld>, lang: Lang) -> NoteRow {
    use Note::*;
    let title = |call: &Call| request_name(call.request, lang);
    kit::notes! { world, lang, match note {
        Ended { call, is_served: true } => {
            rank: Detail, text: ("gets the answer to {}", "收到{} 的答复", title(call)),
        }
        Ended { call, is_served: false } => { rank: Detail, text: ("gives up on {}", "放弃{}", title(call)) }
        TimedOut { call } => {
            rank: Detail, text: ("has no answer to {} in time", "没有按时收到{} 的答复", title(call)),
        }
        NoServer { call } => { rank: Detail, text: ("has no server for {}", "没有服务器可以处理{}", title(call)) }
        Removes { server } => {
            rank: Major, text: ("stops using {}", "不再使用 {}", name(world.protocol(), *server)),
            timeline_mark: Role,
        }
        Readmits { server } => {
            rank: Major, text: ("uses {} again", "重新使用 {}", name(world.protocol(), *server)),
            timeline_mark: Role,
        }
        Queues { call, .. } => { rank: Detail, text: ("queues {}", "让{} 排队", title(call)) }
        Refuses { call, .. } => {
            rank: Detail, text: ("refuses {}, because its queue is full", "队列已满，拒绝{}", title(call)),
        }
        Fails { call, wait } => {
            rank: Detail,
            text: ("fails {} for want of {}", "处理{} 失败，原因在{}", title(call), wait_name(*wait, lang)),
        }
        Defers { order } => { rank: Detail, text: ("will charge order {order} later", "稍后再为订单 {order} 扣款") }
        BreakerOpens => {
            rank: Major, text: ("opens its breaker", "断开熔断器"),
            timeline_mark: Role, begins_state: ("breaker open", "已熔断"), tint: WARNING,
        }
        BreakerCloses => {
            rank: Major, text: ("closes its breaker", "闭合熔断器"),
            timeline_mark: Role, ends_state: true,
        }
        Charges { order } => { rank: Detail, text: ("charges order {order}", "为订单 {order} 扣款") }
        ChargesAgain { order } => {
            rank: Major, text: ("charges order {order} again", "再次为订单 {order} 扣款"),
            timeline_mark: Commit,
        }
        KnowsKey { order } => {
            rank: Detail,
            text: ("knows the key of order {order}, and charges nothing", "认出订单 {order} 的幂等键，不再扣款"),
        }
        Commits { order } => { rank: Detail, text: ("commits order {order}", "提交订单 {order}") }
        GoesAlone => {
            rank: Major, text: ("stops waiting for the standby", "不再等待备库"),
            timeline_mark: Role, begins_state: ("alone", "独自提交"), tint: FAILED,
        }
        Rejoins => {
            rank: Major, text: ("waits for the standby again", "重新等待备库"),
            timeline_mark: Role, ends_state: true,
        }
        Promotes => { rank: Major, text: ("promotes the standby", "提升备库"), timeline_mark: Role }
        TakesOver => {
            rank: Major, text: ("becomes the primary", "成为主库"),
            timeline_mark: Role, begins_state: ("primary", "主库"), tint: WARNING,
        }
        Deletes { orders } => {
            rank: Major, text: ("deletes all orders ({orders})", "删除全部 {orders} 笔订单"),
            timeline_mark: Commit,
        }
        Restores { orders } => {
            rank: Major, text: ("gets orders back from the backup ({orders})", "从备份恢复 {orders} 笔订单"),
            timeline_mark: Commit,
        }
        DeclinesCard { order } => {
            rank: Detail, text: ("declines the card of order {order}", "拒绝订单 {order} 的银行卡"),
        }
        ToldOfCard { call } => {
            rank: Detail, text: ("learns that the card of {} is declined", "得知{} 的银行卡被拒", title(call)),
        }
        Stands { term } => {
            rank: Major, text: ("stands for election in term {term}", "参加任期 {term} 的竞选"),
            timeline_mark: Role,
        }
        Elected { term } => {
            rank: Major, text: ("wins term {term}", "赢得任期 {term}"),
            timeline_mark: Role, begins_state: ("leader", "领导者"), tint: WARNING,
        }
        Follows => { rank: Major, text: ("becomes a follower", "成为跟随者"), timeline_mark: Role, ends_state: true }
        Declines => {
            rank: Detail, text: ("ignores a request that is meant for another part", "不受理发给其他部件的请求"),
        }
    }}
}

/// Level numbers from this one on stand for the built-in briefs.
const FIRST_BRIEF: u8 = 10;

/// The requests without arguments, as scripts write them.
const PLAIN: [(&str, Request); 8] = [
    ("order", Request::Order),
    ("open", Request::Open),
    ("close", Request::Close),
    ("delete", Request::Delete),
    ("restore", Request::Restore),
    ("rush", Request::Rush),
    ("end-rush", Request::EndRush),
    ("decline-cards", Request::DeclineCards),
];

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        let title = |call: &Call| request_name(call.request, lang);
        phrases! { lang, match timer {
            Timer::Tick => say("periodic timer", "周期定时器"),
            Timer::Raft(raft::Timer::Election) => say("election timeout", "选举超时"),
            Timer::Raft(raft::Timer::Quorum) => say("check for a majority", "检查多数派"),
            Timer::Raft(raft::Timer::Silence) => say("silence of the leader", "领导者没有音讯"),
            Timer::Beat | Timer::Raft(_) => say("heartbeat timer", "心跳定时器"),
            Timer::Work => say("end of a query", "查询结束"),
            Timer::Alone => say("standby timeout", "等待备库超时"),
            Timer::Retry(call) => say("retry of {}", "重试{}", title(call)),
            Timer::Timeout(call) => say("timeout of {}, attempt {}", "{} 第 {} 次尝试超时", title(call), call.attempt),
            Timer::Refusal(_, call) => say(
                "refusal of {}, attempt {}",
                "{} 第 {} 次尝试的拒付通知", title(call), call.attempt),
            Timer::Receipt(_, call) => say(
                "receipt for {}, attempt {}",
                "{} 第 {} 次尝试的回执", title(call), call.attempt),
        }}
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Order => say("new order", "新订单"),
            Request::Open => say("open the shop", "开店"),
            Request::Close => say("close the shop", "关店"),
            Request::Delete => say("delete all orders", "删除全部订单"),
            Request::Restore => say("restore the backup", "恢复备份"),
            Request::Rush => say("begin a rush", "开始抢购"),
            Request::EndRush => say("end the rush", "结束抢购"),
            Request::DeclineCards => say("decline every seventh card", "每七张卡拒绝一张"),
            Request::Submit { level: FIRST_BRIEF.., .. } | Request::SubmitOwn { .. } => say(
                "hand in a design for a brief",
                "为一份委托提交设计"),
            Request::Submit { level, .. } => say("hand in a design for level {level}", "提交第 {level} 关的设计"),
        }}
    }
    fn reply(order: &u32, lang: Lang) -> String {
        say!(lang, "order {order} is confirmed", "订单 {order} 已确认")
    }
    fn parse_request(words: &str) -> Option<Request> {
        let Some(rest) = words.strip_prefix("submit ") else {
            return PLAIN.iter().find(|(word, _)| *word == words).map(|(_, request)| *request);
        };
        let (level, choices) = rest.split_once(' ').unwrap_or((rest, ""));
        let choices = Choices::parse(choices).ok()?;
        match level.parse() {
            Ok(level) => Some(Request::Submit { level, choices: choices.values() }),
            Err(_) => Some(Address::of(Level::of_task(level).ok()?, choices).submission()),
        }
    }
    fn print_request(request: &Request) -> String {
        if let Some(Address { level, choices, .. }) =
            Address::submitted(*request).filter(|it| it.level.brief().is_some())
        {
            return format!("submit {} {}", level.task().unwrap_or_default(), choices.words(" ")).trim_end().to_owned();
        }
        if let Request::Submit { level, choices } = request {
            let words = Choices::from_values(*choices).map(|choices| choices.words(" ")).unwrap_or_default();
            return format!("submit {level} {words}").trim_end().to_owned();
        }
        PLAIN.iter().find(|(_, plain)| plain == request).map_or("", |(word, _)| word).to_owned()
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(params: &kit::session::Params) -> &'static [&'static str] {
        const ALL: [&str; 8] = [
            "U open",
            "U close",
            "U submit 1 servers=2",
            "D1 delete",
            "U rush",
            "U end-rush",
            "P decline-cards",
            "BK restore",
        ];
        let has_backup = <Self as kit::session::Lesson>::protocol(params).design.backup().is_some();
        if has_backup { &ALL } else { &ALL[..ALL.len() - 1] }
    }
    fn handler(world: &ShopWorld, node: NodeId, handled: Handled<'_, Shop>) -> &'static str {
        let (on_message, on_timer) = match world.protocol().design.part(node) {
            Part::Users => ("users::end_attempt", "users::on_timer"),
            Part::Balancer => ("balancer::on_message", "balancer::on_timer"),
            Part::Provider => ("provider::on_message", "provider::on_timer"),
            Part::Database(_) => ("database::on_message", "database::on_timer"),
            Part::Server(_) => ("server::on_message", "server::on_timer"),
            Part::Cache(_) => ("cache::on_message", "on_timer"),
            Part::Monitor => ("monitor::on_message", "monitor::on_timer"),
            Part::Backup => ("backup::on_message", "backup::on_timer"),
        };
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::Raft(_)) => "replica::on_message",
            Handled::Timer(Timer::Raft(_)) => "replica::on_timer",
            Handled::Message(_) => on_message,
            Handled::Timer(Timer::Work) => "carry_out",
            Handled::Timer(_) => on_timer,
            Handled::Request(_) => "on_request",
        }
    }
}
