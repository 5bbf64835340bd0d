//! What an alert or an ending says is true of every night that has it.

use super::rules::curing_remedies;
use super::{all_cases, case, quiet};
use crate::i18n::Lang;
use crate::lessons::stories;
use crate::scene::SceneNode;
use crate::session::RunReader;
use crate::sim::Micros;
use crate::ui::model::on_call::evidence::Way;
use crate::ui::model::on_call::night::{Draw, Night};
use crate::ui::model::on_call::users::{self, Users};
use crate::ui::model::on_call::{Case, Name};
use kit::session::export::note_values;

fn nights(case: &'static Case) -> impl Iterator<Item = Night> {
    Draw::all(case).into_iter().map(move |draw| Night::play(quiet(case, draw.seed), draw))
}

/// How many notes since the window began have this name, and values with this part. An empty `node` is any.
fn notes(night: &Night, node: Name, name: &str, part: &str) -> usize {
    let (case, run) = (night.run.case, &night.run.session);
    let id = (!node.is_empty()).then(|| night.run.id(node));
    let late = RunReader::of(run).records().filter(|it| it.at.as_ms() >= case.alert_ms() - case.window_ms());
    let own = late.filter(|it| id.is_none() || it.node == id).filter_map(|it| note_values(run, it.id));
    own.filter(|(note, values)| note == name && values.contains(part)).count()
}

/// Whether users are served as usual, some seconds after the same fault in a system that differs.
fn is_prevented_in(changed: Case, draw: Draw) -> bool {
    let changed: &Case = Box::leak(Box::new(changed));
    let Night { run, quiet, .. } = Night::play(quiet(changed, draw.seed), draw);
    let [good, usual] = [run, quiet.run].map(|mut run| {
        run.play_until(changed.alert_ms() + 8 * changed.bar_ms);
        users::bars(&run)
    });
    Users { good, usual }.have_recovered()
}

fn is_prevented_by(settings: &str, night: &Night) -> bool {
    let settings = format!("{} {settings}", night.run.case.settings).leak();
    is_prevented_in(Case { settings, ..*night.run.case }, night.draw)
}

#[test]
fn every_ending_is_drawn_names_only_its_places_and_leads_to_a_story() {
    for case in all_cases() {
        let mut used = Vec::new();
        for draw in Draw::all(case) {
            let ending = quiet(case, draw.seed).ending(draw.cause).unwrap();
            assert!(Lang::ALL.into_iter().all(|lang| !draw.cause.in_words(ending.account, lang).contains('{')));
            assert!(stories(case.listed.lesson).iter().any(|story| story.name == ending.story), "{}", ending.story);
            kit::add_once(&mut used, ending.account);
        }
        assert_eq!(used.len(), case.endings.len(), "{}", case.listed.id);
    }
}

#[test]
fn only_lost_replies_leave_failed_payments_charged() {
    for night in nights(case("failed-payments")) {
        let client = night.draw.cause.places().find(|it| *it != "S").unwrap();
        assert!(notes(&night, client, "reported-failure", "") > 0);
        assert_eq!(notes(&night, "S", "charged", client) > 0, night.draw.cause.first == "S");
    }
}

#[test]
fn a_deaf_follower_deposes_leaders_and_a_deaf_leader_stays() {
    for night in nights(case("no-answers")) {
        let cause = night.draw.cause;
        if night.quiet.ending(cause).unwrap().of_leaders == Some(true) {
            assert_eq!((notes(&night, "", "became-candidate", ""), notes(&night, "", "committed", "")), (0, 0));
            assert!(!is_prevented_by("pre_vote=on", &night) && is_prevented_by("pre_vote=on check_quorum=on", &night));
        } else {
            assert!(
                notes(&night, cause.first, "became-candidate", "") > 5 && notes(&night, "", "became-leader", "") > 1
            );
            assert!(is_prevented_by("pre_vote=on", &night));
        }
    }
}

#[test]
fn the_preventions_that_endings_name_work() {
    for (id, settings) in [
        ("hanging-reads", "replicas=3"),
        ("wrong-results", "modules=5"),
        ("failed-orders", "mode=health check=off base_s=30"),
        ("missing-value", "variant=none"),
        ("timeouts", "mode=health passive=off"),
    ] {
        for night in nights(case(id)) {
            assert!(is_prevented_by(settings, &night), "{id} {} {}", night.draw.seed, night.draw.cause.id());
        }
    }
    let longer_leases = Case { settings: "edition=4 ttl_ms=10000 think_ms=600", ..*case("failed-jobs") };
    assert!(nights(Box::leak(Box::new(longer_leases))).all(|night| notes(&night, "K", "expired", "") == 0));
    let one_at_a_time = Case { start: &[(1, "crash S5")], ..*case("maintenance") };
    for draw in Draw::all(&one_at_a_time) {
        assert!(is_prevented_in(one_at_a_time, draw), "{} {}", draw.seed, draw.cause.id());
    }
}

#[test]
fn the_accounts_of_slow_servers_clocks_and_leaders_are_true() {
    for night in nights(case("late-answers")) {
        assert_eq!(notes(&night, "R1", "suspects", ""), 0);
    }
    for night in nights(case("failed-jobs")) {
        let culprit = night.draw.cause.first;
        for worker in ["W1", "W2", "W3"] {
            assert_eq!(notes(&night, worker, "lost", "") > 0, ["K", worker].contains(&culprit), "{culprit} {worker}");
        }
    }
    for night in nights(case("maintenance")).filter(|night| night.draw.cause.second.is_some()) {
        let (evidence, leader) = (night.evidence(), night.draw.cause.second.unwrap());
        let other = night.run.case.suspects().find(|it| night.draw.cause.places().all(|place| place != *it)).unwrap();
        assert!(night.quiet.was_leader(leader));
        assert_eq!(evidence.messages(other, Way::Sent, leader).unwrap().count, 0);
    }
    for night in nights(case("stuck-transfers")) {
        assert_eq!(notes(&night, "", "stands", ""), 0);
    }
}

#[test]
fn an_alert_that_names_a_share_is_true_of_every_night() {
    for (id, served_percent) in [
        ("wrong-results", 0..1),
        ("failed-orders", 58..75),
        ("timeouts", 58..75),
        ("no-answers", 0..50),
        ("maintenance", 0..50),
    ] {
        for users in nights(case(id)).map(|night| night.evidence().users) {
            assert!(served_percent.contains(&(100 * users.good_count() / users.usual_count())), "{id} {users:?}");
        }
    }
}

#[test]
fn stuck_transfers_go_on_only_under_a_new_leader() {
    for night in nights(case("stuck-transfers")) {
        for remedy in curing_remedies(&night, &[night.draw.cause]) {
            let (case, cause, mut run) = (night.run.case, night.draw.cause, night.run.fork());
            run.act(&case.remedies[remedy].acts(case, cause));
            run.play_until(case.alert_ms() + 8 * case.bar_ms);
            let scene = run.session.scene(Micros::ZERO, Lang::En);
            let is_new = |node: &&SceneNode| cause.places().all(|place| place != node.name);
            assert!(scene.nodes.iter().filter(is_new).any(|node| node.glance.crowned), "{}", cause.id());
        }
    }
}
