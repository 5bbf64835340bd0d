//! Simulates a reader who experiments with a lesson, on a laptop's and a phone's stage.
//!
//! An *act* is one thing that the reader does, such as crashing a node. For each seed, the test does two random acts
//! and plays the run frame by frame. It checks two things:
//!
//! - The messages' labels (their *words*) can be read: few are too brief, too fast or overlapping.
//! - The account, which tells in chapters of lines what followed the acts, is complete and agrees with the trace.
//!
//! A frame is built as on the page: a `Staging` says what to show, a `Layout` places the nodes, and the `Board` is the
//! resulting picture, with a sprite for each message. The `ReadingClock` sets the speed of playback.
//!
//! With `NETSPLIT_TOLD=FOLDER`, the accounts are also written there for review.

use super::evidence::Evidence;
use super::flights::{assert_flights_are_listed, assert_flights_can_be_read};
use super::story::tracks;
use crate::Tested;
use crate::seeds::seeds;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Random};
use kit::board::{Board, Layout, Marks, Showing, Staging};
use kit::entry::living_run;
use kit::scene::{Area, Point, SceneMessage, Vital};
use kit::session::{
    Account, AccountLine, Chapter, Narration, Rank, ReadingClock, Session, TableView, Viewing, remedies,
};
use std::rc::Rc;

/// The stage beside the tools, on a screen of 1366 by 768 and on one of 390 by 844.
const STAGES: [Point; 2] = [Point { x: 922.0, y: 450.0 }, Point { x: 390.0, y: 392.0 }];
const PHONE_STAGE: Point = STAGES[1];
/// The height of that phone's stage above a table of nodes.
const DISCS_HEIGHT: f64 = 219.0;
const FRAME_S: f64 = 0.05;
const STEPS_PER_ADVANCE_MAX: u32 = 600;
/// How long the run plays after each act.
const SECONDS_PER_ACT: u32 = 5;
/// The step from which the account attributes acts to the reader ("You crashed S1"): all of them.
const READER_ACTS_FROM: u32 = 0;
/// From this many nodes on, playback keeps a steady speed and messages have no labels, so nothing is measured.
const CROWD_NODES_MIN: usize = 20;
/// The share of labels that may be too brief, too fast or overlapping.
const FLAWED_PERCENT_MAX: u32 = 5;
/// The longest time, in seconds, for which no message may be in flight while events are pending.
const STILL_S_MAX: f64 = 2.0;
/// A label that moves faster, in pixels a second, cannot be read.
const LABEL_SPEED_MAX: f64 = 350.0;
/// How long a label must be visible, in seconds.
const LABEL_VISIBLE_S_MIN: f64 = 1.2;

#[derive(Copy, Clone, PartialEq)]
enum Act {
    Crash,
    CutLink,
    Partition,
    Request,
    Drop,
    Delay,
    Duplicate,
    Pause,
    Slow,
    SkewClock,
    WipeDisk,
    Lie,
    /// Restarts a node if one is down, and otherwise crashes one.
    CrashOrRestart,
}

const ACTS: &[Act] = &[
    Act::Crash,
    Act::CutLink,
    Act::Partition,
    Act::Request,
    Act::Drop,
    Act::Delay,
    Act::Duplicate,
    Act::Pause,
    Act::Slow,
    Act::SkewClock,
    Act::WipeDisk,
    Act::Lie,
    Act::CrashOrRestart,
];
const ACT_COUNT: u64 = ACTS.len() as u64;

/// The act with this number. Numbers wrap around, so that a seed can serve as one.
fn nth_act(number: u64) -> Act {
    ACTS[(number % ACT_COUNT) as usize]
}

/// A run on a stage, and what was measured of it.
struct StagedRun {
    run: Box<Session>,
    /// The step at which the reader takes over. Earlier inputs set the lesson up, and are not in the account.
    first_step: u32,
    account: Account,
    clock: ReadingClock,
    layout: Layout,
    size: Point,
    board: Board,
    /// The messages of the previous frame.
    tracked: Vec<TrackedMessage>,
    /// For how long no message has been in flight, although events are pending.
    still_s: f64,
    figures: Figures,
}

