//! What holds for every question.

use super::common::{assert_agrees_with_theory, find, results, safest_rows};
use netsplit::i18n::{Lang, Text};
use netsplit::sim::Micros;
use netsplit::what_if::listing::LISTED;
use netsplit::what_if::{Fate, Figures, Kind, Piece, Place, QUESTIONS, Results, Shows, Table, pieces};

fn default_tables() -> impl Iterator<Item = Results> {
    QUESTIONS.iter().map(|question| results(question.listed.id))
}

#[test]
fn the_list_names_every_question_with_the_lessons_that_it_runs() {
    assert!(QUESTIONS.iter().map(|question| question.listed.id).eq(LISTED.iter().map(|listed| listed.id)));
    for question in QUESTIONS {
        let table = Table::new(question);
        let run = kit::distinct(table.places().map(|place| table.plan(place, 0).lesson));
        assert_eq!(run, question.listed.lessons);
    }
}

#[test]
fn both_languages_name_the_same_numbers() {
    for question in QUESTIONS {
        let keys = |text: &'static Text, lang| {
            let key = |piece| if let Piece::Number(spec) = piece { Some(spec.key) } else { None };
            let mut keys: Vec<&str> = pieces(question, text, lang).into_iter().filter_map(key).collect();
            keys.sort_unstable();
            keys
        };
        let titles = question.incidents.iter().map(|incident| &incident.title);
        for text in titles.chain([&question.sentence, &question.corner]) {
            assert_eq!(keys(text, Lang::En), keys(text, Lang::Zh), "{}", text.en);
        }
        assert!(!keys(&question.sentence, Lang::En).is_empty());
        // An address uses these keys for itself.
        assert!(question.numbers.iter().all(|spec| !["row", "cell", "seed", "lang"].contains(&spec.key)));
    }
}

#[test]
fn a_default_table_is_measured_in_at_most_600_000_steps_and_agrees_with_its_theory() {
    for results in default_tables() {
        let table = results.table();
        let trials: Vec<_> = table.places().flat_map(|place| &results.cell(place).trials).collect();
        assert_eq!(trials.len(), table.places().count() * usize::from(table.question.trials), "{}", table.hash(None));
        let steps: u32 = trials.iter().map(|trial| trial.steps).sum();
        assert!(steps <= 600_000, "{}: {steps}", table.hash(None));
        // Ratios of keys have their own test, since their noise differs by scheme.
        let counts_requests = Figures::of(trials).keys.is_none();
        if counts_requests && table.places().any(|place| table.theory(place).is_some()) {
            assert_agrees_with_theory(&results, 0.025);
        }
    }
}

#[test]
fn other_seeds_name_the_same_safest_rows() {
    for question in QUESTIONS.iter().filter(|question| question.is_ranked) {
        let id = question.listed.id;
        let safest = safest_rows(&results(id));
        assert!(!safest.is_empty() && safest.len() < question.rows.len(), "{id}: {safest:?}");
        for hundreds in 1..=testkit::seeds::seeds(2) {
            let address = format!("{id}?seed={hundreds}01");
            let named = safest_rows(&results(&address));
            // The default freeze is at a tipping point, where some seeds leave too much doubt to name a row.
            let may_name_fewer = id == "retry" && named.iter().all(|row| safest.contains(row));
            assert!(named == safest || may_name_fewer, "{address}: {named:?}");
        }
    }
}

/// The figures that a cell shows. Of each, less is better.
fn costs(results: &Results, place: Place) -> Vec<f64> {
    let figures = Figures::of(&results.cell(place).trials);
    if let Some(keys) = figures.keys {
        return vec![keys.value()];
    }
    let median_of = |is_reload| figures.only(|request| (request.kind == Kind::Reload) == is_reload).median();
    let times = match results.table().question.incidents[place.incident].shows {
        Shows::Slow => vec![figures.slow()],
        Shows::LongestWait => vec![figures.longest()],
        Shows::SaveAndReload => vec![median_of(false), median_of(true)],
        _ => vec![figures.median()],
    };
    let times = times.into_iter().map(|time| time.unwrap_or(Micros::MAX).0 as f64);
    times.chain([1.0 - figures.share(Fate::Served)]).collect()
}

#[test]
fn no_default_row_is_best_in_every_figure() {
    for results in default_tables() {
        let table = results.table();
        let mut rows = vec![Vec::new(); table.rows.len()];
        table.places().for_each(|place| rows[place.row].extend(costs(&results, place)));
        for (index, row) in rows.iter().enumerate() {
            // A difference of under a tenth is no reason to choose another row.
            let is_beaten_by = |other: &Vec<f64>| other.iter().zip(row).any(|(other, own)| *other < 0.9 * own);
            assert!(rows.iter().any(is_beaten_by), "{}, row {index}", table.hash(None));
        }
    }
}

#[test]
fn the_run_that_a_press_plays_gives_the_figures_that_were_counted() {
    for results in default_tables() {
        for place in results.table().places() {
            let trial = results.cell(place).middle().unwrap();
            let run = (find(&trial.lesson).unwrap().open_link)(&trial.link).unwrap();
            assert_eq!(results.table().count(place, trial.number, &run).as_ref(), Ok(&trial.counted));
        }
    }
}
