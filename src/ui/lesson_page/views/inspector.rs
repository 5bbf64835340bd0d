//! Passes data to the inspector (*Look inside*). Only its container and close button are outside the chunk `panels`.

use super::{View, strip};
use crate::scene::Vital;
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::browser::chunks::{Chunk, Slot};
use crate::ui::inspector::history::{FAULTS_MAX, OPERATIONS_MAX};
use crate::ui::inspector::logs::{Setting, StateLogs};
use crate::ui::inspector::{Describe, Props, Queries};
use crate::ui::lesson_page::panels_chunk::{PANELS, Panels};
use crate::ui::model::command::Command;
use crate::ui::model::queries::{EventQuery, Window};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The exports of the chunk `panels`. Adding a field to [`Panels`] itself would break the public API.
pub struct Inside {
    pub panels: &'static Panels,
    contents: fn(&View) -> Html,
}

/// Filled by the chunk `panels`.
pub(in crate::ui) static INSIDE_SLOT: Slot<Inside> = Slot::new();

pub static INSIDE: Inside = Inside { panels: &PANELS, contents };

/// `None` while the inspector is closed.
pub fn inspector(view: &View) -> Option<Html> {
    view.player.panels().has_inspector().then(|| {
        html! {
            <div class="lesson__inspector">
                <button type="button" class="btn btn--quiet inside" onclick={view.send(Command::ToggleInspector)}>
                    { icon(Sign::Close) }{ view.strings.actions().inspector_close }
                </button>
                { INSIDE_SLOT.get().map_or_else(|| view.loading(&[Chunk::Panels]), |chunk| (chunk.contents)(view)) }
            </div>
        }
    })
}

fn contents(view: &View) -> Html {
    let View { player, snapshot, .. } = view;
    let run = player.run().borrow();
    let first_own_step = if player.is_free() { player.modes().shown().authorship.own_from } else { u32::MAX };
    let inspector = (PANELS.inspector)(Props {
        lesson: run.about().id,
        run: player.run_id().generation,
        revision: snapshot.revision,
        step: snapshot.status.step,
        now: snapshot.status.now,
        measured: player.panels().measure_requests(),
        nodes: snapshot.names.clone(),
        down: view.staging.scene.nodes.iter().filter(|node| node.vital == Vital::Down).map(|node| node.id).collect(),
        properties: snapshot.properties.clone(),
        branches: snapshot.branches.clone(),
        why: player.panels().causes().clone(),
        reasons: kit::session::reasons(&run, player.panels().causes(), first_own_step, view.lang),
        queries: view.queries.inspector.get_or_init(|| queries(view)).clone(),
        on: view.on.command.clone(),
    });
    let normal_size = Setting::Near;
    let context = StateLogs(strip::log_table(view, normal_size));
    html! { <ContextProvider<StateLogs> {context}>{ inspector }</ContextProvider<StateLogs>> }
}

/// A callback that reads from the run.
fn query<In, Out>(view: &View, read: impl Fn(&Session, In) -> Out + 'static) -> Callback<In, Out> {
    let run = view.player.run().clone();
    Callback::from(move |input| read(&run.borrow(), input))
}

/// What the inspector's tabs read from the run while they are open.
fn queries(view: &View) -> Queries {
    let lang = view.lang;
    let spans = query(view, move |run, window: Window| run.spans(window.from, window.until, window.count_max, lang));
    Queries {
        views: query(view, move |run, ()| run.views(lang)),
        events: query(view, move |run, it: EventQuery| run.events(it.before, it.count, it.node, &it.kinds, lang)),
        space_time: query(view, |run, Window { from, until, count_max, branch }| match branch {
            Some(id) => run.branch_space_time(id, from, until, count_max),
            None => run.space_time(from, until, count_max),
        }),
        spans: view.player.run().borrow().has_spans().then_some(spans),
        handler: query(view, move |run, ()| run.handler(lang)),
        lines: query(view, |run, ()| {
            let built = run.params().built(run.param_specs());
            built.iter().flat_map(|built| built.rule.lines).map(|line| line.variant_name()).collect()
        }),
        link: view.queries.link.clone(),
        tell: query(view, move |run, describe: Describe| describe(run, lang)),
        history: query(view, move |run, ()| {
            let operations = run.history(OPERATIONS_MAX, lang);
            let since = operations.first().map_or(Micros::ZERO, |operation| operation.invoked.at);
            (operations, run.faults(since, FAULTS_MAX, lang))
        }),
    }
}
