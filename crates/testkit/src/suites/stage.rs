//! Every story by *Continue* alone, and the stage at each of its cards: it can be read on a laptop, a phone and a
//! projector, in both languages.
//!
//! With `NETSPLIT_SHOTS=FOLDER` the cards are also written there as pages, to be looked at.

use super::drive::{SEEDS, open, walk};
use super::small_phones;
use super::story::tracks;
use super::visible::{Table, unseen};
use crate::seeds::share;
use crate::{Lack, Tested};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::board::{Board, Layout, Showing, Staging, joined};
use kit::scene::{ChartPlot, Glyph, Point};
use kit::session::{LogReader, ParamKind, Params, Session};
use std::path::Path;

/// The stage of a screen of 1366 by 768, of one of 390 by 844, and of a projector, before it is enlarged.
const SCREENS: [(&str, Point); 3] = [
    ("laptop", Point { x: 1006.0, y: 492.0 }),
    ("phone", Point { x: 390.0, y: 412.0 }),
    ("projector", Point { x: 900.0, y: 375.0 }),
];

pub(super) const PHONE_STAGE: Point = SCREENS[1].1;
/// The area of each whole screen of [`SCREENS`], in the same units as its stage.
const SCREEN_AREAS: [f64; 3] = [1366.0 * 768.0, 390.0 * 844.0, 900.0 * 506.0];

/// How much of the screen the drawing takes at least, at the median card.
const SHARE_MIN: f64 = 0.38;

/// The title and the HTML of a section of the prose; empty if there is none.
fn section(entry: &Tested, lang: Lang, name: &str) -> (&'static str, &'static str) {
    let found = entry.prose(lang).iter().find(|(id, ..)| *id == name);
    found.map_or(("", ""), |(_, title, html)| (*title, *html))
}

/// Whether a story shows the table of logs as its main picture.
fn has_table(run: &Session) -> bool {
    LogReader::about(run).is_some_and(|(_, is_usual)| is_usual)
}

pub(super) fn staging(entry: &Tested, run: &Session, card: Option<usize>, lang: Lang) -> Staging {
    let mut staging = run.staging(Micros::ZERO, card.map(|card| run.card(card, lang)), lang);
    if let Some(card) = card {
        staging.show_named(section(entry, lang, &format!("story.{}", run.story()[card].id)).1);
        if has_table(run) {
            staging.make_way_for_logs();
        }
    }
    staging
}

fn board(entry: &Tested, run: &Session, card: Option<usize>, lang: Lang, size: Point) -> Board {
    let (staging, mut layout) = (staging(entry, run, card, lang), Layout::default());
    layout.update(&staging, size);
    resting_board(entry, run, staging, &layout, lang)
}

pub(super) fn resting_board(entry: &Tested, run: &Session, staging: Staging, layout: &Layout, lang: Lang) -> Board {
    // A row of the legend begins with a message's letters, and ends with its name.
    let name_of = |glyph: &Glyph| {
        let mut legend = section(entry, lang, "legend").1.lines();
        let row = legend.find(|row| row.split('\t').next() == Some(glyph.letters));
        row?.rsplit('\t').next()
    };
    let showing = Showing { now: run.status().now, resting: true, lang, name_of: &name_of };
    Board::new(staging, layout, showing)
}

/// Whether a lesson lays out its own stage. Other lessons get a generic layout, which is checked less strictly.
fn has_zones(run: &Session) -> bool {
    !run.staging(Micros::ZERO, None, Lang::En).zones.is_empty()
}

/// Describes each chip (a value in a coloured box) that is in a card's text, but not in the stage's SVG.
fn missing_chips(html: &str, svg: &str) -> Vec<String> {
    // A chip is `<b class="chip TINT">TEXT</b>` in the prose, and a group with that tint and text in the SVG.
    let chips = html.split("<b class=\"chip ").skip(1);
    let chips = chips.filter_map(|rest| rest.split_once("</b>")?.0.split_once("\">"));
    let is_drawn = |(tint, words): &(&str, &str)| {
        let mut groups = svg.split("<g class=\"").filter_map(|group| group.split_once('"'));
        groups.any(|(class, rest)| class.ends_with(tint) && rest.contains(&format!(">{words}</text></g>")))
    };
    let missing = chips.filter(|chip| !is_drawn(chip));
    missing.map(|(tint, words)| format!("no chip “{words}” of {tint}")).collect()
}

/// The results of checking a lesson's cards on one screen, in one language.
struct ScreenReport {
    screen: usize,
    lang: Lang,
    /// How much of the screen the drawing takes at each card.
    shares: Vec<f64>,
    /// The cards and their drawings as HTML, for `NETSPLIT_SHOTS`.
    shots: String,
    flaws: Vec<String>,
}

