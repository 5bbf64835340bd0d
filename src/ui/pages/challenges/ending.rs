//! What a solved challenge says: the flaw and the fix, and then what the same moves do to the repaired system.

use super::controller::{Controller, Msg};
use super::overview::{afterwards, move_count};
use super::view::button;
use crate::i18n::{Lang, say};
use crate::lessons::{FAMOUS, MORE_FAMOUS};
use crate::ui::browser::site_url;
use crate::ui::model::challenge::fix::Replay;
use crate::ui::model::challenge::{System, in_lang, list};
use crate::ui::model::route::{CHALLENGES, LessonRoute, challenge_hash};
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

/// Announces how it ended, after the last event. The heading gets the focus too, but Orca often misses that, since
/// the focused button is removed at the same time.
fn announcement(text: String) -> Html {
    html! { <Live {text} waits=true /> }
}

impl Controller {
    /// The text and the buttons.
    pub fn ending(&self, ctx: &Context<Self>) -> (Html, Html) {
        let (lang, scope) = (ctx.props().prefs.lang(), ctx.link());
        let action = |role, class, label: &str, msg: fn() -> Msg| {
            button(role, class, label.into(), Some(scope.callback(move |_| msg())))
        };
        let attack = || {
            action("attack", "btn", lang.pick("Try to break it", "试着弄坏它"), || Msg::Begin(System::Repaired))
        };
        let (text, first, is_next_primary) = match &self.replay {
            Some(_) if self.playback.is_some() => {
                let text = html! { <h1 tabindex="-1">{ lang.pick("Your moves, on the fix…", "在修复后的系统上重放你的操作…") }</h1> };
                return (
                    text,
                    html! { <div class="challenge__clock">{ action("skip", "btn", lang.pick("Skip to the end", "跳到结尾"), || Msg::Cancel) }</div> },
                );
            }
            Some(replay) => (self.verdict_on_fix(replay, ctx), attack(), true),
            None if self.attempt.system == System::Repaired => (self.fix_broken(lang), attack(), true),
            None if !self.is_own => {
                let own = action("own", "btn btn--primary", lang.pick("Try it yourself", "自己试试"), || {
                    Msg::Begin(System::Flawed)
                });
                (self.explanation(ctx), own, false)
            }
            None if self.attempt.challenge.fix.is_some() => {
                let label = lang.pick("Try my moves on the fix", "在修复后的系统上重放");
                (self.explanation(ctx), action("replay", "btn btn--primary", label, || Msg::ReplayOnFix), false)
            }
            None => (self.explanation(ctx), Html::default(), true),
        };
        let next = list::all().nth(list::number(self.attempt.challenge));
        let label = match next {
            Some(_) if is_next_primary => lang.pick("Next challenge", "下一个挑战"),
            Some(_) => lang.pick("Next", "下一个"),
            None => lang.pick("All challenges", "全部挑战"),
        };
        let href = next.map_or_else(|| CHALLENGES.to_owned(), |next| challenge_hash(&next.id(), None));
        let buttons = html! {
            <div class="challenge__clock">
                { first }
                <a class={classes!("btn", is_next_primary.then_some("btn--primary"))} data-role="next" {href}>{ label }{ icon(Sign::Onward) }</a>
            </div>
        };
        (html! { <>{ text }if next.is_none() { { afterwards(lang) } }{ self.links(lang) }</> }, buttons)
    }

    fn explanation(&self, ctx: &Context<Self>) -> Html {
        let (lang, challenge) = (ctx.props().prefs.lang(), self.attempt.challenge);
        let (heading, question) = match (self.is_own, &challenge.fix) {
            (true, Some(_)) => (lang.pick("You broke it", "你把它弄坏了"), lang.pick("The fix. ", "修复办法：")),
            (false, Some(_)) => (lang.pick("Solved", "已完成"), lang.pick("The fix. ", "修复办法：")),
            (_, None) => (lang.pick("Solved", "已完成"), lang.pick("Is there a fix? ", "能修复吗？")),
        };
        let (goal, moves) = (in_lang(challenge.goal, lang), move_count(self.attempt.move_count(), lang));
        let best = challenge.best_moves;
        let score =
            say!(lang, "{goal}, in {moves}. The best known is {best}.", "{goal}，用了 {moves}。已知最少 {best} 次。");
        html! {
            <>
                <h1 tabindex="-1" class="challenge__won">{ icon(Sign::Holds) }{ heading }</h1>
                <p class="challenge__score">{ &score }</p>
                { announcement(say!(lang, "Solved: {score}", "已完成：{score}")) }
                { self.warning(ctx) }
                <p>{ self.plain(challenge.flaw, lang) }</p>
                <p><b>{ question }</b>{ self.plain(challenge.remedy, lang) }</p>
            </>
        }
    }

