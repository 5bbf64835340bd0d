//! The lasting faults in spite of which every running node decides.

use crate::decisions::{N1, N2, N3};
use crate::protocol::{Consensus, Mode, NODES, Tie};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Lasting, Tolerance};

const NEEDS_ALL: (&str, &str) = ("a node waits for all three values", "节点要等齐三个值");
const TWO_TIE: (&str, &str) = (
    "the other two nodes can tie for ever if each keeps its own value",
    "另外两个节点如果各自保留自己的值，就可能永远打平",
);
const FIXED_RULE: (&str, &str) = (
    "a network that chooses whom each node hears first can defeat a fixed rule for ties",
    "网络只要能左右各节点先收到谁的消息，就能击败固定的平局规则",
);

pub fn declared(world: &World<Consensus>, pace: Micros) -> Tolerance<Consensus> {
    let Consensus { mode, tie, values, .. } = *world.protocol();
    let can_tie = values.contains(&0) && values.contains(&1);
    let any_slow = || Faulty::among(&NODES, NODES.len()).slow(pace).slow_links(&NODES, pace);
    let one_down = || Faulty::among(&NODES, 1).down();
    match mode {
        Mode::All => Tolerance::of([any_slow()]).not(Lasting::Down, NEEDS_ALL).not(Lasting::Cut, NEEDS_ALL),
        // The search asks every node to begin, so even one that hears nobody decides at its timeout.
        Mode::Timeout => Tolerance::of([Faulty::among(&NODES, 2).down().cut(&NODES), any_slow()]),
        // A node that hears nobody cannot decide, so only one link is cut.
        Mode::Rounds if tie == Tie::Coin || !can_tie => Tolerance::of([one_down(), any_slow()])
            .or([Faulty::among(&[N1], 1).cut(&[N2]), any_slow()])
            .or([Faulty::among(&[N2], 1).cut(&[N3]), any_slow()])
            .or([Faulty::among(&[N3], 1).cut(&[N1]), any_slow()]),
        Mode::Rounds if tie == Tie::Keep => Tolerance::of([])
            .not(Lasting::Down, TWO_TIE)
            .not(Lasting::Slow, TWO_TIE)
            .not(Lasting::Cut, FIXED_RULE)
            .not(Lasting::SlowLink, FIXED_RULE),
        Mode::Rounds => {
            Tolerance::of([one_down().slow(pace)]).not(Lasting::Cut, FIXED_RULE).not(Lasting::SlowLink, FIXED_RULE)
        }
    }
}
