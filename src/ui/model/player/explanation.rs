//! Explains the learner's run: its account, how things stand now (a `Report`), whether the lesson's guarantee still
//! holds, a playground's outcomes, and marks for the stage and the timeline.
//!
//! The account has *chapters*, each headed by an act, and their *lines* tell what followed. A playground's *suggestion*
//! is a prepared act, for which the lesson has its own sentences. Its *outcomes* are the results with and without the
//! safeguard.

use super::snapshot::set_if_changed;
use crate::i18n::{Lang, fill};
use crate::scene::{Scene, Vital};
use crate::session::Session;
use crate::sim::{MessageFault, Micros, NodeId};
use crate::strings::PlayStrings;
use crate::ui::model::command::ArmedFault;
use crate::ui::model::modes::Authorship;
use kit::board::{Flag, FlagKind, Marks, Remedy};
use kit::session::playground::{
    Player as Playground, PlaygroundView, PromiseView as GuaranteeView, promise as guarantee_of,
};
use kit::session::{Account, Chapter, Narration as ConsequenceSearch, Report};
use std::rc::Rc;

/// A screen reader is told at most so many major lines at once, the latest.
const SPOKEN_LINES_MAX: usize = 4;

/// Each refresh calls `select_act`, `find_consequences`, `update_contents` and `update_marks`, in order.
#[derive(Default)]
pub struct ActExplanation {
    /// The search for the last act's consequences, and which of the run's acts are the learner's.
    search: Option<(ConsequenceSearch, Authorship)>,
    /// A playground's own sentences for a suggested act. If it is set, `search` is `None`.
    suggestion_report: Option<Report>,
    /// The sentences that are shown. They come from `search` or `suggestion_report`.
    report: Option<Rc<Report>>,
    /// `None` while no act is explained.
    account: Option<Box<Account>>,
    chapters: Rc<[Rc<Chapter>]>,
    /// The nodes of the lines at whose moment the run stands, after a rewind.
    marked_nodes: Vec<NodeId>,
    guarantee: Option<GuaranteeView>,
    playground: Option<PlaygroundView>,
    /// The time of the playground's next planned act.
    planned_at: Option<Micros>,
    stage_marks: Rc<Marks>,
    timeline_flags: Rc<Vec<Flag>>,
    /// The nodes in the order in which the timeline should give them lanes.
    lane_nodes: Rc<Vec<NodeId>>,
}

impl ActExplanation {
    pub fn report(&self) -> Option<&Rc<Report>> {
        self.report.as_ref()
    }

    pub fn chapters(&self) -> &Rc<[Rc<Chapter>]> {
        &self.chapters
    }

    pub fn marked_nodes(&self) -> &[NodeId] {
        &self.marked_nodes
    }

    pub fn guarantee(&self) -> Option<&GuaranteeView> {
        self.guarantee.as_ref()
    }

    pub fn playground(&self) -> Option<&PlaygroundView> {
        self.playground.as_ref()
    }

    pub fn planned_at(&self) -> Option<Micros> {
        self.planned_at
    }

    pub fn stage_marks(&self) -> &Rc<Marks> {
        &self.stage_marks
    }

    pub fn timeline_flags(&self) -> &Rc<Vec<Flag>> {
        &self.timeline_flags
    }

    pub fn lane_nodes(&self) -> Option<&Rc<Vec<NodeId>>> {
        self.report.is_some().then_some(&self.lane_nodes)
    }

    /// Selects the last act that `authorship` covers. If that act is unchanged, the search keeps its progress.
    pub fn select_act(
        &mut self,
        run: &Session,
        authorship: Option<Authorship>,
        playground: Option<&mut Playground>,
        lang: Lang,
    ) {
        if let Some(playground) = playground {
            playground.update(run);
            self.suggestion_report = playground.explanation(run, lang);
        }
        self.read_account(run, authorship, lang);
        let previous = self.search.take().map(|(search, _)| search);
        let authorship = authorship.filter(|_| self.suggestion_report.is_none());
        self.search = authorship
            .and_then(|authorship| ConsequenceSearch::of(run, authorship.first_step, previous))
            .zip(authorship);
    }

    fn read_account(&mut self, run: &Session, authorship: Option<Authorship>, lang: Lang) {
        self.account = authorship.map(|authorship| {
            let mut account = self.account.take().unwrap_or_default();
            account.read(run, authorship.first_step, authorship.own_from, lang);
            if let Some(report) = &self.suggestion_report {
                account.summarise(run, &report.consequences);
            }
            account
        });
        set_if_changed(&mut self.chapters, self.account.as_mut().map_or_else(Vec::new, |it| it.chapters(run)));
        let status = run.status();
        let lines = self.chapters.last().into_iter().flat_map(|chapter| &chapter.lines);
        // `status.step` counts completed steps, so these are the lines of the step that has just run.
        let marked = lines.filter(|line| status.in_past && line.step + 1 == status.step);
        self.marked_nodes = marked.flat_map(|line| line.nodes.iter().copied()).collect();
    }

    /// Searches for consequences until time is up. Returns whether all are known.
    pub fn find_consequences(&mut self, run: &Session, is_out_of_time: &dyn Fn() -> bool) -> bool {
        self.search.as_mut().is_none_or(|(search, _)| search.work(run, is_out_of_time))
    }

