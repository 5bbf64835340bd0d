//! A site crashes and the record changes, but users reach the backup only when the caches expire.
//!
//! Health checkers probe the sites A and B, and the name server N1 points `www` at a healthy one. Resolvers such as R1
//! cache that record for its time to live (TTL). `Visit` is the result of a user's visit, and `Outcome` is the
//! playground's verdict.

use super::{
    A, B, Card, NEXT_VISITS, Script, WILL, WILL_NOT, fact_of_each, fact_with_users, ids, is_served, r1, r1_responses,
    users_served, visit, yes_or_no,
};
use crate::DnsLesson as This;
use crate::parts::{Step, all_at, is_in_sync, outcome, points_to_b, user};
use crate::protocol::{Data, Dns, Job, Message, Name, Note, Outcome as Visit, Site};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Picture, Prediction};
use kit::{Question, crash, everybody_runs, given, is_awake, is_down, on_note, sent, track};

pub const SCRIPT: Script =
    Script::new("failover", track!("A site fails", "站点故障", ["mode" = "failover"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("boot", everybody_runs).pins(|seen| {
        vec![
            seen.nodes(&ids(seen, Job::Site)),
            seen.nodes(&ids(seen, Job::User)),
            fact_of_each(seen, Job::NameServer, "record"),
        ]
    }),
    Card::new("lookup", is_served).pins(|seen| {
        vec![
            seen.message(|it| it.from == r1(seen) && matches!(it.payload, Message::Query { .. })),
            r1_responses(seen, Name::Www).map(|_| Subject::fact(r1(seen), "cache")),
            seen.carrying(|it| matches!(it, Message::Page { .. })),
        ]
    }),
    Card::new("cached", on_note!(Note::Hit)).act(|world| visit(world, second_user_of_r1(world), Name::Www)).pins(
        |seen| {
            let resolver = r1(seen);
            vec![
                seen.message(|it| it.to == resolver).map(|_| Subject::node(resolver)),
                seen.message(|it| it.from == resolver),
                seen.fact(resolver, "ttl"),
            ]
        },
    ),
    Card::new("crash", |_, step| outcome(step) == Some(Visit::TimedOut(Site::A)))
        .act(|world| crash(world, A))
        .fast_forward()
        .pins(|seen| {
            let has_failed = |id| user(seen.world, id).is_some_and(|user| user.last == Some(Visit::TimedOut(Site::A)));
            let visitor = seen.world.protocol().ids(Job::User).find(|id| has_failed(*id));
            vec![seen.node(A), fact_of_each(seen, Job::NameServer, "record"), seen.node(visitor.unwrap_or(B))]
        }),
    Card::new("probe", on_note!(Note::ProbeFailed(Site::A))).fast_forward().pins(|seen| {
        vec![
            seen.nodes(&[vec![B, A], ids(seen, Job::Checker)].concat()),
            seen.noted(|note| matches!(note, Note::ProbeFailed(_))).map(|id| Subject::fact(id, "verdict")),
            fact_of_each(seen, Job::NameServer, "record"),
        ]
    }),
    Card::new("changed", |world, _| points_to_b(world) && is_in_sync(world))
        .fast_forward()
        .pins(|seen| {
            let caches = fact_with_users(seen, &ids(seen, Job::Resolver), "cache");
            vec![fact_of_each(seen, Job::Checker, "verdict"), fact_of_each(seen, Job::NameServer, "record"), caches]
        })
        .offer_replay(given!["ttl_s" = 0], users_served)
        .compare_outcomes_after(NEXT_VISITS),
    Card::new("moved", |world, _| all_at(world, Site::B)).fast_forward().pins(|seen| {
        vec![fact_of_each(seen, Job::Resolver, "cache"), seen.facts(&[ids(seen, Job::User), vec![B]].concat(), "page")]
    }),
];

/// The index of R1's second user, or of its first if it has only one. Users are dealt to the resolvers in turn.
fn second_user_of_r1(world: &World<Dns>) -> u16 {
    let dns = world.protocol();
    if dns.users > dns.resolvers { dns.resolvers } else { 0 }
}

// The options of the question "how-long".
const UNDER_22_S: usize = 0;
const UP_TO_32_S: usize = 1;
const LONGER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Dns>> {
    vec![
        Question::<Dns>::new("how-long")
            .asked_when(|world, _| is_down(world, A))
            .options(|_| {
                vec![
                    Text::new("less than 22 s", "不到 22 秒"),
                    Text::new("22 to 32 s", "22 到 32 秒"),
                    Text::new("longer", "更久"),
                ]
            })
            .answer(first_recovery)
            .within(Micros::from_s(40))
            .otherwise(LONGER),
        Question::<Dns>::new("next-user")
            .asked_when(|world, _| points_to_b(world))
            .options(yes_or_no)
            .answer(|_, step| {
                sent(step).find_map(|(to, it)| {
                    matches!(it, Message::Connect { .. }).then_some(if to == A { WILL_NOT } else { WILL })
                })
            })
            .within(Micros::from_s(60))
            .or_undecided(),
    ]
}

/// The option for the time that the first user to reach B has spent without a page.
fn first_recovery(world: &World<Dns>, step: &Step) -> Option<usize> {
    let (id, _) = sent(step).find(|(_, message)| matches!(message, Message::Page { .. }))?;
    let waited_ms = (world.now() - user(world, id)?.served_at).as_ms();
    Some(match waited_ms {
        ..22_000 => UNDER_22_S,
        22_000..=32_000 => UP_TO_32_S,
        _ => LONGER,
    })
}

/// Time for the checkers to notice a crash, for a short TTL to run out, and for every user's next visit.
const FAILOVER_MS: u64 = 18_200;

/// Site A crashes while the resolvers have its address, with a short TTL or a long one.
fn playground() -> Playground<Dns> {
    // Frequent probes leave the caches as the main cause of the wait.
    let ttl = Safeguard::new(
        (Text::new("Short TTL: 5 s", "短 TTL：5 秒"), given!["ttl_s" = 5, "probe_s" = 2]),
        (Text::new("Long TTL: 120 s", "长 TTL：120 秒"), given!["ttl_s" = 120]),
    );
    let scene = Text::new(
        "Site B is A's backup. Users get the address from a resolver, which caches it for a set time: the TTL.",
        "站点 B 是 A 的备用站点。用户向解析器查询地址，解析器会把地址缓存一段时间，即 TTL。",
    );
    Playground::new(ttl, Micros::from_ms(FAILOVER_MS), latest_visits, explain)
        .start(scene, &[WaitMs(5_000)])
        .suggest(Text::new("Crash site A", "让站点 A 崩溃"), &[Do(|world| crash(world, A)), WaitMs(FAILOVER_MS)])
}

/// Judges the latest visit of each running user.
fn latest_visits(played: &Played<Dns>, lang: Lang) -> Outcome {
    let world = played.world;
    let (mut served_by_site, mut all) = ([0_u16; 2], 0_u16);
    let users = world.protocol().ids(Job::User);
    for id in users.filter(|id| is_awake(world, *id)) {
        all += 1;
        if let Some(Visit::Served(site)) = user(world, id).and_then(|it| it.last) {
            served_by_site[site as usize] += 1;
        }
    }
    if all == 0 {
        return Outcome::neutral(say!(lang, "no user is running", "没有运行中的用户"));
    }
    let [by_a, by_b] = served_by_site;
    let count = by_a + by_b;
    let is_only_b_left = by_a == 0 && !is_awake(world, A);
    let words = match is_only_b_left {
        true => say!(lang, "{count} of {all} users reach B", "{all} 个用户中 {count} 个转到 B"),
        false => say!(lang, "{count} of {all} users get a page", "{all} 个用户中 {count} 个取得页面"),
    };
    Outcome::new(count == all, words).keyed(is_only_b_left)
}

/// The first answer from a cache that names A: its record, its user, and the seconds left of its TTL, rounded up.
fn old_answer<'a>(records: &[&'a Record<Dns>]) -> Option<(&'a Record<Dns>, NodeId, u32)> {
    // A resolver notes a cache hit, and sends its response in the very next record.
    records.windows(2).find_map(|pair| {
        let (What::Noted { note, .. }, What::Sent { to, payload, .. }) = (&pair[0].what, &pair[1].what) else {
            return None;
        };
        match (note, &**payload) {
            (Note::Hit, Message::Response { answer, .. }) if answer.data == Data::One(Site::A) => {
                Some((pair[0], *to, answer.ttl_s + 1))
            }
            _ => None,
        }
    })
}

