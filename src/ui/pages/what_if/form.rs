//! The fields for a table's numbers and a row's settings. What is typed stays in its field, even if it is refused.

use super::controller::{Form, Msg};
use super::view::View;
use crate::i18n::{Text, say};
use crate::session::{Param, ParamKind};
use crate::ui::widgets::param_field;
use crate::what_if::{Piece, Table, Values, amount, pieces, shown, word};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// One of the question's numbers, or one setting of a row.
#[derive(Copy, Clone)]
pub struct Field {
    pub row: Option<usize>,
    pub spec: &'static Param,
}

impl PartialEq for Field {
    fn eq(&self, other: &Self) -> bool {
        self.row == other.row && self.spec.key == other.spec.key
    }
}

impl Field {
    pub fn number(spec: &'static Param) -> Self {
        Self { row: None, spec }
    }

    fn value(self, table: &Table) -> i64 {
        self.row.map_or(&table.numbers, |row| &table.rows[row]).get(self.spec.key)
    }

    fn values(self, table: &mut Table) -> &mut Values {
        match self.row {
            Some(row) => &mut table.rows[row],
            None => &mut table.numbers,
        }
    }

    fn unit(self) -> &'static str {
        if let ParamKind::Range(_, _, unit) = shown(self.spec).kind { unit } else { "" }
    }

    /// The id of a text about it, in one of the page's forms.
    fn id(self, form: &str, text: &str) -> String {
        format!("{form}-{text}-{}-{}", self.row.map_or(0, |row| row + 1), self.spec.key)
    }
}

struct Typed {
    field: Field,
    text: String,
    /// The value before the typing began. A refused 999 brings it back, since nobody meant the 9 or the 99 on the way.
    before: i64,
    wrong: Option<Text>,
    /// False until the typing pauses: 1 may be refused only because it is not yet 150.
    is_settled: bool,
}

/// The fields that are being typed in, and those that hold something refused.
#[derive(Default)]
pub struct Typing(Vec<Typed>);

impl Typing {
    /// Puts a field's new text into the table, if it can be used.
    pub fn enter(&mut self, table: &mut Table, field: Field, text: String) {
        let before = self.of(field).map_or_else(|| field.value(table), |typed| typed.before);
        let wrong = field.values(table).read(field.spec, &text).err();
        if wrong.is_some() {
            field.values(table).set(field.spec.key, before);
        }
        let is_settled = wrong.is_some() && self.refused(field).is_some();
        self.0.retain(|typed| typed.field != field);
        self.0.push(Typed { field, text, before, wrong, is_settled });
    }

    pub fn settle(&mut self) {
        for typed in &mut self.0 {
            typed.is_settled = true;
        }
    }

    /// The reader has left the field.
    pub fn finish(&mut self) {
        self.0.retain(|typed| typed.wrong.is_some());
        self.settle();
    }

    /// Needed when the rows' numbers change.
    pub fn forget_rows(&mut self) {
        self.0.retain(|typed| typed.field.row.is_none());
    }

    fn of(&self, field: Field) -> Option<&Typed> {
        self.0.iter().find(|typed| typed.field == field)
    }

    fn refused(&self, field: Field) -> Option<&Text> {
        self.of(field).filter(|typed| typed.is_settled)?.wrong.as_ref()
    }
}

const SENTENCE: &str = "sentence";
const DIALOG: &str = "dialog";

/// The sentence about the reader's system, with a field for each number.
pub fn sentence(view: &View) -> Html {
    let question = view.table().question;
    let piece = |piece| match piece {
        Piece::Words(words) => html! { { words } },
        Piece::Number(spec) => {
            let field = Field::number(spec);
            let space = if field.unit().is_empty() { "" } else { " " };
            html! { <span class="what-if__number">{ input(view, field, SENTENCE) }{ space }{ field.unit() }</span> }
        }
    };
    // A field's message stays after its dialog has closed, so that no value is dropped in silence.
    let refusals = view.page.typing.0.iter().filter_map(|typed| refusal(view, typed.field, SENTENCE));
    html! {
        <div class="what-if__numbers">
            <p key={question.listed.id}>
                <>{ for pieces(question, &question.sentence, view.lang).into_iter().map(piece) }</>
                { " " }<span data-role="remark">{ view.table().remark(view.lang) }</span>
            </p>
            <div key="refusals">{ for refusals }</div>
        </div>
    }
}

