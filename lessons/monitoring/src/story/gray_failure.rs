//! Users cannot reach a server that passes its health checks, which only their own numbers show.
//!
//! In a card's pins, `seen` holds the world and the events since the previous card. One node stands for all users. Its
//! `log` has their latest requests, each as the server and whether it succeeded.

use super::{Card, S1, Script, at_monitor, at_users, heal, is_all_well, known_alert, knows, pin_operator};
use crate::MonitoringLesson as This;
use crate::parts::{all_answer, is_about_failures, is_alarmed, is_woken, target, users};
use crate::protocol::{Alert, MISSED, Message, Monitoring, Note, SCRAPE_EVERY, Variant};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crash, find_in_notes, given, inputs, is_down, noted, sent, track};

pub const SCRIPT: Script = Script::new(
    "gray-failure",
    track!("What a monitor can see", "监控器能看见什么", ["mode" = "signals"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("ask", |_, records| sent(records).any(|(_, message)| is_request(message)))
        .pins(|seen| vec![Some(Subject::node(seen.world.protocol().users())), seen.carrying(is_request)]),
    Card::new("measure", |_, records| sent(records).any(|(_, message)| is_sample(message)))
        .pins(|seen| vec![scrapes(seen), seen.carrying(is_sample), at_monitor(seen, "health")]),
    Card::new("gray", |world, _| is_gray(world))
        .act(cut_users)
        .fast_forward()
        .pins(|seen| vec![cut(seen, lost_server(seen.world)), at_users(seen, "answers"), at_monitor(seen, "health")]),
    Card::new("woken", |world, _| is_woken(world))
        .fast_forward()
        .pins(|seen| {
            vec![
                at_monitor(seen, "failures"),
                seen.carrying(|it| matches!(it, Message::Report { firing, .. } if !firing.is_empty())),
                pin_operator(seen),
            ]
        })
        .offer_replay(given!["variant" = "servers-only"], known_alert),
    Card::new("blind", |world, _| is_blind(world)).act(cut_monitor_from_users).fast_forward().pins(|seen| {
        vec![cut(seen, seen.world.protocol().monitor()), at_monitor(seen, "failures"), pin_operator(seen)]
    }),
    Card::new("clear", |world, _| is_all_well(world))
        .act(heal)
        .fast_forward()
        .pins(|seen| vec![at_users(seen, "answers"), at_monitor(seen, "failures"), pin_operator(seen)]),
    Card::new("crash", |world, _| is_down(world, S1) && knows(world, Alert::Silent { node: S1 }) && is_woken(world))
        .act(|world| crash(world, S1))
        .fast_forward()
        .pins(|seen| vec![seen.node(S1), at_users(seen, "answers"), pin_operator(seen)]),
    Card::new("restart", |_, records| {
        noted(records, |_, note| *note == Note::Resolved { alert: Alert::Silent { node: S1 } })
    })
    .act(restart)
    .fast_forward()
    .pins(|seen| vec![seen.fact(S1, "work"), at_monitor(seen, "restart")]),
];

fn is_request(message: &Message) -> bool {
    matches!(message, Message::Request { .. })
}

fn is_sample(message: &Message) -> bool {
    matches!(message, Message::Sample { .. })
}

/// Pins the scrapes of the last server and of the users only, which leaves room for the first server's answer.
fn scrapes(seen: &Seen<'_, Monitoring>) -> Option<Subject> {
    let monitoring = seen.world.protocol();
    let asked = [NodeId(monitoring.servers - 1), monitoring.users()];
    seen.messages(|it| asked.contains(&it.to) && matches!(it.payload, Message::Scrape { .. }))
}

/// Pins the cut link between the users and `other`. Pinning a lost message would hide the link's marks.
fn cut(seen: &Seen<'_, Monitoring>, other: NodeId) -> Option<Subject> {
    seen.once_card_reached(Subject::Link(seen.world.protocol().users(), other))
}

/// The server that users lose sight of: the second, where there are two.
fn lost_server(world: &World<Monitoring>) -> NodeId {
    NodeId(1_u16.min(world.protocol().servers - 1))
}

fn cut_users(world: &World<Monitoring>) -> Option<Input> {
    let (users_id, server) = (world.protocol().users(), lost_server(world));
    let is_open = world.network().cut(users_id, server).is_none();
    is_open.then_some(Input::Cut(users_id, server))
}

/// Whether a request has failed because its way is cut, while the monitor hears from everybody.
fn is_gray(world: &World<Monitoring>) -> bool {
    let (users_id, server) = (world.protocol().users(), lost_server(world));
    let last = users(world).and_then(|users| users.log.last());
    let has_failed = last == Some(&(server, false));
    has_failed && world.network().cut(users_id, server).is_some() && all_answer(world)
}

fn cut_monitor_from_users(world: &World<Monitoring>) -> Option<Input> {
    let (monitor, users_id) = (world.protocol().monitor(), world.protocol().users());
    let is_open = world.network().cut(monitor, users_id).is_none();
    is_open.then_some(Input::Cut(monitor, users_id))
}

/// Whether the operator knows of failures, and that there are no numbers any more.
fn is_blind(world: &World<Monitoring>) -> bool {
    let users_id = world.protocol().users();
    knows(world, Alert::Silent { node: users_id }) && is_woken(world)
}

fn restart(world: &World<Monitoring>) -> Option<Input> {
    is_down(world, S1).then(|| Input::node(S1, NodeFault::Restart))
}

// The options of "who-notices".
const NO_ALERT: usize = 0;
const ABOUT_SERVER: usize = 1;
const ABOUT_USERS: usize = 2;

// The options of "no-data".
const ALERT_ENDS: usize = 0;
const ALERT_GOES_ON: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Monitoring>> {
    vec![
        Question::<Monitoring>::new("who-notices")
            .asked_when(cuts_users_from_server)
            .options(|_| {
                vec![
                    Text::new("none within five seconds", "五秒内没有告警"),
                    Text::new("one about the server", "关于服务器的告警"),
                    Text::new("one about the users", "关于用户的告警"),
                ]
            })
            .answer(first_alert)
            .within(Micros::from_s(5))
            .otherwise(NO_ALERT),
        Question::<Monitoring>::new("no-data")
            .asked_when(|world, records| {
                let (users_id, monitor) = (world.protocol().users(), world.protocol().monitor());
                is_alarmed(world) && inputs(records).any(|input| *input == Input::Cut(monitor, users_id))
            })
            .options(|_| vec![Text::new("It ends.", "它会解除。"), Text::new("It goes on.", "它会持续。")])
            .answer(alert_without_data)
            .within(Micros::from_s(5))
            .otherwise(ALERT_GOES_ON),
    ]
}

fn cuts_users_from_server(world: &World<Monitoring>, records: &[Record<Monitoring>]) -> bool {
    let users_id = world.protocol().users();
    let is_server = |id: NodeId| id.0 < world.protocol().servers;
    inputs(records).any(|input| matches!(input, Input::Cut(from, to) if *from == users_id && is_server(*to)))
}

/// The option of the first alert: about a server, or about the users.
fn first_alert(world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Option<usize> {
    find_in_notes(records, |_, note| match note {
        Note::Fires { alert } if world.protocol().is_urgent(*alert) => Some(ABOUT_USERS),
        Note::Fires { .. } => Some(ABOUT_SERVER),
        _ => None,
    })
}

/// Whether the alert about failures ends or goes on, once the monitor gets no more samples from the users.
fn alert_without_data(world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Option<usize> {
    let ends = noted(records, |_, note| matches!(note, Note::Resolved { alert } if is_about_failures(*alert)));
    let missed_scrapes = target(world, world.protocol().users()).map_or(0, |target| target.missed);
    match ends {
        true => Some(ALERT_ENDS),
        // By now the users' last sample is stale, so an alert that ends for lack of data would have ended.
        false => (missed_scrapes > 2 * MISSED && is_alarmed(world)).then_some(ALERT_GOES_ON),
    }
}

/// The way from the users to healthy servers breaks, which only the users' numbers show.
fn playground() -> Playground<Monitoring> {
    let watch = Safeguard::new(
        (Text::new("Users watched too", "用户也受监控"), &[]),
        (Text::new("Only servers watched", "仅服务器受监控"), given!["variant" = "servers-only"]),
    );
    let scene = Text::new(
        "The monitor checks that each server answers it. It can also watch how many of the users' requests fail.",
        "监控器检查每台服务器是否答复。它还可以观察用户的请求有多少失败。",
    );
    // The start fills the monitor's window, and the wait fills it again with failures.
    Playground::new(watch, Micros::from_ms(3_000), outcome, explain)
        .start(scene, &[WaitMs(2_350)])
        .suggest(Text::new("Cut users off from servers", "切断用户与服务器的链路"), &[Do(cut_off), WaitMs(3_000)])
}

/// The monitor is in neither group, so it keeps its links.
fn cut_off(world: &World<Monitoring>) -> Option<Input> {
    let it = world.protocol();
    Some(Input::Partition(vec![vec![it.users()], it.server_ids().collect()]))
}

fn outcome(played: &Played<Monitoring>, lang: Lang) -> Outcome {
    let has = |is: fn(&Note) -> bool| played.notes().any(|(_, _, note)| is(note));
    // No request has failed before the start.
    let failed = users(played.world).map_or(0, |users| users.failed);
    if has(|note| matches!(note, Note::Woken { .. })) {
        let words = match failed {
            0 | 1 => say!(lang, "an alert wakes the operator", "告警叫醒了运维人员"),
            _ => say!(lang, "{failed} requests fail; the operator is woken", "{failed} 个请求失败，运维人员被叫醒"),
        };
        Outcome::new(true, words).keyed(failed > 1)
    } else if has(|note| *note == Note::MonitorMissing) {
        Outcome::neutral(say!(lang, "the operator notices that reports stopped", "运维人员发现报告中断"))
    } else if failed > 1 {
        Outcome::new(false, say!(lang, "{failed} requests fail; nobody is woken", "{failed} 个请求失败，无人被叫醒"))
            .keyed("failures")
    } else {
        Outcome::neutral(say!(lang, "nobody is woken", "无人被叫醒"))
    }
}

fn explain(played: &Played<Monitoring>, lang: Lang) -> Vec<Sentence> {
    let monitoring = played.world.protocol();
    let records = || played.records.iter().copied();
    let lost = records().find(|record| matches!(record.what, What::Lost { from, .. } if from == monitoring.users()));
    let Some(lost) = lost else {
        return Vec::new();
    };
    let words = say!(
        lang,
        "The servers are fine, but the users' requests are lost on the way to them.",
        "服务器一切正常，但用户的请求在半路上丢失了。"
    );
    let mut sentences = vec![Sentence::new(lost, monitoring.users(), words)];
    // The first message on a link that arrives so many of the monitor's rounds after the loss.
    let delivery_after = |way: (NodeId, NodeId), rounds: u64| {
        let mut later = records().filter(|record| record.at.0 > lost.at.0 + rounds * SCRAPE_EVERY.0);
        later.find(|record| matches!(record.what, What::Delivered { from, to, .. } if (from, to) == way))
    };
    if let Some(record) = delivery_after((S1, monitoring.monitor()), /* rounds */ 1) {
        let words = say!(
            lang,
            "The monitor reaches the servers by another path, so all health checks still pass.",
            "监控器经另一条路径访问服务器，所以健康检查仍然全部通过。"
        );
        sentences.push(Sentence::new(record, monitoring.monitor(), words));
    }
    let (end, words) = match monitoring.variants.has(Variant::ServersOnly) {
        true => (
            delivery_after((monitoring.monitor(), monitoring.operator()), /* rounds */ 4),
            say!(
                lang,
                "The monitor ignores the users' failures and reports no trouble. The operator sleeps on.",
                "监控器不看用户的失败数，报告一切正常，运维人员仍在休息。"
            ),
        ),
        false => (
            played.notes().find_map(|(record, _, note)| matches!(note, Note::Woken { .. }).then_some(record)),
            say!(
                lang,
                "The monitor also counts failures at the users. It sees too many, and wakes the operator.",
                "监控器还统计用户一侧的失败数，发现失败太多，于是叫醒运维人员。"
            ),
        ),
    };
    sentences.extend(end.map(|record| Sentence::new(record, monitoring.operator(), words)));
    sentences
}
