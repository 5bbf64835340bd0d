//! Differential tests: on random histories, the linearizability checker must agree with brute force, and its proofs
//! must be valid. Deliberately broken checkers and models show that the comparison can fail.

use super::brute;
use super::random;
use netsplit_engine::checks::linearizable::{
    Bag, Bound, Counter, Limits, Lock, Model, Operation, Part, Queue, Register, Set, Turn, Value, Verdict, check,
    check_by_key, check_by_key_helped, queue, register,
};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, TestRunner};
use std::collections::VecDeque;

const LIMIT: u64 = 1_000_000;
const OPERATIONS_MAX: usize = 7;

/// Checks a verdict and its proof against every order.
fn assert_agrees<M: Model>(model: &M, history: &[Operation<M>]) -> Result<(), TestCaseError> {
    let report = check(model, history, LIMIT);
    match report.verdict {
        Verdict::Linearizable(order) => {
            prop_assert!(brute::is_witness(model, history, &order), "{order:?}");
        }
        Verdict::Not(found) => {
            prop_assert!(!brute::is_linearizable(model, history));
            prop_assert!(found.is_longest && found.is_smallest);
            prop_assert_eq!(Some(found.stuck), brute::first_failure(model, history));
            let before = brute::prefix(history, found.stuck, false);
            prop_assert!(brute::is_linearizable(model, &before));
            // Remove the answers from the failing return on, but keep every operation, so that indices stay valid.
            let mut known = history.to_vec();
            let end = history[found.stuck].answer.as_ref().map(|answer| answer.at);
            for (place, one) in known.iter_mut().enumerate() {
                let at = one.answer.as_ref().map(|answer| (answer.at, place));
                one.answer = one.answer.take().filter(|_| at < end.map(|at| (at, found.stuck)));
            }
            prop_assert!(brute::is_witness(model, &known, &found.order), "{:?}", found.order);
            prop_assert!(brute::is_core(model, history, found.stuck, &found.core));
            for place in &found.core {
                let less: Vec<usize> = found.core.iter().copied().filter(|p| p != place).collect();
                prop_assert!(!brute::is_core(model, history, found.stuck, &less), "{place}");
            }
        }
        Verdict::GaveUp(_) => prop_assert!(false, "it gave up on a small history"),
    }
    Ok(())
}

