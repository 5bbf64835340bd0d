//! The violation card: when a property breaks, the stage explains what happened before anything else continues.

use crate::checks::{Kind, Verdict};
use crate::i18n::{Lang, Text, fill};
use crate::session::PropertyView;
use crate::session::values::is_named;
use crate::sim::{NodeId, RecordId};
use crate::strings::Strings;
use crate::ui::model::act::Act;
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

static BROKEN: Text = Text::new("Broken: {0}", "被违反：{0}");
static SOLVED: Text = Text::new("Task solved. {0}", "任务完成。{0}");
static OVERDUE: Text = Text::new("Overdue: {0}", "迟迟没有实现：{0}");

/// A property that has just broken.
#[derive(Clone, PartialEq, Debug)]
pub struct Violation {
    /// Its [headline](Self::headline).
    pub name: AttrValue,
    /// What happened, in a sentence.
    pub sentence: AttrValue,
    /// The record that broke it.
    pub record: RecordId,
    /// The nodes that the sentence names; where it names none, the one at which it happened.
    pub guilty: Rc<Vec<NodeId>>,
    /// The id of the property, if it is an *eventually*: a link has to name it.
    pub overdue: Option<&'static str>,
}

impl Violation {
    /// Says that a property failed. Its name alone, such as "Charged at most once", would say the opposite.
    pub fn headline(property: &PropertyView, lang: Lang) -> AttrValue {
        let words = match property.kind {
            Kind::Eventually => &OVERDUE,
            _ => &BROKEN,
        };
        fill(words.get(lang), &[property.name.get(lang)]).into()
    }

    /// The explanation of a broken property; `None` for one that holds.
    pub fn of(
        property: &PropertyView,
        nodes: &[(NodeId, String)],
        place: impl Fn(RecordId) -> Option<NodeId>,
        lang: Lang,
    ) -> Option<Self> {
        let Verdict::Violated(mark, text) = &property.verdict else {
            return None;
        };
        let sentence = text.get(lang);
        let named = nodes.iter().filter(|(_, name)| is_named(sentence, name));
        let mut guilty: Vec<NodeId> = named.map(|(id, _)| *id).collect();
        if guilty.is_empty() {
            guilty.extend(place(mark.record));
        }
        Some(Self {
            name: Self::headline(property, lang),
            record: mark.record,
            overdue: None,
            guilty: Rc::new(guilty),
            sentence: sentence.to_owned().into(),
        })
    }
}

/// A card showing the property that has just broken and the reader's options.
pub fn violation_card(strings: &Strings, violation: &Violation, on: &Callback<Act>) -> Html {
    card(strings, violation, false, on)
}

/// The same for a violation that has solved a task.
pub(in crate::ui) fn solved_card(lang: Lang, violation: &Violation, on: &Callback<Act>) -> Html {
    let name = fill(SOLVED.get(lang), &[&violation.name]).into();
    card(Strings::of(lang), &Violation { name, ..violation.clone() }, true, on)
}

fn card(strings: &Strings, violation: &Violation, is_solved: bool, on: &Callback<Act>) -> Html {
    let button = |class: &'static str, words: &'static str, act: Act| {
        html! {
            <button type="button" {class} onclick={on.reform(move |_: MouseEvent| act.clone())}>{ words }</button>
        }
    };
    html! {
        <section class={if is_solved { "climax climax--solved" } else { "climax" }} tabindex="-1" aria-labelledby="climax-name">
            { icon(if is_solved { Sign::Holds } else { Sign::Violated }) }
            <div class="climax__words">
                <h2 id="climax-name">{ &violation.name }</h2>
                <p>{ &violation.sentence }</p>
            </div>
            <p class="climax__acts">
                { button("btn", strings.actions().why, Act::Why(violation.record)) }
                { button("btn", strings.actions().violation_back, Act::SecondBack) }
                { button("btn", strings.actions().violation_share, Act::Share) }
                { button("btn btn--primary", strings.actions().violation_go_on, Act::GoOn) }
            </p>
        </section>
    }
}
