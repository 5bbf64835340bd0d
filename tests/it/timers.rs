//! Runs that change the drift of a slow node.

use netsplit::lessons;
use netsplit::sim::digest_hex;

/// Links of release 0.1.9, in every lesson and edition. A row has the lesson, the digest and the link.
const RELEASED: &str = include_str!("released/timers-0.1.9.txt");

#[test]
fn released_links_keep_their_digests_also_when_shared_again() {
    assert_eq!(RELEASED.lines().count(), 54, "it must stay as released");
    for row in RELEASED.lines() {
        let [id, digest, link] = Vec::from_iter(row.split(' '))[..] else { panic!("{row}") };
        let run = (lessons::find(id).unwrap().open_link)(link).unwrap();
        assert_eq!((&*digest_hex(run.digest()), &*run.link().unwrap()), (digest, link), "{id}");
    }
}