proptest! {
    #![proptest_config(Config { cases: 1_500, failure_persistence: None, ..Config::default() })]

    #[test]
    fn on_registers(history in random::cas_register(OPERATIONS_MAX)) {
        assert_agrees(&Register::default(), &history)?;
    }

    #[test]
    fn on_stores(history in random::store(OPERATIONS_MAX)) {
        assert_agrees(&Register::default(), &history)?;
    }

    #[test]
    fn on_appends_that_are_never_seen(history in random::unseen_appends(OPERATIONS_MAX)) {
        assert_agrees(&Register::default(), &history)?;
        assert_agrees(&Register::holding(Some(Value::Text("a".to_owned()))), &history)?;
    }

    #[test]
    fn with_any_helper_and_any_names_of_keys(
        parts in proptest::collection::vec(random::store(OPERATIONS_MAX), 2..5),
        limit in 1..40_u64,
    ) {
        let keys: Vec<usize> = (0..parts.len()).flat_map(|key| vec![key; parts[key].len()]).collect();
        let renamed: Vec<usize> = keys.iter().map(|key| 9 - key).collect();
        let (model, all, limits) = (Register::default(), parts.concat(), Limits::of(limit));
        let every_other = |turns: &[Turn<'_>]| {
            let take = |nth: usize| turns[nth].take(&model, &all, &limits).filter(|_| nth % 2 == 1);
            (0..turns.len()).map(take).collect()
        };
        let helped = check_by_key_helped(&model, &all, &renamed, &limits, &every_other);
        prop_assert_eq!(helped, check_by_key(&model, &all, &keys, limit));
    }

    #[test]
    fn on_locks(history in random::locks(OPERATIONS_MAX)) {
        assert_agrees(&Lock::default(), &history)?;
    }

    #[test]
    fn on_queues(history in random::queues(OPERATIONS_MAX)) {
        assert_agrees(&Queue::default(), &history)?;
    }

    #[test]
    fn on_counters(history in random::counters(OPERATIONS_MAX)) {
        assert_agrees(&Counter::default(), &history)?;
    }

    #[test]
    fn on_locks_of_other_kinds(
        reentrant in random::locks_like(Lock::reentrant(), OPERATIONS_MAX),
        semaphore in random::locks_like(Lock::semaphore(2), OPERATIONS_MAX),
        fenced in random::fenced(OPERATIONS_MAX),
    ) {
        assert_agrees(&Lock::reentrant(), &reentrant)?;
        assert_agrees(&Lock::semaphore(2), &semaphore)?;
        assert_agrees(&Lock::default(), &fenced)?;
    }

    #[test]
    fn on_sets_bags_and_banks(
        sets in random::sets(OPERATIONS_MAX),
        bags in random::bags(OPERATIONS_MAX),
        banks in random::banks(OPERATIONS_MAX),
    ) {
        assert_agrees(&Set, &sets)?;
        assert_agrees(&Bag, &bags)?;
        assert_agrees(&random::bank(), &banks)?;
    }

    #[test]
    fn on_many_timeouts(
        sets in random::with_timeouts(random::sets(OPERATIONS_MAX)),
        bags in random::with_timeouts(random::bags(OPERATIONS_MAX)),
        counters in random::with_timeouts(random::counters(OPERATIONS_MAX)),
        queues in random::with_timeouts(random::queues(OPERATIONS_MAX)),
        drained in random::with_timeouts(random::drained_queues()),
        locks in random::with_timeouts(random::locks_like(Lock::semaphore(2), OPERATIONS_MAX)),
    ) {
        assert_agrees(&Set, &sets)?;
        assert_agrees(&Bag, &bags)?;
        assert_agrees(&Counter::default(), &counters)?;
        assert_agrees(&Queue::default(), &queues)?;
        assert_agrees(&Queue::default(), &drained)?;
        assert_agrees(&Lock::semaphore(2), &locks)?;
        assert_agrees(&Lock::reentrant(), &locks)?;
    }

    #[test]
    fn on_objects_that_hold_something_at_first(
        registers in random::cas_register(OPERATIONS_MAX),
        counters in random::counters(OPERATIONS_MAX),
    ) {
        assert_agrees(&Register::holding(Some(Value::Number(1))), &registers)?;
        assert_agrees(&Counter::from(2), &counters)?;
    }

    #[test]
    fn on_several_keys(
        history in random::cas_register(OPERATIONS_MAX),
        other in random::cas_register(OPERATIONS_MAX),
    ) {
        let parts = [&history[..], &other[..]];
        let keys: Vec<u8> = (0..2).flat_map(|key| vec![key; parts[key as usize].len()]).collect();
        let both = parts.concat();
        let model = Register::default();
        let expect = parts.iter().all(|part| brute::is_linearizable(&model, part));
        match check_by_key(&model, &both, &keys, LIMIT).verdict {
            Verdict::Linearizable(order) => {
                prop_assert!(expect);
                for key in 0..2 {
                    let of_key = |place: &usize| keys[*place] == key;
                    let order: Vec<usize> = order.iter().copied().filter(of_key).collect();
                    let from = usize::from(key) * history.len();
                    let order: Vec<usize> = order.into_iter().map(|place| place - from).collect();
                    prop_assert!(brute::is_witness(&model, parts[usize::from(key)], &order));
                }
                prop_assert!(respects_real_time(&both, &order));
            }
            Verdict::Not(found) => {
                prop_assert!(!expect);
                let at = |place: usize| both[place].answer.as_ref().map(|answer| answer.at);
                let failures = (0..2).filter_map(|key| {
                    let failure = brute::first_failure(&model, parts[key])?;
                    at(failure + key * history.len())
                });
                prop_assert_eq!(at(found.stuck), failures.min());
                prop_assert!(found.core.iter().all(|one| keys[*one] == keys[found.stuck]));
            }
            Verdict::GaveUp(_) => prop_assert!(false, "it gave up on a small history"),
        }
    }
}

