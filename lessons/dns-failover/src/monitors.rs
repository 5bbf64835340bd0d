//! The monitors of TTLs, serials and health verdicts. They keep their own expiry times instead of trusting the nodes.
//!
//! A *stale* answer is one that a resolver knowingly gives after its TTL, because no name server responds. A *serial*
//! is the version number of a DNS zone. A *verdict* is a checker's numbered report on a site's health. A check's first
//! parameter is its memory between steps, and its result describes a violation.

use super::DnsLesson as This;
use super::parts::{Step, fired, is_expired, local_us, response, zone};
use crate::protocol::{
    CHECKERS_MAX, Data, Dns, Job, Name, Note, Outcome, PRIMARY, STALE_TTL_S, Timer, Zone, after, serial_lt,
};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, RecordId, World};
use kit::session::Picture;
use kit::{answers, data_loss, is_down, notes};

const NAMES: usize = Name::ALL.len();
const SITES: usize = 2;
const RESOLVERS_MAX: usize = 3;
const NAME_SERVERS_MAX: usize = 3;

/// The highest number of a verdict that the primary has held, by site and checker.
type NewestVerdicts = [[u64; CHECKERS_MAX]; SITES];

/// The local deadlines of one resolver for one name.
#[derive(Copy, Clone, Hash, Default)]
struct Deadline {
    expires_us: i64,
    /// After a failed lookup, the time until which the resolver need not try again.
    recheck_us: Option<i64>,
}

/// The deadlines, by resolver and name.
#[derive(Clone, Hash, Default)]
pub struct Deadlines([[Deadline; NAMES]; RESOLVERS_MAX]);

impl Deadlines {
    fn deadline_mut(&mut self, dns: &Dns, id: NodeId, name: Name) -> &mut Deadline {
        let (_, resolver_index) = dns.job(id);
        &mut self.0[usize::from(resolver_index)][name as usize]
    }

    /// Updates the deadlines from a step. Returns whether a resolver fetched an answer in it.
    fn update(&mut self, world: &World<Dns>, step: &Step) -> bool {
        let dns = world.protocol();
        for (id, note) in notes(step) {
            match *note {
                Note::Fetched(name, answer) => {
                    let floor_s = if answer.data.has_address() { dns.min_ttl_s } else { 0 };
                    let expires_us = after(local_us(world, id), answer.ttl_s.max(floor_s));
                    *self.deadline_mut(dns, id, name) = Deadline { expires_us, recheck_us: None };
                    return true;
                }
                Note::AllFailed(name) => {
                    self.deadline_mut(dns, id, name).recheck_us = Some(after(local_us(world, id), dns.recheck_s))
                }
                _ => {}
            }
        }
        false
    }

    /// Finds an answer that outlives its TTL without being marked stale. Only data that passes `is_kind` is checked.
    pub fn overrun(&mut self, world: &World<Dns>, step: &Step, is_kind: fn(Data) -> bool) -> Option<Text> {
        let has_just_fetched = self.update(world, step);
        let (id, name, answer) = response(world, step, Job::Resolver)?;
        if answer.is_stale || !is_kind(answer.data) {
            return None;
        }
        let (now, expires) = (local_us(world, id), self.deadline_mut(world.protocol(), id, name).expires_us);
        if now >= expires && !has_just_fetched {
            return Some(text!(
                "{} gave a cached answer after its TTL had run out.",
                "{} 在 TTL 耗尽后仍给出缓存的应答。",
                This::name(world, id)
            ));
        }
        (after(now, answer.ttl_s) > expires).then(|| {
            text!("{} passed on more than the remaining TTL.", "{} 给出的 TTL 超过了剩余时间。", This::name(world, id))
        })
    }

    /// Finds a stale answer that was not a last resort. The resolver must have let the user wait until
    /// `Timer::Client` fired, however long that is, or have failed a lookup recently.
    pub fn needless_stale(&mut self, world: &World<Dns>, step: &Step) -> Option<Text> {
        self.update(world, step);
        let (id, name, answer) = response(world, step, Job::Resolver).filter(|(.., answer)| answer.is_stale)?;
        let (dns, now) = (world.protocol(), local_us(world, id));
        let deadline = self.deadline_mut(dns, id, name);
        let has_tried =
            fired(step) == Some(Timer::Client(name)) || deadline.recheck_us.is_some_and(|until| now < until);
        let is_limited = answer.ttl_s <= STALE_TTL_S && now < after(deadline.expires_us, dns.max_stale_s);
        (!has_tried || !is_limited).then(|| {
            text!(
                "{} gave a stale answer too early or for too long.",
                "{} 过早或过久地使用了陈旧应答。",
                This::name(world, id)
            )
        })
    }
}

