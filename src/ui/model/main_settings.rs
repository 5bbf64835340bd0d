//! The fields that *Set-up* shows before *More settings* is opened.
//!
//! The table is here, and not in the lessons, so that it stays out of their first downloads.

use crate::session::VARIANT;

/// How many fields are shown.
const SHOWN: usize = 5;

/// The keys of each lesson's most useful settings. A lesson without a row shows the first that it declares.
const MAIN: &[(&str, &str)] = &[
    ("foundations", "mode values tie timeout_ms latency_ms"),
    ("retry", "clients attempts timeout_ms backoff jitter"),
    ("heartbeat", "mode nodes interval_ms missed latency_ms"),
    ("redundancy", "mode nodes needed mtbf_s mttr_s"),
    ("load-balancing", "mode nodes policy rate check"),
    ("cache", "apps database_deletes lease_ms lifetime_ms latency_ms"),
    ("isolation", "story level clients idle_ms latency_ms"),
    ("consistent-hashing", "nodes scheme vnodes replicas load_percent"),
    ("monitoring", "mode nodes ask_ms slo for_ms"),
    ("tracing", "mode latency_ms database_ms percent workers"),
    ("logs-and-clocks", "mode nodes latency_ms bound_ms act_ms"),
    ("self-healing", "mode strategy max_r threshold base_ms"),
    ("dns-failover", "mode ttl_s probe_s fails app_cache"),
    ("primary-backup", "mode servers wait dead_pings latency_ms"),
    ("message-log", "brokers consumers min_insync timeout_ms latency_ms"),
    ("hdfs", "racks per_rack replication files recheck_s"),
    ("mapreduce", "workers backups backup_ms task_ms timeout_ms"),
    ("checkpoint-rollback", "mode nodes rate gap_ms policy"),
    ("locks", "mode workers ttl_ms fence check"),
    ("transactions", "mode nodes clients help latency_ms"),
    ("counters", "mode nodes gossip gossip_ms kind"),
    ("voting", "mode modules nodes generals m"),
    ("quorum-replication", "mode nodes r w repair"),
    ("shared-memory", "mode nodes clients fast wait"),
    ("design", "servers checks retries key standby"),
    ("broadcast", "order spread nodes latency_ms retry_ms"),
    ("consistency", "mode nodes own_writes monotonic_reads latency_ms"),
    // A task's hint asks for `pre_vote` and `check_quorum`.
    ("raft", "nodes pre_vote election_min_ms latency_ms check_quorum"),
    ("paxos", "mode nodes proposers backoff_ms latency_ms"),
    ("pbft", "nodes liars votes timeout_ms latency_ms"),
];

/// Chooses among the keys of a form's `fields`. Where a main setting does not apply to the run, the first other field
/// takes its place; the variant never does, since it has a tab of its own.
pub fn main_fields(lesson: &str, fields: &[&'static str]) -> Vec<&'static str> {
    // A fold would take as much room as the one field in it.
    if fields.len() <= SHOWN + 1 {
        return fields.to_vec();
    }
    let named = MAIN.iter().find(|(id, _)| *id == lesson).map_or("", |(_, keys)| keys);
    let is_named = |key: &&str| named.split(' ').any(|name| name == *key);
    let others = fields.iter().copied().filter(|key| !is_named(key) && *key != VARIANT);
    fields.iter().copied().filter(is_named).chain(others).take(SHOWN).collect()
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;
    use crate::lessons::find;

    #[test]
    fn each_row_names_five_settings_that_its_lesson_has() {
        for (lesson, keys) in MAIN {
            let params = find(lesson).unwrap_or_else(|| panic!("there is no lesson {lesson}")).params;
            let named = Vec::from_iter(keys.split(' '));
            let found = Vec::from_iter(params.iter().map(|spec| spec.key).filter(|key| named.contains(key)));
            assert_eq!((named.len(), found.len()), (SHOWN, SHOWN), "{lesson} has only {found:?} of {named:?}");
        }
    }

    #[test]
    fn other_fields_fill_the_places_that_the_named_ones_leave() {
        let fields = ["a", VARIANT, "b", "c", "d", "e", "nodes"];
        assert_eq!(main_fields("raft", &fields), ["nodes", "a", "b", "c", "d"]);
        assert_eq!(main_fields("a-new-lesson", &fields), ["a", "b", "c", "d", "e"]);
        assert_eq!(main_fields("raft", &fields[..6]), fields[..6]);
    }
}
