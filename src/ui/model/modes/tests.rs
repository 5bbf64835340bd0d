//! Tests `Modes` on real runs of Raft. `Page` stands in for the lesson page: it turns each press into an `Event`, and
//! then changes the shown run as the page would.

use super::*;
use crate::session::{Drive, Driven};
use crate::sim::{Input, Micros, NodeFault, NodeId};
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::{RunCell, cell};
use proptest::prelude::*;
use std::rc::Rc;

#[derive(Copy, Clone, Debug)]
enum Press {
    Tab(&'static str),
    Continue,
    Tool,
    Crash(u16),
    Request,
    Undo,
    Wait,
    Restart,
    Return,
    Playground,
    Suggestion,
    /// Switches the playground's side.
    Switch,
    /// *Replay without …*.
    Without,
    Reload,
}
use Press::*;

struct Page {
    modes: Modes,
    route: LessonRoute,
}

fn raft() -> &'static Opening {
    &lesson_raft::OPENING
}

fn new_run() -> Box<Session> {
    (raft().open)(raft().first_params(), 1).expect("Raft opens")
}

impl Page {
    fn open(route: LessonRoute, run: Box<Session>, saved_owner: Option<SavedOwner>) -> Self {
        let arrival = Arrival { route: &route, asks_playground: false, saved_owner, seed: 1 };
        let modes = Modes::arrive(Some(raft()), cell(run), &arrival);
        Self { modes, route }
    }

    fn at_card(card: usize) -> Self {
        let mut page = Self::open(LessonRoute::start("raft"), new_run(), None);
        while page.card() < card {
            page.press(Continue);
        }
        page
    }

    fn run(&self) -> RunCell {
        let run = self.modes.shown.run.clone().expect("there is a run");
        run.borrow_mut().set_questions(false);
        run
    }

    fn copy(&self) -> Box<Session> {
        Box::new(self.run().borrow().fork())
    }

    fn card(&self) -> usize {
        self.run().borrow().story().iter().filter(|it| it.reached.is_some()).count()
    }

    /// The shown run's digest, its owner, and the step at which the reader interrupted the story.
    fn state(&self) -> (u64, Owner, Option<u32>) {
        (self.run().borrow().digest(), self.modes.shown.owner(), self.modes.shown.interrupted)
    }

    fn earned(&self) -> Vec<&'static str> {
        let solved = self.run().borrow().tasks().into_iter().filter(|it| it.solved.is_some());
        solved.map(|it| it.id).filter(|id| self.modes.shown.earns(id)).collect()
    }

    fn after(mut self, presses: &[Press]) -> Self {
        presses.iter().for_each(|press| _ = self.press(*press));
        self
    }

    fn press(&mut self, press: Press) -> Effects {
        if let Without = press {
            let is_offered = self.modes.tab == STORY_TAB;
            return self.modes.step(if is_offered { Event::ReplayWithout(new_run()) } else { Event::EndReplayWithout });
        }
        let story = self.modes.story_behind_replay.as_ref().unwrap_or(&self.modes.shown);
        let (params, seed) = story.session().map(|run| (run.params().clone(), run.seed())).expect("there is a run");
        let effects = self.modes.step(match press {
            Tab(tab) => Event::Tab(tab),
            Continue => Event::Continue,
            Tool => Event::TakeOver,
            Crash(_) | Request => Event::Act { has_card: true },
            Restart => Event::Restart(params, seed),
            Return => Event::Return,
            Playground => Event::Playground,
            _ => Event::EndReplayWithout,
        });
        assert!(!effects.is_refused);
        self.move_run(press);
        effects
    }

    fn move_run(&mut self, press: Press) {
        let (run, shown) = (self.run(), &mut self.modes.shown);
        let (now, request) = (run.borrow().status().now, run.borrow().requests().remove(0));
        match (press, &mut shown.player) {
            (Crash(node), _) => _ = shown.inject(&[Input::node(NodeId(node), NodeFault::Crash)]),
            (Request, _) => _ = shown.inject(&[Input::Request(request.node, request.request)]),
            (Wait, _) => _ = run.borrow_mut().advance(now + Micros::from_ms(700), u32::MAX),
            (Suggestion, Some(player)) => _ = player.press(&mut run.borrow_mut(), 0),
            (Switch, Some(player)) => player.switch(&mut run.borrow_mut()),
            (Undo, Some(player)) => player.undo(&mut run.borrow_mut()),
            (Undo, None) => {
                if let Some(act) = shown.acts.last().cloned() {
                    shown.take_back(act.step, act.at);
                }
            }
            (Continue, _) if shown.mode == Mode::Story => {
                let mut run = run.borrow_mut();
                if let Some(mut drive) = Drive::begin_unwatched(&run) {
                    while drive.frame(&mut run, 100_000) == Driven::Going {}
                }
            }
            (Reload, _) => *self = Self::open(self.route.clone(), self.copy(), Some(self.modes.saved_owner())),
            _ => {}
        }
    }

    /// The parked runs, followed by the shown one.
    fn owned_runs(&self) -> impl Iterator<Item = &OwnedRun> {
        let shown = self.modes.story_behind_replay.as_ref().unwrap_or(&self.modes.shown);
        self.modes.parked.iter().flatten().chain([shown])
    }
}

