//! The properties of the Byzantine generals: with at most m faulty generals, the loyal lieutenants agree (IC1) and obey
//! a loyal commander (IC2).
//!
//! A *battle* is one run of the algorithm, from an order to the decisions. A *traitor* is a general who was set to lie.
//! The *faulty* generals also include those who crash, lag, or are not heard in time. All others are *loyal*.
//!
//! Each monitor keeps its own `Battles`, and judges a battle whenever a lieutenant decides. With at most m faulty
//! generals, it applies `Battle::divided` (IC1) or `Battle::disobeyed` (IC2). With more, nothing is guaranteed.
//! Nor is anything guaranteed if the commander's next order cuts a battle short for any loyal lieutenant.

mod released;

use super::super::{HONEST, Mode, Record, World, lies};
use super::{all_decided, decided, part, shown, words};
use crate::protocol::Voting;
use crate::protocol::byzantine::{Byzantine, Note, Order};
use engine::checks::{Watch, sometimes};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, Micros, NodeFault, NodeId, Power, Slot, Target, What};
use kit::session::Traffic;
use kit::{add_once, bilingual, is_down, join_with, progress_monitor, stateful_monitor};

/// How many battles are watched at once.
const BATTLES_MAX: usize = 8;

/// The properties of this mode, in their initial state.
///
/// `unless` hits when too many nodes are faulty for a guarantee to apply, or battles overlap. `regardless` hits when
/// the promise is broken, whatever the reason. `with_goal` keeps the monitor of an earlier release for tasks, so that
/// no mark changes.
pub fn properties() -> Vec<Watch<Voting>> {
    vec![
        Watch::always(
            "ic1",
            Text::new("IC1: the same order", "IC1：命令相同"),
            Text::new(
                "With at most m faulty generals, all loyal lieutenants obey the same order.",
                "出错的将军不超过 m 个时，所有忠诚的副官服从同一个命令。",
            ),
            stateful_monitor(|battles: &mut Battles, world, records| battles.observe(Some(Battle::divided), world, records)),
        )
        .regardless(stateful_monitor(|battles: &mut Battles, world, records| {
            let divided = battles.violation_despite_faults(Battle::divided, world, records);
            divided.or_else(|| battles.watched.iter().find_map(|battle| battle.cut_short(world)))
        }))
        .unless(stateful_monitor(Battles::assumption_broken)),
        Watch::always(
            "ic2",
            Text::new("IC2: the commander's order", "IC2：服从司令官"),
            Text::new(
                "With at most m faulty generals and a loyal commander, every loyal lieutenant obeys the commander's order.",
                "出错的将军不超过 m 个且司令官忠诚时，每个忠诚的副官都服从他的命令。",
            ),
            stateful_monitor(|battles: &mut Battles, world, records| {
                battles.blame_reuse(records);
                battles.observe(Some(Battle::disobeyed), world, records)
            }),
        )
        .with_goal(released::obeyed())
        .regardless(stateful_monitor(|battles: &mut Battles, world, records| {
            let disobeyed = battles.violation_despite_faults(Battle::disobeyed, world, records);
            disobeyed.or_else(|| battles.watched.iter().find_map(|battle| battle.unobeyed(world)))
        }))
        .unless(stateful_monitor(Battles::assumption_broken)),
        Watch::sometimes(
            "despite-traitor",
            Text::new("Agreement despite a traitor", "有叛徒仍一致"),
            Text::new(
                "A general lies, yet the loyal lieutenants all decide the same.",
                "有人说谎，忠诚的副官仍作出相同的决定。",
            ),
            stateful_monitor(agreement_despite_lie),
        ),
        Watch::eventually(
            "decide-again",
            Text::new("Progress", "取得进展"),
            Text::new(
                "When all faults have been repaired and a general commands, all loyal lieutenants decide.",
                "所有故障都恢复之后，只要有将军下令，所有忠诚的副官都会作出决定。",
            ),
            progress_monitor(|world, records| {
                all_loyal_decided(world, records)
                    .then(|| Text::new("all loyal lieutenants decided", "所有忠诚的副官都已决定"))
            }),
        )
        .unless(sometimes(number_reused)),
    ]
}

/// The number of the latest battle of this commander that a lieutenant knows, or zero.
fn latest_known(world: &World, lieutenant: NodeId, commander: NodeId) -> u64 {
    let battle = Byzantine::node(world, lieutenant).and_then(|node| node.battles.get(&commander));
    battle.map_or(0, |battle| battle.number)
}

