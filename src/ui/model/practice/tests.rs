//! Rounds, and what the pictures reveal.

use super::picture::Picture;
use super::round::{Press, QUESTIONS, Request, Round, option_digit};
use super::variant_that_chooses;
use crate::i18n::Lang::{self, En};
use crate::lessons::practice::{IDS, find};
use crate::questions::{Question, is_same_case};
use practice::{Moment, Practice};
use std::collections::BTreeSet;

fn raft() -> &'static Practice {
    find("raft").unwrap()
}

fn request(value: &str) -> Result<Request, String> {
    Request::of(raft(), &format!("#/lesson/raft?practice={value}"), En)
}

/// Chooses the right options, or all wrong ones, and goes on.
fn answer(round: &mut Round, is_right: bool) {
    let question = Question::new(raft(), round.turn().unwrap().moment, En);
    for (index, option) in question.prompt.options.iter().enumerate() {
        if question.answer.has(&option.id) == is_right {
            round.press(Press::Option(index), Some(&question));
        }
    }
    if question.prompt.is_choose_all {
        round.press(Press::Forward, Some(&question));
    }
    assert_eq!(round.turn().unwrap().is_right, Some(is_right));
    round.press(Press::Forward, Some(&question));
}

#[test]
fn a_round_mixes_the_kinds_and_the_next_begins_with_each_missed_case_in_another_question() {
    for seed in 0..5 {
        let mut round = Round::open(raft(), Request::Any, None, seed);
        assert!((0..raft().kinds.len()).all(|kind| round.turns().iter().any(|it| it.moment.kind == kind)));
        for is_right in [true, false, true, true, false, true] {
            assert_eq!(round.score(), None);
            answer(&mut round, is_right);
        }
        assert_eq!((round.score(), round.turn()), (Some(4), None));
        let next = round.next(raft(), seed);
        for missed in [1, 4].map(|index| round.turns()[index].moment) {
            assert!(next.turns()[..2].iter().any(|it| is_same_case(&it.moment, &missed) && it.moment != missed));
        }
    }
}

#[test]
fn no_case_comes_twice_while_another_is_unused() {
    for (practice, seed) in IDS.iter().map(|id| find(id).unwrap()).flat_map(|it| (0..10).map(move |seed| (it, seed))) {
        let cases: usize = practice.kinds.iter().map(|kind| kind.cases.len()).sum();
        for request in [Request::Any, Request::Question(practice.moments()[seed as usize])] {
            let first = Round::open(practice, request, None, seed);
            for round in [first.next(practice, seed), first] {
                let used = BTreeSet::from_iter(round.turns().iter().map(|it| (it.moment.kind, it.moment.case)));
                assert_eq!((used.len(), round.turns().len()), (cases.min(QUESTIONS), QUESTIONS), "{round:?}");
            }
        }
    }
}

#[test]
fn a_class_gets_a_rehearsed_round_from_its_first_open_question() {
    let mut round = Round::open(raft(), Request::Any, None, 1);
    let fresh = round.clone();
    (0..QUESTIONS).for_each(|_| answer(&mut round, true));
    assert_eq!(round.for_class(), fresh);
}

#[test]
fn an_answered_question_shows_what_the_step_has_changed_and_hashing_has_its_ring() {
    let picture = |lesson: &str, name: &str, is_answered| {
        let practice = find(lesson).unwrap();
        let Ok(Request::Question(moment)) = Request::of(practice, &format!("?practice={name}"), En) else {
            panic!("{name}")
        };
        Picture::of_question(&Question::new(practice, moment, En), is_answered).main
    };
    let appended = picture("raft", "append.40", true);
    let (before, now) = appended.split_once(">Now<").unwrap();
    let entries =
        |html: &str| html.rsplit("<dt>log</dt>").next().unwrap().split("</dd>").next().unwrap().matches("chip").count();
    assert_eq!([before, now].map(entries), [2, 3]);
    assert!(!picture("raft", "append.40", false).contains(">Now<"));
    for name in ["route.1", "moves.1"] {
        assert!(picture("consistent-hashing", name, false).contains("<svg class=\"ring\""), "{name}");
    }
}

#[test]
fn an_answer_is_final_and_a_revealed_one_earns_nothing() {
    let mut round = Round::open(raft(), request("vote").unwrap(), None, 1);
    let question = Question::new(raft(), round.turn().unwrap().moment, En);
    round.press(Press::Option(5), Some(&question));
    assert_eq!(round.turn().unwrap().is_right, None, "there is no such option");
    for press in [Press::Forward, Press::Forward, Press::Back, Press::Option(0), Press::Option(1), Press::Option(2)] {
        round.press(press, Some(&question));
    }
    assert!(round.turn().is_some_and(|it| it.is_right == Some(false) && it.is_blank()));
}

#[test]
fn a_saved_round_goes_on_unless_it_is_damaged_or_another_question_is_asked_for() {
    let mut round = Round::open(raft(), Request::Any, None, 1);
    answer(&mut round, true);
    let saved = round.save(raft());
    let open = |request, saved: &str| Round::open(raft(), request, Some(saved), 2);
    assert_eq!(open(Request::Any, &saved), round);
    assert_eq!(open(Request::Question(round.turns()[1].moment), &saved), round);
    let other = open(Request::Question(round.turns()[3].moment), &saved);
    assert_eq!((other.turns()[0], other.turns().len()), (round.turns()[3], QUESTIONS));
    for damaged in ["", &saved[..20], &saved.replacen('1', "9", 1), &saved.replacen('1', "6", 1)] {
        assert_eq!(open(Request::Any, damaged).shown(), 0);
    }
}

