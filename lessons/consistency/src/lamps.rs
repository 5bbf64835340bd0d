//! The lamps, which judge the clients' history with the checkers of `netsplit lin`. They know nothing of the protocol.
//!
//! There is a lamp for each consistency level, which is lit until the history violates that level. Each has a property,
//! such as `not-causal`, whose monitor records the history and checks it after every read. That property is `Pending`
//! while no violation is found, and `Unclaimed` once the history can no longer be judged.

use crate::protocol::{Level, Note, Store};
use crate::store::{Step, copies_agree};
use engine::checks::consistency::{self, Access, AccessKind, INITIAL};
use engine::checks::linearizable::register::Register;
use engine::checks::linearizable::{self, Answer, Limits, Operation, Told, judged, register_input, register_output};
use engine::checks::{Monitor, Verdict, Watch};
use engine::i18n::{Lang, Text};
use engine::protocols::register::{Command, Key, Reply, Value};
use engine::sim::{NodeId, Record, What, World};
use kit::scene::Lamp;
use kit::stateful_note_monitor;

// The indexes of the lamps on the stage.
pub const LINEARIZABLE: usize = 0;
pub const SEQUENTIAL: usize = 1;
pub const CAUSAL: usize = 2;
pub const COPIES_AGREE: usize = 3;

/// The longest history that is judged. With three clients, no search of so many operations comes near `LIMITS`.
const OPERATIONS_MAX: usize = 100;
const LIMITS: Limits<'static> = Limits { effort: 0, ..Limits::of(1_000_000) };

/// For each lamp that judges the history: its level, and the id, name and description of the property that puts it out.
#[rustfmt::skip]
const LAMPS: [(Level, &str, Text, Text); 3] = [
    (Level::Linearizable, "not-linearizable", Text::new("Not linearizable", "不可线性化"), Text::new(
        "No single order of the operations respects real time and explains every read.", "没有哪种操作顺序既符合真实时间，又能解释每次读取。")),
    (Level::Sequential, "not-sequential", Text::new("Not sequential", "不满足顺序一致性"), Text::new(
        "No single order of the operations keeps each client's order and explains every read.", "没有哪种操作顺序既保持各客户端自己的顺序，又能解释每次读取。")),
    (Level::Causal, "not-causal", Text::new("Not causal", "不满足因果一致性"), Text::new(
        "A read misses a write that it causally follows.", "有一次读取漏掉了因果上在它之前的写入。")),
];

#[derive(Copy, Clone, Hash)]
struct Call {
    client: NodeId,
    command: Command,
    /// The number of the record at which it began.
    called: u32,
    /// The number of the record at which it ended, and the value that it read or wrote.
    answer: Option<(u32, Option<Value>)>,
}

/// The operations of the clients, in the order of their calls.
#[derive(Clone, Hash, Default)]
pub struct History {
    calls: Vec<Call>,
    /// Whether recording has stopped, because the history grew too long or a value was written twice.
    pub is_cut_short: bool,
}

impl History {
    /// Adds the operations in these records. Returns whether a read has ended, since nothing else can put a lamp out.
    pub fn record<'a>(&mut self, records: impl IntoIterator<Item = &'a Record<Store>>) -> bool {
        let mut has_read = false;
        for record in records {
            match record.what {
                _ if self.is_cut_short => break,
                What::Noted { node: client, note: Note::Began(command) } => {
                    // Only a client that has lost its disk writes a value again.
                    let is_repeat =
                        matches!(command, Command::Put { .. }) && self.calls.iter().any(|it| it.command == command);
                    self.is_cut_short = is_repeat || self.calls.len() == OPERATIONS_MAX;
                    let call = Call { client, command, called: record.id.0, answer: None };
                    if !self.is_cut_short {
                        self.calls.push(call);
                    }
                }
                What::Noted { node, note: Note::Finished(command, value) } => {
                    if let Some(call) = self.calls.iter_mut().rfind(|it| it.client == node) {
                        call.answer = Some((record.id.0, value));
                    }
                    has_read |= matches!(command, Command::Get { .. });
                }
                _ => {}
            }
        }
        has_read
    }

    /// Whether the operations on these keys are known not to meet a level.
    pub fn fails(&self, level: Level, keys: &[Key]) -> bool {
        let calls = self.calls.iter().filter(|it| keys.contains(&it.command.key()));
        let accesses: Vec<Access> = calls.clone().filter_map(access).collect();
        let report = match level {
            Level::Eventual => None,
            Level::Causal => consistency::causal(&accesses, &LIMITS).ok(),
            Level::Sequential => Some(consistency::sequential(&accesses, &LIMITS)),
            Level::Linearizable => {
                let history = calls.map(operation).unzip();
                let report = judged(&Register::default(), &history, LIMITS.configurations).report;
                return matches!(report.verdict, linearizable::Verdict::Not(_));
            }
        };
        report.is_some_and(|it| matches!(it.verdict, consistency::Verdict::Violated(..)))
    }
}

