//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn last_replica() -> impl Monitor<Hdfs> {
    hits_on(last_deleted)
}
