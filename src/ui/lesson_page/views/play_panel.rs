//! Explains the learner's last act (`view.explanation`): in the tab *Play*, in a story, below a task, or as a caption.

use super::{View, dock, playground_panel};
use crate::checks::Verdict;
use crate::i18n::fill;
use crate::strings::PlayStrings;
use crate::ui::column::account::Account;
use crate::ui::column::predict::prediction_card;
use crate::ui::model::command::Command;
use crate::ui::model::modes::{STORY_TAB, TASKS_TAB};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

pub fn play_panel(view: &View) -> Html {
    if view.player.panels().viewpoint().is_some() {
        return Html::default();
    }
    if !view.player.is_free() {
        return html! { <div class="play play--story">{ outcome(view) }{ consequences(view) }{ undo_and_repair(view) }</div> };
    }
    if view.player.modes().tab() == TASKS_TAB {
        return consequences(view).unwrap_or_default();
    }
    if let Some(playground) = view.explanation.playground() {
        return playground_panel::panel(view, playground, false);
    }
    let strings = PlayStrings::of(view.lang);
    let intro = || html! { <section class="play__intro"><h2>{ strings.title }</h2><p>{ strings.intro }</p></section> };
    html! {
        <div class="play">
            <div class="play__told">
                <p class="play__name">{ strings.free_play }</p>
                { outcome(view) }{ consequences(view).unwrap_or_else(intro) }
                if view.snapshot.status.next_at.is_none() { <p class="quiet" data-role="idle">{ strings.idle }</p> }
                { optional_question(view) }
                { playground_panel::open_button(view) }
            </div>
            <div class="play__acts">{ repair_button(view) }</div>
        </div>
    }
}

/// The explanation as a caption, for layouts without tabs: presenter mode and iframes.
pub fn caption(view: &View) -> Html {
    if let Some(playground) = view.explanation.playground() {
        return html! { if !view.player.panels().presents_column() { { playground_panel::panel(view, playground, true) } } };
    }
    let strings = PlayStrings::of(view.lang);
    let intro = || html! { <section class="caused"><h2>{ strings.title }</h2></section> };
    let onclick =
        if view.player.is_free() { view.send(Command::ShowTab(STORY_TAB)) } else { view.send(Command::Continue) };
    html! {
        <div class="play play--caption">
            { outcome(view) }{ consequences(view).unwrap_or_else(intro) }
            { undo_and_repair(view) }
            <button type="button" class="btn" data-role="to-story" {onclick}>{ strings.to_story }</button>
        </div>
    }
}

/// The account of the run. While the last act has made no difference, a button offers the lesson's main request.
pub fn consequences(view: &View) -> Option<Html> {
    let report = view.explanation.report()?.clone();
    // In a task, requests are sent from the tray instead.
    let offers_request = report.ending.is_some() && view.player.modes().tab() != TASKS_TAB;
    let request = if offers_request { dock::request_button(view, "btn btn--link", None) } else { None };
    let chapters = view.explanation.chapters().clone();
    let marked_step = view.snapshot.status.step.checked_sub(1).filter(|_| !view.explanation.marked_nodes().is_empty());
    Some(html! { <Account {report} {chapters} {marked_step} {request} on={&view.on.command} /> })
}

/// A status line with the latest request's result. It shows the lesson's guarantee instead if there was no request,
/// or if the guarantee is violated or does not apply.
pub fn outcome(view: &View) -> Option<Html> {
    let request = view.explanation.report()?.request.as_ref().filter(|_| !is_guarantee_in_doubt(view));
    let line = request.map(|text| html! { <strong>{ text }</strong> }).or_else(|| guarantee(view))?;
    Some(html! { <div class="outcome" data-role="outcome">{ line }</div> })
}

/// Whether the lesson's guarantee is violated, or does not apply to this run.
pub fn is_guarantee_in_doubt(view: &View) -> bool {
    view.explanation.guarantee().is_some_and(|guarantee| guarantee.verdict != Some(Verdict::Holding))
}

pub fn guarantee(view: &View) -> Option<Html> {
    let guarantee = view.explanation.guarantee()?;
    let strings = PlayStrings::of(view.lang);
    let (role, sign, heading) = match &guarantee.verdict {
        Some(Verdict::Holding) => ("still-true", Sign::Holds, strings.still_true),
        Some(Verdict::Violated(..)) => ("broken", Sign::Violated, strings.broken),
        _ => ("not-promised", Sign::Warning, strings.not_promised),
    };
    let reason = match &guarantee.verdict {
        // A violation's card has this button already.
        Some(Verdict::Violated(mark, _)) if view.snapshot.violation.is_none() => html! {
            <button type="button" class="btn btn--link" onclick={view.send(Command::ShowCauses(mark.record))}>{ view.strings.actions().why }</button>
        },
        Some(Verdict::Unclaimed(_, why)) => {
            html! { <p data-role="assumption">{ fill(strings.because, &[why.get(view.lang)]) }</p> }
        }
        _ => Html::default(),
    };
    Some(html! {
        <div class="promise" data-role={role}>
            { icon(sign) }<strong>{ heading }</strong>{ " " }
            if role == "broken" { <q>{ &guarantee.words }</q> } else { { &guarantee.words } }
            { " " }{ reason }
        </div>
    })
}

fn optional_question(view: &View) -> Option<Html> {
    let question = view.player.questions().guess()?;
    let prose = view.player.prose()?;
    Some(html! {
        <details key={question.id} class="guess" data-role="guess">
            <summary>{ fill(PlayStrings::of(view.lang).guess, &[&prose.title(&format!("predict.{}", question.id))]) }</summary>
            { prediction_card(view.lang, question, prose, &view.on.command) }
        </details>
    })
}

pub fn undo_and_repair(view: &View) -> Html {
    html! { <div class="play__acts">if view.player.can_undo() { { dock::undo_button(view) } }{ repair_button(view) }</div> }
}

fn repair_button(view: &View) -> Option<Html> {
    let repairs = &view.stage_marks.remedies;
    let label = if repairs.len() > 1 { PlayStrings::of(view.lang).repair_all } else { &repairs.first()?.words };
    let onclick = view.send(Command::Inject(repairs.iter().flat_map(|repair| repair.inputs.clone()).collect()));
    Some(html! { <button type="button" class="btn btn--primary" data-role="repair" {onclick}>{ label }</button> })
}
