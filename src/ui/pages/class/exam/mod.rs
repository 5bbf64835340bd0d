//! The editor of an exam. The exam is kept in the page's address, and under *My courses*.
//!
//! The catalog has a *pool* for each kind of question in each loaded lesson. The kind `GUIDE` holds the fixed questions
//! of the teacher's guide. An exam has several *versions* (A, B, …), and each *row* gives every version one question
//! from the same pool. A [`Part`] is the question paper or its answer key.

mod exports;
mod form;
mod preview;

use crate::exams::moodle::{self, Scope};
use crate::exams::paper::{self, Paper, Part};
use crate::exams::{ADDRESS, Catalog, Exam, GUIDE};
use crate::i18n::Lang;
use crate::lessons::{self, Section};
use crate::session::About;
use crate::sim::Random;
use crate::strings::{CourseStrings, Strings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::sheet::Sheet;
use crate::ui::browser::{classroom_url, download, site_url};
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::teach::names_course;
use crate::ui::pages::lesson_prose;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use practice::Practice;
use yew::prelude::*;

static STYLE: &str = include_str!("../../../../../static/exam.css");

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The exam, encoded as a URL query. It is read only when the editor is created. An empty query begins a new exam.
    pub query: String,
    pub lang: Lang,
}

pub struct ExamEditor {
    exam: Exam,
    /// Why the address could not be read.
    error: Option<String>,
    catalog: Catalog,
    /// The ticked lessons. One may have no questions in the exam.
    lessons: Vec<&'static About>,
    has_failed_fetch: bool,
    /// What the preview shows, and what the browser prints.
    part: Part,
    version: usize,
    is_print_due: bool,
    /// The row that was replaced last, to tell a screen reader.
    replaced: Option<usize>,
    random: Random,
    /// Listens for the start and the end of printing, also by the browser's own command.
    _printing: Option<[EventListener; 2]>,
}

/// A lesson's practice, and its prose in both languages.
type Material = (Option<&'static Practice>, [&'static [Section]; 2]);

