//! Writes the marks into a gradebook that the teacher exported from a learning platform. The teacher chooses the column
//! and, if needed, its maximum, and then downloads the filled file.

use super::settling::select;
use super::tables::MarkedClass;
use crate::homework::gradebook::{Gradebook, Scale};
use crate::homework::intake::Remedy;
use crate::i18n::say;
use crate::ui::browser::download::save_bytes;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The gradebook, with the name of its file.
    pub book: Rc<(String, Gradebook)>,
    pub shown: Rc<MarkedClass>,
}

#[component]
pub fn Filling(props: &Props) -> Html {
    let ((name, book), lang, marks) = (&*props.book, props.shown.lang, &props.shown.marks);
    let column = use_state(|| book.column(None, lang).ok());
    let typed_maximum = use_state(String::new);
    let on_input = {
        let typed_maximum = typed_maximum.setter();
        move |event: InputEvent| typed_maximum.set(event.target_unchecked_into::<HtmlInputElement>().value())
    };
    let scale = column.map(|column| scale(book, column, &typed_maximum, &props.shown));
    let column_and_scale = column.zip(scale.clone().and_then(Result::ok));
    let cautions = column_and_scale.iter().flat_map(|(column, scale)| book.cautions(*column, marks, scale, lang));
    let download = {
        let (book, shown) = (props.book.clone(), props.shown.clone());
        move |_: MouseEvent| {
            column_and_scale
                .and_then(|(column, scale)| save_bytes(&book.0, &book.1.filled_file(column, &shown.marks, &scale)));
        }
    };
    let choose = {
        let column = column.setter();
        Callback::from(move |chosen| column.set(chosen))
    };
    html! {
        <div class="beside__list" data-role="filling">
            <div class="beside__row">
                { select(say!(lang, "The column to fill in {name}", "要填写 {name} 中的哪一列"), "column", book.columns(), *column, choose) }
                <label class="field">
                    <span>{ lang.pick("Its maximum, if the gradebook does not say", "该列的满分（成绩册未写明时）") }</span>
                    <input type="text" inputmode="decimal" size="6" value={(*typed_maximum).clone()} oninput={on_input} data-role="maximum" />
                </label>
                <button type="button" class="btn btn--primary" onclick={download} disabled={column_and_scale.is_none()}
                    data-role="save-gradebook">{ lang.pick("Download the gradebook", "下载成绩册") }</button>
            </div>
            <div role="status" data-role="scale">
                { match scale {
                    Some(Ok(scale)) => html! { <p>{ scale.words(marks, lang) }</p> },
                    Some(Err(why)) => html! { <p class="notice notice--bad">{ why }</p> },
                    None => Html::default(),
                } }
                { for cautions.map(|words| html! { <p class="notice">{ words }</p> }) }
            </div>
        </div>
    }
}

/// How marks are scaled for a column. The error tells the teacher what is missing.
fn scale(book: &Gradebook, column: usize, typed_maximum: &str, shown: &MarkedClass) -> Result<Scale, String> {
    let lang = shown.lang;
    let ask_for_maximum = |why: String| say!(lang, "Enter the maximum: {why}.", "请填写满分：{why}。");
    let given = (!typed_maximum.trim().is_empty()).then(|| Scale::parse_given(typed_maximum, lang));
    let scale = book.scale(column, given.transpose().map_err(ask_for_maximum)?, &shown.marks, lang);
    scale.map_err(|doubt| match doubt.remedy {
        Remedy::Maximum => ask_for_maximum(doubt.words),
        _ => say!(lang, "{}.", "{}。", doubt.words),
    })
}
