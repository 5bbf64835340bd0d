//! The definitions below the stage.

use super::{begin, list, named, play, replay, scripts, solved};
use crate::i18n::Lang;
use crate::ui::model::challenge::attempt::Attempt;
use crate::ui::model::challenge::in_lang;
use crate::ui::model::challenge::terms::first_in;
use std::collections::BTreeSet;

/// The term that is defined while an attempt stands still.
fn defined(attempt: &Attempt, more: &str, lang: Lang) -> Vec<&'static str> {
    let term = first_in(attempt.system.challenge.terms, &(attempt.news(2, lang).join(" ") + more), lang);
    Vec::from_iter(term.map(|term| in_lang(term.word, lang)))
}

#[test]
fn the_first_listed_term_is_defined_and_a_part_of_a_word_is_none() {
    let attempt = begin(named("break-machine"));
    assert_eq!(defined(&attempt, "It waits during the hearing.", Lang::En), [""; 0]);
    assert_eq!(defined(&attempt, "Replicas switch rings.", Lang::En), ["ring"]);
}

/// A term that is never met is spelt otherwise by its lesson, or always crowded out.
#[test]
fn every_term_gets_its_turn_in_both_languages() {
    const RUNS_MAX: u64 = 40;
    let mut unmet = Vec::new();
    for (challenge, lang) in list::all().flat_map(|it| Lang::ALL.map(|lang| (it, lang))) {
        let mut left = BTreeSet::from_iter(challenge.terms.iter().map(|term| in_lang(term.word, lang)));
        let (mut attempt, best) = (begin(challenge.unpatched()), solved(challenge.unpatched()));
        let verdict = challenge.fix().map(|fix| replay(&best, fix).sentences(lang).join(" "));
        let mut met = [defined(&attempt, "", lang), defined(&best, &verdict.unwrap_or_default(), lang)].concat();
        play(&mut attempt, scripts(challenge.unpatched()).0, &mut |attempt, _, _| {
            met.extend(defined(attempt, "", lang))
        });
        for seed in 0..RUNS_MAX {
            left.retain(|word| !met.contains(word));
            if left.is_empty() {
                break;
            }
            let mut attempt = begin(challenge.unpatched());
            super::random::press_at_random(&mut attempt, seed, &mut |attempt| met.extend(defined(attempt, "", lang)));
        }
        unmet.extend(left.iter().map(|word| format!("{}: {word}", challenge.id())));
    }
    assert_eq!(unmet, [""; 0]);
}
