//! Links with code from each release, in `tests/released-*.txt`. Those files never change.
//!
//! A row has the assignment, the digest, the violated property or `holding`, and the link.

use crate::common::{checker, program, violation};
use engine::sim::digest_hex;
use netsplit_workshop::CodeLink;

#[test]
fn released_links_replay_to_their_digests_and_verdicts_also_when_shared_again() {
    replay(include_str!("../released-0.1.1.txt"), 8);
}

/// Their language is 029e6039. Those that violate `runs` use its library, until an added assertion stops them.
#[test]
fn links_of_e1105632_replay_to_their_digests_and_verdicts_also_when_shared_again() {
    replay(include_str!("../released-e1105632.txt"), 14);
}

/// Even a comment in the library changes it. Keep this version for its links first, as `released.py` keeps that of 0.1.1.
#[test]
fn the_language_is_that_of_e1105632() {
    assert_eq!(python::language(), 0x029e_6039);
}

/// The guide says that the first counts a repeated request twice, and the second only after a crash.
#[test]
fn the_programs_of_the_released_guide_run_and_fail_as_it_says() {
    let first = include_str!("../../../../tests/released/exactly_once.py");
    let second = include_str!("../../../../tests/released/exactly_once_remembering.py");
    for source in [first, second] {
        let checker = checker("exactly-once", source);
        assert_eq!((0..500).find_map(|seed| checker.violated(seed).unwrap()), Some("linearizable"));
    }
}

fn replay(rows: &str, count: usize) {
    assert_eq!(rows.lines().count(), count, "it must stay as released");
    for row in rows.lines() {
        let [id, digest, verdict, link] = row.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let replayed = |link: &str| {
            let link = CodeLink::read(link).expect(id);
            assert_eq!(link.assignment.id, id);
            assert!(link.is_same_language, "{id}: it would play with a warning");
            let mut run = link.load(&program(&link.source)).expect(id);
            while run.replay().is_some() {}
            let found = violation(&run).map_or("holding", |(property, _)| property);
            assert_eq!((&*digest_hex(run.digest()), found), (digest, verdict), "{id}");
            run.link().expect(id)
        };
        replayed(&replayed(link));
    }
}
