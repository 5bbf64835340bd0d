//! `netsplit grade`: replays every submission and reports which ones solve their task.
//!
//! The files are read into a `Pile` of hand-ins, each hand-in is replayed, and the results become `Marks`. A *doubt* is
//! something that the teacher must settle, such as which columns name the students, and an *open submission* is work
//! of which it is unclear whose it is. The marks that either may change are not printed.

use super::args::GradeArgs;
use super::input;
use super::output::{Output, progress};
use super::programs::Programs;
use super::words::{file_words, io_words, lang, say};
use super::{Failure, Outcome, interrupt, marks, warn};
use crate::homework::check::{Checked, Checker};
use crate::homework::code::{self, Code};
use crate::homework::gradebook::Scale;
use crate::homework::intake::{
    ARCHIVE_BYTES_MAX, Columns, Doubt, FILE_BYTES_MAX, Intake, Pile, Remedy, TaskName, is_systems_own,
};
use crate::homework::marks::{Copied, Finding, Marks};
use crate::homework::quiz::AnswerSheet;
use crate::homework::{COLUMNS, csv};
use crate::i18n::Lang;
use crate::lessons;
use crate::quizzes;
use crate::sim::ENGINE_VERSION;
use rayon::prelude::*;
use serde_json::json;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

/// Rows are graded in blocks of this many, so that the bar moves.
const BLOCK: usize = 256;
/// The most doubts to print. A longer list mostly repeats one cause.
const DOUBTS_SHOWN: usize = 20;
/// Of more open submissions than [`DOUBTS_SHOWN`], only this many are printed. Each takes up to nine lines.
const OPEN_SHOWN: usize = 3;

pub(super) fn grade(args: &GradeArgs, site: Option<&[u8]>, output: &mut Output) -> Result<Outcome, Failure> {
    let (syllabus, (class_list, column)) = (marks::syllabus(args)?, marks::gradebook(args)?);
    let (pile, is_all_read) = read(args, &syllabus.assignments)?;
    let mut programs = Programs::new(site, args.seeds.range());
    let (checked, is_all_replayed) = replay(&pile, &mut programs);
    let losses = code::losses(&checked, lang());
    losses.iter().for_each(|words| warn(words));
    if checked.iter().any(|it| it.is_program() && !it.is_unchecked()) {
        let conditions = code::conditions(&args.seeds.range(), lang());
        warn(&say!("programs were checked with {conditions}", "检查程序时使用：{conditions}"));
    }
    let (column_to_fill, wants_marks) = (class_list.as_ref().zip(column), args.marks || column.is_some());
    let mut rules = syllabus.rules(lessons::find, &checked);
    rules.needs_course &= args.marks && !args.ignore_seeds;
    rules.counts_sites = args.count_site_runs;
    rules.counts_shared = (args.count_shared_runs || args.ignore_shared_runs).then_some(args.count_shared_runs);
    // A row for each submission gives no total, and says itself what is wrong with a link.
    rules.ignores_unread = args.ignore_unread || !wants_marks;
    rules.same_students.clone_from(&args.same_student);
    let marks = Marks::of(&pile, &checked, &rules, class_list.as_ref(), lang());
    let scale = column_to_fill
        .map_or(Ok(Scale::new(args.max)), |(class_list, column)| class_list.scale(column, args.max, &marks, lang()));
    let mut doubts = marks.doubts(&pile);
    doubts.extend(scale.clone().err());
    let mut account = marks.account(&pile, lang());
    // Marks of half the hand-ins, or of the wrong students, would look like the right ones.
    if let Some(scale) = scale.ok().filter(|_| !wants_marks || is_all_replayed && marks.are_usable(&doubts)) {
        let unfilled = class_list.iter().flat_map(|_| marks.unfilled(lang()));
        let cells = column_to_fill.map(|(class_list, column)| class_list.cautions(column, &marks, &scale, lang()));
        let unread = wants_marks.then(|| marks.unread_cautions(lang()));
        let cautions = [marks.cautions(lang()), unread.unwrap_or_default(), cells.unwrap_or_default()].concat();
        let warnings = marks.copies(lang()).into_iter().chain(cautions);
        warnings.chain(unfilled).for_each(|words| warn(&words));
        let write = |output: &mut Output| match column_to_fill {
            Some((class_list, column)) => output.text(&class_list.filled_file(column, &marks, &scale)),
            None => print(args, (&pile, &checked, &marks), output),
        };
        match &args.output {
            Some(path) => Output::to_file(path, write).map_err(|error| unwritable(path, &error))?,
            None => write(output)?,
        }
        if let Some((class_list, column)) = column_to_fill {
            account += &say!(" Filled the column {:?}.", "已填写 {:?} 列。", class_list.columns()[column]);
        }
        if wants_marks {
            account += &(lang().pick(" ", "").to_owned() + &scale.words(&marks, lang()));
        }
    }
    marks::unused_answers(&args.same_student, &marks).iter().for_each(|words| warn(words));
    print_questions(&marks, &doubts);
    let is_settled = doubts.is_empty() && marks.open.is_empty();
    if wants_marks && !is_settled {
        account += &marks::withheld_words(&marks, &doubts);
    }
    warn(&account);
    Ok(match is_all_read && losses.is_empty() && is_settled {
        true => Outcome::Held,
        false => Outcome::Incomplete,
    })
}

