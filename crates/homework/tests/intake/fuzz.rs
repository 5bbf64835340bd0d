//! Fuzzes the readers with damaged samples. Each file must be read or reported, and none may cause a panic.

use crate::accounting::{marks, roster};
use crate::read;
use crate::samples::{Class, FORMATS, zipped};
use engine::i18n::Lang;
use netsplit_homework::gradebook::{Gradebook, Scale};
use netsplit_homework::marks::Marks;
use std::io::{Cursor, Read};

const INSERTS: [&str; 16] = [
    "\"",
    "'",
    "<",
    ">",
    "</",
    ",",
    "\n",
    "\r",
    "\0",
    "张",
    "İ",
    "\u{1f}",
    "4294967296",
    "9",
    "ZZZZZZZZ",
    "&#x110000;",
];
const GRADEBOOKS: [&str; 3] = [
    "Identifier,Full name,Group,Grade,Maximum grade\r\nParticipant 101,\"Ada Example\",R&D,,\"10,00\"\r\nParticipant 103,张伟,G,,\"10,00\"",
    "Student,ID,SIS User ID,Sheet (7)\n    Points Possible,,,10.00\n\"Nan, Li\",1,s105,EX\n\"An, Lin\",2,s106\n",
    "\u{feff}姓名;学号;作业（满分20）\n张伟;s103;3,5\nZoë Müller;;\n",
];

/// Replaces a few random ranges of `bytes`. In a ZIP file, it usually damages one member and packs it again, since
/// otherwise the checksum would fail before that member's reader ran.
fn damaged(mut bytes: Vec<u8>, class: &mut Class) -> Vec<u8> {
    if let Ok(mut zip) = zip::ZipArchive::new(Cursor::new(&bytes))
        && class.random.rand_range(0..5) > 0
    {
        let mut files = Vec::new();
        for place in 0..zip.len() {
            let (mut file, mut content) = (zip.by_index(place).unwrap(), Vec::new());
            file.read_to_end(&mut content).unwrap();
            files.push((file.name().unwrap().into_owned(), content));
        }
        let chosen = class.random.rand_range(0..files.len() as u32) as usize;
        files[chosen].1 = damaged(files[chosen].1.clone(), class);
        return zipped(&files);
    }
    for _ in 0..class.pick(&[1, 1, 2, 8]) {
        let mut place = || class.random.rand_range(0..bytes.len() as u32 + 1) as usize;
        let (at, other) = (place(), place());
        let end = bytes.len().min(at + class.pick(&[0, 0, 1, 1, 20, 9_999]));
        let new = match class.random.rand_range(0..4) {
            0 => Vec::new(),
            1 => vec![class.random.rand_u32() as u8],
            2 => bytes[other..bytes.len().min(other + 80)].to_vec(),
            _ => class.pick(&INSERTS).into(),
        };
        bytes.splice(at..end, new);
    }
    bytes
}

#[test]
fn a_damaged_file_is_read_or_named() {
    let roster = roster();
    for seed in 0..testkit::seeds::runs(20_000) {
        let mut class = Class::new(seed);
        let (file, write) = class.pick(&FORMATS);
        let bytes = damaged(write(&mut class), &mut class);
        let is_read_or_reported = std::panic::catch_unwind(|| match read(file, &bytes) {
            Ok(pile) => !marks(&pile, &roster).findings.is_empty() || pile.notes.iter().any(|it| it.is_loss),
            Err(why) => why.starts_with(file),
        });
        assert!(is_read_or_reported.unwrap_or(false), "seed {seed}: {}", String::from_utf8_lossy(&bytes));
    }
}

#[test]
fn a_damaged_gradebook_is_filled_or_refused() {
    let pile = read("class.csv", &FORMATS[0].1(&mut Class::new(0))).unwrap();
    for seed in 0..testkit::seeds::runs(10_000) {
        let mut class = Class::new(seed);
        let bytes = damaged(class.pick(&GRADEBOOKS).into(), &mut class);
        let Ok(book) = Gradebook::read(&bytes, Lang::En) else {
            continue;
        };
        let (column, scale) = (class.pick(&[2, 3]), Scale::new(Some(4_444.0)));
        assert_eq!(book.filled_file(column, &Marks::default(), &scale), bytes, "seed {seed}");
        let marks = marks(&pile, &book);
        let filled = book.filled_file(column, &marks, &scale);
        let filled = netsplit_homework::text::decode(&filled).text;
        let graded = marks.marks.iter().filter(|it| !it.records.is_empty());
        let cautions = book.cautions(column, &marks, &scale, Lang::En).concat();
        for grade in graded.filter_map(|it| scale.grade(it, &marks)) {
            assert!(filled.contains(&grade) || cautions.contains(&grade), "seed {seed}");
        }
    }
}
