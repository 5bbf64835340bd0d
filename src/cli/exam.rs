//! `netsplit questions --export`: an exam, its key, or a bank for Moodle.

use super::args::QuestionsArgs;
use super::value::within;
use super::words::{lang, say};
use super::{Failure, warn};
use crate::exams::moodle::{self, Scope};
use crate::exams::paper::{Paper, Part, version_letter};
use crate::exams::{
    ADDRESS, Catalog, DATE_CHARS_MAX, Exam, GUIDE, INSTRUCTIONS_CHARS_MAX, POINTS_MAX, Row, TITLE_CHARS_MAX,
    VERSIONS_MAX,
};
use crate::sim::Random;
use practice::{Moment, Practice};

/// The address of `netsplit serve`.
const LOCAL_SITE: &str = "http://127.0.0.1:8000/";

#[derive(clap::Args, Debug)]
pub(super) struct ExamArgs {
    /// Print a file: html for an exam on paper, key for its answers, or moodle for a bank in Moodle XML.
    #[arg(long, value_name = "FORMAT", value_parser = parse_export, conflicts_with = "json")]
    pub export: Option<Export>,
    /// The title of the exam or bank.
    #[arg(long, value_name = "TEXT", value_parser = parse_text::<TITLE_CHARS_MAX>, requires = "export")]
    title: Option<String>,
    /// The exam's date and time, as it is to be printed.
    #[arg(long, value_name = "TEXT", value_parser = parse_text::<DATE_CHARS_MAX>, requires = "export")]
    date: Option<String>,
    /// Instructions above the questions. By default, they say that there is no partial credit.
    #[arg(long, value_name = "TEXT", value_parser = parse_text::<INSTRUCTIONS_CHARS_MAX>, requires = "export")]
    instructions: Option<String>,
    /// What each question is worth on paper. By default, 1. With 0, no points are printed.
    #[arg(long, value_name = "N", value_parser = within::<usize>(0..=POINTS_MAX as u64), requires = "export")]
    points: Option<usize>,
    /// Make so many versions, which have the same cases with different moments. By default, one.
    #[arg(long, value_name = "N", value_parser = within::<usize>(1..=VERSIONS_MAX as u64), requires = "export")]
    versions: Option<usize>,
    /// Print only the version with this letter. An exam on paper needs it if it has several.
    #[arg(long, value_name = "LETTER", value_parser = parse_version, requires = "export")]
    only: Option<usize>,
    /// Put every question of the exam's kinds, and its lessons' fixed questions, into the bank for Moodle.
    #[arg(long, requires = "export")]
    whole_pools: bool,
    /// The site that the key links to. By default, that of the exam's link, or else that of `netsplit serve`.
    #[arg(long, value_name = "URL", value_parser = parse_site, requires = "export")]
    site_url: Option<String>,
}

#[derive(Copy, Clone, Debug)]
pub(super) enum Export {
    Paper(Part),
    Moodle,
}

fn parse_export(text: &str) -> Result<Export, String> {
    match text {
        "html" => Ok(Export::Paper(Part::Questions)),
        "key" => Ok(Export::Paper(Part::Key)),
        "moodle" => Ok(Export::Moodle),
        _ => Err(say!("write html, key or moodle", "请写 html、key 或 moodle")),
    }
}

fn parse_text<const CHARS_MAX: usize>(text: &str) -> Result<String, String> {
    let fits = text.chars().count() <= CHARS_MAX;
    fits.then(|| text.to_owned()).ok_or_else(|| say!("write at most {} characters", "最多可写 {} 个字符", CHARS_MAX))
}

fn parse_version(text: &str) -> Result<usize, String> {
    let version = (0..VERSIONS_MAX).find(|it| text.eq_ignore_ascii_case(&version_letter(*it).to_string()));
    version.ok_or_else(|| say!("write one letter from A to Z", "请写 A 到 Z 中的一个字母"))
}

fn parse_site(text: &str) -> Result<String, String> {
    match text.split('#').next() {
        Some(site) if site.starts_with("https://") || site.starts_with("http://") => Ok(site.to_owned()),
        _ => Err(say!(
            "the site's address must begin with https:// or http://",
            "网站的地址必须以 https:// 或 http:// 开头"
        )),
    }
}

/// Exports the exam whose link was given in place of a lesson's name.
pub(super) fn of_link(args: &QuestionsArgs) -> Result<String, Failure> {
    let Some((site, query)) = args.lesson.trim().split_once(ADDRESS) else {
        return Err(Failure::Input(say!(
            "this is not an exam's link, which has `{}`",
            "这不是试卷的链接；试卷的链接含有 `{}`",
            ADDRESS
        )));
    };
    let choices = [
        ("--kind", args.kind.is_some()),
        ("--count", args.count.is_some()),
        ("--seed", args.seed.is_some()),
        ("--title", args.exam.title.is_some()),
        ("--date", args.exam.date.is_some()),
        ("--instructions", args.exam.instructions.is_some()),
        ("--points", args.exam.points.is_some()),
        ("--versions", args.exam.versions.is_some()),
    ];
    if let Some((flag, _)) = choices.iter().find(|(_, is_given)| *is_given) {
        return Err(Failure::Input(say!(
            "the link decides the exam; leave out {flag}",
            "试卷已由链接确定；请去掉 {flag}"
        )));
    }
    let (exam, catalog) = (Exam::read(query, lang()).map_err(Failure::Input)?, Catalog::whole());
    catalog.check(&exam, lang()).map_err(Failure::Input)?;
    if exam.rows.is_empty() {
        return Err(Failure::Input(say!(
            "this exam has no questions; open its link and add some",
            "这份试卷没有题目；请打开它的链接并添加题目"
        )));
    }
    let site = parse_site(if site.is_empty() { LOCAL_SITE } else { site }).map_err(Failure::Input)?;
    file(&exam, &catalog, &site, &args.exam)
}