fn unwritable(path: &Path, error: &io::Error) -> Failure {
    let (name, error) = (file_words(path), io_words(error));
    Failure::Input(say!(
        "{name} cannot be written: {error}; close it if it is open, or give another `--output`",
        "无法写入 {name}：{error}；如果它已打开，请先关闭，或换一个 `--output`"
    ))
}

/// Refuses an `--output` that is one of these submissions, or the roster. The gradebook may be filled in its own file.
fn check_output(args: &GradeArgs, files: &[PathBuf]) -> Result<(), Failure> {
    let Some((path, real)) = args.output.as_ref().and_then(|path| Some((path, path.canonicalize().ok()?))) else {
        return Ok(());
    };
    let is_output = |input: &PathBuf| {
        let input = if input == "-" { Path::new("/dev/stdin") } else { input };
        real.is_file() && input.canonicalize().is_ok_and(|it| it == real)
    };
    if files.iter().chain(&args.roster).any(is_output) && !args.into.iter().any(is_output) {
        let name = file_words(path);
        return Err(Failure::Input(say!(
            "{name} is among the files that are read, and the result would replace it; give an `--output` outside them",
            "{name} 是要读取的文件之一，结果会把它覆盖；请给出这些文件之外的 `--output`"
        )));
    }
    Ok(())
}

/// Prints what the teacher has to settle.
fn print_questions(marks: &Marks, doubts: &[Doubt]) {
    let more = if marks.open.len() > DOUBTS_SHOWN { marks.open.len() - OPEN_SHOWN } else { 0 };
    marks.open[..marks.open.len() - more].iter().flat_map(marks::open_lines).for_each(|line| warn(&line));
    if more > 0 {
        warn(&say!(
            "Further questions follow when these are answered: {more}.",
            "回答完这些之后，还有 {more} 个问题。"
        ));
    }
    let (unread, others): (Vec<&Doubt>, Vec<&Doubt>) = doubts.iter().partition(|doubt| doubt.remedy == Remedy::Unread);
    others.iter().take(DOUBTS_SHOWN).chain(&unread).for_each(|doubt| warn(&marks::doubt_words(doubt)));
    if !unread.is_empty() {
        warn(&say!(
            "What could not be read may raise these students' marks, so they are withheld. Add it in a form that is read. To give the marks without it, add --ignore-unread",
            "无法读取的内容可能提高这些学生的成绩，因此暂不给出。请补上可以读取的版本。如果不计这些内容就给出成绩，请加上 --ignore-unread"
        ));
    }
}

