//! What tests, and the figures of the tab *Reading*, ask of a board.

use super::Board;
use super::svg::{Svg, grown, joined, pair, px};
use crate::scene::Area;
use engine::sim::Micros;

impl Board {
    /// What had no room, what is cut off at the edge, and which words meet others.
    pub fn flaws(&self) -> Vec<String> {
        let (room, mut flaws) = (&self.room, self.room.missing.clone());
        for (k, (area, words)) in room.inks.iter().enumerate() {
            let area = grown(*area, -1.0);
            if !room.is_within(area) {
                flaws.push(format!("“{words}” is beyond the edge"));
            }
            let met = room.inks[..k].iter().filter(|(other, _)| other.meets(&area));
            flaws.extend(met.map(|(_, other)| format!("“{words}” meets “{other}”")));
        }
        flaws
    }

    /// The words that lie under a message other than their own, at this time.
    pub fn covered_words(&self, now: Micros) -> Vec<&str> {
        let mut covered = Vec::new();
        for (at, courier) in self.places(now).into_iter().zip(&self.couriers) {
            let (area, mut own) = (Area { at, size: courier.look.size() }, Svg::default());
            courier.look.draw(&mut own, at);
            let met = self.room.inks.iter().filter(|ink| ink.0.meets(&grown(area, -1.0)));
            covered.extend(met.filter(|ink| !own.inks.contains(ink)).map(|ink| &*ink.1));
        }
        covered
    }

    /// All words on it.
    pub fn words(&self) -> impl Iterator<Item = &str> {
        self.room.inks.iter().map(|(_, words)| words.as_str())
    }

    /// The smallest area that holds its plates and words.
    pub fn drawing(&self) -> Option<Area> {
        let inks = self.room.inks.iter().map(|(area, _)| *area);
        inks.chain(self.room.taken.iter().copied()).reduce(joined)
    }

    /// The whole of it as an `svg` element, at this time. It needs the page's style sheets.
    pub fn still(&self, now: Micros) -> String {
        let group = |class: &str, markup: &str| format!("<g class=\"{class}\">{markup}</g>");
        let links = self.links.iter().map(|(class, markup)| group(class, markup));
        let nodes = self.figures.iter().map(|node| group(&node.class, &node.markup));
        let messages = self.places(now).into_iter().map(pair).zip(&self.couriers).map(|(place, courier)| {
            let drawn = group(&courier.look.class(), &courier.look.markup());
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
