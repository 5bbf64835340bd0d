//! A server. It can answer the monitor's scrapes while it fails its users' requests (Huang and others 2017).
//!
//! Such a fault is a `Lie`. `Lie(n)`, up to 100, fails n % of the requests, and the next two numbers are special.

use super::{Disk, FULL_PPM, Message, Monitoring, Sample, Timer};
use engine::sim::{Cx, Lie, Micros};

/// The server accepts requests and never answers them.
pub const SWALLOWS: Lie = Lie(101);
/// The server keeps reporting the same values to the monitor.
pub const STUCK: Lie = Lie(102);
/// How many requests fit in the queue of a server.
const QUEUE_MAX: usize = 16;

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// When it started, by its own clock.
    pub born: Micros,
    /// How many requests it has handled since then.
    pub requests: u64,
    /// How many of them failed. It counts them only if errors are measured at the servers.
    pub failed: u64,
    /// The values that it repeats while it is stuck.
    pub stuck: Option<Sample>,
    /// Whether its last write failed. Only deep health checks track this.
    pub is_unhealthy: bool,
    /// The send times of its unfinished requests, oldest first.
    pub queue: Vec<Micros>,
}

impl Server {
    /// The sample it sends to the monitor.
    pub(super) fn sample(&mut self, used_ppm: u32, now: Micros, lie: Lie) -> Sample {
        let fresh = Sample {
            at: now,
            born: self.born,
            requests: self.requests,
            failed: self.failed,
            used_ppm,
            is_unhealthy: self.is_unhealthy,
        };
        // A stuck server repeats its first sample since the fault began, with only the time brought up to date.
        self.stuck = (lie == STUCK).then_some(self.stuck.unwrap_or(fresh));
        Sample { at: now, ..self.stuck.unwrap_or(fresh) }
    }
}

impl Disk {
    /// A large file is written, as far as it fits.
    pub(super) fn dump(&mut self, percent: u8) {
        self.used_ppm = FULL_PPM.min(self.used_ppm + u32::from(percent) * 10_000);
    }

    /// Half of the data is deleted.
    pub(super) fn clean_up(&mut self) {
        self.used_ppm /= 2;
    }
}

impl Monitoring {
    /// A server starts.
    pub(super) fn boot_server(&self, cx: &mut Cx<Self>) -> Server {
        Server { born: cx.monotonic(), requests: 0, failed: 0, stuck: None, is_unhealthy: false, queue: Vec::new() }
    }

    /// Accepts a request. If work takes time, the request joins the queue, or fails if the queue is full.
    pub(super) fn serve(&self, (server, disk): (&mut Server, &mut Disk), sent_at: Micros, cx: &mut Cx<Self>) {
        if self.work == Micros::ZERO {
            self.answer((server, disk), sent_at, cx);
        } else if server.queue.len() < QUEUE_MAX {
            if server.queue.is_empty() {
                cx.arm(Timer::Work, self.work);
            }
            server.queue.push(sent_at);
        } else if cx.lie() != SWALLOWS {
            self.respond(server, sent_at, false, cx);
        }
    }

    /// Finishes the oldest request, even if its user has given up, and starts the next one.
    pub(super) fn on_work(&self, server: &mut Server, disk: &mut Disk, cx: &mut Cx<Self>) {
        if server.queue.len() > 1 {
            cx.arm(Timer::Work, self.work);
        }
        if !server.queue.is_empty() {
            let sent_at = server.queue.remove(0);
            self.answer((server, disk), sent_at, cx);
        }
    }

    /// Answers a user. A lying server fails the percentage of requests given by its lie, evenly
    /// spread; a server with a full disk fails them all.
    fn answer(&self, (server, disk): (&mut Server, &mut Disk), sent_at: Micros, cx: &mut Cx<Self>) {
        let percent = match cx.lie() {
            SWALLOWS => return,
            STUCK => 0,
            Lie(percent) => u64::from(percent.min(100)),
        };
        // This holds each time `requests * percent` reaches another hundred: for 25 %, at every fourth request.
        let fails_by_fault = server.requests * percent % 100 < percent;
        let ok = !fails_by_fault && self.write(disk);
        if !fails_by_fault && self.disks.is_some_and(|disks| disks.checks_writes) {
            server.is_unhealthy = !ok;
        }
        self.respond(server, sent_at, ok, cx);
    }

    /// Counts a request and sends its outcome to the user.
    fn respond(&self, server: &mut Server, sent_at: Micros, ok: bool, cx: &mut Cx<Self>) {
        server.requests += 1;
        server.failed += u64::from(self.at_servers && !ok);
        cx.send(self.users(), Message::Answer { sent_at, ok });
    }
}