/// Prints the marks, or a row for each hand-in.
fn print(args: &GradeArgs, (pile, checked, marks): (&Pile, &[Checked], &Marks), output: &mut Output) -> io::Result<()> {
    let with_programs = |mut value: serde_json::Value| {
        if checked.iter().any(Checked::is_program) {
            let (from, to) = (args.seeds.from, args.seeds.to);
            value["programs"] = json!({ "language": code::language(), "from": from, "to": to });
        }
        value
    };
    let (graded, scale) = (checked.iter().zip(&marks.findings), args.max.map(|_| Scale::new(args.max)));
    match (args.marks, args.json) {
        (true, true) => output.json(&with_programs(marks::as_json(marks, scale.as_ref())))?,
        (true, false) => output.text(&marks.csv(scale.as_ref()))?,
        (false, true) => output.json(&with_programs(json!({
            "engine": ENGINE_VERSION,
            "solved": marks.findings.iter().filter(|it| it.is_solved).count(),
            "submissions": graded.map(|(submission, finding)| as_json(submission, finding, pile)).collect::<Vec<_>>(),
        })))?,
        (false, false) => {
            output.line(&csv(COLUMNS))?;
            for (submission, finding) in graded {
                let cells = finding.cells(submission, lang());
                output.line(&csv(cells.each_ref().map(|cell| &**cell)))?;
            }
        }
    }
    Ok(())
}

/// The results of the hand-ins, and whether those are all: the user can interrupt.
fn replay(pile: &Pile, programs: &mut Programs<'_>) -> (Vec<Checked>, bool) {
    let checker = Checker::new(lessons::find, &lessons::stored_links(), lang());
    let bar = progress(say!("submissions", "提交"), pile.hand_ins.len() as u64);
    let (mut checked, mut done) = (Vec::with_capacity(pile.hand_ins.len()), 0);
    let check = |submission| {
        let Some(sheet) = AnswerSheet::handed_in(submission) else { return checker.check(submission) };
        let score = lessons::practice::find(&sheet.quiz.lesson).and_then(|practice| quizzes::score(practice, &sheet));
        vec![sheet.checked(submission, score, lang())]
    };
    // Runs are replayed in parallel. A program is passed on as `Err` and checked below, since it uses all cores.
    let replayed = |submission| Code::of(submission, lang()).map_or_else(|| Ok(check(submission)), Err);
    'blocks: for block in pile.hand_ins.chunks(BLOCK) {
        if interrupt::is_asked() {
            break;
        }
        let results: Vec<_> = block.par_iter().map(replayed).collect();
        for (hand_in, result) in block.iter().zip(results) {
            match result {
                Ok(runs) => checked.extend(runs),
                Err(code) => match programs.check(hand_in, &code, &bar) {
                    Some(program) => checked.push(program),
                    None => break 'blocks,
                },
            }
            bar.inc(1);
            done += 1;
        }
    }
    bar.finish_and_clear();
    if done < pile.hand_ins.len() {
        warn(&say!(
            "interrupted after {} of {} submissions",
            "中断：共 {1} 份提交，评了 {0} 份",
            done,
            pile.hand_ins.len()
        ));
    }
    (checked, done == pile.hand_ins.len())
}

/// The submissions from all files, and whether nobody's work can be missing. An error in one of several files is
/// reported and does not affect the others.
fn read(args: &GradeArgs, assignments: &[String]) -> Result<(Pile, bool), Failure> {
    let (tasks, files) = (task_names(), files(&args.files)?);
    check_output(args, &files)?;
    let mut columns = Columns::default();
    (columns.names, columns.id) = (args.name_column.clone(), args.id_column.clone());
    let mut intake = Intake::new(&tasks, lang()).with_assignments(assignments).with_columns(columns);
    let read = files.iter().map(|path| {
        let name = file_words(path);
        let bytes = bytes(path).inspect_err(|_| intake.add_refused(&name))?;
        intake.add(&name, &bytes)
    });
    let mut refused: Vec<String> = read.filter_map(Result::err).collect();
    // If every file was refused, the last refusal becomes the command's error.
    let last = if refused.len() == files.len() { refused.pop() } else { None };
    refused.iter().for_each(|why| warn(why));
    if let Some(why) = last {
        return Err(Failure::Input(why));
    }
    let pile = intake.finish();
    pile.notes.iter().for_each(|note| warn(&note.words));
    let is_all_read = refused.is_empty() && pile.notes.iter().all(|note| !note.is_loss);
    Ok((pile, is_all_read || args.ignore_unread))
}

