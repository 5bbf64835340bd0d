//! Free play, in which the learner injects faults: the account of each act, *Undo*, and how partitions and messages are
//! drawn. Other modules share the helpers at the top.
//!
//! On a `Board`, a *figure* is a drawn node, and the *rift* the line between the sides of a partition.

use kit::board::{BandKind, Board, Layout, Showing, Strip};
use kit::session::{Account, Chapter, Narration, ReadingClock, Report, Viewing, reasons, remedies};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::scene::{Point, Stretch};
use netsplit::session::words::{Act, NamesOf, parse};
use netsplit::session::{Params, Session};
use netsplit::sim::{Input, MessageFault, Micros, NodeFault, NodeId};
use std::rc::Rc;

pub const LAPTOP: Point = Point { x: 922.0, y: 492.0 };

pub fn open(id: &str, settings: &[(&'static str, i64)]) -> Box<Session> {
    let entry = lessons::find(id).expect("the lesson is on the map");
    let params: Params = entry.first_params().with_each(entry.params, settings).expect("these settings are allowed");
    let mut run = (entry.open)(params, 1).expect("they were checked");
    run.set_questions(false);
    run
}

pub fn wait(run: &mut Session, ms: u64) {
    run.advance(run.status().now + Micros::from_ms(ms), u32::MAX);
}

/// Raft, with S5 as its leader.
pub fn raft_with_leader() -> Box<Session> {
    let mut run = open("raft", &[]);
    wait(&mut run, 400);
    assert!(run.scene(Micros::ZERO, Lang::En).nodes[4].glance.crowned);
    run
}

/// Injects the acts of `script`, which are separated by semicolons, at the current time.
pub fn act(run: &mut Session, script: &str) {
    for line in script.split(';') {
        for act in parse(&format!("0s {line}"), &NamesOf(run)).expect("the script is sound").acts {
            let input = match act.act {
                Act::Input(input) => input,
                Act::Fire(node, name) => {
                    let mut timers = run.timers(node, Lang::En).into_iter();
                    let (.., timer) = timers.find(|(_, label, _)| *label == name).expect("the timer is set");
                    netsplit::sim::Input::FireTimer(node, timer)
                }
            };
            run.inject(input).expect("it is possible");
        }
    }
}

/// Steps until a message whose label contains `words` is in flight, and applies `fault` to it.
pub fn fault_message(run: &mut Session, words: &str, fault: MessageFault) {
    loop {
        let mut messages = run.scene(Micros::ZERO, Lang::En).messages.into_iter();
        if let Some(message) = messages.find(|message| message.lost.is_none() && message.words.contains(words)) {
            return run.inject(Input::Message(message.id, fault)).expect("it is on its way");
        }
        assert!(run.step(), "no message says “{words}”");
    }
}

/// Plays for `ms`, and returns the page's report on the last act.
pub fn report_after(run: &mut Session, ms: u64) -> Report {
    let mut narration = Narration::of(run, 0, None).expect("there is an act");
    let before = run.digest();
    assert!(narration.work(run, &|| false));
    assert_eq!(run.digest(), before, "the narration leaves the run alone");
    wait(run, ms);
    assert!(narration.work(run, &|| false));
    narration.report(run, 0, 0, Lang::En)
}

/// The account's chapters. Each has a title that names an act, and lines about what followed it.
pub fn chapters(run: &Session) -> Vec<Rc<Chapter>> {
    let mut account = Account::default();
    account.read(run, 0, 0, Lang::En);
    account.chapters(run)
}

pub fn title(run: &Session) -> String {
    chapters(run).last().expect("there is an act").title.clone()
}

/// Plays for `ms`, and returns the lines of the account's last chapter as one text.
pub fn lines_after(run: &mut Session, ms: u64) -> String {
    wait(run, ms);
    let last = chapters(run).pop().expect("there is an act");
    Vec::from_iter(last.lines.iter().map(|line| &*line.sentence)).join(" ")
}

/// Asserts that `text` contains all `parts`, in this order.
#[track_caller]
pub fn assert_contains_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("“{part}” is not in its place in: {text}")).1;
    }
}

/// Lays out the stage. `resting` means that the run is paused, so that messages make room for one another.
pub fn board(run: &Session, size: Point, resting: bool) -> Board {
    let (staging, mut layout) = (run.staging(Micros::from_ms(40), None, Lang::En), Layout::default());
    layout.update(&staging, size);
    Board::new(staging, &layout, Showing { now: run.status().now, resting, lang: Lang::En, name_of: &|_| None })
}

