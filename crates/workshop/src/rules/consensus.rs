//! The properties of elections, replicated logs and agreement on one value.
//!
//! A program reports events by `announce("leader", term=…)` and `announce("applied", …)`, and may also set `node.role`.
//! Each rule has its own `Memory` of earlier events, keyed by (term or index, server), with 0 for an unused part. A
//! `Side` is an event that is shown as evidence for a violation.

use super::{Event, Memory, Remembered, Rule, Side, Step, Violation, and};
use crate::json;
use crate::protocol::{LEADER, Message, Node, Note, Op, is_leader};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, What};

fn leader_side(step: &Step<'_>, event: Event, term: i64) -> Side {
    let name = step.name(event.node);
    event.side(text!("{name} leads term {term}", "{name} 是任期 {term} 的领导者"))
}

pub(crate) static ONE_LEADER: Rule = Rule {
    id: "one-leader",
    name: Text::new("One leader a term", "每个任期只有一个领导者"),
    headline: Text::new("Two leaders in one term", "同一任期出现两个领导者"),
    claim: Text::new(
        "No two servers announce that they lead the same term.",
        "不会有两台服务器宣布自己是同一任期的领导者。",
    ),
    judge: |leaders, step| {
        for (event, fields) in step.announced(LEADER) {
            let term = step.whole(event.node, fields, LEADER, "term")?;
            let first = leaders.entry((term, 0)).or_insert_with(|| step.keep(event, ""));
            if first.event.node != event.node {
                let (one, other) = (step.name(first.event.node), step.name(event.node));
                let why =
                    text!("{one} and {other} both lead term {term}.", "{one} 和 {other} 都是任期 {term} 的领导者。");
                let sides = [first.event, event].map(|event| leader_side(step, event, term));
                return Err(Violation::between(why, sides));
            }
        }
        Ok(())
    },
};

pub(crate) static LEADER_STAYS: Rule = Rule {
    id: "leader-stays",
    name: Text::new("A leader who stays", "领导者稳定下来"),
    headline: Text::new("No lasting leader", "没有稳定的领导者"),
    claim: Text::new(
        "After 6 s on a healthy network there is one leader, who stays. That holds while a minority is down, too.",
        "网络正常 6 秒后，只有一个领导者且不再更换。少数服务器宕机时也是如此。",
    ),
    judge: leader_stays,
};

/// Once the deadline has passed, no new term may get a leader, and the leader of the last term must be the only one.
/// `leaders` has each term's announcement, whose text is empty until `RESTARTED` is appended.
fn leader_stays(leaders: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    const RESTARTED: char = 'x';
    let is_due = step.deadline(Micros::ZERO).is_some_and(|at| step.world.now() >= at);
    if let (What::Booted { node }, Some(mut last)) = (&step.records[0].what, leaders.last_entry())
        && last.get().event.node == *node
    {
        last.get_mut().text.push(RESTARTED);
    }
    for (event, fields) in step.announced(LEADER) {
        let term = step.whole(event.node, fields, LEADER, "term")?;
        let before = leaders.insert((term, 0), step.keep(event, ""));
        if is_due && before.is_none() {
            return Err(text!(
                "{0} became leader of term {term}, although the network has been healthy for 6 s.",
                "网络已正常 6 秒，却又换了领导者：{0}，任期 {term}。",
                step.name(event.node)
            )
            .into());
        }
    }
    if !is_due {
        return Ok(());
    }
    let role = |node| match step.world.node(node) {
        Some(Node::Server(server)) => Some(&*server.role),
        _ => None,
    };
    let has_leader_role = |id: &NodeId| role(*id).is_some_and(is_leader);
    // A program need not set `node.role`. If it does, the role must agree with the announcement.
    let leads =
        |it: &&Remembered| it.text.is_empty() && (role(it.event.node) == Some("") || has_leader_role(&it.event.node));
    let Some(leader) = leaders.values().next_back().filter(leads) else {
        return Err(leaderless(leaders, step, step.world.ids().find(has_leader_role)));
    };
    let is_rival = |id: &NodeId| *id != leader.event.node && has_leader_role(id);
    let Some(rival) = step.world.ids().find(is_rival) else {
        return Ok(());
    };
    let why = text!(
        "The network has been healthy for 6 s. {0} leads, but {1} still takes itself for the leader.",
        "网络已正常 6 秒。领导者是 {0}，但 {1} 仍以为自己是领导者。",
        step.name(leader.event.node),
        step.name(rival)
    );
    let last_term = |node| leaders.iter().rfind(|(_, kept)| kept.event.node == node);
    let both = [rival, leader.event.node].into_iter().filter_map(last_term);
    let sides = both.map(|((term, _), kept)| leader_side(step, kept.event, *term));
    Err(Violation::between(why, sides))
}

