//! The violation card: when a property breaks, the stage explains what happened before anything else continues.

use crate::sim::{NodeId, RecordId};
use crate::strings::Strings;
use crate::ui::model::command::Command;
use crate::ui::model::player::violation::FailedProperty;
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

/// A property that has just broken.
#[derive(Clone, PartialEq, Debug)]
pub struct Violation {
    /// Its headline, which says that the property failed.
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

impl From<FailedProperty> for Violation {
    fn from(FailedProperty { headline, sentence, record, nodes, overdue }: FailedProperty) -> Self {
        Self { name: headline.into(), sentence: sentence.into(), record, guilty: nodes, overdue }
    }
}

/// A card showing the property that has just broken and the reader's options.
pub fn violation_card(strings: &Strings, violation: &Violation, on: &Callback<Command>) -> Html {
    let button = |class: &'static str, words: &'static str, command: Command| {
        html! {
            <button type="button" {class} onclick={on.reform(move |_: MouseEvent| command.clone())}>{ words }</button>
        }
    };
    html! {
        <section class="climax" tabindex="-1" aria-labelledby="climax-name">
            { icon(Sign::Violated) }
            <div class="climax__words">
                <h2 id="climax-name">{ &violation.name }</h2>
                <p>{ &violation.sentence }</p>
            </div>
            <p class="climax__acts">
                { button("btn", strings.actions().why, Command::ShowCauses(violation.record)) }
                { button("btn", strings.actions().violation_back, Command::GoBackOneSecond) }
                { button("btn", strings.actions().violation_share, Command::Share) }
                { button("btn btn--primary", strings.actions().violation_go_on, Command::Resume) }
            </p>
        </section>
    }
}
