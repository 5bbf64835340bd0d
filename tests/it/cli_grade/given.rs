//! Hand-ins as platforms, forms, mail programs and people wrap them.

use super::{folder, grade, solution};
use crate::common::cli::{assert_refused, text};
use serde_json::Value;
use std::fs;
use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;

const CASES: &str = "tests/it/cli_grade/cases";

/// Grades `path`, or `stdin` if the path is `-`. Returns the rows, standard error and the exit status.
fn graded(path: &str, stdin: &[u8]) -> (Vec<Value>, String, Option<i32>) {
    let output = grade(&[path, "--json"], stdin);
    assert!(!output.stdout.is_empty(), "{}", text(&output.stderr));
    let json: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let rows = json["submissions"].as_array().expect("rows").clone();
    (rows, text(&output.stderr).to_owned(), output.status.code())
}

fn case(name: &str) -> (Vec<Value>, String, Option<i32>) {
    graded(&format!("{CASES}/{name}"), b"")
}

/// The names of the rows, with `!` behind one that is not solved.
fn names(rows: &[Value]) -> Vec<String> {
    let name = |row: &Value| {
        let mark = if row["solved"] == true { "" } else { "!" };
        format!("{}{mark}", row["name"].as_str().expect("a name"))
    };
    rows.iter().map(name).collect()
}

pub fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// Cases in which every hand-in solves its task, each with the names of its rows.
const SOLVED: [(&str, &[&str]); 19] = [
    ("G1a-moodle", &["Ada Example", "Ada Example", "Bo Sample"]),
    ("G1c-blackboard", &["Ada Example", "Ada Example"]),
    ("G2a-google-forms.csv", &["Ada Example", "Ada Example", "Bo Sample"]),
    ("G2c-canvas-quiz.csv", &["Bo Sample"]),
    ("G2d-wenjuanxing.csv", &["张三"]),
    ("G3a-safelinks.csv", &["Bo Sample", "Ada Example"]),
    ("G4a-same-name", &["张伟 (101)", "张伟 (102)", "张伟 (102)"]),
    ("G5a-submissions.zip", &["Bo Sample"]),
    ("G6a-blackboard-files", &["Bo Sample"]),
    ("G7-gbk.csv", &["张三"]),
    ("comma-in-name.csv", &["Student, One", "Student 2"]),
    ("handed-in-twice.csv", &["Student 1", "Student 1"]),
    ("link-punctuation.csv", &["Student 1", "Student 2"]),
    ("moodle-folder", &["Student 1", "Student 2"]),
    ("same-run-two-names.csv", &["Student 1", "Student 2"]),
    ("task-by-title.csv", &["Student 1"]),
    ("title-row.csv", &["Student 1"]),
    ("windows-1252.csv", &["Étudiant 1"]),
    ("wrapped-by-mail.txt", &["Student 1"]),
];

#[test]
fn nobody_is_failed_by_the_wrapping() {
    for (name, expect) in SOLVED {
        let (rows, stderr, status) = case(name);
        assert_eq!(names(&rows), expect, "{name}: {stderr}");
        assert_eq!(status, Some(0), "{name}: {stderr}");
    }
    assert!(case("G7-gbk.csv").1.contains("read as GBK"));
    assert!(case("windows-1252.csv").1.contains("read as windows-1252"));
    let file = &case("G5a-submissions.zip").0[0]["file"];
    assert_eq!(*file, format!("{CASES}/G5a-submissions.zip/samplebo_102_9002_homework.json"));
}

#[test]
fn a_case_that_is_saved_another_way_gives_the_same() {
    for (name, expect) in SOLVED {
        let Ok(clean) = fs::read_to_string(format!("{CASES}/{name}")) else {
            assert!(!name.ends_with(".csv") || ["G7-gbk.csv", "windows-1252.csv"].contains(&name));
            continue;
        };
        let clean = clean.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let with_bom = format!("\u{feff}{clean}");
        for saved in [
            clean.replace('\n', "\r\n").into_bytes(),
            clean.replace('\n', "\r").into_bytes(),
            with_bom.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            format!("sep=,\nHomework 2\n\n{clean}\n,,\nTotal,3,\n").into_bytes(),
            format!("```csv\n{clean}```\n").into_bytes(),
            zipped(&[("__MACOSX/._a", b"\0"), ("in.zip", &zipped(&[("a.txt", with_bom.as_bytes())]))]),
        ] {
            let (rows, stderr, _) = graded("-", &saved);
            assert_eq!(names(&rows), expect, "{name}: {stderr}\n{}", String::from_utf8_lossy(&saved));
        }
    }
}

