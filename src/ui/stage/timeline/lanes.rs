//! The lanes of the history strip, under the slider of the timeline.

use crate::scene::{Point, Stretch};
use crate::sim::{Micros, NodeId};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::size::use_size;
use kit::board::{Flag, Lanes, Strip};
use std::rc::Rc;
use yew::prelude::*;

/// A lower strip has no room for two lanes.
const HEIGHT_MIN: f64 = 44.0;

/// Gives the lanes of a stretch of time: those of these actors first, in the room of so many. Actors that end with all
/// nodes in order ask for lanes that stay as they are, if all have room.
pub type LanesQuery = Callback<(Stretch, Rc<Vec<NodeId>>, usize), Lanes>;

/// The properties of [`LanesView`].
#[derive(Properties, PartialEq)]
pub struct Props {
    pub query: LanesQuery,
    /// Changes whenever the query's result does.
    pub revision: u32,
    pub actors: Rc<Vec<NodeId>>,
    pub window: Stretch,
    pub flags: Rc<Vec<Flag>>,
    pub now: Micros,
}

/// The lanes. The events table says the same to a screen reader.
#[component]
pub fn LanesView(props: &Props) -> Html {
    let (lang, frame) = (use_prefs().lang(), use_node_ref());
    let size: Point = use_size(&frame);
    let markup = (size.y >= HEIGHT_MIN).then(|| {
        let strip = Strip { stretch: props.window, now: props.now, size, flags: &props.flags, lang };
        let lanes = props.query.emit((props.window, props.actors.clone(), strip.room()));
        Html::from_html_unchecked(lanes.markup(strip).into())
    });
    html! { <div ref={frame} class="timeline__lanes" translate="no" aria-hidden="true"><svg class="lanes">{ markup }</svg></div> }
}
