//! A supervisor restarts a worker, gives up when it fails too often, and is restarted itself.
//!
//! The root R supervises S1 and S2. S1 supervises the workers W1 to W3 (`FIRST` to `THIRD`), and S2 supervises W4. W2
//! keeps calling one incarnation of W1, so restarting W1 alone leaves it with a *dangling* reference.
//!
//! Each card has one pin for each sentence, and a sentence appears once its pin is `Some`. So `event.map(|_| subject)`
//! waits for an event, and then points at something else. The fact "number" is a worker's incarnation, "covers" is what
//! a strategy restarts, and "used" counts restarts.

use super::{Card, Script, fault, is_exit, is_kill, is_start, request, sent_by};
use crate::SelfHealingLesson as This;
use crate::parts::{
    FIRST, ROOT, Records, S1, SECOND, System, THIRD, all_run, clock, disk, in_service, is_dangling, is_in,
    is_root_down, process,
};
use crate::protocol::{CRASHES, Cause, Healing, Message, Note, Phase, Request, Strategy};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen, short};
use kit::{Question, find_in_notes, given, is_awake, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("supervisors", track!("Supervisors", "监督树", ["mode" = "supervisor"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("tree", |world, _| all_run(world))
        .pins(|seen| vec![sent_by(seen, ROOT, is_start), seen.messages(|it| it.from != ROOT && is_start(it.payload))]),
    Card::new("restarted", |world, records| {
        noted(records, |_, note| *note == Note::Up(FIRST)) && is_in(world, S1, Phase::Running)
    })
    .act(first_exit)
    .pins(|seen| {
        vec![
            sent_by(seen, FIRST, is_exit),
            sent_by(seen, S1, is_start).map(|_| Subject::fact(S1, "covers")),
            seen.fact(FIRST, "number"),
        ]
    }),
    Card::new("dangling", |world, _| is_dangling(world)).pins(|seen| {
        vec![
            sent_by(seen, SECOND, |it| matches!(it, Message::Call(_))).map(|_| Subject::fact(SECOND, "calls")),
            seen.fact(FIRST, "number"),
            sent_by(seen, FIRST, |it| matches!(it, Message::Return(_, REFUSED))).map(|_| Subject::node(SECOND)),
        ]
    }),
    Card::new("gives-up", on_note!(Note::Exited(S1)))
        .act(exit)
        .pins(|seen| vec![sent_by(seen, FIRST, is_exit), restarts_used(seen, S1), sent_by(seen, S1, is_exit)]),
    Card::new("renewed", on_note!(Note::Up(S1)))
        .pins(|seen| {
            vec![
                sent_by(seen, ROOT, is_start),
                sent_by(seen, S1, is_start).map(|_| Subject::Nodes(BRANCH.to_vec())),
                seen.fact(SECOND, "calls"),
            ]
        })
        .offer_replay(given!["variant" = "never-gives-up"], fate_of_calls)
        .compare_outcomes_after(Micros::from_s(2)),
    Card::new("strategy", |world, _| strategy(world) == Strategy::RestForOne)
        .act(|world| {
            let is_due = true;
            request(world, is_due, S1, Request::Strategy(Strategy::RestForOne))
        })
        .pins(|seen| vec![seen.fact(SECOND, "calls"), seen.fact(S1, "strategy"), seen.fact(S1, "covers")]),
    Card::new("rest", on_note!(Note::Up(THIRD))).act(exit).pins(|seen| {
        vec![
            sent_by(seen, S1, is_kill).or(sent_by(seen, FIRST, is_exit)),
            seen.nodes(&BRANCH),
            seen.fact(SECOND, "calls"),
        ]
    }),
    Card::new("root-down", |world, _| is_root_down(world))
        .act(|world| fault(world, FIRST, NodeFault::Lie(CRASHES)))
        .fast_forward()
        .pins(|seen| {
            vec![
                sent_by(seen, FIRST, is_exit).map(|_| Subject::node(FIRST)),
                restarts_used(seen, ROOT),
                seen.once_card_reached(Subject::Nodes((0..=ROOT.0).rev().map(NodeId).collect())),
            ]
        }),
];

/// The empty set of ready workers in [`Message::Endpoints`].
const NONE_READY: u32 = 0;
/// The result of a call to an incarnation that does not run.
const REFUSED: bool = false;
/// The workers of S1.
const BRANCH: [NodeId; 3] = [FIRST, SECOND, THIRD];

/// A supervisor's count of restarts, once any supervisor has given up.
fn restarts_used(seen: &Seen<'_, Healing>, id: NodeId) -> Option<Subject> {
    seen.noted(|note| *note == Note::GivesUp).map(|_| Subject::fact(id, "used"))
}

fn fate_of_calls(world: &System, lang: Lang) -> String {
    match process(world, SECOND).is_some_and(|it| it.refused) {
        true => say!(lang, "W2's calls are refused", "W2 的调用被拒绝"),
        false => say!(lang, "W2's calls are answered", "W2 的调用得到答复"),
    }
}

fn strategy(world: &System) -> Strategy {
    world.protocol().tree.strategy_of(S1, disk(world, S1))
}

/// The story's first exit waits until no earlier restart counts any more.
fn first_exit(world: &System) -> Option<Input> {
    let is_old = |id, at: &Micros| clock(world, id) - *at > world.protocol().tree.max_t;
    let has_no_recent_restart = |id| process(world, id).is_some_and(|it| it.restarts.iter().all(|at| is_old(id, at)));
    exit(world).filter(|_| has_no_recent_restart(S1) && has_no_recent_restart(ROOT))
}

fn exit(world: &System) -> Option<Input> {
    request(world, all_run(world), FIRST, Request::Exit)
}

// The options of "gives-up".
const GOES_ON: usize = 0;
const GIVES_UP: usize = 1;
// The options of "who-restarts".
const AT_MOST_W1: usize = 0;
const WORKERS_OF_S1: usize = 1;
const ALL_WORKERS: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Healing>> {
    vec![
        Question::<Healing>::new("gives-up")
            .asked_when(|world, records| is_repeat_crash(world, records) == Some(true))
            .options(|_| vec![Text::new("S1 does not give up", "S1 不放弃"), Text::new("S1 gives up", "S1 放弃")])
            .answer(|_, records| {
                find_in_notes(records, |node, note| match note {
                    Note::Starts(FIRST) => Some(GOES_ON),
                    Note::GivesUp if node == S1 => Some(GIVES_UP),
                    _ => None,
                })
            })
            .within(Micros::from_s(30))
            .otherwise(GOES_ON),
        Question::<Healing>::new("who-restarts")
            .asked_when(|world, records| {
                is_repeat_crash(world, records) == Some(false) && strategy(world) == Strategy::RestForOne
            })
            .options(|_| {
                vec![
                    Text::new("W1 at most", "至多只有 W1"),
                    Text::new("W1, W2 and W3", "W1、W2 和 W3"),
                    Text::new("all four workers", "全部四个工作进程"),
                ]
            })
            .answer(|_, records| {
                find_in_notes(records, |node, note| match note {
                    Note::Starts(FIRST) => Some(AT_MOST_W1),
                    Note::Kills(..) => Some(if node == S1 { WORKERS_OF_S1 } else { ALL_WORKERS }),
                    _ => None,
                })
            })
            .within(Micros::from_s(30))
            .otherwise(AT_MOST_W1),
    ]
}

/// Whether S1 remembers an earlier restart when W1 crashes. `None` unless W1 crashes in this step while S1 is up.
fn is_repeat_crash(world: &System, records: &Records) -> Option<bool> {
    let crashes = noted(records, |node, note| node == FIRST && *note == Note::Crashed);
    let supervisor = process(world, S1).filter(|_| crashes)?;
    Some(!supervisor.restarts.is_empty())
}

/// The lesson's playground uses probes, not supervisors: the database goes down, and the kubelet (K) kills healthy
/// workers only if their liveness check includes the database.
fn playground() -> Playground<Healing> {
    let check = Safeguard::new(
        (Text::new("Only worker checked", "检查仅含进程自身"), given!["mode" = "probes"]),
        (Text::new("Database checked too", "检查包含数据库"), given!["variant" = "dependency-in-liveness"]),
    );
    let scene = Text::new(
        "K restarts a worker that keeps failing its “alive?” check. That check should test only the worker, not the database that it needs.",
        "工作进程连续通不过存活检查，K 就重启它。这项检查应当只看进程自身，不看它依赖的数据库。",
    );
    let crash = Do(|world| Some(at_database(world, NodeFault::Crash)));
    let restart = Do(|world| Some(at_database(world, NodeFault::Restart)));
    // The outage outlasts three failed probes. Each wait ends between two rounds, when no message travels.
    Playground::new(check, Micros::from_s(4), outcome, explain)
        .start(scene, &[WaitMs(800)])
        .suggest(Text::new("Crash the database", "让数据库崩溃"), &[crash, WaitMs(4_100)])
        .suggest(Text::new("Bring the database back", "恢复数据库"), &[restart, WaitMs(4_000)])
}

fn at_database(world: &System, fault: NodeFault) -> Input {
    Input::node(world.protocol().database(), fault)
}

/// The number of workers that were killed for failing their checks.
fn killed(played: &Played<Healing>) -> u32 {
    let bits = played.notes().fold(0_u32, |bits, (_, _, note)| match note {
        Note::Kills(id, Cause::Liveness) => bits | 1 << id.0,
        _ => bits,
    });
    bits.count_ones()
}

/// The messages that were sent, in order.
fn sent<'a>(played: &Played<'a, Healing>) -> impl Iterator<Item = (&'a Record<Healing>, Message)> {
    played.records.iter().filter_map(|record| match &record.what {
        What::Sent { payload, .. } => Some((*record, **payload)),
        _ => None,
    })
}

fn first_kill<'a>(played: &Played<'a, Healing>) -> Option<&'a Record<Healing>> {
    played.notes().find_map(|(record, _, note)| matches!(note, Note::Kills(..)).then_some(record))
}

