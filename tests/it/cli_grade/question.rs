//! A link that is in every student's hand-in. It may be part of the question, such as a model answer that the platform
//! exports, and then earns no point. Or the students copied it. If grading cannot tell, it asks the teacher.
//!
//! In the inputs, `@1` to `@3` stand for three different links that each solve the task. The Finnish labels (*Vastaus*,
//! answer; *Mallivastaus*, model answer) stand for a language that the grader does not know.

use super::downloads::Printed;
use super::given::zipped;
use super::whose::{marks, with_links, zip_of};

const NAMES: [&str; 4] = ["Ada", "Bo", "Cy", "Di"];
const DISCOUNTED: &str = "Runs that are part of the question, and earn no point: 1.";
const UNCLEAR: &str = "may be part of the question";

/// A download with a file for each answer: `form` with the answer in place of `#`, encoded by `write`.
fn download(form: &str, answers: &[&str], write: fn(&str) -> Vec<u8>) -> Vec<u8> {
    let paths: Vec<String> =
        NAMES.iter().zip(1..).map(|(name, at)| format!("{name}_{at}_assignsubmission_a")).collect();
    let texts: Vec<Vec<u8>> = answers.iter().map(|answer| write(&form.replace('#', answer))).collect();
    zipped(&paths.iter().zip(&texts).map(|(path, text)| (path.as_str(), text.as_slice())).collect::<Vec<_>>())
}

fn text(lines: &str) -> Vec<u8> {
    with_links(lines).into_bytes()
}

fn page(lines: &str) -> Vec<u8> {
    text(&format!("<html><p>{}</p></html>", lines.replace('\n', "</p><p>")))
}

fn document(lines: &str) -> Vec<u8> {
    zip_of(&[("word/document.xml", &format!("<w:p>{}</w:p>", lines.replace('\n', "</w:p><w:p>")))])
}

fn graded(form: &str, answers: &[&str], more: &[&str]) -> Printed {
    marks(download(form, answers, text), more)
}

#[test]
fn a_model_answer_earns_no_point_in_any_format() {
    for write in [text, page, document] {
        for form in [
            "1. 请粘贴链接。\n学生答案：\n#\n正确答案：\n@1\n批语：",
            "Your answer: #\nThe correct answer is: @1",
            "Your answer\n#\nModel answer\nProf X,raft/two-terms,@1",
        ] {
            marks(download(form, &["@2", "no idea", ""], write), &[])
                .totals("Ada 1; Bo 0; Cy 0")
                .assert_stderr(DISCOUNTED);
        }
    }
}

#[test]
fn a_model_answer_earns_no_point_if_nobody_answered_or_somebody_pasted_it() {
    let form = "Answer: #\nCorrect answer: @1";
    graded(form, &["", ""], &[]).totals("Ada 0; Bo 0").assert_stderr(DISCOUNTED);
    graded(form, &["@1", "@2", ""], &[]).totals("Ada 0; Bo 1; Cy 0");
}

#[test]
fn the_students_own_answers_show_the_questions_run_in_any_language() {
    for form in ["Vastaus:\n#\nMallivastaus:\n@1", "Watch this first: @1\n#"] {
        graded(form, &["@2", "@3", "", ""], &[]).totals("Ada 1; Bo 1; Cy 0; Di 0").assert_stderr(DISCOUNTED);
    }
    for table in [
        "Name,Vastaus,Mallivastaus\nAda,@2,@1\nBo,@3,@1\nCy,,@1",
        "Name,Task,Link,Malli\nAda,two-terms,@2,@1\nBo,two-terms,@3,@1\nCy,two-terms,,@1",
    ] {
        marks(with_links(table), &[]).totals("Ada 1; Bo 1; Cy 0").assert_stderr(DISCOUNTED);
    }
}

#[test]
fn a_run_that_many_copied_keeps_its_point_and_its_note() {
    for (form, last) in [("#", "@1"), ("Your answer: #", "@1"), ("Vastaus: #", "@2"), ("Me,raft/two-terms,#", "@1")] {
        let printed = graded(form, &["@1", "@1", "@1", last], &[]).totals("Ada 1; Bo 1; Cy 1; Di 1");
        assert!(printed.rows[1][4].contains("same run as Bo"), "{form}: {:?}", printed.rows);
    }
    marks(with_links("Name,Student ID,Vastaus\nAda,s101,@1\nBo,s102,@1\nCy,s103,@1"), &[]).totals("Ada 1; Bo 1; Cy 1");
}

#[test]
fn the_teacher_says_whose_an_unclear_run_is() {
    let (form, answers) = ("Vastaus: #\nMallivastaus: @1", ["@2", "", ""]);
    graded(form, &answers, &[])
        .assert_stops(UNCLEAR)
        .assert_stderr("after \"mallivastaus\"")
        .assert_stderr("--ignore-shared-runs");
    graded(form, &answers, &["--ignore-shared-runs"]).totals("Ada 1; Bo 0; Cy 0");
    graded(form, &answers, &["--count-shared-runs"]).totals("Ada 1; Bo 1; Cy 1");
    graded(form, &["", "", ""], &[]).assert_stops(UNCLEAR);
    graded("@1\n#", &["@2", "@3", ""], &[]).assert_stops(UNCLEAR);
    graded("Answer: #\nCorrect answer: @1", &[""], &[]).assert_stops(UNCLEAR);
}

