//! The layout of *Design a system*: the list of levels, the editor with its budget, and the dialogs.

use super::address::{hash_of, wording_of};
use super::brief_form::BriefForm;
use super::controller::{Controller, Msg, Overlay};
use super::progress::{drafts, is_won, next_brief};
use super::{chart, words};
use crate::i18n::{Lang, Text, say};
use crate::lessons::design::ABOUT;
use crate::lessons::design::scorecard::{Address, Choice, Level};
use crate::ui::browser::{classroom_url, enrolment, site_url};
use crate::ui::model::design::asked::with_wording;
use crate::ui::model::design::editor::Trend;
use crate::ui::model::route::{DESIGN, LessonRoute, is_level};
use crate::ui::site::hand_in::{HandIn, kept_runs};
use crate::ui::site::progress::solved_before;
use crate::ui::site::share::CopyField;
use crate::ui::site::shell::Shell;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

pub fn coin(price: u8, lang: Lang) -> Html {
    html! { <span class="coin">{ price }<span class="unseen">{ lang.pick(if price == 1 { " coin" } else { " coins" }, " 枚金币") }</span></span> }
}

impl Controller {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        let (lang, course) = (self.prefs.lang(), enrolment::course());
        let lesson = LessonRoute { course: course.clone(), ..LessonRoute::start(DESIGN) }.hash();
        let picker = html! {
            <>
                <a class="btn btn--quiet" href={lesson}>{ icon(Sign::Play) }{ lang.pick("The story of this shop", "这家网店的讲解") }</a>
                <div class="levels levels--listed">{ self.levels(false) }</div>
            </>
        };
        let (class, content) = match (&self.problem, &self.watched) {
            (Some(problem), _) => ("page", self.address_error(problem)),
            (_, Some(watched)) => ("lesson lesson--free watching", self.watch_view(ctx, watched)),
            _ => ("designer", self.editing(ctx)),
        };
        let show = |overlay| ctx.link().callback(move |_: MouseEvent| Msg::Fetch(overlay));
        let more = html! {
            <>
                <button type="button" class="btn btn--quiet" data-role="share" onclick={show(Overlay::Share)}>
                    { icon(Sign::Share) }{ lang.pick("Share this design", "分享这个设计") }
                </button>
                <button type="button" class="btn btn--quiet" data-role="hand-in" onclick={show(Overlay::HandIn)}>
                    { icon(Sign::Copy) }{ lang.pick("Hand in my levels", "提交已通过的关卡") }
                </button>
                if site_url::packed_course().is_none() {
                    <button type="button" class="btn btn--quiet" data-role="write" onclick={show(Overlay::BriefForm)}>
                        { icon(Sign::Plus) }{ lang.pick("Write a brief", "编写委托") }
                    </button>
                }
            </>
        };
        html! {
            <Shell {class} title={ABOUT.title.get(lang)} {picker} {more} course={course.map(AttrValue::from)}>
                { content }
                if self.problem.is_none() {
                    <nav class="levels levels--bar" aria-label={lang.pick("Levels", "关卡")}>
                        { self.levels(true) }
                        if self.editor.level.brief().is_some() && site_url::packed_course().is_none() {
                            <button type="button" class="level level--others" onclick={show(Overlay::BriefForm)}>{ lang.pick("Write a brief", "编写委托") }</button>
                        }
                    </nav>
                }
                { self.overlay.map(|overlay| self.dialog(ctx, overlay)) }
            </Shell>
        }
    }

    /// Links to the levels and briefs. None is locked, so that a lecturer can open the last.
    fn levels(&self, is_in_bar: bool) -> Html {
        let (lang, drafts) = (self.prefs.lang(), drafts());
        let link = |level: Level| {
            let is_won = is_won(level);
            let (is_here, name) = (level == self.editor.level, words::level_name(level, lang));
            let choices = if is_here { self.editor.choices } else { drafts.of(level) };
            let spoken = if is_won { say!(lang, "{name}, won", "{name}，已通过") } else { name.clone() };
            html! {
                <a class={classes!("level", is_won.then_some("level--won"))} href={hash_of(Address::of(level, choices))}
                    aria-current={is_here.then_some("page")} aria-label={spoken} data-level={level.name()}>
                    if is_won { { icon(Sign::Holds) } }
                    { if is_in_bar && !is_here && level < Level::OPEN { level.name() } else { name } }
                </a>
            }
        };
        // The bar fits either the levels or the briefs, plus one link to the other group.
        let other_group_link = |level, words: &'static str| {
            html! { <a class="level level--others" data-role="others" href={hash_of(Address::of(level, drafts.of(level)))}>{ words }</a> }
        };
        match (is_in_bar, self.editor.level.brief()) {
            (false, _) => Level::all().chain(Level::briefs()).map(link).collect(),
            (true, None) => Level::all()
                .map(link)
                .chain(next_brief().map(|it| other_group_link(it, lang.pick("Clients", "客户"))))
                .collect(),
            (true, Some(_)) => [other_group_link(Level::FIRST, lang.pick("Levels", "关卡"))]
                .into_iter()
                .chain(Level::briefs().map(link))
                .collect(),
        }
    }

    fn address_error(&self, problem: &Text) -> Html {
        let (lang, drafts) = (self.prefs.lang(), drafts());
        let why = problem.get(lang);
        html! {
            <div role="alert" data-role="problem">
                <h1>{ lang.pick("This design cannot be opened", "这个设计无法打开") }</h1>
                <p class="notice notice--bad">{ say!(lang, "In its address, {why}.", "地址有误：{why}。") }</p>
                <p><a class="btn btn--primary" href={hash_of(drafts.open(Default::default()))}>{ lang.pick("Open my own design", "打开我自己的设计") }</a></p>
            </div>
        }
    }

    fn editing(&self, ctx: &Context<Self>) -> Html {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        let incident = editor.open_cell();
        let chart = editor.latest(incident).map(|it| chart::of_cell(incident, &it.cell, editor.before(incident), lang));
        html! {
            <>
                { super::intro::intro(editor, lang) }
                <div class="designer__head">
                    <p data-role="news">{ self.hint_or_last_change(lang) }</p>
                    { self.purse(ctx) }
                </div>
                <div class="designer__board">{ self.board(ctx) }{ self.part.map(|part| self.settings(ctx, part)) }</div>
                { self.scorecard(ctx, chart.clone()) }
                <div class="designer__chart">{ chart }</div>
                <Live text={self.announcement(lang)} waits=true />
            </>
        }
    }

    /// The hint, or else what the last change was and did.
    fn hint_or_last_change(&self, lang: Lang) -> Html {
        let editor = &self.editor;
        if self.has_hint {
            return html! { <strong>{ words::hint(self.hinted(), lang) }</strong> };
        }
        let Some(earlier) = editor.earlier() else {
            let is_foreign = !editor.is_own() && editor.level != Level::OPEN;
            let words = lang.pick(
                "This design came with the link. Change it to make it yours.",
                "这个设计来自链接。改动之后，它就是你的了。",
            );
            return html! { if is_foreign { { words } } };
        };
        let change = |choice: Choice| words::change(choice, earlier.get(choice), editor.choices.get(choice), lang);
        let changes = Vec::from_iter(editor.choices.differences(earlier).map(change));
        let changes = match changes.len() {
            ..=3 => changes.join(lang.pick("; ", "；")),
            count => say!(lang, "{count} choices", "{count} 个选项"),
        };
        html! { <>{ lang.pick("Last change: ", "上一次改动：") }<strong>{ changes }{ lang.pick(".", "。") }</strong>{ self.effects(lang) }</> }
    }

    fn effects(&self, lang: Lang) -> String {
        let effect = |trend| {
            let quoted = self.editor.with_trend(trend).into_iter().map(|it| format!("“{}”", it.name(lang)));
            let names = Some(Vec::from_iter(quoted).join(lang.pick(", ", ""))).filter(|names| !names.is_empty())?;
            Some(match trend {
                Trend::Fixed => say!(lang, " It fixed {names}.", "解决了{names}。"),
                Trend::Better => say!(lang, " It helped with {names}.", "{names}有好转。"),
                Trend::Mixed => say!(
                    lang,
                    " In {names} it helped with one problem, but there is another now.",
                    "{names}的一个问题有好转，但出现了另一个。"
                ),
                Trend::Worse => say!(lang, " It made {names} worse.", "{names}变差了。"),
            })
        };
        let effects =
            String::from_iter([Trend::Fixed, Trend::Better, Trend::Mixed, Trend::Worse].into_iter().filter_map(effect));
        match effects.is_empty() && self.editor.is_tested() && self.editor.earlier().is_some() {
            true => say!(lang, " The scorecard is much the same.", "记分卡没有明显变化。"),
            false => effects,
        }
    }

    /// The announcement for screen readers, once every incident is tested.
    fn announcement(&self, lang: Lang) -> String {
        let editor = &self.editor;
        if !editor.is_tested() || self.judging.is_recording(&self.editor) || self.judging.is_unrecorded(&self.editor) {
            return String::new();
        }
        let left = editor.left_after(editor.choices).map(|left| words::left(left, lang)).unwrap_or_default();
        let won = if editor.is_won() { lang.pick(". You have won.", "。过关。") } else { "" };
        format!("{}{}{} {left}{won}", self.count(lang), lang.pick(".", "。"), self.effects(lang))
    }

    fn purse(&self, ctx: &Context<Self>) -> Html {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        let (spent, left) = (editor.choices.coins(), editor.left_after(editor.choices));
        let pip = |nth: u8| html! { <i class={(i16::from(nth) < left.unwrap_or(0)).then_some("purse__left")} /> };
        html! {
            <button type="button" class={classes!("purse", left.filter(|left| *left < 0).map(|_| "purse--over"))} data-role="purse"
                aria-haspopup="dialog" onclick={ctx.link().callback(|_| Msg::Fetch(Overlay::Bill))}>
                if let Some((left, budget)) = left.zip(editor.level.budget()) {
                    <strong>{ words::left(left, lang) }</strong>
                    <span class="purse__pips" aria-hidden="true">{ for (0..budget).map(pip) }</span>
                    <span>{ say!(lang, "{spent} of {budget} spent", "已花 {spent} / {budget}") }</span>
                } else {
                    <strong>{ lang.pick("No budget", "不限预算") }</strong>
                    <span>{ say!(lang, "{spent} coins spent", "已花 {spent} 枚") }</span>
                }
            </button>
        }
    }

    fn dialog(&self, ctx: &Context<Self>, overlay: Overlay) -> Html {
        let (lang, choices) = (self.prefs.lang(), self.editor.choices);
        let on_close = ctx.link().callback(|()| Msg::Show(None));
        let row = |choice: Choice| {
            let (name, value) = (choice.param().label.get(lang), words::value(choice, choices.get(choice), lang));
            html! { <tr><th scope="row">{ name }</th><td>{ value }</td><td>{ choices.price(choice) }</td></tr> }
        };
        match overlay {
            Overlay::HandIn if !solved_before(DESIGN).iter().any(|it| is_level(&it.id)) => html! {
                <Dialog title={lang.pick("Hand in my levels", "提交已通过的关卡")} {on_close}>
                    <p>{ lang.pick("You have not won a level yet. Win one, and you can hand it in here.", "你还没有通过任何一关。过关之后，就可以在这里提交。") }</p>
                </Dialog>
            },
            Overlay::HandIn => {
                html! { <HandIn runs={kept_runs(DESIGN, &solved_before(DESIGN), is_level)} {on_close} /> }
            }
            Overlay::Ending => html! {
                <Dialog title={lang.pick("There is no best design", "没有最好的设计")} {on_close}>{ super::ending::ending(choices, lang) }</Dialog>
            },
            Overlay::BriefForm => html! {
                <Dialog title={lang.pick("Write a brief", "编写委托")} {on_close}><BriefForm from={self.editor.level} {lang} /></Dialog>
            },
            Overlay::Bill => html! {
                <Dialog title={lang.pick("The bill", "账单")} {on_close}>
                    <table class="bill">
                        <tbody>{ for Choice::all().filter(|choice| choices.price(*choice) > 0).map(row) }</tbody>
                        <tfoot><tr><th scope="row" colspan="2">{ lang.pick("Coins in all", "金币合计") }</th><td>{ choices.coins() }</td></tr></tfoot>
                    </table>
                </Dialog>
            },
            Overlay::Share => {
                let address = Address { is_watched: self.watched.is_some(), ..self.editor.address() };
                let text = classroom_url::for_others(
                    &(site_url::site() + &with_wording(&address.hash(None), &wording_of(address.level))),
                );
                html! {
                    <Dialog title={lang.pick("Share this design", "分享这个设计")} {on_close}>
                        { classroom_url::note(self.prefs.strings(), &text) }
                        <CopyField label={lang.pick("The address of this design", "这个设计的地址")} {text} rows=3 />
                    </Dialog>
                }
            }
        }
    }
}
