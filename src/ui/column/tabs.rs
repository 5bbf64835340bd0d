//! Draws the text column's tabs other than *Story* and *Play*. Part of the chunk `panels`.

use super::reading::at_story;
use super::setup::SetupPanel;
use super::tasks::TasksPanel;
use super::tracks::track_tasks;
use super::variants::{self, variants_panel};
use super::{BUILD_TAB, MEASURE_TAB, PRACTICE_TAB, Props, SETUP_TAB, TASKS_TAB, VARIANTS_TAB, practice};
use crate::i18n::fill;
use crate::session::asked_rule;
use crate::ui::browser::settings::Prefs;
use crate::ui::lab::{Lab, Panel};
use crate::ui::model::command::Command;
use crate::ui::model::story_progress::StoryId;
use crate::ui::site::progress::course_offer;
use crate::what_if::listing::LISTED;
use yew::prelude::*;

/// Draws the tab of that name, which is not the story.
pub fn story_tab(prefs: &Prefs, props: &Props, selected: &str) -> Html {
    html! { <>{ sub_tabs(prefs, props) }{ content(prefs, props, selected) }</> }
}

/// The buttons that switch between the sub-tabs of *Tasks* or *Experiments*.
fn sub_tabs(prefs: &Prefs, props: &Props) -> Option<Html> {
    let strings = prefs.strings().more();
    let has_rule = props.tasks.iter().any(|task| asked_rule(task.id).is_some());
    let sub_tabs = match props.tab {
        TASKS_TAB | BUILD_TAB if has_rule => vec![(TASKS_TAB, strings.part_solve), (BUILD_TAB, strings.part_build)],
        VARIANTS_TAB | SETUP_TAB => vec![
            (VARIANTS_TAB, strings.part_variants),
            (MEASURE_TAB, strings.tab_measure),
            (SETUP_TAB, strings.part_setup),
        ],
        _ => return None,
    };
    let button = |(tab, name): (&'static str, &'static str)| {
        html! {
            <button type="button" class="btn" data-section={tab} aria-pressed={(tab == props.tab).to_string()}
                onclick={props.on.reform(move |_: MouseEvent| Command::ShowTab(tab))}>{ name }</button>
        }
    };
    Some(html! { <p class="sections">{ for sub_tabs.into_iter().map(button) }</p> })
}

/// The story that the reader has chosen or begun.
fn story_under_way(props: &Props) -> Option<&'static str> {
    let story = StoryId::running(crate::ui::browser::chunks::opening(props.lesson)?, &props.params)?;
    (story.place > 0 || props.story.iter().skip(1).any(|card| card.reached.is_some())).then(|| story.name())
}

fn content(prefs: &Prefs, props: &Props, selected: &str) -> Html {
    let (prose, specs, seed, on) = (props.prose, props.specs, props.seed, props.on.clone());
    let (params, course) = (props.params.clone(), props.course.clone());
    match selected {
        TASKS_TAB => html! { <TasksPanel ..props.clone() /> },
        BUILD_TAB => build(prefs, props),
        PRACTICE_TAB => {
            html! { <practice::Loader lesson={props.lesson} is_presenting={props.is_presenting} {course} {on} /> }
        }
        VARIANTS_TAB => {
            let link = props.link.clone();
            let variants = variants::Props { lesson: props.lesson, prose, specs, params, seed, course, link, on };
            html! { <>{ questions(prefs, props) }{ variants_panel(prefs.lang(), &variants) }</> }
        }
        SETUP_TAB => {
            html! { <SetupPanel lesson={props.lesson} {specs} {params} {seed} {course} {on} /> }
        }
        _ => at_story(props.lesson, prose, course.as_deref(), story_under_way(props)),
    }
}

/// Links to the lesson's questions in *What if*. A course has none, because they would lead out of it.
fn questions(prefs: &Prefs, props: &Props) -> Option<Html> {
    let listed = LISTED.iter().filter(|question| question.lessons.contains(&props.lesson));
    let links = Vec::from_iter(listed.map(|question| {
        html! { <li><a href={question.hash()}>{ question.title.get(prefs.lang()) }</a></li> }
    }));
    if links.is_empty() || props.course.is_some() {
        return None;
    }
    Some(html! {
        <div class="what-if-links">
            <h2>{ prefs.strings().more().what_if_links }</h2>
            <ul>{ for links }</ul>
        </div>
    })
}

/// The tab in which the reader assembles a protocol rule from given lines. It is in the lab, because a failure search
/// tests the rule. `asked_rule` gives the rule that a task asks for, if any.
fn build(prefs: &Prefs, props: &Props) -> Html {
    if !props.prose.is_whole() {
        return html! { <p class="quiet" role="status">{ prefs.strings().words_coming }</p> };
    }
    let rules = props.tasks.iter().filter_map(|task| asked_rule(task.id));
    // Open the current task's rule, or else the running story's, unless that is the lesson's first rule anyway.
    let story_rule = track_tasks(props).iter().find_map(|task| asked_rule(task.id));
    let story_rule = story_rule.filter(|_| story_rule != rules.clone().next());
    let rule_to_open = props.task.as_deref().and_then(asked_rule).or(story_rule);
    let built = props.params.built(props.specs.0);
    // If this run has a built rule, pass it with its chosen lines. Otherwise pass only the name of the rule to open.
    let detail = built.map_or_else(|| rule_to_open.unwrap_or_default().to_owned(), |built| built.word());
    let solved = prefs.strings().actions().task_solved_now;
    let say = props.on.reform(move |task: String| Command::NotifySuccess(fill(solved, &[&task])));
    let tasks: Vec<&'static str> = props.tasks.iter().map(|task| task.id).collect();
    let on = props.on.clone();
    let hand_in = Callback::from(move |rule: &'static str| {
        let mut tasks = tasks.iter().copied();
        if let Some(task) = tasks.find(|task| asked_rule(task) == Some(rule)) {
            on.emit(Command::HandIn(task));
        }
    });
    let opened = props
        .tasks
        .iter()
        .find(|task| asked_rule(task.id).is_some_and(|it| rule_to_open.is_none_or(|rule| rule == it)));
    html! {
        <>
            { opened.and_then(|task| course_offer(props.lesson, task.id, prefs.lang())) }
            <Lab {hand_in} panel={Panel::Build} lesson={props.lesson} lang={prefs.lang()} prose={props.prose}
                rules={rules.collect::<Vec<_>>()} {detail} {say} />
        </>
    }
}
