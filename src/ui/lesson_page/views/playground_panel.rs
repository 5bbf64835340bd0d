//! A playground's panel: its question, its suggested acts, and the outcomes on its two sides, with and without the
//! protocol's safeguard. In presenter mode and in an iframe, it is laid out as a caption.

use super::{View, dock, play_panel};
use crate::i18n::fill;
use crate::lessons::question;
use crate::strings::PlayStrings;
use crate::ui::model::command::Command;
use crate::ui::model::player::explanation::side_label;
use crate::ui::model::player::playground::{ClickerStep, WITHOUT_SAFEGUARD, next_clicker_step};
use crate::ui::widgets::icons::{Sign, icon};
use kit::session::playground::{Player, PlaygroundView};
use yew::prelude::*;

pub fn panel(view: &View, playground: &PlaygroundView, is_caption: bool) -> Html {
    let is_presented = is_caption && view.player.panels().is_presenting();
    let layout = if is_caption { "playground--caption" } else { "playground--column" };
    let class = classes!("playground", layout, view.player.is_guided().then_some("playground--guided"));
    let lessons_question = question(view.player.run().borrow().about(), view.lang);
    let explains_last_act = view.explanation.report().is_some_and(|it| !it.is_suggested || !it.consequences.is_empty());
    html! {
        <div {class} data-role="playground" data-begun={playground.has_acts.to_string()}>
            <div class="playground__body">
                <h2 class="playground__question">{ playground.question.as_deref().unwrap_or(lessons_question) }</h2>
                if is_presented { { clicker_button(view, playground) } } else if is_caption { { suggestions(view, playground) } }
                <div class={classes!("playground__result", (!is_caption && are_alike(playground)).then_some("playground__result--line"))}>
                    if playground.has_acts || playground.side == WITHOUT_SAFEGUARD { { outcomes(view, playground) } }
                </div>
                <div class="playground__told">
                    if explains_last_act {
                        { play_panel::consequences(view) }
                    } else {
                        <p class="playground__scene">{ &playground.scene }</p>
                    }
                    if !is_presented { { request_hint(view, playground) } }
                </div>
                if !is_caption { { suggestions(view, playground) } }
            </div>
            if is_caption && !is_presented {
                <div class="playground__acts">if playground.has_acts { { dock::undo_button(view) } }{ dock::restart_button(view) }</div>
            }
        </div>
    }
}

/// Presenter mode's single button, labelled with what the next press of the presenter's remote (the clicker) does.
fn clicker_button(view: &View, playground: &PlaygroundView) -> Option<Html> {
    let strings = PlayStrings::of(view.lang);
    let step = next_clicker_step(view.player)?;
    let role = if matches!(step, ClickerStep::Suggestion(_)) { "suggestion" } else { "next-press" };
    let label = match step {
        _ if view.player.is_animating() => strings.skip,
        ClickerStep::Suggestion(index) | ClickerStep::OptionalSuggestion(index) => &playground.suggestions[index].label,
        ClickerStep::Outcome(_) => strings.skip,
        ClickerStep::OtherSide => &fill(strings.same_acts, &[&playground.sides[WITHOUT_SAFEGUARD]]),
        ClickerStep::Leave => view.strings.story_continue,
    };
    Some(html! {
        <div class="playground__try">
            <button type="button" class="btn btn--primary" data-role={role} onclick={view.send(Command::Continue)}>
                <span>{ label }</span>{ icon(Sign::Onward) }
            </button>
        </div>
    })
}

fn suggestions(view: &View, playground: &PlaygroundView) -> Html {
    let strings = PlayStrings::of(view.lang);
    let recommended = playground.starter.or(playground.next);
    let buttons = playground.suggestions.iter().enumerate().map(|(index, it)| html! {
        <button type="button" class={classes!("btn", (recommended == Some(index)).then_some("btn--primary"))}
            data-role="suggestion" data-done={it.is_done.to_string()} aria-description={it.is_done.then_some(strings.done)}
            aria-disabled={(!it.is_possible).to_string()} onclick={view.send(Command::FollowSuggestion(index))}>
            if it.is_done { { icon(Sign::Holds) } }
            <span>{ &it.label }</span>
        </button>
    });
    html! { <div class="playground__try" role="group" aria-label={strings.try_it}>{ for buttons }</div> }
}

