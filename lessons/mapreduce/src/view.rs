//! The picture: the coordinator and the file store above the workers.
//!
//! The job counts three distinct words. A map reads one line and leaves its output on its worker's disk, split into a
//! share for each of the two reduces. A reduce fetches its shares and writes a final file to the store.
//!
//! In the layout, `x` and `y` run from 0 at the stage's left and top to 1, and `box_rows` is the room for facts.

use crate::MapReduceLesson;
use crate::job::{disk, final_lines, job, worker, wrong_lines};
use crate::protocol::{COORDINATOR, Job, MapReduce, Running, STEPS, STORE, Task, Variant, Worker, line_of};
use crate::words::{chip, colour, counts, input, lines, number};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Column, Dot, Fact, Form, NodeKind, NodeTable, Pictogram, Piece, Spot, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture};
use kit::{can_talk, disk_row};

const COLUMNS: &[Column] = &[
    Column::fact("task", ("task", "任务")),
    Column::fact("detail", ("works on", "正在处理")),
    Column::fact("outputs", ("output", "输出")),
];

/// The workers' ids follow those of the coordinator and the store.
fn is_worker(id: NodeId) -> bool {
    id > STORE
}

impl Picture for MapReduceLesson {
    type Memo = ();

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let protocol = Self::protocol(params);
        let (worker_laptop_px, worker_phone_px) = if protocol.workers > 3 { (180.0, 90.0) } else { (200.0, 120.0) };
        let row = Spot::on_stage().x(0.0..=1.0).box_rows(3);
        vec![
            Zone::of(Form::Line, [COORDINATOR, STORE])
                .on_laptop(row.x(0.15..=0.85).y(0.02).box_width_px(240.0))
                .on_phone(row.y(0.02).box_width_px(180.0)),
            Zone::of(Form::Line, protocol.worker_ids())
                .on_laptop(row.y(1.0).box_width_px(worker_laptop_px))
                .on_phone(row.y(1.0).box_width_px(worker_phone_px)),
        ]
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        (Self::protocol(params).workers > 2).then_some(&const { NodeTable::ring(Pictogram::Worker, COLUMNS) })
    }
    fn kind(_: &World<MapReduce>, id: NodeId, lang: Lang) -> NodeKind {
        match id {
            COORDINATOR => NodeKind::new(Pictogram::Coordinator, lang.pick("Coordinator", "协调者")),
            STORE => NodeKind::new(Pictogram::Disk, lang.pick("File store", "文件存储")),
            _ => NodeKind::new(Pictogram::Worker, lang.pick("Worker", "工作节点")),
        }
    }
    fn name(_: &World<MapReduce>, id: NodeId) -> String {
        match id {
            COORDINATOR => "C".to_owned(),
            STORE => "F".to_owned(),
            _ => format!("W{}", number(id)),
        }
    }
    fn is_server(_: &World<MapReduce>, _: NodeId) -> bool {
        true
    }
    fn is_linked(_: &World<MapReduce>, a: NodeId, b: NodeId) -> bool {
        is_worker(a) || is_worker(b)
    }
    /// The label of the fault `Lie`, which in this lesson makes a worker a straggler.
    fn lying(lang: Lang) -> &'static str {
        lang.pick("10× slower", "慢 10 倍")
    }
    fn side(world: &World<MapReduce>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let worker = nodes.iter().find(|id| is_worker(**id))?;
        Some(match can_talk(world, *worker, COORDINATOR) {
            true => say!(lang, "gets tasks", "能领到任务"),
            false => say!(lang, "gets no tasks", "领不到任务"),
        })
    }
}

pub fn facts(world: &World<MapReduce>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    match id {
        COORDINATOR => coordinator_facts(world.protocol(), job(world).unwrap_or(&Job::default()), lang, facts),
        STORE => store_facts(world, lang, facts),
        _ => worker_facts(world, id, lang, facts),
    }
}

fn coordinator_facts(protocol: &MapReduce, job: &Job, lang: Lang, facts: &mut NodeFacts) {
    let share = |done: u8, all: u8| say!(lang, "{done} of {all}", "{done}/{all}");
    let rows = [
        ("maps", lang.pick("maps done", "已完成的 Map"), share(job.maps_done(), protocol.maps)),
        ("reduces", lang.pick("reduces done", "已完成的 Reduce"), share(job.reduces_done(), protocol.reduces)),
        ("words", lang.pick("words read", "已读单词数"), job.words.to_string()),
    ];
    for (id, label, value) in rows {
        facts.show_as(label, Fact::words(id, label, value).on_disk());
    }
    facts.inspect(|| [disk_row(lang.pick("attempts started", "已启动的尝试数"), job.started.len().to_string())]);
}

