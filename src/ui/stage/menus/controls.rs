//! The buttons and fields of acts, for the menus and the tray alike. An act that would be refused has none.

use super::model::{Amount, Item, Kind, Menu};
use super::quick::{PARTED, Quick, with_own_clients};
use super::words;
use crate::i18n::Lang;
use crate::sim::{Input, NodeId};
use crate::strings::TrayStrings;
use crate::ui::model::command::Command;
use crate::ui::model::requests::around_number;
use crate::ui::model::run::OpenedRun;
use crate::ui::stage::Pick;
use crate::ui::widgets::icons::{Sign, icon, strokes};
use kit::board::Staging;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// At least this many consecutive acts that differ only in a number are drawn as a series: "Write 1 2 3".
const SERIES_MIN: usize = 3;

/// What every menu needs: the run that it acts on, and the callbacks for the reader's choices.
#[derive(Clone, PartialEq)]
pub struct MenuContext {
    pub on: Callback<Command>,
    /// Injects inputs. A menu may wrap it, for example to change only one direction of a link.
    pub on_inputs: Callback<Vec<Input>>,
    /// Highlights a node, link or message on the stage, or with `None` nothing.
    pub on_point: Callback<Option<Pick>>,
    /// Called when the reader closes a menu without acting.
    pub on_close: Callback<()>,
    pub run: OpenedRun,
    pub staging: Rc<Staging>,
    pub lang: Lang,
    /// What the reader can see of their task. The acts that it names come first.
    pub task: &'static str,
    /// Whether the page can show the run as one node sees it.
    pub offers_see_as: bool,
}

