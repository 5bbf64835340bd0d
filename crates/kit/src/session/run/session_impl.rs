//! Implements [`Session`] for `AnyRun`. Methods that go through `queries()` return little or nothing until the page has
//! loaded that chunk.

use super::any_run::AnyRun;
use super::link::{in_words, queries};
use crate::board::{Card, Staging};
use crate::scene::{Chart, Scene, Span, Stretch};
use crate::session::api::history::Operation;
use crate::session::api::limits::{LinkError, STEPS_MAX};
use crate::session::api::session::Session;
use crate::session::api::views::{
    Advance, Ahead, Answer, BranchInfo, EventKind, EventRow, FaultSpan, HandlerView, PredictionView, PropertyView,
    SpaceTime, Status, StoryView, Tally, TaskView, TimelineMark,
};
use crate::session::lesson::declarations::{
    About, Backdrop, LieChoice, NodeView, RequestChoice, Role, ViewRow, Without,
};
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::samples::Past;
use crate::session::script::Script;
use crate::session::view::draw::Draw;
use crate::session::view::paths::STRAIGHT;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use core::any::Any;
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::internal::words::Speaker;
use engine::sim::{Input, InputError, Lie, MessageId, Micros, NodeId, Payload, RecordId};

const BRANCH_NAME_CHARS_MAX: usize = 40;

/// Gives the engine the lesson's names for nodes, timers and so on, to describe records with.
struct Vocabulary<'a>(&'a AnyRun, Lang);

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

impl AnyRun {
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

    pub(crate) fn chart_in(&self, window: Option<Stretch>, lang: Lang) -> Option<Chart> {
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

impl Session for AnyRun {
    fn about(&self) -> &'static About {
        self.facts.about
    }

    fn param_specs(&self) -> &'static [Param] {
        self.facts.specs
    }

    fn params(&self) -> &Params {
        &self.params
    }

    fn seed(&self) -> u64 {
        self.seed
    }

