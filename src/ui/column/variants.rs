//! The broken variants: named mistakes, switched by one control.

use super::setup::Specs;
use crate::homework::course::Part;
use crate::i18n::Lang;
use crate::session::{Choice, ParamKind, Params, VARIANT};
use crate::strings::Strings;
use crate::ui::browser::chunks;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::lab::{Lab, Panel};
use crate::ui::model::command::Command;
use crate::ui::model::route::Page;
use crate::ui::site::map::page_link;
use crate::ui::widgets::long_list::{self, fold};
use std::rc::Rc;
use yew::prelude::*;

/// The data that [`variants_panel`] shows.
pub struct Props {
    /// The name of the lesson.
    pub lesson: &'static str,
    /// The lesson's prose.
    pub prose: Prose,
    /// The parameters that the lesson has.
    pub specs: Specs,
    /// This run's parameter values.
    pub params: Params,
    /// The seed of this run.
    pub seed: u64,
    /// The parts of the lesson that the course includes, if it was opened from a course.
    pub course: Option<Rc<Part>>,
    /// Gives the link of the run at this moment, as the value of `run=`.
    pub link: Callback<(), Option<String>>,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// The correct protocol and its broken variants, each folded to its title. Choosing one begins a new run.
pub fn variants_panel(lang: Lang, props: &Props) -> Html {
    let strings = Strings::of(lang);
    let Some(choices) = choices(props.specs) else {
        return Html::default();
    };
    let offers = chunks::opening(props.lesson).map(|entry| entry.offers);
    let choices = choices.iter().filter(|choice| {
        offers.is_none_or(|offers| offers(&props.params, VARIANT, choice.value)) && is_taken(&props.course, choice)
    });
    let choices = Vec::from_iter(choices);
    // The first choice is the correct protocol.
    let (shown, folded) =
        choices.split_at(choices.len().min(1) + long_list::shown_count(choices.len().saturating_sub(1)));
    let list =
        |choices: &[&Choice]| html! { <ul>{ for choices.iter().map(|choice| variant(lang, props, choice)) }</ul> };
    let running = props.params.get(props.specs.0, VARIANT);
    let folds_running = folded.iter().any(|choice| choice.value == running);
    html! {
        <div class="variants">
            <p class="quiet">{ strings.more().variants_intro }</p>
            { list(shown) }
            { fold(strings.more().more_variants, folded.len(), folds_running, list(folded)) }
            // A course has its own choice of them.
            if props.course.is_none() {
                { page_link(strings, Page::Broken, &format!("/{}", props.lesson)) }
            }
        </div>
    }
}

/// Whether the course includes this variant; every course includes the correct protocol.
pub fn is_taken(course: &Option<Rc<Part>>, variant: &Choice) -> bool {
    let is_correct = variant.value == 0;
    is_correct || course.as_ref().is_none_or(|course| course.has_variant(variant.name))
}

/// The correct protocol and its broken variants, where the lesson has some.
pub fn choices(specs: Specs) -> Option<&'static [Choice]> {
    let spec = specs.0.iter().find(|spec| spec.key == VARIANT)?;
    match &spec.kind {
        ParamKind::Choice(choices) => Some(choices),
        _ => None,
    }
}

fn variant(lang: Lang, props: &Props, choice: &Choice) -> Html {
    let strings = Strings::of(lang);
    let specs = props.specs.0;
    // A run with old rules is not the correct protocol.
    let corrected = props.params.corrected(specs);
    let running = props.params.get(specs, VARIANT) == choice.value && (choice.value != 0 || corrected == props.params);
    let changed = corrected.with(specs, VARIANT, choice.value);
    let on_run = changed.ok().filter(|_| !running).map(|params| {
        let seed = props.seed;
        props.on.reform(move |()| Command::RestartWith { params: params.clone(), seed })
    });
    // A course that hides its solutions keeps the search out of sight, since it would solve tasks on variants.
    let offers_search = choice.value != 0 && props.course.as_ref().is_none_or(|course| !course.hides_solutions());
    let html = props.prose.get(&format!("variant.{}", choice.name));
    html! {
        <li key={choice.name} class={classes!("variant", running.then_some("variant--running"))}
            aria-current={running.then_some("true")} data-id={choice.name}>
            <details>
                <summary>
                    <h2>{ choice.label.get(lang) }</h2>
                    if running {
                        { " " }<span class="variant__running">{ strings.more().variant_running }</span>
                    }
                </summary>
                if let Some((_, html)) = html {
                    { prose_text(html) }
                }
                <Buttons lesson={props.lesson} {lang} is_running={running} {offers_search} {on_run} link={&props.link} on={&props.on} />
            </details>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct ButtonsProps {
    lesson: &'static str,
    lang: Lang,
    is_running: bool,
    offers_search: bool,
    /// Begins a run of the variant.
    on_run: Option<Callback<()>>,
    link: Callback<(), Option<String>>,
    on: Callback<Command>,
}

/// A variant's buttons, and below them the search for a run in which it fails. A button stays after it was pressed, and
/// so keeps the focus.
#[component]
fn Buttons(props: &ButtonsProps) -> Html {
    let strings = Strings::of(props.lang).more();
    let wants_search = use_state_eq(|| false);
    let is_searching = *wants_search && props.is_running;
    let run = props.on_run.clone().unwrap_or_default();
    let press = |searches: bool| {
        let wants_search = wants_search.setter();
        run.reform(move |_: MouseEvent| wants_search.set(searches))
    };
    html! {
        <>
            <p class="variant__buttons">
                <button type="button" class="btn" aria-disabled={props.is_running.then_some("true")}
                    onclick={(!props.is_running).then(|| press(false))}>{ strings.variant_run }</button>
                if props.offers_search {
                    <button type="button" class="btn" data-role="find-failure" aria-disabled={is_searching.then_some("true")}
                        onclick={press(true)}>{ strings.variant_search }</button>
                }
            </p>
            if is_searching {
                <Lab panel={Panel::VariantSearch} lesson={props.lesson} lang={props.lang} ask={&props.link}
                    say={props.on.reform(Command::OpenAsBranch)} />
            }
        </>
    }
}
