//! Figure 8 of the Raft paper: an entry that a majority stores is overwritten (section 5.4.2).
//!
//! - Term 1: S2 leads, and commits x = 1 at index 1.
//! - Term 2: S1 leads. C1's write x = 2, at index 2, reaches only S1 and S2.
//! - Term 3: S5 leads, and alone stores C3's write y = 3 at index 2.
//! - Term 4: S1 is back, and copies x = 2 to S3. A majority has it, but S1 may not commit an older term's entry.
//! - Term 5: S5 is back, wins because its last entry has the later term, and overwrites x = 2.
//!
//! A returning server has missed a term, so it wins only its second election.
//!
//! The file plays this twice: as a story (`CARDS`), and as a playground, whose buttons drive a correct and a broken
//! cluster. The broken one *commits by counting*: it commits any entry that a majority stores, whatever its term.
//!
//! `Card::new` takes the id of the card's text, and the condition at which the run stops to show it. `act` gives the
//! inputs that lead there, and `pins` picks what the text points at from `seen`, a view of the run.
//! `act` is called repeatedly, and each helper returns `None` once its input has had its effect, so a chain of
//! `or_else` is a sequence of inputs.
//!
//! `put(n)` is the write x = n. `log_cells(seen, servers, indexes)` pins log entries, and a client's fact "wish" shows
//! its request.

