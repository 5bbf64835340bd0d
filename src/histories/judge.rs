//! Builds the model that the user chose, and hides its type behind the trait object [`Judge`].
//!
//! A `History` is a pair: the operations, and the key of each. `Object::Of` wraps every model but `versioned-kv`.

use super::counter::{self, LazyCounter};
use super::datum::Datum;
use super::edn::Reader;
use super::hand::{self, Described};
use super::in_order::{Numbered, Steps};
use super::names::Names;
use super::operation::{self, History, content};
use super::pair::Call;
use super::{LinModel, Object, Refusal, set, several, versioned};
use crate::checks::linearizable::register::Content;
use crate::checks::linearizable::{
    Bag, Bank, Counter, Limits, Lock, Operation, Queue, Register, Report, Turn, check_by_key_helped,
};
use crate::i18n::{Text, text};
use std::collections::BTreeMap;

// Whether a lock answers an acquire with a fencing token.
const WITH_TOKENS: bool = true;
const WITHOUT_TOKENS: bool = false;

const DEFAULT_PERMITS: i64 = 1;

/// A model together with the operations of one history.
pub(super) trait Judge {
    /// Searches for an order.
    fn check(&self, limits: &Limits<'_>) -> Report;
    /// Searches for an order after moving some events. `moves` maps their old indices to new ones.
    fn check_moved(&self, moves: &BTreeMap<u64, u64>, limits: &Limits<'_>) -> Report;
    /// The key of each operation, as a number.
    fn keys(&self) -> Vec<usize>;
    /// The model and the operations, for the search in `in_order.rs`.
    fn steps(&self) -> Box<dyn Steps + '_>;
    /// Describes the state after `order`, if that state rules out the operation `next`.
    fn obstacle(&self, order: &[usize], next: usize, names: &Names) -> Option<Text>;
}

/// `F` creates the model. Models need not be `Sync`, so each thread creates its own.
impl<M, F> Judge for (F, History<M>)
where
    M: Described<Input: Sync, Output: Sync>,
    F: Fn() -> M + Sync,
{
    fn check(&self, limits: &Limits<'_>) -> Report {
        let (model, (operations, keys)) = self;
        check(model, operations, keys, limits)
    }

    fn check_moved(&self, moves: &BTreeMap<u64, u64>, limits: &Limits<'_>) -> Report {
        let (model, (operations, keys)) = self;
        let mut operations = operations.clone();
        for Operation { called, answer, .. } in &mut operations {
            for index in answer.iter_mut().map(|it| &mut it.at).chain([called]) {
                *index = *moves.get(index).unwrap_or(index);
            }
        }
        check(model, &operations, keys, limits)
    }

    fn keys(&self) -> Vec<usize> {
        let (_, (_, keys)) = self;
        numbered(keys)
    }

    fn steps(&self) -> Box<dyn Steps + '_> {
        let (model, (operations, _)) = self;
        Box::new(Numbered::new(model(), operations))
    }

    fn obstacle(&self, order: &[usize], next: usize, names: &Names) -> Option<Text> {
        let (model, history) = self;
        hand::obstacle(&model(), history, order, next, names)
    }
}

/// Searches each key separately. The checker offers its pending searches (`Turn`s) to `helper`, and itself runs those
/// that come back without a result. In the browser, which has no threads, that is all of them.
fn check<M: Described<Input: Sync, Output: Sync>>(
    model: &(dyn Fn() -> M + Sync),
    operations: &[Operation<M>],
    keys: &[Option<Datum>],
    limits: &Limits<'_>,
) -> Report {
    #[cfg(not(target_arch = "wasm32"))]
    let helper = |turns: &[Turn<'_>]| super::threads::search_in_parallel(model, operations, turns, limits);
    #[cfg(target_arch = "wasm32")]
    let helper = |_: &[Turn<'_>]| Vec::new();
    check_by_key_helped(&model(), operations, keys, limits, &helper)
}

/// Gives each key the index of its first use.
fn numbered(keys: &[Option<Datum>]) -> Vec<usize> {
    let mut numbers = BTreeMap::new();
    let number = |(index, key)| *numbers.entry(key).or_insert(index);
    keys.iter().enumerate().map(number).collect()
}

/// Translates calls into the operations of a model. `initial` is the initial value.
pub(super) fn judge(object: Object, initial: &Datum, calls: &mut [Call]) -> Result<Box<dyn Judge>, Refusal> {
    let Object::Of(model) = object else {
        return Ok(boxed(versioned::Versioned::default, versioned::store_history(calls)?));
    };
    let register = |initial: Content, history| boxed(move || Register::holding(initial.clone()), history);
    let lock = |lock: Lock, history| boxed(move || lock.clone(), history);
    Ok(match model {
        LinModel::Register | LinModel::CasRegister => {
            let history = operation::register_history(calls, model == LinModel::CasRegister)?;
            register(content(initial), history)
        }
        LinModel::Kv => {
            let initial = operation::not_empty(content(initial));
            register(initial, operation::store_history(calls)?)
        }
        LinModel::Lock => lock(Lock::default(), operation::lock_history(calls, WITHOUT_TOKENS)?),
        LinModel::FencedLock => lock(Lock::default(), operation::lock_history(calls, WITH_TOKENS)?),
        LinModel::ReentrantLock => lock(Lock::reentrant(), operation::lock_history(calls, WITHOUT_TOKENS)?),
        LinModel::Semaphore => {
            let permits = usize::try_from(number(model, initial, DEFAULT_PERMITS)?).unwrap_or(usize::MAX);
            lock(Lock::semaphore(permits), operation::lock_history(calls, WITHOUT_TOKENS)?)
        }
        LinModel::Queue => boxed(Queue::default, operation::queue_history(calls)?),
        LinModel::UnorderedQueue => boxed(|| Bag, several::bag_history(calls)?),
        LinModel::Set => {
            let (set, history) = set::shared(several::set_history(calls)?);
            boxed(move || set.clone(), history)
        }
        LinModel::Counter => {
            let (counter, exists) = (Counter::from(number(model, initial, 0)?), *initial != Datum::Nil);
            // Only a history in which a read answers nil needs the model that tracks whether the counter exists.
            match calls.iter().any(counter::is_read_as_nil) {
                true => {
                    let lazy = LazyCounter { counter, exists };
                    boxed(move || lazy.clone(), counter::lazy_counter_history(calls)?)
                }
                false => boxed(move || counter.clone(), operation::counter_history(calls)?),
            }
        }
        LinModel::Bank => {
            let initial = several::first_balances(initial).map_err(Refusal::Initial)?;
            let history = several::bank_history(calls, &initial)?;
            let bank = Bank { first: initial };
            boxed(move || bank.clone(), history)
        }
    })
}

fn boxed<M: Described<Input: Sync, Output: Sync> + 'static>(
    model: impl Fn() -> M + Sync + 'static,
    history: History<M>,
) -> Box<dyn Judge> {
    Box::new((model, history))
}

/// Reads the initial value.
pub(super) fn initial(model: Object, written: Option<&str>) -> Result<Datum, Refusal> {
    let Some(written) = written else {
        return Ok(Datum::Nil);
    };
    let always_start_empty = [
        LinModel::Lock,
        LinModel::FencedLock,
        LinModel::ReentrantLock,
        LinModel::Queue,
        LinModel::UnorderedQueue,
        LinModel::Set,
    ];
    if model == Object::VersionedKv || always_start_empty.map(Object::Of).contains(&model) {
        let model = model.name();
        return Err(Refusal::Initial(text!(
            "the model {model} begins empty; leave the initial value out",
            "模型 {model} 一开始总是空的；请去掉"
        )));
    }
    let mut reader = Reader::new(written, 1);
    match (reader.next(), reader.next()) {
        (Ok(Some((_, datum))), Ok(None)) => Ok(datum),
        _ => Err(Refusal::Initial(text!(
            "`{written}` is not a value; write it as in EDN: 0, \"a\", {{0 10, 1 20}}",
            "`{written}` 不是一个值；请按 EDN 的写法，例如 0、\"a\"、{{0 10, 1 20}}"
        ))),
    }
}

/// The number that an object begins with.
fn number(model: LinModel, initial: &Datum, otherwise: i64) -> Result<i64, Refusal> {
    match initial {
        Datum::Nil => Ok(otherwise),
        Datum::Number(number) if model == LinModel::Counter || *number > 0 => Ok(*number),
        other => Err(Refusal::Initial(text!(
            "`{other}` cannot be the initial value of a {}; write a whole number, above 0 for a semaphore",
            "`{other}` 不能作为 {} 的初始值；请写一个整数，信号量须大于 0",
            model.name()
        ))),
    }
}
