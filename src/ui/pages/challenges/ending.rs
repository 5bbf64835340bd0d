//! What a won round says: the flaw, and where to go from there.

use super::controller::{Controller, Msg};
use super::overview::move_count;
use super::view::button;
use crate::i18n::{Lang, say};
use crate::lessons::FAMOUS;
use crate::ui::browser::site_url;
use crate::ui::model::challenge::address::{END, Links};
use crate::ui::model::challenge::{in_lang, list};
use crate::ui::model::route::{LessonRoute, challenge_hash};
use crate::ui::site::challenge_progress::progress;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

pub const PRIMARY: &str = "btn btn--primary";

/// Announces how it ended, after the last event. The heading gets the focus too, but Orca often misses that, since
/// the focused button is removed at the same time.
pub fn announcement(text: String) -> Html {
    html! { <Live {text} waits=true /> }
}

/// A button that sends a message.
pub fn action(role: &'static str, class: &'static str, label: &str, msg: Msg, ctx: &Context<Controller>) -> Html {
    button(role, class, label.into(), Some(ctx.link().callback(move |_| msg.clone())))
}

/// The buttons of an ending.
pub fn button_row(first: Html, second: Html) -> Html {
    html! { <div class="challenge__clock">{ first }{ second }</div> }
}

impl Controller {
    /// The text and the buttons.
    pub fn ending(&self, ctx: &Context<Self>) -> (Html, Html) {
        let (lang, system) = (ctx.props().prefs.lang(), self.attempt.system);
        let (challenge, is_beyond_repair) = (system.challenge, system.challenge.is_beyond_repair(&progress()));
        let skip = || self.onward("btn", lang.pick("Next challenge", "下一个挑战"), lang);
        let next = || self.onward(PRIMARY, lang.pick("Next challenge", "下一个挑战"), lang);
        let buttons = match challenge.patches {
            _ if system.id().is_none() => {
                button_row(action("attack", "btn", lang.pick("Once more", "再来一次"), Msg::Begin(system), ctx), next())
            }
            [] => button_row(Html::default(), next()),
            [fix] => {
                let label = lang.pick("Try my moves on the fix", "在修复后的系统上重放");
                button_row(skip(), action("replay", PRIMARY, label, Msg::Replay(fix), ctx))
            }
            _ if is_beyond_repair => {
                button_row(action("repair", "btn", lang.pick("The patches", "各个补丁"), Msg::ListPatches, ctx), next())
            }
            _ => button_row(
                skip(),
                action("repair", PRIMARY, lang.pick("Now repair it", "现在来修复"), Msg::ListPatches, ctx),
            ),
        };
        let text = html! {
            <>
                { self.score(ctx) }
                if system.id().is_some() {
                    <p>
                        if system.patch.is_none() { <b>{ say!(lang, "{}. ", "{}。", in_lang(challenge.known_as, lang)) }</b> }
                        { self.plain(system.round.flaw, lang) }
                    </p>
                    if !challenge.offers_choice() || is_beyond_repair { { self.remedy(lang) } }
                } else {
                    <p>{ lang.pick("This fix has limits, which the lesson explains.", "这个修复办法有它的局限，这一课里有讲解。") }</p>
                }
                { self.links(ctx) }
            </>
        };
        (text, buttons)
    }

    /// The text and the buttons while the sender's run is shown.
    pub fn senders_run(&self, ctx: &Context<Self>) -> (Html, Html) {
        let (lang, dare) = (ctx.props().prefs.lang(), self.shown_attempt());
        let moves = move_count(dare.move_count(), lang);
        let text = html! {
            <>
                <h1 tabindex="-1">{ say!(lang, "The sender's run: {moves}", "发起者的运行：{moves}") }</h1>
                <ol class="challenge__moves">{ for dare.titles_of_moves(lang).iter().map(|it| html! { <li>{ self.names.apply(it) }</li> }) }</ol>
            </>
        };
        let again = action("again", "btn", lang.pick("Show again", "重放"), Msg::WatchDare, ctx);
        (text, button_row(again, action("back", PRIMARY, lang.pick("Back to mine", "回到我的运行"), Msg::Back, ctx)))
    }