#[test]
fn copies_are_said_to_be_copies() {
    for name in ["stored-solution.csv", "stored-solution-plus-one-act.csv"] {
        let (rows, stderr, status) = case(name);
        assert_eq!((&rows[0]["solved"], &rows[0]["copied"], status), (&true.into(), &"site".into(), Some(0)));
        assert!(rows[0]["why"].to_string().contains("the site's own run"));
        assert!(stderr.contains("the site's own: 1."), "{stderr}");
    }
    let (rows, ..) = case("same-run-two-names.csv");
    for (row, other) in rows.iter().zip(["Student 2", "Student 1"]) {
        assert_eq!(row["copied"], "class");
        assert!(row["why"].to_string().contains(&format!("same run as {other}")), "{row}");
    }
    assert!(case("handed-in-twice.csv").0.iter().all(|row| row["copied"].is_null()));
    let (rows, ..) = case("show-address.csv");
    assert_eq!(names(&rows), ["Student 1!"]);
    assert!(rows[0]["why"].to_string().contains("a run that the site stores"));
}

/// A workbook of one sheet, with these rows.
fn workbook(rows: &[&[&str]]) -> Vec<u8> {
    let cell = |text: &&str| format!("<c t=\"inlineStr\"><is><t>{text}</t></is></c>");
    let row = |cells: &&[&str]| format!("<row>{}</row>", cells.iter().map(cell).collect::<String>());
    workbook_of(&format!("<sheetData>{}</sheetData>", rows.iter().map(row).collect::<String>()))
}

/// A workbook whose one sheet has this content.
pub fn workbook_of(content: &str) -> Vec<u8> {
    workbook_with(&[("visible", content)])
}

/// A workbook with these sheets, each a state and a content.
pub fn workbook_with(sheets: &[(&str, &str)]) -> Vec<u8> {
    let kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let to = |id: usize, kind: &str, file: &str| {
        format!("<Relationship Id=\"r{id}\" Type=\"{kinds}/{kind}\" Target=\"{file}\"/>")
    };
    let (mut files, mut listed, mut relations) = (Vec::new(), String::new(), String::new());
    for (id, (state, content)) in sheets.iter().enumerate() {
        listed += &format!("<sheet name=\"S{id}\" state=\"{state}\" r:id=\"r{id}\"/>");
        relations += &to(id, "worksheet", &format!("worksheets/{id}.xml"));
        files.push((format!("xl/worksheets/{id}.xml"), format!("<worksheet>{content}</worksheet>")));
    }
    for (name, text) in [
        ("_rels/.rels", format!("<Relationships>{}</Relationships>", to(0, "officeDocument", "xl/workbook.xml"))),
        ("xl/workbook.xml", format!("<workbook xmlns:r=\"{kinds}\"><sheets>{listed}</sheets></workbook>")),
        ("xl/_rels/workbook.xml.rels", format!("<Relationships>{relations}</Relationships>")),
    ] {
        files.push((name.to_owned(), text));
    }
    zipped(&Vec::from_iter(files.iter().map(|(name, text)| (&**name, text.as_bytes()))))
}

/// Checks who is found to have solved `two-terms`.
#[track_caller]
fn check(bytes: impl AsRef<[u8]>, expect: &[&str]) {
    let (rows, stderr, status) = graded("-", bytes.as_ref());
    let stdin = String::from_utf8_lossy(bytes.as_ref());
    assert_eq!(names(&rows), expect, "{stderr}\n{stdin}");
    assert_eq!(status, Some(0), "{stderr}\n{stdin}");
    assert!(rows.iter().all(|row| row["task"].to_string().contains("two-terms")), "{rows:?}");
}

