//! The picture of a question, and that of a run as one node sees it.

use super::markup::{Deciding, element, fields, node_heading, outage, own_node, revealed_node, table, text};
use super::perspective::{Event, Group, Perspective};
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
    /// The nodes, or the table.
    pub main: String,
    /// What has reached the node.
    pub history: String,
    /// The two runs that prove that the node cannot tell.
    pub twins: String,
}

impl Picture {
    pub fn of_question(question: &Question, is_answered: bool) -> Self {
        let Question { prompt, moment, lang, .. } = question;
        let deciding: Deciding = if is_answered { &question.explanation.deciding } else { &[] };
        let (form, event) = (question.kind().form, fields(&prompt.event, deciding));
        let Some(seen) = Perspective::of(&*question.run, question.marked.me, *lang).filter(|_| form != Form::WorkOut)
        else {
            let main = element("div", "whole", &(table(&prompt.headings, &prompt.state, deciding) + &event));
            return Self { main, ..Self::default() };
        };
        let own = own_node(seen.reader, seen.me, &prompt.role, &fields(&prompt.state, deciding), *lang);
        let twins = is_answered.then(|| twins::both_runs(question, &seen)).flatten();
        // With twins, neither run is the real one.
        let revealed = (is_answered && twins.is_none()).then(|| question.practice.replay(moment.link)).flatten();
        let node = |id| match &revealed {
            Some(run) => revealed_node(seen.reader, id, run.reveal(moment.kind, moment.variation, id, *lang), *lang),
            None => unknown_node(&seen, id),
        };
        let step = if is_answered && form == Form::Do { step(&seen) } else { String::new() };
        // The sender may have changed since it sent its message.
        let remark =
            revealed.as_ref().map_or("", |_| lang.pick("The others, as they are by now", "其他节点此刻的状态"));
        let remark = text("p", "perspective__remark", remark);
        let title = match twins {
            Some(_) => lang.pick("What has reached you: the same in both runs", "你收到的一切：两次运行完全相同"),
            None => lang.pick(
                "What has reached you lately (may concern earlier requests)",
                "你最近收到了什么（可能与更早的请求有关）",
            ),
        };
        Self {
            main: element("div", "perspective", &(remark + &surroundings(&seen, &event, &node) + &own + &step)),
            history: history(&seen, title, false),
            twins: twins.unwrap_or_default(),
        }
    }

    /// `None` if the run has no such node.
    pub fn of_node(run: &dyn Session, me: NodeId, lang: Lang) -> Option<Self> {
        let seen = Perspective::of(run, me, lang)?;
        let state = seen.reader.own_state(me, lang);
        let rows = Vec::from_iter(
            state
                .rows
                .iter()
                .filter(|row| !row.value.is_empty())
                .map(|row| Field::words(row.name, row.name, &row.value)),
        );
        let role = outage(seen.reader.power(me), lang).unwrap_or(&state.role);
        let own = own_node(seen.reader, me, role, &fields(&rows, &[]), lang);
        let latest =
            seen.events.first().map(|it| text("p", "", &it.description) + &text("p", "quiet", &seen.ago(it.at)));
        let main = element(
            "div",
            "perspective perspective--live",
            &(surroundings(&seen, &latest.unwrap_or_default(), &|id| unknown_node(&seen, id)) + &own),
        );
        Some(Self {
            main,
            history: history(&seen, lang.pick("What has reached you lately", "你最近收到了什么"), true),
            ..Self::default()
        })
    }
}

fn unknown_node(seen: &Perspective, id: NodeId) -> String {
    element("div", "party party--unknown", &(node_heading(seen.reader, id, "?") + &text("p", "", &seen.heard(id))))
}

