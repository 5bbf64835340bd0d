//! The tray (the panel of faults and requests), the menus and the dialogs. Part of the chunk `tools`.

use super::{View, bar};
use crate::session::export::export;
use crate::ui::browser::focus::is_on_page;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::lesson_page::quiz::Quiz;
use crate::ui::model::command::Command;
use crate::ui::model::modes::{PRACTICE_TAB, TASKS_TAB};
use crate::ui::model::player::PageKind;
use crate::ui::model::player::overlays::Overlay;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::OpenedRun;
use crate::ui::site::hand_in::{HandIn, kept_runs};
use crate::ui::site::progress::solved_before;
use crate::ui::site::qr_code::code_dialog;
use crate::ui::site::share::{Shared, share_dialog};
use crate::ui::stage::menus::{LinksPanel, MenuContext, Popover, ScheduleDialog, Tray, partition_panel};
use crate::ui::stage::pick::tag;
use crate::ui::stage::picture::pictures;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::dialog::Dialog;
use yew::prelude::*;

const TRAY_STYLE: &str = include_str!("../../../../static/tray.css");

pub fn tray_and_dialog(view: &View) -> Html {
    let overlays = view.player.overlays();
    let on_choose = view.on.command.reform(Command::ChooseInTray);
    let tray = overlays
        .tray_choice()
        .cloned()
        .map(|chosen| html! { <Tray context={menu_context(view)} {chosen} {on_choose} /> });
    html! {
        <>
            <key="style">if tray.is_some() || overlays.partition().is_some() { <Sheet css={TRAY_STYLE} /> }</>
            <key="tray">{ tray }</>
            <key="open">{ overlays.current().and_then(|overlay| dialog(view, overlay)) }</>
        </>
    }
}

fn dialog(view: &View, overlay: &Overlay) -> Option<Html> {
    let View { on, lang, strings, .. } = *view;
    let run = view.player.run().clone();
    Some(match overlay {
        Overlay::Menu(thing) => html! { <Popover key={tag(*thing)} context={menu_context(view)} pick={*thing} /> },
        Overlay::Partition(draft) => partition_panel(&menu_context(view), draft, &on.press),
        Overlay::LinkSettings => html! { <LinksPanel on_inputs={&on.inject} on_close={&on.close} /> },
        Overlay::Schedule => html! {
            <ScheduleDialog nodes={view.snapshot.nodes.clone()} roles={run.borrow().roles()} on_inputs={&on.inject} on_close={&on.close} />
        },
        Overlay::Share | Overlay::QrCode if view.player.modes().tab() == PRACTICE_TAB => share_question(view, overlay),
        Overlay::Share => {
            let buttons =
                html! { <>{ pictures(lang, &run.borrow()) }<p>{ bar::add_to_my_story_button(view, "btn") }</p></> };
            let export = Callback::from(move |format| export(&run.borrow(), format, lang));
            share_dialog(strings, &shared_moment(view), &export, buttons, &on.close)
        }
        Overlay::QrCode => code_dialog(strings, &shared_moment(view), &on.close),
        Overlay::HandIn(task) => {
            let lesson = run.borrow().about().id;
            html! { <HandIn runs={kept_runs(lesson, &solved_before(lesson), |id| id == *task)} on_close={&on.close} /> }
        }
        Overlay::Quiz => html! { <Quiz prose={view.player.prose()?} {lang} on_close={&on.close} /> },
        // The chunk `story` draws this one.
        Overlay::AddToMyStory => return None,
    })
}

/// In the tab *Practice*, the page's own address names the question.
fn share_question(view: &View, overlay: &Overlay) -> Html {
    let View { on, lang, strings, .. } = *view;
    let address = site_url::of_lesson(view.player.run().borrow().about().id, lang) + &site_url::asked();
    if *overlay == Overlay::QrCode {
        return code_dialog(strings, &Shared { address: Ok(address.into()), ..shared_moment(view) }, &on.close);
    }
    html! {
        <Dialog title={strings.more().share_question} on_close={&on.close}>
            <p><CopyButton label={strings.more().copy_question} text={classroom_url::for_others(&address)} {lang} /></p>
            <p><button type="button" class="btn" onclick={view.send(Command::ShowQrCode)}>{ strings.more().question_code }</button></p>
        </Dialog>
    }
}

fn menu_context(view: &View) -> MenuContext {
    MenuContext {
        on_inputs: view.on.inject.clone(),
        on: view.on.command.clone(),
        on_point: view.on.hover.clone(),
        on_close: view.on.close.clone(),
        run: OpenedRun(view.player.run().clone()),
        staging: view.staging.clone(),
        lang: view.lang,
        task: visible_task_text(view).unwrap_or_default(),
        offers_see_as: view.player.page() == PageKind::Lesson,
    }
}

/// The HTML of the visible task's goal, including its hint if the learner has expanded that.
fn visible_task_text(view: &View) -> Option<&'static str> {
    let task = view.player.sandbox().task().filter(|_| view.player.modes().tab() == TASKS_TAB)?;
    let (_, html) = view.player.prose()?.get(&format!("task.{task}"))?;
    if is_on_page(".task--asked .task__hint [open]") { Some(html) } else { html.split("<details").next() }
}

/// The URLs that open the run at this moment, on a page of its own and in an iframe.
pub fn shared_moment(view: &View) -> Shared {
    let run = view.player.run().borrow();
    let url = |link, embed| {
        let overdue = view.snapshot.violation.as_ref().and_then(|violation| violation.overdue).map(str::to_owned);
        let route = LessonRoute { run: Some(link), embed, overdue, ..LessonRoute::start(run.about().id) };
        AttrValue::from(site_url::of_lesson(&route.id, view.lang) + &route.hash())
    };
    let link = run.link();
    Shared {
        title: view.lesson_title().into(),
        embed: link.clone().map(|link| url(link, true)).unwrap_or_default(),
        address: link.map(|link| url(link, false)),
        digest: view.snapshot.digest.unwrap_or_else(|| run.digest()),
        moment: (run.status().step, run.status().now),
    }
}
