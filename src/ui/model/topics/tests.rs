//! Searches in the lessons' real text.

use super::*;
use crate::i18n::Lang;
use crate::lessons::{self, abouts};
use crate::strings::HomeStrings;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use testkit::suites::{drive, story};

fn lessons_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")
}

static INDEXES: LazyLock<[Index; 2]> = LazyLock::new(|| {
    let texts = netsplit_press::texts(&lessons_folder()).unwrap();
    Lang::ALL.map(|lang| {
        let file = netsplit_press::topics::file(&lessons_folder(), &texts, lang.tag()).unwrap();
        let mut index = Index::new(file, lang).unwrap();
        while index.grow() {}
        index
    })
});

fn search(query: &str) -> Vec<Found<'static>> {
    INDEXES[usize::from(query.contains(is_chinese))].search(query).found
}

/// The address of each topic that is found, without its `#/`.
fn found(query: &str) -> Vec<&'static str> {
    search(query).iter().map(|it| &it.topic.address[2..]).collect()
}

fn marked_words<'a>(found: &Found<'a>) -> Vec<&'a str> {
    let parts = [&found.title, &found.sentence].into_iter().chain(&found.keyword);
    parts.flat_map(|part| part.marks.iter().map(|mark| &part.text[mark.clone()])).collect()
}

