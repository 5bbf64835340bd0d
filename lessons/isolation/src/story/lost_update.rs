//! Two deposits read the same balance. The later one has to start again, or it overwrites the other.

use super::{
    BALANCES, Card, OTHER_BALANCE, Script, database_pin, final_balance, fix_latency, overtakes, pause_c1, reads, reply,
    resume_c1, start, was_overtaken, yes_if_c2_waits,
};
use crate::IsolationLesson as This;
use crate::anomalies::overwritten;
use crate::bank::{C1, C2, World, balance, is_settled, stored};
use crate::properties::LOST_UPDATE_LAMP;
use crate::protocol::Key::X;
use crate::protocol::{Answer, DB, Isolation, Note, Request};
use crate::words::name;
use engine::i18n::{Lang, Text, say};
use engine::sim::Micros;
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{NO, Question, ask, everybody_runs, given, no_or_yes, on_note, phrases, track};

pub const SCRIPT: Script = Script::new(
    "lost-update",
    track!("Two deposits", "两笔存款", ["story" = "lost-update", "level" = "snapshot", "idle_ms" = 2000]),
    CARDS,
    questions,
)
.fallback_pin(database_pin)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("accounts", everybody_runs).pins(|seen| {
        vec![seen.fact(DB, "x"), seen.nodes(&[C1, C2]), seen.once_card_reached(Subject::Lamp(LOST_UPDATE_LAMP))]
    }),
    Card::new("reads", |world, _| reads(world, C1) > 0)
        .act(|world| start(world, C1, Request::Deposit(X, 10)))
        .pins(|seen| vec![seen.fact(C1, "request"), seen.between(DB, C1)]),
    Card::new("overtaken", |world, _| reply(world, C2).is_some())
        .act(|world| pause_c1(world).or_else(|| start(world, C2, Request::Deposit(X, 20))))
        .pins(|seen| vec![seen.fact(C1, "state"), seen.fact(C2, "state"), seen.fact(DB, "x")]),
    Card::new("conflict", on_note!(Note::Answered { answer: Answer::Conflict, .. }))
        .act(resume_c1)
        .pins(|seen| vec![seen.between(C1, DB), seen.fact(DB, "x"), seen.between(DB, C1)]),
    Card::new("retry", |world, _| reads(world, C1) > 0).pins(|seen| vec![seen.between(C1, DB), seen.fact(C1, "state")]),
    Card::new("both", |world, _| reply(world, C1).is_some())
        .pins(|seen| vec![seen.facts(&[C1, C2], "state"), seen.fact(DB, "x")])
        .offer_replay(given!["level" = "read-committed"], balance_words),
];

fn balance_words(world: &World, lang: Lang) -> String {
    say!(lang, "balance {}", "余额 {}", balance(world, X))
}

fn questions(_: &Params) -> Vec<Prediction<Isolation>> {
    vec![
        Question::<Isolation>::new("deposit-waits")
            .asked_when(overtakes)
            .options(no_or_yes)
            .answer(yes_if_c2_waits)
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<Isolation>::new("balance")
            .asked_when(was_overtaken)
            .options(|_| BALANCES.to_vec())
            .answer(final_balance)
            .within(Micros::from_s(3))
            .otherwise(OTHER_BALANCE),
    ]
}

/// Time for one deposit.
const DEPOSITED_MS: u64 = 350;
/// Time for a conflict, the longest wait before a retry, and a deposit.
const RETRIED_MS: u64 = 1_050;

/// C2 deposits while C1 is paused in its own deposit. The idle timeout is off, since it would abort C1 at either level.
fn playground() -> Playground<Isolation> {
    let level = Safeguard::new(
        (Text::new("Snapshot isolation", "快照隔离"), given!["idle_ms" = 0]),
        (Text::new("Read-committed level", "读已提交级别"), given!["idle_ms" = 0, "level" = "read-committed"]),
    );
    let scene = Text::new(
        "C1 is depositing 10 in account x. It has read the balance, 50, and is paused before it can write 60. With snapshot isolation, DB refuses a write to an account that has changed meanwhile. With read committed, it does not check.",
        "C1 正在向账户 x 存入 10。它读到了余额 50，还没来得及写入 60 就暂停了。在快照隔离下，如果账户在此期间被改过，DB 会拒绝写入；在读已提交下，它不作检查。",
    );
    let first = Do(|world| start(world, C1, Request::Deposit(X, 10)));
    let second = Do(|_| Some(ask(C2, &Request::Deposit(X, 20))));
    Playground::new(level, Micros::from_ms(RETRIED_MS), outcome, explain)
        .start(scene, &[WaitMs(10), Do(fix_latency), first, WaitMs(70), Do(pause_c1), WaitMs(50)])
        .suggest(Text::new("Let C2 deposit 20", "让 C2 存入 20"), &[second, WaitMs(DEPOSITED_MS)])
        .suggest(Text::new("Resume C1", "让 C1 继续"), &[Do(resume_c1), WaitMs(RETRIED_MS)])
}

fn outcome(played: &Played<Isolation>, lang: Lang) -> Outcome {
    let words = balance_words(played.world, lang);
    let losses = played.notes().filter_map(|(.., note)| overwritten(stored(played.world), note, X));
    match Vec::from_iter(losses.map(|[read, replaced]| replaced.value.saturating_sub(read.value)))[..] {
        [] if is_settled(played.world) => Outcome::new(true, words),
        [] => Outcome::neutral(words),
        [lost] if lost > 0 => Outcome::new(false, say!(lang, "{words}, {lost} lost", "{words}，丢了 {lost}")),
        _ => Outcome::new(false, say!(lang, "{words}, an update lost", "{words}，有更新丢失")),
    }
}

fn explain(played: &Played<Isolation>, lang: Lang) -> Vec<Sentence> {
    let disk = stored(played.world);
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let event = (note, overwritten(disk, note, X));
        let words = phrases! { lang, match event {
            (Note::Committed { client, stamp, .. }, Some([read, replaced])) => say(
                "{} writes {}, worked out from the old {}. DB confirms that too, and so overwrites the {} with the other deposit in it.",
                "{} 写入 {}，这是根据旧的 {} 算出的。DB 同样予以确认，于是包含另一笔存款的 {} 被覆盖了。",
                name(*client), disk.as_of(X, *stamp).value, read.value, replaced.value),
            (Note::Committed { client, stamp, .. }, _) => say("{} has read {} and written {}. DB confirms the deposit.",
                "{} 读到 {}，写入 {}。DB 确认了这笔存款。", name(*client), disk.as_of(X, stamp - 1).value, disk.as_of(X, *stamp).value),
            (Note::Answered { client, answer: Answer::Conflict, .. }, _) => say("DB refuses the write of {0}, since x has changed after {0} read it. {0} starts again.",
                "DB 拒绝了 {0} 的写入，因为 x 在 {0} 读取之后变了。{0} 从头重试。", name(*client)),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
