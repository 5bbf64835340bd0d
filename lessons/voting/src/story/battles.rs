//! What the two stories of the generals share: the orders, the battles of a run, and how each came out.
//!
//! A *battle* is one run of the algorithm: the commander sends an order, and the lieutenants relay it and decide. The
//! playgrounds rebuild their battles from the records, to judge and explain them.

use crate::byzantine::{decided, shown, words};
use crate::protocol::byzantine::{Byzantine, Command, Note, Order};
use crate::protocol::{Request, Voting};
use crate::{Mode, Record, World, lies};
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId, What};
use kit::session::playground::{Outcome, Played, Sentence};
use kit::{add_once, ask, join_with};

/// The commander of the stories.
pub const G1: NodeId = NodeId(0);
pub const G2: NodeId = NodeId(1);
pub const G3: NodeId = NodeId(2);

/// Lets the commander give its order, unless a battle is going on.
pub fn command(world: &World, order: Order) -> Option<Input> {
    let idle = shown(world).is_none() || decided(world).is_some();
    let request = Request::Byzantine(Command(order));
    // Messages still in flight belong to the previous battle.
    (idle && world.in_flight().is_empty()).then(|| ask(G1, &request))
}

// The liars that `lied` can look for.
pub const COMMANDER: bool = true;
pub const LIEUTENANT: bool = false;

/// Whether the [`COMMANDER`], or a [`LIEUTENANT`], lies in this step.
pub fn lied<const BY_COMMANDER: bool>(world: &World, records: &[Record]) -> bool {
    let notes = || Byzantine::notes(records);
    let is_commander = |id| {
        // In the step of the order, no lieutenant knows of the battle yet, so `shown` does not have it.
        let commands_now = notes().any(|(who, note)| who == id && matches!(note, Note::Commanded { .. }));
        commands_now || shown(world).is_some_and(|(commander, _)| commander == id)
    };
    let lied = |(id, note): (NodeId, &Note)| {
        matches!(note, Note::Lied { .. }) && lies(world, id) && is_commander(id) == BY_COMMANDER
    };
    notes().any(lied)
}

pub fn order_attack(_: &World) -> Option<Input> {
    Some(ask(G1, &Request::Byzantine(Command(Order::Attack))))
}

struct SentOrder {
    from: NodeId,
    to: NodeId,
    order: Order,
}

/// The events from one order of a commander until the next. Whoever told no lie in it counts as loyal.
pub struct Battle<'a> {
    began: &'a Record,
    commander: NodeId,
    number: u64,
    order: Order,
    sent: Vec<SentOrder>,
    liars: Vec<NodeId>,
    first_lie: Option<&'a Record>,
    /// Each lieutenant who has told no lie, with his decision.
    loyal: Vec<(NodeId, Option<(&'a Record, Order)>)>,
}

pub fn battles<'a>(played: &Played<'a, Voting>) -> Vec<Battle<'a>> {
    let mut all: Vec<Battle<'a>> = Vec::new();
    for &record in &played.records {
        if let What::Noted { node, note } = &record.what
            && let Some(&Note::Commanded { battle, order }) = Byzantine::note_of(note)
        {
            let lieutenants = played.world.ids().filter(|id| id != node);
            all.push(Battle {
                began: record,
                commander: *node,
                number: battle,
                order,
                sent: Vec::new(),
                liars: Vec::new(),
                first_lie: None,
                loyal: lieutenants.map(|id| (id, None)).collect(),
            });
        } else if let Some(battle) = all.last_mut() {
            battle.observe(record);
        }
    }
    all
}

fn names(ids: impl Iterator<Item = NodeId>, lang: Lang) -> String {
    join_with(ids.map(|id| format!("G{id}")), lang.pick(", ", "、"))
}

impl<'a> Battle<'a> {
    fn observe(&mut self, record: &'a Record) {
        let this_battle = (self.commander, self.number);
        match &record.what {
            What::Sent { from, to, payload, .. } => {
                let message = Byzantine::message_of(payload);
                let message = message.filter(|it| (it.path.first(), it.battle) == this_battle);
                self.sent.extend(message.map(|it| SentOrder { from: *from, to: *to, order: it.order }));
            }
            What::Noted { node, note } => match Byzantine::note_of(note) {
                Some(&Note::Lied { battle }) if battle == self.number => {
                    add_once(&mut self.liars, *node);
                    self.first_lie.get_or_insert(record);
                    self.loyal.retain(|(id, _)| id != node);
                }
                Some(&Note::Decided { battle, order }) if battle == this_battle => {
                    if let Some((_, decision)) = self.loyal.iter_mut().find(|(id, _)| id == node) {
                        *decision = Some((record, order));
                    }
                }
                _ => {}
            },
            _ => {}
        }
    }

