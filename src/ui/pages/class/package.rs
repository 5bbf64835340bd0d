//! Makes a course's SCORM package, a ZIP file that a learning platform (LMS) can host, from the site's own files.

use crate::homework::scorm::{LAUNCH, Package, refusal};
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, say};
use crate::strings::Strings;
use crate::ui::browser::download::save_bytes;
use crate::ui::browser::{chunks, classroom_url, site_url};
use crate::ui::model::my_story::Story;
use crate::ui::model::route::DESIGN;
use html_escape::encode_double_quoted_attribute as escaped;
use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// The files that the LMS opens, around the site.
#[rustfmt::skip]
const LAUNCHER: [(&str, &str); 5] = [
    (LAUNCH, include_str!("../../../../static/scorm/launch.html")),
    ("launch.css", include_str!("../../../../static/scorm/launch.css")),
    ("launch.js", include_str!("../../../../static/scorm/launch.js")),
    ("ledger.js", include_str!("../../../../static/scorm/ledger.js")),
    ("progress.js", include_str!("../../../../static/scorm/progress.js")),
];

#[derive(PartialEq, Properties)]
pub struct Props {
    pub syllabus: Syllabus,
    pub lang: Lang,
}

/// The download button, with notes on the package and any error.
#[component]
pub fn SavePackage(props: &Props) -> Html {
    let lang = props.lang;
    let (is_busy, failed) = (use_state(|| false), use_state(|| None::<String>));
    // Most teachers hand out the link, so the notes on a package appear only once one is asked for.
    let is_wanted = use_state(|| false);
    // An LMS keeps 4,096 characters for a student, which is too little for code.
    let mut syllabus = props.syllabus.clone();
    let has_assignments = !std::mem::take(&mut syllabus.assignments).is_empty();
    let is_empty = syllabus.is_empty();
    let has_tasks = !syllabus.rules(chunks::entry, &[]).tasks.is_empty();
    let press = {
        let (is_busy, failed, is_wanted) = (is_busy.setter(), failed.setter(), is_wanted.setter());
        move |_: MouseEvent| {
            is_wanted.set(true);
            let (is_busy, failed, syllabus) = (is_busy.clone(), failed.clone(), syllabus.clone());
            is_busy.set(true);
            spawn_local(async move {
                let made = packed(&syllabus, lang).await;
                failed.set(made.map(|bytes| save_bytes("netsplit-scorm.zip", &bytes)).err());
                is_busy.set(false);
            });
        }
    };
    html! {
        <>
            <button type="button" class="btn" onclick={press} disabled={*is_busy || is_empty} data-role="package">
                if *is_busy { { lang.pick("Packing…", "正在打包……") } } else { { lang.pick("Download for an LMS (SCORM)", "下载学习平台用的课件包（SCORM）") } }
            </button>
            if *is_wanted && !has_tasks {
                <p class="quiet">{ lang.pick("This course sets no task, so its package reports no score.", "这门课程没有布置任务，所以课件包不上报成绩。") }</p>
            } else if *is_wanted {
                <p class="quiet" data-role="package-settings">{ lang.pick(
                    "A package reports a score from 0 to 100. In Moodle, leave “Maximum grade” at 100, “Grading method” at “Highest grade” and “Force new attempt” at “No”, and set the weight in the gradebook. Do not lower the maximum: Moodle would then give full marks for only a part of the work.",
                    "课件包上报的成绩为 0 到 100 分。在 Moodle 中，请保持“最高分”（Maximum grade）为 100，“评分方法”（Grading method）为“最高分”（Highest grade），“强制新的尝试”（Force new attempt）为“否”，权重在成绩簿中设置。请勿调低最高分，否则只完成部分任务，Moodle 也会给满分。",
                ) }</p>
            }
            if has_assignments && (*is_wanted || is_empty) {
                <p class="quiet" data-role="package-lacks">{ lang.pick(
                    "A package leaves out the assignments in Python. Hand out the link for those.",
                    "课件包不含 Python 编程作业，这些作业请用链接布置。",
                ) }</p>
            }
            if *is_wanted && classroom_url::is_out_of_reach(&site_url::site()) {
                <p class="quiet" data-role="package-reach">{ lang.pick(
                    "A package runs without this server. But the links that students share from it name this address, which other machines cannot open.",
                    "课件包的运行不需要这个服务器。但学生从中分享的链接会指向这个地址，其他设备打不开。",
                ) }</p>
            }
            if let Some(why) = &*failed { <p class="notice notice--bad" role="alert">{ why }</p> }
        </>
    }
}

