//! A style of plan in which single messages come very late: each is held or copied, and delivered just after a restart,
//! a wipe or a change of leader. Clients crash too.
//!
//! Only a run can tell which messages there are. So the plan is drawn while a copy of the world, the *rehearsal*, plays
//! it. The result is an ordinary plan, which takes the same steps when it is played again.

use engine::explore::Planned;
use engine::explore::random::{Plan, Setting};
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Payload, Random, Target};

/// The random stream of this style, separate from those of worlds and other plans.
const STREAM: u64 = 1 << 52;
/// No message is held after a rehearsal has taken this many steps.
const STEPS_MAX: u32 = 2_500;

/// A world that plays a plan while it is drawn, without the lesson's types.
pub(super) trait Rehearsal {
    fn steps(&self) -> u32;
    fn next_at(&self) -> Option<Micros>;
    /// Takes the next step if it is due by this time.
    fn step_by(&mut self, until: Micros) -> bool;
    /// Applies an input if it is allowed. Returns it with the node that it hit in the place of a role.
    fn apply(&mut self, input: &Input, at: Micros) -> Option<Input>;
    /// What has happened since the last call.
    fn take_events(&mut self) -> Vec<Event>;
    /// The message that was sent last of those in flight.
    fn newest_message(&self) -> Option<MessageId>;
    fn player(&self, role: u8) -> Option<NodeId>;
    fn requests(&self) -> Vec<(NodeId, Payload)>;
}

pub(super) enum Event {
    Booted,
    Sent(Sent),
}

#[derive(Copy, Clone)]
pub(super) struct Sent {
    pub message: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    /// Equal for messages of one kind.
    pub kind: u64,
}

/// What a held message waits for.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Cue {
    /// A restart, a wipe or a change of leader.
    Change,
    /// After such a change: its receiver's next message to its sender, whose answer it might pass for.
    Question,
}

struct Draw<'a> {
    world: Box<dyn Rehearsal>,
    random: Random,
    setting: &'a Setting,
    now: Micros,
    /// When faults end.
    end: Micros,
    /// The acts to come, in order of time.
    agenda: Vec<Planned>,
    done: Vec<Planned>,
    held: Vec<(Sent, Cue)>,
    /// How many messages of each kind were sent.
    counts: Vec<(u64, u64)>,
    /// The larger it is, the fewer messages are held.
    rarity: u64,
    wipes_left: u64,
    players: Vec<Option<NodeId>>,
}

/// Thins out the faults of `plan`, and adds late messages, restarts and at most `wipes_max` wipes. The world stands at
/// the time `now`. Returns the time up to which messages were held.
pub(super) fn add_late_messages(plan: &mut Plan, world: Box<dyn Rehearsal>, options: &Options<'_>) -> Micros {
    let mut random = Random::stream(options.seed, STREAM);
    // A cut loses the messages that are held, so most plans have few other faults.
    let kept_percent = [0, 0, 20, 100][random.below(4) as usize];
    let mut agenda = core::mem::take(&mut plan.acts);
    agenda.retain(|act| act.at >= plan.quiet_from || random.below(100) < kept_percent);
    let mut draw = Draw {
        players: options.setting.roles.iter().map(|role| world.player(*role)).collect(),
        world,
        rarity: 1 << random.below(5),
        random,
        setting: options.setting,
        now: options.now,
        end: plan.quiet_from,
        agenda,
        done: Vec::new(),
        held: Vec::new(),
        counts: Vec::new(),
        wipes_left: options.wipes_max,
    };
    draw.rehearse();
    for (sent, _) in core::mem::take(&mut draw.held) {
        draw.schedule(draw.end, Input::Message(sent.message, MessageFault::Release));
    }
    plan.acts = [draw.done, draw.agenda].concat();
    draw.now
}

pub(super) struct Options<'a> {
    pub seed: u64,
    pub setting: &'a Setting,
    pub now: Micros,
    pub wipes_max: u64,
}

