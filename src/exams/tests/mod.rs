mod arrangement;
mod keys;
mod moodle;

use super::paper::{Paper, Part};
use super::*;
use crate::questions::Question;
use crate::sim::Random;
use std::collections::BTreeSet;

/// A stored link. It must always give these questions, in this order, with these answers.
const STORED: &str = "title=Week%203&in=en&versions=2&q=raft.vote.5.9,raft.guide.one-leader,paxos.chosen.12&v=1";

fn stored() -> Exam {
    Exam::read(STORED, Lang::En).unwrap()
}

fn print(exam: &Exam, catalog: &Catalog, part: Part) -> String {
    Paper::new(exam, catalog, part, "https://example.org/").file(None)
}

/// Each answer of the key, which lists it as `<li>A-1 <b>c</b>`.
fn answers(exam: &Exam, catalog: &Catalog) -> Vec<String> {
    let key = print(exam, catalog, Part::Key);
    let answers = key.split("<li>").filter(|it| it.starts_with(|first: char| first.is_ascii_uppercase()));
    answers.map(|it| it.split_once("</b>").unwrap().0.replace("<b>", "")).collect()
}

#[test]
fn a_stored_link_gives_the_same_exam_after_pools_have_grown() {
    let (exam, grown, mut small) = (stored(), Catalog::whole(), Catalog::whole());
    small.pools.iter_mut().for_each(|pool| pool.entries.truncate(12));
    assert_eq!(exam.query(), STORED);
    assert_eq!([exam.rotated(0), exam.rotated(1)], [[0, 1, 2], [1, 0, 2]]);
    for part in [Part::Questions, Part::Key] {
        assert_eq!(print(&exam, &small, part), print(&exam, &grown, part));
    }
    assert_eq!(answers(&exam, &grown).join(", "), "A-1 c, A-2 c, A-3 a, B-1 c, B-2 c, B-3 a");
}

#[test]
fn an_exam_that_0_1_7_printed_keeps_its_key() {
    let mut lines = include_str!("../../../tests/it/released/exam-0.1.7.txt").lines();
    let exam = Exam::read(lines.next().unwrap().strip_prefix(ADDRESS).unwrap(), Lang::En).unwrap();
    assert_eq!(answers(&exam, &Catalog::whole()), Vec::from_iter(lines));
}

#[test]
fn a_damaged_link_is_refused_with_its_cause() {
    let catalog = Catalog::whole();
    let open = |query: &str| Exam::read(query, Lang::En).and_then(|exam| catalog.check(&exam, Lang::En).map(|()| exam));
    let check = |from: &str, to: &str, cause: &str| {
        let error = open(&STORED.replace(from, to)).unwrap_err();
        assert!(error.contains(cause), "{to}: {error}");
    };
    check("v=1", "v=3", "newer version");
    check("versions=2", "versions=27", "versions=");
    check("versions=2", "versions=3", "q=");
    check("in=en", "in=fr", "in=");
    check("%203", "%2", "title=");
    check("&v=1", "&points=21&v=2", "points=");
    check("&v=1", "&shuffle=on&v=2", "shuffle=");
    check("&v=1", &format!("&date={}&v=2", "x".repeat(DATE_CHARS_MAX + 1)), "date=");
    check("paxos", "<b>", "q=");
    check("q=", &format!("q={}", "raft.vote.1,".repeat(QUESTIONS_MAX)), "q=");
    check("5.9", "5.999", "no question raft/vote/999");
    check("paxos", "zab", "no question zab/chosen/12");
    check("5.9", "5.1", "raft/vote/1 is not of the same case");
    check("paxos.chosen.12", "raft.vote.9", "raft/vote/9 twice");
    assert!((0..STORED.len()).all(|end| open(&STORED[..end]).unwrap_err().contains("cut off")));
    for harmless in [STORED.replace(',', "%2C"), format!("{STORED})."), format!("{STORED}&lang=zh-CN")] {
        assert_eq!(open(&harmless), Ok(stored()));
    }
}

