//! A figure in the tab *Reading*. Its space is reserved at once, but its SVG is inserted only near the viewport.

use super::printing;
use crate::ui::inspector::chart::ChartView;
use crate::ui::inspector::logs::{LogsPanel, Setting};
use crate::ui::model::reading::Figure;
use crate::ui::stage::px;
use gloo_events::EventListener;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How far above or below the window a stage is drawn, in CSS pixels.
const PRELOAD_DISTANCE: f64 = 900.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub figure: Figure,
}

#[component]
pub fn Drawing(Props { figure }: &Props) -> Html {
    let stage = use_node_ref();
    use_effect_with((stage.clone(), figure.svg.clone()), |(stage, svg)| {
        let listeners = stage.cast().map(|stage| draw_when_needed(stage, svg.clone()));
        move || drop(listeners)
    });
    let (width, height) = (px(figure.size.x), px(figure.size.y));
    html! {
        <>
            <div ref={stage} class="stage" role="img" aria-label={figure.words.clone()} translate="no"
                ~style={format!("--width:{width};--height:{height}")} />
            if let Some((chart, window)) = figure.chart.clone() {
                <div class="reader__chart">
                    <div class="chart"><ChartView chart={move |_| Some(chart.clone())} {window} revision=0 pins={figure.chart_pins.clone()} /></div>
                </div>
            }
            if let Some(logs) = &figure.logs {
                <div class="reader__logs">
                    <LogsPanel run={logs.run.clone()} staging={logs.staging.clone()} revision=0 setting={Setting::Near} width_px={logs.width_px} />
                </div>
            }
        </>
    }
}

/// Inserts `svg` once the element is near the viewport, or printing begins. This bypasses Yew, whose render might come
/// too late for the print.
fn draw_when_needed(stage: Element, svg: Rc<str>) -> Vec<EventListener> {
    let window = web_sys::window().expect("a page has a window");
    let is_drawn = Cell::new(false);
    let draw = Rc::new(move |is_printing: bool| {
        if !is_drawn.get() && (is_printing || is_near(&stage)) {
            is_drawn.set(true);
            stage.set_inner_html(&svg);
        }
    });
    draw(false);
    let viewport_listeners = ["scroll", "resize"].map(|name| {
        let draw = draw.clone();
        EventListener::new(&window, name, move |_| draw(false))
    });
    viewport_listeners.into_iter().chain(printing::listen(draw)).collect()
}

fn is_near(element: &Element) -> bool {
    let height = web_sys::window().and_then(|window| window.inner_height().ok()?.as_f64()).unwrap_or_default();
    let area = element.get_bounding_client_rect();
    area.bottom() > -PRELOAD_DISTANCE && area.top() < height + PRELOAD_DISTANCE
}
