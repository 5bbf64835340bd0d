//! Free play, as a reader sees it at reading speed on a laptop and a phone, after pairs of random acts.
//!
//! With `NETSPLIT_TOLD=FOLDER` what the page says of each pair is also written there, to be read.

use super::evidence::Runs;
use super::flights::assert_flights_can_be_read;
use super::story::tracks;
use crate::Tested;
use crate::seeds::seeds;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Random};
use kit::board::{Board, Layout, Marks, Showing};
use kit::entry::living_run_with;
use kit::scene::{Area, Point, SceneMessage, Vital};
use kit::session::{Narration, Playable, ReadingClock, Report, Session, Viewing, remedies};

/// The stage beside the tools, on a screen of 1366 by 768 and on one of 390 by 844.
const STAGES: [Point; 2] = [Point { x: 922.0, y: 492.0 }, Point { x: 390.0, y: 392.0 }];
const FRAME_S: f64 = 0.05;
/// Each seed begins with an act of another kind.
const KINDS: u64 = 13;

/// A run on a stage, and what was measured of it.
struct Watched {
    run: Box<dyn Session>,
    /// The acts before this step are the page's.
    first_step: u32,
    clock: ReadingClock,
    layout: Layout,
    size: Point,
    board: Board,
    /// For how long each message in flight has been seen, where it was last, and whether it has words.
    seen: Vec<(MessageId, f64, Point, bool)>,
    still_s: f64,
    figures: Figures,
}

/// Each pair counts cases, and the flawed ones among them.
#[derive(Default, Debug)]
struct Figures {
    too_brief: (u32, u32),
    too_fast: (u32, u32),
    overlapping: (u32, u32),
    /// Messages that lost their words on the way.
    silenced: (u32, u32),
    longest_still_s: f64,
}

fn count(pair: &mut (u32, u32), is_flawed: bool) {
    *pair = (pair.0 + 1, pair.1 + u32::from(is_flawed));
}

impl Watched {
    fn draw(&mut self) {
        let now = self.run.status().now;
        let staging = self.run.staging(self.clock.linger(now).unwrap_or_default(), None, Lang::En);
        self.layout.update(&staging, self.size);
        let showing = Showing { now, resting: false, lang: Lang::En, name_of: &|_| None };
        self.board = Board::new(staging.clone(), &self.layout, showing);
        assert_flights_can_be_read(&staging, &self.board, now);
    }

    /// The messages on the stage now were not seen from their start, or have been struck, or moved with a plate.
    fn forget_ways(&mut self) {
        let (now, all) = (self.run.status().now, self.board.scene.messages.iter().zip(&self.board.couriers));
        self.seen = all
            .map(|(message, courier)| (message.id, f64::INFINITY, message.position(now), courier.look.has_words()))
            .collect();
    }

    fn play(&mut self, seconds: f64) {
        for _ in 0..(seconds / FRAME_S) as u32 {
            let length_px = |from, to| self.layout.length(from, to);
            let viewing = Viewing {
                is_catching: false,
                until: Micros::MAX,
                length_px: &length_px,
                advance: |run, until| run.advance(until, 600),
            };
            self.clock.frame(&mut *self.run, FRAME_S, &viewing);
            self.draw();
            self.measure();
        }
    }

    fn measure(&mut self) {
        let (status, figures) = (self.run.status(), &mut self.figures);
        let all = self.board.scene.messages.iter().zip(&self.board.couriers);
        let flying = || all.clone().filter(|(message, _)| message.lost.is_none());
        self.still_s = if flying().next().is_some() || status.next_at.is_none() { 0.0 } else { self.still_s + FRAME_S };
        figures.longest_still_s = figures.longest_still_s.max(self.still_s);
        let places = self.board.places(status.now);
        let labels =
            all.clone().zip(&places).filter(|((it, courier), _)| it.lost.is_none() && courier.look.has_words());
        let labels: Vec<Area> = labels.map(|((_, courier), at)| Area { at: *at, size: courier.look.size() }).collect();
        for (k, label) in labels.iter().enumerate() {
            count(
                &mut figures.overlapping,
                labels.iter().enumerate().any(|(other, area)| other != k && area.meets(label)),
            );
        }
        let before = core::mem::take(&mut self.seen);
        for ((message, courier), at) in all.clone().zip(places) {
            let has_words = courier.look.has_words();
            let last = before.iter().find(|last| last.0 == message.id);
            if let Some((_, _, was_at, had_words)) = last {
                count(&mut figures.silenced, *had_words && !has_words);
                if *had_words && message.lost.is_none() {
                    count(&mut figures.too_fast, at.distance(*was_at) / FRAME_S > 350.0);
                }
            }
            self.seen.push((message.id, last.map_or(0.0, |last| last.1) + FRAME_S, at, has_words));
        }
        for (id, seen_s, _, _) in before.iter().filter(|last| last.3) {
            if self.seen.iter().all(|now| now.0 != *id) {
                count(&mut figures.too_brief, *seen_s < 1.2 - FRAME_S / 2.0);
            }
        }
    }

