//! The picture: the parts of the shop and three lamps. Only the messages of one followed request, and votes, are
//! labelled.

mod chart;
mod plates;
mod zones;

pub use chart::gauges;
pub(crate) use chart::{SENT, SERVED};
pub use plates::facts;

use crate::DesignLesson as This;
use crate::protocol::{BALANCER, Message, PRIMARY, PROVIDER, Part, STANDBY, Shop, USERS};
use crate::state::{self, ShopWorld, TARGET_PERCENT};
use engine::checks::Watch;
use engine::i18n::Lang;
use engine::sim::{InFlight, NodeId};
use kit::scene::{Chart, Lamp, NodeKind, Pictogram, Site, Tint, Zone};
use kit::session::{Lesson, Params, Past, Picture, Sampling};
use raft::protocol::Message::{RequestVote, RequestVoteReply};

pub const WARNING: Tint = Tint(1);
pub const ORDER: Tint = Tint(2);
const SERVER: Tint = Tint(3);
const CACHE: Tint = Tint(4);
const DATABASE: Tint = Tint(5);
pub const FAILED: Tint = Tint(6);
const PAYMENT: Tint = Tint(7);

// The availability zones.
const ZONE_A: u16 = 0;
const ZONE_B: u16 = 1;
const ZONES_MAX: u16 = 3;

pub fn name(shop: &Shop, id: NodeId) -> String {
    let (letters, index) = match shop.design.part(id) {
        Part::Users => ("U", None),
        Part::Balancer => ("B", None),
        Part::Provider => ("P", None),
        Part::Database(index) => ("D", Some(index)),
        Part::Server(index) => ("S", Some(index)),
        Part::Cache(index) => ("C", Some(index)),
        Part::Monitor => ("M", None),
        Part::Backup => ("BK", None),
    };
    index.map_or(letters.to_owned(), |index| format!("{letters}{}", index + 1))
}

impl Picture for This {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role", "unpaid", "failed_but_charged", "lost", "backlog"];
    const SAMPLING: Option<Sampling<Shop>> = Some(chart::SAMPLING);

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        zones::zones(&Self::protocol(params))
    }
    fn kind(world: &ShopWorld, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match world.protocol().design.part(id) {
            Part::Users => (Pictogram::Person, "Users", "用户"),
            Part::Balancer => (Pictogram::Balancer, "Balancer", "均衡器"),
            Part::Provider => (Pictogram::Bank, "Provider", "支付方"),
            Part::Database(_) => (Pictogram::Disk, "Database", "数据库"),
            Part::Server(_) => (Pictogram::Server, "Server", "服务器"),
            Part::Cache(_) => (Pictogram::Processor, "Cache", "缓存"),
            Part::Monitor => (Pictogram::Monitor, "Monitor", "监视器"),
            Part::Backup => (Pictogram::Book, "Backup", "备份"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(world: &ShopWorld, id: NodeId) -> String {
        name(world.protocol(), id)
    }
    fn is_server(_: &ShopWorld, id: NodeId) -> bool {
        id != USERS
    }
    /// Draws the links that a run without faults uses, and the monitor's. The stage shows a node without a working link
    /// as isolated, so during a partition between the databases, each is linked to every node that could use it.
    fn is_linked(world: &ShopWorld, a: NodeId, b: NodeId) -> bool {
        // Ids ascend in this order: users, balancer, provider, databases, servers, caches, monitor, backup.
        let (design, low, high) = (&world.protocol().design, a.min(b), a.max(b));
        match (design.part(low), design.part(high)) {
            (Part::Users, Part::Balancer) | (Part::Database(_), Part::Database(_) | Part::Monitor) => true,
            (_, Part::Server(_)) if low == BALANCER || low == PROVIDER => true,
            (Part::Database(_), Part::Server(_) | Part::Backup) => {
                let (database, client) = (low, high);
                let are_databases_split = || design.databases() > 1 && world.network().cut(PRIMARY, STANDBY).is_some();
                state::disk(world, client).primary() == database || are_databases_split()
            }
            // A server uses the cache of its own availability zone, or the only one.
            (server @ Part::Server(_), Part::Cache(index)) => server.side().map(|it| it % design.caches) == Some(index),
            _ => false,
        }
    }
    /// The lamps read the disks of the users and of the provider, so they cannot tell once a disk has lost data.
    fn lamps(world: &ShopWorld, _: &[Watch<Shop>], lang: Lang) -> Vec<Lamp> {
        let is_known = world.last_data_loss().is_none();
        let final_percent = state::final_percent(world);
        let is_run_over = final_percent.is_some();
        // During the run, a backlog shows an overload before the percentage does, and a charge may still be to come.
        let serves = |percent| percent >= TARGET_PERCENT && (is_run_over || state::backlog(world).is_none());
        let is_paid = !is_run_over || state::confirmed(world).is_within(state::charged(world));
        vec![
            Lamp::new(lang.pick("served", "服务正常"), final_percent.or(state::served_percent(world)).map(serves)),
            Lamp::new(lang.pick("orders kept", "订单都在"), is_known.then(|| state::lost(world).count() == 0)),
            Lamp::new(
                lang.pick("charged once", "只扣一次款"),
                is_known.then(|| is_paid && state::charged_twice(world).count() == 0),
            ),
        ]
    }
    /// Outlines the availability zones. If the design has only one, it is outlined only while it is offline.
    fn sites(world: &ShopWorld, lang: Lang) -> Vec<Site> {
        let site = |zone| {
            let nodes = state::zone(world, zone);
            let is_offline = state::is_offline(world, *nodes.first()?);
            let label = match (zone, is_offline) {
                (ZONE_A, false) => lang.pick("Zone A", "可用区 A"),
                (ZONE_A, true) => lang.pick("Zone A: offline", "可用区 A：掉线"),
                (ZONE_B, false) => lang.pick("Zone B", "可用区 B"),
                (ZONE_B, true) => lang.pick("Zone B: offline", "可用区 B：掉线"),
                (_, false) => lang.pick("Zone C", "可用区 C"),
                (_, true) => lang.pick("Zone C: offline", "可用区 C：掉线"),
            };
            (is_offline || world.protocol().design.zones > 1).then(|| Site::new(label, nodes, is_offline))
        };
        (0..ZONES_MAX).filter_map(site).collect()
    }
    fn chart(_: &ShopWorld, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        Some(chart::chart(past, lang))
    }
    fn is_background(world: &ShopWorld, message: &InFlight<Shop>) -> bool {
        let is_election = matches!(*message.payload, Message::Raft(RequestVote(_) | RequestVoteReply(_)));
        !is_election && message.payload.call().is_none_or(|call| call.request != state::followed(world))
    }
}