use super::parts::{
    AtIndex, C1, C2, C3, GRANTED, InTerm, Nth, READ, S1, S2, S3, S4, S5, X, Y, all_servers, ask_put, asked, campaign,
    client, cut_link, down, elected, ensure_healed, ensure_running, ensure_split, first_note, fits_story, fix_delays,
    follows, has_acked, has_role, have_entry, heal, is_served, is_settled, log, log_cells, put, request, restart,
    split, time_out, vote,
};
use super::{Card, Script, leads};
use crate::RaftLesson as This;
use crate::protocol::{Command, Index, Note, Raft, Role, Timer, Variant};
use crate::setup::{LEADER_ROLE, Story};
use crate::view::term_of;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{self, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{NO, Question, YES, crash, everybody_runs, given, no_or_yes, timer_arc, track};

pub const SCRIPT: Script = Script::new(
    "figure-8",
    track!(
        "On a majority, yet lost",
        "过半仍会丢失",
        ["story" = "figure-8", "nodes" = 5, "reads" = "log", "no_op" = "off", "clients" = 3]
    ),
    CARDS,
    questions,
)
.chosen_if(|params| fits_story(params, Story::Figure8, CLIENTS_NEEDED))
.demonstration_only()
.gives_away_tasks(&["two-terms", "break-commit"])
.recommends_tasks(&["build-commit"])
.fallback_pin(all_servers)
.playground(playground);

const CLIENTS_NEEDED: u16 = 3;

// The indexes of the log.
/// The index of x = 1, on which all servers agree.
const AGREED: Index = 1;
/// The index at which x = 2 and y = 3 compete.
const DISPUTED: Index = 2;
/// The index of C2's read at the end. In this story, reads go through the log.
const FINAL_READ: Index = 3;
/// The cells with which the first card points out a log, while it is still empty.
const FIRST_CELLS: &[Index] = &[1, 2, 3, 4];

const CARDS: &[Card] = &[
    Card::new("eight-start", everybody_runs)
        .pins(|seen| vec![log_cells(seen, &[S3], FIRST_CELLS), log_cells(seen, &[S1, S5], &[DISPUTED])]),
    // Term 1 commits x = 1, and then S1 wins term 2.
    Card::new("eight-leader", |world, _| leads(world, S1) && is_settled(world, AtIndex(AGREED)))
        .act(|world| {
            campaign(world, S2, InTerm(1))
                .or_else(|| request(world, C2, Nth(1), S2, put(1)))
                .or_else(|| if is_settled(world, AtIndex(AGREED)) { campaign(world, S1, InTerm(2)) } else { None })
        })
        .pins(|seen| {
            vec![
                is_served(seen.world, C2, Nth(1))
                    .then(|| Subject::Cells([S2, S1, S3, S4, S5].map(|id| (id, AGREED)).into())),
                elected(seen, S1),
            ]
        }),
    // x = 2 reaches two servers.
    Card::new("eight-two", |world, _| has_acked(world, S2, AtIndex(DISPUTED)))
        .act(|world| {
            ensure_split(world, &[&[S1, S2], &[S3, S4, S5]]).or_else(|| request(world, C1, Nth(1), S1, put(2)))
        })
        .pins(|seen| vec![cut_link(seen, S2, S5), log_cells(seen, &[S1, S2], &[DISPUTED]), seen.fact(S1, "commit")]),
    // S5 wins term 3, and stores y = 3.
    Card::new("eight-rival", |world, _| have_entry(world, &[S5], AtIndex(DISPUTED), InTerm(3)) && asked(world, C3) > 0)
        .act(|world| crash(world, S1).or_else(|| campaign(world, S5, InTerm(3))).or_else(|| write_alone(world)))
        .pins(|seen| vec![down(seen, S1), elected(seen, S5), log_cells(seen, &[S5], &[DISPUTED])]),
    // S1 returns. It cannot win term 3, which was S5's, but wins term 4.
    Card::new("eight-back", |world, _| leads(world, S1) && can_end_before_retry(world))
        .act(|world| {
            crash(world, S5)
                .or_else(|| ensure_running(world, S1))
                .or_else(|| campaign(world, S1, InTerm(3)))
                .or_else(|| ensure_split(world, &[&[S1, S2, S3], &[S4, S5]]))
                .or_else(|| campaign(world, S1, InTerm(4)))
        })
        .pins(|seen| vec![down(seen, S5), elected(seen, S1), log_cells(seen, &[S1, S2], &[DISPUTED])]),
    // x = 2 reaches a third server, and so a majority.
    Card::new("eight-three", |world, _| has_acked(world, S3, AtIndex(DISPUTED))).pins(|seen| {
        vec![log_cells(seen, &[S3, S2, S1], &[DISPUTED]), seen.fact(S1, "term"), log_cells(seen, &[S5], &[DISPUTED])]
    }),
    // S5 returns. It cannot win term 4, which was S1's, but wins term 5.
    Card::new("eight-wins", |world, _| leads(world, S5) && can_end_before_retry(world))
        .act(|world| {
            crash(world, S1)
                .or_else(|| ensure_running(world, S5))
                .or_else(|| campaign(world, S5, InTerm(4)))
                .or_else(|| ensure_healed(world))
                .or_else(|| campaign(world, S5, InTerm(5)))
        })
        .pins(|seen| {
            vec![down(seen, S1), log_cells(seen, &[S5, S2, S3], &[DISPUTED]), vote(seen, S3, InTerm(5), GRANTED)]
        }),
    // y = 3 overwrites x = 2.
    Card::new("eight-lost", |world, _| have_entry(world, &[S2, S3, S4], AtIndex(DISPUTED), InTerm(3))).pins(|seen| {
        vec![log_cells(seen, &[S4, S3, S2], &[DISPUTED]), log_cells(seen, &[S1], &[DISPUTED]), seen.fact(C1, "wish")]
    }),
    // C2 reads x. The replay shows that committing by counting would have confirmed the lost write.
    Card::new("eight-rule", |world, _| is_served(world, C2, Nth(2)))
        .act(|world| request(world, C2, Nth(2), S5, READ))
        .pins(|seen| {
            vec![log_cells(seen, &[S5], &[FINAL_READ]), log_cells(seen, &[S5], &[DISPUTED]), seen.fact(C2, "wish")]
        })
        .offer_replay(given!["variant" = "commit-by-counting"], describe_ending)
        .compare_outcomes_after(Micros::from_ms(10)),
];

fn questions(_: &Params) -> Vec<Prediction<Raft>> {
    vec![
        Question::<Raft>::new("third-copy")
            .asked_when(|world, _| term_of(world, S1) == 4 && follows(world, S3, S1))
            .options(no_or_yes)
            .answer(|world, _| is_served(world, C1, Nth(1)).then_some(YES))
            .within(Micros::from_ms(100))
            .otherwise(NO),
        Question::<Raft>::new("rival-wins")
            .asked_when(|world, _| {
                term_of(world, S5) == 5
                    && has_role(world, S5, Role::Candidate)
                    && have_entry(world, &[S3], AtIndex(DISPUTED), InTerm(2))
            })
            .options(no_or_yes)
            .answer(|world, _| leads(world, S5).then_some(YES))
            .within(Micros::from_ms(50))
            .otherwise(NO),
    ]
}

/// Isolates S5 and lets C3 write to it. C3 asks S3 first, so this waits until S3 can redirect it to S5.
fn write_alone(world: &World<Raft>) -> Option<Input> {
    if !follows(world, S3, S5) {
        return None;
    }
    let write = Command::Put { key: Y, value: 3 };
    ensure_split(world, &[&[S1, S2], &[S3, S4], &[S5]]).or_else(|| request(world, C3, Nth(1), S5, write))
}

/// Enough time for the remaining cards.
const REST_OF_STORY: Micros = Micros::from_ms(300);

/// Whether the story can still end before C1 times out and sends x = 2 again, which would add a second entry for it.
///
/// A story skips a card's inputs if the card's condition would come true without them. Random timers may elect the
/// right server too, but only after a long wait. This check rules that out, so the scripted election takes place.
fn can_end_before_retry(world: &World<Raft>) -> bool {
    let retry_timer = world.slot(C1).and_then(|slot| timer_arc(slot, &Timer::ClientRetry));
    let is_first_attempt = client(world, C1).and_then(|it| it.waiting).is_none_or(|it| it.attempts == 1);
    is_first_attempt
        && log(world, S2).last_index() == DISPUTED
        && retry_timer.is_none_or(|timer| timer.fire_at > world.now() + REST_OF_STORY)
}

/// The result of a run, for comparison with its replay: whether C1's x = 2 was confirmed, and what C2 then read.
fn describe_ending(world: &World<Raft>, lang: Lang) -> String {
    let read = client(world, C2).and_then(|it| it.seen).filter(|_| is_served(world, C2, Nth(2)));
    match (read, is_served(world, C1, Nth(1))) {
        (None, _) => say!(lang, "C2 has read no value", "C2 没有读到值"),
        (Some(value), true) => say!(lang, "x=2 was confirmed; C2 reads {value}", "x=2 已获确认，C2 读到 {value}"),
        (Some(value), false) => {
            say!(lang, "x=2 was never confirmed; C2 reads {value}", "x=2 从未确认，C2 读到 {value}")
        }
    }
}

// The playground's waits. Every message takes 5 ms (`fix_delays`), so a round trip takes 10 ms. Each wait is slightly
// longer than its messages need, so that the last one has been handled before the next move.
const AWAIT_STARTUP: Move<Raft> = WaitMs(1);
const AWAIT_VOTES: Move<Raft> = WaitMs(11);
const AWAIT_VOTES_AND_HEARTBEAT: Move<Raft> = WaitMs(21);
const AWAIT_THREE_MESSAGES: Move<Raft> = WaitMs(16);
const AWAIT_WRITE: Move<Raft> = WaitMs(21);
/// Ends each button's moves. It is long enough for an election, the repair of a log, and a reply to a client.
const AWAIT_CONSEQUENCES: Move<Raft> = WaitMs(37);

/// The playground's opening plays terms 1 to 3, up to panel (b) of the figure. `time_out` starts an election.
const START: &[Move<Raft>] = &[
    AWAIT_STARTUP,
    Do(fix_delays),
    // Term 1: x = 1 is committed.
    Do(|_| time_out(S2)),
    AWAIT_VOTES,
    Do(|_| ask_put(C2, X, 1)),
    AWAIT_WRITE,
    // Term 2: x = 2 goes from C1 to S1 and on to S2, which acknowledges it.
    Do(|_| time_out(S1)),
    AWAIT_VOTES_AND_HEARTBEAT,
    Do(|_| split(&[&[S1, S2], &[S3, S4, S5]])),
    Do(|_| ask_put(C1, X, 2)),
    AWAIT_THREE_MESSAGES,
    // Term 3: y = 3 reaches only S5. The new split also prepares S1's majority for term 4.
    Do(|world| crash(world, S1)),
    Do(|_| time_out(S5)),
    AWAIT_VOTES_AND_HEARTBEAT,
    Do(|_| split(&[&[S1, S2, S3], &[S4], &[S5]])),
    Do(|_| ask_put(C3, Y, 3)),
    AWAIT_WRITE,
];

/// Term 4, panel (c): S1 wins its second election, and copies x = 2 to S3.
const S1_RETURNS: &[Move<Raft>] = &[
    Do(|world| crash(world, S5)),
    Do(|_| restart(S1)),
    AWAIT_STARTUP,
    Do(|_| time_out(S1)),
    AWAIT_VOTES,
    Do(|_| time_out(S1)),
    AWAIT_CONSEQUENCES,
];
/// Term 5, panel (d): S5 wins its second election and overwrites x = 2, unless S1 has replicated a write of term 4.
const S5_RETURNS: &[Move<Raft>] = &[
    Do(|world| crash(world, S1)),
    Do(|_| restart(S5)),
    Do(heal),
    AWAIT_STARTUP,
    Do(|_| time_out(S5)),
    AWAIT_VOTES,
    Do(|_| time_out(S5)),
    AWAIT_CONSEQUENCES,
];

fn playground() -> Playground<Raft> {
    let rule = Safeguard::new(
        (Text::new("Old entries wait", "旧任期条目须等待"), given!["story" = "figure-8", "clients" = 3]),
        (Text::new("Any majority commits", "副本过半即提交"), given!["variant" = "commit-by-counting"]),
    );
    let scene = Text::new(
        "At index 2, S1 and S2 store x = 2; S5 has another write. Raft commits older terms' entries only with a current one.",
        "在索引 2 处，S1 和 S2 存有 x = 2，S5 存的是另一次写入。Raft 规定，旧任期的条目只能随当前任期的条目一并提交。",
    );
    // Panel (e): committing an entry of S1's own term makes x = 2 safe.
    let write = Do(|world: &World<Raft>| ask_put(C2, Y, 4).filter(|_| world.player(LEADER_ROLE) == Some(S1)));
    let settles_in = Micros::from_ms(37);
    Playground::new(rule, settles_in, outcome, explain)
        .asks(Text::new("Is an entry safe once a majority stores it?", "条目存到多数派上就安全了吗？"))
        .start(scene, START)
        .suggest(Text::new("Crash S5, restart S1", "让 S5 崩溃，重启 S1"), S1_RETURNS)
        .suggest(Text::new("Crash S1, restart S5", "让 S1 崩溃，重启 S5"), S5_RETURNS)
        .offer(Text::new("Write while S1 leads", "趁 S1 在任时写入"), &[write, AWAIT_CONSEQUENCES])
}

/// The answer to C1's first request, x = 2.
fn confirmation<'a>(played: &Played<'a, Raft>) -> Option<&'a Record<Raft>> {
    let mut all = played.records.iter().copied();
    all.find(|it| matches!(it.what, What::Replied { node: C1, op: 1, reply: Some(_) }))
}

