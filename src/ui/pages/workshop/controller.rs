//! The page of one Python assignment. *Run* plays the student's draft on the stage. *Check* tests it on many seeds in
//! web workers, and puts the smallest failure on the stage. That failure is remembered, so that an edited program can
//! be tried against the same faults.
//!
//! A [`Scenario`] is a run without its program: the seed, the inputs, and the time at which it ends. A [`Moment`] is
//! the state of the run on the stage, and `broken` there names a violated property. `following.rs` has the methods that
//! keep the editor and the debugger in step with it, such as `follow`, `visit` and `renumber`.

use super::debugger::{Tracing, View, Visit};
use super::following::Following;
use super::run_stage::{Moment, Start, first_broken};
use super::work::Done;
use super::worker_pool::{Check, NoThread, WorkerPool};
use crate::homework::code::signed_source;
use crate::i18n::{Lang, Text, say};
use crate::session::script::INPUTS_MAX;
use crate::session::{EventKind, EventRow, Session};
use crate::sim::Micros;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::browser::documents::documents;
use crate::ui::browser::download;
use crate::ui::browser::prose::Prose;
use crate::ui::browser::{python, storage, texts};
use crate::ui::model::program_draft::ProgramDraft;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::{OpenedRun, cell};
use crate::ui::site::hand_in::signed_name;
use crate::ui::site::passed;
use ::python::Python;
use std::rc::Rc;
use web_sys::{Element, ScrollIntoViewOptions};
use workshop::{Assignment, CodeLink, Program, Report, Scenario, SourceError};
use yew::prelude::*;

/// The storage key of the preference for a plain text field.
const PLAIN_KEY: &str = "workshop.plain";
/// How long a retried run continues past the time of the failure. It exceeds the time allowed for making progress.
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

/// The interpreter, and the run of a link with its program.
type Loaded = (Python, Option<(Box<Session>, Program)>);

pub enum Msg {
    Load,
    Loaded(Option<Loaded>),
    Edit(String),
    /// Another program becomes the draft.
    Replace(String),
    /// Deletes an earlier draft for good.
    Erase(String),
    Save,
    TogglePlain,
    Run,
    Check,
    Stop,
    /// A worker's index and its result, or `None` if it failed.
    WorkerDone((usize, Option<Done>)),
    /// Plays the last failure with the program as it is now.
    TryAgain,
    /// The stage reports the run's current state.
    Moment(Moment),
    /// The debugger's trace is behind the run, and gets another slice of time.
    Follow,
    Visit(Visit),
    /// Shows the failure, at its moment.
    Why,
    /// The pane below the stage takes the stage's room, or gives it back.
    Tall(bool),
    Search,
    /// Opens a dialog, once its styles are there.
    Open(Asking),
    Show(Option<Asking>),
}

