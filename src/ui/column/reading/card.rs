//! A card of a story: its sentences beside its figure.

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

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub card: Rc<Card>,
    /// Its name in the page's address, and that of its story.
    pub anchor: String,
    pub story: &'static str,
    pub source: Source,
}

/// A card that offers a replay has two layers of words and of pictures. They lie upon each other, so that nothing moves when
/// the reader changes between them.
#[component]
pub(super) fn CardView(Props { card, anchor, story, source }: &Props) -> Html {
    let (strings, route) = (ReadingStrings::of(use_prefs().lang()), source.route());
    let shown = use_state(|| 0);
    let section = |kind: &str| source.prose.get(&format!("{kind}.{}", card.id));
    let ((title, html), (replay_title, replay_html)) =
        (section("story").unwrap_or_default(), section("without").unwrap_or_default());
    let layer = |place: usize| classes!("reader__layer", (place != *shown).then_some("reader__layer--under"));
    let outcome = |place: usize| {
        let words = &card.replay.as_ref()?.outcomes[place];
        Some(html! { <><small>{ [strings.in_story, replay_title][place] }</small>{ " " }<b>{ words }</b></> })
    };
    let switch = |place: usize| {
        let set = shown.setter();
        html! {
            <button type="button" class="btn" aria-pressed={(place == *shown).to_string()} onclick={move |_| set.set(place)}>
                { outcome(place) }
            </button>
        }
    };
    let figures = [&card.figure].into_iter().chain(card.replay.iter().map(|replay| &replay.figure));
    let figures = figures.enumerate().map(|(place, figure)| {
        html! {
            <div class={layer(place)}>
                <Drawing figure={figure.clone()} />
                { outcome(place).map(|words| html! { <p class="reader__outcome">{ words }</p> }) }
            </div>
        }
    });
    html! {
        <>
            <section id={place::id(anchor)} class="reader__row reader__card" tabindex="-1" data-card={card.id}>
                <div class="reader__words">
                    <h3><a href={place::address(&route, anchor)} onclick={place::go(anchor)}>{ title }</a></h3>
                    <div class="reader__layers">
                        <div class={layer(0)}>{ sentences(html, None) }</div>
                        if card.replay.is_some() { <div class={layer(1)}><h4>{ replay_title }</h4>{ prose_text(replay_html) }</div> }
                    </div>
                    if card.replay.is_some() { <p class="reader__switch">{ for [0, 1].map(switch) }</p> }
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
