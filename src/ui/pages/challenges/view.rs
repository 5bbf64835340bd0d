//! A challenge while it is played: the bar, the stage, the goal and the tools.

use super::bar::bar;
use super::controller::{Controller, Msg, View, Warning};
use super::overview::move_count;
use super::patches::listing;
use crate::i18n::{Lang, say};
use crate::scene::{Point, decimal};
use crate::session::short;
use crate::sim::NodeId;
use crate::ui::browser::settings::Prefs;
use crate::ui::model::challenge::attempt::{HORIZON, Refusal};
use crate::ui::model::challenge::picture::on_stage;
use crate::ui::model::challenge::program::Program;
use crate::ui::model::challenge::terms;
use crate::ui::model::challenge::{Class, Words, in_lang, list};
use crate::ui::model::route::{LessonRoute, challenge_hash};
use crate::ui::stage::terms::Named;
use crate::ui::stage::{Pick, Stage};
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use crate::ui::widgets::option_count::option_count;
use kit::session::harm::Figure;
use web_sys::Element;
use yew::prelude::*;

/// A larger stage magnifies the drawing, so that a laptop and a projector show what a phone shows.
pub const REFERENCE_SIZE: Point = Point { x: 520.0, y: 400.0 };
/// The most sentences on the last press.
const NEWS_MAX: usize = 2;
/// How many earlier presses keep a line above those sentences, so that a win shows its causes.
const EARLIER_NEWS_MAX: usize = 3;

pub const NOT_STORED: Words = (
    "This browser refuses to store your progress, so it lasts only until you close or reload the page.",
    "这个浏览器拒绝保存你的进度，所以关闭或刷新页面后进度就会丢失。",
);

/// A button that keeps the focus when it cannot be used.
pub fn button(role: &'static str, class: &'static str, face: Html, on: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <button type="button" {class} data-role={role} aria-disabled={on.is_none().then_some("true")} onclick={on}>{ face }</button>
    }
}

impl Controller {
    pub fn page(&self, ctx: &Context<Self>) -> Html {
        let (prefs, status) = (&ctx.props().prefs, self.shown().status());
        let is_over = !matches!(self.view, View::Attempt) || self.attempt.is_solved() && self.playback.is_none();
        let (screen, (text, buttons)) = match &self.view {
            View::Patches => ("patches", self.patch_list(ctx)),
            View::Replay(replay) => ("replay", self.verdict(replay, ctx)),
            View::Dare => ("dare", self.senders_run(ctx)),
            View::Attempt if is_over => ("ending", self.ending(ctx)),
            View::Attempt => ("play", (self.text(ctx), self.buttons(ctx))),
        };
        let has_choices = !self.choices.is_empty();
        let onkeydown = ctx
            .link()
            .batch_callback(move |it: KeyboardEvent| (has_choices && it.key() == "Escape").then_some(Msg::Cancel));
        // While its buttons wait, a press reaches their container.
        let onpointerdown = ctx.link().batch_callback(|it: PointerEvent| {
            let target = it.target_dyn_into::<Element>();
            target.filter(|it| it.class_name() == "challenge__buttons").map(|_| Msg::EarlyPress)
        });
        let news = self.names.apply(&self.news(prefs.lang()));
        let is_stuck = self.warning == Some(Warning::NothingHappens) || self.attempt.is_at_limit();
        let is_fresh = !is_over && !self.attempt.can_undo() && !is_stuck;
        let is_dared = is_fresh && self.open_dare().is_some();
        let style = format!("--stage:{}px", self.system().round.picture.height_px(&Program::of(self.system())));
        html! {
            <>
                { self.bar(ctx, prefs) }
                <main class={classes!("challenge", is_over.then_some("challenge--over"))} ~style={style} {onkeydown}
                    data-role="run" data-screen={screen} data-fresh={is_fresh.then_some("")} data-step={status.step.to_string()} data-now-us={status.now.0.to_string()}
                    data-playing={self.playback.is_some().to_string()}>
                    <div class="challenge__text" key={format!("text-{screen}")} tabindex="-1">{ text }</div>
                    <div class="challenge__buttons" key={screen} data-odd={self.is_odd_wait.then_some("")} {onpointerdown}>{ buttons }</div>
                    { self.stage(ctx) }
                    { self.harm_line(prefs.lang()) }
                    <div class="challenge__news">
                        { self.earlier_news(prefs.lang()) }
                        <p data-asks={(is_stuck || is_dared).then_some("")}>{ &news }</p>
                        { self.definition(&news, prefs.lang()) }
                    </div>
                    <Live text={news.clone()} />
                </main>
            </>
        }
    }

