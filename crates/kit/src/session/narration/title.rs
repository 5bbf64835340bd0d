//! An act in words: "crashed S1", to follow "You".
//!
//! An act is a `Gesture`: the inputs of one click, such as the two cuts that sever a link both ways.

use super::act::{Gesture, is_repair};
use super::sentences::Narrator;
use crate::scene::decimal;
use crate::session::view::fault_labels::{mean_latency, short};
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::{Lang, say};
use engine::sim::{
    DiskFault, Input, Latency, Lie, LinkChange, LinkTo, MessageFault, MessageId, Micros, NodeFault, NodeId, RecordId,
    Target,
};

/// A longer list of nodes is given as their number.
const NAMES_MAX: usize = 5;
/// An act with more parts is summed up.
const PARTS_MAX: usize = 3;
/// How many records are searched for the sending of a message.
const RECORDS_MAX: usize = 50_000;

/// The two groups, the smaller first, if these links join every node of one to every node of the other.
fn two_sides(links: &[(NodeId, NodeId)]) -> Option<[Vec<NodeId>; 2]> {
    let neighbours = |id: NodeId| -> Vec<NodeId> {
        let own = links.iter().filter(|(a, b)| id == *a || id == *b);
        own.map(|(a, b)| if id == *a { *b } else { *a }).collect()
    };
    // If there are two such groups, each is the set of neighbours of one end of any link.
    let (a, b) = *links.first()?;
    let (some, others) = (neighbours(b), neighbours(a));
    let joins = |a, b| some.contains(a) && others.contains(b);
    let is_complete_bipartite =
        some.len() * others.len() == links.len() && links.iter().all(|(a, b)| joins(a, b) != joins(b, a));
    is_complete_bipartite.then_some(match some.len() <= others.len() {
        true => [some, others],
        false => [others, some],
    })
}

