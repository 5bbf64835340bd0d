use super::file::Restored;
use super::links::SavedLinks;
use super::revision::Revision;
use super::*;
use crate::ui::model::documents::fake::Browser;

const EN: Lang = Lang::En;
/// A file of version 1, which every later release has to open.
const FILE: &str = r#"{
  "format": "netsplit-courses",
  "version": 1,
  "courses": [
    "own=abc&l=retry&title=One&v=1"
  ],
  "drafts": [
    "l=&title=Two&v=1"
  ],
  "stories": [
    "Format: 1\nStory: 故事\n"
  ],
  "briefs": [
    "title=Shop&brief=bank"
  ]
}
"#;

fn restored(page: &Documents) -> MyCourses<'_> {
    let mine = MyCourses::new(page, EN);
    assert_eq!(mine.restore(FILE), Ok(Restored { added: 4, ..Restored::default() }));
    mine
}

/// The file without its records, which is all that releases up to 0.1.7 read and write.
fn lists(mine: MyCourses) -> String {
    mine.export().split_once(",\n  \"records\"").unwrap().0.to_owned() + "\n}\n"
}

fn all(mine: MyCourses) -> Vec<Item> {
    Kind::ALL.map(|kind| mine.items(kind)).concat()
}

fn names(mine: MyCourses) -> String {
    Vec::from_iter(all(mine).iter().map(|item| item.name(EN))).join(", ")
}

#[test]
fn an_edit_changes_its_own_draft_and_never_a_final_course() {
    let page = Browser::default().open();
    let courses = SavedLinks::courses(&page);
    let queries = || Vec::from_iter(courses.all().map(|link| link.query));
    courses.save_edit("", "a");
    courses.save_edit("a", "ab");
    courses.save_final("ab");
    courses.save_edit("ab", "abc");
    assert_eq!(queries(), ["ab", "abc"]);
    // A new course passes through the states of both.
    for [before, after] in [["", "a"], ["a", "ab"], ["ab", "abc"], ["abc", "abcd"]] {
        courses.save_edit(before, after);
    }
    assert_eq!(queries(), ["ab", "abc", "abcd"]);
}

#[test]
fn restoring_adds_what_is_missing_and_replaces_nothing() {
    let page = Browser::default().open();
    let mine = restored(&page);
    assert_eq!(lists(mine), FILE);
    let changed = format!("\u{feff}{}", FILE.replace("retry", "raft").replace('\n', "\r\n"));
    let decoded = crate::homework::text::decode(changed.as_bytes());
    assert_eq!(mine.restore(&decoded.text), Ok(Restored { added: 1, known: 3, errors: Vec::new() }));
    assert_eq!(distinct_names(&all(mine), EN), ["One (version 1)", "Two", "One (version 2)", "故事", "Shop"]);
}

#[test]
fn each_kind_is_copied_renamed_deleted_and_brought_back() {
    let page = Browser::default().open();
    let mine = restored(&page);
    for item in all(mine) {
        mine.duplicate(&item, "new".to_owned()).unwrap();
        let renamed = mine.rename(&item, " a&b ").unwrap();
        assert!(mine.delete(&item).is_err(), "its slot has something else now");
        let binned = mine.delete(&renamed).unwrap();
        assert_eq!(mine.binned(), [("a&b".to_owned(), binned.clone())]);
        assert!(!all(mine).contains(&renamed));
        mine.bring_back(&binned).unwrap();
    }
    assert_eq!(names(mine), "a&b, a&b, One (copy), Two (copy), a&b, 故事 (copy), a&b, Shop (copy)");
}

#[test]
fn a_course_keeps_the_date_on_which_it_was_first_handed_out() {
    let browser = Browser::default();
    let page = browser.open();
    let (mine, courses) = (MyCourses::new(&page, EN), SavedLinks::courses(&page));
    let course = || all(mine).remove(0);
    let check = |now_ms, act: &dyn Fn(), changed_ms, handed_out_ms| {
        browser.now_ms.set(now_ms);
        act();
        assert_eq!(
            mine.dates(&course()),
            Dates { changed_ms: Some(changed_ms), handed_out_ms, based_on: None },
            "at {now_ms}"
        );
    };
    let query = "l=raft&v=1";
    check(1, &|| courses.save_edit("", query), 1, None);
    check(2, &|| courses.hand_out(query), 2, Some(2));
    check(3, &|| courses.hand_out(query), 2, Some(2));
    check(4, &|| _ = mine.rename(&course(), "A"), 4, Some(2));
    check(5, &|| mine.bring_back(&mine.delete(&course()).unwrap()).unwrap(), 4, Some(2));
    // A link that is pasted for grading takes the same slot. When that was handed out is unknown.
    page.erase(&mine.delete(&course()).unwrap());
    check(6, &|| _ = courses.save_final(query), 6, None);
}

