//! What a [`Session`] is asked. Methods that go through `queries()` return little or nothing until the page has loaded
//! that chunk.

use super::link::{in_words, queries};
use super::session::Session;
use crate::scene::{Chart, Scene, Span, Stretch};
use crate::session::api::history::Operation;
use crate::session::api::limits::{LinkError, STEPS_MAX};
use crate::session::api::views::{
    Advance, Answer, BranchInfo, EventKind, EventRow, FaultSpan, HandlerView, PredictionView, PropertyView, SpaceTime,
    Status, StoryView, Tally, TaskView, TimelineMark,
};
use crate::session::lesson::declarations::{
    About, Backdrop, LieChoice, NodeView, RequestChoice, Role, ViewRow, Without,
};
use crate::session::lesson::harm::Harm;
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::samples::Past;
use crate::session::script::Script;
use crate::session::view::draw::Draw;
use crate::session::view::paths::STRAIGHT;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::internal::words::Speaker;
use engine::sim::{Lie, MessageId, Micros, NodeId, Payload, RecordId};

const BRANCH_NAME_CHARS_MAX: usize = 40;

/// Gives the engine the lesson's names for nodes, timers and so on, to describe records with.
struct Vocabulary<'a>(&'a Session, Lang);

impl Speaker for Vocabulary<'_> {
    fn name(&self, id: NodeId) -> String {
        self.0.state.world.name(id)
    }

    fn role(&self, number: u8) -> String {
        let role = self.0.facts.all_roles.iter().find(|role| role.role == number);
        role.map_or_else(String::new, |role| role.label.get(self.1).to_owned())
    }

    fn timer(&self, timer: &Payload) -> String {
        self.0.state.world.timer(timer, self.1).unwrap_or_default()
    }

    fn request(&self, request: &Payload) -> String {
        self.0.state.world.request(request, self.1).unwrap_or_default()
    }

    fn lie(&self, lie: Lie) -> Option<String> {
        self.0.state.world.lie(lie, self.1)
    }
}

impl Session {
    pub(super) fn draw(&self, lang: Lang) -> Draw<'_> {
        Draw {
            world: &*self.state.world,
            records: self.state.at.records,
            trace: &*self.branch().trace,
            places: &self.facts.places,
            paths: &self.paths,
            route: queries().map_or(STRAIGHT, |queries| queries.route),
            now: self.now,
            lang,
        }
    }

    pub(super) fn row(&self, record: &AnyRecord, lang: Lang) -> EventRow {
        let content = self.state.world.content(&*self.branch().trace, record.id, lang);
        EventRow {
            id: record.id,
            step: record.step,
            at: record.at,
            node: record.node,
            kind: record.kind,
            words: content.map_or_else(String::new, |content| in_words(&content, &Vocabulary(self, lang), lang)),
            cause: record.cause,
        }
    }

    /// The backdrop now: the one that was made last, while key and language are the same.
    pub(super) fn backdrop(&self, lang: Lang) -> Backdrop {
        let key = (self.state.world.backdrop_key(), lang);
        let mut last = self.backdrop.borrow_mut();
        last.take_if(|(known, _)| *known != key);
        last.get_or_insert_with(|| (key, self.state.world.backdrop(lang))).1.clone()
    }

    /// The samples up to the time `now`, which is no earlier than the last step.
    pub(crate) fn past(&self, now: Micros, window: Option<Stretch>) -> Past<'_> {
        Past {
            samples: &self.branch().samples,
            every: self.facts.sampled_every.unwrap_or(Micros::MAX),
            here: (self.state.world.sample(), self.state.at.now),
            window,
            now,
        }
    }

    /// The chart, with its lines on this stretch of time.
    pub fn chart_in(&self, window: Option<Stretch>, lang: Lang) -> Option<Chart> {
        self.facts.sampled_every?;
        self.state.world.chart(&self.past(self.now, window), lang)
    }

    /// The numbers of the chart as the State tab shows them.
    pub(super) fn chart_view(&self, lang: Lang) -> Option<NodeView> {
        let chart = self.chart(lang)?;
        let row = |(name, value)| ViewRow { name, value, durable: false };
        Some(NodeView { name: chart.title, role: String::new(), rows: chart.table.into_iter().map(row).collect() })
    }

    /// The question that came up with the last step, by number.
    fn question_here(&self) -> Option<usize> {
        let step = self.state.at.steps;
        self.state
            .at
            .asked
            .iter()
            .enumerate()
            .position(|(index, asked)| *asked == Some(step) && !self.passed.contains(&(index, step)))
    }

    fn branch_name(&self, id: usize) -> String {
        let name = &self.branches[id].name;
        if name.is_empty() { format!("{}", id + 1) } else { name.clone() }
    }
}

