//! Each patch is as good as its class says, and the later rounds take thought.

use super::moments::{Moment, Press};
use super::random::{check_ending, is_violated, show};
use super::{begin, list, name, named, play, played, replay, rounds, scripts, solved};
use crate::i18n::Lang;
use crate::lessons;
use crate::ui::model::challenge::program::{Change, diff};
use crate::ui::model::challenge::replay::Attack;
use crate::ui::model::challenge::{Class, Held, Patch, System};
use kit::session::playground::Player;
use std::collections::BTreeSet;
use std::rc::Rc;
use testkit::seeds::seeds;
use xxhash_rust::xxh64::xxh64;

/// How many variations of a round's best solution are searched. All count towards its wins, and [`seeds`] of them are
/// also checked, and tried on the fix.
const VARIATIONS: u64 = 300;

#[test]
fn the_first_rounds_best_solution_breaks_the_useless_patches_and_is_seen_stopped_by_the_others() {
    for challenge in list::all() {
        let attempt = solved(challenge.unpatched());
        for patch in challenge.patches {
            let replay = replay(&attempt, patch);
            let sentences = replay.sentences(Lang::En).join(" ");
            let place = format!("{}, {}: {sentences}", challenge.id(), patch.name.0);
            assert_eq!(replay.broken_by.is_some(), matches!(patch.class, Class::Useless { .. }), "{place}");
            assert!(!replay.lacks_moves && sentences.is_empty() == replay.broken_by.is_some(), "{place}");
            if let Class::Holds { held, .. } = patch.class {
                let has_reason = matches!(held, Held::Because(why) if sentences.starts_with(why.0));
                assert_eq!(has_reason, !challenge.offers_choice(), "{place}");
            }
            assert!(!challenge.offers_choice() || !diff(challenge, patch).is_empty(), "{place}");
        }
    }
}

#[test]
fn a_useless_patch_falls_to_its_stored_attack_where_the_learners_moves_miss() {
    for challenge in list::all() {
        for patch in challenge.patches.iter().filter(|it| matches!(it.class, Class::Useless { .. })) {
            let broken_by = replay(&begin(challenge.unpatched()), patch).broken_by;
            assert_eq!(broken_by, Some(Attack::Stored), "{}, {}", challenge.id(), patch.name.0);
        }
    }
}

#[test]
fn a_fix_that_changes_nothing_is_found_broken() {
    for challenge in list::all().filter(|it| it.fix().is_some()) {
        let class = Class::Holds { held: Held::Because(("", "")), system: ("", ""), price: ("", "") };
        let unfixed = Box::leak(Box::new(Patch { settings: "", class, ..*challenge.fix().unwrap() }));
        let replay = replay(&solved(challenge.unpatched()), unfixed);
        assert!(replay.broken_by == Some(Attack::Own) && replay.sentences(Lang::En).is_empty(), "{}", challenge.id());
    }
}

#[test]
fn the_fix_is_blamed_only_for_a_request_that_the_flawed_system_answered() {
    for (task, presses, is_blamed) in [
        ("break-machine", "request C1 get k3, crash S4, crash S5", false),
        ("lww", "request C1 add 1, request C2 add 3, request C1 add 1, step, crash R1, on", false),
        ("break-quorums", "request P1 propose 1, go, partition P1,A1 | P2,A2,A3, request P2 propose 2, on", true),
    ] {
        let attempt = played(named(task), presses);
        let sentences = replay(&attempt, attempt.system.challenge.fix().unwrap()).sentences(Lang::En).join(" ");
        assert_eq!((attempt.is_solved(), sentences.contains("no answer")), (true, is_blamed), "{sentences}");
    }
}

#[test]
fn an_attack_that_also_breaks_a_patch_wins_its_round() {
    let (first, second) = (named("charged-twice"), named("charged-twice+key-in-memory"));
    let won = |system| replay(&solved(system), second.patch.unwrap()).won_round;
    assert!(won(first).is_none());
    assert!(won(second).is_some_and(|won| won.system == second && won.move_count() == 4));
}

#[test]
fn a_patch_is_shown_as_its_changed_lines() {
    let challenge = named("charged-twice").challenge;
    let lines = diff(challenge, &challenge.patches[1]).into_iter().map(|(line, change)| (line.words.0, change));
    assert_eq!(
        Vec::from_iter(lines),
        [("wait 250 ms for a receipt", Change::Removed), ("wait 2.5 s for a receipt", Change::Added)]
    );
}

/// Plays the presses of a solution with at least one of them left out, or with a wait or a random move before it.
/// Returns its end, and the acts of its moves.
fn play_variation(start: &Rc<Moment>, presses: &[String], seed: u64) -> (Rc<Moment>, Vec<String>) {
    let (mut moment, mut acts, surely_varied) = (start.clone(), Vec::new(), seed as usize % presses.len());
    let mut press = |moment: &mut Rc<Moment>, name: &str| {
        if !moment.attempt.is_solved()
            && let Some(press) = Press::named(name, &moment.attempt)
        {
            acts.extend(matches!(press, Press::Make(_)).then(|| name.to_owned()));
            *moment = moment.after(press).unwrap_or(moment.clone());
        }
    };
    for (index, planned) in presses.iter().enumerate() {
        let draw = xxh64(&index.to_le_bytes(), seed) as usize;
        let offers = Vec::from_iter(moment.attempt.buttons(Lang::En).into_iter().flat_map(|button| button.offers));
        match draw % if index == surely_varied { 5 } else { 3 * presses.len() } {
            0 => continue,
            1 => press(&mut moment, "go"),
            2 => press(&mut moment, "step"),
            3 | 4 if !offers.is_empty() => press(&mut moment, &offers[draw / 100 % offers.len()].act),
            _ => {}
        }
        press(&mut moment, planned);
    }
    for _ in 0..6 {
        press(&mut moment, "go");
    }
    (moment, acts)
}

