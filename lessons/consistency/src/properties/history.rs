//! The levels and session guarantees, judged from requests and answers alone. Each check looks at a history that ends
//! with the answer to a read.

use crate::protocol::{Request, Store};
use crate::store::Step;
use engine::checks::consistency::{Access, AccessKind, INITIAL, Verdict, causal, sequential};
use engine::checks::linearizable::Limits;
use engine::i18n::Text;
use engine::protocols::register::Reply;
use engine::sim::{Record, What};

/// The longest history that is judged.
const RECORDS_MAX: usize = 400;
const LIMITS: Limits<'static> = Limits { effort: 0, ..Limits::of(10_000) };

pub fn not_sequential(history: Step) -> Option<Text> {
    let (_, all) = accesses(history)?;
    matches!(sequential(&all, &LIMITS).verdict, Verdict::Violated(..))
        .then(|| Text::new("The clients' history is not sequentially consistent.", "客户端的历史不满足顺序一致性。"))
}

pub fn not_causal(history: Step) -> Option<Text> {
    let (_, all) = accesses(history)?;
    matches!(causal(&all, &LIMITS).ok()?.verdict, Verdict::Violated(..))
        .then(|| Text::new("The clients' history is not causally consistent.", "客户端的历史不满足因果一致性。"))
}

/// Any value may have a larger stamp than the client's own write, so only an empty key proves a miss.
pub fn own_write_missed(history: Step) -> Option<Text> {
    let (found, earlier) = last_read(history)?;
    (found == INITIAL && earlier.iter().any(|it| it.kind == AccessKind::Write))
        .then(|| Text::new("A client wrote a key, and then found it empty.", "客户端写入一个键之后，却读到它是空的。"))
}

/// Whatever the stamps are, a client cannot return to a value that it has left, or to the empty key.
pub fn read_went_back(history: Step) -> Option<Text> {
    let (found, earlier) = last_read(history)?;
    let mut values = earlier.iter().filter(|it| it.kind == AccessKind::Read).map(|it| it.value);
    let previous = values.next_back()?;
    (found != previous && (found == INITIAL || values.any(|value| value == found)))
        .then(|| Text::new("A client's reads went back to an older value.", "客户端的读取退回到了更旧的值。"))
}

pub fn own_write_missed_or_read_went_back(history: Step) -> Option<Text> {
    own_write_missed(history).or_else(|| read_went_back(history))
}

/// The value that was just read, and the reader's earlier operations on that key.
fn last_read(history: Step) -> Option<(u32, Vec<Access>)> {
    let (reader, mut all) = accesses(history)?;
    let index = all.iter().rposition(|it| it.client == reader && it.kind == AccessKind::Read)?;
    let read = all[index];
    all.truncate(index);
    all.retain(|it| it.client == reader && it.key == read.key);
    Some((read.value, all))
}

/// The client whose read was just answered, and all operations except unanswered reads.
fn accesses(history: Step) -> Option<(u64, Vec<Access>)> {
    let last = history.last().filter(|_| history.len() <= RECORDS_MAX)?;
    let What::Replied { node, reply: Some(Reply::Value(_)), .. } = last.what else { return None };
    let all = history.iter().enumerate().filter_map(|(index, record)| access(record, &history[index..]));
    Some((node.0.into(), all.collect()))
}

/// The operation that begins with a record, if any. Its answer is among the `later` records.
fn access(record: &Record<Store>, later: Step) -> Option<Access> {
    let What::Invoked { node, op, request } = record.what else { return None };
    let reply = later.iter().find_map(|record| match record.what {
        What::Replied { node: client, op: number, reply } if (client, number) == (node, op) => reply,
        _ => None,
    });
    let (key, value, kind) = match (request, reply) {
        (Request::Write(key, value), Some(_)) => (key, value?, AccessKind::Write),
        (Request::Write(key, value), None) => (key, value?, AccessKind::UnknownWrite),
        (Request::Read(key), Some(Reply::Value(value))) => (key, value.unwrap_or(INITIAL), AccessKind::Read),
        _ => return None,
    };
    Some(Access { client: node.0.into(), key: key.0.into(), value, kind })
}
