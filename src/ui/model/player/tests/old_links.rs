//! The run of an old link keeps its rules, and every other run has the corrected ones.

use super::Page;
use crate::i18n::Lang;
use crate::lessons::find;
use crate::ui::model::command::Command;

/// The link in the first row of a lesson, whose last word it is.
fn first_link<'a>(rows: &'a str, lesson: &str) -> &'a str {
    rows.lines().find(|row| row.starts_with(lesson)).unwrap().rsplit(' ').next().unwrap()
}

fn has_old_rules(page: &Page) -> bool {
    !page.player().run().borrow().old_rules_warnings(Lang::En).is_empty()
}

#[test]
fn one_press_or_a_new_seed_leads_to_the_corrected_rules() {
    let runs = include_str!("../../../../../tests/it/released/timers-0.1.9.txt");
    let playgrounds = include_str!("../../../../../tests/it/released/playgrounds-ecbe544f.txt");
    for (lesson, rows) in [("raft", runs), ("voting", runs), ("raft", playgrounds)] {
        let open = || {
            let link = first_link(rows, lesson);
            let run = (find(lesson).unwrap().open_link)(link).unwrap();
            let correct = Command::RestartWith { params: run.params().corrected(run.param_specs()), seed: run.seed() };
            (Page::open(&format!("#/lesson/{lesson}?run={link}")), correct)
        };
        for command in [open().1, Command::RestartWithNewSeed] {
            let (mut page, _) = open();
            assert!(has_old_rules(&page), "{lesson}");
            page.command(command);
            assert!(!has_old_rules(&page), "{lesson}");
        }
    }
}
