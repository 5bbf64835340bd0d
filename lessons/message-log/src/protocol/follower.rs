//! A follower: it copies the leader's log.

use super::{Disk, Entry, LogEnd, Message, MessageLog, Note, old};
use engine::sim::Cx;

impl MessageLog {
    pub(super) fn fetch(&self, disk: &Disk, is_periodic: bool, cx: &mut Cx<Self>) {
        if let Some(leader) = disk.view.leader {
            let disk_id = disk.id.filter(|_| !self.edition.has(old::DISK_UNNAMED));
            cx.send(leader, Message::Fetch { epoch: disk.view.epoch, end: disk.end(), is_periodic, disk_id });
        }
    }

    /// Appends the leader's records, unless they answer a fetch from another epoch or another end of the log.
    pub(super) fn on_records(
        &self,
        disk: &mut Disk,
        fetch: (u32, LogEnd),
        entries: &[Entry],
        watermark: u32,
        cx: &mut Cx<Self>,
    ) {
        if fetch != (disk.view.epoch, disk.end()) {
            return;
        }
        disk.log.extend(entries);
        disk.watermark = disk.watermark.max(watermark.min(disk.end().offset));
        if !entries.is_empty() {
            cx.note(Note::Copied { offset: disk.end().offset });
            self.fetch(disk, false, cx);
        }
    }

    /// Deletes the records that the leader cannot have, and asks again: the logs may part even earlier (section 3.2).
    pub(super) fn on_diverged(&self, disk: &mut Disk, fetch: (u32, LogEnd), limit: LogEnd, cx: &mut Cx<Self>) {
        if fetch == (disk.view.epoch, disk.end()) {
            self.truncate(disk, limit.offset.min(LogEnd::of_epoch(&disk.log, limit.epoch).offset), cx);
            self.fetch(disk, false, cx);
        }
    }

    pub(super) fn truncate(&self, disk: &mut Disk, kept: u32, cx: &mut Cx<Self>) {
        if kept < disk.end().offset {
            disk.log.truncate(kept as usize);
            disk.watermark = disk.watermark.min(kept);
            cx.note(Note::Truncated { kept });
        }
    }
}
