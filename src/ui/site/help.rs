//! Help: where the controls are, keyboard shortcuts, and a legend of the shapes on the stage.

use super::manual::manual_link;
use super::map::{page_link, page_links};
use super::report::RELEASE;
use crate::i18n::{Lang, Text};
use crate::strings::{MoreStrings, PlayStrings, Strings};
use crate::ui::browser::settings::{Prefs, Settings};
use crate::ui::model::route::Page;
use crate::ui::widgets::dialog::Dialog;
use yew::prelude::*;

static CONTROLS_TITLE: Text = Text::new("In a lesson", "在一课中");
static CONTROLS: [Text; 4] = [
    Text::new(
        "Press a node, a link or a message to break it. “Faults and requests” lists them in words, with every request, and holds the clock until you press Run.",
        "按下节点、链路或消息，就能让它出故障。“故障与请求”用文字列出它们和全部请求，并让时钟停住，直到你按“运行”。",
    ),
    Text::new(
        "The strip under the stage is the run's history. Drag along it to go back in time.",
        "舞台下方的长条是这次运行的历史。沿着它拖动，可以回到过去。",
    ),
    Text::new(
        "The lesson's name in the bar opens its stories, its cards and the way to the other lessons.",
        "顶栏里的课名可以打开本课的各段讲解、各张卡片，以及其他各课的入口。",
    ),
    Text::new(
        "The menu in the bar has sharing, the settings, every speed, and a new start.",
        "顶栏的菜单里有分享、各项设置、任意速度和重新开始。",
    ),
];
static TOOL_KEYS: Text =
    Text::new("the tools Crash, Cut, Drop and Delay, and no tool", "工具：崩溃、切断、丢弃、推迟，以及不用工具");
static TRAY_KEY: Text = Text::new("open or close “Faults and requests”", "打开或关闭“故障与请求”");
static UP_DOWN: Text = Text::new("the next node, link or message on the stage", "舞台上相邻的节点、链路或消息");
static PIN: Text = Text::new("What the card's sentence with this number is about.", "卡片上同一编号的句子所说的对象。");
static TRAIL: Text = Text::new(
    "A message's way from its sender to its receiver. The message trails a wedge, which shows where it comes from. A cross ends it where the message was lost.",
    "消息从发送方到接收方的路线。消息身后拖着一条楔形的尾迹，表示它从哪里来。消息丢失的地方以叉号结束。",
);
static CHIP: Text = Text::new(
    "A value. It looks the same in the text, on a message and in a node.",
    "一个值。它在文字里、消息上和节点中都是同一个样子。",
);

/// The help dialog.
pub fn help_dialog(prefs: &Prefs, on_close: &Callback<()>) -> Html {
    let strings = prefs.strings();
    html! {
        <Dialog title={strings.more().help_title} {on_close}>
            <p>{ manual_link("learning.html", prefs.lang().pick("Manual", "使用手册"), prefs.lang()) }</p>
            <section>
                <h3>{ CONTROLS_TITLE.get(prefs.lang()) }</h3>
                <ul class="places">
                    { for CONTROLS.iter().map(|control| html! { <li>{ control.get(prefs.lang()) }</li> }) }
                </ul>
            </section>
            { keys(prefs) }
            { shapes(prefs.lang()) }
            <p>{ page_links(strings) }{ page_link(strings, Page::About, "") }</p>
            <p class="quiet" data-role="release" translate="no">{ RELEASE }</p>
        </Dialog>
    }
}

fn keys(prefs: &Prefs) -> Html {
    let settings = prefs.settings;
    let strings = Strings::of(settings.lang);
    let keys = [
        (strings.key_space, strings.more().help_space),
        ("Page Down, Page Up", strings.more().help_pages),
        ("←", strings.more().help_left),
        ("→", strings.more().help_right),
        (".", strings.more().help_dot),
        ("I", strings.more().help_i),
        ("P", strings.more().help_p),
        ("., B", strings.more().help_blank),
        ("Q", strings.more().help_q),
        ("M", strings.more().help_m),
        ("T", TRAY_KEY.get(settings.lang)),
        ("K, X, R, W, L", TOOL_KEYS.get(settings.lang)),
        ("U", PlayStrings::of(settings.lang).undo),
        ("A–F, 1–6", strings.more().help_options),
        ("↑ ↓", UP_DOWN.get(settings.lang)),
        ("Enter", strings.more().help_enter),
        ("Esc", strings.more().help_escape),
        ("?", strings.more().help_question),
    ];
    let check = |on: bool, words: &'static str, changed: Settings| {
        let change = prefs.set.reform(move |_: Event| changed);
        html! {
            <label class="check">
                <input type="checkbox" checked={on} onchange={change} />
                <span>{ words }</span>
            </label>
        }
    };
    let (keys_on, from_start) = (settings.keys, settings.from_start);
    let without_keys = Settings { keys: !keys_on, ..settings };
    let other_start = Settings { from_start: !from_start, ..settings };
    html! {
        <section>
            <h3>{ strings.more().help_keys }</h3>
            <dl class="keys">
                { for keys.into_iter().map(|(key, does)| html! {
                    <div><dt><kbd translate="no">{ key }</kbd></dt><dd>{ does }</dd></div>
                }) }
            </dl>
            { check(keys_on, strings.more().keys_setting, without_keys) }
            { check(from_start, strings.more().start_setting, other_start) }
        </section>
    }
}

