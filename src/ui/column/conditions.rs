//! The checklist of the current task's conditions. Each is met, not yet met, or lost (impossible without an undo).

use crate::session::TaskCondition;
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_timers::callback::Interval;
use yew::prelude::*;

/// The checklist polls the run, so that it can update without re-rendering the task list around it.
const POLL_INTERVAL_MS: u32 = 200;

/// Gives the conditions of the task of that name.
pub type ConditionsQuery = Callback<&'static str, Vec<TaskCondition>>;

/// The properties of [`Conditions`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The name of the task.
    pub task: &'static str,
    /// Reads the conditions from the run.
    pub query: ConditionsQuery,
    /// Called with the command to undo what lost a condition.
    pub on: Callback<Command>,
}

/// The conditions, as boxes.
#[component]
pub fn Conditions(props: &Props) -> Html {
    let strings = PlayStrings::of(use_prefs().lang());
    let redraw = use_force_update();
    use_effect_with((), |()| {
        let timer = Interval::new(POLL_INTERVAL_MS, move || redraw.force_update());
        move || drop(timer)
    });
    let task = props.task;
    let conditions = props.query.emit(task);
    let first_lost = conditions.iter().position(|condition| condition.is_lost);
    let row = |(index, condition): (usize, TaskCondition)| {
        let status = if condition.is_met { strings.met } else { strings.not_met };
        let sign = if condition.is_lost { Some(Sign::Close) } else { condition.is_met.then_some(Sign::Holds) };
        html! {
            <li data-met={condition.is_met.to_string()} class={condition.is_lost.then_some("conditions__lost")}>
                <span class="conditions__box">{ sign.map(icon) }</span>
                <span>
                    <span class="unseen">{ status }</span>{ condition.words }
                    <strong aria-live="polite">{ condition.is_lost.then_some(strings.lost) }</strong>
                </span>
                if first_lost == Some(index) {
                    <button type="button" class="btn" data-role="undo-loss" title={strings.undo_loss_hint}
                        onclick={props.on.reform(move |_| Command::UndoUntilSolvable(task))}>{ strings.undo }</button>
                }
            </li>
        }
    };
    html! {
        <ul class="conditions" data-role="conditions" aria-label={strings.conditions}>
            { for conditions.into_iter().enumerate().map(row) }
        </ul>
    }
}
