//! The coordinator in two-phase commit: it collects the votes, records the decision, and announces it.
//!
//! A [`Job`] is a transaction as the disk keeps it. A [`Round`] is its current phase in memory, with the banks whose
//! replies are missing. Handlers change a copy of the round, and `keep` stores it. The same code drives three-phase
//! commit, sagas, and *audits*, which only add up the balances. Timeouts are multiples of the longest delay.

use super::{
    Banks, Body, Coordinator, Job, Mode, Note, Phase, Reason, Reply, Request, Round, State, Timer, Tx, Variant, old,
};
use engine::sim::NodeId;

/// A new transaction is refused while this many wait for its banks.
const WAITING_MAX: usize = 4;

impl Coordinator<'_, '_> {
    /// Resumes every recorded transaction. All others have lost their votes, and count as aborted.
    pub(super) fn boot_coordinator(&mut self) {
        if self.has(Variant::CoordinatorNoLog) {
            self.disk.log.clear();
            self.disk.open.clear();
        }
        for job in self.disk.open.clone() {
            match job.phase {
                // The banks may have finished this transaction in the meantime.
                Phase::PreCommitting => self.enter(job, Phase::Asking),
                phase => self.enter(job, phase),
            }
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, number: u32, body: Body) {
        match body {
            Body::Ask(request) => return self.on_ask((from, number), request),
            Body::Inquire => return self.on_inquire(from, number),
            _ => {}
        }
        // Late and repeated replies end here.
        let Some(mut round) = self.round(number).filter(|round| round.missing.has(from)) else {
            return;
        };
        round.missing = round.missing.without(from);
        let job = round.job;
        match (job.phase, body) {
            (Phase::Voting, Body::Yes(balance) | Body::Balance(balance)) => self.on_yes(round, balance),
            (Phase::Voting, Body::No(reason)) => self.on_no(job, from, reason),
            (Phase::Committing | Phase::Aborting, Body::Ack) => self.on_ack(round),
            (Phase::PreCommitting, Body::PreAck) => self.on_pre_ack(round),
            (Phase::Asking, Body::Commit) => self.commit(job),
            (Phase::Asking, Body::Abort) => self.abort(job, Reply::Aborted(Reason::Cancelled)),
            (Phase::Stepping(step), Body::Done) => self.on_done(job, step),
            (Phase::Stepping(step), Body::No(_)) | (Phase::Undoing(step), Body::Undone) => self.undo_before(job, step),
            _ => {}
        }
    }

    /// Begins a transaction. A repeated request never runs again: the log answers it.
    fn on_ask(&mut self, asker: (NodeId, u32), request: Request) {
        let Some((banks, legs)) = request.legs(self.config.banks) else {
            return;
        };
        let (client, number) = asker;
        let client_index = client.index() - self.config.client(0).index();
        let (last_number, tx) = self.disk.sessions[client_index];
        let mut job = Job { tx, asker, banks, legs, phase: Phase::Voting };
        // A repeat of the client's last request gets its outcome, or no reply while it is still running.
        if number == last_number && self.disk.state(tx) == Some(State::Committed) {
            self.tell(job, Reply::Committed);
        } else if number == last_number && self.round(tx).is_none() {
            self.tell(job, Reply::Aborted(Reason::Cancelled));
        }
        if number <= last_number {
            return;
        }
        self.disk.last += 1;
        job.tx = self.disk.last;
        self.disk.sessions[client_index] = (number, job.tx);
        if let Some(reason) = self.refusal(banks) {
            return self.tell(job, Reply::Aborted(reason));
        }
        self.cx.note(Note::Began(job.tx, banks, legs));
        match self.config.mode {
            Mode::Saga if !job.is_audit() => self.enter(job, Phase::Stepping(0)),
            _ => self.enter(job, Phase::Voting),
        }
    }

    /// Keeps work for a silent bank from piling up, without holding up transfers between other banks.
    fn refusal(&self, banks: Banks) -> Option<Reason> {
        if self.config.edition.has(old::ONE_BANK_BLOCKS_ALL) {
            return (self.memory.len() >= WAITING_MAX).then_some(Reason::Busy);
        }
        let waiting = self.memory.iter().filter(|round| banks.ids().any(|bank| round.missing.has(bank)));
        (waiting.count() >= WAITING_MAX).then_some(Reason::Backlog)
    }

    /// Counts a yes vote. Only the last one allows a commit.
    fn on_yes(&mut self, mut round: Round, balance: i32) {
        round.sum += balance;
        let (job, missing) = (round.job, round.missing.count());
        let has_enough_votes = missing == 0 || (self.majority_suffices(job) && 2 * missing < job.banks.count());
        if !has_enough_votes {
            self.keep(round);
        } else if job.is_audit() {
            // An audit has its result now, and aborts only to release the locks.
            self.abort(job, Reply::Sum(round.sum));
        } else if self.config.mode == Mode::ThreePhase {
            self.write(job.tx, State::PreCommitted);
            self.enter(job, Phase::PreCommitting);
        } else {
            self.commit(job);
        }
    }

    /// One no vote aborts the transaction. Its sender holds no lock, and needs no message.
    fn on_no(&mut self, mut job: Job, from: NodeId, reason: Reason) {
        if !self.majority_suffices(job) {
            job.banks = job.banks.without(from);
            self.abort(job, Reply::Aborted(reason));
        }
    }

    fn majority_suffices(&self, job: Job) -> bool {
        self.has(Variant::MajorityCommits) && !job.is_audit()
    }

    /// The commit point: this record decides the transaction.
    pub(super) fn commit(&mut self, job: Job) {
        self.write(job.tx, State::Committed);
        self.enter(job, Phase::Committing);
        self.tell(job, Reply::Committed);
    }

    /// Releases the locks. With presumed abort, the coordinator forgets the transaction at once.
    fn abort(&mut self, job: Job, reply: Reply) {
        self.tell(job, reply);
        if self.config.mode == Mode::Saga {
            self.end(job.tx);
        } else if self.config.presumes_abort {
            self.broadcast(job.banks, job.tx, Body::Abort);
            self.disk.log.remove(&job.tx);
            self.end(job.tx);
        } else {
            self.write(job.tx, State::Aborted);
            self.enter(job, Phase::Aborting);
        }
    }

    /// After the last acknowledgement, no bank needs the decision any more.
    fn on_ack(&mut self, round: Round) {
        match round.missing.count() {
            0 => self.end(round.job.tx),
            _ => self.keep(round),
        }
    }

    /// Presumed abort: an inactive transaction without a commit record can never commit.
    fn on_inquire(&mut self, from: NodeId, tx: Tx) {
        if self.disk.state(tx) == Some(State::Committed) {
            self.send(from, tx, Body::Commit);
        } else if self.round(tx).is_none() {
            self.cx.note(Note::Presumed(tx));
            self.send(from, tx, Body::Abort);
        }
    }

    /// A missing vote aborts the transaction. Decisions and compensations are repeated until they are confirmed.
    pub(super) fn on_timeout(&mut self, tx: Tx) {
        let Some(round) = self.round(tx) else {
            return;
        };
        match round.job.phase {
            Phase::Voting => self.abort(round.job, Reply::Aborted(Reason::Timeout)),
            Phase::PreCommitting => self.on_pre_commit_timeout(round),
            Phase::Stepping(step) => self.on_step_timeout(round, step),
            _ => self.transmit(round),
        }
    }

    /// Begins a phase. Every phase after the vote is recorded, so that a restart can resume it.
    pub(super) fn enter(&mut self, mut job: Job, phase: Phase) {
        job.phase = phase;
        if phase != Phase::Voting {
            self.disk.open.retain(|open| open.tx != job.tx);
            self.disk.open.push(job);
        }
        let missing = match phase {
            Phase::Stepping(step) | Phase::Undoing(step) => self.bank_of(job, step),
            _ => job.banks,
        };
        self.transmit(Round { job, missing, sum: 0, resends: 0 });
    }

    /// Sends the message of a phase to the banks that have not replied.
    pub(super) fn transmit(&mut self, round: Round) {
        let job = round.job;
        for bank in round.missing.ids() {
            let delta = job.legs[bank.index()];
            let body = match job.phase {
                Phase::Voting if self.config.mode == Mode::Saga => Body::Read,
                Phase::Voting => Body::Prepare(delta, job.banks),
                Phase::PreCommitting => Body::PreCommit,
                Phase::Asking => Body::Help,
                Phase::Committing => Body::Commit,
                Phase::Aborting => Body::Abort,
                Phase::Stepping(_) => Body::Step(delta),
                Phase::Undoing(_) => Body::Undo(delta),
            };
            self.send(bank, job.tx, body);
        }
        let timeout = match job.phase {
            Phase::PreCommitting => self.config.delays(2),
            Phase::Voting => self.config.vote_timeout(),
            Phase::Stepping(_) => self.config.step_timeout,
            _ => self.config.resend(),
        };
        self.cx.arm(Timer::Round(job.tx), timeout);
        self.keep(round);
    }

    pub(super) fn tell(&mut self, job: Job, reply: Reply) {
        let (client, number) = job.asker;
        self.cx.note(Note::Told(job.tx, reply));
        self.send(client, number, Body::Answer(reply));
    }

    pub(super) fn end(&mut self, tx: Tx) {
        self.memory.retain(|round| round.job.tx != tx);
        self.disk.open.retain(|job| job.tx != tx);
        self.cx.disarm(Timer::Round(tx));
        self.cx.note(Note::Ended(tx));
    }

    fn round(&self, tx: Tx) -> Option<Round> {
        self.memory.iter().find(|round| round.job.tx == tx).copied()
    }

    pub(super) fn keep(&mut self, round: Round) {
        match self.memory.iter_mut().find(|old| old.job.tx == round.job.tx) {
            Some(old) => *old = round,
            None => self.memory.push(round),
        }
    }
}
