//! A paused reader offers the cache an old price, and its lease is void by then.
//!
//! The app A1 misses, gets a lease (permission to fill the cache), queries the database, and pauses. A2 raises the
//! price and sends the cache a delete, which voids the lease. So the cache refuses A1's price when A1 resumes.

use super::{Card, Script, Step, cached, nth_request, prices};
use crate::CacheLesson as This;
use crate::prices::{A1, A2, cache, is_delete_due, price};
use crate::protocol::{CACHE, DATABASE, LookAside, Message, Note, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, Power, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, everybody_runs, find_in_notes, given, noted, on_note, phrases, track};

pub const SCRIPT: Script = Script::new(
    "late-store",
    track!("The late store", "迟到的回填", ["apps" = 2, "database_deletes" = "off"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("empty", everybody_runs).pins(|seen| {
        vec![
            seen.fact(DATABASE, "price"),
            cached(seen),
            Some(Subject::Nodes(seen.world.protocol().app_ids().collect())),
        ]
    }),
    Card::new("miss", on_note!(Note::Granted(..)))
        .act(|world| nth_request(world, A1, 1, Request::Read))
        .pins(|seen| vec![seen.between(A1, CACHE), seen.between(CACHE, A1), seen.fact(CACHE, "lease")]),
    Card::new("query", on_note!(Note::Queried(..)))
        .pins(|seen| vec![seen.between(A1, DATABASE), seen.between(DATABASE, A1)]),
    Card::new("pause", |world, _| is_paused(world))
        .act(|_| Some(Input::node(A1, NodeFault::Pause)))
        .pins(|seen| vec![seen.node(A1), seen.between(DATABASE, A1)]),
    Card::new("write", on_note!(Note::Wrote(_))).act(|world| nth_request(world, A2, 1, Request::Raise)).pins(|seen| {
        vec![seen.between(A2, DATABASE), seen.fact(DATABASE, "price"), seen.node(A1).and(seen.between(DATABASE, A1))]
    }),
    Card::new("void", on_note!(Note::Voided(_)))
        .pins(|seen| vec![seen.between(A2, CACHE), seen.fact(CACHE, "lease"), seen.fact(A1, "lease")]),
    Card::new("refused", on_note!(Note::Refused(_)))
        .act(resume)
        .pins(|seen| vec![seen.between(A1, CACHE), seen.between(CACHE, A1), cached(seen)]),
    Card::new("refilled", on_note!(Note::Stored(_)))
        .act(|world| nth_request(world, A2, 2, Request::Read))
        .pins(|seen| {
            vec![seen.fact(A2, "lease"), seen.all_carrying(|it| matches!(it, Message::Store { .. })), cached(seen)]
        })
        .offer_replay(given!["variant" = "no-lease"], prices)
        .compare_outcomes_after(Micros::from_ms(100)),
];

fn is_paused(world: &World<LookAside>) -> bool {
    matches!(world.slots()[A1.index()].power, Power::Paused(_))
}

fn resume(world: &World<LookAside>) -> Option<Input> {
    is_paused(world).then(|| Input::node(A1, NodeFault::Resume))
}

const DELETE_EFFECTS: &[Text] = &[Text::new("nothing", "什么也不改变"), Text::new("void the lease", "作废租约")];
const NO_EFFECT: usize = 0;
const VOIDS_LEASE: usize = 1;

const STORE_FATES: &[Text] =
    &[Text::new("store it", "存下它"), Text::new("refuse it", "拒绝它"), Text::new("never get it", "收不到它")];
const STORED: usize = 0;
const REFUSED: usize = 1;
const NEVER_ARRIVES: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<LookAside>> {
    vec![
        Question::<LookAside>::new("delete")
            .asked_when(writes_during_lease)
            .options(|_| DELETE_EFFECTS.to_vec())
            .answer(effect_of_delete)
            .within(Micros::from_s(5))
            .otherwise(NO_EFFECT),
        Question::<LookAside>::new("late")
            .asked_when(offers_old_price)
            .options(|_| STORE_FATES.to_vec())
            .answer(fate_of_store)
            .within(Micros::from_s(5))
            .otherwise(NEVER_ARRIVES),
    ]
}

fn writes_during_lease(world: &World<LookAside>, step: Step) -> bool {
    cache(world).lease.is_some() && noted(step, |_, note| matches!(note, Note::Wrote(_)))
}

fn effect_of_delete(_: &World<LookAside>, step: Step) -> Option<usize> {
    let voids = noted(step, |_, note| matches!(note, Note::Voided(_)));
    noted(step, |_, note| matches!(note, Note::Deleted(_))).then_some(if voids { VOIDS_LEASE } else { NO_EFFECT })
}

fn offers_old_price(world: &World<LookAside>, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Offered(it) if *it < price(world)))
}

