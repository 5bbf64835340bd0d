//! Plays pairs of random acts frame by frame, on a laptop's and a phone's stage. Checks that the messages' labels can
//! be read, and that the account of the acts is complete and true.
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
use kit::entry::living_run_with;
use kit::scene::{Area, Point, SceneMessage, Vital};
use kit::session::{
    Account, AccountLine, Chapter, Narration, Playable, Rank, ReadingClock, Session, TableView, Viewing, remedies,
};
use std::rc::Rc;

/// The stage beside the tools, on a screen of 1366 by 768 and on one of 390 by 844.
const STAGES: [Point; 2] = [Point { x: 922.0, y: 450.0 }, Point { x: 390.0, y: 392.0 }];
const PHONE_STAGE: Point = STAGES[1];
/// The height of that phone's stage above a table of nodes.
const DISCS_HEIGHT: f64 = 219.0;
const FRAME_S: f64 = 0.05;
/// How many kinds of act `choose` knows. Each seed begins with a different kind.
const KINDS: u64 = 13;
/// The kind that restarts a node if one is down, and otherwise crashes one.
const CRASH_OR_RESTART: u64 = KINDS - 1;
/// From this many nodes on, playback keeps a steady speed and messages have no labels, so nothing is measured.
const CROWD_NODES_MIN: usize = 20;
/// The share of labels that may be too brief, too fast or overlapping.
const FLAWED_PERCENT_MAX: u32 = 5;
const STILL_S_MAX: f64 = 2.0;
/// A label that moves faster, in pixels a second, cannot be read.
const LABEL_SPEED_MAX: f64 = 350.0;
/// How long a label must be visible, in seconds.
const LABEL_VISIBLE_S_MIN: f64 = 1.2;

/// A run on a stage, and what was measured of it.
struct StagedRun {
    run: Box<dyn Session>,
    /// The acts before this step are the page's.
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
    /// Messages that lost their words on the way.
    silenced: (u32, u32),
    longest_still_s: f64,
}

fn count(pair: &mut (u32, u32), is_flawed: bool) {
    *pair = (pair.0 + 1, pair.1 + u32::from(is_flawed));
}

impl StagedRun {
    /// What the stage shows now, and its size.
    fn staging(&self) -> (Staging, Point) {
        let mut staging =
            self.run.staging(self.clock.linger(self.run.status().now).unwrap_or_default(), None, Lang::En);
        staging.has_list = true;
        let has_table = self.size == PHONE_STAGE && TableView::read(&*self.run, &mut staging, Lang::En).is_some();
        (staging, if has_table { Point { y: DISCS_HEIGHT, ..self.size } } else { self.size })
    }