#[test]
fn after_any_edits_versions_share_their_cases_and_repeat_only_what_has_run_out() {
    let (catalog, mut exam, random) = (Catalog::whole(), Exam::new(Lang::Zh), &mut Random::stream(1, 0));
    let pools = ["vote", "kept", GUIDE].map(|kind| catalog.find("raft", kind).unwrap());
    for _ in 0..200 {
        let (pool, number, before) = (pools[random.below(3) as usize], random.below(12) as usize, exam.clone());
        match random.below(3) {
            0 => {
                exam.set_versions(number + 1, &catalog, random);
                assert!(exam.rows.iter().zip(&before.rows).all(|(now, then)| now.names.starts_with(&then.names)));
                // The next change of each pool replaces the repeats that fewer versions make needless.
                pools.iter().for_each(|pool| exam.set_count(pool, exam.count(pool), random));
            }
            1 if number < exam.rows.len() => {
                exam.replace(number, &catalog, random);
                let pool = catalog.pool(&exam.rows[number]);
                assert_eq!(exam.rows[number] != before.rows[number], exam.count(pool) < pool.entries.len());
                assert!(
                    (0..exam.rows.len()).all(|it| it == number || exam.rows[it].names[0] == before.rows[it].names[0])
                );
            }
            _ => {
                exam.set_count(pool, number, random);
                assert_eq!(exam.count(pool), number.min(pool.entries.len()));
            }
        }
        assert_eq!(catalog.check(&exam, Lang::En), Ok(()));
        assert_eq!(Exam::read(&exam.query(), Lang::En).as_ref(), Ok(&exam));
        // Each case uses as many different questions as it can, and repeats some only if it has too few.
        for row in exam.rows.iter().filter(|row| row.kind != GUIDE) {
            let pool = catalog.pool(row);
            let case = pool.entry(&row.names[0]).case;
            let same_case =
                Vec::from_iter(exam.rows.iter().filter(|it| pool.has(it) && pool.entry(&it.names[0]).case == case));
            let (wanted, available) =
                (same_case.len() * exam.versions, pool.entries.iter().filter(|it| it.case == case).count());
            assert_eq!(BTreeSet::from_iter(same_case.iter().flat_map(|it| &it.names)).len(), wanted.min(available));
            assert_eq!(same_case.iter().any(|it| exam.repeats(it, &catalog)), wanted > available);
        }
    }
}

#[test]
fn a_version_that_was_left_out_comes_back_with_its_questions_and_its_code() {
    let (catalog, mut exam, random) = (Catalog::whole(), stored(), &mut Random::stream(1, 0));
    exam.set_versions(3, &catalog, random);
    let (key, codes) = (print(&exam, &catalog, Part::Key), [0, 1, 2].map(|version| exam.code(version)));
    assert_eq!(codes[..2], [stored().code(0), stored().code(1)]);
    for versions in [2, 1, 3] {
        exam.set_versions(versions, &catalog, random);
        exam = Exam::read(&exam.query(), Lang::En).unwrap();
        assert!(print(&exam, &catalog, Part::Questions).contains(&codes[versions - 1]));
    }
    assert_eq!(print(&exam, &catalog, Part::Key), key);
    assert!(codes.iter().all(|code| key.contains(code)));
    exam.set_title("Another");
    exam.rows[0].names[1] = "17".to_owned();
    assert_eq!([0, 1, 2].map(|version| exam.code(version) == codes[version]), [true, false, true]);
}

#[test]
fn replacing_again_and_again_offers_every_case() {
    let (catalog, mut exam, random) = (Catalog::whole(), stored(), &mut Random::stream(1, 0));
    let pool = catalog.pool(&exam.rows[0]);
    let cases = BTreeSet::from_iter(pool.entries.iter().map(|it| it.case));
    let offered = cases.iter().map(|_| {
        exam.replace(0, &catalog, random);
        pool.entry(&exam.rows[0].names[0]).case
    });
    assert_eq!(BTreeSet::from_iter(offered), cases);
}

#[test]
fn the_largest_exam_fits_a_link() {
    let (catalog, random) = (Catalog::whole(), &mut Random::stream(1, 0));
    let mut exam = Exam { versions: VERSIONS_MAX, ..Exam::new(Lang::Zh) };
    let long = "🙂".repeat(1_000);
    exam.set_title(&long);
    exam.set_date(&long);
    exam.set_instructions(&long);
    for kind in ["route", "moves"] {
        exam.set_count(catalog.find("consistent-hashing", kind).unwrap(), 99, random);
    }
    assert_eq!(exam.rows.len(), QUESTIONS_MAX);
    assert!(exam.query().len() < 15_500);
    assert_eq!(Exam::read(&exam.query(), Lang::En), Ok(exam));
}

