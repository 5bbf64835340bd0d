//! The wording of messages, notes, timers and requests.

use super::HdfsLesson;
use super::cluster::{Cluster, letter, names};
use super::plates::{DATA, STAMP, file_words, stamp_words};
use crate::protocol::{BAD_NIC, Hdfs, Message, Nodes, Note, Order, Reply, Request, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId};
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Wanted, Wording};
use kit::{join_with, phrases};

const HONEST: Lie = Lie(0);

#[rustfmt::skip]
fn order(order: Order, lang: Lang) -> String {
    match order {
        Order::Copy(block, to) => say!(lang, "copy file {0} to D{1}", "把文件 {0} 复制到 D{1}", letter(block), to),
        Order::Delete(block) => say!(lang, "delete file {0}", "删除文件 {0}", letter(block)),
        Order::Check(block) => say!(lang, "confirm that you run, as a holder of file {0}", "作为文件 {0} 的持有者，请确认你仍在运行", letter(block)),
        Order::Recover(block, stamp, _) => say!(lang, "recover file {0} with stamp {1}", "用世代戳 {1} 恢复文件 {0}", letter(block), stamp),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use {
        crate::protocol::Call::{Begin, Complete, NewStamp, Renew},
        Message::*,
    };
    let lang = wanted.lang();
    let (file, name) = (|block: &u16| (file_words(*block, lang), DATA), |block: &u16| letter(*block));
    kit::messages! { wanted, match message {
        Register(_) => {
            kind: Control, exchange: Asks, letters: "G", handler: "on_register",
            label: ("register", "注册"),
            description: ("request to register", "请求注册"),
        }
        Registered(_, number) => {
            kind: Control, exchange: Answers, letters: "G", handler: "at_data_node",
            label: ("registered", "已注册"),
            description: ("registration {number}", "注册号 {number}"),
        }
        Reregister(_) => {
            kind: Control, exchange: Asks, letters: "!", handler: "at_data_node",
            label: ("register again", "请重新注册"),
        }
        Heartbeat(_) => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_heartbeat",
            label: ("heartbeat", "心跳"),
        }
        Orders(_, orders) if orders.is_empty() => {
            kind: Periodic, exchange: Acks, letters: "ok", handler: "at_data_node",
            label: ("no orders", "没有命令"),
        }
        Orders(_, orders) => {
            kind: Control, exchange: Asks, letters: "!", handler: "obey",
            label: {match &orders[0] {
                Order::Copy(block, to) => Capsule::new(say!(lang, "copy {} to D{to}", "把 {} 复制到 D{to}", name(block))),
                Order::Delete(block) => Capsule::new(lang.pick("delete", "删除")).with_chip(file(block)),
                Order::Check(_) => Capsule::new(lang.pick("still there?", "还在吗？")),
                Order::Recover(block, ..) => Capsule::new(lang.pick("recover", "恢复")).with_chip(file(block)),
            }},
            description: {join_with(orders.iter().map(|it| order(*it, lang)), "; ")},
        }
        ReportNow => {
            kind: Control, exchange: Asks, letters: "!", handler: "at_data_node",
            label: ("report now", "请立即报告"),
            description: ("send a block report", "请发送块报告"),
        }
        Report(_, None, _) => {
            kind: Control, exchange: Answers, letters: "B", handler: "on_report",
            label: ("block report", "块报告"),
            description: ("full block report", "完整块报告"),
        }
        Report(_, Some(block), _) => {
            kind: Control, exchange: Answers, letters: "I", handler: "on_report",
            label: ("report", "报告"), chip: file(block),
            description: ("report on file {}", "文件 {} 的增量报告", name(block)),
        }
        Call(_, Begin(request)) => {
            kind: Client, exchange: Asks, letters: "A", handler: "on_call",
            label: {match request {
                Request::Put => Capsule::new(lang.pick("new file: where?", "新文件写到哪？")),
                Request::Get(_) => Capsule::new(lang.pick("where to read?", "到哪里读？")),
                Request::SetRep(block, 0) => Capsule::new(lang.pick("delete", "删除")).with_chip(file(block)),
                Request::SetRep(block, _) => Capsule::new(lang.pick("set replicas", "设置副本数")).with_chip(file(block)),
            }},
            description: {HdfsLesson::request(request, lang)},
        }
        Call(_, NewStamp(block, _)) => {
            kind: Client, exchange: Asks, letters: "S", handler: "on_call",
            label: ("new stamp?", "申请世代戳"),
            description: ("new stamp for file {}", "为文件 {} 申请新的世代戳", name(block)),
        }
        Call(_, Renew(_)) => {
            kind: Client, exchange: Asks, letters: "L", handler: "on_call",
            label: ("renew lease", "续租"),
            description: ("renew the lease", "续租"),
        }
        Call(_, Complete(block)) => {
            kind: Client, exchange: Asks, letters: "F", handler: "on_call",
            label: ("close", "关闭"), chip: file(block),
            description: ("close file {}", "关闭文件 {}", name(block)),
        }
        Located(_, block, stamp, nodes) => {
            kind: Client, exchange: Answers, letters: "a", handler: "at_client",
            label: {match stamp {
                1 => Capsule::new(say!(lang, "use {}", "使用 {}", names(Nodes::of(nodes)))),
                _ => Capsule::new(lang.pick("use", "使用")).carrying(stamp_words(*stamp, lang), STAMP),
            }},
            description: ("file {}: use {}", "文件 {}：请找 {}", name(block), names(Nodes::of(nodes))),
        }
        Answer(_, reply) => {
            kind: Client, exchange: Answers, letters: "a", handler: "at_client",
            label: {match reply {
                Reply::Written(_, count) => say!(lang, "closed: {count} replicas", "已关闭：{count} 个副本"),
                Reply::Done => say!(lang, "done", "已完成"),
                _ => say!(lang, "refused", "被拒绝"),
            }},
            description: {HdfsLesson::reply(reply, lang)},
        }
        Write(packet, true) => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_packet",
            label: ("damaged packet {}", "损坏的数据包 {}", packet.number),
            description: ("damaged data", "损坏的数据"),
        }
        Write(packet, _) => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_packet",
            label: ("packet {}", "数据包 {}", packet.number),
            description: ("packet {1} of file {0}", "文件 {0} 的数据包 {1}", name(&packet.block), packet.number),
        }
        Ack(packet, Nodes(0), _) => {
            kind: Data, exchange: Answers, letters: "K", handler: "acknowledge",
            label: ("ack {}", "确认 {}", packet.number),
            description: ("packet {} is stored", "数据包 {} 已保存", packet.number),
        }
        Ack(_, failed, _) => {
            kind: Control, exchange: Answers, letters: "E", handler: "acknowledge",
            label: ("{} failed", "{} 故障", names(*failed)),
            description: ("error at {}", "{} 出错", names(*failed)),
        }
        Read(block, _) => {
            kind: Client, exchange: Asks, letters: "R", handler: "at_data_node",
            label: ("read", "读取"), chip: file(block),
            description: ("read file {}", "读取文件 {}", name(block)),
        }
        Data(block, _, true) => {
            kind: Data, exchange: Asks, letters: "M", handler: "at_data_node",
            label: ("damaged", "已损坏"), chip: file(block),
            description: ("damaged data", "损坏的数据"),
        }
        Data(block, replica, _) => {
            kind: Data, exchange: Asks, letters: "M", handler: "at_data_node",
            label: {String::new()}, chip: file(block),
            description: {HdfsLesson::reply(&Reply::Read(*block, replica.len), lang)},
        }
        BadBlock(block, id) => {
            kind: Control, exchange: Asks, letters: "b", handler: "on_bad_block",
            label: ("damaged", "已损坏"), chip: file(block),
            description: ("file {0} from D{1} is damaged", "来自 D{1} 的文件 {0} 已损坏", name(block), id),
        }
        InitRecovery(block, stamp) => {
            kind: Vote, exchange: Asks, letters: "N", handler: "on_recovery",
            label: ("how long?", "有多长？"), chip: file(block),
            description: {order(Order::Recover(*block, *stamp, Nodes(0)), lang)},
        }
        Found(block, replica) => {
            kind: Vote, exchange: Answers, letters: "N", handler: "on_recovery",
            label: ("length {}", "长度 {}", replica.len),
            description: {HdfsLesson::reply(&Reply::Read(*block, replica.len), lang)},
        }
        Truncate(block, _, len) => {
            kind: Vote, exchange: Asks, letters: "T", handler: "on_recovery",
            label: ("cut to {len}", "截断到 {len}"),
            description: ("cut file {} to length {len}", "把文件 {} 截断到长度 {len}", name(block)),
        }
    }}
}