fn address() -> String {
    format!("https://example.org/#/lesson/raft?run={}", solution("raft", "two-terms"))
}

#[test]
fn workbooks_and_documents_are_read() {
    let address = address();
    let (line, (start, end)) = (format!("Ada,raft/two-terms,{address}"), address.split_at(60));
    let form: [&[&str]; 3] = [
        &["ID", "Start time", "Email", "Name", "Your lines"],
        &["3", "", "a@example.org", "Ada Z", &line],
        &["4", "", "a@example.org", "Ada Z", &line],
    ];
    check(workbook(&form), &["Ada Z", "Ada Z"]);
    check(workbook(&[&["Sheet 1"], &["Ada", "two-terms", &address]]), &["Ada"]);
    let paragraph = format!("<w:p><w:t>Ada,raft/two-terms,{start}</w:t><w:t>{end}</w:t></w:p>");
    check(zipped(&[("word/document.xml", paragraph.as_bytes())]), &["Ada"]);
    let cell = |text| format!("<table:table-cell><text:p>{text}</text:p></table:table-cell>");
    let row = |name| format!("<table:table-row>{}</table:table-row>", [name, "two-terms", &address].map(cell).concat());
    check(zipped(&[("content.xml", (row("Ada") + &row("Bo")).as_bytes())]), &["Ada", "Bo"]);
}

#[test]
fn mails_and_what_is_typed_or_pasted_are_read() {
    let address = address();
    let (start, end) = address.split_at(60);
    let head = "From: =?utf-8?q?Ada_Z=C3=B6e?= <ada@example.org>\r\nMIME-Version: 1.0\r\n";
    let export = super::export("Ada", "two-terms", Some(&solution("raft", "two-terms")));
    let printable = format!("Ada,raft/two-terms,{}=\r\n{end}", start.replace('=', "=3D"));
    let attached =
        format!("--b\r\n\r\nHello\r\n--b\r\nContent-Disposition: attachment; filename=h.json\r\n\r\n{export}\r\n--b--");
    for text in [
        format!("{head}Content-Transfer-Encoding: quoted-printable\r\n\r\nHello, all\r\n{printable}\r\nBye"),
        format!("{head}Content-Type: multipart/mixed; boundary=b\r\n\r\n{attached}"),
        format!("<p>Here it is:</p><pre>{}</pre>", export.replace('"', "&quot;")),
        format!("{export}\nThanks, Ada"),
        format!("<p>Ada, raft/two-terms, <a href=\"{address}\">my run</a></p>"),
        format!("Ada raft/two-terms {address}"),
        format!("Ada,raft/two-terms,{}\n{}", &address[..28], &address[28..]),
        format!("Ada，raft/two-terms，{address}。"),
    ] {
        check(text, &["Ada"]);
    }
    let list = format!("Ada,two-terms,{address}\r\nBo,two-terms,{address}");
    check(format!("{head}\r\n{list}"), &["Ada", "Bo"]);
}

#[test]
fn a_tables_own_columns_tell_students_apart() {
    let address = address();
    let (start, end) = address.split_at(60);
    let check = |table: &str, expect: &[&str]| check(table.replace('@', &address), expect);
    check("name,link\nAda,@", &["Ada"]);
    check("@,two-terms,Ada\ntwo-terms,Bo,@", &["Ada", "Bo"]);
    check("Student,Task,Link\nAda,two-terms,@", &["Ada"]);
    check("Time,What is your name?,Paste it\n9:00,Ada,@", &["Ada"]);
    check("Name,Role,Answer\nBo,Student,\nAda,Student,@", &["Ada"]);
    check("First name,Last name,Task,Link\nWei,Li,two-terms,@\nWei,Wu,two-terms,@", &["Wei Li", "Wei Wu"]);
    check("id,name,task,link\n1,Ada,two-terms,@\n2,Ada,two-terms,@", &["Ada", "Ada"]);
    check("id,name,task,link\n71,Ada,two-terms,@\n72,Ada,two-terms,@", &["Ada (71)", "Ada (72)"]);
    let report = format!(
        "First name,Surname,Response 0,Question 1,Response 1\nAda,Z,\"(s1),raft/two-terms,{start}\",a.1,more:{end}"
    );
    check(&report, &["Ada Z"]);
    let stem = "HW_2_s1_attempt_2026-03-02-09-15-00";
    let files = [
        (format!("{stem}.txt"), "Name: Ada Z (s1)\nAssignment: HW_2".to_owned()),
        (format!("{stem}_a.txt"), address.clone()),
    ];
    let files = files.each_ref().map(|(name, text)| (&**name, text.as_bytes()));
    self::check(zipped(&files), &["Ada Z"]);
}

