//! The properties of the answers that clients get: a linearizable number, unique ids, broadcast, and a counter that
//! converges.
//!
//! An `Exchange` is a client's request (`ask`) with its answer. Each rule has its own `Memory` of earlier events. The
//! sides of a violation are the events that are shown as evidence for it.

use super::{A_NUMBER, Event, Exchange, Memory, Remembered, Rule, Step, Violation, and};
use crate::json;
use crate::protocol::{Message, Op};
use engine::checks::linearizable::{self, Answer, Model, Operation, Verdict};
use engine::i18n::{Text, text};
use engine::sim::NodeId;

/// The budget of the search for a linearization. A history that exceeds it counts as linearizable.
const CONFIGURATIONS_MAX: u64 = 20_000;

/// Two reserved keys in `Memory`, for the two answers of the last request that got different ones. The first entry's
/// text also names the request, as in "C1 #2: 7".
const ANSWERED_TWICE: [(i64, u16); 2] = [(i64::MAX, 0), (i64::MAX, 1)];

pub static LINEARIZABLE: Rule = Rule {
    id: "linearizable",
    name: Text::new("Each request takes effect once", "每个请求只生效一次"),
    headline: Text::new("A client got a wrong answer", "客户端得到了错误的回答"),
    claim: Text::new(
        "The answers fit one order of the requests, each taking effect before its answer (linearizability).",
        "所有回答都符合请求的某一种先后顺序，且每个请求在得到回答之前生效（线性一致性）。",
    ),
    judge: is_linearizable,
};

/// A number that begins at zero. A request adds to it or overwrites it; a read adds nothing.
#[derive(Clone, Debug)]
struct Number;

impl Model for Number {
    /// Whether it overwrites, and its value.
    type Input = (bool, i64);
    type Output = i64;
    type State = i64;

    fn start(&self) -> i64 {
        0
    }

    fn apply(&self, state: &i64, &(overwrites, value): &(bool, i64)) -> Option<(i64, i64)> {
        let next = if overwrites { value } else { state + value };
        Some((next, next))
    }

    fn observes(&self, input: &(bool, i64), _: &i64) -> bool {
        *input == (false, 0)
    }
}

fn operation(exchange: &Exchange) -> Operation<Number> {
    let (op, value) = (exchange.ask.op, i64::from(exchange.ask.value));
    let answer = || {
        let (at, answer) = (exchange.ended?.1.into(), exchange.answer.as_deref()?);
        let output = if op == Op::Write { value } else { json::whole(answer)? };
        Some(Answer { at, output })
    };
    Operation {
        client: exchange.client.0.into(),
        called: exchange.asked.1.into(),
        input: (op == Op::Write, if op == Op::Read { 0 } else { value }),
        answer: answer(),
    }
}

/// Checks the whole history whenever an add or a read is answered. `sent` only serves to explain a violation: it has
/// the first answer that was sent for each (request number, client).
fn is_linearizable(sent: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    for (server, client, message) in step.sent() {
        if let Message::Answer(number, value) = message {
            let value = json::shown(value, 12);
            let first = sent.entry(((*number).into(), client.0)).or_insert_with(|| step.keep(server, &value));
            if first.text != value {
                let mut first = first.clone();
                first.text = format!("{} #{number}: {}", step.name(client), first.text);
                let both = ANSWERED_TWICE.into_iter().zip([first, step.keep(server, &value)]);
                // Keep the step that first gave the differing answer, and not a later one that repeats it.
                let is_new = |(key, it): (_, Remembered)| sent.get(&key).is_none_or(|old| old.text != it.text);
                if both.clone().any(is_new) {
                    sent.extend(both);
                }
            }
        }
    }
    let Some((ended, answer)) = step.answered(Op::Add).or(step.answered(Op::Read)) else {
        return Ok(());
    };
    let answer = json::whole(answer).ok_or_else(|| step.wrong_type_message(ended, answer, &A_NUMBER))?;
    let history: Vec<_> = step.history.iter().map(operation).collect();
    let Verdict::Not(found) = linearizable::check(&Number, &history, CONFIGURATIONS_MAX).verdict else {
        return Ok(());
    };
    let (client, ask) = (step.name(ended.client), ended.ask);
    // Replay the order that the search found, to compute the answer that the stuck request should have got.
    let before = found.order.iter().take_while(|index| **index != found.stuck);
    let apply = |state, index: &usize| Number.apply(&state, &history[*index].input).map_or(state, |it| it.0);
    let expected = before.chain([&found.stuck]).fold(0, apply);
    let summary = match step.history[found.stuck].asked == ended.asked {
        true => text!(
            "{client} got {answer} for “{ask}”. {0} would have fitted.",
            "{client} 的请求“{ask}”得到了 {answer}，而 {0} 才说得通。",
            expected
        ),
        false => text!("{client} got {answer} for “{ask}”.", "{client} 的请求“{ask}”得到了 {answer}。"),
    };
    Err(with_evidence(summary, sent, step, ended))
}

