//! The picture: the lamps, the replicas, below them the clients, and the clients' history. A replica's vector counts
//! the writes that it has from each replica. A client's token is such a vector of what it has written or read.

use crate::protocol::{KEYS, Level, Note, PRIMARY, Store, Timer, Variant};
use crate::store::{replica_of, session, stored};
use crate::words::{chip, content, vector};
use crate::{ConsistencyLesson, lamps, outlook};
use engine::checks::Watch;
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{NodeId, Record, What, World};
use kit::scene::{Fact, Form, Lamp, NodeKind, Operation, Pictogram, Piece, Spot, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture, ReadHistory};
use kit::{disk_row, joined, row, timer_arc};

impl Picture for ConsistencyLesson {
    type Memo = ();
    const HISTORY: Option<ReadHistory<Store>> = Some(history);

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let store = Self::protocol(params);
        // A plate's second row shows the vector or the token.
        let rows: u8 = if uses_tokens(&store) { 2 } else { 1 };
        let laptop_row = |count: u16| {
            Spot::on_stage().x(0.0..=0.39).box_width_px(if count > 2 { 140.0 } else { 180.0 }).box_rows(rows)
        };
        let phone_row = |count: u16| {
            Spot::on_stage().x(0.0..=1.0).box_width_px(if count > 2 { 114.0 } else { 132.0 }).box_rows(rows)
        };
        vec![
            Zone::of(Form::Line, store.replica_ids())
                .on_laptop(laptop_row(store.replicas).y(0.02))
                .on_phone(phone_row(store.replicas).y(0.0)),
            Zone::of(Form::Line, store.client_ids())
                .on_laptop(laptop_row(store.clients).y(1.0))
                .on_phone(phone_row(store.clients).y(if rows > 1 { 0.7 } else { 0.62 })),
            Zone::of(Form::History, [])
                .on_laptop(Spot::on_stage().x(0.535..=0.99).y(0.1..=0.9))
                .on_phone(Spot::on_stage().x(0.02..=0.98).y(0.79..=0.995)),
        ]
    }
    fn lamps(world: &World<Store>, properties: &[Watch<Store>], lang: Lang) -> Vec<Lamp> {
        lamps::lamps(world, properties, lang)
    }
    fn kind(world: &World<Store>, id: NodeId, lang: Lang) -> NodeKind {
        match Self::is_server(world, id) {
            true => NodeKind::new(Pictogram::Disk, lang.pick("Replica", "副本")),
            false => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
        }
    }
    fn name(world: &World<Store>, id: NodeId) -> String {
        // Only clients have a number above zero.
        match world.protocol().number(id) {
            0 => format!("R{id}"),
            number => format!("C{number}"),
        }
    }
    fn is_server(world: &World<Store>, id: NodeId) -> bool {
        id.0 < world.protocol().replicas
    }
    /// Replicas are linked to each other, and a client to the replica that it uses.
    fn is_linked(world: &World<Store>, a: NodeId, b: NodeId) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        // Replicas have lower ids than clients.
        let are_both_replicas = Self::is_server(world, high);
        are_both_replicas || replica_of(world, high) == low
    }
    fn side(world: &World<Store>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang).map(str::to_owned)
    }
}

fn history(records: &mut dyn Iterator<Item = &Record<Store>>, lang: Lang) -> Vec<Operation> {
    let tint = |key, value| chip(key, value).1;
    // `answer` is `None` while the operation is open, and `Some(None)` if it has read an empty key.
    let label = |command: Command, answer: Option<Option<Value>>| match (command, answer) {
        (Command::Put { key, value }, _) => {
            (say!(lang, "write {key}={value}", "写 {key}={value}"), tint(key, Some(value)))
        }
        (read, None) => (say!(lang, "read {}", "读 {}", read.key()), Tint::NEUTRAL),
        (read, Some(value)) => (say!(lang, "read {}", "读到 {}", content(read.key(), value)), tint(read.key(), value)),
    };
    let mut all: Vec<Operation> = Vec::new();
    for record in records {
        match record.what {
            What::Noted { node, note: Note::Began(command) } => {
                all.push(Operation::new(node, record.id, label(command, None)))
            }
            What::Noted { node, note: Note::Finished(command, value) } => {
                if let Some(open) = all.iter_mut().rfind(|it| it.client == node) {
                    ((open.words, open.tint), open.answered) = (label(command, Some(value)), Some(record.id));
                }
            }
            _ => {}
        }
    }
    all
}

