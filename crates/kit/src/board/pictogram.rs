//! Pictograms, from Lucide.

use super::svg::{Svg, at, coordinates};
use crate::scene::{Pictogram, Point, decimal};
use icondata_lu as lucide;

/// The side of the grid that Lucide draws on.
const GRID: f64 = 24.0;

pub fn strokes(pictogram: Pictogram) -> &'static str {
    match pictogram {
        Pictogram::Person => lucide::LuUser.data,
        Pictogram::Laptop => lucide::LuLaptop.data,
        Pictogram::Server => lucide::LuServer.data,
        Pictogram::Disk => lucide::LuDatabase.data,
        Pictogram::Balancer => lucide::LuSplit.data,
        Pictogram::Monitor => lucide::LuActivity.data,
        Pictogram::Bell => lucide::LuBell.data,
        Pictogram::Lock => lucide::LuLock.data,
        Pictogram::Bank => lucide::LuLandmark.data,
        Pictogram::Globe => lucide::LuGlobe.data,
        Pictogram::Book => lucide::LuBookText.data,
        Pictogram::Signpost => lucide::LuSignpost.data,
        Pictogram::Coordinator => lucide::LuNetwork.data,
        Pictogram::Worker => lucide::LuCog.data,
        Pictogram::Shield => lucide::LuShieldCheck.data,
        Pictogram::Ballot => lucide::LuVote.data,
        Pictogram::Processor => lucide::LuCpu.data,
        Pictogram::Flag => lucide::LuFlag.data,
        Pictogram::Megaphone => lucide::LuMegaphone.data,
        Pictogram::Eye => lucide::LuEye.data,
    }
}

/// The mark of the role that matters most.
pub(crate) fn crown() -> &'static str {
    lucide::LuCrown.data
}

impl Svg {
    pub fn pictogram(&mut self, class: &str, strokes: &str, middle: Point, side: f64) {
        let corner = coordinates(at(middle.x - side / 2.0, middle.y - side / 2.0));
        let scale = decimal(side / GRID, 3);
        self.text +=
            &format!("<g class=\"pictogram {class}\" transform=\"translate({corner}) scale({scale})\">{strokes}</g>");
    }
}
