//! One node as another sees it: the newest sign of life, and how long it stays fresh (Chen, Toueg and Aguilera
//! 2002).

use super::{Heartbeat, Note, Variant, old};
use engine::sim::{Cx, Micros};

/// A reading of a node's own clock, in microseconds since the run began.
pub type LocalUs = i64;

/// How many delays a watcher remembers of each node.
pub const DELAYS_MAX: usize = 8;

/// A duration as signed microseconds, for arithmetic with clock readings.
pub(super) fn span_us(span: Micros) -> LocalUs {
    LocalUs::try_from(span.0).unwrap_or(LocalUs::MAX)
}

/// The time that has elapsed by a node's monotonic clock.
fn elapsed_us(cx: &Cx<Heartbeat>) -> LocalUs {
    LocalUs::try_from(cx.monotonic_us()).unwrap_or(LocalUs::MAX)
}

/// A watcher's view of one node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Watched {
    /// Whether the watcher believes that the node is alive.
    pub trusted: bool,
    /// When `trusted` last changed, by the watcher's clock.
    pub since: LocalUs,
    /// When the newest sign of life was sent, by the clock that stamped it; `None` before the first.
    pub newest: Option<LocalUs>,
    /// When it arrived, by the watcher's clock.
    pub heard_at: Option<LocalUs>,
    /// Arrival time minus sending time of the latest messages, oldest first.
    pub delays: Vec<LocalUs>,
    /// The last intervals between arrivals, the latest last, for a watcher that learns from them.
    pub intervals: Vec<LocalUs>,
    /// The freshness point: until when the newest sign of life counts, by the watcher's clock.
    pub fresh_until: LocalUs,
    /// The time of the watcher's first late look since the newest sign of life arrived, by its monotonic clock.
    pub late_look_at: Option<LocalUs>,
}

impl Watched {
    /// A node that is trusted until it had the time to be heard.
    pub(super) fn new(now: LocalUs, grace: LocalUs) -> Self {
        Self {
            trusted: true,
            since: now,
            newest: None,
            heard_at: None,
            delays: Vec::new(),
            intervals: Vec::new(),
            fresh_until: now.saturating_add(grace),
            late_look_at: None,
        }
    }

    /// The least delay that is remembered.
    pub fn least_delay(&self) -> Option<LocalUs> {
        self.delays.iter().copied().min()
    }

    fn set_trusted(&mut self, trusted: bool, now: LocalUs) {
        self.trusted = trusted;
        self.since = now;
    }
}

/// The timing of a watcher's checks, from which it detects its own pauses.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Looks {
    /// When it last looked.
    pub last: LocalUs,
    /// When it looked before that. It has since read all messages that had arrived by then.
    pub before_last: LocalUs,
    /// The time until which it suspends judgement.
    pub quiet_until: LocalUs,
}

impl Heartbeat {
    /// The clock by which silence is measured.
    pub(super) fn clock_us(&self, cx: &Cx<Self>) -> LocalUs {
        if self.variants.has(Variant::WallClock) { cx.now_us() } else { elapsed_us(cx) }
    }

    /// The initial timing of a watcher's checks: its start counts as the previous check.
    pub(super) fn first_look(&self, cx: &Cx<Self>) -> Looks {
        Looks { last: elapsed_us(cx), before_last: LocalUs::MIN, quiet_until: LocalUs::MIN }
    }

    /// Records a heartbeat or an acknowledgement, and moves the freshness point. Returns true if this ends a suspicion.
    pub(super) fn heard(&self, watched: &mut Watched, sent_at: LocalUs, now: LocalUs) -> bool {
        if watched.newest.is_some_and(|newest| sent_at <= newest) {
            return false;
        }
        watched.newest = Some(sent_at);
        if watched.delays.len() == DELAYS_MAX {
            watched.delays.remove(0);
        }
        let delay = now.saturating_sub(sent_at);
        watched.delays.push(delay);
        let expected = if self.variants.has(Variant::LateCounts) {
            now
        } else {
            sent_at.saturating_add(watched.least_delay().unwrap_or(delay))
        };
        let fresh_until = expected.saturating_add(span_us(self.timeout()));
        self.refresh(watched, fresh_until, now)
    }

    /// Records an arrival with its new freshness point. Returns true if this ends a suspicion.
    pub(super) fn refresh(&self, watched: &mut Watched, fresh_until: LocalUs, now: LocalUs) -> bool {
        watched.heard_at = Some(now);
        watched.fresh_until = fresh_until;
        watched.late_look_at = None;
        let ends_suspicion = !watched.trusted && now < fresh_until && !self.variants.has(Variant::NeverForgives);
        if ends_suspicion {
            watched.set_trusted(true, now);
        }
        ends_suspicion
    }

    /// Whether a watcher is suspending judgement because it was paused.
    pub(super) fn is_quiet(&self, looks: &Looks, cx: &Cx<Self>) -> bool {
        elapsed_us(cx) < looks.quiet_until
    }

    /// Whether a watcher that checks at the given interval sees that its check is much too late.
    pub(super) fn notices_pause(&self, looks: &Looks, every: Micros, cx: &Cx<Self>) -> bool {
        elapsed_us(cx) - looks.last > span_us(every) * 3 / 2 && !self.variants.has(Variant::BlamesOwnPause)
    }

    /// Begins a look of a watcher that checks at the given interval. A late look suspends its judgement: the missing
    /// messages may be waiting for it.
    pub(super) fn check_own_pace(&self, looks: &mut Looks, all: &mut [Watched], every: Micros, cx: &mut Cx<Self>) {
        let now = elapsed_us(cx);
        if self.notices_pause(looks, every, cx) {
            if !self.is_quiet(looks, cx) {
                cx.note(Note::WasAway { gap_us: now - looks.last });
            }
            looks.quiet_until = now.saturating_add(span_us(self.timeout()));
            for watched in all {
                watched.late_look_at.get_or_insert(now);
            }
        }
        looks.before_last = looks.last;
        looks.last = now;
    }

    /// Whether a watcher may judge a node now. A slow watcher is late at every look, but reads its messages in between.
    /// So it knows that a node was silent from one of its earlier looks to another.
    pub(super) fn may_judge(&self, looks: &Looks, watched: &Watched, cx: &Cx<Self>) -> bool {
        let is_long_silent = watched.late_look_at.is_some_and(|at| at + span_us(self.timeout()) <= looks.before_last);
        !self.is_quiet(looks, cx) || (is_long_silent && !self.edition.has(old::SLOW_WATCHER_NEVER_JUDGES))
    }

    /// Suspects a node when its newest sign of life is no longer fresh. True when it was trusted until now.
    pub(super) fn judge(&self, watched: &mut Watched, now: LocalUs) -> bool {
        if self.variants.has(Variant::OnlyTrusted) && !watched.trusted {
            return false;
        }
        let is_new = watched.trusted && now >= watched.fresh_until;
        if is_new {
            watched.set_trusted(false, now);
        }
        is_new
    }
}
