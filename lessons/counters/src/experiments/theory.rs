//! The formulas that predict the losses of last-writer-wins and the rounds of gossip.
//!
//! In a round of gossip, each replica calls one random peer. A replica is *informed* once it has the update. A push
//! spreads it if an informed replica calls an uninformed one, and a pull if an uninformed replica calls an informed
//! one.

use crate::protocol::Gossip;

/// The share of additions that last-writer-wins loses, at a mean of `load` additions per round.
pub fn lost_share(replicas: u16, load: f64) -> f64 {
    // An addition is lost if it is not the last of its round, and the last goes to another replica. Every round with
    // any addition has exactly one last addition, and the number of additions in a round is Poisson distributed.
    let chance_of_other_replica = 1.0 - 1.0 / f64::from(replicas);
    let chance_of_being_last = (1.0 - libm::exp(-load)) / load;
    chance_of_other_replica * (1.0 - chance_of_being_last)
}

/// The mean number of rounds of push or pull gossip. The plot also asks for fractional sizes, which are interpolated.
pub fn rounds(gossip: Gossip, replicas: f64) -> f64 {
    let whole = (replicas as usize).max(1);
    let fraction = replicas - whole as f64;
    (1.0 - fraction) * exact_rounds(gossip, whole) + fraction * exact_rounds(gossip, whole + 1)
}

/// Solves the Markov chain over the number of informed replicas, backwards from `n`.
fn exact_rounds(gossip: Gossip, n: usize) -> f64 {
    // For each number of informed replicas, the mean number of rounds that remain.
    let mut remaining = vec![0.0; n + 1];
    for informed in (1..n).rev() {
        let gains = gains(gossip, n, informed);
        let later: f64 = gains.iter().zip(&remaining[informed..]).map(|(chance, rounds)| chance * rounds).sum();
        // Solves `r = 1 + later + chance_of_no_gain * r`. `later` omits that last term, as its entry is still zero.
        let chance_of_no_gain = gains[0];
        remaining[informed] = (1.0 + later) / (1.0 - chance_of_no_gain);
    }
    remaining[1]
}

/// The probability that one round informs 0, 1, 2, … further replicas.
fn gains(gossip: Gossip, n: usize, informed: usize) -> Vec<f64> {
    let (pushes, uninformed) = (gossip == Gossip::Push, n - informed);
    let mut chances = vec![0.0; uninformed + 1];
    chances[0] = 1.0;
    let callers = if pushes { informed } else { uninformed };
    // Adds one call at a time. A useful call moves probability from `gained` to `gained + 1`. Going downwards keeps one
    // call from counting twice.
    for _ in 0..callers {
        for gained in (0..uninformed).rev() {
            let useful_peers = if pushes { uninformed - gained } else { informed };
            let success = chances[gained] * useful_peers as f64 / (n - 1) as f64;
            chances[gained] -= success;
            chances[gained + 1] += success;
        }
    }
    chances
}