#[test]
fn what_is_no_hand_in_is_skipped_and_is_no_student() {
    let line = format!("Ada,raft/two-terms,{}\n", solution("raft", "two-terms"));
    let class = folder(
        "skipped",
        &[
            ("Ada_1_assignsubmission_file/a.txt", &line),
            ("Bo_2_assignsubmission_file/essay.pdf", "%PDF-1.7"),
            ("notes.txt", "Dear all, see you on Monday, room 3.1"),
        ],
    );
    let (rows, stderr, status) = graded(&class, b"");
    assert_eq!((names(&rows), status), (vec!["Ada".to_owned()], Some(2)));
    for file in ["essay.pdf: skipped", "notes.txt: skipped"] {
        assert!(stderr.contains(file), "{stderr}");
    }
}

#[test]
fn an_archive_past_a_limit_is_refused() {
    let refused = |bytes: &[u8], expect: &str| assert_refused(&grade(&["-"], bytes), &["-"], expect);
    let deep = (0..5).fold(b"a".to_vec(), |inner, _| zipped(&[("a.zip", &inner)]));
    refused(&deep, "more than 4 levels deep");
    let mut many = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let stored = SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    (0..=50_000).for_each(|name| many.start_file(name.to_string(), stored).unwrap());
    refused(many.finish().unwrap().get_ref(), "more than 50000 files");
    let mut large = zipped(&[("a", b"a")]);
    // The uncompressed size is 24 bytes into the file's header in the central directory.
    let size_offset = large.windows(4).position(|it| it == b"PK\x01\x02").unwrap() + 24;
    large[size_offset..size_offset + 4].copy_from_slice(&(65_u32 << 20).to_le_bytes());
    refused(&large, "more than 64 MiB");
    // An archive that understates a file's size is not unpacked beyond that size.
    large[size_offset..size_offset + 4].fill(0);
    assert!(graded("-", &large).1.contains("damaged"));
}

#[test]
fn no_change_of_a_case_makes_the_intake_panic() {
    use netsplit::homework::intake::{Intake, TaskName};
    let tasks = [TaskName::new("raft", "two-terms", vec!["两任".to_owned()])];
    let files = SOLVED.iter().filter_map(|(name, _)| fs::read(format!("{CASES}/{name}")).ok());
    let page = fs::read(format!("{CASES}/G1a-moodle/Bo Sample_102_assignsubmission_onlinetext/onlinetext.html"));
    let files: Vec<Vec<u8>> = files.chain([page.unwrap(), workbook(&[&["name", "a"]])]).collect();
    let pieces = ["", "\"", "\n", ",", "<", ">", "界", "1.", "?show=", "run=", "}", "{\"netsplit\"", "From: a\n"];
    let (mut random, mut found) = (oorandom::Rand32::new(1), 0);
    for _ in 0..5_000 {
        let mut below = |count: usize| random.rand_u32() as usize % count;
        let mut bytes = files[below(files.len())].clone();
        for _ in 0..=below(3) {
            let at = below(bytes.len());
            bytes.splice(at..(at + below(3)).min(bytes.len()), pieces[below(pieces.len())].bytes());
        }
        let mut intake = Intake::new(&tasks, netsplit::i18n::Lang::En);
        // A changed size in an archive may be past a limit.
        let _ = intake.add("a", &bytes);
        found += intake.finish().hand_ins.len();
    }
    assert!(found > 4_000, "{found}");
}
