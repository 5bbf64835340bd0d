//! The end of a round: the score, and each missed case with its rule.

use super::Props;
use super::question::{back_button, progress};
use crate::i18n::{Lang, fill};
use crate::strings::PracticeStrings;
use crate::ui::model::practice::round::{Press, QUESTIONS, Round};
use crate::ui::site::practice_progress::best_score;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use practice::{KindInfo, Practice};
use yew::prelude::*;

pub fn draw(practice: &Practice, round: &Round, tab: &Props, on_press: &Callback<Press>, lang: Lang) -> Html {
    let (strings, missed) = (PracticeStrings::of(lang), round.missed());
    let out_of_all = |words, score: usize| fill(words, &[&score.to_string(), &QUESTIONS.to_string()]);
    let score = round.score().map(|it| out_of_all(strings.score, it)).unwrap_or_default();
    html! {
        <div class="page practice-summary">
            if tab.is_presenting {
                <h2 class="practice__title" tabindex="-1">{ strings.presented }</h2>
            } else {
                <h2 class="practice__title" tabindex="-1">{ score.clone() }</h2>
                <Live text={score} />
                <p>{ progress(round) }{ best_score(tab.lesson).map(|it| out_of_all(strings.best, it)) }</p>
                if missed.is_empty() { <p>{ strings.none_missed }</p> }
                { missed_cases(practice, round, tab, lang) }
            }
            <div class="practice__buttons">
                { back_button(on_press, strings) }
                <button type="button" class="btn btn--primary practice__next" onclick={on_press.reform(|_| Press::Forward)}>
                    { if missed.is_empty() || tab.is_presenting { strings.again } else { strings.again_missed } }{ icon(Sign::Onward) }
                </button>
            </div>
        </div>
    }
}

/// Each missed case with its rule.
pub fn missed_cases(practice: &Practice, round: &Round, tab: &Props, lang: Lang) -> Html {
    let (strings, missed) = (PracticeStrings::of(lang), round.missed());
    let missed_of_kind =
        |(index, kind): (usize, &KindInfo)| {
            let cases =
                Vec::from_iter(missed.iter().filter(|it| it.kind == index).map(|it| kind.cases[it.case].title(lang)));
            (!cases.is_empty()).then(|| html! {
            <li>
                { for cases.into_iter().map(|title| html! { <h4>{ title }</h4> }) }
                <p>{ (kind.rule)(lang) }</p>
                <p class="practice__links"><a href={tab.reading(kind.section)}>{ strings.rule_in_reading }</a></p>
            </li>
        })
        };
    html! {
        if !missed.is_empty() {
            <h3>{ strings.missed }</h3>
            <ul>{ for practice.kinds.iter().enumerate().filter_map(missed_of_kind) }</ul>
        }
    }
}
