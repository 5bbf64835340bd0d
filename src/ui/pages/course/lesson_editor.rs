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

/// A lesson that is ticked brings so many of its tasks, warm-ups aside, which is about a week's homework.
const FIRST_TASKS: usize = 3;

/// What a course chooses of a lesson.
#[derive(Copy, Clone, PartialEq)]
enum Kind {
    Stories,
    Tasks,
    Variants,
}

/// A lesson of the editor.
pub struct Choosing<'a> {
    pub entry: &'static Entry,
    pub syllabus: &'a Syllabus,
    pub set: &'a Callback<Syllabus>,
    pub prose: Prose,
    pub workload: &'a Workload,
    pub lang: Lang,
}

impl Choosing<'_> {
    pub fn view(&self) -> Html {
        let (lab, id) = (LabStrings::of(self.lang), self.entry.about.id);
        let title = self.entry.about.title.get(self.lang);
        let mut lessons = self.syllabus.course.lessons.iter();
        let place = lessons.position(|chosen| chosen.lesson == id);
        let entry = self.entry;
        let toggle = self.changing(move |syllabus| {
            syllabus.course.lessons.retain(|chosen| chosen.lesson != id);
            syllabus.stories.retain(|(lesson, _)| lesson != id);
            syllabus.quizzes.retain(|quiz| quiz.lesson != id);
            if place.is_none() {
                syllabus.course.lessons.push(Chosen::all(id));
                let tasks = (entry.tasks)().into_iter().filter(|task| !is_warm_up(id, task));
                take(syllabus, entry, Kind::Tasks, &Vec::from_iter(tasks.take(FIRST_TASKS)));
            }
        });
        html! {
            <li key={id} class="beside__lesson" data-lesson={id}>
                <div class="beside__row">
                    <label class="check">
                        <input type="checkbox" checked={place.is_some()} onchange={toggle} data-choice={id} />
                        <strong>{ place.map(|place| format!("{}. ", place + 1)) }{ title }</strong>
                    </label>
                    <a class="btn btn--link" href={format!("#/{}/{id}", Page::Guide.name())}
                        aria-label={format!("{}: {title}", lab.guide)}>{ lab.guide }</a>
                </div>
                if place.is_some() {
                    { self.list(Kind::Stories) }
                    { super::quiz_editor::chooser(self) }
                    { self.list(Kind::Tasks) }
                    <details><summary>{ lab.teach_variants_note }</summary>{ self.list(Kind::Variants) }</details>
                }
                if place.is_some() && id == DESIGN { { super::brief_editor::chooser(self.syllabus, self.set, self.lang) } }
            </li>
        }
    }

    /// A callback that makes this change.
    pub fn changing<E: 'static>(&self, change: impl Fn(&mut Syllabus) + 'static) -> Callback<E> {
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
        let (all, taken) = (names(entry, kind), taken(self.syllabus, entry, kind));
        let (role, legend) = match kind {
            Kind::Stories if all.len() < 2 && self.needs_story() => return Html::default(),
            Kind::Stories => ("stories", lang.pick("Stories: {0}", "讲解：{0}")),
            Kind::Tasks => ("tasks", LabStrings::of(lang).teach_tasks),
            Kind::Variants => ("variants", LabStrings::of(lang).teach_variants),
        };
        let button = |words: &'static str, role: &'static str, names: Vec<&'static str>| {
            let press = self.changing(move |syllabus| take(syllabus, entry, kind, &names));
            html! { <button type="button" class="btn" onclick={press} data-role={role}>{ words }</button> }
        };
        let boxes = all.iter().enumerate().map(|(place, name)| self.choice(kind, place, name, &taken));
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
                if kind == Kind::Stories && taken.len() == 1 && self.needs_story() { <p class="field__help">{ LabStrings::of(lang).teach_last_story }</p> }
            </fieldset>
        }
    }

    /// A box to tick.
    fn choice(&self, kind: Kind, place: usize, name: &'static str, taken: &[&'static str]) -> Html {
        let (entry, lang, on) = (self.entry, self.lang, taken.contains(&name));
        let mut then = taken.to_vec();
        then.retain(|other| *other != name);
        then.extend((!on).then_some(name));
        let is_last = kind == Kind::Stories && then.is_empty() && self.needs_story();
        let toggle = self.changing(move |syllabus| take(syllabus, entry, kind, &then));
        let task = self.prose.get(&format!("task.{name}")).filter(|_| kind == Kind::Tasks);
        let label = match kind {
            Kind::Stories => {
                let length = minutes(lessons::stories(entry.about.id)[place].minutes.into(), lang);
                let warning = match spoils(self.syllabus, entry.about.id, name) {
                    true => lang.pick(" · gives away a task", " · 会透露任务的解法"),
                    false => "",
                };
                format!("{} · {length}{warning}", lessons::story_title(entry.about, place, lang))
            }
            Kind::Tasks => {
                let length = self.workload.minutes(&format!("{}/{name}", entry.about.id));
                task.map_or(name, |(title, _)| title).to_owned()
                    + warm_up_suffix(entry.about.id, name, lang)
                    + &length.map_or_else(String::new, |it| format!(" · {}", minutes(it, lang)))
            }
            Kind::Variants => entry.variants().nth(place).map_or(name, |it| it.label.get(lang)).to_owned(),
        };
        let (choice, story) = if kind == Kind::Stories { (None, Some(name)) } else { (Some(name), None) };
        html! {
            <div class="beside__choice">
                <label class="check">
                    <input type="checkbox" checked={on} disabled={is_last} onchange={toggle} data-choice={choice} data-story={story} />
                    <span>{ label }</span>
                </label>
                if let Some((_, html)) = task.filter(|(_, html)| !html.is_empty()) {
                    <details><summary>{ LabStrings::of(lang).task_asks }</summary>{ prose_text(asked(html)) }</details>
                }
            </div>
        }
    }
}

/// All of a kind that a lesson has.
fn names(entry: &Entry, kind: Kind) -> Vec<&'static str> {
    match kind {
        Kind::Stories => lessons::story_names(entry.about.id),
        Kind::Tasks => (entry.tasks)(),
        Kind::Variants => entry.variants().map(|it| it.name).collect(),
    }
}

/// Those that the course has.
fn taken(syllabus: &Syllabus, entry: &Entry, kind: Kind) -> Vec<&'static str> {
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

/// Makes these the course's. The list keeps the lesson's order, and is left out when that means the same.
fn take(syllabus: &mut Syllabus, entry: &Entry, kind: Kind, wanted: &[&str]) {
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
