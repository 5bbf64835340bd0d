//! *Report a mistake*, in the menus of a lesson and a challenge. It sends nothing itself.

use crate::i18n::{Lang, Text};
use crate::strings::Strings;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::clipboard::copy;
use crate::ui::model::report::Place;
use crate::ui::widgets::icons::{Sign, icon};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub const RELEASE: &str = concat!("Netsplit ", env!("CARGO_PKG_VERSION"));

static REPORT: Text = Text::new("Report a mistake", "报告错误");
static COPIED: Text = Text::new(
    "A report with a link to this run is copied. Add what is wrong, and send it to your teacher, or to whoever runs this site.",
    "已复制一份报告，其中有这次运行的链接。请补上哪里有错，再发给老师或本站的管理者。",
);
static NOT_COPIED: Text = Text::new(
    "Copy this report, add what is wrong, and send it to your teacher, or to whoever runs this site.",
    "请复制这份报告，补上哪里有错，再发给老师或本站的管理者。",
);

/// The address of the source's repository, if the build was told it.
pub fn repository() -> Option<&'static str> {
    option_env!("NETSPLIT_REPOSITORY").filter(|address| !address.is_empty())
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub lang: Lang,
    /// Says where the reader is at the moment of the press.
    pub place: Callback<(), Place>,
    /// The chunk that `place` needs.
    #[prop_or_default]
    pub needs: Option<Chunk>,
}

enum Report {
    Copied,
    /// The browser refuses to copy this text.
    Shown(String),
}

/// Opens a new issue with the report, or else copies the report.
#[component]
pub fn ReportButton(&Props { lang, ref place, needs }: &Props) -> Html {
    let report = use_state(|| None);
    let onclick = {
        let (place, report) = (place.clone(), report.setter());
        move |_| {
            let (place, report) = (place.clone(), report.clone());
            spawn_local(async move {
                if let Some(chunk) = needs {
                    // Without it, the report has the lesson's address instead of the run's.
                    let _ = chunk.fetch().await;
                }
                report.set(hand_over(&place.emit(()), lang).await);
            });
        }
    };
    let status = match &*report {
        None => "",
        Some(Report::Copied) => COPIED.get(lang),
        Some(Report::Shown(_)) => NOT_COPIED.get(lang),
    };
    html! {
        <div class="report" data-stays="">
            <button type="button" class="btn btn--quiet" data-role="report" {onclick}>{ icon(Sign::Warning) }<span>{ REPORT.get(lang) }</span></button>
            <p role="status">{ status }</p>
            if let Some(Report::Shown(text)) = &*report {
                <textarea readonly=true rows="4" aria-label={Strings::of(lang).more().hand_in_text} value={text.clone()} />
            }
        </div>
    }
}

/// `None` if a new issue was opened.
async fn hand_over(place: &Place, lang: Lang) -> Option<Report> {
    let text = place.text(RELEASE, lang);
    let issue = repository().and_then(|repository| place.new_issue(repository, &text));
    if let Some(tab) = issue.and_then(|address| web_sys::window()?.open_with_url(&address).ok()?) {
        // The other site gets no hold on this page. Setting a window's own opener cannot fail.
        let _ = tab.set_opener(&wasm_bindgen::JsValue::NULL);
        return None;
    }
    Some(if copy(&text).await { Report::Copied } else { Report::Shown(text) })
}