#[test]
fn only_the_key_has_reasons_and_links_and_a_title_stays_text() {
    let (catalog, mut exam) = (Catalog::whole(), stored());
    exam.set_title("</title><i>&amp;");
    let [questions, key] = [Part::Questions, Part::Key].map(|part| print(&exam, &catalog, part));
    let item = catalog.pool(&exam.rows[0]).entry("9").item(Lang::En);
    let run = format!("https://example.org/#/lesson/raft?run={}", item.origin.as_ref().unwrap().moment.link);
    for secret in [item.reason.as_str(), &run, "vote.9", "A candidate from an earlier term", "href="] {
        assert!(key.contains(secret) && !questions.contains(secret), "{secret}");
    }
    assert!(questions.contains(&item.stem) && item.stem.contains("<caption>Message from S"));
    assert!([questions, key].iter().all(|it| it.contains("&lt;/title&gt;&lt;i&gt;&amp;amp;") && !it.contains("<i>")));
}

#[test]
fn the_head_has_the_teachers_texts_as_text_and_they_change_no_answer_or_code() {
    let (catalog, mut exam) = (Catalog::whole(), stored());
    exam.set_date("<u>12 March");
    exam.set_instructions("90 minutes.\r\n<u>No books & no phones.");
    exam.points = 2;
    let reopened = Exam::read(&exam.query(), Lang::En).unwrap();
    assert_eq!(reopened, exam);
    assert_eq!((answers(&exam, &catalog), exam.code(1)), (answers(&stored(), &catalog), stored().code(1)));
    let paper = print(&exam, &catalog, Part::Questions);
    for text in
        ["&lt;u&gt;12 March", "2 for each question, 6 in all", "90 minutes.\n&lt;u&gt;No books &amp; no phones."]
    {
        assert_eq!(paper.matches(text).count(), 2, "{text}");
    }
    assert!(!print(&stored(), &catalog, Part::Questions).contains("<p>–"), "without a date, there is no line for it");
    let mut new = Exam::new(Lang::En);
    [&mut new, &mut exam].into_iter().for_each(|it| it.set_lang(Lang::Zh));
    assert_eq!((new, exam.instructions), (Exam::new(Lang::Zh), reopened.instructions));
}

#[test]
fn a_legend_stands_once_in_each_version_at_the_first_question_that_needs_it() {
    let exam =
        Exam::read("in=en&versions=4&q=paxos.chosen.1,raft.vote.1,raft.commit.1,raft.append.1&v=2", Lang::En).unwrap();
    let catalog = Catalog::whole();
    let paper = Paper::new(&exam, &catalog, Part::Questions, "");
    for version in 0..exam.versions {
        let file = paper.file(Some(version));
        let (before, after) = file.split_once("t2 means an entry of term 2").unwrap();
        assert!(!before.contains("<td>t") && after.contains("<td>t") && !after.contains("t2 means"), "{version}");
        assert_eq!(file.matches("<h3>").count(), exam.rows.len());
    }
}

#[test]
fn every_kind_prints_all_of_its_prompt_in_order() {
    for practice in crate::lessons::practice::IDS.iter().filter_map(|id| crate::lessons::practice::find(id)) {
        assert!(practice.kinds.iter().all(|kind| kind.id != GUIDE));
        for moment in practice.moments().into_iter().filter(|it| it.number <= 3) {
            let question = Question::new(practice, moment, Lang::En);
            let (prompt, stem) = (&question.prompt, item::Item::of_question(&question).stem);
            let mut expected = Vec::from_iter([&prompt.situation].into_iter().chain(&prompt.headings));
            for field in prompt.state.iter().chain(&prompt.event) {
                expected.push(&field.label);
                expected
                    .extend(field.values.iter().map(|it| &it.caption).chain(field.values.iter().map(|it| &it.words)));
            }
            let mut rest = stem.as_str();
            for words in expected.into_iter().chain([&prompt.question]) {
                rest =
                    rest.split_once(&*html_escape::encode_text(words)).unwrap_or_else(|| panic!("{words}: {stem}")).1;
            }
        }
    }
}

#[test]
fn every_kind_declares_a_wrong_rule() {
    for practice in crate::lessons::practice::IDS.iter().filter_map(|id| crate::lessons::practice::find(id)) {
        for moment in practice.moments().into_iter().filter(|it| it.number == 1) {
            let (marked, answer) = crate::questions::mark(practice, moment, Lang::En);
            assert_ne!(marked.given.wrong_rule_results(&answer), [], "{}", practice.kinds[moment.kind].id);
        }
    }
}
