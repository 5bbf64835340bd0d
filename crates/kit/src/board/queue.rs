//! Draws a queue as tiles, one for each call. They move up in columns, from left to right, to the workers.

use super::svg::{Font, Svg, area, at, coordinates, corner, grown, px, segment};
use crate::scene::{Area, Point, Queue, QueuedCall};
use engine::i18n::Lang;

/// The distances from one tile to the next. The first is taken at which all fit.
const PITCHES: [f64; 7] = [26.0, 21.0, 17.0, 13.0, 10.0, 7.0, 4.0];
/// The tiles keep their size until there are this many, so that a queue is seen to grow: with workers, and without.
const USUAL_MAX: (usize, usize) = (80, 12);
/// A tile's side, as a share of the pitch.
const TILE_SHARE: f64 = 0.78;
const LEGEND_HEIGHT: f64 = 22.0;
const LEGEND_TILE: f64 = 11.0;
const WORKER_PITCH_MAX: f64 = 40.0;
const GAP: f64 = 6.0;
/// It must match the dashes of `.pile` in the style sheet.
const BRICK: Point = Point { x: 16.0, y: 9.0 };

/// Each kind of call has a shape of its own, and not only a colour: a square, a diamond, and an empty square.
const KINDS: [(QueuedCall, &str, &str, &str); 3] = [
    (QueuedCall::First, "tiles tiles--first", "first attempt", "首次尝试"),
    (QueuedCall::Retry, "tiles tiles--retry", "retry", "重试"),
    (QueuedCall::Abandoned, "tiles tiles--abandoned", "client has given up", "客户端已放弃"),
];

struct Tile {
    call: QueuedCall,
    middle: Point,
    side: f64,
}

/// Draws the queue, its workers and its legend into `room`.
pub fn draw(svg: &mut Svg, queue: &Queue, mut room: Area, font: Font, lang: Lang) {
    let (mut tiles, left) = (Vec::new(), corner(room).x);
    let has_workers = !queue.workers.is_empty();
    if has_workers {
        room = area(left, room.at.y - LEGEND_HEIGHT / 2.0, room.size.x, room.size.y - LEGEND_HEIGHT);
        let legend_y = room.at.y + (room.size.y + LEGEND_HEIGHT) / 2.0;
        let width = workers(svg, &mut tiles, &queue.workers, room) + GAP;
        legend(svg, &mut tiles, area(left, legend_y, room.size.x, LEGEND_HEIGHT), font, lang);
        room = area(left, room.at.y, room.size.x - width, room.size.y);
    }
    svg.rect("queue__lane", room, 5.0);
    let room = grown(room, -2.0);
    let count = queue.waiting.len().max(if has_workers { USUAL_MAX.0 } else { USUAL_MAX.1 });
    let grid = |pitch: f64| ((room.size.x / pitch) as usize, ((room.size.y / pitch) as usize).max(1));
    let fits = |pitch: &f64| *pitch <= room.size.y && grid(*pitch).0 * grid(*pitch).1 >= count;
    let pitch = PITCHES.into_iter().find(fits).unwrap_or(PITCHES[PITCHES.len() - 1]);
    let (columns, rows) = grid(pitch);
    for (index, &call) in queue.waiting.iter().enumerate().take(columns * rows) {
        let x = corner(room).x + room.size.x - pitch * ((index / rows) as f64 + 0.5);
        let y = room.at.y + pitch * ((index % rows) as f64 + 0.5 - rows as f64 / 2.0);
        tiles.push(Tile { call, middle: at(x, y), side: pitch * TILE_SHARE });
    }
    for (call, class, ..) in KINDS {
        svg.path(class, &String::from_iter(tiles.iter().filter(|tile| tile.call == call).map(outline)));
    }
}

/// Draws a box for each worker at the right end of `room`, in columns. Returns their width.
fn workers(svg: &mut Svg, tiles: &mut Vec<Tile>, workers: &[Option<QueuedCall>], room: Area) -> f64 {
    let rows = (libm::ceil(libm::sqrt(workers.len() as f64)) as usize).max(1);
    let pitch = (room.size.y / rows as f64).min(WORKER_PITCH_MAX);
    for (index, call) in workers.iter().enumerate() {
        let x = corner(room).x + room.size.x - pitch * ((index / rows) as f64 + 0.5);
        let middle = at(x, room.at.y + pitch * ((index % rows) as f64 + 0.5 - rows as f64 / 2.0));
        svg.rect("queue__worker", Area { at: middle, size: at(pitch - 3.0, pitch - 3.0) }, 5.0);
        tiles.extend(call.map(|call| Tile { call, middle, side: pitch * 0.5 }));
    }
    pitch * workers.len().div_ceil(rows) as f64
}

