//! `netsplit grade`: the course, the gradebook and the roster that the teacher names.

use super::args::GradeArgs;
use super::words::{file_words, io_words, lang, say};
use super::{Failure, input, warn};
use crate::homework::course::Trouble;
use crate::homework::gradebook::{BYTES_MAX, Gradebook, Scale};
use crate::homework::intake::{Doubt, Remedy};
use crate::homework::marks::{Marks, OpenSubmission};
use crate::homework::syllabus::Syllabus;
use crate::i18n::Lang;
use crate::lessons;
use crate::lessons::design::scorecard::Level;
use serde_json::{Value, json};
use std::path::Path;

/// The course that `--course` links to, or an empty one if the option is absent.
pub(super) fn syllabus(args: &GradeArgs) -> Result<Syllabus, Failure> {
    let Some(link) = &args.course else {
        return Ok(Syllabus::default());
    };
    let syllabus = Syllabus::of_link(link).map_err(|trouble| {
        Failure::Input(match trouble {
            Trouble::Damaged => say!(
                "the course's link is damaged; copy all of it from the page for teachers, and put it in quotes",
                "课程的链接已损坏；请从教师页面完整复制，并加上引号"
            ),
            Trouble::Newer => say!(
                "the course's link is of a newer version; grade with that version",
                "课程的链接来自更新的版本；请用那个版本评分"
            ),
        })
    })?;
    if let Some(why) = syllabus.briefs.iter().find_map(|brief| Level::of_task(&brief.task).err()) {
        return Err(Failure::Input(say!("in the course's link, {}", "课程的链接有误：{}", why.get(lang()))));
    }
    match crate::quizzes::lacking(&syllabus, lessons::find).join(", ") {
        lacking if lacking.is_empty() => Ok(syllabus),
        lacking => Err(Failure::Input(say!(
            "the course has {lacking}, which this version lacks; grade with the version that made it",
            "课程中的 {lacking} 在这个版本中不存在；请用生成它的版本评分"
        ))),
    }
}

pub(super) fn parse_maximum(written: &str) -> Result<f64, String> {
    Scale::parse_given(written, lang())
}

fn refusal(path: &Path, why: &str) -> Failure {
    let file = file_words(path);
    Failure::Input(say!("{file}: {why}", "{file}：{why}"))
}

/// Reads a gradebook or a roster, and warns of anything that had to be guessed.
fn class_list(path: &Path, read: fn(&[u8], Lang) -> Result<Gradebook, String>) -> Result<Gradebook, Failure> {
    let bytes = input::bytes(path, BYTES_MAX as u64).map_err(|error| refusal(path, &io_words(&error)))?;
    let class_list = read(&bytes, lang()).map_err(|why| refusal(path, &why))?;
    if let Some(guess) = class_list.guess(lang()) {
        warn(&say!("{}: {guess}", "{}：{guess}", file_words(path)));
    }
    Ok(class_list)
}

/// The list of the class: the gradebook of `--into` with the column to fill, or else the roster.
pub(super) fn gradebook(args: &GradeArgs) -> Result<(Option<Gradebook>, Option<usize>), Failure> {
    let roster = args.roster.as_ref().map(|path| class_list(path, Gradebook::read_roster)).transpose()?;
    let Some(path) = &args.into else {
        return Ok((roster, None));
    };
    let book = roster.iter().fold(class_list(path, Gradebook::read)?, Gradebook::with_roster);
    let column = book.column(args.column.as_deref(), lang());
    let column =
        column.map_err(|why| refusal(path, &say!("{why}; name one with --column", "{why}；请用 --column 指定")))?;
    Ok((Some(book), Some(column)))
}