    /// If the run is paused now, no message lies on the words of a plate, a button, a pin or another message.
    fn assert_legible_at_rest(&self, report: &Report, name: &str) {
        let (now, lang) = (self.run.status().now, Lang::En);
        let staging = self.run.staging(self.clock.linger(now).unwrap_or_default(), None, lang);
        let marks = Marks {
            pins: report.consequences.iter().map(|told| told.node).collect(),
            remedies: remedies(&*self.run, &staging, lang),
            armed: None,
        };
        let showing = Showing { now, resting: true, lang, name_of: &|_| None };
        let mut layout = Layout::default();
        layout.update(&staging, self.size);
        let (board, _) = Board::marked(&staging, &marks, &layout, showing);
        assert_eq!(board.covered_words(now), [""; 0], "{name}");
    }

    /// The inputs of the nth kind of act, on things that chance picks.
    fn choose(&self, kind: u64, random: &mut Random) -> Option<Vec<Input>> {
        let mut pick = |count: usize| (count > 0).then(|| random.below(count as u64) as usize);
        let (scene, nodes) = (&self.board.scene, self.run.nodes());
        let servers: Vec<NodeId> = nodes.iter().filter(|node| node.2).map(|node| node.0).collect();
        let flying: Vec<&SceneMessage> = scene.messages.iter().filter(|message| message.lost.is_none()).collect();
        let mut node_fault = |fault| Some(vec![Input::node(servers[pick(servers.len())?], fault)]);
        Some(match kind % KINDS {
            7 => node_fault(NodeFault::Pause)?,
            8 => node_fault(NodeFault::Slow(Micros::from_ms(50)))?,
            9 => node_fault(NodeFault::Skew(500_000))?,
            10 => {
                let node = servers[pick(servers.len())?];
                [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| Input::node(node, fault)).into()
            }
            11 => {
                let node = servers[pick(servers.len())?];
                let lies = self.run.lies(node);
                vec![Input::node(node, NodeFault::Lie(lies[pick(lies.len())?].lie))]
            }
            0 => node_fault(NodeFault::Crash)?,
            12 => match scene.nodes.iter().find(|node| node.vital == Vital::Down) {
                Some(down) => vec![Input::node(down.id, NodeFault::Restart)],
                None => node_fault(NodeFault::Crash)?,
            },
            1 => {
                let link = &scene.links[pick(scene.links.len())?];
                vec![Input::Cut(link.a, link.b), Input::Cut(link.b, link.a)]
            }
            2 => {
                let (mut rest, mut few) = (servers, Vec::new());
                for _ in 0..rest.len() / 2 {
                    few.push(rest.remove(pick(rest.len())?));
                }
                vec![Input::Partition(vec![Some(few).filter(|few| !few.is_empty())?, rest])]
            }
            3 => {
                let choice = self.run.requests().into_iter().next()?;
                vec![Input::Request(choice.node, choice.request)]
            }
            nth => {
                let faults = [MessageFault::Drop, MessageFault::Delay(Micros::from_ms(200)), MessageFault::Duplicate];
                vec![Input::Message(flying[pick(flying.len())?].id, faults[nth as usize - 4])]
            }
        })
    }

    /// Does an act of this kind, or of the next that is possible. Returns what the page says 5 s later, and the run without the act.
    fn act(&mut self, kind: u64, random: &mut Random) -> ([Report; 2], Box<dyn Session>) {
        let is_possible = |inputs: &Vec<Input>| self.run.check(&inputs[0]).is_ok();
        let inputs = (kind..kind + 2 * KINDS).find_map(|kind| self.choose(kind, random).filter(is_possible));
        let before = (self.run.status(), self.run.digest());
        for input in inputs.expect("some act is possible") {
            self.run.inject(input).expect("it was checked");
        }
        self.draw();
        self.forget_ways();
        let mut narration = Narration::of(&*self.run, self.first_step, None).expect("the act is found");
        for _ in 0..5 {
            assert!(narration.work(self.run.status().now, &|| false));
            self.play(1.0);
        }
        assert!(narration.work(self.run.status().now, &|| false));
        let mut undone = self.run.fork().expect("a run of the kit");
        undone.take_back(before.0.step, before.0.now);
        assert_eq!(
            (undone.status().now, undone.status().in_past, undone.digest()),
            (before.0.now, false, before.1),
            "Undo"
        );
        let reports = Lang::ALL.map(|lang| narration.report(&*self.run, 0, 0, lang));
        let until = reports[0].consequences.iter().map(|told| told.at).max();
        // A wiped disk takes two acts, of which only the last is told.
        let mut undone = self.run.fork().expect("a run of the kit");
        undone.take_back(reports[0].step, reports[0].at);
        undone.set_questions(false);
        undone.set_violation_stops(false);
        // A fault that is told after a request is compared with a run that has the request.
        if let Some(request) = reports[0].later.as_ref().and(self.run.script().0.pop()) {
            undone.advance(request.at, u32::MAX);
            let _ = undone.inject(request.input);
        }
        while until.is_some_and(|until| undone.status().next_at.is_some_and(|next| next <= until)) && undone.step() {}
        (reports, undone)
    }
}