/// A message that is followed from frame to frame.
struct TrackedMessage {
    id: MessageId,
    visible_s: f64,
    at: Point,
    has_words: bool,
}

/// Readability statistics. Each pair is (cases checked, cases that failed).
#[derive(Default, Debug)]
struct Figures {
    too_brief: (u32, u32),
    too_fast: (u32, u32),
    overlapping: (u32, u32),
    /// Messages whose label disappeared in flight.
    silenced: (u32, u32),
    longest_still_s: f64,
}

fn count((checked, failed): &mut (u32, u32), is_flawed: bool) {
    *checked += 1;
    *failed += u32::from(is_flawed);
}

impl StagedRun {
    /// What the stage shows now, and its size.
    fn staging(&self) -> (Staging, Point) {
        let lost_messages_linger = self.clock.linger(self.run.status().now).unwrap_or_default();
        let mut staging = self.run.staging(lost_messages_linger, None, Lang::En);
        // As on the page, a list below the stage names the messages whose labels find no room.
        staging.has_list = true;
        let has_table = self.size == PHONE_STAGE && TableView::read(&self.run, &mut staging, Lang::En).is_some();
        (staging, if has_table { Point { y: DISCS_HEIGHT, ..self.size } } else { self.size })
    }

    fn draw(&mut self) {
        let now = self.run.status().now;
        let (staging, size) = self.staging();
        self.layout.update(&staging, size);
        let showing = Showing { now, resting: false, lang: Lang::En, name_of: &|_| None };
        self.board = Board::new(staging.clone(), &self.layout, showing);
        assert_flights_can_be_read(&staging, &self.board, now);
        assert_flights_are_listed(&self.run, &staging);
    }

    /// Restarts the tracking, at the start or after an act. The messages already in flight never count as too brief.
    fn reset_tracking(&mut self) {
        let (now, all) = (self.run.status().now, self.board.scene.messages.iter().zip(&self.board.sprites));
        self.tracked = all
            .map(|(message, sprite)| TrackedMessage {
                id: message.id,
                visible_s: f64::INFINITY,
                at: message.position(now),
                has_words: sprite.look.has_words(),
            })
            .collect();
    }

    fn play(&mut self, seconds: f64) {
        for _ in 0..(seconds / FRAME_S) as u32 {
            let length_px = |from, to| self.layout.length(from, to);
            let viewing = Viewing {
                is_catching: false,
                until: Micros::MAX,
                length_px: &length_px,
                advance: |run, until| run.advance(until, STEPS_PER_ADVANCE_MAX),
            };
            self.clock.frame(&mut self.run, FRAME_S, &viewing);
            self.draw();
            self.measure();
        }
    }

    /// Adds the present frame to the statistics.
    fn measure(&mut self) {
        let (status, figures) = (self.run.status(), &mut self.figures);
        let all = self.board.scene.messages.iter().zip(&self.board.sprites);
        let flying = || all.clone().filter(|(message, _)| message.lost.is_none());
        self.still_s = if flying().next().is_some() || status.next_at.is_none() { 0.0 } else { self.still_s + FRAME_S };
        figures.longest_still_s = figures.longest_still_s.max(self.still_s);

        // Labels that overlap in this frame.
        let places = self.board.places(status.now);
        let labels = all.clone().zip(&places).filter(|((it, sprite), _)| it.lost.is_none() && sprite.look.has_words());
        let labels: Vec<Area> = labels.map(|((_, sprite), at)| Area { at: *at, size: sprite.look.size() }).collect();
        for (k, label) in labels.iter().enumerate() {
            count(
                &mut figures.overlapping,
                labels.iter().enumerate().any(|(other, area)| other != k && area.meets(label)),
            );
        }

        // Labels that have vanished or moved too far since the previous frame.
        let previous_frame = core::mem::take(&mut self.tracked);
        for ((message, sprite), at) in all.clone().zip(places) {
            let has_words = sprite.look.has_words();
            let last = previous_frame.iter().find(|last| last.id == message.id);
            if let Some(TrackedMessage { at: was_at, has_words: had_words, .. }) = last {
                count(&mut figures.silenced, *had_words && !has_words);
                if *had_words && message.lost.is_none() {
                    count(&mut figures.too_fast, at.distance(*was_at) / FRAME_S > LABEL_SPEED_MAX);
                }
            }
            let visible_s = last.map_or(0.0, |last| last.visible_s) + FRAME_S;
            self.tracked.push(TrackedMessage { id: message.id, visible_s, at, has_words });
        }

        // Labelled messages that have left the stage too soon. Half a frame allows for rounding.
        for TrackedMessage { id, visible_s, .. } in previous_frame.iter().filter(|last| last.has_words) {
            if self.tracked.iter().all(|now| now.id != *id) {
                count(&mut figures.too_brief, *visible_s < LABEL_VISIBLE_S_MIN - FRAME_S / 2.0);
            }
        }
    }