impl ScreenReport {
    fn add_card(&mut self, entry: &Tested, run: &Session, card: usize, id: &str) {
        let ((screen, size), lang) = (SCREENS[self.screen], self.lang);
        // Beside the table or the chart, every screen has the stage of a phone.
        let charted = Vec::from_iter(run.card(card, lang).chart_pins().into_iter().flatten());
        let is_beside = has_table(run) || !charted.is_empty();
        for place in charted {
            let count = run.chart(lang).map_or(0, |chart| match chart.plot {
                ChartPlot::Lines(lines) => lines.len(),
                ChartPlot::Bars(bars) => bars.len(),
            });
            assert!(place < count, "{id} points at a line or bar that the chart lacks");
        }
        let board = board(entry, run, Some(card), lang, if is_beside { PHONE_STAGE } else { size });
        let (title, html) = section(entry, lang, &format!("story.{id}"));
        let still = board.still(run.status().now);
        self.shots += &format!(
            "<figure data-card=\"{id}\"><div class=\"stage\">{still}</div>\
             <figcaption class=\"prose\"><h2>{id}: {title}</h2>{html}</figcaption></figure>"
        );
        assert_eq!(board.figures.len(), run.nodes().len());
        entry.assert_has(Lack::Zones, has_zones(run));
        if has_zones(run) {
            let table = has_table(run).then(|| Table::of(run, card, lang));
            let unseen = unseen(html, &board, table.as_ref());
            let found = board.flaws().into_iter().chain(missing_chips(html, &still)).chain(unseen);
            let placed = |flaw| format!("{id}, {screen}, {}: {flaw}", lang.tag());
            self.flaws.extend(found.map(placed));
            // The drawing's bounding box includes the nodes that the card hides.
            let places = board.figures.iter().map(|it| it.area).chain(board.drawing());
            let size = places.reduce(joined).filter(|_| !is_beside).map(|area| area.size.x * area.size.y);
            self.shares.extend(size.map(|size| size / SCREEN_AREAS[self.screen]));
        }
    }

    /// Keeps the shots, and returns all flaws.
    fn finish(mut self, lesson: &str) -> Vec<String> {
        let (screen, _) = SCREENS[self.screen];
        let name = format!("{lesson}.{screen}.{}", self.lang.tag());
        write_shots(&name, &self.shots);
        self.shares.sort_by(f64::total_cmp);
        let median = self.shares.get(self.shares.len() / 2);
        if let Some(share) = median.filter(|share| **share < SHARE_MIN) {
            let flaw = format!("{screen}: the drawing takes only {share:.2} of the screen");
            self.flaws.push(flaw);
        }
        self.flaws
    }
}

/// A walk through a story costs far more than the checks at its cards, so they all share one.
pub fn every_story_can_be_followed_and_read(entry: &Tested) {
    let on_screen = |screen| {
        Lang::ALL.map(|lang| ScreenReport { screen, lang, shares: Vec::new(), shots: String::new(), flaws: Vec::new() })
    };
    let mut all: Vec<ScreenReport> = (0..SCREENS.len()).flat_map(on_screen).collect();
    // `followed` counts the cards that were played message by message, instead of fast-forwarded.
    let (id, mut followed) = (entry.about.id, 0);
    let (mut replayed, mut offered, mut is_laid_out) = (0, 0, false);
    let mut undrawn = Vec::new();
    for seed in share(SEEDS.into()) {
        for params in tracks(entry) {
            let name = format!("{id}, seed {seed}");
            followed += walk(&name, &mut open(entry, &params, seed), |run| {
                let story = run.story();
                let Some(card) = story.iter().rposition(|step| step.reached.is_some()) else {
                    return;
                };
                let id = story[card].id;
                assert_sentences_have_subjects(entry, run, card, id);
                // Drawings and replays are checked only with the seed that a visitor gets.
                if seed == kit::entry::SEED {
                    for report in &mut all {
                        report.add_card(entry, run, card, id);
                    }
                    undrawn.extend(small_phones::undrawn_pins(entry, run, card));
                    replayed += replay_without(entry, run, id);
                    (offered, is_laid_out) = (run.without().len(), has_zones(run));
                }
            });
        }
    }
    assert!(followed > 0, "{id}: every step of every story skims");
    assert_eq!(replayed, offered, "each replay is offered by a card");
    assert!(replayed > 0 || !is_laid_out, "a lesson with zones offers a replay");
    let flaws: Vec<String> = all.into_iter().flat_map(|it| it.finish(id)).chain(undrawn).collect();
    assert!(flaws.is_empty(), "{id}:\n{}", flaws.join("\n"));
}