#[test]
fn a_crashed_leader_is_followed_by_an_election_and_only_once_that_has_happened() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S5");
    let early = report_after(&mut run, 1);
    assert_eq!([title(&run), lines_after(&mut run, 0)], ["You crashed S5", ""]);
    assert!(early.next_at.is_some() && early.ending.is_none(), "more is to come: {early:?}");
    let report = report_after(&mut run, 600);
    assert_contains_in_order(&early.conclusion.unwrap(), &["No running server leads"]);
    assert_contains_in_order(&lines_after(&mut run, 0), &["starts an election for term 2", "becomes leader of term 2"]);
    assert_contains_in_order(&report.conclusion.unwrap(), &["S2 leads and reaches 4 of 5"]);
    assert_eq!(report.ending, None);
}

#[test]
fn a_harmless_act_changes_nothing_though_it_shifts_later_draws() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S5");
    fault_message(&mut run, "RequestVote", MessageFault::Duplicate);
    let report = report_after(&mut run, 2_000);
    assert_contains_in_order(&lines_after(&mut run, 0), &["arrives as a copy"]);
    assert_eq!((report.ending, report.next_at), (None, None), "nothing more is to come");
}

#[test]
fn the_outcome_is_how_the_latest_request_ended_even_if_the_act_did_not_change_that() {
    let mut run = open("paxos", &[]);
    act(&mut run, "request P1 propose 1");
    wait(&mut run, 1);
    act(&mut run, "crash A2");
    assert_eq!(report_after(&mut run, 1).request.as_deref(), Some("P1 has no answer to “propose 1”"));
    assert_eq!(report_after(&mut run, 500).request.as_deref(), Some("P1: “propose 1” ended with “1 is chosen”"));
    act(&mut run, "crash A3");
    assert_eq!(report_after(&mut run, 500).request, None, "that answer came before this act");
}

#[test]
fn the_outcome_tells_an_answer_from_a_wait_and_from_giving_up() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S1; request C1 put x 1");
    assert_contains_in_order(&report_after(&mut run, 2_000).request.expect("it ended"), &["“write x = 1” ended with"]);
    act(&mut run, "crash S2; crash S3; request C1 put x 2");
    assert_contains_in_order(
        &report_after(&mut run, 2_000).request.expect("it waits"),
        &["has no answer to “write x = 2”"],
    );
    assert_contains_in_order(&report_after(&mut run, 20_000).request.expect("it ended"), &["gave up on “write x = 2”"]);
}

#[test]
fn a_client_that_crashes_is_told_to_lose_its_answer() {
    let mut run = open("retry", &[]);
    act(&mut run, "request C1 pay 5");
    wait(&mut run, 1);
    act(&mut run, "crash C1");
    assert_contains_in_order(&lines_after(&mut run, 2_000), &["from S to C1 is lost, because C1 is down"]);
}

#[test]
fn where_answers_are_only_counted_only_the_totals_are_said_to_stay() {
    let mut run = open("load-balancing", &[]);
    wait(&mut run, 100);
    act(&mut run, "cut S1-S2");
    let ending = report_after(&mut run, 500).ending.expect("servers do not talk to each other");
    assert_contains_in_order(&ending, &["No clear change in the totals so far."]);
}

#[test]
fn a_lost_reply_is_charged_twice_without_a_key_and_why_says_so_in_five_sentences() {
    let entry = lessons::find("retry").expect("the lesson is on the map");
    let variant = entry.variants().next().expect("it has a variant").value;
    for (settings, expected) in [(vec![], "does not charge again"), (vec![("variant", variant)], "is broken")] {
        let mut run = open("retry", &settings);
        act(&mut run, "request C1 pay 5");
        fault_message(&mut run, "S → C1", MessageFault::Drop);
        assert_contains_in_order(&title(&run), &["You dropped “paid", "from S to C1"]);
        assert_contains_in_order(&lines_after(&mut run, 2_000), &["to C1 is lost", expected]);
        let record = chapters(&run)[1].lines.iter().find(|it| it.sentence.contains(expected)).map(|it| it.records[0]);
        let why = reasons(&run, &run.why(record.expect("it happened"), Lang::En), 0, Lang::En);
        assert!(why.len() <= 5, "{why:?}");
        assert_contains_in_order(
            &why.into_iter().map(|it| it.sentence).collect::<String>(),
            &["You dropped", "is lost"],
        );
    }
}