    /// Updates the report, the guarantee, and the playground's view and next planned time.
    pub fn update_contents(&mut self, run: &Session, playground: Option<&Playground>, lang: Lang) {
        let found = self
            .search
            .as_ref()
            .map(|(it, authorship)| it.report(run, authorship.first_step, authorship.own_from, lang));
        let report = found.or(self.suggestion_report.take());

        self.playground = playground.map(|playground| playground.view(run, lang));
        self.planned_at = playground.and_then(|playground| playground.next_at(run));
        self.guarantee = report.as_ref().and_then(|_| guarantee_of(run, playground, lang));
        // A property may hold only because it exempts faulty nodes. Its exception says what went wrong on those.
        if let Some(guarantee) = &mut self.guarantee
            && let Some(exception) = run.properties().iter().find_map(|property| run.exception(property.id))
        {
            guarantee.words.extend([" ", exception.get(lang)]);
        }
        if self.report.as_deref() != report.as_ref() {
            self.report = report.map(Rc::new);
        }
    }

    /// The sentences that a screen reader should know now. Gauges change all the time, so they wait for a pause.
    pub fn spoken(&self, is_running: bool, lang: Lang) -> Vec<String> {
        let Some(report) = &self.report else { return Vec::new() };
        let mut spoken = spoken_events(report, self.chapters.last(), lang);
        let gauges = report.gauges.iter().filter(|_| !is_running);
        spoken.extend(gauges.chain(&report.ending).chain(&report.conclusion).cloned());
        spoken.extend(self.spoken_outcomes(lang));
        spoken
    }

    /// Updates the marks on the stage and the timeline. Pins, which show the sentences' numbers, are included only if
    /// the explanation `is_visible`. `remedies` are repair buttons; `armed` is a fault that awaits a message.
    pub fn update_marks(
        &mut self,
        scene: &Scene,
        is_visible: bool,
        remedies: Vec<Remedy>,
        armed: Option<ArmedFault>,
        lang: Lang,
    ) {
        let strings = PlayStrings::of(lang);
        let label = |fault| match fault {
            MessageFault::Delay(_) => strings.delay_next,
            MessageFault::Duplicate => strings.copy_next,
            _ => strings.drop_next,
        };
        let armed = armed.map(|it| (it.from, it.to, it.fault)).or_else(|| self.playground.as_ref()?.awaited);
        let armed = armed.map(|(from, to, fault)| (from, to, label(fault)));
        let sentences = self.report.iter().filter(|_| is_visible).flat_map(|report| &report.consequences);
        set_if_changed(&mut self.stage_marks, Marks { pins: sentences.map(|it| it.node).collect(), remedies, armed });
        let flags = self.report.iter().flat_map(|report| &report.flags);
        let flags = flags.filter(|flag| is_visible || flag.kind != FlagKind::Pin);
        set_if_changed(&mut self.timeline_flags, Vec::from_iter(flags.cloned()));
        if let Some(report) = &self.report {
            // By priority: the nodes that the act affected, leaders, crashed nodes, and then all. Repeats are
            // harmless.
            let mut nodes = report.touched.clone();
            nodes.extend(report.consequences.iter().filter_map(|consequence| consequence.node));
            let leaders = scene.nodes.iter().filter(|node| node.glance.crowned);
            nodes.extend(leaders.map(|node| node.id));
            nodes.extend(scene.nodes.iter().filter(|node| node.vital == Vital::Down).map(|node| node.id));
            nodes.extend(scene.nodes.iter().map(|node| node.id));
            set_if_changed(&mut self.lane_nodes, nodes);
        }
    }

    /// A playground's two outcomes as text for a screen reader. `None` until they are final (`is_settled`), or the run
    /// has shown what the last press causes (`is_resting`).
    fn spoken_outcomes(&self, lang: Lang) -> Option<String> {
        let view = self.playground.as_ref().filter(|view| view.is_settled || view.is_resting)?;
        let strings = PlayStrings::of(lang);
        let sentence = |side, outcome| fill(strings.side_outcome, &[&side_label(view, side, strings), outcome]);
        Some(view.outcomes.as_ref()?.iter().enumerate().map(|(side, it)| sentence(side, &it.words)).collect())
    }
}

/// The name of a playground's side (the run with or without the safeguard). A time is added if the outcome was measured
/// at another moment, or "so far" if the outcome is not final. It is final (`is_settled`) once the last act has had its
/// consequences, and looking ahead finds no further change.
pub fn side_label(view: &PlaygroundView, side: usize, strings: &PlayStrings) -> String {
    let name = &view.sides[side];
    match view.compared_at {
        Some(at) => fill(strings.side_at, &[name, &at.to_string()]),
        None if view.is_settled || view.horizon.is_none() => name.clone(),
        None => fill(strings.side_so_far, &[name]),
    }
}

/// The last act and its major events. A line that only counts repeats is left out.
fn spoken_events(report: &Report, chapter: Option<&Rc<Chapter>>, lang: Lang) -> Vec<String> {
    let mut spoken = Vec::from_iter(report.consequences.iter().map(|it| it.sentence.clone()));
    if let Some(chapter) = chapter.filter(|_| !report.is_suggested) {
        // Collect the latest lines first and the title last, and then reverse them into reading order.
        let major = chapter.lines.iter().rev().filter(|line| {
            let counts_repeats = line.records.len() > line.nodes.len().max(1);
            line.is_major && !counts_repeats
        });
        spoken.extend(major.take(SPOKEN_LINES_MAX).map(|line| line.sentence.clone()));
        spoken.push(chapter.title.clone() + lang.pick(".", "。"));
        spoken.reverse();
    }
    spoken
}
