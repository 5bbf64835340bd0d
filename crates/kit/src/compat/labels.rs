//! Label placement: labels go on the outer side of their nodes, clear of links, and never overlap. Placement depends
//! on the space available; a crowded stage gets less text.
//!
//! The page draws plates instead (see [`crate::board`]). These items stay for programs that were written against them.

use crate::scene::{Area, Point, STAGE, Scene, SceneNode, width};
use engine::sim::LossReason;

/// How far a timer's arc is from a node's outline, in stage units.
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub const ARC_GAP: f64 = 9.0;
/// How far a node extends beyond its outline: its timer's arc, plus a margin.
const REACH: f64 = ARC_GAP + 5.0;
/// The heights of a role's label, a row of dots, and a fault's label.
const ROLE_HEIGHT: f64 = 25.0;
const DOTS_HEIGHT: f64 = 13.0;
const FAULT_HEIGHT: f64 = 24.0;
/// One cell of a strip.
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub const CELL: Point = Point { x: 44.0, y: 27.0 };
/// The width of the count of hidden cells.
const HIDDEN_COUNT_WIDTH: f64 = 36.0;
/// How far dots are apart when there is room.
const DOT_SPACING: f64 = 17.0;
/// The gap between two labels.
const GAP: f64 = 2.0;
/// The total height of the labels on a node's outer side.
const OUTER_HEIGHT: f64 = ROLE_HEIGHT + CELL.y + DOTS_HEIGHT + 2.0 * GAP;
/// The number of nodes at which a stage is crowded, and the majority role is no longer labelled.
const CROWD: usize = 8;
/// How many lost messages have their reason written by them.
const REASONS_MAX: usize = 3;
/// The size of the letters of roles, signs and reasons where they are largest: on a phone.
const ROLE_LETTERS: f64 = 26.0;
const SIGN_LETTERS: f64 = 18.0;
const REASON_LETTERS: f64 = 22.0;
/// The offset of a reason's centre below, or above, the message it refers to.
const BELOW: f64 = 31.0;
const ABOVE: f64 = -47.0;
/// The size of a lost message, including its cross.
const LOST: Point = Point { x: 50.0, y: 50.0 };

/// The content of a label.
#[derive(Clone, PartialEq, Debug)]
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub enum Says {
    /// The role of the node.
    Role,
    /// Its strip, from this cell on.
    Strip(usize),
    /// Its dots.
    Dots,
    /// The fault at this index of [`SceneNode::signs`].
    Sign(usize),
}

impl Area {
    /// True when none of it is beyond the stage.
    #[doc(hidden)]
    #[deprecated(note = "the stage draws plates: see `board::Board`")]
    pub fn within_stage(&self) -> bool {
        let (x, y) = (self.size.x / 2.0, self.size.y / 2.0);
        (x..=STAGE.x - x).contains(&self.at.x) && (y..=STAGE.y - y).contains(&self.at.y)
    }

    /// The area that a node occupies, including its arc.
    #[doc(hidden)]
    #[deprecated(note = "the stage draws plates: see `board::Board`")]
    pub fn of_node(node: &SceneNode) -> Self {
        let wide = 2.0 * (node.radius + ARC_GAP);
        let size = Point { x: wide, y: wide };
        Self { at: node.at, size }
    }
}

/// A label beside a node.
#[derive(Clone, PartialEq, Debug)]
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub struct Label {
    /// Which node, by its place in the scene.
    pub node: usize,
    /// Its content.
    pub says: Says,
    /// Where.
    pub area: Area,
    /// True when its words are to be squeezed to its width.
    pub tight: bool,
}

