//! PBFT's properties: honest replicas agree, and the client gets a result. Both are guaranteed only while at most f
//! replicas have ever lied or lost data.
//!
//! Three monitors check agreement. `disagreement` finds violations within that limit. `too_many_faulty` reports that
//! the limit is exceeded, and `disagreement_regardless` then lets the verdict say whether replicas did disagree.

use crate::PbftLesson as This;
use crate::protocol::lies;
use crate::protocol::{CLIENT, Message, Note, Pbft, Request, Value, required};
use crate::replicas::{Step, client, executed, lies, replica};
use crate::setup::BROKEN;
use engine::checks::{Kind, Watch};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, say, text};
use engine::sim::{Input, Micros, NodeFault, NodeId, Random, Record, What, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{
    PropertyRow, add_once, answers, ask, bilingual, data_loss, given, join_with, notes, property, settles,
    stateful_monitor,
};

#[rustfmt::skip]
const AGREEMENT: PropertyRow = ("agreement", Kind::Always, Text::new("Honest replicas agree", "诚实的副本保持一致"), Text::new(
    "Honest replicas execute the same request, and the client accepts only what one of them has executed.",
    "诚实的副本执行同一个请求，客户端只接受其中某个副本执行过的请求。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("The client gets a result", "客户端终会得到结果"), Text::new(
    "After the last fault, the client has a result, once it has asked. A client that restarts must ask again.",
    "最后一次故障之后，客户端只要发出了请求，就会得到结果。重启过的客户端需要重新请求。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[Promise::new(
        "agreement",
        "No two honest replicas execute different requests.",
        "两个诚实的副本不会执行不同的请求。",
    )];
    const REQUEST_BYTES: usize = 32;
    const TOLERATE_WIPES: &'static [&'static str] = &["agreement"];
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[given!["liars" = "r2"], given!["nodes" = 5]];

    /// Without votes, nothing protects the agreement.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        !Self::protocol(params).votes
    }
    fn properties(_: &Params) -> Vec<Watch<Pbft>> {
        let agreement = stateful_monitor(|faulty: &mut Faulty, world, step| {
            disagreement(faulty, world, step).filter(|_| faulty.0.count_ones() <= world.protocol().f())
        });
        let has_result = |world: &World<Pbft>| client(world).is_some_and(|it| it.result.is_some());
        vec![
            property(AGREEMENT, agreement)
                .unless(stateful_monitor(too_many_faulty))
                .regardless(stateful_monitor(disagreement_regardless)),
            property(ANSWERED, settles(Text::new("The client has a result.", "客户端有了结果。"), has_result))
                .unless(stateful_monitor(too_many_faulty)),
        ]
    }

    fn tolerance(world: &World<Pbft>, pace: Micros) -> Option<Tolerance<Pbft>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }

    /// The one decision is made within a few messages of the request, so these faults are there from the start: a lie,
    /// a replica that nobody hears for some timeouts, and links that lose the first votes.
    fn further_faults(params: &Params, _: &Setting, random: &mut Random) -> Vec<Planned> {
        const UNHEARD_HALF_TIMEOUTS: u64 = 12;
        const CUT_HALF_TIMEOUTS: u64 = 1;
        let pbft = Self::protocol(params);
        // A fault is undone after so many halves of a timeout; with `None`, no end is planned.
        let at_once = |input, half_timeouts: Option<u64>| Planned {
            at: Micros::ZERO,
            input,
            undo_after: half_timeouts.map(|halves| Micros(pbft.timeout.0 * halves / 2)),
        };
        let random_replica = |random: &mut Random| NodeId(1 + random.below(pbft.replicas.into()) as u16);
        let three_times_in_four = |random: &mut Random| random.below(4) > 0;
        let may_lie = |id: &NodeId| pbft.liars & bit(*id) != 0;
        let mut plan = Vec::new();
        for id in pbft.replica_ids().filter(may_lie) {
            let lie = lies::ALL[random.below(lies::ALL.len() as u64) as usize];
            plan.extend(three_times_in_four(random).then(|| at_once(Input::node(id, NodeFault::Lie(lie)), None)));
        }
        if three_times_in_four(random) {
            let unheard = random_replica(random);
            plan.extend(
                pbft.replica_ids()
                    .filter(|id| *id != unheard)
                    .map(|id| at_once(Input::Cut(unheard, id), Some(UNHEARD_HALF_TIMEOUTS))),
            );
            let from = random_replica(random);
            let to = random_replica(random);
            plan.extend(
                (from != to && from != unheard).then(|| at_once(Input::Cut(from, to), Some(CUT_HALF_TIMEOUTS))),
            );
        }
        plan.push(at_once(ask(CLIENT, &Request::Send), None));
        plan
    }
}

/// A replica's bit in a set of replicas.
fn bit(id: NodeId) -> u32 {
    1 << id.0
}