/// A field of a dialog, with its label and its help.
pub fn labelled(view: &View, field: Field) -> Html {
    let spec = field.spec;
    if !matches!(spec.kind, ParamKind::Range(..) | ParamKind::Span(..)) {
        let change = view.link.batch_callback(move |value: Option<i64>| Some(Msg::Type(field, spec.word(value?))));
        let value = field.value(view.table());
        let choice = param_field::Field { spec, value, offered: &|_| true, refused: false, form: DIALOG, change };
        return param_field::field(choice, view.lang);
    }
    html! {
        <div class="field" key={spec.key}>
            <label>
                <span class="field__name">{ spec.label.get(view.lang) }</span>
                <span class="what-if__number">{ input(view, field, DIALOG) }<span>{ field.unit() }</span></span>
            </label>
            <p id={field.id(DIALOG, "help")} class="field__help">{ spec.help.get(view.lang) }</p>
            // With a sibling that comes and goes, Yew would build the input anew, and it would lose the focus.
            <div>{ refusal(view, field, DIALOG) }</div>
        </div>
    }
}

fn input(view: &View, field: Field, form: &str) -> Html {
    let (spec, typing) = (field.spec, &view.page.typing);
    let text = typing.of(field).map_or_else(|| word(spec, field.value(view.table())), |typed| typed.text.clone());
    let digits = text.chars().count().clamp(2, 7);
    let is_refused = typing.refused(field).is_some();
    let is_inline = form == SENTENCE;
    let description = match (is_refused, is_inline) {
        (true, _) => Some(field.id(form, "error")),
        (false, false) => Some(field.id(form, "help")),
        (false, true) => None,
    };
    let name = format!("{} {}", spec.label.get(view.lang), field.unit());
    let oninput = view.link.batch_callback(move |event: InputEvent| {
        Some(Msg::Type(field, event.target_dyn_into::<HtmlInputElement>()?.value()))
    });
    let select_all = |event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    };
    let is_alone = !is_inline && matches!(view.page.form, Some(Form::Number(_)));
    // A field of the type `number` would hide a malformed text from the page.
    html! {
        <input type="text" inputmode={if field.unit() == "%" { "decimal" } else { "numeric" }}
            autocomplete="off" ~style={format!("--digits: {digits}")}
            aria-label={is_inline.then(|| name.trim_end().to_owned())}
            title={is_inline.then(|| spec.help.get(view.lang))}
            aria-invalid={is_refused.then_some("true")} aria-describedby={description} data-key={spec.key}
            autofocus={is_alone} value={text} {oninput}
            onfocus={select_all} onblur={view.link.callback(|_: FocusEvent| Msg::Leave)} />
    }
}

/// Says what is wrong with a field's text, and which value is used in its place.
fn refusal(view: &View, field: Field, form: &str) -> Option<Html> {
    let lang = view.lang;
    let wrong = view.page.typing.refused(field)?.get(lang);
    let used = amount(field.spec, field.value(view.table()), lang);
    let words = match field.row.map(|row| row + 1) {
        Some(row) => say!(lang, "{wrong} Row {row} still uses {used}.", "{wrong}第 {row} 行用的仍是 {used}。"),
        None => say!(lang, "{wrong} The table still uses {used}.", "{wrong}表中用的仍是 {used}。"),
    };
    Some(html! { <p id={field.id(form, "error")} class="field__error" role="alert">{ words }</p> })
}
