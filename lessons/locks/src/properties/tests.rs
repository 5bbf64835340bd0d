//! Each monitor catches its own failure, and the history is that of one counter.

use super::*;
use crate::protocol::{Message, Note};
use engine::checks::Verdict;
use engine::checks::linearizable::{self, Answer, Operation, lock};
use engine::explore::drive;
use engine::i18n::Lang;
use engine::sim::{Micros, What};
use kit::Setting;
use kit::session::words::{Act, NamesOf, parse};
use kit::session::{LinearVerdict, Session, Teaching, linearity};
use testkit::requests_read_back;

fn played(settings: &[Setting], script: &str) -> Session {
    testkit::played::<This>(settings, 1, script).run
}

fn solution(id: &str) -> &'static str {
    This::tasks().iter().find(|task| task.id == id).unwrap().solution
}

fn violated(run: &Session) -> Vec<&'static str> {
    let views = run.properties().into_iter();
    views.filter(|view| matches!(view.verdict, Verdict::Violated(..))).map(|view| view.id).collect()
}

fn has_occurred(run: &Session, id: &str) -> bool {
    let view = run.properties().into_iter().find(|view| view.id == id);
    matches!(view.unwrap().verdict, Verdict::Witnessed(..))
}

#[test]
fn each_variant_breaks_only_its_own_safety_properties() {
    // The violated properties of each variant, in the order of `BROKEN`.
    let expect: [&[&str]; 6] = [
        &["no-stale-access", "no-lost-update"],
        &["no-lost-update"],
        &["exclusion"],
        &["exclusion"],
        &["exclusion", "in-turn"],
        &[],
    ];
    for (breakage, expect) in BROKEN.iter().zip(expect) {
        assert_eq!(violated(&played(breakage.shown_in, breakage.script)), expect, "{}", breakage.variant);
    }
}

#[test]
fn a_wiped_service_repeats_a_token() {
    let script = "0s request W1 work\n1s crash K\n2s wipe K\n3s request W2 work\n4s end";
    assert_eq!(violated(&played(&[], script)), ["one-holder"]);
}

#[test]
fn only_drift_beyond_the_allowance_ends_the_claim_of_exclusion() {
    for (drift, expect) in [("+0.5%", &["exclusion"][..]), ("+0.6%", &[])] {
        let script = format!("0s drift K {drift}\n{}", solution("break-release"));
        let run = played(given!["variant" = "release-unchecked"], &script);
        assert!(has_occurred(&run, "two-believe"));
        assert_eq!(violated(&run), expect);
    }
}

#[test]
fn a_restart_delay_and_a_stamp_protect_redlock() {
    let delayed = given!["mode" = "redlock", "restart_delay_ms" = 10_000];
    assert!(!has_occurred(&played(delayed, solution("redlock-amnesia")), "two-believe"));
    let run = played(given!["mode" = "redlock", "fence" = "stamp"], solution("redlock-pause"));
    assert!(has_occurred(&run, "late-write") && violated(&run).is_empty());
}

#[test]
fn three_workers_can_split_five_servers() {
    for (first, expect) in [("M3,M4,M5", true), ("M4,M5", false)] {
        let script = format!(
            "0s partition W1 | {first}\n0s partition W2 | M5\n0s request W1 work\n\
             40ms request W2 work\n80ms request W3 work\n150ms end"
        );
        assert_eq!(has_occurred(&played(given!["mode" = "redlock"], &script), "nobody-wins"), expect);
    }
}

#[test]
fn a_crashed_holder_blocks_the_lock_until_its_lease_expires() {
    for (end, expect) in [(9, false), (15, true)] {
        let run = played(&[], &format!("0s request W1 long\n1s request W2 work\n2s crash W1\n{end}s end"));
        assert_eq!([has_occurred(&run, "freed"), has_occurred(&run, "served")], [expect; 2]);
    }
}

