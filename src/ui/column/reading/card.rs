//! A story's card in the tab *Reading*: its text beside its figure.

use super::figure::Drawing;
use super::question::Disclosure;
use super::{Source, place};
use crate::strings::ReadingStrings;
use crate::ui::browser::prose::{QuestionProse, prose_text};
use crate::ui::browser::settings::use_prefs;
use crate::ui::column::story::sentences;
use crate::ui::model::reading::Card;
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

const STORY_LAYER: usize = 0;
const REPLAY_LAYER: usize = 1;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub card: Rc<Card>,
    /// The card's name in the page's URL.
    pub anchor: String,
    pub story: &'static str,
    pub source: Source,
}

/// A card that offers *Replay without …* has two layers of text and figure: the story's and the replay's. The layers
/// are stacked, so that the layout does not shift when the reader switches between them.
#[component]
pub(super) fn CardView(Props { card, anchor, story, source }: &Props) -> Html {
    let (strings, route) = (ReadingStrings::of(use_prefs().lang()), source.route());
    let shown = use_state(|| STORY_LAYER);
    let section = |kind: &str| source.prose.get(&format!("{kind}.{}", card.id));
    let ((title, html), (replay_title, replay_html)) =
        (section("story").unwrap_or_default(), section("without").unwrap_or_default());
    let layer_class = |layer: usize| classes!("reader__layer", (layer != *shown).then_some("reader__layer--under"));
    let outcome = |layer: usize| {
        let text = &card.replay.as_ref()?.outcomes[layer];
        Some(html! { <><small>{ [strings.in_story, replay_title][layer] }</small>{ " " }<b>{ text }</b></> })
    };
    let layer_button = |layer: usize| {
        let set = shown.setter();
        html! {
            <button type="button" class="btn" aria-pressed={(layer == *shown).to_string()} onclick={move |_| set.set(layer)}>
                { outcome(layer) }
            </button>
        }
    };
    let figures = [&card.figure].into_iter().chain(card.replay.iter().map(|replay| &replay.figure));
    let figures = figures.enumerate().map(|(layer, figure)| {
        html! {
            <div class={layer_class(layer)}>
                <Drawing figure={figure.clone()} />
                { outcome(layer).map(|text| html! { <p class="reader__outcome">{ text }</p> }) }
            </div>
        }
    });
    html! {
        <>
            <section id={place::id(anchor)} class="reader__row reader__card" tabindex="-1" data-card={card.id}>
                <div class="reader__words">
                    <h3><a href={place::address(&route, anchor)} onclick={place::go(anchor)}>{ title }</a></h3>
                    <div class="reader__layers">
                        <div class={layer_class(STORY_LAYER)}>{ sentences(html, None) }</div>
                        if card.replay.is_some() { <div class={layer_class(REPLAY_LAYER)}><h4>{ replay_title }</h4>{ prose_text(replay_html) }</div> }
                    </div>
                    if card.replay.is_some() { <p class="reader__switch">{ for [STORY_LAYER, REPLAY_LAYER].map(layer_button) }</p> }
                </div>
                <figure class="reader__figure reader__layers" data-role="figure">{ for figures }</figure>
                <a class="btn reader__play" href={route.card_hash(story, card.id)}>
                    { icon(Sign::Play) }{ strings.play }<span class="unseen">{ ": " }{ title }</span>
                </a>
            </section>
            if let Some((title, parts)) = section("prompt").map(|(title, html)| (title, QuestionProse::parse(html))) {
                <Disclosure {title} asked={parts.question}>{ prose_text(parts.answer) }</Disclosure>
            }
        </>
    }
}
