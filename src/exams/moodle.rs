//! A question bank in Moodle XML. It follows Moodle's importer: `question/format.php` and `question/format/xml/format.php`.

use super::catalog::{Entry, Pool};
use super::item::Item;
use super::{Catalog, Exam, GUIDE};
use html_escape::encode_text;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Scope {
    /// The questions of all versions, each once.
    Chosen,
    /// Every question of the kinds that the exam has, and the fixed questions of its lessons.
    WholePools,
}

/// A question cannot bring a style sheet, and Moodle's own draws no lines in a table.
const CELL_STYLE: &str = "border: 1px solid #888; padding: 0.2em 0.6em";
const STYLES: [(&str, &str); 5] = [
    ("<div class=\"paper__given\"", "overflow-x: auto"),
    ("<table", "border-collapse: collapse; margin: 0.5em 0"),
    ("<caption", "caption-side: top; color: inherit; font-size: inherit; line-height: inherit; white-space: nowrap"),
    ("<th", CELL_STYLE),
    ("<td", CELL_STYLE),
];

/// The bank's questions, case by case.
pub fn questions<'a>(exam: &Exam, catalog: &'a Catalog, scope: Scope) -> Vec<(&'a Pool, &'a Entry)> {
    let mut questions = Vec::new();
    for lesson in exam.lessons() {
        for pool in catalog.pools.iter().filter(|pool| pool.about.id == lesson) {
            let is_taken = |entry: &&Entry| {
                let mut rows = exam.rows.iter().filter(|row| pool.has(row));
                match scope {
                    Scope::Chosen => rows.any(|row| row.names[..exam.versions].contains(&entry.name)),
                    Scope::WholePools => pool.kind == GUIDE || rows.next().is_some(),
                }
            };
            let mut entries = Vec::from_iter(pool.entries.iter().filter(is_taken));
            entries.sort_by_key(|entry| entry.case);
            questions.extend(entries.into_iter().map(|entry| (pool, entry)));
        }
    }
    questions
}

pub fn file(exam: &Exam, catalog: &Catalog, scope: Scope) -> String {
    let mut xml = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n");
    let mut current = String::new();
    for (pool, entry) in questions(exam, catalog, scope) {
        let item = entry.item(exam.lang);
        let path = category(exam, pool, item);
        if path != current {
            xml +=
                &format!("  <question type=\"category\">\n    <category>{}</category>\n  </question>\n", text(&path));
            current = path;
        }
        xml += &question(&pool.id(entry), pool.about.title.get(exam.lang), item);
    }
    xml + "</quiz>\n"
}

/// The path names no context, so the categories go into the bank from which the teacher imports.
fn category(exam: &Exam, pool: &Pool, item: &Item) -> String {
    // The prefix also keeps a title such as `top` from having a meaning.
    let root = format!("Netsplit {}", exam.title.trim());
    let case = item.origin.as_ref().map(|_| item.title);
    let names =
        ["top", root.trim_end(), pool.about.title.get(exam.lang), pool.title.get(exam.lang)].into_iter().chain(case);
    kit::joined(names.map(category_name), "/")
}

/// Moodle splits a path at single slashes, and deletes whatever looks like a tag.
fn category_name(name: &str) -> String {
    let name = name.replace('/', "//").replace('<', "＜").replace('>', "＞");
    if name.starts_with('/') || name.ends_with('/') { format!(" {name} ") } else { name }
}

fn text(content: &str) -> String {
    format!("<text>{}</text>", encode_text(content))
}

/// Outside CDATA, Moodle's reader drops a space that stands between an escaped tag and a Chinese character.
fn html_text(html: &str) -> String {
    format!("<text><![CDATA[{}]]></text>", html.replace("]]>", "]]&gt;"))
}

/// Students see no categories, and may get any question first. So each names its lesson, and has its own legend.
fn question(id: &str, lesson: &str, item: &Item) -> String {
    let context = [Some(lesson), item.legend].into_iter().flatten();
    let context = String::from_iter(context.map(|text| format!("<p><em>{}</em></p>", encode_text(text))));
    let stem = STYLES
        .iter()
        .fold(context + &item.stem, |html, (tag, style)| html.replace(tag, &format!("{tag} style=\"{style}\"")));
    let mut lines = vec![
        format!("<name>{}</name>", text(id)),
        format!("<questiontext format=\"html\">{}</questiontext>", html_text(&stem)),
        format!("<generalfeedback format=\"html\">{}</generalfeedback>", html_text(&item.reason)),
        "<defaultgrade>1</defaultgrade>".to_owned(),
        format!("<idnumber>{id}</idnumber>"),
        format!("<single>{}</single>", !item.is_choose_all),
        format!("<shuffleanswers>{}</shuffleanswers>", !item.is_ordered),
        "<answernumbering>abc</answernumbering>".to_owned(),
    ];
    for (html, is_right) in &item.options {
        lines.push(format!(
            "<answer fraction=\"{}\" format=\"html\">{}</answer>",
            percent(item, *is_right),
            html_text(html)
        ));
    }
    format!("  <question type=\"multichoice\">\n    {}\n  </question>\n", lines.join("\n    "))
}

/// The right options share 100 %. In "choose all" the wrong ones share -100 %, so that ticking everything earns nothing.
/// Moodle refuses a grade that is not on its list, which has ±1/n up to n = 10.
fn percent(item: &Item, is_right: bool) -> String {
    let total = match (is_right, item.is_choose_all) {
        (true, _) => 100.0,
        (false, true) => -100.0,
        (false, false) => 0.0,
    };
    let share = total / item.options.iter().filter(|it| it.1 == is_right).count() as f64;
    format!("{share:.5}").trim_end_matches(".00000").to_owned()
}
