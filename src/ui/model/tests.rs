//! Addresses and browser storage as releases since 0.1.4 wrote them, in `tests/it/released/`. Those files never change.

#[cfg(not(target_arch = "wasm32"))]
mod predictions;

use super::design::asked::Asked;
use super::design::drafts::Drafts;
use super::lecture::{LECTURE, Lecture};
use super::my_story::Story;
use super::route::{CARD, Route, asked, asked_story};
use super::story_progress::{Bookmark, Standing, StoryId, StoryProgress};
use super::walk::place_of;
use crate::homework::syllabus::Syllabus;
use crate::homework::{known, read_kept};
use crate::i18n::Lang;
use crate::lessons::design::scorecard::{Choice, Choices, Level};
use crate::lessons::find;
use crate::session::Params;

/// The address of every card, in the order of its story.
const CARDS: &str = concat!(
    include_str!("../../../tests/it/released/cards-883e767d.txt"),
    include_str!("../../../tests/it/released/cards-0.1.6.txt"),
    include_str!("../../../tests/it/released/cards-0.1.9.txt"),
    include_str!("../../../tests/it/released/cards-0.2.0.txt")
);
/// A row has an address, and what it opens: the level, the cell, whether its run is shown, and every choice.
const DESIGNS: &str = include_str!("../../../tests/it/released/designs-883e767d.txt");
/// A row has a key, a space and the value, which may itself begin with a space.
const STORAGE: &str = include_str!("../../../tests/it/released/storage-883e767d.txt");
/// A row has a brief's address, its task, and for some the run that won it.
const BRIEFS: &str = include_str!("../../../tests/it/released/briefs-0.1.5.txt");
const COURSE: &str = include_str!("../../../tests/it/released/course-0.1.5.txt");
const STORY_FILE: &str = include_str!("../../../tests/it/released/story-0.1.5.txt");
const STORY_LINK: &str = include_str!("../../../tests/it/released/story-link-0.1.5.txt");

fn stored(key: &str) -> &'static str {
    let value = |row: &'static str| row.strip_prefix("netsplit.")?.strip_prefix(key)?.strip_prefix(' ');
    STORAGE.lines().find_map(value).expect(key)
}

fn story(lesson: &'static str, name: &str) -> StoryId {
    StoryId::of(lesson).find(|story| story.name() == name).unwrap_or_else(|| panic!("{lesson} has lost {name}"))
}

/// The story that an address opens. It has the address's card.
fn story_with_card(hash: &str) -> StoryId {
    let Route::Lesson(route) = Route::parse(hash) else { panic!("{hash}") };
    let lesson = find(&route.id).expect(hash).opening;
    let story = story(lesson.about.id, asked_story(hash).expect(hash));
    let settings = (lesson.tracks)().get(story.place).map_or(&[][..], |track| track.params);
    let params = Params::defaults(lesson.params).with_each(lesson.params, settings).expect(hash);
    let run = (lesson.open)(params, 1).expect(hash);
    assert!(place_of(&run, asked(hash, CARD).expect(hash)).is_some(), "{hash}");
    story
}

#[test]
fn a_released_address_of_a_card_finds_its_story_and_its_card() {
    assert_eq!(CARDS.lines().count(), 701, "it must stay as released");
    for hash in CARDS.lines() {
        story_with_card(hash);
    }
}

#[test]
fn a_released_address_of_a_lecture_has_its_stories() {
    let hash = "#/lesson/retry?story=lost&card=last&lecture=lost,jitter";
    let lecture = Lecture::named(asked(hash, LECTURE).unwrap(), "retry", None);
    assert_eq!(lecture.stories, [story_with_card(hash), story("retry", "jitter")]);
}

#[test]
fn a_released_address_of_a_design_opens_all_of_it() {
    assert_eq!(DESIGNS.lines().count(), 14, "it must stay as released");
    let own = Drafts(stored("drafts.design").to_owned());
    for row in DESIGNS.lines() {
        let (hash, expect) = row.split_once(' ').expect(row);
        assert!(matches!(Route::parse(hash), Route::Designer(_)), "{hash}");
        let address = own.open(Asked::read(hash.split_once('?').expect(hash).1).expect(hash));
        let word = |it: Choice| format!("{}={}", it.param().key, it.param().word(address.choices.get(it).into()));
        // A later release may have more choices.
        let choices = Vec::from_iter(Choice::all().take(14).map(word)).join(" ");
        let cell = address.cell.map_or("none", |cell| cell.id());
        assert_eq!(format!("{} {cell} {} {choices}", address.level.name(), address.is_watched), expect, "{hash}");
    }
}

#[test]
fn released_drafts_open_in_their_levels_and_the_latest_first() {
    let drafts = Drafts(stored("drafts.design").to_owned());
    let latest = "servers=3 retries=at-once payment=timeout database=large caches=0 standby=async backup=snapshots";
    let winning = "servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded caches=2 \
        standby=semi failover=on backup=log zones=2 fencing=on";
    for (level, words) in [("6", latest), ("open", winning), ("1", "servers=3")] {
        assert_eq!(drafts.of(Level::parse(level).unwrap()), Choices::parse(words).unwrap(), "{level}");
    }
    assert_eq!(drafts.open(Asked::default()).level.number(), 6);
}

