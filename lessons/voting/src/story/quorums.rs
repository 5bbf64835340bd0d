//! Read and write quorums overlap, so a read finds an update that some copies have missed.
//!
//! A *copy* is a replica, which the protocol calls a representative. An update first *inquires* the current version
//! from a read quorum, and *passes* once a write quorum agrees. The story crashes a minority, updates without it,
//! restarts it, and reads.

use super::{Card, Script, delay};
use crate::protocol::quorum::{Message, Note, Quorum, Reply, Request as Operation, Version};
use crate::protocol::{Request, Voting};
use crate::quorum::plates::disk;
use crate::quorum::{copies_down, copies_up, replied, somebody_is_down, waiting};
use crate::{Mode, ModePicture, Record, VotingLesson as This, World};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, LinkTo, Micros, NodeFault, NodeId, What, sort_few};
use kit::scene::{SceneSet, Subject};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::story::Pins;
use kit::session::{Lesson, Params, Prediction, Seen};
use kit::{Question, ask, distinct, everybody_runs, given, track};

pub const SCRIPT: Script = Script::new(
    "quorums",
    track!("Quorum: make sets of votes overlap", "法定人数：让两组选票相交", ["mode" = "quorum", "story" = "usual"]),
    CARDS,
    questions,
)
.chosen_if(|params| matches!(This::protocol(params), Voting::Quorum(_)))
.playground(playground);

/// How much the updates of the story add.
const ADDED: u32 = 10;

const CARDS: &[Card] = &[
    Card::new("copies", everybody_runs).pins(|seen| {
        let clients = Quorum::of(seen.world).map(|it| Subject::Nodes(it.client_ids().collect()));
        vec![Some(Subject::Facts(copies(seen), "copy")), Some(Subject::Nodes(copies(seen))), clients]
    }),
    Card::new("inquire", update_asked).act(add).pins(|seen| {
        let inquiries = seen.all_carrying(|it| matches!(Quorum::message_of(it), Some(Message::Inquire { .. })));
        vec![inquiries, client_fact(seen, "votes")]
    }),
    Card::new("knows", |_, records| Quorum::noted(records, |note| matches!(note, Note::Knows { .. }))).pins(|seen| {
        vec![
            // The first copy stands so near the client that a label would hide its arrow.
            copies(seen).into_iter().skip(1).find_map(|id| answer(seen, id)).or_else(|| answer(seen, S1)),
            sets(seen).first().and_then(|set| seen.facts(&set.nodes, "copy")),
            client_fact(seen, "found"),
        ]
    }),
    Card::new("agree", |_, records| Quorum::noted(records, |note| matches!(note, Note::Agreed { .. }))).pins(|seen| {
        let agreeing_copy = seen.noted(|note| matches!(Quorum::note_of(note), Some(Note::Agreed { .. })));
        let asking = seen.message(|it| {
            matches!(Quorum::message_of(it.payload), Some(Message::Ask { .. }))
                && agreeing_copy.is_none_or(|id| id == it.to)
        });
        vec![asking, agreeing_copy.map(|id| Subject::fact(id, "agreed")), agreeing_copy.map(Subject::node)]
    }),
    Card::new("pass", |_, records| passed(records)).pins(|seen| {
        let quorums = sets(seen).iter().filter(|set| !set.nodes.is_empty()).count();
        let write_quorum = Subject::Set(quorums.saturating_sub(1));
        vec![client_fact(seen, "votes"), seen.once_card_reached(write_quorum)]
    }),
    Card::new("crash", is_minority_down).act(crash).pins(|seen| vec![seen.nodes(&down(seen)), seen.nodes(&up(seen))]),
    Card::new("pass-on", |world, records| somebody_is_down(world) && passed(records))
        .act(add)
        .pins(|seen| {
            vec![seen.facts(&up(seen), "agreed"), client_fact(seen, "passed"), seen.facts(&down(seen), "copy")]
        })
        .offer_replay(given!["w" = 5], updates_passed)
        .compare_outcomes_after(Micros::from_ms(500)),
    Card::new("stale", |world, records| copies_differ(world) && matches!(replied(records), Some(Reply::Value(..))))
        .act(restart_then_read)
        .pins(stale_pins),
];

/// The index of the read quorum in [`sets`].
const READ_QUORUM: usize = 0;

