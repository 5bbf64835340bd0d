//! The wording of messages, timers, notes and requests, and of the modules' hidden defects, which the engine calls
//! lies.

use super::RedundancyLesson as This;
use super::parts::Plant;
use super::view::plates::version;
use super::view::{BAD, GOOD};
use crate::protocol::{Ask, Cause, HOLLOW, Job, Message, Note, OFF, Redundancy, STUCK, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};

/// Each lie with its name in scripts and its description.
#[rustfmt::skip]
static LIES: [(Lie, &str, Text); 3] = [
    (HOLLOW, "hollow", Text::new("it looks healthy but gives no results", "看似正常，却不出结果")),
    (STUCK, "stuck", Text::new("its worker hangs", "工作线程卡死")),
    (OFF, "off", Text::new("its takeover is switched off", "自动接管被关闭")),
];

/// The name of a version.
pub fn letter(version: u16) -> &'static str {
    ["A", "B", "C", "?"][usize::from(version.min(3))]
}

/// The reason for a halt, short enough for a badge.
pub fn cause(cause: Cause, lang: Lang) -> &'static str {
    match cause {
        Cause::Poison(_) => lang.pick("bug", "缺陷"),
        Cause::Room(_) => lang.pick("no power", "断电"),
        Cause::Broken => lang.pick("broken", "已停用"),
        Cause::Worn => lang.pick("failed", "失效"),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let poison = |target: &u16| This::request(&Ask::Poison(*target), lang);
    let halt = |why: &Cause| say!(lang, "halt: {}", "停机：{}", cause(*why, lang));
    kit::messages! { wanted, match message {
        Request(Some(target)) => {
            kind: Client, exchange: Asks, letters: "Q!", handler: "dispatch",
            label: ("poison for", "致命请求"), chip: version(*target),
            description: {poison(target)},
        }
        Request(None) => { kind: Client, exchange: Asks, letters: "Q", handler: "dispatch", label: ("request", "请求") }
        Answer(true) => {
            kind: Client, exchange: Answers, letters: "ok", handler: "on_message",
            label: ("served", "成功"),
        }
        Answer(false) => {
            kind: Client, exchange: Answers, letters: "E", handler: "on_message",
            label: ("failed", "失败"),
        }
        Work(Job { poison: Some(target), .. }) => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_work",
            label: ("poison for", "致命请求"), chip: version(*target),
            description: {poison(target)},
        }
        Work(_) => { kind: Data, exchange: Asks, letters: "W", handler: "on_work", label: ("job", "任务") }
        Result(_) => { kind: Data, exchange: Answers, letters: "R", handler: "on_result", label: ("result", "结果") }
        Busy(_) => {
            kind: Data, exchange: Answers, letters: "B", handler: "on_busy",
            label: ("too busy", "太忙"),
            description: ("busy", "繁忙"),
        }
        Advertisement { priority: 0, .. } => {
            kind: Vote, exchange: Asks, letters: "H0", handler: "on_advertisement",
            label: ("I resign", "我让位"),
        }
        Advertisement { is_starting: true, .. } => {
            kind: Vote, exchange: Asks, letters: "H", handler: "on_advertisement",
            label: ("I am starting", "我正在启动"),
        }
        Advertisement { priority, .. } => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_advertisement",
            label: ("heartbeat", "心跳"),
            description: ("heartbeat, priority {priority}", "心跳，优先级 {priority}"),
        }
        Drill(spare, _) => {
            kind: Control, exchange: Asks, letters: "D", handler: "on_drill",
            label: ("drill: test M{spare}", "演练：检验 M{spare}"),
            description: ("drill for M{spare}", "演练 M{spare}"),
        }
        Alive(_) => {
            kind: Control, exchange: Answers, letters: "d", handler: "credit",
            label: ("I am running", "进程在运行"),
        }
        Stop(why @ Cause::Broken) => {
            kind: Control, exchange: Asks, letters: "O", handler: "halt",
            label: ("out of service", "停用"),
            description: {halt(why)},
        }
        Stop(why @ Cause::Room(_)) => {
            kind: Control, exchange: Asks, letters: "T", handler: "halt",
            label: ("power off", "断电"),
            description: {halt(why)},
        }
        Stop(why) => {
            kind: Control, exchange: Asks, letters: "T", handler: "halt",
            label: ("common failure", "共因故障"),
            description: {halt(why)},
        }
        Restore(Cause::Room(_)) => {
            kind: Control, exchange: Asks, letters: "+", handler: "come_back",
            label: ("power on", "恢复供电"),
            description: ("back to service", "恢复运行"),
        }
        Restore(_) => {
            kind: Control, exchange: Answers, letters: "+", handler: "come_back",
            label: ("repaired", "已修好"),
            description: ("back to service", "恢复运行"),
        }
        Call => {
            kind: Control, exchange: Asks, letters: "!", handler: "on_call",
            label: ("repair me", "报修"),
            description: ("call for repair", "报修"),
        }
    }}
}

