//! The database: it runs each statement once, as soon as the locks allow.
//!
//! A `Call` is a client's number for a transaction and for a statement in it. Clients repeat a call until it is
//! answered. Every new statement joins `database.waiting`, and leaves it when it can run or must fail. A *stamp* is the
//! number of a commit, and a transaction's *snapshot* is the last stamp before it began. Writes and locks are indexed
//! by key.

use super::{
    Answer, Call, Database, Disk, Isolation, Key, Level, Lock, Message, Note, Statement, Timer, Transaction, Variant,
    Version,
};
use engine::sim::{Cx, NodeId};

/// Why looking up the transaction of a waiting statement cannot fail.
const IS_OPEN: &str = "a statement waits only while its transaction is open";

impl Isolation {
    /// Takes a new statement, and answers a repeated one as before. A higher number begins another transaction.
    pub(super) fn on_do(
        &self,
        database: &mut Database,
        disk: &mut Disk,
        client: NodeId,
        call: Call,
        statement: Statement,
        cx: &mut Cx<Self>,
    ) {
        if call.transaction > disk.begun[client.index()] {
            self.begin(database, disk, client, call, cx);
        }
        if call.transaction < disk.begun[client.index()] {
            return;
        }
        let last_answer = database.answers[client.index()];
        match (last_answer, database.transaction_mut(client)) {
            (Some((answered, answer)), _) if call == answered => return cx.send(client, Message::Done(call, answer)),
            (Some((answered, _)), _) if call < answered => return,
            // This is a repeat of the statement that is still waiting.
            (_, Some(transaction)) if call <= transaction.call => return,
            (_, Some(transaction)) => {
                transaction.call = call;
                cx.disarm(Timer::Idle(client));
                cx.note(Note::Received { client, statement });
                database.waiting.push((client, statement));
            }
            // The transaction is no longer open: it has committed, was aborted, or was lost in a crash.
            (_, None) => {
                cx.note(Note::Received { client, statement });
                let has_committed =
                    statement == Statement::Commit && disk.committed[client.index()] == call.transaction;
                let answer = if has_committed || statement == Statement::Abort { Answer::Ok } else { Answer::Aborted };
                self.send_answer(database, client, (call, statement), answer, cx);
            }
        }
        self.run_statements(database, disk, cx);
        if let Some(&holder) = self.blockers(database, client).first() {
            cx.note(Note::Blocked { client, holder });
        }
    }

    /// The snapshot is taken when the first statement arrives, even if that has to wait (section 13.2.2).
    fn begin(&self, database: &mut Database, disk: &mut Disk, client: NodeId, call: Call, cx: &mut Cx<Self>) {
        self.end(database, client, cx);
        disk.begun[client.index()] = call.transaction;
        let is_first_statement = call.step == 1;
        if is_first_statement {
            // Step 0 means that no statement has been taken yet, so the first one counts as new.
            let call = Call { step: 0, ..call };
            database.open.push(Transaction {
                client,
                call,
                snapshot: disk.stamp,
                writes: [None; 3],
                locks: [None; 3],
                reads: Vec::new(),
            });
        }
    }

    /// Forgets a transaction, with its locks and any writes that are not committed.
    fn end(&self, database: &mut Database, client: NodeId, cx: &mut Cx<Self>) {
        database.open.retain(|it| it.client != client);
        database.waiting.retain(|(waiter, _)| *waiter != client);
        cx.disarm(Timer::Idle(client));
    }

    /// Aborts a transaction whose client has gone quiet. That client may only be slow, and must not commit later.
    pub(super) fn on_idle(&self, database: &mut Database, disk: &mut Disk, client: NodeId, cx: &mut Cx<Self>) {
        let is_aborted = !self.variants.has(Variant::UnlockOnly);
        cx.note(Note::Expired { client, is_aborted });
        match database.transaction_mut(client) {
            Some(transaction) if !is_aborted => transaction.locks = [None; 3],
            _ => self.end(database, client, cx),
        }
        self.run_statements(database, disk, cx);
    }

    /// Answers statements until all that are left have to wait.
    fn run_statements(&self, database: &mut Database, disk: &mut Disk, cx: &mut Cx<Self>) {
        while let Some((index, failure)) = self.next_to_answer(database, disk) {
            let (client, statement) = database.waiting.remove(index);
            let answer = failure.unwrap_or_else(|| self.execute(database, disk, client, statement, cx));
            let call = database.transaction(client).expect(IS_OPEN).call;
            self.send_answer(database, client, (call, statement), answer, cx);
            if answer.is_failure() || statement.ends_transaction() {
                self.end(database, client, cx);
            } else if let Some(limit) = self.idle_limit {
                cx.arm(Timer::Idle(client), limit);
            }
        }
    }

