//! The nodes and links of a board, as buttons.
//!
//! The board has already drawn them as SVG text. A [`Figure`] is one node's drawing, which in a large system may be a
//! mere dot.

use super::pick::{Pick, tag};
use super::{StageProps, px, words};
use crate::scene::{Point, SceneLink, SceneNode};
use crate::sim::NodeId;
use kit::board::{Board, Figure};
use std::rc::Rc;
use yew::prelude::*;

/// How much wider and higher a node's click target is than its drawing.
const HIT_EXTRA: f64 = 10.0;

/// SVG from the board, which has escaped all words in it.
pub fn markup(svg: &Rc<str>) -> Html {
    Html::from_html_unchecked(svg.clone().into())
}

/// A layer that says nothing to a screen reader: the buttons and the State tab say the same.
pub fn layer(class: &'static str, svg: &Rc<str>) -> Html {
    html! { <g {class} aria-hidden="true">if !svg.is_empty() { { markup(svg) } }</g> }
}

/// The nodes. `glide` has the offset from which each slides into place. Those in `struck` jolt once.
pub fn nodes(board: &Board, glide: &[Point], struck: &[NodeId], props: &StageProps) -> Html {
    let all = board.scene.nodes.iter().zip(&board.figures);
    all.map(|(one, figure)| node(one, figure, glide.get(one.id.index()), struck.contains(&one.id), props)).collect()
}

fn node(node: &SceneNode, figure: &Figure, glide: Option<&Point>, is_struck: bool, props: &StageProps) -> Html {
    let style = glide.map_or_else(String::new, |by| format!("--glide:{}px {}px", px(by.x), px(by.y)));
    let is_open = props.open == Some(Pick::Node(node.id));
    let class = classes!(
        &figure.class,
        is_open.then_some("node--open"),
        is_struck.then_some("node--struck"),
        props.lit.contains(&node.id).then_some("node--lit"),
        props.guilty.contains(&node.id).then_some("node--guilty"),
        props.named.nodes.contains(&node.id).then_some("named"),
    );
    let (width, height) = (figure.area.size.x + HIT_EXTRA, figure.area.size.y + HIT_EXTRA);
    let frame = |class: &'static str| {
        html! {
            <rect {class} x={px(node.at.x - width / 2.0)} y={px(node.at.y - height / 2.0)}
                width={px(width)} height={px(height)} rx="15" />
        }
    };
    html! {
        <g key={node.id.0} {class} ~style={style} data-role={node.glance.crowned.then_some("crowned")}>
            // Nobody wants to tab through two hundred dots; the arrow keys reach them from any node.
            <g class="node__button" role="button" aria-haspopup="dialog"
                tabindex={if figure.is_dot { "-1" } else { "0" }}
                aria-expanded={is_open.to_string()} aria-label={figure.words.clone()}
                data-pick={tag(Pick::Node(node.id))}>
                { frame("node__hit") }
            </g>
            { layer("node__text", &figure.markup) }
            if is_struck { { frame("node__shock") } }
        </g>
    }
}

pub fn links(board: &Board, props: &StageProps) -> Html {
    let name = |id: NodeId| board.scene.nodes.get(id.index()).map_or("?", |node| &node.name);
    let wanted = drawn_links(board, props);
    let drawn = wanted.enumerate().map(|(k, (link, (class, svg)))| {
        let pick = Pick::Link(link.a, link.b);
        let (is_open, is_named) = (props.open == Some(pick), props.named.links.contains(&(link.a, link.b)));
        html! {
            <g key={tag(pick)} class={classes!(class, (is_open || is_named).then_some("link--open"))} role="button"
                tabindex={if k == 0 { "0" } else { "-1" }} aria-haspopup="dialog" aria-expanded={is_open.to_string()}
                aria-label={words::link(link, (name(link.a), name(link.b)), props.lang)} data-pick={tag(pick)}>
                { markup(svg) }
            </g>
        }
    });
    drawn.collect()
}

/// The links that are on the stage, with their classes and markup.
pub fn drawn_links<'a>(
    board: &'a Board,
    props: &'a StageProps,
) -> impl Iterator<Item = (&'a SceneLink, &'a (String, Rc<str>))> {
    let is_server = |id: NodeId| props.staging.servers.contains(&id);
    let has_server = move |link: &SceneLink| is_server(link.a) || is_server(link.b);
    let reaches_server =
        move |id: NodeId| board.scene.links.iter().any(|link| (link.a == id || link.b == id) && has_server(link));
    // A link between two clients matters only once it is used or cut, or if one of them has no link to a server. The board
    // marks those that it hides as absent.
    board.scene.links.iter().zip(&board.links).filter(move |(link, (class, _))| {
        let is_notable = has_server(link) || link.used || link.cut_ab || link.cut_ba;
        let matters = is_notable || reaches_server(link.a) != reaches_server(link.b);
        matters && !class.ends_with("link--absent")
    })
}
