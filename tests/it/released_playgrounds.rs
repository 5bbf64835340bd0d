//! Links to playgrounds as each release made them, in `released/playgrounds-*.txt`. Those files never change.
//!
//! A row has the lesson, the side of the switch, the digest and the link, after the suggested presses.

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::playground::Player;
use netsplit::sim::digest_hex;

#[test]
fn they_replay_to_their_digests_and_open_in_their_playgrounds() {
    replay(include_str!("released/playgrounds-ecbe544f.txt"), 76);
    replay(include_str!("released/playgrounds-883e767d.txt"), 8);
    replay(include_str!("released/playgrounds-0.1.6.txt"), 4);
    replay(include_str!("released/playgrounds-0.1.7.txt"), 2);
    replay(include_str!("released/playgrounds-0.1.9.txt"), 18);
    replay(include_str!("released/playgrounds-0.2.0.txt"), 44);
}

fn replay(rows: &str, count: usize) {
    assert_eq!(rows.lines().count(), count, "it must stay as released");
    for row in rows.lines() {
        let [id, side, digest, link] = row.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let entry = lessons::find(id).expect(row);
        let run = (entry.open_link)(link).expect(row);
        assert_eq!(digest_hex(run.digest()), digest, "{row}");
        let view = Player::resume(&run, entry.open).expect(row).view(&run, Lang::En);
        assert_eq!((&*view.side.to_string(), view.has_acts, view.has_own_acts), (side, true, false), "{row}");
    }
}