    pub fn has_loyal_commander(&self) -> bool {
        !self.has_lied(self.commander)
    }

    /// A loyal lieutenant's decision.
    pub fn decision(&self, id: NodeId) -> Option<(&'a Record, Order)> {
        let (_, decision) = self.loyal.iter().find(|(lieutenant, _)| *lieutenant == id)?;
        *decision
    }

    /// What a lieutenant was told, by sender.
    pub fn heard(&self, id: NodeId) -> Vec<(NodeId, Order)> {
        let mut all: Vec<_> =
            self.sent.iter().filter(|sent| sent.to == id).map(|sent| (sent.from, sent.order)).collect();
        engine::sim::sort_few(&mut all);
        all
    }

    pub fn has_lied(&self, id: NodeId) -> bool {
        self.liars.contains(&id)
    }

    /// How often this order was sent to a lieutenant.
    pub fn votes(&self, id: NodeId, order: Order) -> usize {
        self.sent.iter().filter(|sent| (sent.to, sent.order) == (id, order)).count()
    }

    /// The last decision, once all loyal lieutenants have decided.
    pub fn end(&self) -> Option<(&'a Record, Order)> {
        let decisions: Option<Vec<_>> = self.loyal.iter().map(|(_, decision)| *decision).collect();
        decisions?.into_iter().max_by_key(|(record, _)| record.step)
    }

    /// Describes how loyal lieutenants disobeyed a loyal commander, or disagreed, if they did.
    pub fn failure(&self, lang: Lang) -> Option<String> {
        let who_decided = |order: Order| {
            let mut loyal = self.loyal.iter();
            loyal.find_map(|&(id, decision)| {
                let (_, chosen) = decision?;
                (chosen == order).then_some(id)
            })
        };
        if self.has_loyal_commander() {
            let id = who_decided(self.order.opposite())?;
            return Some(say!(lang, "G{id} disobeyed a loyal commander", "G{id} 违抗了忠诚的司令官"));
        }
        let (one, other) = (who_decided(Order::Attack)?, who_decided(Order::Retreat)?);
        Some(say!(lang, "G{one} attacked, but G{other} retreated", "G{one} 进攻，G{other} 却撤退"))
    }

    /// The first sentence of the explanation: what was ordered, and who lied.
    pub fn opening(&self, lang: Lang) -> Sentence {
        let commander = self.commander;
        let [order, opposite] = [self.order, self.order.opposite()].map(|it| words::order(it, lang));
        let [attack, retreat] = [Order::Attack, Order::Retreat].map(|order| {
            let orders = self.sent.iter().filter(|sent| (sent.from, sent.order) == (commander, order));
            join_with(orders.map(|sent| format!("G{}", sent.to)), lang.pick(" and ", " 和 "))
        });
        let liar = self.liars.first().copied();
        let words = match liar {
            None => say!(
                lang,
                "The loyal G{commander} orders everyone to {order}.",
                "忠诚的 G{commander} 命令所有人{order}。"
            ),
            Some(id) if id == commander => say!(
                lang,
                "The traitor G{id} tells {attack} to attack, but {retreat} to retreat.",
                "叛徒 G{id} 让 {attack} 进攻，却让 {retreat} 撤退。"
            ),
            Some(id) => say!(
                lang,
                "The loyal G{commander} orders “{order}”, but the traitor G{id} reports “{opposite}”.",
                "忠诚的 G{commander} 下令{order}，叛徒 G{id} 却转告说{opposite}。"
            ),
        };
        Sentence::new(self.first_lie.unwrap_or(self.began), liar.unwrap_or(commander), words)
    }
}

/// How the latest battle came out.
pub fn outcome(played: &Played<Voting>, lang: Lang) -> Outcome {
    let Some(battle) = battles(played).pop() else {
        return Outcome::neutral(say!(lang, "no order was given", "没有人下令"));
    };
    if let Some(words) = battle.failure(lang) {
        return Outcome::new(false, words);
    }
    if battle.loyal.is_empty() {
        return Outcome::neutral(say!(lang, "no lieutenant was loyal", "没有忠诚的副官"));
    }
    let Some((_, order)) = battle.end() else {
        return Outcome::neutral(say!(lang, "not everyone has decided so far", "还有人没有作出决定"));
    };
    let (all, order) = (names(battle.loyal.iter().map(|(id, _)| *id), lang), words::order(order, lang));
    let words = match battle.loyal.len() {
        1 => say!(lang, "{all} chose to {order}", "{all} 决定{order}"),
        _ => say!(lang, "{all} agreed to {order}", "{all} 一致{order}"),
    };
    Outcome::new(true, words)
}
