//! The icons of parts and incidents, and the colours that the parts have on the stage.

use crate::lessons::design::scorecard::Incident;
use crate::ui::model::design::part::Part;
use crate::ui::widgets::icons::{Sign, icon, strokes};
use yew::prelude::*;

const CACHE: &str = "M7 7h10v10H7zM10.5 10.5h3v3h-3zM10 4v3M14 4v3M10 17v3M14 17v3M4 10h3M4 14h3M17 10h3M17 14h3";
const PULSE: &str = "M3 12h4l3-7 4 14 3-7h4";
const BUILDING: &str = "M4 20h16M6 20V5h8v15M14 10h4v10M9 9h2M9 12.5h2M9 16h2";

pub fn tint(part: Part) -> &'static str {
    match part {
        Part::Server(_) => "tint-3",
        Part::Cache(_) => "tint-4",
        Part::Database | Part::Standby | Part::ThirdCopy => "tint-5",
        Part::Provider => "tint-7",
        _ => "tint-0",
    }
}

pub fn part(part: Part) -> Html {
    let drawn = match part {
        Part::Users => strokes("M12 4.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7M5.5 20c0-7 13-7 13 0"),
        Part::Balancer => strokes("M12 20v-8L5 5M12 12l7-7M5 9.5V5h4.5M19 9.5V5h-4.5"),
        Part::Provider => strokes("M4 9l8-5 8 5zM4 20h16M7 12v5M12 12v5M17 12v5"),
        Part::Server(_) => strokes("M4 5h16v6H4zM4 13h16v6H4zM7.5 8h.01M7.5 16h.01"),
        Part::Cache(_) => strokes(CACHE),
        Part::Database | Part::Standby | Part::ThirdCopy => icon(Sign::Disk),
        Part::Monitor => strokes(PULSE),
        Part::Backup => strokes("M6 18V6q0-2 2-2h10v16H8q-2 0-2-2t2-2h10M10 8h5M10 11.5h5"),
        Part::ZoneB | Part::ZoneC => strokes(BUILDING),
    };
    html! { <span class="disc">{ drawn }</span> }
}

pub fn incident(incident: Incident) -> Html {
    match incident {
        Incident::Server => icon(Sign::Fault),
        Incident::Loss => icon(Sign::Drop),
        Incident::Provider => icon(Sign::Hourglass),
        Incident::Cache => strokes(CACHE),
        Incident::Database => icon(Sign::Disk),
        Incident::Deletion => strokes("M4.5 7h15M9.5 7V4.5h5V7M6.5 7l1 13h9l1-13"),
        Incident::Zone => strokes(BUILDING),
        Incident::Split => icon(Sign::Scissors),
        Incident::Monitor => strokes(PULSE),
        Incident::Calm => strokes("M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8M12 3v2M12 19v2M3 12h2M19 12h2"),
        Incident::Rush => strokes("M4 18l6-6 3 3 7-8M15 7h5v5"),
        Incident::Cards => strokes("M3.5 6h17v12h-17zM3.5 10h17M7 14.5h4"),
        Incident::Spares => icon(Sign::Copy),
        Incident::Encore => icon(Sign::Restart),
    }
}