    fn draw(&mut self) {
        let now = self.run.status().now;
        let (staging, size) = self.staging();
        self.layout.update(&staging, size);
        let showing = Showing { now, resting: false, lang: Lang::En, name_of: &|_| None };
        self.board = Board::new(staging.clone(), &self.layout, showing);
        assert_flights_can_be_read(&staging, &self.board, now);
        assert_flights_are_listed(&*self.run, &staging);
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
                advance: |run, until| run.advance(until, 600),
            };
            self.clock.frame(&mut *self.run, FRAME_S, &viewing);
            self.draw();
            self.measure();
        }
    }

    fn measure(&mut self) {
        let (status, figures) = (self.run.status(), &mut self.figures);
        let all = self.board.scene.messages.iter().zip(&self.board.sprites);
        let flying = || all.clone().filter(|(message, _)| message.lost.is_none());
        self.still_s = if flying().next().is_some() || status.next_at.is_none() { 0.0 } else { self.still_s + FRAME_S };
        figures.longest_still_s = figures.longest_still_s.max(self.still_s);
        let places = self.board.places(status.now);
        let labels = all.clone().zip(&places).filter(|((it, sprite), _)| it.lost.is_none() && sprite.look.has_words());
        let labels: Vec<Area> = labels.map(|((_, sprite), at)| Area { at: *at, size: sprite.look.size() }).collect();
        for (k, label) in labels.iter().enumerate() {
            count(
                &mut figures.overlapping,
                labels.iter().enumerate().any(|(other, area)| other != k && area.meets(label)),
            );
        }
        let before = core::mem::take(&mut self.tracked);
        for ((message, sprite), at) in all.clone().zip(places) {
            let has_words = sprite.look.has_words();
            let last = before.iter().find(|last| last.id == message.id);
            if let Some(TrackedMessage { at: was_at, has_words: had_words, .. }) = last {
                count(&mut figures.silenced, *had_words && !has_words);
                if *had_words && message.lost.is_none() {
                    count(&mut figures.too_fast, at.distance(*was_at) / FRAME_S > LABEL_SPEED_MAX);
                }
            }
            let visible_s = last.map_or(0.0, |last| last.visible_s) + FRAME_S;
            self.tracked.push(TrackedMessage { id: message.id, visible_s, at, has_words });
        }
        for TrackedMessage { id, visible_s, .. } in before.iter().filter(|last| last.has_words) {
            if self.tracked.iter().all(|now| now.id != *id) {
                count(&mut figures.too_brief, *visible_s < LABEL_VISIBLE_S_MIN - FRAME_S / 2.0);
            }
        }
    }

    /// If the run is paused now, no message lies on the words of a plate, a button or another message.
    fn assert_legible_at_rest(&self, name: &str) {
        let (now, lang) = (self.run.status().now, Lang::En);
        let (staging, size) = self.staging();
        let marks = Marks { pins: Vec::new(), remedies: remedies(&*self.run, &staging, lang), armed: None };
        let showing = Showing { now, resting: true, lang, name_of: &|_| None };
        let mut layout = Layout::default();
        layout.update(&staging, size);
        let (board, _) = Board::marked(&staging, &marks, &layout, showing);
        assert_eq!(board.covered_words(now), [""; 0], "{name}");
    }

    /// The inputs of the nth kind of act, on things that chance picks.
    fn choose(&self, kind: u64, random: &mut Random) -> Option<Vec<Input>> {
        let mut pick = |count: usize| (count > 0).then(|| random.below(count as u64) as usize);
        let (scene, nodes) = (&self.board.scene, self.run.nodes());
        let servers: Vec<NodeId> = nodes.iter().filter(|(.., is_server)| *is_server).map(|(id, ..)| *id).collect();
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
            CRASH_OR_RESTART => match scene.nodes.iter().find(|node| node.vital == Vital::Down) {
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
            // The kinds 4 to 6 are the faults of a message.
            nth => {
                let faults = [MessageFault::Drop, MessageFault::Delay(Micros::from_ms(200)), MessageFault::Duplicate];
                vec![Input::Message(flying[pick(flying.len())?].id, faults[nth as usize - 4])]
            }
        })
    }

    /// Does an act of this kind, or of the next that is possible. Returns the account 5 s later. Asserts on the
    /// way that the account only grows, and that *Undo* restores both the run and the account.
    fn act(&mut self, kind: u64, random: &mut Random) -> Vec<Rc<Chapter>> {
        let is_possible = |inputs: &Vec<Input>| self.run.check(&inputs[0]).is_ok();
        let inputs = (kind..kind + 2 * KINDS).find_map(|kind| self.choose(kind, random).filter(is_possible));
        let (status_before, digest_before, account_before) =
            (self.run.status(), self.run.digest(), chapters(&mut self.account, &*self.run, self.first_step, Lang::En));
        for input in inputs.expect("some act is possible") {
            self.run.inject(input).expect("it was checked");
        }
        self.draw();
        self.reset_tracking();
        let mut narration = Narration::of(&*self.run, self.first_step, None).expect("the act is found");
        assert!(narration.work(self.run.status().now, &|| false));
        let mut reported = account_before.clone();
        for _ in 0..5 {
            self.play(1.0);
            let earlier =
                core::mem::replace(&mut reported, chapters(&mut self.account, &*self.run, self.first_step, Lang::En));
            let (old, new) = (lines(&earlier), lines(&reported));
            let stays = |(old, new): (&AccountLine, &AccountLine)| new.records.starts_with(&old.records);
            assert!(old.len() <= new.len() && old.iter().zip(&new).all(stays), "the account only grows");
        }
        let [en, zh] = Lang::ALL.map(|lang| narration.report(&*self.run, self.first_step, 0, lang));
        assert_eq!((en.conclusion.is_some(), en.gauges.len()), (zh.conclusion.is_some(), zh.gauges.len()));
        let mut undone = self.run.fork().expect("a run of the kit");
        undone.take_back(status_before.step, status_before.now);
        assert_eq!(
            (undone.status().now, undone.status().in_past, undone.digest()),
            (status_before.now, false, digest_before),
            "Undo"
        );
        assert_eq!(
            chapters(&mut self.account, &*undone, self.first_step, Lang::En),
            account_before,
            "the account after Undo"
        );
        reported
    }

    /// The account leaves nothing out, each line rests on rows of the trace, and Chinese has the same lines.
    fn assert_account(&self, en: &[Rc<Chapter>], name: &str) -> String {
        let zh = chapters(&mut Account::default(), &*self.run, self.first_step, Lang::Zh);
        assert!(
            en.iter().all(|it| it.title.starts_with("You ")) && zh.iter().all(|it| it.title.starts_with('你')),
            "{name}"
        );
        let (evidence, reported) = (Evidence::since(&*self.run, en[0].step), lines(en));
        assert!(reported.iter().map(|it| &it.records).eq(lines(&zh).iter().map(|it| &it.records)), "{name}");
        let untold = evidence.untold(&reported);
        assert!(untold.is_empty(), "{name}: {untold:?}");
        for line in &reported {
            assert!(evidence.supports(line), "{name}: {line:?}");
            let mut falsified = line.clone();
            falsified.sentence = "Nobody becomes leader of term 99.".into();
            assert!(!evidence.supports(&falsified), "{name}: a false sentence passes");
        }
        let has_note = reported.iter().any(|line| self.run.rank(line.records[0]) > Some(Rank::Detail));
        assert!(!has_note || !evidence.untold(&[]).is_empty(), "{name}: an empty account passes");
        let in_words =
            |it: &Rc<Chapter>| it.lines.iter().fold(it.title.clone(), |all, line| all + "\n  " + &line.sentence) + "\n";
        en.iter().chain(&zh).map(in_words).collect()
    }
}

