//! The layout of the stage, the facts on the plates, and the counts that messages show.
//!
//! A counter has one *slot* for each replica, with the totals that this replica has added (`p`) and subtracted (`n`).
//! The engine's `Slot` is something else: a node with its disk and timers. Positions are fractions of the stage, from 0
//! at the left or top to 1 at the right or bottom.

use super::{cells, message_tint, short, tint};
use crate::cluster::{World, client, unacked};
use crate::protocol::{Client, Counter, Counters, Disk, Message, Mode, Reply, Timer, Variant};
use crate::words::{signed, slots};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot};
use kit::scene::{Fact, Form, Piece, Spot, Tint, Zone};
use kit::{joined, timer_arc};

/// The most names or terms that a line lists.
const LISTED_MAX: usize = 3;
/// From this total on, a sum is too long to be written out.
const LONG_SUM: i64 = 100;
/// More cells than this leave no room for their label.
const LABELLED_CELLS_MAX: usize = 4;

/// The story's partition runs down the middle: R1, R3 and their clients are on the left, the others on the right.
pub fn zones(counters: &Counters) -> Vec<Zone> {
    let (count, mut zones) = (counters.replicas, Vec::new());
    for side in 0..2 {
        let is_left = side == 0;
        let mirrored = |x: f64| if is_left { x } else { 1.0 - x };
        // The replicas alternate between the two sides, and form a column on each.
        let replicas = (side..count).step_by(2).map(NodeId);
        // A plate has a cell for each replica, so many replicas need wider plates.
        let laptop_width_px = if count > 4 { 250.0 } else { 210.0 };
        let phone_width_px = if count > 4 { 174.0 } else { 158.0 };
        let laptop = Spot::on_stage().x(mirrored(0.2)).box_width_px(laptop_width_px).box_rows(3);
        let phone = Spot::on_stage().x(mirrored(0.0)).box_width_px(phone_width_px).box_rows(2);
        let phone_upper_row = 0.44;
        let (laptop, phone) = match count {
            2 => (laptop.y(0.2), phone.y(0.7)),
            // R2 is alone on its side, level with R1.
            3 if !is_left => (laptop.y(0.0), phone.y(phone_upper_row)),
            3 | 4 => (laptop.y(0.0..=1.0), phone.y(phone_upper_row..=1.0)),
            _ => (laptop.y(0.0..=1.0), phone.y(0.25..=1.0)),
        };
        zones.push(Zone::of(Form::Line, replicas).on_laptop(laptop).on_phone(phone));

        // The clients, whose ids follow the replicas', are at the edge on a laptop, and at the top on a phone.
        let clients = (side..counters.clients).step_by(2).map(|index| NodeId(count + index));
        let laptop = Spot::on_stage().x(mirrored(0.0)).box_width_px(120.0).box_rows(1);
        let phone = Spot::on_stage().y(0.05).box_width_px(110.0);
        let (laptop, phone) = match counters.clients > 2 {
            true => (laptop.y(0.1..=1.0), phone.x(mirrored(0.0)..=mirrored(0.33))),
            false => (laptop.y(0.62), phone.x(mirrored(0.0)..=mirrored(0.1))),
        };
        zones.push(Zone::of(Form::Line, clients).on_laptop(laptop).on_phone(phone));
    }
    zones
}

pub fn facts(world: &World, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
    let (counters, slot) = (world.protocol(), world.slot(id)?);
    if !counters.is_replica(id) {
        return Some(vec![request_fact(client(world, id)?, lang)]);
    }
    let mut facts = match counters.has_slots() {
        true => slot_facts(world, &slot.disk, lang),
        false => {
            let value = short(slot.disk.total.value());
            vec![Fact::words("value", lang.pick("value", "值"), value).on_disk()]
        }
    };
    let is_cut = |peer| world.network().cut(id, peer).is_some();
    if counters.peers(id).any(is_cut) {
        let reachable = names(counters.peers(id).filter(|peer| !is_cut(*peer)).collect(), lang);
        facts.push(Fact::words("reach", lang.pick("still reaches", "还能连通"), reachable));
    }
    match counters.mode {
        Mode::State => facts.extend(gossip_facts(counters, (id, slot), lang)),
        Mode::Delta => facts.extend(delta_facts(world, id, lang)),
        Mode::Op => facts.extend(operation_facts(world, (id, &slot.disk), lang)),
    }
    Some(facts)
}

fn names(all: Vec<NodeId>, lang: Lang) -> String {
    match all.len() {
        0 => say!(lang, "nobody", "无"),
        1..=LISTED_MAX => joined(all.into_iter().map(|id| format!("R{id}")), " "),
        count => say!(lang, "{count} others", "{count} 个副本"),
    }
}

fn request_fact(client: &Client, lang: Lang) -> Fact {
    let (en, zh, value) = match (client.waiting, client.last) {
        (Some((_, request)), _) => ("asks", "请求", request.amount().map_or("?".to_owned(), signed)),
        (None, Some(Reply::Counted(amount))) => ("confirmed", "已确认", signed(amount)),
        (None, Some(Reply::Value(value))) => ("has read", "读到", short(value)),
        (None, None) => ("uses", "使用", format!("R{}", client.replica)),
    };
    Fact::words("errand", lang.pick(en, zh), value)
}

