//! What a program costs in a run without faults.

use crate::assignment::Assignment;
use crate::json;
use crate::protocol::{Ask, Message, Note, Op, Workshop};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Record, What, World};
use std::collections::BTreeMap;

/// How often servers are probed for whether a broadcast value has reached them.
const PROBE_EVERY: Micros = Micros::from_ms(25);
/// A message that is sent this long after the last add counts as idle traffic.
const IDLE_AFTER: Micros = Micros::from_s(2);
/// The budget for comparing disks. Once it is spent, every step of a server counts as a write.
const READING_WORK_MAX: u64 = 1_500_000;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub(crate) enum Measure {
    Messages,
    Bytes,
    IdleBytes,
    DiskBytes,
    DiskWrites,
    RequestMs,
    LeaderlessMs,
    SpreadMs,
}

/// A cost of an assignment.
#[derive(Debug)]
pub struct Cost {
    pub(crate) measure: Measure,
    /// What the reference solution takes.
    pub reference: u32,
    /// A program that takes more fails.
    pub limit: u32,
}

impl Cost {
    pub(crate) const fn new(measure: Measure, reference: u32, limit: u32) -> Self {
        Self { measure, reference, limit }
    }

    /// Its name in JSON.
    pub fn id(&self) -> &'static str {
        match self.measure {
            Measure::Messages => "messages",
            Measure::Bytes => "bytes",
            Measure::IdleBytes => "idle-message-bytes",
            Measure::DiskBytes => "disk-bytes",
            Measure::DiskWrites => "disk-writes",
            Measure::RequestMs => "request-ms",
            Measure::LeaderlessMs => "leaderless-ms",
            Measure::SpreadMs => "spread-ms",
        }
    }

    /// What is measured.
    pub fn label(&self, assignment: &Assignment) -> Text {
        let count = assignment.trial.calm_requests;
        match self.measure {
            Measure::Messages => {
                text!("Messages between servers, for {count} requests", "{count} 个请求所需的服务器间消息数")
            }
            Measure::Bytes => {
                text!("Bytes between servers, for {count} requests", "{count} 个请求所需的服务器间字节数")
            }
            Measure::IdleBytes => {
                Text::new("Bytes in one message, 2 s after the last add", "最后一次累加 2 秒后，单条消息的字节数")
            }
            Measure::DiskBytes => text!("Bytes on disk after {count} requests", "{count} 个请求之后磁盘上的字节数"),
            Measure::DiskWrites => text!("Disk writes for {count} requests", "{count} 个请求所需的写盘次数"),
            Measure::RequestMs => Text::new("Milliseconds a request", "每个请求的毫秒数"),
            Measure::LeaderlessMs => Text::new("Milliseconds until there is a leader", "选出领导者所需的毫秒数"),
            Measure::SpreadMs => {
                Text::new("Milliseconds until every server has a value", "一个值传到所有服务器所需的毫秒数")
            }
        }
    }

    /// How many runs the cost is averaged over. Times vary with the seed, so they take several.
    pub(crate) fn runs(&self) -> u32 {
        match self.measure {
            Measure::LeaderlessMs | Measure::RequestMs => 5,
            _ => 1,
        }
    }
}

/// Measures the costs of a run, step by step.
#[derive(Default)]
pub(crate) struct Meter {
    /// The number of messages of each type, and their bytes.
    messages: BTreeMap<String, u64>,
    bytes: BTreeMap<String, u64>,
    /// When the last add began, and the largest message that was sent well after it.
    added_at: Micros,
    idle_bytes: u64,
    /// Each server's last known disk. A change counts as a write.
    disks: Vec<String>,
    disk_writes: u64,
    reading_work: u64,
    /// The total latency of all requests: each subtracts its start time, and adds the time of its answer.
    waited_us: i64,
    requests: i64,
    leader_at: Option<Micros>,
    /// The first broadcast value, when it was requested, and how many servers, from S1 on, are known to have it.
    spreading: Option<(i64, Micros, u16)>,
    probed_at: Micros,
}

