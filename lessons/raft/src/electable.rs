//! What follows from the servers' logs for the next election, by the comparison that the voters use.

use crate::protocol::Log;

/// The indexes of the logs for which a majority could vote.
pub fn winners(logs: &[&Log]) -> Vec<usize> {
    let votes = |log: &Log| logs.iter().filter(|voter| voter.no_newer_than(log.last_index(), log.last_term())).count();
    (0..logs.len()).filter(|it| votes(logs[*it]) > logs.len() / 2).collect()
}

/// The length of the prefix that the logs of all possible [`winners`] share. Those entries survive any election.
pub fn kept(logs: &[&Log]) -> usize {
    let winners = winners(logs);
    let entries = logs[winners[0]].numbered();
    entries.take_while(|(index, entry)| winners.iter().all(|it| logs[*it].term_at(*index) == Some(entry.term))).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Entry;
    use engine::sim::NodeId;

    /// Question 2 of the Raft quiz in Ongaro's dissertation.
    #[test]
    fn five_entries_are_on_a_majority_but_only_two_are_safe() {
        let terms: [&[u64]; 5] = [&[1, 1, 2, 2, 2, 2, 4], &[1, 1, 1, 3], &[1, 1, 2, 2, 2], &[1], &[1, 1, 2, 2, 2, 2]];
        let logs = terms.map(|log| Log::new(log.iter().map(|term| Entry::no_op(*term, NodeId(0))).collect()));
        assert_eq!(winners(&logs.each_ref()), [0, 1, 4]);
        assert_eq!(kept(&logs.each_ref()), 2);
    }
}
