//! The text and the buttons once the cause is proved: the remedies, and the ending.

use super::super::ending::{PRIMARY, button_row};
use super::controller::{Command, Controller};
use super::view::{Screen, command_button};
use crate::i18n::{Lang, say};
use crate::ui::browser::site_url;
use crate::ui::model::challenge::in_lang;
use crate::ui::model::on_call::address;
use crate::ui::model::on_call::listing::LISTED;
use crate::ui::model::on_call::recovery::{Applied, Recovery};
use crate::ui::model::on_call::remedy::Remedy;
use crate::ui::model::on_call::reply::Reply;
use crate::ui::model::on_call::shift::{Press, Score, Shift};
use crate::ui::model::route::{CHALLENGES, LessonRoute};
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

fn won(text: &str) -> Html {
    html! { <h1 id="night-heading" tabindex="-1" class="challenge__won">{ icon(Sign::Holds) }{ text }</h1> }
}

/// What has come of a remedy that has not cured every cause.
fn result(applied: &Applied, recovery: &Recovery, lang: Lang) -> String {
    let count = recovery.branches.len();
    match applied.cured.as_ref().map(Vec::len) {
        None => say!(lang, "Waiting…", "等待中…"),
        Some(0) => say!(lang, "No cure", "没有奏效"),
        Some(cured) => say!(lang, "Cures {cured} of {count}", "对 {cured}/{count} 种有效"),
    }
}

impl Controller {
    pub fn remedies(&self, shift: &Shift, recovery: &Recovery, ctx: &Context<Self>) -> Screen {
        let (case, lang, causes) = (shift.case(), ctx.props().prefs.lang(), recovery.causes());
        let reply = Reply::proved(&causes, &shift.inquiry, lang);
        let card = |(index, remedy): (usize, &Remedy)| {
            let applied = recovery.applied.iter().find(|it| it.remedy == index);
            let has_failed = applied.is_some_and(|it| it.cured.is_some());
            let remark = if has_failed { remedy.why_it_failed(lang) } else { in_lang(remedy.note, lang) };
            let face = html! {
                <>
                    <b>{ remedy.label(case, causes[0], lang) }</b>{ " " }
                    if let Some(applied) = applied { <small data-failed={has_failed.then_some("")}>{ result(applied, recovery, lang) }{ " " }</small> }
                    <span>{ remark }</span>
                </>
            };
            command_button(
                "remedy",
                "challenge__patch",
                face,
                recovery.can_apply(index).then_some(Command::Press(Press::Remedy(index))),
                ctx,
            )
        };
        let failed = recovery.applied.last().filter(|it| it.cured.is_some());
        let question = if failed.is_some() && recovery.applied.len() == case.remedies.len() {
            lang.pick(
                "No remedy is left. Take yours back, and try another order.",
                "没有别的对策了。请先撤回，再换个顺序试试。",
            )
        } else if failed.is_some() {
            lang.pick(
                "Try another remedy. What you did stays in effect, unless you take it back.",
                "再试一个对策。之前的操作会保留，除非你撤回。",
            )
        } else {
            lang.pick("How do you get the users their answers again?", "怎样让用户重新得到答复？")
        };
        let text = html! {
            <>
                { won(&reply.heading) }
                <p class="challenge__score">{ &reply.text }</p>
                <p><b>{ question }</b></p>
                <>{ for case.remedies.iter().enumerate().map(card) }</>
            </>
        };
        let undo = command_button(
            "undo",
            "btn",
            lang.pick("Take my remedies back", "撤回我的对策").into(),
            failed.map(|_| Command::Press(Press::Undo)),
            ctx,
        );
        let flaw = failed.map_or("", |it| case.remedies[it.remedy].why_it_failed(lang));
        let outcome = |it| say!(lang, "{}. {flaw}", "{}。{flaw}", result(it, recovery, lang));
        let spoken = recovery.applied.last().map_or_else(|| reply.spoken(lang), outcome);
        Screen { name: "remedies", text, buttons: button_row(Html::default(), undo), spoken }
    }

