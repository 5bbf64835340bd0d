//! The faults that may last for ever.

use crate::protocol::{Broadcast, Order, SEQUENCER, Spread};
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

pub fn declared(world: &World<Broadcast>, pace: Micros) -> Tolerance<Broadcast> {
    let Broadcast { order, spread, .. } = *world.protocol();
    let members = Vec::from_iter(world.ids());
    let dispensable = Vec::from_iter(world.ids().filter(|id| order != Order::Total || *id != SEQUENCER));
    let down = Faulty::among(&dispensable, members.len() - 1).down();
    let mut cut = Faulty::among(&dispensable, members.len() - 1).cut(&members);
    if spread == Spread::Relay {
        cut = cut.excusing(
            "agreement",
            ("members repeat a post for ever across a cut link", "链路断开时，成员会一直重发帖子"),
        );
    }
    let slow = Faulty::among(&members, members.len()).slow(pace).slow_links(&members, pace);
    let tolerance = Tolerance::of([down, cut, slow]);
    if order == Order::Total && spread != Spread::Relay {
        // One lost post holds back all later ones, even at their own authors. That takes no lasting fault.
        return tolerance.serving(|_| false, |_| true);
    }
    tolerance.serving(|_| true, |_| true)
}
