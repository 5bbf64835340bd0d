//! The shop's properties: no confirmed order is lost or charged twice, there is one primary, and the shop recovers.
//!
//! A property is checked only if the design has the mechanism that guarantees it, such as an idempotency key. With the
//! setting `strict`, a lost order or a double charge is a violation in any design.
//!
//! A monitor hits by returning a text. `unless` withdraws a guarantee once its assumption is broken, `regardless` still
//! reports whether it was violated, and `with_goal` keeps an earlier monitor for grading tasks. The *acting primary* is
//! the database whose table counts at present: D1, the promoted standby, or Raft's leader.

mod released;

use crate::DesignLesson as This;
use crate::protocol::{
    Design, Message, Node, Note, Orders, PRIMARY, Payment, STANDBY, Shop, Standby, USERS, is_order, table_to_be,
};
use crate::setup::{BROKEN, DRIFT_MAX_PPM, PARAMS};
use crate::state::{self, ShopWorld};
use engine::checks::{Monitor, Signal, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Input, Micros, Record, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance, Traffic};
use kit::{Setting, data_loss, find_in_notes, given, notes, progress_monitor, settles, stateful_note_monitor};

pub type Records<'a> = &'a [Record<Shop>];

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Shop>] = &[Service::of_stream("served", order_traffic)];
    const REQUEST_BYTES: usize = 20;
    const REQUEST_WORK: u64 = 10;
    #[rustfmt::skip]
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        crate::setup::WINNING,
        given![crate::setup::BOUNDED; "standby" = "raft", "backup" = "log"],
        given![crate::setup::BOUNDED; "standby" = "sync", "failover" = "on", "backup" = "snapshots", "retries" = "at-once"],
    ];
    const PROMISES: &'static [Promise] =
        &[Promise::new("kept", "No confirmed order is lost.", "已确认的订单不会丢失。")];

    /// With `strict`, the properties are demanded of designs that do not promise them.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        params.is_on(&PARAMS, "strict")
    }
    fn tolerance(world: &ShopWorld, _: Micros) -> Option<Tolerance<Shop>> {
        Some(crate::tolerance::declared(&world.protocol().design))
    }
    fn properties(params: &Params) -> Vec<Watch<Shop>> {
        let (design, is_strict) = (Self::protocol(params).design, params.is_on(&PARAMS, "strict"));
        let mut all = vec![orders_kept(is_strict), charged_once(design.has_key || is_strict)];
        all.extend(design.has_fencing.then(one_primary));
        all.extend(can_recover(&design).then(shop_recovers));
        all.extend(design.has_fallback.then(every_order_paid));
        all
    }

    /// Estimates the memory of queues, logs and timers, in units of 200 bytes. Each factor is the size of one item.
    fn weight(world: &ShopWorld) -> usize {
        let bytes = |slot: &engine::sim::Slot<Shop>| {
            let work = match &slot.node {
                Some(Node::Server(server)) => 12 * server.queue.len(),
                Some(Node::Database(database)) => 48 * database.work.len(),
                _ => 0,
            };
            work + 8 * slot.disk.log.len() + 40 * slot.disk.raft.log.entries().len() + 80 * slot.timers.len()
        };
        world.slots().iter().map(bytes).sum::<usize>() / 200
    }
}

/// The order that a step confirms to its user.
pub fn confirmed_order(records: Records) -> Option<u32> {
    find_in_notes(records, |_, note| match *note {
        Note::Ended { call, is_served: true } if is_order(call.request) => Some(call.request),
        _ => None,
    })
}

/// Why the shop no longer promises to keep its orders, from this step on.
fn broken_assumption(world: &ShopWorld, records: Records) -> Option<Text> {
    let design = &world.protocol().design;
    if design.has_failover && design.standby == Standby::Async {
        return Some(Text::new(
            "the primary confirms orders that the standby does not have yet.",
            "主库会确认备库还没有的订单。",
        ));
    }
    find_in_notes(records, |_, note| match note {
        Note::Deletes { .. } => Some(Text::new("somebody deleted the orders.", "有人删除了订单。")),
        Note::GoesAlone if design.has_failover => {
            Some(Text::new("the primary went on without its standby.", "主库不再等待备库，独自继续。"))
        }
        _ => None,
    })
}

/// Hits when the acting primary lacks a confirmed order. It keeps its own list of them, which no faulty disk can change.
#[derive(Clone, Default, Hash)]
pub struct LostOrder {
    confirmed: Orders,
    /// Whether it stops looking at the first [`broken_assumption`].
    heeds_assumptions: bool,
    is_assumption_broken: bool,
}

