//! Links with code from release 0.1.1, in `tests/released-0.1.1.txt`. That file never changes.
//!
//! A row has the assignment, the digest, the violated property or `holding`, and the link.

use crate::common::{program, violation};
use engine::sim::digest_hex;
use netsplit_workshop::CodeLink;

const ROWS: &str = include_str!("../released-0.1.1.txt");

#[test]
fn released_links_replay_to_their_digests_and_verdicts_also_when_shared_again() {
    assert_eq!(ROWS.lines().count(), 8, "it must stay as it was released");
    for row in ROWS.lines() {
        let [id, digest, verdict, link] = row.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let replayed = |link: &str| {
            let link = CodeLink::read(link).expect(id);
            assert_eq!(link.assignment.id, id);
            let mut run = link.load(&program(&link.source)).expect(id);
            while run.replay().is_some() {}
            let found = violation(&*run).map_or("holding", |(property, _)| property);
            assert_eq!(
                (&*digest_hex(run.digest()), found),
                (digest, verdict),
                "{id}"
            );
            run.link().expect(id)
        };
        replayed(&replayed(link));
    }
}
