//! Inspects a finished board. Tests use this to find overlapping or clipped text, and the tab *Reading* to render
//! static figures.
//!
//! The board's `room` records what was drawn: each text with its box (`text_boxes`), other occupied areas (`taken`),
//! and the items that found no space (`missing`).

use super::Board;
use super::room::Target;
use super::svg::{Svg, coordinates, grown, joined, px};
use crate::scene::Area;
use engine::sim::{Micros, NodeId};

/// Two boxes may overlap by this many pixels without counting as a flaw.
const TOLERANCE: f64 = 1.0;

impl Board {
    /// Describes each layout problem: items that did not fit, text beyond the edge, and overlapping text.
    pub fn flaws(&self) -> Vec<String> {
        let (room, mut flaws) = (&self.room, self.room.missing.clone());
        for (k, (area, words)) in room.text_boxes.iter().enumerate() {
            let area = grown(*area, -TOLERANCE);
            if !room.is_on_stage(area) {
                flaws.push(format!("“{words}” is beyond the edge"));
            }
            let overlapping = room.text_boxes[..k].iter().filter(|(other, _)| other.meets(&area));
            flaws.extend(overlapping.map(|(_, other)| format!("“{words}” meets “{other}”")));
        }
        flaws
    }

    /// Whether a node's fact has a row or a callout.
    pub fn draws_fact(&self, node: NodeId, fact: &'static str) -> bool {
        self.room.area_of(Target::Fact(node, fact)).is_some()
    }

    /// The texts that a message covers at the time `now`, apart from its own label.
    pub fn covered_words(&self, now: Micros) -> Vec<&str> {
        let mut covered = Vec::new();
        for (at, sprite) in self.places(now).into_iter().zip(&self.sprites) {
            let area = grown(Area { at, size: sprite.look.size() }, -TOLERANCE);
            // The message is drawn here only to find out which texts are its own.
            let mut own = Svg::default();
            sprite.look.draw(&mut own, at);
            let overlapping = self.room.text_boxes.iter().filter(|(text_area, _)| text_area.meets(&area));
            let of_others = overlapping.filter(|text_box| !own.text_boxes.contains(text_box));
            covered.extend(of_others.map(|(_, text)| text.as_str()));
        }
        covered
    }

    /// Every text on the board.
    pub fn words(&self) -> impl Iterator<Item = &str> {
        self.room.text_boxes.iter().map(|(_, words)| words.as_str())
    }

    /// The bounding box of the plates and texts.
    pub fn drawing(&self) -> Option<Area> {
        let text_boxes = self.room.text_boxes.iter().map(|(area, _)| *area);
        text_boxes.chain(self.room.taken.iter().copied()).reduce(joined)
    }

    /// The board at the time `now`, as a static `svg` element. It needs the page's style sheets.
    pub fn still(&self, now: Micros) -> String {
        let group = |class: &str, markup: &str| format!("<g class=\"{class}\">{markup}</g>");
        let links = self.links.iter().map(|(class, markup)| group(class, markup));
        let nodes = self.figures.iter().map(|node| group(&node.class, &node.markup));
        let messages = self.places(now).into_iter().map(coordinates).zip(&self.sprites).map(|(place, sprite)| {
            let drawn = group(&sprite.look.class(), &sprite.look.markup());
            format!("<g transform=\"translate({place})\">{drawn}</g>")
        });
        let layers = [
            group("backdrop", &self.backdrop),
            group("ground", &self.ground),
            group("lamps", &self.lamps),
            group("links", &links.collect::<String>()),
            group("trails", &self.trails),
            group("flights", &self.flights.shared),
            group("flights", &self.flights.own),
            group("nodes", &nodes.collect::<String>()),
            group("flights", &self.flights.over_plates),
            group("messages", &messages.collect::<String>()),
            group("notes", &self.notes),
        ];
        let (width, height, layers) = (px(self.size.x), px(self.size.y), layers.concat());
        format!(
            "<svg class=\"stage__svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">{layers}</svg>"
        )
    }
}
