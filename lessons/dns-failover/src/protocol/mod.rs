//! DNS failover: a health-checked record, its name servers, and the caches between them and the users (RFC 1034).
//!
//! # What it solves
//! Two sites offer one service under the name `www`. When a site fails, its users must move to the other site.
//!
//! # What it assumes
//! Nodes crash and restart with their disks intact. Messages can be lost, duplicated, delayed and reordered. No node
//! lies. Checkers reach a site exactly when users do. Deadlines are readings of the local wall clock, so a clock that
//! is set back extends them.
//!
//! The order of verdicts depends on the disks. A wiped primary forgets the newest verdicts and can accept older ones.
//! A wiped checker numbers its verdicts from 1 again, so the primary ignores it until its numbers catch up.
//!
//! # How it works
//! *Checkers* probe both sites and send their verdicts to the *primary* name server. The primary edits the *zone*, the
//! set of all records, and increments its *serial*. *Secondary* name servers copy a zone with a newer serial.
//! *Resolvers* query any name server on behalf of users, and cache the answer for its *time to live* (TTL).
//!
//! # Why the failover time is bounded
//! A checker probes at the interval I, waits τ for a reply, and needs k failures in a row. It therefore detects a crash
//! within kI + τ. After a further lag, every secondary has the new zone and every old answer has arrived. A cache
//! passes on only the remainder of the TTL T, so all old copies expire within another T. The bound is the sum
//! kI + τ + lag + T. Each cache that restarts the TTL adds one more T. Stale answers are exempt, but a resolver gives
//! them only when the name servers fail to answer in time.
//!
//! # What ties a reply to its request
//! `Response`, `ProbeOk` and `Page` repeat the number of their request, and count only while it is open. Numbers are on
//! disk, so only a wiped node can take an old reply for a new one. A late copy of a request is merely answered again.
//!
//! Nothing ties `Soa` or `Transfer` to a query. The serial keeps an old zone from replacing a newer one. But a late
//! reply counts as a refresh at its arrival, so it can put an expired copy back into use for a whole expiry period.
//!
//! A verdict's number orders it among those of its checker, but its age counts from its arrival. So a late verdict of a
//! checker that has since fallen silent has a vote for about three intervals, and can bring a dead site back into the
//! record. The bound on the failover time therefore assumes that the crash of the site is the only fault.
//!
//! # What is decided here
//! - There is one zone with two names, and no delegation. Its timers are configured instead of being transferred.
//! - Every probe ends with a numbered verdict, so the next probe repairs a lost verdict.
//! - Verdicts and their numbers are on disk. Otherwise a restart would send users back to a dead site.
//! - A silent checker loses its vote. Otherwise its last verdict could keep a dead site in the record.
//! - A silence of all checkers counts as one interval. Otherwise the first verdict after an outage would decide alone.
//! - If no site is healthy, the record lists both.
//! - A NOTIFY is sent once. The next refresh repairs its loss.
//!
//! The nodes are, in order: the sites, the name servers, the checkers, the resolvers and the users.
//!
//! [RFC 1034]: https://www.rfc-editor.org/rfc/rfc1034
//! [RFC 1982]: https://www.rfc-editor.org/rfc/rfc1982
//! [RFC 1996]: https://www.rfc-editor.org/rfc/rfc1996
//! [RFC 2308]: https://www.rfc-editor.org/rfc/rfc2308
//! [RFC 8767]: https://www.rfc-editor.org/rfc/rfc8767
//! [Route 53]: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/dns-failover-determining-health-of-endpoints.html

mod cache;
mod checker;
mod message;
mod primary;
mod resolver;
mod secondary;
#[cfg(test)]
mod tests;
mod user;
mod zone;

pub use cache::{DAY_S, Entry, after};
pub use checker::Checker;
pub use message::{Answer, Ask, Data, Message, Name, Note, Outcome, Site, Timer};
pub use primary::{Agree, CHECKERS_MAX, Verdict};
pub use resolver::{Resolver, STALE_TTL_S};
pub use user::{AppCache, User};
pub use zone::{Zone, serial_lt};

use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// The primary name server.
pub const PRIMARY: NodeId = NodeId(2);

