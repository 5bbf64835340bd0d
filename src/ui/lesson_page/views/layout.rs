//! Assembles the lesson page: top bar, text column, stage, timeline (`strip`), buttons (`dock`) and overlays.

use super::signs::Signs;
use super::{View, column, dock, late_views, stage, warnings};
use crate::session::LinkError;
use crate::strings::Strings;
use crate::strings::values::link_error;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::deferred::Deferred;
use crate::ui::column::tracks::running_track;
use crate::ui::lesson_page::tools_chunk::TOOLS_SLOT;
use crate::ui::lesson_page::{LessonPage, Msg};
use crate::ui::model::command::Command;
use crate::ui::model::modes::{PRACTICE_TAB, READING_TAB};
use crate::ui::model::player::cards;
use crate::ui::model::player::overlays::Overlay;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::shell::Shell;
use yew::prelude::*;

/// Draws the dialog *Add to my story*.
pub(in crate::ui) type DrawAdding = fn(&View) -> Html;

/// Filled by the chunk `story`.
pub(in crate::ui) static ADDING_SLOT: Slot<DrawAdding> = Slot::new();

pub fn page(page: &LessonPage, route: &LessonRoute) -> Html {
    let course = route.course.clone().map(AttrValue::from);
    let content = match page.model.as_ref().map(|model| page.driver.view(model.player())) {
        Ok(view) if !route.embed => return lesson(&view, page, course),
        Ok(view) => Some(match TOOLS_SLOT.get() {
            Some(chunk) => (chunk.tools.frame)(page),
            None => view.loading_over_page(&[Chunk::Tools], &view.on.close),
        }),
        Err(error) => late_views().map(|views| (views.link_failure)(error, &route.id, Strings::of(page.driver.lang()))),
    };
    if route.embed {
        html! { <main class="lesson lesson--embed">{ content }</main> }
    } else {
        html! { <Shell class="lesson" {course}>{ content }</Shell> }
    }
}

fn lesson(view: &View, page: &LessonPage, course: Option<AttrValue>) -> Html {
    let player = view.player;
    let is_practice = player.modes().tab() == PRACTICE_TAB;
    let class = classes!(
        "lesson",
        player.panels().presents_column().then_some("lesson--story"),
        player.is_free().then_some("lesson--free"),
        cards::hides_controls(player).then_some("lesson--plain"),
        cards::is_opening(player).then_some("lesson--opening"),
        (player.modes().tab() == READING_TAB).then_some("lesson--reading"),
        is_practice.then_some("lesson--practice"),
        player.modes().is_autoplay().then_some("lesson--alive")
    );
    let subtitle = running_track(&player.run().borrow()).map(|story| AttrValue::Static(story.title.get(view.lang)));
    let [picker, menu] = match late_views() {
        Some(views) => [(views.picker)(view), (views.menu)(view)],
        None => [view.loading(&[Chunk::Actions]), view.loading(&[Chunk::Actions])],
    };
    let stage = html! { <><Deferred>{ stage::stage(view) }</Deferred>{ view.late(|views| views.large_figure) }</> };
    html! {
        <Shell {class} title={view.lesson_title()} {subtitle} {picker} more={Some(menu)} {course}
            on_share={&view.on.share} presenter={player.panels().is_presenting()} on_presenter={&view.on.toggle_presenter}>
            { column::column(view) }
            { view.late(|views| views.column_cover) }
            if player.panels().viewpoint().is_some() {
                { view.late(|views| views.as_node) }
            } else if !is_practice {
                { stage::with_tools(view, stage) }
                if view.queries.chart.is_some() || !cards::is_opening(player) { { strip(view) } }
            }
            if cards::is_opening(player) { <Signs staging={view.staging.clone()} lang={view.lang} /> }
            if !is_practice { <Deferred>{ dock::dock(view) }</Deferred> }
            { late_views().map(|views| (views.overlays)(view, page)).unwrap_or_default() }
            if !page.queue.is_empty() {
                { view.loading_over_page(&[Chunk::Actions], &view.on.message.reform(|()| Msg::DropQueue)) }
            }
        </Shell>
    }
}

/// The strip below the stage. Until its chunk has come, only an opening's chart has a place there. Other pages call this
/// too, so that their chunks get no copy of the timeline.
pub fn strip(view: &View) -> Html {
    match late_views() {
        Some(views) => (views.strip)(view),
        None => {
            html! { <div class="lesson__strip"><div class="chart">{ view.loading(&[Chunk::Actions, Chunk::Panels]) }</div></div> }
        }
    }
}

/// Says why a link cannot be opened, and offers the start of its lesson.
pub fn link_failure(error: &LinkError, lesson: &str, strings: &Strings) -> Html {
    // The default message for `TooLong` addresses the person who shares a link, not the one who opens it.
    let text =
        if *error == LinkError::TooLong { strings.actions().link_longer.into() } else { link_error(strings, error) };
    html! {
        <div class="page" role="alert">
            <h1 class="unseen">{ strings.site_name }</h1>
            <p class="notice notice--bad">{ text }</p>
            <p><a class="btn btn--primary" href={LessonRoute::start(lesson).hash()}>{ strings.actions().open_start }</a></p>
        </div>
    }
}

pub fn lesson_overlays(view: &View, page: &LessonPage) -> Html {
    let presenter = view.player.panels().is_presenting().then(|| match TOOLS_SLOT.get() {
        Some(chunk) => (chunk.tools.presenter)(page),
        None => view.loading_over_page(&[Chunk::Tools], &view.on.toggle_presenter),
    });
    html! { <>{ overlays(view) }{ presenter.unwrap_or_default() }</> }
}

/// The tray, the open menu or dialog, and the notices.
pub fn overlays(view: &View) -> Html {
    let open = match (view.player.overlays().current(), TOOLS_SLOT.get()) {
        (None, _) if !view.player.overlays().is_tray_open() => Html::default(),
        (Some(Overlay::AddToMyStory), tools) => match tools.and(ADDING_SLOT.get()) {
            Some(dialog) => dialog(view),
            None => view.loading_over_page(&[Chunk::Story, Chunk::Tools], &view.on.close),
        },
        (_, Some(tools)) => (tools.tray_and_dialog)(view),
        (Some(_), None) => view.loading_over_page(&[Chunk::Tools], &view.on.close),
        (None, None) => view.loading_over_page(&[Chunk::Tools], &view.on.command.reform(|()| Command::ToggleTray)),
    };
    html! { <>{ open }{ warnings::notices(view) }</> }
}