/// The other nodes, each drawn by `node`, and the latest event with this content.
fn surroundings(seen: &Perspective, content: &str, node: &dyn Fn(NodeId) -> String) -> String {
    let sender = seen.events.first().and_then(|it| it.from);
    let is_shown = |id: &NodeId| seen.others.len() <= OTHERS_MAX || seen.last_heard(*id).is_some();
    let shown = Vec::from_iter(seen.others.iter().copied().filter(is_shown).take(OTHERS_MAX));
    let mut others = String::from_iter(
        shown.iter().map(|id| element("li", if Some(*id) == sender { "is-sender" } else { "" }, &node(*id))),
    );
    if let more @ 1.. = seen.others.len() - shown.len() {
        others += &text("li", "quiet", &say!(seen.lang, "{more} other nodes", "另有 {more} 个节点"));
    }
    let arrival = seen.events.first().map(|event| {
        let from = sender.map(|id| say!(seen.lang, "from {}", "来自 {}", seen.reader.name(id))).unwrap_or_default();
        let heading = element("p", "arrival__title", &(text("b", "", &event.title) + &text("span", "", &from)));
        element(
            "div",
            &format!("arrival tint-{}", event.tint.0),
            &element("div", "arrival__card", &(heading + content)),
        )
    });
    // The style sheet shows the sender once: at the start of the arrow if there is room, and else among the others.
    let sender =
        element("div", "perspective__sender", &sender.filter(|id| *id != seen.me).map(node).unwrap_or_default());
    element("ul", "perspective__others", &others) + &sender + &arrival.unwrap_or_default()
}

/// What the real handler did with the latest event.
fn step(seen: &Perspective) -> String {
    let (Some(event), lang) = (seen.events.first(), seen.lang) else { return String::new() };
    let name = seen.reader.name(seen.me);
    let effects = seen.reader.records().filter(|it| it.cause == Some(event.id));
    let notes = effects.filter_map(|it| match seen.reader.content(it.id, lang)? {
        Told::Noted(_, words) => Some(text("li", "", &say!(lang, "{name} {words}.", "{name} {words}。"))),
        _ => None,
    });
    let messages = event.sent.iter().map(|(label, to)| {
        let route = say!(lang, "from you to {}", "由你发往 {}", seen.names(to));
        element("li", "step__message", &(text("b", "", label) + &text("span", "", &route)))
    });
    element("ul", "perspective__step", &String::from_iter(messages.take(EFFECTS_MAX).chain(notes.take(EFFECTS_MAX))))
}

/// The node's latest events from left to right, each with what it sent. For the last, that may be the question.
fn history(seen: &Perspective, title: &str, shows_last_reaction: bool) -> String {
    let Some(latest) = seen.events.first() else { return String::new() };
    let latest = Event { sent: if shows_last_reaction { latest.sent.clone() } else { Vec::new() }, ..latest.clone() };
    let last = Group { latest: &latest, count: 1, senders: Vec::from_iter(latest.from) };
    let items = seen.earlier().into_iter().take(HISTORY_MAX).rev().chain([last]).map(|it| history_item(seen, &it));
    element("div", "reached", &(text("h3", "", title) + &element("ol", "", &String::from_iter(items))))
}

fn history_item(seen: &Perspective, Group { latest, count, senders }: &Group) -> String {
    let (lang, ago) = (seen.lang, seen.ago(latest.at));
    let what = match senders.is_empty() {
        true => latest.label.clone(),
        false => say!(lang, "{}, from {}", "{}，来自 {}", latest.label, seen.names(senders)),
    };
    let when = match count {
        1 => ago,
        _ if seen.is_complete() => say!(lang, "{count} times, last {ago}", "共 {count} 次，最近一次：{ago}"),
        _ => say!(lang, "repeatedly, last {ago}", "多次，最近一次：{ago}"),
    };
    let sent = latest.sent.first().map(|(label, to)| {
        let more = if latest.sent.len() > 1 { lang.pick(", and more", "等") } else { "" };
        say!(lang, "you sent “{label}” to {}{more}", "你向 {} 发出“{label}”{more}", seen.names(to))
    });
    let details = element("p", "", &(text("span", "", &when) + &text("span", "", &sent.unwrap_or_default())));
    element("li", &format!("tint-{}", latest.tint.0), &(text("b", "", &what) + &details))
}