#[test]
fn the_story_keeps_its_card_whatever_happens_to_the_learners_run() {
    for presses in [
        &[Without, Tool][..],
        &[Tab(PLAY_TAB), Tab(READING_TAB), Restart],
        &[Tab(TASKS_TAB), Tab(READING_TAB), Restart],
        &[Crash(1), Tab(PLAY_TAB), Undo],
        &[Crash(1), Reload, Undo],
        &[Crash(1), Wait, Reload, Reload, Tab(PLAY_TAB)],
        &[Tab(PLAY_TAB), Suggestion, Switch, Tab(TASKS_TAB)],
    ] {
        let page = Page::at_card(3).after(presses).after(&[Tab(STORY_TAB)]);
        assert_eq!(page.state(), Page::at_card(3).state(), "{presses:?}");
    }
}

#[test]
fn a_reload_keeps_the_readers_interruption_of_a_story() {
    let page = Page::at_card(3).after(&[Crash(1), Wait, Request]);
    let (state, acts) = (page.state(), page.modes.shown.acts.clone());
    let page = page.after(&[Reload]);
    assert_eq!((page.state(), &page.modes.shown.acts), (state, &acts));
    page.run().borrow_mut().inject(Input::node(NodeId(2), NodeFault::Crash)).expect("the server is up");
    assert_eq!(page.after(&[Reload]).modes.shown.acts, [], "another's fault does not become the reader's");
}

#[test]
fn a_reload_on_the_storys_branch_does_not_earn_the_storys_task() {
    for last_presses in [&[Reload, Request][..], &[Tab(PLAY_TAB), Reload, Request]] {
        let page = Page::at_card(1).after(&[Continue; 12]);
        let end = page.run().borrow().status().step;
        page.run().borrow_mut().seek(10);
        let page = page.after(&[Request]);
        page.run().borrow_mut().switch_branch(0);
        page.run().borrow_mut().seek(end);
        let page = page.after(last_presses);
        assert!(page.run().borrow().tasks().iter().any(|it| it.solved.is_some()));
        assert_eq!(page.earned(), [""; 0], "{last_presses:?}");
    }
}

#[test]
fn a_saved_owner_keeps_its_stored_form() {
    for (word, owner) in [
        ("shared", SavedOwner::Shared),
        ("own", SavedOwner::Story),
        ("own@41", SavedOwner::InterruptedStory { first_step: 41 }),
        ("own:41", SavedOwner::FreePlay { first_step: 41 }),
    ] {
        assert_eq!((&*owner.encode(), SavedOwner::decode(word)), (word, owner));
    }
}

#[test]
fn a_tool_during_a_replay_takes_the_storys_run() {
    let mut page = Page::at_card(3).after(&[Without]);
    assert!(page.press(Tool).is_copy);
    assert_eq!(page.state(), (Page::at_card(3).state().0, Owner::Learner, None));
}

#[test]
fn a_shared_card_outlasts_a_fault_and_a_search() {
    let shared = || {
        let route = LessonRoute { run: Some(String::new()), ..LessonRoute::start("raft") };
        Page::open(route, Page::at_card(3).copy(), None)
    };
    assert_eq!(shared().after(&[Crash(1), Tab(STORY_TAB)]).state(), Page::at_card(3).state());
    let undone = shared().after(&[Continue, Crash(1), Tab(PLAY_TAB), Undo, Tab(STORY_TAB)]);
    assert_eq!(undone.state().0, Page::at_card(4).state().0);
    assert_eq!(undone.after(&[Continue]).state(), Page::at_card(5).state());
    let mut page = shared().after(&[Continue]);
    let story = page.modes.shown.copy_for_story().map(Box::new);
    page.modes.step(Event::Adopt(story));
    assert_eq!(page.after(&[Wait, Tab(STORY_TAB)]).state(), Page::at_card(4).state());
}

