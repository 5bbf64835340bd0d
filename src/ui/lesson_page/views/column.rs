//! The text column beside the stage, and what can cover it: the inspector, or the card of a violated property.

use super::{View, as_node, inspector, late_views, warnings};
use crate::sim::Micros;
use crate::ui::browser::deferred::Deferred;
use crate::ui::column::StoryColumn;
use crate::ui::column::conditions::ConditionsQuery;
use crate::ui::column::setup::Specs;
use crate::ui::lesson_page::Msg;
use crate::ui::model::modes::{PLAY_TAB, STORY_TAB, TASKS_TAB};
use crate::ui::model::player::cards;
use crate::ui::model::prose::Prose;
use crate::ui::model::route::LessonRoute;
use crate::ui::stage::violation_card::{Violation, violation_card};
use web_sys::Element;
use yew::prelude::*;

pub fn column(view: &View) -> Html {
    let Some(prose) = view.player.prose() else { return without_prose(view) };
    if let Some(column) = late_views().and_then(|views| (views.sharers_column)(view)) {
        return column;
    }
    // The tint class gives the term "leader" in the prose the colour of the current leader node.
    let leader = view.staging.scene.nodes.iter().find(|node| node.glance.crowned);
    let class = classes!("lesson__story", leader.map(|node| format!("tint-{}", node.glance.tint.0)));
    html! {
        <div {class}
            onpointerover={view.on.message.reform(|event: PointerEvent| Msg::HoverTerm(term_at(&event)))}
            onfocusin={view.on.message.reform(|event: FocusEvent| Msg::HoverTerm(term_at(&event)))}
            onpointerleave={view.on.message.reform(|_| Msg::HoverTerm(None))}>
            { view.late(|views| views.column_heading) }
            <Deferred>{ tabs(view, prose) }</Deferred>
            { late_views().and_then(|views| (views.terms_of_hovered_thing)(view)).unwrap_or_default() }
        </div>
    }
}

/// The glossary term at the event's target. The prose marks terms with classes, such as `w-leader` for `leader`.
fn term_at(event: &Event) -> Option<AttrValue> {
    let term = event.target_dyn_into::<Element>()?.closest(".prose [class^=w-]").ok()??;
    Some(term.class_name().strip_prefix("w-")?.to_owned().into())
}

fn without_prose(view: &View) -> Html {
    let retry = view.on.message.reform(|_| Msg::RetryProse);
    html! {
        <div class="lesson__story">
            if view.has_prose_failed {
                <p class="notice notice--bad" role="alert">{ view.strings.words_missing }</p>
                <p><button type="button" class="btn" onclick={retry}>{ view.strings.try_again }</button></p>
            } else {
                <p class="quiet" role="status">{ view.strings.words_coming }</p>
            }
        </div>
    }
}

fn tabs(view: &View, prose: Prose) -> Html {
    let View { player, snapshot, on, .. } = view;
    let run = player.run().borrow();
    let modes = player.modes();
    let task = player.sandbox().task().map(|id| AttrValue::from(id.to_owned()));
    let is_playground_in_caption = player.panels().has_caption() && modes.playground().is_some();
    let can_explain_last_act = !player.is_free() || modes.tab() == TASKS_TAB && task.is_some();
    let explains_last_act = can_explain_last_act && view.explanation.report().is_some();
    let has_play_panel = explains_last_act || modes.tab() == PLAY_TAB && !is_playground_in_caption;
    let play = has_play_panel.then(|| view.late(|views| views.play_panel));
    let conditions =
        late_views().map_or_else(|| Callback::from(|_| Vec::new()), |views| (views.conditions_query)(view));
    html! {
        <StoryColumn lesson={run.about().id} title={view.lesson_title()} {prose} course={player.course().cloned()}
            story={snapshot.cards.clone()} way={cards::playback_state(player)} showing={cards::showing(player)}
            prediction={snapshot.question.clone().filter(|_| player.questions().is_shown())}
            tasks={snapshot.tasks.clone()} {task} evidence={snapshot.task_end.clone()} {conditions} is_at_work={player.can_undo() || player.overlays().is_tray_open()}
            awaits_request={snapshot.status.now == Micros::ZERO && snapshot.status.next_at.is_none()}
            specs={Specs(run.param_specs())} params={run.params().clone()} seed={run.seed()} link={&view.queries.link}
            own={modes.shown().is_own() && !modes.is_autoplay()} watched={modes.shown().watched().map(str::to_owned)}
            tab={modes.tab()} is_presenting={player.panels().is_presenting()} {play} on={&on.command} offers_replay_without={cards::offered_replay_without(player).is_some()} />
    }
}

pub fn conditions_query(view: &View) -> ConditionsQuery {
    let run = view.player.run().clone();
    let lang = view.lang;
    view.queries.conditions.get_or_init(|| Callback::from(move |task| run.borrow().conditions(task, lang))).clone()
}

/// The column for a run that was shared with a note; otherwise `None`. It omits the story, which would be unrelated.
pub fn sharers_column(view: &View) -> Option<Html> {
    let start = LessonRoute::start(view.player.run().borrow().about().id);
    view.player.note().map(|_| {
        html! {
            <div class="lesson__story">
                { heading(view) }
                <div class="story-column">
                    <h1 class="story-column__title">{ view.lesson_title() }</h1>
                    <p>{ view.strings.actions().said_story }</p>
                    <a class="btn" href={start.hash()}>{ view.strings.actions().open_start }</a>
                </div>
            </div>
        }
    })
}

/// Whether the inspector or a violation covers the column. A violation does so only in the tab *Story* and in
/// presenter mode; elsewhere it appears above the tabs.
fn is_covered(view: &View) -> bool {
    let has_card = view.player.modes().tab() == STORY_TAB || view.player.panels().is_presenting();
    view.player.panels().has_inspector() || has_card && view.snapshot.violation.is_some()
}

/// The warnings and the violation above the tabs, unless [`cover`] shows them.
pub fn heading(view: &View) -> Html {
    let warnings = (!is_covered(view) || view.player.panels().is_presenting()).then(|| warnings::about_run(view));
    html! { <>{ warnings }{ violation(view).filter(|_| !is_covered(view)) }</> }
}

/// The layer that covers the column with the violation and the inspector, or with the caption of *See as this node*.
pub fn cover(view: &View) -> Option<Html> {
    if let Some(caption) = as_node::caption(view) {
        return (!view.player.panels().has_caption()).then(|| html! { <div class="lesson__over">{ caption }</div> });
    }
    let warnings = || (!view.player.panels().is_presenting()).then(|| warnings::about_run(view));
    is_covered(view).then(
        || html! { <div class="lesson__over">{ warnings() }{ violation(view) }{ inspector::inspector(view).unwrap_or_default() }</div> },
    )
}

fn violation(view: &View) -> Option<Html> {
    let violation = Violation::from(view.snapshot.violation.clone()?);
    Some(violation_card(view.strings, &violation, &view.on.command))
}
