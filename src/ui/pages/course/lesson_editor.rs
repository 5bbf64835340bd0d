//! One lesson in the course editor: whether the course has it, and which of its stories, tasks and variants.

use super::workload::Workload;
use crate::homework::course::{Chosen, Part};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::{self, Entry};
use crate::strings::LabStrings;
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::model::route::{DESIGN, Page};
use crate::ui::model::stories::{demonstration, is_offered};
use crate::ui::model::story_progress::StoryId;
use crate::ui::model::warm_ups::{is_warm_up, warm_up_suffix};
use crate::ui::pages::guides::worksheet::asked;
use crate::ui::site::map::minutes;
use yew::prelude::*;

/// How many tasks are selected when a lesson is ticked, skipping warm-ups. They are about a week's homework.
const FIRST_TASKS: usize = 3;

/// What a course chooses of a lesson.
#[derive(Copy, Clone, PartialEq)]
enum Kind {
    Stories,
    Tasks,
    Variants,
}

/// What is needed to draw one lesson's part of the editor.
pub struct LessonEditor<'a> {
    pub entry: &'static Entry,
    pub syllabus: &'a Syllabus,
    pub set: &'a Callback<Syllabus>,
    pub prose: Prose,
    pub workload: &'a Workload,
    pub lang: Lang,
}

impl LessonEditor<'_> {
    pub fn view(&self) -> Html {
        let (lab, id) = (LabStrings::of(self.lang), self.entry.about.id);
        let title = self.entry.about.title.get(self.lang);
        let mut lessons = self.syllabus.course.lessons.iter();
        let index = lessons.position(|chosen| chosen.lesson == id);
        let entry = self.entry;
        let toggle = self.edit_callback(move |syllabus| {
            syllabus.course.lessons.retain(|chosen| chosen.lesson != id);
            syllabus.stories.retain(|(lesson, _)| lesson != id);
            syllabus.quizzes.retain(|quiz| quiz.lesson != id);
            if index.is_none() {
                syllabus.course.lessons.push(Chosen::all(id));
                let tasks = (entry.tasks)().into_iter().filter(|task| !is_warm_up(id, task));
                select(syllabus, entry, Kind::Tasks, &Vec::from_iter(tasks.take(FIRST_TASKS)));
            }
        });
        html! {
            <li key={id} class="beside__lesson" data-lesson={id}>
                <div class="beside__row">
                    <label class="check">
                        <input type="checkbox" checked={index.is_some()} onchange={toggle} data-choice={id} />
                        <strong>{ index.map(|index| format!("{}. ", index + 1)) }{ title }</strong>
                    </label>
                    <a class="btn btn--link" href={format!("#/{}/{id}", Page::Guide.name())}
                        aria-label={format!("{}: {title}", lab.guide)}>{ lab.guide }</a>
                </div>
                if index.is_some() {
                    { self.list(Kind::Stories) }
                    { super::quiz_editor::chooser(self) }
                    { self.list(Kind::Tasks) }
                    <details><summary>{ lab.teach_variants_note }</summary>{ self.list(Kind::Variants) }</details>
                }
                if index.is_some() && id == DESIGN { { super::brief_editor::chooser(self.syllabus, self.set, self.lang) } }
            </li>
        }
    }

    /// A callback that makes this change.
    pub fn edit_callback<E: 'static>(&self, change: impl Fn(&mut Syllabus) + 'static) -> Callback<E> {
        let syllabus = self.syllabus.clone();
        self.set.reform(move |_| {
            let mut changed = syllabus.clone();
            change(&mut changed);
            changed
        })
    }

    /// A lesson keeps at least one story, unless it has a quiz.
    fn needs_story(&self) -> bool {
        self.syllabus.quiz_of(self.entry.about.id).is_none()
    }

    fn list(&self, kind: Kind) -> Html {
        let (entry, lang) = (self.entry, self.lang);
        let (all, selected) = (names(entry, kind), selected(self.syllabus, entry, kind));
        let (role, legend) = match kind {
            Kind::Stories if all.len() < 2 && self.needs_story() => return Html::default(),
            Kind::Stories => ("stories", lang.pick("Stories: {0}", "讲解：{0}")),
            Kind::Tasks => ("tasks", LabStrings::of(lang).teach_tasks),
            Kind::Variants => ("variants", LabStrings::of(lang).teach_variants),
        };
        let button = |words: &'static str, role: &'static str, names: Vec<&'static str>| {
            let press = self.edit_callback(move |syllabus| select(syllabus, entry, kind, &names));
            html! { <button type="button" class="btn" onclick={press} data-role={role}>{ words }</button> }
        };
        let boxes = all.iter().enumerate().map(|(index, name)| self.choice(kind, index, name, &selected));
        html! {
            <fieldset data-role={role}>
                <legend>{ fill(legend, &[entry.about.title.get(lang)]) }</legend>
                if kind != Kind::Stories {
                    <div class="beside__row">
                        { button(lang.pick("All", "全选"), "all", all.clone()) }
                        { button(lang.pick("None", "全不选"), "none", Vec::new()) }
                    </div>
                }
                <div class="beside__columns">{ for boxes }</div>
                if kind == Kind::Stories && selected.len() == 1 && self.needs_story() { <p class="field__help">{ LabStrings::of(lang).teach_last_story }</p> }
            </fieldset>
        }
    }

    /// The checkbox of one story, task or variant.
    fn choice(&self, kind: Kind, index: usize, name: &'static str, selected: &[&'static str]) -> Html {
        let (entry, lang, is_selected) = (self.entry, self.lang, selected.contains(&name));
        let mut toggled = selected.to_vec();
        toggled.retain(|other| *other != name);
        toggled.extend((!is_selected).then_some(name));
        let is_last = kind == Kind::Stories && toggled.is_empty() && self.needs_story();
        let toggle = self.edit_callback(move |syllabus| select(syllabus, entry, kind, &toggled));
        let task = self.prose.get(&format!("task.{name}")).filter(|_| kind == Kind::Tasks);
        let label = match kind {
            Kind::Stories => {
                let length = minutes(lessons::stories(entry.about.id)[index].minutes.into(), lang);
                let warning = match spoils(self.syllabus, entry.about.id, name) {
                    true => lang.pick(" · gives away a task", " · 会透露任务的解法"),
                    false => "",
                };
                format!("{} · {length}{warning}", lessons::story_title(entry.about, index, lang))
            }
            Kind::Tasks => {
                let length = self.workload.minutes(&format!("{}/{name}", entry.about.id));
                task.map_or(name, |(title, _)| title).to_owned()
                    + warm_up_suffix(entry.about.id, name, lang)
                    + &length.map_or_else(String::new, |it| format!(" · {}", minutes(it, lang)))
            }
            Kind::Variants => entry.variants().nth(index).map_or(name, |it| it.label.get(lang)).to_owned(),
        };
        let (choice, story) = if kind == Kind::Stories { (None, Some(name)) } else { (Some(name), None) };
        html! {
            <div class="beside__choice">
                <label class="check">
                    <input type="checkbox" checked={is_selected} disabled={is_last} onchange={toggle} data-choice={choice} data-story={story} />
                    <span>{ label }</span>
                </label>
                if let Some((_, html)) = task.filter(|(_, html)| !html.is_empty()) {
                    <details><summary>{ LabStrings::of(lang).task_asks }</summary>{ prose_text(asked(html)) }</details>
                }
            </div>
        }
    }
}

