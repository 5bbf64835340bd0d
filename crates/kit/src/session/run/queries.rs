//! The queries that are needed only after the reader has acted. They are called through a table of function pointers in
//! the link codec's chunk, which keeps their code out of the first download.

use super::session::Session;
use crate::board::{Band, Partition};
use crate::scene::{Scene, Span};
use crate::session::api::history::Operation;
use crate::session::api::limits::LinkError;
use crate::session::api::views::{EventRow, FaultSpan, HandlerView, SpaceTime, Tally};
use crate::session::lesson::declarations::NodeView;
use crate::session::view::draw::Draw;
use crate::session::view::paths::{Paths, Route};
use crate::session::world::monitored::Passage;
use crate::session::world::trace::{AnyEvent, AnyRecord, RequestEnd};
use core::fmt;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, RecordId};

/// From when to when.
type Window = (Micros, Micros);

/// See the methods of these names in [`crate::session::Session`].
pub(super) struct Queries {
    pub handler: fn(&Session, Lang) -> Option<HandlerView>,
    pub space_time: fn(&Session, Micros, Micros, usize) -> SpaceTime,
    pub branch_space_time: fn(&Session, usize, Micros, Micros, usize) -> SpaceTime,
    pub history: fn(&Session, usize, Lang) -> Vec<Operation>,
    pub faults: fn(&Session, Micros, usize, Lang) -> Vec<FaultSpan>,
    pub spans: fn(&Session, Window, usize, Lang) -> Vec<Span>,
    pub adopt: fn(&mut Session, &str) -> Result<bool, LinkError>,
    pub partition: fn(&Session, &mut Scene, &[NodeId], Lang) -> Option<Partition>,
    pub fault_bands: fn(&Session, &[NodeId], Lang) -> Vec<Band>,
    pub count_periodic_answers: fn(&Session, &[Passage], &mut [bool]),
    pub route: Route,
    pub views: fn(&Session, Lang) -> Vec<NodeView>,
    pub why: fn(&Session, RecordId, Lang) -> Vec<EventRow>,
    pub tally: fn(&Session, &mut Tally),
    pub print_trace: fn(&Session, &mut dyn fmt::Write, Lang) -> fmt::Result,
}

pub(super) const QUERIES: Queries = Queries {
    handler: Session::handler_now,
    space_time: Session::space_time_now,
    branch_space_time: Session::branch_space_time_now,
    history: Session::history_now,
    faults: Session::faults_now,
    spans: Session::spans_now,
    adopt: Session::adopt_link,
    partition: Session::partition,
    fault_bands: Session::fault_bands,
    count_periodic_answers: Session::count_periodic_answers,
    route: Paths::between,
    views: Session::views_now,
    why: Session::causes,
    tally: Session::tally_now,
    print_trace: Session::print_trace_now,
};

impl Session {
    fn views_now(&self, lang: Lang) -> Vec<NodeView> {
        let world = &self.state.world;
        world
            .ids()
            .map(|id| world.inspect(id, lang))
            .chain(self.backdrop(lang).views)
            .chain(self.chart_view(lang))
            .collect()
    }

    fn handler_now(&self, lang: Lang) -> Option<HandlerView> {
        let step = self.state.at.steps.checked_sub(1)?;
        let trace = &*self.branch().trace;
        let step_records = trace.range(0, self.state.at.records).rev().take_while(|record| record.step == step);
        // A handler's trigger comes before its effects.
        let handled = |record: AnyRecord| Some((self.state.world.handler(trace, record.id)?, record.id));
        let (function, id) = step_records.filter_map(handled).last()?;
        let event = self.row(&trace.head(id)?, lang);
        Some(HandlerView { function, event })
    }

    fn space_time_now(&self, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        let here = (self.current, self.state.at.steps, self.now);
        SpaceTime {
            down: self.down_spans(here, (from, until)),
            ..self.draw(Lang::En).space_time(from, until, count_max)
        }
    }

    fn branch_space_time_now(&self, id: usize, from: Micros, until: Micros, count_max: usize) -> SpaceTime {
        let Some(branch) = self.branches.get(id) else {
            return SpaceTime::default();
        };
        let draw = Draw { trace: &*branch.trace, ..self.draw(Lang::En) };
        let end = (id, branch.steps, branch.known_until);
        SpaceTime {
            down: self.down_spans(end, (from, until)),
            ..draw.past(branch.trace.len(), (from, until), count_max)
        }
    }

    fn print_trace_now(&self, out: &mut dyn fmt::Write, lang: Lang) -> fmt::Result {
        for record in self.branch().trace.range(0, self.state.at.records) {
            let row = self.row(&record, lang);
            let cause = record.cause.map_or_else(String::new, |id| format!("  <- #{}", id.0));
            writeln!(out, "#{} @{} {}  {}{cause}", row.id.0, row.step, row.at, row.words)?;
        }
        Ok(())
    }

    /// See [`crate::session::Session::tally`].
    fn tally_now(&self, tally: &mut Tally) {
        let upto = self.state.at.records;
        let trace = &self.branch().trace;
        for record in trace.range(tally.records, upto) {
            match record.what {
                AnyEvent::Sent => {
                    tally.messages += 1;
                    tally.bytes += trace.bytes(record.id).unwrap_or(0) as u64;
                }
                AnyEvent::Invoked { .. } => tally.pending += 1,
                AnyEvent::Replied { is_answered, .. } => {
                    tally.pending = tally.pending.saturating_sub(1);
                    if is_answered {
                        tally.answers += 1;
                        tally.between_answers.add_event(record.at);
                    }
                    match trace.request_end(record.id) {
                        RequestEnd::Served => {
                            tally.served += 1;
                            tally.between_served.add_event(record.at);
                        }
                        RequestEnd::Fallback => tally.fallbacks += 1,
                        RequestEnd::Failed => tally.failed += 1,
                    }
                }
                _ => {}
            }
        }
        tally.records = upto;
    }
}
