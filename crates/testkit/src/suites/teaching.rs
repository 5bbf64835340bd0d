//! A lesson's teaching aids: quizzes, prompts and summaries.
//!
//! Sections of the prose have ids such as `mistake.NAME`, and `named` lists the names after one prefix. A summary is a
//! section `end.NAME`.

use super::prose::{named, steps};
use crate::Tested;
use engine::i18n::Lang;

/// The text without its tags.
pub fn plain(html: &str) -> String {
    html.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect()
}

pub fn every_mistake_has_a_quiz_with_the_same_answer_in_both_languages(entry: &Tested) {
    let about = entry.about;
    for mistake in named(entry.prose(Lang::En), "mistake") {
        let [en, zh] = Lang::ALL.map(|lang| {
            let quiz = section(entry, lang, &format!("quiz.{mistake}"));
            // A quiz lists its options, and then has an `<hr />`. The first digit after that is the right option.
            let (question, answer) = quiz.split_once("<hr />").expect("a quiz has an answer");
            let right = plain(answer).chars().find_map(|letter| letter.to_digit(10));
            (question.matches("<li>").count(), right.unwrap_or(0) as usize)
        });
        assert_eq!(en, zh, "{} {mistake}", about.id);
        let (options, right) = en;
        assert!((1..=options).contains(&right), "{} {mistake}", about.id);
    }
}

pub fn it_has_two_prompts_at_steps_of_its_story(entry: &Tested) {
    let (id, steps) = (entry.about.id, steps(entry));
    let prompts = named(entry.prose(Lang::En), "prompt");
    assert!(prompts.len() >= 2, "{id}");
    for prompt in prompts {
        assert!(steps.contains(&prompt), "{id} has no step {prompt}");
    }
}

pub fn every_summary_has_three_sentences(entry: &Tested) {
    let about = entry.about;
    for lang in Lang::ALL {
        for end in named(entry.prose(lang), "end") {
            let text = plain(section(entry, lang, &format!("end.{end}")));
            let stops = text.split_whitespace().filter(|word| word.ends_with('.'));
            let sentences = stops.count() + text.matches('。').count();
            assert_eq!(sentences, 3, "{}: {text}", about.id);
        }
    }
}

fn section(entry: &Tested, lang: Lang, id: &str) -> &'static str {
    let found = entry.prose(lang).iter().find(|(section_id, ..)| *section_id == id);
    let (_, _, html) = found.unwrap_or_else(|| panic!("{} lacks {id}", entry.about.id));
    html
}
