//! The incidents: the faults that each brings, and when.

use super::choices::value;
use super::{Choice, Choices};
use crate::protocol::{BALANCER, Design, PRIMARY, PROVIDER, Part, Request, USERS};
use engine::i18n::{Lang, Text};
use engine::sim::{Input, LinkChange, LinkTo, Micros, NodeFault, NodeId};
use kit::ask;
use serde::{Deserialize, Serialize};

/// Trouble begins half way between two shipments to an asynchronous standby.
const BEGINS: Micros = Micros::from_ms(2_500);
/// When users stop sending new requests.
pub const CLOSES: Micros = Micros::from_s(24);
/// When the run is judged. By then every request has ended.
pub const JUDGED: Micros = Micros::from_s(37);
/// The share of messages that [`Incident::Loss`] loses, in parts per million.
const LOSS_PPM: u32 = 100_000;
/// Only a design with Raft has this part.
const THIRD_DATABASE: Part = Part::Database(2);
// The availability zones, which are also the sides of a partition. The primary is in A.
const ZONE_A: u16 = 0;
const ZONE_B: u16 = 1;

/// What a design is tested against. Most faults last long, since users with backoff would outwait a short one.
///
/// The numbers are the bits in the task id of a teacher's brief, so none may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Incident {
    /// A server crashes.
    Server = 0,
    /// Messages between the users and the balancer are lost.
    Loss = 1,
    /// The payment provider is slow.
    Provider = 2,
    /// The caches crash, and restart empty.
    Cache = 3,
    /// The primary crashes for good.
    Database = 4,
    /// Somebody deletes all orders, and later restores the backup.
    Deletion = 5,
    /// Zone B goes offline. Two seconds after it is back, zone A goes offline for good.
    Zone = 6,
    /// A partition separates the primary and some servers from the other databases, servers and the monitor.
    Split = 7,
    /// The monitor, or Raft's third database, crashes for good.
    Monitor = 8,
    /// Like `Zone`, but zone A fails just as B returns, so a standby has no time to catch up.
    Encore = 9,
    /// An ordinary day.
    Calm = 10,
    /// Four times as many users come.
    Rush = 11,
    /// The provider is slow, and declines some cards.
    Cards = 12,
    /// The monitor and all databases but the primary crash for good.
    Spares = 13,
}

use Incident::*;

impl Incident {
    /// The incidents of the levels, in the order in which they are introduced.
    pub const ALL: [Self; 10] = [Server, Loss, Provider, Cache, Database, Deletion, Zone, Split, Monitor, Encore];