fn store_facts(world: &World<MapReduce>, lang: Lang, facts: &mut NodeFacts) {
    for (reduce, id, label) in
        [(0, "file-1", lang.pick("file 1", "文件 1")), (1, "file-2", lang.pick("file 2", "文件 2"))]
    {
        let piece = match final_lines(world, reduce) {
            None => Piece::Words(say!(lang, "none yet", "还没有")),
            Some(all) => {
                let words = if all.len() > 2 { say!(lang, "{} lines", "{} 行", all.len()) } else { lines(&all, lang) };
                if wrong_lines(world, reduce).is_some() { Piece::Bad(words) } else { Piece::Words(words) }
            }
        };
        facts.show_as(label, Fact::new(id, label, vec![piece]).on_disk());
    }
    if !world.protocol().variants.has(Variant::DirectWrite) {
        let (label, files) = (lang.pick("temporary files", "临时文件"), disk(world, STORE).temporary.iter());
        facts.show_as(
            label,
            Fact::words("temporary", label, files.filter(|it| !it.is_renamed).count().to_string()).on_disk(),
        );
    }
}

fn progress(id: NodeId, task: Task, running: Running, lang: Lang) -> Vec<Piece> {
    let dots = (0..STEPS).map(|step| Dot { of: id, tint: colour(task), filled: step < running.steps });
    let (words, tint) = chip(task, lang);
    vec![Piece::Chip(words, tint), Piece::Dots(dots.collect())]
}

/// A worker's task, the maps whose output it holds, a detail, and the counts of its latest output. If it runs a map and
/// a reduce at once, the reduce takes the row of the detail.
fn worker_facts(world: &World<MapReduce>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let idle = Worker::default();
    let worker = worker(world, id).unwrap_or(&idle);
    let map = worker.map.map(|it| progress(id, Task::Map(it.index), it, lang));
    let reduce = worker.reduce.map(|it| progress(id, Task::Reduce(it.index), it, lang));
    let fetched = worker.fetched.iter().flatten().count();
    let detail = match (worker.map, worker.reduce) {
        (Some(map), _) => input(line_of(map.index), lang),
        (None, Some(_)) => say!(lang, "fetched {fetched} of {}", "已拉取 {fetched}/{}", worker.fetched.len()),
        (None, None) => String::new(),
    };
    let mut tasks = map.into_iter().chain(reduce);
    let first_task = tasks.next().unwrap_or_else(|| vec![Piece::Words(say!(lang, "no task", "没有任务"))]);
    facts.show_as(lang.pick("task", "任务"), Fact::new("task", "", first_task));
    let mut maps: Vec<u8> = disk(world, id).outputs.iter().map(|it| it.map).collect();
    maps.sort_unstable();
    maps.dedup();
    let numbers = maps.iter().map(|map| (map + 1).to_string()).collect::<Vec<_>>().join(", ");
    let outputs = match maps[..] {
        [] => Piece::Words(say!(lang, "no output", "没有输出")),
        _ => Piece::Chip(say!(lang, "output {numbers}", "输出 {numbers}"), colour(Task::Map(0))),
    };
    facts.show_as(lang.pick("outputs of maps", "Map 的输出"), Fact::new("outputs", "", vec![outputs]).on_disk());
    if let Some(reduce_or_detail) = tasks.next().or((!detail.is_empty()).then(|| vec![Piece::Words(detail)])) {
        facts.show(Fact::new("detail", "", reduce_or_detail));
    }
    // The counts come last, so a full plate shows them only when a story's card points at them.
    let has_one_output = maps.len() == 1;
    if let Some(output) = disk(world, id).outputs.last().filter(|_| has_one_output || worker.reduce.is_some()) {
        let [first_share, second_share] = output.shares;
        let total_per_word = [0, 1, 2].map(|word: usize| first_share[word] + second_share[word]);
        let words = counts(total_per_word, lang);
        let words = if has_one_output { words } else { say!(lang, "{}: {words}", "{}：{words}", output.map + 1) };
        facts.show(Fact::words("counts", "", words));
    }
}
