//! Redundancy: a service with more modules than it needs.
//!
//! Clients talk to a front end, which passes their requests to modules. There are two arrangements. In *k of n*, all
//! modules work on each request, and results from k different modules make an answer. In *standby*, one module is
//! active, and the spares replace it by the election of VRRP ([RFC 9568]).
//!
//! **Assumptions.** A result depends only on its request, so a failure loses no data. A faulty module may stop or
//! stay silent, but it never gives a wrong result. The front end is a single point of failure.
//!
//! **Why it works.** With k of n, any n − k modules may stop. Versions and rooms are assigned in turn, so one bug or
//! power cut reaches as few modules as possible. In standby, every spare times the silence of the active module. The
//! spare with the highest priority times out first, and its advertisements hold back the others. No majority is
//! involved, so each side of a partition gets an active module. Only one stays active once they hear each other.
//!
//! # What ties a reply to its request
//! `Result` and `Busy` repeat the number of their job, which is its time of issue on the front end's clock. The last
//! number is on disk, so none is used twice, also after a wipe if the clock has moved on. A late result shows only that
//! its module worked after the job was issued. Nothing ties `Answer` to a request: a client just shows the last one. A
//! late copy of a request or job is done again, which costs only work, unless it is poison.
//!
//! An advertisement has no number, so a late one counts as new. It restarts the spares' timers, can make an active
//! module of lower priority yield, and draws the jobs to its sender until the next advertisement. Nothing ties
//! `Restore` to a `Call` or a `Stop` either, so it can end a later halt with the same cause. A late `Stop` or `Drill`
//! is obeyed again.
//!
//! [RFC 9568]: https://www.rfc-editor.org/rfc/rfc9568

mod drill;
mod front;
mod message;
mod module;
mod old;
mod standby;
mod wear;

pub use front::{DEADLINE, Front};
pub use message::{Ask, Cause, Job, Message, Note, Timer};
pub use module::{Module, State};
pub use standby::priority;
pub use wear::{Wear, exponential};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Lie, Micros, NodeId, Protocol};

/// The largest number of modules.
pub const MODULES_MAX: usize = 7;
/// The module passes its self-test, but delivers no results.
pub const HOLLOW: Lie = Lie(1);
/// The module's worker hangs while its process keeps running.
pub const STUCK: Lie = Lie(2);
/// The module's automatic takeover is switched off.
pub const OFF: Lie = Lie(3);

/// A deviation from the correct design.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct design.
    None,
    /// A spare notices the silence, but does nothing.
    NeverPromotes,
    /// A ping replaces the drill.
    UntestedStandby,
    /// All modules run one version.
    SameMistake,
    /// All modules stand in one room.
    SameRoom,
    /// The spares have 30 % of the capacity.
    StandbyTooSmall,
    /// A duplicated result counts twice.
    CountsCopies,
    /// The first result makes an answer.
    FirstIsEnough,
    /// The front end checks that a result comes from a module.
    ChecksSender,
    /// An active module ignores its rivals.
    NeverYields,
    /// The skew is not divided by 256.
    LongSkew,
    /// A module discards its own advertisements.
    IgnoresItself,
}
together!(Variant);

/// The way in which spares are tested.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Drill {
    /// The spare has to take over.
    Switch,
    /// The spare starts and does one job, without taking over.
    Side,
    /// Spares are not tested.
    Off,
}

/// The configuration. The nodes are the modules, the front end, two clients, and a workshop if modules wear out.
#[derive(Clone, Debug)]
pub struct Redundancy {
    /// The number of modules, n: from 1 to [`MODULES_MAX`].
    pub modules: u16,
    /// The number of results that make an answer, k: from 1 to n, and 1 in standby.
    pub needed: u16,
    /// Whether only one module works at a time.
    pub is_standby: bool,
    /// The number of independently written programs.
    pub versions: u16,
    /// The number of rooms, each with its own power supply.
    pub rooms: u16,
    /// The time between two advertisements.
    pub interval: Micros,
    /// Whether a spare displaces an active module of lower priority.
    pub preempts: bool,
    /// Whether a module tests its worker before it advertises.
    pub tests_itself: bool,
    /// The time that a spare needs to start.
    pub start: Micros,
    /// The probability that a start succeeds, in parts per million.
    pub start_ok_ppm: u32,
    /// The kind of drill.
    pub drill: Drill,
    /// The time between two drills.
    pub drill_every: Micros,
    /// Whether the next active module gets the first unanswered request.
    pub resends: bool,
    /// The time until a halted module returns, if it does.
    pub restart: Option<Micros>,
    /// The time that a job takes at the rated capacity.
    pub work: Micros,
    /// The time between two requests, if clients ask by themselves.
    pub ask_every: Option<Micros>,
    /// Random failures and their repair.
    pub wear: Option<Wear>,
    /// The deviations.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

/// The volatile state of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A module.
    Module(Module),
    /// The front end.
    Front(Box<Front>),
    /// A client, with the outcome of its last answered request.
    Client(Option<bool>),
    /// The workshop, with the failed modules in the order of their calls.
    Workshop(Vec<NodeId>),
}

/// The durable state of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// Whether the module has run before.
    pub has_run: bool,
    /// Whether the module is out of service. A reboot does not clear this mark.
    pub is_broken: bool,
    /// The number of the front end's last job.
    pub last_job: u64,
}

