//! The account of an act: what the reader did, up to three consequences, and how things stand now. Part of the chunk
//! `actions`.

use crate::i18n::fill;
use crate::session::short;
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use kit::session::{Consequence, Report};
use std::rc::Rc;
use yew::prelude::*;

/// The properties of [`Account`].
#[derive(Properties, PartialEq)]
pub struct Props {
    pub report: Rc<Report>,
    /// A button for a request. It is offered where nothing has followed, since a request may need what was broken.
    pub request: Option<Html>,
    pub on: Callback<Act>,
    pub on_play: Callback<PlayAct>,
}

#[component]
pub fn Account(props: &Props) -> Html {
    let (report, strings) = (&*props.report, PlayStrings::of(use_prefs().lang()));
    let has_title = !report.title.is_empty();
    let skip = report.next_at.map(|at| {
        let onclick = props.on_play.reform(move |_: MouseEvent| PlayAct::SkipTo(at));
        html! { <button type="button" class="btn btn--link" data-role="to-next" {onclick}>{ strings.skip }</button> }
    });
    html! {
        <section class="caused" data-role="caused" aria-labelledby={has_title.then_some("caused-title")}>
            if has_title {
                <div class="caused__act">
                    <h2 id="caused-title">{ &report.title }</h2>
                    if let Some(later) = &report.later { <p>{ fill(strings.after, &[later]) }</p> }
                </div>
            }
            <ol aria-label={strings.followed}>
                { for report.consequences.iter().map(|told| consequence(props, told, strings)) }
                if let Some(words) = &report.ending {
                    <li class="caused__ending">{ words }{ " " }{ skip.clone().or_else(|| props.request.clone()) }</li>
                }
            </ol>
            if let Some(words) = &report.conclusion {
                <p class="caused__now" data-role="conclusion"><strong>{ strings.now }</strong>{ " " }{ words }</p>
            }
            if report.ending.is_none() && skip.is_some() { <p class="caused__ending caused__more">{ skip }</p> }
        </section>
    }
}

fn consequence(props: &Props, told: &Consequence, strings: &PlayStrings) -> Html {
    let (report, at) = (&props.report, told.at);
    // A playground's own sentences follow several acts, and its replay shows their moments again.
    if report.title.is_empty() {
        return html! { <li key={told.sentence.clone()} class="caused__told"><p>{ &told.sentence }</p></li> };
    }
    let when = match at == report.at {
        true => strings.at_once.to_owned(),
        false => format!("+{}", short(Micros::from_ms((at - report.at).as_ms().max(1)))),
    };
    html! {
        <li key={told.sentence.clone()} class="caused__told">
            <button type="button" title={strings.go_to} onclick={props.on.reform(move |_: MouseEvent| Act::SeekTime(at))}>
                { &told.sentence }{ " " }<small>{ when }</small>
            </button>
        </li>
    }
}