/// Pins on the outdated copies, on the copies that are in both quorums, and on the read quorum.
fn stale_pins(seen: &Seen<'_, Voting>) -> Pins {
    let (all, drawn) = (copies(seen), sets(seen));
    let version = |id: &NodeId| disk(seen.world, *id).map(|disk| disk.version);
    let newest = all.iter().filter_map(version).max();
    let old: Vec<NodeId> = all.iter().copied().filter(|id| version(id) < newest).collect();
    let is_shared = |id: &NodeId| drawn.iter().all(|set| set.nodes.is_empty() || set.nodes.contains(id));
    let shared: Vec<NodeId> = all.into_iter().filter(is_shared).collect();
    let overlap = if shared.is_empty() { Subject::Set(READ_QUORUM) } else { Subject::Facts(shared, "shared") };
    vec![seen.facts(&old, "copy"), seen.once_card_reached(overlap), seen.once_card_reached(Subject::Set(READ_QUORUM))]
}

fn copies(seen: &Seen<'_, Voting>) -> Vec<NodeId> {
    Quorum::of(seen.world).map_or_else(Vec::new, |it| it.representative_ids().collect())
}

fn down(seen: &Seen<'_, Voting>) -> Vec<NodeId> {
    copies_down(seen.world).collect()
}

fn up(seen: &Seen<'_, Voting>) -> Vec<NodeId> {
    copies_up(seen.world).collect()
}

/// The sets that the stage draws, in this order where present: the read quorum, the write quorum, and a remark,
/// which has no nodes. Their labels are not used here, so any language will do.
fn sets(seen: &Seen<'_, Voting>) -> Vec<SceneSet> {
    Quorum::of(seen.world).map_or_else(Vec::new, |it| it.sets(seen.world, Lang::En))
}

fn client_fact(seen: &Seen<'_, Voting>, name: &'static str) -> Option<Subject> {
    // The clients' ids follow those of the copies.
    let first_client = NodeId(Quorum::of(seen.world)?.representatives());
    seen.fact(first_client, name)
}

fn answer(seen: &Seen<'_, Voting>, id: NodeId) -> Option<Subject> {
    seen.message(|it| {
        it.from == id && it.arrived && matches!(Quorum::message_of(it.payload), Some(Message::Have { .. }))
    })
}

fn updates_passed(world: &World, lang: Lang) -> String {
    let clients = Quorum::of(world).into_iter().flat_map(|it| it.client_ids());
    let passed: usize = clients.filter_map(|id| disk(world, id)).map(|disk| disk.passed.len()).sum();
    say!(lang, "updates passed: {passed}", "通过了 {passed} 次更新")
}

fn update_asked(_: &World, records: &[Record]) -> bool {
    Quorum::requests(records).any(|request| *request != Operation::Read)
}

fn read_asked(records: &[Record]) -> bool {
    Quorum::requests(records).any(|request| *request == Operation::Read)
}

fn passed(records: &[Record]) -> bool {
    Quorum::noted(records, |note| matches!(note, Note::Passed { .. }))
}

/// Gives the first client this request, unless it is busy.
fn request(world: &World, request: Operation) -> Option<Input> {
    let mut clients = Quorum::of(world)?.client_ids();
    let free = clients.next().filter(|id| waiting(world, *id).is_none())?;
    Some(ask(free, &Request::Quorum(request)))
}

fn add(world: &World) -> Option<Input> {
    request(world, Operation::Add(ADDED))
}

/// True once enough representatives are down that the rest have only just enough votes.
fn is_minority_down(world: &World, _: &[Record]) -> bool {
    let all = Quorum::of(world).map_or(1, Quorum::representatives);
    let largest_minority = (usize::from(all) - 1) / 2;
    copies_down(world).count() >= largest_minority
}

/// Crashes the next representative once no client has a request in progress.
fn crash(world: &World) -> Option<Input> {
    let mut clients = Quorum::of(world)?.client_ids();
    let busy = clients.any(|id| waiting(world, id).is_some());
    let next = copies_up(world).next()?;
    (!busy).then(|| Input::node(next, NodeFault::Crash))
}

/// The distinct versions of the running copies, with their values, oldest first.
fn versions(world: &World) -> Vec<(Version, u64)> {
    let slots = copies_up(world).filter_map(|id| world.slot(id));
    let mut all = distinct(slots.map(|slot| (slot.disk.quorum.version, slot.disk.quorum.value)));
    sort_few(&mut all);
    all
}

