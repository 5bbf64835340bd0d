//! The picture of a question, and that of a run as one node sees it.
//!
//! The learner plays one node. The picture shows that node's state, and the event that has just reached it. The
//! other nodes are drawn as unknown until the question is answered.
//!
//! `element` and `text` take a tag, a class and the content. They return HTML, or nothing if the content is empty. A
//! [`Perspective`] holds the events that the learner's node has handled, the latest first.

use super::markup::{Deciding, element, fields, node_heading, outage, own_node, revealed_node, table, text};
use super::perspective::{Event, Group, Perspective};
use super::ring::ring;
use super::twins;
use crate::i18n::{Lang, say};
use crate::questions::Question;
use crate::questions::Told;
use crate::session::Session;
use crate::sim::NodeId;
use practice::{Field, Form};

/// How many other nodes and earlier events are drawn, and how many notes and messages of one step.
const OTHERS_MAX: usize = 10;
const HISTORY_MAX: usize = 4;
const EFFECTS_MAX: usize = 3;

/// Pieces of HTML, each of which may be empty.
#[derive(Default, PartialEq, Debug)]
pub struct Picture {
    /// The nodes, or a table of given values for a question that is a calculation (`Form::WorkOut`).
    pub main: String,
    /// What has reached the node.
    pub history: String,
    /// The two runs that prove that the node cannot tell.
    pub twins: String,
}

impl Picture {
    pub fn of_question(question: &Question, is_answered: bool) -> Self {
        let Question { prompt, moment, lang, .. } = question;
        // The values that decide the answer are outlined only afterwards.
        let deciding: Deciding = if is_answered { &question.explanation.deciding } else { &[] };
        let (form, event) = (question.kind().form, fields(&prompt.event, deciding, *lang));
        let Some(perspective) =
            Perspective::of(&question.run, question.marked.me, *lang).filter(|_| form != Form::WorkOut)
        else {
            // A calculation shows only its given values.
            let values =
                element("div", "whole__values", &(table(&prompt.headings, &prompt.state, deciding, *lang) + &event));
            let main = element("div", "whole", &(ring(&prompt.ring) + &values));
            return Self { main, ..Self::default() };
        };
        let twins = is_answered.then(|| twins::both_runs(question, &perspective)).flatten();
        // Reveal the other nodes' state, unless twins are shown, which make the point that it could be either.
        let revealed = (is_answered && twins.is_none()).then(|| question.practice.replay(moment.link)).flatten();
        let mut state = fields(&prompt.state, deciding, *lang);
        if let Some(run) = revealed.as_ref().filter(|_| form == Form::Do) {
            let mut changed = run.state_after(moment.kind, moment.variation, *lang).unwrap_or_default();
            changed.retain(|field| !prompt.state.contains(field));
            let [before, now] = lang
                .pick(["Before this step", "Now"], ["这一步之前", "现在"])
                .map(|when| text("p", "party__when", when));
            state = if changed.is_empty() {
                before + &state
            } else {
                before + &state + &now + &fields(&changed, &[], *lang)
            };
        }
        let own = own_node(perspective.reader, perspective.me, &prompt.role, &state, *lang);
        let draw_node = |id| match &revealed {
            Some(run) => {
                revealed_node(perspective.reader, id, run.reveal(moment.kind, moment.variation, id, *lang), *lang)
            }
            None => unknown_node(&perspective, id, ""),
        };
        let handler_effects =
            if is_answered && form == Form::Do { handler_effects(&perspective) } else { String::new() };
        // The sender may have changed since it sent its message.
        let remark =
            revealed.as_ref().map_or("", |_| lang.pick("The others, as they are by now", "其他节点此刻的状态"));
        let others = match ring(&prompt.ring) {
            ring if ring.is_empty() => {
                text("p", "perspective__remark", remark) + &other_nodes(&perspective, &draw_node)
            }
            ring => ring,
        };
        // No question needs earlier messages, but twins must be seen to have the same.
        let title = lang.pick("What has reached you: the same in both runs", "你收到的一切：两次运行完全相同");
        let shows_last_reaction = false;
        Self {
            main: element(
                "div",
                "perspective",
                &(others + &arrival(&perspective, &event, &draw_node) + &own + &handler_effects),
            ),
            history: twins.as_ref().map(|_| history(&perspective, title, shows_last_reaction)).unwrap_or_default(),
            twins: twins.unwrap_or_default(),
        }
    }

    /// The picture for *See as this node*. `None` if the run has no such node.
    pub fn of_node(run: &Session, me: NodeId, lang: Lang) -> Option<Self> {
        let perspective = Perspective::of(run, me, lang)?;
        let state = perspective.reader.own_state(me, lang);
        let mut rows = Vec::from_iter(
            state
                .rows
                .iter()
                .filter(|row| !row.value.is_empty())
                .map(|row| Field::words(row.name, row.name, &row.value)),
        );
        if let Some((at, name, _)) = run.timers(me, lang).into_iter().min_by_key(|(at, ..)| *at) {
            let left = crate::session::short(at - run.status().now);
            rows.push(Field::words(
                "timer",
                lang.pick("next timer", "下一个定时器"),
                crate::i18n::say!(lang, "{name}, in {left}", "{name}，{left} 后"),
            ));
        }
        let role = outage(perspective.reader.power(me), lang).unwrap_or(&state.role);
        let own = own_node(perspective.reader, me, role, &fields(&rows, &[], lang), lang);
        let latest = perspective
            .events
            .first()
            .map(|it| text("p", "", &it.description) + &text("p", "quiet", &perspective.ago(it.at)));
        let draw_node = |id| unknown_node(&perspective, id, &perspective.heard(id));
        let main = element(
            "div",
            "perspective perspective--live",
            &(other_nodes(&perspective, &draw_node)
                + &arrival(&perspective, &latest.unwrap_or_default(), &draw_node)
                + &own),
        );
        let title = lang.pick("What has reached you lately", "你最近收到了什么");
        let shows_last_reaction = true;
        Some(Self { main, history: history(&perspective, title, shows_last_reaction), ..Self::default() })
    }
}

