//! The buttons and fields above the space-time diagram.

use super::annotations;
use super::finder::Finder;
use super::{Msg, SpaceTimePanel};
use crate::i18n::Lang;
use crate::session::{Cut, Sort};
use crate::sim::NodeId;
use crate::strings::values::event_kind;
use crate::strings::{DiagramStrings, MoreStrings, Strings};
use crate::ui::browser::texts;
use crate::ui::inspector::Describe;
use crate::ui::stage::picture::{self, Picture};
use crate::ui::stage::terms::legend;
use crate::ui::widgets::icons::{Sign, icon};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// How far a button pans, in thousandths of the visible span.
const BUTTON_PAN: i64 = 500;

/// The number of the chosen option of a select whose first one means none.
fn selected_option(event: &Event) -> Option<usize> {
    let select = event.target_dyn_into::<HtmlSelectElement>()?;
    usize::try_from(select.selected_index()).ok()?.checked_sub(1)
}

impl SpaceTimePanel {
    /// The whole toolbar. `names` are the nodes' names, and `initial_cut` is the cut that the cut button creates.
    pub(super) fn tools(&self, ctx: &Context<Self>, lang: Lang, names: &[String], initial_cut: Cut) -> Html {
        let (props, link) = (ctx.props(), ctx.link());
        let strings = DiagramStrings::of(lang);
        let button = |name: &'static str, sign, make: fn() -> Msg| {
            html! {
                <button type="button" class="btn btn--icon" aria-label={name} title={name}
                    onclick={link.callback(move |_: MouseEvent| make())}>{ icon(sign) }</button>
            }
        };
        let has_cut = self.cut.is_some();
        let cut = link.callback(move |_: MouseEvent| Msg::Cut((!has_cut).then(|| initial_cut.clone())));
        html! {
            <>
                <div class="space-time__tools">
                    { button(Strings::of(lang).actions().zoom_in, Sign::Plus, || Msg::Zoom { wider: false }) }
                    { button(Strings::of(lang).actions().zoom_out, Sign::Minus, || Msg::Zoom { wider: true }) }
                    { button(strings.earlier, Sign::Backward, || Msg::Pan(-BUTTON_PAN)) }
                    { button(strings.later, Sign::Onward, || Msg::Pan(BUTTON_PAN)) }
                    <button type="button" class="btn" onclick={link.callback(|_: MouseEvent| Msg::Present)}>
                        { strings.present }
                    </button>
                    { self.node_filter(ctx, lang, names) }
                    <Finder {lang} revision={props.revision} events={&props.events} on={link.callback(Msg::Found)} />
                </div>
                <div class="space-time__tools">
                    { self.branches(ctx, lang) }
                    <button type="button" class="btn" data-role="cut" onclick={cut}>
                        { if has_cut { strings.cut_off } else { strings.cut_on } }
                    </button>
                    if let Some(tell) = &props.tell {
                        <span class="pictures">
                            { picture::buttons(lang, Picture::SpaceTime, &tell.reform(|()| picture::caption as Describe)) }
                        </span>
                    }
                </div>
                { self.kind_filters(ctx, lang) }
                if has_cut {
                    <p class="quiet">{ strings.cut_hint }</p>
                }
            </>
        }
    }

    fn node_filter(&self, ctx: &Context<Self>, lang: Lang, names: &[String]) -> Html {
        let more = MoreStrings::of(lang);
        let choose = ctx.link().callback(|event: Event| {
            let node = selected_option(&event).and_then(|index| u16::try_from(index).ok());
            Msg::Node(node.map(NodeId))
        });
        html! {
            <select aria-label={more.filter_node} onchange={choose}>
                <option selected={self.filter.node.is_none()}>{ more.all_nodes }</option>
                { for names.iter().zip(0..).map(|(name, index)| html! {
                    <option selected={self.filter.node == Some(NodeId(index))}>{ name }</option>
                }) }
            </select>
        }
    }

    /// The choice of another branch, where there is one.
    fn branches(&self, ctx: &Context<Self>, lang: Lang) -> Html {
        let (branches, strings) = (&ctx.props().branches, DiagramStrings::of(lang));
        if branches.len() < 2 {
            return Html::default();
        }
        let others = branches.iter().filter(|branch| !branch.current);
        let others: Vec<usize> = others.map(|branch| branch.id).collect();
        let options = others.iter().map(|id| {
            html! {
                <option selected={self.other == Some(*id)}>
                    { crate::i18n::fill(strings.compare_with, &[&annotations::branch_name(lang, branches, *id)]) }
                </option>
            }
        });
        let options: Vec<Html> = options.collect();
        let choose = ctx.link().callback(move |event: Event| {
            Msg::Compare(selected_option(&event).and_then(|index| others.get(index).copied()))
        });
        html! {
            <select aria-label={strings.compare} onchange={choose} data-role="compare">
                <option selected={self.other.is_none()}>{ strings.compare_none }</option>
                { options }
            </select>
        }
    }

    /// A button for each sort of message and event: pressed while that is shown.
    fn kind_filters(&self, ctx: &Context<Self>, lang: Lang) -> Html {
        let prose = texts::known(ctx.props().lesson, lang);
        let name = |letters: &str| {
            let kinds = prose.into_iter().flat_map(legend);
            let mut kinds = kinds.filter(|kind| kind.letters == letters);
            kinds.next().map(|kind| kind.name)
        };
        let button = |sort: &Sort| {
            let sort = *sort;
            let words = match sort {
                Sort::Message(letters) => html! {
                    <><b>{ letters }</b>{ " " }{ name(letters).unwrap_or_default() }</>
                },
                Sort::Event(kind) => event_kind(MoreStrings::of(lang), kind).into(),
            };
            let is_shown = !self.filter.hidden.contains(&sort);
            html! {
                <button type="button" class="btn btn--small" aria-pressed={is_shown.to_string()}
                    onclick={ctx.link().callback(move |_: MouseEvent| Msg::Toggle(sort))}>{ words }</button>
            }
        };
        let sorts = self.sorts.borrow();
        if sorts.is_empty() {
            return Html::default();
        }
        html! {
            <div class="space-time__sorts" role="group" aria-label={DiagramStrings::of(lang).sorts}>
                { for sorts.iter().map(button) }
            </div>
        }
    }
}
