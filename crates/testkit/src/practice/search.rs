//! Generates random runs, whose steps are searched for practice questions.

use super::run::{Plan, Run};
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId, Random};
use kit::session::words::{self, NamesOf};
use kit::session::{Params, Session};
use practice::Practice;

/// The longest delay of a message, and the time after the last act, as multiples of the longest gap between acts.
const DELAY_GAPS: u64 = 4;
const FINAL_GAPS: u64 = 4;

/// A random act. Its target is drawn from those that it can hit.
#[derive(Copy, Clone, Debug)]
pub enum Act {
    /// One of the requests that the lesson offers.
    Request,
    /// This act, in the syntax of scripts and without a time: `"crash leader"`, `"request C1 put x 1"`.
    Line(&'static str),
    /// A server crashes.
    Crash,
    /// A node restarts.
    Restart,
    /// Any node pauses.
    Pause,
    /// A node resumes.
    Resume,
    /// The servers are split in two, and clients keep their links.
    Partition,
    /// One direction of any link is cut.
    Cut,
    /// All cuts are healed.
    Heal,
    /// A message is lost. Like the next two acts, this waits until one is in flight.
    Drop,
    /// A message arrives twice.
    Duplicate,
    /// A message is late, by up to four times the search's longest gap.
    Delay,
    /// Any armed timer fires early.
    Fire,
    /// A node begins to lie.
    Lie,
}

/// How to make random runs for some kinds. A kind may have several searches.
#[derive(Copy, Clone, Debug)]
pub struct Search {
    pub(super) kinds: &'static [&'static str],
    settings: &'static str,
    opening: &'static str,
    acts: &'static [Act],
    acts_max: u64,
    gap_max: Micros,
}

impl Search {
    /// Runs with the default parameters, and up to 12 requests and common faults, at most 100 ms apart.
    pub const fn of(kinds: &'static [&'static str]) -> Self {
        use Act::{Crash, Delay, Drop, Duplicate, Heal, Partition, Request, Restart};
        let acts = &[Request, Request, Request, Crash, Restart, Restart, Partition, Heal, Drop, Duplicate, Delay];
        Self { kinds, settings: "", opening: "", acts, acts_max: 12, gap_max: Micros::from_ms(100) }
    }

    /// Sets parameters: `"nodes=3 pre_vote=on"`.
    pub const fn settings(self, settings: &'static str) -> Self {
        Self { settings, ..self }
    }

    /// Begins each run with this script. For a claim, `"0ms latency all fixed 10ms"` makes twins much more common.
    pub const fn opening(self, opening: &'static str) -> Self {
        Self { opening, ..self }
    }

    /// Draws from these acts. Repeat one to make it more likely.
    pub const fn acts(self, acts: &'static [Act]) -> Self {
        Self { acts, ..self }
    }

    /// Sets the most random acts in a run.
    pub const fn acts_max(self, acts_max: u64) -> Self {
        Self { acts_max, ..self }
    }

    /// Sets the longest time between two acts. A run goes on for four times as long after its last.
    pub const fn gap_max_ms(self, ms: u64) -> Self {
        Self { gap_max: Micros::from_ms(ms), ..self }
    }
}

/// A search whose texts have been parsed.
pub struct Generator {
    search: Search,
    pub opening: Plan,
    session: Box<Session>,
    pub nodes: Vec<NodeId>,
    servers: Vec<NodeId>,
}

impl Generator {
    /// A generator for each search that lists `kind`.
    pub fn all(practice: &Practice, searches: &[Search], kind: &str) -> Vec<Self> {
        let own = searches.iter().filter(|it| it.kinds.contains(&kind));
        let all = Vec::from_iter(own.map(|it| Self::new(practice, *it)));
        assert!(!all.is_empty(), "{kind} has no search");
        all
    }

    fn new(practice: &Practice, search: Search) -> Self {
        let specs = practice.lesson.params;
        let mut params = Params::defaults(specs);
        for setting in search.settings.split_whitespace() {
            let set = |(key, word)| params.with(specs, key, specs.iter().find(|it| it.key == key)?.parse(word)?).ok();
            params = setting.split_once('=').and_then(set).unwrap_or_else(|| panic!("`{setting}` is no valid setting"));
        }
        let mut session = (practice.lesson.open)(params.clone(), 0).expect("the settings fit together");
        let script = words::parse(search.opening, &NamesOf(&session)).expect("the opening is a script");
        words::play(&mut session, &script).expect("the opening can be played");
        let acts = session.script().0.into_iter().map(|it| (it.at, it.input)).collect();
        let nodes = session.nodes();
        Self {
            search,
            opening: Plan { params, seed: 0, acts, end: session.status().now },
            servers: nodes.iter().filter(|(_, _, is_server)| *is_server).map(|(id, ..)| *id).collect(),
            nodes: nodes.iter().map(|(id, ..)| *id).collect(),
            session,
        }
    }

