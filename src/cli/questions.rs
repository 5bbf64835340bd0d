//! `netsplit questions`: a lesson's practice questions, with their answers.

use super::args::QuestionsArgs;
use super::output::{Colour, Output};
use super::run::page_link;
use super::words::{lang, say};
use super::{Failure, Outcome, exam, select};
use crate::exams::GUIDE;
use crate::lessons::practice::{IDS, find};
use crate::questions::{Preference, Question, address_name, draw};
use kit::joined;
use practice::{Field, Form, Moment, Practice};
use serde_json::{Value, json};

pub(super) fn questions(args: &QuestionsArgs, output: &mut Output) -> Result<Outcome, Failure> {
    if args.lesson.contains('#') {
        output.text(&exam::of_link(args)?)?;
        return Ok(Outcome::Held);
    }
    if args.lesson == "all" {
        if args.exam.export.is_none() {
            return Err(Failure::Input(say!("`all` needs --export", "`all` 需要与 --export 一起使用")));
        }
        output.text(&exam::of_pools(None, args)?)?;
        return Ok(Outcome::Held);
    }
    let lesson = select::lesson(&args.lesson)?.about.id;
    let asks_for_fixed = args.kind.as_ref().is_some_and(|kind| *kind == GUIDE || *kind == format!("{lesson}/{GUIDE}"));
    if args.exam.export.is_some() && (asks_for_fixed || find(lesson).is_none()) {
        output.text(&exam::of_pools(Some(lesson), args)?)?;
        return Ok(Outcome::Held);
    }
    let practice = find(lesson).ok_or_else(|| {
        let others = IDS.join(", ");
        Failure::Input(say!(
            "`{lesson}` has only fixed questions, which need --export; these lessons have practice questions: {others}",
            "`{lesson}` 只有固定题目，需要用 --export 输出；有练习题的课：{others}"
        ))
    })?;
    let seed = args.seed.unwrap_or(1);
    let moments = select_questions(practice, args, seed)?;
    if args.exam.export.is_some() {
        output.text(&exam::of_moments(practice, &moments, seed, &args.exam)?)?;
        return Ok(Outcome::Held);
    }
    let mut questions = moments.into_iter().map(|moment| Question::new(practice, moment, lang()));
    match args.json {
        true => output.json(&json!({ "questions": Vec::from_iter(questions.map(|it| as_json(&it))) }))?,
        false => questions.try_for_each(|it| print(&it, output))?,
    }
    Ok(Outcome::Held)
}

/// The stored questions (`Moment`s) that `--kind` and `--count` select.
fn select_questions(practice: &Practice, args: &QuestionsArgs, seed: u64) -> Result<Vec<Moment>, Failure> {
    let (lesson, mut pool) = (practice.lesson.about.id, practice.moments());
    if let Some(name) = &args.kind {
        let ids = Vec::from_iter(practice.kinds.iter().map(|kind| kind.id));
        let id = name.strip_prefix(&format!("{lesson}/")).unwrap_or(name);
        pool.retain(|moment| ids[moment.kind] == id);
        if pool.is_empty() {
            let hint = select::hint(id, &ids);
            return Err(Failure::Input(say!(
                "`{lesson}` has no kind `{name}`; {hint}",
                "`{lesson}` 没有题型 `{name}`；{hint}"
            )));
        }
    }
    Ok(match count(args, pool.len())? {
        None => pool,
        Some(count) => draw(pool, count, Preference::default(), seed),
    })
}

/// The value of `--count`, which must not exceed the `size` of the pool.
pub(super) fn count(args: &QuestionsArgs, size: usize) -> Result<Option<usize>, Failure> {
    match args.count.map(usize::from) {
        Some(count) if count > size => Err(Failure::Input(say!(
            "there are only {size} such questions, not {count}; lower --count, or leave it out to get all",
            "这样的题目只有 {size} 道，不足 {count} 道；请减小 --count，或不写它以输出全部"
        ))),
        count => Ok(count),
    }
}

fn id(question: &Question) -> String {
    format!("{}/{}/{}", question.run.about().id, question.kind().id, question.moment.number)
}

fn text(question: &Question) -> String {
    let sentences = question.identity().into_iter().chain([question.prompt.situation.clone(), question.task()]);
    joined(sentences, lang().pick(" ", ""))
}

fn page_address(question: &Question) -> String {
    format!("#/lesson/{}?practice={}", question.run.about().id, address_name(question.practice, &question.moment))
}

/// The fields are described in `cli/json.rs`.
fn as_json(question: &Question) -> Value {
    let (lesson, kind, moment) = (question.run.about().id, question.kind(), question.moment);
    let options = question.prompt.options.iter().map(|it| json!({ "id": it.id, "text": it.text }));
    json!({
        "id": id(question),
        "kind": format!("{lesson}/{}", kind.id),
        "form": match kind.form { Form::Do => "do", Form::Know => "know", _ => "work-out" },
        "case": kind.cases[moment.case].id,
        "text": text(question),
        "given": question.marked.given.json().parse::<Value>().expect("it is JSON"),
        "options": Vec::from_iter(options),
        "choose_all": question.prompt.is_choose_all,
        "answer": question.answer.ids,
        "reason": question.explanation.reason,
        "link": page_link(lesson, moment.link),
        "twin": moment.twin.map(|link| page_link(lesson, link)),
        "page": page_address(question),
    })
}

fn print(question: &Question, output: &mut Output) -> std::io::Result<()> {
    let prompt = &question.prompt;
    output.line(&format!(
        "{}  {}\n{}",
        id(question),
        output.paint(&page_address(question), Colour::Dim),
        text(question)
    ))?;
    if !prompt.headings.is_empty() {
        output.line(&format!("    {}", prompt.headings.join(" | ")))?;
    }
    prompt.state.iter().try_for_each(|it| output.line(&format!("    {}", row(it))))?;
    prompt.event.iter().try_for_each(|it| output.line(&format!("  > {}", row(it))))?;
    for option in &prompt.options {
        output.line(&format!("  [{}] {}", if question.answer.has(&option.id) { 'x' } else { ' ' }, option.text))?;
    }
    output.line(&format!("{}\n", question.explanation.reason))
}

/// One row of a question's table. A value that spans several columns is followed by `~` in the others.
fn row(field: &Field) -> String {
    let cells = field.values.iter().map(|it| {
        let caption = if it.caption.is_empty() { String::new() } else { format!("[{}] ", it.caption) };
        let filler = if it.words.is_empty() { " | " } else { " | ~" };
        caption + &it.words + &filler.repeat(usize::from(it.columns).saturating_sub(1))
    });
    format!("{}: {}", field.label, joined(cells, " | "))
}