/// Places the labels of all nodes.
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub fn labels(scene: &Scene) -> Vec<Label> {
    let nodes = &scene.nodes;
    let common = common_role(nodes);
    let mut all = Vec::new();
    for (k, node) in nodes.iter().enumerate() {
        let (glance, direction) = (&node.glance, side(node));
        let mut outer = Stack { nodes, k, direction, from: node.radius + REACH };
        if !glance.role.is_empty() && common != Some(&*glance.role) {
            all.push(outer.put(Says::Role, width(&glance.role, ROLE_LETTERS), ROLE_HEIGHT));
        }
        if !glance.strip.is_empty() {
            all.push(outer.put(Says::Strip(0), 0.0, CELL.y));
        }
        if !glance.dots.is_empty() {
            all.push(outer.put(Says::Dots, DOT_SPACING * glance.dots.len() as f64, DOTS_HEIGHT));
        }
        // A node's fault signs go on its inner edge; any that do not fit there go on the outer side.
        let mut inner = Stack { nodes, k, direction: -direction, from: node.radius - 4.0 };
        for (n, sign) in node.signs.iter().enumerate() {
            let wide = width(sign, SIGN_LETTERS) + 14.0;
            let stack = if n == 0 || inner.fits(FAULT_HEIGHT) { &mut inner } else { &mut outer };
            all.push(stack.put(Says::Sign(n), wide, FAULT_HEIGHT));
        }
    }
    all
}

/// The lost messages whose reason is shown, as an index into the scene and a label area: the most recent ones, where
/// there is room.
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub fn reasons(scene: &Scene, labels: &[Label], words: impl Fn(LossReason) -> &'static str) -> Vec<(usize, Area)> {
    let lost: Vec<(usize, Point, LossReason)> = (scene.messages.iter().enumerate())
        .filter_map(|(k, message)| Some((k, message.position(message.leg.until_at), message.lost?)))
        .collect();
    let mut placed: Vec<(usize, Area)> = Vec::new();
    for (k, at, reason) in lost.iter().rev() {
        let area = |away: f64| Area {
            at: Point { x: at.x, y: at.y + away },
            size: Point { x: width(words(*reason), REASON_LETTERS), y: REASON_LETTERS },
        };
        let free = |area: &Area| {
            area.within_stage()
                && !scene.nodes.iter().any(|node| area.meets(&Area::of_node(node)))
                && !labels.iter().any(|label| area.meets(&label.area))
                && !placed.iter().any(|(_, other)| area.meets(other))
                && !lost.iter().any(|(_, at, _)| area.meets(&Area { at: *at, size: LOST }))
        };
        if let Some(area) = [BELOW, ABOVE].map(area).into_iter().find(free) {
            placed.push((*k, area));
        }
        if placed.len() == REASONS_MAX {
            break;
        }
    }
    placed
}

/// Whether a node's labels go below it (1) or above it (-1): away from the stage's centre, where links run, unless they
/// would leave the stage.
fn side(node: &SceneNode) -> f64 {
    let below = node.at.y > STAGE.y / 2.0;
    let direction = if below { 1.0 } else { -1.0 };
    let end = node.at.y + direction * (node.radius + REACH + OUTER_HEIGHT);
    if (0.0..=STAGE.y).contains(&end) { direction } else { -direction }
}

/// True when there are so many nodes that their labels are reduced.
#[deprecated(note = "the stage draws plates: see `board::Board`")]
pub fn is_crowded(nodes: &[SceneNode]) -> bool {
    nodes.len() >= CROWD
}

/// On a crowded stage the role that most nodes play goes without saying.
fn common_role(nodes: &[SceneNode]) -> Option<&str> {
    let count = |role: &str| nodes.iter().filter(|node| node.glance.role == role).count();
    let roles = nodes.iter().map(|node| &*node.glance.role);
    // Two hundred dots play no role, and are not worth counting for each of them.
    let roles = roles.filter(|role| !role.is_empty());
    let common = roles.max_by_key(|role| count(role))?;
    (is_crowded(nodes) && count(common) * 2 > nodes.len()).then_some(common)
}

