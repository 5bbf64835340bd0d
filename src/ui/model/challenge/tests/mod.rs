//! Plays every challenge as the page does.

mod figures;
mod hints;
mod lines;
mod moments;
mod patches;
mod random;
mod shortest;
mod terms;

use super::address::{self, Asked, Links};
use super::attempt::{Attempt, Refusal};
use super::dare::Beginning;
use super::names::PlainNames;
use super::playback::Playback;
use super::program::Program;
use super::progress::Progress;
use super::replay::Replay;
use super::tools::Offer;
use super::{Challenge, Patch, System, list};
use crate::i18n::Lang;
use crate::lessons::{Opening, find};
use crate::scene::Point;
use crate::session::{EDITION, Params, Session};
use crate::sim::{Input, Micros, NodeFault, NodeId, digest_hex};
use crate::ui::model::route::challenge_hash;
use kit::board::{Board, Layout, Showing};
use kit::session::RunReader;
use kit::session::harm::Harm;
use std::fmt::Write;

/// The press `on` gives up after so many events.
const ON_MAX: usize = 40;

fn opening(challenge: &Challenge) -> &'static Opening {
    find(challenge.lesson).unwrap().opening
}

/// Every round of every challenge.
fn rounds() -> impl Iterator<Item = System> {
    list::all().flat_map(Challenge::rounds)
}

fn named(id: &str) -> System {
    rounds().find(|it| name(*it).ends_with(&format!("/{id}"))).unwrap()
}

fn name(system: System) -> String {
    system.id().unwrap_or_else(|| format!("{} on “{}”", system.challenge.id(), system.patch.unwrap().name.0))
}

fn begin(system: System) -> Attempt {
    Attempt::new(system, opening(system.challenge))
}

fn replay(attempt: &Attempt, patch: &'static Patch) -> Replay {
    Replay::of(attempt, patch, opening(attempt.system.challenge)).0
}

/// The presses of the best solution, and those of the near miss.
fn scripts(system: System) -> (&'static str, Option<&'static str>) {
    let line = include_str!("scripts.txt").lines().find_map(|line| line.strip_prefix(&format!("{}: ", name(system))));
    let line = line.unwrap_or_else(|| panic!("{} has no script", name(system)));
    line.split_once(" ! ").map_or((line, None), |(best, near_miss)| (best, Some(near_miss)))
}

/// The move with this act. For a message, a part of its label takes the place of its number.
fn offered(attempt: &Attempt, act: &str) -> Option<Offer> {
    let (verb, rest) = act.split_once(' ')?;
    let is_for_message = ["drop", "hold", "release"].contains(&verb);
    let mut offers = attempt.buttons(Lang::En).into_iter().flat_map(|button| button.offers);
    offers.find(|it| it.act == act || is_for_message && it.act.starts_with(verb) && it.label.contains(rest))
}

fn make(attempt: &mut Attempt, act: &str) -> Option<Playback> {
    offered(attempt, act).map(|offer| attempt.make(&offer))
}

/// Calls `seen` after each press, with its playback.
fn play(attempt: &mut Attempt, presses: &str, seen: &mut dyn FnMut(&Attempt, &str, Playback)) {
    for press in presses.split(", ") {
        let (press, count) = match press.split_once(' ') {
            None if press == "on" => ("go", ON_MAX),
            Some((verb @ ("go" | "step"), count)) => (verb, count.parse().unwrap()),
            _ => (press, 1),
        };
        for _ in 0..count {
            let playback = match press {
                _ if attempt.is_solved() => None,
                "go" => attempt.go_on(),
                "step" => attempt.step(),
                _ => make(attempt, press).or_else(|| panic!("{}: `{press}` is not offered", name(attempt.system))),
            };
            let Some(playback) = playback else { break };
            seen(attempt, press, playback);
        }
    }
}

fn played(system: System, presses: &str) -> Attempt {
    let mut attempt = begin(system);
    play(&mut attempt, presses, &mut |_, _, _| ());
    attempt
}

fn solved(system: System) -> Attempt {
    played(system, scripts(system).0)
}

#[test]
fn the_best_known_solution_wins_and_playing_on_without_a_move_does_not() {
    assert_eq!(list::all().count(), 21);
    for system in rounds() {
        let (attempt, id) = (solved(system), name(system));
        assert_eq!((attempt.is_solved(), attempt.move_count()), (true, system.round.best_moves), "{id}");
        assert!((2..=5).contains(&system.round.tools.len()), "{id}");
        assert!(!played(system, "on").is_solved(), "{id}");
    }
}