/// The replica that lies in this record. One set to `HIDES_PROOF` or `AGAINST_PROOFS` is honest until it sends a false
/// message in a view change. The other lies change nearly all that a replica does, so any event that it handles counts.
fn liar(world: &World<Pbft>, record: &Record<Pbft>) -> Option<NodeId> {
    let id = record.node()?;
    let is_lie = match (world.slot(id)?.lie, &record.what) {
        (lies::HONEST, _) => false,
        (lies::HIDES_PROOF | lies::AGAINST_PROOFS, What::Sent { payload, .. }) => match &**payload {
            Message::ViewChange { proof: None, .. } => replica(world, id).prepared.is_some(),
            Message::NewView { value, changes, .. } => required(changes) == Some(value.other()),
            _ => false,
        },
        (lies::HIDES_PROOF | lies::AGAINST_PROOFS, _) => false,
        (_, what) => matches!(what, What::Delivered { .. } | What::Fired { .. }),
    };
    is_lie.then_some(id)
}

/// The replicas that have ever lied or lost data, as bits.
#[derive(Clone, Hash, Default)]
pub struct Faulty(u32);

impl Faulty {
    fn contains(&self, id: NodeId) -> bool {
        self.0 & bit(id) != 0
    }

    fn update(&mut self, world: &World<Pbft>, step: Step) {
        let lost_data = data_loss(world, step).map(|loss| loss.node);
        for id in lost_data.into_iter().chain(step.iter().filter_map(|record| liar(world, record))) {
            if id != CLIENT {
                self.0 |= bit(id);
            }
        }
    }

    fn disagreement(&self, world: &World<Pbft>, step: Step) -> Option<Text> {
        let honest = world.protocol().replica_ids().filter(|id| !self.contains(*id));
        let executor_of = |value| honest.clone().find(|id| executed(world, *id) == Some(value));
        if let Some((a, b)) = executor_of(Value::A).zip(executor_of(Value::B)) {
            return Some(text!(
                "R{} executed A and R{} executed B, and neither has lied.",
                "R{} 执行了 A，R{} 执行了 B，而两者都没有说过谎。",
                a.0,
                b.0
            ));
        }
        let value = answers(step).find_map(|(.., reply)| reply.filter(|value| executor_of(**value).is_none()))?;
        Some(text!(
            "The client accepted {value:?}, which no honest replica had executed.",
            "客户端接受了 {value:?}，而没有诚实的副本执行过它。"
        ))
    }
}

pub fn disagreement(faulty: &mut Faulty, world: &World<Pbft>, step: Step) -> Option<Text> {
    faulty.update(world, step);
    faulty.disagreement(world, step)
}

/// Hits on a disagreement however many replicas are faulty. A replica that only lost data counts as honest here, so the
/// monitor remembers what honest replicas executed: their disks may have lost it.
fn disagreement_regardless(
    (liars, executed_values): &mut (Faulty, Vec<Value>),
    world: &World<Pbft>,
    step: Step,
) -> Option<Text> {
    for id in step.iter().filter_map(|record| liar(world, record)) {
        liars.0 |= bit(id);
    }
    for (id, note) in notes(step) {
        if let Note::Executed(_, value) = note
            && !liars.contains(id)
        {
            add_once(executed_values, *value);
        }
    }
    let results_were_executed =
        answers(step).all(|(.., reply)| reply.is_none_or(|value| executed_values.contains(value)));
    let both_executed = (executed_values.len() > 1 && world.last_data_loss().is_some()).then_some(Text::new(
        "Both A and B were executed, each by a replica that had not lied.",
        "A 和 B 都被执行过，而执行它们的副本当时都没有说过谎。",
    ));
    // A result that was once executed is valid even if no disk shows it any more, so it is not checked again.
    let results_to_check: Step = if results_were_executed { &[] } else { step };
    liars.disagreement(world, results_to_check).or(both_executed)
}

/// Hits once more than f replicas have been set to lie or have lost data. `suspects` remembers them, as a bit set.
fn too_many_faulty(suspects: &mut u32, world: &World<Pbft>, step: Step) -> Option<Text> {
    let lost_data = data_loss(world, step).map(|loss| loss.node);
    for id in world.protocol().replica_ids().filter(|id| lies(world, *id) || lost_data == Some(*id)) {
        *suspects |= bit(id);
    }
    let count = suspects.count_ones();
    let all = world.protocol().replicas;
    let f = world.protocol().f();
    (count > f).then(|| {
        bilingual(|lang| {
            let ids = world.protocol().replica_ids().filter(|id| *suspects & bit(*id) != 0);
            let who = join_with(ids.map(|id| format!("R{}", id.0)), lang.pick(", ", "、"));
            say!(
                lang,
                "{count} of {all} replicas were set to lie or lost data ({who}), and the limit is {f}.",
                "{all} 个副本中有 {count} 个被设为说谎或丢过数据（{who}），而上限是 {f} 个。"
            )
        })
    })
}