/// The slots, and their sum, which is written out if it is short: "3 + 4 − 1 = 6".
fn slot_facts(world: &World, disk: &Disk, lang: Lang) -> Vec<Fact> {
    let (cells, total) = (cells(world, disk), disk.counter.total());
    let known = disk.counter.slots();
    let mut sum = joined(known.iter().map(|(_, count)| short(count.p)), " + ");
    if total.n != 0 {
        sum = format!("{sum} − {}", short(total.n));
    }
    let terms = known.len() + usize::from(total.n != 0);
    let value = match terms {
        2..=LISTED_MAX if total.p < LONG_SUM => format!("{sum} = {}", short(total.value())),
        _ => short(total.value()),
    };
    let omitted_cells = 0;
    let label = if cells.len() > LABELLED_CELLS_MAX { "" } else { lang.pick("slots", "槽位") };
    vec![
        Fact::new("slots", label, vec![Piece::Cells(cells, omitted_cells)]).on_disk(),
        Fact::words("value", lang.pick("value", "值"), value),
    ]
}

/// The timer of the next round, followed by facts that appear only when a story's card points at them.
fn gossip_facts(counters: &Counters, (id, slot): (NodeId, &Slot<Counters>), lang: Lang) -> Vec<Fact> {
    use Variant::{Averages, KnownKept, MergeAdds, Overwrites, PlainLww};
    let timer = timer_arc(slot, &Timer::Gossip).map(Piece::Timer);
    let own = slot.disk.counter.get(slot.disk.identity(id));
    let mut facts = vec![
        Fact::new("round", lang.pick("next round", "下一轮"), timer.into_iter().collect()),
        Fact::words("p", lang.pick("added (P)", "累计加 (P)"), short(own.p)),
        Fact::words("n", lang.pick("subtracted (N)", "累计减 (N)"), short(own.n)),
    ];
    let other_merge_rules = [PlainLww, MergeAdds, KnownKept, Overwrites, Averages];
    if !other_merge_rules.into_iter().any(|variant| counters.variants.has(variant)) {
        let keeps = lang.pick("the larger", "较大的数");
        facts.push(Fact::words("merge", lang.pick("merge keeps", "合并时保留"), keeps));
    }
    facts
}

/// Who has acknowledged every change. A replica that has no record of a peer sends it the whole state.
fn delta_facts(world: &World, id: NodeId, lang: Lang) -> [Fact; 4] {
    let peers = world.protocol().peers(id);
    let acked: Vec<_> = peers.filter(|peer| unacked(world, id).all(|it| it != *peer)).collect();
    let is_sending_whole_state = world
        .in_flight()
        .values()
        .any(|it| it.from == id && matches!(&*it.payload, Message::Delta(interval, _) if interval.since.is_none()));
    let knows_nothing_of_peers = acked.is_empty() && is_sending_whole_state;
    let acks = match knows_nothing_of_peers {
        // The fact has no label, so that it stays on the plate of a crashed replica.
        _ if world.node(id).is_none() => {
            Fact::new("acks", "", vec![Piece::Bad(say!(lang, "acks forgotten", "确认记录丢失"))])
        }
        true => Fact::words("acks", lang.pick("others lack", "别人缺什么"), lang.pick("unknown", "不知道")),
        false => Fact::words("acks", lang.pick("acked by", "已确认"), names(acked, lang)),
    };
    let rule = |id, [en, zh]: [&'static str; 2], words| Fact::words(id, lang.pick(en, zh), words);
    [
        acks,
        rule("sends", ["sends", "只发送"], lang.pick("only changes", "变化的槽位")),
        rule("first", ["no ack yet", "尚无确认"], lang.pick("sends all", "发完整状态")),
        rule("again", ["no ack", "没有确认"], lang.pick("sends again", "下次再发")),
    ]
}

fn numbered(issuer: NodeId, sequence: u64) -> Piece {
    Piece::Chip(format!("#{sequence}"), tint(issuer))
}

/// What a replica has sent, and what it has received.
fn operation_facts(world: &World, (id, disk): (NodeId, &Disk), lang: Lang) -> Vec<Fact> {
    let mut facts = Vec::new();
    let has_issued_operations = disk.outbox.last > 0;
    if has_issued_operations {
        let value = match disk.outbox.amounts[..] {
            [] => vec![Piece::Good(say!(lang, "empty", "已清空"))],
            [amount] => vec![Piece::Words(signed(amount)), numbered(id, disk.outbox.last)],
            ref all => vec![Piece::Words(say!(lang, "{} ops", "{} 个操作", all.len()))],
        };
        let awaited = names(unacked(world, id).collect(), lang);
        facts.extend([
            Fact::new("outbox", lang.pick("outbox", "发件箱"), value).on_disk(),
            Fact::words("acks", lang.pick("waits for", "等待确认"), awaited).on_disk(),
        ]);
    }
    if !disk.applied.is_empty() {
        let last = disk.applied.iter().map(|(of, last)| numbered(of.node, *last));
        let last = last.take(LISTED_MAX).collect();
        facts.push(Fact::new("applied", lang.pick("has applied", "已执行"), last).on_disk());
    }
    let fate_of_duplicates = match world.protocol().variants.has(Variant::OpsUndeduped) {
        true => Piece::Bad(say!(lang, "count again", "再次计入")),
        false => Piece::Words(say!(lang, "are ignored", "一律忽略")),
    };
    let is_before_first_operation = facts.is_empty();
    facts.push(match is_before_first_operation {
        true => Fact::words("sends", lang.pick("sends", "发送"), lang.pick("each operation", "每个操作")),
        false => Fact::new("duplicates", lang.pick("duplicates", "重复的操作"), vec![fate_of_duplicates]),
    });
    facts
}

/// The counts that a message carries. It leaves out the slots that are zero.
pub fn counts(counter: &Counter, lang: Lang) -> (String, Tint) {
    let words = match counter.slots().len() {
        0 => say!(lang, "all 0", "全为 0"),
        1..=LISTED_MAX => slots(counter),
        count => say!(lang, "{count} slots", "{count} 个槽位"),
    };
    (words, message_tint(counter))
}