/// Explains why nobody leads. `claimant` is a server that has the role of leader all the same.
fn leaderless(leaders: &Memory, step: &Step<'_>, claimant: Option<NodeId>) -> Violation {
    let healthy = Text::new("The network has been healthy for 6 s.", "网络已正常 6 秒。");
    let Some(claimant) = claimant else {
        return Text::new(
            "The network has been healthy for 6 s, and there is no leader.",
            "网络已正常 6 秒，仍然没有领导者。",
        )
        .into();
    };
    let name = step.name(claimant);
    let own = leaders.iter().rfind(|(_, it)| it.event.node == claimant);
    let Some((((term, _), own), ((last, _), latest))) = own.zip(leaders.last_key_value()) else {
        return unannounced(&name).into();
    };
    let why = match term == last {
        true => text!(
            "{name} has the role of leader, but has not announced “leader” since it restarted.",
            "{name} 的角色是领导者，但它重启之后没有宣布过“leader”。"
        ),
        false => text!(
            "{name} still takes itself for the leader of term {term}. {0} won the later term {last}, and leads no more.",
            "{name} 仍以为自己是任期 {term} 的领导者。{0} 赢得了更晚的任期 {last}，但已不再领导。",
            step.name(latest.event.node)
        ),
    };
    let mut sides = vec![leader_side(step, own.event, *term), leader_side(step, latest.event, *last)];
    sides.dedup();
    Violation::between(and(healthy, why), sides)
}

fn unannounced(name: &str) -> Text {
    text!(
        "{name} has the role of leader, but has not called announce(\"leader\", term=…).",
        "{name} 的角色是领导者，但它没有调用 announce(\"leader\", term=…)。"
    )
}

pub(crate) static LEADER_ANNOUNCED: Rule = Rule {
    id: "leader-announced",
    name: Text::new("Leaders announce themselves", "领导者宣布当选"),
    headline: Text::new("A leader was not announced", "领导者没有宣布当选"),
    claim: Text::new(
        "A leader announces its term before it applies a request.",
        "领导者在应用请求之前，先宣布自己的任期。",
    ),
    judge: leader_announced,
};

/// Remembers each server's last announcement. Its text follows the server's role: empty at first, `LEADER` once the
/// server takes that role, and `OVER` once it gives the role up.
fn leader_announced(announced: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    const OVER: &str = "over";
    for (event, _) in step.announced(LEADER) {
        announced.insert((0, event.node.0), step.keep(event, ""));
    }
    for (node, note) in kit::notes(step.records) {
        if let (Note::Role(role), Some(kept)) = (note, announced.get_mut(&(0, node.0))) {
            match (&*kept.text, is_leader(role)) {
                ("", true) => kept.text = LEADER.to_owned(),
                (LEADER, false) => kept.text = OVER.to_owned(),
                _ => {}
            }
        }
    }
    for (event, fields) in step.announced("applied") {
        // A leader may wait with its announcement until its empty entry is committed.
        if json::field(fields, "request").is_none_or(|it| it == "null") {
            continue;
        }
        let (name, own) = (step.name(event.node), announced.get(&(0, event.node.0)));
        let has_leader_role = matches!(step.world.node(event.node), Some(Node::Server(it)) if is_leader(&it.role));
        if has_leader_role && own.is_none_or(|it| it.text == OVER) {
            return Err(unannounced(&name).into());
        } else if announced.is_empty() {
            return Err(text!(
                "{name} applies a request, but no server has called announce(\"leader\", term=…).",
                "{name} 应用了请求，但没有服务器调用过 announce(\"leader\", term=…)。"
            )
            .into());
        }
    }
    Ok(())
}

