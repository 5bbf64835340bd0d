//! Draws a node as a plate: a box with a header (icon, kind and name, such as "Server S1") and a row for each fact.
//! Small badges, called tabs, show its role on the top edge and its faults on the bottom edge.
//!
//! The header and the rows each have a few arrangements, chosen by the plate's size. All lengths are in pixels.
//!
//! A fact's value is a list of *pieces*: text, chips, log cells, dots or a timer. A *large* plate has bigger letters,
//! and a *stacked* one has each value below its label. A node is *unzoned* if its lesson put it in no zone.

use super::layout::NodeBox;
use super::pictogram::{crown, strokes};
use super::staging::Plate;
use super::svg::{
    CHIP_PADDING, Font, Svg, area, arrowhead, at, chip_width, coordinates, corner, cross, joined, px, segment, tinted,
};
use super::{Showing, queue, time_left};
use crate::scene::{Area, Cell, Fact, Pictogram, Piece, Point, Queue, SceneNode, Shape, TimerArc, Vital, decimal};
use engine::i18n::Lang;

/// The room between two pieces of a value.
const GAP: f64 = 5.0;
/// How far dots are apart, where there is room.
const DOT_SPACING: f64 = 15.0;
/// The shortest bar of a timer.
const BAR_MIN: f64 = 24.0;
/// How wide a tab may be on a narrower plate without a zone.
const TAB_MAX: f64 = 130.0;

const CORNER_RADIUS: f64 = 11.0;
const HIGHLIGHT_CORNER_RADIUS: f64 = 5.0;
/// From this width on, a plate has more padding, and a server's header is larger.
const WIDE_MIN: f64 = 160.0;
/// In a wider row, a value at the right end would be too far from its label.
const ALIGNED_WIDTH_MAX: f64 = 400.0;
/// From the top of a plate to the middle of the line with its name.
const NAME_Y: f64 = 22.0;
const COMPACT_NAME_Y: f64 = 15.0;
const DOT_SPACING_MIN: f64 = 9.0;
const CELL_WIDTH_MIN: f64 = 20.0;
/// How much wider and higher a log's cell is than its text.
const CELL_PADDING: f64 = 7.0;
const CELL_GAP: f64 = 2.0;

/// A node as SVG, and where its parts are.
#[derive(Default)]
pub struct Drawn {
    pub svg: Svg,
    pub facts: Vec<(&'static str, Area)>,
    /// The role and the faults, which reach over the plate's edge.
    pub tabs: Vec<Area>,
    pub arcs: Vec<TimerArc>,
    pub countdowns: Vec<TimerArc>,
}

impl Drawn {
    /// A timer as a circle that runs out.
    pub fn ring(&mut self, middle: Point, radius: f64, timer: TimerArc, showing: Showing<'_>) {
        let (top, size) = (at(middle.x, middle.y - radius), px(radius));
        // An SVG arc cannot end where it begins, so the circle has a tiny gap.
        let end = coordinates(at(top.x - 0.1, top.y));
        self.arc("arc", &format!("M{}A{size} {size} 0 1 1 {end}", coordinates(top)), timer, showing);
    }