impl Draw<'_> {
    /// Plays from one time at which something happens to the next. As in any plan, events come before the acts of their
    /// time.
    fn rehearse(&mut self) {
        let last_step = self.world.steps() + STEPS_MAX;
        let mut request_at = self.now;
        loop {
            let act_at = self.agenda.first().map_or(self.end, |act| act.at);
            let at = self.world.next_at().unwrap_or(self.end).min(act_at).min(request_at);
            if at >= self.end {
                return;
            }
            self.now = at.max(self.now);
            while self.world.steps() < last_step && self.world.step_by(self.now) {}
            if self.world.steps() >= last_step {
                return;
            }
            if request_at <= self.now {
                self.request();
                request_at = self.now + self.up_to(self.setting.pace.0 / 2) + Micros(1);
            } else if act_at <= self.now {
                let act = self.agenda.remove(0);
                self.act(&act.input, act.undo_after);
            }
            self.follow_events();
        }
    }

    /// Applies an input now. False if it is refused, or if an event is due first.
    fn act(&mut self, input: &Input, undo_after: Option<Micros>) -> bool {
        if self.world.next_at().is_some_and(|at| at <= self.now) {
            return false;
        }
        let Some(input) = self.world.apply(input, self.now) else {
            return false;
        };
        if let Some((after, undo)) = undo_after.zip(input.undo()) {
            self.schedule(self.now + after, undo);
        }
        self.done.push(Planned::once(self.now, input));
        true
    }

    fn schedule(&mut self, at: Micros, input: Input) {
        let at = at.min(self.end);
        self.agenda.insert(self.agenda.partition_point(|act| act.at <= at), Planned::once(at, input));
    }

    fn request(&mut self) {
        let mut requests = self.world.requests();
        if !requests.is_empty() {
            let (node, request) = requests.swap_remove(self.random.below(requests.len() as u64) as usize);
            self.act(&Input::Request(node, request), None);
        }
    }

    fn follow_events(&mut self) {
        let mut has_changed = false;
        for (role, before) in self.setting.roles.iter().zip(&mut self.players) {
            let player = self.world.player(*role);
            has_changed |= player.is_some() && player != *before;
            *before = player;
        }
        let events = self.world.take_events();
        if has_changed || events.iter().any(|event| matches!(event, Event::Booted)) {
            self.on_change();
        }
        for event in events {
            if let Event::Sent(sent) = event {
                self.on_sent(sent);
            }
        }
    }

    /// Each held message is delivered soon, or at its receiver's next question, or waits for a further change.
    fn on_change(&mut self) {
        for (sent, cue) in core::mem::take(&mut self.held) {
            match self.random.below(3) {
                0 => self.deliver_soon(sent),
                1 => self.held.push((sent, Cue::Question)),
                _ => self.held.push((sent, cue)),
            }
        }
    }

    fn on_sent(&mut self, sent: Sent) {
        let answers = |(old, cue): &(Sent, Cue)| *cue == Cue::Question && (old.from, old.to) == (sent.to, sent.from);
        if let Some(index) = self.held.iter().position(answers) {
            let (old, _) = self.held.remove(index);
            self.schedule(self.now, Input::Message(old.message, MessageFault::DeliverNow));
        }
        // The chance falls with each message of a kind, so that heartbeats do not crowd out the rare kinds.
        if !self.counts.iter().any(|(kind, _)| *kind == sent.kind) {
            self.counts.push((sent.kind, 0));
        }
        let (_, count) = self.counts.iter_mut().find(|(kind, _)| *kind == sent.kind).expect("it was just added");
        *count += 1;
        if self.random.below(self.rarity * (*count + 4).min(40)) == 0 {
            self.hold(sent);
        }
    }

    /// Holds the message or a copy of it, and often brings about the change that it waits for.
    fn hold(&mut self, mut sent: Sent) {
        if self.random.below(2) == 0 && self.act(&Input::Message(sent.message, MessageFault::Duplicate), None) {
            sent.message = self.world.newest_message().unwrap_or(sent.message);
        }
        if !self.act(&Input::Message(sent.message, MessageFault::Hold), None) {
            return;
        }
        let leader = self.setting.roles.first().and_then(|role| self.world.player(*role));
        match self.random.below(6) {
            0 => return self.deliver_soon(sent),
            1 => self.restart(sent.from),
            2 => self.restart(sent.to),
            3 => self.restart(leader.unwrap_or(sent.to)),
            _ => {}
        }
        self.held.push((sent, Cue::Change));
    }

    fn restart(&mut self, id: NodeId) {
        let crash_at = self.now + self.delay();
        let restart_at = crash_at + self.delay();
        let mut restart = NodeFault::Restart;
        if self.wipes_left > 0 && self.random.below(2) == 0 {
            self.wipes_left -= 1;
            restart = NodeFault::RestartWiped;
        }
        self.schedule(crash_at, Input::Node(Target::Node(id), NodeFault::Crash));
        self.schedule(restart_at, Input::Node(Target::Node(id), restart));
    }

    fn deliver_soon(&mut self, sent: Sent) {
        let at = self.now + self.delay();
        self.schedule(at, Input::Message(sent.message, MessageFault::DeliverNow));
    }

    /// A span between a few messages' delays and the time for several recoveries.
    fn delay(&mut self) -> Micros {
        let pace = self.setting.pace.0;
        let max_us = [pace / 100, pace / 10, pace, pace * 3][self.random.below(4) as usize];
        self.up_to(max_us)
    }

    fn up_to(&mut self, max_us: u64) -> Micros {
        Micros(self.random.between(0, max_us))
    }
}
