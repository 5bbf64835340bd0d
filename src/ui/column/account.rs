//! The account of the learner's run: a chapter for each fault, and last how things stand now. Part of the chunk `actions`.

use crate::strings::PlayStrings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::command::Command;
use crate::ui::widgets::roving::use_roving;
use kit::session::{AccountLine, Chapter, Report};
use std::rc::Rc;
use yew::prelude::*;

/// The latest so many chapters that have lines are open.
const OPEN_MAX: usize = 2;
/// A schedule makes chapters without end, so they are listed so many at a time.
const LISTED: usize = 20;

/// The properties of [`Account`].
#[derive(Properties, PartialEq)]
pub struct Props {
    pub report: Rc<Report>,
    pub chapters: Rc<[Rc<Chapter>]>,
    /// The step of the lines that are marked on the stage.
    pub marked_step: Option<u32>,
    /// A button for a request. It is offered where nothing has followed, since a request may need what was broken.
    pub request: Option<Html>,
    pub on: Callback<Command>,
}

/// After a playground's suggestions it shows only their sentences at first, because lines would scroll those away.
#[component]
pub fn Account(props: &Props) -> Html {
    let (report, strings) = (&*props.report, PlayStrings::of(use_prefs().lang()));
    let (wants_lines, listed) = (use_state_eq(|| false), use_state_eq(|| LISTED));
    let (list, onkeydown) = use_roving();
    let (set_wants_lines, is_summary) = (wants_lines.setter(), report.is_suggested && !*wants_lines);
    let (set_listed, more) = (listed.setter(), *listed + LISTED);
    let with_lines = props.chapters.iter().rev().filter(|chapter| !chapter.lines.is_empty());
    let open_from = with_lines.take(OPEN_MAX).last().map_or(0, |chapter| chapter.step);
    let first = props.chapters.len().saturating_sub(*listed);
    let chapters = props.chapters.iter().enumerate().skip(first).map(|(place, chapter)| {
        let foot = (place + 1 == props.chapters.len()).then(|| foot(props, chapter, strings));
        html! {
            <ChapterView key={chapter.step} chapter={chapter.clone()} is_recent={chapter.step >= open_from} {foot}
                marked_step={props.marked_step} on={&props.on} />
        }
    });
    html! {
        <section class="caused" data-role="caused" aria-label={strings.followed}>
            if is_summary {
                <ol class="caused__summary">
                    { for report.consequences.iter().map(|it| html! { <li key={&*it.sentence} class="caused__told"><p>{ &it.sentence }</p></li> }) }
                </ol>
            } else {
                <div class="account" ref={list} {onkeydown} role="group" aria-label={strings.followed} tabindex="0">
                    <div>
                        if first > 0 {
                            <button type="button" class="account__more" onclick={move |_| set_listed.set(more)}>{ strings.show_earlier }</button>
                        }
                        <>{ for chapters }</>
                    </div>
                </div>
            }
            if report.is_suggested {
                <button type="button" class="account__more" data-role="every-step" onclick={move |_| set_wants_lines.set(is_summary)}>
                    { if is_summary { strings.every_event } else { strings.only_summary } }
                </button>
            }
            if let Some(words) = &report.conclusion {
                <p class="caused__now" data-role="conclusion"><strong>{ strings.now }</strong>{ " " }{ words }</p>
            }
        </section>
    }
}

/// What the comparison with a run without the last act adds to the last chapter.
fn foot(props: &Props, chapter: &Chapter, strings: &PlayStrings) -> Html {
    let report = &props.report;
    let is_empty = chapter.lines.is_empty() && report.gauges.is_empty();
    let skip = report.next_at.map(|at| {
        let onclick = props.on.reform(move |_: MouseEvent| Command::SkipTo(at));
        html! { <button type="button" class="btn btn--link" data-role="to-next" {onclick}>{ strings.skip }</button> }
    });
    html! {
        <>
            <>{ for report.gauges.iter().map(|words| html! { <li class="account__gauge">{ words }</li> }) }</>
            if let Some(words) = report.ending.as_deref().or(is_empty.then_some(strings.no_lines)) {
                <li class="caused__ending">{ words }{ " " }{ skip.or_else(|| props.request.clone()) }</li>
            } else if skip.is_some() {
                <li class="caused__ending caused__more">{ skip }</li>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ChapterProps {
    chapter: Rc<Chapter>,
    is_recent: bool,
    /// Only the last chapter has one.
    foot: Option<Html>,
    marked_step: Option<u32>,
    on: Callback<Command>,
}

#[component]
fn ChapterView(props: &ChapterProps) -> Html {
    let (chapter, strings) = (&props.chapter, PlayStrings::of(use_prefs().lang()));
    let is_opened = use_state_eq(|| false);
    let (set_opened, opens) = (is_opened.setter(), !*is_opened);
    let line = |line: &Rc<AccountLine>| {
        let seek = Command::SeekStep(line.step + 1);
        html! {
            <li class={classes!("account__line", line.is_major.then_some("account__line--major"))}>
                <button type="button" title={strings.go_to} aria-current={(props.marked_step == Some(line.step)).then_some("true")}
                    onclick={props.on.reform(move |_| seek.clone())}>{ &line.sentence }</button>
            </li>
        }
    };
    html! {
        <div class={classes!("account__chapter", chapter.is_fault.then_some("account__chapter--fault"))}>
            <h2 data-role={props.foot.is_some().then_some("last-act")}>
                if props.is_recent || chapter.lines.is_empty() && chapter.summary.is_empty() {
                    { &chapter.title }
                } else {
                    <button type="button" title={strings.show_lines} aria-expanded={is_opened.to_string()}
                        onclick={move |_| set_opened.set(opens)}>{ &chapter.title }</button>
                }
            </h2>
            if props.is_recent || *is_opened {
                <ol>
                    <>{ for chapter.summary.iter().map(|words| html! { <li class="account__summary">{ words }</li> }) }</>
                    <>{ for chapter.lines.iter().map(line) }</>
                    { props.foot.clone() }
                </ol>
            }
        </div>
    }
}
