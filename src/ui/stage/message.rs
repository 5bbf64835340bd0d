//! Renders the messages on the stage as buttons. The painter sets their positions on every frame.

use super::StageProps;
use super::pick::{Pick, tag};
use super::shapes::px;
use crate::scene::SceneMessage;
use kit::board::{Board, Sprite};
use std::rc::Rc;
use yew::prelude::*;

/// The display state of a message.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct DisplayState {
    is_tab_stop: bool,
    has_open_menu: bool,
    /// True while the reader hovers over a glossary term for this kind of message.
    is_highlighted: bool,
}

/// The properties of [`Message`].
#[derive(Properties)]
pub struct MessageProps {
    board: Rc<Board>,
    /// The message's index in the board's scene.
    index: usize,
    state: DisplayState,
}

impl MessageProps {
    fn message(&self) -> (&SceneMessage, &Sprite) {
        (&self.board.scene.messages[self.index], &self.board.sprites[self.index])
    }
}

impl PartialEq for MessageProps {
    fn eq(&self, other: &Self) -> bool {
        let ((message, sprite), (other_message, other_sprite)) = (self.message(), other.message());
        self.state == other.state && sprite.look == other_sprite.look && message.words == other_message.words
    }
}

pub fn all(board: &Rc<Board>, props: &StageProps) -> Html {
    let messages = &board.scene.messages;
    let tab_stop = messages.iter().position(|message| message.lost.is_none());
    let elements = messages.iter().enumerate().map(|(index, message)| {
        let state = DisplayState {
            is_tab_stop: tab_stop == Some(index),
            has_open_menu: props.open == Some(Pick::Message(message.id)),
            is_highlighted: props.named.messages.contains(&message.id),
        };
        html! { <Message key={message.id.0} board={board.clone()} {index} {state} /> }
    });
    elements.collect()
}

/// A message. It is a component of its own so that, of hundreds, only those whose look changed are rendered.
#[component]
fn Message(props: &MessageProps) -> Html {
    let (message, sprite) = props.message();
    let DisplayState { is_tab_stop, has_open_menu, is_highlighted } = props.state;
    let class =
        classes!(sprite.look.class(), has_open_menu.then_some("message--open"), is_highlighted.then_some("named"));
    // A slow machine may show the page before the painter has placed it.
    let start = *use_memo((), |()| sprite.rest.map_or(message.way.from, |(_, at)| at));
    let transform = format!("translate({} {})", px(start.x), px(start.y));
    let (label, markup) = (message.words.clone(), sprite.look.markup());
    let raw_svg = |svg: &str| Html::from_html_unchecked(svg.to_owned().into());
    // A lost message cannot be pressed, and disappears on its own.
    if message.lost.is_some() {
        return html! { <g {class} {transform} role="img" aria-label={label}>{ raw_svg(&markup) }</g> };
    }
    // The markup's first shape is the click target. Only that goes inside the button, because a button's visible text
    // would have to match its `aria-label`, which is worded differently from the capsule.
    let (click_target, capsule) = markup.split_at(markup.find("/>").map_or(0, |end| end + 2));
    html! {
        <g {class} {transform}>
            <g class="message__button" role="button" aria-label={label} tabindex={if is_tab_stop { "0" } else { "-1" }}
                aria-haspopup="dialog" aria-expanded={has_open_menu.to_string()} data-pick={tag(Pick::Message(message.id))}>
                { raw_svg(click_target) }
            </g>
            <g class="message__face" aria-hidden="true">{ raw_svg(capsule) }</g>
        </g>
    }
}
