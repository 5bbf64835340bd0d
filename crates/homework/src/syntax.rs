//! How a row of CSV, a name and a link with a program are written.

use kit::session::{LinkError, lesson_of, split_link};
use workshop::ID;

/// A line of the file that `netsplit grade` reads: name, task, link.
pub fn submission(name: &str, lesson: &str, task: &str, address: &str) -> String {
    let one_line = |text: &str| text.trim().replace(['\r', '\n'], " ");
    csv([&*one_line(name), &format!("{lesson}/{task}"), &one_line(address)])
}

const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// A row of CSV, without the line ending. A cell that begins like a formula gets a leading `'`, so that spreadsheets do
/// not run it. Control characters other than newlines are removed, since a terminal would act on them.
pub fn csv<'a>(cells: impl IntoIterator<Item = &'a str>) -> String {
    let is_unsafe = |letter: char| (letter.is_control() && letter != '\n') || letter == '\u{feff}';
    let cell = |text: &str| {
        let text = text.replace(is_unsafe, "");
        // Some spreadsheets split at semicolons, and then honour no quote in the middle of a line.
        let mut escaped = String::new();
        for piece in text.split_inclusive([';', '\n']) {
            let start = piece.trim_start_matches(|it: char| it.is_whitespace() || it == '"');
            escaped.extend([if start.starts_with(FORMULA_STARTS) { "'" } else { "" }, piece]);
        }
        match escaped.contains([',', '"', '\n']) || escaped.contains(";'") {
            true => format!("\"{}\"", escaped.replace('"', "\"\"")),
            false => escaped,
        }
    };
    let cells: Vec<String> = cells.into_iter().map(cell).collect();
    cells.join(",")
}

/// Whether a text can be the name of a lesson, a task or a variant. A course writes `-` for none of them.
pub fn is_name(text: &str) -> bool {
    let is_of_name = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    (1..=64).contains(&text.len()) && text != "-" && text.bytes().all(is_of_name)
}

/// Whether the value of `run=` carries a program. The pages that ask this load nothing of the workshop.
pub fn carries_code(link: &str) -> bool {
    lesson_of(link) == Err(LinkError::Refused)
        && split_link(link).is_ok_and(|(run, _)| lesson_of(&run).is_ok_and(|it| it == ID))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_no_formula_and_gives_no_orders() {
        assert_eq!(csv(["=1+2", "@SUM(A1)", "a=b"]), "'=1+2,'@SUM(A1),a=b");
        assert_eq!(csv(["=HYPERLINK(\"x\",1)"]), "\"'=HYPERLINK(\"\"x\"\",1)\"");
        assert_eq!(csv(["a\u{1b}[31mb"]), "a[31mb");
        assert_eq!(csv(["\u{1b}=1+2", "\t@A", "\r-1"]), "'=1+2,'@A,'-1");
        assert_eq!(csv(["a;=2+2", "a; b", "＝1"]), "\"a;'=2+2\",a; b,'＝1");
        assert_eq!(csv([" =1", "a\rb"]), "' =1,ab");
    }

    #[test]
    fn a_submission_is_read_back_by_a_reader_of_csv() {
        let address = "https://example.org/#/lesson/raft?run=3.AbC";
        for name in ["Ada", "Lovelace, Ada", "Ada \"A\" L", "艾达", "a\nb"] {
            let line = submission(name, "raft", "two-terms", address);
            assert_eq!(line.lines().count(), 1, "{line}");
            let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(line.as_bytes());
            let row = reader.records().next().expect("a row").expect("a sound row");
            let row: Vec<&str> = row.iter().collect();
            assert_eq!(row, [&*name.replace('\n', " "), "raft/two-terms", address]);
        }
    }
}
