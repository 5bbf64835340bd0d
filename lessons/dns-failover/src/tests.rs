//! Scripted runs, and the known values of the experiments.
//!
//! A and B are the sites, N1 is the primary name server and N2 a secondary, H1 to H3 are health checkers, R1 is a
//! resolver, and U1 and so on are users. By default, a checker probes every 10 s, waits 2 s for a reply, and needs
//! three failures in a row. So detecting a crash takes 27 s on average, and at most 32 s. Caches then add half of the
//! TTL on average, and at most all of it.

use super::DnsLesson as This;
use super::experiments::{EXPERIMENTS, HITS, KEEPS_REMAINDER, MISSES, ONE_CHECKER, RESTARTS_TTL, THREE_CHECKERS};
use super::monitors::serial_misused;
use crate::protocol::{Ask, Job, PRIMARY, Site};
use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, World};
use kit::session::experiment::Sample;
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Lesson, Params, Session};
use kit::{Setting, given};
use testkit::mistakes_differ;
use testkit::requests_read_back;

/// Plays acts, separated by semicolons, that must violate no property.
fn played(settings: &[Setting], acts: &str) -> Session {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings);
    let mut run = Session::new::<This>(params.unwrap(), 1).unwrap().started();
    run.set_questions(false);
    let script = parse(&acts.replace("; ", "\n"), &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    for property in run.properties() {
        assert!(!matches!(property.verdict, Verdict::Violated(..)), "{acts}: {}", property.id);
    }
    run
}

/// Plays the acts, and checks the first fact on a node's plate and the serial of its zone. For example, `B #2` means
/// that www points to B under serial 2.
#[track_caller]
fn check(settings: &[Setting], acts: &str, name: &str, words: &str) {
    let run = played(settings, acts);
    let scene = run.scene(Micros::ZERO, Lang::En);
    let node = scene.nodes.iter().find(|node| node.name == name).unwrap();
    let view = run.views(Lang::En).into_iter().find(|view| view.name == name);
    let serial = view.unwrap().rows.into_iter().find(|row| row.name == "serial");
    let serial = serial.map_or(String::new(), |row| format!(" #{}", row.value));
    let fact = node.glance.badge.replace("www is at ", "");
    assert_eq!(fact + &serial, words);
}

#[test]
fn the_record_follows_the_thresholds() {
    check(&[], "1s crash A; 31.9s end", "N1", "A #1");
    check(&[], "1s crash A; 32.2s end", "N1", "B #2");
    check(&[], "1s crash A; 41s restart A; 63s end", "N1", "B #2");
    check(&[], "1s crash A; 41s restart A; 64s end", "N1", "A #3");
}

#[test]
fn restarts_do_not_revive_a_dead_site() {
    check(&[], "1s crash A; 35s crash N1; 35s crash H1; 36s restart N1; 36s restart H1; 60s end", "N1", "B #2");
}

#[test]
fn a_dead_checker_does_not_block_the_failover() {
    check(&[], "5s crash H1; 5s crash A; 45s end", "N1", "B #2");
}

#[test]
fn the_first_verdict_after_an_outage_does_not_decide_alone() {
    for outage in [
        "40s crash N1; 84s restart N1",
        "44s pause N1; 84s resume N1",
        "40s cut H1-N1; 40s cut H2-N1; 40s cut H3-N1; 84s heal all; 84s cut H1-A",
    ] {
        check(&[], &format!("1s cut H1-A; {outage}; 130s end"), "N1", "A #1");
    }
}

#[test]
fn the_only_remaining_checker_decides_alone() {
    check(&[], "1s cut H1-A; 41s crash H2; 41s crash H3; 80s end", "N1", "B #2");
}

#[test]
fn a_refresh_repairs_a_lost_notification() {
    let lost = "1s cut N1>N2; 2s request N1 point B; 3s heal all";
    check(&[], &format!("{lost}; 14s end"), "N2", "A #1");
    check(&[], &format!("{lost}; 16s end"), "N2", "B #2");
}

#[test]
fn a_restart_does_not_extend_the_life_of_a_zone() {
    check(given!["mode" = "zone"], "1s crash N1; 20s crash N2; 21s restart N2; 41s end", "N2", "copy expired #1");
}