impl Narrator<'_> {
    /// What an act did. `struck` is the node that its first input hit.
    pub(super) fn title(self, act: Gesture, struck: Option<NodeId>) -> String {
        let lang = self.lang;
        match act.first() {
            first if act.0.len() > 1 && is_repair(first) => self.repairs(act),
            Input::Node(target, fault) => {
                let named = match target {
                    Target::Node(id) => Some(*id),
                    Target::Role(_) => struck,
                };
                self.node_fault(
                    &named.map_or_else(|| say!(lang, "a node", "一个节点"), |id| self.full_name(id)),
                    *fault,
                )
            }
            Input::Partition(groups) => self.partition(groups.clone(), &pairs(act).0),
            Input::Cut(..) => self.cuts(act),
            Input::Heal(..) | Input::HealAll => self.repairs(act),
            Input::Link(..) => self.link_changes(act),
            Input::Message(id, fault) => self.message_fault(*id, *fault, act),
            Input::FireTimer(id, timer) => {
                let (name, timer) = (self.full_name(*id), self.run.state.world.timer(timer, lang).unwrap_or_default());
                say!(lang, "fired a timer of {name} early: {timer}", "提前触发了 {name} 的“{timer}”")
            }
            Input::Request(id, request) => {
                let (name, request) =
                    (self.full_name(*id), self.run.state.world.request(request, lang).unwrap_or_default());
                say!(lang, "gave {name} the request “{request}”", "向 {name} 提出了请求“{request}”")
            }
            Input::Every(schedule) => {
                say!(lang, "scheduled a fault for every {}", "安排了每隔 {} 一次的故障", short(schedule.every))
            }
            Input::StopSchedules => say!(lang, "stopped all schedules", "停止了所有定时操作"),
        }
    }

    pub(super) fn list(self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|id| self.name(*id)).collect();
        match names.split_last() {
            Some((last, [])) => last.clone(),
            Some((last, others)) if names.len() <= NAMES_MAX => {
                say!(self.lang, "{} and {last}", "{} 和 {last}", others.join(self.lang.pick(", ", "、")))
            }
            _ => say!(self.lang, "{} nodes", "{} 个节点", names.len()),
        }
    }

    fn apart(self, some: &[NodeId], others: &[NodeId]) -> String {
        if others.len() > 2 && some.len() + others.len() == usize::from(self.run.state.world.node_count()) {
            return say!(self.lang, "cut {} off from all others", "把 {} 与其他所有节点隔开了", self.list(some));
        }
        say!(self.lang, "cut {} off from {}", "把 {} 与 {} 隔开了", self.list(some), self.list(others))
    }

    /// Describes a partition and the cuts made with it. A node outside the groups, such as a client, is listed in a
    /// group if the cuts leave it connected to exactly that group.
    fn partition(self, mut groups: Vec<Vec<NodeId>>, cuts: &[(NodeId, NodeId)]) -> String {
        let is_cut = |a: NodeId, b: NodeId| cuts.contains(&(a, b)) || cuts.contains(&(b, a));
        let (servers, mut added) = (groups.clone(), Vec::new());
        for id in self.run.state.world.ids().filter(|id| !servers.iter().any(|group| group.contains(id))) {
            let cuts_to = |group: &Vec<NodeId>| group.iter().filter(|other| is_cut(id, **other)).count();
            let mut reachable = (0..servers.len()).filter(|group| cuts_to(&servers[*group]) < servers[*group].len());
            let fully_connected = reachable.next().filter(|group| cuts_to(&servers[*group]) == 0);
            if let (Some(group), None) = (fully_connected, reachable.next()) {
                groups[group].push(id);
                added.push(id);
            }
        }
        // The cuts that the groups do not account for are listed after them.
        let rest = cuts.iter().filter(|(a, b)| !added.contains(a) && !added.contains(b));
        let rest: Vec<String> = rest.map(|(a, b)| format!("{}–{}", self.name(*a), self.name(*b))).collect();
        let links = rest.join(self.lang.pick(" and ", " 和 "));
        let more = match rest.len() {
            0 => String::new(),
            1 | 2 => say!(self.lang, ", and cut {links}", "，还切断了 {links}"),
            count => say!(self.lang, ", and cut {count} more links", "，还切断了另外 {count} 条链路"),
        };
        let words = match &groups[..] {
            [one, other] if one.len() <= other.len() => self.apart(one, other),
            [one, other] => self.apart(other, one),
            [_, _, _] => {
                let parts: Vec<String> = groups.iter().map(|group| self.list(group)).collect();
                let parts = parts.join(self.lang.pick("; ", "；"));
                say!(self.lang, "split three groups apart ({parts})", "隔开了三组节点（{parts}）")
            }
            _ => say!(self.lang, "split the network into {} parts", "把网络分成了 {} 部分", groups.len()),
        };
        words + &more
    }

    fn cuts(self, act: Gesture) -> String {
        let (lang, (pairs, is_both_ways)) = (self.lang, pairs(act));
        match (&pairs[..], is_both_ways) {
            ([(a, b)], true) => say!(lang, "cut {}", "切断了 {}", self.link(*a, *b)),
            ([(a, b)], false) => say!(lang, "cut {}, one way", "单向切断了 {}", self.direction(*a, *b)),
            _ if pairs.len() <= PARTS_MAX && !(is_both_ways && two_sides(&pairs).is_some()) => {
                let is_cut = |from, to| act.inputs().any(|input| *input == Input::Cut(from, to));
                let link = |&(a, b): &(NodeId, NodeId)| {
                    format!("{}{}{}", self.name(a), if is_cut(b, a) { "–" } else { "→" }, self.name(b))
                };
                say!(lang, "cut {}", "切断了 {}", Vec::from_iter(pairs.iter().map(link)).join(lang.pick(", ", "、")))
            }
            (_, false) => {
                say!(lang, "cut {} links, some or all one way", "切断了 {} 条链路，其中有的是单向切断", pairs.len())
            }
            _ => match two_sides(&pairs) {
                Some([some, others]) => self.apart(&some, &others),
                None => say!(lang, "cut {} links", "切断了 {} 条链路", pairs.len()),
            },
        }
    }

    fn link(self, a: NodeId, b: NodeId) -> String {
        say!(self.lang, "the link between {} and {}", "{} 与 {} 之间的链路", self.name(a), self.name(b))
    }

    fn direction(self, from: NodeId, to: NodeId) -> String {
        say!(self.lang, "the link from {} to {}", "{} 到 {} 的链路", self.name(from), self.name(to))
    }

    /// The parts of an act, each once, or `summary` if they are too many.
    fn parts(self, parts: Vec<String>, summary: &str) -> String {
        let seen = crate::distinct(parts);
        if seen.len() > PARTS_MAX { summary.to_owned() } else { seen.join(self.lang.pick(", and ", "，又")) }
    }

    fn repairs(self, act: Gesture) -> String {
        let (lang, (pairs, is_both_ways)) = (self.lang, pairs(act));
        let restarted = Vec::from_iter(act.inputs().filter_map(|input| match input {
            Input::Node(Target::Node(id), NodeFault::Restart) => Some(*id),
            _ => None,
        }));
        let part = |input: &Input| match (input, &pairs[..]) {
            (Input::Node(Target::Node(_), NodeFault::Restart), _) => {
                say!(lang, "restarted {}", "重启了 {}", self.list(&restarted))
            }
            (Input::Node(Target::Node(id), fault), _) => self.node_fault(&self.name(*id), *fault),
            (Input::Node(_, fault), _) => self.node_fault(lang.pick("a node", "一个节点"), *fault),
            (Input::HealAll, _) => say!(lang, "healed the network", "恢复了网络"),
            (_, [(a, b)]) if is_both_ways => say!(lang, "healed {}", "恢复了 {}", self.link(*a, *b)),
            (_, [(a, b)]) => say!(lang, "healed {}", "恢复了 {}", self.direction(*a, *b)),
            _ => say!(lang, "healed {} links", "恢复了 {} 条链路", pairs.len()),
        };
        self.parts(act.inputs().map(part).collect(), lang.pick("repaired several faults", "修复了几处故障"))
    }

    fn node_fault(self, name: &str, fault: NodeFault) -> String {
        let lang = self.lang;
        match fault {
            NodeFault::Crash => say!(lang, "crashed {name}", "让 {name} 崩溃了"),
            NodeFault::Restart => say!(lang, "restarted {name}", "重启了 {name}"),
            NodeFault::RestartWiped => say!(lang, "restarted {name} with an empty disk", "清空磁盘后重启了 {name}"),
            NodeFault::Pause => say!(lang, "paused {name}", "暂停了 {name}"),
            NodeFault::Resume => say!(lang, "resumed {name}", "让暂停的 {name} 继续运行"),
            NodeFault::Slow(Micros::ZERO) => {
                say!(lang, "brought {name} back to full speed", "让 {name} 恢复了正常速度")
            }
            NodeFault::Slow(late) => say!(lang, "slowed {name} down by {}", "让 {name} 慢了 {}", short(late)),
            NodeFault::Skew(us @ 0..) => say!(
                lang,
                "set the clock of {name} forward by {}",
                "把 {name} 的时钟拨快了 {}",
                short(Micros(us.unsigned_abs()))
            ),
            NodeFault::Skew(us) => say!(
                lang,
                "set the clock of {name} back by {}",
                "把 {name} 的时钟拨慢了 {}",
                short(Micros(us.unsigned_abs()))
            ),
            NodeFault::Drift(0) => {
                say!(lang, "made the clock of {name} run true again", "让 {name} 的时钟恢复了正常走时")
            }
            NodeFault::Drift(ppm @ 1..) => say!(
                lang,
                "made the clock of {name} run {} % fast",
                "让 {name} 的时钟走快 {}%",
                percent(ppm.unsigned_abs())
            ),
            NodeFault::Drift(ppm) => say!(
                lang,
                "made the clock of {name} run {} % slow",
                "让 {name} 的时钟走慢 {}%",
                percent(ppm.unsigned_abs())
            ),
            NodeFault::Lie(Lie(0)) => {
                say!(lang, "made {name} behave again", "让 {name} 恢复了正常")
            }
            NodeFault::Lie(lie) => match self.run.state.world.lie(lie, lang) {
                Some(how) => say!(lang, "made {name} misbehave: {how}", "让 {name} 行为异常：{how}"),
                None => say!(lang, "made {name} lie", "让 {name} 说谎"),
            },
            NodeFault::Disk(fault) => self.disk_fault(name, fault),
        }
    }

    fn disk_fault(self, name: &str, fault: DiskFault) -> String {
        let lang = self.lang;
        match fault {
            DiskFault::Lies => say!(
                lang,
                "made the disk of {name} keep writes only in its cache",
                "让 {name} 的磁盘只把写入留在缓存里"
            ),
            DiskFault::Loses => {
                say!(lang, "set the disk of {name} to lose its next write", "让 {name} 的磁盘丢失下一次写入")
            }
            DiskFault::Tears => {
                say!(lang, "set {name} to crash during its next write", "让 {name} 在下一次写盘中途崩溃")
            }
            DiskFault::Sound => {
                say!(lang, "repaired the disk of {name}", "修好了 {name} 的磁盘")
            }
        }
    }

    fn link_changes(self, act: Gesture) -> String {
        let mut changes = Vec::new();
        for input in act.inputs() {
            match *input {
                // The other direction of a link needs no words of its own.
                Input::Link(LinkTo::OneWay(a, b), change) if changes.contains(&(LinkTo::OneWay(b, a), change)) => {}
                Input::Link(links, change) => changes.push((links, change)),
                _ => {}
            }
        }
        let parts = changes.into_iter().map(|(links, change)| self.link_change(links, change, act));
        self.parts(parts.collect(), self.lang.pick("changed several settings of links", "改变了链路的几项设置"))
    }

    fn link_change(self, links: LinkTo, change: LinkChange, act: Gesture) -> String {
        let lang = self.lang;
        let is_changed = |from, to| act.inputs().any(|input| *input == Input::Link(LinkTo::OneWay(from, to), change));
        let link = match links {
            LinkTo::All => say!(lang, "every link", "所有链路"),
            LinkTo::OneWay(a, b) if is_changed(b, a) => self.link(a, b),
            LinkTo::OneWay(a, b) => self.direction(a, b),
        };
        match change {
            LinkChange::Loss(ppm) => {
                say!(lang, "set {link} to lose {} % of messages", "让 {link}丢失 {}% 的消息", percent(ppm))
            }
            LinkChange::Duplication(ppm) => {
                say!(lang, "set {link} to copy {} % of messages", "让 {link}复制 {}% 的消息", percent(ppm))
            }
            LinkChange::Reordering(ppm) => {
                say!(lang, "let {} % of messages overtake on {link}", "让 {link}上 {}% 的消息可以乱序", percent(ppm))
            }
            LinkChange::Latency(latency) => {
                let about = if matches!(latency, Latency::Fixed(_)) { "" } else { lang.pick("about ", "约") };
                let took = short(mean_latency(latency));
                say!(lang, "made messages take {about}{took} on {link}", "让 {link}上的消息耗时{about} {took}")
            }
        }
    }

    fn message_fault(self, id: MessageId, fault: MessageFault, act: Gesture<'_>) -> String {
        let lang = self.lang;
        let named = self.sending(id, act.at()).and_then(|(sent, from, to)| {
            let (label, from, to) = (self.label(sent)?, self.name(from), self.name(to));
            Some(say!(lang, "“{label}” from {from} to {to}", " {from} 发给 {to} 的“{label}”"))
        });
        let message = match act.0.len() {
            1 => named.unwrap_or_else(|| say!(lang, "a message", "一条消息")),
            count => say!(lang, "{count} messages", " {count} 条消息"),
        };
        match fault {
            MessageFault::Drop => say!(lang, "dropped {message}", "丢弃了{message}"),
            MessageFault::Delay(by) => say!(lang, "delayed {message} by {}", "把{message}推迟了 {}", short(by)),
            MessageFault::Duplicate => say!(lang, "duplicated {message}", "复制了{message}"),
            MessageFault::DeliverNow => {
                say!(lang, "delivered {message} at once", "立即送达了{message}")
            }
            MessageFault::Hold => say!(lang, "held {message}", "扣住了{message}"),
            MessageFault::Release => say!(lang, "released {message}", "放行了{message}"),
        }
    }

    /// The record that sent a message which is on its way at this time, its sender and its receiver.
    pub(super) fn sending(self, message: MessageId, at: Micros) -> Option<(RecordId, NodeId, NodeId)> {
        let trace = self.run.trace();
        let sent = |record: AnyRecord| match (record.what, trace.sent(record.id)) {
            (AnyEvent::Sent, Some((id, to))) if id == message => Some((record.id, record.node?, to)),
            _ => None,
        };
        trace.range(0, trace.first_after(at)).rev().take(RECORDS_MAX).find_map(sent)
    }
}

