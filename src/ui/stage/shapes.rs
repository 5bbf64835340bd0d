//! Outlines as SVG.

use crate::scene::{Shape, decimal};
use crate::sim::sin_cos;
use yew::prelude::*;

/// The outline of that shape round the origin, about as large as a circle of radius `r`.
pub fn outline(shape: Shape, r: f64, class: &'static str) -> Html {
    // The factors make up for the different areas of the shapes, so that all look equally large.
    let (corner_up, edge_up) = (0.0, 0.5);
    match shape {
        Shape::Circle => html! { <circle class={class} r={px(r)} /> },
        Shape::Square => {
            let (half_side, corner) = (r * 0.9, r * 0.16);
            rect(class, half_side, half_side, corner)
        }
        Shape::Pill => {
            let (half_width, half_height) = (r * 1.25, r * 0.8);
            rect(class, half_width, half_height, half_height)
        }
        Shape::Diamond => polygon(class, r * 1.18, 4, corner_up),
        Shape::Triangle => polygon(class, r * 1.25, 3, corner_up),
        Shape::Hexagon => polygon(class, r * 1.06, 6, edge_up),
    }
}

/// A number of stage units as an attribute, to a tenth.
pub fn px(units: f64) -> String {
    decimal(units, 1)
}

fn rect(class: &'static str, half_width: f64, half_height: f64, corner: f64) -> Html {
    html! {
        <rect class={class} x={px(-half_width)} y={px(-half_height)} rx={px(corner)}
            width={px(half_width * 2.0)} height={px(half_height * 2.0)} />
    }
}

/// A regular polygon with a corner at the top, turned by `turn` corners.
fn polygon(class: &'static str, r: f64, corners: u8, turn: f64) -> Html {
    let points: Vec<String> = (0..corners)
        .map(|k| {
            let angle = core::f64::consts::TAU * (f64::from(k) + turn) / f64::from(corners);
            let (sin, cos) = sin_cos(angle);
            format!("{},{}", px(r * sin), px(-r * cos))
        })
        .collect();
    html! { <polygon class={class} points={points.join(" ")} /> }
}
