//! The choice of a patch, and the verdict after an attack has been replayed on it.

use super::controller::{Controller, Msg};
use super::ending::{PRIMARY, action, announcement, button_row};
use super::view::button;
use crate::i18n::{Lang, say};
use crate::ui::model::challenge::program::{Change, Line, diff};
use crate::ui::model::challenge::replay::{Attack, Replay};
use crate::ui::model::challenge::{Class, Held, Patch, in_lang};
use crate::ui::site::challenge_progress::progress;
use yew::prelude::*;

/// Lines of a program, with the changed ones marked.
pub fn listing(lines: &[(&Line, Change)], lang: Lang) -> Option<Html> {
    let row = |(line, change): &(&Line, Change)| {
        let words = in_lang(line.words, lang);
        match change {
            Change::Removed => {
                html! { <del><span class="unseen">{ lang.pick("Removed: ", "删去：") }</span>{ words }{ " " }</del> }
            }
            Change::Kept => html! { <span>{ words }{ " " }</span> },
            Change::Added => {
                html! { <ins><span class="unseen">{ lang.pick("Added: ", "加上：") }</span>{ words }{ " " }</ins> }
            }
        }
    };
    (!lines.is_empty()).then(|| html! { <code class="challenge__program">{ for lines.iter().map(row) }</code> })
}

