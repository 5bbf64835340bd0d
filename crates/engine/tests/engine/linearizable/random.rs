//! Generators of small histories. Operations run one at a time on the model, and each then gets a call time before its
//! effect and a return time after it. Some answers are dropped or falsified, so not every history is linearizable.

use netsplit_engine::checks::linearizable::{
    Answer, Bag, Bank, Counter, Lock, Model, Operation, Queue, Register, Set, Value, bag, bank, counter, lock, queue,
    register, set,
};
use proptest::collection::vec;
use proptest::prelude::*;

/// One operation of a history that is to be made.
#[derive(Clone, Debug)]
struct Plan<I, O> {
    input: I,
    /// How long before and after it took effect it was called and returned.
    before: u64,
    after: u64,
    fate: Fate<O>,
}

#[derive(Clone, Debug)]
enum Fate<O> {
    Answered,
    /// The answer is another one.
    Wrong(O),
    /// It took effect and its end is not known.
    Open,
    /// It took no effect, and its end is not known.
    Lost,
}

/// Histories of up to so many operations with these inputs and wrong answers.
pub fn histories<M: Model>(
    model: M,
    inputs: impl Strategy<Value = M::Input>,
    outputs: impl Strategy<Value = M::Output>,
    count_max: usize,
) -> impl Strategy<Value = Vec<Operation<M>>> {
    let fate = prop_oneof![
        8 => Just(Fate::Answered),
        2 => outputs.prop_map(Fate::Wrong),
        2 => Just(Fate::Open),
        1 => Just(Fate::Lost),
    ];
    // Half of the operations are short, so that many do not overlap.
    let span = || prop_oneof![0..6_u64, 0..30_u64];
    let plan = (inputs, span(), span(), fate);
    let plan = plan.prop_map(|(input, before, after, fate)| Plan { input, before, after, fate });
    vec(plan, 1..=count_max).prop_map(move |plans| build_history(&model, plans))
}

fn build_history<M: Model>(model: &M, plans: Vec<Plan<M::Input, M::Output>>) -> Vec<Operation<M>> {
    let mut state = model.start();
    let mut history = Vec::new();
    for (nth, plan) in (0..).zip(plans) {
        // An operation takes effect every 8 units: with spans of up to 60, several overlap, and some
        // begin when others end.
        let instant = 100 + nth * 8;
        let mut output = None;
        if !matches!(plan.fate, Fate::Lost) {
            let Some((to, answer)) = model.apply(&state, &plan.input) else {
                continue;
            };
            (state, output) = (to, Some(answer));
        }
        let output = match plan.fate {
            Fate::Wrong(output) => Some(output),
            Fate::Answered => output,
            Fate::Open | Fate::Lost => None,
        };
        history.push(Operation {
            client: 0,
            called: instant - plan.before,
            input: plan.input,
            answer: output.map(|output| Answer { at: instant + plan.after, output }),
        });
    }
    history
}

fn contents() -> impl Strategy<Value = register::Content> {
    prop_oneof![
        1 => Just(None),
        5 => (1..4_i64).prop_map(|n| Some(Value::Number(n))),
    ]
}

/// A register with read, write, and compare-and-set.
pub fn cas_register(count_max: usize) -> impl Strategy<Value = Vec<Operation<Register>>> {
    let inputs = prop_oneof![
        3 => Just(register::Input::Read),
        2 => contents().prop_map(register::Input::Write),
        3 => (contents(), contents()).prop_map(|(from, to)| register::Input::Cas(from, to)),
    ];
    let outputs =
        prop_oneof![contents().prop_map(register::Output::Holds), any::<bool>().prop_map(register::Output::Swapped),];
    histories(Register::default(), inputs, outputs, count_max)
}

fn texts() -> impl Strategy<Value = String> {
    prop_oneof![Just("a"), Just("b"), Just("ab"), Just("")].prop_map(str::to_owned)
}

