//! Turns the trace's records into English or Chinese sentences, for the page, the command line and the report of a
//! check.

use crate::i18n::{Lang, say};
use crate::sim::{
    DiskFault, Input, InputError, Latency, Lie, LinkChange, LinkTo, LossReason, MessageFault, MessageId, Micros,
    NodeFault, NodeId, Payload, Target,
};

/// The content of a record, with its protocol's types erased.
pub enum Told<'a> {
    /// An act, and the node it affected.
    Input(&'a Input, Option<NodeId>),
    /// An act that did nothing.
    Ignored(&'a Input, InputError),
    /// A node started.
    Booted(NodeId),
    /// A message was sent: its sender, receiver and description.
    Sent(NodeId, NodeId, String),
    /// It arrived.
    Delivered(NodeId, NodeId, String),
    /// A message was lost.
    Lost(NodeId, NodeId, String, LossReason),
    /// A timer ran out.
    Fired(NodeId, String),
    /// A client asked something.
    Invoked(NodeId, String),
    /// It was answered, or gave up.
    Replied(NodeId, Option<String>),
    /// A node noted something.
    Noted(NodeId, String),
    /// A node's disk lost a write (`false`), or the node crashed in the middle of one (`true`).
    Spoiled(NodeId, bool),
}

/// A lesson's names for things.
pub trait Speaker {
    /// A node.
    fn name(&self, id: NodeId) -> String;
    /// A role.
    fn role(&self, number: u8) -> String;
    /// A timer.
    fn timer(&self, timer: &Payload) -> String;
    /// A request.
    fn request(&self, request: &Payload) -> String;
    /// A description of how a node lies, if there is one.
    fn lie(&self, lie: Lie) -> Option<String>;
}

/// Describes a record in words. This code is shared by all lessons and not needed for the initial view, so it is
/// loaded with the link codec.
pub fn tell(told: &Told, speaker: &dyn Speaker, lang: Lang) -> String {
    Describer { speaker, lang }.describe(told)
}

struct Describer<'a> {
    speaker: &'a dyn Speaker,
    lang: Lang,
}