/// Adds what contradicts a wrong answer: two answers to one request, or else the requests before it.
fn with_evidence(summary: Text, sent: &Memory, step: &Step<'_>, wrong: &Exchange) -> Violation {
    if let [Some(first), Some(second)] = ANSWERED_TWICE.map(|key| sent.get(&key)) {
        let request = &first.text;
        let twice = text!(
            "One request got two different answers ({request} → {0}).",
            "同一个请求得到过两个不同的回答（{request} → {0}）。",
            second.text
        );
        let answer = request.split_once(": ").map_or("", |it| it.1);
        let sides = [step.answer_side(first.event, answer), step.answer_side(second.event, &second.text)];
        return Violation::between(and(summary, twice), sides);
    }
    let others = step.history.iter().filter(|it| it.asked != wrong.asked);
    let value = |it: &Exchange| operation(it).answer.map(|answer| answer.output);
    // Prefer as evidence a request that ended before the wrong one began, over one that overlaps it.
    let differing =
        others.clone().filter(|it| it.answer.is_some() && (value(it) != value(wrong) || wrong.ask.op == Op::Add));
    let rival = differing.max_by_key(|it| (it.ended < Some(wrong.asked), it.ended));
    let sides = rival.into_iter().chain([wrong]).map(|it| step.exchange_side(it));
    let mut others: Vec<String> = others.rev().take(5).map(|it| step.describe(it)).collect();
    others.reverse();
    let listed =
        Text::made(format!("Other requests: {}.", others.join("; ")), format!("其他请求：{}。", others.join("；")));
    Violation::between(if others.is_empty() { summary } else { and(summary, listed) }, sides)
}

pub(crate) static UNIQUE: Rule = Rule {
    id: "unique",
    name: Text::new("No id twice", "编号不重复"),
    headline: Text::new("An id was given out twice", "同一个编号发了两次"),
    claim: Text::new("No two answers carry the same id.", "任何两次回答都不含相同的编号。"),
    judge: |given, step| {
        for (server, _, message) in step.sent() {
            let Message::Answer(_, id) = message else {
                continue;
            };
            let key = (kit::key_of(id) as i64, 0);
            if let Some(first) = given.insert(key, step.keep(server, "")) {
                let why = text!(
                    "{0} gave out the id {1}. {2} gave out the same id at {3}.",
                    "{0} 发出了编号 {1}，而 {2} 在 {3} 已经发出过它。",
                    step.name(server.node),
                    json::shown(id, 40),
                    step.name(first.event.node),
                    first.at
                );
                let why = match step.world.protocol().fixed_seed {
                    Some(_) => and(
                        why,
                        Text::new(
                            "In this run, every handler draws the same random numbers. An id that rests on luck needs 64 random bits.",
                            "在这次运行中，每个处理函数抽到的随机数都相同。靠运气的编号需要 64 个随机比特。",
                        ),
                    ),
                    None => why,
                };
                let sides = [first.event, server].map(|event| step.answer_side(event, id));
                return Err(Violation::between(why, sides));
            }
        }
        Ok(())
    },
};

/// The read that was answered in this step, with its values.
fn values_read<'a>(step: &'a Step<'_>) -> Result<Option<(&'a Exchange, Vec<i64>)>, Text> {
    static A_LIST: Text = Text::new("a list of whole numbers", "由整数组成的列表");
    let Some((read, answer)) = step.answered(Op::Read) else {
        return Ok(None);
    };
    let values = json::wholes(answer).ok_or_else(|| step.wrong_type_message(read, answer, &A_LIST))?;
    Ok(Some((read, values)))
}

pub(crate) static NOT_INVENTED: Rule = Rule {
    id: "not-invented",
    name: Text::new("Nothing is invented", "不凭空捏造"),
    headline: Text::new("A value was invented", "出现了捏造的值"),
    claim: Text::new("A read gives only values that were broadcast.", "读到的值都是被广播过的。"),
    judge: |_, step| {
        let Some((read, values)) = values_read(step)? else {
            return Ok(());
        };
        match values.iter().find(|value| !step.was_asked(Op::Broadcast, **value)) {
            Some(value) => Err(text!(
                "S{0} has the value {value}, which nobody broadcast.",
                "S{0} 上有值 {value}，但没有人广播过它。",
                read.ask.server + 1
            )
            .into()),
            None => Ok(()),
        }
    },
};