/// A deliberate change to one rule.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct protocol.
    None,
    /// Resolvers use every address for at least five minutes.
    TtlFloor,
    /// Users never look a name up again.
    CachedForEver,
    /// The record is empty while no site is healthy.
    FailClosed,
    /// The primary ignores the numbers of verdicts.
    OldVerdictWins,
    /// The primary edits the zone without incrementing the serial.
    SerialForgotten,
    /// Resolvers use negative answers for a day.
    NegativeTooLong,
    /// Resolvers pass on the full TTL instead of its remainder.
    FullTtl,
    /// Resolvers give a stale answer without trying the name servers.
    StaleFirst,
    /// Resolvers limit outgoing TTLs to a day. The cache has already done so.
    CapsTwice,
    /// Secondaries never request a transfer.
    NeverTransfers,
    /// Secondaries compare the serials the wrong way round.
    SerialsSwapped,
    /// Secondaries also test that the serials differ. The comparison implies this.
    SkipsEqual,
}

together!(Variant);

/// The job of a node.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Job {
    /// It serves pages.
    Site,
    /// It answers queries from its zone.
    NameServer,
    /// It probes the sites.
    Checker,
    /// It caches answers for users.
    Resolver,
    /// It visits the sites.
    User,
}

/// The configuration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Dns {
    /// The number of secondary name servers.
    pub secondaries: u16,
    /// The number of checkers, at most [`CHECKERS_MAX`].
    pub checkers: u16,
    /// The number of resolvers, at least one.
    pub resolvers: u16,
    /// The number of users.
    pub users: u16,
    /// The interval between probes.
    pub probe_every: Micros,
    /// The timeout of a probe. The next probe ends the wait in any case.
    pub probe_timeout: Micros,
    /// The failures in a row that make a site unhealthy.
    pub fails: u16,
    /// The successes in a row that make it healthy again.
    pub rises: u16,
    /// The share of checkers that a healthy site needs.
    pub agree: Agree,
    /// The initial TTL of the records.
    pub ttl_s: u32,
    /// The MINIMUM field of the zone, which limits the TTL of negative answers.
    pub minimum_s: u32,
    /// The interval at which a secondary compares serials.
    pub refresh: Micros,
    /// The interval after a comparison without a reply.
    pub retry: Micros,
    /// The lifetime of a secondary's zone without a successful refresh.
    pub expire_s: u32,
    /// Resolvers raise lower TTLs of addresses to this value.
    pub min_ttl_s: u32,
    /// The time after expiry in which an address may be served stale; zero forbids stale answers.
    pub max_stale_s: u32,
    /// The time for which a resolver remembers that all name servers failed.
    pub recheck_s: u32,
    /// The interval between a user's visits; zero for visits on request only.
    pub ask_every: Micros,
    /// The cache in the users' application.
    pub app_cache: AppCache,
    /// The deliberate mistakes.
    pub variants: Variants<Variant>,
}

impl Dns {
    fn counts(&self) -> [u16; 5] {
        [2, 1 + self.secondaries, self.checkers, self.resolvers, self.users]
    }

    /// The node with this job and this rank, counted from zero.
    pub fn id(&self, job: Job, rank: u16) -> NodeId {
        NodeId(self.counts()[..job as usize].iter().sum::<u16>() + rank)
    }

    /// All nodes with this job.
    pub fn ids(&self, job: Job) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.id(job, 0).0;
        (first..first + self.counts()[job as usize]).map(NodeId)
    }

    /// The job of a node, and its rank among the nodes with that job.
    pub fn job(&self, id: NodeId) -> (Job, u16) {
        let mut rank = id.0;
        for job in [Job::Site, Job::NameServer, Job::Checker, Job::Resolver] {
            match rank.checked_sub(self.counts()[job as usize]) {
                Some(rest) => rank = rest,
                None => return (job, rank),
            }
        }
        (Job::User, rank)
    }

    /// The resolver of a user.
    pub fn resolver_of(&self, user: NodeId) -> NodeId {
        self.id(Job::Resolver, self.job(user).1 % self.resolvers)
    }

    /// The longest time from a crash to its detection: kI + τ.
    pub fn detection(&self) -> Micros {
        Micros(self.probe_every.0 * u64::from(self.fails)) + self.probe_timeout.min(self.probe_every)
    }
}

/// Durable state. Each job uses its own fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A name server's zone.
    pub zone: Option<Zone>,
    /// The local time at which a secondary's zone expires.
    pub good_until_us: i64,
    /// The site that the primary chooses if both are healthy.
    pub preferred: Site,
    /// The primary's newest verdicts, by site and checker.
    pub verdicts: [[Verdict; CHECKERS_MAX]; 2],
    /// A checker's opinion of each site.
    pub is_unhealthy: [bool; 2],
    /// The number of the latest probe, query or visit.
    pub last_id: u64,
}

