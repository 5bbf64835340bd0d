//! Every symptom of the search leads to a run of its own lesson.

use super::Page;
use crate::lessons::abouts;
use crate::ui::model::challenge::list;
use crate::ui::model::command::Command;
use crate::ui::model::player::playground::{ClickerStep, next_clicker_step};
use crate::ui::model::route::{Route, asked_story, asks_unprotected, challenge_hash};
use crate::what_if::listing::LISTED;
use netsplit_press::symptoms::symptoms;

/// Whether the address opens a playground, a stored run, a challenge or a table of this lesson.
fn opens_run(lesson: &str, address: &str) -> bool {
    match Route::parse(address) {
        Route::Challenges => list::all().any(|it| it.lesson == lesson && challenge_hash(&it.id(), None) == address),
        Route::WhatIf => LISTED.iter().any(|it| it.lessons.contains(&lesson) && it.hash() == address),
        Route::Lesson(route) | Route::Designer(route) if route.id != lesson => false,
        Route::Lesson(route) | Route::Designer(route) if route.show.is_some() => {
            let runs = std::fs::read_to_string(format!("lessons/{lesson}/recorded/runs.txt")).unwrap();
            runs.lines().any(|line| line.split(' ').next() == route.show.as_deref())
        }
        Route::Lesson(_) => {
            let page = Page::open(address);
            let story = page.player().modes.story().map(|it| it.name());
            page.player().modes.playground().is_some() && story == asked_story(address)
        }
        _ => false,
    }
}

#[test]
fn every_lesson_has_symptoms_and_each_opens_a_run_of_that_lesson() {
    let mut wrong = Vec::new();
    for about in abouts() {
        let file = std::fs::read_to_string(format!("lessons/{}/symptoms.txt", about.id)).expect(about.id);
        let addresses = Vec::from_iter(symptoms(&file).unwrap().into_iter().map(|it| it.address));
        assert!(!addresses.is_empty() && kit::distinct(addresses.iter()).len() == addresses.len(), "{}", about.id);
        wrong.extend(addresses.into_iter().filter(|it| !opens_run(about.id, it)).map(str::to_owned));
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn an_address_without_a_run_is_noticed() {
    for address in [
        "#/lesson/raft?story=nowhere&play=1",
        "#/lesson/raft?story=raft",
        "#/lesson/raft?show=mistake.nowhere",
        "#/lesson/retry?story=lost&play=1",
        "#/what-if/retry",
        "#/challenges/raft/nowhere",
    ] {
        assert!(!opens_run("raft", address), "{address}");
    }
}

#[test]
fn a_symptom_that_opens_the_unprotected_side_comes_to_its_harm_by_the_suggestions_alone() {
    let (mut count, mut harmless) = (0, Vec::new());
    for about in abouts() {
        let file = std::fs::read_to_string(format!("lessons/{}/symptoms.txt", about.id)).unwrap();
        for symptom in symptoms(&file).unwrap().into_iter().filter(|it| asks_unprotected(it.address)) {
            count += 1;
            if !shows_harm(symptom.address) {
                harmless.push(symptom.address.to_owned());
            }
        }
    }
    assert_eq!(harmless, [""; 0]);
    assert!(count >= 40, "{count}");
    assert!(!shows_harm("#/lesson/retry?story=lost&play=1"));
}

/// Whether the side that an address opens ends worse than the other, after its suggestions.
fn shows_harm(address: &str) -> bool {
    let mut page = Page::open(address);
    let side = page.player().explanation.playground().expect(address).side;
    while let Some(ClickerStep::Suggestion(_) | ClickerStep::Outcome(_)) = next_clicker_step(page.player()) {
        page.command(Command::Continue);
        while page.player().is_animating() {
            page.command(Command::Continue);
        }
        while !page.model.player.compute_explanation() {}
        page.model.player.refresh();
    }
    let outcomes = page.player().explanation.playground().and_then(|it| it.outcomes.clone()).expect(address);
    outcomes[side].is_good != Some(true) && outcomes[side].words != outcomes[1 - side].words
}
