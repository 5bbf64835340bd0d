//! Draws the table. Its elements repeat their roles, which some browsers drop once a style sheet lays them out anew.

use super::controller::{Form, Msg};
use super::view::View;
use crate::i18n::{Lang, Text};
use crate::ui::widgets::icons::{Sign, icon, strokes};
use crate::what_if::{Face, Piece, Place, Table, Tone, amount, pieces};
use yew::prelude::*;

const EXCLAMATION_MARK: &str = "M12 6v8M12 18h.01";

/// Finds a cell's button.
pub fn selector(table: &Table, place: Place) -> String {
    format!("[data-cell='{}']", table.cell_name(place))
}

pub fn draw(view: &View) -> Html {
    let (table, filling) = (view.table(), &view.page.filling);
    let question = table.question;
    let column = |title: &'static Text| html! { <th role="columnheader" scope="col">{ heading(view, title) }</th> };
    html! {
        <div class="what-if__card">
            <progress max="100" value={filling.results.progress().to_string()} hidden={filling.is_complete()}
                aria-label={view.lang.pick("Runs simulated", "已模拟的运行")} />
            <table role="table" class="what-if__table" aria-label={question.listed.title.get(view.lang)}
                data-columns={question.incidents.len().to_string()}>
                <thead role="rowgroup">
                    <tr role="row">
                        { column(&question.corner) }
                        <>{ for question.incidents.iter().map(|incident| column(&incident.title)) }</>
                    </tr>
                </thead>
                <tbody role="rowgroup">{ for (0..table.rows.len()).map(|index| row(view, index)) }</tbody>
            </table>
        </div>
    }
}

/// A heading, in which each number is a button.
fn heading(view: &View, text: &'static Text) -> Html {
    let (table, lang) = (view.table(), view.lang);
    let piece = |piece| match piece {
        Piece::Words(words) => html! { { words } },
        Piece::Number(spec) => html! {
            <button type="button" class="what-if__dotted" data-number={spec.key} title={spec.label.get(lang)}
                aria-haspopup="dialog" onclick={view.on_press(move || Msg::Open(Form::Number(spec)))}>
                { amount(spec, table.numbers.get(spec.key), lang) }
            </button>
        },
    };
    pieces(table.question, text, lang).into_iter().map(piece).collect()
}

fn row(view: &View, row: usize) -> Html {
    let name = view.table().name(row, view.lang);
    let is_safest = view.page.filling.is_safest(row);
    let incidents = 0..view.table().question.incidents.len();
    html! {
        <tr role="row" class={is_safest.then_some("what-if__safest")}>
            <th role="rowheader" scope="row">
                <button type="button" class="what-if__name" aria-haspopup="dialog"
                    onclick={view.on_press(move || Msg::Open(Form::Row(row)))}>
                    <span><strong>{ name.title }</strong>{ " " }<small>{ name.detail }</small></span>
                    if is_safest {
                        { " " }<span class="what-if__badge">{ view.lang.pick("Safest", "最稳妥") }</span>
                    }
                </button>
            </th>
            <>{ for incidents.map(|incident| cell(view, Place { row, incident })) }</>
        </tr>
    }
}

/// A tone's name in the style sheet, its sign, and its words for a screen reader.
fn marks(tone: Tone, lang: Lang) -> (&'static str, Option<Html>, &'static str) {
    match tone {
        Tone::Good => ("good", Some(icon(Sign::Holds)), lang.pick("Good: ", "良好：")),
        Tone::Warning => ("warning", Some(strokes(EXCLAMATION_MARK)), lang.pick("Warning: ", "警告：")),
        Tone::Bad => ("bad", Some(icon(Sign::Close)), lang.pick("Bad: ", "很差：")),
        Tone::Plain => ("plain", None, ""),
    }
}

/// Keeps each number on one line with its unit.
fn unbroken(text: &str) -> String {
    let join = |word: &str| {
        let is_number = word.trim_end().ends_with(|last: char| last.is_ascii_digit());
        if is_number { word.replace(' ', "\u{a0}") } else { word.to_owned() }
    };
    text.split_inclusive(' ').map(join).collect()
}

fn cell(view: &View, place: Place) -> Html {
    let (filling, lang) = (&view.page.filling, view.lang);
    let face = filling.face(place, lang);
    let (tone, sign, words) = match face {
        Some(Face { tone, .. }) if filling.results.is_final(place) => marks(*tone, lang),
        Some(_) => ("early", Some(icon(Sign::Pending)), lang.pick("So far: ", "暂时的结果：")),
        None => ("empty", Some(icon(Sign::Pending)), lang.pick("No figure yet", "还没有结果")),
    };
    html! {
        <td role="cell">
            <button type="button" class="what-if__cell" data-cell={view.table().cell_name(place)} data-tone={tone}
                aria-haspopup="dialog" onclick={view.on_press(move || Msg::OpenCell(place))}>
                <span class="unseen">{ words }</span>
                <span class="what-if__large">{ sign }<strong>{ face.map(|face| unbroken(&face.large)) }</strong></span>
                { " " }<small>{ face.and_then(|face| face.small.as_deref().map(unbroken)) }</small>
                { " " }<small class="what-if__cost">{ face.and_then(|face| face.cost.as_deref()) }</small>
            </button>
        </td>
    }
}