/// Hits when a commander gives a battle a number that a lieutenant has already reached.
fn number_reused(world: &World, records: &[Record]) -> Option<Text> {
    let (commander, number) = Byzantine::notes(records).find_map(|(id, note)| match note {
        Note::Commanded { battle, .. } => Some((id, *battle)),
        _ => None,
    })?;
    world.ids().any(|id| latest_known(world, id, commander) >= number).then(|| {
        text!(
            "the disk of G{commander} lost data, and a lieutenant takes his new order for an old one.",
            "G{commander} 的磁盘丢失了数据，有副官把他的新命令当成了旧的。"
        )
    })
}

/// Like [`all_decided`], but does not wait for a lieutenant who is down: he counts as faulty.
fn all_loyal_decided(world: &World, records: &[Record]) -> bool {
    if !Byzantine::noted(records, |note| matches!(note, Note::Decided { .. })) {
        return false;
    }
    let Some((commander, _)) = shown(world) else { return false };
    let must_decide = |id: &NodeId| *id != commander && !lies(world, *id) && !is_down(world, *id);
    world.ids().filter(must_decide).all(|id| part(world, id).is_some_and(|(_, battle)| battle.decided.is_some()))
}

/// Reports a step in which an order is given or served. It counts as served when all loyal lieutenants have decided.
pub fn commands(world: &World, records: &[Record]) -> Option<Traffic> {
    match all_loyal_decided(world, records) {
        true => Some(Traffic::Served),
        false => Byzantine::noted(records, |note| matches!(note, Note::Commanded { .. })).then_some(Traffic::Asked),
    }
}

/// Hits when the loyal lieutenants agree after some general has lied.
fn agreement_despite_lie(lied: &mut bool, world: &World, records: &[Record]) -> Option<Text> {
    *lied |= Byzantine::noted(records, |note| matches!(note, Note::Lied { .. }));
    let same = |orders: &[Order]| orders.windows(2).all(|pair| pair[0] == pair[1]);
    let agreed = *lied && all_decided(world, records) && same(&decided(world)?);
    agreed.then(|| Text::new("a general lied, yet the loyal lieutenants agree", "有人说谎，忠诚的副官仍然一致"))
}

/// One battle: the order given, the generals seen to be faulty, and the lieutenants' decisions.
#[derive(Clone, Hash)]
struct Battle {
    commander: NodeId,
    number: u64,
    order: Order,
    faulty: Vec<NodeId>,
    /// Those of the faulty that were set to lie.
    traitors: Vec<NodeId>,
    decided: Vec<(NodeId, Order)>,
}

/// The battles that are watched. Faulty are those that lie, stop, are late or have a wrong clock, and
/// those whose messages did not come in time: to a receiver, that is the same (section 3, A3).
#[derive(Clone, Hash, Default)]
struct Battles {
    watched: Vec<Battle>,
    /// The generals whose disks were wiped. They may reuse an old battle's number.
    wiped: Vec<NodeId>,
}

/// True for a general that does not keep to the algorithm just now.
fn is_disturbed(slot: &Slot<Voting>) -> bool {
    slot.lie != HONEST || !matches!(slot.power, Power::Up) || slot.slow > Micros::ZERO || slot.clock.drift_ppm() != 0
}

impl Battles {
    fn find(&mut self, (commander, number): (NodeId, u64)) -> Option<&mut Battle> {
        let is_wanted = |battle: &&mut Battle| battle.commander == commander && battle.number == number;
        self.watched.iter_mut().find(is_wanted)
    }

    /// A commander whose disk has lost a write can give two orders under one number. It is then faulty in that battle.
    fn blame_reuse(&mut self, records: &[Record]) {
        for (commander, note) in Byzantine::notes(records) {
            if let Note::Commanded { battle, order } = note
                && let Some(earlier) = self.find((commander, *battle))
                && earlier.order != *order
            {
                add_once(&mut earlier.faulty, commander);
            }
        }
    }

    /// Starts to watch the battles that are ordered in this step.
    fn begin(&mut self, records: &[Record]) {
        for (commander, note) in Byzantine::notes(records) {
            let Note::Commanded { battle, order } = note else {
                continue;
            };
            if self.watched.len() >= BATTLES_MAX {
                self.watched.remove(0);
            }
            self.watched.push(Battle {
                commander,
                number: *battle,
                order: *order,
                faulty: Vec::new(),
                traitors: Vec::new(),
                decided: Vec::new(),
            });
        }
    }

