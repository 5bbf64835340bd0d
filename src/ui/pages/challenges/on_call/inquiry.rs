//! The text and the buttons until the cause is proved: the alert, a node's card, the guess and the reply.

use super::super::ending::{PRIMARY, button_row};
use super::controller::{Command, Controller, Hint, Msg};
use super::users::bars;
use super::view::{Screen, command_button};
use crate::i18n::{Lang, say};
use crate::ui::model::challenge::in_lang;
use crate::ui::model::on_call::card::{Card, Cell, Row, seconds};
use crate::ui::model::on_call::cause::Fault;
use crate::ui::model::on_call::evidence::counted_ms;
use crate::ui::model::on_call::inquiry::Verdict;
use crate::ui::model::on_call::reply::{Reply, Side, advice};
use crate::ui::model::on_call::shift::{Panel, Press, Shift};
use crate::ui::model::on_call::{Case, Name};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub fn heading(text: &str) -> Html {
    html! { <h1 id="night-heading" tabindex="-1">{ text }</h1> }
}

impl Controller {
    pub fn inquiry(&self, shift: &Shift, ctx: &Context<Self>) -> Screen {
        let lang = ctx.props().prefs.lang();
        let show = |role, class, label: &str, panel| {
            command_button(role, class, label.into(), Some(Command::Show(panel)), ctx)
        };
        let last_card = shift.inquiry.asked.last().map_or(Panel::Alert, |node| Panel::Card(node));
        let name_class = if shift.inquiry.asked.is_empty() { "btn" } else { PRIMARY };
        let name = show("name", name_class, lang.pick("Name the cause…", "指出原因…"), Panel::Naming);
        let mut screen = match &shift.panel {
            Panel::Alert => {
                let buttons = button_row(Html::default(), name);
                Screen { name: "alert", text: alert(shift.case(), lang), buttons, spoken: String::new() }
            }
            Panel::Card(node) => {
                let (text, spoken) = card(shift, node, lang);
                let alert = show("alert", "btn", lang.pick("Read the alert again", "再看告警"), Panel::Alert);
                Screen { name: "card", text, buttons: button_row(alert, name), spoken }
            }
            Panel::Naming => {
                let label = if shift.is_busy() {
                    lang.pick("Checking…", "正在核对…")
                } else {
                    lang.pick("Check my guess", "核对我的猜测")
                };
                let check = command_button(
                    "check",
                    PRIMARY,
                    label.into(),
                    self.guess.map(|it| Command::Press(Press::Guess(it))),
                    ctx,
                );
                let buttons = button_row(show("back", "btn", lang.pick("Back", "返回"), last_card), check);
                return Screen { name: "naming", text: self.pickers(ctx), buttons, spoken: String::new() };
            }
            Panel::Verdict(verdict) => {
                let reply = Reply::of(verdict, &shift.inquiry, lang);
                let other = if let Verdict::CouldBe { .. } = verdict {
                    let label = lang.pick("No node can tell them apart", "哪个节点也分不清它们");
                    command_button("alike", "btn", label.into(), Some(Command::Press(Press::Alike)), ctx)
                } else {
                    show("name", "btn", lang.pick("Guess again", "再猜一次"), Panel::Naming)
                };
                let buttons = button_row(other, show("back", PRIMARY, lang.pick("Keep looking", "继续查"), last_card));
                Screen { name: "verdict", text: self.reply(&reply, verdict, ctx), buttons, spoken: reply.spoken(lang) }
            }
        };
        screen.text = html! { <>{ screen.text }{ self.goal(shift, ctx) }</> };
        screen
    }

