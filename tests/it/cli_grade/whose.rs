//! How grading finds the owner of a hand-in: from a roster, a table's columns, a file's name or a mail's sender.
//!
//! In the inputs, `@1` to `@3` stand for three different links that each solve the task.

use super::downloads::{PROGRAM_COURSE, Printed, TASK_COURSE};
use super::folder;
use super::given::{workbook_of, zipped};
use super::marks::run;
use std::io::{Cursor, Write};
use std::sync::LazyLock;
use zip::write::SimpleFileOptions;

/// Three runs that solve the task.
static RUNS: LazyLock<[String; 3]> = LazyLock::new(|| [5, 6, 7].map(run));

/// Replaces `@1` to `@3` with the addresses of `RUNS`.
pub fn with_links(text: &str) -> String {
    let numbered = RUNS.iter().zip(["@1", "@2", "@3"]);
    numbered.fold(text.to_owned(), |text, (run, mark)| {
        text.replace(mark, &format!("https://example.org/#/lesson/raft?run={run}"))
    })
}

/// Grades `stdin` with `--marks`, for a course of one task.
pub fn marks(stdin: impl AsRef<[u8]>, more: &[&str]) -> Printed {
    Printed::grade(&[&["-", "--course", TASK_COURSE, "--marks"], more].concat(), stdin.as_ref())
}

pub fn zip_of(files: &[(&str, &str)]) -> Vec<u8> {
    let texts: Vec<String> = files.iter().map(|(_, text)| with_links(text)).collect();
    zipped(&files.iter().zip(&texts).map(|((name, _), text)| (*name, text.as_bytes())).collect::<Vec<_>>())
}

/// Writes a CSV file into the temporary folder `name`, and returns its path.
pub fn csv_file(name: &str, text: &str) -> String {
    folder(name, &[("list.csv", text)]) + "/list.csv"
}

pub const CLASS: &str = "Name,Student ID,Email,Group\nAda Example,s101,ada@example.org,Team G\nSam Sample,s102,sam.sample@example.org,Team G\n\
    Sam Sample,s103,sam2@example.org,Team H\n伟 张,2023010104,,Team H\n";

#[test]
fn a_roster_finds_its_students_on_any_platform() {
    let roster = csv_file("roster", CLASS);
    let check = |files: &[(&str, &str)], expect: [u8; 4]| {
        let [ada, sam, other, zhang] = expect;
        marks(zip_of(files), &["--roster", &roster])
            .totals(&format!("Ada Example {ada}; Sam Sample {sam}; Sam Sample {other}; 伟 张 {zhang}"));
    };
    check(
        &[("ds/hw3-S101-try1.txt", "@1"), ("ds/hw3-S101-try2.txt", "@2"), ("ds/2023010104作业.txt", "@3")],
        [1, 0, 0, 1],
    );
    check(&[("Example, Ada/a.txt", "@1"), ("张伟的作业.txt", "@2"), ("sam2@example.org/a.txt", "@3")], [1, 0, 1, 1]);
    check(&[("team_h/a.txt", "@1")], [0, 0, 1, 1]);
    check(&[("Team G/a.txt", "Ada (s101),@1"), ("Team G/b.txt", "Sam Sample (s102),@2")], [1, 1, 0, 0]);
    check(&[("Sam Sample/a.txt", "Sam Sample (s103),raft/two-terms,@1"), ("s101.txt", "@2")], [1, 0, 1, 0]);
    check(&[("s101/list.txt", "张伟,raft/two-terms,@1\nSample Sam (s102),raft/two-terms,@2")], [0, 1, 0, 1]);
    check(&[("a.csv", "a,b,c,d,e\nx y,s103,p,q,@1\nz w,s101,r,s,@2")], [1, 0, 1, 0]);
}

#[test]
fn what_a_roster_leaves_open_gets_no_marks() {
    let roster = csv_file("open-roster", CLASS);
    let assert_stops = |files: &[(&str, &str)], why| marks(zip_of(files), &["--roster", &roster]).assert_stops(why);
    for file in ["Sam Sample.txt", "sam.sample.txt"] {
        marks(zip_of(&[(file, "@1"), ("s101.txt", "@2")]), &["--roster", &roster]).totals_with_doubt(
            "Ada Example 1; Sam Sample ; Sam Sample ; 伟 张 0",
            "fits several students: Sam Sample (s102), Sam Sample (s103)",
        );
    }
    assert_stops(&[("a.txt", "张伟 (s101),raft/two-terms,@1")], "names different students");
    assert_stops(
        &[("s1011.txt", "@1"), ("b.txt", "Ada Example (s999),raft/two-terms,@2")],
        "none of those who handed in",
    );
}