/// The parts of a plate and their meanings, drawn with the stage's own classes so that they look the same.
fn node_legend(lang: Lang) -> [(Html, &'static str); 6] {
    let words = MoreStrings::of(lang);
    let plate = |class: &'static str| {
        html! {
            <g {class}>
                <rect class="node__shape" x="-34" y="-20" width="68" height="40" rx="9" />
                <circle class="node__emblem" cx="-17" r="10" />
                <text x="-2" y="6">{ "S1" }</text>
            </g>
        }
    };
    let timer = html! {
        <g class="tint-3">
            <path class="timer__track" d="M-32 0H32" />
            <path class="arc timer__bar" d="M-32 0H10" />
        </g>
    };
    let dots = html! {
        <g class="tint-5">
            <circle class="dot dot--filled" cx="-13" r="8" /><circle class="dot" cx="13" r="8" />
        </g>
    };
    let cells = html! {
        <>
            <g class="cell cell--solid tint-1"><rect x="-30" y="-15" width="27" height="30" rx="3" /></g>
            <g class="cell tint-1"><rect x="3" y="-15" width="27" height="30" rx="3" /></g>
        </>
    };
    let chip = html! {
        <g class="chip tint-1">
            <rect x="-20" y="-14" width="40" height="28" rx="5" />
            <text y="6" text-anchor="middle">{ "1" }</text>
        </g>
    };
    [
        (plate("node tint-2"), words.shape_node),
        (plate("node node--down"), words.shape_down),
        (timer, words.shape_arc),
        (dots, words.shape_dot),
        (cells, words.shape_cells),
        (chip, CHIP.get(lang)),
    ]
}

/// The shapes of messages, links and pins, with their meanings.
fn message_legend(lang: Lang) -> [(Html, &'static str); 5] {
    let words = MoreStrings::of(lang);
    let capsule = html! {
        <>
            <path class="message__tip" d="M26-6 35 0 26 6Z" />
            <rect class="message__shape" x="-34" y="-16" width="62" height="32" rx="2" />
            <text class="message__words" x="-3" y="6" text-anchor="middle">{ lang.pick("pay", "支付") }</text>
        </>
    };
    let message = html! { <g class="message tint-5">{ capsule.clone() }</g> };
    let lost = html! {
        <g class="message message--lost tint-5">
            { capsule }
            <path class="message__cross" d="M24-6 36 6M24 6 36-6" />
        </g>
    };
    let trail = html! {
        <g class="flight tint-5">
            <path class="flight__line" d="M-34 0H22" />
            <path class="flight__tail" d="M-34 0 2-6V6Z" />
            <path class="flight__head" d="M20-7 34 0 20 7Z" />
        </g>
    };
    let cut = html! {
        <g class="link link--cut">
            <path class="link__wire link__wire--stopped" d="M-36 0H-10" />
            <path class="link__wire link__wire--gone" d="M10 0H36" />
            <path class="break" d="M-7-11V11M7-11V11" />
        </g>
    };
    let pin = html! {
        <g class="pin"><circle r="17" /><text y="6" text-anchor="middle">{ "1" }</text></g>
    };
    [
        (message, words.shape_message),
        (lost, words.shape_lost),
        (trail, TRAIL.get(lang)),
        (cut, words.shape_cut),
        (pin, PIN.get(lang)),
    ]
}

fn shapes(lang: Lang) -> Html {
    html! {
        <section>
            <h3>{ MoreStrings::of(lang).help_shapes }</h3>
            <ul class="legend">
                { for node_legend(lang).into_iter().chain(message_legend(lang)).map(|(shape, means)| html! {
                    <li>
                        <svg class="stage__svg" viewBox="-36 -36 72 72" aria-hidden="true">{ shape }</svg>
                        <span>{ means }</span>
                    </li>
                }) }
            </ul>
        </section>
    }
}