/// A word for an act, for its flag in the history strip.
pub(super) fn flag(input: &Input, lang: Lang) -> &'static str {
    let (en, zh) = match input {
        Input::Node(_, NodeFault::Crash) => ("crash", "崩溃"),
        Input::Node(_, NodeFault::Pause) => ("pause", "暂停"),
        Input::Node(_, NodeFault::Resume) => ("resume", "继续"),
        Input::Node(_, NodeFault::Restart | NodeFault::RestartWiped) => ("restart", "重启"),
        Input::Cut(..) | Input::Partition(_) => ("cut", "切断"),
        Input::Heal(..) | Input::HealAll => ("heal", "恢复"),
        Input::Message(_, MessageFault::Drop) => ("drop", "丢弃"),
        Input::Message(_, MessageFault::Delay(_)) => ("delay", "推迟"),
        Input::Message(_, MessageFault::Duplicate) => ("duplicate", "复制"),
        Input::Request(..) => ("request", "请求"),
        _ if input.is_fault() => ("fault", "故障"),
        _ => ("repair", "修复"),
    };
    lang.pick(en, zh)
}

pub(super) fn percent(ppm: u32) -> String {
    decimal(f64::from(ppm) / 1e4, 1)
}

/// The links that an act cuts or heals, each once, and whether it takes all of them both ways.
fn pairs(act: Gesture) -> (Vec<(NodeId, NodeId)>, bool) {
    let (mut pairs, mut directions) = (Vec::new(), 0);
    for input in act.inputs() {
        if let Input::Cut(a, b) | Input::Heal(a, b) = *input {
            directions += 1;
            if !pairs.contains(&(a, b)) && !pairs.contains(&(b, a)) {
                pairs.push((a, b));
            }
        }
    }
    let is_both_ways = directions >= 2 * pairs.len();
    (pairs, is_both_ways)
}