#[test]
fn a_roster_needs_no_titles_and_adds_to_a_gradebook() {
    let download = zip_of(&[("s101.txt", "@1"), ("Bo Sample.txt", "@2")]);
    for text in
        ["Ada Example,s101\nBo Sample,s102\n", "\u{feff}Opiskelija;Numero\r\nAda Example;#s101\r\nBo Sample;#s102\r\n"]
    {
        marks(&download, &["--roster", &csv_file("plain-roster", text)]).totals("Ada Example 1; Bo Sample 1");
    }
    let book = csv_file("mail-book", "Name,Email,Grade\nAda Example,ada@example.org,\nSam Sample,sam2@example.org,\n");
    let args = ["--into", &book, "--roster", &csv_file("linking-roster", CLASS), "--max", "7,5"];
    marks(zip_of(&[("s103.txt", "@1")]), &args).column(3, "|7.50");
}

#[test]
fn columns_are_recognised_by_their_cells() {
    let table = |text: &str, more: &[&str]| marks(with_links(text), more);
    let form = "Aika;Etunimi;Sukunimi;Numero;Linkki\n1.10.2026 9:00;Ada;Example;7001;@1\n2.10.2026 9:00;Ada;Example;7001;@2\n3.10.2026 9:00;Bo;Sample;7002;@3";
    table(form, &[]).totals("Ada Example 1; Bo Sample 1");
    table("时间,姓名,学号/工号,链接\n1,张伟,2023010101,@1\n2,张伟,2023010102,@2", &[])
        .totals("张伟 (2023010101) 1; 张伟 (2023010102) 1");
    table("01.10.2026 09:00,Ada,@1\n02.10.2026 09:00,Ada,@2", &[]).totals("Ada 1");
    table("Name,Student ID,Link\nAda,\"7,001\",@1\nAda,7001.0,@2", &[]).totals("Ada 1");
    table("姓名,学号,链接\n张伟,2.02301E+09,@1\n张伟,2.02301E+09,@2", &[])
        .assert_stops("a spreadsheet has rounded the ID");
}

#[test]
fn columns_that_are_not_clear_are_asked_for() {
    let table = |text: &str, more: &[&str]| marks(with_links(text), more);
    let namesakes = "Name,Code,Answer\nSam,a7001,@1\nSam,a7002,@2";
    table(namesakes, &[]).assert_stops("2 \"Code\", 3 \"Answer\". Name them with --name-column and --id-column");
    table(namesakes, &["--id-column", "code"]).totals("Sam (a7001) 1; Sam (a7002) 1");
    table(namesakes, &["--name-column", "1"]).totals("Sam 1");
    table(namesakes, &["--name-column", "Nom"]).assert_stops("no table has the columns that were chosen");
    let unclear = "A,B,C,D,E\nred,1,Ada,x y,@1\nblue,2,Bo,z,@2";
    table(unclear, &[]).assert_stops("--name-column");
    table(unclear, &["--name-column", "C", "--name-column", "4"]).totals("Ada x y 1; Bo z 1");
    table("Name,Student ID,Link\nAda,s1,@1\nBo,s1,@2", &[]).assert_stops("stands beside several names");
    table("raft/two-terms,@1\nraft/two-terms,@2", &[]).assert_stops("several students");
    table("Ada,raft/two-terms,@1<@1>\nBo,raft/two-terms,@2", &[]).totals("Ada 1; Bo 1");
}

/// A mail with these attachments. Each holds one of the three links, chosen by the length of the file's name.
fn mail(head: &str, body: &str, files: &[&str]) -> String {
    let part = |name| format!("--b\nContent-Type: text/plain; name=\"{name}\"\n\n@{}\n", 1 + str::len(name) % 3);
    let parts: String = files.iter().copied().map(part).collect();
    format!("{head}\nTo: ds@example.org\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\n{body}\n{parts}--b--\n")
}

