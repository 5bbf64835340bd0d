//! Shows briefs in the lists of tasks. A brief is a level of *Design a system* with a client's budget and targets.

use super::task_row::{TaskContext, hand_in_buttons};
use crate::homework::briefs::{LESSON, SetBrief, Wording, is_brief};
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::Level;
use crate::strings::{LabStrings, Strings};
use crate::ui::model::design::asked::handed_in;
use crate::ui::model::route::{LessonRoute, is_level};
use crate::ui::pages::designer::clients::client;
use crate::ui::site::progress::{light, solved_before};
use yew::prelude::*;

/// The briefs that were won in this browser, for a page without a course.
pub fn won(lesson: &str) -> Vec<SetBrief> {
    let won = solved_before(lesson).into_iter().filter(|it| lesson == LESSON && is_brief(&it.id));
    won.map(|it| SetBrief { task: it.id, wording: Wording::default() }).collect()
}

pub fn title(brief: &SetBrief, lang: Lang) -> String {
    let level = Level::of_task(&brief.task).ok();
    let name = match level.and_then(client) {
        _ if !brief.wording.title.is_empty() => brief.wording.title.clone(),
        Some(client) => client.name.get(lang).to_owned(),
        None => level
            .and_then(Level::budget)
            .map_or(brief.task.clone(), |coins| say!(lang, "{coins} coins", "{coins} 枚金币")),
    };
    say!(lang, "Brief: {name}", "委托：{name}")
}

pub fn budget_and_incidents(level: Level, lang: Lang) -> String {
    let coins = level.budget().unwrap_or_default();
    let incidents = Vec::from_iter(level.incidents().iter().map(|it| it.name(lang))).join(LabStrings::of(lang).comma);
    say!(lang, "{coins} coins. Incidents: {incidents}.", "{coins} 枚金币。事故：{incidents}。")
}

/// What a brief asks, folded, or why this version cannot set it.
pub fn description(brief: &SetBrief, lang: Lang) -> Html {
    let level = match Level::of_task(&brief.task) {
        Ok(level) => level,
        Err(why) => {
            return html! { <p class="notice notice--bad">{ say!(lang, "In the course’s address, {}.", "课程的地址有误：{}。", why.get(lang)) }</p> };
        }
    };
    let story =
        client(level).filter(|_| brief.wording.story.is_empty()).map_or(&*brief.wording.story, |it| it.story.get(lang));
    html! {
        <details>
            <summary>{ LabStrings::of(lang).task_asks }</summary>
            <p>{ story }{ " " }{ budget_and_incidents(level, lang) }{ " " }{ level.brief().map(|it| it.targets.words(lang)) }</p>
        </details>
    }
}

/// Redirects a run's `address` to the scorecard, if `link` hands in a design for `task`. Any other stays as it is.
pub fn as_scorecard(address: String, link: &str, task: &str) -> String {
    let is_design = is_level(task) && handed_in(link).is_ok_and(|it| it.level.task().as_deref() == Some(task));
    if is_design { address.replacen("#/lesson/design?", "#/design?", 1) } else { address }
}

pub fn row(context: &TaskContext<'_>, brief: &SetBrief) -> Html {
    let lang = context.lang;
    let solved = context.solved.iter().find(|solved| solved.id == brief.task);
    let title = AttrValue::from(title(brief, lang));
    let route = LessonRoute {
        task: Some(brief.task.clone()),
        course: context.course.map(str::to_owned),
        ..LessonRoute::start(LESSON)
    };
    html! {
        <li key={&*brief.task} class={classes!("task", solved.map(|_| "task--solved"))} data-id={brief.task.clone()}>
            <h3><a href={route.hash()}>{ &title }</a>{ light(Strings::of(lang), solved.is_some()) }</h3>
            { description(brief, lang) }
            { solved.map(|solved| hand_in_buttons(context, solved, &title)) }
        </li>
    }
}
