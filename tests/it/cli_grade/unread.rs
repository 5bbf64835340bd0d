//! Work that cannot be read is named with its student, and withholds a mark that it could raise.
//!
//! In the inputs, `@1` and `@2` stand for links that solve the first of the course's two tasks. The second is a program.

use super::downloads::Printed;
use super::whose::{csv_file, marks, with_links, zip_of};
use crate::common::programs::reference;

const COURSE: &str = "py=exactly-once&l=raft:two-terms&v=1";
const PASTED: &str = "# netsplit: exactly-once\nfrom netsplit import *\ndef on_request(req):\n    pass\n";
const WITHHELD: &str = "Nora Vance ; Omar Reyes 1";

/// Grades Nora's files beside Omar's link.
fn graded(test: &str, files: &[(&str, &str)], more: &[&str]) -> Printed {
    let roster = csv_file(test, "Name,Email\nNora Vance,nvance@example.edu\nOmar Reyes,oreyes@example.edu\n");
    let args = ["-", "--course", COURSE, "--seeds", "0..2", "--marks", "--roster", &roster];
    Printed::grade(&[&args, more].concat(), &zip_of(&[files, &[("Omar Reyes/a.txt", "@2")]].concat()))
}

/// Nora's mail with her link, and a further part.
fn mail(part: &str) -> String {
    format!("From: <nvance@example.edu>\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\n@1\n--b\n{part}\n--b--\n")
}

fn attachment(encoding: &str, content: &str) -> String {
    mail(&format!(
        "Content-Type: text/x-python; name=exactly-once.py\nContent-Transfer-Encoding: {encoding}\n\n{content}"
    ))
}

#[test]
fn an_attachment_is_decoded_however_its_encoding_is_written() {
    let content = data_encoding::BASE64_MIME.encode(reference("exactly-once").as_bytes());
    for encoding in ["base64 ", "BASE64;", "base64 (a comment)", "\n base64", "\"base64\""] {
        graded("encodings", &[("1.eml", &attachment(encoding, &content))], &[]).totals("Nora Vance 2; Omar Reyes 1");
    }
}

#[test]
fn what_could_raise_a_mark_withholds_it_until_the_teacher_does_without() {
    let html = format!("<html><p>@1</p><pre>{PASTED}</pre></html>");
    let word = format!("<w:p>@1</w:p><w:p>{}</w:p>", PASTED.replace('\n', "</w:p><w:p>"));
    let picture = "Content-Type: image/gif\nContent-Disposition: attachment; filename=run.gif\n\nGIF89a\0";
    let cut = with_links("Nora Vance,raft/two-terms,@1\nNora Vance,@2");
    for (path, text, why) in [
        (
            "1.eml",
            &*attachment("base64", "cGFzcw"),
            "exactly-once.py: skipped: this part of the mail cannot be decoded",
        ),
        ("1.eml", &attachment("x-uuencode", "begin 644 a"), "exactly-once.py: skipped: this part"),
        ("1.eml", &attachment("base64", "cGFz").replace("--b--", ""), "exactly-once.py: skipped: this part"),
        ("form.csv", "Name,Email,Run,Upload\nNora Vance,nvance@example.edu,@1,node.py", "the attachment node.py"),
        ("1.eml", &mail(picture), "run.gif: skipped: it is a picture"),
        ("1.eml", &mail(&format!("\n{PASTED}")), "1.eml: skipped: a Python program"),
        ("Nora Vance_1_assignsubmission_onlinetext/a.html", &html, "a.html: skipped: a Python program"),
        ("a.xml", &word.replace("@1", "Nora Vance,@1"), "a.xml: skipped: a Python program"),
        ("a.txt", &format!("Nora Vance,raft/two-terms,@1\n{PASTED}"), "a.txt: skipped: a Python program"),
        (
            "form.csv",
            &format!("Name,Email,Run,Code\nNora Vance,nvance@example.edu,@1,\"{PASTED}\""),
            "a Python program",
        ),
        ("a.txt", &cut[..cut.len() - 9], "the link is damaged"),
    ] {
        graded("raising", &[(path, text)], &[])
            .totals_with_doubt(WITHHELD, &format!("netsplit: Nora Vance: {why}"))
            .assert_stderr("--ignore-unread");
        graded("raising", &[(path, text)], &["--ignore-unread"])
            .totals("Nora Vance 1; Omar Reyes 1")
            .assert_stderr(why);
    }
}

#[test]
fn a_file_is_the_students_whom_its_path_names_or_who_has_work_beside_it() {
    for files in [
        &[("Nora Vance.pdf", "%PDF-1.7")][..],
        &[("hw/a.txt", "Nora Vance,raft/two-terms,@1"), ("hw/report.pdf", "%PDF-1.7")],
    ] {
        graded("paths", files, &[]).totals_with_doubt(WITHHELD, ".pdf: skipped: it is a PDF");
    }
    graded("paths", &[("sheet.pdf", "%PDF-1.7")], &[]).totals_with_loss("Nora Vance 0; Omar Reyes 1");
}

#[test]
fn a_logo_and_what_cannot_raise_a_mark_withhold_nothing() {
    let logo = "Content-Type: image/gif; name=logo.gif\nContent-ID: <a>\n\nGIF89a\0";
    let signature = "Content-Type: application/pkcs7-signature; name=smime.p7s\n\n0\0";
    let shown = "Content-Type: text/html\n\n<img src=cid:a1>\n--b\nContent-Type: image/gif; name=1.gif\nContent-ID: <a1>\n\nGIF89a\0";
    for part in [logo, signature, shown] {
        graded("logo", &[("1.eml", &mail(part))], &[]).totals("Nora Vance 1; Omar Reyes 1");
    }
    let full = [("Nora_1_assignsubmission_a.txt", "@1"), ("Nora_1_assignsubmission_a.pdf", "%PDF-1.7")];
    marks(zip_of(&full), &[]).totals("Nora 1").assert_stderr("netsplit: Nora: Nora_1_assignsubmission_a.pdf");
}

#[test]
fn a_link_that_is_cut_off_leaves_its_cell_in_the_gradebook() {
    let book = csv_file("cut-link", "Name,Grade\nNora,7\nOmar,\n");
    let lines = with_links("Omar,raft/two-terms,@2\nNora,raft/two-terms,@1");
    let printed = marks(&lines[..lines.len() - 9], &["--into", &book, "--max", "10"]);
    assert_eq!([&*printed.rows[1][1], &printed.rows[2][1]], ["7", "10.00"]);
    printed.assert_stderr("Nora: the link is damaged");
}
