//! The moving part of the page, mounted in a browser: menus, keys, play, timeline, branches.

use crate::common::STAGE;
use crate::mounted::{Mounted, body, focused, mount, mount_route, press, raft, settle};
use kit::board::{Board, Layout, Showing};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::scene::Vital;
use netsplit::session::Params;
use netsplit::sim::{Input, LinkChange, LinkTo, Micros, NodeFault, NodeId, Target};
use netsplit::ui::model::route::LessonRoute;
use netsplit::ui::model::run::RunCell;
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use wasm_bindgen::JsCast;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlInputElement};
use yew::platform::time::sleep;

/// Opens the menu of S1, with its rarer acts.
async fn open_whole_menu(page: &Mounted) {
    page.click("[data-pick=node-0]").await;
    if page.has("[data-role=more-acts][aria-expanded=false]") {
        page.click("[data-role=more-acts]").await;
    }
}

#[wasm_bindgen_test]
async fn a_click_opens_a_menu_and_a_crash_goes_into_the_script() {
    let page = mount(raft()).await;
    assert!(!page.has(".menu"));
    page.click("[data-pick=node-1]").await;
    assert_eq!(page.find(".menu h2").text_content().unwrap(), "S2");
    page.button(".menu", "Crash").click();
    settle().await;
    assert!(!page.has(".menu"), "a choice closes the menu");
    assert_eq!(page.inputs(), [Input::node(NodeId(1), NodeFault::Crash)]);
    assert!(page.has(".node--down:has([data-pick=node-1]) .sign--down"));
}

#[wasm_bindgen_test]
async fn a_menu_has_only_what_can_be_done_now() {
    let page = mount(raft()).await;
    let offered = async || {
        open_whole_menu(&page).await;
        let words = page.find(".menu").text_content().unwrap();
        ["Pause", "Restart with a wiped disk"].map(|act| words.contains(act))
    };
    assert_eq!(offered().await, [true, false]);
    page.button(".menu", "Crash").click();
    settle().await;
    assert_eq!(offered().await, [false, true]);
}

#[wasm_bindgen_test]
async fn a_field_shows_the_present_value() {
    let page = mount(raft()).await;
    for (present, typed) in [("0", "70"), ("70", "0")] {
        open_whole_menu(&page).await;
        let field: HtmlInputElement = page.find(".amount input").unchecked_into();
        assert_eq!(field.value(), present);
        field.set_value(typed);
        page.click(".amount button").await;
    }
    assert_eq!(page.inputs(), [70, 0].map(|ms| Input::node(NodeId(0), NodeFault::Slow(Micros::from_ms(ms)))));
}

#[wasm_bindgen_test]
async fn the_usual_acts_are_icons_and_each_has_its_cure() {
    let page = mount(raft()).await;
    let act = async |name: &str| {
        page.click("[data-pick=node-0]").await;
        page.button(".menu__quick", name).click();
        settle().await;
    };
    for (fault, repair) in [("Crash", "Restart"), ("Pause", "Resume")] {
        act(fault).await;
        act(repair).await;
    }
    act("Cut off").await;
    page.click(".sides [type=submit]").await;
    act("Reconnect").await;
    open_whole_menu(&page).await;
    page.button(".menu", "Time out now").click();
    settle().await;
    let one = NodeId(0);
    let others = (1..6).map(NodeId).collect();
    let inputs = page.inputs();
    assert_eq!(inputs[0], Input::node(one, NodeFault::Crash));
    assert_eq!(inputs[1], Input::node(one, NodeFault::Restart));
    assert!(inputs.contains(&Input::Partition(vec![vec![one], others])));
    assert!(inputs.contains(&Input::Heal(one, NodeId(4))));
    assert!(matches!(inputs.last(), Some(Input::FireTimer(id, _)) if *id == one));
    assert!(!page.has(".link--cut"), "all is healed again");
}

#[wasm_bindgen_test]
async fn the_keyboard_alone_opens_moves_leaves_and_chooses() {
    let page = mount(raft()).await;
    let node = page.find("[data-pick=node-2]");
    netsplit::ui::browser::focus::focus(&node);
    press(&node, "Enter").await;
    let menu = page.find(".menu");
    let first = focused();
    assert!(menu.contains(Some(&first)), "the focus is in the menu");
    press(&first, "ArrowDown").await;
    assert_ne!(focused(), first);
    press(&focused(), "Escape").await;
    assert!(!page.has(".menu"));
    assert_eq!(focused(), page.find("[data-pick=node-2]"), "the focus comes back");
    press(&focused(), "ArrowDown").await;
    assert_eq!(focused(), page.find("[data-pick=node-3]"), "down is the next node");
}