#[test]
fn a_mail_is_its_authors() {
    let listed = |name: &str| {
        mail(&format!("From: {name} via DS <ds@example.org>\nReply-To: {name} <{name}@example.org>"), "", &["a.txt"])
    };
    marks(zip_of(&[("1.eml", &listed("Ada")), ("2.eml", &listed("Bo"))]), &[]).totals("Ada 1; Bo 1");
    let shared = |name: &str| mail(&format!("From: {name} <forms@example.org>"), "@1", &[]);
    marks(zip_of(&[("1.eml", &shared("Ada")), ("2.eml", &shared("Bo"))]), &[]).totals("Ada 1; Bo 1");
    let tutor = "From: Tu Tor <tutor@example.org>";
    let forwarded = mail(
        &format!("{tutor}\nSubject: Fwd: homework"),
        "---- Forwarded ----\nFrom: Ada <ada@example.org>",
        &["a.txt"],
    );
    marks(with_links(&forwarded), &[]).totals("Ada 1");
    let collected = with_links(&mail(tutor, "My group.", &["s101.txt", "张伟.txt"]));
    marks(&collected, &[]).assert_stops("--roster");
    marks(&collected, &["--roster", &csv_file("mail-roster", CLASS)])
        .totals("Ada Example 1; Sam Sample 0; Sam Sample 0; 伟 张 1");
}

#[test]
fn a_link_under_words_is_read() {
    let anchor = |mark: &str| with_links(mark).split_once('#').unwrap().1.to_owned();
    let field = |kind| format!("<w:r><w:fldChar w:fldCharType=\"{kind}\"/></w:r>");
    let document = format!(
        "<w:p><w:t>Ada,raft/two-terms,</w:t><w:hyperlink r:id=\"r1\" w:anchor=\"{}\"><w:t>my run</w:t></w:hyperlink></w:p>\
         <w:p><w:t>Bo,raft/two-terms,</w:t><w:hyperlink r:id=\"r2\"><w:t>here</w:t></w:hyperlink></w:p>\
         <w:p><w:t>Cy,raft/two-terms,</w:t>{}<w:instrText> HYPERLINK \"https://example.org/\" \\l \"{}\"</w:instrText>{}<w:t>run</w:t>{}</w:p>",
        anchor("@1"),
        field("begin"),
        anchor("@3"),
        field("separate"),
        field("end")
    );
    let relations = "<Relationships><Relationship Id=\"r1\" Target=\"https://example.org/\"/><Relationship Id=\"r2\" Target=\"@2\"/></Relationships>";
    marks(zip_of(&[("word/document.xml", &document), ("word/_rels/document.xml.rels", relations)]), &[])
        .totals("Ada 1; Bo 1; Cy 1");
    marks(
        zip_of(&[("content.xml", "<text:p>Ada,raft/two-terms,<text:a xlink:href=\"@1\">my run</text:a></text:p>")]),
        &[],
    )
    .totals("Ada 1");
    let cells = |texts: &[&str]| {
        texts.iter().map(|it| format!("<c t=\"inlineStr\"><is><t>{it}</t></is></c>")).collect::<String>()
    };
    let sheet = format!(
        "<sheetData><row>{}</row><row>{}<c t=\"str\"><f>HYPERLINK(\"@2\",\"run\")</f><v>run</v></c></row></sheetData>\
         <hyperlinks><hyperlink ref=\"C1\" location=\"{}\"/></hyperlinks>",
        cells(&["Ada", "two-terms", "my run"]),
        cells(&["Bo", "two-terms"]),
        anchor("@1")
    );
    marks(workbook_of(&with_links(&sheet)), &[]).totals("Ada 1; Bo 1");
}

#[test]
fn the_names_in_a_zip_from_windows_are_read_in_one_encoding() {
    // The library writes only UTF-8, so the names are put in afterwards. The last is also valid UTF-8.
    let names: [(&str, &[u8]); 4] = [
        ("AAAA", b"\xc1\xd6\xc4\xc8"),
        ("BBBB", b"\xce\xe2\xb7\xbc"),
        ("CCCC", b"\xd6\xdc\xc4\xc8"),
        ("DDDD", b"\xc2\xb7\xce\xb0"),
    ];
    let paths = names.map(|(name, _)| format!("{name}_1_assignsubmission_a.txt"));
    let mut download = zip_of(&paths.each_ref().map(|path| (&**path, "@1")));
    for (name, bytes) in names {
        while let Some(at) = download.windows(4).position(|it| it == name.as_bytes()) {
            download[at..at + 4].copy_from_slice(bytes);
        }
    }
    marks(download, &[]).totals("吴芳 1; 周娜 1; 林娜 1; 路伟 1").assert_stderr("were read as GBK");
}