#[test]
fn an_empty_disk_does_not_excuse_an_older_serial() {
    let params = Params::defaults(This::PARAMS);
    let mut world = World::new(This::protocol(&params), This::config(&params, 1));
    let (secondary, second) = (world.protocol().id(Job::NameServer, 1), Micros::from_s(1));
    world.run_until(second, &mut ());
    let first = world.clone();
    world.apply(&kit::ask(PRIMARY, &Ask::Point(Site::B)), second, &mut ());
    world.run_until(second + second, &mut ());
    // The monitor's memory: the last zone that it saw at each name server, the primary first.
    let mut zones = [None; 3];
    assert_eq!(serial_misused(&mut zones, &world, &[]), None);
    for act in kit::wiped(secondary, world.now()) {
        world.apply(&act.input, act.at, &mut ());
    }
    assert_eq!(serial_misused(&mut zones, &world, &[]), None);
    // Showing the monitor the earlier world makes the serials go back. It must notice that at the wiped secondary, so
    // its memory of the primary is cleared.
    zones[0] = None;
    assert!(serial_misused(&mut zones, &first, &[]).is_some());
}

#[test]
fn only_the_serials_assume_that_disks_keep_their_data() {
    let script = "1s request N1 point B; 3s crash N1; 3s wipe N1; 60s end";
    let properties = testkit::played::<This>(&[], 1, script).run.properties();
    let serials = properties.iter().find(|it| it.id == "same-serial-same-zone").unwrap();
    assert!(matches!(&serials.verdict, Verdict::Violated(_, why) if why.en.contains("broke an assumption")));
    assert!(!properties.iter().any(|it| matches!(it.verdict, Verdict::Unclaimed(..))));
}

#[test]
fn a_late_serial_renews_a_copy_as_the_lesson_admits() {
    let settings = given!["mode" = "zone", "ask_every_s" = 0];
    let acts = "15150ms hold 1; 16s cut N2>N1; 17s request N1 point B; 18s crash N1";
    check(settings, &format!("{acts}; 101s end"), "N2", "copy expired #1");
    check(settings, &format!("{acts}; 100s deliver 1; 101s end"), "N2", "A #1");
}

#[test]
fn a_late_verdict_gives_a_dead_checker_its_vote_back_for_a_while() {
    let acts = "1s crash A; 15350ms hold 53; 15350ms crash H1; 150s deliver 53";
    check(&[], &format!("{acts}; 151s end"), "N1", "A #3");
    check(&[], &format!("{acts}; 190s end"), "N1", "B #4");
}

#[test]
fn random_plans_crash_every_user() {
    let params = Params::defaults(This::PARAMS);
    let inputs = testkit::usual_faults::<This>(&[], &[]);
    for user in This::protocol(&params).ids(Job::User) {
        assert!(inputs.contains(&Input::node(user, NodeFault::Crash)));
    }
}

#[test]
fn a_stale_answer_waits_for_the_client_timer_and_the_lookup_continues() {
    let settings = given!["mode" = "zone", "stale" = "on", "ttl_s" = 200, "ask_every_s" = 0, "latency_ms" = 1];
    let acts = "1s request U1 get www; 3600s crash N1; 3600s crash N2; 3601s request U3 get www";
    // The stale answer comes 1.8 s after the first waiting query, also for a user who joins the wait later.
    check(settings, &format!("{acts}; 3602.79s end"), "U3", "wants www");
    check(settings, &format!("{acts}; 3602.82s end"), "U3", "page from A");
    let joins_late = acts.replace("U3", "U1") + "; 3602.5s request U3 get www";
    check(settings, &format!("{joins_late}; 3602.79s end"), "U3", "wants www");
    check(settings, &format!("{joins_late}; 3602.82s end"), "U3", "page from A");
    let acts = format!("{acts}; 3603s restart N1; 3603s restart N2; 3604s end");
    check(settings, &acts, "R1", "cache A");
}

#[test]
fn the_strip_follows_thirty_users() {
    // The counts are the users who were sent to A, who were sent to B, and who got no page.
    for (end, counts) in [(7, ["30", "0", "0"]), (42, ["30", "0", "30"]), (55, ["0", "30", "0"])] {
        let run = played(given!["mode" = "crowd"], &format!("7s crash A; {end}s end"));
        let table = run.chart(Lang::En).unwrap().table;
        assert!(table.iter().map(|row| &row.1).eq(counts), "{table:?}");
    }
}

