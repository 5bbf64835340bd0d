//! One moment (slide) in the story editor's list: its thumbnail, its text and its buttons.

use super::change::Change;
use super::runs::{card, replay};
use crate::i18n::Lang;
use crate::lessons::{abouts, position};
use crate::scene::Point;
use crate::session::Session;
use crate::sim::Micros;
use crate::strings::StoryStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::documents::Slot;
use crate::ui::model::my_story::Moment;
use crate::ui::model::my_story::presenting_address;
use kit::board::{Board, Layout, Showing};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The size at which a picture is laid out, before it is scaled down.
const STAGE: Point = Point { x: 720.0, y: 420.0 };

#[derive(PartialEq, Properties)]
pub struct Props {
    pub moment: Moment,
    pub slot: Slot,
    pub index: usize,
    pub is_last: bool,
    pub on: Callback<Change>,
}

fn picture(run: &Session, moment: &Moment, lang: Lang) -> String {
    let (staging, mut layout) = (run.staging(Micros::ZERO, card(run, moment, lang), lang), Layout::default());
    layout.update(&staging, STAGE);
    let now = run.status().now;
    Board::new(staging, &layout, Showing { now, resting: true, lang, name_of: &|_| None }).still(now)
}

#[component]
pub fn MomentRow(Props { moment, slot, index, is_last, on }: &Props) -> Html {
    let (lang, thumbnail, index) = (use_prefs().lang(), use_state(<(AttrValue, bool)>::default), *index);
    let (strings, set) = (StoryStrings::of(lang), Rc::new(thumbnail.setter()));
    let (svg, has_dangling_pointer) = &*thumbnail;
    use_effect_with((moment.clone(), lang), move |(moment, _)| {
        // The effect's cleanup drops the setter, which cancels a replay whose result is no longer needed.
        let (moment, row) = (moment.clone(), Rc::downgrade(&set));
        spawn_local(async move {
            let run = replay(&moment, &row).await;
            let thumbnail =
                run.map(|run| (picture(&run, &moment, lang).into(), moment.has_dangling_pointer(&run, lang)));
            row.upgrade().inspect(|row| row.set(thumbnail.unwrap_or_default()));
        });
        move || drop(set)
    });
    let name = |label: &str| format!("{label}: {}", moment.title);
    let button = |label: &'static str, role: &'static str, change: Change, is_disabled: bool| {
        html! {
            <button type="button" class="btn" data-role={role} aria-label={name(label)} aria-disabled={is_disabled.to_string()}
                onclick={on.reform(move |_| change.clone())}>{ label }</button>
        }
    };
    let lesson = moment.lesson().and_then(position).map(|it| abouts()[it].title.get(lang));
    html! {
        <li class="my-story__moment">
            <div class="stage" aria-hidden="true" translate="no">{ Html::from_html_unchecked(svg.clone()) }</div>
            <div>
                <h2>{ index + 1 }{ ". " }{ &moment.title }{ " " }<small class="quiet">{ lesson }</small></h2>
                <p>{ &moment.text }</p>
                if *has_dangling_pointer { <p class="notice notice--bad">{ strings.pointer_dangling }</p> }
                if !moment.question.is_empty() { <p><strong>{ &moment.question }</strong>{ " " }{ &moment.answer }</p> }
                <div class="my-story__row">
                    { button(strings.edit, "edit", Change::Edit(Some(index)), false) }
                    { button(strings.earlier, "up", Change::Move(index, index.wrapping_sub(1)), index == 0) }
                    { button(strings.later, "down", Change::Move(index, index + 1), *is_last) }
                    { button(strings.delete, "delete", Change::Delete(index), false) }
                    <a class="btn" href={presenting_address(*slot, index + 1)} aria-label={name(strings.present_here)}>{ strings.present_here }</a>
                </div>
            </div>
        </li>
    }
}