#[test]
fn one_students_file_is_named_and_costs_the_class_nothing() {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in [
        ("ada_1_9001_a.txt", with_links("@1").into_bytes()),
        ("bo_2_9002_debug.log", "tick\n".repeat(100_001).into_bytes()),
        ("cy_3_9003_demo.bin", vec![0; 65 << 20]),
        ("di_4_9004_work.tgz", b"\x1f\x8b\x08".to_vec()),
    ] {
        zip.start_file(name, SimpleFileOptions::default().compression_level(Some(1))).unwrap();
        zip.write_all(&bytes).unwrap();
    }
    marks(zip.finish().unwrap().into_inner(), &[])
        .totals_with_loss("ada 1; bo ; cy ; di ")
        .assert_stderr("debug.log: skipped: it has more than 100000 rows")
        .assert_stderr("demo.bin: skipped: it unpacks to more than 64 MiB")
        .assert_stderr("work.tgz: skipped: it is packed with gzip")
        .assert_stderr("Files read: 1; skipped: 3.");
}

#[test]
fn programs_that_only_look_like_one_students_are_not_merged() {
    let marks = |files: &[(&str, &str)]| Printed::grade(&["-", "--course", PROGRAM_COURSE, "--marks"], &zip_of(files));
    marks(&[("ds_1_7001_node.py", "("), ("ds_1_7002_node.py", ")")]).totals("ds_1_7001_node 0; ds_1_7002_node 0");
    marks(&[("ada_1_7001_node.py", "("), ("ada_1_7002_node-1.py", ")")]).totals("ada 0");
    marks(&[("Downloads/node.py", "("), ("Downloads/node (1).py", ")")]).assert_stops("one of 2 programs");
}

/// A document of Word with one table.
fn document(rows: &[&[&str]]) -> Vec<u8> {
    let row = |cells: &&[&str]| {
        format!("<w:tr>{}</w:tr>", cells.iter().map(|it| format!("<w:tc><w:p>{it}</w:p></w:tc>")).collect::<String>())
    };
    zip_of(&[("word/document.xml", &format!("<w:tbl>{}</w:tbl>", rows.iter().map(row).collect::<String>()))])
}

#[test]
fn a_report_is_its_authors_whatever_its_tables_say() {
    marks(document(&[&["姓名", "张伟", "学号", "2023010104"], &["实验结果", "@1"], &["附加题", "@2"]]), &[])
        .totals("张伟 1");
    marks(document(&[&["Name", "Ada"], &["Solution", "@1"]]), &[]).totals("Ada 1");
    marks(document(&[&["Name", "Answer"], &["Ada", "@1"], &["Bo", "@2"]]), &[]).totals("Ada 1; Bo 1");
    let exercises = document(&[&["Exercise", "Link"], &["First", "@1"], &["Second", "@2"]]);
    marks(&exercises, &[]).assert_stops("which columns");
    marks(zipped(&[("ada_1_9001_a.docx", &exercises), ("bo_2_9002_a.docx", &exercises)]), &[]).totals("ada 1; bo 1");
    marks(zipped(&[("s101.docx", &exercises)]), &["--roster", &csv_file("report-roster", CLASS)])
        .totals("Ada Example 1; Sam Sample 0; Sam Sample 0; 伟 张 0");
}