fn fate_of_store(world: &World<LookAside>, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Stored(it) if *it < price(world) => Some(STORED),
        Note::Refused(it) if *it < price(world) => Some(REFUSED),
        _ => None,
    })
}

/// A message takes at most 75 ms, and a miss six messages.
const MISS_MS: u64 = 450;

fn playground() -> Playground<LookAside> {
    let leases = Safeguard::new(
        (Text::new("With leases", "有租约"), &[]),
        (Text::new("Without leases", "没有租约"), given!["variant" = "no-lease"]),
    );
    let scene = Text::new(
        "A1 found the cache empty, asked the database, and paused. The answer, 10, waits for it. A lease is the cache's permission to store, and a delete cancels it.",
        "A1 发现缓存是空的，查询了数据库，随后暂停了。答复是 10，正等着它处理。租约是缓存发出的回填许可，删除会让它作废。",
    );
    let (until_query_sent, until_answer_waits) = (WaitMs(140), WaitMs(120));
    let paused_reader = [
        WaitMs(10),
        Do(|_| Some(ask(A1, &Request::Read))),
        until_query_sent,
        Do(|_| Some(Input::node(A1, NodeFault::Pause))),
        until_answer_waits,
    ];
    let (raise, read) = (Do(|_| Some(ask(A2, &Request::Raise))), Do(|_| Some(ask(A2, &Request::Read))));
    Playground::new(leases, Micros::from_ms(MISS_MS), outcome, explain)
        .start(scene, &paused_reader)
        .suggest(Text::new("Let A2 raise the price", "让 A2 涨价"), &[raise, WaitMs(300)])
        .suggest(Text::new("Resume A1", "让 A1 继续"), &[Do(resume), WaitMs(150)])
        .suggest(Text::new("Let A2 read", "让 A2 读取"), &[read, WaitMs(MISS_MS)])
}

fn outcome(played: &Played<LookAside>, lang: Lang) -> Outcome {
    let price = price(played.world);
    let Some(cached) = cache(played.world).price else {
        return Outcome::neutral(say!(lang, "cache empty, database {price}", "缓存为空，数据库 {price}"));
    };
    let words = say!(lang, "cache {cached}, database {price}", "缓存 {cached}，数据库 {price}");
    match cached != price && is_delete_due(played.world) {
        true => Outcome::neutral(words),
        false => Outcome::new(cached == price, words),
    }
}

fn explain(played: &Played<LookAside>, lang: Lang) -> Vec<Sentence> {
    let (mut sentences, mut latest, mut has_written) = (Vec::new(), price(played.start), false);
    let has_lease = cache(played.start).lease.is_some();
    for (record, _, note) in played.notes() {
        if let Note::Wrote(new) = note {
            (latest, has_written) = (*new, true);
        }
        let words = phrases! { lang, match note {
            Note::Voided(_) => say("A2 writes {latest}, and sends the cache a delete. The cache is empty, but the delete voids A1's lease.",
                "A2 写入 {latest} 并删除缓存。缓存虽是空的，这次删除却作废了 A1 的租约。"),
            Note::Deleted(None) if !has_lease => say("A2 writes {latest}, and sends the cache a delete. The cache is still empty, so nothing changes.",
                "A2 写入 {latest} 并删除缓存。缓存还是空的，这次删除毫无作用。"),
            Note::Deleted(Some(old)) => say("A2 writes {latest}, and deletes the {old} from the cache.", "A2 写入 {latest}，并从缓存中删掉 {old}。"),
            Note::Refused(old) if !has_written => say("The lease has expired, so the cache refuses the {old} that comes with it.",
                "租约已经到期，所以缓存拒绝了随它而来的 {old}。"),
            Note::Refused(old) => say("A1's read began before the write. Its {old} comes with a void lease, so the cache refuses it.",
                "A1 的读取在写入之前就开始了。它的 {old} 带着作废的租约，缓存拒绝了它。"),
            Note::Stored(old) if *old < latest => say("A1's {old} comes after the delete. The cache cannot tell that it is old, and stores it.",
                "A1 的 {old} 在删除之后才到。缓存看不出它已过时，照样存下。"),
            Note::Stored(_) => say("A reader has fetched {latest} from the database, and the cache stores it.", "读者从数据库取到 {latest}，缓存存下了它。"),
            Note::Served(_, old) if *old < latest => say("A2 reads {old}, although it wrote {latest}. No further delete will come.",
                "A2 明明写入了 {latest}，却读到 {old}。不会再有删除来纠正它。"),
            Note::Served(..) => say("A2 reads {latest} from the cache.", "A2 从缓存读到 {latest}。"),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, CACHE, words));
    }
    let sentences_max = 3;
    sentences.truncate(sentences_max);
    sentences
}
