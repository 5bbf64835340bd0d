//! The panels of a lesson, mounted in a browser: the inspector's and the story's.

use crate::common::drawn::{Drawn, drawn};
use crate::common::forms::type_into;
use crate::common::selects::choose;
use crate::common::{EN, Mounted, click, document, press, reset_settings, set_stored};
use netsplit::checks::{Kind, Mark, Verdict};
use netsplit::i18n::{Lang, Text, fill};
use netsplit::lessons;
use netsplit::scene::Tint;
use netsplit::session::{
    Answer, EventKind, EventRow, Haste, NodeView, ParamKind, Params, PredictionView, PropertyView, SpaceTime,
    SpaceTimeArrow, StoryView, TaskView, ViewRow,
};
use netsplit::sim::{MessageId, Micros, NodeId, RecordId};
use netsplit::ui::browser::prose::Prose;
use netsplit::ui::column::predict::prediction_card;
use netsplit::ui::column::setup::{SetupPanel, Specs};
use netsplit::ui::column::story::{self, Showing, StoryPanel, Way};
use netsplit::ui::column::variants::variants_panel;
use netsplit::ui::column::{StoryColumn, TASKS_TAB};
use netsplit::ui::inspector::checks::checks_panel;
use netsplit::ui::inspector::events::EventsPanel;
use netsplit::ui::inspector::spacetime::SpaceTimePanel;
use netsplit::ui::inspector::state::StatePanel;
use netsplit::ui::inspector::{Inspector, Queries};
use netsplit::ui::model::command::Command;
use netsplit::ui::model::queries::{EventQuery, Window};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

/// A callback that keeps what it is called with.
fn recorder<T: 'static>() -> (Callback<T>, Rc<RefCell<Vec<T>>>) {
    let acts = Rc::new(RefCell::new(Vec::new()));
    let kept = acts.clone();
    (Callback::from(move |act| kept.borrow_mut().push(act)), acts)
}

fn raft() -> &'static lessons::Entry {
    lessons::find("raft").expect("the lesson is there")
}

fn prose() -> Prose {
    Prose(crate::common::words::of("raft", Lang::En))
}

fn mark(step: u32) -> Mark {
    Mark { step, at: Micros::from_ms(250), record: RecordId(9) }
}

fn property(id: &'static str, verdict: Verdict) -> PropertyView {
    PropertyView {
        id,
        kind: Kind::Always,
        name: Text::new("Election safety", "选举安全性"),
        claim: Text::new("At most one leader a term.", "每个任期至多一个领导者。"),
        verdict,
    }
}

fn row(id: u32, words: &str, kind: EventKind) -> EventRow {
    EventRow {
        id: RecordId(id),
        step: id + 1,
        at: Micros::from_ms(u64::from(id)),
        node: Some(NodeId(0)),
        kind,
        words: words.to_owned(),
        cause: None,
    }
}

fn view(name: &str, term: &str) -> NodeView {
    NodeView {
        name: name.to_owned(),
        role: "follower".to_owned(),
        rows: vec![ViewRow { name: "currentTerm", value: term.to_owned(), durable: true }],
    }
}

// The inspector

#[wasm_bindgen_test]
async fn tabs_follow_the_arrow_keys_round_the_ends() {
    reset_settings();
    let (on, _) = recorder();
    let props = inspector(on, vec![]);
    let mounted = Mounted::<Inspector>::with(props).await;
    let selected = || {
        let tab = mounted.one("[role=tab][aria-selected=true]");
        assert_eq!(mounted.all("[role=tab][tabindex='0']").len(), 1);
        let panel = mounted.one("[role=tabpanel]");
        assert_eq!(panel.get_attribute("aria-labelledby"), Some(tab.id()));
        tab.id()
    };
    assert_eq!(selected(), "tab-state");
    press(&mounted.one("#tab-state"), "ArrowLeft").await;
    assert_eq!(selected(), "tab-measure");
    assert_eq!(document().active_element().map(|e| e.id()), Some("tab-measure".to_owned()));
    press(&mounted.one("#tab-measure"), "ArrowRight").await;
    assert_eq!(selected(), "tab-state");
    press(&mounted.one("#tab-state"), "End").await;
    assert_eq!(selected(), "tab-measure");
    press(&mounted.one("#tab-measure"), "Home").await;
    press(&mounted.one("#tab-state"), "x").await;
    assert_eq!(selected(), "tab-state");
}

