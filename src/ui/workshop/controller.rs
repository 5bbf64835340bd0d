//! The page of one assignment: its draft, the run on its stage, and its check.

use super::drafts::{self, Draft};
use super::work::Done;
use super::worker_pool::WorkerPool;
use crate::i18n::{Lang, Text, say};
use crate::session::script::INPUTS_MAX;
use crate::session::{EventKind, EventRow, Session};
use crate::sim::Micros;
use crate::ui::deferred::{Slice, next_task};
use crate::ui::lesson_page::hosted::{Host, Moment, Opening, first_broken};
use crate::ui::lesson_page::{OpenedRun, cell};
use crate::ui::panels::prose::Prose;
use crate::ui::route::LessonRoute;
use crate::ui::{picture, python, store, texts};
use ::python::Python;
use std::rc::Rc;
use web_sys::{Element, ScrollIntoViewOptions};
use workshop::{Assignment, CodeLink, Program, Report, Scenario, SourceError};
use yew::prelude::*;

/// Where it is kept that the reader wants a plain text field.
const PLAIN: &str = "workshop.plain";
/// A mended program runs this much longer than the failure did: longer than it may take to make progress.
const AFTERMATH: Micros = Micros::from_s(7);
/// *Run* always gives the same run, so that an edit is the only difference.
const SEED: u64 = 1;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub assignment: &'static Assignment,
    /// The link that the page was opened with.
    pub link: Option<Rc<CodeLink>>,
    pub route: LessonRoute,
    pub lang: Lang,
}

pub enum Msg {
    Load,
    Loaded(Option<(Python, Option<Box<dyn Session>>)>),
    Edit(String),
    /// Another program becomes the draft.
    Replace(String),
    Save,
    TogglePlain,
    Run,
    Check,
    Stop,
    Worked((usize, Option<Done>)),
    /// Plays the last failure with the program as it is now.
    TryAgain,
    Moment(Moment),
}