#[test]
fn a_link_opens_whichever_of_two_tools_has_made_a_repair() {
    for (tool, fault) in [(1, "hang"), (2, "quick-error")] {
        let mut attempt = played(named("captured"), "lie S1 hang, lie S1 quick-error");
        let repair = attempt.buttons(Lang::En)[tool].offers[0].clone();
        attempt.make(&repair);
        make(&mut attempt, &format!("lie S2 {fault}")).unwrap();
        let challenge = attempt.system.challenge;
        let reopened = Attempt::of_link(challenge, &attempt.run().link().unwrap(), opening(challenge)).unwrap();
        assert_eq!(reopened.titles_of_moves(Lang::En), attempt.titles_of_moves(Lang::En));
    }
}

#[test]
fn a_suspicion_just_after_a_restart_is_no_false_alarm() {
    let attempt = played(named("false-alarm"), "crash S3, step, restart S3, step");
    assert!(attempt.run().tasks().iter().any(|it| it.id == "false-alarm" && it.solved.is_some()));
    assert!(!attempt.is_solved() && attempt.near_miss().is_some());
}

#[test]
fn a_near_miss_is_explained_and_never_on_the_way_to_the_best_solution() {
    for system in rounds() {
        let ((best, near_miss), id) = (scripts(system), name(system));
        assert_eq!(near_miss.is_some(), system.round.near_miss.is_some(), "{id}");
        play(&mut begin(system), best, &mut |it, press, _| assert_eq!(it.near_miss(), None, "{id}: {press}"));
        let mut attempt = begin(system);
        near_miss.inspect(|presses| play(&mut attempt, presses, &mut |_, _, _| ()));
        assert_eq!(attempt.near_miss().is_some(), near_miss.is_some(), "{id}");
    }
}

#[test]
fn a_playback_ends_where_the_run_stands_and_undo_goes_back_press_by_press() {
    for system in rounds() {
        let mut attempt = begin(system);
        let moment = |it: &Attempt| (it.run().digest(), it.run().status().now, it.move_count(), it.is_solved());
        let mut moments = vec![moment(&attempt)];
        play(&mut attempt, scripts(system).0, &mut |attempt, press, mut playback| {
            while playback.frame(16.0) {}
            assert_eq!(playback.run.digest(), attempt.run().digest(), "{}: {press}", name(system));
            moments.push(moment(attempt));
        });
        while let Some(expected) = moments.pop() {
            assert_eq!((moment(&attempt), attempt.can_undo()), (expected, !moments.is_empty()), "{}", name(system));
            attempt.undo();
        }
    }
}

#[test]
fn every_node_is_drawn_with_all_its_rows_on_a_phone() {
    for (system, lang) in rounds().flat_map(|it| Lang::ALL.map(|lang| (it, lang))) {
        let (picture, program, id) = (&system.round.picture, Program::of(system), name(system));
        play(&mut begin(system), scripts(system).0, &mut |attempt, press, _| {
            let staging = picture.draw(attempt.run(), &program, Micros::ZERO, lang).staging;
            let mut layout = Layout::default();
            layout.update(&staging, Point { x: 390.0, y: picture.height_px(&program) });
            let showing = Showing { now: attempt.run().status().now, resting: true, lang, name_of: &|_| None };
            for (figure, plate) in Board::new(staging.clone(), &layout, showing).figures.iter().zip(&staging.plates) {
                let rows_px = 25.0 * plate.facts.len() as f64;
                assert!(figure.is_dot || figure.area.size.y > 40.0 + rows_px, "{id}, {press}: {}", figure.words);
                assert_eq!(figure.is_dot, picture.crowd.is_some() && plate.kind != staging.plates[0].kind, "{id}");
            }
        });
    }
}

/// With `!` between the figures once they have parted.
fn harm_line(system: System, run: &Session) -> String {
    let Harm { promise, fact, harmed } = system.round.harm(run, Lang::En);
    let harmed = Vec::from_iter(harmed.iter().map(|id| RunReader::of(run).name(*id)));
    let between = if harmed.is_empty() { "|".to_owned() } else { format!("!{}!", harmed.join(",")) };
    format!("[{} {} {between} {} {}]", promise.label, promise.value, fact.label, fact.value)
}

#[test]
fn the_best_solutions_of_the_first_twenty_wait_at_most_60_times_in_all() {
    let mut waits = 0;
    for system in list::all().take(20).map(Challenge::unpatched) {
        play(&mut begin(system), scripts(system).0, &mut |_, press, _| {
            waits += usize::from(["go", "step"].contains(&press));
        });
    }
    assert!((20..=60).contains(&waits), "{waits}");
}