impl Meter {
    pub fn observe(&mut self, world: &World<Workshop>, records: &[Record<Workshop>]) {
        for record in records {
            match &record.what {
                What::Sent { payload, .. } => {
                    if let Message::Peer(kind, json) = &**payload {
                        *self.messages.entry(kind.clone()).or_default() += 1;
                        *self.bytes.entry(kind.clone()).or_default() += json.len() as u64;
                        if record.at > self.added_at + IDLE_AFTER {
                            self.idle_bytes = self.idle_bytes.max(json.len() as u64);
                        }
                    }
                }
                What::Invoked { request, .. } => {
                    self.requests += 1;
                    self.waited_us -= record.at.0 as i64;
                    if request.op == Op::Add {
                        (self.added_at, self.idle_bytes) = (record.at, 0);
                    } else if request.op == Op::Broadcast {
                        self.spreading.get_or_insert((request.value.into(), record.at, 0));
                    }
                }
                What::Replied { .. } => self.waited_us += record.at.0 as i64,
                What::Noted { note: Note::Announced(kind, _), .. } if kind == "leader" => {
                    self.leader_at.get_or_insert(record.at);
                }
                _ => {}
            }
        }
        let is_wanted = |measure| world.protocol().assignment.costs.iter().any(|cost| cost.measure == measure);
        if is_wanted(Measure::DiskWrites) {
            self.count_disk_write(world, records[0].node());
        }
        if is_wanted(Measure::SpreadMs) {
            self.probe(world);
        }
    }

    fn count_disk_write(&mut self, world: &World<Workshop>, id: Option<NodeId>) {
        self.disks.resize(world.protocol().assignment.servers.into(), String::new());
        let Some((known, id)) = id.and_then(|id| Some((self.disks.get_mut(id.index())?, id))) else {
            return;
        };
        if self.reading_work > READING_WORK_MAX {
            self.disk_writes += 1;
            return;
        }
        let reading = world.slots()[id.index()].disk.stored.reading();
        self.reading_work += reading.work;
        self.disk_writes += u64::from(reading.text != *known);
        known.clone_from(&reading.text);
    }

    /// Reads from copies of the servers, to see how far the first broadcast value has spread.
    fn probe(&mut self, world: &World<Workshop>) {
        let servers = world.protocol().assignment.servers;
        let is_due = world.now() >= self.probed_at + PROBE_EVERY;
        let Some((value, _, reached)) = self.spreading.as_mut().filter(|(_, _, reached)| is_due && *reached < servers)
        else {
            return;
        };
        self.probed_at = world.now();
        let has_it = |server: u16| {
            let read = Ask { op: Op::Read, value: 0, server };
            let answer = world.slots()[usize::from(server)].disk.stored.answer(read);
            answer.and_then(|answer| json::wholes(&answer)).is_some_and(|values| values.contains(value))
        };
        while *reached < servers && has_it(*reached) {
            *reached += 1;
        }
    }

    /// Names the type of message that has the largest share in a cost, if messages make it.
    pub fn largest_share(&self, measure: Measure) -> Option<Text> {
        let shares = match measure {
            Measure::Messages => &self.messages,
            Measure::Bytes => &self.bytes,
            _ => return None,
        };
        let (kind, most) = shares.iter().max_by_key(|it| it.1)?;
        let percent = (100 * most).checked_div(shares.values().sum())?;
        Some(text!("Messages of the type “{kind}” make up {percent} %.", "类型为“{kind}”的消息占 {percent}%。"))
    }

    /// The cost, once the run has ended.
    pub fn read(&self, measure: Measure, world: &World<Workshop>) -> u64 {
        match measure {
            Measure::Messages => self.messages.values().sum(),
            Measure::Bytes => self.bytes.values().sum(),
            Measure::IdleBytes => self.idle_bytes,
            Measure::DiskBytes => world.slots()[0].disk.stored.reading().text.len() as u64,
            Measure::DiskWrites => self.disk_writes,
            Measure::RequestMs => self.waited_us.max(0) as u64 / self.requests.max(1) as u64 / 1_000,
            Measure::LeaderlessMs => self.leader_at.unwrap_or(world.now()).as_ms(),
            Measure::SpreadMs => self.spreading.map_or(0, |(_, since, _)| self.probed_at.since(since).as_ms()),
        }
    }
}