#[test]
fn changes_of_each_kind_are_counted_from_the_last_backup() {
    let browser = Browser::default();
    let page = browser.open();
    let mine = restored(&page);
    assert_eq!(mine.changed_since_backup(), None);
    mine.mark_backed_up();
    browser.now_ms.set(1);
    for (count, item) in all(mine).iter().enumerate() {
        mine.rename(item, "A").unwrap();
        assert_eq!(mine.changed_since_backup(), Some(count + 1), "{}", item.kind.plural(EN));
    }
    mine.mark_backed_up();
    assert_eq!(mine.changed_since_backup(), Some(0));
}

#[test]
fn a_new_course_has_the_settings_of_the_last_but_other_seeds() {
    let page = Browser::default().open();
    assert_eq!(next_course(&page, "new".to_owned()).query(), "own=new&l=&v=1");
    for (last, next) in [
        ("l=raft&v=2", "own=new&l=&v=1"),
        ("own=old&hide=1&py=raft&do=Friday&l=raft&title=A&lang=en&v=1", "own=new&hide=1&do=Friday&l=&lang=en&v=1"),
        ("do=Monday&l=raft&v=1", "own=new&do=Monday&l=&v=1"),
    ] {
        SavedLinks::courses(&page).hand_out(last);
        assert_eq!(next_course(&page, "new".to_owned()).query(), next);
    }
    SavedLinks::courses(&page).save_final("do=Pasted&l=locks&v=1");
    assert_eq!(next_course(&page, "new".to_owned()).query(), "own=new&do=Monday&l=&v=1");
}

#[test]
fn a_damaged_file_names_its_fault() {
    for (file, fault, count) in [
        (FILE[..80].to_owned(), "breaks off in line 5", 0),
        (FILE.replace("1,", "1"), "damaged in line 4", 0),
        (FILE.replace("1,", "2,"), "later version", 0),
        (FILE.replace("briefs", "brief"), "lacks one of the lists", 0),
        ("Format: 1".to_owned(), "not a file that", 0),
        (FILE.replace("One&v=1", "On"), "Course 1 of the file was not restored. Its link is damaged", 3),
        (FILE.replace("Story:", "Tale:"), "Story 1 of the file was not restored. Line 2", 3),
        (FILE.replace("bank", "tank"), "Brief 1", 3),
    ] {
        let page = Browser::default().open();
        let mine = MyCourses::new(&page, EN);
        let message = mine.restore(&file).map_or_else(|why| why, |it| it.errors.concat());
        assert!(message.contains(fault), "{fault}: {message}");
        assert_eq!(all(mine).len(), count, "{fault}");
    }
}

#[test]
fn a_full_list_and_a_full_browser_are_reported() {
    let storage = Browser::default();
    storage.set_room(Some(0));
    let page = storage.open();
    let mine = restored(&page);
    assert!(mine.has_unsaved());
    assert_eq!(lists(mine), FILE);
    let first = &all(mine)[0];
    assert_eq!((0..100).find_map(|_| mine.duplicate(first, "new".to_owned()).err()), Some(full(EN)));
    assert_eq!(mine.items(Kind::Course).len(), 100);
}

#[test]
fn the_storage_and_the_file_of_0_1_6_open_whole() {
    let file = include_str!("../../../../tests/it/released/courses-0.1.6.json");
    let (old, new) =
        (Browser::with(include_str!("../../../../tests/it/released/storage-0.1.6.json")), Browser::default());
    assert_eq!(lists(MyCourses::new(&old.open(), EN)), file);
    assert_eq!(MyCourses::new(&new.open(), EN).restore(file), Ok(Restored { added: 5, ..Restored::default() }));
    for browser in [old, new] {
        assert_eq!(
            names(MyCourses::new(&browser.open(), EN)),
            ["Week 9", "Week 10", "Week 9: 指向", "Week 3: 重试", "出租车"].join(", ")
        );
    }
}

