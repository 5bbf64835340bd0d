//! What a screen reader is told.

use super::super::announcer::word_count;
use super::super::cards;
use super::Page;
use crate::ui::model::prose::spoken;

fn heard(page: &mut Page, presses: &'static str) -> Vec<String> {
    page.heard.clear();
    page.press(presses);
    page.heard.iter().map(|(_, text)| text.clone()).collect()
}

#[test]
fn a_story_is_told_as_its_cards_each_once_and_in_order() {
    for address in
        ["#/lesson/retry", "#/lesson/raft", "#/lesson/paxos", "#/lesson/voting", "#/lesson/consistent-hashing"]
    {
        let page = &mut Page::open(address);
        page.press("continue, wait");
        while !cards::is_at_summary(page.player()) {
            page.press("continue, wait");
        }
        let (prose, all) = (page.player().prose.unwrap(), &page.player().snapshot.cards);
        let expected = all.iter().enumerate().map(|(index, card)| {
            let (title, html) = prose.get(&format!("story.{}", card.id)).unwrap();
            (format!("{} of {}: {title}", index + 1, all.len()), spoken(html))
        });
        let is_card = |text: &str| text.contains(&format!(" of {}: ", all.len()));
        let told = Vec::from_iter(page.heard.iter().map(|(_, text)| text).filter(|text| is_card(text)));
        assert_eq!(told.len(), all.len(), "{:#?}", page.heard);
        for (text, (head, body)) in told.into_iter().zip(expected) {
            assert!(text.starts_with(&head) && text.ends_with(&body) && !text.contains(['<', '\n']), "{text}");
        }
        // Besides those, there are only the questions and the summary.
        let is_known = |text: &str| {
            let mut others = prose.under("predict.").chain(prose.under("end."));
            is_card(text)
                || text.contains("has a question")
                || others.any(|(_, title, html)| spoken(html).starts_with(text) || text.starts_with(title))
        };
        page.heard.iter().for_each(|(_, text)| assert!(is_known(text), "{address}: {text}"));
    }
}

#[test]
fn an_answer_is_told_with_its_verdict_first() {
    let page = &mut Page::open("#/lesson/retry");
    while !page.player().questions.is_shown() {
        page.press("continue, wait");
    }
    let told = heard(page, "answer 0");
    let actions = page.player().strings().actions();
    assert!(
        told.len() == 1 && [actions.predict_right, actions.predict_wrong].iter().any(|it| told[0].starts_with(it)),
        "{told:?}"
    );
}

#[test]
fn a_playground_repeats_no_sentence() {
    let told = heard(&mut Page::open("#/lesson/raft?play=1"), "suggest 0, wait, suggest 1, wait").join(" ");
    let sentences = Vec::from_iter(told.split(". "));
    assert!(sentences.len() >= 4, "{told}");
    for (index, sentence) in sentences.iter().enumerate() {
        assert!(!sentences[..index].contains(sentence), "“{sentence}” comes twice in: {told}");
    }
}

#[test]
fn a_busy_run_stays_below_200_words_a_minute() {
    // Twenty clients make forty requests a second.
    let page = &mut Page::open("#/lesson/retry?task=storm");
    page.press("run");
    let start_ms = page.frame_ms;
    let words: usize = heard(page, "frames 1200").iter().map(|text| word_count(text)).sum();
    let per_minute = words as f64 / (page.frame_ms - start_ms) * 60_000.0;
    assert!(page.player().clock.is_running() && (50.0..200.0).contains(&per_minute), "{per_minute}");
}

#[test]
fn a_clock_that_waits_says_so_and_a_step_is_a_sentence() {
    let page = &mut Page::open("#/lesson/raft?task=two-terms");
    let told = heard(page, "run, frames 5, run").join(" ");
    assert!(told.ends_with("The clock waits until you press Run."), "{told}");
    let told = heard(page, "menu 0, crash").join(" ");
    assert!(told.starts_with("You crashed S1.") && told.ends_with("The clock waits until you press Run."), "{told}");
    let told = heard(page, "step");
    assert!(told.len() == 1 && told[0].ends_with('.') && !told[0].contains("clock waits"), "{told:?}");
}
