//! The page's view data: plain data taken from the run and held in `Rc`, so that panels can detect changes cheaply.

use super::actions_chunk::ACTIONS_SLOT;
use super::free_play::mark_delays;
use super::{LessonPage, Mode, Open, Words};
use crate::checks::Verdict;
use crate::session::{
    BranchInfo, Drive, EventKind, PredictionView, PropertyView, RequestChoice, Session, Status, StoryView, TaskView,
    TimelineMark,
};
use crate::sim::{Input, Micros, NodeId};
use crate::ui::browser::prose::halves;
use crate::ui::model::focus::{after_card, before_card};
use crate::ui::stage::violation_card::Violation;
use kit::board::Staging;
use kit::session::Playable;
use std::rc::Rc;
use yew::prelude::*;

/// How long a lost message stays, in milliseconds of real time at the speed of play.
const LINGER_MS: u64 = 1_100;

/// The page's view data.
#[derive(Clone, Default)]
pub struct ViewData {
    /// The stage.
    pub staging: Rc<Staging>,
    /// The place of the card whose subjects the stage shows, and the nodes that it concerns.
    pub staged: Option<usize>,
    pub actors: Rc<Vec<NodeId>>,
    /// The lesson's main request, if it can be made.
    pub request: Option<RequestChoice>,
    /// The run's status; `None` until there is a run.
    pub status: Option<Status>,
    /// Incremented whenever the run's query results change.
    pub revision: u32,
    /// Every node: number, name, and whether it is a server.
    pub nodes: Rc<Vec<(NodeId, String, bool)>>,
    /// The same without the servers' mark, for the inspector.
    pub named: Rc<[(NodeId, String)]>,
    /// The marks of the branch that is shown.
    pub marks: Rc<Vec<TimelineMark>>,
    /// The branches.
    pub branches: Rc<Vec<BranchInfo>>,
    /// The property that has just been violated, while the run remains at that moment.
    pub violation: Option<Violation>,
    /// The properties.
    pub properties: Rc<[PropertyView]>,
    /// The story.
    pub story: Rc<[StoryView]>,
    /// The tasks.
    pub tasks: Rc<[TaskView]>,
    /// The question of this moment.
    pub prediction: Option<PredictionView>,
    /// The digest, while the run is paused.
    pub digest: Option<u64>,
}

impl LessonPage {
    /// Refreshes all data from the run.
    pub(super) fn refresh(&mut self) {
        self.refresh_panels();
        if let Some(actions) = ACTIONS_SLOT.get() {
            (actions.refresh)(self);
        } else {
            self.refresh_stage();
        }
    }

    fn refresh_panels(&mut self) {
        let Some(run) = self.run.clone() else { return };
        let (run, is_playing) = (run.borrow(), self.is_playing());
        let shown = &mut self.data;
        shown.revision = shown.revision.wrapping_add(1);
        let nodes = run.nodes();
        if *shown.nodes != nodes {
            shown.named = nodes.iter().map(|(id, name, _)| (*id, name.clone())).collect();
            shown.nodes = Rc::new(nodes);
        }
        keep(&mut shown.branches, run.branches());
        if shown.marks.as_slice() != run.marks() {
            shown.marks = Rc::new(run.marks().to_vec());
        }
        keep_slice(&mut shown.properties, properties_with_exceptions(&**run));
        keep_slice(&mut shown.story, run.story());
        let mut tasks = run.tasks();
        if let Some(course) = &self.course {
            tasks.retain(|task| course.has_task(task.id));
        }
        for task in &mut tasks {
            task.solved.take_if(|_| !self.modes.shown().earns(task.id));
        }
        keep_slice(&mut shown.tasks, tasks);
        let is_client = |choice: &RequestChoice| shown.nodes.get(choice.node.index()).is_some_and(|node| !node.2);
        // Where no client asks, as in Paxos, the learner asks a server.
        let mut requests = run.requests();
        let has_client = requests.iter().any(is_client);
        // A node that is down would refuse, which makes its button a dead end.
        requests.retain(|it| run.check(&Input::Request(it.node, it.request.clone())).is_ok());
        let of_server = (!has_client && self.modes.shown().mode == Mode::Free && !requests.is_empty()).then_some(0);
        shown.request = requests.iter().position(is_client).or(of_server).map(|main| requests.swap_remove(main));
        shown.digest = (!is_playing).then(|| run.digest());
    }

    /// Refreshes the stage, and what a run that plays by itself does not show: a violation, a question, the latest event.
    pub(super) fn refresh_after_actions(&mut self) {
        let Some(run) = self.run.clone() else { return };
        if let Some(keeper) = &self.source.keeper {
            let (own, played_from) = self.modes.saved_owner();
            keeper.set_owner(own, played_from);
        }
        self.refresh_news(&mut **run.borrow_mut());
        self.refresh_stage();
        self.refresh_free_play(&**run.borrow());
        self.keep_bookmark();
    }

