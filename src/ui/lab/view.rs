//! The lab's view: one panel, shown once its chunks have loaded.

use super::build::Build;
use super::measure::Measure;
use super::search::Search;
use super::{Panel, Props};
use crate::ui::browser::chunks::use_chunks;
use yew::prelude::*;

/// The panel that is asked for.
#[component]
pub fn Lab(props: &Props) -> Html {
    if let Some(coming) = use_chunks(&props.chunks()) {
        return coming;
    }
    super::LAB_SLOT.get().map_or_else(Html::default, |lab| (lab.panel)(props))
}

/// Renders the panel; all its dependencies have loaded.
pub(super) fn panel(props: &Props) -> Html {
    let Props { lesson, lang, .. } = *props;
    match props.panel {
        Panel::Search | Panel::VariantSearch => html! {
            <Search {lesson} {lang} is_for_variant={props.panel == Panel::VariantSearch} ask={props.ask.clone()} say={props.say.clone()} />
        },
        Panel::Build => props.prose.map_or_else(Html::default, |prose| {
            html! {
                <Build {lesson} {lang} {prose} rules={props.rules.clone()} rule={&props.detail}
                    say={props.say.clone()} hand_in={props.hand_in.clone()} />
            }
        }),
        Panel::Measure => html! { <Measure {lesson} {lang} /> },
    }
}