    /// If the run is paused now, no message lies on the words of a plate, a button or another message.
    fn assert_legible_at_rest(&self, name: &str) {
        let (now, lang) = (self.run.status().now, Lang::En);
        let (staging, size) = self.staging();
        // A phone has its repair buttons below the stage.
        let remedies = if self.size == PHONE_STAGE { Vec::new() } else { remedies(&self.run, &staging, lang) };
        let marks = Marks { remedies, ..Marks::default() };
        let showing = Showing { now, resting: true, lang, name_of: &|_| None };
        let mut layout = Layout::default();
        layout.update(&staging, size);
        let (board, _) = Board::marked(&staging, &marks, &layout, showing);
        assert_eq!(board.covered_words(now), [""; 0], "{name}");
    }

    /// The inputs that do `act` to a random node, link or message; `None` if there is no such target.
    fn inputs_for(&self, act: Act, random: &mut Random) -> Option<Vec<Input>> {
        let mut pick = |count: usize| (count > 0).then(|| random.below(count as u64) as usize);
        let (scene, nodes) = (&self.board.scene, self.run.nodes());
        let servers: Vec<NodeId> = nodes.iter().filter(|(.., is_server)| *is_server).map(|(id, ..)| *id).collect();
        let flying: Vec<&SceneMessage> = scene.messages.iter().filter(|message| message.lost.is_none()).collect();
        let mut node_fault = |fault| Some(vec![Input::node(servers[pick(servers.len())?], fault)]);
        Some(match act {
            Act::Pause => node_fault(NodeFault::Pause)?,
            Act::Slow => node_fault(NodeFault::Slow(Micros::from_ms(50)))?,
            Act::SkewClock => node_fault(NodeFault::Skew(500_000))?,
            Act::WipeDisk => {
                let node = servers[pick(servers.len())?];
                [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| Input::node(node, fault)).into()
            }
            Act::Lie => {
                let node = servers[pick(servers.len())?];
                let lies = self.run.lies(node);
                vec![Input::node(node, NodeFault::Lie(lies[pick(lies.len())?].lie))]
            }
            Act::Crash => node_fault(NodeFault::Crash)?,
            Act::CrashOrRestart => match scene.nodes.iter().find(|node| node.vital == Vital::Down) {
                Some(down) => vec![Input::node(down.id, NodeFault::Restart)],
                None => node_fault(NodeFault::Crash)?,
            },
            Act::CutLink => {
                let link = &scene.links[pick(scene.links.len())?];
                vec![Input::Cut(link.a, link.b), Input::Cut(link.b, link.a)]
            }
            Act::Partition => {
                let (mut rest, mut smaller_side) = (servers, Vec::new());
                for _ in 0..rest.len() / 2 {
                    smaller_side.push(rest.remove(pick(rest.len())?));
                }
                vec![Input::Partition(vec![Some(smaller_side).filter(|smaller_side| !smaller_side.is_empty())?, rest])]
            }
            Act::Request => {
                let choice = self.run.requests().into_iter().next()?;
                vec![Input::Request(choice.node, choice.request)]
            }
            Act::Drop => vec![Input::Message(flying[pick(flying.len())?].id, MessageFault::Drop)],
            Act::Delay => {
                vec![Input::Message(flying[pick(flying.len())?].id, MessageFault::Delay(Micros::from_ms(200)))]
            }
            Act::Duplicate => vec![Input::Message(flying[pick(flying.len())?].id, MessageFault::Duplicate)],
        })
    }

