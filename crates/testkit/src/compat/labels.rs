//! Deprecated overlap checks for [`kit::scene::labels`], a layout that the page no longer draws. They remain because
//! they were released. The test functions forward to the checks of the current stage.

use crate::Tested;
use crate::suites::{alive, stage};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::scene::{Area, Label, Point, Says, Scene, SceneMessage, SceneNode, labels, reasons};
use kit::session::describe::loss_words;
use kit::session::words::{NamesOf, parse};
use kit::session::{Session, words::Act};

/// The interval at which a run's scene is sampled.
const SAMPLE_INTERVAL: Micros = Micros::from_ms(11);

/// How long a lost message stays, at the speed that the page begins with.
pub const LINGER: Micros = Micros::from_ms(33);

/// Shows every moment of a run to `look`, until the time `end`.
pub fn each_moment(run: &mut dyn Session, script: &str, end: Micros, mut look: impl FnMut(&Scene)) {
    let acts = parse(script, &NamesOf(run)).expect("the script is sound").acts;
    let mut acts = acts.into_iter().peekable();
    let mut now = Micros::ZERO;
    while now < end {
        now += SAMPLE_INTERVAL;
        while let Some(act) = acts.next_if(|act| act.at <= now) {
            run.advance(act.at, u32::MAX);
            if let Act::Input(input) = act.act {
                // An act may be refused, such as crashing the leader while there is none.
                let _ = run.inject(input);
            }
        }
        run.advance(now, u32::MAX);
        for lang in Lang::ALL {
            look(&run.scene(LINGER, lang));
        }
    }
}

/// Describes each overlap in a scene. `told` has the areas of the texts that say why messages were lost.
pub fn overlaps(scene: &Scene, labels: &[Label], told: &[Area]) -> Vec<String> {
    let mut found = Vec::new();
    let name = |label: &Label| format!("{} {:?}", scene.nodes[label.node].name, label.says);
    for (k, label) in labels.iter().enumerate() {
        if !label.area.within_stage() {
            found.push(format!("{} is beyond the stage", name(label)));
        }
        for other in &labels[k + 1..] {
            if label.area.meets(&other.area) {
                found.push(format!("{} meets {}", name(label), name(other)));
            }
        }
        for (n, node) in scene.nodes.iter().enumerate() {
            // A sign is written upon the edge of its own node.
            let own = n == label.node && matches!(label.says, Says::Sign(_));
            if !own && label.area.meets(&Area::of_node(node)) {
                found.push(format!("{} meets {}", name(label), node.name));
            }
        }
    }
    for (k, area) in told.iter().enumerate() {
        let upon_label = labels.iter().find(|label| label.area.meets(area));
        found.extend(upon_label.map(|label| format!("a reason meets {}", name(label))));
        let upon_node = scene.nodes.iter().find(|node| area.meets(&Area::of_node(node)));
        found.extend(upon_node.map(|node| format!("a reason meets {}", node.name)));
        if told[k + 1..].iter().any(|other| area.meets(other)) {
            found.push("a reason meets a reason".to_owned());
        }
    }
    found
}

/// A scene's labels, and the areas of the texts that say why messages were lost.
pub fn drawn(scene: &Scene, lang: Lang) -> (Vec<Label>, Vec<Area>) {
    let labels = labels(scene);
    let told = reasons(scene, &labels, |reason| loss_words(reason, lang));
    (labels, told.into_iter().map(|(_, area)| area).collect())
}

pub fn every_lesson_and_stored_run_can_be_read(entry: &Tested) {
    stage::no_plates_meet_in_any_stored_run(entry);
}

/// The largest size of a drawn message.
const MESSAGE_SIZE: Point = Point { x: 44.0, y: 44.0 };

/// The messages that lie upon a label, a node or one another.
pub fn covered(scene: &Scene, at: Micros) -> Vec<String> {
    let place = |message: &SceneMessage| Area { at: message.position(at), size: MESSAGE_SIZE };
    let labels = labels(scene);
    let mut found = Vec::new();
    for (k, message) in scene.messages.iter().enumerate() {
        let area = place(message);
        let upon_label = labels.iter().any(|label| label.area.meets(&area));
        let upon_node = (scene.nodes.iter()).any(|node| area.meets(&Area::of_node(node)));
        let upon_other = (scene.messages[k + 1..].iter()).any(|other| area.meets(&place(other)));
        if upon_label || upon_node || upon_other {
            found.push(message.words.clone());
        }
    }
    found
}

pub fn the_picture_on_the_home_page_is_clear(entry: &Tested) {
    alive::every_lesson_opens_alive(entry);
}

/// The clearance around a server's name: half the size of its two letters, plus half that of a message.
const NAME_CLEARANCE: Point = Point { x: 33.0, y: 28.0 };

/// The links on which a message would pass over the name of a third node, whichever way it goes.
pub fn names_passed(scene: &Scene) -> Vec<String> {
    let named = |node: &&SceneNode| node.radius > 20.0;
    let mut found = Vec::new();
    for link in &scene.links {
        for way in [link.way, link.way.back()] {
            let places = (0..=40).map(|k| way.beside(LANE_OFFSET).at(f64::from(k) / 40.0));
            let places: Vec<Point> = places.collect();
            let others = scene.nodes.iter().filter(named);
            let others = others.filter(|node| node.id != link.a && node.id != link.b);
            let passed = others.filter(|node| {
                let near = |at: &Point| {
                    (at.x - node.at.x).abs() < NAME_CLEARANCE.x && (at.y - node.at.y + 7.0).abs() < NAME_CLEARANCE.y
                };
                places.iter().any(near)
            });
            found.extend(passed.map(|node| format!("{} – {} passes {}", link.a, link.b, node.name)));
        }
    }
    found
}

/// How far from the middle of a link messages travel.
const LANE_OFFSET: f64 = 9.0;

pub fn no_message_passes_over_the_name_of_another_node(entry: &Tested) {
    stage::no_plates_meet_on_the_fullest_stage(entry);
}