impl MenuContext {
    pub(super) fn strings(&self) -> &'static TrayStrings {
        TrayStrings::of(self.lang)
    }

    pub(super) fn menu(&self, pick: Pick) -> Option<Menu> {
        super::menu(&self.run.0.borrow(), &self.staging.scene, pick, self.lang)
    }

    pub(super) fn name(&self, id: NodeId) -> String {
        super::model::name(&self.staging.scene, id)
    }

    /// A click handler that sends `command`.
    pub(super) fn send(&self, command: Command) -> Callback<MouseEvent> {
        self.on.reform(move |_| command.clone())
    }

    /// A click handler that injects `inputs`.
    pub(super) fn press(&self, inputs: Vec<Input>) -> Callback<MouseEvent> {
        self.on_inputs.reform(move |_| inputs.clone())
    }

    /// The usual acts on a thing. Each keeps its element, and so the focus, when "Crash" turns into "Restart".
    pub(super) fn usual_acts(&self, menu: &Menu) -> Html {
        let button = |(key, quick): (usize, &Quick)| {
            let hint = (!quick.hint.is_empty()).then(|| quick.hint.clone());
            html! {
                <button {key} type="button" class="btn quick" onclick={self.press(quick.inputs.clone())} title={hint}>
                    { strokes(quick.path) }{ &quick.label }
                </button>
            }
        };
        let mut all: Vec<Html> =
            menu.quick.iter().enumerate().filter(|(_, it)| it.refused.is_none()).map(button).collect();
        match menu.pick {
            Pick::Node(id) => all.push(self.cut_off(id)),
            // "Delay" comes second, after "Drop".
            Pick::Message(_) => all.insert(all.len().min(1), html! { <key="delay">{ self.delay(menu) }</> }),
            Pick::Link(..) => {}
        }
        all.into_iter().collect()
    }

    /// The button that opens the partition chooser, with this node and its own clients on one side.
    fn cut_off(&self, id: NodeId) -> Html {
        let side = with_own_clients(&self.run.0.borrow(), &self.staging.scene, id);
        html! {
            <button key="cut-off" type="button" class="btn quick" onclick={self.send(Command::SetPartitionSide(side))}>
                { strokes(PARTED) }{ self.strings().cut_off }
            </button>
        }
    }

    /// "Delay" is the button, and its field says by how much.
    fn delay(&self, menu: &Menu) -> Option<Html> {
        // Apart from its usual acts, a message's menu has only one item: the delay.
        let item = menu.own.iter().chain(&menu.more).flat_map(|group| &group.items).find(|it| it.refused.is_none())?;
        let Kind::Amount(amount) = item.kind else { return None };
        Some(html! {
            <form class="amount amount--delay" onsubmit={self.submit(menu.pick, amount)}>
                <button type="submit" class="btn">{ &item.label }</button>
                <label><span class="unseen">{ words::DELAY_MORE.get(self.lang) }</span>{ number(amount, None) }</label>
            </form>
        })
    }

    fn submit(&self, pick: Pick, amount: Amount) -> Callback<SubmitEvent> {
        let on_inputs = self.on_inputs.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let field = event.target_dyn_into::<Element>().and_then(|form| form.query_selector("input").ok()?);
            // The form's own checks have kept it within its bounds.
            if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
                on_inputs.emit((amount.make)(pick, field.value_as_number() as i64));
            }
        })
    }

    /// A setting with its present value. If a link's other direction differs (`reverse_value`), both are shown.
    pub(super) fn setting(&self, pick: Pick, label: &str, amount: Amount, reverse_value: Option<i64>) -> Html {
        html! {
            <form class="amount" onsubmit={self.submit(pick, amount)}>
                <label><span class="amount__name">{ label.to_owned() }</span>{ number(amount, reverse_value) }</label>
                <button type="submit" class="btn btn--quiet btn--icon" aria-label={format!("{}: {label}", words::APPLY.get(self.lang))}>
                    { icon(Sign::Holds) }
                </button>
            </form>
        }
    }

    /// A button or a field for each available act. Labels are split into `[before, number, after]` to find series.
    pub(super) fn items(&self, pick: Pick, items: &[Item]) -> Html {
        let control = |item: &Item, text: &str| match &item.kind {
            Kind::Amount(amount) => self.setting(pick, &item.label, *amount, None),
            Kind::Act(inputs) => html! {
                <button type="button" class="btn" data-role={matches!(inputs[..], [Input::Request(..)]).then_some("request")}
                    aria-label={(text != item.label).then(|| item.label.clone())} onclick={self.press(inputs.clone())}>
                    { text.to_owned() }
                </button>
            },
        };
        let possible = items.iter().filter(|item| item.refused.is_none());
        let split: Vec<_> =
            possible.map(|item| (item, around_number(&item.label).unwrap_or([&item.label, "", ""]))).collect();
        let series = split.chunk_by(|&(_, [before, number, after]), &(_, [next_before, next_number, next_after])| {
            (before, after) == (next_before, next_after) && number != next_number
        });
        let controls = series.map(|series| match series[0].1 {
            [before, _, after] if series.len() >= SERIES_MIN => html! {
                <span class="series">
                    { before.to_owned() }{ for series.iter().map(|(item, [_, number, _])| control(item, number)) }{ after.to_owned() }
                </span>
            },
            _ => series.iter().map(|(item, _)| control(item, &item.label)).collect(),
        });
        controls.collect()
    }
}

/// A number field. It sets `defaultValue` instead of `value`, so that a re-render does not undo what is being typed.
fn number(Amount { unit, value, min, max, .. }: Amount, reverse_value: Option<i64>) -> Html {
    let both = reverse_value
        .filter(|reverse_value| *reverse_value != value)
        .map(|reverse_value| format!("{value} / {reverse_value}"));
    let value = if both.is_some() { String::new() } else { value.to_string() };
    let select = |event: FocusEvent| event.target_dyn_into::<HtmlInputElement>().map_or((), |field| field.select());
    html! {
        <>
            <input type="number" ~defaultValue={value} placeholder={both} min={min.to_string()} max={max.to_string()}
                step="1" required=true onfocus={select} />
            <span>{ unit }</span>
        </>
    }
}