/// A call as the causal and sequential checkers take it; `None` for an unanswered read.
fn access(call: &Call) -> Option<Access> {
    let (kind, value) = match (call.command, call.answer) {
        (Command::Put { value, .. }, Some(_)) => (AccessKind::Write, value),
        (Command::Put { value, .. }, None) => (AccessKind::UnknownWrite, value),
        (_, Some((_, found))) => (AccessKind::Read, found.unwrap_or(INITIAL)),
        (_, None) => return None,
    };
    Some(Access { client: call.client.0.into(), key: call.command.key().0.into(), value, kind })
}

/// A call as the linearizability checker takes it.
fn operation(call: &Call) -> (Operation<Register>, Key) {
    let (key, input) = register_input(&call.command);
    let answer = call.answer.and_then(|(at, value)| {
        let is_read = matches!(call.command, Command::Get { .. });
        let reply = if is_read { Reply::Value(value) } else { Reply::Written };
        match register_output(&reply) {
            Told::Answer(output) => Some(Answer { at: at.into(), output }),
            _ => None,
        }
    });
    let (client, called) = (call.client.0.into(), call.called.into());
    (Operation { client, called, input, answer }, key)
}

/// A monitor that hits when the lamp with the index `LAMP` goes out.
pub fn goes_out<const LAMP: usize>() -> impl Monitor<Store> {
    stateful_note_monitor(|history: &mut History, _, step: Step| {
        let (level, _, _, description) = &LAMPS[LAMP];
        (history.record(step) && history.fails(*level, &crate::protocol::KEYS)).then(|| description.clone())
    })
}

fn is_cut_short(history: &mut History, _: &World<Store>, step: Step) -> Option<Text> {
    history.record(step);
    history.is_cut_short.then_some(Text::new(
        "the lamps judge at most 100 operations, with no value written twice.",
        "灯最多只判断 100 个操作，而且同一个值不能写两次。",
    ))
}

/// For each lamp, the property that puts it out.
pub fn properties() -> [Watch<Store>; 3] {
    fn watch<const LAMP: usize>() -> Watch<Store> {
        let (_, id, name, description) = LAMPS[LAMP].clone();
        Watch::sometimes(id, name, description, goes_out::<LAMP>()).unless(stateful_note_monitor(is_cut_short))
    }
    [watch::<LINEARIZABLE>(), watch::<SEQUENTIAL>(), watch::<CAUSAL>()]
}

/// A lamp is lit until a violation of its level is found. If the history is cut short first, its state is unknown.
pub fn lamps(world: &World<Store>, properties: &[Watch<Store>], lang: Lang) -> Vec<Lamp> {
    let is_lit = |lamp: usize| {
        let (_, property_id, ..) = &LAMPS[lamp];
        match properties.iter().find(|it| it.id == *property_id)?.verdict {
            Verdict::Unclaimed(..) => None,
            ref verdict => Some(*verdict == Verdict::Pending),
        }
    };
    vec![
        Lamp::new(lang.pick("linearizable", "可线性化"), is_lit(LINEARIZABLE)),
        Lamp::new(lang.pick("sequential", "顺序一致"), is_lit(SEQUENTIAL)),
        Lamp::new(lang.pick("causal", "因果一致"), is_lit(CAUSAL)),
        Lamp::new(lang.pick("copies agree", "副本相同"), Some(copies_agree(world))),
    ]
}
