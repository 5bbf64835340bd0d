//! The history strip's lanes (one row per node), drawn under the timeline's slider.

use crate::scene::{Point, Stretch};
use crate::sim::{Micros, NodeId};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::size::use_size;
use kit::board::{Flag, Lanes, Strip};
use std::rc::Rc;
use yew::prelude::*;

/// A lower strip has no room for two lanes.
const HEIGHT_MIN: f64 = 44.0;

/// Computes the lanes from (the time range, the nodes to show first, the number of lanes that fit). If the list of
/// nodes ends with all nodes in order, and all of them fit, the lanes keep their default order.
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

/// The lanes. They are hidden from screen readers, for which the events table has the same information.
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