#[test]
fn the_counter_is_linearizable_only_with_a_fence() {
    let script = "0s duplication all 30%\n0s every 170ms: request W3 look\n0s every 2300ms undo 1900ms: pause W1\n\
                  0s every 300ms: request W1 work\n0s every 300ms: request W2 work\n20s end";
    let (token, stamp, none) = (0, 1, 2);
    for (fence, expect) in [(token, true), (stamp, true), (none, false)] {
        let run = played(&[("fence", fence), ("ttl_ms", 500), ("check", 0)], script);
        let found = linearity::<This>(&run.link().unwrap(), 100_000, Lang::En).unwrap();
        assert_ne!(found.verdict, LinearVerdict::GaveUp);
        assert_eq!(matches!(found.verdict, LinearVerdict::Yes(_)), expect, "fence {fence}");
    }
}

/// Whether the grants and releases of a script fit an ordinary lock, which only its holder can free.
fn is_ordinary_lock(script: &str) -> bool {
    let params = Params::defaults(This::PARAMS);
    let mut acts = Vec::new();
    for act in parse(script, &NamesOf(&played(&[], "0s end"))).unwrap().acts {
        if let Act::Input(input) = act.act {
            acts.push((act.at, input));
        }
    }
    let mut world = World::new(This::protocol(&params), This::config(&params, 1));
    let mut records = Vec::new();
    drive(&mut world, &mut [], &acts, Micros::from_s(20), &mut records);
    let mut history = Vec::new();
    for (index, record) in (0..).zip(&records) {
        let (node, operation_by): (_, fn(u64) -> lock::Input) = match &record.what {
            What::Noted { node, note: Note::Holds(_) } => (node, lock::Input::Acquire),
            What::Sent { from, payload, .. } if matches!(**payload, Message::Release(_)) => {
                (from, lock::Input::Release)
            }
            _ => continue,
        };
        // Each operation gets two ticks of its own, for its call and its answer, so that none overlap.
        let (client, called) = (u64::from(node.0), 2 * index);
        history.push(Operation::<lock::Lock> {
            client,
            called,
            input: operation_by(client),
            answer: Some(Answer { at: called + 1, output: () }),
        });
    }
    assert_eq!(history.len(), 4, "two workers each acquire and release");
    let verdict = linearizable::judged(&lock::Lock::default(), &(history, vec![0; 4]), 1_000).report.verdict;
    matches!(verdict, linearizable::Verdict::Linearizable(_))
}

#[test]
fn an_expiry_makes_the_lock_itself_not_linearizable() {
    assert!(is_ordinary_lock("0s request W1 work\n0s request W2 work"));
    assert!(!is_ordinary_lock(solution("late-write")));
}

#[test]
fn requests_are_read_as_they_are_written() {
    requests_read_back::<This>(&["work", "long", "look"], &["", "work 1", "lock"]);
}

#[test]
fn a_wiped_worker_is_confirmed_without_a_write() {
    let script = "0s request W1 work\n2s crash W1\n3s wipe W1\n4s request W1 work\n30s end";
    assert_eq!(violated(&played(&[], script)), ["no-lost-update"]);
}

#[test]
fn exclusion_says_when_and_why_it_is_not_claimed() {
    let redlock = given!["mode" = "redlock"];
    let delayed = given!["mode" = "redlock", "restart_delay_ms" = 10_000];
    // The settings, the faults, and a word of the reason why exclusion is no longer promised; `None` if it
    // still is.
    let cases: [(&[Setting], &str, Option<&str>); 8] = [
        (&[], "1s drift K +0.5%", None),
        (&[], "1s drift S +50%", None),
        (&[], "1s drift K +0.6%", Some("drifted")),
        (&[], "1s fire K lease of W1", Some("by hand")),
        (&[], "1s skew K +1s", None),
        (redlock, "1s skew M1 +1s", Some("jumped")),
        (redlock, "500ms crash M1\n1s restart M1", Some("restarted")),
        (delayed, "500ms crash M1\n1s restart M1", None),
    ];
    for (settings, faults, expect) in cases {
        let run = played(settings, &format!("0s request W1 long\n{faults}\n2s end"));
        let view = run.properties().into_iter().find(|it| it.id == "exclusion");
        match (view.unwrap().verdict, expect) {
            (Verdict::Holding, None) => {}
            (Verdict::Unclaimed(mark, why), Some(word)) => {
                assert_eq!(mark.at, Micros::from_s(1), "{faults}");
                assert!(why.get(Lang::En).contains(word), "{faults}: {why:?}");
            }
            (verdict, _) => panic!("{faults}: {verdict:?}"),
        }
    }
}
