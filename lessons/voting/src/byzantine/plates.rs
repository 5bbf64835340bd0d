//! The layout of the generals, and the facts on their plates: their roles, and the orders that they have heard.
//!
//! In a *battle*, one run of the algorithm, the commander sends an order to the lieutenants, and each *reports* to the
//! others what he has heard. IC1 is the paper's condition that all loyal lieutenants act alike.

use super::super::{Mode, ModePlates, World, lies};
use super::view::{tint, votes};
use super::{battle_on_stage, part_in, words};
use crate::protocol;
use crate::protocol::byzantine::{Battle, Byzantine, Order, Timer};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Fact, Form, NodeKind, Pictogram, Piece, Spot, Zone};
use kit::session::NodeFacts;
use kit::timer_arc;

const G1: NodeId = NodeId(0);

impl ModePlates for Byzantine {
    /// Four stand in a square, which leaves a phone more room for their messages than a ring does.
    fn zones(&self) -> Vec<Zone> {
        let (form, phone_rows) = match self.generals {
            3 => (Form::Ring, 2),
            4 => (Form::Grid, 3),
            _ => (Form::Ring, 1),
        };
        let (laptop, phone) = (
            Spot::on_stage().x(0.04..=0.96).y(0.02..=1.0).box_width_px(210.0).box_rows(3),
            Spot::on_stage().x(0.0..=1.0).y(0.02..=1.0).box_width_px(140.0).box_rows(phone_rows),
        );
        vec![Zone::of(form, self.general_ids()).on_laptop(laptop).on_phone(phone)]
    }
    fn kind(&self, _: NodeId, lang: Lang) -> NodeKind {
        NodeKind::new(Pictogram::Flag, lang.pick("General", "将军"))
    }
    fn facts(&self, world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
        let shown_battle = battle_on_stage(world);
        let commands = shown_battle.is_some_and(|(commander, _)| commander == id);
        // Any general can command. Until one has, G1 is shown as the commander, as in all stories.
        let is_before_first_battle = world.slots().iter().all(|slot| slot.disk.byzantine.commanded == 0);
        if shown_battle.is_some() || is_before_first_battle {
            let is_commander = if shown_battle.is_some() { commands } else { id == G1 };
            facts.crowned(is_commander).role(if is_commander {
                lang.pick("commander", "司令官")
            } else if lies(world, id) {
                lang.pick("traitor", "叛徒")
            } else {
                lang.pick("lieutenant", "副官")
            });
        }
        let Some(node) = Self::node(world, id) else { return };
        if commands {
            let order = node.commanded.map(|(_, order)| order);
            facts.tint(order.map(tint).unwrap_or_default()).show(match lies(world, id) {
                true => Fact::new("order", "", vec![Piece::Bad(say!(lang, "traitor", "叛徒"))]),
                false => order_fact("order", say!(lang, "orders", "下令"), order, lang),
            });
        } else if let Some((commander, battle)) = part_in(world, id, shown_battle) {
            let timer =
                world.slot(id).and_then(|slot| timer_arc(slot, &protocol::Timer::Byzantine(Timer::Round(commander))));
            facts.timer(timer).tint(battle.decided.map(tint).unwrap_or_default());
            if let Some(order) = battle.decided.filter(|_| !lies(world, id)) {
                facts.role(say!(lang, "decides: {}", "决定：{}", words::order(order, lang)));
            }
            show_reports(self, battle, commander, id, lang, facts);
        } else if is_before_first_battle && !lies(world, id) {
            // Before anything happens, the plates state the problem.
            if id == G1 {
                facts.show(Fact::words("order", "", lang.pick("no order yet", "尚无命令")));
            } else {
                facts.show(Fact::words("goal", "", lang.pick("goal: act alike", "目标：行动一致")));
                facts.show(Fact::words("duty", "", lang.pick("obey a loyal G1", "服从忠诚的 G1")));
            }
            facts.show(Fact::words("doubt", "", lang.pick("may be a traitor", "可能是叛徒")));
        } else {
            facts.show(order_fact("order", say!(lang, "no order yet", "尚无命令"), None, lang));
            if !lies(world, id) && shown_battle.is_some_and(|(commander, _)| lies(world, commander)) {
                facts.show(Fact::words("goal", "", lang.pick("IC1: act alike", "IC1：行动一致")));
            }
        }
    }
}

fn order_fact(id: &'static str, words: String, order: Option<Order>, lang: Lang) -> Fact {
    let mut pieces = vec![Piece::Words(words)];
    pieces.extend(order.map(|order| Piece::Chip(words::order(order, lang), tint(order))));
    Fact::new(id, "", pieces)
}

/// Shows what a lieutenant has heard, in up to three lines: the commander's order, and a report from each other
/// lieutenant. If there are more than two reports, the last two lines count those for attack and for retreat.
fn show_reports(
    byzantine: &Byzantine,
    battle: &Battle,
    commander: NodeId,
    id: NodeId,
    lang: Lang,
    facts: &mut NodeFacts,
) {
    let heard = votes(byzantine, &battle.heard, commander, id);
    let mut others = byzantine.general_ids().filter(|it| *it != id && *it != commander);
    // Each line's fact id, and the order that it counts if there are too many reports.
    let lines = [("order", None), ("report", Some(Order::Attack)), ("last", Some(Order::Retreat))];
    let has_too_many_reports = heard.len() > lines.len();
    for (&(name, tallied_order), &(heard_order, missing)) in lines.iter().zip(&heard) {
        let is_report = tallied_order.is_some();
        let is_tally = is_report && has_too_many_reports;
        let from = if is_report { others.next().unwrap_or(commander) } else { commander };
        let order = if is_tally { tallied_order } else { heard_order };
        let words = match order {
            _ if is_tally => {
                let reports = &heard[1..];
                let count = reports.iter().filter(|(reported, _)| *reported == tallied_order).count();
                say!(lang, "{count} report", "{count} 人说")
            }
            None => say!(lang, "waits for G{from}", "等待 G{from}"),
            _ if missing => say!(lang, "G{from} silent", "G{from} 无声"),
            _ if from == commander => say!(lang, "G{from} says", "G{from} 说"),
            _ => say!(lang, "via G{from}", "G{from} 转告"),
        };
        facts.show(order_fact(name, words, order, lang));
    }
}