#[wasm_bindgen_test]
async fn a_link_is_cut_one_way() {
    let page = mount(raft()).await;
    page.click("[data-pick=link-0-1] .link__hit").await;
    page.button(".menu", "Cut S2→S1").click();
    settle().await;
    assert_eq!(page.inputs(), [Input::Cut(NodeId(1), NodeId(0))]);
    assert!(page.has("[data-pick=link-0-1].link--half .link__head--stopped"));
    assert!(!page.has("[data-pick=link-0-2].link--half"));
}

#[wasm_bindgen_test]
async fn space_plays_and_pauses() {
    let run = raft();
    let next = run.borrow().status().next_at.expect("timers are armed");
    // The lesson plays slowly: begin right before something happens.
    run.borrow_mut().advance(next - Micros::from_ms(1), 1);
    let page = mount(run).await;
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("false"), "it starts paused");
    let start = page.run_attribute("data-digest").expect("a run that stands still has its digest");

    page.click(".transport__play").await;
    press(&body(), " ").await;
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("false"));
    press(&body(), " ").await;
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("true"));
    sleep(Duration::from_millis(700)).await;
    press(&body(), " ").await;
    let now = page.run_attribute("data-now-us");
    assert!(now.as_ref().is_some_and(|us| us.parse::<u64>().unwrap() > 0), "{now:?}");
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("false"));
    sleep(Duration::from_millis(150)).await;
    assert_eq!(page.run_attribute("data-now-us"), now, "nothing moves while it is paused");
    assert_ne!(page.run_attribute("data-digest"), Some(start));
}

#[wasm_bindgen_test]
async fn arrows_step_both_ways_but_not_from_a_field() {
    let page = mount(raft()).await;
    let start = page.step();
    for _ in 0..3 {
        press(&body(), "ArrowRight").await;
    }
    assert_eq!(page.step(), start + 3);
    let digest = page.run_attribute("data-digest");
    press(&body(), "ArrowRight").await;
    press(&body(), "ArrowLeft").await;
    assert_eq!(page.step(), start + 3);
    assert_eq!(page.run_attribute("data-digest"), digest, "the same moment is the same run");
    press(&page.find(".transport__speed input"), "ArrowLeft").await;
    assert_eq!(page.step(), start + 3, "the slider of the speed has a use of its own for arrows");
}

#[wasm_bindgen_test]
async fn the_timeline_seeks_by_keys_and_says_where_it_is() {
    let run = raft();
    run.borrow_mut().advance(Micros::from_ms(600), 100_000);
    let page = mount(run).await;
    let last = page.step();
    assert!(last > 10);
    let slider = page.find("[role=slider].timeline__track");
    press(&slider, "Home").await;
    assert_eq!(page.step(), 0);
    press(&slider, "ArrowRight").await;
    assert_eq!(page.step(), 1);
    press(&slider, "PageUp").await;
    let marked = page.run.borrow().marks().first().map(|mark| mark.step + 1);
    assert_eq!(Some(page.step()), marked, "page up goes to the next mark");
    press(&slider, "End").await;
    assert_eq!(page.step(), last);
    let text = slider.get_attribute("aria-valuetext").unwrap();
    assert!(text.contains(&last.to_string()), "{text}");
}

#[wasm_bindgen_test]
async fn an_act_in_the_past_starts_a_branch_that_can_be_left_again() {
    let run = raft();
    run.borrow_mut().advance(Micros::from_ms(600), 100_000);
    let page = mount(run).await;
    let end = page.run_attribute("data-digest");
    let slider = page.find("[role=slider].timeline__track");
    press(&slider, "Home").await;
    // Node 5 starts in the fifth step.
    for _ in 0..5 {
        press(&slider, "ArrowRight").await;
    }
    page.click("[data-pick=node-4]").await;
    page.button(".menu", "Crash").click();
    settle().await;
    assert_eq!(page.run.borrow().branches().len(), 2);
    assert!(page.has(".notices .notice"), "the reader is told");
    assert!(page.has(".branch__show[title^='from Main run,']"), "the new branch names its parent");
    page.button(".branch:first-child", "Main run").click();
    settle().await;
    press(&page.find("[role=slider].timeline__track"), "End").await;
    assert_eq!(page.run_attribute("data-digest"), end, "the run that was left is as it was");
}

#[wasm_bindgen_test]
async fn the_tray_crashes_the_leader_and_restarts_it() {
    let run = raft();
    run.borrow_mut().advance(Micros::from_s(1), 100_000);
    let page = mount(run).await;
    page.click("[data-role=act]").await;
    page.click("[data-role=crash-role]").await;
    let crash = Input::Node(Target::Role(page.run.borrow().roles()[0].role), NodeFault::Crash);
    assert_eq!(page.inputs(), [crash]);
    page.click("[data-role=restart-all]").await;
    let scene = page.run.borrow().scene(Micros::ZERO, Lang::En);
    assert!(scene.nodes.iter().all(|node| node.vital == Vital::Up));
}