impl Monitor<Shop> for LostOrder {
    fn observe(&mut self, world: &ShopWorld, records: Records) -> Signal {
        self.is_assumption_broken =
            self.is_assumption_broken || self.heeds_assumptions && broken_assumption(world, records).is_some();
        let is_new = confirmed_order(records).is_some_and(|order| self.confirmed.insert(order));
        let is_table_replaced = notes(records)
            .any(|(_, note)| matches!(note, Note::TakesOver | Note::Elected { .. } | Note::Deletes { .. }));
        // The tables are compared only in steps that can lose an order.
        let may_lose_order = || is_new || is_table_replaced || data_loss(world, records).is_some();
        if self.is_assumption_broken || !may_lose_order() {
            return Signal::Quiet;
        }
        // Databases that have forgotten their terms can elect a leader whose term is not the highest. `state::kept`
        // goes by terms, so after a data loss the new leader's table is read directly, with its whole log applied.
        let elected = find_in_notes(records, |id, note| matches!(note, Note::Elected { .. }).then_some(id));
        let kept = match elected.filter(|_| world.last_data_loss().is_some()) {
            Some(leader) => table_to_be(state::disk(world, leader)),
            None => state::kept(world),
        };
        let lost = self.confirmed.without(&kept);
        lost.iter().next().map_or(Signal::Quiet, |order| {
            Signal::Hit(text!(
                "order {order} was confirmed, and the primary lacks it",
                "订单 {order} 已确认，主库里却没有"
            ))
        })
    }
}

fn orders_kept(is_strict: bool) -> Watch<Shop> {
    let name = Text::new("Orders are kept", "订单都在");
    let statement = Text::new("The primary has every confirmed order.", "主库里有每一笔已确认的订单。");
    let watch =
        Watch::always("kept", name, statement, LostOrder { heeds_assumptions: !is_strict, ..LostOrder::default() });
    if is_strict { watch } else { watch.unless(sometimes(broken_assumption)).regardless(LostOrder::default()) }
}

/// The order that a step charges.
fn charged_order(records: Records) -> Option<u32> {
    find_in_notes(records, |_, note| match *note {
        Note::Charges { order } | Note::ChargesAgain { order } => Some(order),
        _ => None,
    })
}

/// Hits when one order number is charged twice.
fn charged_again(charged: &mut Orders, _: &ShopWorld, records: Records) -> Option<Text> {
    let order = charged_order(records)?;
    (!charged.insert(order)).then(|| text!("order {order} was charged twice", "订单 {order} 被扣了两次款"))
}

/// The order that the users place in a step.
fn placed_order(records: Records) -> Option<u32> {
    let call = records.iter().find_map(|record| match &record.what {
        What::Sent { from, payload, .. } if *from == USERS => payload.call(),
        _ => None,
    })?;
    let is_network_duplicate = kit::inputs(records).any(|input| matches!(input, Input::Message(..)));
    (call.attempt == 1 && is_order(call.request) && !is_network_duplicate).then_some(call.request)
}

/// Whether an order from before this step may still reach the provider.
fn is_under_way(world: &ShopWorld, records: Records, order: u32) -> bool {
    let is_about = |message: &Message| message.call().is_some_and(|call| call.request == order);
    let holds = |id| {
        state::disk(world, id).orders.contains(order)
            || state::server(world, id).is_some_and(|server| {
                server.workers.keys().any(|call| call.request == order)
                    || server.queue.iter().any(|(call, _)| call.request == order)
            })
    };
    let is_before_step = |sent| sent < records[0].id;
    world.in_flight().values().any(|flight| is_before_step(flight.sent) && is_about(&flight.payload))
        || state::servers(world).into_iter().any(holds)
}

/// The charges so far. Users who have lost data give new orders the numbers of old ones.
#[derive(Clone, Default, Hash)]
struct Charges {
    /// The numbers whose latest order was charged.
    charged: Orders,
    may_reuse_numbers: bool,
    /// The numbers of unpaid orders that were under way when their number was reused. Each allows one more charge.
    owed: Vec<u32>,
}

/// Hits when one order is charged twice. Unlike [`charged_again`], it tells apart orders that share a number.
fn charged_twice(charges: &mut Charges, world: &ShopWorld, records: Records) -> Option<Text> {
    charges.may_reuse_numbers |= world.last_data_loss().is_some_and(|loss| loss.node == USERS);
    if charges.may_reuse_numbers
        && let Some(order) = placed_order(records)
    {
        if !charges.charged.contains(order) && is_under_way(world, records, order) {
            charges.owed.push(order);
        }
        charges.charged.remove(order);
    }
    let order = charged_order(records)?;
    if let Some(index) = charges.owed.iter().position(|owed| *owed == order) {
        charges.owed.remove(index);
        return None;
    }
    charged_again(&mut charges.charged, world, records)
}

