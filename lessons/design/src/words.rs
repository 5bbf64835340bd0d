//! The shop's messages, notes and requests in words.

use crate::DesignLesson as This;
use crate::books::ShopWorld;
use crate::protocol::{Call, Message, Note, Part, Request, Shop, Timer, Wait, is_order};
use crate::scorecard::{Address, Choices, Level};
use crate::view::{FAILED, ORDER, WARNING, name};
use ::raft::protocol as raft;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

fn chip(call: &Call) -> (String, Tint) {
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
        Ask(call, _) if call.attempt > 1 => Client Asks "R" "on_message" ("try {}:", "第 {} 次：", call.attempt) + {chip(call)};
        Ask(call, _) if is_order(call.request) => Client Asks "O" "on_message" ("order", "订单") + {chip(call)};
        Ask(call, _) => Client Asks "V" "on_message" ("request", "请求") + {chip(call)};
        Answer(call, false) => Client Answers "no" "on_message" ("failed", "失败") + {chip(call)};
        Answer(call, true) if is_order(call.request) => Client Answers "A" "on_message" ("confirmed", "已确认") + {chip(call)};
        Answer(call, true) => Client Answers "A" "on_message" ("page for", "页面") + {chip(call)};
        Probe => Periodic Asks "P" "on_message" ("probe", "探测");
        Healthy => Periodic Answers "H" "on_message" ("healthy", "健康");
        Get(call, _) => Data Asks "G" "on_message" ("look up", "查缓存") + {chip(call)};
        Got(call, true) => Data Answers "Y" "on_message" ("hit", "命中") + {chip(call)};
        Got(call, false) => Data Answers "M" "on_message" ("miss", "未命中") + {chip(call)};
        Put(page) => Data Asks "W" "on_message" ("keep page {page}", "存入页面 {page}");
        Query(call) if is_order(call.request) => Data Asks "Q" "on_message" ("store", "保存") + {chip(call)};
        Query(call) => Data Asks "Q" "on_message" ("read", "读取") + {chip(call)};
        Queried(call, true) => Data Answers "D" "on_message" ("done", "完成") + {chip(call)};
        Queried(call, false) => Data Answers "no" "on_message" ("not primary", "不是主库") + {chip(call)};
        Charge(call) => Vote Asks "C" "on_message" ("charge", "扣款") + {chip(call)};
        Charged(call) => Vote Answers "$" "on_message" ("charged", "已扣款") + {chip(call)};
        Declined(call) => Vote Answers "no" "on_message" ("declined", "卡被拒") + {chip(call)};
        Ship(from, entries) => Data Asks "S" "on_message" ("log", "日志"),
            ("the log from {from} to {}", "日志，从 {from} 到 {}", *from as usize + entries.len());
        Holds(length) => Data Acks "ok" "on_message" ("holds {length}", "已有 {length} 条");
        Beat(_) => Periodic Asks "B" "on_message" ("heartbeat", "心跳");
        Lease(_) => Periodic Answers "L" "on_message" ("lease", "租约");
        Promoted => Control Asks "N" "on_message" ("new primary", "新主库");
        Raft(PreVote(_)) => Vote Asks "PV" "on_message" ("would you vote?", "会投我吗？");
        Raft(PreVoteReply(reply)) if reply.vote_granted => Vote Answers "VR" "on_message" ("would vote", "会投");
        Raft(RequestVote(ask)) => Vote Asks "RV" "on_message" ("vote? term {}", "任期 {} 请投票", ask.term);
        Raft(RequestVoteReply(reply)) if reply.vote_granted => Vote Answers "VR" "on_message" ("my vote", "投你一票");
        Raft(PreVoteReply(_) | RequestVoteReply(_)) => Vote Answers "no" "on_message" ("no vote", "不投");
        Raft(AppendEntries(append)) if append.entries.is_empty() => Periodic Asks "B" "on_message" ("heartbeat", "心跳");
        Raft(AppendEntries(append)) => Data Asks "AE" "on_message" ("entries: {}", "{} 个条目", append.entries.len());
        Raft(_) => Data Acks "AR" "on_message" ("reply", "答复");
        Leads(term) => Periodic Asks "T" "on_message" ("I lead term {term}", "我领导任期 {term}");
        Fetch(_) => Periodic Asks "F" "on_message" ("what is new?", "有什么新的？");
        Copy(_, orders) => Periodic Answers "K" "on_message" ("orders: {}", "{} 笔订单", orders.count());
        Restore(orders) => Control Asks "X" "on_message" ("restore {}", "恢复 {} 笔", orders.count());
    }}
}

