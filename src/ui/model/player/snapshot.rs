//! What the views draw: plain data that was read from the run. An unchanged value keeps its `Rc`, so that a component
//! can tell cheaply that it need not render again.

use super::violation::FailedProperty;
use crate::checks::Verdict;
use crate::homework::course::Part;
use crate::session::{
    BranchInfo, PredictionView, PropertyView, RequestChoice, Session, Status, StoryView, TaskView, TimelineMark,
};
use crate::sim::{Input, NodeId};
use crate::ui::model::modes::{Mode, OwnedRun};
use kit::board::Staging;
use kit::session::{FlightRow, TableView};
use std::rc::Rc;

pub struct Snapshot {
    pub status: Status,
    pub staging: Rc<Staging>,
    /// The list of the messages in flight, where the stage has one.
    pub in_flight: Rc<[FlightRow]>,
    /// The table of nodes, which a narrow screen shows.
    pub node_table: Option<Rc<TableView>>,
    /// The index of the card whose sentences are numbered on the stage.
    pub staged_card: Option<usize>,
    /// The nodes that the staged card is about. They get the first lanes of the timeline.
    pub lane_nodes: Rc<Vec<NodeId>>,
    /// Incremented by every refresh, so that panels know when to query the run again.
    pub revision: u32,
    /// Each node with its name, and whether it is a server.
    pub nodes: Rc<Vec<(NodeId, String, bool)>>,
    pub names: Rc<[(NodeId, String)]>,
    pub marks: Rc<Vec<TimelineMark>>,
    pub branches: Rc<Vec<BranchInfo>>,
    pub properties: Rc<[PropertyView]>,
    pub cards: Rc<[StoryView]>,
    /// Set once the current task is solved.
    pub task_end: Option<Rc<super::task_end::TaskEnd>>,
    /// The course's tasks. One counts as solved only if that was the learner's own work.
    pub tasks: Rc<[TaskView]>,
    /// The request that has a button of its own.
    pub main_request: Option<RequestChoice>,
    /// The property whose failure the run is paused at.
    pub violation: Option<FailedProperty>,
    /// The question that the run is paused at.
    pub question: Option<PredictionView>,
    /// The run's hash. It is slow to compute, so it is `None` while the run plays.
    pub digest: Option<u64>,
}

impl Snapshot {
    pub(super) fn empty(status: Status) -> Self {
        Self {
            task_end: None,
            status,
            staging: Rc::default(),
            in_flight: Rc::default(),
            node_table: None,
            staged_card: None,
            lane_nodes: Rc::default(),
            revision: 0,
            nodes: Rc::default(),
            names: Rc::default(),
            marks: Rc::default(),
            branches: Rc::default(),
            properties: Rc::default(),
            cards: Rc::default(),
            tasks: Rc::default(),
            main_request: None,
            violation: None,
            question: None,
            digest: None,
        }
    }

    /// Reads what the panels around the stage show.
    pub(super) fn read_panels(&mut self, run: &Session, owner: &OwnedRun, course: Option<&Part>, is_playing: bool) {
        self.revision = self.revision.wrapping_add(1);
        let nodes = run.nodes();
        if *self.nodes != nodes {
            self.names = nodes.iter().map(|(id, name, _)| (*id, name.clone())).collect();
            self.nodes = Rc::new(nodes);
        }
        if self.marks.as_slice() != run.marks() {
            self.marks = Rc::new(run.marks().to_vec());
        }
        set_if_changed(&mut self.branches, run.branches());
        set_if_changed(&mut self.properties, properties_with_exceptions(run));
        set_if_changed(&mut self.cards, run.story());
        let mut tasks = run.tasks();
        tasks.retain(|task| course.is_none_or(|course| course.has_task(task.id)));
        for task in &mut tasks {
            task.solved.take_if(|_| !owner.earns(task.id));
        }
        set_if_changed(&mut self.tasks, tasks);
        self.main_request = self.find_main_request(run, owner.mode == Mode::Free);
        self.digest = (!is_playing).then(|| run.digest());
    }

    /// The first client request that the run would accept. If no client has requests, as in Paxos, free play uses a
    /// server's request instead.
    fn find_main_request(&self, run: &Session, is_free: bool) -> Option<RequestChoice> {
        let is_from_client =
            |it: &RequestChoice| self.nodes.get(it.node.index()).is_some_and(|(.., is_server)| !is_server);
        let is_possible = |it: &RequestChoice| run.check(&Input::Request(it.node, it.request.clone())).is_ok();
        let requests = run.requests();
        let allows_servers = is_free && !requests.iter().any(is_from_client);
        requests.into_iter().find(|request| (allows_servers || is_from_client(request)) && is_possible(request))
    }

    pub(super) fn set_staging(&mut self, staging: Staging) {
        let nodes = staging.card.as_ref().map(|card| card.actors(&staging.scene)).or_else(|| staging.introduced());
        set_if_changed(&mut self.lane_nodes, nodes.unwrap_or_default());
        self.staging = Rc::new(staging);
    }
}

pub fn set_if_changed<T: PartialEq<New> + ?Sized, New: Into<Rc<T>>>(old: &mut Rc<T>, new: New) {
    if **old != new {
        *old = new.into();
    }
}

/// The run's properties. A property may hold only because it exempts faulty nodes. What went wrong on such a node is
/// then appended to the property's text, so that the learner still sees it.
fn properties_with_exceptions(run: &Session) -> Vec<PropertyView> {
    let mut properties = run.properties();
    for property in properties.iter_mut().filter(|it| it.verdict == Verdict::Holding) {
        if let Some(exception) = run.exception(property.id) {
            property.claim = kit::bilingual(|lang| [property.claim.get(lang), exception.get(lang)].join(" "));
        }
    }
    properties
}
