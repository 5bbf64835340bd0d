//! Describes a property that has just failed, for the card that interrupts the run.

use crate::checks::{Kind, Verdict};
use crate::i18n::{Lang, Text, fill};
use crate::session::{PropertyView, Session};
use crate::sim::{NodeId, RecordId};
use crate::strings::Strings;
use std::rc::Rc;

static BROKEN: Text = Text::new("“{0}” is violated", "“{0}”被违反");
static OVERDUE: Text = Text::new("“{0}” is overdue", "“{0}”迟迟没有实现");

#[derive(Clone)]
pub struct FailedProperty {
    pub headline: String,
    /// What happened.
    pub sentence: String,
    /// The event at which the property failed.
    pub record: RecordId,
    /// The nodes that the sentence names, or else the node of that event.
    pub nodes: Rc<Vec<NodeId>>,
    /// The property's id, if it is an overdue *eventually* property. A link to this failure needs it for `overdue=`.
    pub overdue: Option<&'static str>,
}

/// A property's name is often a statement, such as "The total is right". The headline quotes it, or it would read as true.
pub fn headline(property: &PropertyView, lang: Lang) -> String {
    let pattern = if property.kind == Kind::Eventually { &OVERDUE } else { &BROKEN };
    fill(pattern.get(lang), &[property.name.get(lang)])
}

/// Whether a sentence has a node's name as a word of its own.
fn is_named(sentence: &str, name: &str) -> bool {
    sentence.split(|letter: char| !letter.is_ascii_alphanumeric()).any(|word| word == name)
}

impl FailedProperty {
    /// Describes a violated property. Returns `None` for any other verdict.
    pub fn violated(
        property: &PropertyView,
        names: &[(NodeId, String)],
        node_of: impl Fn(RecordId) -> Option<NodeId>,
        lang: Lang,
    ) -> Option<Self> {
        let Verdict::Violated(mark, text) = &property.verdict else { return None };
        let sentence = text.get(lang).to_owned();
        let mut nodes = Vec::from_iter(names.iter().filter(|(_, name)| is_named(&sentence, name)).map(|(id, _)| *id));
        if nodes.is_empty() {
            nodes.extend(node_of(mark.record));
        }
        let headline = headline(property, lang);
        Some(Self { headline, sentence, record: mark.record, nodes: nodes.into(), overdue: None })
    }

    /// Describes an *eventually* property that is still pending at its deadline.
    pub fn overdue(property: &PropertyView, run: &Session, lang: Lang) -> Option<Self> {
        let now = run.status().now.to_string();
        Some(Self {
            headline: headline(property, lang),
            sentence: fill(Strings::of(lang).actions().overdue, &[&now, property.claim.get(lang)]),
            record: run.events(None, 1, None, &[], lang).first()?.id,
            nodes: Rc::default(),
            overdue: Some(property.id),
        })
    }
}