    pub fn ending(&self, shift: &Shift, recovery: &Recovery, score: &Score, ctx: &Context<Self>) -> Screen {
        let (case, lang, cause) = (shift.case(), ctx.props().prefs.lang(), shift.night.draw.cause);
        let ending = shift.night.quiet.ending(cause).expect("the tests find every night's ending");
        let (title, account) = (lang.pick("Back to bed", "可以回去睡了"), cause.in_words(ending.account, lang));
        let remedy =
            recovery.applied.last().map(|it| case.remedies[it.remedy].label(case, cause, lang)).unwrap_or_default();
        let cure = say!(lang, "After “{remedy}”, the users are served again.", "“{remedy}”之后，用户又得到答复了。");
        let lesson = LessonRoute::start(case.listed.lesson);
        let run = self.link.clone();
        let text = html! {
            <>
                { won(title) }
                <p class="challenge__score">{ &cure }</p>
                <p>{ &account }</p>
                <p><b>{ in_lang(ending.moral, lang) }</b>{ lang.pick(" ", "") }{ in_lang(ending.prevention, lang) }</p>
                { ticks(score, recovery, lang) }
                <ul class="challenge__links">
                    <li><a href={lesson.story_hash(ending.story)} data-role="story">{ lang.pick("The story that teaches this", "讲解这一点的故事") }</a></li>
                    if run.is_some() { <li><a href={LessonRoute { run, ..lesson }.hash()}>{ lang.pick("Step through this run", "逐步查看这次运行") }</a></li> }
                    <li><CopyButton label={lang.pick("Copy a link to dare a friend", "复制链接，向朋友发起挑战")} text={site_url::site() + &address::hash(case, self.night, &[])} {lang} /></li>
                </ul>
            </>
        };
        let (next, label) = match LISTED.get(case.listed.number()) {
            Some(next) => (next.hash(), lang.pick("Next case", "下一个案例")),
            None => (CHALLENGES.to_owned(), lang.pick("All challenges", "全部挑战")),
        };
        let buttons = button_row(
            html! { <a class="btn" href={self.another_night(ctx)}>{ lang.pick("Another night", "换一晚") }</a> },
            html! { <a class={PRIMARY} data-role="next" href={next}>{ label }{ icon(Sign::Onward) }</a> },
        );
        Screen {
            name: "ending",
            text,
            buttons,
            spoken: say!(lang, "{title}. {cure} {account}", "{title}。{cure}{account}"),
        }
    }
}

fn ticks(score: &Score, recovery: &Recovery, lang: Lang) -> Html {
    let Score { looks, looks_max, mistakes, has_failed_remedy } = *score;
    let lines = [
        say!(
            lang,
            "Nodes asked: {looks}. The aim is at most {looks_max}.",
            "问了 {looks} 个节点。目标是不超过 {looks_max} 个。"
        ),
        say!(lang, "Wrong guesses: {mistakes}.", "猜错 {mistakes} 次。"),
        if has_failed_remedy && recovery.branches.len() > 1 {
            say!(
                lang,
                "Your first remedy did not cure every cause that fitted.",
                "你的第一个对策并非对每种可能的原因都有效。"
            )
        } else if has_failed_remedy {
            say!(lang, "Your first remedy did not work.", "你的第一个对策没有奏效。")
        } else {
            say!(lang, "Your first remedy worked.", "你的第一个对策就奏效了。")
        },
    ];
    let line = |(is_won, words): (bool, String)| {
        let (sign, label) = if is_won {
            ("✓", lang.pick("won:", "已达成："))
        } else {
            ("○", lang.pick("missed:", "未达成："))
        };
        html! { <li data-won={is_won.then_some("")}><b role="img" aria-label={label}>{ sign }</b>{ words }</li> }
    };
    html! { <ul class="night__ticks">{ for score.ticks().into_iter().zip(lines).map(line) }</ul> }
}