#[test]
fn each_group_takes_more_moves_than_the_one_before_and_the_last_challenge_most() {
    let hardest = |challenge: &'static Challenge| challenge.rounds().map(|it| it.round.best_moves).max().unwrap();
    let means = list::GROUPS.map(|(_, group)| group.iter().map(|it| hardest(it)).sum::<usize>() * 100 / group.len());
    assert!(means.is_sorted_by(|easier, harder| easier < harder), "{means:?}");
    assert!(list::all().max_by_key(|it| hardest(it)) == Some(named("break-commit").challenge));
}

#[test]
fn a_node_that_is_the_only_one_of_its_kind_is_called_by_that() {
    let attempt = begin(named("charged-twice"));
    let plain = |text, lang| PlainNames::of(attempt.run(), &attempt.round().picture, lang).apply(text);
    assert_eq!(
        plain("Service S charges 5 for request 1 of C1. C1's SOS goes to S.", Lang::En),
        "The service charges 5 for request 1 of the client. The client's SOS goes to the service."
    );
    assert_eq!(plain("服务 S 为 C1 的请求 1 扣款。", Lang::Zh), "服务为客户端的请求 1 扣款。");
}

/// What a learner reads during each best solution, and the link that it ends with.
#[test]
fn the_solutions_read_as_recorded() {
    let mut text = String::new();
    for system in rounds() {
        let mut attempt = begin(system);
        writeln!(text, "{}", name(system)).unwrap();
        let mut add = |what: &str, system: System, run: &Session, sentences: Vec<String>| {
            let sentences = PlainNames::of(run, &system.round.picture, Lang::En).apply(&sentences.join(" "));
            writeln!(text, "{}", format!("  {what}: {} {sentences}", harm_line(system, run)).trim_end()).unwrap();
        };
        play(&mut attempt, scripts(system).0, &mut |it, press, _| add(press, system, it.run(), it.news(2, Lang::En)));
        for replay in system.challenge.patches.iter().map(|patch| replay(&attempt, patch)) {
            let result = replay.broken_by.map_or("stopped".to_owned(), |attack| format!("broken by {attack:?}"));
            add(
                &format!("on “{}”, {result}", replay.patch.name.0),
                replay.system,
                &replay.run,
                replay.sentences(Lang::En),
            );
        }
    }
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        return std::fs::write("src/ui/model/challenge/tests/recorded.txt", text).unwrap();
    }
    assert_eq!(text, include_str!("recorded.txt"), "after a deliberate change, run this with NETSPLIT_WRITE=1");
}

/// `links.txt` is only ever appended to.
#[test]
fn shared_solutions_stay_solved() {
    let mut unshared = Vec::from_iter(rounds());
    for hash in include_str!("links.txt").lines() {
        let Asked::Challenge(challenge, Links { run: Some(link), .. }) = address::parse(hash, &Progress::default())
        else {
            panic!("{hash}")
        };
        let attempt = Attempt::of_link(challenge, link, opening(challenge)).unwrap();
        assert!(attempt.is_solved() && attempt.titles_of_moves(Lang::En).len() == attempt.move_count(), "{hash}");
        unshared.retain(|system| *system != attempt.system);
    }
    let link = |it: &System| challenge_hash(&it.challenge.id(), Some(&solved(*it).run().link().unwrap()));
    let lines = unshared.iter().map(|it| link(it) + "\n");
    assert!(unshared.is_empty(), "add to links.txt:\n{}", String::from_iter(lines));
}

#[test]
fn the_links_of_0_1_8_keep_their_digests_and_stay_solved() {
    let rows = Vec::from_iter(include_str!("../../../../../tests/it/released/challenges-0.1.8.txt").lines());
    assert_eq!(rows.len(), 20, "the file must stay as it was released");
    for (digest, hash) in rows.into_iter().map(|row| row.split_once(' ').unwrap()) {
        let Asked::Challenge(challenge, Links { run: Some(link), .. }) = address::parse(hash, &Progress::default())
        else {
            panic!("{hash}")
        };
        let attempt = Attempt::of_link(challenge, link, opening(challenge)).unwrap();
        let shared = (opening(challenge).open_link)(link).unwrap();
        assert_eq!((&*digest_hex(shared.digest()), attempt.is_solved()), (digest, true), "{hash}");
    }
}

