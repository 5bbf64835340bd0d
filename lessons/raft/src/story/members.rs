//! A spare catches up from a snapshot, and replaces a server that failed (thesis chapters 4 and 5).
//!
//! S1 leads S1 to S4, and S5 is the spare. A snapshot is taken after every four entries. The log becomes:
//! - index 1: S1's no-op;
//! - 2 to 5: C1's first four requests, which write x = 1 to 4 while S5 is down. Then S2 fails, and S5 catches up;
//! - 6 and 7: S5 joins, and S2 leaves;
//! - 8 and 9: x = 5 and x = 6. The second snapshot now covers both changes, so it must list the members;
//! - 10: x = 7, after S3 has failed too. This write commits only if S5 still counts as a member.
//!
//! A card's `act` is called repeatedly, and each helper returns `None` once its input has had its effect. So a
//! chain of `or_else` is a sequence of inputs. `log_cells` and `Subject::Cells` pin log entries by server and
//! index.

use super::parts::{
    AtIndex, C1, InTerm, Nth, S1, S2, S3, S4, S5, X, all_servers, ask_put, asked, campaign, down, elected,
    ensure_running, fits_story, fix_delays, has_acked, heartbeat, is_served, log, log_cells, put, request, requests,
    restart, time_out,
};
use super::{Card, Script};
use crate::RaftLesson as This;
use crate::outlook::Reach;
use crate::protocol::{Change, Command, Index, Note, Raft};
use crate::setup::{LEADER_ROLE, Story};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::playground::Move::{self, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, ask, crash, everybody_runs, given, is_awake, no_or_yes, track};

pub const SCRIPT: Script = Script::new(
    "members",
    track!(
        "Replacing a server",
        "替换服务器",
        ["story" = "members", "nodes" = 5, "membership" = "on", "snapshot_after" = 4]
    ),
    CARDS,
    questions,
)
.chosen_if(|params| fits_story(params, Story::Members, CLIENTS_NEEDED))
.demonstration_only()
.gives_away_tasks(&["replace-server", "needs-snapshot"])
.recommends_tasks(&["break-members", "break-snapshot", "break-roster"])
.fallback_pin(all_servers)
.playground(playground);

// The direction of a membership change.
const JOINS: bool = true;
const LEAVES: bool = false;

/// The index, among the sets on the stage, of a majority of the old members.
const OLD_MAJORITY_SET: usize = 0;

const CLIENTS_NEEDED: u16 = 1;

const CARDS: &[Card] = &[
    Card::new("members-start", everybody_runs).pins(|seen| vec![seen.nodes(&[S1, S2, S3, S4]), seen.node(S5)]),
    Card::new("members-log", |world, _| is_served(world, C1, Nth(2)))
        .act(|world| {
            crash(world, S5)
                .or_else(|| campaign(world, S1, InTerm(1)))
                .or_else(|| request(world, C1, Nth(1), S1, put(1)))
                .or_else(|| request(world, C1, Nth(2), S1, put(2)))
        })
        .pins(|seen| {
            vec![
                down(seen, S5),
                elected(seen, S1).map(|_| Subject::Cells(vec![(S1, 1)])),
                log_cells(seen, &[S1], &[2, 3]),
            ]
        }),
    Card::new("members-snapshot", |world, _| is_served(world, C1, Nth(4)))
        .act(|world| request(world, C1, Nth(3), S1, put(3)).or_else(|| request(world, C1, Nth(4), S1, put(4))))
        .pins(|seen| vec![log_cells(seen, &[S3], &[4, 5]), log_cells(seen, &[S1], &[4])]),
    Card::new("members-fails", |world, _| world.node(S2).is_none() && world.node(S5).is_some())
        .act(|world| crash(world, S2).or_else(|| ensure_running(world, S5)))
        .pins(|seen| vec![down(seen, S2), log_cells(seen, &[S5], &[1])]),
    Card::new("members-caught-up", |world, _| has_acked(world, S5, AtIndex(5)))
        .pins(|seen| vec![log_cells(seen, &[S5, S1], &[4]), log_cells(seen, &[S5], &[5]), seen.node(S5)]),
    Card::new("members-join", |world, _| is_served(world, C1, Nth(5)))
        .act(|world| request(world, C1, Nth(5), S1, change(S5, JOINS)))
        .pins(|seen| {
            vec![log_cells(seen, &[S1], &[5]), log_cells(seen, &[S5, S1, S3, S4], &[6]), seen.fact(S1, "members")]
        }),
    Card::new("members-leave", |world, _| is_served(world, C1, Nth(6)))
        .act(|world| request(world, C1, Nth(6), S1, change(S2, LEAVES)))
        .pins(|seen| {
            vec![log_cells(seen, &[S1], &[6, 7]), seen.once_card_reached(Subject::Set(OLD_MAJORITY_SET)), seen.node(S3)]
        }),
    Card::new("members-kept", |world, _| is_served(world, C1, Nth(8)))
        .act(|world| request(world, C1, Nth(7), S1, put(5)).or_else(|| request(world, C1, Nth(8), S1, put(6))))
        .pins(|seen| vec![log_cells(seen, &[S1], &[8]), seen.fact(S1, "members")]),
    Card::new("members-survive", |world, _| is_served(world, C1, Nth(9)))
        .act(|world| crash(world, S3).or_else(|| request(world, C1, Nth(9), S1, put(7))))
        .pins(|seen| vec![down(seen, S3), seen.fact(S1, "members"), log_cells(seen, &[S5, S1, S4], &[10])])
        .offer_replay(given!["variant" = "members-forgotten"], describe_ending)
        .compare_outcomes_after(Micros::from_ms(200)),
];

