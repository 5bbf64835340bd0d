//! *Watch it happen*: prepares the run of a design in one incident for the stage. A `Cell` is the result of such a run.

use super::chart::overview;
use super::watch_stage::{Ownership, Props};
use crate::i18n::Text;
use crate::lessons::design::scorecard::{Cell, Incident, SEED, Targets, Trial};
use crate::ui::browser::chunks;
use crate::ui::model::design::editor::Editor;
use crate::ui::model::route::DESIGN;
use crate::ui::model::run::{OpenedRun, cell};
use std::rc::Rc;
use yew::prelude::*;

/// A run on the stage.
pub struct Watched {
    /// `None` for a run that the search found.
    pub incident: Option<Incident>,
    pub cell: Rc<Cell>,
    pub verdict: Verdict,
    pub stage: Props,
}

/// Which verdict is true of the run on the stage.
pub enum Verdict {
    /// The run is unchanged, so [`Watched::cell`] applies.
    Original,
    /// The reader has acted, and the run has not ended.
    Pending,
    /// The result of the run with the reader's acts.
    Own(Cell),
}

impl Watched {
    pub fn of_cell(editor: &Editor, incident: Incident, on_ownership: Callback<Ownership>) -> Option<Self> {
        let trial = editor.level.trial(editor.choices, incident, SEED);
        let cell = editor.fresh(incident).cloned().unwrap_or_else(|| trial.cell());
        Self::new(&trial, cell, Some(incident), on_ownership)
    }

    pub fn of_link(link: &str, on_ownership: Callback<Ownership>) -> Option<Self> {
        let trial = Trial::of_run(&*(chunks::opening(DESIGN)?.open_link)(link).ok()?);
        Self::new(&trial, trial.cell(), None, on_ownership)
    }

    fn new(trial: &Trial, result: Cell, incident: Option<Incident>, on_ownership: Callback<Ownership>) -> Option<Self> {
        let run = trial.session(chunks::opening(DESIGN)?, result.request)?;
        let (account, result) = (trial.account(&result), Rc::new(result));
        let request = account.request.unwrap_or(Text::new("the requests", "请求"));
        let chart_result = result.clone();
        // The lesson's lamps check the default targets, so a brief with other targets supplies its own lamps.
        let brief_result = (result.targets != Targets::default()).then(|| result.clone());
        let stage = Props {
            run: OpenedRun(cell(run)),
            heading: Text::made(format!("What happens to {}", request.en), format!("{} 的经过", request.zh)),
            on_ownership,
            lamps: brief_result.map(|cell| Callback::from(move |lang| super::rules::lamps(&cell, lang))),
            start: account.start,
            sentences: account.sentences.into(),
            overview: incident.map(|incident| {
                Callback::from(move |(lang, now, seek)| overview(incident, &chart_result, now, seek, lang))
            }),
        };
        Some(Self { incident, cell: result, verdict: Verdict::Original, stage })
    }

    /// Judges the reader's own run once it has ended.
    pub fn set_ownership(&mut self, ownership: Ownership) {
        self.verdict = match ownership {
            Ownership::Original => Verdict::Original,
            Ownership::Own => Verdict::Pending,
            Ownership::OwnEnded(_) => {
                Verdict::Own(Trial::of_run(&self.stage.run.0.borrow()).judged_by(self.cell.targets).cell())
            }
        };
    }
}