pub(crate) static ONE_REQUEST: Rule = Rule {
    id: "one-request",
    name: Text::new("One request an index", "每个索引只有一个请求"),
    headline: Text::new("The logs do not agree", "日志对不上"),
    claim: Text::new("All servers apply the same request at the same index.", "所有服务器在同一索引处应用相同的请求。"),
    judge: one_request,
};

fn one_request(log: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    for (event, fields) in step.announced("applied") {
        let index = step.whole(event.node, fields, "applied", "index")?;
        let request = json::field(fields, "request").unwrap_or("null");
        let request = match (json::field(request, "client"), json::field(request, "number")) {
            (Some(client), Some(number)) => json::cut(&format!("C{client} #{number}"), 30),
            _ if request == "null" => "None".to_owned(),
            _ => {
                return Err(text!(
                    "{0} announced “applied” with a request= that is neither a client's request nor None.",
                    "{0} 宣布“applied”时，request= 既不是客户端的请求，也不是 None。",
                    step.name(event.node)
                )
                .into());
            }
        };
        let first = log.entry((index, 0)).or_insert_with(|| step.keep(event, &request));
        if first.text != request {
            let why = text!(
                "At index {index}, {0} applied the request {request}. {1} applied {2} there.",
                "在索引 {index} 处，{0} 应用了请求 {request}，而 {1} 应用的是 {2}。",
                step.name(event.node),
                step.name(first.event.node),
                first.text
            );
            let sides = [(first.event, &first.text), (event, &request)].map(|(event, request)| {
                let name = step.name(event.node);
                event.side(text!("{name} applies {request} at index {index}", "{name} 在索引 {index} 处应用 {request}"))
            });
            return Err(Violation::between(why, sides));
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
        )
        .into()),
    }
}

/// The answers that servers sent in a step.
fn answers<'a>(step: &'a Step<'_>) -> impl Iterator<Item = (Event, &'a str)> {
    step.sent().filter_map(|(from, _, message)| match message {
        Message::Answer(_, value) => Some((from, &**value)),
        _ => None,
    })
}

pub static AGREEMENT: Rule = Rule {
    id: "agreement",
    name: Text::new("One value", "只有一个值"),
    headline: Text::new("Two values were chosen", "选定了两个值"),
    claim: Text::new("Every answer names the same value (agreement).", "所有回答给出的都是同一个值（一致性）。"),
    judge: |chosen, step| {
        for (event, value) in answers(step) {
            let first = chosen.entry((0, 0)).or_insert_with(|| step.keep(event, value));
            if first.text != value {
                let why = text!(
                    "{0} says that {1} was chosen. {2} said {3}.",
                    "{0} 说选定的值是 {1}，而 {2} 说过是 {3}。",
                    step.name(event.node),
                    json::shown(value, 20),
                    step.name(first.event.node),
                    json::shown(&first.text, 20)
                );
                let sides = [(first.event, &*first.text), (event, value)];
                let sides = sides.map(|(event, value)| step.answer_side(event, value));
                return Err(Violation::between(why, sides));
            }
        }
        Ok(())
    },
};

pub(crate) static PROPOSED: Rule = Rule {
    id: "proposed",
    name: Text::new("The value was proposed", "值是被提议过的"),
    headline: Text::new("Nobody proposed the answer", "回答的值没有人提议过"),
    claim: Text::new("Some client proposed that value (validity).", "这个值是某个客户端提议过的（有效性）。"),
    judge: |_, step| {
        let is_proposed = |value| json::whole(value).is_some_and(|value| step.was_asked(Op::Propose, value));
        match answers(step).find(|(_, value)| !is_proposed(value)) {
            Some((event, value)) => Err(text!(
                "{0} answers with {1}, which nobody proposed.",
                "{0} 回答的是 {1}，但没有人提议过它。",
                step.name(event.node),
                json::shown(value, 20)
            )
            .into()),
            None => Ok(()),
        }
    },
};