    fn roles(&self) -> &'static [Role] {
        self.facts.roles
    }

    fn speed_milli(&self) -> u32 {
        self.facts.speed_milli
    }

    fn status(&self) -> Status {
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

    fn step(&mut self) -> bool {
        self.step_once()
    }

    fn step_back(&mut self) -> bool {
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

    fn seek(&mut self, step: u32) {
        self.go_to(step.min(STEPS_MAX));
    }

    fn replay(&mut self) -> Option<u32> {
        self.replay_with_digest()
    }

    fn seek_time(&mut self, at: Micros) {
        let at = at.min(self.branch().known_until);
        let first_later = self.branch().trace.first_after(at);
        let last = first_later.checked_sub(1).and_then(|id| self.branch().trace.head(RecordId(id)));
        let steps = last.map_or(0, |record| record.step + 1);
        self.go_to(steps);
        self.set_now(at);
    }

    fn advance(&mut self, until: Micros, steps_max: u32) -> Advance {
        for _ in 0..steps_max {
            if self.next_at().is_none_or(|at| at > until) {
                self.set_now(until.max(self.now));
                return Advance::Reached;
            }
            let (reached, violations) = (self.state.at.story.len(), self.state.at.violations);
            if !self.step_once() {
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

    fn next_interesting(&mut self, steps_max: u32) -> bool {
        let found = self.look_for_interesting(steps_max);
        let steps = found.map_or(0, |(step, _)| step - self.state.at.steps);
        (0..steps).fold(false, |_, _| self.step_once())
    }

    fn interesting(&self, steps_max: u32) -> Option<(u32, Micros)> {
        self.look_for_interesting(steps_max)
    }

    fn inject(&mut self, input: Input) -> Result<(), InputError> {
        self.do_input(input)
    }

    fn check(&self, input: &Input) -> Result<(), InputError> {
        self.check_input(input)
    }

    fn requests(&self) -> Vec<RequestChoice> {
        self.state.world.requests()
    }

    fn lies(&self, node: NodeId) -> Vec<LieChoice> {
        self.state.world.lies(node)
    }

    fn timers(&self, node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)> {
        self.state.world.timers(node, lang)
    }

    fn nodes(&self) -> Vec<(NodeId, String, bool)> {
        let world = &self.state.world;
        let row = |id| (id, world.name(id), world.is_server(id));
        world.ids().map(row).collect()
    }

    fn scene(&self, linger: Micros, lang: Lang) -> Scene {
        self.draw(lang).scene(self.backdrop(lang).marks, linger)
    }

    fn staging(&self, linger: Micros, card: Option<Card>, lang: Lang) -> Staging {
        self.stage(linger, card, lang)
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn as_any_mut(&mut self) -> Option<&mut dyn Any> {
        Some(self)
    }

    fn without(&self) -> &'static [Without] {
        self.facts.without
    }

    fn outcome(&self, card: &str, lang: Lang) -> String {
        self.state.world.outcome(card, lang)
    }

    fn views(&self, lang: Lang) -> Vec<NodeView> {
        queries().map_or_else(Vec::new, |queries| (queries.views)(self, lang))
    }

    fn chart(&self, lang: Lang) -> Option<Chart> {
        self.chart_in(None, lang)
    }

    fn properties(&self) -> Vec<PropertyView> {
        (0..).map_while(|index| self.property(index)).collect()
    }

    fn record_count(&self) -> u32 {
        self.state.at.records
    }

    fn events(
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

    fn history(&self, count: usize, lang: Lang) -> Vec<Operation> {
        queries().map(|queries| (queries.history)(self, count, lang)).unwrap_or_default()
    }

    fn faults(&self, since: Micros, count: usize, lang: Lang) -> Vec<FaultSpan> {
        queries().map(|queries| (queries.faults)(self, since, count, lang)).unwrap_or_default()
    }

    fn handler(&self, lang: Lang) -> Option<HandlerView> {
        (queries()?.handler)(self, lang)
    }

    fn why(&self, id: RecordId, lang: Lang) -> Vec<EventRow> {
        match queries() {
            Some(queries) => (queries.why)(self, id, lang),
            None => Vec::from_iter(self.trace().head(id).map(|record| self.row(&record, lang))),
        }
    }

    fn space_time(&self, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        queries().map(|queries| (queries.space_time)(self, from, until, count_max)).unwrap_or_default()
    }

    fn branch_space_time(&self, id: usize, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        queries().map(|queries| (queries.branch_space_time)(self, id, from, until, count_max)).unwrap_or_default()
    }

    fn has_spans(&self) -> bool {
        self.facts.has_spans
    }

    fn spans(&self, from: Micros, until: Micros, count_max: usize, lang: Lang) -> Vec<Span> {
        queries().map(|queries| (queries.spans)(self, (from, until), count_max, lang)).unwrap_or_default()
    }

    fn marks(&self) -> &[TimelineMark] {
        &self.branch().landmarks.marks
    }

    fn branches(&self) -> Vec<BranchInfo> {
        let info = |(id, branch): (usize, &super::any_run::Branch)| BranchInfo {
            id,
            name: self.branch_name(id),
            parent: branch.parent,
            known_until: branch.known_until,
            inputs: branch.script.0.len(),
            current: id == self.current,
        };
        self.branches.iter().enumerate().map(info).collect()
    }

    fn switch_branch(&mut self, id: usize) -> bool {
        self.show_branch(id)
    }

    fn adopt(&mut self, link: &str) -> Result<bool, LinkError> {
        (queries().ok_or(LinkError::Refused)?.adopt)(self, link)
    }
    fn name_branch(&mut self, id: usize, name: &str) {
        if let Some(branch) = self.branches.get_mut(id) {
            branch.name = name.trim().chars().take(BRANCH_NAME_CHARS_MAX).collect();
        }
    }

    fn story(&self) -> Vec<StoryView> {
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

    fn prediction(&mut self) -> Option<PredictionView> {
        let index = self.question_here()?;
        let (id, options) = self.state.world.question(index);
        let answer = self.answers.get(&(index, self.state.at.steps)).copied();
        Some(PredictionView { id, options, answer })
    }

    fn answer(&mut self, option: usize) -> Option<Answer> {
        let index = self.question_here()?;
        let right = self.state.world.decide(index, self.now);
        let answer = Answer { chosen: option, right };
        self.answers.insert((index, self.state.at.steps), answer);
        Some(answer)
    }

    fn set_questions(&mut self, on: bool) {
        self.questions = on;
    }

    fn question_waits(&self) -> bool {
        self.question_just_came()
    }

    fn pass_question(&mut self) {
        if let Some(index) = self.question_here() {
            self.passed.push((index, self.state.at.steps));
        }
    }

    fn questions_met(&self) -> Vec<(usize, u32)> {
        let answered = self.answers.keys().copied();
        answered.chain(self.passed.iter().copied()).collect()
    }

    fn pass_questions(&mut self, met: Vec<(usize, u32)>) {
        self.passed.extend(met);
    }

    fn set_violation_stops(&mut self, on: bool) {
        self.violation_stops = on;
    }

    fn just_broken(&self) -> Option<PropertyView> {
        let is_new = |view: &PropertyView| matches!(&view.verdict, Verdict::Violated(mark, _) if mark.step == self.state.at.steps);
        (self.state.at.violations > 0).then(|| self.properties().into_iter().find(is_new))?
    }

    fn set_story_stops(&mut self, on: bool) {
        self.story_stops = on;
    }

    fn ahead(&self, done: Option<&Input>, steps_max: u32) -> Ahead {
        self.look_ahead(done, steps_max)
    }

    fn shortest_way(&self) -> Option<Micros> {
        self.state.world.shortest_way()
    }

    fn on_its_way(&self, message: MessageId) -> Option<u32> {
        self.state.world.on_its_way(message, self.now)
    }

    fn tasks(&self) -> Vec<TaskView> {
        let mut tasks = self.facts.tasks.clone();
        for (nth, task) in tasks.iter_mut().filter(|task| task.fits).enumerate() {
            if let Verdict::Witnessed(mark, _) = self.state.world.goal(nth).verdict {
                task.solved = Some(mark.step);
            }
        }
        tasks
    }

    fn tally(&self, tally: &mut Tally) {
        if let Some(queries) = queries() {
            (queries.tally)(self, tally);
        }
    }

    fn digest(&self) -> u64 {
        self.digest_now()
    }

    fn script(&self) -> Script {
        self.branch().script.before(self.state.at.steps)
    }

    fn link(&self) -> Result<String, LinkError> {
        self.shared().encode()
    }

    fn print_trace(&self, out: &mut dyn core::fmt::Write, lang: Lang) -> core::fmt::Result {
        (queries().ok_or(core::fmt::Error)?.print_trace)(self, out, lang)
    }

    fn parse_request(&self, words: &str) -> Option<Payload> {
        self.state.world.parse_request(words)
    }

    fn request_words(&self, request: &Payload) -> Option<String> {
        let words = self.state.world.print_request(request)?;
        (self.parse_request(&words).as_ref() == Some(request)).then_some(words)
    }

    fn parse_lie(&self, words: &str) -> Option<Lie> {
        self.state.world.parse_lie(words)
    }

    fn print_lie(&self, lie: Lie) -> Option<String> {
        self.state.world.print_lie(lie)
    }

    fn accounts(&self) -> Option<(u16, i32)> {
        self.facts.accounts
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(&self) -> &'static [&'static str] {
        self.facts.more_requests
    }
}