    /// The oldest statement that has a conflict or can run, or else a deadlock's victim: its index, and why it fails.
    fn next_to_answer(&self, database: &Database, disk: &Disk) -> Option<(usize, Option<Answer>)> {
        for (index, &(client, statement)) in database.waiting.iter().enumerate() {
            if self.has_conflict(database.transaction(client).expect(IS_OPEN), statement, disk) {
                return Some((index, Some(Answer::Conflict)));
            }
            if self.blockers(database, client).is_empty() {
                return Some((index, None));
            }
        }
        if self.variants.has(Variant::NoDetection) {
            return None;
        }
        let mut cycle =
            (0..database.waiting.len()).filter(|index| self.is_deadlocked(database, database.waiting[*index].0));
        let victim = if self.variants.has(Variant::FirstWaiter) { cycle.next() } else { cycle.next_back() };
        Some((victim?, Some(Answer::Deadlock)))
    }

    /// A snapshot's write must not replace a version that it cannot see, even one with the same value (section 13.2.2).
    fn has_conflict(&self, transaction: &Transaction, statement: Statement, disk: &Disk) -> bool {
        let (Statement::Put(key, _) | Statement::Add(key, _)) = statement else { return false };
        self.level == Level::Snapshot
            && !self.variants.has(Variant::NoConflictCheck)
            && disk.newest(key).stamp > transaction.snapshot
    }

    fn execute(
        &self,
        database: &mut Database,
        disk: &mut Disk,
        client: NodeId,
        statement: Statement,
        cx: &mut Cx<Self>,
    ) -> Answer {
        let transaction = database.transaction_mut(client).expect(IS_OPEN);
        if let Some((key, lock)) = self.lock_for(statement)
            && (lock == Lock::Exclusive || !self.variants.has(Variant::EarlyUnlock))
        {
            // A lock only gets stronger: none, shared, exclusive.
            transaction.locks[key as usize] = transaction.locks[key as usize].max(Some(lock));
        }
        match statement {
            Statement::Get(key) => {
                let stamp = if self.level == Level::Snapshot { transaction.snapshot } else { disk.stamp };
                return Answer::Value(self.read(database, client, key, disk.as_of(key, stamp), cx));
            }
            Statement::Add(key, amount) => {
                let value = self.read(database, client, key, disk.newest(key), cx).saturating_add(amount);
                database.transaction_mut(client).expect(IS_OPEN).writes[key as usize] = Some(value);
                return Answer::Value(value);
            }
            Statement::Put(key, value) => transaction.writes[key as usize] = Some(value),
            Statement::Commit => self.commit(transaction, disk, cx),
            Statement::Abort => {}
        }
        Answer::Ok
    }

    /// A transaction sees its own write, or else the committed `version`.
    fn read(&self, database: &mut Database, client: NodeId, key: Key, version: Version, cx: &mut Cx<Self>) -> i64 {
        if let Some(own) = database.transaction(client).expect(IS_OPEN).writes[key as usize] {
            return own;
        }
        if self.variants.has(Variant::DirtyRead)
            && let Some((writer, value)) =
                database.open.iter().find_map(|it| Some((it.client, it.writes[key as usize]?)))
        {
            cx.note(Note::ReadUncommitted { client, writer, key });
            return value;
        }
        database.transaction_mut(client).expect(IS_OPEN).reads.push((key, version.stamp));
        version.value
    }

    /// Stores the transaction's number with its writes, so that a repeated commit is recognised even after a crash.
    fn commit(&self, transaction: &Transaction, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Transaction { client, call, .. } = *transaction;
        disk.stamp += 1;
        disk.committed[client.index()] = call.transaction;
        let mut writes = Vec::new();
        for key in Key::ALL {
            if let Some(value) = transaction.writes[key as usize] {
                disk.versions[key as usize].push(Version { stamp: disk.stamp, value });
                writes.push(key);
            }
        }
        cx.note(Note::Committed { client, stamp: disk.stamp, reads: transaction.reads.clone(), writes });
    }

    fn send_answer(
        &self,
        database: &mut Database,
        client: NodeId,
        (call, statement): (Call, Statement),
        answer: Answer,
        cx: &mut Cx<Self>,
    ) {
        database.answers[client.index()] = Some((call, answer));
        cx.note(Note::Answered { client, statement, answer });
        cx.send(client, Message::Done(call, answer));
    }
}