#[test]
fn requests_can_be_printed_and_parsed() {
    requests_read_back::<This>(
        &["get www", "get new", "ttl 0", "point A", "point B", "add new", "flush"],
        &["get", "ttl -1", "ttl 70000", "point C"],
    );
}

#[track_caller]
fn assert_near(value: f64, known: f64) {
    assert!((value - known).abs() <= 0.02 * known, "{value}, not {known}");
}

/// Measures a point as `netsplit measure` does by default. Its mean and its formula must be within 2 % of `mean`.
#[track_caller]
fn measured(id: &str, settings: &[Setting], series: usize, x: f64, mean: f64) -> Sample {
    let trials = testkit::Trials::named(&EXPERIMENTS, id, settings);
    let sample = trials.sample(series, x);
    assert_near(sample.value, mean);
    for predicted in trials.formulas(Some(series), x) {
        assert_near(predicted.unwrap(), mean);
    }
    sample
}

/// The longest trial reaches this share of the bound. It may exceed the bound only by the gap between two queries.
#[track_caller]
fn assert_reaches(sample: Sample, share: f64, bound: f64) {
    const QUERY_GAP_S: f64 = 0.26;
    let max = sample.max;
    assert!((share * bound..bound + QUERY_GAP_S).contains(&max), "{max} for {bound}");
}

#[test]
fn measured_failover_times_are_sums() {
    for (ttl_s, mean, longest) in
        [(0.0, 27.0, 32.0), (30.0, 42.0, 62.0), (60.0, 57.0, 92.0), (300.0, 177.0, 332.0), (3_600.0, 1_827.0, 3_632.0)]
    {
        let sample = measured("dns-failover-time", &[("long", 1)], ONE_CHECKER, ttl_s, mean);
        assert_reaches(sample, 0.98, longest);
    }
}

#[test]
fn more_checkers_and_rarer_queries_add_time_and_more_name_servers_save_none() {
    const THREE_NAME_SERVERS: usize = 2;
    measured("dns-failover-time", &[], THREE_CHECKERS, 30.0, 44.5);
    measured("dns-failover-time", &[], THREE_NAME_SERVERS, 30.0, 42.0);
    let sample = measured("dns-failover-time", &[("gap_ms", 1_000)], ONE_CHECKER, 60.0, 57.5);
    assert_near(sample.p99, 89.0);
}

#[test]
fn the_old_address_drains_within_one_ttl() {
    let shares = [[0.984, 0.738, 0.492, 0.246, 0.0], [0.667, 0.5, 0.333, 0.167, 0.0]];
    for (series, shares) in shares.into_iter().enumerate() {
        for (fraction, share) in [0.0, 0.25, 0.5, 0.75, 1.0].into_iter().zip(shares) {
            measured("dns-drain", &[], series, fraction, share);
        }
    }
}

#[test]
fn the_hit_rate_grows_with_the_queries_per_ttl() {
    for (load, hits) in [(0.5, 0.333), (1.0, 0.5), (4.0, 0.8), (15.0, 0.9375)] {
        measured("dns-hit-rate", &[], HITS, load, hits);
        measured("dns-hit-rate", &[], MISSES, load, 1.0 - hits);
    }
}

#[test]
fn only_layers_that_restart_the_ttl_add_time() {
    // Three layers are rarely all at their worst at once.
    for (layers, share) in [(1.0, 0.98), (2.0, 0.98), (3.0, 0.95)] {
        let anew = measured("dns-layers", &[], RESTARTS_TTL, layers, 30.0 * layers);
        assert_reaches(anew, share, 60.0 * layers);
    }
    assert_reaches(measured("dns-layers", &[], KEEPS_REMAINDER, 3.0, 30.0), 0.98, 60.0);
}

#[test]
fn the_harmonic_formula_stays_below_the_detection_time() {
    mistakes_differ(&EXPERIMENTS);
    let experiment = &EXPERIMENTS[0];
    // This misconception combines the detection time and the TTL as 1 / (1 / 30 + 1 / TTL), instead of adding them.
    let harmonic = experiment.theory[2].value;
    for (ttl_s, expected) in [(30.0, 15.0), (60.0, 20.0), (300.0, 27.3), (3_600.0, 29.8)] {
        let value = harmonic(&Params::defaults(experiment.params), ttl_s);
        assert!((value.unwrap() - expected).abs() < 0.05);
    }
}
