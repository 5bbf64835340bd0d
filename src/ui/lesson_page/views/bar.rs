//! The contents of the two dropdowns in the top bar.

use super::{View, dock};
use crate::strings::PlayStrings;
use crate::ui::browser::chunks::{Chunk, known_id};
use crate::ui::browser::site_url::{self, packed_course};
use crate::ui::column::tabs;
use crate::ui::column::tracks::tracks_row_in;
use crate::ui::model::command::Command;
use crate::ui::model::modes::{PRACTICE_TAB, READING_TAB, STORY_TAB, hides_stage};
use crate::ui::model::player::cards;
use crate::ui::model::report::Place;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::report::ReportButton;
use crate::ui::stage::transport::transport_more;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The dropdown under the lesson's title: the tabs (on a phone), the stories, and the current story's cards.
pub fn picker(view: &View) -> Option<Html> {
    let (prose, lesson) = (view.player.prose()?, view.player.run().borrow().about().id);
    let button = |label: AttrValue, command: Command| {
        html! { <button type="button" class="btn btn--quiet" onclick={view.send(command)}>{ label }</button> }
    };
    let cards = view.snapshot.cards.iter().enumerate().map(|(index, card)| {
        html! { <li>{ button(prose.title(&format!("story.{}", card.id)), Command::ShowCard(index)) }</li> }
    });
    Some(html! {
        <>
            <div class="picker__parts">{ for tabs(lesson, view.lang).into_iter().map(|tab| button(tab.label, Command::ShowTab(tab.id))) }</div>
            { tracks_row_in(view.player.course().map(AsRef::as_ref), view.lang, &view.player.run().borrow(), &view.on.command) }
            <ol class="picker__cards" aria-label={view.strings.story}>{ for cards }</ol>
        </>
    })
}

/// The lesson's items in the top bar's menu. On a phone they include the buttons that do not fit below the timeline.
pub fn menu(view: &View) -> Html {
    let View { player, strings, .. } = view;
    if player.modes().tab() == PRACTICE_TAB {
        return report_button(view);
    }
    let checkbox = |class: &'static str, checked: bool, label: &'static str, set: fn(bool) -> Command| {
        let onchange = view.on.command.reform(move |_| set(!checked));
        html! { <label class={classes!("check", class)}><input type="checkbox" {checked} {onchange} /><span>{ label }</span></label> }
    };
    let (sign, label) =
        if player.clock().is_running() { (Sign::Pause, strings.pause) } else { (Sign::Play, strings.play) };
    html! {
        <>
            { add_to_my_story_button(view, "btn btn--quiet") }
            <div class="more__narrow">
                { dock::inspector_button(view, "btn btn--quiet", None) }
                { dock::request_button(view, "btn btn--quiet", None) }
                <button type="button" class="btn btn--quiet" onclick={view.send(Command::TogglePlay)}>{ icon(sign) }{ label }</button>
                <div data-stays="">{ dock::steps_and_time(view, None) }</div>
            </div>
            <div class="more__pace">{ dock::speed_select(view) }</div>
            { transport_more(strings, dock::speeds(view), &view.on.command) }
            { checkbox("story__ask", player.questions().are_enabled(), strings.actions().predict_ask, Command::SetAskQuestions) }
            { checkbox("story__stops", player.stops_at_violations(), strings.actions().violation_stop, Command::SetStopAtViolations) }
            { report_button(view) }
        </>
    }
}

fn report_button(view: &View) -> Html {
    let (lang, title, link) = (view.lang, view.lesson_title(), view.queries.link.clone());
    let lesson = view.player.run().borrow().about().id;
    // These tabs hide the run. Practice has its question in the address.
    let shows_run = !hides_stage(view.player.modes().tab());
    let section = cards::section(view.player).filter(|_| view.player.modes().tab() == STORY_TAB);
    let card = section.zip(view.player.prose()).map(|(section, prose)| prose.title(&section));
    let place = Callback::from(move |()| {
        let hash = match link.emit(()).filter(|_| shows_run) {
            Some(run) => LessonRoute { run: Some(run), ..LessonRoute::start(lesson) }.hash(),
            None => site_url::asked(),
        };
        Place { title: title.to_owned(), run: site_url::site() + &hash, card: card.as_ref().map(ToString::to_string) }
    });
    html! { <ReportButton {lang} {place} needs={Chunk::Links} /> }
}

/// `None` if the run is not a lesson's, if the tab *Reading* hides it, or in a SCORM package (no story storage).
pub fn add_to_my_story_button(view: &View, class: &'static str) -> Option<Html> {
    let is_lesson = known_id(view.player.run().borrow().about().id).is_some();
    (is_lesson && view.player.modes().tab() != READING_TAB && packed_course().is_none()).then(|| {
        html! {
            <button type="button" {class} data-role="add-moment" onclick={view.send(Command::AddToMyStory)}>
                { icon(Sign::Plus) }{ PlayStrings::of(view.lang).add_to_story }
            </button>
        }
    })
}
