//! What a row says of its document: the contents and the date.

use crate::exams::Exam;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons;
use crate::strings::{CourseStrings, LabStrings};
use crate::ui::browser::chunks;
use crate::ui::model::documents::dates::Dates;
use crate::ui::model::my_courses::Item;
use crate::ui::model::my_courses::document::{Document, Kind};
use crate::ui::model::my_story::Story;
use crate::ui::model::stories::is_offered;
use crate::ui::pages::homework::briefs;
use js_sys::{Date, JSON};

/// How many versions' codes the row of an exam shows.
const CODES_MAX: usize = 4;

/// `None` for a count of 0.
pub fn counted(count: usize, one: &str, many: &str) -> Option<String> {
    (count > 0).then(|| fill(if count == 1 { one } else { many }, &[&count.to_string()]))
}

/// What tells an item from another of the same name.
pub fn details(item: &Item, lang: Lang) -> String {
    let strings = CourseStrings::of(lang);
    match item.document(lang) {
        Ok(Document::Course(syllabus)) => course_details(&syllabus, lang),
        Ok(Document::Story(story)) => {
            counted(story.moments.len(), strings.one_moment, strings.moments).unwrap_or_default()
        }
        Ok(Document::Brief(level, _)) => briefs::budget_and_incidents(level, lang),
        Ok(Document::Exam(exam)) => exam_details(&exam, lang),
        Err(why) => why,
    }
}

fn exam_details(exam: &Exam, lang: Lang) -> String {
    let (strings, comma) = (CourseStrings::of(lang), LabStrings::of(lang).comma);
    let Some(questions) = counted(exam.rows.len(), strings.one_question, strings.questions) else {
        return strings.no_lesson.to_owned();
    };
    let versions = counted(exam.versions, strings.one_version, strings.versions).unwrap_or_default();
    let titles = exam
        .lessons()
        .into_iter()
        .map(|id| lessons::position(id).map_or(id, |at| lessons::abouts()[at].title.get(lang)));
    let codes = Vec::from_iter((0..exam.versions.min(CODES_MAX)).map(|version| exam.code(version))).join(" ");
    let more = if exam.versions > CODES_MAX { " …" } else { "" };
    format!("{} · {questions}{comma}{versions} · {codes}{more}", Vec::from_iter(titles).join(comma))
}

pub fn course_details(syllabus: &Syllabus, lang: Lang) -> String {
    let (strings, comma) = (CourseStrings::of(lang), LabStrings::of(lang).comma);
    if syllabus.is_empty() {
        return strings.no_lesson.to_owned();
    }
    let abouts = syllabus.course.lessons.iter().filter_map(|chosen| Some(chunks::entry(&chosen.lesson)?.about));
    let stories = |id| lessons::stories(id).iter().filter(|story| is_offered(syllabus, id, story.name)).count();
    let parts = [
        counted(abouts.clone().map(|about| stories(about.id)).sum(), strings.one_story, strings.story_count),
        counted(
            syllabus.rules(chunks::entry, &[]).tasks.len() - syllabus.quizzes.len(),
            strings.one_task,
            strings.tasks,
        ),
        counted(syllabus.quizzes.len(), strings.one_quiz, strings.quiz_count),
        syllabus.key.as_ref().map(|_| strings.own_seeds.to_owned()),
    ];
    let own_stories = syllabus.own_stories.iter().flat_map(|packed| Story::unpack(packed, lang));
    let own_stories = own_stories.map(|story| fill(strings.your_story, &[story.name()]));
    let mut halves = vec![
        Vec::from_iter(abouts.map(|about| about.title.get(lang))).join(comma),
        Vec::from_iter(parts.into_iter().flatten().chain(own_stories)).join(comma),
    ];
    halves.retain(|half| !half.is_empty());
    halves.join(" · ")
}

/// Whether an item is a draft or handed out, and its date if that is known.
pub fn status(item: &Item, dates: Dates, lang: Lang) -> String {
    let strings = CourseStrings::of(lang);
    let (date_ms, dated, undated) = match (item.is_draft, item.kind) {
        (true, _) => (dates.changed_ms, strings.draft_changed, strings.draft),
        (false, Kind::Story | Kind::Brief) => (dates.changed_ms, strings.changed, ""),
        (false, _) => (dates.handed_out_ms, strings.handed_out_on, strings.handed_out),
    };
    date_ms.map_or_else(|| undated.to_owned(), |ms| fill(dated, &[&day(ms, lang)]))
}

/// "today" or "on 12 January", in the browser's time zone. Another year than this one is named.
fn day(ms: u64, lang: Lang) -> String {
    let strings = CourseStrings::of(lang);
    let (then, now) = (Date::new(&(ms as f64).into()), Date::new_0());
    if then.to_date_string() == now.to_date_string() {
        return strings.today.to_owned();
    }
    let is_this_year = then.get_full_year() == now.get_full_year();
    let options = if is_this_year { r#"{"day":"numeric","month":"long"}"# } else { r#"{"dateStyle":"long"}"# };
    let locale = if lang == Lang::En { "en-GB" } else { lang.tag() };
    let date = then.to_locale_date_string(locale, &JSON::parse(options).unwrap_or_default());
    fill(strings.on_day, &[&String::from(date)])
}