    /// Draws a path that shortens as a timer runs out. While the run plays, the page's painter animates its length.
    fn arc(&mut self, class: &str, data: &str, timer: TimerArc, showing: Showing<'_>) {
        let left = decimal(if showing.resting { timer.left(showing.now) } else { 1.0 }, 4);
        self.svg.text +=
            &format!("<path class=\"{class}\" d=\"{data}\" pathLength=\"1\" stroke-dasharray=\"{left} 2\"/>");
        self.arcs.push(timer);
    }
}

pub fn class(node: &SceneNode, node_box: NodeBox) -> String {
    let mut class = tinted("node", node.glance.tint);
    for (applies, more) in [
        (node.vital == Vital::Up, " node--up"),
        (node.vital == Vital::Paused, " node--paused"),
        (node.vital == Vital::Down, " node--down"),
        (node.lying, " node--lying"),
        (node.glance.crowned, " node--crowned"),
        (node_box.is_dot(), " node--dot"),
    ] {
        class += if applies { more } else { "" };
    }
    class
}

/// A dot that is at least this wide shows the node's name.
const NAMED_DOT_MIN: f64 = 28.0;
const ICON_DOT_MIN: f64 = 18.0;

/// The node's kind, state and facts in one line.
pub(crate) fn screen_reader_text(node: &SceneNode, plate: &Plate, lang: Lang) -> String {
    let mut words = format!("{} {}", plate.kind.noun, node.words);
    for fact in &plate.facts {
        let value = fact.value_in_words();
        let line = [fact.label, &value].join(" ");
        // Skips facts that have no text, or that the node's own description already contains.
        if !value.is_empty() && !words.contains(line.trim()) {
            words = words + lang.pick(", ", "，") + line.trim();
        }
    }
    words
}

fn padding(width: f64) -> f64 {
    match width {
        ..100.0 => 4.0,
        ..WIDE_MIN => 7.0,
        _ => 10.0,
    }
}

/// The width that a piece needs at least.
fn min_width(piece: &Piece, font: Font, font_size: f64) -> f64 {
    match piece {
        Piece::Words(words) | Piece::Good(words) | Piece::Bad(words) => font.width(words),
        Piece::Chip(words, _) => chip_width(font, words),
        Piece::Cells(cells, _) => cells.last().map_or(0.0, |cell| cell_width(cell, font_size)),
        Piece::Dots(dots) => DOT_SPACING_MIN * dots.len() as f64,
        Piece::Timer(_) => BAR_MIN + GAP + font.width("000 ms"),
    }
}

fn cell_width(cell: &Cell, font_size: f64) -> f64 {
    f64::max(Font::bold(font_size).width(&cell.label) + CELL_PADDING, CELL_WIDTH_MIN)
}

pub fn draw(
    node: &SceneNode,
    plate: &Plate,
    node_box: NodeBox,
    font_size: f64,
    is_pinned: &dyn Fn(&str) -> bool,
    has_changed: &dyn Fn(&str) -> bool,
    showing: Showing<'_>,
) -> Drawn {
    let drawn = Drawn::default();
    let mut pen = Pen { drawn, node, node_box, font_size, showing };
    if node_box.is_dot() {
        pen.dot(plate);
        return pen.drawn;
    }
    pen.drawn.svg.rect("node__shape", node_box.area, CORNER_RADIUS);
    let (queue, mut free_rows) = (
        plate.facts.iter().find_map(|fact| fact.queue.as_ref()),
        node_box.rows.saturating_sub(plate.facts.len() as u8),
    );
    // Workers need one row more, for the legend.
    if let Some(queue) = queue.filter(|queue| free_rows <= u8::from(!queue.workers.is_empty())) {
        free_rows = 0;
        queue::draw_pile(&mut pen.drawn.svg, queue, node_box.area);
    }
    if node.glance.crowned && node.vital != Vital::Down {
        pen.fill_header();
    }
    let has_role = pen.name_and_role(plate);
    if !has_role {
        pen.noun_and_name(plate);
    }
    // A fact that a card points at takes the place of one that it does not.
    let pinned = plate.facts.iter().filter(|fact| is_pinned(fact.id)).count();
    let mut spare_rows = usize::from(node_box.rows).saturating_sub(pinned);
    let mut take_spare_row = || spare_rows.checked_sub(1).map(|rest| spare_rows = rest).is_some();
    let shown = plate.facts.iter().filter(|fact| is_pinned(fact.id) || take_spare_row());
    let mut row = 0;
    for fact in shown.take(node_box.rows.into()) {
        if has_changed(fact.id) {
            pen.drawn.svg.rect("fact__changed", pen.row_area(row), HIGHLIGHT_CORNER_RADIUS);
        }
        pen.fact(fact, row);
        row += 1;
        if let Some(queue) = fact.queue.as_ref().filter(|_| free_rows > 0) {
            pen.queue(queue, row, free_rows);
            row += core::mem::take(&mut free_rows);
        }
    }
    pen.tabs(plate.kind.noun, has_role);
    pen.drawn
}

/// The state for drawing one node.
struct Pen<'a> {
    drawn: Drawn,
    node: &'a SceneNode,
    node_box: NodeBox,
    font_size: f64,
    showing: Showing<'a>,
}

