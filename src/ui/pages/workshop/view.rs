//! How the page of an assignment is composed.

use super::brief::Brief;
use super::controller::{Asking, Controller, Msg, Status};
use super::debugger::DebugContext;
use super::editor::Editor;
use super::run_stage::RunStage;
use super::{TITLE, address};
use crate::i18n::{Lang, say};
use crate::strings::Strings;
use crate::ui::browser::documents::documents;
use crate::ui::browser::python;
use crate::ui::inspector::state::Footnote;
use crate::ui::lesson_page::LessonPage;
use crate::ui::site::hand_in::{HandIn, Run, name, name_field, run_address};
use crate::ui::site::passed;
use crate::ui::site::progress::frame_warning;
use crate::ui::site::shell::Shell;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::icons::{Sign, icon};
use workshop::{LISTED, Listed};
use yew::prelude::*;

/// A button that sends a message.
pub fn button(
    ctx: &Context<Controller>,
    class: &'static str,
    role: &'static str,
    words: &str,
    msg: impl Fn() -> Msg + 'static,
) -> Html {
    html! { <button type="button" {class} data-role={role} onclick={ctx.link().callback(move |_| msg())}>{ words }</button> }
}

impl Controller {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        let (props, lang) = (ctx.props(), ctx.props().lang);
        if props.route.embed {
            return match &self.staged {
                Some(staged) => {
                    html! { <LessonPage route={props.route.clone()} opened={staged.run.clone()} /> }
                }
                None => html! { <main class="page">{ self.verdict(ctx) }</main> },
            };
        }
        let title = props.assignment.listed().title.get(lang);
        let entry = |it: &Listed| {
            html! {
                <li><a class="btn btn--quiet" href={address(&props.route, Some(it.id))}>{ it.title.get(lang).to_owned() }</a></li>
            }
        };
        let picker =
            html! { <ol class="picker__cards" aria-label={TITLE.get(lang)}>{ for LISTED.iter().map(entry) }</ol> };
        let debugging = self.debugging(lang);
        let code = self.code(ctx, debugging.as_ref());
        let stage = self.staged.iter().zip(debugging).map(|(staged, debugging)| {
            html! {
                <ContextProvider<DebugContext> key={staged.number} context={debugging}>
                    <ContextProvider<Footnote> context={self.following.footnote.clone()}>
                        <RunStage run={staged.run.clone()} start={staged.start} on_moment={&staged.on_moment} />
                    </ContextProvider<Footnote>>
                </ContextProvider<DebugContext>>
            }
        });
        html! {
            <Shell class="workshop" {title} subtitle={TITLE.get(lang)} {picker} more={self.menu(ctx)}
                course={props.route.course.clone().map(AttrValue::from)}>
                <h1 class="unseen">{ title }</h1>
                <div class="workshop__desk">
                    <Brief assignment={props.assignment} costs={self.costs.clone()} {lang} />
                    { code }
                </div>
                <div class="workshop__run">{ self.verdict(ctx) }<div class="workshop__play">{ for stage }</div></div>
                // Always one child, or Yew would build the editor anew whenever a dialog opens or closes.
                { match self.dialog {
                    Some(Asking::HandIn) => hand_in(ctx),
                    Some(Asking::Save) => save_dialog(ctx),
                    None => Html::default(),
                } }
            </Shell>
        }
    }

    /// The editor, with its buttons.
    fn code(&self, ctx: &Context<Self>, debugging: Option<&DebugContext>) -> Html {
        let (lang, is_edited) = (ctx.props().lang, self.is_edited());
        let why = self.broken().map(|(_, why)| why).filter(|_| !is_edited);
        let mark = why.and_then(|why| Some((workshop::line_of(why)?, why.get(lang).to_owned())));
        let submit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Run
        });
        let is_off = matches!(self.status, Status::Loading | Status::Missing);
        html! {
            <form class="workshop__code" onsubmit={submit}>
                { frame_warning("banner", lang) }
                { self.caution(ctx) }
                <Editor source={self.source().to_owned()} {lang} {mark} pointer={self.pointer(debugging)} searches={self.searches}
                    light={if is_edited { "" } else { self.moment.handler }} is_locked={self.linked_program.is_some()}
                    is_plain={self.is_plain} on_change={ctx.link().callback(Msg::Edit)} />
                <div class="workshop__buttons">
                    <button type="submit" class="btn" data-role="run-program" title={(!self.is_plain).then_some("Ctrl+Enter")} disabled={is_off}>
                        { icon(Sign::Play) }{ lang.pick("Run", "运行") }
                    </button>
                    <button type="button" class="btn btn--primary" data-role="check" disabled={is_off}
                        onclick={ctx.link().callback(|_| Msg::Check)}>{ lang.pick("Check", "检查") }</button>
                    if self.failure.is_some() {
                        { button(ctx, "btn", "try-again", lang.pick("Try that failure again", "再试一次那个失败"), || Msg::TryAgain) }
                    }
                    if !self.is_plain {
                        <small>{ lang.pick("Esc, then Tab, leaves the editor.", "先按 Esc 再按 Tab 可离开编辑器。") }</small>
                        { button(ctx, "btn btn--quiet", "search", lang.pick("Find", "查找"), || Msg::Search) }
                    }
                </div>
            </form>
        }
    }

    /// Says whose program this is, or that it cannot be kept.
    fn caution(&self, ctx: &Context<Self>) -> Html {
        let (props, lang) = (ctx.props(), ctx.props().lang);
        if let Some(link) = &self.linked_program {
            let source = link.source.clone();
            return html! {
                <div class="banner" data-role="foreign">
                    <p>
                        { lang.pick(
                            "This program came with the link. If you edit it, your own draft moves to the menu.",
                            "这个程序来自链接。如果编辑它，你自己的草稿会移到菜单里。",
                        ) }
                        if !link.is_same_language {
                            { lang.pick(" It was written for another version of this Python, so its run may differ.", "它是用另一个版本的 Python 写的，运行结果可能不同。") }
                        }
                    </p>
                    <a class="btn" href={address(&props.route, Some(props.assignment.id))}>{ lang.pick("Open my draft", "打开我的草稿") }</a>
                    { button(ctx, "btn", "adopt", lang.pick("Edit this one", "编辑这个程序"), move || Msg::Replace(source.clone())) }
                </div>
            };
        }
        html! {
            if self.draft.is_unsaved(documents()) {
                <div class="banner" role="alert">
                    <p>{ lang.pick("This browser's storage is full or blocked.", "浏览器的存储空间已满或被禁用。") }</p>
                    { button(ctx, "btn", "rescue", save_words(lang), || Msg::Save) }
                </div>
            }
        }
    }

    /// The page's own part of the bar's menu.
    fn menu(&self, ctx: &Context<Self>) -> Html {
        let (assignment, lang) = (ctx.props().assignment, ctx.props().lang);
        let is_own = self.linked_program.is_none();
        let earlier = (1..).zip(self.draft.earlier(documents())).map(|(place, source): (u32, String)| {
            let lines = source.lines().count();
            let words = say!(lang, "Earlier draft {place} ({lines} lines)", "较早的草稿 {place}（{lines} 行）");
            let (erased, erase) = (source.clone(), say!(lang, "Delete draft {place} for good", "彻底删除草稿 {place}"));
            html! {
                <div class="beside__row">
                    { button(ctx, "btn btn--quiet", "earlier", &words, move || Msg::Replace(source.clone())) }
                    { button(ctx, "btn btn--quiet btn--danger", "erase-earlier", &erase, move || Msg::Erase(erased.clone())) }
                </div>
            }
        });
        html! {
            <>
                { button(ctx, "btn btn--quiet", "save", save_words(lang), move || if is_own { Msg::Open(Asking::Save) } else { Msg::Save }) }
                <a class="btn btn--quiet" href={python::file("netsplit.pyi")} download="netsplit.pyi">
                    { lang.pick("Types for your own editor", "供你自己的编辑器使用的类型文件") }
                </a>
                { button(ctx, "btn btn--quiet", "starter", lang.pick("Back to the starter", "恢复初始代码"), || Msg::Replace(assignment.starter.to_owned())) }
                { for earlier }
                <label class="check">
                    <input type="checkbox" data-role="plain" checked={self.is_plain} onchange={ctx.link().callback(|_| Msg::TogglePlain)} />
                    <span>{ lang.pick("Plain text field", "使用普通文本框") }</span>
                </label>
            </>
        }
    }
}

/// The dialog with the line that hands in the program which passed last.
fn hand_in(ctx: &Context<Controller>) -> Html {
    let task = ctx.props().assignment.id;
    let run = passed::link(task).map(|link| Run {
        lesson: workshop::ID,
        task: task.to_owned(),
        address: run_address(workshop::ID, &link),
    });
    html! { <HandIn runs={Vec::from_iter(run)} on_close={ctx.link().callback(|()| Msg::Show(None))} /> }
}

/// The dialog that asks whose the file is.
fn save_dialog(ctx: &Context<Controller>) -> Html {
    let lang = ctx.props().lang;
    let on_name = ctx.link().callback(|()| Msg::Show(Some(Asking::Save)));
    html! {
        <Dialog title={save_words(lang)} on_close={ctx.link().callback(|()| Msg::Show(None))}>
            { name_field(Strings::of(lang), "help-save", &name(), &on_name) }
            <p>{ button(ctx, "btn btn--primary", "save-program", lang.pick("Save", "保存"), || Msg::Save) }</p>
        </Dialog>
    }
}

fn save_words(lang: Lang) -> &'static str {
    lang.pick("Save as a file", "保存为文件")
}
