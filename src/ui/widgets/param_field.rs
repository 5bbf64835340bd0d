//! The form field of one parameter.

use crate::i18n::{Lang, fill};
use crate::session::{Choice, Param, ParamKind};
use crate::strings::MoreStrings;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// One parameter in a form.
#[allow(missing_docs)]
pub struct Field<'a> {
    /// The parameter.
    pub spec: &'static Param,
    pub value: i64,
    /// Whether a value is meaningful here; a choice field offers only such values.
    pub offered: &'a dyn Fn(i64) -> bool,
    /// True if the reader's last input was rejected.
    pub refused: bool,
    /// A prefix that distinguishes this form's fields from those of other forms on the page.
    pub form: &'a str,
    /// Emits the new value, or `None` if the input was rejected.
    pub change: Callback<Option<i64>>,
}

/// The field of one parameter, by its kind.
pub fn field(field: Field<'_>, lang: Lang) -> Html {
    let (spec, value) = (field.spec, field.value);
    let help = format!("help-{}{}", field.form, spec.key);
    let control = match &spec.kind {
        ParamKind::Choice(choices) => {
            // Always show the current value.
            let is_there = |choice: &&Choice| choice.value == value || (field.offered)(choice.value);
            let choices: Vec<&'static Choice> = choices.iter().filter(is_there).collect();
            let options = choices.iter().map(|choice| {
                html! {
                    <option key={choice.value.to_string()} selected={choice.value == value}>
                        { choice.label.get(lang) }
                    </option>
                }
            });
            let options: Vec<Html> = options.collect();
            let change = field.change.reform(move |event: Event| {
                let select = event.target_dyn_into::<HtmlSelectElement>()?;
                let index = usize::try_from(select.selected_index()).ok()?;
                Some(choices.get(index)?.value)
            });
            html! {
                <select aria-describedby={help.clone()} onchange={change} data-key={spec.key}>
                    { for options }
                </select>
            }
        }
        ParamKind::Flag => {
            let change = field.change.reform(|event: Event| {
                let input = event.target_dyn_into::<HtmlInputElement>()?;
                Some(i64::from(input.checked()))
            });
            html! {
                <input type="checkbox" aria-describedby={help.clone()} checked={value != 0}
                    onchange={change} data-key={spec.key} />
            }
        }
        ParamKind::Rule(_) => {
            let change = field.change.reform(|_: Event| Some(0));
            html! {
                <input type="checkbox" aria-describedby={help.clone()} checked={value != 0}
                    onchange={change} data-key={spec.key} />
            }
        }
        ParamKind::Range(low, high, _) => number(&field, "number", *low, *high, &help),
        ParamKind::Span(low, high, _) => number(&field, "text", *low, *high, &help),
    };
    html! {
        <div class="field" key={spec.key}>
            <label class={matches!(spec.kind, ParamKind::Flag | ParamKind::Rule(_)).then_some("check")}>
                <span class="field__name">{ spec.label.get(lang) }{ unit(&spec.kind) }</span>
                { control }
            </label>
            <p id={help} class="field__help">{ spec.help.get(lang) }</p>
            if field.refused {
                { refusal(spec, lang) }
            }
        </div>
    }
}

fn unit(kind: &ParamKind) -> Html {
    match kind {
        ParamKind::Range(_, _, unit) | ParamKind::Span(_, _, unit) if !unit.is_empty() => {
            html! { <small>{ *unit }</small> }
        }
        _ => Html::default(),
    }
}

fn number(field: &Field<'_>, kind: &'static str, low: i64, high: i64, help: &str) -> Html {
    let spec = field.spec;
    let change = field.change.reform(|text: String| spec.parse(text.trim()));
    let accepted = (!field.refused).then(|| spec.word(field.value));
    html! { <NumberInput name={spec.key} {kind} {low} {high} help={help.to_owned()} {accepted} {change} /> }
}

#[derive(Properties, PartialEq)]
struct NumberProps {
    name: &'static str,
    kind: &'static str,
    low: i64,
    high: i64,
    help: String,
    /// The value in words, or `None` if what was typed is refused.
    accepted: Option<String>,
    change: Callback<String>,
}

/// Refused text stays in the field, because it may be the beginning of a good number: 3 on the way to 300.
#[component]
fn NumberInput(props: &NumberProps) -> Html {
    let typed = use_mut_ref(String::new);
    let value = props.accepted.clone().unwrap_or_else(|| typed.borrow().clone());
    let on_input = props.change.reform(move |event: InputEvent| {
        let text = event.target_dyn_into::<HtmlInputElement>().map_or_else(String::new, |input| input.value());
        typed.replace(text.clone());
        text
    });
    html! {
        <input type={props.kind} min={props.low.to_string()} max={props.high.to_string()}
            aria-invalid={props.accepted.is_none().then_some("true")} aria-describedby={props.help.clone()}
            {value} oninput={on_input} data-key={props.name} />
    }
}

fn refusal(spec: &Param, lang: Lang) -> Html {
    let (words, low, high) = match &spec.kind {
        ParamKind::Range(low, high, _) => (MoreStrings::of(lang).number_bad, low, high),
        ParamKind::Span(low, high, _) => (MoreStrings::of(lang).span_bad, low, high),
        ParamKind::Choice(_) | ParamKind::Flag | ParamKind::Rule(_) => return Html::default(),
    };
    let words = fill(words, &[&low.to_string(), &high.to_string()]);
    html! { <p class="field__error" role="alert">{ words }</p> }
}
