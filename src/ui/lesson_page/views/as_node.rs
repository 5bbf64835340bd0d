//! *See as this node*: its picture replaces the stage and the timeline, and its caption covers the account.

use super::{View, stage};
use crate::i18n::fill;
use crate::strings::PlayStrings;
use crate::ui::browser::chunks::Chunk;
use crate::ui::column::practice::PRACTICE_SLOT;
use crate::ui::model::command::Command;
use yew::prelude::*;

pub fn picture(view: &View) -> Option<Html> {
    let node = view.player.panels().viewpoint()?;
    let content = match PRACTICE_SLOT.get() {
        Some(parts) => (parts.as_node)(&view.player.run().borrow(), node, view.lang),
        None => view.loading(&[Chunk::Practice]),
    };
    let label = PlayStrings::of(view.lang).see_as;
    let content = html! { <>{ stage::styles() }<div class="as-node" role="group" aria-label={label} tabindex="0">{ content }</div></> };
    Some(stage::landmark(view, "lesson__stage", content))
}

pub fn caption(view: &View) -> Option<Html> {
    let node = view.staging.scene.nodes.get(view.player.panels().viewpoint()?.index())?;
    let strings = PlayStrings::of(view.lang);
    let way_out = if view.player.panels().returns_to_story() { strings.see_story } else { strings.see_all };
    Some(html! {
        <div class="as-node__caption">
            <h2>{ fill(strings.you_are, &[&node.name]) }</h2>
            <p>{ strings.see_as_note }</p>
            <button type="button" class="btn btn--primary" data-role="see-all" onclick={view.send(Command::SeeAsNode(None))}>{ way_out }</button>
        </div>
    })
}