/// Up to three sentences: the record changes, a cache still answers with A, and then either that cache learns of B, or
/// its user's visit fails.
fn explain(played: &Played<Dns>, lang: Lang) -> Vec<Sentence> {
    let is_change = |note: &Note| matches!(note, Note::Changed(it) if it.www == Data::One(Site::B));
    let Some((change, server, _)) = played.notes().find(|(_, _, note)| is_change(note)) else {
        return Vec::new();
    };
    let words = say!(
        lang,
        "The checkers find A down, so name server N1 now says “www is at B”.",
        "检查器发现 A 已宕机，域名服务器 N1 改为回答“www 位于 B”。"
    );
    let mut sentences = vec![Sentence::new(change, server, words)];
    let since = played.records.partition_point(|it| it.at < change.at);
    let Some((hit, user, left_s)) = old_answer(&played.records[since..]) else {
        sentences.extend(asks_again(played, None, lang));
        return sentences;
    };
    let resolver = played.world.protocol().resolver_of(user);
    let words = say!(
        lang,
        "Nobody tells resolver {}. Its cache says “www is at A” for up to {left_s} s more.",
        "没有谁通知解析器 {}。它缓存的“www 位于 A”最多还要沿用 {left_s} 秒。",
        This::name(played.world, resolver)
    );
    sentences.push(Sentence::new(hit, resolver, words));
    sentences.extend(asks_again(played, Some(resolver), lang).or_else(|| {
        let (end, ..) = played.replies().find(|(reply, node, ..)| reply.at > hit.at && *node == user)?;
        let words = say!(
            lang,
            "So {} still goes to the crashed site A, and gets no page.",
            "于是 {} 仍去访问已崩溃的 A，取不到页面。",
            This::name(played.world, user)
        );
        Some(Sentence::new(end, user, words))
    }));
    sentences
}

/// The sentence on how a resolver learns of B: the given resolver, or else the first that does.
fn asks_again(played: &Played<Dns>, resolver: Option<NodeId>, lang: Lang) -> Option<Sentence> {
    let (record, node, _) = played.notes().find(|(_, node, note)| {
        resolver.is_none_or(|it| it == *node)
            && matches!(note, Note::Fetched(_, answer) if answer.data == Data::One(Site::B))
    })?;
    let words = say!(
        lang,
        "The TTL has run out, so {} asks again, and now sends its users to B.",
        "TTL 到期，{} 重新查询，从此把用户引向 B。",
        This::name(played.world, node)
    );
    Some(Sentence::new(record, node, words))
}