fn inspector(on: Callback<Command>, properties: Vec<PropertyView>) -> netsplit::ui::inspector::Props {
    yew::props!(netsplit::ui::inspector::Props {
        lesson: "raft",
        revision: 0,
        step: 0,
        now: Micros::ZERO,
        nodes: Rc::from([(NodeId(0), "S1".to_owned())]),
        properties: Rc::from(properties),
        why: Rc::from([]),
        queries: Queries {
            views: Callback::from(|()| vec![view("S1", "1")]),
            events: Callback::from(|_| Vec::new()),
            space_time: Callback::from(|_: Window| SpaceTime::default()),
            spans: None,
            handler: Callback::from(|()| None),
            lines: Callback::from(|()| Vec::new()),
            link: Callback::from(|()| None),
            tell: Callback::from(|_| String::new()),
            history: Callback::from(|()| (Vec::new(), Vec::new())),
        },
        on,
    })
}

#[wasm_bindgen_test]
async fn what_a_lesson_measures_has_a_tab() {
    reset_settings();
    let (on, _) = recorder();
    // The site fetches a lesson's prose, but a test has no server to fetch it from.
    netsplit::ui::browser::texts::remember("raft", Lang::En, prose());
    let mounted = Mounted::<Inspector>::with(inspector(on, vec![])).await;
    mounted.click("#tab-measure").await;
    assert_eq!(mounted.all("[data-role=measure] option").len(), (raft().experiments)().len());
    let (_, html) = prose().get("experiment.raft-split-vote").expect("it is told");
    assert!(mounted.root.inner_html().contains(&html[..60]));
}

#[wasm_bindgen_test]
async fn a_violation_shows_on_the_tab_whichever_is_open() {
    reset_settings();
    let violated = Verdict::Violated(mark(12), Text::new("S1 and S2 lead.", "S1、S2 都是领导者。"));
    let (on, _) = recorder();
    let without_violation = Mounted::<Inspector>::with(inspector(on.clone(), vec![])).await;
    assert!(without_violation.all(".tabs__alarm").is_empty());
    drop(without_violation);
    let props = inspector(on, vec![property("election-safety", violated)]);
    let mounted = Mounted::<Inspector>::with(props).await;
    assert_eq!(mounted.text("#tab-checks .tabs__alarm"), "1");
}

#[wasm_bindgen_test]
async fn checks_show_a_violation_and_seek_to_it() {
    reset_settings();
    let violated = Verdict::Violated(mark(12), Text::new("S1 and S2 lead.", "S1、S2 都是领导者。"));
    let (on, acts) = recorder();
    let properties = Rc::from([
        property("log-matching", Verdict::Holding),
        property("election-safety", violated),
        property("commit", Verdict::Pending),
    ]);
    let properties: Rc<[PropertyView]> = properties;
    let props = drawn(move || checks_panel(Lang::En, &properties, &on));
    let panel = Mounted::<Drawn>::with(props).await;
    let light = |id: &str| panel.text(&format!("[data-id={id}] .check-row__light"));
    assert_eq!(light("log-matching"), EN.more().check_holding);
    assert_eq!(light("election-safety"), EN.more().check_violated);
    assert_eq!(light("commit"), EN.more().check_pending);
    assert!(panel.text("[data-id=election-safety]").contains("S1 and S2 lead."));
    panel.click("[data-id=election-safety] button").await;
    assert_eq!(*acts.borrow(), [Command::SeekStep(12)]);
}

