use super::{answers, print, stored};
use crate::exams::paper::{Paper, Part};
use crate::exams::{ADDRESS, Arrangement, Catalog, Exam, GUIDE};
use crate::i18n::Lang;
use crate::sim::Random;
use std::collections::BTreeMap;

/// An exam of ten to thirty questions from up to four lessons.
fn random_exam(catalog: &Catalog, random: &mut Random) -> Exam {
    let pick = |random: &mut Random| &catalog.pools[random.below(catalog.pools.len() as u64) as usize];
    let mut exam = Exam { versions: random.between(2, 4) as usize, ..Exam::new(Lang::En) };
    let (mut lessons, count) = (Vec::new(), random.between(10, 30) as usize);
    while exam.rows.len() < count {
        let pool = pick(random);
        let pools = || catalog.pools.iter().filter(|it| lessons.contains(&it.about.id));
        if lessons.contains(&pool.about.id) {
            exam.set_count(pool, exam.count(pool) + 1, random);
        } else if pools().map(|it| it.entries.len()).sum::<usize>() < count || lessons.len() < count % 5 {
            lessons.push(pool.about.id);
        }
    }
    exam
}

/// The most numbers at which two versions have the same letters, read from the printed key.
fn most_shared(exam: &Exam, catalog: &Catalog) -> usize {
    let answers = answers(exam, catalog);
    let letters = Vec::from_iter(answers.iter().map(|it| it.split_once(' ').unwrap().1));
    let versions = Vec::from_iter(letters.chunks(exam.rows.len()));
    let pairs = (0..versions.len()).flat_map(|later| (0..later).map(move |earlier| (earlier, later)));
    pairs.map(|(one, other)| versions[one].iter().zip(versions[other]).filter(|(x, y)| x == y).count()).max().unwrap()
}

/// Whether one letter is right in more than half of a version's questions, and no shuffle can change it.
fn has_dominant_letter(arrangement: &Arrangement) -> bool {
    arrangement.versions.iter().any(|places| {
        let mut counts = BTreeMap::<String, usize>::new();
        places
            .iter()
            .filter(|it| it.item.is_ordered)
            .for_each(|it| *counts.entry(it.right_letters()).or_default() += 1);
        counts.values().any(|count| *count > places.len() / 2)
    })
}

#[test]
fn versions_share_at_most_half_of_their_letters_unless_the_options_forbid_it_and_then_a_warning_says_so() {
    let (catalog, random, mut warned) = (Catalog::whole(), &mut Random::stream(1, 0), 0);
    for _ in 0..500 {
        let exam = random_exam(&catalog, random);
        let paper = Paper::new(&exam, &catalog, Part::Key, "");
        let is_too_alike = most_shared(&exam, &catalog) > exam.rows.len() / 2;
        assert_eq!(paper.copying_warning(Lang::En).is_some(), is_too_alike, "{}", exam.query());
        assert!(!is_too_alike || has_dominant_letter(&paper.arrangement), "{}", exam.query());
        warned += usize::from(is_too_alike);
    }
    assert!(warned <= 10, "{warned}");
}

#[test]
fn a_shuffle_keeps_each_question_its_right_options_and_a_natural_order_in_both_languages() {
    let (catalog, random, mut moved) = (Catalog::whole(), &mut Random::stream(2, 0), [0, 0]);
    for _ in 0..10 {
        let exam = random_exam(&catalog, random);
        assert_eq!(answers(&exam, &catalog), answers(&Exam { lang: Lang::Zh, ..exam.clone() }, &catalog));
        for places in Arrangement::of(&exam, &catalog).versions {
            let mut rows = Vec::from_iter(places.iter().map(|it| it.row));
            rows.sort();
            assert!(rows.into_iter().eq(0..exam.rows.len()));
            for place in places {
                let mut options =
                    Vec::from_iter(place.options().map(|(_, html, is_right)| (html.to_owned(), is_right)));
                let has_moved = options != place.item.options;
                assert!(!(has_moved && place.item.is_ordered));
                moved[usize::from(exam.rows[place.row].kind == GUIDE)] += usize::from(has_moved);
                options.sort_by_key(|it| place.item.options.iter().position(|other| other == it));
                assert_eq!(options, place.item.options);
            }
        }
    }
    assert!(moved.iter().all(|count| *count > 0), "{moved:?}");
}