    /// Marks the currently faulty generals in every monitored battle.
    fn mark_faulty(&mut self, world: &World, records: &[Record]) {
        for record in records {
            if let What::Input { input, node } = &record.what
                && let Input::Node(target, NodeFault::RestartWiped) = &**input
            {
                let named = match target {
                    Target::Node(id) => Some(*id),
                    Target::Role(_) => *node,
                };
                self.wiped.extend(named);
            }
        }
        let disturbed = |id: &NodeId| world.slot(*id).is_some_and(is_disturbed);
        let faulty = |id: &NodeId| disturbed(id) || self.wiped.contains(id);
        for battle in &mut self.watched {
            for id in world.ids().filter(faulty) {
                add_once(&mut battle.faulty, id);
                if lies(world, id) {
                    add_once(&mut battle.traitors, id);
                }
            }
        }
    }

    /// Observes a step, and hits if a lieutenant decides in a battle with more than m faulty generals.
    fn too_many_faulty(&mut self, world: &World, records: &[Record]) -> Option<Text> {
        self.observe(None, world, records)
    }

    /// Observes a step, and hits if too many generals are faulty, or if a new order has cut a battle short.
    fn assumption_broken(&mut self, world: &World, records: &[Record]) -> Option<Text> {
        self.too_many_faulty(world, records).or_else(|| {
            let is_dropped = |battle: &&Battle| battle.cut_short(world).is_some() || battle.unobeyed(world).is_some();
            let commander = self.watched.iter().find(is_dropped)?.commander;
            let too_soon = text!(
                "G{commander} gave a new order before all loyal lieutenants had decided on the last one.",
                "忠诚的副官还没有全部对上一道命令作出决定，G{commander} 就下了新的命令。"
            );
            Some(number_reused(world, records).unwrap_or(too_soon))
        })
    }

    /// Applies `check` as a learner would: only the traitors count as disloyal, and there is no limit on faults.
    fn violation_despite_faults(
        &mut self,
        check: fn(&Battle) -> Option<Text>,
        world: &World,
        records: &[Record],
    ) -> Option<Text> {
        let are_too_many_faulty = self.too_many_faulty(world, records).is_some();
        let decided = Byzantine::notes(records).find_map(|(_, note)| match note {
            Note::Decided { battle, .. } => Some(*battle),
            _ => None,
        })?;
        // If a wiped commander has used a number twice, a decision may belong to either battle.
        let mut battles = self.watched.iter().filter(|it| (it.commander, it.number) == decided);
        let battle = battles.next()?;
        let is_order_certain = battles.all(|it| it.order == battle.order);
        if !is_order_certain {
            return None;
        }
        let violation = check(&Battle { faulty: battle.traitors.clone(), ..battle.clone() })?;
        // With too many faulty generals, the hit of `too_many_faulty` already names them.
        if are_too_many_faulty {
            return Some(violation);
        }
        Some(bilingual(|lang| {
            say!(
                lang,
                "{} The algorithm counts as faulty: {}.",
                "{}算法视为出错的将军：{}。",
                violation.get(lang),
                battle.faults(lang)
            )
        }))
    }

    /// The violation that `check` finds in a battle after a lieutenant decides in this step. Without
    /// `check`, it reports a decision for which nothing is guaranteed, since more than m generals are faulty.
    fn observe(
        &mut self,
        check: Option<fn(&Battle) -> Option<Text>>,
        world: &World,
        records: &[Record],
    ) -> Option<Text> {
        let m = usize::from(Byzantine::of(world)?.m);
        // Faults count from the step in which a battle begins.
        self.begin(records);
        self.mark_faulty(world, records);
        Byzantine::notes(records).find_map(|(id, note)| match note {
            Note::Missed { battle, from } => {
                let battle = self.find(*battle)?;
                from.iter().for_each(|id| add_once(&mut battle.faulty, *id));
                None
            }
            Note::Decided { battle, order } => {
                let battle = self.find(*battle)?;
                battle.decided.push((id, *order));
                if battle.faulty.len() <= m {
                    let check = check?;
                    return check(battle);
                }
                check.is_none().then(|| {
                    bilingual(|lang| {
                        let faults = battle.faults(lang);
                        say!(
                            lang,
                            "more than m = {m} generals count as faulty: {faults}.",
                            "视为出错的将军超过了 m = {m} 个：{faults}。"
                        )
                    })
                })
            }
            _ => None,
        })
    }
}

