//! The history strip of the duel, which shows each proposer's ballots over time, and the layout around it.

use super::tint;
use crate::protocol::{Note, Paxos};
use engine::i18n::Lang;
use engine::sim::{Record, What};
use kit::scene::{Form, Operation, Spot, Zone};

/// The zones that make room for the strip, if there are few proposers and learners and their roles are separate. On a
/// laptop it takes the learner's usual place. A phone has no room, so there its area is empty.
pub fn zones(paxos: &Paxos) -> Vec<Zone> {
    let is_crowded = paxos.proposers().count() > 2 || paxos.learners().count() > 1;
    let has_shared_roles = || paxos.acceptors().any(|id| paxos.roles(id).proposer);
    if is_crowded || has_shared_roles() {
        return Vec::new();
    }
    vec![
        Zone::of(Form::Line, paxos.proposers())
            .on_laptop(Spot::on_stage().x(0.0..=0.34).y(0.0).box_width_px(200.0).box_rows(3))
            .on_phone(Spot::on_stage().x(0.0..=0.5).y(0.0).box_width_px(117.0).box_rows(2)),
        Zone::of(Form::Line, paxos.learners())
            .on_laptop(Spot::on_stage().x(1.0).y(0.5).box_width_px(200.0))
            .on_phone(Spot::on_stage().x(1.0).y(0.0).box_width_px(117.0).box_rows(1))
            .aside(),
        Zone::of(Form::History, [])
            .on_laptop(Spot::on_stage().x(0.54..=0.99).y(0.02..=0.38))
            .on_phone(Spot::on_stage().x(0.0).y(0.0)),
    ]
}

/// A ballot lasts until its proposer gives it up, or learns the result. The strip draws operations of clients, so each
/// ballot becomes an `Operation` whose `client` is the proposer, and which is `answered` when the ballot ends.
pub fn history(records: &mut dyn Iterator<Item = &Record<Paxos>>, lang: Lang) -> Vec<Operation> {
    let mut ballots: Vec<Operation> = Vec::new();
    for record in records {
        let What::Noted { node, note } = &record.what else { continue };
        let label_suffix = match note {
            Note::Prepared { ballot } => {
                ballots.push(Operation::new(*node, record.id, (ballot.to_string(), tint(*ballot))));
                continue;
            }
            Note::Preempted { .. } | Note::TimedOut { .. } => lang.pick(" failed", " 失败"),
            Note::Learned { .. } => "",
            _ => continue,
        };
        if let Some(open) = ballots.iter_mut().rfind(|it| it.client == *node && it.answered.is_none()) {
            open.words += label_suffix;
            open.answered = Some(record.id);
        }
    }
    ballots
}