    fn bar(&self, ctx: &Context<Self>, prefs: &Prefs) -> Html {
        let (lang, challenge, system) = (prefs.lang(), self.attempt.system.challenge, self.attempt.system);
        let mut position = say!(lang, "{} of {}", "{}/{}", list::number(challenge), list::all().count());
        if let Some(round) = system.number().filter(|round| *round > 1) {
            position += &say!(lang, " · round {round}", " · 第 {round} 回合");
        }
        let items = html! {
            <>
                <button type="button" class="btn btn--quiet" data-role="start-again" onclick={ctx.link().callback(move |_| Msg::Begin(system))}>
                    { icon(Sign::Restart) }<span>{ lang.pick("Start again", "重新开始") }</span>
                </button>
                if system.patch.is_some() {
                    <button type="button" class="btn btn--quiet" onclick={ctx.link().callback(move |_| Msg::Begin(challenge.unpatched()))}>
                        { icon(Sign::Fault) }<span>{ lang.pick("Play without the patch", "回到没打补丁的系统") }</span>
                    </button>
                }
                if self.open_dare().is_some() {
                    <button type="button" class="btn btn--quiet" onclick={ctx.link().callback(|_| Msg::WatchDare)}>
                        { icon(Sign::Play) }<span>{ lang.pick("Watch the sender's run", "看发起者的运行") }</span>
                    </button>
                }
            </>
        };
        bar(prefs, in_lang(challenge.title, lang), position, items)
    }

    fn stage(&self, ctx: &Context<Self>) -> Html {
        let mut named = Named::default();
        for thing in self.choices.iter().filter_map(|offer| on_stage(&self.nodes, offer.thing?)) {
            match thing {
                Pick::Node(id) => named.nodes.push(id),
                Pick::Link(a, b) => named.links.push((a.min(b), a.max(b))),
                Pick::Message(id) => named.messages.push(id),
            }
        }
        let harmed = Vec::from_iter(self.harm.harmed.iter().filter_map(|id| self.nodes.iter().position(|it| it == id)));
        let shows_harm = self.choices.is_empty() && !harmed.is_empty();
        named.nodes.extend(harmed.into_iter().filter(|_| shows_harm).map(|index| NodeId(index as u16)));
        let resting = self.playback.is_none().then(|| self.shown().status().now);
        html! {
            <div class={classes!("stage", shows_harm.then_some("stage--harmed"))} translate="no">
                <Stage staging={self.staging.clone()} {resting} lang={ctx.props().prefs.lang()} painter={self.painter.clone()}
                    {named} reference_size={REFERENCE_SIZE} on_pick={self.on_pick(ctx)} />
            </div>
        }
    }

    /// Promise beside fact. It is red once they have parted, and green once a patch has kept them together.
    fn harm_line(&self, lang: Lang) -> Html {
        let has_held = self.replay().is_some_and(|replay| replay.broken_by.is_none()) && self.playback.is_none();
        let state = if self.harm.has_parted() { Some("parted") } else { has_held.then_some("held") };
        let figure = |Figure { label, value }: &Figure| html! { <span>{ label }{ " " }<b>{ value }</b></span> };
        html! {
            <p class="challenge__harm" id="harm" data-role="harm" data-state={state}>
                { figure(&self.harm.promise) }
                if self.harm.has_parted() { <b role="img" aria-label={lang.pick("but", "但是")}>{ "≠" }</b> } else { { " " } }
                { figure(&self.harm.fact) }
            </p>
        }
    }

