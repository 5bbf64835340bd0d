//! *Watch it happen*: the run of a cell, on the lesson's stage.

use super::chart::overview;
use super::controller::{Controller, Msg};
use super::scorecard::lesson_link;
use crate::i18n::{Lang, Text, say};
use crate::lessons::design::scorecard::{Cell, Incident, SEED, Sentence, Trial};
use crate::ui::browser::{chunks, enrolment};
use crate::ui::lesson_page::hosted::Host;
use crate::ui::lesson_page::watching::{Script, Told};
use crate::ui::lesson_page::{LessonPage, OpenedRun, cell};
use crate::ui::model::design::editor::Editor;
use crate::ui::model::route::{DESIGN, LessonRoute};
use crate::ui::widgets::icons::{Sign, icon};
use std::rc::Rc;
use yew::prelude::*;

/// A run on the stage.
pub struct Watched {
    /// `None` for a run that the search found.
    pub incident: Option<Incident>,
    cell: Rc<Cell>,
    run: OpenedRun,
    host: Host,
}

impl Watched {
    pub fn of_cell(editor: &Editor, incident: Incident) -> Option<Self> {
        let trial = Trial::of(editor.choices, incident, SEED);
        let cell = editor.fresh(incident).cloned().unwrap_or_else(|| trial.cell());
        Self::new(&trial, cell, Some(incident))
    }

    pub fn of_link(link: &str) -> Option<Self> {
        let trial = Trial::of_run(&*(chunks::opening(DESIGN)?.open_link)(link).ok()?);
        Self::new(&trial, trial.cell(), None)
    }

    fn new(trial: &Trial, judged: Cell, incident: Option<Incident>) -> Option<Self> {
        let run = trial.session(chunks::opening(DESIGN)?, judged.request)?;
        let (account, judged) = (trial.account(&judged), Rc::new(judged));
        let request = account.request.unwrap_or(Text::new("the requests", "请求"));
        let told = |Sentence { step, at, node, words }| Told { step, at, node, words };
        let drawn = judged.clone();
        let script = Script {
            heading: Text::made(format!("What happens to {}", request.en), format!("{} 的经过", request.zh)),
            start: account.start,
            legend: Text::new(
                "Grey dots are other messages. A busy worker has the colour of the part that it waits for. Press a part, a link or a message to add faults of your own.",
                "灰点是别的消息。忙碌的工作线程，颜色与它在等的部件相同。按下部件、链路或消息，还可以自己加入故障。",
            ),
            sentences: account.sentences.into_iter().map(told).collect(),
            overview: incident
                .map(|incident| Callback::from(move |(lang, now, seek)| overview(incident, &drawn, now, seek, lang))),
        };
        Some(Self { incident, cell: judged, run: OpenedRun(cell(run)), host: Host::watching(script) })
    }

    fn verdict(&self, lang: Lang) -> String {
        let Some(incident) = self.incident else { return say!(lang, "An order is lost", "丢了一笔订单") };
        let name = incident.name(lang);
        match self.cell.reason {
            Some(_) => say!(lang, "{name}: failed", "{name}：未通过"),
            None => say!(lang, "{name}: passed", "{name}：通过"),
        }
    }
}

impl Controller {
    pub(super) fn watch_view(&self, ctx: &Context<Self>, watched: &Watched) -> Html {
        let (lang, choices) = (self.prefs.lang(), self.editor.choices);
        let why = watched.cell.explanation(choices, lang).filter(|_| watched.incident.is_some());
        let remark = watched.incident.and_then(|incident| incident.remark(choices, lang));
        let route = LessonRoute { course: enrolment::course(), ..LessonRoute::start(DESIGN) };
        html! {
            <>
                <div class="watching__head" key="head">
                    <button type="button" class="btn watching__back" data-role="back" onclick={ctx.link().callback(|_| Msg::Back)}>
                        { icon(Sign::Backward) }{ lang.pick("Back to my design", "回到我的设计") }
                    </button>
                    <div class="scorecard scorecard--tiles">{ self.cells(ctx, watched.incident) }</div>
                    <h1>{ watched.verdict(lang) }</h1>
                    if let Some(remark) = remark {
                        <p>{ remark }</p>
                    }
                    if let Some(why) = why {
                        <p>{ why }{ " " }{ watched.cell.reason.map(|reason| lesson_link(reason, choices, lang)) }</p>
                    }
                </div>
                <LessonPage key={self.runs_opened} {route} opened={watched.run.clone()} host={watched.host.clone()} />
            </>
        }
    }
}
