//! The checks of sequential and causal consistency, against the definitions tried by brute force.

use netsplit_engine::checks::consistency::AccessKind::{Read, UnknownWrite, Write};
use netsplit_engine::checks::consistency::{Access, Anomaly, Verdict, causal, sequential};
use netsplit_engine::checks::linearizable::{Bound, Limits};
use netsplit_engine::sim::Random;

const LIMITS: Limits<'static> = Limits::of(1_000_000);
const SEEDS: u64 = 6_000;

/// Up to nine operations of three clients on two keys. Reads return values that some write has, or the initial one.
fn random_history(seed: u64, are_unique: bool) -> Vec<Access> {
    let mut random = Random::stream(seed, 0);
    let mut history: Vec<Access> = (1..=random.between(3, 9) as u32)
        .map(|nth| Access {
            client: random.below(3),
            key: random.below(2) as u32,
            value: if are_unique { nth } else { nth % 3 },
            kind: [Read, Read, Read, Write, Write, Write, UnknownWrite][random.below(7) as usize],
        })
        .collect();
    let writes: Vec<Access> = history.iter().filter(|it| it.kind != Read).copied().collect();
    for read in history.iter_mut().filter(|it| it.kind == Read) {
        let values = writes.iter().filter(|it| it.key == read.key);
        let values: Vec<u32> = values.map(|it| it.value).chain([0]).collect();
        read.value = values[random.below(values.len() as u64) as usize];
    }
    history
}

fn is_client_order(history: &[Access], first: usize, then: usize) -> bool {
    let (one, other) = (history[first], history[then]);
    first < then && one.client == other.client && one.kind != UnknownWrite
}

/// Whether the operations in `remaining` have an order that respects `precedes`, and in which every read that `is_checked`
/// returns its key's current value. `held` has the values of the two keys at the start.
fn has_order(
    history: &[Access],
    (remaining, held): (&[usize], [u32; 2]),
    precedes: &dyn Fn(usize, usize) -> bool,
    is_checked: &dyn Fn(usize) -> bool,
) -> bool {
    remaining.is_empty()
        || remaining.iter().any(|next| {
            let (access, mut held) = (history[*next], held);
            let fits = match access.kind {
                Read => !is_checked(*next) || held[access.key as usize] == access.value,
                _ => {
                    held[access.key as usize] = access.value;
                    true
                }
            };
            let rest: Vec<usize> = remaining.iter().filter(|it| *it != next).copied().collect();
            fits && !rest.iter().any(|other| precedes(*other, *next))
                && has_order(history, (&rest, held), precedes, is_checked)
        })
}

/// A write with an unknown outcome that never happened is as good as one that comes last.
fn is_sequential(history: &[Access]) -> bool {
    let all: Vec<usize> = (0..history.len()).collect();
    let precedes = |first, then| is_client_order(history, first, then);
    has_order(history, (&all, [0; 2]), &precedes, &|_| true)
}

fn follows(history: &[Access], first: usize, then: usize) -> bool {
    let (write, read) = (history[first], history[then]);
    let is_source = write.kind != Read && (write.key, write.value) == (read.key, read.value);
    is_client_order(history, first, then) || (read.kind == Read && is_source)
}

/// CC by its definition: each read is explained by some order of its own causal past.
fn is_causal(history: &[Access]) -> bool {
    let all = || 0..history.len();
    let row = |first| all().map(|then| follows(history, first, then)).collect();
    let mut precedes: Vec<Vec<bool>> = all().map(row).collect();
    // The transitive closure, by Warshall's algorithm.
    for by in all() {
        for (first, then) in all().flat_map(|first| all().map(move |then| (first, then))) {
            precedes[first][then] |= precedes[first][by] && precedes[by][then];
        }
    }
    all().all(|last| {
        let past: Vec<usize> = all().filter(|it| *it == last || precedes[*it][last]).collect();
        let order = |first: usize, then: usize| precedes[first][then];
        !order(last, last) && has_order(history, (&past, [0; 2]), &order, &|it| it == last)
    })
}

fn sub_history(history: &[Access], operations: &[usize]) -> Vec<Access> {
    let kept = (0..history.len()).filter(|it| operations.contains(it));
    kept.map(|index| history[index]).collect()
}

