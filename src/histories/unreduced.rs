//! For tests: compares a model's shortcuts with the search that has none of them.

use crate::checks::linearizable::{Answer, Model, Operation, Verdict, check};
use oorandom::Rand32;

const LIMIT: u64 = 100_000;

/// Wraps a model, and leaves out all of its hints for pruning the search.
#[derive(Clone, Debug)]
struct Unreduced<M>(M);

impl<M: Model> Model for Unreduced<M> {
    type Input = M::Input;
    type Output = M::Output;
    type State = M::State;

    fn start(&self) -> M::State {
        self.0.start()
    }

    fn apply(&self, state: &M::State, input: &M::Input) -> Option<(M::State, M::Output)> {
        self.0.apply(state, input)
    }
}

/// Up to eight operations, of which a third time out. `draw` makes each one, and is given `below(n)`, which returns a
/// random number in `0..n`.
pub(super) fn random_history<M: Model>(
    seed: u64,
    draw: impl Fn(&mut dyn FnMut(u32) -> u32) -> (M::Input, M::Output),
) -> Vec<Operation<M>> {
    let mut random = Rand32::new(seed);
    let mut below = |end: u32| random.rand_range(0..end);
    let mut history = Vec::new();
    for client in 0..3 + u64::from(below(6)) {
        let (input, output) = draw(&mut below);
        let called = u64::from(below(12));
        let at = called + u64::from(below(6));
        history.push(Operation { client, called, input, answer: (below(3) > 0).then_some(Answer { at, output }) });
    }
    history
}

/// Checks that the verdict, the first failure and the core are those of the unreduced search, and that the order holds.
pub(super) fn assert_agrees<M: Model>(model: &M, history: &[Operation<M>]) {
    let to_unreduced = |one: &Operation<M>| Operation {
        client: one.client,
        called: one.called,
        input: one.input.clone(),
        answer: one.answer.clone(),
    };
    let plain: Vec<Operation<Unreduced<M>>> = history.iter().map(to_unreduced).collect();
    match (check(model, history, LIMIT).verdict, check(&Unreduced(model.clone()), &plain, LIMIT).verdict) {
        (Verdict::Linearizable(order), Verdict::Linearizable(_)) => assert_explains(model, history, &order, None),
        (Verdict::Not(found), Verdict::Not(expect)) => {
            assert_eq!((found.stuck, &found.core), (expect.stuck, &expect.core), "{history:?}");
            assert_explains(model, history, &found.order, Some(found.stuck));
        }
        other => panic!("{other:?} for {history:?}"),
    }
}

/// Checks that an order explains every answer, or those before the return of `stuck`.
fn assert_explains<M: Model>(model: &M, history: &[Operation<M>], order: &[usize], stuck: Option<usize>) {
    let returned = |index: usize| history[index].answer.as_ref().map(|answer| (answer.at, index));
    let end = stuck.and_then(returned).unwrap_or((u64::MAX, 0));
    let required_answer = |index: usize| history[index].answer.as_ref().filter(|answer| (answer.at, index) < end);
    let (mut state, mut clock) = (model.start(), 0_u64);
    for (nth, index) in order.iter().enumerate() {
        let (after, output) = model.apply(&state, &history[*index].input).expect("the order is possible");
        state = after;
        clock = clock.max(history[*index].called);
        let fits = required_answer(*index).is_none_or(|answer| answer.output == output && clock <= answer.at);
        assert!(fits && !order[..nth].contains(index), "{order:?} for {history:?}");
    }
    let has_all_required = (0..history.len()).all(|index| required_answer(index).is_none() || order.contains(&index));
    assert!(has_all_required, "{order:?} for {history:?}");
}
