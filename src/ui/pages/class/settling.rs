//! Shown while something is unclear: above the other marks, or instead of all. It lists each problem (a `Doubt`) with its
//! remedy, and lets the teacher say which columns hold names and IDs.

use crate::homework::intake::{Columns, Doubt, Remedy};
use crate::i18n::{Lang, say};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Further doubts are left out, since a long list usually has a single cause.
const DOUBTS_SHOWN: usize = 8;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub doubts: Vec<Doubt>,
    /// Whether the students whom no doubt concerns have their marks.
    pub has_marks: bool,
    /// How many submissions are open besides.
    pub open: usize,
    /// Reads the files again, with these columns.
    pub on_columns: Callback<Columns>,
    pub lang: Lang,
}

#[component]
pub fn Settling(props: &Props) -> Html {
    let (lang, count) = (props.lang, props.doubts.len() + props.open);
    let notice = |doubt: &Doubt| {
        let words = &doubt.words;
        let words = match doubt.remedy {
            Remedy::Columns(_) => {
                say!(lang, "{words}. Choose them below, or choose a roster.", "{words}。请在下面选择，或选择一份名单。")
            }
            Remedy::Course => say!(
                lang,
                "{words}. Choose your course above, or paste its link.",
                "{words}。请在上方选择课程，或粘贴它的链接。"
            ),
            Remedy::Roster => say!(lang, "{words}. Choose a roster.", "{words}。请选择一份名单。"),
            Remedy::Correction => say!(
                lang,
                "{words}. Put the right ID into the file or its name, and choose a roster.",
                "{words}。请把正确的学号写进文件或文件名，并选择一份名单。"
            ),
            _ => say!(lang, "{words}.", "{words}。"),
        };
        html! { <p class="notice notice--bad">{ words }</p> }
    };
    let titles = props.doubts.iter().find_map(|doubt| match &doubt.remedy {
        Remedy::Columns(titles) if !titles.is_empty() => Some(titles.clone()),
        _ => None,
    });
    let heading = match props.has_marks {
        true => say!(
            lang,
            "Some students have no marks yet. Points to settle: {count}.",
            "部分学生暂无成绩：有 {count} 处需要弄清楚。"
        ),
        false => say!(
            lang,
            "There are no marks yet. Points to settle first: {count}.",
            "暂时还没有成绩：有 {count} 处需要先弄清楚。"
        ),
    };
    html! {
        <div class="beside__list" data-role="doubts">
            <div class="beside__list" role="alert">
                <p><strong>{ heading }</strong></p>
                { for props.doubts.iter().take(DOUBTS_SHOWN).map(notice) }
            </div>
            if let Some(titles) = titles {
                <ColumnChooser {titles} on_columns={&props.on_columns} {lang} />
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ColumnChooserProps {
    titles: Vec<String>,
    on_columns: Callback<Columns>,
    lang: Lang,
}

/// Chooses three columns: the name, the rest of the name, and the ID.
#[component]
fn ColumnChooser(props: &ColumnChooserProps) -> Html {
    let (lang, chosen) = (props.lang, use_state(|| [None::<usize>; 3]));
    let field = |index: usize, role, words: &str| {
        let state = chosen.clone();
        let choose = Callback::from(move |column| {
            state.set(std::array::from_fn(|other| if other == index { column } else { state[other] }))
        });
        select(words.to_owned(), role, &props.titles, chosen[index], choose)
    };
    let [first, last, id] = chosen.map(|column| column.map(|index| (index + 1).to_string()));
    let mut columns = Columns::default();
    (columns.names, columns.id) = (first.into_iter().chain(last).collect(), id);
    let disabled = columns == Columns::default();
    html! {
        <div class="beside__row">
            { field(0, "name-column", lang.pick("The column of names", "姓名所在的列")) }
            { field(1, "second-name-column", lang.pick("The rest of the name, if it has a column", "姓名的另一部分（如果另占一列）")) }
            { field(2, "id-column", lang.pick("The column of IDs", "学号所在的列")) }
            <button type="button" class="btn btn--primary" {disabled} data-role="use-columns"
                onclick={props.on_columns.reform(move |_| columns.clone())}>{ lang.pick("Grade with these columns", "按这些列评分") }</button>
        </div>
    }
}

/// A drop-down list of `titles`, after a blank option that stands for `None`.
pub fn select(
    label: String,
    role: &'static str,
    titles: &[String],
    chosen: Option<usize>,
    on_chosen: Callback<Option<usize>>,
) -> Html {
    let onchange = on_chosen.reform(|event: Event| {
        usize::try_from(event.target_unchecked_into::<HtmlSelectElement>().selected_index() - 1).ok()
    });
    let option = |(index, title): (usize, &String)| {
        html! { <option selected={chosen == Some(index)}>{ if title.is_empty() { (index + 1).to_string() } else { title.clone() } }</option> }
    };
    html! {
        <label class="field">
            <span>{ label }</span>
            <select {onchange} data-role={role}>
                <option selected={chosen.is_none()} />
                { for titles.iter().enumerate().map(option) }
            </select>
        </label>
    }
}