/// What the page says of the program.
pub enum Status {
    Loading,
    /// The interpreter could not be fetched.
    Missing,
    /// The browser could not run it.
    Unavailable,
    Refused(SourceError),
    /// A run that the reader plays.
    Free,
    Checking(WorkerPool),
    Checked(Report),
    /// The last failure was played again. These are the id and the words of the property that it violated, if any.
    Retried(Option<(&'static str, Text)>),
}

/// The run on the stage.
pub struct Staged {
    /// It differs for every run.
    pub number: u32,
    pub run: OpenedRun,
    pub host: Host,
    /// The program that it runs.
    pub source: String,
    /// Its faults and repairs with their times, in each language.
    pub faults: [Vec<String>; 2],
}

/// The last failure, for trying an edit against it.
pub struct Remembered {
    scenario: Scenario,
    /// Whether its acts on single messages were left out.
    pub is_partial: bool,
}

pub struct Controller {
    python: Option<Python>,
    pub draft: Draft,
    /// The program of a link, while it is shown in the draft's place.
    pub foreign: Option<Rc<CodeLink>>,
    pub status: Status,
    pub staged: Option<Staged>,
    pub moment: Moment,
    pub failure: Option<Remembered>,
    /// The costs that the last check measured.
    pub costs: Rc<[u32]>,
    pub is_plain: bool,
    pub verdict: NodeRef,
    /// Whether the program that passed last could not be kept for handing in.
    pub is_pass_lost: bool,
}

async fn load(link: Option<Rc<CodeLink>>) -> Option<(Python, Option<Box<dyn Session>>)> {
    let python = python::start().await?;
    let Some(link) = link else {
        return Some((python, None));
    };
    let mut run = link.load(&Program::new(&python, &link.source).ok()?).ok()?;
    let mut slice = Slice::begin();
    while run.replay().is_some() {
        if slice.is_over() {
            next_task().await;
            slice = Slice::begin();
        }
    }
    Some((python, Some(run)))
}

impl Component for Controller {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        // The stage would otherwise fetch a lesson's prose.
        for lang in Lang::ALL {
            texts::remember(workshop::ID, lang, Prose(&[("sources", "", "")]));
        }
        ctx.link().send_message(Msg::Load);
        Self {
            python: None,
            draft: Draft::load(ctx.props().assignment),
            foreign: ctx.props().link.clone(),
            status: Status::Loading,
            staged: None,
            moment: Moment::default(),
            failure: None,
            costs: Rc::default(),
            is_plain: store::get(PLAIN).as_deref() == Some("true"),
            verdict: NodeRef::default(),
            is_pass_lost: false,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_asked = matches!(msg, Msg::Run | Msg::Check | Msg::TryAgain);
        match msg {
            Msg::Load => {
                self.status = Status::Loading;
                let link = self.foreign.clone();
                ctx.link()
                    .send_future(async { Msg::Loaded(load(link).await) });
            }
            Msg::Loaded(None) => self.status = Status::Missing,
            Msg::Loaded(Some((python, run))) => {
                (self.python, self.status) = (Some(python), Status::Free);
                match (run, self.foreign.clone()) {
                    (Some(run), Some(link)) => {
                        self.stage(ctx, run, link.source.clone(), Opening::Stands)
                    }
                    _ => self.run(ctx, Opening::Stands),
                }
            }
            Msg::Edit(source) if self.foreign.is_none() => self.draft.edit(source),
            Msg::Edit(_) => {}
            Msg::Replace(source) => self.replace(ctx, source),
            Msg::Save => self.save(ctx.props().assignment),
            Msg::TogglePlain => {
                self.is_plain = !self.is_plain;
                store::set(PLAIN, if self.is_plain { "true" } else { "false" });
            }
            Msg::Run => self.run(ctx, Opening::Plays),
            Msg::Check => self.check(ctx),
            Msg::Stop => self.status = Status::Free,
            Msg::Worked((thread, done)) => self.worked(ctx, thread, done),
            Msg::TryAgain => self.try_again(ctx),
            Msg::Moment(moment) if moment == self.moment => return false,
            Msg::Moment(moment) => self.observe(moment),
        }
        // On a phone the stage lies below the editor.
        if let Some(verdict) = self.verdict.cast::<Element>().filter(|_| is_asked) {
            verdict.scroll_into_view_with_scroll_into_view_options(&ScrollIntoViewOptions::new());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }
}

impl Controller {
    /// The program in the editor.
    pub fn source(&self) -> &str {
        self.foreign
            .as_ref()
            .map_or(&self.draft.source, |link| &link.source)
    }

    /// Whether the stage runs another program than the editor shows.
    pub fn is_edited(&self) -> bool {
        let clean = workshop::clean_source(self.source()).ok();
        self.staged.as_ref().map(|staged| &staged.source) != clean.as_ref()
    }

    fn compile(&mut self, source: String) -> Option<Program> {
        let compiled = Program::new(self.python.as_ref()?, &source);
        compiled
            .map_err(|error| self.status = Status::Refused(error))
            .ok()
    }

    fn stage(
        &mut self,
        ctx: &Context<Self>,
        run: Box<dyn Session>,
        source: String,
        opening: Opening,
    ) {
        if self
            .python
            .as_ref()
            .is_some_and(|python| python.runtime().take_failure())
        {
            self.status = Status::Unavailable;
            return;
        }
        self.moment = Moment::default();
        let faults = Lang::ALL.map(|lang| {
            let rows = run.events(None, INPUTS_MAX, None, &[EventKind::Fault], lang);
            let told = |row: &EventRow| say!(lang, "{} at {}", "{}（{}）", row.words, row.at);
            rows.iter().rev().map(told).collect()
        });
        self.staged = Some(Staged {
            faults,
            number: self.staged.as_ref().map_or(0, |staged| staged.number + 1),
            run: OpenedRun(cell(run)),
            host: Host::workshop(opening, ctx.link().callback(Msg::Moment)),
            source,
        });
    }

    fn run(&mut self, ctx: &Context<Self>, opening: Opening) {
        if let Some(program) = self.compile(self.source().to_owned()) {
            self.status = Status::Free;
            let run = Scenario::fresh(SEED).play(ctx.props().assignment, &program);
            self.stage(ctx, run, program.source().to_owned(), opening);
        }
    }

    fn observe(&mut self, moment: Moment) {
        let is_new = moment.broken.is_some() && self.moment.broken.is_none();
        let is_news = match &self.status {
            Status::Checked(report) => report.failure.is_none(),
            status => matches!(status, Status::Free | Status::Retried(None)),
        };
        if let Some(staged) = self.staged.as_ref().filter(|_| is_new && is_news) {
            self.status = Status::Free;
            let (scenario, is_partial) = Scenario::of(&**staged.run.0.borrow());
            // A program that does not even start is no failure to keep in place of another.
            if scenario.until > Micros::ZERO {
                self.failure = Some(Remembered {
                    scenario,
                    is_partial,
                });
            }
        }
        self.moment = moment;
    }

    fn replace(&mut self, ctx: &Context<Self>, source: String) {
        if !self.draft.replace(source) {
            return;
        }
        // A check that began with a link's program must not end as the student's own.
        if matches!(self.status, Status::Checking(_)) {
            self.status = Status::Free;
        }
        if self.foreign.take().is_some() {
            // A reload then opens the draft, and not the link again.
            let address = super::address(&ctx.props().route, Some(ctx.props().assignment.id));
            let history = web_sys::window().and_then(|window| window.history().ok());
            history.map(|it| it.replace_state_with_url(&"".into(), "", Some(&address)));
        }
    }

    fn save(&self, assignment: &Assignment) {
        // The grader reads the assignment from this line.
        let head = format!("# netsplit: {}\n", assignment.id);
        let source = self.source();
        picture::save(
            &format!("{}.py", assignment.id),
            &format!("{head}{}", source.strip_prefix(&head).unwrap_or(source)),
        );
    }

    fn check(&mut self, ctx: &Context<Self>) {
        if let Some(program) = self.compile(self.source().to_owned()) {
            let pool = WorkerPool::start(
                ctx.props().assignment,
                program.source().to_owned(),
                ctx.link().callback(Msg::Worked),
            );
            self.status = pool.map_or(Status::Unavailable, Status::Checking);
        }
    }

    fn worked(&mut self, ctx: &Context<Self>, thread: usize, done: Option<Done>) {
        let Status::Checking(pool) = &mut self.status else {
            return;
        };
        match done.ok_or(()).and_then(|done| pool.take(thread, done)) {
            Ok(None) => {}
            Ok(Some(report)) => {
                let source = pool.source.clone();
                self.conclude(ctx, report, &source);
            }
            Err(()) => self.status = Status::Unavailable,
        }
    }

    fn conclude(&mut self, ctx: &Context<Self>, report: Report, source: &str) {
        let (assignment, Some(program)) = (ctx.props().assignment, self.compile(source.to_owned()))
        else {
            return;
        };
        let (scenario, opening) = match &report.failure {
            Some(failure) => (failure.scenario.clone(), Opening::Replays),
            None => (Scenario::fresh(SEED), Opening::Stands),
        };
        let run = scenario.play(assignment, &program);
        if report.failure.is_none() {
            self.failure = None;
            let keep = || drafts::keep_passed(assignment.id, run.link().ok().as_deref());
            self.is_pass_lost = self.foreign.is_none() && !keep();
        } else if run.just_broken().is_some() && scenario.until > Micros::ZERO {
            self.failure = Some(Remembered {
                scenario,
                is_partial: false,
            });
        } else if scenario.until > Micros::ZERO {
            // No single run shows whether a cost is mended.
            self.failure = None;
        }
        self.costs = report.costs.clone().into();
        self.status = Status::Checked(report);
        self.stage(ctx, run, source.to_owned(), opening);
    }

    fn try_again(&mut self, ctx: &Context<Self>) {
        let (Some(program), Some(failure)) =
            (self.compile(self.source().to_owned()), &self.failure)
        else {
            return;
        };
        let mut scenario = failure.scenario.clone();
        scenario.until += AFTERMATH;
        let run = scenario.play(ctx.props().assignment, &program);
        self.status = match first_broken(&run.properties()) {
            // It was cut short, and so shows nothing.
            None if run.status().at_limit => Status::Free,
            broken => Status::Retried(broken),
        };
        self.stage(ctx, run, program.source().to_owned(), Opening::Replays);
    }
}
