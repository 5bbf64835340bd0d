//! Which statement needs which lock, and who waits for whom.

use super::{Database, Isolation, Key, Level, Lock, Statement};
use engine::sim::NodeId;

impl Isolation {
    pub(super) fn lock_for(&self, statement: Statement) -> Option<(Key, Lock)> {
        match statement {
            Statement::Put(key, _) | Statement::Add(key, _) => Some((key, Lock::Exclusive)),
            Statement::Get(key) if self.level == Level::Serializable => Some((key, Lock::Shared)),
            _ => None,
        }
    }

    /// The clients whose locks keep this client's statement waiting. Only two shared locks go together (section 13.3.2).
    pub fn blockers(&self, database: &Database, client: NodeId) -> Vec<NodeId> {
        let statement = database.waiting.iter().find(|(waiter, _)| *waiter == client);
        let Some((key, wanted)) = statement.and_then(|(_, statement)| self.lock_for(*statement)) else {
            return Vec::new();
        };
        let holders = database.open.iter().filter(|it| {
            it.locks[key as usize].is_some_and(|held| held == Lock::Exclusive || wanted == Lock::Exclusive)
        });
        holders.map(|it| it.client).filter(|holder| *holder != client).collect()
    }

    /// Whether a client waits for itself, by way of others (section 13.3.4).
    pub fn is_deadlocked(&self, database: &Database, client: NodeId) -> bool {
        // Each round follows the waits one hop further. A cycle has at most one hop for each waiting statement.
        let mut awaited = vec![client];
        (0..database.waiting.len()).any(|_| {
            awaited = awaited.iter().flat_map(|waiter| self.blockers(database, *waiter)).collect();
            awaited.contains(&client)
        })
    }
}
