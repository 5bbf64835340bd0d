//! The list of the assignments, and their texts.

use engine::i18n::Lang;
use netsplit_workshop::{ASSIGNMENTS, LISTED};

#[test]
fn the_list_names_the_assignments_in_order() {
    let listed: Vec<_> = LISTED.iter().map(|it| it.id).collect();
    assert_eq!(listed, Vec::from_iter(ASSIGNMENTS.iter().map(|it| it.id)));
}

/// What stands between backticks, in any order.
fn code(text: &str) -> Vec<&str> {
    let mut code: Vec<_> = text.split('`').skip(1).step_by(2).collect();
    code.sort_unstable();
    code
}

#[test]
fn both_languages_have_the_same_blocks_hints_and_code() {
    for assignment in &ASSIGNMENTS {
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
            let sheet = assignment.sheet(lang);
            let blocks = sheet.blocks.iter().map(|it| (it.is_item, code(it.text)));
            let hints = sheet.hints.iter().map(|hint| code(hint));
            (Vec::from_iter(blocks), Vec::from_iter(hints))
        });
        assert_eq!(en, zh, "{}", assignment.id);
        assert!(!en.0[0].0 && en.1.len() >= 3, "{}", assignment.id);
    }
}

#[test]
fn every_limit_leaves_room_above_the_reference() {
    for cost in ASSIGNMENTS.iter().flat_map(|it| it.costs) {
        assert!(cost.limit * 10 >= cost.reference * 18, "{cost:?}");
    }
}