#[test]
fn no_row_or_link_is_lost_beside_another() {
    let export = super::export("Ada", "two-terms", Some(&RUNS[0]));
    let page = format!("<table><tr><th>Name<th>Answer<tr><td>Ada<td>{export}<tr><td>Bo<td>@2</table>");
    marks(with_links(&page), &[]).totals("Ada 1; Bo 1");
    marks(with_links(&format!("{export}\nBo,raft/two-terms,@2")), &[]).totals("Ada 1; Bo 1");
    marks(with_links("Name,Task,Link,Task 2,Link 2\nAda,no-leader,@1,two-terms,@2"), &[]).totals("Ada 1");
    marks(with_links("Name,Surname,Answer\nAda,Wang,@1\nBo Wang,Wang,@2"), &[]).totals("Ada Wang 1; Bo Wang 1");
    marks(
        with_links("Zeit,Tag,Abgabe,Nr\n1,Montag,\"Ada,raft/two-terms,@1\",1\n2,Montag,\"Bo,raft/two-terms,@2\",2"),
        &[],
    )
    .totals("Ada 1; Bo 1");
    marks(with_links("ID,Startzeit,E-Mail,Name,Antwort\n2,x,a@example.org,Ada,@1\n3,x,a@example.org,Ada,@2"), &[])
        .totals("Ada 1");
    marks(zip_of(&[(". Sukarno_4_assignsubmission_file/a.txt", "@1")]), &[]).totals(". Sukarno 1");
    let mut twins = zip_of(&[("ada.txt", "Ada,@1"), ("adb.txt", "Bo,@2")]);
    while let Some(at) = twins.windows(3).position(|it| it == b"adb") {
        twins[at + 2] = b'a';
    }
    marks(twins, &[]).totals_with_loss("Bo 1").assert_stderr("have one name");
}

#[test]
fn each_forwarded_text_is_its_own_authors() {
    let two = "From: Ada <ada@example.org>\n\n@1\n\nFrom: Bo [mailto:bo@example.org]\n\n@2";
    marks(with_links(&mail("From: tutor@example.org\nSubject: [EXT] FW: homework", two, &[])), &[])
        .totals("Ada 1; Bo 1");
    let above = "@1\n\nFrom: Prof X <x@example.org>\n\nThe sheet.";
    marks(with_links(&mail("From: Cy <cy@example.org>\nSubject: Fwd: sheet", above, &[])), &[]).totals("Cy 1");
    // Outlook puts no quotes around a name with a comma.
    let outlook = two.replace("Ada <", "Example, Ada <").replace("Bo [mailto:bo@", "Sample, Sam [mailto:sam2@");
    let forwarded = with_links(&mail("From: tutor@example.org\nSubject: FW: homework", &outlook, &[]));
    marks(forwarded, &["--roster", &csv_file("outlook-roster", CLASS)])
        .totals("Ada Example 1; Sam Sample 0; Sam Sample 1; 伟 张 0");
    let own = |link| format!("From a Thu Oct  1 09:00:00 2026\nFrom: Ada <ada@example.org>\n\n{link}\n\n");
    marks(with_links(&(own("@1") + &own("@2"))), &[]).totals("Ada 1");
    marks(with_links(&own("@1").replace('\n', "\r")), &[]).totals_with_loss("").assert_stderr("carriage return alone");
}

#[test]
fn a_roster_weighs_what_points_to_several_students() {
    let roster = csv_file(
        "weighing-roster",
        "Name,ID,Group\nAda Example,7001,Group 1\nBo Sample,7002,Group 1\nCy Tester,1015,Group 1\n",
    );
    let graded = |files: &[(&str, &str)]| marks(zip_of(files), &["--roster", &roster]);
    graded(&[("Group 1/ada.txt", "@1"), ("Group 1/bo.txt", "@2"), ("x.md", "Bo Sample,@2")])
        .totals("Ada Example 1; Bo Sample 1; Cy Tester 0");
    graded(&[("Ada Example/hw_1015.txt", "@1"), ("7002.txt", "@2")])
        .totals_with_doubt("Ada Example ; Bo Sample 1; Cy Tester ", "names different students");
    graded(&[("7002/a.txt", "Ada Example,@1"), ("1015/a.txt", "Cy,@2")])
        .totals_with_doubt("Ada Example ; Bo Sample ; Cy Tester 1", "names different students");
    let longer = [("Eve Ada Example_1_assignsubmission_a.txt", "@1"), ("Bo Sample_2_assignsubmission_a.txt", "@2")];
    graded(&longer).totals_with_doubt("Ada Example ; Bo Sample 1; Cy Tester 0", "matches no student exactly");
    let merged = csv_file("merged-roster", ",Name,ID,Group\n,Ada Example,7001,Team G\n,Bo Sample,7002,\n");
    marks(zip_of(&[("Team G.txt", "@1")]), &["--roster", &merged]).assert_stops("write the group into every row");
}
