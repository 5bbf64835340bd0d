//! How prose is rendered, and that the checks of every lesson's prose can fail.

use netsplit::i18n::Lang;
use netsplit::lessons::Section as ProseSection;
use netsplit_press::glossary::Glossary;
use netsplit_press::marks::Forms;
use netsplit_press::prose::{self, FILES, Section, Text, lesson_name, tables};
use std::path::{Path, PathBuf};
use testkit::suites::prose::{attributes, defect, difference, too_early, unsourced};

mod teaching;

/// The folder of the lessons.
fn lessons() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")
}

/// The sections of a text in which no term is marked.
fn sections(file: &str, source: &str) -> Result<Vec<Section>, String> {
    prose::sections(file, source, &Forms::new(&Glossary::default(), 0))
}

#[test]
fn a_difference_in_headings_is_found() {
    let en = sections("en.md", "## A {#a}\nx\n### B {#b}\ny\n## C {#c}\nz").unwrap();
    let check = |zh: &str, expect: &str| {
        let zh = sections("zh-CN.md", zh).unwrap();
        assert_eq!(difference(&en, &zh).as_deref(), Some(expect));
    };
    check("## A {#a}\nx\n### B {#b}\ny", "en.md has `c` (level 2) where zh-CN.md has nothing");
    check("## C {#c}\nz\n## A {#a}\nx\n### B {#b}\ny", "en.md has `a` (level 2) where zh-CN.md has `c` (level 2)");
    check("## A {#a}\nx\n## B {#b}\ny\n## C {#c}\nz", "en.md has `b` (level 3) where zh-CN.md has `b` (level 2)");
}

#[test]
fn a_defect_in_html_is_found() {
    let terms = ["term".to_owned()];
    for bad in [
        " ",
        "<p><script>alert(1)</script></p>",
        "<p onclick=\"x()\">x</p>",
        "<a href=\"http://example.org\">x</a>",
        "<a href=\"javascript:x()\">x</a>",
        "<p><b class=\"w-term\">term</p>",
        "<p><b class=\"w-trem\">term</b></p>",
        "<details><summary>x</summary>",
    ] {
        assert!(defect(bad, &terms).is_some(), "{bad}");
    }
    let link = "<p>turn it on: <a href=\"#b\"><b class=\"w-term\">x</b></a></p>";
    assert_eq!(defect(link, &terms), None);
}

#[test]
fn every_term_has_a_style_and_the_page_has_the_sheet() {
    let glossaries = netsplit_press::glossaries(&lessons()).unwrap();
    let sheet = netsplit_press::looks::sheet(&glossaries).unwrap();
    for term in glossaries.iter().flat_map(|(_, glossary)| &glossary.terms) {
        let class = format!(".w-{}", term.name);
        let mut words = sheet.split([' ', ',', '(', ')']);
        // That look is the one that panels.css gives every term.
        let is_plain = (term.look.colour, term.look.shape) == ("text", "ring");
        assert_ne!(words.any(|word| word == class), is_plain, "{class}");
    }
    // The rules of terms.css are as specific as those of panels.css, so they must come later to win.
    let page = include_str!("../../../index.html");
    let position = |sheet: &str| page.find(sheet).expect("the page names the sheet");
    assert!(position("\"static/panels.css\"") < position("\"terms.css\""));
}

#[test]
fn a_heading_must_have_an_id_of_its_own() {
    let check = |source: &str, expect: &str| {
        assert_eq!(sections("en.md", source).unwrap_err(), expect);
    };
    check("## A {#a}\n\nx\n\n## B\n\ny", "en.md:5: a heading without an id; write `## Title {#id}`");
    check("## A {#a}\n\nx\n\n### B\n\ny", "en.md:5: a heading without an id; write `## Title {#id}`");
    check("## A {#a}\nx\n## B {#a}\ny", "en.md:3: the id `a` is used twice in this file");
    check("Hello\n\n## A {#a}\nx", "en.md:1: text outside a section; begin one with `## Title {#id}`");
    check("## A {#a}\nx\n\n# B {#b}\ny", "en.md:4: text outside a section; begin one with `## Title {#id}`");
    check("## A {#a}\n\n## B {#b}\ny", "en.md:1: a section with nothing in it");
}