// The options of "catch-up".
const SENDS_NOTHING: usize = 0;
const SENDS_ENTRIES: usize = 1;
const SENDS_SNAPSHOT: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Raft>> {
    vec![
        Question::<Raft>::new("catch-up")
            .asked_when(|world, _| world.node(S5).is_some() && log(world, S1).covered() > log(world, S5).last_index())
            .options(|_| {
                vec![
                    Text::new("nothing at all", "什么也收不到"),
                    Text::new("five entries and no snapshot", "五个条目，没有快照"),
                    Text::new("the snapshot and one entry", "快照和一个条目"),
                ]
            })
            .answer(|world, _| {
                (log(world, S5).last_index() > 0)
                    .then(|| if log(world, S5).covered() > 0 { SENDS_SNAPSHOT } else { SENDS_ENTRIES })
            })
            .within(Micros::from_ms(200))
            .otherwise(SENDS_NOTHING),
        Question::<Raft>::new("second-failure")
            .asked_when(|world, _| asked(world, C1) == 9 && world.node(S3).is_none())
            .options(no_or_yes)
            .answer(|world, _| is_served(world, C1, Nth(9)).then_some(YES))
            .within(Micros::from_ms(200))
            .otherwise(NO),
    ]
}

fn change(id: NodeId, joins: bool) -> Command {
    Change { server: id, joins }.command()
}

fn describe_ending(world: &World<Raft>, lang: Lang) -> String {
    let membership = match world.protocol().members(log(world, S1)).contains(&S5) {
        true => say!(lang, "S5 counts", "S5 算作成员"),
        false => say!(lang, "S5 does not count", "S5 不算成员"),
    };
    match is_served(world, C1, Nth(9)) {
        true => say!(lang, "{membership}; x=7 is confirmed", "{membership}，x=7 已获确认"),
        false => say!(lang, "{membership}; x=7 still waits", "{membership}，x=7 仍在等待"),
    }
}

/// The entry that removes S2. It follows a no-op, four writes and the entry that adds S5.
const REMOVAL: Index = 7;

// The client queues its requests, and sends one at a time.
/// The playground's opening. A message takes 5 ms, and each wait lets the preceding inputs take effect.
const START: &[Move<Raft>] = &[
    WaitMs(1),
    Do(fix_delays),
    Do(|world| crash(world, S5)),
    Do(|_| time_out(S1)),
    WaitMs(21),
    Do(|_| ask_put(C1, X, 1)),
    Do(|_| ask_put(C1, X, 2)),
    Do(|_| ask_put(C1, X, 3)),
    Do(|_| ask_put(C1, X, 4)),
    WaitMs(151),
    Do(|world| crash(world, S2)),
    WaitMs(1),
];
const REPLACE: &[Move<Raft>] = &[
    Do(|_| restart(S5)),
    Do(|_| heartbeat(S1)),
    WaitMs(21),
    Do(|_| ask_change(S5, JOINS)),
    WaitMs(21),
    Do(|_| ask_change(S2, LEAVES)),
    WaitMs(22),
];
const WRITE_ON: &[Move<Raft>] = &[
    Do(|world| crash(world, S3).filter(|_| is_awake(world, S5))),
    Do(|_| ask_put(C1, X, 5)),
    WaitMs(21),
    Do(|_| ask_put(C1, X, 6)),
    WaitMs(21),
    Do(|_| ask_put(C1, X, 7)),
    WaitMs(40),
];

