//! The order of the course, and the teaching aids of single lessons.

use super::attributes;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::protocols::raft::figures::FIGURE_7;
use testkit::suites::teaching::plain;

fn section(lesson: &str, lang: Lang, id: &str) -> &'static str {
    let found = lessons::prose(lesson, lang).iter().find(|(section_id, ..)| *section_id == id);
    found.unwrap_or_else(|| panic!("{lesson} lacks {id}")).2
}

/// Only the section for teachers may use these terms, which are from a text that students have not seen.
#[test]
fn no_student_is_answered_a_text_that_they_have_not_seen() {
    let unseen = ["send_data", "get_slave", "MasterSlave", "argmax", "resistor"];
    for about in lessons::abouts() {
        for (id, title, html) in lessons::prose(about.id, Lang::En) {
            let text = format!("{title} {}", plain(html));
            let found = unseen.iter().find(|words| text.contains(**words));
            assert!(found.is_none() || *id == "teach", "{} {id}: {found:?}", about.id);
        }
    }
}

#[test]
fn prerequisites_come_earlier_in_the_course() {
    for (index, about) in lessons::abouts().iter().enumerate() {
        for id in about.after {
            assert!(lessons::position(id).is_some_and(|other| other < index), "{}: {id}", about.id);
        }
    }
}

#[test]
fn the_quiz_on_figure_7_has_the_logs_of_the_figure() {
    let (leader, followers) = FIGURE_7;
    let mut expect = vec![leader];
    expect.extend(followers.map(|(_, log)| log));
    for lang in Lang::ALL {
        let quiz = section("raft", lang, "quiz.figure-7");
        let (_, rest) = quiz.split_once("<pre tabindex=\"0\"><code>").expect("the logs are a block");
        let (block, _) = rest.split_once("</code>").expect("the block ends");
        let terms = |line: &str| line.split_whitespace().flat_map(str::parse).collect();
        let logs: Vec<Vec<u64>> = block.lines().map(terms).collect();
        assert_eq!(logs, expect, "{lang:?}");
    }
}

#[test]
fn each_hashing_method_has_a_picture_with_a_description() {
    for method in ["lookup", "rendezvous", "bounded", "jump", "maglev"] {
        let [en, zh] = Lang::ALL.map(|lang| {
            let html = section("consistent-hashing", lang, &format!("explain.{method}"));
            assert!(html.contains("<svg role=\"img\""), "{method}");
            attributes(html, "aria-label").next().expect("it is described")
        });
        assert_ne!(en, zh, "{method}");
    }
}