/// A hint to press the suggestion that sends a request, since a fault has little visible effect without one.
fn request_hint(view: &View, playground: &PlaygroundView) -> Option<Html> {
    let report = view.explanation.report()?;
    let is_quiet = view.explanation.chapters().last().is_none_or(|chapter| chapter.lines.is_empty());
    let index = playground.starter.filter(|_| report.request.is_none() && is_quiet)?;
    let hint = fill(PlayStrings::of(view.lang).press_to_start, &[&playground.suggestions[index].label]);
    Some(html! { <p class="playground__idle" data-role="idle">{ hint }</p> })
}

/// Whether the two sides have yet to differ.
fn are_alike(playground: &PlaygroundView) -> bool {
    playground.outcomes.as_ref().is_none_or(|[one, other]| one.words == other.words)
}

/// The outcome on the side that is shown, which leads to its final state until it has that, and a button with the
/// outcome of the same acts on the other side.
fn outcomes(view: &View, playground: &PlaygroundView) -> Html {
    let strings = PlayStrings::of(view.lang);
    let shown = playground.side;
    let other = 1 - shown;
    let outcome = |side: usize| playground.outcomes.as_ref().map(|both| &both[side]);
    let is_good = |side| Some(outcome(side)?.is_good?.to_string());
    let role = if playground.is_settled { "outcome" } else { "outcome-so-far" };
    // After an act, computing the other side's outcome may take a few frames.
    let placeholder = if playground.horizon.is_some() { "…" } else { strings.nothing_yet };
    let text = |side| match outcome(side) {
        Some(it) => html! { <strong data-role={role} data-side={side.to_string()}>{ &it.words }</strong> },
        None => html! { <strong class="outcome__open">{ placeholder }</strong> },
    };
    let is_open = playground.horizon.is_some() && !playground.is_settled;
    let (side, impossible_acts) = &playground.missing;
    let impossible =
        fill(strings.no_counterpart, &[&playground.sides[*side], &impossible_acts.join(view.lang.pick("; ", "；"))]);
    html! {
        <>
            <div class="outcome outcome--shown" tabindex="-1" data-role="shown-side" data-place={shown.to_string()} data-good={is_good(shown)}>
                <span>{ side_label(playground, shown, strings) }
                    if is_open {
                        <button type="button" class="outcome__end" data-role="to-outcomes" title={strings.to_outcome} aria-label={strings.to_outcome}
                            onclick={view.send(Command::GoToOutcome)}>{ icon(Sign::Next) }<u>{ strings.to_outcome }</u></button>
                    }
                </span>
                { text(shown) }
            </div>
            <button type="button" class="outcome outcome--other" data-role="side" data-place={other.to_string()} data-good={is_good(other)}
                onclick={view.send(Command::ShowSide(other))}>
                <span>{ side_label(playground, other, strings) }
                    if playground.outcomes.is_some() && are_alike(playground) { <span class="outcome__same" aria-hidden="true">{ view.lang.pick(": ", "：") }{ strings.same_outcome }</span> }
                    { " " }<u class="outcome__watch">{ strings.watch }</u></span>
                { text(other) }
            </button>
            <div class="playground__notes">
                if play_panel::is_guarantee_in_doubt(view) { { play_panel::guarantee(view) } }
                if playground.compared_at.is_some() { <p>{ strings.comparison_limit }</p> }
                if !impossible_acts.is_empty() { <p data-role="no-counterpart">{ impossible }</p> }
            </div>
        </>
    }
}

/// A button that opens the playground. `None` if the lesson has none.
pub fn open_button(view: &View) -> Option<Html> {
    Player::exists_for(&view.player.run().borrow()).then(|| {
        html! {
            <button type="button" class="btn" data-role="to-playground" onclick={view.send(Command::OpenPlayground)}>
                { PlayStrings::of(view.lang).to_playground }
            </button>
        }
    })
}
