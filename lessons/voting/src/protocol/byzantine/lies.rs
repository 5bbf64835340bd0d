//! How traitors lie (section 3).

use super::{Byzantine, GENERALS_MAX, Order};
use engine::sim::{Cx, Lie, NodeId};

/// Sends nothing.
pub const SILENT: Lie = Lie(1);
/// Tells alternate receivers to attack and the rest to retreat.
pub const SPLIT: Lie = Lie(2);
/// Tosses a coin for each receiver's order.
pub const RANDOM: Lie = Lie(3);
/// Sends everyone the opposite of the correct order.
pub const OPPOSITE: Lie = Lie(4);
/// Marks a lie that is chosen for each receiver. The 14 bits below it hold two bits for each general,
/// the first general lowest: an index into `Tell::ALL`.
const CHOSEN: u16 = 0x4000;
/// The bits that hold the codes of all generals.
const ALL_CODES: u16 = CHOSEN - 1;
const CODE_BITS: u16 = 2;
const CODE_MASK: u16 = 0b11;

/// A traitor's message to one receiver.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tell {
    /// The correct order.
    Truth,
    /// To attack.
    Attack,
    /// To retreat.
    Retreat,
    /// Nothing.
    Nothing,
}

impl Tell {
    /// All of them, in the order of their codes.
    pub const ALL: [Self; 4] = [Self::Truth, Self::Attack, Self::Retreat, Self::Nothing];
}

/// The message that a per-receiver lie sends to this receiver; `None` for other lies.
pub fn tells(lie: Lie, to: NodeId) -> Option<Tell> {
    let is_per_receiver = lie.0 & !ALL_CODES == CHOSEN;
    (is_per_receiver && to.0 < GENERALS_MAX).then(|| {
        let code = (lie.0 >> (CODE_BITS * to.0)) & CODE_MASK;
        Tell::ALL[usize::from(code)]
    })
}

/// A lie that sends `to` the given message. Other receivers get the same as under `lie` if that is
/// a per-receiver lie, and the truth otherwise.
pub fn lie_to(lie: Lie, to: NodeId, tell: Tell) -> Lie {
    let base = if tells(lie, to).is_some() { lie.0 } else { CHOSEN };
    if to.0 >= GENERALS_MAX {
        return Lie(base);
    }
    let code = match tell {
        Tell::Truth => 0,
        Tell::Attack => 1,
        Tell::Retreat => 2,
        Tell::Nothing => 3,
    };
    let shift = CODE_BITS * to.0;
    let without_old_code = base & !(CODE_MASK << shift);
    let bits = without_old_code | (code << shift);
    // Telling everyone the truth is not a lie.
    Lie(if bits == CHOSEN { 0 } else { bits })
}

/// The order that a general sends to `to`, its `index`-th receiver, when it should send `order`. An
/// unknown lie number means the truth.
pub(super) fn order_sent(order: Order, to: NodeId, index: usize, cx: &mut Cx<Byzantine>) -> Option<Order> {
    let attack_if = |attack| {
        if attack { Order::Attack } else { Order::Retreat }
    };
    match cx.lie() {
        SILENT => None,
        SPLIT => Some(attack_if(index.is_multiple_of(2))),
        RANDOM => Some(attack_if(cx.random().below(2) == 0)),
        OPPOSITE => Some(order.opposite()),
        lie => match tells(lie, to) {
            None | Some(Tell::Truth) => Some(order),
            Some(Tell::Attack) => Some(Order::Attack),
            Some(Tell::Retreat) => Some(Order::Retreat),
            Some(Tell::Nothing) => None,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chosen_lie_tells_each_what_was_chosen_for_it() {
        let lie = lie_to(SPLIT, NodeId(2), Tell::Retreat);
        let lie = lie_to(lie, NodeId(6), Tell::Nothing);
        let told = (0..7).map(|to| tells(lie, NodeId(to)));
        let expect = [0, 0, 2, 0, 0, 0, 3].map(|tell| Some(Tell::ALL[tell]));
        assert!(told.eq(expect));
        assert_eq!(tells(SPLIT, NodeId(2)), None);
        assert_eq!(tells(lie, NodeId(7)), None);
    }

    #[test]
    fn whoever_tells_everyone_the_truth_is_honest() {
        let lie = lie_to(Lie(0), NodeId(1), Tell::Attack);
        assert_ne!(lie, Lie(0));
        assert_eq!(lie_to(lie, NodeId(1), Tell::Truth), Lie(0));
    }
}
