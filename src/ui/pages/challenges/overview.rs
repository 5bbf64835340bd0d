//! The list of the challenges.

use super::last_page::dots;
use crate::i18n::{Lang, say};
use crate::ui::model::challenge::address::END;
use crate::ui::model::challenge::progress::Progress;
use crate::ui::model::challenge::{Challenge, in_lang, list};
use crate::ui::model::on_call::listing::{LISTED, Listed, ON_CALL, TICKS};
use crate::ui::model::route::challenge_hash;
use crate::ui::site::challenge_progress::progress;
use crate::ui::site::shell::Shell;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

pub fn page(warning: Option<String>, lang: Lang) -> Html {
    let progress = progress();
    let (count, next) = (list::all().count(), list::unsolved(&progress));
    let solved = list::all().filter(|it| it.is_solved(&progress)).count();
    let on_call = lang.pick("On call: find the hidden fault", "值班：找出隐藏的故障");
    let group = |(title, challenges): &(_, &[&'static Challenge])| {
        let rows = challenges.iter().map(|it| challenge_row(it, &progress, next.is_some_and(|next| next == *it), lang));
        section(in_lang(*title, lang), rows.collect())
    };
    let cases = section(on_call, LISTED.iter().map(|it| case_row(it, &progress, lang)).collect());
    html! {
        <Shell class="challenges">
            if let Some(warning) = warning { <p class="notice notice--bad" role="alert">{ warning }</p> }
            <header>
                <h1>{ lang.pick("Break it, and then repair it", "先弄坏它，再修好它") }</h1>
                <p>{ say!(lang, "{solved} of {count} solved. Each takes a few minutes, and needs no course.",
                    "已完成 {solved}/{count}。每个只要几分钟，不需要先上课。") }</p>
            </header>
            <div class="challenges__onward">
                if let Some(next) = next {
                    <a class="btn btn--primary btn--large" href={challenge_hash(&next.id(), None)} data-role="continue">
                        if solved == 0 {
                            { lang.pick("Start with 1", "从第 1 个开始") }
                        } else {
                            { say!(lang, "Continue with {}", "继续第 {} 个", list::number(next)) }
                        }
                        { icon(Sign::Onward) }
                    </a>
                } else {
                    <a class="btn btn--primary btn--large" href={challenge_hash(END, None)}>{ lang.pick("The flaws by name", "各种缺陷的名字") }{ icon(Sign::Onward) }</a>
                }
                <a class="btn btn--large" href={challenge_hash(ON_CALL, None)} data-role="on-call">{ on_call }</a>
            </div>
            <div class="challenges__groups">{ Html::from_iter(list::GROUPS.iter().map(group)) }{ cases }</div>
        </Shell>
    }
}

fn section(title: &'static str, rows: Html) -> Html {
    html! { <section><h2>{ title }</h2><ol>{ rows }</ol></section> }
}

/// `score` is `None` until it is solved.
fn row(address: String, number: usize, title: &'static str, is_next: bool, score: Option<Html>) -> Html {
    html! {
        <li data-solved={score.is_some().then_some("")}>
            <a href={address} aria-current={is_next.then_some("step")}>
                <b>{ number }</b>
                <span>{ title }</span>
                if let Some(score) = score { <small>{ score }</small> }
            </a>
        </li>
    }
}

fn challenge_row(challenge: &'static Challenge, progress: &Progress, is_next: bool, lang: Lang) -> Html {
    let score = challenge.is_solved(progress).then(|| {
        html! {
            <>
                if let Some(moves) = progress.moves(&challenge.id()) {
                    <span class="unseen">{ lang.pick("solved in ", "已完成：") }</span>{ move_count(moves, lang) }
                    if moves <= challenge.first.best_moves {
                        <span role="img" aria-label={lang.pick(", the best known", "，已知最少")}>{ " ★" }</span>
                    }
                }
                if challenge.offers_choice() { { " " }{ dots(challenge, progress, lang) } }
            </>
        }
    });
    row(challenge_hash(&challenge.id(), None), list::number(challenge), in_lang(challenge.title, lang), is_next, score)
}

fn case_row(case: &Listed, progress: &Progress, lang: Lang) -> Html {
    let score = case
        .ticks(progress)
        .map(|ticks| say!(lang, "solved, {ticks} of {TICKS} ticks", "已完成，{ticks}/{TICKS} 个勾").into());
    row(case.hash(), case.number(), in_lang(case.title, lang), false, score)
}

pub fn move_count(moves: usize, lang: Lang) -> String {
    if moves == 1 { say!(lang, "1 move", "1 次操作") } else { say!(lang, "{moves} moves", "{moves} 次操作") }
}
