//! The eight rules of a fair night. Each is a check, and each check is shown to catch a broken night.

use super::{all_cases, begin_with, case, cause, quiet};
use crate::i18n::Lang;
use crate::ui::model::on_call::card::{Card, arrivals};
use crate::ui::model::on_call::cause::{CRASHED, Cause, FROZEN, TAKES};
use crate::ui::model::on_call::evidence::{Evidence, Topic, Way};
use crate::ui::model::on_call::inquiry::Inquiry;
use crate::ui::model::on_call::judge::Judge;
use crate::ui::model::on_call::map::Map;
use crate::ui::model::on_call::night::{Draw, Night, Quiet};
use crate::ui::model::on_call::recovery::Recovery;
use crate::ui::model::on_call::remedy::RESTART;
use crate::ui::model::on_call::reply::{Reply, advice};
use crate::ui::model::on_call::shift::Shift;
use crate::ui::model::on_call::{Case, Name, users};
use crate::ui::model::practice::perspective::Perspective;

const CARD_LINES_MAX: usize = 8;

#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Rule {
    SymptomLasts,
    OneCauseFits,
    AlertProvesNothing,
    RemedyCures,
    NoChanceContradiction,
}

pub fn judge(quiet: &Quiet) -> Judge {
    let mut judge = Judge::new(&quiet.onset, quiet.usual());
    while !judge.is_ready() {
        judge.rehearse();
    }
    judge
}

/// The first of the rules 1 to 5 that a night breaks.
pub fn broken_rule(night: &Night, judge: &Judge) -> Option<Rule> {
    let (case, culprit) = (night.run.case, night.draw.cause);
    if !symptom_lasts(night) {
        return Some(Rule::SymptomLasts);
    }
    let findings = judge.findings(&night.evidence());
    let fitting = judge.fitting(&findings, &case.nodes());
    // The one ambiguity that is meant.
    let alike = ["crashed", "frozen", "cut-off"].map(|fault| format!("{fault}.{}", culprit.first));
    let meant = if case.listed.id == "timeouts" { alike.to_vec() } else { vec![culprit.id()] };
    if Vec::from_iter(fitting.iter().map(|it| it.id())) != meant {
        return Some(Rule::OneCauseFits);
    }
    if judge.fitting(&findings, &[]).len() < 3 {
        return Some(Rule::AlertProvesNothing);
    }
    if curing_remedies(night, &fitting).is_empty() {
        return Some(Rule::RemedyCures);
    }
    (!unknown_take_fits(night, judge, culprit)).then_some(Rule::NoChanceContradiction)
}

/// Under 80 % are served at the alert, and also when a remedy would be judged.
fn symptom_lasts(night: &Night) -> bool {
    let (case, mut runs) = (night.run.case, [night.run.unmonitored_fork(), night.quiet.run.fork()]);
    [0, 8].into_iter().all(|bars| {
        let [good, usual] = runs.each_mut().map(|run| {
            run.play_until(case.alert_ms() + bars * case.bar_ms);
            users::bars(run).iter().rev().take(4).sum::<u32>()
        });
        5 * good < 4 * usual
    })
}

pub fn curing_remedies(night: &Night, causes: &[Cause]) -> Vec<usize> {
    let cures = |remedy: &usize| {
        let mut recovery = Recovery::new(night, causes);
        recovery.apply(*remedy);
        while recovery.is_waiting() {
            recovery.wait();
        }
        recovery.is_cured()
    };
    (0..night.run.case.remedies.len()).filter(cures).collect()
}

/// Whether the culprit fits a take of `played` that the judge has never seen.
fn unknown_take_fits(night: &Night, judge: &Judge, played: Cause) -> bool {
    let evidence = Evidence::of(&night.quiet.onset.fork().with(played, TAKES), night.quiet.usual());
    judge.contradictions(night.draw.cause, &judge.findings(&evidence)).is_empty()
}

fn own_testimony(evidence: &Evidence, node: Name) -> String {
    format!("{:?}", evidence.testimony(node))
}

