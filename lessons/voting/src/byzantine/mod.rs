//! The mode of the Byzantine generals, and queries on its battles. A *battle* is one run of the algorithm, from an
//! order to the decisions. It is identified by its commander and its number.

mod plates;
pub mod properties;
pub mod view;
pub mod words;

use super::{Mode, Record, World, lies};
use crate::protocol::byzantine::{Battle, Byzantine, Note, Order};
use engine::sim::NodeId;

/// A battle's commander and number.
type BattleId = (NodeId, u64);

/// The battle that is shown: one that is still open, or else the one that most generals took part
/// in last.
pub fn shown(world: &World) -> Option<BattleId> {
    let ids = Byzantine::of(world)?.general_ids();
    // Each lieutenant's latest battle, and whether he has yet to decide in it.
    let latest = ids.filter_map(|id| {
        let node = Byzantine::node(world, id)?;
        let commander = node.last?;
        let battle = node.battles.get(&commander)?;
        Some((battle.decided.is_none(), (commander, battle.number)))
    });
    let latest: Vec<(bool, BattleId)> = latest.collect();
    let generals_in = |battle| latest.iter().filter(|(_, other)| *other == battle).count();
    let (_, best) = latest.iter().max_by_key(|&&(is_open, battle)| {
        let (_, number) = battle;
        (is_open, generals_in(battle), number)
    })?;
    Some(*best)
}

/// The battle whose orders are in flight, even if no lieutenant knows of it yet; or else the result of [`shown`].
pub fn battle_on_stage(world: &World) -> Option<BattleId> {
    let mut orders = world.in_flight().values().filter_map(|flight| {
        let message = Byzantine::message_of(&flight.payload)?;
        let (latest, _) = Byzantine::node(world, flight.from)?.commanded?;
        let is_from_commander = message.path.len() == 1;
        (is_from_commander && message.battle == latest).then_some((flight.from, latest))
    });
    orders.next().or_else(|| shown(world))
}

/// The commander of the battle that is shown, and this lieutenant's state in that battle.
pub fn part(world: &World, id: NodeId) -> Option<(NodeId, &Battle)> {
    part_in(world, id, shown(world))
}

fn part_in(world: &World, id: NodeId, battle: Option<BattleId>) -> Option<(NodeId, &Battle)> {
    let (commander, number) = battle?;
    let battle = Byzantine::node(world, id)?.battles.get(&commander)?;
    (battle.number == number).then_some((commander, battle))
}

/// The decisions of the loyal lieutenants in the battle shown; `None` until all have decided.
pub fn decided(world: &World) -> Option<Vec<Order>> {
    let (commander, _) = shown(world)?;
    let loyal = |id: &NodeId| *id != commander && !lies(world, *id);
    let generals = Byzantine::of(world)?.general_ids().filter(loyal);
    generals
        .map(|id| {
            let (_, battle) = part(world, id)?;
            battle.decided
        })
        .collect()
}

/// True in the step in which the last loyal lieutenant decides.
pub fn all_decided(world: &World, records: &[Record]) -> bool {
    Byzantine::noted(records, |note| matches!(note, Note::Decided { .. })) && decided(world).is_some()
}
