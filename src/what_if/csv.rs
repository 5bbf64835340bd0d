//! A table's trials as CSV.

use super::figures::Figures;
use super::judge::Fate;
use super::results::Results;
use super::trial::Trial;
use crate::homework::csv;
use crate::i18n::Lang;
use crate::sim::Micros;

const HEADER: &str =
    "question,row,incident,seed,due,served,failed,old,lost,median_us,longest_us,messages,steps,ratio,link,note";
/// The columns from `seed` to `link`.
const TRIAL_COLUMNS: usize = 12;

impl Results {
    /// A line for each trial, and one for each cell that was not measured. `link` makes the address of a trial's run.
    pub fn csv(&self, link: &dyn Fn(&Trial) -> String, lang: Lang) -> String {
        let table = self.table();
        let caveat = Vec::from_iter(table.remark(lang).into_iter().chain([self.caveat(lang)])).join(lang.pick(" ", ""));
        let mut text = format!("{HEADER}\n");
        for place in table.places() {
            let row = table.rows[place.row].row_text();
            let start = [table.question.listed.id, &row, table.question.incidents[place.incident].trouble.id()];
            let mut add = |columns: &[String], note: &str| {
                text += &csv(start.into_iter().chain(columns.iter().map(String::as_str)).chain([note]));
                text.push('\n');
            };
            let cell = self.cell(place);
            if let Some(unmeasured) = &cell.unmeasured {
                add(&<[String; TRIAL_COLUMNS]>::default(), unmeasured.0.get(lang));
            }
            for trial in &cell.trials {
                add(&columns(trial, table.case(place, trial.number).seed, link(trial)), &caveat);
            }
        }
        text
    }
}

fn columns(trial: &Trial, seed: u64, link: String) -> [String; TRIAL_COLUMNS] {
    let figures = Figures::of([trial]);
    let count = |count: usize| if figures.keys.is_some() { String::new() } else { count.to_string() };
    let micros = |time: Option<Micros>| time.map_or_else(String::new, |time| time.0.to_string());
    [
        seed.to_string(),
        count(figures.requests.len()),
        count(figures.count(Fate::Served)),
        count(figures.count(Fate::Failed)),
        count(figures.count(Fate::Old)),
        count(figures.count(Fate::Lost)),
        micros(figures.median()),
        micros(figures.longest()),
        count(figures.messages as usize),
        trial.steps.to_string(),
        figures.keys.map_or_else(String::new, |ratio| format!("{:.4}", ratio.value())),
        link,
    ]
}