fn ask_change(server: NodeId, joins: bool) -> Option<Input> {
    Some(ask(C1, &change(server, joins)))
}

fn playground() -> Playground<Raft> {
    let roster = Safeguard::new(
        (
            Text::new("Snapshots list members", "快照记录成员"),
            given!["story" = "members", "membership" = "on", "snapshot_after" = 4],
        ),
        (Text::new("Snapshots omit members", "快照不含成员"), given!["variant" = "members-forgotten"]),
    );
    let scene = Text::new(
        "S1 to S4 are members, but S2 has failed. S5, an empty spare, is down for now. Snapshots replace old log entries, and can list the members.",
        "成员是 S1 至 S4，但 S2 已故障。S5 是空白的备用服务器，暂时宕机。快照会代替旧的日志条目，也可以记录成员。",
    );
    Playground::new(roster, Micros::from_ms(40), outcome, explain)
        .asks(Text::new("How does a cluster remember who belongs to it?", "集群如何记住自己有哪些成员？"))
        .start(scene, START)
        .suggest(Text::new("Replace S2 with S5", "用 S5 替换 S2"), REPLACE)
        .suggest(Text::new("Crash S3, keep writing", "让 S3 崩溃，继续写入"), WRITE_ON)
}

fn outcome(played: &Played<Raft>, lang: Lang) -> Outcome {
    let world = played.world;
    let Some(leader) = world.player(LEADER_ROLE) else {
        return Outcome::neutral(say!(lang, "nobody leads yet", "暂时没有领导者"));
    };
    let membership = match world.protocol().members(log(world, leader)).contains(&S5) {
        true => lang.pick("S5 counts", "S5 算作成员"),
        false => lang.pick("S5 does not count", "S5 不算成员"),
    };
    if !Reach::of(world, leader).is_majority() {
        Outcome::new(false, say!(lang, "{membership}; writes stop", "{membership}，写入停止"))
    } else if requests(played).last().is_some_and(|it| it.answer.is_some()) {
        Outcome::new(true, say!(lang, "{membership}; C1 is answered", "{membership}，C1 得到答复"))
    } else {
        Outcome::neutral(membership.to_owned())
    }
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

fn explain(played: &Played<Raft>, lang: Lang) -> Vec<Sentence> {
    let world = played.world;
    let Reach { reached, all } = Reach::of(world, S1);
    let remembers = world.protocol().members(log(world, S1)).contains(&S5);
    let sentences = played.notes().filter_map(|(record, id, note)| {
        let words = match (id, note) {
            (S5, Note::SnapshotInstalled { last }) => say!(
                lang,
                "S1 has discarded entries 1 to {last}, so S5 catches up from a snapshot.",
                "S1 已丢弃条目 1 至 {last}，所以 S5 靠快照追赶进度。"
            ),
            (S1, Note::Committed { index: REMOVAL }) => say!(
                lang,
                "S1 may change the members only after committing an entry of its own term. It adds S5, commits that, and then removes S2.",
                "S1 须先提交自己任期内的一个条目，才能变更成员。它先让 S5 加入，待这次变更提交后，再让 S2 退出。"
            ),
            (S1, Note::Compacted { .. }) if remembers => say!(
                lang,
                "A snapshot replaces the entries of both changes, but lists S5. S1 reaches {reached} of {all} members: a majority.",
                "快照代替了这两次变更的条目，但记下了 S5。S1 能联系到 {all} 个成员中的 {reached} 个，已过半数。"
            ),
            (S1, Note::Compacted { .. }) => say!(
                lang,
                "A snapshot replaces the entries of both changes, and forgets them. S1 reaches {reached} of {all} original members: no majority.",
                "快照代替了这两次变更的条目，变更随之丢失。S1 只能联系到最初 {all} 个成员中的 {reached} 个，未过半数。"
            ),
            _ => return None,
        };
        Some(Sentence::new(record, id, words))
    });
    sentences.take(SENTENCES_MAX).collect()
}
