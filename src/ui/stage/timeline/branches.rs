//! The names of the branches of a run, on the timeline.

use crate::i18n::fill;
use crate::session::BranchInfo;
use crate::strings::Strings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
pub use crate::ui::model::player::outbox::branch_name;
use crate::ui::widgets::icons::{Sign, icon};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The properties of a branch name.
#[derive(Properties, PartialEq)]
#[allow(missing_docs)]
pub struct NameProps {
    pub branch: BranchInfo,
    /// The branch that it split from.
    pub parent: Option<BranchInfo>,
    /// Called with the command to show or rename the branch.
    pub on: Callback<Command>,
}

/// The name of a branch: shows it when pressed; renamed in place.
#[component]
pub fn BranchName(props: &NameProps) -> Html {
    let strings = use_prefs().strings();
    let editing = use_state(|| false);
    let field = use_node_ref();
    let id = props.branch.id;
    let name = branch_name(strings, Some(&props.branch));
    use_effect_with((*editing, field.clone()), |(editing, field)| {
        if let Some(field) = field.cast::<HtmlInputElement>().filter(|_| *editing) {
            let _ = field.focus();
            field.select();
        }
    });
    let edit = {
        let editing = editing.setter();
        move |_: MouseEvent| editing.set(true)
    };
    let done = {
        let (editing, field, on) = (editing.setter(), field.clone(), props.on.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                on.emit(Command::RenameBranch(id, field.value()));
            }
            editing.set(false);
        }
    };
    if *editing {
        return html! {
            <form class="branch__name" onsubmit={done}>
                <input ref={field} type="text" maxlength="40" value={name}
                    aria-label={strings.actions().branch_rename} />
                <button type="submit" class="btn btn--quiet btn--icon" aria-label={strings.actions().apply}>
                    { icon(Sign::Holds) }
                </button>
            </form>
        };
    }
    let show = props.on.reform(move |_: MouseEvent| Command::ShowBranch(id));
    html! {
        <div class="branch__name">
            <button type="button" class="btn btn--quiet branch__show" onclick={show}
                aria-pressed={props.branch.current.to_string()} title={origin(strings, props)}>
                { name.clone() }
            </button>
            if props.branch.current {
                <button type="button" class="btn btn--quiet btn--icon" onclick={edit}
                    aria-label={strings.actions().branch_rename} title={strings.actions().branch_rename}>{ "✎" }</button>
            }
        </div>
    }
}

/// Where a branch begins, in words.
fn origin(strings: &Strings, props: &NameProps) -> Option<String> {
    let (_, step, _) = props.branch.parent?;
    let name = branch_name(strings, props.parent.as_ref());
    Some(fill(strings.actions().branch_from, &[&name, &step.to_string()]))
}