#[test]
fn a_delayed_answer_is_told_when_it_arrives() {
    let mut run = open("retry", &[]);
    act(&mut run, "request C1 pay 5");
    let delay = MessageFault::Delay(Micros::from_ms(30));
    fault_message(&mut run, "S → C1", delay);
    assert_eq!(lines_after(&mut run, 29), "");
    assert_contains_in_order(&lines_after(&mut run, 1_000), &["from S to C1 arrives", "ends with"]);
}

#[test]
fn a_shift_too_small_to_tell_is_not_called_nothing() {
    let mut run = open("retry", &[]);
    act(&mut run, "request C1 pay 5");
    wait(&mut run, 1);
    act(&mut run, "slow S 5ms");
    let report = report_after(&mut run, 1_000);
    assert_contains_in_order(
        report.ending.as_ref().unwrap_or_else(|| panic!("little changed: {report:?}")),
        &["apart from when"],
    );
}

#[test]
fn a_copy_that_is_lost_is_told() {
    let mut run = open("retry", &[]);
    act(&mut run, "request C1 pay 5; crash S");
    fault_message(&mut run, "C1 → S", MessageFault::Duplicate);
    assert_contains_in_order(&lines_after(&mut run, 100), &["2 messages", "are lost, because S is down"]);
}

#[test]
fn an_act_that_only_keeps_something_from_happening_is_not_called_harmless() {
    let mut run = open("paxos", &[]);
    act(&mut run, "request P1 propose 1; slow L1 30s");
    assert_eq!(report_after(&mut run, 1_000).ending, None);
    assert!(!lines_after(&mut run, 0).contains("L1"));
    assert_contains_in_order(&lines_after(&mut run, 40_000), &["L1 learns"]);
}

#[test]
fn nine_in_ten_crashes_before_a_request_get_more_than_nothing_new() {
    let (mut crashes, mut silent) = (0, Vec::new());
    for entry in lessons::all() {
        let begin = || kit::entry::first_run(entry).expect("it opens");
        let servers = begin().nodes().into_iter().filter(|(.., is_server)| *is_server);
        for (node, name, _) in servers.take(5) {
            let mut run = begin();
            if run.inject(Input::node(node, NodeFault::Crash)).is_err() {
                continue;
            }
            wait(&mut run, 1);
            let requests = run.requests().into_iter();
            let mut requests = requests.map(|choice| Input::Request(choice.node, choice.request));
            let Some(request) = requests.find(|request| run.check(request).is_ok()) else {
                continue;
            };
            run.inject(request).expect("it was checked");
            // One line only names the request, so a consequence is a second line.
            let has_consequence = (0..30).any(|_| {
                wait(&mut run, 1_000);
                chapters(&run).last().is_some_and(|it| it.lines.len() > 1)
            });
            crashes += 1;
            silent.extend((!has_consequence).then(|| format!("{}: {name}", entry.about.id)));
        }
    }
    assert!(crashes > 60 && silent.len() * 10 <= crashes, "of {crashes}: {silent:?}");
}

#[test]
fn a_request_shows_the_crash_that_came_before_it() {
    let mut run = open("voting", &[]);
    act(&mut run, "crash M1");
    let choice = run.requests().remove(0);
    run.inject(Input::Request(choice.node, choice.request)).expect("it is offered");
    assert_contains_in_order(&lines_after(&mut run, 2_000), &["is lost, because M1 is down", "ends with"]);
}

#[test]
fn a_partition_in_three_names_its_groups_and_the_further_links() {
    let mut run = open("voting", &[]);
    act(&mut run, "partition M1 | M2 | M3,V; cut M3-C; cut V-C");
    let title = title(&run);
    assert_eq!(title, "You split three groups apart (M1; M2; M3 and V), and cut M3–C and V–C");
}

#[test]
fn undo_leaves_the_run_as_if_the_act_had_never_been() {
    let (mut run, mut plain) = (raft_with_leader(), raft_with_leader());
    act(&mut run, "cut S5-S1");
    let report = report_after(&mut run, 900);
    assert_eq!(title(&run), "You cut the link between S5 and S1");
    run.digest();
    run.take_back(report.step, report.at);
    assert!(Narration::of(&run, 0, None).is_none());
    for run in [&mut run, &mut plain] {
        wait(run, 900);
    }
    assert_eq!((run.digest(), run.link(), run.branches().len()), (plain.digest(), plain.link(), 1));
}