/// Whether no operation stands in front of one that returned before it was called.
fn respects_real_time<M: Model>(history: &[Operation<M>], order: &[usize]) -> bool {
    (0..order.len()).all(|later| {
        let called = history[order[later]].called;
        order[later + 1..].iter().all(|one| {
            let answer = history[*one].answer.as_ref();
            answer.is_none_or(|answer| answer.at >= called)
        })
    })
}

/// Compares a checker with brute force on 1,000 random histories. Returns how many it wrongly accepts, and how many it
/// wrongly rejects.
fn wrong_verdicts<M: Model>(
    model: &M,
    histories: impl Strategy<Value = Vec<Operation<M>>>,
    checker: impl Fn(&[Operation<M>]) -> Verdict,
) -> (u32, u32) {
    let mut runner = TestRunner::deterministic();
    let (mut false_accepts, mut false_rejects) = (0, 0);
    for _ in 0..1_000 {
        let tree = histories.new_tree(&mut runner).expect("there are such histories");
        let history = tree.current();
        let accepts = matches!(checker(&history), Verdict::Linearizable(_));
        match (accepts, brute::is_linearizable(model, &history)) {
            (true, false) => false_accepts += 1,
            (false, true) => false_rejects += 1,
            _ => {}
        }
    }
    (false_accepts, false_rejects)
}

#[test]
fn the_checker_itself_is_never_wrong_where_broken_ones_are() {
    let model = Register::default();
    let histories = || random::cas_register(OPERATIONS_MAX);
    let wrong = |checker: &dyn Fn(&[Operation<Register>]) -> Verdict| wrong_verdicts(&model, histories(), checker);
    assert_eq!(wrong(&|history| check(&model, history, LIMIT).verdict), (0, 0));

    let (false_accepts, false_rejects) = wrong(&|history| {
        let history = brute::without_time(history);
        check(&model, &history, LIMIT).verdict
    });
    assert!(false_accepts > 0 && false_rejects == 0, "it ignores real time: {false_accepts} {false_rejects}");

    let (false_accepts, false_rejects) = wrong(&|history| {
        let mut history = history.to_vec();
        history.retain(|one| one.answer.is_some());
        check(&model, &history, LIMIT).verdict
    });
    assert!(false_accepts == 0 && false_rejects > 0, "it takes info as fail: {false_accepts} {false_rejects}");

    let (false_accepts, false_rejects) = wrong(&|history| {
        let report = check(&model, history, LIMIT);
        let needs_all = |order: &Vec<usize>| order.len() == history.len();
        match report.verdict {
            Verdict::Linearizable(order) if needs_all(&order) => Verdict::Linearizable(order),
            _ => Verdict::GaveUp(Bound::Time),
        }
    });
    assert!(false_accepts == 0 && false_rejects > 0, "it takes info as ok: {false_accepts} {false_rejects}");
}

/// Wraps a model, and falsifies one of the hints that the search relies on.
#[derive(Clone, Debug)]
struct Broken<M> {
    model: M,
    flaw: Flaw,
}

#[derive(Copy, Clone, Debug)]
enum Flaw {
    /// It says of every operation that it changes nothing.
    AllObserve,
    /// It says that no operation without an answer is of use.
    NoneHelps,
    /// It says that unanswered operations stop being useful at time zero.
    NoneLasts,
    /// It says that no state matters to a later update.
    NoneFeeds,
    /// It says of every answer that no order can give it.
    AllAbsurd,
}

impl<M: Model> Model for Broken<M> {
    type Input = M::Input;
    type Output = M::Output;
    type State = M::State;

    fn start(&self) -> M::State {
        self.model.start()
    }

    fn apply(&self, state: &M::State, input: &M::Input) -> Option<(M::State, M::Output)> {
        self.model.apply(state, input)
    }

    fn observes(&self, input: &M::Input, output: &M::Output) -> bool {
        matches!(self.flaw, Flaw::AllObserve) || self.model.observes(input, output)
    }

    fn helps(&self, input: &M::Input, to: &M::State) -> bool {
        !matches!(self.flaw, Flaw::NoneHelps) && self.model.helps(input, to)
    }

    fn useful_until(&self, input: &M::Input) -> u64 {
        match self.flaw {
            Flaw::NoneLasts => 0,
            _ => self.model.useful_until(input),
        }
    }