/// One side of a node, where labels are put one beyond the other.
struct Stack<'a> {
    nodes: &'a [SceneNode],
    k: usize,
    /// Down is 1, up is -1.
    direction: f64,
    /// How far from the node's middle the next begins.
    from: f64,
}

impl Stack<'_> {
    /// True when one more of that height ends within the stage.
    fn fits(&self, height: f64) -> bool {
        let end = self.nodes[self.k].at.y + self.direction * (self.from + height);
        (0.0..=STAGE.y).contains(&end)
    }

    fn put(&mut self, says: Says, wide: f64, height: f64) -> Label {
        let node = &self.nodes[self.k];
        let y = node.at.y + self.direction * (self.from + height / 2.0);
        let y = f64::max(y, height / 2.0).min(STAGE.y - height / 2.0);
        self.from += height + GAP;
        let (left, right) = room(self.nodes, self.k, y, height);
        let room = f64::max(right - left, CELL.x);
        let (says, wide) = match says {
            Says::Strip(_) => strip(node, room),
            says => (says, wide),
        };
        let tight = wide > room;
        let wide = wide.min(room);
        // Below the middle of the stage, links to nodes further down run inward.
        let off = node.at.x - STAGE.x / 2.0;
        let outward_shift = if self.direction > 0.0 && off.abs() > node.radius && !matches!(says, Says::Sign(_)) {
            f64::max(0.0, wide / 2.0 - 0.8 * node.radius) * off.signum()
        } else {
            0.0
        };
        let x = f64::max(node.at.x + outward_shift, left + wide / 2.0).min(right - wide / 2.0);
        let area = Area { at: Point { x, y }, size: Point { x: wide, y: height } };
        Label { node: self.k, says, area, tight }
    }
}

/// Fits a log's last cells into `room`. Returns the first cell that is drawn, and the width including the count of
/// hidden cells.
fn strip(node: &SceneNode, room: f64) -> (Says, f64) {
    let count = node.glance.strip.len();
    let fit = |room: f64| (libm::floor(room / CELL.x) as usize).clamp(1, count);
    let (shown, more) = match (fit(room), node.glance.strip_hidden) {
        (shown, 0) if shown == count => (shown, 0.0),
        _ => (fit(room - HIDDEN_COUNT_WIDTH), HIDDEN_COUNT_WIDTH),
    };
    (Says::Strip(count - shown), CELL.x * shown as f64 + more)
}

/// The free horizontal range (left, right) for a node's label at that height, between the other nodes and their
/// labels.
fn room(nodes: &[SceneNode], k: usize, y: f64, height: f64) -> (f64, f64) {
    let node = &nodes[k];
    let (mut left, mut right) = (GAP, STAGE.x - GAP);
    for other in nodes.iter().filter(|other| other.at.x != node.at.x) {
        let sign = f64::signum(other.at.x - node.at.x);
        let mut end_at = |x: f64| {
            if sign > 0.0 {
                right = right.min(x);
            } else {
                left = left.max(x);
            }
        };
        // `beside` tests whether the label overlaps a vertical range, measured outward from the other node's centre.
        let (reach, direction) = (other.radius + REACH, side(other));
        let outward = (y - other.at.y) * direction;
        let beside = |from: f64, to: f64| outward + height / 2.0 > from && outward - height / 2.0 < to;
        if beside(-reach, reach) {
            end_at(other.at.x - sign * reach);
        }
        let glance = &other.glance;
        let has_no_outer_labels = glance.role.is_empty() && glance.strip.is_empty() && other.signs.len() < 2;
        let signs = other.signs.len() as f64 * (FAULT_HEIGHT + GAP);
        let midpoint = other.at.x - (other.at.x - node.at.x) / 2.0 - sign * GAP;
        if !has_no_outer_labels && beside(reach, reach + OUTER_HEIGHT) {
            end_at(midpoint);
        }
        if signs > 0.0 && beside(-(other.radius + signs), 0.0) {
            end_at(midpoint);
        }
    }
    (left, right)
}
