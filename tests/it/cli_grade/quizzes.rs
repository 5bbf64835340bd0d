//! Grading quizzes. The sample has a course's query and one student's hand-ins, as release 0.1.7 wrote them. So these
//! tests fail if the tasks' ids, the choice of questions or the format of the links changes.

use super::downloads::Printed;
use super::{grade, rows};
use crate::common::cli::text;
use netsplit::homework::Solved;
use netsplit::homework::file::{self, Homework};
use netsplit::homework::quiz::AnswerSheet;
use netsplit::homework::syllabus::Syllabus;
use netsplit::session::words::link_value;

/// The course, and the lines for Raft and for Paxos.
fn sample() -> [&'static str; 3] {
    Vec::from_iter(include_str!("../released/quiz-0.1.7.txt").lines()).try_into().unwrap()
}

fn sheet() -> AnswerSheet {
    AnswerSheet::of_link(link_value(sample()[1])).unwrap()
}

/// The rows of the marks.
fn marks(course: &str, hand_ins: &str) -> Vec<String> {
    let output = grade(&["-", "--marks", "--course", course], hand_ins.as_bytes());
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    text(&output.stdout).lines().skip(1).map(str::to_owned).collect()
}

#[test]
fn recorded_answers_keep_their_scores_and_their_points() {
    let [course, raft, paxos] = sample();
    let lines = format!("{raft}\n{paxos}");
    let reasons = Vec::from_iter(rows(&lines).into_iter().map(|row| row[3].clone()));
    assert_eq!(reasons, ["9 of 10 right in attempt 2", "10 of 10 right in attempt 1"]);
    assert_eq!(marks(course, &lines), ["Ada (s101),s101,1,1,2,"]);
}

#[test]
fn answers_are_found_however_they_were_passed_on() {
    let [course, raft, _] = sample();
    let solved = Solved { id: sheet().quiz.task(), link: Some(sheet().link()) };
    let homework = Homework { name: "Ada (s101)".to_owned(), lessons: vec![("raft".to_owned(), vec![solved])] };
    assert_eq!(file::read(&file::write(&homework)).as_ref(), Ok(&homework));
    for form in [
        file::write(&homework),
        format!("\u{feff}name;task;link\r\n{}\r\n", raft.replace(',', ";")),
        format!("<p>{}</p>", raft.replace('&', "&amp;")),
        format!("{}\n{}", &raft[..120], &raft[120..]),
        raft.replace(',', " "),
        format!("Ada (s101),{}", sheet().link()),
    ] {
        assert_eq!(marks(course, &form), ["Ada (s101),s101,1,,1,"], "{form}");
    }
}

#[test]
fn a_copy_earns_nothing_with_own_seeds_and_is_named_without_them() {
    let [course, raft, _] = sample();
    let lines = format!("{raft}\n{}", raft.replace("Ada (s101)", "Bo (s102)"));
    let own = marks(course, &lines);
    assert!(own[0].starts_with("Ada (s101),s101,1,,1,") && own[1].starts_with("Bo (s102),s102,0,,0,"), "{own:?}");
    assert!(own[1].contains("does not have this student's seed"), "{own:?}");
    assert!(rows(&lines)[1][3].contains("same run as Ada"));
}

#[test]
fn changed_answers_are_worked_out_again() {
    let check = |change: fn(&mut AnswerSheet), solved: &str, why: &str| {
        let mut sheet = sheet();
        change(&mut sheet);
        let row = rows(&format!("Ada,{},?run={}", sheet.quiz.full_task(), sheet.link())).remove(0);
        assert!(row[2] == solved && row[3].contains(why), "{row:?}");
    };
    check(|it| it.answers.iter_mut().for_each(|ids| ids.reverse()), "yes", "9 of 10");
    check(|it| it.answers[9].push("another".to_owned()), "no", "8 of 10");
    check(|it| it.answers[9].clear(), "no", "8 of 10");
    check(|it| it.seed += 256, "no", "of 10");
    check(|it| it.answers.truncate(9), "no", "not finished");
    check(|it| it.quiz.pools[0].1 = 999, "no", "this version lacks");
}

#[test]
fn answers_count_only_for_the_quiz_that_the_course_sets() {
    let [course, raft, paxos] = sample();
    for other in [&course.replace("vote.45", "vote.44"), "l=raft&v=1"] {
        assert!(marks(other, raft)[0].contains(",0,handed in tasks that this course does not set"), "{other}");
    }
    let misnamed = marks(course, &paxos.replace(link_value(paxos), link_value(raft))).remove(0);
    assert!(
        misnamed.starts_with("Ada (s101),s101,,,0,") && misnamed.contains("has answers to `raft/quiz-"),
        "{misnamed}"
    );
    let later = grade(&["-", "--course", &course.replace("vote.45", "vote.999")], b"");
    assert!(!later.status.success() && text(&later.stderr).contains("which this version lacks"));
}

#[test]
fn an_edited_course_accepts_earlier_passes_and_one_that_does_not_says_so_in_the_row() {
    let [course, raft, paxos] = sample();
    let (sent, lines) = (Syllabus::of_link(course).unwrap(), format!("{raft}\n{paxos}"));
    let edited = Syllabus::of_link(&course.replace("vote.45", "vote.44")).unwrap();
    let row = marks(&edited.query(), &lines).remove(0);
    assert!(row.starts_with("Ada (s101),s101,,1,1,") && row.contains("another version of this quiz"), "{row}");
    let accepting = edited.accepting(&sent).query();
    assert_eq!(marks(&accepting, &lines), ["Ada (s101),s101,1,1,2,"]);
    let copied = format!("{lines}\n{}", raft.replace("Ada (s101)", "Bo (s102)"));
    assert!(marks(&accepting, &copied)[1].starts_with("Bo (s102),s102,0,,0,"));

    let (mut without_key, mut with_key) = (sent.clone(), sent);
    (without_key.key, with_key.key) = (None, Some("new".to_owned()));
    Printed::grade(&["-", "--marks", "--course", &with_key.query()], raft.as_bytes()).assert_stops("other seeds");
    let row = marks(&with_key.accepting(&without_key).query(), raft).remove(0);
    assert!(row.contains(",1,,1,") && row.contains("before it had own seeds"), "{row}");
}

#[test]
fn a_failed_attempt_shows_its_score_and_is_no_absence() {
    let mut failed = sheet();
    failed.answers[9].clear();
    let row = marks(sample()[0], &format!("Ada (s101),{}", failed.link())).remove(0);
    assert!(row.starts_with("Ada (s101),s101,0,,0,") && row.contains("8 of 10 right"), "{row}");
}