    /// Does the act with this number, or the next one that is possible, plays on, and returns the account. Asserts on
    /// the way that the account only grows, and that *Undo* restores both the run and the account.
    fn act(&mut self, number: u64, random: &mut Random) -> Vec<Rc<Chapter>> {
        let is_possible = |inputs: &Vec<Input>| self.run.check(&inputs[0]).is_ok();
        // Each act gets two tries, since its random target may be unsuitable.
        let mut candidates = (number..number + 2 * ACT_COUNT).map(nth_act);
        let inputs = candidates.find_map(|act| self.inputs_for(act, random).filter(is_possible));
        let (status_before, digest_before, account_before) =
            (self.run.status(), self.run.digest(), chapters(&mut self.account, &self.run, self.first_step, Lang::En));
        for input in inputs.expect("some act is possible") {
            self.run.inject(input).expect("it was checked");
        }
        self.draw();
        self.reset_tracking();
        // The narration judges the act by simulating copies of the run with and without it. `work` must finish them.
        let mut narration = Narration::of(&self.run, self.first_step, None).expect("the act is found");
        let never_interrupt = || false;
        assert!(narration.work(&self.run, &never_interrupt));
        let mut reported = account_before.clone();
        for _ in 0..SECONDS_PER_ACT {
            self.play(1.0);
            let earlier =
                core::mem::replace(&mut reported, chapters(&mut self.account, &self.run, self.first_step, Lang::En));
            let (old, new) = (lines(&earlier), lines(&reported));
            let stays = |(old, new): (&AccountLine, &AccountLine)| new.records.starts_with(&old.records);
            assert!(old.len() <= new.len() && old.iter().zip(&new).all(stays), "the account only grows");
        }
        assert!(narration.work(&self.run, &never_interrupt));
        // The narration's report has the same parts in both languages.
        let [en, zh] = Lang::ALL.map(|lang| narration.report(&self.run, self.first_step, READER_ACTS_FROM, lang));
        assert_eq!((en.conclusion.is_some(), en.gauges.len()), (zh.conclusion.is_some(), zh.gauges.len()));
        let mut undone = self.run.fork();
        undone.take_back(status_before.step, status_before.now);
        assert_eq!(
            (undone.status().now, undone.status().in_past, undone.digest()),
            (status_before.now, false, digest_before),
            "Undo"
        );
        assert_eq!(
            chapters(&mut self.account, &undone, self.first_step, Lang::En),
            account_before,
            "the account after Undo"
        );
        reported
    }

    /// Asserts that the account leaves nothing out, that the trace supports each line, and that Chinese has the same
    /// lines. Returns the text of both accounts.
    fn assert_account(&self, en: &[Rc<Chapter>], name: &str) -> String {
        let zh = chapters(&mut Account::default(), &self.run, self.first_step, Lang::Zh);
        assert!(
            en.iter().all(|it| it.title.starts_with("You ")) && zh.iter().all(|it| it.title.starts_with('你')),
            "{name}"
        );
        let (evidence, reported) = (Evidence::since(&self.run, en[0].step), lines(en));
        assert!(reported.iter().map(|it| &it.records).eq(lines(&zh).iter().map(|it| &it.records)), "{name}");
        let untold = evidence.untold(&reported);
        assert!(untold.is_empty(), "{name}: {untold:?}");
        for line in &reported {
            assert!(evidence.supports(line), "{name}: {line:?}");
            // Test the checker itself: it must reject a false sentence, and below an empty account.
            let mut falsified = line.clone();
            falsified.sentence = "Nobody becomes leader of term 99.".into();
            assert!(!evidence.supports(&falsified), "{name}: a false sentence passes");
        }
        let has_important_event = reported.iter().any(|line| self.run.rank(line.records[0]) > Some(Rank::Detail));
        assert!(!has_important_event || !evidence.untold(&[]).is_empty(), "{name}: an empty account passes");
        let chapter_text =
            |it: &Rc<Chapter>| it.lines.iter().fold(it.title.clone(), |all, line| all + "\n  " + &line.sentence) + "\n";
        en.iter().chain(&zh).map(chapter_text).collect()
    }
}

