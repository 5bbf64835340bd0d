//! The wording of events, and the words of scripts.

use super::SelfHealingLesson;
use super::parts::{REPLICAS, System, name};
use super::view::FAILED;
use super::view::plates::{numbered, placements};
use crate::protocol::{
    CRASHES, Cause, HANGS, Healing, Message, Mode, Node, Note, Plan, Request, STARTS_SLOWLY, Strategy, Timer,
};
use engine::i18n::{Lang, Text};
use engine::sim::{Lie, NodeId};
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};
use kit::{joined, phrases};

/// The bugs of a worker, with their names in scripts and on the page.
#[rustfmt::skip]
static BUGS: [(Lie, &str, Text); 3] = [
    (CRASHES, "crashes", Text::new("its process keeps crashing", "进程反复崩溃")),
    (HANGS, "hangs", Text::new("its process hangs", "进程卡死")),
    (STARTS_SLOWLY, "starts-slowly", Text::new("its process starts slowly", "进程启动缓慢")),
];

/// A plan in one line.
fn plan(plan: &Plan, lang: Lang) -> String {
    let instances = REPLICAS.iter().zip(plan.instances).filter_map(|(name, instance)| {
        let it = instance?;
        let verb = if it.run { lang.pick("runs", "运行") } else { lang.pick("stops", "停止") };
        Some(format!("H{} {verb} {name}{}", it.host + 1, it.image))
    });
    format!("v{}: {}", plan.version, joined(instances, ", "))
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Start { incarnation, .. } => {
            kind: Control, exchange: Asks, letters: "S", handler: "on_start",
            label: ("start", "启动"), chip: numbered('#', *incarnation),
        }
        Kill(number) => {
            kind: Control, exchange: Asks, letters: "K", handler: "on_kill",
            label: ("kill", "终止"),
            description: ("kill #{number}", "终止 #{number}"),
        }
        Started(number) => {
            kind: Control, exchange: Answers, letters: "u", handler: "supervise",
            label: ("started", "已启动"), chip: numbered('#', *number),
            description: ("#{number} is up", "#{number} 已启动"),
        }
        Exit { incarnation, .. } => {
            kind: Control, exchange: Answers, letters: "X", handler: "supervise",
            label: ("exited", "已退出"), chip: numbered('#', *incarnation),
            description: ("#{incarnation} has exited", "#{incarnation} 已退出"),
        }
        Call(number) => {
            kind: Data, exchange: Asks, letters: "A", handler: "work",
            label: ("call", "调用"), chip: numbered('#', *number),
            description: ("call to #{number}", "调用 #{number}"),
        }
        Return(_, false) => {
            kind: Data, exchange: Answers, letters: "no", handler: "work",
            label: ("refused", "拒绝"),
            description: ("refused", "被拒绝"),
        }
        Return(..) => { kind: Data, exchange: Answers, letters: "ok", handler: "work", label: ("answer", "答复") }
        Probe(_) => { kind: Periodic, exchange: Asks, letters: "P", handler: "on_probe", label: ("probe", "探针") }
        Health { ready: true, .. } => {
            kind: Periodic, exchange: Acks, letters: "Y", handler: "on_health",
            label: ("ready", "就绪"),
            description: ("live and ready", "存活且就绪"),
        }
        Health { live: true, .. } => {
            kind: Vote, exchange: Answers, letters: "N", handler: "on_health",
            label: ("alive, unready", "存活但未就绪"),
            description: ("live but unready", "存活但未就绪"),
        }
        Health { .. } => {
            kind: Vote, exchange: Answers, letters: "N", handler: "on_health",
            label: ("not alive", "未存活"),
            description: ("liveness check failed", "存活检查失败"),
        }
        Ping => {
            kind: Periodic, exchange: Asks, letters: "?", handler: "on_message",
            label: ("ping", "连接检查"),
            description: ("connection check", "连接检查"),
        }
        Pong => { kind: Periodic, exchange: Acks, letters: "ok", handler: "work", label: ("answer", "答复") }
        Job(_) => { kind: Data, exchange: Asks, letters: "J", handler: "on_job", label: ("startup job", "启动查询") }
        Done(number) => {
            kind: Data, exchange: Answers, letters: "O", handler: "work",
            label: ("startup data", "启动数据"),
            description: ("data for #{number}", "给 #{number} 的数据"),
        }
        Endpoints(_, ready) => {
            kind: Periodic, exchange: Asks, letters: "E", handler: "receive",
            label: ("{} ready", "就绪 {}", ready.count_ones()),
        }
        Ask(_) => { kind: Client, exchange: Asks, letters: "A", handler: "work", label: ("request", "请求") }
        Answer(_) => { kind: Client, exchange: Answers, letters: "ok", handler: "receive", label: ("answer", "答复") }
        Watch => {
            kind: Control, exchange: Asks, letters: "W", handler: "relay",
            label: ("subscribe", "订阅"),
            description: ("subscription", "订阅"),
        }
        State(it) => {
            kind: Data, exchange: Asks, letters: "=", handler: "next_plan",
            label: ("plan {}", "计划 {}", placements(&it.plan, lang)), chip: numbered('v', it.plan.version),
            description: ("snapshot with plan {}", "快照，含计划 {}", plan(&it.plan, lang)),
        }
        Propose(next) => {
            kind: Vote, exchange: Asks, letters: "L", handler: "compare_and_set",
            label: ("plan based on", "新计划，基于"), chip: numbered('v', next.version.saturating_sub(1)),
            description: ("plan {}", "计划 {}", plan(next, lang)),
        }
        Conflict => {
            kind: Vote, exchange: Answers, letters: "C", handler: "on_message",
            label: ("rejected", "拒绝"),
            description: ("conflict", "冲突"),
        }
        Stopped(name, _) => {
            kind: Control, exchange: Answers, letters: "T", handler: "on_host_report",
            label: ("{} has stopped", "{} 已停止", REPLICAS[usize::from(*name)]),
        }
        Alive | AliveAt(_) => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_host_report",
            label: ("heartbeat", "心跳"),
        }
    }}
}

