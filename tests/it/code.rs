//! The Code tab's source: what the site's build makes of a protocol.

use netsplit::lessons;
use netsplit_press::code::{self, Cite, Papers, Source};
use netsplit_press::rust::{functions, highlighted, without_tests};
use std::collections::BTreeSet;
use std::path::Path;
use testkit::suites::code::handlers;

fn source(lesson: &str) -> Source {
    code::of_lesson(&Path::new("lessons").join(lesson)).expect("the source can be read")
}

#[test]
fn raft_names_what_the_paper_describes() {
    let source = source("raft");
    let cite = |name: &str| {
        let function = source.function(name).expect("it is there");
        function.cites.iter().map(|cite| cite.label.as_str()).collect::<Vec<_>>()
    };
    assert_eq!(cite("on_request_vote"), ["figure 2"]);
    assert_eq!(cite("on_pre_vote"), ["thesis section 9.6"]);
    assert_eq!(cite("advance_commit_index"), ["figure 2", "section 5.4.2"]);
    assert_eq!(cite("client::on_reply"), ["Ongaro and Ousterhout 2014 section 8"]);
    let raft = lessons::find("raft").expect("it is there");
    let handlers = handlers(raft);
    for expect in ["boot_server", "client::boot", "on_request_vote", "on_append_entries"] {
        assert!(handlers.contains(expect), "{expect} is not among {handlers:?}");
    }
}

#[test]
fn the_source_is_that_of_the_protocol_without_tests() {
    let source = source("raft");
    let files: BTreeSet<&str> = source.functions.iter().map(|f| f.file.as_str()).collect();
    assert!(files.is_superset(&["mod", "election", "client", "register"].into()), "{files:?}");
    assert!(!files.iter().any(|file| file.contains("test")), "{files:?}");
    assert!(!source.html.contains("assert_eq"), "tests are left out");
    assert!(code::of_lesson(Path::new("lessons/no-such-lesson")).is_err());
}

/// The text that a browser shows for HTML.
fn shown(html: &str) -> String {
    let parts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    let text: String = parts.collect();
    [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")]
        .into_iter()
        .fold(text, |text, (from, to)| text.replace(from, to))
}

#[test]
fn highlighting_changes_no_character() {
    for file in [
        "crates/raft/src/protocol/mod.rs",
        "crates/raft/src/protocol/replication.rs",
        "crates/engine/src/protocols/client.rs",
        "crates/engine/src/protocols/register.rs",
    ] {
        let source = std::fs::read_to_string(file).unwrap();
        assert_eq!(shown(&highlighted(&source)), source, "{file}");
    }
}

#[test]
fn what_a_token_is_shows() {
    let check = |source: &str, expect: &str| assert_eq!(highlighted(source), expect);
    check(
        "let x = f(\"a<b\");",
        "<i class=\"k\">let</i> x = <i class=\"f\">f</i>(<i class=\"s\">&quot;a&lt;b&quot;</i>);",
    );
    check(
        "Term::of(7) // why",
        "<i class=\"t\">Term</i>::<i class=\"f\">of</i>(<i class=\"n\">7</i>) <i class=\"c\">// why</i>",
    );
    check(
        "has(Variant::Late)",
        "<i class=\"f\">has</i>(<i class=\"t\">Variant</i>::<i class=\"t\" data-variant=\"Late\">Late</i>)",
    );
    check("old::X, old", "<i class=\"o\">old</i>::<i class=\"o\">X</i>, old");
    check("'c' 'a", "<i class=\"s\">'c'</i> <i class=\"t\">'a</i>");
}

#[test]
fn functions_are_found_with_what_belongs_to_them() {
    let source = "use x;\n\nimpl A {\n    /// Says } and { (figure 2).\n    #[inline]\n    pub fn a(&self) -> [u8; 2] {\n        fn inner() {}\n        \"}\"; '}'\n    }\n\n    fn declared(&self);\n    const F: fn() = b;\n}\n\nfn b() {}\n";
    let found = functions(source);
    let names: Vec<&str> = found.iter().map(|function| function.name.as_str()).collect();
    assert_eq!(names, ["a", "b"]);
    assert_eq!(found[0].doc, "Says } and { (figure 2).");
    let a = &source[found[0].at.clone()];
    assert!(a.starts_with("    /// Says") && a.ends_with("'}'\n    }\n"), "{a}");
    assert_eq!(&source[found[1].at.clone()], "fn b() {}\n");
}

#[test]
fn what_is_for_tests_is_left_out() {
    let check = |source: &str, expect: &str| assert_eq!(without_tests(source), expect);
    check("mod a;\n#[cfg(test)]\nmod tests;\nmod b;\n", "mod a;\nmod b;\n");
    check("fn a() {}\n\n#[cfg(all(test, not(x)))]\nmod tests {\n    fn t() {}\n}\n", "fn a() {}\n\n");
    check("#[cfg(unix)]\nfn a() {}\n", "#[cfg(unix)]\nfn a() {}\n");
    check("// #[cfg(test)]\nfn a() {}\n", "// #[cfg(test)]\nfn a() {}\n");
}

#[test]
fn documentation_names_its_papers() {
    let papers = Papers::of(
        "//! Essay.\n//!\n//! [paper]: https://p\n//! [figure 2]: https://p#4\n//! [thesis]: https://t\n//! [RFC 9110]: https://r\n//! [here]: crate::x\n",
    );
    let check = |text: &str, expect: &[(&str, &str)]| {
        let cites = papers.cites(text);
        let found: Vec<_> = cites.iter().map(|Cite { label, url }| (label.as_str(), url.as_str())).collect();
        assert_eq!(found, expect, "{text}");
    };
    check("Receiver (figure 2).", &[("figure 2", "https://p#4")]);
    check("As in section 5.2, and (figure 3)", &[("section 5.2", "https://p"), ("figure 3", "https://p")]);
    check("thesis section 9.6", &[("thesis section 9.6", "https://t")]);
    check("Retry-After (RFC 9110, section 10.2.3)", &[("RFC 9110 section 10.2.3", "https://r")]);
    check("Sections 5.3 and so on", &[("section 5.3", "https://p")]);
    check("figure 2; section 5.4", &[("figure 2", "https://p#4"), ("section 5.4", "https://p")]);
    check("a section of 3 figures, on this paper", &[]);
    assert_eq!(Papers::of("//! x\n").cites("section 5.2"), [], "nobody said of which paper");
}

#[test]
#[should_panic(expected = "two lines: ")]
fn a_handler_with_two_lines_about_editions_is_caught() {
    let function = |body| format!("<details class=\"code__fn\">{body}</details>");
    testkit::suites::code::assert_editions_keep_out("one line", &function("let a = old::A;\nlet b = 1;"));
    testkit::suites::code::assert_editions_keep_out("two lines", &function("let a = old::A;\nlet b = old::B;"));
}