#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&Plant>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Served(_) => { rank: Major, text: ("has enough results, and serves a request", "收到足够的结果，完成一个请求") }
        Failed => { rank: Major, text: ("tells a client that its request has failed", "告知客户端请求失败") }
        Starts => {
            rank: Major, text: ("starts up in order to take over", "开始启动，准备接管"),
            timeline_mark: Role, begins_state: ("starts up", "正在启动"), tint: Tint(1),
        }
        TookOver => {
            rank: Major, text: ("takes over as an active module", "接管服务，成为主用模块"),
            timeline_mark: Role, history_label: ("takes over", "接管"), begins_state: ("is active", "主用"), tint: GOOD,
        }
        Ignores => {
            rank: Major,
            text: ("lets its takeover timer run out without taking over", "的接管定时器已到期，却没有接管"),
            timeline_mark: Role,
        }
        Yields => {
            rank: Major, text: ("steps back and becomes a spare", "退为备机"),
            timeline_mark: Role, ends_state: true,
        }
        Halted(Cause::Poison(_)) => {
            rank: Major, text: ("halts on a request that triggers its bug", "因请求触发了自身的缺陷而停机"),
            timeline_mark: Role,
            history_label: ("bug", "缺陷"),
            begins_state: ("halted by a bug", "因缺陷停机"),
            tint: BAD,
        }
        Halted(Cause::Room(room)) => {
            rank: Major, text: ("halts in the power cut of room {}", "因机房 {} 断电而停机", u32::from(*room) + 1),
            timeline_mark: Role, history_label: ("no power", "断电"), begins_state: ("has no power", "断电"), tint: BAD,
        }
        Halted(Cause::Broken) => {
            rank: Major, text: ("counts as broken, and halts", "被视为损坏而停机"),
            timeline_mark: Role,
            history_label: ("broken", "已停用"),
            begins_state: ("out of service", "已停用"),
            tint: BAD,
        }
        Halted(Cause::Worn) => {
            rank: Major, text: ("fails and needs a repair", "失效，需要维修"),
            timeline_mark: Role,
            history_label: ("failed", "失效"),
            begins_state: ("needs a repair", "等待修复"),
            tint: BAD,
        }
        Back => {
            rank: Major, text: ("returns to service", "恢复运行"),
            timeline_mark: Role, history_label: ("back", "恢复"), ends_state: true,
        }
        Drills(id) => {
            rank: Minor, text: ("begins a drill to test M{id}", "开始演练，检验 M{id}"),
            timeline_mark: Role, history_label: ("drill", "演练"),
        }
        Passed(id) => {
            rank: Major, text: ("records that M{id} has passed its drill", "记录 M{id} 通过演练"),
            timeline_mark: Role, history_label: ("passed", "通过"),
        }
        FoundBroken(id) => {
            rank: Major, text: ("gives up waiting for M{id}, and takes it out of service", "不再等待 M{id}，将它停用"),
            timeline_mark: Role,
        }
    }}
}

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Next => say("next request", "下次请求"),
            Timer::Deadline(_) => say("deadline", "截止时间"),
            Timer::Work => say("work timer", "处理定时器"),
            Timer::Advertise => say("next heartbeat", "下次心跳"),
            Timer::MasterDown => say("takeover timer", "接管定时器"),
            Timer::Start | Timer::SideStart => say("start timer", "启动定时器"),
            Timer::Drill => say("next drill", "下次演练"),
            Timer::DrillEnd => say("end of drill", "演练结束"),
            Timer::Restart => say("restart timer", "重启定时器"),
            Timer::Wear => say("next failure", "下次失效"),
            Timer::Call => say("next call", "再次报修"),
            Timer::Repair(id) => say("repair of M{id}", "维修 M{id}"),
        } }
    }
    fn request(request: &Ask, lang: Lang) -> String {
        phrases! { lang, match request {
            Ask::Work => say("ordinary request", "普通请求"),
            Ask::Poison(version) => say("poison for version {}", "针对版本 {} 的致命请求", letter(*version)),
            Ask::Trip(room) => say("cut power in room {}", "机房 {} 断电", u32::from(*room) + 1),
            Ask::Restore(room) => say("restore power in room {}", "机房 {} 恢复供电", u32::from(*room) + 1),
            Ask::Retire => say("resign", "主动让位"),
        } }
    }
    fn reply((): &(), _: Lang) -> String {
        String::new()
    }
    fn parse_request(words: &str) -> Option<Ask> {
        let each = |k| [Ask::Work, Ask::Retire, Ask::Poison(k), Ask::Trip(k), Ask::Restore(k)];
        (0..3).flat_map(each).find(|ask| Self::print_request(ask) == words)
    }
    fn print_request(request: &Ask) -> String {
        match *request {
            Ask::Work => "work".to_owned(),
            Ask::Poison(version) => format!("poison {}", letter(version)),
            Ask::Trip(room) => format!("trip {}", u32::from(room) + 1),
            Ask::Restore(room) => format!("restore {}", u32::from(room) + 1),
            Ask::Retire => "retire".to_owned(),
        }
    }
    fn lies(world: &Plant, node: NodeId) -> Vec<LieChoice> {
        let plant = world.protocol();
        let offered = LIES.iter().filter(|(lie, ..)| node < plant.front() && (plant.is_standby || *lie == HOLLOW));
        offered.map(|(lie, _, label)| LieChoice { label: label.clone(), lie: *lie }).collect()
    }
    fn lie(_: &Plant, lie: Lie, lang: Lang) -> Option<String> {
        let (.., description) = LIES.iter().find(|(known, ..)| *known == lie)?;
        Some(description.get(lang).to_owned())
    }
    fn parse_lie(_: &Plant, words: &str) -> Option<Lie> {
        let (lie, ..) = LIES.iter().find(|(_, name, _)| *name == words)?;
        Some(*lie)
    }
    fn print_lie(_: &Plant, lie: Lie) -> Option<String> {
        let &(_, name, _) = LIES.iter().find(|(known, ..)| *known == lie)?;
        Some(name.to_owned())
    }
    fn handler(world: &Plant, node: NodeId, handled: Handled<'_, Redundancy>) -> &'static str {
        let is_module = node < world.protocol().front();
        match handled {
            Handled::Boot if is_module => "boot_module",
            Handled::Boot => "boot",
            Handled::Request(Ask::Retire) => "retire",
            Handled::Request(_) => "on_request",
            Handled::Message(Message::Advertisement { .. }) if !is_module => "follow",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Next => "ask",
                Timer::Deadline(_) => "on_deadline",
                Timer::Work => "finish_job",
                Timer::Advertise => "on_interval",
                Timer::MasterDown => "on_silence",
                Timer::Start => "finish_start",
                Timer::SideStart => "work_aside",
                Timer::Drill => "begin_drill",
                Timer::DrillEnd if is_module => "on_timer",
                Timer::DrillEnd => "fail_drill",
                Timer::Restart => "come_back",
                Timer::Wear => "wear_out",
                Timer::Call => "call_workshop",
                Timer::Repair(_) => "finish_repair",
            },
        }
    }
}
