//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn lost_update() -> impl engine::checks::Monitor<Isolation> {
    sometimes(lost_update_by_stamps)
}
