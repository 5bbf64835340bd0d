//! Lists the stories on the domino effect, snapshots and the write-ahead log, and holds their shared helpers.

mod domino;
mod snapshots;
mod wal;

use super::backdrop::{Landmark, sketch};
use super::bank::{C1, C2, P1, Sim, is_working, only_client, process};
use super::{CheckpointLesson as This, experiments, tasks};
use crate::protocol::{Bank, Load, Message, Mode, Request, Transfer};
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeId};
use kit::ask;
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};

type Script = kit::session::story::Script<Bank>;
type Card = kit::session::story::Card<Bank>;

impl Teaching for This {
    kit::teaching!([domino, snapshots, wal], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(bank: &Bank) -> Option<Micros> {
        // Only the database's clients give up.
        (bank.mode == Mode::Wal).then(|| bank.client_timeout())
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the client's timeout", "客户端的超时时间")
    }
    fn trial_request(bank: &Self::P) -> Option<TrialRequest<Self::P>> {
        (bank.mode == Mode::Wal).then(|| TrialRequest::new(("request", "请求"), |it| matches!(it, Request::Move(_))))
    }
    fn outlook(world: &Sim, lang: Lang) -> Option<Outlook> {
        Some(crate::outlook::outlook(world, lang))
    }
    fn requests(world: &Sim) -> Vec<(NodeId, Request)> {
        let bank = world.protocol();
        if bank.mode == Mode::Wal {
            return vec![
                (C1, Request::Move(Transfer { amount: 10, from: 0, to: 2 })),
                (C2, Request::Move(Transfer { amount: 30, from: 3, to: 4 })),
                (C1, Request::Move(Transfer { amount: 60, from: 4, to: 3 })),
                (C2, Request::Move(Transfer { amount: 10, from: 1, to: 0 })),
                (C1, Request::Audit),
            ];
        }
        let mut all = vec![(only_client(bank), Request::Pay(Transfer { amount: 1, from: 0, to: 1 }))];
        for id in bank.process_ids() {
            let from = id.0 as u8;
            for to in bank.process_ids().filter(|to| bank.has_channel(id, *to)) {
                all.push((id, Request::Pay(Transfer { amount: 3, from, to: to.0 as u8 })));
            }
            let is_uncoordinated = bank.mode == Mode::Checkpoints;
            all.push((id, if is_uncoordinated { Request::Checkpoint(from) } else { Request::Snapshot(from) }));
        }
        all
    }
}

/// `from` and `to` are the indexes of two accounts or two processes.
pub fn transfer(amount: u8, from: u8, to: u8) -> Transfer {
    Transfer { amount, from, to }
}

/// A payment, unless its channel has carried one since the payer's latest checkpoint.
fn pay_once(world: &Sim, Transfer { amount, from, to }: Transfer) -> Option<Input> {
    let (id, channel) = (NodeId(from.into()), usize::from(to));
    let saved = world.slot(id)?.disk.checkpoints.last().map_or(0, |state| state.sent[channel]);
    let is_due = is_working(world) && process(world, id)?.state.sent[channel] == saved;
    is_due.then(|| ask(id, &Request::Pay(transfer(amount, from, to))))
}

fn keeper(seen: &Seen<'_, Bank>) -> NodeId {
    seen.world.protocol().keeper()
}

/// A pin on one fact of every process. It shows even before the run has reached the card.
fn fact_of_all(seen: &Seen<'_, Bank>, fact: &'static str) -> Subject {
    Subject::Facts(seen.world.protocol().process_ids().collect(), fact)
}

/// A pin on a part of the backdrop. It falls back to P1, since a learner's own faults may have removed that part.
fn landmark(seen: &Seen<'_, Bank>, landmark: Landmark) -> Option<Subject> {
    seen.node(P1).map(|p1| sketch(seen.world, Lang::En).find(landmark).unwrap_or(p1))
}

/// A pin on a payment from this process, or else on the process.
fn payment_from(seen: &Seen<'_, Bank>, from: NodeId) -> Option<Subject> {
    seen.message(|it| it.from == from && matches!(it.payload, Message::Data(_, _, Load::Payment(_))))
        .or(seen.node(from))
}