impl Pen<'_> {
    fn padding(&self) -> f64 {
        match self.node_box.large {
            true => 16.0,
            false => padding(self.node_box.area.size.x),
        }
    }

    /// Draws a queue into `rows` rows from `first_row` on. They count as part of the fact that was drawn last.
    fn queue(&mut self, queue: &Queue, first_row: u8, rows: u8) {
        let ((left, right), height) = (self.content_edges(), self.node_box.row_height() * f64::from(rows));
        let room = area(left, self.row_top(first_row) + height / 2.0, right - left, height - 2.0);
        queue::draw(&mut self.drawn.svg, queue, room, Font::plain(self.font_size), self.showing.lang);
        if let Some((_, fact)) = self.drawn.facts.last_mut() {
            *fact = joined(*fact, room);
        }
    }

    fn row_top(&self, row: u8) -> f64 {
        corner(self.node_box.area).y + self.node_box.header_height() + self.node_box.row_height() * f64::from(row)
    }

    fn row_area(&self, row: u8) -> Area {
        let ((left, right), height) = (self.content_edges(), self.node_box.row_height());
        area(left - 3.0, self.row_top(row) + height / 2.0, right - left + 6.0, height - 1.0)
    }

    /// Draws the node as a dot. Outside a zone no caption says what it is, so it keeps its shape, and its name if that
    /// fits. Any other that is large enough has its icon.
    fn dot(&mut self, plate: &Plate) {
        let (node, area, svg) = (self.node, self.node_box.area, &mut self.drawn.svg);
        let (radius, is_unzoned) = (area.size.x / 2.0, self.node_box.stage_width_if_unzoned.is_some());
        match node.glance.shape {
            Shape::Square if is_unzoned => svg.rect("node__shape", area, 3.0),
            Shape::Triangle if is_unzoned => {
                let tip = at(area.at.x, area.at.y - radius);
                svg.path("node__shape", &arrowhead(area.at, tip, 1.8 * radius));
            }
            _ => svg.circle("node__shape", area.at, radius),
        }
        if node.vital == Vital::Down {
            svg.path("strike", &cross(area.at, radius * 0.7));
        } else if is_unzoned && area.size.x >= NAMED_DOT_MIN {
            svg.centred("node__noun", area.at, Font::bold(self.font_size), &node.name);
        } else if !is_unzoned && area.size.x >= ICON_DOT_MIN {
            svg.pictogram("", strokes(plate.kind.pictogram), area.at, radius * 1.25);
        }
    }

    /// The x at which a row's content starts, and the x at which it ends.
    fn content_edges(&self) -> (f64, f64) {
        let left = corner(self.node_box.area).x;
        (left + self.padding(), left + self.node_box.area.size.x - self.padding())
    }

    /// Fills the header with colour, to mark a leader or a similar role.
    fn fill_header(&mut self) {
        let (plate, height) = (self.node_box.area, self.node_box.header_height().min(self.node_box.area.size.y));
        let (left, top) = (corner(plate).x, corner(plate).y);
        self.drawn.svg.rect("node__head", area(left, top + height / 2.0, plate.size.x, height), CORNER_RADIUS);
        // If rows follow, a second rectangle squares off the header's lower corners.
        if self.node_box.rows > 0 {
            self.drawn.svg.rect("node__head", area(left, top + height - 6.0, plate.size.x, 12.0), 0.0);
        }
    }

    /// Draws a header such as "S1 leader" for a plain server. Returns false, and draws nothing, for other kinds of node
    /// or if it does not fit.
    fn name_and_role(&mut self, plate: &Plate) -> bool {
        let (left, right) = self.content_edges();
        let y = corner(self.node_box.area).y + if self.node_box.compact { COMPACT_NAME_Y } else { NAME_Y };
        let (name, role) = (&self.node.name, &self.node.glance.role);
        let growth = if self.node_box.area.size.x < WIDE_MIN || self.node_box.compact { 0.0 } else { 1.0 };
        let icon_radius = 10.0 + 4.0 * growth;
        let (bold, plain) = (Font::bold(self.font_size + 1.0 + 2.0 * growth), Font::plain(self.font_size + growth));
        let is_server = plate.kind.noun == self.showing.lang.pick("Server", "服务器")
            && (!role.is_empty() || self.node.vital == Vital::Down);
        let role = if self.node.vital == Vital::Down { "" } else { role };
        let begin = left + 2.0 * icon_radius + GAP;
        if !is_server
            || self.node_box.large
            || self.node_box.is_narrow()
            || begin + bold.width(name) + GAP + plain.width(role) > right + 2.0
        {
            return false;
        }
        self.draw_icon(plate, at(left + icon_radius, y), icon_radius);
        let after = begin + self.drawn.svg.words("node__noun", at(begin, y), bold, name) + GAP;
        self.drawn.svg.words("node__name node__role", at(after, y), plain, role);
        true
    }

    /// Draws a header such as "Client C1": in two lines on a large or narrow plate, otherwise in one.
    fn noun_and_name(&mut self, plate: &Plate) {
        let ((left, right), top) = (self.content_edges(), corner(self.node_box.area).y);
        let (noun, name) = (plate.kind.noun, self.node.name.as_str());
        let (bold, plain) = (Font::bold(self.font_size + 1.0), Font::plain(self.font_size + 1.0));
        let line_width = bold.width(noun) + GAP + plain.width(name);
        if self.node_box.large {
            // The icon is on the left, and beside it the noun is above the name.
            let (icon_radius, indent, noun_font) = (21.0, 54.0, Font::bold(20.0));
            let (noun_y, icon_y, name_y) = (top + 26.0, top + 36.0, top + 48.0);
            self.draw_icon(plate, at(left + icon_radius, icon_y), icon_radius);
            let svg = &mut self.drawn.svg;
            let noun = svg.truncate_to_fit(noun, noun_font, right - left - indent);
            svg.words("node__noun", at(left + indent, noun_y), noun_font, &noun);
            svg.words("node__name", at(left + indent, name_y), plain, name);
        } else if self.node_box.is_narrow() {
            // The icon and the name are centred, above the noun.
            let (icon_radius, icon_with_gap) = (11.0, 26.0);
            let (name_y, noun_y) = (top + NAME_Y, top + 42.0);
            let (bold, plain) = (Font::bold(self.font_size), Font::plain(self.font_size));
            let has_icon =
                icon_with_gap + bold.width(name) <= right - left || self.node_box.stage_width_if_unzoned.is_some();
            let indent = if has_icon { icon_with_gap } else { 0.0 };
            let begin = self.node_box.area.at.x - (indent + bold.width(name)) / 2.0;
            if has_icon {
                self.draw_icon(plate, at(begin + icon_radius, name_y), icon_radius);
            }
            let svg = &mut self.drawn.svg;
            svg.words("node__name node__name--alone", at(begin + indent, name_y), bold, name);
            let noun = svg.truncate_to_fit(noun, plain, right - left + 4.0);
            svg.centred("node__noun", at(self.node_box.area.at.x, noun_y), plain, &noun);
        } else {
            // One line, with the largest icon that fits. Radius zero means no icon.
            let (largest, y) = if self.node_box.compact { (10.0, top + COMPACT_NAME_Y) } else { (14.0, top + 24.0) };
            let icon_radii = [largest, 10.0, 0.0].into_iter();
            let mut fitting = icon_radii.filter(|radius| 2.0 * radius + GAP + line_width <= right - left);
            let radius = fitting.next().unwrap_or(0.0);
            let mut x = left;
            if radius > 0.0 {
                self.draw_icon(plate, at(left + radius, y), radius);
                x += 2.0 * radius + GAP;
            }
            let svg = &mut self.drawn.svg;
            let noun = svg.truncate_to_fit(noun, bold, right - x - GAP - plain.width(name));
            x += svg.words("node__noun", at(x, y), bold, &noun) + GAP;
            svg.words("node__name", at(x, y), plain, name);
        }
    }

    /// Draws the icon. The node's timer becomes a ring round it, unless a fact shows a timer as a bar.
    fn draw_icon(&mut self, plate: &Plate, middle: Point, radius: f64) {
        let mut pieces = plate.facts.iter().flat_map(|fact| &fact.value);
        let has_bar = pieces.any(|piece| matches!(piece, Piece::Timer(_)));
        let svg = &mut self.drawn.svg;
        svg.circle("node__emblem", middle, radius);
        let (class, strokes) = match self.node.glance.crowned {
            true => ("crown", crown()),
            false => ("", strokes(plate.kind.pictogram)),
        };
        svg.pictogram(class, strokes, middle, radius * 1.25);
        if let Some(arc) = self.node.arc.filter(|_| !has_bar && self.node.vital != Vital::Down) {
            self.drawn.ring(middle, radius, arc, self.showing);
        }
    }

    /// Draws a row: a disk icon if the fact is durable, its label, and its value. Large and stacked plates put the
    /// value below the label. Others use one line, and drop the label if both do not fit.
    fn fact(&mut self, fact: &Fact, row: u8) {
        // From the top of the row to the middle of each of its two lines.
        let (large_label_y, large_value_y) = (14.0, 38.0);
        let (stacked_label_y, stacked_value_y) = (9.0, 27.0);
        let ((left, right), top, row_area) = (self.content_edges(), self.row_top(row), self.row_area(row));
        self.drawn.facts.push((fact.id, row_area));
        let plain = Font::plain(self.font_size);
        let mut label = fact.label.to_owned();
        let (mut x, mut y) = (left, row_area.at.y);
        let disk_width = if fact.durable { self.font_size + 4.0 } else { 0.0 };
        let font = Font::bold(self.font_size + if self.node_box.large { 3.0 } else { 0.0 });
        let value_width: f64 = fact.value.iter().map(|piece| min_width(piece, font, self.font_size) + GAP).sum();
        if self.node_box.large {
            y = top + large_label_y;
            label += if fact.durable { self.showing.lang.pick(" · on disk", " · 已存盘") } else { "" };
        } else if self.node_box.stacked {
            (x, y) = (left.max(row_area.at.x - plain.width(&label) / 2.0), top + stacked_label_y);
        } else if !label.is_empty() && disk_width + plain.width(&label) + value_width > right - left + 0.5 {
            self.drawn.svg.cut.push(core::mem::take(&mut label));
        }
        let svg = &mut self.drawn.svg;
        svg.open("fact");
        if fact.durable
            && !self.node_box.stacked
            && (self.node_box.large || disk_width + value_width - GAP <= right - left)
        {
            let middle = at(x + self.font_size / 2.0, y);
            svg.pictogram("fact__disk", strokes(Pictogram::Disk), middle, self.font_size);
            x += disk_width;
        }
        if !label.is_empty() {
            let label = svg.truncate_to_fit(&label, plain, right - x);
            x += svg.words("fact__label", at(x, y), plain, &label) + GAP;
        }
        let fills_row = |piece: &Piece| matches!(piece, Piece::Timer(_) | Piece::Cells(..) | Piece::Dots(_));
        if self.node_box.large {
            (x, y) = (left, top + large_value_y);
        } else if self.node_box.stacked {
            (x, y) = (left.max(row_area.at.x - (value_width - GAP) / 2.0), top + stacked_value_y);
        } else if !fact.label.is_empty() && !fact.value.iter().any(fills_row) && right - left < ALIGNED_WIDTH_MAX {
            // A labelled value of fixed width is right-aligned.
            x = x.max(right - value_width + GAP);
        }
        // Each piece may use all the width that the later pieces do not need.
        let mut later_width = value_width;
        for piece in &fact.value {
            let piece_width = min_width(piece, font, self.font_size);
            later_width -= piece_width + GAP;
            let room = f64::max(right - x - later_width, piece_width.min(right - x));
            x += self.piece(piece, at(x, y), font, room) + GAP;
        }
        self.drawn.svg.close();
    }

    /// Draws a piece, and gives its width.
    fn piece(&mut self, piece: &Piece, begin: Point, font: Font, room: f64) -> f64 {
        let svg = &mut self.drawn.svg;
        let mut draw_text = |class, words: &str| {
            let words = svg.truncate_to_fit(words, font, room);
            svg.words(class, begin, font, &words)
        };
        match piece {
            Piece::Words(words) => draw_text("node__badge", words),
            Piece::Good(words) => draw_text("fact__good", words),
            Piece::Bad(words) => draw_text("fact__bad", words),
            Piece::Chip(words, tint) => {
                let words = svg.truncate_to_fit(words, font, room - CHIP_PADDING.x);
                svg.chip(&tinted("chip", *tint), begin, font, &words)
            }
            Piece::Cells(cells, before) => self.cells(cells, *before, begin, room),
            Piece::Dots(dots) => {
                let spacing = f64::min(DOT_SPACING, room / dots.len() as f64);
                for (k, dot) in dots.iter().enumerate() {
                    let class = if dot.filled { "dot dot--filled" } else { "dot" };
                    let middle = at(begin.x + spacing * (k as f64 + 0.5), begin.y);
                    svg.circle(&tinted(class, dot.tint), middle, f64::max(spacing * 0.33, 1.0));
                }
                spacing * dots.len() as f64
            }
            Piece::Timer(timer) => {
                let end = begin.x + room - font.width("000 ms");
                let bar = segment(begin, at(f64::max(end - GAP, begin.x), begin.y));
                svg.path("timer__track", &bar);
                let (now, resting) = (self.showing.now, self.showing.resting);
                let left = if resting { time_left(timer, now) } else { String::new() };
                svg.words("timer__left", at(end, begin.y), font, &left);
                self.drawn.countdowns.push(*timer);
                self.drawn.arc("arc timer__bar", &bar, *timer, self.showing);
                room
            }
        }
    }

    /// Draws as many of a log's last cells as fit, after "+N" for the earlier ones. Returns the width.
    fn cells(&mut self, cells: &[Cell], before: u32, begin: Point, room: f64) -> f64 {
        let (bold, plain) = (Font::bold(self.font_size), Font::plain(self.font_size));
        let more = |first: usize| match before as usize + first {
            0 => String::new(),
            count => format!("+{count} "),
        };
        let width =
            |first: usize| cells[first..].iter().map(|cell| cell_width(cell, self.font_size) + CELL_GAP).sum::<f64>();
        let fits = |first: &usize| plain.width(&more(*first)) + width(*first) <= room + CELL_GAP;
        let first = (0..cells.len()).find(fits);
        let mut x = begin.x;
        if let Some(more) = first.map(more).filter(|more| !more.is_empty()) {
            x += self.drawn.svg.words("strip__more", begin, plain, &more);
        }
        let first = first.unwrap_or(cells.len().saturating_sub(1));
        for (k, cell) in cells.iter().enumerate().skip(first) {
            let mut class = tinted(if cell.solid { "cell cell--solid" } else { "cell" }, cell.tint);
            if self.node.glance.strip_framed.map(usize::from) == Some(k) {
                class += " cell--framed";
            }
            let frame = area(x, begin.y, cell_width(cell, self.font_size).min(room), self.font_size + CELL_PADDING);
            let svg = &mut self.drawn.svg;
            let label = svg.truncate_to_fit(&cell.label, bold, room);
            svg.open(&class);
            svg.rect("", frame, 3.0);
            svg.centred("", frame.at, bold, &label);
            svg.close();
            x += frame.size.x + CELL_GAP;
        }
        x - begin.x
    }

    /// Draws the role on the top edge, unless the header has it, and the faults on the bottom edge.
    fn tabs(&mut self, noun: &str, has_role: bool) {
        let (plate, font) = (self.node_box.area, Font::bold(self.font_size));
        let (top, lang) = (corner(plate).y, self.showing.lang);
        let is_down = self.node.vital == Vital::Down;
        let role = &self.node.glance.role;
        let is_unzoned = self.node_box.stage_width_if_unzoned.is_some();
        // A lesson may give a role that only repeats the node's kind, for the glossary's sake. It gets no tab.
        let repeats = is_unzoned && role.eq_ignore_ascii_case(noun) && !self.node.glance.crowned;
        if !role.is_empty() && !is_down && !repeats && !has_role {
            self.tab("node__role", top - 1.0, font, role);
        }
        let mut signs = self.node.signs.clone();
        if is_down {
            signs.insert(0, lang.pick("crashed", "已崩溃").to_owned());
        }
        if !signs.is_empty() {
            let class = if is_down { "sign sign--down" } else { "sign" };
            let overhang = if is_unzoned && self.node_box.rows == 0 { 6.0 } else { 2.0 };
            self.tab(class, top + plate.size.y + overhang, font, &signs.join(" · "));
        }
    }

    /// Draws a badge near the plate's right end, or centred if it is too wide for that. On an unzoned plate it may be
    /// wider than the plate, and is kept within the stage.
    fn tab(&mut self, class: &str, y: f64, font: Font, words: &str) {
        let (plate, svg) = (self.node_box.area, &mut self.drawn.svg);

        let room = self.node_box.stage_width_if_unzoned.map_or(0.0, |_| TAB_MAX).max(plate.size.x);
        let words = svg.truncate_to_fit(words, font, room - 4.0);
        let width = chip_width(font, &words);
        let x = plate.at.x + f64::max((plate.size.x - width) / 2.0 - 10.0, 0.0);
        let x = self.node_box.stage_width_if_unzoned.map_or(x, |stage| x.max(width / 2.0).min(stage - width / 2.0));
        let tab = area(x - width / 2.0, y, width, font.size + 5.0);
        svg.open(class);
        svg.rect("", tab, 9.0);
        svg.centred("", at(x, y), font, &words);
        svg.close();
        self.drawn.tabs.push(tab);
    }
}
