//! `netsplit run --explain`: the account of a run, as the page tells it.

use super::words::{lang, say};
use crate::session::Session;
use kit::session::{Account, AccountLine, Chapter, Narration, Report};
use serde_json::{Value, json};
use std::rc::Rc;

/// The account covers every act from this step on, and treats each as the reader's own.
const FIRST_STEP: u32 = 0;

/// The account's chapters, and the report on the effects of the last act.
fn read_account(session: &Session) -> (Vec<Rc<Chapter>>, Report) {
    let mut account = Account::default();
    account.read(session, FIRST_STEP, FIRST_STEP, lang());
    let never_stop = || false;
    let report = Narration::of(session, FIRST_STEP, None).map(|mut narration| {
        // The first call looks only a little beyond the act, and the second goes on to the present.
        narration.work(session, &never_stop);
        narration.work(session, &never_stop);
        narration.report(session, FIRST_STEP, FIRST_STEP, lang())
    });
    (account.chapters(session), report.unwrap_or_default())
}

/// The account as lines of text. A star marks the major ones.
pub(super) fn lines(session: &Session) -> Vec<String> {
    let (chapters, report) = read_account(session);
    if chapters.is_empty() {
        return vec![say!(
            "The run has no act to explain; give one with `--script` or `--link`.",
            "这次运行没有可以讲述的操作；请用 `--script` 或 `--link` 给出操作。"
        )];
    }
    let mut lines = Vec::new();
    for chapter in chapters {
        lines.push(chapter.title.clone());
        lines.extend(
            chapter.lines.iter().map(|it| format!("  {} {}", if it.is_major { '*' } else { '-' }, it.sentence)),
        );
    }
    lines.extend(report.gauges.iter().chain(&report.ending).map(|words| format!("  {words}")));
    lines.extend(report.conclusion.map(|words| say!("Now: {words}", "现在：{words}")));
    lines
}

pub(super) fn json(session: &Session) -> Value {
    let (chapters, report) = read_account(session);
    let line = |line: &Rc<AccountLine>| {
        let events = Vec::from_iter(line.records.iter().map(|record| record.0));
        json!({ "text": line.sentence, "major": line.is_major, "at_us": line.at.0, "events": events })
    };
    let chapters = chapters.iter().map(|chapter| {
        json!({ "title": chapter.title, "at_us": chapter.at.0, "lines": Vec::from_iter(chapter.lines.iter().map(line)) })
    });
    let comparison = Vec::from_iter(report.gauges.iter().chain(&report.ending));
    let credited = Vec::from_iter(report.credited.iter().map(|record| record.0));
    json!({ "chapters": Vec::from_iter(chapters), "comparison": comparison, "now": report.conclusion, "now_events": credited })
}