    fn verdict_on_fix(&self, replay: &Replay, ctx: &Context<Self>) -> Html {
        let (lang, fix) = (ctx.props().prefs.lang(), replay.fix);
        let side = |name, is_broken: bool| {
            let result = in_lang(fix.results[usize::from(!is_broken)], lang);
            html! { <p data-good={(!is_broken).to_string()}>{ in_lang(name, lang) }{ " " }<strong>{ result }</strong></p> }
        };
        let account = self.names.apply(&replay.sentences(lang).join(lang.pick(" ", "")));
        let (name, result) = (in_lang(fix.names[1], lang), in_lang(fix.results[usize::from(!replay.is_broken)], lang));
        html! {
            <>
                <h1 tabindex="-1">
                    { if replay.is_broken { lang.pick("Your moves beat the fix too", "修复也挡不住你的操作") } else { lang.pick("The fix held", "修复挡住了") } }
                </h1>
                <div class="challenge__sides">{ side(fix.names[0], true) }{ side(fix.names[1], replay.is_broken) }</div>
                <p>
                    { &account }{ " " }
                    if !replay.is_broken { <b>{ lang.pick("The price. ", "代价：") }</b>{ in_lang(fix.price, lang) }{ " " } }
                    { announcement(say!(lang, "{name}: {result}. {account}", "{name}：{result}。{account}")) }
                    { button("back", "btn btn--link", lang.pick("Back to the flaw", "回看缺陷").into(), Some(ctx.link().callback(|_| Msg::LeaveReplay))) }
                </p>
            </>
        }
    }

    fn fix_broken(&self, lang: Lang) -> Html {
        let (goal, moves) = (in_lang(self.attempt.challenge.goal, lang), move_count(self.attempt.move_count(), lang));
        let score = say!(
            lang,
            "{goal}, in {moves}. This fix has limits, which the lesson explains.",
            "{goal}，用了 {moves}。这个修复办法有它的局限，这一课里有讲解。"
        );
        html! {
            <>
                <h1 tabindex="-1" class="challenge__won">{ icon(Sign::Holds) }{ lang.pick("You beat the fix too", "你连修复后的系统也弄坏了") }</h1>
                <p>{ &score }</p>
                { announcement(score.clone()) }
            </>
        }
    }

    /// The link to a real incident with this flaw.
    fn incident(&self, lang: Lang) -> Option<Html> {
        let (run, challenge) = (self.attempt.run(), self.attempt.challenge);
        let variant = format!("variant.{}", run.params().broken_variant(run.param_specs())?.name);
        let incident =
            FAMOUS.iter().chain(MORE_FAMOUS).find(|it| it.lesson == challenge.lesson && it.show == variant)?;
        // A title begins with the place and the year. The rest needs the lesson's words.
        let place = incident.title.get(lang).split([':', '：']).next()?;
        let words =
            say!(lang, "This flaw in real life: {place} (another site)", "现实中的这个缺陷：{place}（外部网站）");
        Some(html! { <li><a href={incident.source.1} target="_blank" rel="noopener">{ words }</a></li> })
    }

    fn links(&self, lang: Lang) -> Html {
        let (challenge, title) = (self.attempt.challenge, self.attempt.run().about().title.get(lang));
        let lesson = LessonRoute::start(challenge.lesson);
        let link = self.link().filter(|_| self.replay.is_none());
        html! {
            <ul class="challenge__links">
                <li><a href={lesson.hash()}>{ say!(lang, "The lesson: {title}", "这一课：{title}") }</a></li>
                if let Some(link) = link {
                    <li><CopyButton label={lang.pick("Share this run", "分享这次运行")} text={site_url::site() + &challenge_hash(&challenge.id(), Some(&link))} {lang} /></li>
                }
                { self.incident(lang) }
            </ul>
        }
    }
}