/// A row has a round, the moves of its best solution, that run's digest, and the dare with it.
#[test]
fn the_dares_and_the_progress_of_0_1_9_keep_their_rounds_moves_and_digests() {
    let rows = Vec::from_iter(include_str!("../../../../../tests/it/released/challenges-0.1.9.txt").lines());
    assert_eq!(rows.len(), 30, "the file must stay as it was released");
    let storage = include_str!("../../../../../tests/it/released/storage-0.1.9.json");
    let storage: serde_json::Value = serde_json::from_str(storage).unwrap();
    let won = Progress(storage["netsplit.challenges"].as_str().unwrap().to_owned());
    for row in rows {
        let [round, moves, digest, hash] = Vec::from_iter(row.split(' '))[..] else { panic!("{row}") };
        let Asked::Challenge(challenge, links) = address::parse(hash, &won) else { panic!("{row}") };
        let Beginning { attempt, dare, refusal } = Beginning::of(challenge, &links, &won, opening(challenge));
        assert_eq!((&*name(attempt.system), attempt.move_count(), refusal), (round, 0, None), "{row}");
        let moves = moves.parse().ok();
        assert_eq!((dare.map(|it| it.move_count()), attempt.system.moves(&won)), (moves, moves), "{row}");
        let shared = (opening(challenge).open_link)(links.dare.unwrap()).unwrap();
        assert_eq!(digest_hex(shared.digest()), digest, "{row}");
    }
}

#[test]
fn a_link_opens_in_its_own_edition_and_is_replayed_on_the_fix_in_it() {
    let challenge = list::all().next().unwrap();
    let opening = opening(challenge);
    let first_edition = Params::defaults(opening.params).with(opening.params, EDITION, 1).unwrap();
    let mut played = Attempt::in_edition_of(challenge.unpatched(), opening, &first_edition);
    play(&mut played, scripts(challenge.unpatched()).0, &mut |_, _, _| ());
    let opened = Attempt::of_link(challenge, &played.run().link().unwrap(), opening).unwrap();
    let replay = replay(&opened, challenge.fix().unwrap());
    assert!(opened.is_solved());
    assert_eq!([opened.run(), &*replay.run].map(|run| run.params().edition(opening.params).0), [1, 1]);
}

#[test]
fn a_link_is_refused_if_it_is_damaged_or_has_a_move_that_no_tool_offers() {
    let (first, second) = (list::all().next().unwrap(), list::all().nth(1).unwrap());
    let refusal = |link: &str| Attempt::of_link(first, link, opening(first)).err();
    let link = solved(first.unpatched()).run().link().unwrap();
    assert_eq!((refusal(&link), refusal(&link[..link.len() - 5])), (None, Some(Refusal::Damaged)));
    assert_eq!(refusal(&solved(second.unpatched()).run().link().unwrap()), Some(Refusal::OtherRun));
    let mut run = begin(first.unpatched()).run().fork();
    run.inject(Input::node(NodeId(0), NodeFault::Crash)).unwrap();
    assert_eq!(refusal(&run.link().unwrap()), Some(Refusal::OtherRun));
}

#[test]
fn a_shared_solution_opens_its_round_unsolved_and_stays_in_the_address_beside_the_readers_run() {
    let system = named("charged-twice+key-in-memory");
    let (challenge, won) = (system.challenge, Progress::default().with(&name(system), 5));
    let [solution, begun] = [solved(system), played(system, "request C1 pay 5")].map(|it| it.run().link().unwrap());
    let open = |run, dare, progress: &Progress| {
        let hash = Links { run, dare }.hash(challenge);
        let Asked::Challenge(_, links) = address::parse(&hash, progress) else { panic!("{hash}") };
        let Beginning { attempt, dare, refusal } = Beginning::of(challenge, &links, progress, opening(challenge));
        (attempt.system.number().unwrap(), attempt.move_count(), dare.map(|it| it.move_count()), refusal)
    };
    assert_eq!(open(None, Some(&*solution), &won), (2, 0, Some(4), None));
    assert_eq!(open(Some(&*begun), Some(&*solution), &won), (2, 1, Some(4), None));
    assert_eq!(open(Some(&*solution), None, &Progress::default()), (2, 0, Some(4), None));
    assert_eq!(open(Some(&*solution), None, &won), (2, 4, None, None));
    assert_eq!(open(None, Some(&*begun), &won), (1, 0, None, Some(Refusal::OtherRun)));
    assert_eq!(open(None, Some(&solution[..20]), &won), (1, 0, None, Some(Refusal::Damaged)));
}

