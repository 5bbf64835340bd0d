//! The conditions of the current task, as they stand.

use crate::session::TaskCondition;
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_timers::callback::Interval;
use yew::prelude::*;

/// They are asked for so often, in milliseconds. The list of tasks round them is not rendered for that.
const EVERY_MS: u32 = 200;

/// Gives the conditions of the task of that name.
pub type ConditionsQuery = Callback<&'static str, Vec<TaskCondition>>;

/// The properties of [`Conditions`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The name of the task.
    pub task: &'static str,
    /// Stands for the conditions of a task that has none.
    pub title: AttrValue,
    /// Asks the run.
    pub query: ConditionsQuery,
}

/// The conditions, as boxes.
#[component]
pub fn Conditions(props: &Props) -> Html {
    let strings = PlayStrings::of(use_prefs().lang());
    let draw = use_force_update();
    use_effect_with((), |()| {
        let timer = Interval::new(EVERY_MS, move || draw.force_update());
        move || drop(timer)
    });
    let all = props.query.emit(props.task);
    let row = |is_met: bool, words: &str| {
        let word = if is_met { strings.met } else { strings.not_met };
        html! {
            <li data-met={is_met.to_string()}>
                <span class="conditions__box">if is_met { { icon(Sign::Holds) } }</span>
                <span><span class="unseen">{ word }</span>{ words.to_owned() }</span>
            </li>
        }
    };
    html! {
        <ul class="conditions" data-role="conditions" aria-label={strings.conditions}>
            { for all.iter().map(|condition| row(condition.is_met, &condition.words)) }
            if all.is_empty() { { row(false, &props.title) } }
        </ul>
    }
}
