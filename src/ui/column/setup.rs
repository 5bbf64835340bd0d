//! The set-up: parameters and seed of a new run.

use super::variants::is_taken;
use crate::homework::course::Part;
use crate::i18n::{Lang, fill};
use crate::session::{EDITION, Param, ParamKind, Params, VARIANT};
use crate::strings::Strings;
use crate::ui::browser::chunks;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::model::main_settings::main_fields;
use crate::ui::model::run::FIRST_SEED;
use crate::ui::model::stories::{STORY, running_demonstration};
use crate::ui::widgets::param_field;
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The key of the seed's field.
const SEED: &str = "seed";

/// The parameters that a lesson has.
#[derive(Copy, Clone, Debug)]
pub struct Specs(pub &'static [Param]);

/// The lists are static, so comparing their addresses is enough.
impl PartialEq for Specs {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

/// The properties of [`SetupPanel`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The name of the lesson.
    pub lesson: &'static str,
    /// The parameters that the lesson has.
    pub specs: Specs,
    /// This run's parameter values.
    pub params: Params,
    /// The seed of this run.
    pub seed: u64,
    /// The parts of the lesson that the course includes, if it was opened from a course.
    #[prop_or_default]
    pub course: Option<Rc<Part>>,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// The values that the reader has entered in the form.
#[derive(Clone, PartialEq)]
struct Draft {
    params: Params,
    seed: String,
    /// The key of a number that was refused.
    refused: Option<&'static str>,
}

/// One field of the form, drawn.
struct Field {
    key: &'static str,
    /// Whether it is refused, or differs from its default in the form or in the run.
    is_changed: bool,
    html: Html,
}

/// The form. Nothing changes until the reader restarts.
#[component]
pub fn SetupPanel(props: &Props) -> Html {
    let prefs = use_prefs();
    let (lang, strings) = (prefs.lang(), prefs.strings());
    let draft = use_state(|| Draft::of(props));
    {
        let draft = draft.setter();
        let fresh = Draft::of(props);
        use_effect_with((props.params.clone(), props.seed), move |_| draft.set(fresh));
    }
    let set = {
        let draft = draft.setter();
        Callback::from(move |new: Draft| draft.set(new))
    };
    let seed = draft.seed.trim().parse::<u64>();
    let bad_seed = seed.is_err().then(|| fill(strings.more().seed_bad, &[&u64::MAX.to_string()]));
    let restart = {
        let (on, params, seed) = (props.on.clone(), draft.params.clone(), seed.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Ok(seed) = seed {
                on.emit(Command::RestartWith { params: params.clone(), seed });
            }
        }
    };
    let defaults = {
        let (set, specs, draft) = (set.clone(), props.specs, (*draft).clone());
        move |_: MouseEvent| {
            set.emit(Draft { params: Params::defaults(specs.0), refused: None, ..draft.clone() });
        }
    };
    let mut fields = param_fields(props, &draft, &set, lang);
    let is_changed = seed != Ok(FIRST_SEED) || props.seed != FIRST_SEED;
    fields.push(Field { key: SEED, is_changed, html: seed_field(&draft, &set, lang, bad_seed) });
    let fields = use_fold(props.lesson, fields, strings);
    html! {
        <form class="setup" onsubmit={restart} novalidate=true>
            <p class="quiet">{ strings.more().setup_note }</p>
            { fields }
            <p class="setup__buttons">
                <button type="submit" class="btn btn--primary"
                    disabled={seed.is_err() || draft.refused.is_some()}>
                    { strings.more().restart_with }
                </button>
                <button type="button" class="btn" onclick={defaults}>{ strings.more().defaults }</button>
            </p>
        </form>
    }
}

/// Shows the main fields and the changed ones, and folds the others under *More settings*.
///
/// A field that moves loses the focus. So none leaves the fold while that is open, and none ever returns to it.
#[hook]
fn use_fold(lesson: &'static str, fields: Vec<Field>, strings: &'static Strings) -> Html {
    let is_open = use_state_eq(|| false);
    let unfolded = use_mut_ref(Vec::<&'static str>::new);
    let mut unfolded = unfolded.borrow_mut();
    let main = main_fields(lesson, &Vec::from_iter(fields.iter().map(|field| field.key)));
    let (mut shown, mut folded) = (Vec::new(), Vec::new());
    for Field { key, is_changed, html } in fields {
        if !*is_open && (is_changed || main.contains(&key)) && !unfolded.contains(&key) {
            unfolded.push(key);
        }
        if unfolded.contains(&key) {
            shown.push(html);
        } else {
            folded.push(html);
        }
    }
    let on_toggle = move |event: Event| {
        is_open.set(event.target_dyn_into::<Element>().is_some_and(|fold| fold.has_attribute("open")));
    };
    html! {
        <>
            <div class="setup">{ for shown }</div>
            <details class="setup__more" hidden={folded.is_empty()} ontoggle={on_toggle}>
                <summary>{ strings.more().more_settings }</summary>
                <div class="setup">{ for folded }</div>
            </details>
        </>
    }
}

/// The fields for the parameters that apply to this kind of run.
fn param_fields(props: &Props, draft: &Draft, set: &Callback<Draft>, lang: Lang) -> Vec<Field> {
    let specs = props.specs;
    let field_of = |spec: &'static Param| {
        let change = {
            let draft = draft.clone();
            set.reform(move |value: Option<i64>| draft.with(specs, spec.key, value))
        };
        let value = draft.params.get(specs.0, spec.key);
        let refused = draft.refused == Some(spec.key);
        let offered = |value| is_offered(props, &draft.params, spec, value);
        let field = param_field::Field { spec, value, offered: &offered, refused, form: "", change };
        let is_changed = refused || value != spec.default || props.params.get(specs.0, spec.key) != spec.default;
        Field { key: spec.key, is_changed, html: param_field::field(field, lang) }
    };
    specs.0.iter().filter(|spec| has_field(props, &draft.params, spec)).map(field_of).collect()
}

/// Whether a parameter has a field while the form holds these values.
fn has_field(props: &Props, params: &Params, spec: &Param) -> bool {
    let value = params.get(props.specs.0, spec.key);
    let offers = |value| is_offered(props, params, spec, value);
    match spec.kind {
        // A rule's lines are chosen in the tab *Build*. Its field appears here only so that it can be reset.
        ParamKind::Rule(_) => value != 0,
        // The form begins a new run, which has the newest edition.
        _ if spec.key == EDITION => false,
        // The variant's field stays even if its value has no effect, so that the reader can reset it.
        _ if spec.key == VARIANT => true,
        // So does any field whose value conflicts with another, such as a quorum above the number of replicas.
        ParamKind::Range(least, ..) => offers(value) || offers(least),
        _ => offers(value) || offers(spec.default),
    }
}

/// Whether a value means something in a run with these parameters. A course may leave out variants and stories.
fn is_offered(props: &Props, params: &Params, spec: &Param, value: i64) -> bool {
    let is_left_out = match &spec.kind {
        ParamKind::Choice(choices) if spec.key == VARIANT => {
            choices.iter().any(|choice| choice.value == value && !is_taken(&props.course, choice))
        }
        ParamKind::Choice(_) if value != params.get(props.specs.0, spec.key) && spec.key == STORY => {
            is_withheld(props, params, value) == Some(true)
        }
        _ => false,
    };
    let entry = chunks::opening(props.lesson);
    !is_left_out && entry.is_none_or(|entry| (entry.offers)(params, spec.key, value))
}

/// Whether the course hides the story that `value` selects. `None` outside a course, or if the story is not a
/// demonstration (a story in which no task can be solved).
fn is_withheld(props: &Props, params: &Params, value: i64) -> Option<bool> {
    let params = params.with(props.specs.0, STORY, value).ok()?;
    let (story, _) = running_demonstration(chunks::opening(props.lesson)?, &params)?;
    Some(story.is_withheld(props.course.as_deref()?))
}

impl Draft {
    fn of(props: &Props) -> Self {
        Self { params: props.params.corrected(props.specs.0), seed: props.seed.to_string(), refused: None }
    }

    /// This draft with one parameter changed, or marked as refused.
    fn with(&self, specs: Specs, key: &'static str, value: Option<i64>) -> Self {
        let changed = value.and_then(|value| self.params.with(specs.0, key, value).ok());
        Self {
            refused: changed.is_none().then_some(key),
            params: changed.unwrap_or_else(|| self.params.clone()),
            seed: self.seed.clone(),
        }
    }
}

fn seed_field(draft: &Draft, set: &Callback<Draft>, lang: Lang, bad: Option<String>) -> Html {
    let strings = Strings::of(lang);
    let change = {
        let draft = draft.clone();
        set.reform(move |event: InputEvent| Draft {
            seed: event.target_dyn_into::<HtmlInputElement>().map_or_else(String::new, |input| input.value()),
            ..draft.clone()
        })
    };
    html! {
        <div class="field" key={SEED}>
            <label>
                <span class="field__name">{ strings.more().seed }</span>
                <input inputmode="numeric" autocomplete="off" value={draft.seed.clone()}
                    aria-describedby="help-seed" aria-invalid={bad.is_some().then_some("true")}
                    oninput={change} data-key={SEED} />
            </label>
            <p id="help-seed" class="field__help">{ strings.more().seed_note }</p>
            if let Some(bad) = bad {
                <p class="field__error" role="alert">{ bad }</p>
            }
        </div>
    }
}