#[test]
fn the_storage_and_the_file_of_0_1_7_open_whole_with_exams_dates_and_the_bin() {
    let file = include_str!("../../../../tests/it/released/courses-0.1.7.json");
    let old = Browser::with(include_str!("../../../../tests/it/released/storage-0.1.7.json")).open();
    let new = Browser::default().open();
    let (stored, restored) = (MyCourses::new(&old, EN), MyCourses::new(&new, EN));
    assert_eq!(restored.restore(file), Ok(Restored { added: 5, ..Restored::default() }));
    let (quiz, exam) = ("Quiz 1: 共识", "Midterm & 期中");
    assert_eq!(names(stored), [quiz, "Week 9", exam, exam, "Week 9: 指向"].join(", "));
    assert_eq!((lists(stored), lists(restored)), (file.to_owned(), file.to_owned()));
    let handed_out_ms = Some(1_798_951_623_614);
    assert_eq!(
        stored.dates(&stored.items(Kind::Exam)[0]),
        Dates { changed_ms: handed_out_ms, handed_out_ms, based_on: None }
    );
    assert_eq!(stored.changed_since_backup(), Some(0));

    stored.binned().iter().for_each(|(_, binned)| stored.bring_back(binned).unwrap());
    let with_bin = [quiz, "Week 9", "Week 10", exam, exam, "Mock exam", "Week 9: 指向", "Week 3: 重试", "出租车"];
    assert_eq!(names(stored), with_bin.join(", "));
}

#[test]
fn the_storage_and_the_file_of_0_1_8_open_whole_with_earlier_passes_and_a_shuffled_exam() {
    let file = include_str!("../../../../tests/it/released/courses-0.1.8.json");
    let old = Browser::with(include_str!("../../../../tests/it/released/storage-0.1.8.json")).open();
    let new = Browser::default().open();
    let (stored, restored) = (MyCourses::new(&old, EN), MyCourses::new(&new, EN));
    assert_eq!(restored.restore(file), Ok(Restored { added: 3, ..Restored::default() }));
    assert_eq!(names(stored), "Quiz: Raft, Paxos, Retake: Raft, Paxos, Midterm");
    assert_eq!((stored.export(), restored.export()), (file.to_owned(), file.to_owned()));

    let links = Vec::from_iter(SavedLinks::courses(&new).all().map(|link| link.query));
    let [sent, edited] = [&links[0], &links[1]].map(|query| read_course(query).unwrap());
    assert_eq!(SavedLinks::courses(&new).sent_version(&links[1]).as_ref(), Some(&links[0]));
    assert!(links[1].ends_with("v=3") && edited.query() == links[1]);
    assert!(edited.quiz_tasks("raft").contains(&sent.quiz_tasks("raft")[0]));
}

#[test]
fn a_printed_exam_and_its_later_draft_move_to_another_browser() {
    let (page, other) = (Browser::default().open(), Browser::default().open());
    let [printed, edited] = [1, 2].map(|number| format!("title=Final&in=en&versions=1&q=raft.vote.{number}&v=1"));
    SavedLinks::exams(&page).hand_out(&printed);
    SavedLinks::exams(&page).save_edit(&printed, &edited);
    let moved = MyCourses::new(&other, EN);
    assert_eq!(moved.restore(&MyCourses::new(&page, EN).export()), Ok(Restored { added: 2, ..Restored::default() }));
    moved.duplicate(&all(moved)[0], String::new()).unwrap();
    let copy = printed.replace("Final", "Final%20%28copy%29");
    let kept = Vec::from_iter(moved.items(Kind::Exam).into_iter().map(|it| (it.text, it.is_draft)));
    assert_eq!(kept, [(printed, false), (edited, true), (copy, true)]);
}

#[test]
fn a_backup_keeps_dates_numbering_and_what_a_draft_is_based_on() {
    let (browser, other) = (Browser::default(), Browser::default().open());
    let page = browser.open();
    let exam = |number: u64| format!("title=Final&in=en&versions=1&q=raft.vote.{number}&v=1");
    for number in 1..=4 {
        browser.now_ms.set(number);
        match number {
            2 => SavedLinks::exams(&page).save_edit(&exam(1), &exam(2)),
            _ => SavedLinks::exams(&page).hand_out(&exam(number)),
        }
    }
    let (mine, moved) = (MyCourses::new(&page, EN), MyCourses::new(&other, EN));
    moved.restore(&mine.export()).unwrap();
    assert_eq!(moved.export(), mine.export());
    assert_eq!(distinct_names(&all(moved), EN), ["Final (1)", "Final (2)", "Final (3)", "Final (4)"]);
    assert_eq!(moved.dates(&all(moved)[2]).handed_out_ms, Some(3));
    assert_eq!(SavedLinks::exams(&other).sent_version(&exam(2)), Some(exam(1)));
}