impl Battle {
    /// Who counts as faulty, and why.
    fn faults(&self, lang: Lang) -> String {
        // Counting up lists the generals in order, without a sort.
        let highest = self.faulty.iter().map(|id| id.0).max().unwrap_or(0);
        let ids = (0..=highest).map(NodeId);
        let group = |is_traitor: bool, why: &str| {
            let ids = ids.clone().filter(|id| !self.is_loyal(*id) && self.traitors.contains(id) == is_traitor);
            let names = join_with(ids.map(|id| format!("G{id}")), lang.pick(", ", "、"));
            (!names.is_empty()).then(|| say!(lang, "{names} ({why})", "{names}（{why}）"))
        };
        let groups = [
            group(false, lang.pick("not heard in time, or malfunctioning", "消息未按时到达，或自身有故障")),
            group(true, lang.pick("lying", "说谎")),
        ];
        join_with(groups.into_iter().flatten(), lang.pick(" and ", "，以及 "))
    }

    fn is_loyal(&self, id: NodeId) -> bool {
        !self.faulty.contains(&id)
    }

    /// The loyal lieutenants' decisions, in order.
    fn loyal(&self) -> impl Iterator<Item = (NodeId, Order)> {
        let decided = self.decided.iter().copied();
        decided.filter(|(id, _)| self.is_loyal(*id))
    }

    /// A loyal lieutenant who has gone on to a later battle without deciding this one.
    fn dropped_by(&self, world: &World) -> Option<NodeId> {
        let is_undecided = |id: &NodeId| self.is_loyal(*id) && self.decided.iter().all(|(other, _)| other != id);
        world.ids().filter(is_undecided).find(|id| latest_known(world, *id, self.commander) > self.number)
    }

    /// Describes a loyal commander's order that a loyal lieutenant has dropped, whether or not anybody has decided.
    fn unobeyed(&self, world: &World) -> Option<Text> {
        let commander = self.commander;
        if !self.is_loyal(commander) {
            return None;
        }
        let id = self.dropped_by(world)?;
        Some(text!(
            "G{id} never decides a battle that G{commander} has ordered.",
            "G{commander} 下令的一仗，G{id} 始终没有作出决定。"
        ))
    }

    /// Describes a loyal lieutenant who has decided, and another who has dropped the battle.
    fn cut_short(&self, world: &World) -> Option<Text> {
        let (first, order) = self.loyal().next()?;
        let id = self.dropped_by(world)?;
        Some(bilingual(|lang| {
            let order = words::order(order, lang);
            say!(
                lang,
                "G{first} decides to {order}, but G{id} never decides that battle.",
                "G{first} 决定{order}，G{id} 却始终没有对这一仗作出决定。"
            )
        }))
    }

    /// Describes two loyal lieutenants who decide differently, if there are any.
    fn divided(&self) -> Option<Text> {
        let (first, other) = self.loyal().next()?;
        let (id, order) = self.loyal().find(|(id, order)| *order != other && *id != first)?;
        Some(bilingual(|lang| {
            let (order, other) = (words::order(order, lang), words::order(other, lang));
            say!(
                lang,
                "G{id} decides to {order}, but G{first} decides to {other}. Neither lies.",
                "G{id} 决定{order}，G{first} 却决定{other}，而两人都没有说谎。"
            )
        }))
    }

    /// Describes how a loyal lieutenant's decision differs from a loyal commander's order.
    fn disobeyed(&self) -> Option<Text> {
        let wanted = self.is_loyal(self.commander).then_some(self.order)?;
        let (id, order) = self.loyal().find(|(_, order)| *order != wanted)?;
        let commander = self.commander;
        Some(bilingual(|lang| {
            let (order, wanted) = (words::order(order, lang), words::order(wanted, lang));
            say!(
                lang,
                "The commander G{commander} does not lie, and ordered everyone to {wanted}, but G{id} decides to {order}.",
                "司令官 G{commander} 没有说谎，命令大家{wanted}，G{id} 却决定{order}。"
            )
        }))
    }
}