#[wasm_bindgen_test]
async fn halves_are_parted_by_a_line_on_the_stage() {
    let page = mount(raft()).await;
    assert!(!page.has(".split"));
    page.press_in_tray("Partition").await;
    let confirm = page.button("dialog form", "Cut off");
    assert!(confirm.has_attribute("disabled"), "nothing is chosen yet");
    assert!(!page.has(".split--meant[d^=M]"));
    for node in [0, 1, 2, 2] {
        page.click(&format!("[data-pick=node-{node}]")).await;
    }
    assert!(page.has(".split--meant[d^=M]") && page.inputs().is_empty(), "the stage shows what is chosen");
    confirm.click();
    settle().await;
    assert!(!page.has(".split--meant"));
    let groups = match &page.inputs()[..] {
        [Input::Partition(groups)] => groups.iter().map(Vec::len).collect::<Vec<_>>(),
        other => panic!("not one partition: {other:?}"),
    };
    assert_eq!(groups, [2, 4]);
    assert!(page.has(".split"));
    page.click("[data-role=heal-all]").await;
    assert!(!page.has(".split"));
}

#[wasm_bindgen_test]
async fn every_link_is_set_by_one_form_that_changes_what_is_written_alone() {
    let page = mount(raft()).await;
    page.press_in_tray("Every link").await;
    let fields = page.root.query_selector_all("dialog input[type=number]");
    assert_eq!(fields.unwrap().length(), 4);
    let loss: HtmlInputElement = page.find("dialog input[max='100']").unchecked_into();
    loss.set_value("30");
    page.button("dialog form", "Apply").click();
    settle().await;
    let loss = Input::Link(LinkTo::All, LinkChange::Loss(300_000));
    assert_eq!(page.inputs(), [loss]);
}

#[wasm_bindgen_test]
async fn dot_plays_to_the_next_event_and_is_there_at_once_when_pressed_again() {
    let page = mount(raft()).await;
    let (step, _) = page.run.borrow().interesting(1_000).expect("somebody stands");
    press(&body(), ".").await;
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("true"));
    assert!(page.step() < step, "it is on its way");
    press(&body(), ".").await;
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("false"));
    assert_eq!(page.step(), step);
    let digest = page.run_attribute("data-digest").expect("a run that stands still has its digest");
    drop(page);

    let page = mount(raft()).await;
    press(&body(), ".").await;
    for _ in 0..500 {
        if page.run_attribute("data-playing").as_deref() == Some("false") {
            break;
        }
        settle().await;
    }
    assert_eq!(page.run_attribute("data-playing").as_deref(), Some("false"), "after one press it stops by itself");
    assert_eq!((page.step(), page.run_attribute("data-digest")), (step, Some(digest)));
}

#[wasm_bindgen_test]
async fn the_limit_of_a_run_is_named_by_what_meets_it() {
    let run = raft();
    run.borrow_mut().advance(Micros::from_s(100_000), u32::MAX);
    assert!(run.borrow().status().at_limit);
    let page = mount(run).await;

    for name in ["[aria-label=Run]", "[aria-label=Step]", "[data-role=skip]"] {
        let button = page.find(&format!(".lesson__controls {name}"));
        let title = button.get_attribute("title").unwrap_or_default();
        assert!(title.contains("150,000 steps"), "{name}: {title}");
    }
    press(&body(), "ArrowRight").await;
    let notice = page.find(".notices .notice").text_content().unwrap();
    assert!(notice.contains("Go back on the timeline, or restart"), "{notice}");
}

#[wasm_bindgen_test]
async fn the_timeline_can_be_looked_at_closely() {
    let run = raft();
    run.borrow_mut().advance(Micros::from_s(30), 100_000);
    let page = mount(run).await;
    // At first it shows what happened last.
    page.click("[aria-label='Zoom out']").await;
    let span = || page.find(".timeline__rows").get_attribute("style").unwrap().replace(' ', "");
    assert!(span().contains("--from:0;--span:50000000"), "{}", span());
    let mut spans = Vec::new();
    for _ in 0..2 {
        page.click("[aria-label='Zoom in']").await;
        assert!(!span().contains("--from:0;"), "it is about the present moment");
        spans.push(span().rsplit(':').next().unwrap().trim_end_matches(';').parse::<u64>().unwrap());
    }
    assert!(spans[1] < spans[0] && spans[0] < 50_000_000, "{spans:?}");
}