impl Controller {
    /// The text and the buttons.
    pub fn patch_list(&self, ctx: &Context<Self>) -> (Html, Html) {
        let (lang, challenge) = (ctx.props().prefs.lang(), self.attempt.system.challenge);
        let card = |patch: &'static Patch| {
            let face = html! {
                <>
                    <b>{ in_lang(patch.name, lang) }</b>{ " " }
                    if let Some(result) = self.result_of(patch, lang) { <small>{ result }{ " " }</small> }
                    { listing(&diff(challenge, patch), lang) }
                </>
            };
            button("patch", "challenge__patch", face, Some(ctx.link().callback(move |_| Msg::Replay(patch))))
        };
        let text = html! {
            <>
                <h1 tabindex="-1">{ lang.pick("Which patch would you ship?", "你会上线哪个补丁？") }</h1>
                <p class="challenge__score">{ lang.pick("Each changes the first program. Your attack will be played on it.", "每个补丁改的都是最初的程序。你的攻击会在它上面重放。") }</p>
                <>{ for challenge.patches.iter().map(card) }</>
            </>
        };
        let back = action("back", "btn", lang.pick("Back", "返回"), Msg::Back, ctx);
        (text, button_row(back, self.onward("btn", lang.pick("Next challenge", "下一个挑战"), lang)))
    }

    /// What the learner has found out about a patch.
    fn result_of(&self, patch: &'static Patch, lang: Lang) -> Option<&'static str> {
        Some(match patch.class {
            _ if self.attempt.system.with(patch).moves(&progress()).is_some() => {
                lang.pick("you broke it", "已被你弄坏")
            }
            _ if !self.tried.contains(&patch) => return None,
            Class::Useless { .. } => lang.pick("did not help", "没有用"),
            Class::Hole { .. } => lang.pick("has a hole", "有漏洞"),
            Class::Holds { .. } => lang.pick("holds", "挡得住"),
        })
    }

    /// The text and the buttons during a replay, and after it.
    pub fn verdict(&self, replay: &Replay, ctx: &Context<Self>) -> (Html, Html) {
        let (lang, challenge) = (ctx.props().prefs.lang(), replay.system.challenge);
        if self.playback.is_some() {
            let heading = match replay.broken_by {
                Some(Attack::Stored) => lang.pick("An attack on the patch…", "正在攻击这个补丁…"),
                _ => lang.pick("Your moves, on the patch…", "在打了补丁的系统上重放你的操作…"),
            };
            let skip = action("skip", "btn", lang.pick("Skip to the end", "跳到结尾"), Msg::Cancel, ctx);
            return (html! { <h1 tabindex="-1">{ heading }</h1> }, button_row(Html::default(), skip));
        }
        let (heading, sentences) = self.findings(replay, lang);
        let account = self.names.apply(&sentences.join(lang.pick(" ", "")));
        let text = html! {
            <>
                <h1 tabindex="-1">{ heading }</h1>
                if !account.is_empty() { <p>{ &account }</p> }
                { announcement(say!(lang, "{heading}. {account}", "{heading}。{account}")) }
                { self.warning(ctx) }
                if let (Class::Holds { price, .. }, None) = (&replay.patch.class, replay.broken_by) {
                    <p><b>{ lang.pick("The price. ", "代价：") }</b>{ self.plain(*price, lang) }</p>
                    { self.links(ctx) }
                }
                if challenge.is_beyond_repair(&progress()) { { self.remedy(lang) } }
            </>
        };
        (text, self.ways_on(replay, ctx))
    }

    /// The heading of a verdict, and its sentences.
    fn findings(&self, replay: &Replay, lang: Lang) -> (&'static str, Vec<String>) {
        let (challenge, mut sentences) = (replay.system.challenge, replay.sentences(lang));
        let mut add = |words| sentences.push(in_lang(words, lang).to_owned());
        let heading = match (&replay.patch.class, replay.broken_by) {
            (Class::Useless { why, .. }, attack) => {
                if attack == Some(Attack::Stored) {
                    add((
                        "Your own moves happen to miss this patch. But the first round's trick still works, as this run shows.",
                        "你的操作碰巧没有打中这个补丁。但第一回合的手法仍然管用，这次运行演示的就是它。",
                    ));
                }
                add(*why);
                ("It still breaks", "还是会坏")
            }
            (Class::Hole { round, .. }, Some(_)) => {
                if replay.won_round.is_some() {
                    add(round.flaw);
                }
                ("Your attack breaks it too", "你的攻击也能弄坏它")
            }
            (Class::Hole { .. }, None) => {
                add(("But this patch has a hole. Can you find it?", "但这个补丁有漏洞。你能找到吗？"));
                match replay.lacks_moves {
                    true => ("Your attack does not fit here", "你的攻击在这里用不上"),
                    false => ("That stopped your attack", "它挡住了你的攻击"),
                }
            }
            (Class::Holds { .. }, Some(_)) => ("Your moves beat the fix too", "修复也挡不住你的操作"),
            (Class::Holds { held: Held::KnownAs(name), .. }, None) => {
                add(challenge.remedy);
                *name
            }
            (Class::Holds { .. }, None) => ("The fix held", "修复挡住了"),
        };
        (in_lang(heading, lang), sentences)
    }

    fn ways_on(&self, replay: &Replay, ctx: &Context<Self>) -> Html {
        let (lang, patched) = (ctx.props().prefs.lang(), self.attempt.system.with(replay.patch));
        let others = |class| action("repair", class, lang.pick("Choose again", "重新选择"), Msg::ListPatches, ctx);
        let attack = |class, label, system| action("attack", class, label, Msg::Begin(system), ctx);
        let next = self.onward(PRIMARY, lang.pick("Next challenge", "下一个挑战"), lang);
        let unbroken = patched.challenge.rounds().skip(1).find(|it| it.moves(&progress()).is_none());
        match (&replay.patch.class, unbroken) {
            (Class::Hole { .. }, _) if replay.broken_by.is_none() => {
                button_row(others("btn"), attack(PRIMARY, lang.pick("Find the hole", "去找漏洞"), patched))
            }
            (Class::Holds { .. }, Some(system)) => {
                button_row(attack("btn", lang.pick("Break another patch", "弄坏另一个补丁"), system), next)
            }
            (Class::Holds { .. }, None) => {
                button_row(attack("btn", lang.pick("Try to break it", "试着弄坏它"), patched), next)
            }
            (_, None) if patched.challenge.fix().is_none() => button_row(others("btn"), next),
            _ => button_row(self.onward("btn", lang.pick("Next challenge", "下一个挑战"), lang), others(PRIMARY)),
        }
    }
}