#[test]
fn sequential_verdicts_agree_with_brute_force_and_are_proved() {
    let mut counts = [0; 2];
    for seed in 0..SEEDS {
        let history = random_history(seed, seed % 2 == 0);
        counts[usize::from(is_sequential(&history))] += 1;
        match sequential(&history, &LIMITS).verdict {
            Verdict::Holds(order) => {
                let rank = |operation| order.iter().position(|it| *it == operation);
                let is_left_out = |it: usize| history[it].kind != UnknownWrite && rank(it).is_none();
                assert!(!(0..history.len()).any(is_left_out), "seed {seed}");
                let precedes = |one, other| rank(one) < rank(other) || is_client_order(&history, one, other);
                assert!(has_order(&history, (&order, [0; 2]), &precedes, &|_| true), "seed {seed}");
            }
            Verdict::Violated(anomaly, core) => {
                assert_eq!(anomaly, Anomaly::NoOrder { is_smallest: true });
                assert!(!is_sequential(&history) && !is_sequential(&sub_history(&history, &core)), "seed {seed}");
                for read in core.iter().filter(|it| history[**it].kind == Read) {
                    let rest: Vec<usize> = core.iter().filter(|it| *it != read).copied().collect();
                    assert!(is_sequential(&sub_history(&history, &rest)), "seed {seed}");
                }
            }
            Verdict::GaveUp(_) => panic!("seed {seed}"),
        }
    }
    assert!(counts.iter().all(|count| *count > SEEDS / 10), "{counts:?}");
}

#[test]
fn causal_verdicts_agree_with_brute_force_and_are_proved() {
    // Every kind of case must occur. The indices: 0 causal but not sequential, 1 cycle, 2 missed write, 3 overwritten
    // write.
    let mut counts = [0; 4];
    for seed in 0..SEEDS {
        let history = random_history(seed, true);
        let verdict = causal(&history, &LIMITS).unwrap().verdict;
        let Verdict::Violated(anomaly, chain) = verdict else {
            assert!(is_causal(&history), "seed {seed}");
            counts[0] += u32::from(!is_sequential(&history));
            continue;
        };
        assert!(!is_causal(&history) && !is_causal(&sub_history(&history, &chain)), "seed {seed}");
        assert!(chain.windows(2).all(|it| follows(&history, it[0], it[1])), "seed {seed}");
        let (first, last) = (chain[0], chain[chain.len() - 1]);
        let (kind, is_shown) = match anomaly {
            Anomaly::Cycle => (1, follows(&history, last, first)),
            Anomaly::Missed => (2, history[last].value == 0 && history[first].key == history[last].key),
            Anomaly::Overwritten(by) => (3, chain.contains(&by) && history[first].value == history[last].value),
            other => panic!("seed {seed}: {other:?}"),
        };
        assert!(is_shown, "seed {seed}");
        counts[kind] += 1;
    }
    assert!(counts.iter().all(|count| *count >= 5), "{counts:?}");
}

#[test]
fn a_value_with_two_sources_is_refused_only_if_it_is_read() {
    let access = |kind, value| Access { client: 1, key: 0, value, kind };
    let twice = [access(Write, 1), access(Write, 1), access(Read, 1)];
    assert!(causal(&twice[..2], &LIMITS).is_ok());
    let repeated = causal(&twice, &LIMITS).unwrap_err();
    assert_eq!((repeated.read, repeated.write, repeated.other), (2, 0, Some(1)));
    assert!(causal(&[access(Write, 0), access(Read, 0)], &LIMITS).is_err());
}

#[test]
fn both_checks_keep_their_limits() {
    let access = |client, kind| Access { client, key: 0, value: 1, kind };
    let history = [access(1, Write), access(2, Read)];
    let verdict = sequential(&history, &Limits::of(0)).verdict;
    assert_eq!(verdict, Verdict::GaveUp(Bound::Configurations));
    let verdict = causal(&history, &Limits { bytes: 8, ..LIMITS }).unwrap().verdict;
    assert_eq!(verdict, Verdict::GaveUp(Bound::Memory));
}
