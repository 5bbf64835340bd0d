//! MapReduce's properties: the final files are right, each map's words are counted once, and the job ends.

use crate::MapReduceLesson as This;
use crate::job::{Step, W1, final_lines, has_ended, job, right_counts, wrong_lines};
use crate::protocol::{COORDINATOR, MapReduce, Request, Variant, line_of};
use crate::setup::{BROKEN, REDUCES};
use crate::words::{counts, lines};
use engine::checks::{Kind, Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, say, text};
use engine::sim::{Micros, NodeId, Random, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{PropertyRow, ask, bilingual, given, property, settles, wiped};

#[rustfmt::skip]
const RESULT: PropertyRow = ("result", Kind::Always, Text::new("Final files are right", "最终文件正确"), Text::new(
    "A final file is absent, or has exactly the counts that one machine would get.",
    "最终文件要么还不存在，要么与单机算出的计数完全相同。"));
#[rustfmt::skip]
const COUNTER: PropertyRow = ("counter", Kind::Always, Text::new("Each map counts once", "每个 Map 只算一次"), Text::new(
    "The coordinator's counter has the words of each map at most once.",
    "协调者的计数器里，每个 Map 的单词至多计入一次。"));
#[rustfmt::skip]
const ENDS: PropertyRow = ("ends", Kind::Eventually, Text::new("The job ends", "作业终会结束"), Text::new(
    "After the last fault, the job has ended, and the store has both final files.",
    "最后一次故障之后，作业会结束，文件存储里有两个最终文件。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[Promise::new(
        "result",
        "A final file is absent or exactly right, however often a task runs.",
        "无论任务运行几次，最终文件要么不存在，要么完全正确。",
    )];
    const REQUEST_BYTES: usize = 32;
    /// A lost disk can keep the job from ending, but makes no file wrong.
    const ASSUMES_DURABLE_DISKS: bool = false;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] =
        &[given!["workers" = 2, "backups" = "on", "backup_ms" = 500], given!["workers" = 4, "task_ms" = 200]];

    fn properties(_: &Params) -> Vec<Watch<MapReduce>> {
        let is_done = Text::new("The job has ended, and both files are there.", "作业已经结束，两个文件都在。");
        let has_files =
            |world: &World<MapReduce>| has_ended(world) && (0..REDUCES).all(|it| final_lines(world, it).is_some());
        vec![
            property(RESULT, sometimes(wrong_file)),
            property(COUNTER, sometimes(overcount)),
            property(ENDS, settles(is_done, has_files)),
        ]
    }

    /// The job starts at once, and workers lose their disks while it is likely to run.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let protocol = Self::protocol(params);
        let mut plan = vec![Planned { at: Micros::ZERO, input: ask(COORDINATOR, &Request::Start), undo_after: None }];
        for _ in 0..random.below(4) {
            let at = Micros(protocol.task_time.0 + random.below(protocol.task_time.0 * 2)).min(setting.faults_for);
            plan.extend(wiped(NodeId(W1.0 + random.below(protocol.workers.into()) as u16), at));
        }
        plan
    }

    fn tolerance(world: &World<MapReduce>, pace: Micros) -> Option<Tolerance<MapReduce>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

fn wrong_file(world: &World<MapReduce>, _: Step) -> Option<Text> {
    let (reduce, wrong) = (0..REDUCES).find_map(|reduce| Some((reduce, wrong_lines(world, reduce)?)))?;
    let is_random = world.protocol().variants.has(Variant::RandomSplit);
    Some(bilingual(|lang| {
        let (found, right) = (lines(&wrong, lang), counts(right_counts(), lang));
        match is_random {
            true => say!(
                lang,
                "The two files say “{found}”. The input has {right}.",
                "两个文件里是“{found}”，而输入中有{right}。"
            ),
            false => say!(
                lang,
                "File {} says “{found}”. The input has {right}.",
                "文件 {} 里是“{found}”，而输入中有{right}。",
                reduce + 1
            ),
        }
    }))
}

fn overcount(world: &World<MapReduce>, _: Step) -> Option<Text> {
    let job = job(world)?;
    let read: usize =
        (0..world.protocol().maps).filter(|it| job.counted.contains(it)).map(|it| line_of(it).len()).sum();
    (job.words as usize > read).then(|| {
        text!(
            "The counter says {}, but the finished maps have only {read} words.",
            "计数器是 {}，而完成过的 Map 只有 {read} 个单词。",
            job.words
        )
    })
}