fn chapters(account: &mut Account, run: &dyn Session, first_step: u32, lang: Lang) -> Vec<Rc<Chapter>> {
    account.read(run, first_step, 0, lang);
    account.chapters(run)
}

fn lines(chapters: &[Rc<Chapter>]) -> Vec<AccountLine> {
    chapters.iter().flat_map(|chapter| &chapter.lines).map(|line| (**line).clone()).collect()
}

pub fn every_act_is_told_and_its_messages_can_be_read(entry: &Tested) {
    let (id, mut figures, mut reported) = (entry.about.id, Figures::default(), String::new());
    let settings = tracks(entry);
    for seed in 0..seeds(KINDS) {
        let (params, name) = (settings[seed as usize % settings.len()].clone(), format!("{id}, seed {seed}"));
        let mut run = living_run_with(entry, params, seed, true).expect("the lesson opens");
        run.set_questions(false);
        let is_crowd = run.nodes().len() >= CROWD_NODES_MIN;
        let (clock, layout, board, size) =
            (ReadingClock::default(), Layout::default(), Board::default(), STAGES[seed as usize / 2 % 2]);
        let counted = if is_crowd { Figures::default() } else { core::mem::take(&mut figures) };
        let mut staged = StagedRun {
            first_step: run.status().step,
            account: Account::default(),
            run,
            clock,
            layout,
            size,
            board,
            tracked: Vec::new(),
            still_s: 0.0,
            figures: counted,
        };
        let mut random = Random::stream(seed, 0);
        staged.draw();
        staged.reset_tracking();
        staged.play(0.5 + random.below(4) as f64);
        // `CRASH_OR_RESTART` is done twice, so that the second act is a restart.
        let second = if seed % KINDS == CRASH_OR_RESTART { seed } else { random.below(KINDS) };
        let [_, account] = [seed, second].map(|kind| {
            let account = staged.act(kind, &mut random);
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