#[test]
fn every_lasting_fault_has_a_repair_after_which_it_has_none() {
    let mut run = raft_with_leader();
    act(&mut run, "crash S1; pause S2; cut S3>S4");
    run.inject(Input::node(NodeId(2), NodeFault::Slow(Micros(5_000)))).expect("it runs");
    let found = remedies(&run, &run.staging(Micros::ZERO, None, Lang::En), Lang::En);
    let words: Vec<&str> = found.iter().map(|remedy| remedy.words.as_str()).collect();
    assert_eq!(words, ["Restart S1", "Resume S2", "Repair S3", "Heal S3–S4"]);
    for input in found.into_iter().flat_map(|remedy| remedy.inputs) {
        run.inject(input).expect("a repair is possible");
    }
    assert_eq!(remedies(&run, &run.staging(Micros::ZERO, None, Lang::En), Lang::En), []);
}

#[test]
fn a_moving_message_does_not_cover_the_label_of_its_link() {
    for size in [LAPTOP, Point { x: 390.0, y: 330.0 }] {
        let mut run = open("retry", &[]);
        act(&mut run, "latency C1-S fixed 200ms; request C1 pay 5");
        // The page draws the board once, and then only moves the messages.
        let (board, start) = (board(&run, size, false), run.status().now);
        assert!(board.words().any(|words| words == "takes 200 ms"));
        assert!(board.sprites.iter().any(|sprite| sprite.look.has_words()));
        for now in (1..20).map(|tick| start + Micros::from_ms(10 * tick)) {
            assert!(!board.covered_words(now).contains(&"takes 200 ms"), "{size:?} at {now}");
        }
    }
}

#[test]
fn interleaved_sides_move_apart_and_no_lost_message_passes_the_rift() {
    let mut run = raft_with_leader();
    let original_figures = board(&run, LAPTOP, false).figures;
    act(&mut run, "partition S2,S5 | S1,S3,S4");
    let parted = board(&run, LAPTOP, true);
    assert!(
        parted.ground.contains("rift")
            && parted.figures.iter().zip(&original_figures).any(|(new, old)| new.area != old.area)
    );
    assert!(parted.words().any(|words| words.starts_with("2 of 5")), "the small side has its verdict");
    let mut lost = 0;
    for _ in 0..200 {
        run.step();
        let scene = board(&run, LAPTOP, false).scene;
        for message in scene.messages.iter().filter(|message| message.lost.is_some()) {
            let at = message.position(run.status().now);
            let distance = |node| distance(node, at);
            let nearest = scene.nodes[..5].iter().min_by_key(|node| distance(node)).expect("there are servers");
            let is_in_minority = |id: NodeId| [1, 4].contains(&id.0);
            // The client reaches both sides, and the ground round it belongs to the nearer one.
            if distance(&scene.nodes[5]) > distance(nearest) {
                assert_eq!(is_in_minority(nearest.id), is_in_minority(message.from), "{}", message.words);
                lost += 1;
            }
        }
    }
    assert!(lost > 50, "only {lost} lost messages were seen");
    act(&mut run, "heal all");
    let areas = |figures: Vec<kit::board::Figure>| figures.into_iter().map(|figure| figure.area).collect::<Vec<_>>();
    assert_eq!(areas(board(&run, LAPTOP, false).figures), areas(original_figures));
}

#[test]
fn paused_every_kind_in_flight_is_named_and_a_broadcast_once() {
    for size in [LAPTOP, Point { x: 390.0, y: 392.0 }] {
        let mut run = open("paxos", &[]);
        act(&mut run, "request P1 propose 1");
        let prepares = board(&run, size, false);
        let labels = prepares.sprites.iter().filter(|sprite| sprite.look.has_words()).count();
        assert_eq!((prepares.sprites.len(), labels), (5, 1));
        while run.step() {
            let board = board(&run, size, true);
            let all = || board.scene.messages.iter().zip(&board.sprites);
            for (message, _) in all() {
                let is_named = all().any(|(other, sprite)| other.glyph == message.glyph && sprite.look.has_words());
                assert!(is_named, "{size:?}: {}", message.words);
            }
        }
    }
}