#[derive(Clone)]
pub enum Message {
    Retry,
    AddLesson(&'static About),
    Fetched(&'static About, Option<Material>),
    Edit(Edit),
    ShowVersion(usize),
    ShowPart(Part),
    Print(Part),
    SavePaper(Part),
    SaveBank(Scope),
    HandOut,
    BeforePrint,
    AfterPrint,
}

#[derive(Clone)]
pub enum Edit {
    Title(String),
    Date(String),
    Instructions(String),
    Points(usize),
    Language(Lang),
    Versions(usize),
    /// `pool` is an index in the catalog.
    Count {
        pool: usize,
        count: usize,
    },
    Replace {
        row: usize,
    },
    /// Takes one question of each kind of a lesson's practice, or else one from its guide.
    StartLesson(&'static str),
    RemoveLesson(&'static str),
}

async fn fetch(lesson: &'static str) -> Option<Material> {
    let practice = match lessons::practice::fetch(lesson) {
        Some(fetch) => Some(fetch.await.ok()?),
        None => None,
    };
    let is_whole = true;
    let [english, chinese] = Lang::ALL.map(|lang| lesson_prose::fetch(lesson, is_whole, lang));
    Some((practice, [english.await?.0, chinese.await?.0]))
}

fn site() -> String {
    classroom_url::for_others(&site_url::site())
}

impl ExamEditor {
    fn paper<'a>(&'a self, part: Part, site: &'a str) -> Paper<'a> {
        Paper::new(&self.exam, &self.catalog, part, site)
    }

    fn is_ticked(&self, lesson: &str) -> bool {
        self.lessons.iter().any(|about| about.id == lesson)
    }

    fn is_loaded(&self, lesson: &str) -> bool {
        self.catalog.pools.iter().any(|pool| pool.about.id == lesson)
    }

    fn fetch_missing(&mut self, ctx: &Context<Self>) {
        self.has_failed_fetch = false;
        for about in self.lessons.iter().copied().filter(|about| !self.is_loaded(about.id)) {
            ctx.link().send_future(async move { Message::Fetched(about, fetch(about.id).await) });
        }
    }

    fn edit(&mut self, edit: Edit) {
        let Self { exam, catalog, random, .. } = self;
        let before = exam.query();
        self.replaced = None;
        match edit {
            Edit::Title(title) => exam.set_title(&title),
            Edit::Date(date) => exam.set_date(&date),
            Edit::Instructions(instructions) => exam.set_instructions(&instructions),
            Edit::Points(points) => exam.points = points,
            Edit::Language(lang) => exam.set_lang(lang),
            Edit::Versions(versions) => exam.set_versions(versions, catalog, random),
            Edit::Count { pool, count } => exam.set_count(&catalog.pools[pool], count, random),
            Edit::Replace { row } => {
                exam.replace(row, catalog, random);
                self.replaced = Some(row);
            }
            Edit::StartLesson(lesson) => {
                for pool in catalog.pools.iter().filter(|pool| pool.about.id == lesson) {
                    // The guide's pool is used only if no earlier pool has given the lesson a question.
                    if pool.kind != GUIDE || !exam.lessons().contains(&lesson) {
                        exam.set_count(pool, 1, random);
                    }
                }
            }
            Edit::RemoveLesson(lesson) => {
                exam.remove_lesson(lesson);
                self.lessons.retain(|about| about.id != lesson);
            }
        }
        self.version = self.version.min(exam.versions - 1);
        site_url::replace(&[ADDRESS, &exam.query()].concat());
        SavedLinks::exams(documents()).save_edit(&before, &exam.query());
    }

    /// The one version that is printed or downloaded, or `None` for all. No browser reliably begins a part of a print job
    /// on a new sheet, so students' papers go one version at a time.
    fn only(&self, part: Part) -> Option<usize> {
        (part == Part::Questions && self.exam.versions > 1).then_some(self.version)
    }

    /// Saves the exam as final, so that a later edit cannot overwrite the answer key of the paper that students got.
    fn hand_out(&self) {
        SavedLinks::exams(documents()).hand_out(&self.exam.query());
    }

    fn save(&self, name: &str, text: &str) {
        self.hand_out();
        download::save(name, text);
    }

    /// Shown while a lesson's questions load. If loading has failed, it offers to try again.
    fn loading_notice(&self, ctx: &Context<Self>) -> Html {
        let strings = Strings::of(ctx.props().lang);
        html! {
            if self.has_failed_fetch {
                <p class="notice notice--bad" role="alert">{ strings.lab_missing }</p>
                <p><button type="button" class="btn" onclick={ctx.link().callback(|_| Message::Retry)}>{ strings.try_again }</button></p>
            } else {
                <p class="quiet" role="status">{ strings.lab_coming }</p>
            }
        }
    }
}

impl Component for ExamEditor {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { query, lang } = ctx.props();
        let (exam, error) = match Exam::read(query, *lang) {
            Ok(exam) => (exam, None),
            // An empty query just begins a new exam, without an error.
            Err(why) => (Exam::new(*lang), names_course(query).then_some(why)),
        };
        let listen = |window: web_sys::Window| {
            [("beforeprint", Message::BeforePrint), ("afterprint", Message::AfterPrint)].map(|(event, message)| {
                let link = ctx.link().clone();
                EventListener::new(&window, event, move |_| link.send_message(message.clone()))
            })
        };
        let mut editor = Self {
            lessons: lessons::abouts().iter().copied().filter(|about| exam.lessons().contains(&about.id)).collect(),
            exam,
            error,
            catalog: Catalog::default(),
            has_failed_fetch: false,
            part: Part::Questions,
            version: 0,
            is_print_due: false,
            replaced: None,
            random: Random::stream(js_sys::Math::random().to_bits(), 0),
            _printing: web_sys::window().map(listen),
        };
        editor.fetch_missing(ctx);
        editor
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Retry => self.fetch_missing(ctx),
            Message::AddLesson(about) => {
                self.lessons.push(about);
                if self.is_loaded(about.id) { self.edit(Edit::StartLesson(about.id)) } else { self.fetch_missing(ctx) }
            }
            Message::Fetched(about, _) if self.is_loaded(about.id) => return false,
            Message::Fetched(_, None) => self.has_failed_fetch = true,
            Message::Fetched(about, Some((practice, prose))) => {
                self.catalog.add(about, practice, prose);
                if self.is_ticked(about.id) && !self.exam.lessons().contains(&about.id) {
                    self.edit(Edit::StartLesson(about.id));
                }
            }
            Message::Edit(edit) => self.edit(edit),
            Message::ShowVersion(version) => self.version = version,
            Message::ShowPart(part) => self.part = part,
            Message::Print(part) => {
                self.part = part;
                self.hand_out();
                self.is_print_due = true;
            }
            Message::SavePaper(part) => {
                let version = String::from_iter(self.only(part).map(|it| format!("-{}", paper::version_letter(it))));
                let name = format!("netsplit-exam{version}{}.html", if part == Part::Key { "-key" } else { "" });
                self.save(&name, &self.paper(part, &site()).file(self.only(part)));
            }
            Message::SaveBank(scope) => {
                let name = match scope {
                    Scope::Chosen => "netsplit-moodle.xml",
                    Scope::WholePools => "netsplit-moodle-pools.xml",
                };
                self.save(name, &moodle::file(&self.exam, &self.catalog, scope))
            }
            Message::HandOut | Message::BeforePrint | Message::AfterPrint if self.exam.rows.is_empty() => {}
            Message::HandOut => self.hand_out(),
            Message::BeforePrint => {
                self.hand_out();
                // Browsers print the address in a page's margin, and with its query it opens the key.
                site_url::replace(ADDRESS);
            }
            Message::AfterPrint => site_url::replace(&[ADDRESS, &self.exam.query()].concat()),
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if core::mem::take(&mut self.is_print_due) {
            // The dialog blocks, so Yew finishes its work first.
            Timeout::new(0, || _ = web_sys::window().map(|window| window.print())).forget();
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        if self.exam.lessons().into_iter().any(|lesson| self.is_ticked(lesson) && !self.is_loaded(lesson)) {
            return self.loading_notice(ctx);
        }
        if let Some(why) = self.error.clone().or_else(|| self.catalog.check(&self.exam, lang).err()) {
            return html! {
                <>
                    <p class="notice notice--bad" role="alert">{ why }</p>
                    <p><a class="btn" href={ADDRESS}>{ CourseStrings::of(lang).new_exam }</a></p>
                </>
            };
        }
        html! {
            <div class="exam">
                <Sheet css={paper::STYLE} />
                <Sheet css={STYLE} />
                { self.form(ctx) }
                <div class="exam__result">{ self.exports(ctx) }{ self.preview(ctx) }</div>
            </div>
        }
    }
}