#[test]
fn an_unclear_run_stops_nothing_if_no_point_depends_on_it() {
    graded("Answer: #\nCorrect answer: @1", &["@2"], &[]).totals("Ada 1");
}

#[test]
fn one_answer_apart_from_everybodys_run_makes_it_unclear_after_any_words() {
    for form in ["Task: @1\nAnswer: #", "题目：参考演示，链接：@1\n我的答案：#", "Your answer:\n#\n@1"]
    {
        graded(form, &["@2", "", ""], &[]).assert_stops(UNCLEAR);
        graded(form, &["@2", "", ""], &["--ignore-shared-runs"]).totals("Ada 1; Bo 0; Cy 0");
    }
    marks(with_links("Name,Student ID,Answer,Response\nAda,s101,@1,@2\nBo,s102,@1,\nCy,s103,@1,"), &[])
        .assert_stops(UNCLEAR);
}

#[test]
fn an_example_that_few_have_replaced_is_unclear() {
    let paths = ["Ada_1", "Bo_2", "Cy_3", "Di_4", "Ed_5"].map(|name| format!("{name}_assignsubmission_a"));
    let mut files = paths.each_ref().map(|path| (path.as_str(), "Replace this example: @1"));
    files[0].1 = "Replace this example: @2";
    marks(zip_of(&files), &[]).assert_stops(UNCLEAR);
    marks(zip_of(&files), &["--ignore-shared-runs"]).totals("Ada 1; Bo 0; Cy 0; Di 0; Ed 0");
}

const FIRST: &str = "https://example.org/#/lesson/design?run=2.JXPnkyXJsQkAIAxE0VzQaGnhAA6niI2Nc7iDo0qSg1ccX_o4a-7K5GNjLwCJMpUIhkeY9q6oDw";
const SECOND: &str = "https://example.org/#/lesson/design?run=2.gbhjqC3JwQ0AEBBE0Z0Ny9FBAYoj4uKiDj0oVayd5B0mX2pbo8_M9MdKnwMCRUoebBWqnC3PBQ";

/// Grades a table in which `#1` and `#2` stand for two designs that win level 1.
fn designs(table: &str) -> Printed {
    let table = table.replace("#1", FIRST).replace("#2", SECOND);
    Printed::grade(&["-", "--course", "l=design:level-1&v=1", "--marks"], table.as_bytes())
}

#[test]
fn a_second_design_does_not_make_the_first_the_questions() {
    for seconds in [["#2", "", ""], ["#2", "#2", ""], ["This wins too #2", "#2", "#2"]] {
        let [a, b, c] = seconds;
        designs(&format!("Name,Cheapest winning design,Another\nAda,#1,{a}\nBo,#1,{b}\nCy,#1,{c}\nDi,#1,"))
            .totals("Ada 1; Bo 1; Cy 1; Di 1");
    }
}

#[test]
fn a_design_that_everybody_has_after_the_same_sentence_is_asked_about() {
    let class = |cell: &str| String::from_iter(["Ada", "Bo", "Cy"].map(|name| format!("{name},s1{name},{cell}\n")));
    let table = |cell| designs(&format!("Name,Student ID,Design\n{}", class(cell)));
    table("Win level 1. A link looks like this: #1 I could not do it").assert_stops(UNCLEAR);
    table("Here is an example. Link: #1").assert_stops(UNCLEAR);
    table("#1").totals("Ada 1; Bo 1; Cy 1");
    let files = download("Win level 1. A link looks like this: #\nI could not do it", &[FIRST; 4], text);
    Printed::grade(&["-", "--course", "l=design:level-1&v=1", "--marks"], &files).assert_stops(UNCLEAR);
}

#[test]
fn a_design_that_may_be_the_teachers_is_asked_about() {
    designs("Name,Paste the correct answer,Another\nAda,#1,#2\nBo,#1,#2\nCy,#1,").assert_stops(UNCLEAR);
    designs("Name,Malli,Your answer\nAda,#1,#2\nBo,#1,#2\nCy,#1,").assert_stops(UNCLEAR);
    designs("Name,Teacher's solution,Response 1\nAda,#1,#2\nBo,#1,#2\nCy,#1,").totals("Ada 1; Bo 1; Cy 0");
    designs("Name,Example,Yours\nAda,#1,#2\nBo,#1,#2\nCy,#1,").assert_stops(UNCLEAR);
    designs("Name,Student ID,Paste the correct answer\nAda,s101,#1\nBo,s102,#1\nCy,s103,#1").assert_stops(UNCLEAR);
    designs("Name,Model answer,Your answer\nAda,#1,#1\nBo,#1,#2\nCy,#1,").totals("Ada 1; Bo 1; Cy 0");
}