#[test]
fn the_strip_has_the_states_as_bands_and_is_filled_by_what_followed_the_act() {
    let mut run = raft_with_leader();
    act(&mut run, "partition S4,S5 | S1,S2,S3");
    let since = run.status().now;
    for _ in 0..12 {
        wait(&mut run, 50);
        let (now, size) = (run.status().now, Point { x: 900.0, y: 137.0 });
        let stretch = Stretch::fitted(since, now, Micros::from_ms(30));
        assert!((now - since).0 * 10 >= stretch.span.0 * 7 && now <= stretch.from + stretch.span, "{stretch:?}");
        let strip = Strip { stretch, now, size, flags: &[], lang: Lang::En };
        let markup = run.lanes(stretch, &[], strip.room(), Lang::En).markup(strip);
        assert!(markup.contains("band--cut"));
    }
    let lanes = run.lanes(Stretch::fitted(since, run.status().now, Micros::ZERO), &[], 6, Lang::En);
    let has =
        |words: &str| lanes.bands.iter().filter(|band| band.words == words).map(|band| band.lane).collect::<Vec<_>>();
    assert_eq!((has("cut off from 3 nodes"), has("leads term 1"), has("leads term 2").len()), (vec![3, 4], vec![4], 1));
    act(&mut run, "crash S5");
    let lanes = run.lanes(Stretch::fitted(since, run.status().now, Micros::ZERO), &[NodeId(4)], 2, Lang::En);
    let of_s5 = || lanes.bands.iter().filter(|band| lanes.names[band.lane] == "S5");
    assert!(of_s5().any(|band| band.kind == BandKind::Down), "a node that was touched has a lane");
    assert!(
        of_s5().all(|band| !matches!(band.kind, BandKind::State(_)) || band.until <= run.status().now),
        "a crash ends a state"
    );
}

#[test]
fn messages_wait_halfway_only_to_be_caught_and_the_clock_changes_no_step() {
    let digests = [false, true].map(|is_catching| {
        let (mut run, mut clock, mut waited_s) = (open("retry", &[]), ReadingClock::default(), 0.0);
        act(&mut run, "request C1 pay 5");
        while run.status().next_at.is_some() {
            let viewing = Viewing {
                is_catching,
                until: Micros::MAX,
                length_px: &|_, _| 300.0,
                advance: |run, until| run.advance(until, 600),
            };
            clock.frame(&mut run, 0.02, &viewing);
            if clock.is_waiting() {
                let message = &run.scene(Micros::ZERO, Lang::En).messages[0];
                assert!((500_000..550_000).contains(&message.leg.at_ppm(run.status().now)));
                waited_s += 0.02;
            }
        }
        assert!(if is_catching { (5.9..6.1).contains(&waited_s) } else { waited_s == 0.0 }, "{waited_s}");
        run.digest()
    });
    assert_eq!(digests[0], digests[1]);
}

/// The distance from a point to a plate, measured from 40 px inside the nearer of its left and right edges.
fn distance(node: &kit::scene::SceneNode, to: Point) -> Option<u32> {
    let inner = (node.radius - 40.0).max(0.0);
    [-inner, inner].map(|x| Point { x: node.at.x + x, ..node.at }.distance(to) as u32).into_iter().min()
}

#[test]
fn a_write_can_be_sent_to_the_deposed_leader() {
    let mut run = raft_with_leader();
    act(&mut run, "partition S5 | S1,S2,S3,S4");
    wait(&mut run, 1_000);
    act(&mut run, "request C1 put x 7 at S5");
    wait(&mut run, 100);
    let holders = |run: &Session| {
        run.scene(Micros::ZERO, Lang::En).nodes[..5].iter().map(|it| it.glance.strip.len()).collect::<Vec<_>>()
    };
    assert_eq!(holders(&run), [0, 0, 0, 0, 1]);
    wait(&mut run, 1_000);
    assert_eq!(holders(&run), [1; 5], "the client has tried the others");
    assert!(parse("0s request C1 put x 7 at S6", &NamesOf(&run)).is_err());
}

#[test]
fn one_fault_on_several_messages_is_one_act() {
    let mut run = raft_with_leader();
    while run.scene(Micros::ZERO, Lang::En).messages.len() < 4 {
        run.step();
    }
    for message in run.scene(Micros::ZERO, Lang::En).messages {
        run.inject(Input::Message(message.id, MessageFault::Drop)).expect("it is on its way");
    }
    assert_eq!(title(&run), "You dropped 4 messages");
}

#[test]
fn all_five_acceptors_show_promise_and_vote_on_a_phone() {
    let mut run = open("paxos", &[]);
    wait(&mut run, 1);
    act(&mut run, "request P1 propose 1");
    wait(&mut run, 1_000);
    let board = board(&run, Point { x: 390.0, y: 392.0 }, true);
    assert_eq!(["promised", "vote"].map(|label| board.words().filter(|it| *it == label).count()), [5, 5]);
}