/// Checks that the address of the first result of each query has these words.
fn assert_first(cases: &[(&str, &str)]) {
    let is_missed = |(query, wanted): &&(&str, &str)| !found(query).first().is_some_and(|it| it.contains(wanted));
    let missed = Vec::from_iter(cases.iter().filter(is_missed).map(|(query, _)| (query, found(query))));
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn a_term_finds_its_story_however_it_is_typed() {
    for query in ["CAP", "cap", " ＣＡＰ ", "CAP 定理", "what is the CAP theorem?"] {
        assert_first(&[(query, "lesson/consistency?story=cap")]);
    }
    for query in ["幂等", "幂等性", "idempot", "Two Generals", "两军问题"] {
        assert!(found(query)[..1].iter().all(|it| it.contains("retry")), "{query}: {:?}", found(query));
    }
    assert!(found("split brain").iter().any(|it| it.contains("primary-backup")));
    assert_eq!(found("Split-Brain"), found("split brain"));
    assert_eq!(found("raft")[0], "lesson/raft");
    assert_eq!(marked_words(&search("Split-Brai")[0]).last().unwrap().to_lowercase(), "brain");
}

#[test]
fn more_of_the_query_counts_for_more_than_one_term_of_the_index() {
    assert_first(&[
        ("random timeout", "raft"),
        ("为什么随机超时", "raft"),
        ("Raft lease", "raft"),
        ("transactional outbox", "message-log?story=outbox"),
        ("What is a timeout in Raft", "raft"),
    ]);
}

#[test]
fn challenges_and_questions_of_what_if_are_found_too() {
    assert_first(&[
        ("freeze both banks", "challenges/transactions/block"),
        ("让两家银行都卡住", "challenges/transactions/block"),
        ("which election timeout", "what-if/raft-timeout"),
        ("p99", "what-if/retry"),
        ("两个数据中心 etcd 怎么放", "what-if/raft-sites"),
    ]);
}

#[test]
fn an_alert_finds_its_case_of_on_call() {
    for case in crate::ui::model::on_call::listing::LISTED {
        let (english, chinese) = case.alert();
        assert_first(&[(english, case.id), (chinese, case.id)]);
    }
    assert_first(&[("on call", "challenges/on-call/"), ("值班", "challenges/on-call/")]);
}

#[test]
fn a_symptom_or_a_products_name_finds_a_run_with_its_answer() {
    for (query, address) in [
        ("user sees old data after saving", "lesson/consistency?"),
        ("Is R + W > N enough?", "lesson/quorum-replication?show=mistake.strong&watch=1"),
        ("What if my lock expires mid-job?", "lesson/locks?"),
        ("five etcd nodes in two data centres", "what-if/raft-sites"),
        ("Why did our queue send e-mails twice?", "lesson/message-log?story=outbox&play=unprotected"),
        ("How do I save to Postgres and publish to Kafka?", "lesson/message-log?show=variant.no-outbox&watch=1"),
        ("Why does a user see the old profile after saving?", "lesson/consistency?story=levels&play=unprotected"),
        (
            "What happens to writes when a shard moves and its leader crashes?",
            "lesson/shards?story=move&play=unprotected",
        ),
        ("Calls take 80 ms, sometimes 400. Are 300 ms and two retries right?", "what-if/retry"),
        ("SQS visibility timeout", "lesson/message-log?"),
        ("删掉的数据又回来了", "lesson/quorum-replication?show=mistake.deleted-is-gone&watch=1"),
    ] {
        assert_first(&[(query, address)]);
        let first = &search(query)[0];
        assert_eq!((first.topic.kind, first.sentence.text), (Kind::Symptom, &*first.topic.text), "{query}");
    }
}

/// Of some queries, the percentages whose lesson comes first, and among the first three.
#[derive(Debug)]
struct Score {
    first: usize,
    within_three: usize,
}

/// A row has a lesson, or several with commas between, and a query.
fn score(rows: &[&str]) -> Score {
    let place = |(lessons, query): (&str, &str)| {
        search(query).iter().position(|it| lessons.split(',').any(|lesson| lesson == it.topic.about.id))
    };
    let places = Vec::from_iter(rows.iter().map(|row| place(row.split_once(" | ").unwrap())));
    println!("{places:?}");
    let percent_within = |count| 100 * places.iter().flatten().filter(|place| **place < count).count() / places.len();
    Score { first: percent_within(1), within_three: percent_within(3) }
}

fn rows(file: &str) -> Vec<&str> {
    file.lines().filter(|line| !line.starts_with('#')).collect()
}

#[test]
fn most_questions_from_public_forums_lead_to_their_lesson_also_those_that_tuned_nothing() {
    let rows = rows(include_str!("questions.txt"));
    assert_eq!(rows.len(), 60);
    let scores = [&rows[..30], &rows[30..]].map(score);
    assert!(scores.iter().all(|it| it.first >= 80 && it.within_three >= 90), "{scores:?}");
}

#[test]
fn most_incidents_in_an_engineers_words_lead_to_their_lesson() {
    let rows = rows(include_str!("incidents.txt"));
    assert_eq!(rows.len(), 64);
    let score = score(&rows);
    assert!(score.first >= 80 && score.within_three >= 90, "{score:?}");
}

#[test]
fn the_words_of_incident_reports_find_their_symptom() {
    assert_first(&[
        ("下游超时，重试把服务打挂了", "retry?story=storm"),
        ("p99 spiked after deploy and never came back down even though traffic is normal", "retry?story=storm"),
        ("db cpu hits 100% every time the redis key expires", "/cache"),
        ("we lost writes after the postgres failover", "primary-backup"),
        ("cron job ran twice on two hosts", "/locks"),
        ("one shard is way hotter than the others", "consistent-hashing"),
        ("一台机器变慢拖垮了整个集群", "load-balancing"),
        ("两个节点都认为自己是主", "primary-backup"),
        ("duplicate orders", "retry?story=lost"),
        ("webhook fired twice", "/retry"),
    ]);
}

#[test]
fn each_example_of_the_home_page_finds_a_symptom() {
    for lang in Lang::ALL {
        let strings = HomeStrings::of(lang);
        for (example, lesson) in [
            (strings.search_mails, "message-log"),
            (strings.search_old_data, "consistency"),
            (strings.search_lock, "locks"),
        ] {
            let first = search(example)[0].topic;
            assert_eq!((first.kind, first.about.id), (Kind::Symptom, lesson), "{example}");
        }
    }
}

#[test]
fn every_symptom_is_found_first_by_its_own_words() {
    for index in &*INDEXES {
        let symptoms = index.topics.iter().map(|it| &it.topic).filter(|it| it.kind == Kind::Symptom);
        let is_missed =
            |it: &&Topic| index.search(&it.title).found.first().is_none_or(|first| first.topic.address != it.address);
        assert!(symptoms.clone().count() > 150);
        assert_eq!(Vec::from_iter(symptoms.filter(is_missed).map(|it| &*it.title)), [""; 0]);
    }
}

#[test]
fn a_topic_that_is_no_term_finds_a_passage_on_it_first() {
    assert_first(&[
        ("故障定位", "foundations?read=explain.life"),
        ("故障预防", "foundations?read=explain.life"),
        ("分布式追踪", "tracing"),
        ("分布式日志", "logs-and-clocks"),
        ("分布式计数器", "counters"),
        ("什么是机器学习？", "foundations?read=explain.left-out"),
        ("Chubby", "locks"),
        ("SQS", "message-log"),
        ("what is a distributed counter?", "counters"),
        ("distributed logging", "logs-and-clocks"),
        ("rollback recovery", "checkpoint-rollback"),
    ]);
    // The story has both of these words among its terms.
    assert_eq!(found("故障恢复")[0], "lesson/foundations");
    assert!(found("故障恢复")[..3].contains(&"lesson/foundations?read=explain.life"));
}

#[test]
fn a_name_is_found_in_several_lessons_and_marked_in_each() {
    for index in &*INDEXES {
        let found = index.search(" ＥＴＣＤ ").found;
        assert!(kit::distinct(found.iter().map(|it| it.topic.about.id)).len() >= 3);
        for marked in found.iter().map(marked_words) {
            assert!(!marked.is_empty() && marked.iter().all(|word| word.eq_ignore_ascii_case("etcd")), "{marked:?}");
        }
    }
}

#[test]
fn other_forms_of_a_word_find_it_too() {
    for (query, word) in [
        ("checksums", "checksum"),
        ("neighbors", "neighbour"),
        ("linearisability", "linearizab"),
        ("jeps", "jeps"),
        ("RPCs", "rpc"),
        ("磁盘的损坏", "磁盘"),
    ] {
        let marked = marked_words(search(query).first().expect(query));
        assert!(marked.iter().any(|it| it.to_lowercase().starts_with(word)), "{query}: {marked:?}");
    }
    assert_eq!(marked_words(&search("two emails")[0]).last(), Some(&"e-mail"));
    assert_eq!(found("retrying timed out requests"), found("retry time out request"));
}

#[test]
fn a_word_that_no_lesson_has_is_named_and_the_others_are_searched() {
    let results = INDEXES[0].search("etcd Zebra");
    assert_eq!(results.unknown, ["Zebra"]);
    assert!(INDEXES[0].has_every_word("etcd") && !INDEXES[0].has_every_word("etcd Zebra"));
    assert_eq!(Vec::from_iter(results.found.iter().map(|it| &it.topic.address[2..])), found("etcd"));
}

#[test]
fn what_the_lessons_do_not_mention_finds_nothing() {
    let long = "斑".repeat(100);
    let english = ["", "  ", "?!", "what is", "zebra", "rain", "<img src=x> zebra", "zebra algorithm", "ωÀÀ"];
    for query in english.into_iter().chain(["斑马", "火车", "量子计算", "漏桶算法", "银行家算法", "云计算", &long])
    {
        assert_eq!(found(query), [""; 0], "{query}");
    }
}

#[test]
fn a_word_counts_once_however_often_it_is_typed() {
    assert_eq!(found(&"node ".repeat(20)), found("node"));
    assert_eq!(query::Query::read(&"节点".repeat(50), &INDEXES[1]).words.len(), 1);
}

#[test]
fn a_page_that_a_host_sends_for_a_missing_file_is_no_text() {
    assert!(Index::new("<!doctype html><p>Not found".to_owned(), Lang::En).is_none());
}

#[test]
fn sentences_end_at_their_stops_but_not_within_a_number() {
    let sentences = |text| Vec::from_iter(excerpt::sentences(text));
    assert_eq!(sentences("It waits 0.5 s. Why? Chang et al. 2006"), ["It waits 0.5 s.", "Why?", "Chang et al. 2006"]);
    assert_eq!(sentences("等待 0.5 秒。为什么？"), ["等待 0.5 秒。", "为什么？"]);
}

#[test]
fn every_story_has_terms_in_both_languages_and_is_found_by_each() {
    let mut missed = Vec::new();
    for about in abouts() {
        let rows = fs::read_to_string(lessons_folder().join(about.id).join("index.txt")).unwrap();
        let rows: Vec<Vec<&str>> = rows.lines().map(|it| it.split(" | ").collect()).collect();
        assert_eq!(Vec::from_iter(rows.iter().map(|row| row[0])), lessons::story_names(about.id));
        for (index, row) in rows.iter().enumerate() {
            assert!(row.len() == 3 && !row[2].is_ascii(), "{row:?}");
            let story = if index == 0 { String::new() } else { format!("?story={}", row[0]) };
            let address = format!("lesson/{}{story}", about.id);
            let terms = row[1..].iter().flat_map(|terms| terms.split(", "));
            missed.extend(
                terms.filter(|term| !found(term).contains(&&*address)).map(|term| format!("{term}: {address}")),
            );
        }
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

/// The tab *Reading* shows only the cards that a story reaches with its own settings.
#[test]
fn every_card_that_is_searched_is_in_a_story() {
    let texts = netsplit_press::texts(&lessons_folder()).unwrap();
    for lesson in lessons::all() {
        let stories = story::tracks(lesson).into_iter().flat_map(|track| drive::open(lesson, &track, 1).story());
        let cards = Vec::from_iter(stories.map(|card| card.id));
        for section in texts.iter().filter(|it| it.lesson == lesson.about.id).flat_map(|it| &it.sections) {
            let card = section.id.strip_prefix("story.").or(section.id.strip_prefix("end."));
            assert!(card.is_none_or(|card| cards.contains(&card)), "{}: {}", lesson.about.id, section.id);
        }
    }
}