#[test]
fn older_versions_fold_under_the_newest_and_their_edits_know_it() {
    let browser = Browser::default();
    let page = browser.open();
    let links = SavedLinks::courses(&page);
    let [first, second, next_week, draft] =
        ["l=raft:two-terms,two-leaders&v=1", "l=raft:two-terms&v=1", "l=retry&v=1", "l=raft:two-leaders&title=A&v=1"];
    links.hand_out(first);
    for (before, after) in [(first, second), (second, next_week)] {
        links.save_edit(before, after);
        links.hand_out(after);
    }
    links.save_edit(first, draft);
    let moved = Browser::default().open();
    MyCourses::new(&moved, EN).restore(&MyCourses::new(&page, EN).export()).unwrap();
    for documents in [&page, &moved] {
        assert_eq!(super::versions::folded(documents), [(1, vec![0]), (2, vec![]), (3, vec![])]);
        for (query, successor, dropped) in [(first, Some(second), 0), (draft, Some(second), 1), (second, None, 0)] {
            let course = read_course(query).unwrap();
            let revision = super::revision::Revision::of(&course, documents).unwrap();
            assert_eq!(revision.successor(documents).as_deref(), successor, "{query}");
            assert_eq!(revision.dropped_tasks(crate::lessons::find), dropped, "{query}");
        }
    }
}

#[test]
fn a_copy_of_a_course_asks_for_new_passes_or_says_that_old_ones_count() {
    for (course, copy, news) in [
        ("own=old&quiz=raft:a.20&was=raft:b.20&l=raft&v=3", "own=new&quiz=raft:a.20&l=raft&title=", "pass it anew"),
        ("own=old&py=raft&l=&v=1", "own=new&py=raft&", "Programs"),
        ("l=raft&v=1", "l=raft&title=", "would count"),
    ] {
        let page = Browser::default().open();
        let mine = MyCourses::new(&page, EN);
        SavedLinks::courses(&page).hand_out(course);
        assert!(mine.duplicate(&all(mine)[0], "new".to_owned()).unwrap().contains(news), "{course}");
        assert!(all(mine)[1].text.starts_with(copy), "{}", all(mine)[1].text);
    }
}

#[test]
fn edits_of_a_sent_course_accept_its_passes_until_the_teacher_chooses_otherwise() {
    let page = Browser::default().open();
    let sent = "own=old&quiz=raft:a.20,b.20&l=raft&v=2";
    SavedLinks::courses(&page).hand_out(sent);
    let mut course = read_course(sent).unwrap();
    let mut edit = |change: &dyn Fn(&Revision) -> Syllabus| {
        let edited = change(&Revision::of(&course, &page).unwrap());
        SavedLinks::courses(&page).save_edit(&course.query(), &edited.query());
        course = edited;
        course.query()
    };
    let to = |query: &'static str| move |revision: &Revision| revision.after(read_course(query).unwrap());
    assert!(edit(&to("quiz=raft:a.20,b.20&l=raft&v=2")).contains("was-own=old&"));
    assert_eq!(edit(&to("own=new&quiz=raft:a.20,b.20&l=raft&v=2")), sent);
    assert!(edit(&to("own=old&quiz=raft:a.20,b.20&l=raft&title=A&v=2")).ends_with("v=2"));
    assert_eq!(edit(&to("own=old&quiz=raft:a.20&l=raft&v=2")), "own=old&quiz=raft:a.20&was=raft:a.20,b.20&l=raft&v=3");
    assert_eq!(edit(&|it| it.with_choice(false)), "own=old&quiz=raft:a.20&l=raft&v=2");
    assert_eq!(edit(&to("own=old&quiz=raft:b.20&l=raft&v=2")), "own=old&quiz=raft:b.20&l=raft&v=2");
    assert!(edit(&|it| it.with_choice(it.affects_passes())).contains("was=raft:a.20,b.20&"));
    assert!(Revision::of(&read_course("l=retry&v=1").unwrap(), &page).is_none());
}