#[test]
fn a_section_is_rendered() {
    let source = "## A `b` {#story.a}\n\n中文，\n中文 and\nmore.\n\n---\n\n### C {#c}\n\n*x*";
    let [section] = &sections("en.md", source).unwrap()[..] else {
        panic!("the source has one section");
    };
    assert_eq!(section.id, "story.a");
    assert_eq!(section.title, "A b");
    assert_eq!(section.html, "<p>中文，中文 and\nmore.</p>\n<hr />\n<h3 id=\"c\">C</h3>\n<p><em>x</em></p>");
}

/// The HTML under a heading, or the error, of a text with a formula.
fn with_formula(text: &str) -> Result<String, String> {
    let mut sections = sections("en.md", &format!("## A {{#a}}\n\n{text}"))?;
    Ok(sections.remove(0).html)
}

#[test]
fn a_formula_becomes_mathml() {
    let check = |text: &str, expect: &str| {
        let html = with_formula(text).unwrap();
        assert_eq!(html, expect);
        assert_eq!(defect(&html, &[]), None);
    };
    check(r"It is $p^n$.", "<p>It is <math display=\"inline\"><msup><mi>p</mi><mi>n</mi></msup></math>.</p>");
    check(
        r"$$\frac{e}{2}$$",
        "<p><span class=\"formula\" tabindex=\"0\"><math display=\"block\"><mfrac><mrow><mi>e</mi>\
         </mrow><mrow><mn>2</mn></mrow></mfrac></math></span></p>",
    );
    check(r"$\text{多数} < n$", "<p><math display=\"inline\"><mtext>多数</mtext><mo>&lt;</mo><mi>n</mi></math></p>");
    check(r"It cost \$5, not \$6.", "<p>It cost $5, not $6.</p>");
    check("    PATH=$HOME", "<pre tabindex=\"0\"><code>PATH=$HOME</code></pre>");
    for known in
        [r"\begin{aligned} a &= b \\ c &= d \end{aligned}", r"\begin{cases} 1 & n = 0 \\ 2 & n > 0 \end{cases}"]
    {
        assert_eq!(defect(&with_formula(&format!("$${known}$$")).unwrap(), &[]), None, "{known}");
    }
    assert!(defect(&with_formula(r"$\color{red} x$").unwrap(), &[]).is_some());
}

#[test]
fn a_broken_formula_is_an_error_that_names_its_line() {
    let check = |text: &str, expect: &str| {
        let error = with_formula(text).unwrap_err();
        assert!(error.starts_with(expect), "{error}");
    };
    check("x\n\n$\\left( 1$", "en.md:5: the formula `\\left( 1`: unbalanced group");
    check("$$\\unheard{3}$$", "en.md:3: the formula `\\unheard{3}`: unknown primitive");
    check("It cost $5 & 6$.", "en.md:3: the formula `5 & 6`: alignment");
    check("$a + b + c + d + e + f + g + h + i + j + k + l + m + n + o + p + q$", "en.md:3: the formula `a + b");
    // What Markdown does not take for a formula must not slip through as text.
    let dollar = "a dollar sign that is part of no whole formula";
    check("x\ny $\\frac{1$", &format!("en.md:4: {dollar}"));
    check("It cost $6.", &format!("en.md:3: {dollar}"));
}

#[test]
fn a_heading_holds_no_formula() {
    assert_eq!(
        sections("en.md", "## A $p^n$ {#a}\n\nx").unwrap_err(),
        "en.md:1: a formula in a heading, which is shown as plain text; write it in words"
    );
}

#[test]
fn the_tables_are_rust() {
    let text = Text {
        tag: "en",
        lesson: lesson_name(Path::new("lessons/raft")).unwrap(),
        lang: FILES[1].0,
        sections: sections("zh-CN.md", "## 甲 {#a}\n\n\"乙\" \\\\").unwrap(),
    };
    let expect = [
        r#"static PROSE: &[(&str, Lang, &[Section])] = &["#,
        r#"("raft", Lang::Zh, &["#,
        r#"    ("a", "甲", "<p>\"乙\" \\</p>"),"#,
        "]),\n];\n",
    ];
    assert_eq!(tables(&[text]), expect.join("\n"));
}