fn outcome(played: &Played<Healing>, lang: Lang) -> Outcome {
    let (world, killed) = (played.world, killed(played));
    let all = world.protocol().workers;
    // The balancer's list is stale while it hears nothing from K.
    let is_listed = |id: &NodeId| in_service(world) >> id.0 & 1 == 1;
    let serves = |id: &NodeId| is_listed(id) && is_in(world, *id, Phase::Running) && is_awake(world, *id);
    let serving = (0..all).map(NodeId).filter(serves).count();
    let words =
        say!(lang, "{killed} killed, {serving} of {all} in service", "终止 {killed} 个，{serving}/{all} 个在服务");
    // Killing a silent worker is no mistake, so a kill alone is not bad.
    let has_database_failed_check = sent(played).any(|(_, it)| matches!(it, Message::Health { live: false, .. }));
    let outcome = match (killed, serving == usize::from(all)) {
        (0, true) => Outcome::new(true, words),
        (1.., _) if has_database_failed_check => Outcome::new(false, words),
        _ => Outcome::neutral(words),
    };
    outcome.keyed("counts")
}

fn explain(played: &Played<Healing>, lang: Lang) -> Vec<Sentence> {
    let sentences = [explain_checks(played, lang), explain_kills(played, lang), explain_recovery(played, lang)];
    sentences.into_iter().flatten().collect()
}