/// Names the kinds of call from the left, and the workers at the right end if there is room.
fn legend(svg: &mut Svg, tiles: &mut Vec<Tile>, line: Area, font: Font, lang: Lang) {
    let (mut x, right) = (corner(line).x, corner(line).x + line.size.x);
    for (call, _, en, zh) in KINDS {
        if x + LEGEND_TILE + GAP + font.width(lang.pick(en, zh)) <= right {
            tiles.push(Tile { call, middle: at(x + LEGEND_TILE / 2.0, line.at.y), side: LEGEND_TILE });
            x += LEGEND_TILE + GAP;
            x += svg.words("fact__label", at(x, line.at.y), font, lang.pick(en, zh)) + 2.0 * GAP;
        }
    }
    let name = lang.pick("being served", "正在处理");
    if x + font.width(name) <= right {
        svg.words("fact__label", at(right - font.width(name), line.at.y), font, name);
    }
}

fn outline(&Tile { call, middle, side }: &Tile) -> String {
    if call == QueuedCall::Retry {
        let reach = side * 0.62;
        let (top, reach) = (coordinates(at(middle.x, middle.y - reach)), px(reach));
        return format!("M{top}l{reach} {reach} -{reach} {reach} -{reach} -{reach}z");
    }
    let (start, side) = (coordinates(at(middle.x - side / 2.0, middle.y - side / 2.0)), px(side));
    format!("M{start}h{side}v{side}h-{side}z")
}

/// Draws a queue behind a plate's text: one brick for each call, from the bottom up, until the plate is full.
pub(crate) fn draw_pile(svg: &mut Svg, queue: &Queue, plate: Area) {
    let (side_margins, top_margin, bottom_margin) = (8.0, 6.0, 7.0);
    // Each row of bricks is one dashed line.
    let in_row = f64::from(((plate.size.x - side_margins) / BRICK.x) as u8);
    let mut begin = at(plate.at.x - in_row * BRICK.x / 2.0 + 1.0, corner(plate).y + plate.size.y - bottom_margin);
    let mut bricks = queue.waiting.len() as f64;
    while bricks > 0.0 && begin.y > corner(plate).y + top_margin {
        let end = at(begin.x + bricks.min(in_row) * BRICK.x - 1.0, begin.y);
        svg.path("pile", &segment(begin, end));
        bricks -= in_row;
        begin.y -= BRICK.y;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use QueuedCall::*;

    /// The x at which each tile of a kind begins.
    fn starts(svg: &Svg, kind: &str) -> Vec<f64> {
        let data = svg.text.split_once(&format!("tiles--{kind}\" d=\"")).unwrap().1.split('"').next().unwrap();
        data.split('M').skip(1).map(|tile| tile.split([' ', ',']).next().unwrap().parse().unwrap()).collect()
    }

    #[test]
    fn every_call_has_a_tile_inside_the_room_and_the_oldest_are_next_to_the_workers() {
        for (width, height, count) in [(540.0, 150.0, 24), (340.0, 75.0, 24), (340.0, 75.0, 110)] {
            let waiting = [Abandoned, Retry, First].into_iter().flat_map(|call| vec![call; count]).collect();
            let (mut svg, queue) = (Svg::default(), Queue { waiting, workers: vec![Some(Abandoned), None] });
            draw(&mut svg, &queue, area(0.0, height / 2.0, width, height), Font::plain(13.0), Lang::En);
            // Each kind has one more tile in the legend, and the worker's comes first.
            let [abandoned, retries, first] = ["abandoned", "retry", "first"].map(|kind| starts(&svg, kind));
            assert_eq!([abandoned.len(), retries.len(), first.len()], [count + 2, count + 1, count + 1]);
            let order = [abandoned[0], abandoned[2], retries[1], first[1], first[count]];
            assert!(order.is_sorted_by(|a, b| a > b) && order[0] < width && order[4] >= 0.0, "{order:?}");
        }
    }
}