    fn goal(&self, shift: &Shift, ctx: &Context<Self>) -> Html {
        let (lang, inquiry) = (ctx.props().prefs.lang(), &shift.inquiry);
        let aim = inquiry.case.looks_max;
        let goal = match inquiry.asked.len() {
            0 => say!(
                lang,
                "Find the cause. Press a node to ask what it saw. Try to ask no more than {aim}.",
                "找出原因。点击节点，问它看到了什么。争取最多问 {aim} 个。"
            ),
            count => say!(
                lang,
                "Find the cause. Nodes asked: {count}. The aim is at most {aim}.",
                "找出原因。已问 {count} 个节点，争取不超过 {aim} 个。"
            ),
        };
        let question = in_lang(inquiry.case.hint, lang);
        let hint = self.hint.map(|hint| match hint {
            Hint::Advice if inquiry.judge.is_ready() => {
                say!(lang, "{question} {}", "{question}{}", advice(inquiry, lang))
            }
            _ => question.to_owned(),
        });
        let label = if self.next_hint == Hint::Question {
            lang.pick("Hint", "提示")
        } else {
            lang.pick("Whom to ask", "该问谁")
        };
        html! {
            <>
                <div class="challenge__remarks">if let Some(hint) = hint { <p class="challenge__hint" tabindex="-1">{ hint }</p> }</div>
                <div class="challenge__goal" data-role="goal">
                    <p><b>{ lang.pick("Goal: ", "目标：") }</b>{ goal }</p>
                    { command_button("hint", "btn btn--link", label.into(), Some(Command::Hint), ctx) }
                </div>
            </>
        }
    }

    fn pickers(&self, ctx: &Context<Self>) -> Html {
        let (case, lang) = (ctx.props().case, ctx.props().prefs.lang());
        let fault = |fault: &'static Fault| {
            let onchange = ctx.link().callback(move |_| Msg::Command(Command::ChooseFault(fault)));
            html! {
                <label>
                    <input type="radio" name="fault" value={fault.id} checked={self.fault.is_some_and(|it| it.id == fault.id)} {onchange} />
                    <b>{ in_lang(fault.name, lang) }</b>{ " " }<small>{ in_lang(fault.meaning, lang) }</small>
                </label>
            }
        };
        let causes = self.fault.map(|fault| case.causes_of(fault)).unwrap_or_default();
        let options = Vec::from_iter(causes.iter().map(
            |it| html! { <option value={it.id()} selected={self.guess == Some(*it)}>{ it.place(lang) }</option> },
        ));
        let onchange = ctx.link().callback(move |event: Event| {
            let id = event.target_unchecked_into::<HtmlSelectElement>().value();
            Msg::Command(Command::ChoosePlace(causes.iter().find(|it| it.id() == id).copied()))
        });
        html! {
            <>
                { heading(lang.pick("What has gone wrong?", "出了什么问题？")) }
                <div class="night__faults" role="radiogroup" aria-labelledby="night-heading">{ for case.faults.iter().map(fault) }</div>
                <label class="night__place">
                    <b key="label">{ lang.pick("Where?", "在哪里？") }</b>
                    <select key={self.fault.map_or("", |it| it.id)} disabled={self.fault.is_none()} {onchange}>
                        <option value="" selected={self.guess.is_none()}>{ lang.pick("Choose…", "请选择…") }</option>
                        <>{ for options }</>
                    </select>
                </label>
                <p class="challenge__score">{ lang.pick("If several causes fit, name any one of them.", "如果有几种原因都符合，任选一种即可。") }</p>
            </>
        }
    }

    fn reply(&self, reply: &Reply, verdict: &Verdict, ctx: &Context<Self>) -> Html {
        let (case, lang) = (ctx.props().case, ctx.props().prefs.lang());
        let side = |Side { title, users, sentences }: &Side| {
            html! {
                <section>
                    <h2>{ *title }</h2>
                    { bars(case, users, &[], lang) }
                    <p class="night__figure" data-alert={users.raise_alert().then_some("")}>{ users.figure(lang) }</p>
                    <>{ for sentences.iter().map(|it| html! { <p>{ it }</p> }) }</>
                </section>
            }
        };
        html! {
            <>
                { heading(&reply.heading) }
                <p>{ &reply.text }</p>
                if !reply.list.is_empty() { <ul class="night__list">{ for reply.list.iter().map(|it| html! { <li>{ it }</li> }) }</ul> }
                if let Verdict::Differs { guess, .. } = verdict {
                    <div class="night__sides">{ for reply.sides.iter().map(side) }</div>
                    <ul class="challenge__links">
                        <li>{ command_button("watch", "btn", lang.pick("Watch the night with your guess", "看按你的猜测运行的那一晚").into(), Some(Command::Watch(*guess)), ctx) }</li>
                    </ul>
                }
            </>
        }
    }
}