/// Exports a new exam whose first version has these stored questions (`Moment`s).
pub(super) fn of_moments(
    practice: &Practice,
    moments: &[Moment],
    seed: u64,
    args: &ExamArgs,
) -> Result<String, Failure> {
    let row = |it: &Moment| Row {
        lesson: practice.lesson.about.id.to_owned(),
        kind: practice.kinds[it.kind].id.to_owned(),
        names: vec![it.number.to_string()],
    };
    of_rows(moments.iter().map(row).collect(), &Catalog::whole(), seed, args)
}

/// Exports a lesson's fixed questions, or with `None` the questions of all lessons.
pub(super) fn of_pools(lesson: Option<&str>, args: &QuestionsArgs) -> Result<String, Failure> {
    let (catalog, seed) = (Catalog::whole(), args.seed.unwrap_or(1));
    let kind = args.kind.as_deref().map(|name| name.rsplit('/').next().unwrap_or(name));
    if kind.is_some_and(|kind| kind != GUIDE) {
        return Err(Failure::Input(say!(
            "here --kind can only be `guide`, for the fixed questions; other kinds need a lesson with practice",
            "这里的 --kind 只能是 `guide`，即固定题目；其他题型需要指定一节有练习题的课"
        )));
    }
    let pools = catalog.pools.iter().filter(|pool| match lesson {
        Some(lesson) => pool.about.id == lesson && pool.kind == GUIDE,
        None => kind.is_none_or(|kind| pool.kind == kind),
    });
    let mut rows = Vec::new();
    for pool in pools {
        let row =
            |name: &String| Row { lesson: pool.about.id.into(), kind: pool.kind.into(), names: vec![name.clone()] };
        rows.extend(pool.entries.iter().map(|entry| row(&entry.name)));
    }
    let (count, random) = (super::questions::count(args, rows.len())?, &mut Random::stream(seed, 0));
    while count.is_some_and(|count| rows.len() > count) {
        rows.remove(random.below(rows.len() as u64) as usize);
    }
    of_rows(rows, &catalog, seed, &args.exam)
}

fn of_rows(rows: Vec<Row>, catalog: &Catalog, seed: u64, args: &ExamArgs) -> Result<String, Failure> {
    let mut exam = Exam { rows, ..Exam::new(lang()) };
    exam.set_title(args.title.as_deref().unwrap_or_default());
    exam.set_date(args.date.as_deref().unwrap_or_default());
    args.instructions.as_deref().inspect(|typed| exam.set_instructions(typed));
    exam.points = args.points.unwrap_or(exam.points);
    exam.set_versions(args.versions.unwrap_or(1), catalog, &mut Random::stream(seed, 1));
    file(&exam, catalog, LOCAL_SITE, args)
}

fn file(exam: &Exam, catalog: &Catalog, site: &str, args: &ExamArgs) -> Result<String, Failure> {
    match (args.export, args.whole_pools) {
        (Some(Export::Moodle), _) if args.only.is_some() => Err(Failure::Input(say!(
            "--only needs --export html or key",
            "--only 需要与 --export html 或 key 一起使用"
        ))),
        (Some(Export::Moodle), true) => Ok(moodle::file(exam, catalog, Scope::WholePools)),
        (Some(Export::Moodle), false) => Ok(moodle::file(exam, catalog, Scope::Chosen)),
        (Some(Export::Paper(part)), false) => {
            if let Some(letter) = args.only.filter(|version| *version >= exam.versions).map(version_letter) {
                let last = version_letter(exam.versions - 1);
                return Err(Failure::Input(say!(
                    "this exam has no version {letter}; its last is {last}",
                    "这份试卷没有 {letter} 卷；最后一套是 {last} 卷"
                )));
            }
            // Browsers cannot begin a version on a sheet of its own.
            if part == Part::Questions && exam.versions > 1 && args.only.is_none() {
                let last = version_letter(exam.versions - 1);
                return Err(Failure::Input(say!(
                    "in one file, two versions could be printed on one sheet; export each by itself, with --only A to --only {last}",
                    "放在同一个文件里，两套试卷可能印在同一张纸上；请用 --only A 到 --only {last} 逐套导出"
                )));
            }
            if exam.rows.iter().any(|row| exam.repeats(row, catalog)) {
                warn(&say!(
                    "some cases have too few moments, so versions share some",
                    "有些情形的时刻不够用，因此几套试卷中有相同的题目"
                ));
            }
            let paper = Paper::new(exam, catalog, part, args.site_url.as_deref().unwrap_or(site));
            paper.copying_warning(lang()).inspect(|warning| warn(warning));
            Ok(paper.file(args.only))
        }
        (Some(_), true) => Err(Failure::Input(say!(
            "--whole-pools needs --export moodle",
            "--whole-pools 需要与 --export moodle 一起使用"
        ))),
        (None, _) => Err(Failure::Input(say!(
            "an exam's link needs --export html, key or moodle",
            "试卷的链接需要加上 --export html、key 或 moodle"
        ))),
    }
}
