//! The page after the last challenge: each flaw by its name, with the rounds that the learner has won.

use crate::i18n::{Lang, say};
use crate::ui::browser::site_url;
use crate::ui::model::challenge::progress::Progress;
use crate::ui::model::challenge::{Challenge, in_lang, list};
use crate::ui::model::route::{CHALLENGES, LessonRoute, challenge_hash};
use crate::ui::site::challenge_progress::progress;
use crate::ui::site::shell::Shell;
use crate::ui::widgets::copy_button::CopyButton;
use yew::prelude::*;

pub fn page(lang: Lang) -> Html {
    let progress = progress();
    let rounds = || list::all().flat_map(Challenge::rounds);
    let (count, won) = (rounds().count(), rounds().filter(|it| it.moves(&progress).is_some()).count());
    let row = |challenge: &'static Challenge| {
        html! {
            <li>
                <a href={challenge_hash(&challenge.id(), None)}>
                    <span><strong>{ in_lang(challenge.known_as, lang) }</strong>{ " " }{ in_lang(challenge.moral, lang) }</span>
                    { dots(challenge, &progress, lang) }
                </a>
            </li>
        }
    };
    html! {
        <Shell class="challenges">
            <header>
                <h1>
                    if won == count { { lang.pick("You broke all of them", "你把它们全弄坏了") } }
                    else { { say!(lang, "You won {won} of {count} rounds", "{count} 个回合，你赢了 {won} 个") } }
                </h1>
                <p>{ lang.pick("These are the flaws by name. Each filled dot is a round that you won.", "下面是各种缺陷的名字。每个实心点是你赢下的一个回合。") }</p>
            </header>
            <ol class="challenges__groups challenges__flaws">{ for list::all().map(row) }</ol>
            <div class="challenges__onward">
                <a class="btn btn--large" href={LessonRoute::start(workshop::ID).hash()}>{ lang.pick("Write one in Python", "用 Python 写一个") }</a>
                <CopyButton label={lang.pick("Copy a link to dare a friend", "复制链接，向朋友发起挑战")} text={site_url::site() + CHALLENGES} is_primary=true {lang} />
            </div>
        </Shell>
    }
}

/// A dot for each round, filled if it is won.
pub fn dots(challenge: &'static Challenge, progress: &Progress, lang: Lang) -> Html {
    let wins = Vec::from_iter(challenge.rounds().map(|it| it.moves(progress).is_some()));
    let (count, won) = (wins.len(), wins.iter().filter(|is_won| **is_won).count());
    let label = say!(lang, "rounds won: {won} of {count}", "赢下的回合：{won}/{count}");
    let signs = String::from_iter(wins.into_iter().map(|is_won| if is_won { '●' } else { '○' }));
    html! { <span class="challenges__dots" role="img" aria-label={label}>{ signs }</span> }
}
