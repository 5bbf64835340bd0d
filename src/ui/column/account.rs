//! Draws the account of the learner's run: a sentence on the current state, and then each fault with its key
//! events. Part of the chunk `actions`.

use crate::i18n::fill;
use crate::sim::RecordId;
use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::widgets::roving::use_roving;
use kit::session::{AccountLine, Chapter, Report};
use std::rc::Rc;
use yew::prelude::*;

/// A repeating fault adds chapters indefinitely, so they are listed this many at a time.
const PAGE_SIZE: usize = 20;

/// The properties of [`Account`].
#[derive(Properties, PartialEq)]
pub struct Props {
    pub report: Rc<Report>,
    pub chapters: Rc<[Rc<Chapter>]>,
    /// The step of the lines that are marked on the stage.
    pub marked_step: Option<u32>,
    /// A button that sends a request. It is offered when a fault has had no effect yet, since a request may reveal one.
    pub request: Option<Html>,
    pub on: Callback<Command>,
}

/// If all acts were a playground's suggestions, the account starts as the lesson's own summary of them. The full list
/// of events would scroll that summary out of view.
#[component]
pub fn Account(props: &Props) -> Html {
    let (report, strings) = (&*props.report, PlayStrings::of(use_prefs().lang()));
    let wants_every_event = use_state_eq(|| false);
    let listed_count = use_state_eq(|| PAGE_SIZE);
    // Arrow keys move between the lines.
    let (list, onkeydown) = use_roving();
    let set_wants_every_event = wants_every_event.setter();
    let is_summary = report.is_suggested && !*wants_every_event;
    let set_listed_count = listed_count.setter();
    let larger_count = *listed_count + PAGE_SIZE;
    let hidden_count = props.chapters.len().saturating_sub(*listed_count);
    let chapters = props.chapters.iter().enumerate().skip(hidden_count).map(|(index, chapter)| {
        let footer = (index + 1 == props.chapters.len()).then(|| footer(props, chapter, strings));
        html! {
            <ChapterView key={chapter.step} chapter={chapter.clone()} credited={report.credited.clone()} {footer}
                first_effect={report.first_effect} marked_step={props.marked_step} on={&props.on} />
        }
    });
    html! {
        <section class="caused" data-role="caused" aria-label={strings.followed}>
            { conclusion(props, strings) }
            if is_summary {
                <ol class="caused__summary">
                    { for report.consequences.iter().map(|it| html! { <li key={&*it.sentence} class="caused__told"><p>{ &it.sentence }</p></li> }) }
                </ol>
            } else {
                <div class="account" ref={list} {onkeydown} role="group" aria-label={strings.followed} tabindex="0">
                    <div>
                        if hidden_count > 0 {
                            <button type="button" class="account__more" onclick={move |_| set_listed_count.set(larger_count)}>{ strings.show_earlier }</button>
                        }
                        <>{ for report.earlier.iter().map(|text| html! { <p class="account__earlier">{ text }</p> }) }</>
                        <>{ for chapters }</>
                    </div>
                </div>
            }
            if report.is_suggested {
                <button type="button" class="account__more" data-role="every-step" onclick={move |_| set_wants_every_event.set(is_summary)}>
                    { if is_summary { strings.every_event } else { strings.only_summary } }
                </button>
            }
        </section>
    }
}

/// A sentence that names a cause leads to its moment.
fn conclusion(props: &Props, strings: &PlayStrings) -> Option<Html> {
    let words = html! { <><strong>{ strings.now }</strong>{ " " }{ props.report.conclusion.as_ref()? }</> };
    let content = match props.report.credited_step {
        Some(step) => html! {
            <button type="button" title={strings.go_to_cause} onclick={props.on.reform(move |_| Command::SeekStep(step + 1))}>{ words }</button>
        },
        None => words,
    };
    Some(html! { <p class="caused__now" data-role="conclusion">{ content }</p> })
}

/// The end of the last chapter: how the last act changed the lesson's metrics (gauges), a closing remark, and a button
/// that skips ahead or sends a request.
fn footer(props: &Props, chapter: &Chapter, strings: &PlayStrings) -> Html {
    let report = &props.report;
    let is_empty = chapter.lines.is_empty() && report.gauges.is_empty();
    let skip = report.next_at.map(|at| {
        let onclick = props.on.reform(move |_: MouseEvent| Command::SkipTo(at));
        html! { <button type="button" class="btn btn--link" data-role="to-next" {onclick}>{ strings.skip }</button> }
    });
    html! {
        <>
            <>{ for report.gauges.iter().map(|text| html! { <li class="account__gauge">{ text }</li> }) }</>
            if let Some(text) = report.ending.as_deref().or(is_empty.then_some(strings.no_lines)) {
                <li class="caused__ending">{ text }{ " " }{ skip.or_else(|| props.request.clone()) }</li>
            } else if skip.is_some() {
                <li class="caused__ending caused__more">{ skip }</li>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChapterProps {
    chapter: Rc<Chapter>,
    /// The events that *Now:* gives as the cause.
    credited: Vec<RecordId>,
    first_effect: Option<RecordId>,
    /// Only the last chapter has one.
    footer: Option<Html>,
    marked_step: Option<u32>,
    on: Callback<Command>,
}

#[component]
fn ChapterView(props: &ChapterProps) -> Html {
    let (chapter, strings) = (&props.chapter, PlayStrings::of(use_prefs().lang()));
    let is_opened = use_state_eq(|| false);
    let (set_opened, opens) = (is_opened.setter(), !*is_opened);
    let line = |line: &Rc<AccountLine>| {
        // Go to just after the line's step, so that its effect is on the stage.
        let seek = Command::SeekStep(line.step + 1);
        html! {
            <li class={classes!("account__line", line.is_major.then_some("account__line--major"))}>
                <button type="button" title={strings.go_to} aria-current={(props.marked_step == Some(line.step)).then_some("true")}
                    onclick={props.on.reform(move |_| seek.clone())}>{ &line.sentence }</button>
            </li>
        }
    };
    let is_key = chapter.key_lines(&props.credited, props.first_effect);
    let shown = chapter.lines.iter().zip(&is_key).filter(|(_, is_key)| **is_key || *is_opened);
    let label = match is_key.iter().filter(|it| !**it).count() {
        0 => None,
        _ if *is_opened => Some(strings.fewer_steps.to_owned()),
        1 => Some(strings.one_more_step.to_owned()),
        count => Some(fill(strings.more_steps, &[&count.to_string()])),
    };
    html! {
        <div class={classes!("account__chapter", chapter.is_fault.then_some("account__chapter--fault"))}>
            <div class="account__head">
                <h2 data-role={props.footer.is_some().then_some("last-act")}>{ &chapter.title }</h2>
                if let Some(label) = label {
                    <button type="button" class="account__more" data-role="more-steps" aria-expanded={is_opened.to_string()}
                        aria-description={chapter.title.clone()} onclick={move |_| set_opened.set(opens)}>{ label }</button>
                }
            </div>
            <ol>
                <>{ for chapter.summary.iter().map(|text| html! { <li class="account__summary">{ text }</li> }) }</>
                <>{ for shown.map(|(it, _)| line(it)) }</>
                { props.footer.clone() }
            </ol>
        </div>
    }
}