fn copies_differ(world: &World) -> bool {
    versions(world).len() > 1
}

/// Restarts a crashed representative, or else reads. Waits until no messages are in flight, so that the restarted
/// node does not learn what it missed.
fn restart_then_read(world: &World) -> Option<Input> {
    if !world.in_flight().is_empty() {
        return None;
    }
    match copies_down(world).next() {
        Some(id) => Some(Input::node(id, NodeFault::Restart)),
        None => request(world, Operation::Read),
    }
}

fn questions(_: &Params) -> Vec<Prediction<Voting>> {
    let update = |world: &_, records: &_| update_asked(world, records) && somebody_is_down(world);
    let read = |world: &_, records: &_| read_asked(records) && copies_differ(world);
    let passes = |_: &_, records: &_| {
        let passes = |reply| matches!(reply, Reply::Passed(..));
        replied(records).map(|reply| if passes(reply) { PASSES } else { DOES_NOT_PASS })
    };
    let returned = |world: &_, records: &_| match replied(records)? {
        Reply::Value(version, _) => Some(if is_newest(world, version) { NEWEST_VERSION } else { OLDER_OR_NONE }),
        _ => None,
    };
    vec![
        Question::<Voting>::new("minority-down")
            .asked_when(update)
            .options(whether_it_passes)
            .answer(passes)
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Voting>::new("stale-copy")
            .asked_when(read)
            .options(which_version)
            .answer(returned)
            .within(Micros::from_s(10))
            .otherwise(OLDER_OR_NONE),
    ]
}

// The indexes of `whether_it_passes`.
const PASSES: usize = 0;
const DOES_NOT_PASS: usize = 1;

fn whether_it_passes(_: &World) -> Vec<Text> {
    vec![
        Text::new("yes, the others have enough votes", "会，其余副本的票足够"),
        Text::new("no, it ends up with too few votes", "不会，它最终凑不够票"),
    ]
}

// The indexes of `which_version`.
const OLDER_OR_NONE: usize = 0;
const NEWEST_VERSION: usize = 1;

fn which_version(_: &World) -> Vec<Text> {
    vec![
        Text::new("an older version, or nothing", "较旧的版本，或者没有结果"),
        Text::new("the newest version", "最新的版本"),
    ]
}

fn is_newest(world: &World, version: Version) -> bool {
    world.slots().iter().all(|slot| slot.disk.quorum.version <= version)
}

const S1: NodeId = NodeId(0);
const S4: NodeId = NodeId(3);
const S5: NodeId = NodeId(4);
const CLIENT: NodeId = NodeId(5);

/// Two copies miss an update and then answer first. A read waits for three answers, or for two.
fn playground() -> Playground<Voting> {
    let overlap = Safeguard::new(
        (Text::new("3 of 5 copies per read", "三副本读取"), given!["mode" = "quorum"]),
        (Text::new("2 of 5 copies per read", "双副本读取"), given!["r" = 2]),
    );
    let scene = Text::new(
        "Five copies store x. An update needs three. A read takes the newest of its first answers. The fastest copies, S4 and S5, have crashed.",
        "五个副本保存 x，更新需要三个同意。读取在最先到的答复中取最新的版本。答复最快的 S4 和 S5 已经崩溃。",
    );
    let start = [
        WaitMs(1),
        Do(|_| Some(delay(LinkTo::All, 20))),
        Do(|_| Some(delay(LinkTo::OneWay(S4, CLIENT), 10))),
        Do(|_| Some(delay(LinkTo::OneWay(S5, CLIENT), 10))),
        Do(|_| Some(Input::node(S4, NodeFault::Crash))),
        Do(|_| Some(Input::node(S5, NodeFault::Crash))),
        WaitMs(9),
    ];
    let add = Do(|_| Some(ask(CLIENT, &Request::Quorum(Operation::Add(10)))));
    let restart = [
        Do(|_| Some(Input::node(S4, NodeFault::Restart))),
        Do(|_| Some(Input::node(S5, NodeFault::Restart))),
        WaitMs(5),
    ];
    let read = Do(|_| Some(ask(CLIENT, &Request::Quorum(Operation::Read))));
    Playground::new(overlap, Micros::from_ms(45), outcome, explain)
        .asks(Text::new("How many copies must a read hear from?", "读取需要几个副本答复？"))
        .start(scene, &start)
        .suggest(Text::new("Add 10 to x", "给 x 加 10"), &[add, WaitMs(105)])
        .suggest(Text::new("Restart S4 and S5", "重启 S4 和 S5"), &restart)
        .suggest(Text::new("Read x", "读取 x"), &[read, WaitMs(45)])
}

