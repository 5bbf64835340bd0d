//! The band above the stage, which says how the program is doing.

use super::address;
use super::controller::{Asking, Controller, Msg, Status};
use super::debugger::{Attention, Visit};
use super::view::button;
use super::worker_pool::Check;
use crate::i18n::{Lang, Text, say};
use crate::strings::Strings;
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use workshop::{LISTED, RUNS_DEFAULT, Report};
use yew::prelude::*;

const FAULTS_SHOWN: usize = 6;

/// A tone for the style sheet, a headline, and what follows it.
struct Banner(&'static str, String, Html);

fn paragraph(words: &str) -> Html {
    html! { <p>{ words }</p> }
}

impl Controller {
    /// The id of the property and the words of the violation that the page is about.
    pub(super) fn broken(&self) -> Option<(&str, &Text)> {
        let on_stage = self.moment.broken.as_ref().map(|(id, why)| (*id, why));
        match &self.status {
            Status::Checked(Report { failure: Some(it), .. }) => Some((&it.property, &it.why)),
            Status::Retried(Some((id, why))) => Some((id, why)),
            Status::Free => on_stage,
            _ => None,
        }
    }

    pub(super) fn verdict(&self, ctx: &Context<Self>) -> Html {
        let Banner(tone, headline, body) = self.banner(ctx);
        html! {
            <div ref={&self.verdict} class="workshop__verdict" data-role="verdict" data-tone={tone} tabindex="0" role="group"
                aria-label={ctx.props().lang.pick("Result", "结果")}>
                if !ctx.props().route.embed { { self.buttons(ctx) } }
                <div role="status">
                    <h2>{ headline }</h2>
                    if !matches!(self.status, Status::Checking(_)) { { body.clone() } }
                </div>
                // Progress is not read out at every change.
                if let Status::Checking(_) = self.status { { body } }
            </div>
        }
    }

    /// The buttons in the band's corner.
    fn buttons(&self, ctx: &Context<Self>) -> Html {
        let (lang, strings) = (ctx.props().lang, Strings::of(ctx.props().lang));
        let has_passed = matches!(&self.status, Status::Checked(report) if report.failure.is_none());
        let line = self.broken().and_then(|(_, why)| workshop::line_of(why));
        let to_line =
            self.following.on_visit.reform(move |_| Visit { line, attention: Attention::Focus, ..Visit::default() });
        html! {
            <div class="workshop__acts">
                if has_passed && self.linked_program.is_none() && !self.is_pass_lost {
                    { button(ctx, "btn btn--primary", "hand-in", lang.pick("Hand in", "提交"), || Msg::Open(Asking::HandIn)) }
                }
                if line.is_some() {
                    <button type="button" class="btn" data-role="to-error" onclick={to_line}>{ lang.pick("To the line", "转到该行") }</button>
                }
                if self.moment.failure.is_some() && !matches!(self.status, Status::Checking(_)) {
                    { button(ctx, "btn", "why", strings.actions().why, || Msg::Why) }
                }
                if self.staged.is_some() {
                    <button type="button" class="btn btn--quiet btn--icon" data-role="share" aria-label={strings.share} title={strings.share}
                        onclick={self.moment.on.reform(|_| Command::Share)}>{ icon(Sign::Share) }</button>
                }
            </div>
        }
    }

    fn banner(&self, ctx: &Context<Self>) -> Banner {
        let lang = ctx.props().lang;
        let banner = |tone, en, zh, body| Banner(tone, lang.pick::<&str>(en, zh).to_owned(), body);
        if let Some((id, why)) = self.broken() {
            let what = ctx.props().assignment.headline(id).get(lang);
            let headline = match &self.status {
                Status::Checked(report) if report.runs > 0 => {
                    say!(lang, "Run {0}: {what}", "第 {0} 次运行：{what}", report.runs)
                }
                Status::Retried(_) => say!(lang, "Tried again: {what}", "再试一次：{what}"),
                _ => what.to_owned(),
            };
            return Banner(
                "bad",
                headline,
                html! { <>{ paragraph(why.get(lang)) }{ self.faults(lang) }{ self.partial_retry_note(lang) }</> },
            );
        }
        match &self.status {
            Status::Loading if crate::ui::browser::python::pending_build().is_some() => banner(
                "busy",
                "The workshop is still being built. It will start here in about a minute.",
                "工坊还在构建，大约一分钟后会在这里自动启动。",
                Html::default(),
            ),
            Status::Loading => banner("busy", "Loading Python…", "正在加载 Python……", Html::default()),
            Status::Missing => banner(
                "bad",
                "Python could not be loaded",
                "Python 未能加载",
                html! {
                    <p>
                        { lang.pick("Check the connection. A site that was built without Python needs ", "请检查网络连接。如果网站构建时缺少 Python，请运行 ") }
                        <code translate="no">{ "cargo xtask workshop" }</code>{ lang.pick(". ", "。") }
                        { button(ctx, "btn btn--link", "reload", Strings::of(lang).try_again, || Msg::Load) }
                    </p>
                },
            ),
            Status::Unavailable => {
                banner(
                    "bad",
                    "The browser could not run Python",
                    "浏览器无法运行 Python",
                    paragraph(lang.pick(
                        "That says nothing about your program. Reload the page.",
                        "这与你的程序无关。请刷新页面。",
                    )),
                )
            }
            Status::Refused(error) => Banner("bad", error.words(lang), Html::default()),
            Status::Checking(check) => checking(ctx, check),
            Status::Checked(report) => self.passed(ctx, report),
            Status::Retried(_) => self.survived(lang),
            Status::Free => Banner(
                "plain",
                say!(lang, "Run it, then break it", "先运行，再破坏"),
                paragraph(&say!(
                    lang,
                    "Run plays your program here. Check tries it in {RUNS_DEFAULT} runs with faults, and plays the smallest failure that it finds.",
                    "“运行”在这里播放你的程序。“检查”在故障下运行 {RUNS_DEFAULT} 次，并播放找到的最小失败。"
                )),
            ),
        }
    }

    /// The faults of the run that was staged.
    fn faults(&self, lang: Lang) -> Option<Html> {
        let [en, zh] = &self.staged.as_ref()?.faults;
        let all = lang.pick(en, zh);
        let first = all.iter().take(FAULTS_SHOWN).map(String::as_str);
        let listed: Vec<_> = first.chain((all.len() > FAULTS_SHOWN).then_some("…")).collect();
        let words = say!(lang, "Faults and repairs: {}", "故障与修复：{}", listed.join(lang.pick("; ", "；")));
        (!all.is_empty()).then(|| html! { <small data-role="faults">{ words }</small> })
    }

    fn is_partial(&self) -> bool {
        let is_retried = matches!(self.status, Status::Retried(_));
        is_retried && self.failure.as_ref().is_some_and(|it| it.is_partial)
    }

    fn partial_retry_note(&self, lang: Lang) -> Html {
        let words = lang.pick(
            "What you did to single messages is left out, since this program may send others.",
            "对单条消息的操作已略去，因为这个程序发送的消息可能不同。",
        );
        html! { if self.is_partial() { { paragraph(words) } } }
    }

    fn edited_note(&self, lang: Lang) -> Html {
        let words = lang.pick("You have edited the program since. ", "之后你又修改过程序。");
        html! { if self.is_edited() { <strong>{ words }</strong> } }
    }

    fn survived(&self, lang: Lang) -> Banner {
        let (tone, headline) = match self.is_partial() {
            true => ("plain", lang.pick("No failure under the other faults", "在其余故障下没有失败")),
            false => ("good", lang.pick("Your program survives that failure", "你的程序挺过了那次失败")),
        };
        let onward = lang.pick("Press Check to look for others.", "点“检查”，看看还有没有别的失败。");
        Banner(
            tone,
            headline.to_owned(),
            html! { <>{ self.partial_retry_note(lang) }<p>{ self.edited_note(lang) }{ onward }</p></> },
        )
    }

    fn passed(&self, ctx: &Context<Self>, report: &Report) -> Banner {
        let (props, lang) = (ctx.props(), ctx.props().lang);
        let costs = props.assignment.costs.iter().zip(&report.costs).map(|(cost, own)| {
            let (label, reference) = (cost.label(props.assignment), cost.reference);
            say!(lang, "{0}: {own} (reference: {reference}). ", "{0}：{own}（参考解：{reference}）。", label.get(lang))
        });
        let next = LISTED.iter().skip_while(|it| it.id != props.assignment.id).nth(1);
        let body = html! {
            <p>
                { self.edited_note(lang) }
                if self.is_pass_lost {
                    <strong>{ lang.pick("It could not be kept for handing in. Save it as a file. ", "程序未能保存以供提交，请把它保存为文件。") }</strong>
                }
                { for costs }
                if let Some(next) = next {
                    <a href={address(&props.route, Some(next.id))}>{ lang.pick("Next: ", "下一题：") }{ next.title.get(lang) }</a>
                }
            </p>
        };
        Banner("good", say!(lang, "No failure in {0} runs", "{0} 次运行中没有发现失败", report.runs), body)
    }
}

fn checking(ctx: &Context<Controller>, check: &Check) -> Banner {
    let lang = ctx.props().lang;
    let headline = match check.seeds.failing.is_some() {
        true => lang.pick("Found a failure. Making it smaller…", "发现了失败，正在缩小……"),
        false => lang.pick("Looking for a failure…", "正在寻找失败……"),
    };
    let body = html! {
        <p class="workshop__progress">
            <progress max={RUNS_DEFAULT.to_string()} value={check.seeds.passed.to_string()} aria-label={headline} />
            { format!("{} / {RUNS_DEFAULT}", check.seeds.passed) }
            { button(ctx, "btn", "stop", lang.pick("Stop", "停止"), || Msg::Stop) }
        </p>
    };
    Banner("busy", headline.to_owned(), body)
}
