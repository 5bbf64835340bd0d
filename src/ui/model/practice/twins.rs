//! The picture of two runs that are the same to one node: what happens in only one of them, and how the others end up.
//!
//! The runs are drawn side by side, each with the claim's truth in it, the learner's node (`me`), its own events, and
//! the other nodes whose state differs. `element` and `text` take a tag, a class and the content, and return HTML.

use super::markup::{element, fields, own_node, revealed_node, text};
use super::perspective::{Perspective, label};
use crate::i18n::say;
use crate::questions::Question;
use crate::questions::Told;
use crate::session::{EventKind, Rank, RecordHead};
use crate::sim::{Input, MessageFault, Micros, NodeId};
use practice::Moment;

/// How many events and other nodes are drawn for each run.
const EVENTS_MAX: usize = 5;
const NODES_MAX: usize = 4;

/// The base values of `Event::priority`, where lower means more important.
const FAULT_PRIORITY: u8 = 0;
const MAJOR_NOTE_PRIORITY: u8 = 2;
const MESSAGE_PRIORITY: u8 = 2;
const MINOR_NOTE_PRIORITY: u8 = 4;

/// Draws the question's run and its twin, as HTML. `None` if the question has no twin.
pub fn both_runs(question: &Question, perspective: &Perspective) -> Option<String> {
    let lang = question.lang;
    let twin = Question::new(question.practice, Moment { link: question.moment.twin?, ..question.moment }, lang);
    let differs = |id: &NodeId| {
        revealed_node(question.reader(), *id, None, lang) != revealed_node(twin.reader(), *id, None, lang)
    };
    let nodes = Vec::from_iter(
        perspective.others.iter().copied().filter(|id| perspective.others.len() == 1 || differs(id)).take(NODES_MAX),
    );
    let state = fields(&question.prompt.state, &question.explanation.deciding, lang);
    let own = own_node(perspective.reader, perspective.me, &question.prompt.role, &state, lang);
    let draw_run = |run: &Question, title: &str, differences: String| {
        let heading = element("h3", "", &(text("span", "", title) + &text("b", "", &run.marked.truth)));
        let others = String::from_iter(nodes.iter().map(|id| revealed_node(run.reader(), *id, None, lang)));
        element(
            "div",
            "twin",
            &(heading + &own + &element("ol", "twin__events", &differences) + &element("div", "twin__others", &others)),
        )
    };
    let (first, second) = (events(question), events(&twin));
    let one = draw_run(question, lang.pick("One run:", "一次运行："), differences(&first, &second, perspective));
    Some(one + &draw_run(&twin, lang.pick("Another run:", "另一次运行："), differences(&second, &first, perspective)))
}

#[derive(PartialEq)]
struct Event {
    at: Micros,
    /// Events with a lower number are drawn first when there is no room for all.
    priority: u8,
    class: &'static str,
    markup: String,
}

/// A run's faults, notes and messages. A note matters more if it names the learner's node. A message
/// matters less if it arrived, is between other nodes, or is periodic.
fn events(question: &Question) -> Vec<Event> {
    let (run, reader, lang, me) = (&question.run, question.reader(), question.lang, question.marked.me);
    let faults = run.events(None, run.record_count() as usize, None, &[EventKind::Fault], lang);
    let event = |record: RecordHead| {
        let content = reader.content(record.id, lang)?;
        let (priority, class, markup) = match content {
            // Skip the fault, since the lost message has a record of its own.
            Told::Input(Input::Message(_, MessageFault::Drop), _) => return None,
            Told::Input(..) => {
                (FAULT_PRIORITY, "twin__fault", text("span", "", &faults.iter().find(|it| it.id == record.id)?.words))
            }
            Told::Noted(node, words) => {
                let is_major = run.rank(record.id)? == Rank::Major;
                let base = if is_major { MAJOR_NOTE_PRIORITY } else { MINOR_NOTE_PRIORITY };
                let names_me = words.contains(&reader.name(me));
                let priority = base - u8::from(names_me);
                (priority, "", text("span", "", &format!("{} {words}", reader.name(node))))
            }
            Told::Delivered(from, to, _) | Told::Lost(from, to, ..) => {
                let is_lost = matches!(content, Told::Lost(..));
                let fate = if is_lost { lang.pick("✕ lost", "✕ 丢失") } else { lang.pick("arrives", "送达") };
                let route = format!("{} → {}", reader.name(from), reader.name(to));
                let markup = text("span", "", &route)
                    + &text("b", "", &label(reader.label(record.id, lang)?.0))
                    + &text("i", "", fate);
                let is_between_others = from != me && to != me;
                let is_periodic = reader.is_periodic(record.id);
                let priority =
                    MESSAGE_PRIORITY + u8::from(!is_lost) + u8::from(is_between_others) + u8::from(is_periodic);
                (priority, if is_lost { "twin__message twin__message--lost" } else { "twin__message" }, markup)
            }
            _ => return None,
        };
        Some(Event { at: record.at, priority, class, markup })
    };
    reader.records().filter_map(event).collect()
}

/// The main events of one run that the other lacks, in order.
fn differences(own: &[Event], other: &[Event], perspective: &Perspective) -> String {
    let mut shown: Vec<&Event> = Vec::new();
    for event in own.iter().filter(|it| !other.contains(it)) {
        if shown.iter().all(|it| it.markup != event.markup) {
            shown.push(event);
        }
        if shown.len() > EVENTS_MAX {
            let least_important = (0..shown.len()).max_by_key(|index| shown[*index].priority);
            shown.remove(least_important.unwrap_or(0));
        }
    }
    if shown.is_empty() {
        return text(
            "li",
            "quiet",
            &say!(
                perspective.lang,
                "The other run's events do not happen here.",
                "另一次运行所列的事件在这里没有发生。"
            ),
        );
    }
    shown.iter().map(|it| element("li", it.class, &(text("small", "", &perspective.ago(it.at)) + &it.markup))).collect()
}
