//! The wording: messages, timers, requests and notes in words.

use super::ClocksLesson as This;
use crate::protocol::{Clocks, Comparison, Event, Hybrid, Message, Never, Note, Order, PAYMENT, Request, Stamp, Timer};
use crate::view::STAMP;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};
use kit::{NOBODY, joined, phrases};

/// Describes an event at a bank, without the bank's name.
pub fn did(event: Event, lang: Lang) -> String {
    phrases! { lang, match event {
        Event::Checked => say("checks its books", "核对账目"),
        Event::Paid { to } => say("pays B{to}", "付款给 B{to}"),
        Event::WasPaid { by, .. } => say("is paid by B{by}", "收到 B{by} 的付款"),
    } }
}

/// The name of the collector's sort key.
pub fn sorted_by(order: Order, lang: Lang) -> &'static str {
    match order {
        Order::Clock => lang.pick("time", "时间"),
        Order::Lamport => lang.pick("Lamport time", "Lamport 时间"),
        Order::Hybrid => lang.pick("hybrid time", "混合时间"),
        Order::Vector => lang.pick("vector", "向量"),
        Order::Arrival => lang.pick("arrival", "到达先后"),
        Order::Causal => lang.pick("cause, then time", "因果与时间"),
    }
}

/// A vector, such as `2 0 1`.
pub fn vector(stamp: &Stamp) -> String {
    joined(stamp.vector.iter().map(u32::to_string), " ")
}

/// The reading of a wall clock that showed noon when the run began.
pub fn time_of_day(clock_us: i64) -> String {
    const HOUR_MS: i64 = 3_600_000;
    let ms = (clock_us.div_euclid(1_000) + 12 * HOUR_MS).rem_euclid(24 * HOUR_MS);
    let (hours, minutes) = (ms / HOUR_MS, ms / 60_000 % 60);
    let (seconds, ms) = (ms / 1_000 % 60, ms % 1_000);
    format!("{hours:02}:{minutes:02}:{seconds:02}.{ms:03}")
}

/// A hybrid time, such as `12:00:01.234 +1`.
pub fn hybrid(hybrid: Hybrid) -> String {
    if hybrid == Hybrid::FIRST {
        return NOBODY.to_owned();
    }
    format!("{} +{}", time_of_day(hybrid.time_us), hybrid.count)
}

