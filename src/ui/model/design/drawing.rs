//! Lays out the diagram of *Design a system*: each part's position, in percent of the diagram, and the wires between
//! parts.
//!
//! The diagram shows an online shop in rows: users and balancer, servers, storage, and in later levels a fourth row.
//! `Choices` is the learner's design. A *zone* here is an availability zone, which can be bought like any part.

use super::part::Part;
use crate::lessons::design::scorecard::{Choice, Choices, Level};

/// The box of one part. A *ghost* is a placeholder for a part that can be bought.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plate {
    pub part: Part,
    pub is_ghost: bool,
    /// The centre of the box, with `y`.
    pub x: f64,
    pub y: f64,
}

/// A row has room for four plates of this width.
pub const COLUMN: f64 = 25.0;
const CENTRE: f64 = 50.0;
const WIDTH: f64 = 100.0;
const FULL_ROW: usize = 4;
/// The spacing in a row that has room for gaps.
const WIDE_COLUMN: f64 = WIDTH / 3.0;
/// Servers 3 and 2 are on zone A's side, and 1 and 4 on zone B's. The row grows outwards as they are
/// bought.
const SERVERS: &[Part] = &[Part::Server(3), Part::Server(2), Part::Server(1), Part::Server(4)];
/// The `y` of two rows in a level with sides.
const ZONE_HEADING_Y: f64 = 23.0;
const BOTTOM_ROW_Y: f64 = 91.0;

/// Whether the level is drawn in two halves, for zone A on the left and zone B on the right.
pub fn has_sides(level: Level) -> bool {
    Choice::Zones.level() <= level.number()
}

/// Whether the level's diagram has a fourth row, for the backup and the monitor.
pub fn is_tall(level: Level) -> bool {
    Choice::Standby.level() <= level.number()
}

/// The boxes of the parts that the design has or can buy, row by row. A row's boxes are centred, except in a level with
/// sides: there a row of four keeps its columns, so that each part stays in its zone.
pub fn plates(level: Level, choices: Choices) -> Vec<Plate> {
    use Part::*;
    // Each row's `y`, and its parts from left to right.
    let rows: &[(f64, &[Part])] = match (is_tall(level), has_sides(level)) {
        (false, _) => &[(14.0, &[Users, Balancer]), (49.0, SERVERS), (85.0, &[Cache(1), Cache(2), Database, Provider])],
        (true, false) => &[
            (10.0, &[Users, Balancer, Provider]),
            (38.0, SERVERS),
            (67.0, &[Cache(1), Cache(2), Database, Standby]),
            (90.0, &[Backup, Monitor]),
        ],
        (true, true) => &[
            (9.0, &[Users, Balancer, Provider]),
            // Until zone B is bought, zone A takes the whole width, and B's ghost is in the bottom row.
            (if ZoneB.is_in(choices) { ZONE_HEADING_Y } else { BOTTOM_ROW_Y }, &[ZoneB]),
            (42.0, SERVERS),
            (69.0, &[Cache(1), Database, Standby, Cache(2)]),
            (BOTTOM_ROW_Y, if choices.has_raft() { &[ZoneC, ThirdCopy, Backup] } else { &[Backup, Monitor] }),
        ],
    };
    let mut plates = Vec::new();
    for (y, row) in rows {
        let is_shown = |part: &Part| part.is_in(choices) || part.is_for_sale(level, choices);
        let keeps_columns = has_sides(level) && row.len() == FULL_ROW;
        let slots: Vec<Part> = row.iter().copied().filter(|part| keeps_columns || is_shown(part)).collect();
        let has_gaps = slots.len() < FULL_ROW && row.len() > 2;
        let spacing = if has_gaps { WIDE_COLUMN } else { COLUMN };
        for (index, part) in (0u8..).zip(&slots).filter(|(_, part)| is_shown(part)) {
            // Some parts have a fixed position. The others are spread evenly around the centre.
            let x = match part {
                ZoneB => WIDTH - COLUMN / 2.0,
                Users if !is_tall(level) => CENTRE - WIDE_COLUMN,
                ZoneC => COLUMN / 2.0,
                ThirdCopy => CENTRE - COLUMN / 2.0,
                Backup if choices.has_raft() => CENTRE + COLUMN / 2.0,
                Balancer => CENTRE,
                _ => {
                    let middle_index = (slots.len() - 1) as f64 / 2.0;
                    CENTRE + spacing * (f64::from(index) - middle_index)
                }
            };
            plates.push(Plate { part: *part, is_ghost: !part.is_in(choices), x, y: *y });
        }
    }
    plates
}

/// Whether the first part sends to the second on an ordinary day, or would if it were bought.
fn sends(from: Plate, to: Plate, choices: Choices) -> bool {
    use Part::*;
    match (from.part, to.part) {
        _ if from.is_ghost => false,
        (Users, Balancer) | (Balancer, Server(_)) | (Database, Standby | ThirdCopy | Monitor | Backup) => true,
        (Standby, Monitor | ThirdCopy) => !to.is_ghost,
        (Server(_), Provider | Database) => true,
        // All servers share a single cache. With two, each server uses the one on its side.
        (Server(_), Cache(nth)) if to.is_ghost => nth == 1 || from.part.side() == to.part.side(),
        (Server(_), Cache(_)) => choices.get(Choice::Caches) == 1 || from.part.side() == to.part.side(),
        _ => false,
    }
}

pub fn wires(plates: &[Plate], choices: Choices) -> Vec<(Plate, Plate)> {
    let pairs = plates.iter().flat_map(|from| plates.iter().map(|to| (*from, *to)));
    pairs.filter(|(from, to)| sends(*from, *to, choices)).collect()
}
