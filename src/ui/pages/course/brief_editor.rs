//! The part of the course editor that chooses briefs. A brief is a task of *Design a system*: a client's budget,
//! incidents and targets. It is built in, saved under *My courses*, or pasted as a link.

use super::fields::{TOO_LONG, link_field, tick};
use super::workload::DESIGN_MINUTES;
use crate::homework::briefs::{SetBrief, Wording};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, Text};
use crate::lessons::design::scorecard::Level;
use crate::ui::browser::documents::documents;
use crate::ui::model::design::asked::{Asked, wording};
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::pages::homework::briefs::{description, title};
use crate::ui::site::map::minutes;
use yew::prelude::*;

fn of_link(link: &str) -> Result<SetBrief, Text> {
    let query = link.trim().rsplit('#').next().and_then(|hash| hash.split_once('?')).map_or("", |(_, query)| query);
    let task = Asked::read(query)?.level.filter(|level| level.brief().is_some()).and_then(Level::task);
    let task = task.ok_or(Text::new("This is not the link of a brief.", "这不是委托的链接。"))?;
    let wording = wording(query)?;
    // A link that was copied within a course has the brief's title and story in the course's query.
    let in_course = Syllabus::of_link(link).unwrap_or_default().briefs.into_iter().find(|it| it.task == task);
    Ok(in_course.filter(|_| wording == Wording::default()).unwrap_or(SetBrief { task, wording }))
}

fn try_add(syllabus: &Syllabus, brief: SetBrief) -> Result<Syllabus, Text> {
    if syllabus.briefs.iter().any(|it| it.task == brief.task && *it != brief && it.wording != Wording::default()) {
        return Err(Text::new(
            "The course has a brief with the same budget, incidents and targets, but other words. To replace it, untick it first.",
            "课程中已有一份预算、事故和目标都相同而文字不同的委托。如要替换，请先取消勾选它。",
        ));
    }
    syllabus.clone().with_brief(brief).ok_or_else(|| TOO_LONG.clone())
}

fn choice(brief: SetBrief, syllabus: &Syllabus, set: &Callback<Syllabus>, lang: Lang) -> Html {
    let mut without = syllabus.clone();
    without.briefs.retain(|it| *it != brief);
    let is_set = without != *syllabus;
    let changed = if is_set { Ok(without) } else { try_add(syllabus, brief.clone()) };
    let toggle = tick(changed, set, lang);
    html! {
        <div class="beside__choice">
            <label class="check">
                <input type="checkbox" checked={is_set} onchange={toggle} data-brief={brief.task.clone()} />
                <span>{ title(&brief, lang) }{ " · " }{ minutes(DESIGN_MINUTES, lang) }</span>
            </label>
            { description(&brief, lang) }
        </div>
    }
}

pub fn chooser(syllabus: &Syllabus, set: &Callback<Syllabus>, lang: Lang) -> Html {
    let built_in = Level::briefs().filter_map(Level::task).map(|task| SetBrief { task, wording: Wording::default() });
    let links = SavedLinks::briefs(documents());
    let saved = links.all().filter_map(|link| of_link(&format!("?{}", link.query)).ok());
    let all = kit::distinct(built_in.chain(saved).chain(syllabus.briefs.iter().cloned()));
    let pasted = link_field(syllabus, set, lang, |syllabus, link| try_add(syllabus, of_link(link)?));
    html! {
        <fieldset data-role="briefs">
            <legend>{ lang.pick("Briefs, each worth one task", "委托，每份算一个任务") }</legend>
            <>{ for all.into_iter().map(|brief| choice(brief, syllabus, set, lang)) }</>
            <label class="field">
                <span>{ lang.pick("To add a brief of your own, paste its link", "要加入自己的委托，请粘贴它的链接") }</span>
                <input autocomplete="off" spellcheck="false" oninput={pasted} data-role="brief-link" />
            </label>
            <p><a class="btn" href="#/design?write=1" target="_blank" rel="noopener">{ lang.pick("Write a brief in a new tab", "在新标签页中编写委托") }</a></p>
        </fieldset>
    }
}