#[test]
fn released_progress_keeps_its_stories_and_their_bookmarks() {
    let progress = StoryProgress::read(stored("stories"));
    for (lesson, name, is_finished, is_in_course, bookmark) in [
        ("retry", "lost", false, false, Some(("lost-reply", 4, 8))),
        ("raft", "figure-8", true, true, Some(("eight-leader", 2, 9))),
        ("pbft", "liar", true, false, None),
        ("transactions", "2pc", true, true, None),
    ] {
        let story = story(lesson, name);
        let bookmark = bookmark.map(|(card, number, count)| Bookmark { card: card.to_owned(), number, count });
        assert_eq!(progress.of(story), Standing { story, is_finished, is_in_course, bookmark });
    }
    assert_eq!(progress.latest().map(|it| it.story), Some(story("retry", "lost")));
}

#[test]
fn released_progress_keeps_its_tasks_and_levels_with_runs_that_solve_them() {
    for (lesson, count) in [("design", 12), ("pbft", 7)] {
        let kept = stored(&format!("solved.{lesson}"));
        let solved = read_kept(kept);
        assert_eq!(solved.len(), count, "{lesson}");
        for task in solved {
            let link = task.link.expect(&task.id);
            assert_eq!(known(kept, &task.id), Some(&*link));
            let run = (find(lesson).expect(lesson).open_link)(&link).expect(&task.id);
            assert!(run.tasks().iter().any(|it| it.id == task.id && it.solved.is_some()), "{}", task.id);
        }
    }
    let is_won = |level: &Level| level.task().is_some_and(|id| known(stored("solved.design"), &id).is_some());
    assert_eq!(Vec::from_iter(Level::all().filter(is_won).map(Level::number)), [1, 2, 3, 4, 5, 6, 7, 8]);
}

#[test]
fn a_released_brief_keeps_its_address_its_task_and_its_win() {
    assert_eq!(BRIEFS.lines().count(), 20, "it must stay as released");
    for row in BRIEFS.lines() {
        let [hash, task, ref wins @ ..] = row.split(' ').collect::<Vec<_>>()[..] else { panic!("{row}") };
        let address = Drafts::default().open(Asked::read(hash.split_once('?').expect(hash).1).expect(hash));
        assert_eq!((&*address.hash(None), address.level.task().as_deref()), (hash, Some(task)));
        assert_eq!(Level::of_task(task), Ok(address.level));
        for link in wins {
            let stated = (find("design").unwrap().open_link)(link).expect(task).stated_task().expect(task);
            assert!(stated.id == task && stated.solved.is_some(), "{task}");
        }
    }
}

#[test]
fn a_released_story_opens_whole_from_its_file_and_its_link() {
    let story = Story::read(STORY_FILE, Lang::En).unwrap();
    assert!(STORY_FILE.ends_with(&story.write()) && story.moments.len() == 2);
    assert_eq!(Story::of_link(STORY_LINK, Lang::En), Ok(story));
}

#[test]
fn a_released_course_keeps_its_briefs_its_story_and_its_instructions() {
    let course = Syllabus::of_link(COURSE).unwrap();
    let briefs = Vec::from_iter(course.briefs.iter().map(|it| [&*it.task, &it.wording.title, &it.wording.story]));
    assert_eq!(
        briefs,
        [["brief-bank", "", ""], ["brief-13-8210-90-95-10-any-2200", "Taxi: 100%", "Be quick; 不要丢单。"]]
    );
    assert_eq!(Story::unpack(&course.own_stories[0], Lang::En), Story::read(STORY_FILE, Lang::En));
    assert_eq!(course.instructions, "Hand in by Friday & sign it.\n周五截止。");
    assert_eq!(format!("#/course?{}\n", course.query()), COURSE);
}

#[test]
fn a_released_story_of_format_2_keeps_its_pointers() {
    let file = include_str!("../../../tests/it/released/story-0.1.6.txt");
    let story = Story::of_link(include_str!("../../../tests/it/released/story-link-0.1.6.txt"), Lang::En).unwrap();
    assert_eq!((&*story.write(), Story::read(file, Lang::En)), (file, Ok(story.clone())));
    let moment = &story.moments[0];
    let run = (find("retry").unwrap().open_link)(&moment.run).unwrap();
    assert_eq!(moment.pointers.iter().flatten().count(), 3);
    assert!(!moment.has_dangling_pointer(&run, Lang::En));
}

#[test]
fn a_released_course_keeps_its_packed_words() {
    let course = Syllabus::of_link(include_str!("../../../tests/it/released/course-0.1.6.txt")).unwrap();
    assert_eq!(course.instructions, "请在周五之前提交作业，并写上姓名和学号。".repeat(12));
    assert_eq!([&course.briefs[0].wording.title, &course.briefs[0].wording.story], ["Taxi", "Be quick"]);
}