/// Finds a name server that withholds all addresses. `refreshed_us` keeps the time of each server's last refresh.
pub fn empty_answer(refreshed_us: &mut [i64; NAME_SERVERS_MAX], world: &World<Dns>, step: &Step) -> Option<Text> {
    let dns = world.protocol();
    let server_index = |id| usize::from(dns.job(id).1);
    for (id, _) in notes(step).filter(|(_, note)| matches!(note, Note::Refreshed)) {
        refreshed_us[server_index(id)] = local_us(world, id);
    }
    let (id, name, answer) = response(world, step, Job::NameServer)?;
    let has_expired = id != PRIMARY && local_us(world, id) >= after(refreshed_us[server_index(id)], dns.expire_s);
    let has_no_valid_zone = answer.data == Data::ServFail && (has_expired || zone(world, id).is_none());
    let is_empty = name == Name::Www && !answer.data.has_address() && !has_no_valid_zone;
    (is_empty && dns.ids(Job::Site).any(|site| !is_down(world, site))).then(|| {
        if world.last_data_loss().is_some() && is_expired(world, id) {
            return text!(
                "{} gave no address, because its disk lost the last refresh of the zone.",
                "{} 的磁盘丢失了区域的最近一次刷新，因此它没有给出地址。",
                This::name(world, id)
            );
        }
        text!(
            "{} gave no address although a site is running.",
            "仍有站点在运行，{} 却没有给出地址。",
            This::name(world, id)
        )
    })
}

/// Finds a zone that changed without a newer serial, or two different zones with one serial.
pub fn serial_misused(before: &mut [Option<Zone>; NAME_SERVERS_MAX], world: &World<Dns>, _: &Step) -> Option<Text> {
    for (id, before) in world.protocol().ids(Job::NameServer).zip(before) {
        // The last zone is remembered while a disk is empty, because an older one may follow.
        let Some(new) = zone(world, id) else { continue };
        let old = before.replace(new).unwrap_or(new);
        if world.last_data_loss().is_some() && serial_lt(new.serial, old.serial) {
            let (name, from, to) = (This::name(world, id), old.serial, new.serial);
            return Some(text!(
                "{name} went back from serial {from} to serial {to}.",
                "{name} 的序列号从 {from} 倒退到了 {to}。"
            ));
        }
        let clashes = zone(world, PRIMARY).is_some_and(|other| other.serial == new.serial && other != new);
        if clashes || (old != new && !serial_lt(old.serial, new.serial)) {
            return Some(text!(
                "{} has different records but no newer serial.",
                "{} 的记录变了，序列号却没有增加。",
                This::name(world, id)
            ));
        }
    }
    None
}

/// Finds a verdict that replaced a newer one.
pub fn verdict_outdated(newest: &mut NewestVerdicts, world: &World<Dns>, _: &Step) -> Option<Text> {
    let verdicts = world.slot(PRIMARY)?.disk.verdicts.as_flattened();
    for (newest, verdict) in newest.as_flattened_mut().iter_mut().zip(verdicts) {
        let seq = verdict.seq;
        if seq < *newest {
            return Some(text!(
                "N1 replaced a checker's verdict {newest} with the older verdict {seq}.",
                "N1 用较旧的 {seq} 号判定覆盖了同一检查器的 {newest} 号判定。"
            ));
        }
        *newest = seq;
    }
    None
}

/// Like [`verdict_outdated`], but starts afresh when the primary's disk loses data: a lost verdict was not replaced.
/// A checker that has lost data counts from 1 again, so its numbers no longer say which verdict is newer.
pub fn verdict_replaced(
    (newest, restarted): &mut (NewestVerdicts, [bool; CHECKERS_MAX]),
    world: &World<Dns>,
    step: &Step,
) -> Option<Text> {
    match data_loss(world, step).map(|loss| (loss.node, world.protocol().job(loss.node))) {
        Some((PRIMARY, _)) => *newest = Default::default(),
        Some((_, (Job::Checker, rank))) => restarted[usize::from(rank)] = true,
        _ => {}
    }
    for rank in (0..CHECKERS_MAX).filter(|rank| restarted[*rank]) {
        newest.iter_mut().for_each(|of_site| of_site[rank] = 0);
    }
    verdict_outdated(newest, world, step)
}

/// Waits until a site in the record has served every user. A fault or a new address restarts the wait.
#[derive(Clone, Hash, Default)]
pub struct UsersFollowRecord {
    /// The last fault and the record's address when the wait began.
    since: (Option<RecordId>, Option<Data>),
    /// One bit for each user that has been served.
    served: u64,
}

impl Monitor<Dns> for UsersFollowRecord {
    fn observe(&mut self, world: &World<Dns>, step: &Step) -> Signal {
        let www = zone(world, PRIMARY).map(|zone| zone.www);
        let since = (world.last_fault(), www);
        if since != self.since {
            *self = Self { since, served: 0 };
            return Signal::Reset;
        }
        let Some((id, _, Some(Outcome::Served(site)))) = answers(step).next() else {
            return Signal::Quiet;
        };
        if www == Some(Data::Both) || www == Some(Data::One(*site)) {
            self.served |= 1 << id.0;
        }
        if self.served.count_ones() < world.protocol().users.into() {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("Every user has reached a site in the record.", "每个用户都访问到了记录中的站点。"))
    }
}