    fn feeds(&self, state: &M::State) -> bool {
        !matches!(self.flaw, Flaw::NoneFeeds) && self.model.feeds(state)
    }

    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        let is_answered = |part: &&Part<'_, Self>| part.operation.answer.is_some();
        let answered = history.iter().filter(is_answered);
        match self.flaw {
            Flaw::AllAbsurd => answered.map(Part::place).take(1).collect(),
            _ => Vec::new(),
        }
    }
}

fn with_flaw<M: Model>(model: &M, flaw: Flaw, history: &[Operation<M>]) -> Verdict {
    let same = |one: &Operation<M>| Operation {
        client: one.client,
        called: one.called,
        input: one.input.clone(),
        answer: one.answer.clone(),
    };
    let history: Vec<Operation<Broken<M>>> = history.iter().map(same).collect();
    let model = Broken { model: model.clone(), flaw };
    check(&model, &history, LIMIT).verdict
}

#[test]
fn a_model_that_breaks_its_promises_is_caught() {
    fn assert_caught<M: Model>(model: M, histories: impl Strategy<Value = Vec<Operation<M>>>, flaw: Flaw) {
        let wrong = wrong_verdicts(&model, histories, |history| with_flaw(&model, flaw, history));
        assert!(wrong != (0, 0));
    }
    for flaw in [Flaw::AllObserve, Flaw::NoneHelps, Flaw::NoneLasts, Flaw::AllAbsurd] {
        assert_caught(Register::default(), random::cas_register(OPERATIONS_MAX), flaw);
        assert_caught(Register::default(), random::store(OPERATIONS_MAX), flaw);
        assert_caught(Lock::default(), random::locks(OPERATIONS_MAX), flaw);
        assert_caught(Queue::default(), random::queues(OPERATIONS_MAX), flaw);
        assert_caught(Counter::default(), random::counters(OPERATIONS_MAX), flaw);
    }
    // This flaw shows only if one update builds on another, as appends and enqueues do.
    let flaw = Flaw::NoneFeeds;
    assert_caught(Register::default(), random::store(OPERATIONS_MAX), flaw);
    assert_caught(Queue::default(), random::queues(OPERATIONS_MAX), flaw);
}

/// A stack: last in, first out.
#[derive(Clone, Debug)]
struct Stack;

impl Model for Stack {
    type Input = queue::Input;
    type Output = queue::Output;
    type State = VecDeque<netsplit_engine::checks::linearizable::Value>;

    fn start(&self) -> Self::State {
        VecDeque::new()
    }

    fn apply(&self, state: &Self::State, input: &Self::Input) -> Option<(Self::State, Self::Output)> {
        let mut after = state.clone();
        let output = match input {
            queue::Input::Enqueue(value) => {
                after.push_back(value.clone());
                queue::Output::Done
            }
            queue::Input::Dequeue => queue::Output::Taken(after.pop_back()),
        };
        Some((after, output))
    }
}

#[test]
fn a_model_of_another_object_is_caught() {
    let queue = Queue::default();
    let (false_accepts, false_rejects) = wrong_verdicts(&queue, random::queues(OPERATIONS_MAX), |history| {
        let same = |one: &Operation<Queue>| Operation {
            client: one.client,
            called: one.called,
            input: one.input.clone(),
            answer: one.answer.clone(),
        };
        let history: Vec<Operation<Stack>> = history.iter().map(same).collect();
        check(&Stack, &history, LIMIT).verdict
    });
    assert!(false_accepts > 0 && false_rejects > 0, "{false_accepts} {false_rejects}");

    let register = Register::default();
    let (false_accepts, false_rejects) = wrong_verdicts(&register, random::cas_register(OPERATIONS_MAX), |history| {
        let cas_as_write = |one: &Operation<Register>| {
            let mut one = one.clone();
            if let register::Input::Cas(_, to) = one.input {
                one.input = register::Input::Write(to);
                if let Some(answer) = &mut one.answer {
                    answer.output = register::Output::Done;
                }
            }
            one
        };
        let history: Vec<_> = history.iter().map(cas_as_write).collect();
        check(&register, &history, LIMIT).verdict
    });
    assert!(false_accepts > 0 && false_rejects > 0, "it sets without comparing: {false_accepts} {false_rejects}");
}