pub(crate) static REACHES_ALL: Rule = Rule {
    id: "reaches-all",
    name: Text::new("Reaches all", "传到所有服务器"),
    headline: Text::new("A value did not reach a server", "有的值没有传到"),
    claim: Text::new(
        "Every server has an acknowledged value 3 s after faults have ended.",
        "故障结束 3 秒后，每台服务器都有已确认的值。",
    ),
    judge: |_, step| {
        let Some((read, values)) = values_read(step)? else {
            return Ok(());
        };
        let is_missing = |it: &&Exchange| {
            let deadline = it.ended.and_then(|ended| step.deadline(ended.0));
            it.ask.op == Op::Broadcast
                && deadline.is_some_and(|at| at <= read.asked.0)
                && !values.contains(&it.ask.value.into())
        };
        let Some(missing) = step.history.iter().find(is_missing) else {
            return Ok(());
        };
        let (server, value) = (NodeId(read.ask.server), missing.ask.value);
        let (name, first) = (step.name(server), step.name(NodeId(missing.ask.server)));
        let summary = text!(
            "{name} lacks the value {value}, which {first} acknowledged more than 3 s ago.",
            "{name} 缺少值 {value}，而 {first} 在 3 秒多以前就确认了它。"
        );
        let why = match step.lost.get(&server) {
            Some((from, at)) => and(
                summary,
                text!(
                    "A message from {0} to {name} was lost at {at}.",
                    "{0} 发给 {name} 的一条消息在 {at} 丢失了。",
                    step.name(*from)
                ),
            ),
            None => summary,
        };
        Err(Violation::between(why, [missing, read].map(|it| step.exchange_side(it))))
    },
};

pub(crate) static FALLS_SILENT: Rule = Rule {
    id: "falls-silent",
    name: Text::new("Falls silent", "最终安静下来"),
    headline: Text::new("The servers did not fall silent", "服务器没有安静下来"),
    claim: Text::new(
        "Servers send each other nothing from 3 s after the last fault and the last broadcast.",
        "最后一次故障和广播过去 3 秒后，服务器之间不再发送消息。",
    ),
    judge: |_, step| {
        for (from, _, message) in step.sent() {
            if let Message::Peer(kind, _) = message
                && step.settled_after(Op::Broadcast).is_some_and(|at| step.world.now() > at)
            {
                return Err(text!(
                    "{0} still sends “{1}”, 3 s after the last fault and the last broadcast.",
                    "最后一次故障和广播已过去 3 秒，{0} 仍在发送“{1}”。",
                    step.name(from.node),
                    json::cut(kind, 20)
                )
                .into());
            }
        }
        Ok(())
    },
};

pub static CONVERGES: Rule = Rule {
    id: "converges",
    name: Text::new("Ends at the right sum", "最终得到正确的和"),
    headline: Text::new("A server ended at a wrong sum", "服务器最终的和不对"),
    claim: Text::new(
        "3 s after the last fault and the last add, all servers give the same sum, with every acknowledged add in it once.",
        "最后一次故障和累加过去 3 秒后，所有服务器给出相同的和，每次已确认的累加恰好计入一次。",
    ),
    judge: converges,
};

/// Remembers the first sum that was read after each deadline.
fn converges(sums: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    let Some((read, answer)) = step.answered(Op::Read) else {
        return Ok(());
    };
    let sum = json::whole(answer).ok_or_else(|| step.wrong_type_message(read, answer, &A_NUMBER))?;
    let Some(settled) = step.settled_after(Op::Add).filter(|at| *at <= read.asked.0) else {
        return Ok(());
    };
    // An acknowledged add must count. An unanswered one may or may not, so `doubtful` has the sum of each subset.
    let (mut certain, mut doubtful) = (0, vec![0]);
    for add in step.history.iter().filter(|it| it.ask.op == Op::Add) {
        let amount = i64::from(add.ask.value);
        match add.answer {
            Some(_) => certain += amount,
            None => doubtful.clone().iter().for_each(|it| kit::add_once(&mut doubtful, it + amount)),
        }
    }
    let server = NodeId(read.ask.server);
    let name = step.name(server);
    if !doubtful.iter().any(|more| certain + more == sum) {
        return Err(match doubtful.len() {
            1 => text!(
                "{name} ends at {sum}, but the adds come to {certain}.",
                "{name} 最终是 {sum}，但各次累加之和是 {certain}。"
            ),
            _ => text!(
                "{name} ends at {sum}. The acknowledged adds come to {certain}, and the unanswered ones do not explain the difference.",
                "{name} 最终是 {sum}。已确认的累加之和是 {certain}，未得到回答的累加也解释不了这个差值。"
            ),
        }
        .into());
    }
    let event = Event { node: server, ..read.event() };
    let first = sums.entry((settled.0 as i64, 0)).or_insert_with(|| step.keep(event, answer));
    if first.text == answer {
        return Ok(());
    }
    let why = text!(
        "{name} ends at {sum}, but {0} at {1}.",
        "{name} 最终是 {sum}，而 {0} 是 {1}。",
        step.name(first.event.node),
        first.text
    );
    let sides = [step.answer_side(first.event, &first.text), step.answer_side(event, answer)];
    Err(Violation::between(why, sides))
}