// The first argument of `Outcome::new`.
const GOOD: bool = true;
const BAD: bool = false;

/// The correct and the broken run end with the same logs. They differ in whether C1 got a confirmation.
fn outcome(played: &Played<Raft>, lang: Lang) -> Outcome {
    let deleted = first_note(played, |id, note| matches!((id, note), (S1 | S2, Note::Truncated { from: DISPUTED })));
    let committed = first_note(played, |id, note| id == S1 && matches!(note, Note::Committed { index: DISPUTED }));
    // After the deletion, C1's retry can bring the write back as a new entry, and get that confirmed.
    let is_confirmed = confirmation(played).is_some_and(|it| deleted.is_none_or(|(deleted, _)| it.id < deleted.id));
    match (is_confirmed, deleted.is_some()) {
        (true, true) => Outcome::new(BAD, say!(lang, "x = 2 is confirmed, then overwritten", "x = 2 确认之后被覆盖")),
        (false, true) if committed.is_some() => {
            Outcome::new(BAD, say!(lang, "x = 2 is committed, then overwritten", "x = 2 提交之后被覆盖"))
        }
        (false, true) => {
            Outcome::new(GOOD, say!(lang, "x = 2 is overwritten while unconfirmed", "x = 2 尚未确认就被覆盖"))
        }
        (true, false) => Outcome::neutral(say!(lang, "x = 2 is confirmed", "x = 2 已确认")),
        (false, false) => Outcome::neutral(say!(lang, "x = 2 is not confirmed", "x = 2 尚未确认")),
    }
}

