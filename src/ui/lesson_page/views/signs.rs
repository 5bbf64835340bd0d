//! The key below an opening's stage. It explains each of the stage's signs from the moment that it first appears.

use crate::i18n::{Lang, Text};
use crate::scene::Piece;
use crate::ui::widgets::icons::{Sign, icon};
use kit::board::Staging;
use std::rc::Rc;
use yew::prelude::*;

/// A sign's name in `static/page.css`, its meaning, and whether a stage has it.
struct StageSign(&'static str, Text, fn(&Staging) -> bool);

static SIGNS: [StageSign; 7] = [
    StageSign("disk", Text::new("survives a crash", "崩溃后仍保留"), |staging| {
        staging.plates.iter().any(|plate| plate.facts.iter().any(|fact| fact.durable))
    }),
    StageSign("ring", Text::new("timer", "定时器"), |staging| {
        staging.scene.nodes.iter().any(|node| node.arc.is_some())
    }),
    StageSign("changed", Text::new("just changed", "刚刚改变"), |staging| {
        staging.plates.iter().any(|plate| !plate.facts.is_empty())
    }),
    StageSign("asks", Text::new("message that asks", "请求消息"), has_message),
    StageSign("answers", Text::new("message that answers", "答复消息"), has_message),
    StageSign("dot", Text::new("routine message", "例行消息"), |staging| !staging.periodic.is_empty()),
    StageSign("dashed", Text::new("not settled, or a copy", "尚未确定，或是副本"), has_dashed_cell),
];

fn has_message(staging: &Staging) -> bool {
    staging.capsules.iter().any(Option::is_some)
}

fn has_dashed_cell(staging: &Staging) -> bool {
    let mut pieces = staging.plates.iter().flat_map(|plate| &plate.facts).flat_map(|fact| &fact.value);
    pieces.any(|piece| matches!(piece, Piece::Cells(cells, _) if cells.iter().any(|cell| !cell.solid)))
}

#[derive(Properties)]
pub struct Props {
    pub staging: Rc<Staging>,
    pub lang: Lang,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.staging, &other.staging) && self.lang == other.lang
    }
}

/// A screen reader gets the same from the nodes' and messages' own descriptions.
pub struct Signs {
    /// Indexes into [`SIGNS`], in the order in which they appeared, so that none moves.
    seen: Vec<usize>,
}

impl Signs {
    /// Returns whether a sign is new.
    fn look_at(&mut self, staging: &Staging) -> bool {
        let count = self.seen.len();
        for (index, StageSign(_, _, is_on_stage)) in SIGNS.iter().enumerate() {
            if !self.seen.contains(&index) && is_on_stage(staging) {
                self.seen.push(index);
            }
        }
        self.seen.len() > count
    }
}

impl Component for Signs {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut signs = Self { seen: Vec::new() };
        signs.look_at(&ctx.props().staging);
        signs
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        self.look_at(&ctx.props().staging) || ctx.props().lang != before.lang
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let items = self.seen.iter().map(|index| {
            let StageSign(name, meaning, _) = &SIGNS[*index];
            html! { <li data-sign={*name}>if *name == "disk" { { icon(Sign::Disk) } }{ meaning.get(ctx.props().lang) }</li> }
        });
        html! { <ul class="signs" aria-hidden="true">{ for items }</ul> }
    }
}