#[wasm_bindgen_test]
async fn state_marks_what_changed_and_what_is_on_disk() {
    reset_settings();
    let props = |step, term| {
        yew::props!(netsplit::ui::inspector::state::Props {
            views: Rc::from([view("S1", term), view("S2", "1")]),
            step,
            down: vec![NodeId(1)],
        })
    };
    let mut panel = Mounted::<StatePanel>::with(props(1, "1")).await;
    assert!(panel.all("td mark").is_empty(), "nothing was shown before");
    panel.update(props(2, "2")).await;
    assert_eq!(panel.all("td mark").len(), 1);
    assert!(panel.text("td mark").starts_with('2'));
    assert_eq!(panel.all("td.state__down").len(), 1);
    assert!(panel.text("tbody th").contains(EN.more().on_disk));
    panel.update(props(3, "2")).await;
    assert!(panel.all("td mark").is_empty(), "it is old by now");
}

#[wasm_bindgen_test]
async fn events_seek_ask_why_and_filter() {
    reset_settings();
    let (on, acts) = recorder();
    let asked = Rc::new(RefCell::new(Vec::<EventQuery>::new()));
    let query = {
        let asked = asked.clone();
        Callback::from(move |query| {
            asked.borrow_mut().push(query);
            vec![row(7, "S1 times out", EventKind::Timer)]
        })
    };
    let props = yew::props!(netsplit::ui::inspector::events::Props {
        revision: 0,
        nodes: Rc::from([(NodeId(0), "S1".to_owned()), (NodeId(1), "S2".to_owned())]),
        query,
        why: Rc::from([row(7, "S1 times out", EventKind::Timer)]),
        on,
    });
    let panel = Mounted::<EventsPanel>::with(props).await;
    assert_eq!(panel.all("tr.event--lit").len(), 1);
    panel.click("tbody td:first-child button").await;
    panel.click("tbody td:last-child button").await;
    assert_eq!(*acts.borrow(), [Command::SeekStep(9), Command::ShowCauses(RecordId(7))]);
    choose(&panel.all("select")[0], 2).await;
    choose(&panel.all("select")[1], 3).await;
    let last = asked.borrow().last().cloned().expect("asked");
    assert_eq!(last.node, Some(NodeId(1)));
    assert_eq!(last.kinds, [EventKind::Message]);
}

#[wasm_bindgen_test]
async fn an_arrow_of_the_space_time_diagram_asks_why_and_the_window_can_be_widened() {
    reset_settings();
    let (on, acts) = recorder();
    let windows = Rc::new(RefCell::new(Vec::<Window>::new()));
    let query = {
        let windows = windows.clone();
        Callback::from(move |window: Window| {
            windows.borrow_mut().push(window);
            space_time(window.until)
        })
    };
    let props = yew::props!(netsplit::ui::inspector::spacetime::Props {
        revision: 0,
        now: Micros::from_s(1),
        query,
        events: Callback::from(|_| Vec::new()),
        why: Rc::from([row(5, "it arrives", EventKind::Message)]),
        on,
    });
    let panel = Mounted::<SpaceTimePanel>::with(props).await;
    assert_eq!(panel.all(".lane").len(), 2);
    assert_eq!(panel.all(".arrow--lit").len(), 1);
    press_pointer(&panel.one(".arrow--lit")).await;
    press_pointer(&panel.one(".arrow--lost")).await;
    let why = |id| Command::ShowCauses(RecordId(id));
    assert_eq!(*acts.borrow(), [why(5), why(6)]);
    click(&panel.named(EN.actions().zoom_out)).await;
    let windows = windows.borrow();
    let span = |window: &Window| window.until - window.from;
    assert!(span(&windows[windows.len() - 1]) > span(&windows[0]));
}

/// Two messages from S1 to S2: one arrived at record 5, one was lost and has only its sending.
fn space_time(until: Micros) -> SpaceTime {
    let arrow = |message, sent, ended: Option<u32>| SpaceTimeArrow {
        sent: RecordId(sent),
        ended: ended.map(RecordId),
        message: MessageId(message),
        from: NodeId(0),
        to: NodeId(1),
        sent_at: Micros(until.0 / 2),
        end_at: until,
        end_ppm: 1_000_000,
        lost: ended.is_none(),
        letters: "H",
        tint: Tint(1),
    };
    SpaceTime {
        names: vec!["S1".to_owned(), "S2".to_owned()],
        arrows: vec![arrow(1, 4, Some(5)), arrow(2, 6, None)],
        ..SpaceTime::default()
    }
}