fn alert(case: &Case, lang: Lang) -> Html {
    let faults = Vec::from_iter(case.faults.iter().map(|it| in_lang(it.name, lang).to_lowercase()));
    let span = seconds(case.bar_ms);
    let (last, others) = faults.split_last().expect("every case has a fault");
    let others = others.join(lang.pick(", ", "、"));
    let faults = if others.is_empty() { last.clone() } else { say!(lang, "{others} or {last}", "{others}或{last}") };
    html! {
        <>
            { heading(in_lang(case.listed.title, lang)) }
            <p class="night__alert"><b>{ lang.pick("3 a.m. Your phone rings. ", "凌晨 3 点，电话响了。") }</b>{ in_lang(case.listed.alert(), lang) }</p>
            <p>{ in_lang(case.system, lang) }</p>
            <p>
                { say!(lang, "One thing has gone wrong: {faults}.", "今晚只有一个故障：{faults}。") }
                if case.has_roles { { lang.pick(" The roles on the map are from before that.", "图上的角色是出问题之前的。") } }
            </p>
            <p class="challenge__score">{ say!(lang, "Each bar is {span}. It is all green if users are served as usual.", "每根柱子代表 {span}；全绿表示用户和平时一样得到答复。") }</p>
        </>
    }
}

/// The card of a node, and the same for a screen reader.
fn card(shift: &Shift, node: Name, lang: Lang) -> (Html, String) {
    let Some(card) = Card::of(&shift.inquiry, &shift.night.quiet.evidence, node, lang) else {
        let title = say!(lang, "{node} does not answer", "{node} 没有回答");
        let text = lang.pick("You cannot reach it. That is evidence too.", "你联系不上它。这本身也是线索。");
        return (html! { <>{ heading(&title) }<p>{ text }</p></> }, title);
    };
    let has_looks_left = shift.inquiry.asked.len() < shift.case().looks_max;
    let counted = counted_ms(shift.case());
    let span = seconds(counted.end - counted.start);
    let title = say!(lang, "What {node} saw in {span}", "{node} 在 {span} 里看到的");
    let most = card
        .rows
        .iter()
        .flat_map(|row| [&row.sent, &row.heard])
        .map(|it| it.count.max(it.usual))
        .max()
        .unwrap_or(0)
        .max(1);
    let cell = |Cell { count, usual, quote, arrivals }: &Cell| {
        html! {
            <td ~style={format!("--share:{}%", 100 * count / most)}>
                <b>{ *count }</b>{ " " }<small>{ say!(lang, "usually {usual}", "平时 {usual}") }</small>
                <>{ for quote.iter().chain(arrivals).map(|it| html! { <span>{ " " }{ it }</span> }) }</>
            </td>
        }
    };
    let row = |Row { peer, sent, heard }: &Row| html! { <tr><th scope="row">{ *peer }</th>{ cell(sent) }{ cell(heard) }</tr> };
    let text = html! {
        <>
            { heading(&title) }
            <>{ for card.lines.iter().map(|line| html! { <p>{ line }</p> }) }</>
            <table class="night__card">
                <thead><tr>
                    <td />
                    <th scope="col">{ say!(lang, "messages {node} sent to it", "{node} 发给它的消息") }</th>
                    <th scope="col">{ say!(lang, "messages {node} got from it", "{node} 从它收到的消息") }</th>
                </tr></thead>
                <tbody>{ for card.rows.iter().map(row) }</tbody>
            </table>
            if let Some(idle) = &card.idle { <p class="challenge__score">{ idle }</p> }
            if has_looks_left && card.rows.iter().any(|row| !shift.inquiry.asked.contains(&row.peer)) {
                <p class="challenge__score">{ lang.pick("Ask the other end too, and you learn what arrived, and how fast.", "再问问另一端，就能知道到达了多少、用了多久。") }</p>
            }
        </>
    };
    (text, say!(lang, "{title}: {}", "{title}：{}", card.spoken(lang)))
}