#[test]
fn more_versions_leave_the_earlier_ones_as_they_were() {
    let (catalog, random) = (Catalog::whole(), &mut Random::stream(3, 0));
    let mut exam = random_exam(&catalog, random);
    let (before, code) = (answers(&exam, &catalog), exam.code(1));
    exam.set_versions(9, &catalog, random);
    assert!(answers(&exam, &catalog).starts_with(&before) && exam.code(1) == code);
}

#[test]
fn an_exam_of_format_1_is_warned_of_and_is_shuffled_only_once_its_questions_change() {
    let (catalog, mut exam) = (Catalog::whole(), stored());
    let warning = Paper::new(&exam, &catalog, Part::Key, "").copying_warning(Lang::En).unwrap();
    assert!(warning.starts_with("Versions A and B have the same right letters at 3 of 3"), "{warning}");
    assert_ne!(exam.code(0), Exam { is_shuffled: true, ..stored() }.code(0));
    exam.remove_lesson("cache");
    assert_eq!(exam, stored());
    exam.remove_lesson("paxos");
    assert!(exam.query().ends_with("one-leader&v=2"));
}

#[test]
fn a_shuffled_exam_keeps_its_key_and_its_codes() {
    let mut lines = include_str!("../../../tests/it/released/exam-0.1.8.txt").lines();
    let (query, catalog) = (lines.next().unwrap().strip_prefix(ADDRESS).unwrap(), Catalog::whole());
    let exam = Exam::read(query, Lang::En).unwrap();
    assert_eq!(exam.query(), query);
    let key = print(&exam, &catalog, Part::Key);
    assert!(lines.next().unwrap().split(", ").all(|name| key.contains(name)));
    assert_eq!(answers(&exam, &catalog), Vec::from_iter(lines));
}

/// Shuffled exams depend on this too. The file only grows.
#[test]
fn a_question_stays_with_or_without_a_natural_order() {
    const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/released/option-order.txt");
    let (catalog, text) = (Catalog::whole(), std::fs::read_to_string(FILE).unwrap());
    let recorded = BTreeMap::from_iter(text.lines().map(|line| line.split_once(' ').unwrap()));
    let mut new = Vec::new();
    for (pool, entry) in catalog.pools.iter().flat_map(|pool| pool.entries.iter().map(move |entry| (pool, entry))) {
        let [english, chinese] =
            Lang::ALL.map(|lang| if entry.item(lang).is_ordered { "ordered" } else { "unordered" });
        let id = if pool.kind == GUIDE { pool.id(entry) } else { format!("{}/{}", pool.about.id, pool.kind) };
        assert!(english == chinese && recorded.get(&*id).is_none_or(|it| *it == english), "{}", pool.id(entry));
        if !recorded.contains_key(&*id) {
            kit::add_once(&mut new, format!("{id} {english}\n"));
        }
    }
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        return std::fs::write(FILE, text.clone() + &new.concat()).unwrap();
    }
    // A lesson without any row is still being written.
    new.retain(|row| recorded.keys().any(|id| id.split('/').next() == row.split('/').next()));
    assert!(new.is_empty(), "`NETSPLIT_WRITE=1 cargo test -p netsplit --lib exams::` appends {new:?}");
}

#[test]
fn a_question_that_is_shuffled_names_no_option_by_its_place() {
    let ordinals = ["first", "second", "third", "fourth", "last"];
    let english = ordinals.iter().flat_map(|nth| ["option", "answer", "choice"].map(|it| format!("{nth} {it}")));
    let others = [
        "option 1",
        "option 2",
        "option 3",
        "option 4",
        "of the above",
        "第一个选项",
        "第二个选项",
        "第三个选项",
        "最后一个选项",
        "以上都",
    ];
    let phrases = Vec::from_iter(english.chain(others.map(str::to_owned)));
    for pool in Catalog::whole().pools.iter().filter(|pool| pool.kind == GUIDE) {
        for (entry, lang) in pool.entries.iter().flat_map(|entry| Lang::ALL.map(|lang| (entry, lang))) {
            let item = entry.item(lang);
            let text = item.options.iter().fold(item.reason.clone(), |text, (html, _)| text + html).to_lowercase();
            let found = phrases.iter().find(|phrase| text.contains(*phrase));
            assert!(item.is_ordered || found.is_none(), "{}: {found:?}", pool.id(entry));
        }
    }
}
