//! A worker runs maps and reduces.
//!
//! Each attempt at a task takes `STEPS` ticks of a timer. A map counts the words of one line, and splits the counts
//! into a *share* for each of the two reduces. A reduce fetches its share of every map from that map's *holder*, writes
//! the sums to a temporary file in the store, and has that file renamed. The three words are numbered from zero.

use super::{
    COORDINATOR, Counts, Disk, Line, MapReduce, Message, Note, Output, Running, STEPS, STORE, STRAGGLES, Task, Timer,
    Variant, Worker, line_of,
};
use engine::sim::{Cx, Micros, NodeId};

impl MapReduce {
    /// Begins an attempt, in the place of an older one.
    pub(super) fn on_run(
        &self,
        worker: &mut Worker,
        disk: &Disk,
        (task, number): (Task, u32),
        holders: &[Option<NodeId>],
        cx: &mut Cx<Self>,
    ) {
        let (slot, index) = match task {
            Task::Map(index) => (&mut worker.map, index),
            Task::Reduce(index) => (&mut worker.reduce, index),
        };
        if slot.is_some_and(|it| it.number >= number) {
            return;
        }
        *slot = Some(Running { index, number, steps: 0 });
        cx.note(Note::Began(task));
        if let Task::Map(_) = task {
            return self.work(Timer::Map, cx);
        }
        worker.fetched = vec![None; self.maps.into()];
        cx.disarm(Timer::Reduce);
        self.fetch(worker, disk, holders, cx);
    }

    fn work(&self, timer: Timer, cx: &mut Cx<Self>) {
        let slowdown = if cx.lie() == STRAGGLES { self.slowdown } else { 1 };
        cx.arm(timer, Micros(self.task_time.0 * slowdown / u64::from(STEPS)));
    }

    /// After its last step, a map leaves its output on this worker's disk (section 3.1).
    pub(super) fn step_map(&self, worker: &mut Worker, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Some(running) = &mut worker.map else { return };
        running.steps += 1;
        let Running { index: map, number, steps } = *running;
        if steps != STEPS {
            return self.work(Timer::Map, cx);
        }
        let mut shares = [Counts::default(); 2];
        for &word in line_of(map) {
            let reduce = match self.variants.has(Variant::RandomSplit) {
                true => cx.random().below(2) as usize,
                // The first reduce gets word 0, and the second the others.
                false => usize::from(word > 0),
            };
            shares[reduce][usize::from(word)] += 1;
        }
        disk.outputs.push(Output { map, number, shares });
        worker.map = None;
        cx.note(Note::Finished(Task::Map(map)));
        cx.send(COORDINATOR, Message::Done { task: Task::Map(map), number });
    }

    /// Answers a ping, and repeats what the reduce still waits for.
    pub(super) fn on_ping(
        &self,
        worker: &mut Worker,
        disk: &Disk,
        started: u32,
        holders: &[Option<NodeId>],
        cx: &mut Cx<Self>,
    ) {
        let running = worker.map.iter().chain(&worker.reduce).map(|it| it.number).collect();
        let outputs = disk.outputs.iter().map(|it| (it.map, it.number)).collect();
        cx.send(COORDINATOR, Message::Alive { started, running, outputs });
        match worker.reduce {
            // The reduce has done all its steps, so a write, the rename or its confirmation may have been lost.
            Some(running @ Running { steps: STEPS, .. }) => {
                worker.lines().for_each(|line| write(running, line, cx));
                rename(worker, running, cx);
            }
            _ => self.fetch(worker, disk, holders, cx),
        }
    }

    /// Asks for the counts that the reduce lacks.
    fn fetch(&self, worker: &mut Worker, disk: &Disk, holders: &[Option<NodeId>], cx: &mut Cx<Self>) {
        let Some(Running { index: reduce, .. }) = worker.reduce else { return };
        for (map, holder) in (0..).zip(holders) {
            match holder.filter(|_| worker.fetched[usize::from(map)].is_none()) {
                Some(holder) if holder != cx.me() => cx.send(holder, Message::Fetch { map, reduce }),
                Some(_) => {
                    // This worker is the holder itself.
                    if let Some(counts) = share(disk, map, reduce) {
                        self.on_counts(worker, map, reduce, counts, cx);
                    }
                }
                None => {}
            }
        }
    }

    /// Gives a reduce its share of an output (section 3.1).
    pub(super) fn on_fetch(&self, disk: &Disk, from: NodeId, map: u8, reduce: u8, cx: &mut Cx<Self>) {
        if let Some(counts) = share(disk, map, reduce) {
            cx.send(from, Message::Counts { map, reduce, counts });
        }
    }

    /// A reduce begins to work when it has the counts of every map (section 3.1).
    pub(super) fn on_counts(&self, worker: &mut Worker, map: u8, reduce: u8, counts: Counts, cx: &mut Cx<Self>) {
        if worker.reduce.is_none_or(|it| it.index != reduce) || worker.has_fetched_all() {
            return;
        }
        let known = &mut worker.fetched[usize::from(map)];
        if known.is_some() && self.variants.has(Variant::KeepsFirstCounts) {
            return;
        }
        if known.replace(counts).is_none() {
            cx.note(Note::Fetched(Task::Map(map)));
        }
        if worker.has_fetched_all() {
            self.work(Timer::Reduce, cx);
        }
    }

    /// From its second step on, a reduce writes a line in each. After the last it asks for the rename (section 3.3).
    pub(super) fn step_reduce(&self, worker: &mut Worker, cx: &mut Cx<Self>) {
        let Some(running) = &mut worker.reduce else { return };
        running.steps += 1;
        let running = *running;
        if let Some(line) = running.steps.checked_sub(2).and_then(|index| worker.lines().nth(index.into())) {
            write(running, line, cx);
        }
        match running.steps {
            STEPS => rename(worker, running, cx),
            _ => self.work(Timer::Reduce, cx),
        }
    }

    /// A reduce is done when its file is final.
    pub(super) fn on_renamed(&self, worker: &mut Worker, number: u32, cx: &mut Cx<Self>) {
        if let Some(running) = worker.reduce.take_if(|it| (it.number, it.steps) == (number, STEPS)) {
            let task = Task::Reduce(running.index);
            worker.fetched.clear();
            cx.note(Note::Finished(task));
            cx.send(COORDINATOR, Message::Done { task, number });
        }
    }
}

impl Worker {
    /// Whether its reduce has the counts of every map.
    pub fn has_fetched_all(&self) -> bool {
        self.fetched.iter().all(Option::is_some)
    }

    /// The result of its reduce.
    fn lines(&self) -> impl Iterator<Item = Line> {
        let sum = |word: u8| self.fetched.iter().flatten().map(|counts| counts[usize::from(word)]).sum();
        (0..3).map(move |word| Line { word, count: sum(word) }).filter(|line| line.count > 0)
    }
}

fn share(disk: &Disk, map: u8, reduce: u8) -> Option<Counts> {
    disk.outputs.iter().rfind(|it| it.map == map).map(|it| it.shares[usize::from(reduce)])
}

fn write(Running { index: reduce, number, .. }: Running, line: Line, cx: &mut Cx<MapReduce>) {
    cx.send(STORE, Message::Write { reduce, number, line });
}

fn rename(worker: &Worker, Running { index: reduce, number, .. }: Running, cx: &mut Cx<MapReduce>) {
    cx.send(STORE, Message::Rename { reduce, number, lines: worker.lines().count() as u8 });
}