/// Describes an ambiguity that blocks the marks, and names the option that settles it.
pub(super) fn doubt_words(doubt: &Doubt) -> String {
    let words = doubt.in_full(lang());
    match doubt.remedy {
        Remedy::Columns(_) => say!(
            "{words}. Name them with --name-column and --id-column, or give the class with --roster",
            "{words}。请用 --name-column 和 --id-column 指定，或用 --roster 给出名单"
        ),
        Remedy::Roster => say!("{words}. Give the class with --roster", "{words}。请用 --roster 给出名单"),
        Remedy::Course => say!(
            "{words}. Give the course's link with --course, or grade without checking seeds with --ignore-seeds",
            "{words}。请用 --course 给出课程的链接，或加上 --ignore-seeds 不核对种子直接评分"
        ),
        Remedy::Maximum => say!("{words}. Give it with --max", "{words}。请用 --max 给出"),
        Remedy::Correction => say!(
            "{words}. Put the right ID into the file or its name, and give the class with --roster",
            "{words}。请把正确的学号写进文件或文件名，并用 --roster 给出名单"
        ),
        Remedy::SharedRuns => say!(
            "{words}. Give --ignore-shared-runs if it is the question's, or --count-shared-runs if it is not",
            "{words}。如果是题目自带的，请加上 --ignore-shared-runs，否则请加上 --count-shared-runs"
        ),
        _ => words,
    }
}

/// What is unclear about a submission, and a line for each answer, which ends with the option to paste.
pub(super) fn open_lines(open: &OpenSubmission) -> Vec<String> {
    let seeds = open.seeds.as_ref().map_or("", |seeds| &seeds.words);
    let mut lines = vec![say!("{}. {seeds}", "{}。{seeds}", open.words).trim_end().to_owned()];
    let mut add = |case: String, answer: String| {
        lines.push(say!("  {case}: --same-student {answer}", "  {case}：--same-student {answer}"))
    };
    if let Some(answer) = &open.as_one_student {
        add(say!("if all who give that ID are one student", "如果填写这个学号的都是同一名学生"), answer.clone());
    }
    for student in &open.suggestions {
        let name = &student.name;
        if open.has_foreign_seeds_for(student) {
            add(
                say!(
                    "if {name} made the runs, perhaps with a mistyped ID",
                    "如果运行是 {name} 自己做的（可能只是填错了学号）"
                ),
                open.as_work_of(student),
            );
            add(say!("if {name} copied them", "如果是 {name} 抄袭的"), open.as_copied_by(student));
        } else {
            add(say!("if it is the work of {name}", "如果是 {name} 的作业"), open.as_work_of(student));
        }
    }
    if !open.is_assigned {
        add(say!("if it is not from this class", "如果不是本班的作业"), open.as_nobodys());
        lines.push(say!(
            "  for any other student, write their ID in place of `none`; for a group, join the IDs with +",
            "  如果是其他学生的，请把 `none` 换成该生的学号；小组作业请用 + 连接各成员的学号"
        ));
    }
    lines
}

/// A warning for each of these answers that has settled nothing.
pub(super) fn unused_answers(answers: &[String], marks: &Marks) -> Vec<String> {
    let unused = answers.iter().filter(|answer| !marks.used_answers.contains(*answer));
    let words = |answer| {
        say!(
            "`{answer}` of --same-student settles nothing: no open submission has that label, no single student has that ID or name, or another answer has the label too",
            "--same-student 的 `{answer}` 没有起作用：没有哪份待定的作业使用这个标签，或者这个学号或姓名对应的不是唯一一名学生，或者另一条回答也用了这个标签"
        )
    };
    unused.map(words).collect()
}

/// Says which marks these doubts and the open submissions have kept back.
pub(super) fn withheld_words(marks: &Marks, doubts: &[Doubt]) -> String {
    let count = doubts.len() + marks.open.len();
    match marks.are_usable(doubts) {
        true => say!(
            " Some students have no marks yet. Points to settle: {count}.",
            "部分学生暂无成绩：还有 {count} 处需要弄清楚。"
        ),
        false => say!(
            " No marks were printed. Points to settle first: {count}.",
            "没有输出成绩：还有 {count} 处需要先弄清楚。"
        ),
    }
}

pub(super) fn as_json(marks: &Marks, scale: Option<&Scale>) -> Value {
    let students = marks.marks.iter().map(|mark| {
        let points = mark.hand_ins.iter().map(|at| marks.point(mark, (*at)?));
        let mut value = json!({ "name": mark.name,
            "id": mark.id,
            "points": points.collect::<Vec<_>>(),
            "total": (!mark.is_withheld).then_some(mark.total),
            "notes": mark.notes, });
        if let Some(scale) = scale {
            value["grade"] = json!(scale.grade(mark, marks).and_then(|it| it.parse::<f64>().ok()));
        }
        value
    });
    json!({ "tasks": marks.tasks, "students": students.collect::<Vec<_>>() })
}