fn unknown_node(perspective: &Perspective, id: NodeId, remark: &str) -> String {
    element("div", "party party--unknown", &(node_heading(perspective.reader, id, "?") + &text("p", "", remark)))
}

/// Draws the other nodes, each with `draw_node`.
fn other_nodes(perspective: &Perspective, draw_node: &dyn Fn(NodeId) -> String) -> String {
    let sender = perspective.events.first().and_then(|it| it.from);
    // In a large system, draw only nodes that the learner has heard from.
    let is_shown = |id: &NodeId| perspective.others.len() <= OTHERS_MAX || perspective.last_heard(*id).is_some();
    let shown = Vec::from_iter(perspective.others.iter().copied().filter(is_shown).take(OTHERS_MAX));
    let mut others = String::from_iter(
        shown.iter().map(|id| element("li", if Some(*id) == sender { "is-sender" } else { "" }, &draw_node(*id))),
    );
    if let more @ 1.. = perspective.others.len() - shown.len() {
        others += &text("li", "quiet", &say!(perspective.lang, "{more} other nodes", "另有 {more} 个节点"));
    }
    element("ul", "perspective__others", &others)
}

/// Draws a card for the latest event, with `content` as its body, and its sender with `draw_node`.
fn arrival(perspective: &Perspective, content: &str, draw_node: &dyn Fn(NodeId) -> String) -> String {
    let sender = perspective.events.first().and_then(|it| it.from);
    let arrival = perspective.events.first().map(|event| {
        let from = sender
            .map(|id| say!(perspective.lang, "from {}", "来自 {}", perspective.reader.name(id)))
            .unwrap_or_default();
        let heading = element("p", "arrival__title", &(text("b", "", &event.title) + &text("span", "", &from)));
        element(
            "div",
            &format!("arrival tint-{}", event.tint.0),
            &element("div", "arrival__card", &(heading + content)),
        )
    });
    // The style sheet shows the sender once: at the start of the arrow if there is room, and else among the others.
    let sender = element(
        "div",
        "perspective__sender",
        &sender.filter(|id| *id != perspective.me).map(draw_node).unwrap_or_default(),
    );
    sender + &arrival.unwrap_or_default()
}

/// What the real handler did with the latest event.
fn handler_effects(perspective: &Perspective) -> String {
    let (Some(event), lang) = (perspective.events.first(), perspective.lang) else { return String::new() };
    let name = perspective.reader.name(perspective.me);
    let effects = perspective.reader.records().filter(|it| it.cause == Some(event.id));
    let notes = effects.filter_map(|it| match perspective.reader.content(it.id, lang)? {
        Told::Noted(_, words) => Some(text("li", "", &say!(lang, "{name} {words}.", "{name} {words}。"))),
        _ => None,
    });
    let messages = event.sent.iter().map(|(label, to)| {
        let route = say!(lang, "from you to {}", "由你发往 {}", perspective.names(to));
        element("li", "step__message", &(text("b", "", label) + &text("span", "", &route)))
    });
    element("ul", "perspective__step", &String::from_iter(messages.take(EFFECTS_MAX).chain(notes.take(EFFECTS_MAX))))
}

/// Draws the node's latest events from left to right, each with what it sent in reaction. The last reaction can be
/// hidden, since it may be the answer.
fn history(perspective: &Perspective, title: &str, shows_last_reaction: bool) -> String {
    let Some(latest) = perspective.events.first() else { return String::new() };
    let latest = Event { sent: if shows_last_reaction { latest.sent.clone() } else { Vec::new() }, ..latest.clone() };
    let last = Group { latest: &latest, count: 1, senders: Vec::from_iter(latest.from) };
    let items = perspective
        .earlier()
        .into_iter()
        .take(HISTORY_MAX)
        .rev()
        .chain([last])
        .map(|it| history_item(perspective, &it));
    element("div", "reached", &(text("h3", "", title) + &element("ol", "", &String::from_iter(items))))
}

fn history_item(perspective: &Perspective, Group { latest, count, senders }: &Group) -> String {
    let (lang, ago) = (perspective.lang, perspective.ago(latest.at));
    let what = match senders.is_empty() {
        true => latest.label.clone(),
        false => say!(lang, "{}, from {}", "{}，来自 {}", latest.label, perspective.names(senders)),
    };
    let when = match count {
        1 => ago,
        _ if perspective.is_complete() => say!(lang, "{count} times, last {ago}", "共 {count} 次，最近一次：{ago}"),
        _ => say!(lang, "repeatedly, last {ago}", "多次，最近一次：{ago}"),
    };
    let sent = latest.sent.first().map(|(label, to)| {
        let more = if latest.sent.len() > 1 { lang.pick(", and more", "等") } else { "" };
        say!(lang, "you sent “{label}” to {}{more}", "你向 {} 发出“{label}”{more}", perspective.names(to))
    });
    let details = element("p", "", &(text("span", "", &when) + &text("span", "", &sent.unwrap_or_default())));
    element("li", &format!("tint-{}", latest.tint.0), &(text("b", "", &what) + &details))
}
