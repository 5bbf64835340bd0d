//! Known answers for the pure rules. The lesson's tests cover whole runs.

use super::*;

fn backoff(base: Micros, cap: Micros) -> Backoff {
    Backoff { base, cap, reset: Micros::MAX, jitter: false }
}

#[test]
fn pauses_match_the_rate_limiter_of_client_go() {
    let backoff = backoff(Micros::from_ms(1), Micros::from_s(1));
    let pauses = [0, 1, 2, 3, 4, 5, 6, 66, u32::MAX].map(|failures| backoff.pause(failures).as_ms());
    assert_eq!(pauses, [0, 0, 1, 2, 4, 8, 16, 1_000, 1_000]);
}

#[test]
fn restart_times_match_the_defaults_of_kubernetes() {
    let backoff = backoff(Micros::from_s(10), Micros::from_s(300));
    let mut now = Micros::ZERO;
    let times = [1, 2, 3, 4, 5, 6].map(|failures| {
        now += Micros::from_s(10) + backoff.pause(failures);
        now
    });
    assert_eq!(times, [10, 30, 60, 110, 200, 370].map(Micros::from_s));
}

#[test]
fn the_intensity_counts_both_ends_of_its_window() {
    let gives_up_at = |max_r, max_t_s, exits: &[u64]| {
        let tree = Tree {
            parents: Vec::new(),
            strategy: Strategy::OneForOne,
            max_r,
            max_t: Micros::from_s(max_t_s),
            let_it_crash: false,
        };
        let mut restarts = Vec::new();
        exits.iter().copied().find(|at| tree.add_restart(&mut restarts, Micros::from_s(*at)))
    };
    assert_eq!(gives_up_at(1, 5, &[0, 5]), Some(5));
    assert_eq!(gives_up_at(1, 5, &[0, 6]), None);
    assert_eq!(gives_up_at(0, 5, &[3]), Some(3));
    // By default, systemd refuses the sixth start within ten seconds.
    assert_eq!(gives_up_at(5, 10, &[1, 2, 3, 4, 5, 6, 7]), Some(6));
}

/// Applies the next plan. Returns, for each replica, the index of its host and whether it should run.
fn replan(store: &mut Snapshot) -> Option<[Option<(u8, bool)>; NAMES]> {
    store.plan = store.next_plan(Variants::NONE)?;
    Some(store.plan.instances.map(|it| it.map(|it| (it.host, it.run))))
}

#[test]
fn a_replica_moves_only_after_its_stop_is_reported() {
    let mut store = Snapshot::default();
    assert_eq!(replan(&mut store), Some([Some((0, true)), Some((1, true)), None]));
    store.wanted.image = 2;
    assert_eq!(replan(&mut store), Some([Some((0, false)), Some((1, false)), None]));
    store.wanted.image = 1;
    assert_eq!(replan(&mut store), None, "a stop is final");
    store.stopped[0] = 1;
    assert_eq!(replan(&mut store), Some([Some((2, true)), Some((1, false)), None]));
}

#[test]
fn lost_hosts_get_no_replicas() {
    let mut store = Snapshot { lost: [true; HOSTS], ..Snapshot::default() };
    assert_eq!(replan(&mut store), None);
    store.lost[1] = false;
    assert_eq!(replan(&mut store), Some([Some((1, true)), Some((1, true)), None]));
}