    /// What the last press has brought. Where a press is a span of time, it begins with the clock.
    fn news(&self, lang: Lang) -> String {
        if let Some(replay) = self.replay() {
            return say!(lang, "The patch: {}", "补丁：{}", in_lang(replay.patch.name, lang));
        }
        if self.playback.is_some() || matches!(self.view, View::Dare) {
            return String::new();
        }
        if self.attempt.is_at_limit() {
            return say!(
                lang,
                "This run has reached its limit, and cannot go on. Press Undo, or start again from the menu.",
                "这次运行已达到上限，无法继续。请点击“撤销”，或从菜单重新开始。"
            );
        }
        if self.warning == Some(Warning::NothingHappens) {
            let span = short(HORIZON);
            return say!(
                lang,
                "Nothing would happen in the next {span}. It is your move.",
                "接下来的 {span} 内不会有事发生。该你出手了。"
            );
        }
        let standstill =
            || say!(lang, "Time stands still until you press a button.", "在你按下按钮之前，时间是静止的。");
        if !self.attempt.can_undo() {
            let dare = |moves| say!(lang, "Somebody did this in {moves}. Can you?", "有人用 {moves}就做到了。你呢？");
            return self.open_dare().map_or_else(standstill, |it| dare(move_count(it.move_count(), lang)));
        }
        let elapsed_s = decimal(self.attempt.elapsed().0 as f64 / 1e6, 1);
        let clock =
            self.attempt.round().pace.step.map(|_| say!(lang, "Time passed: {elapsed_s} s.", "已过去 {elapsed_s} s。"));
        let news = Vec::from_iter(clock.into_iter().chain(self.attempt.news(NEWS_MAX, lang))).join(lang.pick(" ", ""));
        if !news.is_empty() || self.attempt.is_solved() {
            news
        } else if self.attempt.has_just_moved() {
            say!(
                lang,
                "Your move is made. Press “Go on” to see what follows.",
                "操作已完成。按“继续”，看看接下来会怎样。"
            )
        } else {
            standstill()
        }
    }

    fn earlier_news(&self, lang: Lang) -> Option<Html> {
        let lines =
            matches!(self.view, View::Attempt).then(|| self.attempt.earlier_news(EARLIER_NEWS_MAX, NEWS_MAX, lang))?;
        let items = lines.iter().map(|line| html! { <li>{ self.names.apply(line) }</li> });
        (!lines.is_empty()).then(|| html! { <ol class="challenge__earlier">{ for items }</ol> })
    }

    /// What a technical term of the caption means.
    fn definition(&self, news: &str, lang: Lang) -> Option<Html> {
        let verdict = self.replay().into_iter().flat_map(|replay| replay.sentences(lang));
        let sentences = Vec::from_iter(verdict.chain([news.to_owned()])).join(" ");
        let term = terms::first_in(self.attempt.system.challenge.terms, &sentences, lang)
            .filter(|_| self.playback.is_none())?;
        Some(html! { <dl><dt>{ in_lang(term.word, lang) }</dt><dd>{ self.plain(term.meaning, lang) }</dd></dl> })
    }

    /// One of the challenge's texts, with the plain names of its nodes.
    pub fn plain(&self, words: Words, lang: Lang) -> String {
        self.names.apply(in_lang(words, lang))
    }

    fn text(&self, ctx: &Context<Self>) -> Html {
        let (lang, system, round) = (ctx.props().prefs.lang(), self.attempt.system, self.attempt.round());
        let (premise, is_fix) = match system.patch.map(|patch| &patch.class) {
            Some(Class::Holds { system, .. }) => (*system, true),
            _ => (round.system, false),
        };
        let hints = round.hints.iter().take(self.hint_count);
        let near_miss = self.attempt.near_miss().filter(|_| self.playback.is_none());
        let hint_label = [lang.pick("Hint", "提示"), lang.pick("What to do", "怎么做")].get(self.hint_count).copied();
        html! {
            <>
                <h1 tabindex="-1">
                    if let Some(patch) = system.patch { { say!(lang, "Break “{}”", "弄坏“{}”", in_lang(patch.name, lang)) } }
                    else { { in_lang(system.challenge.title, lang) } }
                </h1>
                <p>{ self.plain(premise, lang) }</p>
                { listing(&Program::of(system).in_text(), lang) }
                <div class="challenge__remarks">
                    { self.warning(ctx) }
                    <>{ for hints.map(|hint| html! { <p class="challenge__hint" tabindex="-1">{ self.plain(*hint, lang) }</p> }) }</>
                    if let Some(why) = near_miss { <div class="challenge__miss" role="alert">{ self.plain(why, lang) }</div> }
                </div>
                <div class="challenge__goal" data-role="goal">
                    <p><b>{ lang.pick("Goal: ", "目标：") }</b>{ in_lang(round.goal, lang) }</p>
                    if is_fix {
                        { self.onward("btn btn--link", lang.pick("Next challenge", "下一个挑战"), lang) }
                    } else if let Some(label) = hint_label {
                        { button("hint", "btn btn--link", label.into(), Some(ctx.link().callback(|_| Msg::Hint))) }
                    }
                </div>
            </>
        }
    }

