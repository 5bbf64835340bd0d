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
        html! {
            <section>
                <h2>{ in_lang(*title, lang) }</h2>
                <ol>{ for challenges.iter().map(|it| row(it, &progress, next.is_some_and(|next| next == *it), lang)) }</ol>
            </section>
        }
    };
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
            <div class="challenges__groups">
                <>{ for list::GROUPS.iter().map(group) }</>
                <section><h2>{ on_call }</h2><ol>{ for LISTED.iter().map(|it| case_row(it, &progress, lang)) }</ol></section>
            </div>
        </Shell>
    }
}

fn row(challenge: &'static Challenge, progress: &Progress, is_next: bool, lang: Lang) -> Html {
    let is_solved = challenge.is_solved(progress);
    html! {
        <li data-solved={is_solved.then_some("")}>
            <a href={challenge_hash(&challenge.id(), None)} aria-current={is_next.then_some("step")}>
                <b>{ list::number(challenge) }</b>
                <span>{ in_lang(challenge.title, lang) }</span>
                if is_solved {
                    <small>
                        if let Some(moves) = progress.moves(&challenge.id()) {
                            <span class="unseen">{ lang.pick("solved in ", "已完成：") }</span>{ move_count(moves, lang) }
                            if moves <= challenge.first.best_moves {
                                <span role="img" aria-label={lang.pick(", the best known", "，已知最少")}>{ " ★" }</span>
                            }
                        }
                        if challenge.offers_choice() { { " " }{ dots(challenge, progress, lang) } }
                    </small>
                }
            </a>
        </li>
    }
}

fn case_row(case: &Listed, progress: &Progress, lang: Lang) -> Html {
    let ticks = case.ticks(progress);
    html! {
        <li data-solved={ticks.map(|_| "")}>
            <a href={case.hash()}>
                <b>{ case.number() }</b>
                <span>{ in_lang(case.title, lang) }</span>
                if let Some(ticks) = ticks { <small>{ say!(lang, "solved, {ticks} of {TICKS} ticks", "已完成，{ticks}/{TICKS} 个勾") }</small> }
            </a>
        </li>
    }
}

pub fn move_count(moves: usize, lang: Lang) -> String {
    if moves == 1 { say!(lang, "1 move", "1 次操作") } else { say!(lang, "{moves} moves", "{moves} 次操作") }
}