async fn fetch_file(file: &str) -> Option<Vec<u8>> {
    let response = web_sys::window()?.fetch_with_str(&(site_url::root()? + file));
    let response: web_sys::Response = JsFuture::from(response).await.ok()?.dyn_into().ok()?;
    let buffer = JsFuture::from(response.ok().then(|| response.array_buffer())?.ok()?);
    Some(Uint8Array::new(&buffer.await.ok()?).to_vec())
}

/// The package, or why there is none.
async fn packed(syllabus: &Syllabus, lang: Lang) -> Result<Vec<u8>, String> {
    if site_url::root().is_none() {
        return Err(say!(
            lang,
            "A package is made of the built site. Run `cargo xtask build`, and open that.",
            "课件包由构建好的网站生成。请运行 `cargo xtask build`，再打开构建出的网站。"
        ));
    }
    let rules = syllabus.rules(chunks::entry, &[]);
    if let Some(why) = refusal(&rules.tasks, lang) {
        return Err(why);
    }
    let load_error = |file: &str| {
        say!(lang, "{file} could not be loaded. Reload the page, and try again.", "未能加载 {file}。请刷新页面后重试。")
    };
    // The service worker begins with a list of the site's files, one to a line.
    let list = fetch_file("offline.js").await.ok_or_else(|| load_error("offline.js"))?;
    let list = String::from_utf8_lossy(&list);
    let files = list.lines().filter_map(|line| line.strip_circumfix("  \"", "\","));
    let mut package = Package::default();
    let stories = syllabus.own_stories.iter().flat_map(|packed| Story::unpack(packed, lang));
    let story_lessons = Vec::from_iter(stories.flat_map(|story| story.lessons()));
    for file in files.filter(|file| is_needed(file, syllabus, &story_lessons)) {
        let mut bytes = fetch_file(file).await.ok_or_else(|| load_error(file))?;
        if file == "index.html" {
            bytes = with_package_attributes(&String::from_utf8_lossy(&bytes), syllabus).into();
        }
        package.add(file, &bytes).ok_or_else(|| load_error(file))?;
    }
    let title = match &*syllabus.course.title {
        "" => Strings::of(lang).site_name,
        title => title,
    };
    let course = serde_json::json!({
        "query": syllabus.query(),
        "plainQuery": syllabus.plain_query(),
        "key": syllabus.key,
        "tasks": rules.tasks,
        "earlierTasks": rules.earlier_tasks,
        "lang": syllabus.course.lang.unwrap_or(lang).tag(),
    });
    let course = course.to_string();
    for (file, text) in LAUNCHER.into_iter().chain([("course.json", &*course)]) {
        package.add(file, text.as_bytes()).ok_or_else(|| load_error(file))?;
    }
    package.finish(title).ok_or_else(|| load_error("imsmanifest.xml"))
}

/// Whether a course needs a file of the site. `story_lessons` are the lessons that the teacher's own stories use.
///
/// A file's name begins with its lesson or chunk: `raft-lab-HASH.wasm` has the stem `raft`. A lesson's files are needed
/// only if the course uses that lesson.
fn is_needed(file: &str, syllabus: &Syllabus, story_lessons: &[&str]) -> bool {
    let (folder, name) = file.rsplit_once('/').unwrap_or(("", file));
    let stem = match name.strip_suffix(".wasm").and_then(|name| name.rsplit_once('-')) {
        Some((chunk, _)) => chunk.strip_suffix("-lab").or(chunk.strip_suffix("-practice")).unwrap_or(chunk),
        None => name.split('.').next().unwrap_or(name),
    };
    match chunks::known_id(if stem == "designer" { DESIGN } else { stem }) {
        _ if !["", "text", "code", "inline"].contains(&folder) => false,
        Some(lesson) => story_lessons.contains(&lesson) || syllabus.course.lessons.iter().any(|it| it.lesson == lesson),
        None if stem == "story" => !story_lessons.is_empty(),
        None => !["challenges", "class", "home", "on-call", "search", "topics", "what-if", "workshop"].contains(&stem),
    }
}

/// Adds the course and the site's public address to `index.html`. Shared links use that address, since nobody else can
/// open the LMS's own.
fn with_package_attributes(page: &str, syllabus: &Syllabus) -> String {
    let (course, site) = (syllabus.query(), classroom_url::for_others(&site_url::site()));
    let (course, site) = (escaped(&course), escaped(&site));
    page.replacen("<html ", &format!("<html data-package=\"{course}\" data-public=\"{site}\" "), 1)
}