fn chapters(account: &mut Account, run: &Session, first_step: u32, lang: Lang) -> Vec<Rc<Chapter>> {
    account.read(run, first_step, READER_ACTS_FROM, lang);
    account.chapters(run)
}

fn lines(chapters: &[Rc<Chapter>]) -> Vec<AccountLine> {
    chapters.iter().flat_map(|chapter| &chapter.lines).map(|line| (**line).clone()).collect()
}

pub fn every_act_is_told_and_its_messages_can_be_read(entry: &Tested) {
    let (id, mut figures, mut reported) = (entry.about.id, Figures::default(), String::new());
    let story_params = tracks(entry);
    for seed in 0..seeds(ACT_COUNT) {
        let (params, name) = (story_params[seed as usize % story_params.len()].clone(), format!("{id}, seed {seed}"));
        // The lesson's autoplay run, in which a client keeps sending requests.
        let from_first_request = true;
        let mut run = living_run(entry, params, seed, from_first_request).expect("the lesson opens");
        run.set_questions(false);
        let is_crowd = run.nodes().len() >= CROWD_NODES_MIN;
        // Two seeds on the laptop alternate with two on the phone.
        let size = STAGES[seed as usize / 2 % STAGES.len()];
        // The statistics are handed from run to run. A crowded run gets its own, which are discarded.
        let figures_so_far = if is_crowd { Figures::default() } else { core::mem::take(&mut figures) };
        let mut staged = StagedRun {
            first_step: run.status().step,
            account: Account::default(),
            run,
            clock: ReadingClock::default(),
            layout: Layout::default(),
            size,
            board: Board::default(),
            tracked: Vec::new(),
            still_s: 0.0,
            figures: figures_so_far,
        };
        let mut random = Random::stream(seed, 0);
        staged.draw();
        staged.reset_tracking();
        let warm_up_s = 0.5 + random.below(4) as f64;
        staged.play(warm_up_s);
        // The seed chooses the first act, so that all get a turn. `CrashOrRestart` is repeated to reach its restart.
        let first_act = seed;
        let second_act = if nth_act(first_act) == Act::CrashOrRestart { first_act } else { random.below(ACT_COUNT) };
        // The account after the second act covers both.
        let [_, account] = [first_act, second_act].map(|number| {
            let account = staged.act(number, &mut random);
            staged.assert_legible_at_rest(&name);
            account
        });
        reported += &staged.assert_account(&account, &name);
        reported += "\n";
        if !is_crowd {
            figures = staged.figures;
        }
    }
    if let Some(folder) = std::env::var_os("NETSPLIT_TOLD") {
        let file = std::path::Path::new(&folder).join(format!("{id}.txt"));
        std::fs::write(file, format!("{reported}{figures:?}\n")).expect("the folder is there");
    }
    for (all, flawed) in [figures.too_brief, figures.too_fast, figures.overlapping] {
        assert!(flawed * 100 <= all * FLAWED_PERCENT_MAX, "{id}: {figures:?}");
    }
    let (_, labels_lost) = figures.silenced;
    assert!(labels_lost == 0 && figures.longest_still_s <= STILL_S_MAX, "{id}: {figures:?}");
}
