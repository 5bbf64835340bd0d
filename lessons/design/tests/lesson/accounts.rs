//! Tests that a result on the scorecard (a cell) agrees with the replay of its run, and with the sentences that explain
//! it (its account).
//!
//! `design(n, changes)` is the solution of level n with some changes, and level 0 stands for the starting design.
//! `KNOWN` and `TEMPTING` list designs whose results are known, for the levels and for the briefs.

use crate::briefs::{TEMPTING, tempting};
use crate::known::{KNOWN, design};
use engine::i18n::Lang;
use engine::sim::Micros;
use kit::session::{HuntAsk, HuntEnd, Session};
use lesson_design::scorecard::{Incident, Level, Reason, SEED, Trial};
use lesson_design::{ENTRY, OPENING};

#[test]
fn a_cell_its_run_and_the_link_of_that_have_one_digest() {
    for (level, incident) in [(0, Incident::Server), (7, Incident::Split), (8, Incident::Deletion)] {
        let trial = Trial::of(design(level, ""), incident, SEED);
        let run = trial.session(&OPENING, trial.cell().request).unwrap();
        let shared = (OPENING.open_link)(&run.link().unwrap()).unwrap();
        assert_eq!([run.digest(), shared.digest()], [trial.digest(); 2], "{incident:?}");
    }
}

/// Read `accounts.txt` after a change: the test cannot tell whether the words are true.
#[test]
fn each_known_answer_is_told_as_recorded() {
    let mut explained = String::new();
    // The starting design meets the incident of each of the eight levels.
    let starting = Incident::ALL[..8].iter().map(|incident| (0, "", *incident));
    let level_cases = starting.chain(KNOWN.map(|(level, changes, _, incident, ..)| (level, changes, incident)));
    let level_cases = level_cases.map(|(level, changes, incident)| ((Level::OPEN, design(level, changes)), incident));
    let brief_cases = TEMPTING.iter().map(|(id, changes, incident, _)| (tempting(id, changes), *incident));
    for ((level, design), incident) in level_cases.chain(brief_cases) {
        let trial = level.trial(design, incident, SEED);
        let cell = trial.cell();
        let account = trial.account(&cell);
        assert!((2..=6).contains(&account.sentences.len()), "{account:?}");
        assert!(account.sentences.is_sorted_by_key(|it| it.step) && account.start < account.sentences[0].step);
        explained += &format!("{}: {}\n", incident.id(), design.words(" ")).replace(" \n", "\n");
        for lang in Lang::ALL {
            explained += &format!("  {}\n", cell.explanation(design, lang).unwrap_or("passes".to_owned()));
            explained.extend(account.sentences.iter().map(|it| format!("    {} {}\n", it.at, it.words.get(lang))));
        }
    }
    crate::TESTED.compare("accounts.txt", &explained);
}

#[test]
fn the_search_makes_the_winning_design_lose_an_order() {
    let link = design(8, "").strict_run(&OPENING).unwrap().link().unwrap();
    let ask = HuntAsk {
        property: Some("kept".into()),
        runs_max: 200,
        disk_faults: Vec::new(),
        explore: None,
        shrink_max: 60,
    };
    let report = (ENTRY.hunt)(&link, &ask, &mut |_| true).unwrap();
    let HuntEnd::Found(find) = report.end else { panic!("{report:?}") };
    let found = (OPENING.open_link)(&find.link.unwrap()).unwrap();
    let trial = Trial::of_run(&found);
    let cell = trial.cell();
    println!("run {}: {} acts: {:?}", report.runs, find.acts, trial.account(&cell));
    assert!(cell.lost > 0 && matches!(cell.reason, Some(Reason::NotCopied | Reason::SplitBrain)), "{:?}", cell.reason);
    let explained = trial.account(&cell).sentences;
    let faults = trial.faults(&|part, _| format!("{part:?}"));
    assert!(
        !faults.is_empty() && faults.iter().all(|fault| explained.iter().any(|it| it.at == fault.at)),
        "{explained:?}"
    );
    assert_eq!(trial.session(&OPENING, cell.request).unwrap().digest(), found.digest());
}

/// Whether a lamp on the stage shows a missed target.
fn is_red(run: &Session) -> bool {
    run.staging(Micros::ZERO, None, Lang::En).lamps.iter().any(|lamp| lamp.is_lit == Some(false))
}

#[test]
fn a_run_ends_red_if_it_failed_and_so_does_its_account() {
    for (level, changes, _, incident, ..) in KNOWN {
        let trial = Trial::of(design(level, changes), incident, SEED);
        let cell = trial.cell();
        let mut run = trial.session(&OPENING, cell.request).unwrap();
        assert_eq!(is_red(&run), cell.reason.is_some(), "{level} {changes} {incident:?}");
        if cell.reason.is_some() {
            run.seek(trial.account(&cell).sentences.last().unwrap().step);
            assert!(is_red(&run), "{level} {changes} {incident:?}");
        }
    }
}

#[test]
fn an_offline_zone_is_a_dark_box_with_no_rift_and_no_crown() {
    // An outage is drawn as a dark zone, and not as a partition. Only the acting primary has a crown.
    let mut run = Trial::of(design(7, ""), Incident::Zone, SEED).session(&OPENING, None).unwrap();
    for (second, offline) in [(1, [false, false]), (5, [false, true]), (20, [true, false])] {
        run.seek_time(Micros::from_s(second));
        let staging = run.staging(Micros::ZERO, None, Lang::En);
        assert_eq!(Vec::from_iter(staging.sites.iter().map(|site| site.is_offline)), offline);
        assert!(staging.partition.is_none());
        assert_eq!(staging.scene.nodes.iter().filter(|node| node.glance.crowned).count(), 1);
    }
}