pub fn note(note: &Note, world: Option<&Cluster>, lang: Lang) -> NoteRow {
    use Note::*;
    let (name, last) = (|block: &u16| letter(*block), world.map_or(0, |world| world.protocol().packets));
    kit::notes! { world, lang, match note {
        LeftSafeMode => {
            rank: Major, text: ("leaves safe mode and allows writes", "退出安全模式，允许写入"),
            timeline_mark: Role,
        }
        Placed(block, nodes) => {
            rank: Minor, text: ("chooses {1} to store file {0}", "选择 {1} 来保存文件 {0}", name(block), names(*nodes)),
            history_label: ("nodes chosen", "选定节点"),
        }
        Acked(block, count) if *count == last => {
            rank: Minor, text: ("learns that all of file {} is stored", "得知文件 {} 已全部保存", name(block)),
            ends_state: true,
        }
        Acked(block, count) => {
            rank: Detail,
            text: (
                "learns that packet {count} of file {} is stored",
                "得知文件 {} 的数据包 {count} 已保存",
                name(block),
            ),
            begins_state: ("writes file {}", "写入文件 {}", name(block)), tint: DATA,
        }
        Dropped(nodes, true) => {
            rank: Major,
            text: (
                "drops {} from its write because of a damaged packet",
                "因数据包损坏而把 {} 移出写入流水线",
                names(*nodes),
            ),
            history_label: ("node dropped", "移出节点"), ends_state: true,
        }
        Dropped(nodes, _) => {
            rank: Major,
            text: (
                "drops {} from its write for lack of an acknowledgement",
                "因得不到确认而把 {} 移出写入流水线",
                names(*nodes),
            ),
            history_label: ("node dropped", "移出节点"), ends_state: true,
        }
        Skipped(id) => { rank: Major, text: ("gives up on reading from D{id}", "放弃从 D{id} 读取") }
        Restamped(block, stamp) => {
            rank: Minor,
            text: (
                "gives file {} stamp {stamp}, to tell new replicas from old ones",
                "把文件 {} 的世代戳改为 {stamp}，以区分新旧副本",
                name(block),
            ),
            timeline_mark: Role, history_label: ("new stamp", "新世代戳"),
        }
        Expired(block) => {
            rank: Major,
            text: (
                "ends the lease on unfinished file {} and orders its recovery",
                "收回未写完的文件 {} 的租约，下令恢复它",
                name(block),
            ),
            timeline_mark: Role, begins_state: ("recovers file {}", "恢复文件 {}", name(block)), tint: Tint(7),
        }
        Truncated(block, _, len) => {
            rank: Minor,
            text: (
                "finishes its replica of file {} at length {len}",
                "把自己的文件 {} 副本定为长度 {len}",
                name(block),
            ),
        }
        Closed(block, len) => {
            rank: Major, text: ("closes file {} at length {len}", "关闭长度为 {len} 的文件 {}", name(block)),
            timeline_mark: Commit, history_label: ("closed", "关闭"), ends_state: true,
        }
        Stale(id) => {
            rank: Major,
            text: (
                "misses D{id}'s heartbeats, marks it stale and gives it no new data",
                "收不到 D{id} 的心跳，把它标记为失联，不再给它新数据",
            ),
            timeline_mark: Role, history_label: ("stale", "失联"),
        }
        Dead(id) => {
            rank: Major,
            text: ("declares D{id} dead and stops counting its replicas", "判定 D{id} 死亡，不再计入它的副本"),
            timeline_mark: Role, history_label: ("dead", "死亡"),
        }
        Copying(block, id) => {
            rank: Minor, text: ("orders a copy of file {} to D{id}", "下令把文件 {} 复制到 D{id}", name(block)),
            begins_state: ("awaits a copy", "等待复制"), tint: Tint(3),
        }
        Copied(block, id) => {
            rank: Minor,
            text: ("counts a new replica of file {} on D{id}", "计入文件 {} 在 D{id} 上的新副本", name(block)),
            timeline_mark: Commit, history_label: ("copied", "已复制"), ends_state: true,
        }
        Outdated(block, id) => {
            rank: Major,
            text: (
                "tells D{id} to delete its outdated replica of file {}",
                "命令 D{id} 删除文件 {} 的过时副本",
                name(block),
            ),
            history_label: ("outdated", "已过时"),
        }
        Excess(block, id) => {
            rank: Minor,
            text: (
                "tells D{id} to delete an excess replica of file {}",
                "命令 D{id} 删除文件 {} 的多余副本",
                name(block),
            ),
            history_label: ("excess", "多余"), ends_state: true,
        }
        Bad(block, id) => {
            rank: Major,
            text: (
                "tells D{id} to delete file {}, which it sent damaged",
                "命令 D{id} 删除它发送时损坏的文件 {}",
                name(block),
            ),
        }
        Unknown(block, id) => {
            rank: Major,
            text: (
                "has no record of file {} and tells D{id} to delete it",
                "没有文件 {} 的记录，命令 D{id} 删除它",
                name(block),
            ),
        }
        Deleted(block, _) => {
            rank: Minor, text: ("deletes its replica of file {}", "删除自己的文件 {} 副本", name(block)),
            timeline_mark: Commit,
        }
    }}
}