impl Describer<'_> {
    fn name(&self, id: NodeId) -> String {
        self.speaker.name(id)
    }

    fn describe(&self, told: &Told) -> String {
        let lang = self.lang;
        match told {
            Told::Input(input, resolved) => self.input(input, *resolved),
            Told::Ignored(input, error) => {
                let (what, why) = (self.input(input, None), error_words(*error, lang));
                say!(lang, "no effect: {what} ({why})", "未生效：{what}（{why}）")
            }
            Told::Booted(node) => {
                let name = self.name(*node);
                say!(lang, "{name} starts", "{name} 启动")
            }
            Told::Sent(from, to, says) => {
                let (a, b) = (self.name(*from), self.name(*to));
                say!(lang, "{a} sends {b}: {says}", "{a} 向 {b} 发送：{says}")
            }
            Told::Delivered(from, to, says) => {
                let (a, b) = (self.name(*from), self.name(*to));
                say!(lang, "{b} receives from {a}: {says}", "{b} 收到 {a} 的消息：{says}")
            }
            Told::Lost(from, to, says, reason) => {
                let (a, b) = (self.name(*from), self.name(*to));
                let why = loss_words(*reason, lang);
                say!(lang, "lost from {a} to {b} ({why}): {says}", "{a} 发往 {b} 的消息丢失（{why}）：{says}")
            }
            Told::Fired(node, timer) => fired(&self.name(*node), timer, lang),
            Told::Invoked(node, words) => {
                let name = self.name(*node);
                say!(lang, "{name} asks: {words}", "{name} 发起请求：{words}")
            }
            Told::Replied(node, Some(words)) => {
                let name = self.name(*node);
                say!(lang, "{name} is answered: {words}", "{name} 得到答复：{words}")
            }
            Told::Replied(node, None) => {
                let name = self.name(*node);
                say!(lang, "{name} stops waiting; the outcome is unknown", "{name} 不再等待，结果未知")
            }
            Told::Spoiled(node, is_torn) => self.spoiled(*node, *is_torn),
            Told::Noted(node, words) => {
                let name = self.name(*node);
                say!(lang, "{name}: {words}", "{name}：{words}")
            }
        }
    }

    /// A torn or lost write in words.
    fn spoiled(&self, node: NodeId, is_torn: bool) -> String {
        let (lang, name) = (self.lang, self.name(node));
        if is_torn {
            say!(lang, "{name} crashes in the middle of writing to its disk", "{name} 在写盘中途崩溃")
        } else {
            say!(
                lang,
                "the disk of {name} loses a write, and says that it is there",
                "{name} 的磁盘丢了一次写入，却报告已经写好"
            )
        }
    }

    /// An act in words.
    fn input(&self, input: &Input, resolved: Option<NodeId>) -> String {
        match input {
            Input::Node(target, fault) => self.node_fault(&self.target(*target, resolved), *fault),
            Input::Cut(a, b) => {
                let (a, b) = (self.name(*a), self.name(*b));
                say!(self.lang, "cut {a} → {b}", "切断 {a} → {b}")
            }
            Input::Heal(a, b) => {
                let (a, b) = (self.name(*a), self.name(*b));
                say!(self.lang, "heal {a} → {b}", "恢复 {a} → {b}")
            }
            Input::HealAll => say!(self.lang, "heal all cut links", "恢复所有被切断的链路"),
            Input::Partition(groups) => {
                let group = |ids: &Vec<NodeId>| ids.iter().map(|id| self.name(*id)).collect::<Vec<_>>().join(" ");
                let all = groups.iter().map(group).collect::<Vec<_>>().join(" | ");
                say!(self.lang, "partition: {all}", "网络分区：{all}")
            }
            Input::Link(links, change) => self.link_change(*links, *change),
            Input::Message(message, fault) => self.message_fault(*message, *fault),
            Input::FireTimer(id, timer) => {
                let words = self.speaker.timer(timer);
                let name = self.name(*id);
                say!(self.lang, "fire now: {words} of {name}", "立即触发 {name} 的{words}")
            }
            Input::Request(id, request) => {
                let words = self.speaker.request(request);
                let name = self.name(*id);
                say!(self.lang, "ask {name}: {words}", "请求 {name}：{words}")
            }
            Input::Every(schedule) => {
                let (what, every) = (self.input(&schedule.input, None), schedule.every);
                say!(self.lang, "every {every}: {what}", "每隔 {every}：{what}")
            }
            Input::StopSchedules => {
                say!(self.lang, "stop every schedule", "停止所有定时操作")
            }
        }
    }

    fn message_fault(&self, message: MessageId, fault: MessageFault) -> String {
        let n = message.0;
        match fault {
            MessageFault::Drop => say!(self.lang, "drop message {n}", "丢弃消息 {n}"),
            MessageFault::Delay(by) => {
                say!(self.lang, "delay message {n} by {by}", "消息 {n} 延迟 {by}")
            }
            MessageFault::Duplicate => {
                say!(self.lang, "duplicate message {n}", "复制消息 {n}")
            }
            MessageFault::DeliverNow => {
                say!(self.lang, "deliver message {n} now", "立即送达消息 {n}")
            }
            MessageFault::Hold => say!(self.lang, "hold message {n}", "扣住消息 {n}"),
            MessageFault::Release => {
                say!(self.lang, "release message {n}", "放行消息 {n}")
            }
        }
    }

    fn target(&self, target: Target, resolved: Option<NodeId>) -> String {
        match (resolved, target) {
            (Some(id), _) | (None, Target::Node(id)) => self.name(id),
            (None, Target::Role(number)) => self.speaker.role(number),
        }
    }

    fn node_fault(&self, name: &str, fault: NodeFault) -> String {
        let words = self.node_fault_with_spaces(name, fault);
        // A space goes between Chinese and a Latin name, not between Chinese and Chinese.
        if self.lang == Lang::Zh && !name.is_ascii() {
            let after = words.replace(&format!(" {name}"), name);
            return after.replace(&format!("{name} "), name);
        }
        words
    }

    fn node_fault_with_spaces(&self, name: &str, fault: NodeFault) -> String {
        match fault {
            NodeFault::Crash => say!(self.lang, "crash {name}", "{name} 崩溃"),
            NodeFault::Restart => say!(self.lang, "restart {name} from its disk", "{name} 从磁盘重启"),
            NodeFault::RestartWiped => say!(self.lang, "restart {name} with a wiped disk", "{name} 清空磁盘后重启"),
            NodeFault::Pause => say!(self.lang, "pause {name}", "暂停 {name}"),
            NodeFault::Resume => say!(self.lang, "resume {name}", "{name} 继续运行"),
            NodeFault::Slow(Micros::ZERO) => say!(self.lang, "{name} is back to full speed", "{name} 恢复正常速度"),
            NodeFault::Slow(late) => say!(self.lang, "slow {name} down by {late}", "{name} 变慢，处理推迟 {late}"),
            NodeFault::Skew(us) => {
                let ms = us / 1_000;
                say!(self.lang, "set the clock of {name} by {ms} ms", "{name} 的时钟拨动 {ms} ms")
            }
            NodeFault::Drift(0) => say!(self.lang, "the clock of {name} keeps time again", "{name} 的时钟恢复准确"),
            NodeFault::Drift(ppm) => {
                let percent = percent(ppm.into());
                say!(self.lang, "the clock of {name} runs {percent} off", "{name} 的时钟快慢偏差 {percent}")
            }
            NodeFault::Disk(fault) => self.disk_fault(name, fault),
            NodeFault::Lie(crate::sim::Lie(0)) => {
                say!(self.lang, "{name} is honest again", "{name} 恢复诚实")
            }
            NodeFault::Lie(lie) => match self.speaker.lie(lie) {
                Some(how) => say!(self.lang, "{name} lies: {how}", "{name} 开始说谎：{how}"),
                None => say!(self.lang, "{name} lies", "{name} 开始说谎"),
            },
        }
    }

    fn disk_fault(&self, name: &str, fault: DiskFault) -> String {
        match fault {
            DiskFault::Lies => say!(
                self.lang,
                "the disk of {name} says that it writes, and keeps everything in its cache",
                "{name} 的磁盘谎称已写入，其实只留在缓存里"
            ),
            DiskFault::Loses => {
                say!(self.lang, "the disk of {name} will lose the next write", "{name} 的磁盘将丢失下一次写入")
            }
            DiskFault::Tears => {
                say!(self.lang, "{name} will crash in the middle of its next write", "{name} 将在下一次写盘中途崩溃")
            }
            DiskFault::Sound => say!(self.lang, "the disk of {name} is sound again", "{name} 的磁盘恢复正常"),
        }
    }

    fn link_change(&self, links: LinkTo, change: LinkChange) -> String {
        let which = match links {
            LinkTo::All => say!(self.lang, "every link", "所有链路"),
            LinkTo::OneWay(a, b) => format!("{} → {}", self.name(a), self.name(b)),
        };
        let what = match change {
            LinkChange::Latency(latency) => {
                let range = latency_words(latency);
                say!(self.lang, "latency {range}", "延迟 {range}")
            }
            LinkChange::Loss(ppm) => {
                let percent = percent(ppm.into());
                say!(self.lang, "loses {percent}", "丢失率 {percent}")
            }
            LinkChange::Duplication(ppm) => {
                let percent = percent(ppm.into());
                say!(self.lang, "duplicates {percent}", "重复率 {percent}")
            }
            LinkChange::Reordering(ppm) => {
                let percent = percent(ppm.into());
                say!(self.lang, "reorders {percent}", "乱序率 {percent}")
            }
        };
        say!(self.lang, "{which}: {what}", "{which}：{what}")
    }
}

