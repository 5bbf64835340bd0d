//! *Watch it happen*: the run of a cell, on the lesson's stage.

use super::chart::overview;
use crate::i18n::Text;
use crate::lessons::design::scorecard::{Cell, Incident, SEED, Sentence, Targets, Trial};
use crate::ui::browser::chunks;
use crate::ui::lesson_page::hosted::Host;
use crate::ui::lesson_page::watching::{Comment, Commentary, Standing};
use crate::ui::lesson_page::{OpenedRun, cell};
use crate::ui::model::design::editor::Editor;
use crate::ui::model::route::DESIGN;
use std::rc::Rc;
use yew::prelude::*;

/// A run on the stage.
pub struct Watched {
    /// `None` for a run that the search found.
    pub incident: Option<Incident>,
    pub cell: Rc<Cell>,
    pub verdict: Verdict,
    pub run: OpenedRun,
    pub host: Host,
}

/// Which verdict is true of the run on the stage.
pub enum Verdict {
    /// That of its cell.
    Original,
    /// The reader has acted, and the run has not ended.
    Pending,
    Own(Cell),
}

impl Watched {
    pub fn of_cell(editor: &Editor, incident: Incident, on_standing: Callback<Standing>) -> Option<Self> {
        let trial = editor.level.trial(editor.choices, incident, SEED);
        let cell = editor.fresh(incident).cloned().unwrap_or_else(|| trial.cell());
        Self::new(&trial, cell, Some(incident), on_standing)
    }

    pub fn of_link(link: &str, on_standing: Callback<Standing>) -> Option<Self> {
        let trial = Trial::of_run(&*(chunks::opening(DESIGN)?.open_link)(link).ok()?);
        Self::new(&trial, trial.cell(), None, on_standing)
    }

    fn new(trial: &Trial, judged: Cell, incident: Option<Incident>, on_standing: Callback<Standing>) -> Option<Self> {
        let run = trial.session(chunks::opening(DESIGN)?, judged.request)?;
        let (account, judged) = (trial.account(&judged), Rc::new(judged));
        let request = account.request.unwrap_or(Text::new("the requests", "请求"));
        let told = |Sentence { step, at, node, words }| Comment { step, at, node, words };
        let drawn = judged.clone();
        // The lesson's own lamps know only the targets of the levels.
        let of_brief = (judged.targets != Targets::default()).then(|| judged.clone());
        let commentary = Commentary {
            heading: Text::made(format!("What happens to {}", request.en), format!("{} 的经过", request.zh)),
            on_standing,
            lamps: of_brief.map(|cell| Callback::from(move |lang| super::rules::lamps(&cell, lang))),
            start: account.start,
            legend: Text::new(
                "Grey dots are other messages, and each brick is a request in a queue. A busy worker has the colour of the part that it waits for. Press a part, a link or a message to add faults of your own.",
                "灰点是别的消息，每块砖是一个排队的请求。忙碌的工作线程，颜色与它在等的部件相同。按下部件、链路或消息，还可以自己加入故障。",
            ),
            sentences: account.sentences.into_iter().map(told).collect(),
            overview: incident
                .map(|incident| Callback::from(move |(lang, now, seek)| overview(incident, &drawn, now, seek, lang))),
        };
        let host = Host::watching(commentary, &*run);
        Some(Self { incident, cell: judged, verdict: Verdict::Original, run: OpenedRun(cell(run)), host })
    }

    /// Judges the reader's own run once it has ended.
    pub fn set_standing(&mut self, standing: Standing) {
        self.verdict = match standing {
            Standing::Original => Verdict::Original,
            Standing::Own => Verdict::Pending,
            Standing::OwnEnded(_) => {
                Verdict::Own(Trial::of_run(&**self.run.0.borrow()).judged_by(self.cell.targets).cell())
            }
        };
    }
}