    /// Plays `start` and then random acts, and shows each step to `visit`.
    pub fn play(&self, practice: &Practice, start: Plan, random: &mut Random, visit: &mut dyn FnMut(&Run)) {
        let mut run = Run::new(practice, start);
        let mut play_for = |run: &mut Run, span: Micros| {
            run.plan.end += span;
            while run.step() {
                visit(run);
            }
        };
        let Search { acts, acts_max, gap_max, .. } = self.search;
        for _ in 0..random.between(acts_max.div_ceil(3), acts_max) {
            play_for(&mut run, self.gap(random));
            let Some(act) = pick(acts, random) else { break };
            let mut input = self.draw(act, &run, random);
            // With no message in flight, try once more after the next event.
            if let (None, Act::Drop | Act::Duplicate | Act::Delay, Some(at)) = (&input, act, run.simulation.next_at()) {
                let wait = at - run.plan.end.min(at);
                play_for(&mut run, wait);
                input = self.draw(act, &run, random);
            }
            run.plan.acts.extend(input.map(|input| (run.plan.end, input)));
        }
        play_for(&mut run, Micros(gap_max.0 * FINAL_GAPS));
    }

    /// A random wait before the next act, in whole milliseconds. Short waits are favoured, since they interrupt an
    /// exchange of messages.
    fn gap(&self, random: &mut Random) -> Micros {
        const DIVISORS: [u64; 4] = [1, 1, 4, 12];
        let divisor = DIVISORS[random.below(DIVISORS.len() as u64) as usize];
        let most_ms = self.search.gap_max.0 / 1_000 / divisor;
        Micros::from_ms(random.between(1, most_ms))
    }

    /// One of the search's acts that is possible now.
    pub(crate) fn draw_any(&self, run: &Run, random: &mut Random) -> Option<Input> {
        self.draw(pick(self.search.acts, random)?, run, random)
    }

    /// A random input of this kind that is possible now; `None` if there is none.
    fn draw(&self, act: Act, run: &Run, random: &mut Random) -> Option<Input> {
        let on_nodes = |nodes: &[NodeId], fault| Vec::from_iter(nodes.iter().map(|id| Input::node(*id, fault)));
        let offered =
            |is_wanted: fn(&Input) -> bool| Vec::from_iter(run.simulation.offers().into_iter().filter(is_wanted));
        let on_messages = |fault| {
            let retarget = |it| if let Input::Message(id, _) = it { Some(Input::Message(id, fault)) } else { None };
            Vec::from_iter(run.simulation.offers().into_iter().filter_map(retarget))
        };
        let mut inputs = match act {
            Act::Request => offered(|it| matches!(it, Input::Request(..))),
            Act::Fire => offered(|it| matches!(it, Input::FireTimer(..))),
            // Lies are the only node faults among the offers.
            Act::Lie => offered(|it| matches!(it, Input::Node(..))),
            Act::Line(line) => self.parse(line),
            Act::Crash => on_nodes(&self.servers, NodeFault::Crash),
            Act::Restart => on_nodes(&self.nodes, NodeFault::Restart),
            Act::Pause => on_nodes(&self.nodes, NodeFault::Pause),
            Act::Resume => on_nodes(&self.nodes, NodeFault::Resume),
            Act::Partition => {
                let sides: (Vec<_>, Vec<_>) = self.servers.iter().partition(|_| random.below(2) == 0);
                let is_split = !sides.0.is_empty() && !sides.1.is_empty();
                Vec::from_iter(is_split.then(|| Input::Partition(vec![sides.0, sides.1])))
            }
            Act::Cut => vec![Input::Cut(pick(&self.nodes, random)?, pick(&self.nodes, random)?)],
            Act::Heal => vec![Input::HealAll],
            Act::Drop => on_messages(MessageFault::Drop),
            Act::Duplicate => on_messages(MessageFault::Duplicate),
            Act::Delay => on_messages(MessageFault::Delay(Micros(self.gap(random).0 * DELAY_GAPS))),
        };
        inputs.retain(|input| run.simulation.allows(input));
        pick(&inputs, random)
    }

    fn parse(&self, line: &str) -> Vec<Input> {
        let script = words::parse(&format!("0ms {line}"), &NamesOf(&self.session));
        let input = |timed: words::TimedAct| match timed.act {
            words::Act::Input(input) => input,
            words::Act::Fire(..) => panic!("`{line}` names a timer: use Act::Fire"),
        };
        script.unwrap_or_else(|error| panic!("`{line}`: {error}")).acts.into_iter().map(input).collect()
    }
}

pub fn pick<T: Clone>(items: &[T], random: &mut Random) -> Option<T> {
    items.get(random.below(items.len() as u64) as usize).cloned()
}