// The positions of the sentences of `explain`.
const COPIED: usize = 0;
const DECIDED: usize = 1;
const CONSEQUENCE: usize = 2;

/// Explains a playground's run in up to three sentences: how x = 2 was copied, what decided its fate (a commit by S1
/// or the election of S5), and the consequence.
fn explain(played: &Played<Raft>, lang: Lang) -> Vec<Sentence> {
    let confirmed = confirmation(played);
    let commits_by_counting = played.world.protocol().variants.has(Variant::CommitByCounting);
    let first_election = first_note(played, |_, note| matches!(note, Note::BecameLeader { .. }));
    let is_s1_elected_first = matches!(first_election, Some((_, S1)));
    let mut sentences: [Option<Sentence>; 3] = [None, None, None];
    for (record, id, note) in played.notes() {
        let text = match (id, note) {
            (S3, Note::Appended { first: DISPUTED, .. }) if !commits_by_counting && is_s1_elected_first => say!(
                lang,
                "S1 copies x = 2 to a majority, but cannot commit an older term's entry by counting.",
                "S1 把 x = 2 复制到多数派，但它属于旧任期，不能只凭副本数提交。"
            ),
            (S1, Note::Committed { index: DISPUTED }) => say!(
                lang,
                "S1 copies x = 2 to a majority and commits it, although its term is old.",
                "S1 把 x = 2 复制到多数派，不顾它属于旧任期，直接提交。"
            ),
            (S1, Note::Committed { .. }) => say!(
                lang,
                "S1 commits an entry of its own term. That makes every earlier entry safe too.",
                "S1 提交了本任期的条目，此前的条目也随之安全了。"
            ),
            (S5, Note::BecameLeader { .. }) => say!(
                lang,
                "S5 wins without x = 2, because its last entry has a later term.",
                "S5 没有 x = 2 却能当选，因为它最后一个条目的任期更高。"
            ),
            (_, Note::VoteRefusedOldLog { to: S5, .. }) => say!(
                lang,
                "S{id} refuses to vote for S5, whose log now ends in an older term.",
                "S{id} 拒绝投票给 S5：如今 S5 最后一个条目的任期更旧。"
            ),
            (S2, Note::Truncated { from: DISPUTED }) if confirmed.is_some_and(|it| it.id < record.id) => {
                say!(
                    lang,
                    "S5's entry overwrites x = 2, although C1 was told that it was written.",
                    "S5 的条目覆盖了 x = 2，而 C1 早已收到这次写入的确认。"
                )
            }
            (S2, Note::Truncated { from: DISPUTED }) => say!(
                lang,
                "S5's entry overwrites x = 2. C1 has had no confirmation, so no promise is broken.",
                "S5 的条目覆盖了 x = 2。C1 并未收到确认，所以没有违背承诺。"
            ),
            _ => continue,
        };
        // The first sentence of each kind is kept.
        let position = match note {
            Note::Appended { .. } | Note::Committed { index: DISPUTED } => COPIED,
            Note::Committed { .. } | Note::BecameLeader { .. } => DECIDED,
            _ => CONSEQUENCE,
        };
        sentences[position].get_or_insert(Sentence::new(record, id, text));
    }
    sentences.into_iter().flatten().collect()
}