#[test]
fn a_search_with_a_rounds_tools_breaks_its_system_and_never_the_fix() {
    for system in rounds().filter(|it| it.challenge.offers_choice() || takes_thought(*it)) {
        let mut presses = Vec::new();
        play(&mut begin(system), scripts(system).0, &mut |_, press, _| presses.push(press.to_owned()));
        let start = Moment::of(begin(system));
        let fixed = system.challenge.fix().map(|fix| Moment::of(begin(system.with(fix))));
        let (mut wins, mut checked) = (0, BTreeSet::new());
        for seed in 0..VARIATIONS {
            let place = format!("{}, seed {seed}", name(system));
            let (end, acts) = play_variation(&start, &presses, seed);
            wins += u64::from(end.attempt.is_solved());
            if seed >= seeds(VARIATIONS) {
                continue;
            }
            if checked.insert(Rc::as_ptr(&end)) {
                show(&end.attempt);
                if end.attempt.is_solved() {
                    check_ending(&end.attempt, &acts, &place);
                }
            }
            if let Some(fixed) = &fixed {
                let (end, acts) = play_variation(fixed, &presses, seed);
                assert!(!end.attempt.is_solved() && !is_violated(end.attempt.run()), "{place}: {acts:?}");
            }
        }
        assert!(wins >= VARIATIONS / 10, "{}: {wins} wins", name(system));
    }
}

/// Whether mindless play must lose it. Where no patch holds, a simple attack is the point.
pub(super) fn takes_thought(system: System) -> bool {
    system.patch.is_some() && system.challenge.fix().is_some() || list::all().last() == Some(system.challenge)
}

/// Uses each tool once, on its first target and with two presses of *Go on* after it, and then goes on.
fn is_won_in_order(system: System) -> bool {
    let mut attempt = begin(system);
    for index in 0..system.round.tools.len() {
        if let Some(offer) = attempt.buttons(Lang::En)[index].offers.first().filter(|_| !attempt.is_solved()) {
            attempt.make(offer);
        }
        play(&mut attempt, "go 2", &mut |_, _, _| ());
    }
    play(&mut attempt, "go 20", &mut |_, _, _| ());
    attempt.is_solved()
}

/// Of 30 presses, half go to *Go on*, and the rest to *One step* or any tool that can be used.
fn is_won_at_random(mut moment: Rc<Moment>, seed: u64) -> bool {
    (0..30_u64).any(|index| {
        let draw = xxh64(&index.to_le_bytes(), seed) as usize;
        let usable = Vec::from_iter(moment.attempt.buttons(Lang::En).into_iter().filter(|it| !it.offers.is_empty()));
        let press = match usable.get(draw / 2 % (usable.len() + 1)) {
            _ if draw.is_multiple_of(2) => Press::GoOn,
            Some(tool) => Press::Make(tool.offers[draw / 1_000 % tool.offers.len()].clone()),
            None => Press::Step,
        };
        moment = moment.after(press).unwrap_or(moment.clone());
        moment.attempt.is_solved()
    })
}

#[test]
fn mindless_play_loses_the_later_rounds_and_the_last_challenge_and_wins_an_easy_one() {
    const TRIES: u64 = 200;
    let play = |system| {
        let start = Moment::of(begin(system));
        (is_won_in_order(system), (0..TRIES).filter(|seed| is_won_at_random(start.clone(), *seed)).count() as u64)
    };
    let is_too_easy = |(in_order, at_random): (bool, u64)| in_order || at_random * 10 >= TRIES;
    let results = Vec::from_iter(rounds().filter(|it| takes_thought(*it)).map(|it| (name(it), play(it))));
    assert!(results.iter().all(|(_, result)| !is_too_easy(*result)), "{results:?}");
    assert!(rounds().any(is_won_in_order) && is_too_easy((false, play(named("captured")).1)));
}

#[test]
fn a_cure_elsewhere_is_for_a_challenge_without_a_fix_and_opens_a_playground() {
    for cure in &list::CURES {
        assert!(cure.challenge.fix().is_none() && cure.challenge.cure_elsewhere().is_some());
        let place = cure.address.strip_prefix("#/lesson/").and_then(|rest| rest.strip_suffix("&play=1"));
        let (lesson, story) = place.and_then(|it| it.split_once("?story=")).expect("it names a story's playground");
        let entry = lessons::find(lesson).unwrap();
        let index = lessons::story_names(lesson).iter().position(|name| *name == story).unwrap();
        let params = entry.first_params().with_each(entry.params, (entry.tracks)()[index].params).unwrap();
        assert!(Player::is_of_later_story(&(entry.open)(params, 1).unwrap()), "{}", cure.address);
    }
}
