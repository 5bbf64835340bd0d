//! An outage burns the error budget fast and a leak burns it slowly, and each has its own alert.
//!
//! The *budget* is the share of requests that may fail. A *leak* is a small, steady share of failures: `Lie(n)` makes a
//! server fail n % of its requests. In a card's pins, `seen` holds the world and the events since the previous card.

use super::{Card, S1, Script, at_monitor, at_users, heal, is_all_well, known_alert, knows, pin_operator};
use crate::MonitoringLesson as This;
use crate::parts::{HONEST, firing, target, users};
use crate::protocol::{Alert, Monitoring, Note, Rule};
use engine::i18n::Text;
use engine::sim::{Input, Lie, Micros, NodeFault, Record, World};
use kit::session::{Params, Prediction};
use kit::{Question, find_in_notes, given, inputs, track};

pub const SCRIPT: Script =
    Script::new("budget", track!("An error budget", "错误预算", ["mode" = "budget"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("spend", |world, _| {
        target(world, world.protocol().users()).is_some_and(|target| !target.samples.is_empty())
    })
    .pins(|seen| vec![at_users(seen, "promise"), at_users(seen, "budget"), at_monitor(seen, "long")]),
    Card::new("outage", |world, _| is_out(world))
        .act(cut_off_users)
        .fast_forward()
        .pins(|seen| vec![at_users(seen, "failing"), at_users(seen, "burn")]),
    Card::new("fast", |world, _| knows(world, Alert::FastBurn))
        .fast_forward()
        .pins(|seen| vec![at_monitor(seen, "long"), pin_operator(seen)]),
    Card::new("repaired", |world, _| is_served(world)).act(heal).fast_forward().pins(|seen| {
        let monitoring = seen.world.protocol();
        let servers: Vec<_> = monitoring.server_ids().collect();
        vec![seen.links(&[monitoring.users()], &servers), at_monitor(seen, "short"), at_monitor(seen, "long")]
    }),
    Card::new("reset", |world, _| is_all_well(world))
        .fast_forward()
        .pins(|seen| vec![at_monitor(seen, "short"), at_monitor(seen, "long"), pin_operator(seen)])
        .offer_replay(given!["variant" = "one-window"], known_alert),
    Card::new("leak", |world, _| is_leaking(world))
        .act(leak)
        .fast_forward()
        .pins(|seen| vec![seen.fact(S1, "work"), at_users(seen, "burn"), at_monitor(seen, "long")]),
    Card::new("slow", |world, _| knows(world, Alert::SlowBurn))
        .fast_forward()
        .pins(|seen| vec![at_monitor(seen, "long"), at_monitor(seen, "longest"), pin_operator(seen)]),
];

fn cut_off_users(world: &World<Monitoring>) -> Option<Input> {
    let monitoring = world.protocol();
    let is_open = world.network().cuts().next().is_none();
    let groups = vec![vec![monitoring.users()], monitoring.server_ids().collect()];
    is_open.then_some(Input::Partition(groups))
}

/// Whether requests fail because users are cut off.
fn is_out(world: &World<Monitoring>) -> bool {
    let is_cut = world.network().cuts().next().is_some();
    is_cut && users(world).is_some_and(|users| users.failed > 0)
}

/// Whether users are answered well again.
fn is_served(world: &World<Monitoring>) -> bool {
    let is_open = world.network().cuts().next().is_none();
    let last = users(world).and_then(|users| users.log.last());
    is_open && last.is_some_and(|(_, ok)| *ok)
}

/// Makes S1 fail enough requests that a tenth of all fail. It waits until the fast alert's long window is below its
/// limit again, or that alert could fire once more.
fn leak(world: &World<Monitoring>) -> Option<Input> {
    let monitoring = world.protocol();
    let is_honest = world.slot(S1).is_some_and(|slot| slot.lie == HONEST);
    let samples = &target(world, monitoring.users())?.samples;
    let may_exceed_limit = |rule: &Rule| {
        let long_window_only = Rule { short: rule.long, ..*rule };
        monitoring.holds(&long_window_only, samples) != Some(false)
    };
    // The first rule is that of the fast alert.
    let is_quiet = firing(world).is_empty() && !monitoring.rules().first().is_some_and(may_exceed_limit);
    // S1 gets only its share of the requests, so it must fail 10 % for each server.
    let lie = Lie(monitoring.servers * 10);
    (is_honest && is_quiet).then(|| Input::node(S1, NodeFault::Lie(lie)))
}

/// Whether a request has failed at the server that lies.
fn is_leaking(world: &World<Monitoring>) -> bool {
    let lies = world.slot(S1).is_some_and(|slot| slot.lie != HONEST);
    let last = users(world).and_then(|users| users.log.last());
    lies && last == Some(&(S1, false))
}

// The options of "how-soon".
const AT_ONCE: usize = 0;
const AFTER_SECONDS: usize = 1;
const LATER_OR_NEVER: usize = 2;

// The options of "which-alert".
const NO_ALERT: usize = 0;
const FAST_ALERT: usize = 1;
const SLOW_ALERT: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Monitoring>> {
    vec![
        Question::<Monitoring>::new("how-soon")
            .asked_when(begins_first_outage)
            .options(|_| {
                vec![
                    Text::new("at once", "立刻"),
                    Text::new("after one to four seconds", "一到四秒之后"),
                    Text::new("later, or never", "更晚，或者不会发出"),
                ]
            })
            .answer(how_soon)
            .within(Micros::from_s(15))
            .otherwise(LATER_OR_NEVER),
        Question::<Monitoring>::new("which-alert")
            .asked_when(|_, records| {
                inputs(records).any(|input| matches!(input, Input::Node(_, NodeFault::Lie(lie)) if lie.0 > 0))
            })
            .options(|_| {
                vec![
                    Text::new("none within a minute", "一分钟内没有告警"),
                    Text::new("the fast one", "快速告警"),
                    Text::new("the slow one", "慢速告警"),
                ]
            })
            .answer(|_, records| {
                find_in_notes(records, |_, note| match note {
                    Note::Fires { alert: Alert::FastBurn } => Some(FAST_ALERT),
                    Note::Fires { alert: Alert::SlowBurn } => Some(SLOW_ALERT),
                    _ => None,
                })
            })
            .within(Micros::from_s(60))
            .otherwise(NO_ALERT),
    ]
}

/// The option for how long users had been affected when the fast alert fired, derived from the number of failed
/// requests.
fn how_soon(world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Option<usize> {
    let fires = |note: &Note| matches!(note, Note::Fires { alert: Alert::FastBurn }).then_some(());
    find_in_notes(records, |_, note| fires(note))?;
    let suffered = Micros(users(world)?.failed * world.protocol().ask_every.0);
    Some(match suffered {
        short if short < Micros::from_s(1) => AT_ONCE,
        some if some < Micros::from_s(4) => AFTER_SECONDS,
        _ => LATER_OR_NEVER,
    })
}

/// Whether a partition cuts the users off from every server. Earlier failures would mislead [`how_soon`].
fn begins_first_outage(world: &World<Monitoring>, records: &[Record<Monitoring>]) -> bool {
    let monitoring = world.protocol();
    inputs(records).any(|input| matches!(input, Input::Partition(_)))
        && monitoring.server_ids().all(|id| world.network().cut(monitoring.users(), id).is_some())
        && users(world).is_some_and(|users| users.failed == 0)
}