pub(super) fn write_shots(name: &str, figures: &str) {
    let Some(folder) = std::env::var_os("NETSPLIT_SHOTS") else {
        return;
    };
    let sheets = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static");
    let sheets = ["tokens", "base", "stage", "foot", "play"]
        .map(|name| format!("<link rel=\"stylesheet\" href=\"{sheets}/{name}.css\">"));
    let page = format!("<!doctype html><meta charset=\"utf-8\">{}{figures}", sheets.concat());
    std::fs::create_dir_all(&folder).expect("the folder can be made");
    std::fs::write(Path::new(&folder).join(format!("{name}.html")), page).expect("the page can be written");
}

/// Asserts that each of a card's sentences has a pin that points at something.
fn assert_sentences_have_subjects(entry: &Tested, run: &Session, card: usize, id: &str) {
    let staging = run.staging(Micros::ZERO, Some(run.card(card, Lang::En)), Lang::En);
    let card = staging.card.expect("a card was asked for");
    let (lesson, seed) = (entry.about.id, run.seed());
    let at = format!("{lesson}, {id}, seed {seed}: {:?}", card.pins);
    assert_eq!(card.told(), card.pins.len(), "{at}");
    assert_eq!(has_zones(run), (1..=3).contains(&card.pins.len()), "{at}");
    for lang in Lang::ALL.into_iter().filter(|_| has_zones(run)) {
        let (_, html) = section(entry, lang, &format!("story.{id}"));
        assert!(html.starts_with("<ol>"), "{at}");
        assert_eq!(html.matches("<li>").count(), card.pins.len(), "{at}");
    }
}

pub fn no_plates_meet_in_any_stored_run(entry: &Tested) {
    for line in entry.read("runs.txt").lines() {
        let (name, link) = line.split_once(' ').expect("a name and a link");
        let run = (entry.open_link)(link).expect("a stored run opens");
        // Drawing a card must not panic, whatever faults the reader has caused.
        for card in 0..run.story().len() {
            board(entry, &run, Some(card), Lang::Zh, PHONE_STAGE);
        }
        assert_plates_apart(entry, &run, name);
    }
}

pub(super) fn draws_pile(entry: &Tested, run: &Session) -> bool {
    board(entry, run, None, Lang::En, PHONE_STAGE).figures.iter().any(|it| it.markup.contains("class=\"pile\""))
}

fn assert_plates_apart(entry: &Tested, run: &Session, name: &str) {
    for (screen, size) in SCREENS {
        let figures = board(entry, run, None, Lang::En, size).figures;
        assert_eq!(figures.len(), run.nodes().len(), "{name}, {screen}");
        for (k, plate) in figures.iter().enumerate().filter(|(_, it)| !it.is_dot) {
            let overlapping = figures.iter().position(|other| other != plate && other.area.meets(&plate.area));
            assert_eq!(overlapping, None, "{name}, {screen}: node {k}");
        }
    }
}

/// These parameters, with the highest value of each number that adds nodes.
fn fullest(entry: &Tested, mut params: Params) -> Params {
    let nodes = |params: &Params| open(entry, params, 1).nodes().len();
    for spec in entry.params {
        let most = match spec.kind {
            ParamKind::Range(_, most, _) => Some(most),
            ParamKind::Choice([.., last]) => last.name.parse::<i64>().ok().map(|_| last.value),
            _ => None,
        };
        let more = most.and_then(|most| params.with(entry.params, spec.key, most).ok());
        params = more.filter(|it| nodes(it) > nodes(&params)).unwrap_or(params);
    }
    params
}

/// Each algorithm, with as many nodes as it can have.
pub fn no_plates_meet_on_the_fullest_stage(entry: &Tested) {
    for params in entry.algorithms() {
        let params = fullest(entry, params);
        let (run, name) = (open(entry, &params, 1), format!("{params:?}"));
        assert_plates_apart(entry, &run, &name);
    }
}

/// Asserts that each *Replay without …* on this card changes the outcome. Returns how many the card offers.
fn replay_without(entry: &Tested, run: &Session, id: &str) -> usize {
    let offered = || run.without().iter().filter(|without| without.card == id);
    for without in offered() {
        let [with, lacking] = without.both(run, entry.open).expect("its parameters are the lesson's");
        assert_eq!(with.script(), run.script(), "{id}: the acts are the same");
        assert_eq!(lacking.script().0.len(), run.script().0.len(), "{id}: every act is done");
        for lang in Lang::ALL {
            let outcomes = [&with, &lacking].map(|run| run.outcome(id, lang));
            println!("{id}: {outcomes:?}");
            assert_ne!(outcomes[0], outcomes[1], "{id}");
            assert_ne!(section(entry, lang, &format!("without.{id}")).0, "", "{id}");
        }
    }
    offered().count()
}
