//! The list of the assignments.

use super::{TITLE, address};
use crate::i18n::Lang;
use crate::lessons;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::passed;
use crate::ui::site::tile::{self, Pictures, Tile, find_picture, pictures};
use crate::ui::widgets::icons::{Sign, icon};
use workshop::{LISTED, Listed};
use yew::prelude::*;

static PICTURES: Pictures = pictures! {
    "assignments": "exactly-once" "unique-ids" "broadcast" "cheap-broadcast" "counter" "election" "register" "commit" "paxos" "raft"
};

pub fn list(lang: Lang, route: &LessonRoute, problem: Option<String>) -> Html {
    let row = |listed: &'static Listed| {
        let lesson = lessons::abouts().iter().find(|about| about.id == listed.lesson);
        let lesson = lesson.map(|it| [lang.pick("Lesson: ", "对应的课："), it.title.get(lang)].concat());
        let tile = Tile {
            picture: find_picture(PICTURES, listed.id),
            title: listed.title.get(lang),
            words: lesson.unwrap_or_default().into(),
            address: address(route, Some(listed.id)),
        };
        html! {
            <li class="tile">
                { tile.link(lang) }
                if passed::link(listed.id).is_some() {
                    <p class="tile__foot tile__foot--good">{ icon(Sign::Holds) }{ lang.pick("passed", "已通过") }</p>
                }
            </li>
        }
    };
    html! {
        <>
            { tile::sheet() }
            <h1>{ TITLE.get(lang) }</h1>
            if let Some(problem) = problem { <p class="notice notice--bad" role="alert">{ problem }</p> }
            <p>{ lang.pick(
                "Write the node yourself, in Python. Then watch the smallest run that breaks it.",
                "自己用 Python 编写节点，再看看让它出错的最小运行。",
            ) }</p>
            <ol class="tiles">{ for LISTED.iter().map(row) }</ol>
        </>
    }
}
