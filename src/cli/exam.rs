//! `netsplit questions --export`: an exam, its key, or a bank for Moodle.

use super::args::QuestionsArgs;
use super::value::within;
use super::words::{lang, say};
use super::{Failure, warn};
use crate::exams::moodle::{self, Scope};
use crate::exams::paper::{Paper, Part};
use crate::exams::{ADDRESS, Catalog, Exam, Row, TITLE_CHARS_MAX, VERSIONS_MAX};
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
    #[arg(long, value_name = "TEXT", value_parser = parse_title, requires = "export")]
    title: Option<String>,
    /// Make so many versions, which have the same cases with different moments. By default, one.
    #[arg(long, value_name = "N", value_parser = within::<usize>(1..=VERSIONS_MAX as u64), requires = "export")]
    versions: Option<usize>,
    /// Put every question of the exam's kinds into the bank for Moodle.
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

fn parse_title(text: &str) -> Result<String, String> {
    let fits = text.chars().count() <= TITLE_CHARS_MAX;
    fits.then(|| text.to_owned())
        .ok_or_else(|| say!("write at most {} characters", "最多可写 {} 个字符", TITLE_CHARS_MAX))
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
    let (mut exam, catalog) = (Exam { rows: moments.iter().map(row).collect(), ..Exam::new(lang()) }, Catalog::whole());
    exam.set_title(args.title.as_deref().unwrap_or_default());
    exam.set_versions(args.versions.unwrap_or(1), &catalog, &mut Random::stream(seed, 1));
    file(&exam, &catalog, LOCAL_SITE, args)
}

fn file(exam: &Exam, catalog: &Catalog, site: &str, args: &ExamArgs) -> Result<String, Failure> {
    match (args.export, args.whole_pools) {
        (Some(Export::Moodle), true) => Ok(moodle::file(exam, catalog, Scope::WholePools)),
        (Some(Export::Moodle), false) => Ok(moodle::file(exam, catalog, Scope::Chosen)),
        (Some(Export::Paper(part)), false) => {
            if exam.rows.iter().any(|row| exam.repeats(row, catalog)) {
                warn(&say!(
                    "some cases have too few moments, so versions share some",
                    "有些情形的时刻不够用，因此几套试卷中有相同的题目"
                ));
            }
            Ok(Paper { exam, catalog, part, site: args.site_url.as_deref().unwrap_or(site) }.file())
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
