//! The common actions, shown first in a menu as labelled icons.

use super::choices::ItemBuilder;
use super::words;
use crate::i18n::{Lang, Text, fill};
use crate::scene::{Scene, SceneLink, Vital};
use crate::session::Session;
use crate::sim::{Input, MessageFault, MessageId, NodeFault, NodeId, Payload};
use crate::strings::TrayStrings;

/// What lessons call the timer that starts an election, in English.
const ELECTION_TIMER: &str = "election timeout";

/// One usual act.
#[derive(Clone, PartialEq, Debug)]
pub struct Quick {
    /// The SVG path data of its icon, on a 24 × 24 grid.
    pub path: &'static str,
    /// A label of one or two words.
    pub label: String,
    /// A more detailed description; may be empty.
    pub hint: String,
    /// The inputs to inject into the world.
    pub inputs: Vec<Input>,
    /// Why the action is currently unavailable.
    pub refused: Option<String>,
}

impl Quick {
    pub(super) fn fires_timer(&self) -> bool {
        matches!(self.inputs[..], [Input::FireTimer(..)])
    }
}

const CRASH: &str = "M13 3.5 6 13.5h5.5l-.5 7 7-10h-5.5z";
const RESTART: &str = "M12 3.5v8M7.2 6.5a7 7 0 1 0 9.6 0";
const PAUSE: &str = "M8.5 6v12M15.5 6v12";
const RESUME: &str = "M8 5.5v13l10.5-6.5z";
const FASTER: &str = "M4.5 6.5v11l7-5.5zM12.5 6.5v11l7-5.5z";
pub(super) const PARTED: &str = "M3 12h5M16 12h5M8 7v10M16 7v10";
const JOINED: &str = "M3 12h18M8 8v8M16 8v8";
const CLOCK: &str = "M12 5a8 8 0 1 0 0 16 8 8 0 0 0 0-16M12 9v4l2.5 1.5M10 2.5h4";
const CUT_FORWARD: &str = "M3 12h10M9 8l4 4-4 4M17 6v12";
const CUT_BACKWARD: &str = "M21 12H11M15 8l-4 4 4 4M7 6v12";
const LOSE: &str = "M6.5 6.5l11 11M17.5 6.5l-11 11";
const TWICE: &str = "M9 9h10.5v10.5H9zM6 15H4.5V4.5H15V6";
const PIN: &str = "M12 14v6.5M8 3.5h8M9.5 3.5v6L7 14h10l-2.5-4.5v-6";

impl ItemBuilder<'_> {
    fn quick(&self, path: &'static str, label: &Text, hint: &Text, inputs: Vec<Input>) -> Quick {
        Quick {
            path,
            label: label.get(self.lang).to_owned(),
            hint: hint.get(self.lang).to_owned(),
            refused: self.refused(&inputs),
            inputs,
        }
    }
}

/// The usual acts on a node.
pub(super) fn of_node(builder: &ItemBuilder<'_>, scene: &Scene, id: NodeId) -> Vec<Quick> {
    let node = scene.nodes.iter().find(|node| node.id == id);
    let vital = node.map_or(Vital::Up, |node| node.vital);
    let fault = |fault| vec![Input::node(id, fault)];
    let power = match vital {
        Vital::Down => builder.quick(RESTART, &words::RESTART, &words::FROM_DISK, fault(NodeFault::Restart)),
        _ => builder.quick(CRASH, &words::CRASH, &words::KEEPS_DISK, fault(NodeFault::Crash)),
    };
    let pause = match vital {
        Vital::Paused => builder.quick(RESUME, &words::RESUME, &words::NOTHING, fault(NodeFault::Resume)),
        _ => builder.quick(PAUSE, &words::PAUSE, &words::LIKE_GC, fault(NodeFault::Pause)),
    };
    let cuts = scene.links.iter().filter(|link| (link.a == id || link.b == id) && (link.cut_ab || link.cut_ba));
    let heals: Vec<Input> = cuts.flat_map(|link| [Input::Heal(link.a, link.b), Input::Heal(link.b, link.a)]).collect();
    let reconnect = (!heals.is_empty()).then(|| builder.quick(JOINED, &words::RECONNECT, &words::NOTHING, heals));
    [power, pause].into_iter().chain(timer(builder, id)).chain(reconnect).collect()
}

