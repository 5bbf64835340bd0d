//! Every handler that a lesson names is in the source that its Code tab shows.

use crate::Tested;
use engine::i18n::Lang;
use kit::entry::Entry;
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Params, Session};
use std::collections::BTreeSet;

/// The handlers that run in the solutions of a lesson's tasks, or in a run without acts.
pub fn handlers(entry: &Entry) -> BTreeSet<&'static str> {
    let mut found = BTreeSet::new();
    let mut collect_handlers = |session: &mut Session| {
        let end = session.status().step;
        for step in 0..=end {
            session.seek(step);
            found.extend(session.handler(Lang::En).map(|handler| handler.function));
        }
    };
    let open = |params: Params| {
        let mut session = (entry.open)(params, 1).expect("the parameters hold");
        session.set_questions(false);
        session
    };
    let mut idle = open(Params::defaults(entry.params));
    idle.advance(engine::sim::Micros::from_s(2), 5_000);
    collect_handlers(&mut idle);
    for task in (entry.task_scripts)() {
        let params = Params::defaults(entry.params).with_each(entry.params, task.params);
        let mut session = open(params.expect("a task's own"));
        let script = parse(task.solution, &NamesOf(&session)).expect("it is well formed");
        play(&mut session, &script).expect("it plays");
        collect_handlers(&mut session);
    }
    found
}

/// Asserts that each `<code>` span in the prose's sections on rules is an identifier in the protocol's `source`.
fn assert_rules_use_its_names(entry: &Tested, source: &str) {
    let known = BTreeSet::from_iter(source.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_'));
    for (id, _, html) in
        Lang::ALL.iter().flat_map(|lang| entry.prose(*lang)).filter(|it| ["rules", "rules.run"].contains(&it.0))
    {
        for name in html.split("<code>").skip(1).filter_map(|rest| rest.split('<').next()) {
            assert!(known.contains(name), "{id}: the protocol has no `{name}`");
        }
    }
}

/// Asserts that the tab shows today's algorithm: no function has two lines about editions, and each old fault is named.
pub fn assert_editions_keep_out(id: &str, html: &str) {
    for function in html.split("<details class=\"code__fn\"").skip(1) {
        let text = super::teaching::plain(function.split("</details>").next().unwrap_or_default());
        let lines = text.lines().filter(|line| line.contains("edition") || line.contains("old::"));
        assert!(lines.count() <= 1 && !text.contains("edition.is_"), "{id}: {text}");
    }
}

pub fn every_handler_that_a_lesson_names_is_in_its_source(entry: &Tested) {
    let (id, source) = (entry.about.id, entry.source());
    assert_rules_use_its_names(entry, &super::teaching::plain(&source.html));
    if super::released::is_released(entry) {
        assert_editions_keep_out(id, &source.html);
    }
    let handlers = handlers(entry);
    assert!(handlers.len() >= 3, "{id}: {handlers:?}");
    let function = |handler| source.function(handler).unwrap_or_else(|| panic!("{id}: no function `{handler}`"));
    let functions: Vec<_> = handlers.into_iter().map(function).collect();
    // Some handler must cite a paper. A handler in `mod.rs` may only dispatch, and then any function may cite it.
    let has_dispatcher = functions.iter().any(|function| function.file == "mod");
    let candidates = if has_dispatcher { source.functions.iter().collect() } else { functions };
    let has_citation = candidates.iter().any(|function| !function.cites.is_empty());
    // The templates cite nothing, and a lesson that was made from one must keep passing.
    let is_exempt = has_dispatcher && !super::released::is_released(entry);
    assert!(has_citation || is_exempt, "{id}: no handler follows a source");
}