#[test]
fn addresses_lead_to_the_list_a_challenge_or_a_message() {
    let progress = Progress::default().with("retry/charged-twice", 2);
    let asked = |hash: &str| match address::parse(hash, &progress) {
        Asked::List => "list".to_owned(),
        Asked::End => "end".to_owned(),
        Asked::Challenge(challenge, links) => format!("{} {:?}", challenge.first.task, links.run),
        Asked::Unknown(id) => format!("unknown {id}"),
        Asked::Case(case) => case.challenge_id(),
    };
    assert_eq!(asked("#/challenges/on-call"), "on-call/hanging-reads");
    assert_eq!(asked("#/challenges/on-call/timeouts)."), "on-call/timeouts");
    assert_eq!(asked("#/challenges/on-call/time?night=2"), "unknown on-call/time");
    for (hash, expected) in [
        ("#/challenges", "list"),
        ("#/challenges/?lang=zh", "list"),
        ("#/challenges).", "list"),
        ("#/challenges/end", "end"),
        ("#/challenges/next", "failed-but-charged None"),
        ("#/challenges/retry/storm/", "storm None"),
        ("#/challenges/retry/storm%E3%80%82", "storm None"),
        ("#/challenges/retry/storm?run=2.x&lang=zh", "storm Some(\"2.x\")"),
        ("#/challenges/retry/stor", "unknown retry/stor"),
        ("#/challenges/retry", "failed-but-charged None"),
        ("#/challenges/tracing", "unknown tracing"),
    ] {
        assert_eq!(asked(hash), expected, "{hash}");
    }
}

#[test]
fn a_win_on_the_home_page_leads_to_the_ending_of_the_first_challenge_until_that_is_opened() {
    let first = named("charged-twice").challenge;
    // As the home page stores it.
    let progress = Progress("repair-due retry/charged-twice=2".to_owned());
    assert!(list::unsolved(&progress) == Some(first));
    let attempt = Beginning::of(first, &Links::default(), &progress, opening(first)).attempt;
    assert_eq!((attempt.is_solved(), attempt.move_count()), (true, 2));
    let opened = Progress("retry/charged-twice=2".to_owned());
    assert_eq!(list::unsolved(&opened).map(list::number), Some(2));
    assert!(!Beginning::of(first, &Links::default(), &opened, opening(first)).attempt.can_undo());
}

#[test]
fn a_challenge_is_solved_by_a_win_of_its_second_round_alone() {
    let progress = Progress::default().with("retry/charged-twice+key-in-memory", 4);
    assert_eq!(list::unsolved(&progress).map(list::number), Some(2));
}

#[test]
fn progress_keeps_the_fewest_moves_and_what_it_does_not_know() {
    let progress = Progress("later/one=3 a/b=4 damaged".to_owned());
    assert_eq!(progress.with("a/b", 5).0, "later/one=3 damaged a/b=4");
    assert_eq!(progress.with("a/b", 2).moves("a/b"), Some(2));
    assert_eq!((progress.moves("c/d"), Progress::default().is_begun()), (None, false));
}

#[test]
fn a_repair_has_a_button_of_its_own_where_a_tool_can_cause_several_faults() {
    let system = named("break-silence+last-answer");
    let labels = |presses| {
        let buttons = played(system, presses).buttons(Lang::En);
        Vec::from_iter(buttons.into_iter().filter(|it| !it.offers.is_empty()).map(|it| it.label))
    };
    let (one_down, two_down) = (labels("crash M1"), labels("crash M1, crash M2"));
    assert!(one_down.ends_with(&["Restart M1".to_owned()]) && one_down.contains(&"Crash a module…".to_owned()));
    assert!(two_down.ends_with(&["Restart…".to_owned()]) && !two_down.contains(&"Crash a module…".to_owned()));
    let buttons = played(system, "crash M1").buttons(Lang::En);
    assert!(buttons.iter().all(|it| it.offers.iter().all(|offer| offer.what.is_repair == (it.label == "Restart M1"))));
}

#[test]
fn a_lesson_leads_to_its_first_unsolved_challenge_if_it_has_any() {
    use super::address::{Asked, parse};
    use crate::ui::model::route::lessons_challenge_hash;
    let opened =
        |lesson: &str, progress: &str| match parse(&lessons_challenge_hash(lesson)?, &Progress(progress.into())) {
            Asked::Challenge(challenge, _) => Some(challenge.id()),
            _ => panic!("{lesson} offers a challenge that it does not have"),
        };
    for about in crate::lessons::abouts() {
        assert_eq!(opened(about.id, ""), list::all().find(|it| it.lesson == about.id).map(Challenge::id));
    }
    assert_eq!(opened("retry", "retry/charged-twice=2").unwrap(), "retry/failed-but-charged");
    assert_eq!(opened("paxos", "paxos/break-quorums=3").unwrap(), "paxos/break-quorums");
}