/// The nodes to cut off together with `id`, including itself. If every client is linked to exactly one node (its home),
/// and not all of them to `id`, then the clients of `id` stay on its side.
pub(super) fn with_own_clients(run: &Session, scene: &Scene, id: NodeId) -> Vec<NodeId> {
    let home = |client: NodeId| {
        let mut links = scene.links.iter().filter(|link| link.a == client || link.b == client);
        let only = links.next().filter(|_| links.next().is_none())?;
        Some((client, if only.a == client { only.b } else { only.a }))
    };
    let clients = run.nodes().into_iter().filter(|(_, _, is_server)| !is_server);
    let homes: Vec<_> = clients.map(|(client, ..)| home(client)).collect::<Option<_>>().unwrap_or_default();
    let are_spread = homes.iter().any(|(_, home)| *home != id);
    let own = homes.iter().filter(|(_, home)| are_spread && *home == id);
    [id].into_iter().chain(own.map(|(client, _)| *client)).collect()
}

/// The election timer, or else the one that would fire first, with the label of the act that fires it.
pub(super) fn main_timer(builder: &ItemBuilder<'_>, id: NodeId) -> Option<(&'static Text, Payload)> {
    let timers = builder.session.timers(id, Lang::En).into_iter();
    let (_, name, timer) = timers.min_by_key(|(at, name, _)| (name != ELECTION_TIMER, *at))?;
    Some((if name == ELECTION_TIMER { &words::TIME_OUT } else { &words::FIRE }, timer))
}

fn timer(builder: &ItemBuilder<'_>, id: NodeId) -> Option<Quick> {
    let ((label, main), timers) = (main_timer(builder, id)?, builder.session.timers(id, builder.lang));
    let (_, hint, timer) = timers.into_iter().find(|(.., timer)| *timer == main)?;
    Some(Quick { hint, ..builder.quick(CLOCK, label, &words::NOTHING, vec![Input::FireTimer(id, timer)]) })
}

/// Cuts the direction that leaves `from`, or heals it if it is cut. The names are those of `link.a` and `link.b`.
fn one_way(link: &SceneLink, from: NodeId, (a, b): (&str, &str), lang: Lang) -> Quick {
    let (path, to, is_cut, names) = if from == link.a {
        (CUT_FORWARD, link.b, link.cut_ab, [a, b])
    } else {
        (CUT_BACKWARD, link.a, link.cut_ba, [b, a])
    };
    let (path, label, input) = match is_cut {
        true => (JOINED, TrayStrings::of(lang).heal_one_way, Input::Heal(from, to)),
        false => (path, words::CUT_ONE_WAY.get(lang), Input::Cut(from, to)),
    };
    Quick { path, label: fill(label, &names), hint: String::new(), inputs: vec![input], refused: None }
}

/// The usual acts on a link, whose ends have these names.
pub(super) fn of_link(builder: &ItemBuilder<'_>, link: &SceneLink, names: (&str, &str)) -> [Quick; 3] {
    let (a, b) = (link.a, link.b);
    let both = match link.cut_ab && link.cut_ba {
        true => builder.quick(JOINED, &words::HEAL, &words::CUT_BOTH, vec![Input::Heal(a, b), Input::Heal(b, a)]),
        false => builder.quick(PARTED, &words::CUT, &words::CUT_BOTH, vec![Input::Cut(a, b), Input::Cut(b, a)]),
    };
    [both, one_way(link, a, names, builder.lang), one_way(link, b, names, builder.lang)]
}

/// The usual acts on a message.
pub(super) fn of_message(builder: &ItemBuilder<'_>, id: MessageId) -> Vec<Quick> {
    let fault = |fault| vec![Input::Message(id, fault)];
    let release = fault(MessageFault::Release);
    let hold = match builder.session.check(&release[0]).is_ok() {
        true => builder.quick(RESUME, &words::RELEASE, &words::NOTHING, release),
        false => builder.quick(PIN, &words::HOLD, &words::HOLD_THERE, fault(MessageFault::Hold)),
    };
    vec![
        builder.quick(LOSE, &words::DROP, &words::NOTHING, fault(MessageFault::Drop)),
        hold,
        builder.quick(TWICE, &words::DUPLICATE, &words::NOTHING, fault(MessageFault::Duplicate)),
        builder.quick(FASTER, &words::DELIVER, &words::NOTHING, fault(MessageFault::DeliverNow)),
    ]
}