impl Session {
    /// The lesson.
    pub fn about(&self) -> &'static About {
        self.facts.about
    }

    /// The parameters that the lesson has.
    pub fn param_specs(&self) -> &'static [Param] {
        self.facts.specs
    }

    /// The values of this run.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// The seed of this run.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The roles that faults can name.
    pub fn roles(&self) -> &'static [Role] {
        self.facts.roles
    }

    /// The speed of play that the lesson starts with, in thousandths of real time.
    pub fn speed_milli(&self) -> u32 {
        self.facts.speed_milli
    }

    /// The status of the run.
    pub fn status(&self) -> Status {
        let (branch, step) = (self.branch(), self.state.at.steps);
        Status {
            step,
            steps_known: branch.steps,
            now: self.now,
            known_until: branch.known_until,
            next_at: self.next_at(),
            at_limit: self.state.is_at_limit(),
            in_past: self.in_past(),
        }
    }

    /// Takes one step back; false at the start.
    pub fn step_back(&mut self) -> bool {
        let steps = self.state.at.steps;
        if self.now > self.state.at.now {
            // Between two steps, back is to the step that was taken last.
            self.now = self.state.at.now;
            return true;
        }
        if steps > 0 {
            self.go_to(steps - 1);
        }
        steps > 0
    }

    /// Goes to the moment right after `step` steps, known already or not.
    pub fn seek(&mut self, step: u32) {
        self.go_to(step.min(STEPS_MAX));
    }

    /// Goes to a time that is known already.
    pub fn seek_time(&mut self, at: Micros) {
        let at = at.min(self.branch().known_until);
        let first_later = self.branch().trace.first_after(at);
        let last = first_later.checked_sub(1).and_then(|id| self.branch().trace.head(RecordId(id)));
        let steps = last.map_or(0, |record| record.step + 1);
        self.go_to(steps);
        self.set_now(at);
    }

    /// Runs on to a time, in at most `steps_max` steps, stopping before a question.
    pub fn advance(&mut self, until: Micros, steps_max: u32) -> Advance {
        for _ in 0..steps_max {
            if self.next_at().is_none_or(|at| at > until) {
                self.set_now(until.max(self.now));
                return Advance::Reached;
            }
            let (reached, violations) = (self.state.at.story.len(), self.state.at.violations);
            if !self.step() {
                return Advance::Limit;
            }
            if self.violation_stops && self.state.at.violations > violations {
                return Advance::Violation;
            }
            if self.question_just_came() {
                return Advance::Question;
            }
            if self.story_stops && self.state.at.story.len() > reached {
                return Advance::Story;
            }
        }
        Advance::Budget
    }

    /// Runs on to the next event that leaves a mark on the timeline, or else to the end of a request, at most `steps_max`
    /// steps.
    pub fn next_interesting(&mut self, steps_max: u32) -> bool {
        let found = self.interesting(steps_max);
        let steps = found.map_or(0, |(step, _)| step - self.state.at.steps);
        (0..steps).fold(false, |_, _| self.step())
    }

    /// The requests that clients can be made to send now.
    pub fn requests(&self) -> Vec<RequestChoice> {
        self.state.world.requests()
    }

    /// How a node can be made to lie now; empty where lying means nothing.
    pub fn lies(&self, node: NodeId) -> Vec<LieChoice> {
        self.state.world.lies(node)
    }

    /// The armed timers of a node: when each fires, its name in words, and the payload that
    /// fires it now.
    pub fn timers(&self, node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)> {
        self.state.world.timers(node, lang)
    }

    /// The nodes: number, name, and whether it is a server.
    pub fn nodes(&self) -> Vec<(NodeId, String, bool)> {
        let world = &self.state.world;
        let row = |id| (id, world.name(id), world.is_server(id));
        world.ids().map(row).collect()
    }

    /// The current scene. Lost messages remain for `linger` of virtual time.
    pub fn scene(&self, linger: Micros, lang: Lang) -> Scene {
        self.draw(lang).scene(self.backdrop(lang).marks, linger)
    }

    /// See [`crate::session::Teaching::WITHOUT`].
    pub fn without(&self) -> &'static [Without] {
        self.facts.without
    }

    /// See [`crate::session::Teaching::outcome`].
    pub fn outcome(&self, card: &str, lang: Lang) -> String {
        self.state.world.outcome(card, lang)
    }

    /// The State tab: one view per node, followed by the lesson's extra views.
    pub fn views(&self, lang: Lang) -> Vec<NodeView> {
        queries().map_or_else(Vec::new, |queries| (queries.views)(self, lang))
    }

    /// The numbers under the stage; `None` where such a run has none.
    pub fn chart(&self, lang: Lang) -> Option<Chart> {
        self.chart_in(None, lang)
    }

    /// The properties and their current verdicts.
    pub fn properties(&self) -> Vec<PropertyView> {
        (0..).map_while(|index| self.property(index)).collect()
    }

    /// How many records there are up to the present moment.
    pub fn record_count(&self) -> u32 {
        self.state.at.records
    }

    /// Up to `count` rows of the events table up to the present moment, latest first, beginning
    /// before the record `before`; only of `node` and `kinds` where given.
    pub fn events(
        &self,
        before: Option<RecordId>,
        count: usize,
        node: Option<NodeId>,
        kinds: &[EventKind],
        lang: Lang,
    ) -> Vec<EventRow> {
        let here = self.state.at.records;
        let until = before.map_or(here, |id| id.0.min(here));
        let wanted = |record: &AnyRecord| {
            let at_node = node.is_none_or(|id| {
                record.node == Some(id)
                    || matches!(record.what, AnyEvent::MessageEnd { to, lost: Some(_), .. } if to == id)
            });
            at_node && (kinds.is_empty() || kinds.contains(&record.kind))
        };
        let records = self.branch().trace.range(0, until).rev().filter(wanted);
        records.take(count).map(|record| self.row(&record, lang)).collect()
    }

    /// The last `count` client requests up to the present moment, in the order they were made, each with its outcome.
    pub fn history(&self, count: usize, lang: Lang) -> Vec<Operation> {
        queries().map(|queries| (queries.history)(self, count, lang)).unwrap_or_default()
    }

    /// The faults up to the present moment that still last, and the last `count` of those that were over
    /// no earlier than `since`; in the order in which they began.
    pub fn faults(&self, since: Micros, count: usize, lang: Lang) -> Vec<FaultSpan> {
        queries().map(|queries| (queries.faults)(self, since, count, lang)).unwrap_or_default()
    }

    /// The handler that ran in the last step; `None` when that step was an act on the world, which
    /// runs none, or there was none yet.
    pub fn handler(&self, lang: Lang) -> Option<HandlerView> {
        (queries()?.handler)(self, lang)
    }

    /// Why an event happened: its chain of causes, in order, ending with the event itself.
    pub fn why(&self, id: RecordId, lang: Lang) -> Vec<EventRow> {
        match queries() {
            Some(queries) => (queries.why)(self, id, lang),
            None => Vec::from_iter(self.trace().head(id).map(|record| self.row(&record, lang))),
        }
    }

    /// A window of the space-time diagram, at most `count_max` messages of it.
    pub fn space_time(&self, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        queries().map(|queries| (queries.space_time)(self, from, until, count_max)).unwrap_or_default()
    }

    /// Like [`Session::space_time`], for any branch as far as it has been run. Messages that are still in flight at its
    /// end are left out.
    pub fn branch_space_time(&self, id: usize, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        queries().map(|queries| (queries.branch_space_time)(self, id, from, until, count_max)).unwrap_or_default()
    }

    /// Whether the lesson has spans, that is, whether [`Session::spans`] ever returns any.
    pub fn has_spans(&self) -> bool {
        self.facts.has_spans
    }

    /// The latest spans that overlap a time window, at most `count_max`, as of the present moment, together with
    /// their parents. Ordered by start time.
    pub fn spans(&self, from: Micros, until: Micros, count_max: usize, lang: Lang) -> Vec<Span> {
        queries().map(|queries| (queries.spans)(self, (from, until), count_max, lang)).unwrap_or_default()
    }

    /// The marks of this branch, in order.
    pub fn marks(&self) -> &[TimelineMark] {
        &self.branch().landmarks.marks
    }

    /// The branches.
    pub fn branches(&self) -> Vec<BranchInfo> {
        let info = |(id, branch): (usize, &super::session::Branch)| BranchInfo {
            id,
            name: self.branch_name(id),
            parent: branch.parent,
            known_until: branch.known_until,
            inputs: branch.script.0.len(),
            current: id == self.current,
        };
        self.branches.iter().enumerate().map(info).collect()
    }

    /// Adopts a link's run as a branch, and shows it at the present moment if it includes that moment, or else where
    /// the two diverge. Returns `Ok(false)` if the runs differ in more than their acts, or the branch limit has been
    /// reached; it is then a separate run.
    pub fn adopt(&mut self, link: &str) -> Result<bool, LinkError> {
        (queries().ok_or(LinkError::Refused)?.adopt)(self, link)
    }

    /// Names a branch; an empty name gives it back the one it was made with.
    pub fn name_branch(&mut self, id: usize, name: &str) {
        if let Some(branch) = self.branches.get_mut(id) {
            branch.name = name.trim().chars().take(BRANCH_NAME_CHARS_MAX).collect();
        }
    }

    /// How far the story got.
    pub fn story(&self) -> Vec<StoryView> {
        let (world, reached) = (&self.state.world, &self.state.at.story);
        let view = |index| {
            Some(StoryView {
                reached: reached.get(index).copied().flatten(),
                skipped: reached.get(index) == Some(&None),
                act: (index == reached.len()).then(|| world.story_act(index)).flatten(),
                ..world.story_step(index)?
            })
        };
        (0..).map_while(view).collect()
    }

    /// A challenge's line of promise and fact, if the lesson has one for this task.
    pub fn harm(&self, task: &str, lang: Lang) -> Option<Harm> {
        let (_, start) = self.branch().checkpoints.before(0)?;
        self.state.world.harm(task, [&start, &self.state], self.trace(), lang)
    }

    /// The question at the present moment, if there is one.
    pub fn prediction(&mut self) -> Option<PredictionView> {
        let index = self.question_here()?;
        let (id, options) = self.state.world.question(index);
        let answer = self.answers.get(&(index, self.state.at.steps)).copied();
        Some(PredictionView { id, options, answer })
    }

    /// Answers the question at the present moment.
    pub fn answer(&mut self, option: usize) -> Option<Answer> {
        let index = self.question_here()?;
        let answer = self.state.world.answer(index, option, self.now);
        self.answers.insert((index, self.state.at.steps), answer);
        Some(answer)
    }

    /// Turns questions off, or on again; with questions off [`Session::advance`] does not stop for them.
    pub fn set_questions(&mut self, on: bool) {
        self.questions = on;
    }

    /// True when the last step brought up a question that was neither answered nor passed over.
    pub fn question_waits(&self) -> bool {
        self.question_just_came()
    }

    /// Skips the question at the present moment.
    pub fn pass_question(&mut self) {
        if let Some(index) = self.question_here() {
            self.passed.push((index, self.state.at.steps));
        }
    }

    /// The questions that were answered or skipped, each as its index and the step at which it came up.
    pub fn questions_met(&self) -> Vec<(usize, u32)> {
        let answered = self.answers.keys().copied();
        answered.chain(self.passed.iter().copied()).collect()
    }

    /// Skips the questions that [`Session::questions_met`] returned earlier for the same run.
    pub fn pass_questions(&mut self, met: Vec<(usize, u32)>) {
        self.passed.extend(met);
    }

    /// Makes [`Session::advance`] stop after a step in which a property breaks, or not.
    pub fn set_violation_stops(&mut self, on: bool) {
        self.violation_stops = on;
    }

    /// The property that broke in the last step, when one did.
    pub fn just_broken(&self) -> Option<PropertyView> {
        let is_new = |view: &PropertyView| matches!(&view.verdict, Verdict::Violated(mark, _) if mark.step == self.state.at.steps);
        (self.state.at.violations > 0).then(|| self.properties().into_iter().find(is_new))?
    }

    /// Makes [`Session::advance`] stop where the story comes to a step, or not.
    pub(crate) fn set_story_stops(&mut self, on: bool) {
        self.story_stops = on;
    }

    /// The shortest travel time among the messages in flight, ignoring held and periodic ones.
    pub fn shortest_way(&self) -> Option<Micros> {
        self.state.world.shortest_way()
    }

    /// How far a message is on its way, in parts per million; `None` when it is not on its way.
    pub fn on_its_way(&self, message: MessageId) -> Option<u32> {
        self.state.world.on_its_way(message, self.now)
    }

    /// The tasks and whether this run solves them.
    pub fn tasks(&self) -> Vec<TaskView> {
        let mut tasks = self.facts.tasks.clone();
        for (nth, task) in tasks.iter_mut().filter(|task| task.fits).enumerate() {
            if let Verdict::Witnessed(mark, _) = self.state.world.goal(nth).verdict {
                task.solved = Some(mark.step);
            }
        }
        tasks
    }

    /// Updates the tally with this run's costs and results since the last count.
    pub fn tally(&self, tally: &mut Tally) {
        if let Some(queries) = queries() {
            (queries.tally)(self, tally);
        }
    }

    /// The script of this branch up to the present moment.
    pub fn script(&self) -> Script {
        self.branch().script.before(self.state.at.steps)
    }

    /// This branch, at the present moment, as the text of a link (the value of `run=`).
    pub fn link(&self) -> Result<String, LinkError> {
        self.shared().encode_with(&self.facts.appendix)
    }

    /// Prints the trace up to the present moment, one record a line, to `out`.
    pub fn print_trace(&self, out: &mut dyn core::fmt::Write, lang: Lang) -> core::fmt::Result {
        (queries().ok_or(core::fmt::Error)?.print_trace)(self, out, lang)
    }

    /// A request in the words of the command line, such as `put x 1`.
    pub fn parse_request(&self, words: &str) -> Option<Payload> {
        self.state.world.parse_request(words)
    }

    /// The words that [`Session::parse_request`] reads as this request, when the lesson has some.
    pub fn request_words(&self, request: &Payload) -> Option<String> {
        let words = self.state.world.print_request(request)?;
        (self.parse_request(&words).as_ref() == Some(request)).then_some(words)
    }

    /// Parses a lie from command-line text.
    pub fn parse_lie(&self, words: &str) -> Option<Lie> {
        self.state.world.parse_lie(words)
    }

    /// The words that [`Session::parse_lie`] reads as this lie, when it has some.
    pub fn print_lie(&self, lie: Lie) -> Option<String> {
        self.state.world.print_lie(lie)
    }

    /// See [`crate::session::Wording::accounts`].
    pub fn accounts(&self) -> Option<(u16, i32)> {
        self.facts.accounts
    }

    /// See [`crate::session::Wording::more_requests`].
    #[cfg(not(target_arch = "wasm32"))]
    pub fn more_requests(&self) -> &'static [&'static str] {
        self.facts.more_requests
    }
}
