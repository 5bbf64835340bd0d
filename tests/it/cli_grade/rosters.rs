//! Rosters in the formats that registrars give.

use super::downloads::Printed;
use super::folder;
use super::given::{workbook_of, workbook_with, zipped};
use super::whose::{marks, with_links};

const CLASS: &str = "Lea Okafor 1; Max Müller 0";

fn graded(test: &str, option: &str, list: impl AsRef<[u8]>) -> Printed {
    let path = folder(test, &[("list.xls", "")]) + "/list.xls";
    std::fs::write(&path, list).unwrap();
    marks(with_links("Lea (00412349),raft/two-terms,@1"), &[option, &path])
}

/// Markup with these tags for a table, a row and a cell. In `rows`, `|` parts cells.
fn table([table, row, cell]: [&str; 3], rows: &[&str]) -> String {
    let cells = |cells: &str| String::from_iter(cells.split('|').map(|text| format!("<{cell}>{text}</{cell}>")));
    let rows = String::from_iter(rows.iter().map(|it| format!("<{row}>{}</{row}>\n", cells(it))));
    format!("<{table}>{rows}</{table}>")
}

fn html(rows: &[&str]) -> String {
    table(["table", "tr", "td"], rows)
}

const ROWS: [&str; 4] = ["Name|Distributed Systems", "Student ID|Name", "412349|Lea Okafor", "598000|Max Müller"];

#[test]
fn workbooks_and_pages_give_the_marks_of_a_csv_file() {
    let cell = |(column, text): (char, &str), row: usize| match text.parse::<u32>() {
        Ok(number) => format!("<c r=\"{column}{row}\"><v>{number}</v></c>"),
        Err(_) => format!("<c r=\"{column}{row}\" t=\"inlineStr\"><is><t>{text}</t></is></c>"),
    };
    let row = |(row, cells): (usize, &str)| {
        format!("<row r=\"{row}\">{}</row>", String::from_iter(('B'..).zip(cells.split('|')).map(|it| cell(it, row))))
    };
    let xlsx = workbook_of(&format!("<sheetData>{}</sheetData>", String::from_iter((3..).zip(ROWS).map(row))));
    let ods = table(["table:table", "table:table-row", "table:table-cell"], &ROWS);
    let page = format!("<html><title>Class</title><style>td {{ color: red }}</style>{}</html>", html(&ROWS));
    for file in [xlsx, zipped(&[("content.xml", ods.as_bytes())]), page.replace("Lea ", "Lea&nbsp;\n ").into_bytes()] {
        graded("formats", "--roster", &file).totals(CLASS);
        graded("formats", "--into", &file).assert_stderr("it is no CSV file");
    }
    graded("formats", "--roster", html(&["412349", "598000"])).totals(" 0; Lea (00412349) 1");
}

#[test]
fn the_sheets_that_list_the_class_are_joined_and_others_left_out() {
    let [cover, titles, lea, max] = ROWS;
    let sections = html(&[cover, "Term|Spring"]) + &html(&[titles, lea]) + &html(&[titles, max, lea]);
    graded("sheets", "--roster", sections).totals(CLASS);
    let unclear = html(&[titles, lea]) + &html(&["Name|Email", "Tu Tor|tutor@example.org"]);
    graded("sheets", "--roster", unclear).assert_stderr("several of its sheets or tables may list the class");
}

#[test]
fn a_cell_that_spans_rows_stands_in_each() {
    for rows in [
        "<tr><td rowspan=2>A</td><td>598000</td><td>Max Müller</td><td rowspan='2'>x</td></tr><tr><td>412349</td><td>Lea Okafor</td></tr>",
        "<tr><td rowspan=0>A<td>598000<td>Max Müller<td>x<tr><td>412349<td>Lea Okafor<td>y",
    ] {
        let page = format!("<table><tr><th>Section<th>Student ID<th>Name<th>Room{rows}</table>");
        assert_eq!(graded("rowspan", "--roster", page).totals(CLASS).rows[1][1], "412349");
    }
}

#[test]
fn a_hidden_sheet_is_no_part_of_the_list() {
    let [_, titles, lea, max] = ROWS;
    let last_year = ["Student ID|Name|Email", "1001|Old One|old@example.org"];
    let sheet = |style, rows: &[&str]| {
        let sheet = table(["table:table", "table:table-row", "table:table-cell"], rows);
        sheet.replacen("<table:table>", &format!("<table:table table:style-name=\"{style}\">"), 1)
    };
    let styles = "<style:style style:name=\"ta2\"><style:table-properties table:display=\"false\"/></style:style>";
    let ods = [styles, &sheet("ta2", &last_year), &sheet("ta1", &[titles, lea, max])].concat();
    graded("hidden", "--roster", zipped(&[("content.xml", ods.as_bytes())])).totals(CLASS);
    let cells = |rows: &[&str]| {
        let cells = table(["sheetData", "row", "c"], rows);
        cells.replace("<c>", "<c t=\"inlineStr\"><is><t>").replace("</c>", "</t></is></c>")
    };
    let xlsx = workbook_with(&[("hidden", &cells(&last_year)), ("visible", &cells(&[titles, lea, max]))]);
    graded("hidden", "--roster", xlsx).totals(CLASS);
}

#[test]
fn a_format_that_is_not_read_is_named_as_the_cause() {
    let xml = b"<?xml version=\"1.0\"?><Workbook><Row><Cell>Name</Cell></Row></Workbook>";
    for file in [&b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0\0\0\0\0"[..], b"PK\x03\x04cut", b"%PDF-1.4 x", xml] {
        graded("unread-roster", "--roster", file).assert_stderr("save it as XLSX");
    }
}

#[test]
fn a_registrars_suffixes_and_marks_make_no_difference() {
    for list in [
        "SPR code,Surname,Forename(s)\n#00412349/1,Okafor,Lea\n#00598000/2,Müller,Max",
        "startHISsheet;;\nmtknr;nachname;vorname\n412349;Okafor;Lea\n598000;Müller;Max\nendHISsheet;;",
        "Name;Matrikelnummer\nLea Okafor;412349\nMax Müller;598000\nendHISsheet;",
        "Student,ID,SIS User ID\nLea Okafor,1,412349\nMax Müller,2,598000\n\"Student, Test\",3,",
    ] {
        graded("registrars", "--roster", list).totals(CLASS);
    }
}