/// The name of an order on the command line.
const fn name(order: Order) -> &'static str {
    match order {
        Order::Clock => "time",
        Order::Lamport => "lamport",
        Order::Hybrid => "hybrid",
        Order::Vector => "vector",
        Order::Arrival => "arrival",
        Order::Causal => "causal",
    }
}

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Resend => say("resend timer", "重发定时器"),
            Timer::AskAgain => say("snapshot timer", "快照定时器"),
            Timer::Act => say("next event", "下一个事件"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Pay(to) => say("pay B{to}", "付款给 B{to}"),
            Request::Check => say("check its books", "核对账目"),
            Request::BackUp(line) => say("back up the first {line} entries", "备份前 {line} 个日志条目"),
            Request::Compare([(a, i), (b, j)]) => say("compare B{a} #{i} with B{b} #{j}", "比较 B{a} #{i} 与 B{b} #{j}"),
            Request::Snapshot => say("take a snapshot", "做快照"),
            Request::Cut(bank, count) => say("back up B{bank} through entry {count}", "备份 B{bank} 的前 {count} 个日志条目"),
            Request::Sort(order) => say("sort by {}", "按{}排序", sorted_by(*order, lang)),
        } }
    }
    fn reply(reply: &Never, _: Lang) -> String {
        match *reply {}
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(params: &kit::session::Params) -> &'static [&'static str] {
        if kit::chosen!(params, "mode" = "backup") {
            &["L snapshot", "L cut B1 1", "L backup 1"]
        } else {
            &["L sort time", "L sort arrival", "L compare B1 1 B2 1"]
        }
    }
    /// `pay B2`, `check`, `sort lamport`, `backup 3`, `snapshot`, `cut B2 1`, `compare B1 2 B3 1`.
    fn parse_request(words: &str) -> Option<Request> {
        let words: Vec<&str> = words.split_whitespace().collect();
        let id = |bank: &str| {
            let number: u16 = bank.strip_prefix('B')?.parse().ok()?;
            number.checked_sub(1).map(NodeId)
        };
        Some(match words[..] {
            ["pay", bank] => Request::Pay(id(bank)?),
            ["cut", bank, count] => Request::Cut(id(bank)?, count.parse().ok()?),
            ["compare", a, i, b, j] => Request::Compare([(id(a)?, i.parse().ok()?), (id(b)?, j.parse().ok()?)]),
            ["snapshot"] => Request::Snapshot,
            ["check"] => Request::Check,
            ["backup", line] => Request::BackUp(line.parse().ok()?),
            ["sort", by] => {
                let order = Order::ALL.into_iter().find(|order| name(*order) == by);
                Request::Sort(order?)
            }
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Pay(to) => format!("pay B{to}"),
            Request::Check => "check".to_owned(),
            Request::Compare([(a, i), (b, j)]) => format!("compare B{a} {i} B{b} {j}"),
            Request::Snapshot => "snapshot".to_owned(),
            Request::Cut(bank, count) => format!("cut B{bank} {count}"),
            Request::BackUp(line) => format!("backup {line}"),
            Request::Sort(order) => format!("sort {}", name(*order)),
        }
    }
    fn handler(world: &World<Clocks>, node: NodeId, handled: Handled<'_, Clocks>) -> &'static str {
        match handled {
            Handled::Boot if node == world.protocol().collector() => "boot",
            Handled::Boot => "boot_bank",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Resend) => "report",
            Handled::Timer(Timer::Act) => "act",
            Handled::Request(Request::Compare(_)) => "compare",
            Handled::Request(Request::Sort(Order::Causal)) => "sorted",
            Handled::Request(Request::Pay(_) | Request::Check) => "next_stamp",
            Handled::Request(Request::Sort(_)) => "place",
            Handled::Request(Request::BackUp(_)) => "back_up",
            Handled::Request(Request::Snapshot) => "begin_snapshot",
            Handled::Request(Request::Cut(..)) => "move_cut",
            Handled::Timer(Timer::AskAgain) => "ask_for_counts",
        }
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    kit::messages! { wanted, match message {
        Payment { stamp, tells_hybrid: true, .. } => {
            kind: Data, exchange: Asks, letters: "$", handler: "receipt_stamp",
            label: ("pay {PAYMENT}", "付款 {PAYMENT}"), chip: (hybrid(stamp.hybrid), STAMP),
            description: ("payment, hybrid time {}", "付款，混合时间 {}", hybrid(stamp.hybrid)),
        }
        Payment { stamp, .. } => {
            kind: Data, exchange: Asks, letters: "$", handler: "receipt_stamp",
            label: ("pay · Lamport {}", "付款 · Lamport {}", stamp.time), chip: (vector(stamp), STAMP),
            description: (
                "payment, Lamport time {}, vector {}",
                "付款，Lamport 时间 {}，向量 {}",
                stamp.time, vector(stamp),
            ),
        }
        // A copy of an entry leaves with every payment, and its words would cover the payment's.
        Entries(all) if all.len() == 1 => {
            kind: Periodic, exchange: Asks, letters: "E", handler: "on_entries",
            label: ("log entry", "日志条目"),
            description: ("1 log entry", "1 个日志条目"),
        }
        Entries(all) => {
            kind: Periodic, exchange: Asks, letters: "E", handler: "on_entries",
            label: ("{} log entries", "{} 个日志条目", all.len()),
        }
        Confirmed(last) => {
            kind: Periodic, exchange: Acks, letters: "ok", handler: "on_confirmed",
            label: ("got it", "已收到"),
            description: ("entries up to {last} received", "前 {last} 个日志条目已收到"),
        }
        Snapshot(at) => {
            kind: Control, exchange: Asks, letters: "S", handler: "answer_snapshot",
            label: ("snapshot", "快照"), chip: (hybrid(*at), STAMP),
            description: ("snapshot at {}", "在 {} 做快照", hybrid(*at)),
        }
        Count(_, count) => {
            kind: Control, exchange: Answers, letters: "#", handler: "on_count",
            label: ("entries: {count}", "条目数：{count}"),
            description: ("entries in the snapshot: {count}", "快照包含 {count} 个日志条目"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Clocks>>, lang: Lang) -> NoteRow {
    use Note::*;
    let wrote = |world: &World<Clocks>| match (note, world.protocol().goes_by_hybrid()) {
        (Wrote { event, hybrid: at, .. }, true) => {
            say!(lang, "{0} at hybrid time {1}", "{0}，混合时间为 {1}", did(*event, lang), hybrid(*at))
        }
        (Wrote { event, time, .. }, false) => {
            say!(lang, "{} at Lamport time {time}", "{}，Lamport 时间为 {time}", did(*event, lang))
        }
        _ => String::new(),
    };
    kit::notes! { world, lang, match note {
        Wrote { event: Event::Checked, .. } => {
            rank: Minor, text: {wrote(world)},
            timeline_mark: Commit, history_label: ("check", "核对"),
        }
        Wrote { event: Event::Paid { .. }, .. } => {
            rank: Minor, text: {wrote(world)},
            timeline_mark: Commit, history_label: ("payment", "付款"),
        }
        Wrote { .. } => { rank: Major, text: {wrote(world)}, timeline_mark: Commit, history_label: ("receipt", "收款") }
        Refused { by, hybrid: at, clock_us } => {
            rank: Major,
            text: (
                "refuses B{by}'s payment, stamped {}, as too far ahead of its own {}",
                "拒绝 B{by} 的付款，因为 {} 比自己的时钟 {} 超前太多",
                hybrid(*at), time_of_day(*clock_us),
            ),
            history_label: ("refused", "拒收"),
        }
        Collected { bank, entries } => {
            rank: Major,
            text: ("collects {entries} more of B{bank}'s log entries", "收集到 B{bank} 的 {entries} 个新的日志条目"),
        }
        BackedUp(1) => {
            rank: Major, text: ("makes a backup of the first entry in its log", "根据日志的第一个条目做备份"),
        }
        BackedUp(line) => {
            rank: Major,
            text: ("makes a backup of the first {line} entries in its log", "根据前 {line} 个日志条目做备份"),
        }
        SnapshotTaken => {
            rank: Major, text: ("completes a snapshot of all banks", "完成所有银行的快照"),
            history_label: ("snapshot", "快照"),
        }
        CutMoved => {
            rank: Minor,
            text: ("sets how many of a bank's entries the backup holds", "设定备份包含某家银行的多少个条目"),
        }
        Compared(Comparison { entries: [(a, i), (b, j)], is_ordered: true }) => {
            rank: Major,
            text: (
                "finds that B{a}'s event {i} happened before B{b}'s event {j}",
                "判定 B{a} 的事件 {i} 先行发生于 B{b} 的事件 {j}",
            ),
        }
        Compared(Comparison { entries: [(a, i), (b, j)], .. }) => {
            rank: Major,
            text: (
                "finds that B{a}'s event {i} and B{b}'s event {j} are concurrent",
                "判定 B{a} 的事件 {i} 与 B{b} 的事件 {j} 并发",
            ),
        }
        Sorts(order) => {
            rank: Minor, text: ("sorts the log by {}", "按{}给日志排序", sorted_by(*order, lang)),
            begins_state: ("by {}", "按{}排序", sorted_by(*order, lang)), tint: Tint(5),
        }
    }}
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, What, WorldConfig};
    use kit::ask;
    use kit::session::{Lesson, Params};
    use testkit::requests_read_back;

    /// What the trace says of a payment of B1, whose clock is ahead, in a part of the lesson.
    fn trace_lines(mode: i64, ahead_us: i64) -> Vec<String> {
        let params = Params::defaults(This::PARAMS).with(This::PARAMS, "mode", mode);
        let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
        let mut world = World::new(This::protocol(&params.unwrap()), WorldConfig { seed: 1, link });
        let (b1, mut records) = (NodeId(0), Vec::new());
        world.run_until(Micros::ZERO, &mut records);
        for input in [Input::node(b1, NodeFault::Skew(ahead_us)), ask(b1, &Request::Pay(NodeId(1)))] {
            world.apply(&input, Micros::ZERO, &mut records);
        }
        world.run_until(Micros::from_s(1), &mut records);
        let words = records.iter().filter_map(|record| match &record.what {
            What::Sent { to: NodeId(1), from: NodeId(0), payload, .. } => Some(This::message(payload, Lang::En)),
            What::Noted { node, note } if node.0 < 2 => Some(This::note(&world, note, Lang::En)),
            _ => None,
        });
        words.collect()
    }

    #[test]
    fn the_trace_tells_the_clock_of_the_chosen_part() {
        let counted =
            ["pays B2 at Lamport time 1", "payment, Lamport time 1, vector 1 0 0", "is paid by B1 at Lamport time 2"];
        assert_eq!(trace_lines(kit::choice!("mode" = "counters"), 300_000), counted);
        let carried = [
            "pays B2 at hybrid time 12:00:00.300 +0",
            "payment, hybrid time 12:00:00.300 +0",
            "is paid by B1 at hybrid time 12:00:00.300 +1",
        ];
        assert_eq!(
            [
                trace_lines(kit::choice!("mode" = "hybrid"), 300_000),
                trace_lines(kit::choice!("mode" = "backup"), 300_000)
            ],
            [carried; 2]
        );
        assert_eq!(
            trace_lines(kit::choice!("mode" = "hybrid"), 2_000_000)[2],
            "refuses B1's payment, stamped 12:00:02.000 +0, as too far ahead of its own 12:00:00.010"
        );
    }

    #[test]
    fn clocks_show_the_time_of_day_whatever_they_were_set_to() {
        let check = |clock_us, expect: &str| assert_eq!(time_of_day(clock_us), expect);
        check(0, "12:00:00.000");
        check(1_234_567, "12:00:01.234");
        check(-1, "11:59:59.999");
        check(13 * 3_600_000_000, "01:00:00.000");
        check(-86_400_000_000, "12:00:00.000");
    }

    #[test]
    fn requests_read_back_as_they_are_written() {
        requests_read_back::<This>(
            &[
                "pay B2",
                "check",
                "backup 3",
                "snapshot",
                "cut B2 1",
                "sort time",
                "sort lamport",
                "sort vector",
                "sort causal",
                "compare B1 2 B3 1",
            ],
            &["pay", "pay B0", "pay 2", "check B1", "sort", "sort clock"],
        );
    }
}
