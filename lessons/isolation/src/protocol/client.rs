//! A client: it runs one request at a time, statement by statement.
//!
//! A request is a single statement, or a *program*: a whole transaction, such as a deposit. A program's later
//! statements depend on what it has read, so its plan is worked out again after each answer.

use super::{Answer, Call, Client, DB, Disk, Isolation, Key, Message, Note, Request, Statement, Timer};
use engine::sim::{Cx, Micros};

/// The most requests that a client holds at once.
pub const REQUESTS_MAX: usize = 4;
/// The value of `Client::step` while no transaction is open.
const NO_TRANSACTION: u32 = 0;
// A failed program waits for a random time between these multiples of the latency.
const BACKOFF_MIN: u64 = 4;
const BACKOFF_MAX: u64 = 12;

/// A request's statements and its reply, as far as the answers so far decide them.
fn plan(request: Request, answers: &[Answer]) -> (Vec<Statement>, Answer) {
    use Statement::{Add, Commit, Get, Put};
    // A value that is not read yet counts as 0. No statement that depends on it is sent before it is known.
    let value = |index: usize| if let Some(&Answer::Value(value)) = answers.get(index) { value } else { 0 };
    let sum = value(0).saturating_add(value(1));
    match request {
        Request::Deposit(key, amount) => {
            (vec![Get(key), Put(key, value(0).saturating_add(amount.into())), Commit], Answer::Ok)
        }
        Request::Move { amount, from, to } => {
            (vec![Add(from, -i64::from(amount)), Add(to, amount.into()), Commit], Answer::Ok)
        }
        Request::Audit => (vec![Get(Key::X), Get(Key::Y), Commit], Answer::Value(sum)),
        Request::Withdraw(_, amount) if sum < amount.into() => {
            (vec![Get(Key::X), Get(Key::Y), Commit], Answer::Refused)
        }
        Request::Withdraw(key, amount) => {
            (vec![Get(Key::X), Get(Key::Y), Add(key, -i64::from(amount)), Commit], Answer::Ok)
        }
        Request::Single(statement) => (vec![statement], answers.first().copied().unwrap_or(Answer::Ok)),
    }
}

impl Isolation {
    /// Begins a request, or lets it wait for those before it.
    pub(super) fn enqueue(&self, client: &mut Client, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        disk.requests += 1;
        cx.invoke(disk.requests, request);
        client.requests.push((disk.requests, request));
        if client.requests.len() == 1 {
            self.next_statement(client, disk, cx);
        }
    }

    /// Each attempt at a program is a new transaction. A single statement continues the open one.
    pub(super) fn next_statement(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Some(&(_, request)) = client.requests.first() else { return };
        let starts_program = request.is_program() && client.answers.is_empty();
        if client.step == NO_TRANSACTION || starts_program {
            disk.transaction += 1;
            client.step = 0;
        }
        client.step += 1;
        let (statements, _) = plan(request, &client.answers);
        client.sent =
            Some((Call { transaction: disk.transaction, step: client.step }, statements[client.answers.len()]));
        self.send_statement(client, cx);
    }

    /// Sends the open statement, and repeats it until it is answered.
    pub(super) fn send_statement(&self, client: &Client, cx: &mut Cx<Self>) {
        if let Some((call, statement)) = client.sent {
            cx.send(DB, Message::Do(call, statement));
            cx.arm(Timer::Resend, self.resend_after);
        }
    }

    /// Goes on with the request. After a failure a program starts again, its reads included (section 13.5).
    pub(super) fn on_done(&self, client: &mut Client, disk: &mut Disk, call: Call, answer: Answer, cx: &mut Cx<Self>) {
        let Some((_, statement)) = client.sent.take_if(|(open, _)| *open == call) else { return };
        cx.disarm(Timer::Resend);
        if statement.ends_transaction() {
            client.step = NO_TRANSACTION;
        }
        let (number, request) = client.requests[0];
        if answer.is_failure() && request.is_program() {
            client.answers.clear();
            client.conflicts += u32::from(answer == Answer::Conflict);
            cx.note(Note::Retries);
            let delay = cx.random().span(Micros(BACKOFF_MIN * self.latency.0), Micros(BACKOFF_MAX * self.latency.0));
            return cx.arm(Timer::Retry, delay);
        }
        client.answers.push(answer);
        let (statements, reply) = plan(request, &client.answers);
        if client.answers.len() == statements.len() {
            cx.reply(number, reply);
            client.requests.remove(0);
            client.answers.clear();
            client.conflicts = 0;
            client.last_reply = Some((request, reply));
        }
        self.next_statement(client, disk, cx);
    }
}
