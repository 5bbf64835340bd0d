//! Notices that a client which has lost data gets the answer to an earlier transfer.

use crate::TransactionsLesson as This;
use crate::protocol::{Reply, Transactions, Tx};
use crate::queries::{World, coordinator, disk};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, Record};
use kit::session::Picture;
use kit::{RequestNumbers, answers};
use litemap::LiteMap;

#[derive(Clone, Hash, Default)]
pub struct Reuse {
    numbers: RequestNumbers,
    /// For each open request with a reused number, the coordinator's last transaction when it began.
    open: LiteMap<(NodeId, u64), Tx>,
}

impl Reuse {
    /// Hits if such a request is called committed, although no transaction has begun since.
    pub fn answered_from_old_record(&mut self, world: &World, records: &[Record<Transactions>]) -> Option<Text> {
        let last = disk(world, coordinator(world)).last;
        // A coordinator that loses data counts anew, so an equal number then proves nothing.
        self.open.retain(|_, at_start| *at_start == last);
        let answer = answers(records).find(|(client, op, _)| self.open.remove(&(*client, *op)).is_some());
        if let Some(request) = self.numbers.follow(world, records) {
            self.open.insert(request, last);
        }
        let (client, _, Some(Reply::Committed)) = answer? else { return None };
        let name = This::name(world, client);
        Some(text!(
            "{name} was told “committed”, but that answer belongs to an earlier transfer with the same number.",
            "{name} 被告知“已提交”，但这个答复属于更早的一笔同编号的转账。"
        ))
    }
}