pub fn note(note: &Note, world: Option<&ShopWorld>, lang: Lang) -> NoteRow {
    use Note::*;
    let of = |call: &Call| request_name(call.request, lang);
    kit::notes! { world, lang, match note {
        Ended { call, is_served: true } => Detail ("gets the answer to {}", "收到{} 的答复", of(call));
        Ended { call, is_served: false } => Detail ("gives up on {}", "放弃{}", of(call));
        TimedOut { call } => Detail ("has no answer to {} in time", "没有按时收到{} 的答复", of(call));
        NoServer { call } => Detail ("has no server for {}", "没有服务器可以处理{}", of(call));
        Removes { server } => Major ("stops using {}", "不再使用 {}", name(world.protocol(), *server)), mark Role;
        Readmits { server } => Major ("uses {} again", "重新使用 {}", name(world.protocol(), *server)), mark Role;
        Queues { call, .. } => Detail ("queues {}", "让{} 排队", of(call));
        Refuses { call, .. } => Detail ("refuses {}, because its queue is full", "队列已满，拒绝{}", of(call));
        Fails { call, wait } => Detail ("fails {} for want of {}", "处理{} 失败，原因在{}", of(call), wait_name(*wait, lang));
        Defers { order } => Detail ("will charge order {order} later", "稍后再为订单 {order} 扣款");
        BreakerOpens => Major ("opens its breaker", "断开熔断器"), mark Role, begins ("breaker open", "已熔断") {WARNING};
        BreakerCloses => Major ("closes its breaker", "闭合熔断器"), mark Role, ends state;
        Charges { order } => Detail ("charges order {order}", "为订单 {order} 扣款");
        ChargesAgain { order } => Major ("charges order {order} again", "再次为订单 {order} 扣款"), mark Commit;
        KnowsKey { order } => Detail ("knows the key of order {order}, and charges nothing", "认出订单 {order} 的幂等键，不再扣款");
        Commits { order } => Detail ("commits order {order}", "提交订单 {order}");
        GoesAlone => Major ("stops waiting for the standby", "不再等待备库"), mark Role, begins ("alone", "独自提交") {FAILED};
        Rejoins => Major ("waits for the standby again", "重新等待备库"), mark Role, ends state;
        Promotes => Major ("promotes the standby", "提升备库"), mark Role;
        TakesOver => Major ("becomes the primary", "成为主库"), mark Role, begins ("primary", "主库") {WARNING};
        Deletes { orders } => Major ("deletes all orders ({orders})", "删除全部 {orders} 笔订单"), mark Commit;
        Restores { orders } => Major ("gets orders back from the backup ({orders})", "从备份恢复 {orders} 笔订单"), mark Commit;
        DeclinesCard { order } => Detail ("declines the card of order {order}", "拒绝订单 {order} 的银行卡");
        ToldOfCard { call } => Detail ("learns that the card of {} is declined", "得知{} 的银行卡被拒", of(call));
        Stands { term } => Major ("stands for election in term {term}", "参加任期 {term} 的竞选"), mark Role;
        Elected { term } => Major ("wins term {term}", "赢得任期 {term}"), mark Role, begins ("leader", "领导者") {WARNING};
        Follows => Major ("becomes a follower", "成为跟随者"), mark Role, ends state;
        Declines => Detail ("ignores a request that is meant for another part", "不受理发给其他部件的请求");
    }}
}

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
        let of = |call: &Call| request_name(call.request, lang);
        phrases! { lang, match timer {
            Timer::Tick => say("periodic timer", "周期定时器"),
            Timer::Raft(raft::Timer::Election) => say("election timeout", "选举超时"),
            Timer::Raft(raft::Timer::Quorum) => say("check for a majority", "检查多数派"),
            Timer::Raft(raft::Timer::Silence) => say("silence of the leader", "领导者没有音讯"),
            Timer::Beat | Timer::Raft(_) => say("heartbeat timer", "心跳定时器"),
            Timer::Work => say("end of a query", "查询结束"),
            Timer::Alone => say("standby timeout", "等待备库超时"),
            Timer::Retry(call) => say("retry of {}", "重试{}", of(call)),
            Timer::Timeout(call) => say("timeout of {}, attempt {}", "{} 第 {} 次尝试超时", of(call), call.attempt),
            Timer::Refusal(_, call) => say("refusal of {}, attempt {}", "{} 第 {} 次尝试的拒付通知", of(call), call.attempt),
            Timer::Receipt(_, call) => say("receipt for {}, attempt {}", "{} 第 {} 次尝试的回执", of(call), call.attempt),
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
            Request::Submit { level: 10.., .. } | Request::SubmitOwn { .. } => say("hand in a design for a brief", "为一份委托提交设计"),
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
        if has_backup { &ALL } else { &ALL[..7] }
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