    /// The incidents that a brief, an exercise with its own budget and targets, can name.
    pub fn of_briefs() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().chain([Rush, Cards, Spares])
    }

    pub fn parse(id: &str) -> Option<Self> {
        Self::of_briefs().chain([Calm]).find(|it| it.id() == id)
    }

    /// Its name in addresses and in JSON.
    pub fn id(self) -> &'static str {
        #[rustfmt::skip]
        const IDS: [&str; 14] = [
            "server", "loss", "provider", "cache", "database", "deletion", "zone", "split", "monitor", "encore",
            "calm", "rush", "cards", "spares",
        ];
        IDS[self as usize]
    }

    pub fn name(self, lang: Lang) -> &'static str {
        #[rustfmt::skip]
        static NAMES: [Text; 14] = [
            Text::new("Server", "服务器"), Text::new("Loss", "丢包"), Text::new("Provider", "支付方"),
            Text::new("Cache", "缓存"), Text::new("Database", "数据库"), Text::new("Deletion", "误删"),
            Text::new("Zone", "可用区"), Text::new("Split", "分区"), Text::new("Monitor", "监视器"),
            Text::new("Two zones", "接连掉线"), Text::new("Calm day", "平常日"), Text::new("Rush", "抢购"),
            Text::new("Bad cards", "拒付"), Text::new("Spares", "备用件"),
        ];
        NAMES[self as usize].get(lang)
    }

    /// What a cell says if the design lacks the part that the incident crashes.
    pub fn remark(self, choices: Choices, lang: Lang) -> Option<&'static str> {
        match self {
            Cache if choices.get(Choice::Caches) == 0 => Some(lang.pick(
                "This shop has no cache, so there was nothing to crash.",
                "这家网店没有缓存，所以没有任何部件宕机。",
            )),
            Split if choices.has_raft() => Some(lang.pick(
                "The third database is cut off from the left side, as a monitor would be.",
                "第三个数据库像监视器一样，与左侧断开。",
            )),
            Monitor if choices.has_raft() => Some(lang.pick(
                "This shop has no monitor, so its third database crashes instead.",
                "这家网店没有监视器，所以宕机的是第三个数据库。",
            )),
            Monitor if choices.get(Choice::Failover) == value::OFF => Some(lang.pick(
                "This shop has no monitor, so there was nothing to crash.",
                "这家网店没有监视器，所以没有任何部件宕机。",
            )),
            Spares if choices.get(Choice::Standby) == value::OFF => Some(lang.pick(
                "This shop has no standby, so there was nothing to crash.",
                "这家网店没有备库，所以没有任何部件宕机。",
            )),
            _ => None,
        }
    }

    /// From when to when each of its faults lasts. Only the outages of zones have two faults.
    pub fn spans(self) -> Vec<(Micros, Micros)> {
        // `from_s` counts the seconds since `BEGINS`, and `for_s` is how long the fault lasts.
        let span = |from_s, for_s| (BEGINS + Micros::from_s(from_s), BEGINS + Micros::from_s(from_s + for_s));
        let for_good = |from_s| (BEGINS + Micros::from_s(from_s), Micros::END);
        match self {
            Server => vec![span(0, 21)],
            Loss => vec![span(0, 16)],
            Provider | Cards => vec![span(0, 18)],
            Calm => Vec::new(),
            Rush => vec![span(0, 10)],
            Cache => vec![span(0, 2)],
            Database | Monitor | Spares => vec![for_good(0)],
            Deletion => vec![span(5, 4)],
            Zone => vec![span(0, 10), for_good(12)],
            Split => vec![span(0, 30)],
            Encore => vec![span(0, 10), for_good(10)],
        }
    }

    /// The inputs that begin and that end its nth fault.
    fn fault(self, nth: usize, design: &Design) -> (Vec<Input>, Vec<Input>) {
        let crashes = |ids: Vec<NodeId>| ids.into_iter().map(|id| Input::node(id, NodeFault::Crash)).collect();
        let begins: Vec<Input> = match self {
            Server => crashes(vec![design.server(0)]),
            Loss => [(USERS, BALANCER), (BALANCER, USERS)]
                .map(|(from, to)| Input::Link(LinkTo::OneWay(from, to), LinkChange::Loss(LOSS_PPM)))
                .into(),
            Calm => Vec::new(),
            Rush => return (vec![ask(USERS, &Request::Rush)], vec![ask(USERS, &Request::EndRush)]),
            Cards => {
                let declines = vec![ask(PROVIDER, &Request::DeclineCards)];
                let (slows_down, _) = Provider.fault(nth, design);
                [declines, slows_down].concat()
            }
            Spares => crashes(design.nodes(|part| matches!(part, Part::Database(1..) | Part::Monitor))),
            Provider => vec![Input::node(PROVIDER, NodeFault::Slow(Micros::from_s(2)))],
            Cache => crashes(design.nodes(|part| matches!(part, Part::Cache(_)))),
            Database => crashes(vec![PRIMARY]),
            Monitor => crashes(design.nodes(|part| matches!(part, Part::Monitor | THIRD_DATABASE))),
            Deletion => {
                let restores = design.backup().map(|backup| ask(backup, &Request::Restore));
                return (vec![ask(PRIMARY, &Request::Delete)], restores.into_iter().collect());
            }
            // The balancer, the caches and the provider still reach both sides.
            Split => {
                let side = |part: Part| match part {
                    Part::Cache(_) => None,
                    Part::Monitor | THIRD_DATABASE => Some(ZONE_B),
                    _ => part.side(),
                };
                vec![Input::Partition([ZONE_A, ZONE_B].map(|own| design.nodes(|part| side(part) == Some(own))).into())]
            }
            // Zone B goes first. With one zone, everything is in A.
            Zone | Encore => {
                let offline = Some(if nth == 0 { ZONE_B } else { ZONE_A });
                let groups = [true, false].map(|is_in| design.nodes(|part| (design.zone(part) == offline) == is_in));
                let [inside, _outside] = &groups;
                Vec::from_iter((!inside.is_empty()).then(|| Input::Partition(groups.into())))
            }
        };
        let ends = begins.iter().filter_map(Input::undo).collect();
        (begins, ends)
    }

    /// All that is done to a shop, with the times. Inputs of the same time are in order.
    pub(super) fn inputs(self, design: &Design) -> Vec<(Micros, Input)> {
        let mut all = Vec::new();
        for (nth, (from, until)) in self.spans().into_iter().enumerate() {
            let (begins, ends) = self.fault(nth, design);
            all.extend(begins.into_iter().map(|input| (from, input)));
            all.extend(ends.into_iter().filter(|_| until < JUDGED).map(|input| (until, input)));
        }
        all.push((CLOSES, ask(USERS, &Request::Close)));
        all
    }
}