    /// The link to what follows this challenge.
    pub fn onward(&self, class: &'static str, label: &'static str, lang: Lang) -> Html {
        let (href, label) = match list::all().nth(list::number(self.attempt.system.challenge)) {
            Some(next) => (challenge_hash(&next.id(), None), label),
            None => (challenge_hash(END, None), lang.pick("The last page", "最后一页")),
        };
        html! { <a {class} data-role="next" {href}>{ label }if class == PRIMARY { { icon(Sign::Onward) } }</a> }
    }

    fn score(&self, ctx: &Context<Self>) -> Html {
        let (lang, system) = (ctx.props().prefs.lang(), self.attempt.system);
        let heading = match system.patch {
            _ if system.challenge.patches.is_empty() => lang.pick("Solved", "已完成"),
            None if self.is_given => lang.pick("This run breaks it", "这次运行把它弄坏了"),
            Some(_) if self.is_given => lang.pick("This run breaks the patch too", "这次运行连补丁也弄坏了"),
            None => lang.pick("You broke it", "你把它弄坏了"),
            Some(_) => lang.pick("You broke the patch too", "你连补丁也弄坏了"),
        };
        let (goal, moves) = (in_lang(system.round.goal, lang), move_count(self.attempt.move_count(), lang));
        let mut score = say!(lang, "In {moves}.", "用了 {moves}。");
        if system.id().is_some() {
            score += &say!(lang, " The best known is {}.", "已知最少 {} 次。", system.round.best_moves);
        }
        if let Some(dare) = self.open_dare() {
            score += &say!(lang, " The sender took {}.", "发起者用了 {} 次。", dare.move_count());
        }
        html! {
            <>
                <h1 tabindex="-1" class="challenge__won">{ icon(Sign::Holds) }{ heading }</h1>
                <p class="challenge__score">{ &score }</p>
                { announcement(say!(lang, "Solved: {goal}. {score}", "已完成：{goal}。{score}")) }
                { self.warning(ctx) }
            </>
        }
    }

    pub fn remedy(&self, lang: Lang) -> Html {
        let challenge = self.attempt.system.challenge;
        let question = match challenge.fix() {
            Some(_) => lang.pick("The fix. ", "修复办法："),
            None => lang.pick("Is there a fix? ", "能修复吗？"),
        };
        html! {
            <>
                <p><b>{ question }</b>{ self.plain(challenge.remedy, lang) }</p>
                if let Some(cure) = challenge.cure_elsewhere() {
                    <ul class="challenge__links"><li><a href={cure.address}>{ in_lang(cure.words, lang) }</a></li></ul>
                }
            </>
        }
    }

    /// The link to a real incident with this flaw.
    fn incident(&self, lang: Lang) -> Option<Html> {
        let (run, challenge) = (self.attempt.run(), self.attempt.system.challenge);
        let variant = format!("variant.{}", run.params().broken_variant(run.param_specs())?.name);
        let incident = FAMOUS.iter().find(|it| it.lesson == challenge.lesson && it.show == variant)?;
        // A title begins with the place and the year. The rest needs the lesson's words.
        let place = incident.title.get(lang).split([':', '：']).next()?;
        let words =
            say!(lang, "This flaw in real life: {place} (another site)", "现实中的这个缺陷：{place}（外部网站）");
        Some(html! { <li><a href={incident.source.1} target="_blank" rel="noopener">{ words }</a></li> })
    }

    pub fn links(&self, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().prefs.lang();
        let (challenge, title) = (self.attempt.system.challenge, self.attempt.run().about().title.get(lang));
        let lesson = LessonRoute::start(challenge.lesson);
        let link = self.link().filter(|_| self.replay().is_none());
        html! {
            <ul class="challenge__links">
                if self.open_dare().is_some() && self.replay().is_none() {
                    <li>{ action("watch", "btn", lang.pick("Watch the sender's run", "看发起者的运行"), Msg::WatchDare, ctx) }</li>
                }
                if challenge.offers_choice() && self.replay().is_some() {
                    <li>{ action("repair", "btn", lang.pick("Back to the patches", "回到各个补丁"), Msg::ListPatches, ctx) }</li>
                }
                <li><a href={lesson.hash()}>{ say!(lang, "The lesson: {title}", "这一课：{title}") }</a></li>
                if let Some(link) = link {
                    <li><CopyButton label={lang.pick("Copy a link to dare a friend", "复制链接，向朋友发起挑战")} text={site_url::site() + &Links { run: None, dare: Some(&*link) }.hash(challenge)} {lang} /></li>
                }
                { self.incident(lang).filter(|_| self.replay().is_none()) }
            </ul>
        }
    }
}