#[test]
fn a_task_is_earned_by_hand_and_not_by_the_story_or_the_playground() {
    let for_task = || {
        let route = LessonRoute { task: Some("two-terms".into()), ..LessonRoute::start("raft") };
        Page::open(route, new_run(), None)
    };
    assert_eq!(for_task().after(&[Wait, Crash(4), Wait]).earned(), ["two-terms"]);
    assert_eq!(for_task().after(&[Wait, Crash(4), Reload, Wait]).earned(), ["two-terms"]);
    let after_story = |first| for_task().after(&[Tab(STORY_TAB)]).after(first).after(&[Continue; 12]);
    for page in [
        after_story(&[Crash(1), Undo]),
        after_story(&[]).after(&[Reload, Request]),
        after_story(&[]).after(&[Request, Reload]),
        after_story(&[]).after(&[Tool, Request]),
        after_story(&[]).after(&[Tool, Reload, Request]),
        for_task().after(&[Playground, Suggestion, Wait, Request]),
    ] {
        assert!(page.run().borrow().tasks().iter().any(|it| it.solved.is_some()));
        assert_eq!(page.earned(), [""; 0]);
    }
}

#[test]
fn a_stored_runs_name_goes_with_that_run() {
    let page = Page::open(LessonRoute::stored("raft", "mistake.one-leader"), new_run(), None);
    assert!(page.modes.shown.watched().is_some());
    let page = page.after(&[Restart, Continue, Without]);
    assert_eq!(page.modes.shown.watched(), None);
    assert!(page.after(&[Return]).modes.shown.watched().is_some());
}

#[test]
fn play_opens_the_playground_unless_the_learner_brings_a_run() {
    let autoplaying =
        || Page { modes: Modes::autoplay(Some(raft()), Some(cell(new_run()))), route: LessonRoute::start("raft") };
    let mut page = autoplaying();
    assert!(page.press(Tab(PLAY_TAB)).is_new && page.modes.shown.player.is_some());
    let page = autoplaying().after(&[Crash(1), Tab(STORY_TAB), Tab(PLAY_TAB)]);
    assert_eq!(page.modes.shown.owner(), Owner::Learner);
}

#[rustfmt::skip]
const PRESSES: &[Press] = &[
    Tab(STORY_TAB), Tab(PLAY_TAB), Tab(TASKS_TAB), Tab(READING_TAB), Continue, Continue, Tool, Crash(1), Crash(4), Request,
    Undo, Wait, Restart, Return, Playground, Suggestion, Switch, Without, Reload,
];

fn assert_invariants(page: &Page) {
    let (modes, owners): (_, Vec<_>) = (&page.modes, page.owned_runs().map(OwnedRun::owner).collect());
    for run in page.owned_runs() {
        assert_eq!(owners.iter().filter(|it| **it == run.owner()).count(), 1);
        let session = run.session().expect("there is a run");
        let is_usual = (session.params(), session.seed()) == (&raft().first_params(), 1);
        assert_eq!(is_usual, run.player.is_none(), "a playground's settings stay in it");
    }
    assert!(modes.story_behind_replay.is_none() || modes.tab == STORY_TAB);
    match modes.tab {
        STORY_TAB => assert_eq!(modes.shown.owner(), Owner::Story),
        PLAY_TAB => assert_ne!(modes.shown.owner(), Owner::Story),
        TASKS_TAB => {
            assert!(modes.shown.owner() == Owner::Learner && !modes.shown.has_foreign_work())
        }
        _ => {}
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, failure_persistence: None, rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn random_presses_lose_no_run_and_confuse_no_owners(card in 1..8_usize, presses in prop::collection::vec(prop::sample::select(PRESSES), 1..14)) {
        let mut page = Page::at_card(card);
        for press in presses {
            let with_progress: Vec<RunCell> =
                page.owned_runs().filter(|it| it.has_progress()).filter_map(|it| it.run.clone()).collect();
            let owner = page.owned_runs().last().map(OwnedRun::owner);
            let effects = page.press(press);
            assert_invariants(&page);
            if matches!(press, Reload | Tab(READING_TAB) | Restart) {
                assert_eq!(Some(page.modes.shown.owner()), owner);
            }
            let offered = || page.modes.left.iter().filter(|_| effects.offers_return);
            let is_kept = |run| page.owned_runs().chain(offered()).flat_map(|it| &it.run).any(|it| Rc::ptr_eq(it, run));
            assert!(matches!(press, Reload) || with_progress.iter().all(is_kept));
        }
        page.modes.step(Event::EndReplayWithout);
        let (tab, state, earned) = (page.modes.tab, page.state(), page.earned());
        // An interrupted story brings its acts along to the tab Play.
        let brings_acts = page.owned_runs().any(|it| it.interrupted.is_some());
        let other = match tab { STORY_TAB => TASKS_TAB, READING_TAB => tab, PLAY_TAB if brings_acts => READING_TAB, _ => STORY_TAB };
        let page = page.after(&[Tab(other), Tab(tab)]);
        assert_eq!(page.state(), state, "a tab and back");
        assert_eq!(page.after(&[Request, Undo]).earned(), earned, "an act and its undoing");
    }
}
