//! The conditions of the current task, as they stand.

use crate::session::TaskCondition;
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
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
    /// Asks the run.
    pub query: ConditionsQuery,
    /// Called with the command to undo what lost a condition.
    pub on: Callback<Command>,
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
    let task = props.task;
    let all = props.query.emit(task);
    let first_lost = all.iter().position(|line| line.is_lost);
    let row = |(place, line): (usize, TaskCondition)| {
        let word = if line.is_met { strings.met } else { strings.not_met };
        let sign = if line.is_lost { Some(Sign::Close) } else { line.is_met.then_some(Sign::Holds) };
        html! {
            <li data-met={line.is_met.to_string()} class={line.is_lost.then_some("conditions__lost")}>
                <span class="conditions__box">{ sign.map(icon) }</span>
                <span>
                    <span class="unseen">{ word }</span>{ line.words }
                    <strong aria-live="polite">{ line.is_lost.then_some(strings.lost) }</strong>
                </span>
                if first_lost == Some(place) {
                    <button type="button" class="btn" data-role="undo-loss" title={strings.undo_loss_hint}
                        onclick={props.on.reform(move |_| Command::UndoUntilSolvable(task))}>{ strings.undo }</button>
                }
            </li>
        }
    };
    html! {
        <ul class="conditions" data-role="conditions" aria-label={strings.conditions}>
            { for all.into_iter().enumerate().map(row) }
        </ul>
    }
}