/// A dialog that asks for the student's name and ID.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Asking {
    HandIn,
    Save,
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
    Checking(Check),
    Checked(Report),
    /// The last failure was played again. These are the id and the words of the property that it violated, if any.
    Retried(Option<(&'static str, Text)>),
}

/// The run on the stage.
pub struct Staged {
    /// The stage's key, which differs for every run.
    pub number: u32,
    pub run: OpenedRun,
    pub start: Start,
    pub on_moment: Callback<Moment>,
    /// The program that it runs.
    pub source: AttrValue,
    pub tracing: Tracing,
    /// Its faults and repairs with their times, in each language.
    pub faults: [Vec<String>; 2],
}

/// The last failure, for trying an edit against it.
pub struct LastFailure {
    scenario: Scenario,
    /// Whether its acts on single messages were left out.
    pub is_partial: bool,
}

pub struct Controller {
    python: Option<Python>,
    pool: WorkerPool,
    pub draft: ProgramDraft,
    /// The program of a link, while it is shown in the draft's place.
    pub linked_program: Option<Rc<CodeLink>>,
    pub status: Status,
    pub staged: Option<Staged>,
    pub moment: Moment,
    pub following: Following,
    /// How often the editor's search was asked for.
    pub searches: u32,
    pub dialog: Option<Asking>,
    pub failure: Option<LastFailure>,
    /// The costs that the last check measured.
    pub costs: Rc<[u32]>,
    pub is_plain: bool,
    pub verdict: NodeRef,
    /// Whether the program that passed last could not be kept for handing in.
    pub is_pass_lost: bool,
}

async fn load(link: Option<Rc<CodeLink>>) -> Option<Loaded> {
    let python = python::start(python::PAGE_INSTANCES).await?;
    let Some(link) = link else {
        return Some((python, None));
    };
    let program = Program::new(&python, &link.source).ok()?;
    let mut run = link.load(&program).ok()?;
    let mut slice = Slice::begin();
    while run.replay().is_some() {
        if slice.is_over() {
            next_task().await;
            slice = Slice::begin();
        }
    }
    Some((python, Some((run, program))))
}

impl Component for Controller {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        // The workshop has no prose, but the stage would try to fetch it. So cache an empty one, which its section
        // `sources` marks as complete.
        for lang in Lang::ALL {
            texts::remember(workshop::ID, lang, Prose(&[("sources", "", "")]));
        }
        ctx.link().send_message(Msg::Load);
        Self {
            python: None,
            pool: WorkerPool::new(ctx.props().assignment, ctx.link().callback(Msg::WorkerDone)),
            draft: ProgramDraft::load(documents(), ctx.props().assignment),
            linked_program: ctx.props().link.clone(),
            status: Status::Loading,
            staged: None,
            moment: Moment::default(),
            following: Following::new(ctx),
            searches: 0,
            dialog: None,
            failure: None,
            costs: Rc::default(),
            is_plain: storage::get(PLAIN_KEY).as_deref() == Some("true"),
            verdict: NodeRef::default(),
            is_pass_lost: false,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let starts_run = matches!(msg, Msg::Run | Msg::Check | Msg::TryAgain);
        // Cancels a running check, whose result would otherwise be taken for that of another program.
        if starts_run || matches!(msg, Msg::Stop | Msg::Replace(_)) {
            self.stop();
        }
        match msg {
            Msg::Load => {
                self.status = Status::Loading;
                let link = self.linked_program.clone();
                ctx.link().send_future(async { Msg::Loaded(load(link).await) });
            }
            Msg::Loaded(None) => self.status = Status::Missing,
            Msg::Loaded(Some((python, run))) => self.begin(ctx, python, run),
            Msg::Edit(source) if self.linked_program.is_none() => {
                self.draft.edit(documents(), source);
                self.renumber();
            }
            Msg::Edit(_) => {}
            Msg::Replace(source) => self.replace(ctx, source),
            Msg::Erase(source) => self.draft.erase(documents(), &source),
            Msg::Save => self.save(ctx.props().assignment),
            Msg::TogglePlain => {
                self.is_plain = !self.is_plain;
                storage::set(PLAIN_KEY, if self.is_plain { "true" } else { "false" });
            }
            Msg::Run => self.run(ctx, Start::Playing),
            Msg::Check => self.check(),
            Msg::Stop => {}
            Msg::WorkerDone((thread, done)) => self.on_worker_done(ctx, thread, done),
            Msg::TryAgain => self.try_again(ctx),
            Msg::Moment(moment) if moment == self.moment => return false,
            Msg::Moment(moment) => self.observe(ctx, moment),
            Msg::Follow => self.continue_tracing(ctx),
            Msg::Visit(visit) => self.visit(visit),
            Msg::Why => self.why(),
            Msg::Tall(is_tall) => self.following.is_tall = is_tall,
            Msg::Search => self.searches += 1,
            Msg::Open(dialog) => ctx.link().send_future(async move {
                // Without its styles, the dialog still works.
                let _ = Chunk::Tools.fetch().await;
                Msg::Show(Some(dialog))
            }),
            Msg::Show(dialog) => self.dialog = dialog,
        }
        // On a phone the stage lies below the editor.
        if let Some(verdict) = self.verdict.cast::<Element>().filter(|_| starts_run) {
            verdict.scroll_into_view_with_scroll_into_view_options(&ScrollIntoViewOptions::new());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.following.move_focus();
    }
}

impl Controller {
    /// The program in the editor.
    pub fn source(&self) -> &str {
        self.linked_program.as_ref().map_or(&self.draft.source, |link| &link.source)
    }

    /// Whether the stage runs another program than the editor shows.
    pub fn is_edited(&self) -> bool {
        let clean = workshop::clean_source(self.source()).ok();
        self.staged.as_ref().map(|staged| &*staged.source) != clean.as_deref()
    }

    fn begin(&mut self, ctx: &Context<Self>, python: Python, run: Option<(Box<Session>, Program)>) {
        (self.python, self.status) = (Some(python), Status::Free);
        match run {
            Some((run, program)) => self.stage(ctx, run, &program, Start::Paused),
            None => self.run(ctx, Start::Paused),
        }
        if self.linked_program.is_none() && !ctx.props().route.embed {
            self.pool.prepare();
        }
    }

    fn stop(&mut self) {
        if matches!(self.status, Status::Checking(_)) {
            self.status = Status::Free;
            self.pool.clear();
        }
    }

    fn compile(&mut self, source: String) -> Option<Program> {
        let compiled = Program::new(self.python.as_ref()?, &source);
        compiled.map_err(|error| self.status = Status::Refused(error)).ok()
    }

    fn stage(&mut self, ctx: &Context<Self>, run: Box<Session>, program: &Program, mut start: Start) {
        let has_interpreter_failed = self.python.as_ref().is_some_and(|python| python.runtime().take_failure());
        if has_interpreter_failed {
            self.status = Status::Unavailable;
            return;
        }
        (self.moment, self.following.is_tall) = (Moment::default(), false);
        let faults = Lang::ALL.map(|lang| {
            let rows = run.events(None, INPUTS_MAX, None, &[EventKind::Fault], lang);
            let describe = |row: &EventRow| say!(lang, "{} at {}", "{}（{}）", row.words, row.at);
            rows.iter().rev().map(describe).collect()
        });
        let mut tracing = Tracing::new(program);
        // The debugger explains a failure while the run plays towards it, so the run is traced first. If that takes too
        // long, the run stays paused at its end.
        if start == Start::Replaying && !tracing.follow_briefly(&run) {
            start = Start::Paused;
        }
        self.staged = Some(Staged {
            tracing,
            faults,
            number: self.staged.as_ref().map_or(0, |staged| staged.number + 1),
            run: OpenedRun(cell(run)),
            start,
            on_moment: ctx.link().callback(Msg::Moment),
            source: program.source().to_owned().into(),
        });
        self.renumber();
    }

    fn run(&mut self, ctx: &Context<Self>, start: Start) {
        if let Some(program) = self.compile(self.source().to_owned()) {
            self.status = Status::Free;
            let run = Scenario::fresh(SEED).play(ctx.props().assignment, &program);
            self.stage(ctx, run, &program, start);
        }
    }

    /// Follows the run's new state. A new violation is remembered, unless the page is checking or reports an error
    /// already.
    fn observe(&mut self, ctx: &Context<Self>, moment: Moment) {
        let is_newly_broken = moment.broken.is_some() && self.moment.broken.is_none();
        let can_report = match &self.status {
            Status::Checked(report) => report.failure.is_none(),
            status => matches!(status, Status::Free | Status::Retried(None)),
        };
        if let Some(staged) = self.staged.as_ref().filter(|_| is_newly_broken && can_report) {
            self.status = Status::Free;
            let (scenario, is_partial) = Scenario::of(&staged.run.0.borrow());
            // A failure at time zero means that the program did not start. It must not replace the remembered one.
            if scenario.until > Micros::ZERO {
                self.failure = Some(LastFailure { scenario, is_partial });
            }
        }
        self.follow(ctx, moment);
    }

    fn replace(&mut self, ctx: &Context<Self>, source: String) {
        self.draft.replace(documents(), source);
        if self.linked_program.take().is_some() {
            // A reload then opens the draft, and not the link again.
            let address = super::address(&ctx.props().route, Some(ctx.props().assignment.id));
            let history = web_sys::window().and_then(|window| window.history().ok());
            history.map(|it| it.replace_state_with_url(&"".into(), "", Some(&address)));
        }
        self.renumber();
    }

    fn save(&mut self, assignment: &Assignment) {
        // The program of a link may be somebody else's.
        let student = if self.linked_program.is_none() { signed_name() } else { String::new() };
        download::save(&format!("{}.py", assignment.id), &signed_source(assignment.id, &student, self.source()));
        self.dialog = None;
    }

    fn check(&mut self) {
        if let Some(program) = self.compile(self.source().to_owned()) {
            let mut check = Check::new(program.source().to_owned());
            match self.pool.deal(&mut check) {
                Ok(()) => self.status = Status::Checking(check),
                Err(NoThread) => self.give_up(),
            }
        }
    }

    fn give_up(&mut self) {
        self.pool.clear();
        self.status = Status::Unavailable;
    }

    fn on_worker_done(&mut self, ctx: &Context<Self>, thread: usize, done: Option<Done>) {
        let Status::Checking(check) = &mut self.status else {
            // No check is waiting for this result, so it only frees its worker. If the worker has failed, all are
            // dropped, and the next check starts new ones.
            let has_failed = done.is_none_or(|done| self.pool.take(thread, done, None).is_err());
            if has_failed {
                self.pool.clear();
            }
            return;
        };
        match done.ok_or(NoThread).and_then(|done| self.pool.take(thread, done, Some(check))) {
            Ok(None) => {}
            Ok(Some(report)) => {
                let source = core::mem::take(&mut check.source);
                self.finish_check(ctx, report, &source);
            }
            Err(NoThread) => self.give_up(),
        }
    }

    fn finish_check(&mut self, ctx: &Context<Self>, report: Report, source: &str) {
        let (assignment, Some(program)) = (ctx.props().assignment, self.compile(source.to_owned())) else {
            return;
        };
        let (scenario, start) = match &report.failure {
            Some(failure) => (failure.scenario.clone(), Start::Replaying),
            None => (Scenario::fresh(SEED), Start::Paused),
        };
        let run = scenario.play(assignment, &program);
        // A program that fails at time zero never ran, so the remembered failure is still worth retrying.
        let has_started = scenario.until > Micros::ZERO;
        if report.failure.is_none() {
            self.failure = None;
            let save_for_hand_in = || passed::keep(assignment.id, run.link().ok().as_deref());
            self.is_pass_lost = self.linked_program.is_none() && !save_for_hand_in();
        } else if run.just_broken().is_some() && has_started {
            self.failure = Some(LastFailure { scenario, is_partial: false });
        } else if has_started {
            // The program exceeded a cost limit, and retrying one run cannot show whether that is fixed.
            self.failure = None;
        }
        if report.failure.is_some() {
            self.following.view = Some(View::Why);
        }
        self.costs = report.costs.clone().into();
        self.status = Status::Checked(report);
        self.stage(ctx, run, &program, start);
    }

    fn try_again(&mut self, ctx: &Context<Self>) {
        let (Some(program), Some(failure)) = (self.compile(self.source().to_owned()), &self.failure) else {
            return;
        };
        let mut scenario = failure.scenario.clone();
        scenario.until += AFTERMATH;
        let run = scenario.play(ctx.props().assignment, &program);
        self.status = match first_broken(&run.properties()) {
            // The run hit its limit, so the lack of a violation proves nothing.
            None if run.status().at_limit => Status::Free,
            broken => Status::Retried(broken),
        };
        self.stage(ctx, run, &program, Start::Replaying);
    }
}
