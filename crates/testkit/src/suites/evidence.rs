//! Checks a run's account against its trace, as the events table shows it: every important event must be mentioned, and
//! every sentence must agree with the events that it cites.

use engine::checks::Verdict;
use engine::i18n::Lang;
use kit::session::{AccountLine, EventKind, EventRow, Rank, Session};
use std::collections::BTreeSet;

/// The rows of a run from its first act on.
pub(super) struct Evidence<'a> {
    run: &'a Session,
    rows: Vec<EventRow>,
}

/// What a row says after its subject: "becomes leader" of "S1: becomes leader".
fn predicate(row: &EventRow) -> &str {
    row.words.split_once(": ").map_or(&row.words, |(_, words)| words)
}

fn has_word(words: &str, word: &str) -> bool {
    words.split(|letter: char| !letter.is_alphanumeric()).any(|it| it == word)
}

impl<'a> Evidence<'a> {
    pub fn since(run: &'a Session, step: u32) -> Self {
        let mut rows = run.events(None, usize::MAX, None, &[], Lang::En);
        rows.retain(|row| row.step >= step);
        rows.sort_by_key(|row| row.id);
        Self { run, rows }
    }

    /// The events that `lines` should cite but do not: notes ranked above `Detail`, ends of requests, and lost
    /// messages.
    pub fn untold(&self, lines: &[AccountLine]) -> Vec<&EventRow> {
        let cited: BTreeSet<_> = lines.iter().flat_map(|line| &line.records).collect();
        let must_be_cited = |row: &&EventRow| match row.kind {
            EventKind::Note => self.run.rank(row.id) > Some(Rank::Detail),
            EventKind::Client => row.words.contains(" is answered: ") || row.words.contains(" stops waiting"),
            _ => row.words.starts_with("lost "),
        };
        self.rows.iter().filter(|row| !cited.contains(&row.id)).filter(must_be_cited).collect()
    }

    /// Whether an English sentence agrees with the rows that it cites. Depending on the kind of event, it must name
    /// their nodes, repeat their text, and give their number ("twice", "3").
    pub fn supports(&self, line: &AccountLine) -> bool {
        let row = |id| &self.rows[self.rows.binary_search_by_key(id, |row| row.id).expect("it has happened")];
        let rows: Vec<&EventRow> = line.records.iter().map(row).collect();
        let (sentence, last) = (&line.sentence, rows[rows.len() - 1]);
        if sentence.starts_with("The property ") {
            return self.run.properties().iter().any(|property| {
                let is_broken_here = match &property.verdict {
                    Verdict::Violated(mark, _) => mark.record == last.id,
                    // A run that breaks an assumption does not claim the property, but says when it failed.
                    Verdict::Unclaimed(_, why) => why.en.contains(&format!("in fact broken at {}.", last.at)),
                    _ => false,
                };
                is_broken_here && sentence.contains(property.name.get(Lang::En))
            });
        }
        let nodes = self.run.nodes();
        let names_node = |row: &&EventRow| row.node.is_some_and(|id| has_word(sentence, &nodes[id.index()].1));
        let quotes_row = |row: &&EventRow| sentence.contains(predicate(row));
        let has_count = rows.len() == 1
            || rows.len() == 2 && has_word(sentence, "twice")
            || has_word(sentence, &rows.len().to_string());
        // A long list of names is shortened to a count, as in "7 nodes".
        let names_all = rows.iter().all(names_node) || sentence.contains(" nodes");
        // Several notes read "Each of S1 and S2 …" if they are equal, and "… the latest of 3 such events" if not.
        match last.kind {
            EventKind::Note if sentence.starts_with("Each of ") => names_all && rows.iter().all(quotes_row),
            EventKind::Note if sentence.contains(" the latest of ") => has_count && names_all && quotes_row(&last),
            // A line that a later one continues has no count, which would pass for the total.
            EventKind::Note if rows.len() == 1 || sentence.ends_with(" More such events follow.") => {
                names_node(&rows[0]) && quotes_row(&rows[0])
            }
            EventKind::Client if last.words.contains(" is answered: ") => {
                has_count && names_all && quotes_row(&rows[0])
            }
            EventKind::Message => {
                // A message's label may name other nodes than its row does.
                // Splitting at the quotation marks and taking every second part leaves the label out.
                let unquoted: String = sentence.split(['“', '”']).step_by(2).collect();
                let mut named = nodes.iter().filter(|(_, name, _)| has_word(&unquoted, name));
                let names_some = named.clone().next().is_some() || names_all;
                let names_no_other = named.all(|(_, name, _)| rows.iter().any(|row| has_word(&row.words, name)));
                let agrees_on_loss =
                    rows.iter().all(|row| row.words.starts_with("lost ") == unquoted.contains(" lost"));
                has_count && names_some && names_no_other && agrees_on_loss
            }
            _ => has_count && names_all,
        }
    }
}
