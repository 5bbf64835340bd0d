//! The assignments by name. Pages that only list them need nothing else of this crate.

use engine::i18n::Text;

/// An assignment in a list.
#[derive(PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Listed {
    /// Its name in addresses and on the command line.
    pub id: &'static str,
    /// The lesson that prepares for it.
    pub lesson: &'static str,
    pub title: Text,
}

impl Listed {
    const fn new(id: &'static str, lesson: &'static str, en: &'static str, zh: &'static str) -> Self {
        let title = Text::new(en, zh);
        Self { id, lesson, title }
    }

    /// The address of its page, from the `#` on.
    pub fn hash(&self) -> String {
        format!("#/lesson/{}?task={}", crate::ID, self.id)
    }
}

/// Every assignment, in the order of [`crate::ASSIGNMENTS`].
#[rustfmt::skip]
pub static LISTED: [Listed; 10] = [
    Listed::new("exactly-once", "retry", "Exactly once", "恰好一次"),
    Listed::new("unique-ids", "logs-and-clocks", "Unique ids", "唯一编号"),
    Listed::new("broadcast", "broadcast", "Broadcast", "广播"),
    Listed::new("cheap-broadcast", "broadcast", "Cheap broadcast", "低开销广播"),
    Listed::new("counter", "counters", "A counter, up and down", "可增可减的计数器"),
    Listed::new("election", "raft", "Elect a leader", "选出领导者"),
    Listed::new("register", "quorum-replication", "A register on quorums", "基于法定人数的寄存器"),
    Listed::new("commit", "transactions", "Atomic commit", "原子提交"),
    Listed::new("paxos", "paxos", "Paxos", "Paxos"),
    Listed::new("raft", "raft", "A Raft store", "Raft 存储"),
];