    fn refresh_news(&mut self, run: &mut dyn Session) {
        let is_playing = self.is_playing();
        if self.is_free() && (!self.story_state.question_seen || self.modes.shown().player.is_some()) {
            self.offer_question(run);
        }
        let overdue = self.overdue(run).filter(|_| !is_playing);
        let stops = self.stops_at_violations();
        let shown = &mut self.data;
        let broken = run.just_broken().filter(|_| !is_playing && stops);
        let lang = self.prefs.lang();
        let place = |record| run.why(record, lang).last()?.node;
        shown.violation = broken.and_then(|broken| Violation::of(&broken, &shown.named, place, lang)).or(overdue);
        // No questions are asked during autoplay.
        shown.prediction =
            run.prediction().filter(|_| self.story_state.questions && self.modes.shown().mode != Mode::Alive);
        if shown.prediction.is_none() {
            self.story_state.question_seen = false;
        }
        let kinds: &[EventKind] =
            if is_playing { &[EventKind::Fault, EventKind::Note, EventKind::Client] } else { &[] };
        // The reader has not asked for the events of the opening. After an act, they hear its consequences instead.
        if self.modes.shown().mode != Mode::Alive
            && (self.free.report.is_none()
                || !is_playing && shown.status.as_ref().is_some_and(|last| last.step != run.status().step))
            && let Some(row) = run.events(None, 1, None, kinds, lang).first()
        {
            self.news.live = AttrValue::from(row.words.clone());
        }
    }

    /// The scene with its card, and with the delays that the reader caused.
    pub(super) fn staging(&self, run: &dyn Session, linger: Micros) -> Staging {
        let lang = self.lang();
        let is_at_summary = self.modes.shown().turned == Some(self.data.story.len());
        let is_between = self.modes.shown().mode == Mode::Story && (is_at_summary || self.data.prediction.is_some());
        let held_back = self.story_state.drive.as_ref().and_then(Drive::step).filter(|_| !self.is_free());
        let mut staging = match (self.data.staged, held_back) {
            (None, _) if is_between => after_card(run, linger, lang),
            (None, Some(coming)) => run.staging(linger, before_card(run, coming, lang), lang),
            (card, _) => run.staging(linger, card.and_then(|card| run.card(card, lang)), lang),
        };
        let section = match (self.data.staged, &self.data.prediction) {
            (Some(card), _) => self.data.story.get(card).map(|card| format!("story.{}", card.id)),
            (None, question) => question.as_ref().map(|question| format!("predict.{}", question.id)),
        };
        if let (Some(section), Words::Here(prose)) = (section, self.reading.words) {
            staging.show_named(halves(prose.get(&section).unwrap_or_default().1).0);
        }
        if self.has_main_logs() {
            staging.make_way_for_logs();
        }
        staging.is_catching = self.panes.tray || self.tool_in_hand().fault().is_some();
        mark_delays(run, &mut staging);
        staging
    }

    /// Refreshes the stage and the time from the run.
    pub(super) fn refresh_stage(&mut self) {
        let Some(run) = self.run.clone() else { return };
        self.playback.stale = false;
        let run = run.borrow();
        let status = run.status();
        let before = self.data.status.replace(status.clone());
        self.data.staged = self.card_on_stage();
        // At a speed of one thousandth, one real millisecond is one virtual microsecond.
        let steady = Micros(LINGER_MS * u64::from(self.playback.speed_milli));
        let linger = self.free.clock.linger(status.now).unwrap_or(steady);
        let mut staging = match ACTIONS_SLOT.get() {
            Some(actions) => (actions.staging)(self, &**run, linger),
            None => run.staging(linger, None, self.prefs.lang()),
        };
        if !self.is_free() && (self.story_state.contrast.is_some() || self.story_state.drive.is_some()) {
            // Without a card too, a phone leaves out the nodes that take no part.
            staging.card.get_or_insert_default();
        }
        // The tray lists all nodes, and a partition needs them.
        staging.is_opening = self.modes.shown().mode == Mode::Alive
            && !self.panes.tray
            && matches!(self.panes.open, None | Some(Open::Menu(_)));
        let is_same = ACTIONS_SLOT.get().is_some_and(|actions| (actions.is_staged)(self, &staging));
        let has_stepped = before.is_none_or(|before| before.step != status.step);
        // Where less motion is wished for, things move when something happens, and only then.
        if has_stepped || !self.is_playing() || !self.playback.still {
            match is_same {
                true => self.painter.paint(status.now),
                false => self.painter.set_now(status.now),
            }
        }
        if !is_same {
            let actors = staging.card.as_ref().map(|card| card.actors(&staging.scene)).or_else(|| staging.introduced());
            if self.free.report.is_none() {
                keep(&mut self.data.actors, actors.unwrap_or_default());
            }
            self.data.staging = Rc::new(staging);
        }
    }
}

/// Replaces the value if it has changed, and otherwise keeps the same `Rc`.
pub(super) fn keep<T: PartialEq>(old: &mut Rc<T>, new: T) {
    if **old != new {
        *old = Rc::new(new);
    }
}

fn keep_slice<T: PartialEq>(old: &mut Rc<[T]>, new: Vec<T>) {
    if **old != *new {
        *old = Rc::from(new);
    }
}

/// A claim that holds is followed by what went wrong outside it, so that a green light does not hide that.
fn properties_with_exceptions(run: &dyn Session) -> Vec<PropertyView> {
    let mut all = run.properties();
    for view in all.iter_mut().filter(|it| it.verdict == Verdict::Holding) {
        if let Some(exception) = run.exception(view.id) {
            view.claim = kit::both(|lang| [view.claim.get(lang), exception.get(lang)].join(" "));
        }
    }
    all
}
