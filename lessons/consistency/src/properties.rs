//! The properties: one for each consistency level and session guarantee, and two on liveness. A level also has the
//! properties of the weaker levels. `with_goal` keeps the released form of a monitor for grading tasks.

mod history;
mod released;

use crate::monitors::{
    Floors, causal_violation, causal_violation_by_value, linearizable_violation, sequential_violation,
};
use crate::protocol::{Guarantee, Level, Request, Store};
use crate::setup::BROKEN;
use crate::store::{CLIENTS_MAX, Step, copies_agree, index, session};
use crate::{ConsistencyLesson as This, lamps};
use engine::checks::linearizable::{Judged, Register, judged, recorded, register_input, register_output};
use engine::checks::{Monitor, Signal, Watch};
use engine::i18n::Text;
use engine::protocols::register::Command;
use engine::sim::{Micros, Record, RecordId, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{given, progress_monitor, stateful_note_monitor};

/// The id, the name and the description of a property.
type Row = (&'static str, Text, Text);

#[rustfmt::skip]
const LINEARIZABLE: Row = ("linearizable", Text::new("Linearizable", "可线性化"), Text::new(
    "In R1's order of the writes, a read has all that any client had written or read before it began.",
    "按 R1 给写入排的顺序，读取开始之前任何客户端写入或读到的内容，这次读取都能看到。"));
#[rustfmt::skip]
const SEQUENTIAL: Row = ("sequential", Text::new("Sequential", "顺序一致"), Text::new(
    "Every client sees the writes in R1's order, and never goes back in it.",
    "每个客户端都按 R1 排的顺序看到各次写入，而且从不倒退。"));
#[rustfmt::skip]
const CAUSAL: Row = ("causal", Text::new("Causal", "因果一致"), Text::new(
    "No read misses a write that it causally follows: through its own client, or through a chain of reads and writes.",
    "读取不会漏掉因果上在它之前的写入，无论那是同一客户端的写入，还是经一连串读写传过来的。"));
/// In the order of [`Guarantee`].
#[rustfmt::skip]
const SESSION: [Row; 4] = [
    ("own-writes", Text::new("Read your writes", "读己之写"), Text::new(
        "A client reads its own last write to a key, or one with a larger stamp.", "客户端读到的是自己对这个键的上一次写入，或时间戳更大的写入。")),
    ("monotonic-reads", Text::new("Monotonic reads", "单调读"), Text::new(
        "A client never reads a value with a smaller stamp than it has read for that key before.", "对同一个键，客户端读到的值的时间戳不会比它此前读到的小。")),
    ("monotonic-writes", Text::new("Monotonic writes", "单调写"), Text::new(
        "Every replica puts a write after the earlier writes of the same client.", "每个副本都把一次写入排在同一客户端更早的写入之后。")),
    ("follow-reads", Text::new("Writes follow reads", "写跟随读"), Text::new(
        "Every replica puts a write after the writes that its client had read.", "每个副本都把一次写入排在其客户端此前读到的写入之后。")),
];
#[rustfmt::skip]
const CONVERGES: Row = ("converges", Text::new("The copies converge", "副本终会一致"), Text::new(
    "After the last fault, all replicas come to have the same values.", "最后一次故障之后，所有副本终会存有相同的值。"));
#[rustfmt::skip]
const ANSWERED: Row = ("answered", Text::new("Requests are answered", "请求终会得到答复"), Text::new(
    "Once all faults are over, every request is answered.", "所有故障结束之后，每个请求都会得到答复。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Store>] = &[Service::new("answered")];
    #[rustfmt::skip]
    const PROMISES: &'static [Promise] = &[
        Promise::new("linearizable", "Every read sees all that was written or read before it began.", "读取开始之前写入或读到的内容，这次读取都能看到。"),
        Promise::new("sequential", "All clients see the writes in one order, and never go back.", "所有客户端按同一顺序看到写入，而且从不倒退。"),
        Promise::new("causal", "No client misses a write that it made, saw or depends on.", "客户端不会漏掉自己写过、见过或依赖的写入。"),
        Promise::new("own-writes", "A client never misses its own writes.", "客户端不会漏掉自己的写入。"),
        Promise::new("monotonic-reads", "A client never reads an older value than it has read before.", "客户端不会读到比此前更旧的值。"),
        Promise::new("monotonic-writes", "Every replica applies a client's writes in their order.", "每个副本都按先后顺序应用同一客户端的写入。"),
        Promise::new("follow-reads", "Every replica puts a write after what its client had read.", "每个副本都把写入排在其客户端读过的内容之后。"),
    ];
    const REQUEST_BYTES: usize = 256;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["mode" = "sequential", "nodes" = 3, "clients" = 3, "ask_every_ms" = 400],
        given!["monotonic_reads" = "on", "monotonic_writes" = "on", "nodes" = 3, "ask_every_ms" = 400],
        given!["own_writes" = "on", "follow_reads" = "on", "nodes" = 3, "ask_every_ms" = 400],
    ];

    fn properties(params: &Params) -> Vec<Watch<Store>> {
        let Store { level, guarantees, .. } = Self::protocol(params);
        let mut all = Vec::new();
        if level >= Level::Linearizable {
            all.push(always(LINEARIZABLE, stateful_note_monitor(linearizable_violation)));
        }
        if level >= Level::Sequential {
            all.push(always(SEQUENTIAL, stateful_note_monitor(sequential_violation)));
        }
        // The four session guarantees together give causal consistency.
        if level >= Level::Causal || guarantees == [true; 4] {
            all.push(always(CAUSAL, stateful_note_monitor(causal_violation)).with_goal(released::causal()));
        }
        let chosen = [
            Guarantee::ReadYourWrites,
            Guarantee::MonotonicReads,
            Guarantee::MonotonicWrites,
            Guarantee::WritesFollowReads,
        ];
        for (guarantee, row) in chosen.into_iter().zip(SESSION) {
            if level == Level::Eventual && guarantees[guarantee as usize] {
                let watch = always(row, SessionMonitor { guarantee, floors: Floors::default() });
                all.push(match guarantee {
                    Guarantee::ReadYourWrites => watch.with_goal(released::own_writes(guarantee)),
                    _ => watch,
                });
            }
        }
        let agree = |world: &World<Store>, _: Step| {
            copies_agree(world).then_some(Text::new("The copies agree.", "各副本相同。"))
        };
        all.push(eventually(CONVERGES, progress_monitor(agree)));
        let none_is_open =
            |world: &World<Store>| world.protocol().client_ids().all(|id| session(world, id).open.is_none());
        all.push(eventually(ANSWERED, Answered::default()).while_true(none_is_open));
        all.extend(lamps::properties());
        all
    }
    /// The two guarantees about writes concern the order at replicas, which answers do not show.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Store>> {
        let Store { level, guarantees, .. } = Self::protocol(params);
        Some(match (level, guarantees) {
            (Level::Linearizable, _) => HistoryJudge::linearizable::<Self>(),
            (Level::Sequential, _) => HistoryJudge::new(history::not_sequential),
            (Level::Causal, _) | (_, [true, true, true, true]) => HistoryJudge::new(history::not_causal),
            (_, [true, true, ..]) => HistoryJudge::new(history::own_write_missed_or_read_went_back),
            (_, [true, false, ..]) => HistoryJudge::new(history::own_write_missed),
            (_, [false, true, ..]) => HistoryJudge::new(history::read_went_back),
            (_, [false, false, ..]) => return None,
        })
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Store>>, limit: u64) -> Option<Judged> {
        let asked = |request: &Request| Some(register_input(&command(*request)?));
        Some(judged(&Register::default(), &recorded(records, asked, register_output), limit))
    }

    fn tolerance(world: &World<Store>, pace: Micros) -> Option<Tolerance<Store>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

/// A request of the history as the command of a register.
pub fn command(request: Request) -> Option<Command> {
    match request {
        Request::Read(key) => Some(Command::Get { key }),
        Request::Write(key, value) => Some(Command::Put { key, value: value? }),
        Request::Move(_) => None,
    }
}

fn always((id, name, description): Row, monitor: impl Monitor<Store>) -> Watch<Store> {
    Watch::always(id, name, description, monitor)
}

fn eventually((id, name, description): Row, monitor: impl Monitor<Store>) -> Watch<Store> {
    Watch::eventually(id, name, description, monitor)
}

/// Watches one session guarantee.
#[derive(Clone, Hash)]
struct SessionMonitor {
    guarantee: Guarantee,
    floors: Floors,
}

impl Monitor<Store> for SessionMonitor {
    const NEEDS_NOTES: bool = true;

    fn observe(&mut self, world: &World<Store>, step: Step) -> Signal {
        self.floors.record(self.guarantee, world, step).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// Hits once every operation that was open at the last fault or repair has been answered.
#[derive(Clone, Hash, Default)]
struct Answered {
    last_fault: Option<RecordId>,
    /// For each client, the number of that operation while it is still open.
    open: [Option<u64>; CLIENTS_MAX],
}

impl Monitor<Store> for Answered {
    fn observe(&mut self, world: &World<Store>, _: Step) -> Signal {
        let is_new_fault = self.last_fault != world.last_fault();
        self.last_fault = world.last_fault();
        for id in world.protocol().client_ids() {
            let open_now = session(world, id).open.map(|(_, operation)| operation.op);
            let awaited = &mut self.open[index(world, id)];
            if is_new_fault {
                *awaited = open_now;
            } else if open_now != *awaited {
                *awaited = None;
            }
        }
        match self.open == [None; CLIENTS_MAX] {
            true => Signal::Hit(Text::new("No request is open.", "没有未完成的请求。")),
            false if is_new_fault => Signal::Reset,
            false => Signal::Quiet,
        }
    }
}