#[test]
fn the_library_has_the_prose_of_each_language() {
    let title = |lang| {
        let prose = netsplit::lessons::prose("raft", lang);
        let step = prose.iter().find(|(id, _, _)| *id == "story.crash");
        step.map(|(_, title, _)| *title)
    };
    assert_eq!(title(Lang::En), Some("The leader crashes"));
    assert_eq!(title(Lang::Zh), Some("领导者崩溃"));
    assert!(netsplit::lessons::prose("no-such-lesson", Lang::En).is_empty());
}

#[test]
fn a_variant_without_a_real_system_or_source_is_found() {
    const A: ProseSection = ("real.a", "A", "<a href=\"https://example.org/a\">x</a>");
    const B: ProseSection = ("real.b", "B", "<a href=\"https://example.org/b\">x</a>");
    const OTHER: ProseSection = ("real.b", "B", "<a href=\"https://example.org/c\">x</a>");
    const BARE: ProseSection = ("real.b", "B", "<p>It happened.</p>");
    let check = |en: &[ProseSection], zh: &[ProseSection], expect: Option<&str>| {
        assert_eq!(unsourced(&["a", "b"], en, zh).as_deref(), expect);
    };
    check(&[A, B], &[A, B], None);
    check(&[A], &[A, B], Some("en: real systems for [\"a\"]"));
    check(&[A, B], &[B, A], Some("zh-CN: real systems for [\"b\", \"a\"]"));
    check(&[A, BARE], &[A, BARE], Some("b: no source"));
    let none: ProseSection = ("real.b", "B", "<p>No known incident.</p>");
    check(&[A, none], &[A, ("real.b", "B", "<p>尚无已知事故。</p>")], None);
    check(&[A, none], &[A, BARE], Some("b: no source"));
    let differ = "b: [\"https://example.org/b\"] in en, [\"https://example.org/c\"] in zh-CN";
    check(&[A, B], &[A, OTHER], Some(differ));
    let unknown = unsourced(&["a"], &[A, B], &[A, B]);
    assert_eq!(unknown.as_deref(), Some("en: real systems for [\"a\", \"b\"]"));
}

#[test]
fn the_files_of_a_text_end_each_part() {
    let source = "## B {#teach}\ny\n## A title {#story.a}\nx\n## C {#task.c}\nz";
    let sections = sections("en.md", source).unwrap();
    let text = Text { lesson: "raft".into(), lang: "En", tag: "en", sections };
    let parts = |file: &str| file.split('\u{1f}').map(str::to_owned).collect::<Vec<_>>();
    let [first, more] = text.files();
    let first_parts = ["story.a", "A title", "<p>x</p>", "task.c", "C", "", ""];
    assert_eq!(parts(&first), first_parts, "of a task the title alone");
    let more_parts = ["teach", "B", "<p>y</p>", "task.c", "C", "<p>z</p>", ""];
    assert_eq!(parts(&more), more_parts);
}

#[test]
fn a_line_break_leaves_no_space_that_chinese_does_not_write() {
    let html = |source: &str| sections("zh-CN.md", &format!("## A {{#a}}\n\n{source}")).unwrap();
    let first_html = |source: &str| html(source)[0].html.clone();
    assert_eq!(first_html("编号。\nLamport 的\n写法"), "<p>编号。Lamport 的写法</p>");
    assert_eq!(first_html("任期\nterm"), "<p>任期\nterm</p>", "a word stands apart");
}

#[test]
fn a_term_that_comes_too_early_is_found() {
    let terms = ["vote".to_owned()];
    let cards: [(&str, &[String]); 2] = [("hook", &terms), ("story.boot", &[])];
    assert_eq!(too_early(&cards, "vote hook"), Vec::<String>::new());
    for explained in ["vote story.boot", "term hook"] {
        assert_eq!(too_early(&cards, explained), ["`vote` is used in hook before it is explained"]);
    }
}
