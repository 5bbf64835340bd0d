//! Lists the stories on clock error and on the commit wait, and holds their shared helpers.

mod commit_wait;
mod wrong;

use crate::chart::Chart;
use crate::clocks::{is_time_server_wrong, runaway, server};
use crate::protocol::{CLIENT, ClockSync, Request, S1, S2, TIME};
use crate::{ClockSyncLesson as This, experiment, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching};
use kit::{ask, can_talk, each_asks, is_awake};

type Script = kit::session::story::Script<ClockSync>;
type Card = kit::session::story::Card<ClockSync>;

impl Teaching for This {
    kit::teaching!([wrong, commit_wait], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn outlook(world: &World<ClockSync>, lang: Lang) -> Option<Outlook> {
        let find = |is: &dyn Fn(NodeId) -> bool| world.protocol().server_ids().find(|id| is(*id));
        let (node, sentence) = if is_time_server_wrong(world) {
            (
                TIME,
                say!(lang, "T's clock is wrong, and no server here checks it.", "T 的时钟不准，而这里的服务器不检查。"),
            )
        } else if let Some(id) = runaway(world) {
            (
                id,
                say!(
                    lang,
                    "S{}'s clock drifts faster than its interval widens.",
                    "S{} 的时钟漂移得比区间变宽还快。",
                    id.0
                ),
            )
        } else if let Some(id) = find(&|id| !is_awake(world, id)) {
            (id, say!(lang, "S{} is not running, so it tells no time.", "S{} 没有运行，无法报时。", id.0))
        } else if let Some(id) = find(&|id| !can_talk(world, id, TIME)) {
            (
                id,
                say!(
                    lang,
                    "S{} cannot synchronise, so it cannot become more certain of the time.",
                    "S{} 无法同步，对时间的把握不会再提高。",
                    id.0
                ),
            )
        } else {
            (TIME, say!(lang, "Every server can reach T.", "每台服务器都能联系到 T。"))
        };
        Some(Outlook::new(Some(node), sentence))
    }
    fn requests(world: &World<ClockSync>) -> Vec<(NodeId, Request)> {
        match world.protocol().has_writes {
            true => {
                let writes = each_asks([CLIENT], [Request::Write(S1), Request::Write(S2)]);
                [writes, each_asks([S1, S2], [Request::Sync])].concat()
            }
            false => each_asks([S1], [Request::Sync, Request::Read]),
        }
    }
}

/// Sets the delay of one direction of a link, unless it is that already.
fn set_delay_ms(world: &World<ClockSync>, from: NodeId, to: NodeId, ms: u64) -> Option<Input> {
    let latency = Latency::Fixed(Micros::from_ms(ms));
    let input = Input::Link(LinkTo::OneWay(from, to), LinkChange::Latency(latency));
    (world.network().settings(from, to).latency != latency).then_some(input)
}

/// Lets a server ask for the time, unless it waits for a reply.
fn synchronise(world: &World<ClockSync>, id: NodeId) -> Option<Input> {
    server(world, id)?.asked_us.is_none().then(|| ask(id, &Request::Sync))
}

/// A pin on a part of a server's row in the chart, or on the server if that part is not drawn.
fn chart_pin(seen: &Seen<'_, ClockSync>, part: fn(&Chart, NodeId) -> Option<Subject>, id: NodeId) -> Option<Subject> {
    seen.once_card_reached(part(&Chart::new(seen.world), id).unwrap_or(Subject::node(id)))
}