/// A register with texts, numbers, and append.
pub fn store(count_max: usize) -> impl Strategy<Value = Vec<Operation<Register>>> {
    let content = prop_oneof![
        4 => texts().prop_map(|text| Some(Value::Text(text))),
        1 => contents(),
    ];
    let inputs = prop_oneof![
        4 => Just(register::Input::Read),
        4 => texts().prop_map(register::Input::Append),
        1 => content.prop_map(register::Input::Write),
        1 => contents().prop_map(|from| {
            register::Input::Cas(from, Some(Value::Text("b".to_owned())))
        }),
    ];
    let outputs = vec(texts(), 0..3).prop_map(|parts| {
        let whole = parts.concat();
        register::Output::Holds((!whole.is_empty()).then_some(Value::Text(whole)))
    });
    histories(Register::default(), inputs, outputs, count_max)
}

/// Appends between comparisons that may fail, with the text that stands for unseen values among them. Wrong answers
/// are few, and reads too, so that many appends are never seen.
pub fn unseen_appends(count_max: usize) -> impl Strategy<Value = Vec<Operation<Register>>> {
    let piece = || prop_oneof![Just("a"), Just("b"), Just("?"), Just("1")].prop_map(str::to_owned);
    let content = || {
        prop_oneof![
            4 => vec(piece(), 0..3).prop_map(|parts| Some(Value::Text(parts.concat()))),
            1 => piece().prop_map(|text| Some(Value::Term(text))),
            1 => contents(),
        ]
    };
    let inputs = prop_oneof![
        2 => Just(register::Input::Read),
        5 => piece().prop_map(register::Input::Append),
        2 => content().prop_map(register::Input::Write),
        2 => (content(), content()).prop_map(|(from, to)| register::Input::Cas(from, to)),
    ];
    let outputs =
        prop_oneof![content().prop_map(register::Output::Holds), any::<bool>().prop_map(register::Output::Swapped),];
    histories(Register::default(), inputs, outputs, count_max)
}

/// A lock, of three clients.
pub fn locks(count_max: usize) -> impl Strategy<Value = Vec<Operation<Lock>>> {
    locks_like(Lock::default(), count_max)
}

/// A lock whose answers are tokens, some of them not larger than those before.
pub fn fenced(count_max: usize) -> impl Strategy<Value = Vec<Operation<Lock>>> {
    let inputs = prop_oneof![
        2 => (0..2_u64, 0..6_i64).prop_map(|(client, token)| lock::Input::Fenced(client, token)),
        1 => (0..2_u64).prop_map(lock::Input::Release),
    ];
    histories(Lock::default(), inputs, Just(()), count_max).prop_flat_map(|history| {
        let count = history.len();
        (Just(history), 0..count.max(1) * 2, 0..6_i64).prop_map(|(mut history, index, other)| {
            if let Some(lock::Input::Fenced(_, token)) = history.get_mut(index).map(|one| &mut one.input) {
                *token = other;
            }
            history
        })
    })
}

fn numbers() -> impl Strategy<Value = Value> {
    (0..3_i64).prop_map(Value::Number)
}

/// A set of three numbers.
pub fn sets(count_max: usize) -> impl Strategy<Value = Vec<Operation<Set>>> {
    let inputs = prop_oneof![
        3 => numbers().prop_map(set::Input::Add),
        1 => numbers().prop_map(set::Input::Remove),
        3 => Just(set::Input::Read),
    ];
    let outputs = proptest::collection::btree_set(numbers(), 0..3).prop_map(Some);
    histories(Set, inputs, outputs, count_max)
}

/// An unordered queue. Dequeues of absent values are skipped, and one dequeued value may be falsified afterwards.
pub fn bags(count_max: usize) -> impl Strategy<Value = Vec<Operation<Bag>>> {
    let inputs = prop_oneof![
        2 => numbers().prop_map(bag::Input::Enqueue),
        2 => numbers().prop_map(|value| bag::Input::Dequeue(Some(value))),
        1 => Just(bag::Input::Dequeue(None)),
    ];
    histories(Bag, inputs, Just(()), count_max).prop_flat_map(|history| {
        let count = history.len();
        (Just(history), 0..count.max(1) * 2, numbers()).prop_map(|(mut history, index, other)| {
            if let Some(bag::Input::Dequeue(taken)) = history.get_mut(index).map(|one| &mut one.input) {
                *taken = Some(other);
            }
            history
        })
    })
}