#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&System>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Launched(number) => {
            rank: Minor, text: ("launches process #{number}", "启动进程 #{number}"),
            history_label: ("starts", "启动"), ends_state: true,
        }
        Crashed => {
            rank: Major, text: ("loses its process in a crash", "的进程崩溃"),
            history_label: ("exits", "退出"), begins_state: ("has no process", "没有进程"), tint: FAILED,
        }
        Starts(id) => { rank: Minor, text: ("tells {} to start a new process", "命令 {} 启动新进程", name(world, *id)) }
        Up(id) => {
            rank: Major,
            text: ("learns that {}'s new process is running", "得知 {} 的新进程已在运行", name(world, *id)),
            timeline_mark: Commit,
        }
        Kills(id, Cause::Planned) => {
            rank: Minor, text: ("tells {} to stop its process", "命令 {} 停止进程", name(world, *id)),
            timeline_mark: Role, history_label: ("kills", "终止"),
        }
        Kills(id, Cause::Liveness) => {
            rank: Major,
            text: (
                "decides to kill {}'s process after too many failed probes",
                "因探测失败过多，决定终止 {} 的进程",
                name(world, *id),
            ),
            timeline_mark: Role, history_label: ("kills", "终止"),
        }
        Kills(id, Cause::Startup) => {
            rank: Major,
            text: (
                "decides to kill {}'s process at its startup deadline",
                "因启动期限已到，决定终止 {} 的进程",
                name(world, *id),
            ),
            timeline_mark: Role, history_label: ("kills", "终止"),
        }
        Gone(id) => {
            rank: Detail, text: ("learns that {}'s process has stopped", "得知 {} 的进程已停止", name(world, *id)),
        }
        Exited(id) => {
            rank: Minor,
            text: ("learns that {}'s process has exited unexpectedly", "得知 {} 的进程意外退出", name(world, *id)),
            timeline_mark: Role,
        }
        GivesUp => {
            rank: Major,
            text: (
                "has no restart left, gives up and begins to stop its children",
                "已用完重启次数，于是放弃并开始停止子进程",
            ),
            timeline_mark: Role,
            history_label: ("gives up", "放弃"),
            begins_state: ("has given up", "已放弃"),
            tint: FAILED,
        }
        Busy => {
            rank: Major,
            text: (
                "refuses to redeploy until it knows that all workers run",
                "在确认所有进程都在运行之前，拒绝重新部署",
            ),
        }
        Accepted(id) => {
            rank: Major, text: ("accepts a new plan from {}", "接受 {} 的新计划", name(world, *id)),
            timeline_mark: Commit, history_label: ("accepts", "接受"),
        }
        Rejected(id) => {
            rank: Minor, text: ("rejects an outdated plan from {}", "拒绝 {} 的过时计划", name(world, *id)),
            history_label: ("rejects", "拒绝"),
        }
        Forgotten(id) => {
            rank: Major,
            text: (
                "declares {} lost, so that its replicas may move",
                "宣告 {} 报废，允许迁走其上的副本",
                name(world, *id),
            ),
        }
        Ignored(version) => {
            rank: Major,
            text: ("ignores plan v{version}, having obeyed a newer one", "已执行过更新的计划，因此忽略计划 v{version}"),
            timeline_mark: Role, history_label: ("too old", "计划过时"),
        }
    }}
}

