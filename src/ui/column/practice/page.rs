//! Connects a [`Round`] of practice questions to the page: the URL, storage, the keys and the focus.
//!
//! A round has one turn per question. A turn's `moment` is the stored question: a step of a recorded run. In the URL
//! (`site_url::asked`), the key `PRACTICE` names the current question, or is `1` for no particular one.

use super::question::QuestionView;
use super::{keys, quiz, summary};
use crate::questions::{Question, address_name};
use crate::strings::PracticeStrings;
use crate::ui::browser::focus::{come_to, focus_on, is_on_page};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::site_url;
use crate::ui::column::tab_address::{set_in_address, use_tab_address};
use crate::ui::model::practice::round::{Press, Request, Round};
use crate::ui::model::route::PRACTICE;
use crate::ui::site::practice_progress::{keep_score, save_round, saved_round};
use practice::Practice;
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    pub practice: &'static Practice,
    pub tab: super::Props,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.tab == other.tab
    }
}

/// A seed for choosing a round's questions.
pub fn random_seed() -> u64 {
    (js_sys::Math::random() * 1e15) as u64
}

/// A round, or what is wrong with the address.
#[component]
pub fn PracticePage(props: &Props) -> Html {
    let (lang, redraw) = (use_prefs().lang(), use_force_update());
    use_tab_address(PRACTICE, "1".to_owned());
    let Err(problem) = Request::of(props.practice, &site_url::asked(), lang) else {
        return html! { <RoundPage practice={props.practice} tab={props.tab.clone()} /> };
    };
    let onclick = move |_| {
        set_in_address(PRACTICE, Some("1"));
        redraw.force_update();
    };
    html! {
        <div class="page">
            <p class="notice notice--bad" role="alert">{ problem }</p>
            <button type="button" class="btn btn--primary" {onclick}>{ PracticeStrings::of(lang).start }</button>
        </div>
    }
}

#[component]
fn RoundPage(&Props { practice, ref tab }: &Props) -> Html {
    let prefs = use_prefs();
    let (lang, lesson) = (prefs.lang(), tab.lesson);
    let own = use_state_eq(|| {
        let request = Request::of(practice, &site_url::asked(), lang).unwrap_or(Request::Any);
        Round::open(practice, request, saved_round(lesson).as_deref(), random_seed())
    });
    // A presentation has a round of its own, which is not kept. The learner's round waits meanwhile.
    let (presented, is_presenting) = (use_state_eq(|| None::<Round>), tab.is_presenting);
    let round = if is_presenting { (*presented).clone().unwrap_or_else(|| own.for_class()) } else { (*own).clone() };
    let moment = round.turn().map(|turn| turn.moment);
    let question = use_memo((moment, lang), |_| moment.map(|moment| Question::new(practice, moment, lang)));
    let on_press = {
        let (round, question, own, presented) = (round.clone(), question.clone(), own.setter(), presented.setter());
        keys::without_double_presses(Callback::from(move |press| {
            let mut next = round.clone();
            match (press, &*question) {
                (Press::Forward, None) => next = next.next(practice, random_seed()),
                (_, question) => next.press(press, question.as_ref()),
            }
            if is_presenting { presented.set(Some(next)) } else { own.set(next) }
        }))
    };
    use_effect_with((round.clone(), lang, is_presenting), move |(round, ..)| {
        set_in_address(PRACTICE, Some(&moment.map_or_else(|| "1".to_owned(), |it| address_name(practice, &it))));
        if !is_presenting {
            presented.set(None);
            save_round(lesson, &round.save(practice));
            round.score().inspect(|score| keep_score(lesson, *score));
        }
    });
    use_keys_and_focus(&round, &on_press, tab);
    match (&*question, round.turn()) {
        (Some(question), Some(turn)) => {
            let banner = quiz::reminder(tab, lang).unwrap_or_default();
            QuestionView {
                question,
                turn,
                banner,
                round: &round,
                tab,
                on_press: &on_press,
                strings: PracticeStrings::of(lang),
            }
            .draw()
        }
        _ => summary::draw(practice, &round, tab, &on_press, lang),
    }
}

#[hook]
pub fn use_keys_and_focus(round: &Round, on_press: &Callback<Press>, tab: &super::Props) {
    let prefs = use_prefs();
    let moment = round.turn().map(|turn| turn.moment);
    use_effect_with((on_press.clone(), tab.clone(), prefs.settings.keys), |(on_press, tab, has_keys)| {
        let listener = has_keys.then(|| keys::listen(on_press.clone(), tab.on.clone(), tab.is_presenting));
        move || drop(listener)
    });
    let is_answered = round.turn().is_some_and(|it| it.is_right.is_some());
    use_effect_with((moment, is_answered, tab.is_presenting), |&(_, is_answered, is_presenting)| {
        move_focus(is_answered);
        // The lecturer enters the class's answer by its digit, without tabbing there first.
        if is_presenting && !is_answered {
            focus_on(".practice__options");
        }
    });
}

fn move_focus(is_answered: bool) {
    if is_answered {
        come_to(".practice__feedback");
    } else {
        web_sys::window().inspect(|window| window.scroll_to_with_x_and_y(0.0, 0.0));
        // Do not take the focus from someone who is moving through the tabs with the arrow keys.
        if !is_on_page("[role=tab]:focus-visible") {
            focus_on(".practice__title");
        }
    }
}
