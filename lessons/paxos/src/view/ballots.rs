//! The history strip of the duel, which shows each proposer's ballots over time, and the layout around it.

use super::tint;
use crate::protocol::{Note, Paxos};
use engine::i18n::Lang;
use engine::sim::{Record, What};
use kit::scene::{Form, Operation, Spot, Zone};

/// On a wide stage the ballots take the learner's place, beside two proposers. A phone has no room for them.
pub fn zones(paxos: &Paxos) -> Vec<Zone> {
    if paxos.proposers().count() > 2
        || paxos.learners().count() > 1
        || paxos.acceptors().any(|id| paxos.roles(id).proposer)
    {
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

/// A ballot lasts until its proposer gives it up, or learns the result.
pub fn history(records: &mut dyn Iterator<Item = &Record<Paxos>>, lang: Lang) -> Vec<Operation> {
    let mut all: Vec<Operation> = Vec::new();
    for record in records {
        let What::Noted { node, note } = &record.what else { continue };
        let ending = match note {
            Note::Prepared { ballot } => {
                all.push(Operation::new(*node, record.id, (ballot.to_string(), tint(*ballot))));
                continue;
            }
            Note::Preempted { .. } | Note::TimedOut { .. } => lang.pick(" failed", " 失败"),
            Note::Learned { .. } => "",
            _ => continue,
        };
        if let Some(open) = all.iter_mut().rfind(|it| it.client == *node && it.answered.is_none()) {
            open.words += ending;
            open.answered = Some(record.id);
        }
    }
    all
}
