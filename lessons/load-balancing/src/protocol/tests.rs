//! Known answers of the policies.

use super::{Candidate, Policy};
use engine::protocols::variants::Variants;
use engine::sim::Random;

/// The choices among candidates with these weights and loads, as letters.
fn picks(policy: Policy, pool: &[(u32, u32)], count: usize) -> String {
    let candidate = |&(weight, load): &(u32, u32)| Candidate { weight: weight * 100, load, credit: 0 };
    let mut pool: Vec<_> = pool.iter().map(candidate).collect();
    let mut random = Random::stream(1, 0);
    let places = (0..count).filter_map(|_| policy.pick(&mut pool, Variants::NONE, &mut random));
    places.map(|index| char::from(b'a' + index as u8)).collect()
}

#[test]
fn round_robin_is_smooth() {
    let turns = |pool: &[_], count| picks(Policy::RoundRobin, pool, count);
    assert_eq!(turns(&[(5, 0), (1, 0), (1, 0)], 14), "aabacaa".repeat(2));
    assert_eq!(turns(&[(4, 0), (3, 0), (2, 0)], 9), "abcabacba");
    assert_eq!(turns(&[(3, 9), (1, 0)], 4), "aaba");
}

/// The plain weighted round robin of LVS lowers a threshold, and takes each server whose weight reaches it.
#[test]
fn plain_round_robin_has_the_same_shares_in_another_order() {
    let pool = [(4, 0), (3, 0), (2, 0)];
    let reaching = |threshold| ('a'..).zip(pool).filter(move |(_, it)| it.0 >= threshold);
    let plain: String = (1..=4).rev().flat_map(reaching).map(|it| it.0).collect();
    assert_eq!(plain, "aababcabc");
    let smooth = picks(Policy::RoundRobin, &pool, 9);
    assert_ne!(smooth, plain);
    let shares = |turns: &str| ['a', 'b', 'c'].map(|it| turns.matches(it).count());
    assert_eq!(shares(&smooth), shares(&plain));
}

#[test]
fn weight_two_with_four_requests_counts_as_four_tenths() {
    assert_eq!(picks(Policy::Least, &[(2, 4), (1, 1)], 4), "bbbb");
    assert_eq!(picks(Policy::Least, &[(2, 4), (1, 2)], 4), "aaaa");
    let tied = picks(Policy::Least, &[(2, 4), (4, 9)], 30);
    assert!(tied.contains('a') && tied.contains('b'));
}

#[test]
fn two_choices_never_take_the_busiest() {
    let picked = picks(Policy::TwoChoices, &[(1, 0), (1, 2), (1, 1)], 200);
    assert!(picked.contains('c') && !picked.contains('b'));
}

#[test]
fn random_choices_follow_the_weights() {
    let picked = picks(Policy::Random, &[(3, 9), (1, 0)], 4_000);
    assert!((2_900..3_100).contains(&picked.matches('a').count()));
}

#[test]
fn every_policy_copes_with_one_candidate_or_none() {
    for policy in Policy::ALL {
        assert_eq!(picks(policy, &[(1, 3)], 2), "aa");
        assert_eq!(picks(policy, &[], 2), "");
    }
}