/// The names of all of a lesson's stories, tasks or variants.
fn names(entry: &Entry, kind: Kind) -> Vec<&'static str> {
    match kind {
        Kind::Stories => lessons::story_names(entry.about.id),
        Kind::Tasks => (entry.tasks)(),
        Kind::Variants => entry.variants().map(|it| it.name).collect(),
    }
}

/// The names of the lesson's stories, tasks or variants that the course includes.
fn selected(syllabus: &Syllabus, entry: &Entry, kind: Kind) -> Vec<&'static str> {
    let (id, mut names) = (entry.about.id, names(entry, kind));
    let chosen = syllabus.course.lessons.iter().find(|it| it.lesson == id);
    names.retain(|name| match kind {
        Kind::Stories => is_offered(syllabus, id, name),
        Kind::Tasks => chosen.is_some_and(|it| it.has_task(name)),
        Kind::Variants => chosen.is_some_and(|it| it.has_variant(name)),
    });
    names
}

/// Whether a story gives away a task whose solution the course hides.
fn spoils(syllabus: &Syllabus, lesson: &str, name: &str) -> bool {
    let both = demonstration(lesson, name).zip(Part::of(&syllabus.query(), lesson));
    both.is_some_and(|(story, course)| story.spoils(&course))
}

/// Says which stories the course leaves out because they would give away a hidden solution.
pub fn withheld_stories(syllabus: &Syllabus, lang: Lang) -> Option<Html> {
    let is_withheld = |story: &StoryId| {
        let (lesson, name) = (story.lesson, story.name());
        syllabus.has_story(lesson, name) && spoils(syllabus, lesson, name) && !is_offered(syllabus, lesson, name)
    };
    let titles = Vec::from_iter(StoryId::all().filter(is_withheld).map(|story| format!("“{}”", story.title(lang))));
    let words = fill(LabStrings::of(lang).teach_withheld, &[&titles.join(lang.pick(", ", "、"))]);
    (!titles.is_empty()).then(|| html! { <p class="notice" role="status" data-role="withheld">{ words }</p> })
}

/// Sets which of a lesson's stories, tasks or variants the course includes, in the lesson's order. No list means all of
/// them, so a full list is omitted. But a story that gives away a task must always be named.
fn select(syllabus: &mut Syllabus, entry: &Entry, kind: Kind, wanted: &[&str]) {
    let (id, all) = (entry.about.id, names(entry, kind));
    let list: Vec<String> = all.iter().filter(|it| wanted.contains(it)).map(|it| (*it).to_owned()).collect();
    let must_name = kind == Kind::Stories && all.iter().any(|name| spoils(syllabus, id, name));
    let list = (must_name || list.len() < all.len()).then_some(list);
    let chosen = syllabus.course.lessons.iter_mut().find(|it| it.lesson == id);
    match (kind, chosen) {
        (Kind::Tasks, Some(chosen)) => chosen.tasks = list,
        (Kind::Variants, Some(chosen)) => chosen.variants = list,
        _ => {
            syllabus.stories.retain(|(lesson, _)| lesson != id);
            syllabus.stories.extend(list.map(|list| (id.to_owned(), list)));
        }
    }
}