    pub fn warning(&self, ctx: &Context<Self>) -> Option<Html> {
        let (lang, props) = (ctx.props().prefs.lang(), ctx.props());
        let run = props.links.run.clone().or(props.links.dare.clone());
        let in_lesson = LessonRoute { run, ..LessonRoute::start(props.challenge.lesson) };
        let Some(warning) = self.warning else { return self.old_rules_notice(ctx) };
        let content = match warning {
            Warning::NothingHappens => return self.old_rules_notice(ctx),
            Warning::NotStored => in_lang(NOT_STORED, lang).into(),
            Warning::Link(Refusal::Damaged) => html! { { lang.pick(
            "The run in this address is damaged or cut off, so the challenge begins at its start.",
            "地址里的运行已损坏或被截断，所以挑战从头开始。") } },
            Warning::Link(Refusal::OtherRun) => html! {
                <>
                    { lang.pick("The run in this address was not played in this challenge. ", "地址里的运行不是在这个挑战中进行的。") }
                    <a href={in_lesson.hash()}>{ lang.pick("Open it in the lesson", "在这一课中打开") }</a>
                </>
            },
        };
        Some(html! { <div class="notice notice--bad" role="alert"><p>{ content }</p></div> })
    }

    /// For the run of an old link.
    fn old_rules_notice(&self, ctx: &Context<Self>) -> Option<Html> {
        let (prefs, run) = (&ctx.props().prefs, self.attempt.run());
        let warning = run.params().old_edition_warning(run.param_specs(), prefs.lang())?;
        let corrected = challenge_hash(&ctx.props().challenge.id(), None);
        Some(html! {
            <div class="notice" data-role="old-rules">
                <p>{ warning }{ " " }<a href={corrected}>{ prefs.lang().pick("Start again with the corrected rules", "用修正后的规则重新开始") }</a></p>
            </div>
        })
    }

    fn buttons(&self, ctx: &Context<Self>) -> Html {
        let (lang, scope, pace) = (ctx.props().prefs.lang(), ctx.link(), self.attempt.round().pace);
        if !self.choices.is_empty() {
            let targets = self.choices.iter().cloned().map(|offer| {
                button(
                    "target",
                    "btn",
                    self.names.apply(&offer.label).into(),
                    Some(scope.callback(move |_| Msg::Make(offer.clone()))),
                )
            });
            return html! {
                <div class="challenge__targets" key="targets" role="group" aria-labelledby="targets-title">
                    <p id="targets-title">{ &self.chosen_tool }{ " " }{ lang.pick("Which one?", "选哪一个？") }</p>
                    { button("cancel", "btn btn--quiet", lang.pick("Cancel", "取消").into(), Some(scope.callback(|_| Msg::Cancel))) }
                    <>{ for targets }</>
                    { option_count(self.choices.len(), lang) }
                </div>
            };
        }
        let only_tool = self.attempt.only_way_on();
        let class = |tool: Option<usize>| if tool == only_tool { "btn btn--primary" } else { "btn" };
        let tools = self.attempt.buttons(lang).into_iter().enumerate().map(|(index, tool)| {
            let on = (!tool.offers.is_empty()).then(|| scope.callback(move |_| Msg::Tool(index)));
            button("tool", class(Some(index)), self.names.apply(&tool.label).into(), on)
        });
        let step = pace
            .step
            .map_or_else(|| say!(lang, "One step", "走一步"), |span| say!(lang, "Wait {}", "等 {}", short(span)));
        html! {
            <>
                <div class="challenge__tools" role="group" aria-label={lang.pick("Your moves", "你的操作")}>{ for tools }</div>
                <div class="challenge__clock">
                    { button("undo", "btn", lang.pick("Undo", "撤销").into(), self.attempt.can_undo().then(|| scope.callback(|_| Msg::Undo))) }
                    { button("step", "btn", step.into(), Some(scope.callback(|_| Msg::Step))) }
                    { button("forward", class(None), html! { <>{ lang.pick("Go on", "继续") }{ icon(Sign::Play) }</> }, Some(scope.callback(|_| Msg::GoOn))) }
                </div>
            </>
        }
    }
}