fn task_names() -> Vec<TaskName> {
    let mut names = Vec::new();
    for entry in lessons::all() {
        let lesson = entry.about.id;
        for task in (entry.tasks)() {
            let sections = Lang::ALL.iter().flat_map(|lang| lessons::prose(lesson, *lang));
            let own = sections.filter(|(id, ..)| id.strip_prefix("task.") == Some(task));
            names.push(TaskName::new(lesson, task, own.map(|it| it.1.to_owned()).collect()));
        }
    }
    names
}

fn bytes(path: &Path) -> Result<Vec<u8>, String> {
    let is_zip = path.extension().is_some_and(|it| it.eq_ignore_ascii_case("zip")) && path.is_file();
    let bytes_max = if is_zip { ARCHIVE_BYTES_MAX } else { FILE_BYTES_MAX };
    let is_large = path.metadata().is_ok_and(|it| it.len() > bytes_max);
    let bytes =
        if is_large { Vec::new() } else { input::bytes(path, bytes_max).map_err(|error| unreadable(path, &error))? };
    if is_large || bytes.len() as u64 > bytes_max {
        let file = file_words(path);
        return Err(say!(
            "{file} is larger than {} MiB; split it, or unpack it",
            "{file} 超过 {} MiB；请拆成几个文件，或先解压",
            bytes_max >> 20
        ));
    }
    Ok(bytes)
}

fn unreadable(path: &Path, error: &io::Error) -> String {
    let (file, error) = (file_words(path), io_words(error));
    say!(
        "{file} cannot be read: {error}; name a CSV file with the columns name, task, link, a file that the \
         page exported, or a folder of them",
        "无法读取 {file}：{error}；请给出列为 name、task、link 的 CSV 文件、网页导出的文件，或放着这些文件的文件夹"
    )
}

/// The requested files, with the contents of folders sorted by name.
fn files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let before = files.len();
        add_folder(path, &mut files)?;
        if files.len() == before {
            let folder = file_words(path);
            return Err(Failure::Input(say!(
                "{folder} has no files; put the submissions into it",
                "{folder} 中没有文件；请把收到的作业放进去"
            )));
        }
    }
    Ok(files)
}

fn add_folder(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut entries = entries.map_err(|error| Failure::Input(unreadable(folder, &error)))?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        if is_systems_own(&entry.file_name().to_string_lossy()) {
            continue;
        }
        // Symbolic links to folders are skipped, because they may form a cycle.
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            add_folder(&entry.path(), files)?;
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    Ok(())
}

fn as_json(submission: &Checked, finding: &Finding, pile: &Pile) -> serde_json::Value {
    let grade = finding.grade(submission, lang());
    let mut value = json!({
        "name": grade.name,
        "task": grade.task,
        "solved": grade.solved,
        "why": grade.why,
        "steps": grade.run.as_ref().map(|run| run.steps),
        "faults": grade.run.as_ref().map(|run| &run.faults),
        "digest": grade.run.as_ref().map(|run| &run.digest),
        "file": pile.files[submission.file],
        "copied": finding.copied.map(|of| if of == Copied::Site { "site" } else { "class" }),
    });
    if submission.is_program() {
        value["property"] = json!(submission.property());
        value["link"] = json!(submission.program_address());
    }
    value
}