/// Clicks an SVG element, which has no `click()` method.
async fn press_pointer(element: &web_sys::Element) {
    crate::common::forms::fire(element, "click").await;
}

// The story

/// The story panel with Raft's first two cards, of which the run has passed `reached`. `way` says whether the run is
/// paused, playing, driven by *Continue* or stuck, and `showing` which card is shown.
fn two_cards(reached: usize, way: Way, showing: Showing, on: &Callback<Command>) -> story::Props {
    let step = |index: usize, id| StoryView {
        id,
        reached: (index < reached).then_some((7, Micros::from_ms(3))),
        ..StoryView::default()
    };
    yew::props!(story::Props {
        story: Rc::from([step(0, "boot"), step(1, "timeout")]),
        prose: prose(),
        way,
        showing,
        on: on.clone(),
    })
}

#[wasm_bindgen_test]
async fn the_story_follows_the_run_and_can_be_turned() {
    reset_settings();
    let (on, acts) = recorder();
    let props = |reached, way| two_cards(reached, way, Showing::Latest, &on);
    let mut panel = Mounted::<StoryPanel>::with(props(1, Way::Stands)).await;
    let title = |panel: &Mounted<StoryPanel>| panel.text(".story__step h2");
    assert_eq!(title(&panel), prose().title("story.boot").as_str());
    click(&panel.named(EN.story_continue)).await;
    assert_eq!(*acts.borrow(), [Command::Continue]);
    // While the reader plays the run, a card stays until there was time to read it.
    panel.update(props(2, Way::Plays)).await;
    yew::scheduler::flush().await;
    assert_eq!(title(&panel), prose().title("story.boot").as_str());
    panel.update(props(1, Way::Driven(Haste::Quiet))).await;
    assert_eq!(panel.text(".story__ahead"), EN.actions().story_quiet);
    panel.update(props(2, Way::Stands)).await;
    yew::scheduler::flush().await;
    assert_eq!(title(&panel), prose().title("story.timeout").as_str());
    click(&panel.named(EN.story_back)).await;
    assert_eq!(acts.borrow().last(), Some(&Command::Back));
    assert_eq!(panel.text(".story__ahead"), "");
    panel.update(props(1, Way::Stuck(false))).await;
    assert_eq!(panel.text(".story__ahead"), EN.actions().story_stuck);
    click(&panel.named(EN.story_again)).await;
    assert_eq!(acts.borrow().last(), Some(&Command::Restart));
}

#[wasm_bindgen_test]
async fn a_card_comes_before_its_events_unless_a_question_holds_it_back() {
    reset_settings();
    let on = Callback::noop();
    let driven = |showing| two_cards(1, Way::Driven(Haste::Slow), showing, &on);
    let mut panel = Mounted::<StoryPanel>::with(driven(Showing::Coming(1, 0))).await;
    let title = prose().title("story.timeout");
    assert_eq!(panel.text(".story__step:not([hidden]) h2"), title.as_str());
    assert_eq!(panel.all(".sentences--0 li").len(), 3);
    panel.update(driven(Showing::Coming(1, 2))).await;
    assert_eq!(panel.all(".sentences--2").len(), 1);
    panel.update(driven(Showing::HeldBack)).await;
    assert!(panel.one(".story__step").has_attribute("hidden"));
    assert!(!panel.text(".story").contains(title.as_str()));
    assert_eq!(panel.text(".story__ahead"), EN.actions().story_slow);
}

#[wasm_bindgen_test]
async fn a_stored_run_that_is_watched_is_told_in_its_own_words() {
    reset_settings();
    let (on, _) = recorder();
    let name = "mistake.majority-commits";
    let props = |watched: Option<&'static str>| story::Props {
        watched: watched.map(AttrValue::Static),
        ..two_cards(1, Way::Stands, Showing::Latest, &on)
    };
    let mut panel = Mounted::<StoryPanel>::with(props(Some(name))).await;
    assert_eq!(panel.text(".story__step h2"), prose().title(name).as_str());
    assert!(!panel.text(".story").contains(EN.story_continue), "no steps to turn");
    panel.update(props(None)).await;
    assert_eq!(panel.text(".story__step h2"), prose().title("story.boot").as_str());
}