/// Rule 6: two runs that look the same to a node get the same testimony from it. `None` if no two look the same.
fn tells_only_own_knowledge(night: &Night, told: fn(&Evidence, Name) -> String) -> Option<bool> {
    let (case, quiet) = (night.run.case, &night.quiet);
    let mut runs = Vec::from_iter(case.causes().into_iter().map(|cause| quiet.onset.fork().with(cause, 0)));
    // No other node can have noticed a crash at the last moment.
    for node in case.nodes() {
        let mut run = night.run.fork();
        run.act(&[format!("crash {node}")]);
        runs.push(run);
    }
    let evidence = Vec::from_iter(runs.iter().map(|run| Evidence::of(run, quiet.usual())));
    let mut holds = None;
    for node in case.nodes() {
        let mut seen = Vec::new();
        for (run, evidence) in runs.iter().zip(&evidence).filter(|(_, evidence)| evidence.testimony(node).is_some()) {
            let events = Perspective::of(&run.session, run.id(node), Lang::En).unwrap().events.into_iter();
            let (events, told) =
                (Vec::from_iter(events.map(|it| (it.at, it.label, it.from, it.sent))), told(evidence, node));
            if let Some((_, other)) = seen.iter().find(|(other, _)| *other == events) {
                holds = Some(holds.unwrap_or(true) && *other == told);
            }
            seen.push((events, told));
        }
    }
    holds
}

/// All that the page can show before the proof, but for the reply to *Nothing can tell them apart*.
fn page_text(inquiry: &Inquiry, quiet: &Quiet) -> String {
    let replies = inquiry.judge.causes.iter().map(|guess| Reply::of(&inquiry.guess(*guess), inquiry, Lang::En));
    let (map, users) = (Map::of(inquiry, quiet, Lang::En), &inquiry.evidence.users);
    format!("{map:?} {users:?} {:?} {}", Vec::from_iter(replies), advice(inquiry, Lang::En))
}

/// Rule 7: the page stays the same if what she has not asked comes from a night with another culprit.
fn leaks_nothing(night: &Night, mut judge: Judge, text: fn(&Inquiry, &Quiet) -> String) -> bool {
    let case = night.run.case;
    let mut culprits = Draw::all(case).into_iter().map(|draw| draw.cause);
    let other = culprits.find(|it| !it.places().eq(night.draw.cause.places())).unwrap();
    let other = night.quiet.onset.fork().with(other, night.draw.take());
    let nodes = case.nodes();
    for asked in [&[][..]].into_iter().chain(nodes.windows(1)).chain(nodes.windows(2)) {
        let (mut mixed, mut foreign) = (night.evidence(), Evidence::of(&other, night.quiet.usual()));
        mixed.testimonies.retain(|it| asked.contains(&it.node));
        mixed.testimonies.extend(foreign.testimonies.into_iter().filter(|it| !asked.contains(&it.node)));
        mixed.transits.retain(|it| asked.contains(&it.from) && asked.contains(&it.to));
        mixed.transits.append(&mut foreign.transits);
        let mut texts = Vec::new();
        for evidence in [night.evidence(), mixed] {
            let mut inquiry = Inquiry::new(case, evidence, judge);
            inquiry.asked = asked.to_vec();
            texts.push(text(&inquiry, &night.quiet));
            judge = inquiry.judge;
        }
        if texts[0] != texts[1] {
            return false;
        }
    }
    true
}

/// Rule 8: with everyone asked, the cards print every finding that rules out a cause, and each fits a phone.
fn prints_every_finding(shift: &mut Shift, edit: fn(&mut Card)) -> bool {
    let case = shift.case();
    shift.inquiry.asked = case.nodes();
    let (inquiry, night) = (&shift.inquiry, &shift.inquiry.evidence);
    let card = |node| {
        let mut card = Card::of(inquiry, &shift.night.quiet.evidence, node, Lang::En)?;
        edit(&mut card);
        Some(card)
    };
    let has = |node, words: &str| card(node).unwrap().spoken(Lang::En).contains(words);
    let is_printed = |topic| match topic {
        Topic::Alert => true,
        Topic::Answers(node) => card(node).is_some() == night.testimony(node).is_some(),
        Topic::Restart(node) => has(node, "restarted"),
        Topic::Clock(node) => has(node, "clock counts"),
        Topic::Log(node, line) => has(node, case.log[line].words.0),
        Topic::Count { node, way, peer } => {
            let (count, verb) = (
                night.messages(node, way, peer).unwrap().count,
                if way == Way::Sent { "Sent to" } else { "Heard from" },
            );
            has(node, &format!("{verb} {peer}: {count},"))
                || count == 0 && card(node).unwrap().idle.is_some_and(|it| it.contains(peer))
        }
        Topic::Quote { node, way, peer } => {
            has(node, &night.messages(node, way, peer).unwrap().last_answer.as_ref().unwrap().en)
        }
        Topic::Arrivals { from, to } => {
            [from, to].into_iter().all(|node| has(node, &arrivals(night.arrivals(from, to).unwrap(), Lang::En)))
        }
    };
    let findings = inquiry.judge.findings(night);
    let mut decisive = case.causes().into_iter().flat_map(|cause| inquiry.judge.contradictions(cause, &findings));
    // The table's head is a line too.
    let fits = |card: Card| card.lines.len() + card.rows.len() + card.idle.iter().count() < CARD_LINES_MAX;
    decisive.all(is_printed) && case.nodes().into_iter().filter_map(card).all(fits)
}