impl Disk {
    fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }
}

/// Volatile state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A site.
    Site,
    /// The primary name server.
    Primary,
    /// A secondary name server.
    Secondary,
    /// A checker.
    Checker(Checker),
    /// A resolver, with separate state for each name.
    Resolver([Resolver; 2]),
    /// A user.
    User(User),
}

impl Protocol for Dns {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Ask;
    type Reply = Outcome;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.counts().iter().sum()
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match self.job(cx.me()) {
            (Job::Site, _) => Node::Site,
            (Job::NameServer, 0) => {
                disk.zone.get_or_insert(Zone::first(self.ttl_s));
                Node::Primary
            }
            (Job::NameServer, _) => {
                self.boot_secondary(disk, cx);
                Node::Secondary
            }
            (Job::Checker, rank) => Node::Checker(self.boot_checker(rank, cx)),
            (Job::Resolver, _) => Node::Resolver(Name::ALL.map(Resolver::new)),
            (Job::User, rank) => Node::User(self.boot_user(rank, cx)),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, *message) {
            (Node::Site, Message::Probe { seq }) => cx.send(from, Message::ProbeOk { seq }),
            (Node::Site, Message::Connect { id }) => cx.send(from, Message::Page { id }),
            (Node::Checker(checker), Message::ProbeOk { seq }) if seq == disk.last_id => {
                self.end_probe(checker, disk, Site::of(from), true, cx)
            }
            (Node::Primary, Message::Verdict { site, seq, is_healthy }) => {
                self.on_verdict(disk, (from, site), seq, is_healthy, cx)
            }
            (Node::Primary, Message::SoaQuery | Message::TransferQuery) => {
                primary::serve_secondary(disk, from, message, cx)
            }
            (Node::Primary | Node::Secondary, Message::Query { id, name }) => {
                self.answer_query(disk, from, id, name, cx)
            }
            (Node::Secondary, Message::Notify { .. }) => self.ask_serial(cx),
            (Node::Secondary, Message::Soa { serial }) => self.on_serial(disk, serial, cx),
            (Node::Secondary, Message::Transfer(zone)) => self.on_transfer(disk, zone, cx),
            (Node::Resolver(names), Message::Query { id, name }) => {
                self.on_query(&mut names[name as usize], disk, from, id, cx)
            }
            (Node::Resolver(names), Message::Response { id, name, answer }) => {
                self.on_response(&mut names[name as usize], from, id, answer, cx)
            }
            (Node::User(user), Message::Response { id, answer, .. }) => self.on_address(user, id, answer, cx),
            (Node::User(user), Message::Page { id }) => user.on_page(id, Site::of(from), cx),
            // A reply to an earlier probe is too late to count.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Checker(checker), Timer::Probe) => self.probe(checker, disk, cx),
            (Node::Checker(checker), Timer::ProbeTimeout) => self.time_out_probes(checker, disk, cx),
            (Node::Secondary, Timer::Refresh | Timer::Retry) => self.ask_serial(cx),
            (Node::Secondary, Timer::Expire) => secondary::watch_expiry(disk, cx),
            (Node::Resolver(names), Timer::Try(name)) => self.try_next(&mut names[name as usize], cx),
            (Node::Resolver(names), Timer::Client(name)) => self.on_client_timer(&mut names[name as usize], cx),
            (Node::User(user), Timer::Next) => self.on_next(user, disk, cx),
            (Node::User(user), Timer::GiveUp) => user.on_timeout(cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Ask, cx: &mut Cx<Self>) {
        match (node, request) {
            (Node::User(user), Ask::Get(name)) => self.visit(user, disk, name, cx),
            (Node::Resolver(names), Ask::Flush) => names.iter_mut().for_each(Resolver::flush),
            (Node::Primary, _) => self.on_operator(disk, request, cx),
            // Other nodes ignore the request.
            _ => {}
        }
    }

    /// Role 0 is the primary. Role 1 is the first site that is running.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let plays = |node| matches!((role, node), (0, Some(&Node::Primary)) | (1, Some(&Node::Site)));
        (0..).zip(nodes).find_map(|(id, node)| plays(*node).then_some(NodeId(id)))
    }
}