impl Redundancy {
    /// The modules, by falling priority.
    pub fn module_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.modules).map(NodeId)
    }

    /// The front end.
    pub fn front(&self) -> NodeId {
        NodeId(self.modules)
    }

    /// The clients.
    pub fn clients(&self) -> [NodeId; 2] {
        [NodeId(self.modules + 1), NodeId(self.modules + 2)]
    }

    /// The workshop. It exists only if modules wear out.
    pub fn workshop(&self) -> NodeId {
        NodeId(self.modules + 3)
    }

    /// The version of a module, from zero.
    pub fn version(&self, id: NodeId) -> u16 {
        if self.variants.has(Variant::SameMistake) { 0 } else { id.0 % self.versions }
    }

    /// The room of a module, from zero.
    pub fn room(&self, id: NodeId) -> u16 {
        if self.variants.has(Variant::SameRoom) { 0 } else { id.0 % self.rooms }
    }

    /// Whether the plan has enough versions and rooms to survive the loss of any one.
    pub fn is_spread(&self) -> bool {
        self.modules.div_ceil(self.versions.min(self.rooms)) <= self.modules - self.needed
    }

    /// The two clients ask in turn.
    fn boot_client(&self, cx: &mut Cx<Self>) -> Node {
        if let Some(every) = self.ask_every {
            let turn = u64::from(cx.me() != self.clients()[0]);
            cx.arm(Timer::Next, Micros::from_ms(100) + Micros(turn * every.0));
        }
        Node::Client(None)
    }

    /// A client sends its next request.
    fn ask(&self, cx: &mut Cx<Self>) {
        cx.send(self.front(), Message::Request(None));
        if let Some(every) = self.ask_every {
            cx.arm(Timer::Next, every + every);
        }
    }

    /// Sends a message to every module in a room.
    fn tell_room(&self, room: u16, message: Message, cx: &mut Cx<Self>) {
        for id in self.module_ids().filter(|id| self.room(*id) == room) {
            cx.send(id, message);
        }
    }
}

impl Protocol for Redundancy {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Ask;
    type Reply = ();
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.modules + 3 + u16::from(self.wear.is_some())
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            id if id < self.front() => Node::Module(self.boot_module(disk, cx)),
            id if id == self.front() => {
                self.plan_drill(cx);
                Node::Front(Box::default())
            }
            id if id == self.workshop() => Node::Workshop(Vec::new()),
            _ => self.boot_client(cx),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Module(module), Message::Restore(cause)) if module.state == State::Halted(cause) => {
                self.come_back(module, disk, cx)
            }
            (Node::Module(module), _) if module.is_halted() => {}
            (Node::Module(module), Message::Work(job)) => self.on_work(module, job, cx),
            (Node::Module(module), Message::Stop(cause)) => self.halt(module, disk, cause, cx),
            (Node::Module(module), Message::Advertisement { priority, is_starting }) => {
                self.on_advertisement(module, from, priority, is_starting, cx)
            }
            (Node::Module(module), Message::Drill(spare, id)) => self.on_drill(module, spare, id, cx),
            (Node::Front(front), Message::Request(poison)) => self.dispatch(front, disk, from, poison, cx),
            (Node::Front(front), Message::Result(id)) => self.on_result(front, from, id, cx),
            (Node::Front(front), Message::Busy(id)) => self.on_busy(front, from, id, cx),
            (Node::Front(front), Message::Alive(id)) => front.credit(from, id, cx),
            (Node::Front(front), Message::Advertisement { priority, is_starting: false }) => {
                front.follow(from, priority, cx)
            }
            (Node::Client(last), Message::Answer(ok)) => *last = Some(ok),
            (Node::Workshop(queue), Message::Call) => self.on_call(queue, from, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Module(module), Timer::Work) => self.finish_job(module, disk, cx),
            (Node::Module(module), Timer::Advertise) => self.on_interval(module, disk, cx),
            (Node::Module(module), Timer::MasterDown) => self.on_silence(module, disk, cx),
            (Node::Module(module), Timer::Start) => self.finish_start(module, disk, cx),
            (Node::Module(module), Timer::SideStart) => self.work_aside(module, cx),
            (Node::Module(module), Timer::DrillEnd) => module.hides_from = None,
            (Node::Module(module), Timer::Restart) => self.come_back(module, disk, cx),
            (Node::Module(module), Timer::Wear) => self.wear_out(module, disk, cx),
            (Node::Module(_), Timer::Call) => self.call_workshop(cx),
            (Node::Front(front), Timer::Deadline(id)) => self.on_deadline(front, id, cx),
            (Node::Front(front), Timer::Drill) => self.begin_drill(front, disk, cx),
            (Node::Front(front), Timer::DrillEnd) => front.fail_drill(cx),
            (Node::Client(_), Timer::Next) => self.ask(cx),
            (Node::Workshop(queue), Timer::Repair(id)) => self.finish_repair(queue, id, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, _: &mut Disk, request: Ask, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::Client(_), Ask::Work) => cx.send(self.front(), Message::Request(None)),
            (Node::Client(_), Ask::Poison(version)) => cx.send(self.front(), Message::Request(Some(version))),
            (Node::Module(module), Ask::Retire) => self.retire(module, cx),
            (_, Ask::Trip(room)) => self.tell_room(room, Message::Stop(Cause::Room(room)), cx),
            (_, Ask::Restore(room)) => self.tell_room(room, Message::Restore(Cause::Room(room)), cx),
            _ => {}
        }
    }

    /// The roles are the first active module, the first spare, and the front end.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let plays = |node: &Option<&Node>| match (role, node) {
            (0, Some(Node::Module(module))) => module.state == State::Active,
            (1, Some(Node::Module(module))) => module.state == State::Backup,
            (2, Some(Node::Front(_))) => true,
            _ => false,
        };
        nodes.iter().position(plays).map(|at| NodeId(at as u16))
    }
}
