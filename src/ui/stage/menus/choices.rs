//! The acts that a menu offers, for each kind of thing.
//!
//! A [`Pick`] is the node, link or message whose menu is open. An [`Amount`] is a number field, whose `make` turns the
//! typed value into inputs. The simulator takes rates in parts per million (`ppm`), and the fields show percent.

use super::model::{Amount, Group, Item, Kind};
use super::quick::main_timer;
use super::words;
use crate::i18n::{Lang, Text};
use crate::scene::SceneNode;
use crate::session::{LieChoice, RequestChoice, Session, short};
use crate::sim::{DiskFault, Input, Latency, LinkChange, LinkTo, MessageFault, Micros, NodeFault, NodeId};
use crate::strings::Strings;
use crate::strings::values::input_error;
use crate::ui::model::requests::addressed_to;
use crate::ui::model::stage_tool::DELAY;
use crate::ui::stage::Pick;

const PPM_PER_PERCENT: u16 = 10_000;
const MINUTE_MS: i64 = 60_000;
const SKEW_MS_MAX: i64 = 10 * MINUTE_MS;

static SEND_HERE: Text = Text::new("Send a request here", "把请求发到这里");

/// Builds the items of the menu of `pick`. An item that the run would refuse now carries the reason.
pub(super) struct ItemBuilder<'a> {
    pub session: &'a Session,
    pub pick: Pick,
    pub lang: Lang,
}

impl ItemBuilder<'_> {
    fn act(&self, label: &Text, inputs: Vec<Input>) -> Item {
        self.labelled_act(label.get(self.lang).to_owned(), inputs)
    }

    pub(super) fn request(&self, choice: RequestChoice) -> Item {
        self.act(&choice.label, vec![Input::Request(choice.node, choice.request)])
    }

    fn labelled_act(&self, label: String, inputs: Vec<Input>) -> Item {
        let refused = self.refused(&inputs);
        Item { label, kind: Kind::Act(inputs), refused }
    }

    fn amount(&self, label: &Text, amount: Amount) -> Item {
        let refused = self.refused(&(amount.make)(self.pick, amount.value));
        let label = label.get(self.lang).to_owned();
        Item { label, kind: Kind::Amount(amount), refused }
    }

    /// Disables `item` with the reason `otherwise`, unless `possible`.
    fn only_if(&self, item: Item, possible: bool, otherwise: &Text) -> Item {
        let refused = item.refused.clone();
        let reason = || otherwise.get(self.lang).to_owned();
        Item { refused: refused.or_else(|| (!possible).then(reason)), ..item }
    }

    /// The reason for refusing the first input, if the run would refuse every one of them.
    pub(super) fn refused(&self, inputs: &[Input]) -> Option<String> {
        let errors = inputs.iter().map(|input| self.session.check(input).err());
        let errors: Option<Vec<_>> = errors.collect();
        let first = errors?.first().copied()?;
        Some(input_error(Strings::of(self.lang), first).to_owned())
    }
}

/// The actions specific to this node: the requests that it accepts or that name it, and the ways it can lie.
pub(super) fn own_groups(builder: &ItemBuilder<'_>, id: NodeId) -> Vec<Group> {
    let nodes = builder.session.nodes();
    let name = nodes.get(id.index()).map(|(_, name, _)| name.as_str());
    let (mut requests, others): (Vec<_>, Vec<_>) =
        builder.session.requests().into_iter().partition(|choice| choice.node == id);
    for choice in others {
        let words = builder.session.request_words(&choice.request).unwrap_or_default();
        // Several clients may offer the same request.
        let is_new = requests.iter().all(|known| known.request != choice.request);
        if is_new && words.split(' ').any(|word| Some(word) == name) {
            requests.push(choice);
        }
    }
    // Clients' requests can also be directed at this server. With several clients, each label names its
    // sender.
    let addressed_here = addressed_to(builder.session, name.unwrap_or_default());
    let has_one_client = addressed_here.iter().all(|choice| choice.node == addressed_here[0].node);
    let addressed_here = addressed_here.into_iter().map(|choice| {
        if has_one_client {
            return builder.request(choice);
        }
        let (_, client, _) = &nodes[choice.node.index()];
        let label = [client.as_str(), builder.lang.pick(": ", "："), choice.label.get(builder.lang)].concat();
        Item { label, ..builder.request(choice) }
    });
    vec![
        Group { title: &SEND_HERE, items: addressed_here.collect() },
        Group { title: &words::REQUESTS, items: requests.into_iter().map(|choice| builder.request(choice)).collect() },
        lie_group(builder, id),
    ]
}

/// A node's settings with their current values, its disk faults, and all timers but the main one (see `quick.rs`).
pub(super) fn node_groups(builder: &ItemBuilder<'_>, node: &SceneNode) -> Vec<Group> {
    let (id, now) = (node.id, builder.session.status().now);
    let (main, timers) = (main_timer(builder, id), builder.session.timers(id, builder.lang).into_iter());
    let timers =
        timers.filter(|(.., timer)| main.as_ref().is_none_or(|(_, main)| main != timer)).map(|(at, label, timer)| {
            builder.labelled_act(format!("{label} ({})", short(at - now)), vec![Input::FireTimer(id, timer)])
        });
    let drift_percent = i64::from(node.drift_ppm / i32::from(PPM_PER_PERCENT));
    let settings = vec![
        builder.amount(
            &words::SLOW_DOWN,
            Amount { unit: "ms", value: whole_ms(node.slow), min: 0, max: MINUTE_MS, make: slow },
        ),
        builder.amount(&words::SKEW, Amount { unit: "ms", value: 0, min: -SKEW_MS_MAX, max: SKEW_MS_MAX, make: skew }),
        // From a tenth of the true rate to ten times that rate.
        builder.amount(&words::DRIFT, Amount { unit: "%", value: drift_percent, min: -90, max: 900, make: drift }),
    ];
    vec![
        Group {
            title: &words::FAULTS,
            items: vec![builder.act(&words::WIPE, vec![Input::node(id, NodeFault::RestartWiped)])],
        },
        Group { title: &words::CLOCK, items: settings },
        disk_group(builder, id, node.disk_faulty),
        Group { title: &words::TIMERS, items: timers.collect() },
    ]
}