#[wasm_bindgen_test]
async fn messages_move_while_it_plays() {
    let run = raft();
    while run.borrow().scene(Micros::ZERO, Lang::En).messages.is_empty() {
        assert!(run.borrow_mut().step(), "somebody sends something");
    }
    // Space would lead to the question first.
    run.borrow_mut().pass_question();
    let page = mount(run).await;
    let place = |page: &Mounted| page.find(".messages .message").get_attribute("transform");
    let before = place(&page);
    assert!(before.is_some(), "the painter has placed it");
    press(&body(), " ").await;
    sleep(Duration::from_millis(120)).await;
    assert_ne!(place(&page), before);
}

#[wasm_bindgen_test]
async fn messages_are_where_the_run_has_them_whichever_way_time_goes() {
    let page = mount(raft()).await;

    let (mut checked, mut layout) = (0, Layout::default());
    let steps = [["ArrowRight"; 40], ["ArrowLeft"; 40], ["ArrowRight"; 40]].concat();
    for key in steps {
        press(&body(), key).await;
        let run = page.run.borrow();
        let mut staging = run.staging(Micros::ZERO, None, Lang::En);
        staging.has_list = true;
        let in_flight = staging.scene.messages.len();
        layout.update(&staging, STAGE);
        let showing = Showing { now: run.status().now, resting: true, lang: Lang::En, name_of: &|_| None };
        let board = Board::new(staging, &layout, showing);
        assert_eq!(board.sprites.len(), in_flight);
        for (message, sprite) in board.scene.messages.iter().zip(&board.sprites) {
            let (_, at) = sprite.rest.expect("there is room for it");
            let drawn = page.find(&format!("[data-pick='message-{}']", message.id.0));
            let drawn = drawn.parent_element().expect("its button is in a group");
            let drawn = drawn.get_attribute("transform").unwrap_or_default();
            let numbers: Vec<f64> = drawn
                .split(|letter: char| !letter.is_ascii_digit() && !".-".contains(letter))
                .filter_map(|number| number.parse().ok())
                .collect();
            let is_near = |one: f64, other: f64| (one - other).abs() < 0.1;
            assert!(
                is_near(numbers[0], at.x) && is_near(numbers[1], at.y),
                "message {} is drawn at {drawn}, and is at {at:?}",
                message.id.0
            );
            checked += 1;
        }
    }
    assert!(checked > 100, "{checked} messages were looked at");
}

#[wasm_bindgen_test]
async fn a_damaged_link_says_so_and_offers_the_start() {
    let route = LessonRoute { run: Some("not-a-run".to_owned()), ..LessonRoute::start("raft") };
    let page = mount_route(route, None).await;
    assert!(page.find("[role=alert]").text_content().unwrap().contains("damaged"));
    let start = page.find("[role=alert] a").get_attribute("href");
    assert_eq!(start.as_deref(), Some("#/lesson/raft"));
}

/// A run of the story at index `track`, played for three seconds.
fn story_run(id: &str, track: usize) -> RunCell {
    let entry = lessons::find(id).expect("the lesson is there");
    let track = &(entry.tracks)()[track];
    let params = Params::defaults(entry.params).with_each(entry.params, track.params);
    let mut run = (entry.open)(params.unwrap(), 1).expect("a track can be opened");
    run.set_questions(false);
    run.advance(Micros::from_s(3), u32::MAX);
    Rc::new(RefCell::new(run))
}

#[wasm_bindgen_test]
async fn numbers_stand_under_the_stage_where_a_run_has_them() {
    let page = mount(story_run("retry", 1)).await;
    let chart = page.find(".chart [role=img]");
    let words = |chart: &Element| chart.get_attribute("aria-label").unwrap();
    assert!(words(&chart).contains("can handle 50"), "{}", words(&chart));
    let lines = chart.query_selector_all("path").unwrap();
    assert_eq!(lines.length(), 4);
    let before = words(&chart);
    page.run.borrow_mut().advance(Micros::from_s(5), u32::MAX);
    press(&body(), "ArrowRight").await;
    assert_ne!(words(&page.find(".chart [role=img]")), before, "it goes on with the run");
    drop(page);

    let page = mount(story_run("consistent-hashing", 1)).await;
    let bars = page.find(".chart").query_selector_all("li").unwrap();
    let labels: Vec<String> = (0..bars.length()).filter_map(|k| bars.item(k)?.text_content()).collect();
    assert!(matches!(&labels[..], [one, other] if one.contains("modulo") && other.contains("ring")), "{labels:?}");
    drop(page);
    let page = mount(story_run("consistent-hashing", 0)).await;
    assert!(!page.has(".chart"), "the first part compares nothing");
    drop(page);
    assert!(!mount(raft()).await.has(".chart"));
}
