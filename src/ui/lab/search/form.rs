//! The search form: what to look for, and for how long.

use super::controller::{Controller, EFFORTS, Job};
use super::{Msg, Search, fill_numbers};
use crate::explore::Budgets;
use crate::i18n::Lang;
use crate::session::PropertyView;
use crate::sim::DiskFault;
use crate::strings::LabStrings;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

/// A change to one field of the form.
pub enum Choice {
    /// The property, or any.
    Property(Option<String>),
    /// The search's limits, as an index into [`EFFORTS`].
    Effort(usize),
    /// Whether to skip the random runs, and only search every schedule.
    Every(bool),
    /// Whether a broken variant is searched from the moment shown.
    FromHere(bool),
    /// The ways in which disks fail under random faults.
    Disks(&'static [DiskFault]),
    /// One field of [`Budgets`], and its new value.
    Budget(fn(&mut Budgets) -> &mut u16, u16),
}

/// The largest value of any budget.
const BUDGET_MAX: u16 = 20;

fn selected_index(event: &Event) -> usize {
    let select = event.target_dyn_into::<HtmlSelectElement>();
    let selected_index = select.map_or(0, |select| select.selected_index());
    usize::try_from(selected_index).unwrap_or(0)
}

/// The form.
pub fn form(
    controller: &Controller,
    properties: &[PropertyView],
    has_disks: bool,
    is_variant: bool,
    lang: Lang,
    link: &Scope<Search>,
) -> Html {
    let strings = LabStrings::of(lang);
    let is_working = controller.job() == Some(Job::Hunt);
    let submit = link.callback(move |event: SubmitEvent| {
        event.prevent_default();
        if is_working { Msg::Stop } else { Msg::Start(Job::Hunt) }
    });
    let name = if is_working { strings.search_stop } else { strings.search_start };
    html! {
        <form class="setup" onsubmit={submit}>
            if is_variant && !controller.is_every {
                { start_field(controller, lang, link) }
            }
            { property(controller, properties, lang, link) }
            { method_field(controller, lang, link) }
            if has_disks && !controller.is_every {
                { disks(controller, lang, link) }
            }
            { effort(controller, lang, link) }
            { budgets(controller, has_disks, lang, link) }
            <button class={classes!("btn", (!is_working).then_some("btn--primary"))}
                disabled={controller.job() == Some(Job::History)} data-role="search-go">{ name }</button>
        </form>
    }
}

fn select_field(name: &'static str, key: &'static str, on: Callback<Event>, options: Html) -> Html {
    html! {
        <div class="field">
            <label>
                <span class="field__name">{ name }</span>
                <select onchange={on} data-key={key}>{ options }</select>
            </label>
        </div>
    }
}

fn property(controller: &Controller, properties: &[PropertyView], lang: Lang, link: &Scope<Search>) -> Html {
    let strings = LabStrings::of(lang);
    let ids: Vec<&'static str> = properties.iter().map(|property| property.id).collect();
    let on = link.callback(move |event: Event| {
        let chosen = selected_index(&event).checked_sub(1).and_then(|index| ids.get(index));
        Msg::Choose(Choice::Property(chosen.map(|id| (*id).to_owned())))
    });
    let chosen = controller.property.as_deref();
    let options = html! {
        <>
            <option selected={chosen.is_none()}>{ strings.search_any }</option>
            { for properties.iter().map(|property| html! {
                <option selected={chosen == Some(property.id)}>{ property.name.get(lang) }</option>
            }) }
        </>
    };
    select_field(strings.search_property, "property", on, options)
}

fn start_field(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Html {
    let strings = LabStrings::of(lang);
    let on = link.callback(|event: Event| Msg::Choose(Choice::FromHere(selected_index(&event) == 1)));
    let options = html! {
        <>
            <option selected={!controller.is_from_here}>{ strings.search_from_known }</option>
            <option selected={controller.is_from_here}>{ strings.search_from_here }</option>
        </>
    };
    select_field(strings.search_from, "from", on, options)
}

fn method_field(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Html {
    let strings = LabStrings::of(lang);
    let on = link.callback(|event: Event| Msg::Choose(Choice::Every(selected_index(&event) == 1)));
    let options = html! {
        <>
            <option selected={!controller.is_every}>{ strings.search_random_first }</option>
            <option selected={controller.is_every}>{ strings.search_every_only }</option>
        </>
    };
    select_field(strings.search_how, "how", on, options)
}

fn disks(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Html {
    use DiskFault::{Lies, Loses, Tears};
    let strings = LabStrings::of(lang);
    let all: [(&'static [DiskFault], &'static str); 5] = [
        (&[], strings.disks_sound),
        (&[Tears], strings.disks_tear),
        (&[Loses], strings.disks_lose),
        (&[Lies], strings.disks_lie),
        (&[Lies, Loses, Tears], strings.disks_all),
    ];
    let on = link.batch_callback(move |event: Event| {
        let (faults, _) = all.get(selected_index(&event))?;
        Some(Msg::Choose(Choice::Disks(faults)))
    });
    let option = |(faults, name)| html! { <option selected={controller.disk_faults == faults}>{ name }</option> };
    let options = all.into_iter().map(option).collect();
    html! {
        <>
            { select_field(strings.search_disks, "disk-faults", on, options) }
            if controller.disk_faults.iter().any(|fault| *fault != Tears) {
                <p class="field__help" role="status" data-role="disks-note">{ strings.search_disks_note }</p>
            }
        </>
    }
}

fn effort(controller: &Controller, lang: Lang, link: &Scope<Search>) -> Html {
    let strings = LabStrings::of(lang);
    let on = link.callback(|event: Event| Msg::Choose(Choice::Effort(selected_index(&event))));
    let option = |(index, effort): (usize, &super::controller::Effort)| {
        let limits = [effort.runs.into(), effort.states, effort.seconds.into()];
        let template = if controller.is_every { strings.search_effort_every } else { strings.search_effort };
        html! { <option selected={index == controller.effort}>{ fill_numbers(template, &limits) }</option> }
    };
    let options = EFFORTS.iter().enumerate().map(option).collect();
    select_field(strings.search_long, "effort", on, options)
}

/// The fields that limit how many crashes, drops and so on one schedule of the exhaustive search may have.
fn budgets(controller: &Controller, has_disks: bool, lang: Lang, link: &Scope<Search>) -> Html {
    type BudgetField = fn(&mut Budgets) -> &mut u16;
    let strings = LabStrings::of(lang);
    let all: [(&'static str, &'static str, BudgetField); 7] = [
        ("timers", strings.budget_timers, |b| &mut b.timers),
        ("requests", strings.budget_requests, |b| &mut b.requests),
        ("crashes", strings.budget_crashes, |b| &mut b.crashes),
        ("drops", strings.budget_drops, |b| &mut b.drops),
        ("duplicates", strings.budget_duplicates, |b| &mut b.duplicates),
        ("lies", strings.budget_lies, |b| &mut b.lies),
        ("disks", strings.budget_disks, |b| &mut b.disks),
    ];
    let offered = all.into_iter().filter(|(key, ..)| has_disks || *key != "disks");
    let field = |(key, name, budget): (&'static str, &'static str, BudgetField)| {
        let value = *budget(&mut controller.budgets.clone());
        let on = link.callback(move |event: Event| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let typed = input.and_then(|input| input.value().trim().parse().ok());
            // Non-numeric input leaves the value unchanged, and the field reverts to it.
            let count = typed.unwrap_or(value).min(BUDGET_MAX);
            Msg::Choose(Choice::Budget(budget, count))
        });
        html! {
            <div class="field" {key}>
                <label>
                    <span class="field__name">{ name }</span>
                    <input type="number" min="0" max={BUDGET_MAX.to_string()} step="1"
                        value={value.to_string()} onchange={on} data-key={key} />
                </label>
            </div>
        }
    };
    html! {
        <details class="search__budgets">
            <summary>{ strings.search_budgets }</summary>
            <p class="quiet">{ strings.search_budgets_note }</p>
            <div>{ for offered.map(field) }</div>
        </details>
    }
}