#[wasm_bindgen_test]
async fn a_question_explains_itself_only_once_answered() {
    reset_settings();
    let (on, acts) = recorder();
    let props = |answer| {
        let prediction =
            PredictionView {
                id: "longer-log", options: vec![Text::new("no", "不会"), Text::new("yes", "会")], answer
            };
        let on = on.clone();
        drawn(move || prediction_card(Lang::En, &prediction, prose(), &on))
    };
    let explanation = "Voters first compare";
    let mut card = Mounted::<Drawn>::with(props(None)).await;
    assert!(!card.text("section").contains(explanation));
    card.click(".predict__options li:nth-child(2) button").await;
    assert_eq!(*acts.borrow(), [Command::Answer(1)]);
    let answer = Answer { chosen: 1, right: Some(0), waited: None };
    card.update(props(Some(answer))).await;
    assert!(card.text("section").contains(explanation));
    assert_eq!(
        card.text(".predict__outcome > p"),
        "Not this time. You chose “yes”. The simulator ran ahead, and the answer was “no”."
    );
    let reply = "S1 got no majority.";
    assert!(card.text(".predict__outcome").contains(reply), "who chose yes is answered");
    assert_eq!(card.text(".option--right"), "no");
    assert_eq!(card.text(".option--wrong"), "yes");
    click(&card.named(EN.actions().predict_go_on)).await;
    assert_eq!(acts.borrow().last(), Some(&Command::DismissQuestion));

    let of_luck = |answer| {
        let prediction =
            PredictionView { id: "quorum", options: vec![Text::new("A1", "A1"), Text::new("A2", "A2")], answer };
        let prose = Prose(crate::common::words::of("paxos", Lang::En));
        drawn(move || prediction_card(Lang::En, &prediction, prose, &Callback::noop()))
    };
    card.update(of_luck(None)).await;
    assert!(card.text("section").contains("The answer depends on chance."));
    card.update(of_luck(Some(answer))).await;
    assert!(card.text(".predict__outcome").starts_with("This run goes another way."));
    assert_eq!(card.text(".option--guessed:not(.option--wrong, :has(svg))"), "A2");
}

#[wasm_bindgen_test]
async fn a_solved_task_stays_solved_in_the_next_run() {
    reset_settings();
    set_stored("solved.raft", "");
    let (on, acts) = recorder();
    let props = |solved| {
        yew::props!(netsplit::ui::column::Props {
            lesson: "raft",
            title: "Raft",
            story: Rc::from([]),
            prediction: None,
            tab: TASKS_TAB,
            tasks: Rc::from([TaskView { id: "two-terms", params: &[], fits: true, solved }]),
            prose: prose(),
            specs: Specs(raft().params),
            params: Params::defaults(raft().params),
            seed: 1,
            on: on.clone(),
        })
    };
    let mut column = Mounted::<StoryColumn>::with(props(None)).await;
    assert_eq!(column.text(".task__light"), EN.more().task_open);
    column.update(props(Some(44))).await;
    assert_eq!(column.text(".task__light"), EN.more().task_solved);
    let title = prose().title("task.two-terms");
    assert_eq!(column.text(".story-column__solved"), fill(EN.actions().task_solved_now, &[&title]));
    column.update(props(None)).await;
    assert_eq!(column.text(".task__light"), EN.more().task_solved);
    assert!(column.text(".task").contains(EN.more().task_solved_before));
    column.update(props(Some(45))).await;
    assert!(column.all(".story-column__solved").is_empty(), "it is no news any more");
    assert_eq!(*acts.borrow(), [], "a quiet line, and no notice");
}

