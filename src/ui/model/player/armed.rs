//! A fault that waits for the next message on a link. While one is armed, the run advances in such short stretches that no
//! message on that link can be both sent and delivered within one.
//!
//! Such a fault is *armed*, and the message that it will hit is *awaited*.

use super::RunPlayer;
use crate::session::Advance;
use crate::sim::{Latency, MessageId, Micros};
use crate::ui::model::command::{ArmedFault, Command};

/// The smallest step of virtual time. A message is last in flight one tick before it arrives.
const TICK: Micros = Micros(1);

/// How long a frame may look for the message.
const BUDGET_MS: f64 = 12.0;

/// The message that the armed fault will hit, and the last time at which it is still in flight.
fn awaited(player: &mut RunPlayer) -> Option<(MessageId, Micros)> {
    player.sandbox.armed_fault()?;
    let scene = player.run.borrow().scene(Micros::ZERO, player.lang);
    player.sandbox.awaited_message(&scene).map(|message| (message.id, message.leg.until_at - TICK))
}

/// Injects the fault if its message has travelled `min_ppm` millionths of the link's length, or is about to arrive. Returns
/// whether it did.
pub fn trigger(player: &mut RunPlayer, min_ppm: u32) -> bool {
    let due = awaited(player).filter(|(id, last_at)| {
        let run = player.run.borrow();
        run.on_its_way(*id).is_some_and(|ppm| ppm >= min_ppm || run.status().now >= *last_at)
    });
    let Some(fault) = due.and_then(|(id, _)| player.sandbox.trigger_armed_fault(id)) else { return false };
    // The learner gave this command earlier, so it does not end their way to a playground's outcome.
    let seeks_outcome = player.seeks_outcome;
    player.command(Command::Inject(vec![fault]));
    player.seeks_outcome = seeks_outcome;
    true
}

/// How far the run can go before a message could pass the armed fault.
pub fn safe_until(player: &mut RunPlayer) -> Micros {
    let Some(ArmedFault { from, to, .. }) = player.sandbox.armed_fault() else { return Micros::MAX };
    let awaited_until = awaited(player).map(|(_, last_at)| last_at);
    let run = player.run.borrow();
    let least_latency = |from, to| match run.link_settings(from, to).latency {
        Latency::Fixed(least) | Latency::Exponential(least, _) => least,
        Latency::Uniform(one, other) => one.min(other),
        Latency::Normal(..) => Micros::ZERO,
    };
    // If no message is awaited yet, the next event is the first that can send one. That message then stays in
    // flight for at least this long.
    let shortest_flight = least_latency(from, to).min(least_latency(to, from)) - TICK;
    awaited_until.or(run.status().next_at.map(|next_at| next_at + shortest_flight)).unwrap_or(Micros::MAX)
}

/// Runs up to `end`, but stops early once the message for an armed fault is in flight.
pub fn advance(player: &mut RunPlayer, end: Micros) -> Advance {
    let is_out_of_time = player.platform.budget(BUDGET_MS);
    loop {
        let stop = safe_until(player).min(end);
        let ended = (player.platform.advance)(&mut player.run.borrow_mut(), stop);
        if stop == end || ended != Advance::Reached || awaited(player).is_some() || is_out_of_time() {
            return ended;
        }
    }
}
