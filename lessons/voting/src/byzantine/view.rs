//! Where a general stands, and his rows in the State tab.
//!
//! A *battle* is one run of the algorithm. A lieutenant files each order that he hears under its *path*: the commander,
//! then the generals who relayed it. An order that does not come in time is `missing`, and a default takes its place.

use super::super::{ModePicture, World, circle, lies};
use super::{part, words};
use crate::protocol::byzantine::{Byzantine, Order, Path, Tree};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::Tint;
use kit::session::{Place, ViewRow};
use kit::{disk_row, join_with, memory_row, row_if};

/// How many paths of received orders the State tab shows.
const PATHS_MAX: usize = 32;

/// The `durable` flag of a row whose value a crash erases.
const IN_MEMORY: bool = false;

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
            let path = join_with(path.generals().iter().map(|id| format!("G{id}")), "→");
            let default_mark = if heard.missing { "*" } else { "" };
            format!("{path} {}{default_mark}", letter(heard.order))
        });
        let number = format!("G{commander} #{}", battle.number);
        rows.extend([
            memory_row(lang.pick("battle", "战斗"), number),
            row_if(lang.pick("decided", "决定"), decided, IN_MEMORY),
            // The paper calls the received values v.
            memory_row("v", join_with(heard, ", ")),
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
/// other lieutenant received. Each is a pair: the order (`None` while it is awaited), and whether it is the default.
pub fn votes(byzantine: &Byzantine, heard: &Tree, commander: NodeId, me: NodeId) -> Vec<(Option<Order>, bool)> {
    let direct_path = Path::of(commander);
    let from_commander = heard.get(direct_path).map(|entry| (Some(entry.order), entry.missing));
    let vote = |path| {
        let missing = heard.get(path)?.missing;
        Some((Some(byzantine.value(heard, path, me)), missing))
    };
    // With a single round, nobody relays anything.
    let relayed_paths = byzantine
        .general_ids()
        .filter(|id| *id != me && *id != commander && byzantine.rounds() > 1)
        .filter_map(|id| direct_path.then(id));
    let all = [from_commander].into_iter().chain(relayed_paths.map(vote));
    all.map(Option::unwrap_or_default).collect()
}