/// The draws that a run of the tests checks: all in a long sweep, and otherwise a few.
pub fn checked_draws(case: &Case) -> Vec<Draw> {
    let mut draws = Draw::all(case);
    if std::env::var_os("NETSPLIT_SWEEP").is_none() {
        draws.truncate(testkit::seeds::seeds(3) as usize);
    }
    draws
}

#[test]
fn the_recorded_nights_keep_all_eight_rules() {
    for case in all_cases() {
        let culprits = Vec::from_iter(Draw::all(case).into_iter().map(|draw| draw.cause));
        for draw in checked_draws(case) {
            let name = format!("{} {} {}", case.listed.id, draw.seed, draw.cause.id());
            let mut shift = super::begin(case, draw);
            assert_eq!(broken_rule(&shift.night, &shift.inquiry.judge), None, "{name}");
            assert_eq!(tells_only_own_knowledge(&shift.night, own_testimony), Some(true), "{name}");
            assert!(prints_every_finding(&mut shift, |_| {}), "{name}");
            let cures = curing_remedies(&shift.night, &shift.inquiry.fitting());
            let mut remedies = case.remedies.iter().enumerate();
            assert!(
                remedies.all(|(index, it)| cures.contains(&index) || it.flaw.is_some()),
                "{name}: say why it fails"
            );
            for other in case.causes().into_iter().filter(|it| !culprits.contains(it)) {
                let is_fair = || {
                    let night = Night::play(quiet(case, draw.seed), Draw { cause: other, ..draw });
                    broken_rule(&night, &shift.inquiry.judge).is_none()
                };
                assert!(
                    shift.night.quiet.ending(other).is_none() || !is_fair(),
                    "{name}: {} is never drawn",
                    other.id()
                );
            }
            assert!(leaks_nothing(&shift.night, shift.inquiry.judge, page_text), "{name}");
        }
    }
}

fn broken_by(case: Case, culprit: &str) -> Option<Rule> {
    let case: &Case = Box::leak(Box::new(case));
    let night = Night::play(quiet(case, 1), Draw { seed: 1, cause: cause(case, culprit) });
    broken_rule(&night, &judge(&night.quiet))
}

#[test]
fn rules_1_to_4_catch_unfair_nights() {
    let payments = *case("failed-payments");
    assert_eq!(broken_by(payments, "one-way.S.C1"), None);
    let healed = Case { start: &[(8_500, "heal all")], ..payments };
    assert_eq!(broken_by(healed, "one-way.S.C1"), Some(Rule::SymptomLasts));
    assert_eq!(broken_by(Case { faults: &[CRASHED, FROZEN], ..payments }, "crashed.S"), Some(Rule::OneCauseFits));
    assert_eq!(broken_by(Case { faults: &[CRASHED], ..payments }, "crashed.S"), Some(Rule::AlertProvesNothing));
    assert_eq!(broken_by(Case { remedies: &[RESTART], ..payments }, "one-way.S.C1"), Some(Rule::RemedyCures));
}

#[test]
fn rules_5_to_8_catch_a_strange_take_a_confession_a_leak_and_a_bad_card() {
    let mut shift = begin_with("failed-payments", "one-way.S.C1");
    let Shift { night, inquiry, .. } = &shift;
    assert!(!unknown_take_fits(night, &inquiry.judge, cause(shift.case(), "one-way.C1.S")));
    let tells_of_the_service = |evidence: &Evidence, _| own_testimony(evidence, "S");
    assert_eq!(tells_only_own_knowledge(night, tells_of_the_service), Some(false));
    assert!(!prints_every_finding(&mut shift, |card| card.lines.clear()));
    assert!(!prints_every_finding(&mut shift, |card| card.rows.truncate(1)));
    assert!(!prints_every_finding(&mut shift, |card| card.lines.extend(vec![String::new(); 5])));
    let marks_unasked_links =
        |inquiry: &Inquiry, _: &Quiet| format!("{:?}", inquiry.evidence.arrivals("S", "C1").map(|it| it.arrived));
    assert!(!leaks_nothing(&shift.night, shift.inquiry.judge, marks_unasked_links));
}
