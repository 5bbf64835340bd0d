//! The election of VRRP ([RFC 9568]), extended by a start that takes time and may fail. The RFC calls a spare a
//! backup. Its predecessor, RFC 5798, called the active module the master.
//!
//! The active module sends a heartbeat, or *advertisement*, in every interval. A spare starts after three silent
//! intervals plus its *skew*, which is shorter for a higher priority. With `preempts`, it also displaces an active
//! module of lower priority. `cx.lie()` is a module's hidden defect: `STUCK` is a hung worker, and `OFF` a disabled
//! takeover.
//!
//! [RFC 9568]: https://www.rfc-editor.org/rfc/rfc9568

use super::{Cause, Disk, Message, Module, Note, OFF, Redundancy, STUCK, State, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};

/// The priority that a module advertises when it resigns.
pub(super) const RESIGNS: u8 = 0;

/// The priority of a module. No two modules have the same.
pub fn priority(id: NodeId) -> u8 {
    [200, 150, 100, 90, 80, 70, 60].get(id.index()).copied().unwrap_or(1)
}

impl Redundancy {
    /// The extra wait that lets higher priorities go first (RFC 9568, section 6.1).
    pub fn skew(&self, id: NodeId) -> Micros {
        let scaled = (256 - u64::from(priority(id))) * self.interval.0;
        if self.variants.has(Variant::LongSkew) {
            return Micros(scaled);
        }
        Micros(scaled / 256)
    }

    /// The silence after which a spare takes over (RFC 9568, section 6.1).
    pub fn master_down(&self, id: NodeId) -> Micros {
        Micros(3 * self.interval.0) + self.skew(id)
    }

    /// An upper bound on the timeout and start of any spare.
    pub fn takeover_max(&self) -> Micros {
        Micros(4 * self.interval.0) + self.start
    }

    /// An advertisement reaches a spare (RFC 9568, section 6.4.2) or a rival (RFC 9568, section 6.4.3).
    pub(super) fn on_advertisement(
        &self,
        module: &mut Module,
        from: NodeId,
        their_priority: u8,
        is_starting: bool,
        cx: &mut Cx<Self>,
    ) {
        let me = cx.me();
        if self.variants.has(Variant::IgnoresItself) && from == me {
            return;
        }
        let is_higher = their_priority > priority(me);
        match module.state {
            State::Backup if their_priority == RESIGNS => cx.arm(Timer::MasterDown, self.skew(me)),
            State::Backup if is_higher || !self.preempts => cx.arm(Timer::MasterDown, self.master_down(me)),
            State::Starting | State::Active if their_priority == RESIGNS => self.advertise(module, cx),
            // Without preemption, a starting module also yields to a lower priority that is already active.
            State::Starting if is_higher || !(is_starting || self.preempts) => self.step_down(module, cx),
            // The active module keeps serving until its successor can work.
            State::Active if is_starting || self.variants.has(Variant::NeverYields) => {}
            // `hides_from` is the spare under test in a drill, which is meant to take over.
            State::Active if is_higher || module.hides_from == Some(from) => self.step_down(module, cx),
            // The rival has the lower priority, and yields when it hears this.
            State::Active => cx.send(from, Message::Advertisement { priority: priority(me), is_starting: false }),
            _ => {}
        }
    }

    /// The active module has been silent for too long, so this spare starts (RFC 9568, section 6.4.2).
    pub(super) fn on_silence(&self, module: &mut Module, disk: &mut Disk, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::NeverPromotes) || cx.lie() == OFF {
            cx.note(Note::Ignores);
            return cx.arm(Timer::MasterDown, self.master_down(cx.me()));
        }
        module.state = State::Starting;
        if self.start == Micros::ZERO {
            return self.finish_start(module, disk, cx);
        }
        cx.note(Note::Starts);
        cx.arm(Timer::Start, self.start);
        self.advertise(module, cx);
    }

    /// The start ends. After a failed start, the next spare gets its turn.
    pub(super) fn finish_start(&self, module: &mut Module, disk: &mut Disk, cx: &mut Cx<Self>) {
        if self.fails_self_test(cx) || !cx.random().chance_ppm(self.start_ok_ppm) {
            return self.halt(module, disk, Cause::Broken, cx);
        }
        cx.note(Note::TookOver);
        self.activate(module, cx);
    }

    /// The next advertisement is due (RFC 9568, section 6.4.3). A module with a hung worker resigns instead.
    pub(super) fn on_interval(&self, module: &mut Module, disk: &mut Disk, cx: &mut Cx<Self>) {
        if self.fails_self_test(cx) {
            return self.halt(module, disk, Cause::Broken, cx);
        }
        self.advertise(module, cx);
    }

    fn fails_self_test(&self, cx: &Cx<Self>) -> bool {
        self.tests_itself && cx.lie() == STUCK
    }

    /// The active module hands over on request (RFC 9568, section 6.4.3).
    pub(super) fn retire(&self, module: &mut Module, cx: &mut Cx<Self>) {
        if self.is_standby && module.state == State::Active {
            self.resign(cx);
            self.step_down(module, cx);
        }
    }

    fn step_down(&self, module: &mut Module, cx: &mut Cx<Self>) {
        module.state = State::Backup;
        module.hides_from = None;
        cx.disarm(Timer::Advertise);
        cx.disarm(Timer::Start);
        cx.arm(Timer::MasterDown, self.master_down(cx.me()));
        cx.note(Note::Yields);
    }

    pub(super) fn advertise(&self, module: &Module, cx: &mut Cx<Self>) {
        let is_starting = module.state == State::Starting;
        self.announce(priority(cx.me()), is_starting, module.hides_from, cx);
        cx.arm(Timer::Advertise, self.interval);
    }

    /// Priority zero tells the spares to wait only for their skew.
    pub(super) fn resign(&self, cx: &mut Cx<Self>) {
        let (is_starting, except) = (false, None);
        self.announce(RESIGNS, is_starting, except, cx);
    }

    fn announce(&self, priority: u8, is_starting: bool, except: Option<NodeId>, cx: &mut Cx<Self>) {
        for to in self.module_ids().chain([self.front()]) {
            if to != cx.me() && Some(to) != except {
                cx.send(to, Message::Advertisement { priority, is_starting });
            }
        }
    }
}