#[test]
fn an_address_names_a_question_or_gets_a_message_that_names_its_fault() {
    for same in ["vote.17", "vote/17", "raft/vote/17", "vote.17).", "vote.17&lang=en"] {
        assert!(matches!(request(same), Ok(Request::Question(Moment { kind: 0, number: 17, .. }))), "{same}");
    }
    assert_eq!([request("1"), request("vote")], [Ok(Request::Any), Ok(Request::Kind(0))]);
    for damaged in ["voet", "vote.0", "vote.999", "vote.1x", "%3Cb%3E"] {
        assert!(request(damaged).unwrap_err().contains(&format!("“{damaged}”")), "{damaged}");
    }
}

#[test]
fn a_wrong_option_leads_to_the_variant_that_takes_it() {
    let variant = |case: &str| {
        let moment = raft().moments().into_iter().find(|it| raft().kinds[it.kind].cases[it.case].id == case);
        variant_that_chooses(&Question::new(raft(), moment.unwrap(), En), "grant").map(|it| it.name)
    };
    assert_eq!(["longer-but-older", "old-term", "up-to-date"].map(variant), [Some("no-up-to-date-check"), None, None]);
}

#[test]
fn every_question_is_drawn_and_reveals_nothing_until_it_is_answered() {
    for (lesson, practice) in IDS.iter().map(|id| (id, find(id).unwrap())) {
        for moment in practice.moments() {
            let lang = Lang::ALL[moment.number as usize % 2];
            let question = Question::new(practice, moment, lang);
            let id = format!("{lesson}/{}/{}", question.kind().id, moment.number);
            let [open, answered] = [false, true].map(|is_answered| Picture::of_question(&question, is_answered));
            assert!(!["<mark", "party--revealed", "perspective__step"].iter().any(|it| open.main.contains(it)), "{id}");
            assert!(open != answered && open.twins.is_empty() && open.history.is_empty(), "{id}");
            // This runs the handler of every variant, none of which may panic.
            assert!(variant_that_chooses(&question, "no such option").is_none(), "{id}");
            let Some(link) = moment.twin else { continue };
            let twin = Question::new(practice, Moment { link, ..moment }, lang);
            assert_eq!((&question.prompt, &open), (&twin.prompt, &Picture::of_question(&twin, false)), "{id}");
            assert_ne!(question.marked.truth, twin.marked.truth, "{id}");
            let as_node = |it: &Question| Picture::of_node(&it.run, it.marked.me, lang).unwrap();
            assert_eq!(as_node(&question), as_node(&twin), "{id}");
        }
    }
}

/// A node cannot notice at once that all others have lost their memory, their disks and their links.
#[test]
fn no_node_of_any_lesson_sees_a_fault_that_has_not_reached_it() {
    use crate::session::Params;
    use crate::sim::{Input, NodeFault};
    let mut leaks = BTreeSet::new();
    for lesson in crate::lessons::all() {
        let stories = (lesson.tracks)().iter().map(|it| it.params).chain([&[][..]]);
        for params in stories.map(|it| Params::defaults(lesson.params).with_each(lesson.params, it).unwrap()) {
            let mut run = (lesson.open)(params, 1).unwrap();
            for request in run.requests().into_iter().take(2) {
                run.inject(Input::Request(request.node, request.request)).unwrap();
                run.seek(run.status().step + 60);
            }
            let nodes = Vec::from_iter(run.nodes().into_iter().map(|(id, ..)| id));
            for me in nodes.iter().copied().filter(|id| id.index() < 6 || id.index() + 3 > nodes.len()) {
                let mut other = Box::new(run.fork());
                other.inject(Input::Partition(nodes.iter().map(|id| vec![*id]).collect())).unwrap();
                for node in nodes.iter().filter(|id| **id != me) {
                    // A node without a disk refuses the last two.
                    for fault in [NodeFault::Crash, NodeFault::RestartWiped, NodeFault::Crash] {
                        let _ = other.inject(Input::node(*node, fault));
                    }
                }
                let [one, two] = [&run, &other].map(|it| format!("{:?}", Picture::of_node(it, me, En).unwrap()));
                let difference = one.split("<dt>").zip(two.split("<dt>")).find(|(a, b)| a != b);
                leaks.extend(difference.map(|(a, b)| format!("{}: {a:.90} / {b:.90}", lesson.about.id)));
            }
        }
    }
    assert!(leaks.is_empty(), "list these rows in OBSERVED: {leaks:#?}");
}

#[test]
fn a_digit_key_names_a_number_by_its_value_and_other_options_by_their_place() {
    for (kind, digit) in [("kept", 1), ("vote", 2)] {
        let round = Round::open(raft(), request(kind).unwrap(), None, 1);
        let question = Question::new(raft(), round.turn().unwrap().moment, En);
        assert_eq!(option_digit(&question.prompt, 1), Some(digit), "{kind}");
    }
}