/// The act has a title, and each sentence rests on a row of the trace.
fn assert_told(runs: &Runs, [en, zh]: &[Report; 2], name: &str) {
    assert!(en.title.starts_with("You ") && zh.title.starts_with('你'), "{name}: {en:?}");
    assert!(!en.consequences.is_empty() || en.ending.is_some(), "{name}: nothing follows “{}”", en.title);
    assert!(en.consequences.len() <= 3 && en.consequences.len() == zh.consequences.len(), "{name}: {en:?}");
    let unfounded = runs.unfounded(en);
    assert!(unfounded.is_empty(), "{name}: {}: {unfounded:?}", en.title);
    for (place, _) in en.consequences.iter().enumerate().filter(|(_, told)| told.record.is_some()) {
        let mut planted = en.clone();
        planted.consequences[place].sentence = "Nobody becomes leader of term 99.".into();
        assert_eq!(runs.unfounded(&planted).len(), 1, "{name}: a false sentence passes");
    }
}

fn in_words(report: &Report) -> String {
    let told = report.consequences.iter().map(|told| format!("  +{} {}\n", told.at - report.at, told.sentence));
    let unchanged = report.ending.iter().chain(&report.conclusion).map(|words| format!("  {words}\n"));
    format!("{}\n{}", report.title, told.chain(unchanged).collect::<String>())
}

pub fn every_act_is_told_and_its_messages_can_be_read(entry: &Tested) {
    let (id, mut figures, mut told) = (entry.about.id, Figures::default(), String::new());
    let settings = tracks(entry);
    for seed in 0..seeds(KINDS) {
        let (params, name) = (settings[seed as usize % settings.len()].clone(), format!("{id}, seed {seed}"));
        let mut run = living_run_with(entry, params, seed, true).expect("the lesson opens");
        run.set_questions(false);
        // A crowd keeps a steady clock, and its messages have no words.
        let is_crowd = run.nodes().len() >= 20;
        let (clock, layout, board, size) =
            (ReadingClock::default(), Layout::default(), Board::default(), STAGES[seed as usize / 2 % 2]);
        let counted = if is_crowd { Figures::default() } else { core::mem::take(&mut figures) };
        let mut watched = Watched {
            first_step: run.status().step,
            run,
            clock,
            layout,
            size,
            board,
            seen: Vec::new(),
            still_s: 0.0,
            figures: counted,
        };
        let mut random = Random::stream(seed, 0);
        watched.draw();
        watched.forget_ways();
        watched.play(0.5 + random.below(4) as f64);
        // The last kind crashes a node, and then restarts it.
        let second = if seed % KINDS == KINDS - 1 { seed } else { random.below(KINDS) };
        for kind in [seed, second] {
            let (reports, without) = watched.act(kind, &mut random);
            let (with, without) = (&*watched.run, &*without);
            assert_told(&Runs { with, without }, &reports, &name);
            watched.assert_legible_at_rest(&reports[0], &name);
            told += &reports.iter().map(in_words).collect::<String>();
        }
        told += "\n";
        if !is_crowd {
            figures = watched.figures;
        }
    }
    if let Some(folder) = std::env::var_os("NETSPLIT_TOLD") {
        let file = std::path::Path::new(&folder).join(format!("{id}.txt"));
        std::fs::write(file, format!("{told}{figures:?}\n")).expect("the folder is there");
    }
    for (all, flawed) in [figures.too_brief, figures.too_fast, figures.overlapping] {
        assert!(flawed * 20 <= all, "{id}: {figures:?}");
    }
    assert!(figures.silenced.1 == 0 && figures.longest_still_s <= 2.0, "{id}: {figures:?}");
}
