//! Leaders, logs and agreement on one value.

use super::{Kept, Memory, Rule, Step};
use crate::json;
use crate::protocol::{LEADER, Message, Node, Op};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, What};

pub static ONE_LEADER: Rule = Rule {
    id: "one-leader",
    name: Text::new("One leader a term", "每个任期只有一个领导者"),
    headline: Text::new("Two leaders in one term", "同一任期出现两个领导者"),
    claim: Text::new(
        "No two servers announce that they lead the same term.",
        "不会有两台服务器宣布自己是同一任期的领导者。",
    ),
    judge: |leaders, step| {
        for (node, fields) in step.announced(LEADER) {
            let term = step.whole(node, fields, LEADER, "term")?;
            let first = leaders
                .entry((term, 0))
                .or_insert_with(|| step.keep(node, ""));
            if first.node != node {
                let (one, other) = (step.name(first.node), step.name(node));
                return Err(text!(
                    "{one} and {other} both lead term {term}.",
                    "{one} 和 {other} 都是任期 {term} 的领导者。"
                ));
            }
        }
        Ok(())
    },
};

pub static LEADER_STAYS: Rule = Rule {
    id: "leader-stays",
    name: Text::new("A leader who stays", "领导者稳定下来"),
    headline: Text::new("No lasting leader", "没有稳定的领导者"),
    claim: Text::new(
        "After 6 s on a healthy network there is one leader, who stays. That holds while a minority is down, too.",
        "网络正常 6 秒后，只有一个领导者且不再更换。少数服务器宕机时也是如此。",
    ),
    judge: leader_stays,
};

/// Remembers the leader of each term. Its text is empty until it crashes.
fn leader_stays(leaders: &mut Memory, step: &Step<'_>) -> Result<(), Text> {
    let is_due = step
        .deadline(Micros::ZERO)
        .is_some_and(|at| step.world.now() >= at);
    if let (What::Booted { node }, Some(mut last)) = (&step.records[0].what, leaders.last_entry())
        && last.get().node == *node
    {
        last.get_mut().text.push('x');
    }
    for (node, fields) in step.announced(LEADER) {
        let term = step.whole(node, fields, LEADER, "term")?;
        let before = leaders.insert((term, 0), step.keep(node, ""));
        if is_due && before.is_none() {
            return Err(text!(
                "{0} became leader of term {term}, although the network has been healthy for 6 s.",
                "网络已正常 6 秒，却又换了领导者：{0}，任期 {term}。",
                step.name(node)
            ));
        }
    }
    if !is_due {
        return Ok(());
    }
    let role = |node| match step.world.node(node) {
        Some(Node::Server(server)) => Some(&*server.role),
        _ => None,
    };
    let leads = |it: &&Kept| it.text.is_empty() && matches!(role(it.node), Some("" | LEADER));
    let Some(leader) = leaders.values().next_back().filter(leads) else {
        return Err(Text::new(
            "The network has been healthy for 6 s, and there is no leader.",
            "网络已正常 6 秒，仍然没有领导者。",
        ));
    };
    let is_rival = |id: &NodeId| *id != leader.node && role(*id) == Some(LEADER);
    match step.world.ids().find(is_rival) {
        Some(rival) => Err(text!(
            "The network has been healthy for 6 s. {0} leads, but {1} still takes itself for the leader.",
            "网络已正常 6 秒。领导者是 {0}，但 {1} 仍以为自己是领导者。",
            step.name(leader.node),
            step.name(rival)
        )),
        None => Ok(()),
    }
}

pub static ONE_REQUEST: Rule = Rule {
    id: "one-request",
    name: Text::new("One request an index", "每个索引只有一个请求"),
    headline: Text::new("The logs do not agree", "日志对不上"),
    claim: Text::new(
        "All servers apply the same request at the same index.",
        "所有服务器在同一索引处应用相同的请求。",
    ),
    judge: one_request,
};

fn one_request(log: &mut Memory, step: &Step<'_>) -> Result<(), Text> {
    for (node, fields) in step.announced("applied") {
        let index = step.whole(node, fields, "applied", "index")?;
        let request = json::field(fields, "request").unwrap_or("null");
        let request = match (
            json::field(request, "client"),
            json::field(request, "number"),
        ) {
            (Some(client), Some(number)) => json::cut(&format!("C{client} #{number}"), 30),
            _ if request == "null" => "None".to_owned(),
            _ => {
                return Err(text!(
                    "{0} announced “applied” with a request= that is neither a client's request nor None.",
                    "{0} 宣布“applied”时，request= 既不是客户端的请求，也不是 None。",
                    step.name(node)
                ));
            }
        };
        let first = log
            .entry((index, 0))
            .or_insert_with(|| step.keep(node, &request));
        if first.text != request {
            return Err(text!(
                "At index {index}, {0} applied the request {request}. {1} applied {2} there.",
                "在索引 {index} 处，{0} 应用了请求 {request}，而 {1} 应用的是 {2}。",
                step.name(node),
                step.name(first.node),
                first.text
            ));
        }
    }
    let Some((add, _)) = step.answered(Op::Add) else {
        return Ok(());
    };
    let request = format!("{} #{}", step.name(add.client), add.number);
    match log.values().any(|kept| kept.text == request) {
        true => Ok(()),
        false => Err(text!(
            "{0} got an answer to “{1}”, but no server has announced “applied” for that request.",
            "{0} 的请求“{1}”得到了回答，但没有服务器为它宣布过“applied”。",
            step.name(add.client),
            add.ask
        )),
    }
}

/// The answers that servers sent in a step.
fn answers<'a>(step: &'a Step<'_>) -> impl Iterator<Item = (NodeId, &'a str)> {
    step.sent().filter_map(|(from, _, message)| match message {
        Message::Answer(_, value) => Some((from, &**value)),
        _ => None,
    })
}

pub static AGREEMENT: Rule = Rule {
    id: "agreement",
    name: Text::new("One value", "只有一个值"),
    headline: Text::new("Two values were chosen", "选定了两个值"),
    claim: Text::new(
        "Every answer names the same value (agreement).",
        "所有回答给出的都是同一个值（一致性）。",
    ),
    judge: |chosen, step| {
        for (node, value) in answers(step) {
            let first = chosen
                .entry((0, 0))
                .or_insert_with(|| step.keep(node, value));
            if first.text != value {
                return Err(text!(
                    "{0} says that {1} was chosen. {2} said {3}.",
                    "{0} 说选定的值是 {1}，而 {2} 说过是 {3}。",
                    step.name(node),
                    json::shown(value, 20),
                    step.name(first.node),
                    json::shown(&first.text, 20)
                ));
            }
        }
        Ok(())
    },
};

pub static PROPOSED: Rule = Rule {
    id: "proposed",
    name: Text::new("The value was proposed", "值是被提议过的"),
    headline: Text::new("Nobody proposed the answer", "回答的值没有人提议过"),
    claim: Text::new(
        "Some client proposed that value (validity).",
        "这个值是某个客户端提议过的（有效性）。",
    ),
    judge: |_, step| {
        let is_proposed =
            |value| json::whole(value).is_some_and(|value| step.was_asked(Op::Propose, value));
        match answers(step).find(|(_, value)| !is_proposed(value)) {
            Some((node, value)) => Err(text!(
                "{0} answers with {1}, which nobody proposed.",
                "{0} 回答的是 {1}，但没有人提议过它。",
                step.name(node),
                json::shown(value, 20)
            )),
            None => Ok(()),
        }
    },
};