fn charged_once(is_guaranteed: bool) -> Watch<Shop> {
    let name = Text::new("Charged once", "只扣一次款");
    let statement = Text::new("No order is charged twice.", "任何订单都不会被扣两次款。");
    if is_guaranteed {
        let watch = Watch::always("once", name, statement, kit::stateful_monitor(charged_twice));
        return watch.with_goal(released::once());
    }
    let no_key =
        |_: &ShopWorld, _: Records| Some(Text::new("this design has no idempotency key.", "这个设计没有幂等键。"));
    // Without a key, the guarantee is withdrawn from the first step, so its own monitor never hits.
    let watch = Watch::always("once", name, statement, sometimes(|_, _| None));
    watch.unless(sometimes(no_key)).regardless(kit::stateful_monitor(charged_twice))
}

fn excessive_drift(world: &ShopWorld, records: Records) -> Option<Text> {
    // Only an input can change the rate of a clock.
    kit::inputs(records).next()?;
    let mut clocks = [PRIMARY].into_iter().chain(world.protocol().design.monitor()).filter_map(|id| world.slot(id));
    let is_off = clocks.any(|slot| slot.clock.drift_ppm().abs() > DRIFT_MAX_PPM);
    is_off.then(|| {
        Text::new("a clock that times the lease ran more than 5 % fast or slow.", "给租约计时的时钟快慢超过了 5%。")
    })
}

fn two_primaries(world: &ShopWorld, _: Records) -> Option<Text> {
    let are_two = state::serves(world, STANDBY) && state::serves(world, PRIMARY);
    are_two.then(|| Text::new("D1 and D2 would both accept an order", "D1 和 D2 都会接受订单"))
}

fn one_primary() -> Watch<Shop> {
    let name = Text::new("One primary", "只有一个主库");
    let statement = Text::new("At most one database accepts orders at a time.", "同一时刻最多只有一个数据库接受订单。");
    let on_good_clocks = |has_drifted: &mut bool, world: &ShopWorld, records: Records| {
        *has_drifted |= excessive_drift(world, records).is_some();
        two_primaries(world, records).filter(|_| !*has_drifted)
    };
    let watch = Watch::always("one-primary", name, statement, kit::stateful_monitor(on_good_clocks));
    watch.unless(sometimes(excessive_drift)).regardless(sometimes(two_primaries))
}

/// An endless queue can stay full for ever, and a worker without a timeout can wait for ever.
pub fn can_recover(design: &Design) -> bool {
    design.is_queue_bounded && design.payment != Payment::Wait
}

/// For measuring availability: the result of the order that ends in this step, or else whether an order is open.
fn order_traffic(world: &ShopWorld, records: Records) -> Option<Traffic> {
    let ended = find_in_notes(records, |_, note| match *note {
        Note::Ended { call, is_served } if is_order(call.request) => Some(Traffic::ended(is_served)),
        _ => None,
    });
    let is_one_open = || state::users(world).is_some_and(|users| users.open.keys().any(|call| is_order(call.request)));
    ended.or_else(|| is_one_open().then_some(Traffic::Asked))
}

fn shop_recovers() -> Watch<Shop> {
    let name = Text::new("The shop recovers", "网店会恢复");
    let statement = Text::new("After the last fault, an order is confirmed.", "最后一次故障之后，会有订单得到确认。");
    let confirmation = |_: &ShopWorld, records: Records| {
        confirmed_order(records).map(|_| Text::new("an order was confirmed", "有订单得到确认"))
    };
    Watch::eventually("served", name, statement, progress_monitor(confirmation))
}

/// Hits while a confirmed order is unpaid. It keeps its own list of those confirmed, since the users may lose theirs.
/// They then give new orders the numbers of paid ones. `reused` holds such a number until it is charged again.
fn unpaid((confirmed, reused): &mut (Orders, Orders), world: &ShopWorld, records: Records) -> Option<Text> {
    if let Some(order) = placed_order(records)
        && state::charged(world).contains(order)
        && reused.insert(order)
    {
        confirmed.remove(order);
    }
    if let Some(order) = charged_order(records) {
        reused.remove(order);
    }
    if let Some(order) = confirmed_order(records) {
        confirmed.insert(order);
    }
    let is_one_unpaid =
        !confirmed.is_within(state::charged(world)) || reused.iter().any(|order| confirmed.contains(order));
    // `except_while` asks only whether this hits, so the text is empty.
    is_one_unpaid.then(|| Text::new("", ""))
}

fn every_order_paid() -> Watch<Shop> {
    let name = Text::new("Every order is paid", "每笔订单都扣了款");
    let statement = Text::new("Every confirmed order is charged in the end.", "每一笔已确认的订单最终都会扣款。");
    let is_paid = |world: &ShopWorld| state::confirmed(world).is_within(state::charged(world));
    Watch::eventually(
        "charged",
        name,
        statement,
        settles(Text::new("no confirmed order is unpaid", "没有未扣款的已确认订单"), is_paid),
    )
    .except_while(kit::stateful_monitor(unpaid))
}
