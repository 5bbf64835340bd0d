//! A gradebook comes back as it was, except in the one column.

use crate::accounting::marks;
use crate::read;
use crate::samples::LINKS;
use engine::i18n::Lang;
use netsplit_homework::gradebook::Gradebook;

/// The file with a quarter of the points for `s101` in its third column, or the doubt.
fn filled(bytes: &[u8]) -> Result<Vec<u8>, String> {
    let pile = read("s101.txt", LINKS[0].as_bytes())?;
    let book = Gradebook::read(bytes, Lang::En)?;
    let marks = marks(&pile, &book);
    let scale = book.scale(2, None, &marks, Lang::En).map_err(|it| it.words)?;
    Ok(book.filled_file(2, &marks, &scale))
}

#[test]
fn no_byte_changes_but_the_grade() {
    let encodings: [fn(&str) -> Vec<u8>; 5] = [
        |text| text.into(),
        |text| format!("\u{feff}{text}").into(),
        |text| encoding_rs::MACINTOSH.encode(text).0.into(),
        |text| encoding_rs::GB18030.encode(text).0.into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ];
    for (book, old, new) in [
        ("\"name\",student id,HW (max 4)\r\n\r\n,,\n\"José \"\"J\"\",\nP\",s101,#, a \rBo,s102", "", "1.00"),
        ("name,student id,HW (max 4)\nJosé,s101#", "", ",1.00"),
        ("name\tstudent id\tHW (max 4)\nJosé\ts101\t\"#\"\n\n", "Needs Grading", "1.00"),
        ("name,student id,HW (max 4)\nJosé,s101,#\n", "ex", "ex"),
        ("name,student id,Lab (max 10)\nJosé €,s101,#\nBo,s102,\"0,0\"\n", "", "\"2,50\""),
        ("name,student id,\"Lab [Total Pts: 1,000 Score]\"\nJosé,s101,#\n", "", "250.00"),
    ] {
        for encode in encodings {
            let [before, after] = [old, new].map(|cell| encode(&book.replace('#', cell)));
            assert_eq!(filled(&before), Ok(after), "{book}");
        }
    }
}

#[test]
fn an_ambiguous_maximum_is_asked_for() {
    for titles in ["Lab (max 10,000);Room", "Lab [Gesamtpunktzahl: 1.000 Punkte];Room", "Grade;Maximum grade"] {
        let why = filled(format!("name;student id;{titles}\nAda;s101;;10,000\n").as_bytes()).unwrap_err();
        assert!(why.contains("decimals or thousands"), "{why}");
    }
}

#[test]
fn a_name_that_is_only_like_one_in_the_roster_is_asked_about() {
    let pile = read("s101.txt", LINKS[0].as_bytes()).unwrap();
    let roster = b"name,student id\nChristopher Roe,s101\nBo M. Sample,s102\n";
    let book = Gradebook::read(b"name,grade\nChris Roe,\nBo Sample,\n", Lang::En).unwrap();
    let marks = marks(&pile, &book.with_roster(&Gradebook::read_roster(roster, Lang::En).unwrap()));
    assert!(marks.open.len() == 1 && marks.marks.iter().all(|mark| mark.is_withheld));
}

#[test]
fn an_open_quote_costs_no_rows() {
    let why = filled(b"name,student id,HW (max 4)\nAda,s101,\"3,late\nBo,s102,\n").unwrap_err();
    assert!(why.contains("close its quote"), "{why}");
}
