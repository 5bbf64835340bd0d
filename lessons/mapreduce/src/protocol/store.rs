//! The file store: a temporary file for each attempt, and a rename in one step (section 3.3).

use super::{Disk, File, Line, MapReduce, Message, Note, Task, Variant};
use engine::sim::{Cx, NodeId};

/// The first file of this reduce that `fits` accepts. If there is none, it creates one for the attempt `number`.
fn open(files: &mut Vec<File>, (reduce, number): (u8, u32), fits: impl Fn(&File) -> bool) -> &mut File {
    let index = files.iter().position(|it| it.reduce == reduce && fits(it)).unwrap_or_else(|| {
        files.push(File { reduce, number, lines: Vec::new(), is_renamed: false });
        files.len() - 1
    });
    &mut files[index]
}

impl MapReduce {
    /// Puts a line into the attempt's own file, unless it is there (section 3.3).
    pub(super) fn on_write(&self, disk: &mut Disk, reduce: u8, number: u32, line: Line, cx: &mut Cx<Self>) {
        let file = open(&mut disk.temporary, (reduce, number), |it| it.number == number);
        let Err(index) = file.lines.binary_search_by_key(&line.word, |it| it.word) else { return };
        file.lines.insert(index, line);
        cx.note(Note::Wrote(Task::Reduce(reduce), line));
        if self.variants.has(Variant::DirectWrite) {
            open(&mut disk.finals, (reduce, number), |_| true).lines.push(line);
        }
    }

    /// Puts a whole temporary file in the place of the final one (section 3.3).
    pub(super) fn on_rename(
        &self,
        disk: &mut Disk,
        from: NodeId,
        (reduce, number): (u8, u32),
        lines: u8,
        cx: &mut Cx<Self>,
    ) {
        let is_first = !disk.temporary.iter().any(|it| it.reduce == reduce && it.is_renamed);
        let file = open(&mut disk.temporary, (reduce, number), |it| it.number == number);
        // A write is missing. The worker repeats its writes and the rename at the next ping.
        if file.lines.len() < lines.into() {
            return;
        }
        if !file.is_renamed {
            file.is_renamed = true;
            let task = Task::Reduce(reduce);
            cx.note(if is_first { Note::Published(task) } else { Note::Republished(task) });
            if !self.variants.has(Variant::DirectWrite) {
                let replaces_earlier_file = !self.variants.has(Variant::FilePerAttempt);
                *open(&mut disk.finals, (reduce, number), |_| replaces_earlier_file) = file.clone();
            }
        }
        cx.send(from, Message::Renamed { number });
    }
}