impl Wording for SelfHealingLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Work => say("periodic work", "周期任务"),
            Timer::Repeat => say("resend", "重发"),
            Timer::Loaded => say("slow start", "缓慢启动"),
            Timer::Probe => say("next probe", "下次探测"),
            Timer::Timeout => say("timeout", "超时"),
            Timer::Deadline => say("pause or startup deadline", "退避或启动期限"),
            Timer::Job(lane) => say("job {}", "查询 {}", u32::from(*lane) + 1),
            Timer::Resync => say("resync", "重新同步"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Exit => say("exit once", "退出一次"),
            Request::Start => say("start the root", "启动根监督者"),
            Request::Strategy(strategy) => say("use {}", "改用 {}", strategy.name()),
            Request::Ask => say("send a request", "发送请求"),
            Request::Redeploy(count) => say("redeploy {count}", "重新部署 {count} 个"),
            Request::Threshold(count) => say("set threshold {count}", "失败阈值设为 {count}"),
            Request::Limit(count) => say("start {count} at a time", "同时启动 {count} 个"),
            Request::Scale(count) => say("scale to {count}", "副本数设为 {count}"),
            Request::Image(image) => say("use image {image}", "改用镜像 {image}"),
            Request::Forget(host) => say("declare H{host} lost", "宣告 H{host} 报废"),
        } }
    }
    fn reply(served: &bool, lang: Lang) -> String {
        phrases! { lang, match served {
            true => say("served", "已处理"),
            false => say("no worker is ready", "没有就绪的进程"),
        } }
    }
    fn serves(served: &bool) -> bool {
        *served
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(params: &kit::session::Params) -> &'static [&'static str] {
        match crate::setup::mode(params) {
            Mode::Supervisor => &["W1 exit", "R start", "S1 one_for_one", "S1 rest_for_one", "S1 one_for_all"],
            Mode::Probes => &["K threshold 5", "K limit 12"],
            Mode::Reconcile => &["A forget H1"],
        }
    }
    /// Builds every request with the number at the end of `words`, and returns the one that prints as `words`.
    fn parse_request(words: &str) -> Option<Request> {
        use Request::{Ask, Exit, Forget, Image, Limit, Redeploy, Scale, Start, Threshold};
        let n = words.trim_start_matches(|letter: char| !letter.is_ascii_digit()).parse().unwrap_or(0);
        let all = [Exit, Start, Ask, Redeploy(n), Threshold(n), Limit(n), Scale(n), Image(n), Forget(n)];
        all.into_iter()
            .chain(Strategy::ALL.map(Request::Strategy))
            .find(|request| Self::print_request(request) == words)
    }
    fn print_request(request: &Request) -> String {
        let (word, number) = match request {
            Request::Exit => return "exit".to_owned(),
            Request::Start => return "start".to_owned(),
            Request::Ask => return "ask".to_owned(),
            Request::Strategy(strategy) => return strategy.name().to_owned(),
            Request::Redeploy(count) => ("redeploy ", count),
            Request::Threshold(count) => ("threshold ", count),
            Request::Limit(count) => ("limit ", count),
            Request::Scale(count) => ("scale ", count),
            Request::Image(image) => ("image ", image),
            Request::Forget(host) => ("forget H", host),
        };
        format!("{word}{number}")
    }
    /// The bugs that a node can be given. A supervised worker can only crash, the first of [`BUGS`].
    fn lies(world: &System, node: NodeId) -> Vec<LieChoice> {
        let count = match (world.protocol().mode, node.0 < world.protocol().workers) {
            (Mode::Supervisor, true) => 1,
            (Mode::Probes, true) => BUGS.len(),
            _ => 0,
        };
        BUGS[..count].iter().map(|(lie, _, label)| LieChoice { label: label.clone(), lie: *lie }).collect()
    }
    fn lie(_: &System, lie: Lie, lang: Lang) -> Option<String> {
        let (_, _, label) = BUGS.iter().find(|(bug, ..)| *bug == lie)?;
        Some(label.get(lang).to_owned())
    }
    fn parse_lie(_: &System, words: &str) -> Option<Lie> {
        let (bug, ..) = BUGS.iter().find(|(_, script_name, _)| *script_name == words)?;
        Some(*bug)
    }
    fn print_lie(_: &System, lie: Lie) -> Option<String> {
        let &(_, script_name, _) = BUGS.iter().find(|(bug, ..)| *bug == lie)?;
        Some(script_name.to_owned())
    }
    #[rustfmt::skip]
    fn handler(world: &System, node: NodeId, handled: Handled<'_, Healing>) -> &'static str {
        match (world.node(node), handled) {
            (_, Handled::Boot) => "boot",
            (Some(Node::Kubelet(_)), Handled::Message(Message::Started(_) | Message::Exit { .. })) => "on_report",
            (Some(Node::Cache(_)), Handled::Message(_)) => "relay",
            (Some(Node::Host(_)), Handled::Message(_)) => "obey",
            (_, Handled::Message(handled)) => message(handled, Wanted::Style).handler,
            (Some(Node::Store(_)), Handled::Request(_)) => "edit",
            (Some(Node::Balancer(_)), Handled::Request(_)) => "route",
            (_, Handled::Request(_)) => "on_request",
            (_, Handled::Timer(Timer::Probe)) => "probe",
            (_, Handled::Timer(Timer::Deadline)) => "review",
            (Some(Node::Kubelet(_)), _) => "judge",
            (Some(Node::Process(_)), _) => "wake",
            (Some(Node::Store(_)), _) => "resync",
            (Some(Node::Host(_)), _) => "subscribe",
            _ => "on_timer",
        }
    }
}