#[wasm_bindgen_test]
async fn a_variant_begins_a_run_of_its_own() {
    reset_settings();
    let (on, acts) = recorder();
    let params = Params::defaults(raft().params);
    let shown = netsplit::ui::column::variants::Props {
        lesson: "raft",
        prose: prose(),
        specs: Specs(raft().params),
        params: params.clone(),
        seed: 5,
        course: None,
        link: Callback::from(|()| None),
        on,
    };
    let props = drawn(move || variants_panel(Lang::En, &shown));
    let panel = Mounted::<Drawn>::with(props).await;
    assert_eq!(panel.all("[aria-current=true]").len(), 1);
    panel.click("[data-id=vote-not-persisted] summary").await;
    panel.click("[data-id=vote-not-persisted] [open] button").await;
    let spec = raft().params.iter().find(|spec| spec.key == "variant");
    let value = spec.and_then(|spec| spec.parse("vote-not-persisted"));
    let params = params.with(raft().params, "variant", value.expect("a variant"));
    let params = params.expect("a value of it");
    assert_eq!(*acts.borrow(), [Command::RestartWith { params, seed: 5 }]);
}

#[wasm_bindgen_test]
async fn the_set_up_refuses_what_is_no_number_and_restarts_with_the_rest() {
    reset_settings();
    let (on, acts) = recorder();
    let params = Params::defaults(raft().params);
    let props = yew::props!(netsplit::ui::column::setup::Props {
        lesson: "raft",
        specs: Specs(raft().params),
        params: params.clone(),
        seed: 5,
        on,
    });
    let panel = Mounted::<SetupPanel>::with(props).await;
    let seed = panel.one("[data-key=seed]:not(details *)");
    let submit = panel.one("[type=submit]");
    type_into(&seed, "many").await;
    assert_eq!(seed.get_attribute("aria-invalid").as_deref(), Some("true"));
    assert!(submit.has_attribute("disabled"));
    click(&submit).await;
    assert!(acts.borrow().is_empty());
    type_into(&seed, "12").await;
    choose(&panel.one("select[data-key=nodes]"), 0).await;
    click(&submit).await;
    let params = params.with(raft().params, "nodes", 3).expect("three nodes");
    assert_eq!(*acts.borrow(), [Command::RestartWith { params, seed: 12 }]);
}

#[wasm_bindgen_test]
async fn a_choice_has_what_means_something_in_the_run() {
    reset_settings();
    let voting = lessons::find("voting").expect("the lesson is there");
    let (on, acts) = recorder();
    let params = Params::defaults(voting.params);
    let props = yew::props!(netsplit::ui::column::setup::Props {
        lesson: "voting",
        specs: Specs(voting.params),
        params: params.clone(),
        seed: 5,
        on,
    });
    let panel = Mounted::<SetupPanel>::with(props).await;
    let spec = voting.params.iter().find(|spec| spec.key == "variant");
    let Some(ParamKind::Choice(choices)) = spec.map(|spec| &spec.kind) else {
        panic!("a variant is chosen from some");
    };
    let offered = choices.iter().filter(|choice| (voting.offers)(&params, "variant", choice.value));
    let offered: Vec<i64> = offered.map(|choice| choice.value).collect();
    let options = panel.all("[data-key=variant] option").len();
    assert!((2..choices.len()).contains(&options), "{options}");
    assert_eq!(options, offered.len());
    // The index counts only the variants that are offered.
    choose(&panel.one("select[data-key=variant]"), 1).await;
    click(&panel.one("[type=submit]")).await;
    let params = params.with(voting.params, "variant", offered[1]);
    let params = params.expect("it is a variant");
    assert_eq!(*acts.borrow(), [Command::RestartWith { params, seed: 5 }]);
}

#[wasm_bindgen_test]
fn fetched_prose_is_read_whole_or_not_at_all() {
    let read = |file: &str| Prose::read(file.to_owned());
    let prose = read("a\u{1f}Title\u{1f}<p>x</p>\u{1f}").expect("this is a section");
    assert_eq!(prose.get("a"), Some(("Title", "<p>x</p>")));
    assert!(read("<!doctype html><p>Not found</p>").is_none(), "a host's own page");
    assert!(read("a\u{1f}Title\u{1f}").is_none(), "cut short");
    assert!(read("").is_none());
}