impl Wording for HdfsLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Heartbeat => say("heartbeat", "心跳"),
            Timer::Report => say("block report", "块报告"),
            Timer::Ack(block) => say!(lang, "timeout for file {0}", "文件 {0} 的确认超时", letter(*block)),
            Timer::Copy(block, to) => order(Order::Copy(*block, *to), lang),
            Timer::Recovery => say("recovery timeout", "恢复超时"),
            Timer::Monitor => say("check for dead nodes", "检查死亡节点"),
            Timer::Redundancy => say("replica count", "清点副本"),
            Timer::SafeMode => say("end of safe mode", "安全模式结束"),
            Timer::Retry => say("timeout", "超时"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Put => say("write a new file", "写入新文件"),
            Request::Get(None) => say("read the newest file", "读取最新的文件"),
            Request::Get(Some(block)) => say!(lang, "read file {0}", "读取文件 {0}", letter(*block)),
            Request::SetRep(block, 0) => order(Order::Delete(*block), lang),
            Request::SetRep(block, count) => say!(lang, "set the replication of file {0} to {1}", "把文件 {0} 的副本系数设为 {1}", letter(*block), count),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Written(block, count) => say!(lang, "file {0} is closed; replicas: {1}", "文件 {0} 已关闭，有 {1} 个副本", letter(*block), count),
            Reply::Read(block, len) => say!(lang, "file {0}, length {1}", "文件 {0}，长度为 {1}", letter(*block), len),
            Reply::Done => say("done", "完成"),
            Reply::Unreadable => say("no replica can be read", "没有可读的副本"),
            Reply::Failed => say("the whole pipeline failed", "整条流水线都已故障"),
            Reply::Refused => say("refused by the name node", "被名称节点拒绝"),
            Reply::Busy => say("still busy", "上一件事还没做完"),
        } }
    }
    fn serves(reply: &Reply) -> bool {
        matches!(reply, Reply::Written(..) | Reply::Read(..) | Reply::Done)
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["C1 rm a"]
    }
    fn parse_request(words: &str) -> Option<Request> {
        let (verb, rest) = words.split_once(' ').unwrap_or((words, ""));
        let block = |name: u8| u16::from(name - b'a');
        Some(match (verb, rest.as_bytes()) {
            ("put", []) => Request::Put,
            ("get", []) => Request::Get(None),
            ("get", &[name @ b'a'..=b'z']) => Request::Get(Some(block(name))),
            ("rm", &[name @ b'a'..=b'z']) => Request::SetRep(block(name), 0),
            ("setrep", &[name @ b'a'..=b'z', b' ', count @ b'1'..=b'4']) => {
                Request::SetRep(block(name), (count - b'0').into())
            }
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        match *request {
            Request::Put => "put".to_owned(),
            Request::Get(None) => "get".to_owned(),
            Request::Get(Some(block)) => format!("get {}", letter(block)),
            Request::SetRep(block, 0) => format!("rm {}", letter(block)),
            Request::SetRep(block, count) => format!("setrep {} {count}", letter(block)),
        }
    }
    fn lies(world: &Cluster, node: NodeId) -> Vec<LieChoice> {
        let intact = Text::new("send intact data", "发送完好的数据");
        let (lie, label) = match world.slot(node) {
            _ if node >= world.protocol().name_node() => return Vec::new(),
            Some(it) if it.lie == BAD_NIC => (HONEST, intact),
            _ => (BAD_NIC, Text::new("send damaged data", "发送损坏的数据")),
        };
        vec![LieChoice { label, lie }]
    }
    fn lie(_: &Cluster, lie: Lie, lang: Lang) -> Option<String> {
        (lie == BAD_NIC).then(|| say!(lang, "damages data", "损坏数据"))
    }
    fn parse_lie(_: &Cluster, words: &str) -> Option<Lie> {
        (words == "bad-nic").then_some(BAD_NIC)
    }
    fn print_lie(_: &Cluster, lie: Lie) -> Option<String> {
        (lie == BAD_NIC).then(|| "bad-nic".to_owned())
    }
    fn handler(world: &Cluster, node: NodeId, handled: Handled<'_, Hdfs>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Request(_) => "on_request",
            Handled::Timer(Timer::Monitor) => "find_dead",
            Handled::Timer(Timer::Redundancy) => "check_redundancy",
            Handled::Timer(Timer::SafeMode) => "on_timer",
            Handled::Timer(Timer::Retry) => "on_silence",
            Handled::Timer(_) => "on_data_timer",
            Handled::Message(_) if node > world.protocol().name_node() => "at_client",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
        }
    }
}
