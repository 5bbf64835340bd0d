//! The list of the messages in flight, at the foot of the stage. Its height is fixed, and a button shows all of it.
//!
//! A *row* is the button for one group of messages. Rows flow like words into one or two *lines*.

use crate::i18n::{Lang, fill};
use crate::scene::{Point, Shape, width};
use crate::strings::PlayStrings;
use crate::ui::browser::animation::is_phone;
use crate::ui::browser::focus::is_on_page;
use crate::ui::browser::size::Watch;
use crate::ui::model::command::Command;
use kit::session::FlightRow;
use std::rc::Rc;
use yew::prelude::*;

/// The height of a line, and the width of a row without its text. Both must match `foot.css`.
const LINE_EM: f64 = 1.85;
const ROW_PADDING_EM: f64 = 3.0;
/// The width of the button for the other rows.
const MORE_EM: f64 = 3.4;
/// More rows than this are shown only on request, except on a phone, whose stage has little room for labels.
const UNFOLDED_MAX: usize = 8;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub rows: Rc<[FlightRow]>,
    pub has_periodic: bool,
    /// Whether the list expands by itself when its rows do not fit, covering what is below it.
    pub unfolds: bool,
    /// True in presenter mode, whose font is larger, and when the repairs take the room of a phone's second line.
    pub has_one_line: bool,
    pub lang: Lang,
    pub on: Callback<Command>,
}

#[component]
pub fn InFlight(props: &Props) -> Html {
    let strings = PlayStrings::of(props.lang);
    let (element, size) = (use_node_ref(), use_state_eq(Point::default));
    // Whether the reader has opened or closed the list; `None` until they press its button.
    let open_override = use_state_eq(|| None);
    let set_override = open_override.setter();
    use_effect_with(props.unfolds, move |_| set_override.set(None));
    let set_size = size.setter();
    use_effect_with(element.clone(), move |element| {
        let watch = element.cast().and_then(|it| Watch::new(it, Callback::from(move |size| set_size.set(size))));
        move || drop(watch)
    });
    let lines = if props.has_one_line || !is_phone() { 1 } else { 2 };
    // The element is `lines * LINE_EM` high, so its aspect ratio gives its width in em.
    let width_em = size.x / size.y.max(1.0) * f64::from(lines) * LINE_EM;
    let (fitting, is_truncated) = fit(&props.rows, width_em, lines);
    let hidden: usize = props.rows[fitting..].iter().map(|row| row.messages.len()).sum();
    let is_measured = size.x > 0.0;
    let overflows = is_measured && (hidden > 0 || is_truncated);
    let is_open =
        open_override.unwrap_or(props.unfolds && overflows && (is_phone() || props.rows.len() <= UNFOLDED_MAX));
    let shown = if is_open { &props.rows[..] } else { &props.rows[..fitting] };

    // Pause while a row has keyboard focus: delivering its messages would remove the row and lose the focus.
    let on = props.on.clone();
    let onfocusin = move |_| {
        if is_on_page(".in-flight__row:focus-visible") {
            on.emit(Command::PauseUntilAct);
        }
    };
    let toggle_label = if is_open {
        "−".to_owned()
    } else if hidden > 0 {
        format!("+{hidden}")
    } else {
        "…".to_owned()
    };
    html! {
        <div ref={element} class="in-flight" role="group" aria-label={strings.in_flight} translate="no" {onfocusin}>
            <div class={classes!("in-flight__rows", is_open.then_some("in-flight__rows--all"))}>
                <>{ for shown.iter().map(|it| row(it, &props.on)) }</>
                if props.rows.is_empty() { <p>{ if props.has_periodic { strings.only_periodic } else { strings.none_in_flight } }</p> }
            </div>
            if hidden > 0 || is_truncated || is_open {
                <button type="button" class="in-flight__more" data-role="all-in-flight" aria-expanded={is_open.to_string()}
                    aria-label={fill(strings.all_in_flight, &[&toggle_label])} onclick={move |_| open_override.set(Some(!is_open))}>{ toggle_label }</button>
            }
        </div>
    }
}

/// How many rows fit into so many lines of this width, and whether one of those is wider than its line.
fn fit(rows: &[FlightRow], width_em: f64, lines: u8) -> (usize, bool) {
    let width_em = width_em - MORE_EM;
    let (mut line, mut used_em, mut is_truncated) = (1, 0.0, false);
    for (count, row) in rows.iter().enumerate() {
        // At a font size of 1, widths are in em.
        let row_em = width(&row.label, 1.0) + width(&row.routes, 1.0) + ROW_PADDING_EM;
        if count > 0 && used_em + row_em > width_em {
            (line, used_em) = (line + 1, 0.0);
        }
        if line > lines {
            return (count, is_truncated);
        }
        used_em += row_em;
        is_truncated |= row_em > width_em + MORE_EM;
    }
    (rows.len(), is_truncated)
}

fn row(row: &FlightRow, on: &Callback<Command>) -> Html {
    let shape = match row.glyph.shape {
        Shape::Pill => "message--pill",
        Shape::Circle => "token--round",
        Shape::Square => "token--square",
        Shape::Hexagon => "token--hexagon",
        Shape::Diamond | Shape::Triangle => "token--diamond",
    };
    let class =
        classes!("token", shape, format!("tint-{}", row.glyph.tint.0), row.is_answer.then_some("token--answer"));
    let press = Command::PressInFlightRow(row.messages.clone(), format!("{} · {}", row.label, row.routes));
    html! {
        <button type="button" class="in-flight__row" data-role="in-flight" onclick={on.reform(move |_| press.clone())}>
            <b {class}><span>{ &row.label }</span></b>{ " " }<span>{ &row.routes }</span>
        </button>
    }
}