/// Two accounts.
pub fn bank() -> Bank {
    Bank { first: [(Value::Number(0), 3), (Value::Number(1), 1)].into() }
}

/// Money that goes to and fro between two accounts.
pub fn banks(count_max: usize) -> impl Strategy<Value = Vec<Operation<Bank>>> {
    let inputs = prop_oneof![
        (0..2_i64, 1..3_i64)
            .prop_map(|(from, amount)| { bank::Input::Transfer(Value::Number(from), Value::Number(1 - from), amount) }),
        Just(bank::Input::Read),
    ];
    let outputs = (0..5_i64).prop_map(|first| Some([(Value::Number(0), first), (Value::Number(1), 4 - first)].into()));
    histories(bank(), inputs, outputs, count_max)
}

/// Histories of three clients on the given kind of lock.
pub fn locks_like(model: Lock, count_max: usize) -> impl Strategy<Value = Vec<Operation<Lock>>> {
    let inputs = prop_oneof![(0..3_u64).prop_map(lock::Input::Acquire), (0..3_u64).prop_map(lock::Input::Release),];
    // A lock has no outputs to falsify. Instead, in half of the histories, one operation is marked as answered and
    // given to another client.
    histories(model, inputs, Just(()), count_max).prop_flat_map(|history| {
        let count = history.len();
        (Just(history), 0..count.max(1) * 2).prop_map(|(mut history, index)| {
            if let Some(one) = history.get_mut(index) {
                let answer = Answer { at: one.called + 9, output: () };
                one.answer.get_or_insert(answer);
                one.input = match one.input {
                    lock::Input::Acquire(client) => lock::Input::Acquire((client + 1) % 3),
                    lock::Input::Release(client) => lock::Input::Release((client + 1) % 3),
                    fenced @ lock::Input::Fenced(..) => fenced,
                };
            }
            history
        })
    })
}

/// A queue, with values that come in several times.
pub fn queues(count_max: usize) -> impl Strategy<Value = Vec<Operation<Queue>>> {
    let values = || (0..5_i64).prop_map(Value::Number);
    let inputs = prop_oneof![
        3 => values().prop_map(queue::Input::Enqueue),
        2 => Just(queue::Input::Dequeue),
    ];
    let outputs = prop_oneof![
        1 => Just(queue::Output::Taken(None)),
        4 => values().prop_map(|value| queue::Output::Taken(Some(value))),
    ];
    histories(Queue::default(), inputs, outputs, count_max)
}

/// Four values enter a queue, and three of them leave it in any order.
pub fn drained_queues() -> impl Strategy<Value = Vec<Operation<Queue>>> {
    let leaving = Just(vec![0_i64, 1, 2, 3]).prop_shuffle();
    (leaving, vec(0..5_u64, 7)).prop_map(|(leaving, spans)| {
        let enqueue = |value: i64| (queue::Input::Enqueue(Value::Number(value)), queue::Output::Done);
        let dequeue = |value: i64| (queue::Input::Dequeue, queue::Output::Taken(Some(Value::Number(value))));
        let calls = (0..4).map(enqueue).chain(leaving.into_iter().map(dequeue));
        let timed = (0_u64..).zip(spans).zip(calls);
        timed
            .map(|((nth, span), (input, output))| super::done::<Queue>(2 * nth..2 * nth + span, input, output))
            .collect::<Vec<_>>()
    })
}

/// Drops about a third of the answers in each history.
pub fn with_timeouts<M: Model>(
    histories: impl Strategy<Value = Vec<Operation<M>>>,
) -> impl Strategy<Value = Vec<Operation<M>>> {
    (histories, vec(0..3_u8, 8)).prop_map(|(mut history, draws)| {
        for (operation, _) in history.iter_mut().zip(draws).filter(|(_, draw)| *draw == 0) {
            operation.answer = None;
        }
        history
    })
}

/// A counter.
pub fn counters(count_max: usize) -> impl Strategy<Value = Vec<Operation<Counter>>> {
    let inputs = prop_oneof![
        2 => Just(counter::Input::Read),
        3 => (-1..3_i64).prop_map(counter::Input::Add),
    ];
    let outputs = (-2..5_i128).prop_map(Some);
    histories(Counter::default(), inputs, outputs, count_max)
}