fn uses_tokens(store: &Store) -> bool {
    (store.level > Level::Eventual || store.guarantees.contains(&true)) && !store.variants.has(Variant::StickyTimer)
}

fn value_chip(key: Key, value: Option<Value>) -> Piece {
    let (words, tint) = chip(key, value);
    Piece::Chip(words, tint)
}

pub fn facts(world: &World<Store>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    match ConsistencyLesson::is_server(world, id) {
        true => replica_facts(world, id, lang, facts),
        false => client_facts(world, id, lang, facts),
    }
}

fn replica_facts(world: &World<Store>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (store, stored) = (world.protocol(), stored(world, id));
    let values = KEYS.into_iter().zip(stored.latest);
    let values = values.map(|(key, write)| value_chip(key, write.map(|it| it.value)));
    facts.show_as(lang.pick("values", "值"), Fact::new("values", "", values.collect()).on_disk());
    if uses_tokens(store) {
        let has = Fact::words("vector", lang.pick("has", "已有"), vector(&stored.vector, store.replicas));
        facts.show_as(lang.pick("vector", "向量"), has.on_disk());
    }
    let is_primary = store.level >= Level::Sequential && id == PRIMARY;
    let waiting = world.node(id).and_then(|node| node.waiting.last());
    facts.crowned(is_primary).role(match waiting {
        Some((_, operation)) => say!(lang, "C{} must wait", "C{} 须等待", store.number(operation.client)),
        None if is_primary => say!(lang, "primary", "主副本"),
        None => String::new(),
    });
    facts.inspect(|| {
        let stamps = stored.latest.iter().flatten();
        let stamps = stamps.map(|it| format!("{}: {}·R{}", it.key, it.stamp.counter, it.stamp.replica));
        let held = stored.held.iter().map(|it| content(it.key, Some(it.value)));
        [
            disk_row(lang.pick("stamps", "时间戳"), joined(stamps, ", ")),
            disk_row(lang.pick("held back", "暂存"), joined(held, ", ")),
            disk_row(lang.pick("unconfirmed writes", "未确认的写入数"), stored.unconfirmed.len().to_string()),
        ]
    });
}

fn client_facts(world: &World<Store>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (store, session) = (world.protocol(), session(world, id));
    let words = |en, zh| Piece::Words(String::from(lang.pick(en, zh)));
    let last = match (session.open.map(|it| it.1.command), session.last) {
        (Some(Command::Put { key, value }), _) => {
            vec![words("writes", "正在写"), value_chip(key, Some(value))]
        }
        (Some(read), _) => vec![Piece::Words(say!(lang, "reads {}", "正在读 {}", read.key()))],
        (None, Some(it)) if matches!(it.command, Command::Get { .. }) => {
            vec![words("read", "读到"), value_chip(it.command.key(), it.value)]
        }
        (None, Some(it)) => vec![words("wrote", "已写入"), value_chip(it.command.key(), it.value)],
        (None, None) => vec![words("no request yet", "还没有请求")],
    };
    facts
        .role(say!(lang, "uses R{}", "使用 R{}", replica_of(world, id)))
        .timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Resend)))
        .show_as(lang.pick("operation", "操作"), Fact::new("last", "", last));
    if uses_tokens(store) {
        let counts = |counts| vector(counts, store.replicas);
        let (token, is_durable) = (session.token(), !store.variants.has(Variant::TokenInMemory));
        let token = Piece::Words(say!(lang, "token {}", "令牌 {}", counts(&token)));
        let token = Fact::new("token", "", vec![token]);
        facts.show(if is_durable { token.on_disk() } else { token }).inspect(|| {
            [
                row(lang.pick("token: written", "令牌：写过的"), counts(&session.written), is_durable),
                row(lang.pick("token: read", "令牌：读过的"), counts(&session.read), is_durable),
            ]
        });
    }
}
