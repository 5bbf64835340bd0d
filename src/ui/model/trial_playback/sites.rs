//! Draws servers in sites. To the lesson, a site is only a set of fast links, so its own layout knows nothing of them.
//!
//! The nodes stand in *lines*, which are columns on a laptop and rows on a phone. First comes the client, then the site
//! beside it, and then the other sites abreast, so that no site stands between two others.

use crate::i18n::{Lang, Text};
use crate::scene::{Form, Spot, Vital, Zone};
use crate::sim::NodeId;
use kit::board::Staging;

/// Each site's caption, and its caption once all its servers are down. A row has at most three sites.
static CAPTIONS: [(Text, Text); 3] = [
    (Text::new("Site 1", "机房 1"), Text::new("Site 1 is down", "机房 1 已宕机")),
    (Text::new("Site 2", "机房 2"), Text::new("Site 2 is down", "机房 2 已宕机")),
    (Text::new("Site 3", "机房 3"), Text::new("Site 3 is down", "机房 3 已宕机")),
];

/// The further distance between the lines of different sites, in lines.
const SITE_GAP: f64 = 0.35;
/// The share of a laptop's stage that is left above the plates, for the captions.
const CAPTION_ROOM: f64 = 0.1;
/// The width that the lines share on a laptop, and how much of each share is left to messages.
const LINES_PX: f64 = 780.0;
const LINE_GAP_PX: f64 = 35.0;
const PLATE_PX_MIN: f64 = 104.0;
const PLATE_PX_MAX: f64 = 180.0;
const PHONE_PLATE_PX: f64 = 122.0;
/// With more lines than this, a plate shows one fact fewer.
const ROOMY_LINES_MAX: usize = 4;

/// Where a node stands.
struct Seat {
    node: NodeId,
    /// Its line's distance from the first, in lines.
    along: f64,
    /// Its place in that line, from 0 to 1.
    across: f64,
}

/// Puts the servers into a box for each site, given the names of the nodes in each. The client stays outside, since it
/// outlives its site.
pub fn arrange(staging: &mut Staging, names: &[Vec<String>], lang: Lang) {
    let nodes = &staging.scene.nodes;
    let site = |(names, (up, down)): (&Vec<String>, &'static (Text, Text))| {
        let servers = nodes.iter().filter(|node| staging.servers.contains(&node.id) && names.contains(&node.name));
        let caption = if servers.clone().all(|node| node.vital == Vital::Down) { down } else { up };
        Zone::of(Form::Line, servers.map(|node| node.id)).captioned(caption.get(lang))
    };
    let mut sites = Vec::from_iter(names.iter().zip(&CAPTIONS).map(site));
    let client = nodes.iter().find(|node| !staging.servers.contains(&node.id)).expect("a question has a client");
    let near = names.iter().position(|names| names.contains(&client.name)).expect("the client is beside a site");
    sites[..=near].rotate_right(1);
    // The sites' zones give only the boxes, since a node stands where the last zone that has it says.
    let places = zones(&seats(client.id, &sites));
    staging.zones = [sites, places].concat();
    // The delay between sites is no fault, and the boxes tell which nodes are close. So only messages cross the stage.
    staging.scene.links.clear();
}

/// The place of the `index`th of `count` things that are spread from 0 to 1.
fn spread(index: usize, count: usize) -> f64 {
    if count > 1 { index as f64 / (count - 1) as f64 } else { 0.5 }
}

/// The first site is the one beside the client.
fn seats(client: NodeId, sites: &[Zone]) -> Vec<Seat> {
    let (near, far) = sites.split_first().expect("a plan with sites has a first");
    let mut seats = Vec::new();
    let near_from = seat_in_pairs(&mut seats, &[client], 0.0);
    let far_from = seat_in_pairs(&mut seats, &near.nodes, near_from);
    if let [only] = far {
        seat_in_pairs(&mut seats, &only.nodes, far_from);
        return seats;
    }
    for (index, site) in far.iter().enumerate() {
        let across = spread(index, far.len());
        let seat = |(line, node): (usize, &NodeId)| Seat { node: *node, along: far_from + line as f64, across };
        seats.extend(site.nodes.iter().enumerate().map(seat));
    }
    seats
}

/// Seats two nodes in each line from `along` on, after an odd one. Returns where the next site may begin.
fn seat_in_pairs(seats: &mut Vec<Seat>, nodes: &[NodeId], mut along: f64) -> f64 {
    for line in nodes.rchunks(2).rev() {
        for (index, node) in line.iter().enumerate() {
            seats.push(Seat { node: *node, along, across: spread(index, line.len()) });
        }
        along += 1.0;
    }
    along + SITE_GAP
}

fn zones(seats: &[Seat]) -> Vec<Zone> {
    let length = seats.iter().map(|seat| seat.along).fold(1.0, f64::max);
    // The gaps between sites add up to less than a line.
    let lines = length as usize + 1;
    let (laptop_facts, phone_facts) = if lines <= ROOMY_LINES_MAX { (3, 1) } else { (2, 0) };
    let width_px = (LINES_PX / lines as f64 - LINE_GAP_PX).clamp(PLATE_PX_MIN, PLATE_PX_MAX);
    let laptop = Spot::on_stage().box_width_px(width_px).box_rows(laptop_facts);
    let phone = Spot::on_stage().box_width_px(PHONE_PLATE_PX).box_rows(phone_facts);
    let zone = |seat: &Seat| {
        Zone::of(Form::Line, [seat.node])
            .on_laptop(laptop.x(seat.along / length).y(CAPTION_ROOM + (1.0 - CAPTION_ROOM) * seat.across))
            .on_phone(phone.x(seat.across).y(seat.along / length))
    };
    seats.iter().map(zone).collect()
}
