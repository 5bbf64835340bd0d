//! Checks that the stage shows each node and each value that a story's card names. If the card says "S2 is in term 3",
//! then "S2" and "term 3" must be among the texts of the stage or of the table of logs.

use engine::i18n::Lang;
use kit::board::{Board, mentions, plain_text};
use kit::session::{LogReader, Session};

/// A number after one of these words is a value that a node or a message holds.
const NOUNS: [&str; 10] = ["term", "ballot", "view", "epoch", "version", "token", "index", "price", "value", "ring"];

/// The fewest columns that the table of logs has in a story.
const COLUMNS: u64 = 4;

/// All text of the table of logs, as prose would write it: "term 2 x=1 index 3".
pub(super) struct Table(String);

impl Table {
    pub fn of(run: &Session, card: usize, lang: Lang) -> Self {
        let first = run.card(card, lang).first_column(COLUMNS);
        let table = LogReader::default().read(run, first, COLUMNS, lang).expect("the run has a table");
        let (words, _) = LogReader::about(run).expect("the run has a table");
        let cells = table.rows.iter().flat_map(|row| row.cells.iter().chain(&row.snapshot));
        let cells = cells.chain(table.overwritten.iter().map(|(_, cell)| cell));
        let cells = cells.map(|cell| format!("{} {} {} ", words.term.get(lang), cell.term, cell.value));
        let indexes = table.columns.clone().map(|index| format!("{} {index} ", words.index.get(lang)));
        Self(cells.chain(indexes).collect())
    }
}

/// The chips of a text, what it writes as `x=1`, and each number that follows one of [`NOUNS`].
fn values(html: &str) -> Vec<String> {
    // A chip is written `<b class="chip TINT">TEXT</b>`.
    let chips = html.split("<b class=\"chip ").skip(1);
    let chips = chips.filter_map(|rest| Some(rest.split_once("</b>")?.0.split_once("\">")?.1.to_owned()));
    let text = plain_text(html).to_ascii_lowercase().replace('\u{a0}', " ").replace(" = ", "=");
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"=.".contains(letter));
    let words: Vec<&str> = words.map(|word| word.trim_end_matches('.')).collect();
    let is_number = |word: &str| word.starts_with(|first: char| first.is_ascii_digit());
    let assignments = words.iter().filter(|word| word.split_once('=').is_some_and(|(_, value)| is_number(value)));
    let numbered = words.windows(2).filter(|two| NOUNS.contains(&two[0]) && is_number(two[1]));
    // The two words must be separated by a space, and not by punctuation.
    let numbered = numbered.map(|two| two.join(" ")).filter(|value| text.contains(value));
    chips.chain(assignments.map(|word| (*word).to_owned())).chain(numbered).collect()
}

/// A complaint for each of the node `names` and each value that is in `html`, but not in the text `shown`.
pub fn missing(html: &str, names: &[&str], shown: &str) -> Vec<String> {
    let (text, shown) = (plain_text(html), shown.to_ascii_lowercase().replace(" = ", "="));
    let names = names.iter().filter(|name| mentions(&text, name)).map(|name| (*name).to_owned());
    let all = names.chain(values(html));
    let unseen = all.filter(|words| !mentions(&shown, &words.to_ascii_lowercase().replace(" = ", "=")));
    unseen.map(|words| format!("“{words}” is not to be seen")).collect()
}

pub(super) fn unseen(html: &str, board: &Board, table: Option<&Table>) -> Vec<String> {
    let names: Vec<&str> = board.scene.nodes.iter().map(|node| &*node.name).collect();
    let shown: Vec<&str> = board.words().chain(table.map(|table| &*table.0)).collect();
    missing(html, &names, &shown.join(" "))
}
