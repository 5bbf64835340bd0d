//! The dialogs: a row's settings, a number of a heading, the assumptions, and a cell that is pressed.

use super::controller::{Form, Msg};
use super::form::{Field, labelled};
use super::view::View;
use super::watch::{Watch, cell_title};
use crate::i18n::{Lang, Text, say};
use crate::session::Param;
use crate::strings::Strings;
use crate::ui::browser::chunks::over;
use crate::ui::widgets::dialog::Dialog;
use crate::what_if::{Piece, Place, Question, Table, Unmeasured, pieces};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The open form, if there is one.
pub fn form(view: &View) -> Option<Html> {
    let lang = view.lang;
    let (title, content) = match view.page.form? {
        Form::Row(row) => (say!(lang, "Row {}", "第 {} 行", row + 1), row_settings(view, row)),
        Form::Number(spec) => {
            let field = labelled(view, Field::number(spec));
            (say!(lang, "Change a number", "修改数值"), fields(html! { <div>{ field }</div> }, None, lang))
        }
        Form::Assumptions(place) => (say!(lang, "Assumptions", "模型假设"), assumptions(view, place)),
    };
    Some(html! { <Dialog {title} on_close={view.link.callback(|()| Msg::CloseForm)}>{ content }</Dialog> })
}

/// Fields take effect as they are typed in, so *Done* and the key Enter only close the dialog.
fn fields(content: Html, other_button: Option<Html>, lang: Lang) -> Html {
    html! {
        <form class="what-if__form" method="dialog">
            { content }
            <div class="what-if__buttons">
                <button type="submit" class="btn btn--primary">{ lang.pick("Done", "完成") }</button>
                { other_button }
            </div>
        </form>
    }
}

fn objection(table: &Table, row: usize) -> Option<Text> {
    (table.question.objection)(&table.numbers, &table.rows[row])
}

fn row_settings(view: &View, row: usize) -> Html {
    let (table, lang) = (view.table(), view.lang);
    let settings = table.question.options.iter().map(|spec| labelled(view, Field { row: Some(row), spec }));
    let content = html! {
        <>
            <div>{ for settings }</div>
            if let Some(objection) = objection(table, row) {
                <p class="field__error" role="alert">{ objection.get(lang).to_owned() }</p>
            }
        </>
    };
    let remove = (table.rows.len() > 1).then(|| {
        html! {
            <button type="button" class="btn btn--danger" data-role="remove-row"
                onclick={view.on_press(move || Msg::RemoveRow(row))}>{ lang.pick("Remove this row", "删除这一行") }</button>
        }
    });
    fields(content, remove, lang)
}

/// The numbers that neither the sentence nor a heading has.
fn unnamed_numbers(question: &'static Question, lang: Lang) -> impl Iterator<Item = &'static Param> {
    let titles = question.incidents.iter().map(|incident| &incident.title);
    let texts = [&question.sentence, &question.corner].into_iter().chain(titles);
    let named: Vec<Piece> = texts.flat_map(|text| pieces(question, text, lang)).collect();
    let is_named = move |key: &str| named.iter().any(|piece| matches!(piece, Piece::Number(spec) if spec.key == key));
    question.numbers.iter().filter(move |spec| !is_named(spec.key))
}

fn assumptions(view: &View, place: Place) -> Html {
    let (question, lang) = (view.table().question, view.lang);
    let content = html! {
        <>
            <ul class="what-if__assumptions">
                { for question.assumptions.iter().map(|text| html! { <li>{ text.get(lang) }</li> }) }
            </ul>
            <div>{ for unnamed_numbers(question, lang).map(|spec| labelled(view, Field::number(spec))) }</div>
            <details class="what-if__plan">
                <summary>{ lang.pick("A cell’s settings and script", "每一格的设置和脚本") }</summary>
                { cell_choice(view, place) }
                { plan(view.table(), place, lang) }
            </details>
        </>
    };
    fields(content, None, lang)
}

fn cell_choice(view: &View, chosen: Place) -> Html {
    let (table, lang) = (view.table(), view.lang);
    let places: Vec<Place> = table.places().collect();
    let onchange = view.link.batch_callback(move |event: Event| {
        let index = usize::try_from(event.target_dyn_into::<HtmlSelectElement>()?.selected_index()).ok()?;
        Some(Msg::Open(Form::Assumptions(*places.get(index)?)))
    });
    let option =
        |place: Place| html! { <option selected={place == chosen}>{ cell_title(table, place, lang) }</option> };
    html! { <select aria-label={lang.pick("Cell", "格子")} {onchange}>{ for table.places().map(option) }</select> }
}

/// The first run of a cell.
fn plan(table: &Table, place: Place, lang: Lang) -> Html {
    if let Some(objection) = objection(table, place.row) {
        return html! { <p>{ objection.get(lang).to_owned() }</p> };
    }
    let (plan, seed) = (table.plan(place, 0), table.seed);
    let lesson = plan.lesson;
    let about = say!(
        lang,
        "The first of its runs has the seed {seed}. These are its settings of the lesson “{lesson}”, and its script. Other settings have their defaults.",
        "它的第一次运行使用种子 {seed}。下面是这次运行在“{lesson}”一课中的设置，以及它的脚本。其余设置取默认值。"
    );
    html! {
        <>
            <p>{ about }</p>
            <pre lang="en">{ plan.settings.split_whitespace().collect::<Vec<_>>().join(" ") }</pre>
            <pre lang="en">{ plan.script_text() }</pre>
        </>
    }
}

/// The run of the cell that the address names, or why it has none.
pub fn cell(view: &View) -> Option<Html> {
    let (place, lang) = (view.page.cell?, view.lang);
    let on_close = view.link.callback(|()| Msg::CloseCell);
    let Some(results) = view.page.watched.clone() else {
        let words = lang.pick("This cell plays as soon as its runs are simulated…", "这一格模拟完就会播放……");
        let waiting = html! { <p class="quiet" role="status">{ words }</p> };
        return (!view.page.filling.has_failed).then(|| over(waiting, Strings::of(lang), &on_close));
    };
    let key = format!("{}.{}", place.row, place.incident);
    Some(match results.cell(place).unmeasured.clone() {
        None => html! { <div {key}><Watch {results} {place} {lang} {on_close} /></div> },
        Some(Unmeasured(reason)) => html! {
            <Dialog {key} title={lang.pick("Not measured", "未测量")} {on_close}>
                <p class="quiet">{ cell_title(results.table(), place, lang) }</p>
                <p data-role="unmeasured">{ reason.get(lang).to_owned() }</p>
            </Dialog>
        },
    })
}
