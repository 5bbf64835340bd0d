//! Where a general stands, and his rows in the State tab.

use super::super::{ModePicture, World, circle, lies};
use super::{part, words};
use crate::protocol::byzantine::{Byzantine, Order, Path, Tree};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::Tint;
use kit::session::{Place, ViewRow};
use kit::{disk_row, memory_row, row_if, strung};

/// How many paths of received orders the State tab shows.
const PATHS_MAX: usize = 32;

impl ModePicture for Byzantine {
    fn places(&self) -> Vec<Place> {
        let radius = if self.generals > 5 { 40.0 } else { 46.0 };
        let bottom_y = 488.0;
        circle(self.generals, radius, bottom_y).collect()
    }
    fn name(&self, id: NodeId) -> String {
        format!("G{id}")
    }
    fn is_server(&self, _: NodeId) -> bool {
        true
    }
    fn rows(&self, world: &World, id: NodeId, lang: Lang) -> Vec<ViewRow> {
        let commanded = world.slot(id).map(|slot| slot.disk.byzantine.commanded);
        let commanded =
            commanded.map(|count| disk_row(lang.pick("battles commanded", "指挥的战斗"), count.to_string()));
        let mut rows = Vec::from_iter(commanded);
        let loyalty = match lies(world, id) {
            true => lang.pick("traitor", "叛徒"),
            false => lang.pick("loyal", "忠诚"),
        };
        rows.push(memory_row(lang.pick("loyalty", "立场"), loyalty));
        let Some((commander, battle)) = part(world, id) else {
            return rows;
        };
        let decided = battle.decided.map(|order| words::order(order, lang));
        let heard = battle.heard.iter().take(PATHS_MAX).map(|(path, heard)| {
            let path = strung(path.generals().iter().map(|id| format!("G{id}")), "→");
            let default = if heard.missing { "*" } else { "" };
            format!("{path} {}{default}", letter(heard.order))
        });
        let number = format!("G{commander} #{}", battle.number);
        rows.extend([
            memory_row(lang.pick("battle", "战斗"), number),
            row_if(lang.pick("decided", "决定"), decided, false),
            memory_row("v", strung(heard, ", ")),
        ]);
        rows
    }
}

/// The colour of an order.
pub fn tint(order: Order) -> Tint {
    match order {
        Order::Attack => Tint(2),
        Order::Retreat => Tint(7),
    }
}

/// An order's abbreviation, which is the same in every language.
pub fn letter(order: Order) -> &'static str {
    match order {
        Order::Attack => "A",
        Order::Retreat => "R",
    }
}

/// The values that a lieutenant votes on: the order it received from the commander, then the order it believes each
/// other lieutenant received. Each has a flag for whether it is the default.
pub fn votes(byzantine: &Byzantine, heard: &Tree, commander: NodeId, me: NodeId) -> Vec<(Option<Order>, bool)> {
    let own = Path::of(commander);
    let first = heard.get(own).map(|own| (Some(own.order), own.missing));
    let vote = |path| {
        let missing = heard.get(path)?.missing;
        Some((Some(byzantine.value(heard, path, me)), missing))
    };
    let others = byzantine
        .general_ids()
        .filter(|id| *id != me && *id != commander && byzantine.rounds() > 1)
        .filter_map(|id| own.then(id));
    let all = [first].into_iter().chain(others.map(vote));
    all.map(Option::unwrap_or_default).collect()
}