fn explain_checks(played: &Played<Healing>, lang: Lang) -> Option<Sentence> {
    let (record, live) = sent(played).find_map(|(record, message)| match message {
        Message::Health { live, ready, .. } if !ready => Some((record, live)),
        _ => None,
    })?;
    let words = match live {
        true => say!(
            lang,
            "Without the database the workers are not ready to serve, but they still count as alive.",
            "没有数据库，工作进程无法就绪，但仍能通过存活检查。"
        ),
        false => say!(
            lang,
            "The workers are healthy, but fail the check because the database did not answer.",
            "工作进程本身健康，却因数据库没有答复而通不过存活检查。"
        ),
    };
    Some(Sentence::new(record, record.node()?, words))
}

/// Says whether K kills, at the round of probes in which failed checks reach the threshold.
fn explain_kills(played: &Played<Healing>, lang: Lang) -> Option<Sentence> {
    let healing = played.world.protocol();
    let mut rounds = sent(played).filter(|(_, it)| matches!(it, Message::Endpoints(_, NONE_READY)));
    let round = rounds.nth(usize::from(healing.probing.threshold) - 1);
    let record = first_kill(played).or(round.map(|(record, _)| record))?;
    let words = match killed(played) {
        0 => say!(
            lang,
            "K kills none of them: restarting a worker would not repair the database.",
            "K 不终止任何进程：重启工作进程修不好数据库。"
        ),
        count => say!(
            lang,
            "K kills and restarts {count} of the healthy workers. But starting needs data from the database.",
            "K 终止并重启 {count} 个健康的进程，可启动时必须从数据库加载数据。"
        ),
    };
    Some(Sentence::new(record, healing.kubelet(), words))
}

/// Says what happens once the database is back. A learner may bring it back before K kills, or before a probe fails.
fn explain_recovery(played: &Played<Healing>, lang: Lang) -> Option<Sentence> {
    let healing = played.world.protocol();
    let mut records = played.records.iter().copied();
    let database_boot = records.find(|it| matches!(it.what, What::Booted { .. }))?;
    if let Some(kill) = first_kill(played) {
        // A starting worker asks the database for its data (`Job`) only once. If that message is lost, it is stuck.
        let is_stuck = sent(played).find(|(_, it)| matches!(it, Message::Job(_))).is_some_and(|(job, _)| {
            let mut later = played.records.iter().filter(|it| it.at > job.at);
            later.any(|it| matches!(it.what, What::Lost { .. }))
        });
        let words = match is_stuck {
            true => say!(
                lang,
                "The database is back, but missed their requests for data. They hang until K restarts them again.",
                "数据库恢复了，但加载请求已在宕机时丢失。这些进程只能等 K 再次重启。"
            ),
            false => say!(
                lang,
                "The database is back, but the killed workers are not. The restarts prolong the outage.",
                "数据库恢复了，被终止的进程却还没启动完。重启反而延长了故障。"
            ),
        };
        let later = if kill.at > database_boot.at { kill } else { database_boot };
        return Some(Sentence::new(later, healing.database(), words));
    }
    // Service resumes with the first list of ready workers that follows an empty one.
    let (record, _) = sent(played)
        .skip_while(|(_, it)| !matches!(it, Message::Endpoints(_, NONE_READY)))
        .find(|(_, it)| matches!(it, Message::Endpoints(_, ready) if *ready != NONE_READY))?;
    let took = short(record.at - database_boot.at);
    let words = say!(
        lang,
        "The workers kept running, so service resumes {took} after the database is back.",
        "工作进程一直在运行，所以数据库恢复 {took} 后，服务就恢复了。"
    );
    Some(Sentence::new(record, healing.balancer(), words))
}