/// Judges the latest read by the updates that had passed when it began.
fn outcome(played: &Played<Voting>, lang: Lang) -> Outcome {
    let (mut newest, mut read) = (0, None);
    let mut newest_at_start = vec![0; played.world.slots().len()];
    for record in &played.records {
        match &record.what {
            What::Invoked { node, .. } => newest_at_start[node.index()] = newest,
            What::Replied { node, reply: Some(reply), .. } => match Quorum::reply_of(reply) {
                Some(&Reply::Passed(version, _)) => newest = version.max(newest),
                Some(&Reply::Value(version, value)) => {
                    let is_fresh = version >= newest_at_start[node.index()];
                    read = Some((is_fresh, value));
                }
                _ => {}
            },
            _ => {}
        }
    }
    match read {
        Some((is_fresh, value)) if is_fresh => {
            Outcome::new(true, say!(lang, "the read was up to date: x={value}", "读到当时的最新值 {value}"))
        }
        Some((_, value)) => {
            Outcome::new(false, say!(lang, "the read missed an update: x={value}", "漏掉了更新，读到旧值 {value}"))
        }
        None => Outcome::neutral(say!(lang, "nothing was read so far", "尚未读到值")),
    }
}

/// A sentence for each suggested act: the update, the restart and the read.
fn explain(played: &Played<Voting>, lang: Lang) -> Vec<Sentence> {
    let (mut sentences, mut newest) = (Vec::new(), 0);
    for &record in &played.records {
        let (node, words) = match &record.what {
            What::Noted { note, .. } => {
                let Some(&Note::Passed { version, value, votes, .. }) = Quorum::note_of(note) else {
                    continue;
                };
                newest = version;
                (
                    S1,
                    say!(
                        lang,
                        "The update passes with {votes} of 5 copies: x={value} is version {version}.",
                        "{votes} 个副本同意，更新通过：版本 {version} 的值是 {value}。"
                    ),
                )
            }
            // S4 and S5 restart together, so S5 stands for both. Version 0 means no update yet.
            What::Booted { node: S5 } if newest == 0 => (
                S5,
                say!(lang, "S4 and S5 are back. They have missed no update.", "S4 和 S5 恢复运行，没有错过任何更新。"),
            ),
            What::Booted { node: S5 } => (
                S5,
                say!(
                    lang,
                    "S4 and S5 are back, but they missed the update and keep the old value.",
                    "S4 和 S5 恢复运行，但错过了更新，保存的仍是旧值。"
                ),
            ),
            What::Replied { reply: Some(reply), .. } => match (Quorum::of(played.world), Quorum::reply_of(reply)) {
                (Some(quorum), Some(&Reply::Value(version, value))) => {
                    (CLIENT, describe_read(quorum, (version, value), newest, lang))
                }
                _ => continue,
            },
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn describe_read(quorum: &Quorum, (version, value): (u64, u64), newest: u64, lang: Lang) -> String {
    let (r, w) = (quorum.r(), quorum.w());
    if newest == 0 {
        say!(lang, "Nothing has been updated yet, so the read finds x={value}.", "还没有任何更新，所以读到 {value}。")
    } else if version < newest {
        say!(
            lang,
            "The first {r} answers include none of the {w} updated copies, so the read finds x={value}.",
            "最先答复的 {r} 个副本都不在已更新的 {w} 个之中，所以读到 {value}。"
        )
    } else if r + w > quorum.votes_all() {
        say!(
            lang,
            "Any {r} copies include one of those {w}, so the read finds the newest version: x={value}.",
            "任取 {r} 个副本，必有一个在那 {w} 个之中，所以读到最新值 {value}。"
        )
    } else {
        say!(
            lang,
            "This time the first {r} answers include an updated copy, so the read finds x={value}.",
            "这次最先答复的 {r} 个副本中恰好有已更新的，所以读到 {value}。"
        )
    }
}