/// Parts per million as percent, with as many decimals as they need.
fn percent(ppm: i64) -> String {
    let (sign, ppm) = (if ppm < 0 { "-" } else { "" }, ppm.unsigned_abs());
    let digits = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    format!("{sign}{}%", digits.trim_end_matches('0').trim_end_matches('.'))
}

fn latency_words(latency: Latency) -> String {
    match latency {
        Latency::Fixed(span) => span.to_string(),
        Latency::Uniform(low, high) => format!("{low} – {high}"),
        Latency::Normal(mean, sd) => format!("{mean} ± {sd}"),
        Latency::Exponential(min, mean) => format!("≥ {min}, ⌀ {}", min + mean),
    }
}

/// Why a message was lost, in words.
pub fn loss_words(reason: LossReason, lang: Lang) -> &'static str {
    let (en, zh) = match reason {
        LossReason::Cut => ("link cut", "链路切断"),
        LossReason::Chance => ("lost by chance", "随机丢失"),
        LossReason::Dropped => ("dropped", "被丢弃"),
        LossReason::ReceiverDown => ("receiver down", "接收方宕机"),
        LossReason::Overflow => ("too many in flight", "在途消息过多"),
    };
    lang.pick(en, zh)
}

/// Why an act is not possible, in words.
pub fn error_words(error: InputError, lang: Lang) -> &'static str {
    let (en, zh) = match error {
        InputError::NoSuchNode => ("there is no such node", "没有这个节点"),
        InputError::NoSuchMessage => ("that message is no longer in flight", "该消息已不在途中"),
        InputError::NoSuchTimer => ("that timer is not running", "该定时器没有启动"),
        InputError::SameNode => ("a link needs two nodes", "链路需要两个不同的节点"),
        InputError::AlreadyDown => ("it is already down", "它已经宕机"),
        InputError::NodeDown => ("it is down", "它已宕机"),
        InputError::NotDown => ("it is running", "它正在运行"),
        InputError::AlreadyPaused => ("it is already paused", "它已经暂停"),
        InputError::NodePaused => ("it is paused", "它处于暂停中"),
        InputError::NotPaused => ("it is not paused", "它没有暂停"),
        InputError::AlreadyHeld => ("it is already held", "它已被扣住"),
        InputError::NotHeld => ("it is not held", "它没有被扣住"),
        InputError::NobodyPlaysRole => ("no node has that role now", "当前没有节点担任该角色"),
        InputError::BadRequest => ("the node does not understand this request", "节点不理解这个请求"),
        InputError::NoDisk => ("these nodes keep nothing on disk", "这些节点不在磁盘上保存内容"),
        InputError::OutOfRange => ("a number is out of range", "数值超出范围"),
        InputError::TooMany => ("there are too many already", "数量已达上限"),
        InputError::AtLimit => ("the run has reached its step limit; rewind first", "运行已达步数上限，请先倒回"),
    };
    lang.pick(en, zh)
}

fn fired(name: &str, timer: &str, lang: Lang) -> String {
    // "The election timer runs out" reads well, but "the heartbeat runs out" does not, so such a name is quoted.
    let ends = ["timer", "timeout", "时器", "超时"];
    if ends.iter().any(|end| timer.ends_with(end)) {
        return say!(lang, "{name}: {timer} runs out", "{name}：{timer}到期");
    }
    say!(lang, "{name}: the timer “{timer}” runs out", "{name}：定时器“{timer}”到期")
}

#[cfg(test)]
mod tests {
    use super::percent;

    #[test]
    fn percent_has_the_decimals_it_needs() {
        let check = |ppm, expect: &str| assert_eq!(percent(ppm), expect);
        check(100_000, "10%");
        check(5_000, "0.5%");
        check(-1_250_000, "-125%");
        check(0, "0%");
    }
}