/// The actions on a disk; empty if nothing is stored on disk.
fn disk_group(builder: &ItemBuilder<'_>, id: NodeId, is_faulty: bool) -> Group {
    let act = |label: &Text, fault| builder.act(label, vec![Input::node(id, NodeFault::Disk(fault))]);
    let sound = act(&words::DISK_SOUND, DiskFault::Sound);
    // The run refuses a repair if the node has no disk.
    let has_disk = sound.refused.is_none();
    let items = vec![
        act(&words::DISK_LIES, DiskFault::Lies),
        act(&words::DISK_LOSES, DiskFault::Loses),
        act(&words::DISK_TEARS, DiskFault::Tears),
        builder.only_if(sound, is_faulty, &words::DISK_IS_SOUND),
    ];
    Group { title: &words::DISK, items: if has_disk { items } else { Vec::new() } }
}

fn lie_group(builder: &ItemBuilder<'_>, id: NodeId) -> Group {
    let lies = builder.session.lies(id).into_iter();
    let act = |choice: LieChoice| builder.act(&choice.label, vec![Input::node(id, NodeFault::Lie(choice.lie))]);
    Group { title: &words::LIES, items: lies.map(act).collect() }
}

/// A link's settings, with the values that it has from one node to the other. Their inputs set both directions.
pub(super) fn link_groups(builder: &ItemBuilder<'_>, from: NodeId, to: NodeId) -> Vec<Group> {
    let now = builder.session.link_settings(from, to);
    let percent = |ppm: u32, make| Amount {
        unit: "%",
        value: i64::from(ppm / u32::from(PPM_PER_PERCENT)),
        min: 0,
        max: 100,
        make,
    };
    let mean = kit::session::mean_latency(now.latency);
    vec![Group {
        title: &words::QUALITY,
        items: vec![
            builder.amount(
                &words::LATENCY,
                Amount { unit: "ms", value: whole_ms(mean), min: 0, max: MINUTE_MS, make: latency },
            ),
            builder.amount(&words::LOSS, percent(now.loss_ppm, loss)),
            builder.amount(&words::DUPLICATION, percent(now.duplication_ppm, duplication)),
            builder.amount(&words::REORDERING, percent(now.reordering_ppm, reordering)),
        ],
    }]
}

/// The act on a message that takes a number.
pub(super) fn message_groups(builder: &ItemBuilder<'_>) -> Vec<Group> {
    let later = Amount { unit: "ms", value: whole_ms(DELAY), min: 1, max: MINUTE_MS, make: delay };
    vec![Group { title: &words::FAULTS, items: vec![builder.amount(&words::DELAY, later)] }]
}

/// Rounds to the nearest millisecond.
fn whole_ms(span: Micros) -> i64 {
    i64::try_from((span.0 + 500) / 1_000).unwrap_or(i64::MAX)
}

fn node_inputs(pick: Pick, fault: NodeFault) -> Vec<Input> {
    match pick {
        Pick::Node(id) => vec![Input::node(id, fault)],
        Pick::Link(..) | Pick::Message(_) => Vec::new(),
    }
}

fn link_inputs(pick: Pick, change: LinkChange) -> Vec<Input> {
    match pick {
        Pick::Link(a, b) => vec![Input::Link(LinkTo::OneWay(a, b), change), Input::Link(LinkTo::OneWay(b, a), change)],
        Pick::Node(_) | Pick::Message(_) => Vec::new(),
    }
}

fn ms(value: i64) -> Micros {
    Micros::from_ms(u64::try_from(value).unwrap_or(0))
}

fn slow(pick: Pick, value: i64) -> Vec<Input> {
    node_inputs(pick, NodeFault::Slow(ms(value)))
}

fn skew(pick: Pick, value: i64) -> Vec<Input> {
    node_inputs(pick, NodeFault::Skew(value.saturating_mul(1_000)))
}

fn drift(pick: Pick, value: i64) -> Vec<Input> {
    let ppm = i32::try_from(value.saturating_mul(i64::from(PPM_PER_PERCENT))).unwrap_or(i32::MAX);
    node_inputs(pick, NodeFault::Drift(ppm))
}

fn latency(pick: Pick, value: i64) -> Vec<Input> {
    link_inputs(pick, LinkChange::Latency(Latency::Fixed(ms(value))))
}

/// Parts per million of a percentage.
pub fn ppm(percent: i64) -> u32 {
    u32::try_from(percent.clamp(0, 100) * i64::from(PPM_PER_PERCENT)).unwrap_or(0)
}

fn loss(pick: Pick, value: i64) -> Vec<Input> {
    link_inputs(pick, LinkChange::Loss(ppm(value)))
}

fn duplication(pick: Pick, value: i64) -> Vec<Input> {
    link_inputs(pick, LinkChange::Duplication(ppm(value)))
}

fn reordering(pick: Pick, value: i64) -> Vec<Input> {
    link_inputs(pick, LinkChange::Reordering(ppm(value)))
}

fn delay(pick: Pick, value: i64) -> Vec<Input> {
    match pick {
        Pick::Message(id) => vec![Input::Message(id, MessageFault::Delay(ms(value)))],
        Pick::Node(_) | Pick::Link(..) => Vec::new(),
    }
}
