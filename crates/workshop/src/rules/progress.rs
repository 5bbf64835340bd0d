//! The properties that a program runs without errors, and that it answers requests in time.
//!
//! A rule's `judge` runs after every step, with a `Memory` of its own. An `Exchange` is a client's request with its
//! answer, if any. `healthy_since` is when the last fault ended, and `None` while one lasts.

use super::{Event, Exchange, Memory, Rule, Step, Violation};
use crate::protocol::{Message, Node, Note, PATIENCE};
use crate::trial::DELAY_MAX_MS;
use engine::i18n::{Text, text};
use engine::sim::{Micros, Power, What};

/// A run's budget of work is this base, plus an amount for each simulated second. The solutions in the tests use about
/// a tenth of it, and a third in their worst runs.
const BASE_WORK: u64 = 1_000_000;
const WORK_PER_SECOND: u64 = 150_000;
const ALONE_WITHIN: Micros = Micros::from_ms(300);

pub(crate) static TOO_MUCH_WORK: Text = Text::new(
    "The nodes did too much work. Look for messages that echo for ever, and for timers that are too short.",
    "节点的工作量过大。请检查是否有消息来回不停，或者定时器间隔太短。",
);

pub static RUNS: Rule = Rule {
    id: "runs",
    name: Text::new("Runs without errors", "运行不出错"),
    headline: Text::new("The program failed", "程序出错了"),
    claim: Text::new("No handler raises an error or exceeds a limit.", "处理函数不抛出异常，也不超出限制。"),
    judge: runs,
};

fn runs(_: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    let world = step.world;
    for (node, note) in kit::notes(step.records) {
        if let Note::Failed(error) = note {
            return Err(error.words(&step.name(node), world.protocol().program.source()).into());
        }
    }
    match world.work() > BASE_WORK + world.now().as_ms() * (WORK_PER_SECOND / 1_000) {
        true => Err(TOO_MUCH_WORK.clone().into()),
        false => Ok(()),
    }
}

pub(crate) static ANSWERS: Rule = Rule {
    id: "answers",
    name: Text::new("Answers", "有问必答"),
    headline: Text::new("A client got no answer", "客户端没有得到回答"),
    claim: Text::new(
        "Once faults have ended, a request is answered within 3 s.",
        "故障结束后，请求在 3 秒内得到回答。",
    ),
    judge: answers,
};

pub(crate) static ANSWERS_WITH_MAJORITY: Rule = Rule {
    id: "answers",
    name: Text::new("A majority suffices", "多数派即可"),
    headline: Text::new("A client got no answer", "客户端没有得到回答"),
    claim: Text::new(
        "On a healthy network, requests are answered even while a minority is down.",
        "网络正常时，即使少数服务器宕机，请求也能得到回答。",
    ),
    judge: answers,
};

fn answers(_: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    let Some(healthy_since) = step.healthy_since else {
        return Ok(());
    };
    let overdue = |exchange: &Exchange, waited: Micros| {
        let why = text!(
            "{0} has waited {waited} on a healthy network, and has no answer to “{1}”.",
            "网络正常，但 {0} 等了 {waited}，请求“{1}”仍没有得到回答。",
            step.name(exchange.client),
            exchange.ask
        );
        Violation::between(why, [step.exchange_side(exchange)])
    };
    let has_never_failed = healthy_since == Micros::ZERO;
    let asked_at = |exchange: &Exchange| exchange.asked.0;
    let is_up = |server| step.world.slots()[usize::from(server)].power == Power::Up;
    // A client gave up, although its server is up and it asked after all delayed messages had arrived.
    if let Some(ended) = step.ended.filter(|ended| ended.answer.is_none())
        && (has_never_failed || healthy_since + Micros::from_ms(DELAY_MAX_MS - 1) <= asked_at(ended))
        && is_up(ended.ask.server)
    {
        return Err(overdue(ended, PATIENCE));
    }
    // A client is still waiting after its deadline.
    let clients = step.world.ids().zip(step.world.slots());
    for (client, slot) in clients.skip(step.world.protocol().assignment.servers.into()) {
        if matches!(&slot.node, Some(Node::Client(it)) if it.open.is_some())
            && let Some(open) = step.history.iter().rfind(|it| it.client == client)
            && step.deadline(asked_at(open)).is_some_and(|at| step.world.now() > at)
        {
            return Err(overdue(open, step.settle()));
        }
    }
    Ok(())
}

pub(crate) static ANSWERS_ALONE: Rule = Rule {
    id: "answers-alone",
    name: Text::new("Answers when cut off", "断网也能回答"),
    headline: Text::new("A server did not answer", "服务器没有回答"),
    claim: Text::new(
        "A server answers within 300 ms, even if it can reach no other server.",
        "即使联系不上其他服务器，服务器也在 300 毫秒内回答。",
    ),
    judge: answers_alone,
};

/// `owed` has the requests that servers have received and not yet answered, keyed by (request number, client).
fn answers_alone(owed: &mut Memory, step: &Step<'_>) -> Result<(), Violation> {
    match step.records[0].what {
        // A fault at a server releases it from what it owes.
        What::Input { node: Some(node), .. } => owed.retain(|_, kept| kept.event.node != node),
        What::Delivered { from, to, .. } if !step.world.protocol().is_server(from) => {
            let (asker, slot) = (&step.world.slots()[from.index()], &step.world.slots()[to.index()]);
            // An answer is owed for the client's open request, unless this is a duplicate or the server is slowed.
            let is_copy = kit::noted(step.records, |_, note| *note == Note::Copy);
            if let Some(Node::Client(client)) = &asker.node
                && let Some((number, ask)) = client.open
                && ask.server == to.0
                && !is_copy
                && slot.slow == Micros::ZERO
            {
                owed.entry((number.into(), from.0))
                    .or_insert_with(|| step.keep(Event { node: to, record: step.records[0].id }, ""));
            }
        }
        _ => {}
    }
    for (_, to, message) in step.sent() {
        // Any answer clears all that its client is owed. A delivery is filed under the client's open request, although
        // it may have been a late copy of an earlier one, so the numbers need not match.
        if let Message::Answer(..) = message {
            owed.retain(|(_, client), _| *client != to.0);
        }
    }
    match owed.values().find(|kept| step.world.now() > kept.at + ALONE_WITHIN) {
        Some(kept) => Err(text!(
            "{0} got a request at {1}, and did not answer within 300 ms.",
            "{0} 在 {1} 收到请求，但没有在 300 毫秒内回答。",
            step.name(kept.event.node),
            kept.at
        )
        .into()),
        None => Ok(()),
    }
}
