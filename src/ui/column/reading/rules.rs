//! The algorithm on one screen: its rules, beside the space-time diagram of a run without faults.

use super::contents::Entry;
use super::{Source, place};
use crate::strings::ReadingStrings;
use crate::ui::browser::chunks;
use crate::ui::browser::prose::{fragment, prose_text};
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::reading::normal_run::{NormalRun, SECTION};
use crate::ui::model::route::LessonRoute;
use crate::ui::stage::px;
use yew::prelude::*;

/// The name of the section, in the prose and in addresses.
const RULES: &str = "rules";

pub(super) fn part(source: &Source) -> Option<(Entry, Html)> {
    let (title, html) = source.prose.get(RULES)?;
    let html = html! {
        <section id={place::id(RULES)} class="rules" tabindex="-1">
            <div><h2>{ title }</h2>{ prose_text(html) }</div>
            <Diagram source={source.clone()} />
        </section>
    };
    Some((Entry::new(RULES.to_owned(), title.into()), html))
}

#[component]
fn Diagram(super::page::Props { source }: &super::page::Props) -> Html {
    let (strings, (title, html)) =
        (ReadingStrings::of(use_prefs().lang()), source.prose.get(SECTION).unwrap_or_default());
    let run = use_memo(source.lesson, |lesson| NormalRun::play(chunks::opening(lesson)?, html));
    let Some(run) = &*run else { return Html::default() };
    // Each node has a column of equal width, with its line in the middle.
    let x = |node: usize| px((node as f64 + 0.5) * 100.0 / run.names.len() as f64) + "%";
    let line = |class: &'static str, (from, to)| html! { <line {class} x1={x(from)} y1="0" x2={x(to)} y2="100%" /> };
    // The prose has a list with one item per round of messages.
    let labels = html.split("<li>").skip(1).filter_map(|item| item.split("</li>").next());
    let rounds = run.rounds.iter().zip(labels).map(|(messages, label)| {
        let descriptions =
            Vec::from_iter(messages.iter().map(|(from, to)| format!("{} → {}", run.names[*from], run.names[*to])));
        html! {
            <li>
                { fragment(label.into()) }
                <svg role="img" aria-label={descriptions.join(", ")}>
                    { for (0..run.names.len()).map(|node| line("rounds__node", (node, node))) }
                    { for messages.iter().map(|ends| line("rounds__message", *ends)) }
                </svg>
            </li>
        }
    });
    html! {
        <figure class="rounds" data-role="rounds">
            <h3>{ title }</h3>
            <svg width="0" height="0" aria-hidden="true">
                <marker id="round-head" markerWidth="7" markerHeight="5" refX="7" refY="2.5" orient="auto"><path d="M0 0L7 2.5L0 5z" /></marker>
            </svg>
            <p class="rounds__names" aria-hidden="true" translate="no">{ for run.names.iter().map(|name| html! { <b>{ name }</b> }) }</p>
            <ol>{ for rounds }</ol>
            <figcaption>
                { strings.rounds }{ " " }
                <a href={LessonRoute { run: Some(run.link.clone()), ..source.route() }.hash()}>{ strings.open_run }</a>
            </figcaption>
        </figure>
    }
}
