//! Registers MapReduce's three stories, says whether the job can go on, and holds the inputs and pins that the stories
//! share.

mod straggler;
mod twice;
mod undone;

use crate::job::{final_lines, has_ended, job};
use crate::protocol::{COORDINATOR, MapReduce, Message, Request, STORE, Task as Part};
use crate::words::lines;
use crate::{MapReduceLesson as This, experiment, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Lesson, Outlook, Params, Seen, Teaching};
use kit::{ask, can_talk, is_awake};

type Script = kit::session::story::Script<MapReduce>;
type Card = kit::session::story::Card<MapReduce>;

impl Teaching for This {
    kit::teaching!([undone, straggler, twice], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the silence that the coordinator allows", "协调者允许的沉默时间")
    }
    fn outlook(world: &World<MapReduce>, lang: Lang) -> Option<Outlook> {
        let (all, reach) = (world.protocol().workers, |to| {
            world.protocol().worker_ids().filter(|id| can_talk(world, *id, to)).count()
        });
        let sentence = match reach(COORDINATOR) {
            _ if has_ended(world) => {
                say!(lang, "The job has ended, so no task will be repeated.", "作业已经结束，不会再有任务重做。")
            }
            _ if !is_awake(world, COORDINATOR) => say!(
                lang,
                "The coordinator is not running, so it hands out no further task.",
                "协调者没有运行，不会再分派新的任务。"
            ),
            _ if reach(STORE) == 0 => say!(
                lang,
                "No worker reaches the file store, so no reduce can finish.",
                "没有工作节点能联系到文件存储，Reduce 无法完成。"
            ),
            some => say!(
                lang,
                "The coordinator reaches {some} of {all} workers.",
                "协调者能联系到 {all} 个工作节点中的 {some} 个。"
            ),
        };
        Some(Outlook::new(Some(COORDINATOR), sentence).denying_if(!is_awake(world, COORDINATOR)))
    }
    fn requests(_: &World<MapReduce>) -> Vec<(NodeId, Request)> {
        vec![(COORDINATOR, Request::Start)]
    }
}

/// The reduce that writes file 2, which the stories follow.
const SECOND_REDUCE: u8 = 1;

/// Whether the settings choose this story, and have the three workers that its sentences name.
fn is_chosen(params: &Params, story: i64) -> bool {
    params.get(This::PARAMS, "story") == story && This::protocol(params).workers == 3
}

fn start(world: &World<MapReduce>) -> Option<Input> {
    job(world).is_none().then(|| ask(COORDINATOR, &Request::Start))
}

fn workers(seen: &Seen<'_, MapReduce>) -> Vec<NodeId> {
    seen.world.protocol().worker_ids().collect()
}

/// The latest message that tells a worker to run this task.
fn run_message(seen: &Seen<'_, MapReduce>, wanted: Part) -> Option<Subject> {
    seen.message(|it| matches!(it.payload, Message::Run { task, .. } if *task == wanted))
}

fn rename(seen: &Seen<'_, MapReduce>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Rename { reduce: SECOND_REDUCE, .. }))
}

/// What a sentence points at if the reader's own faults have removed its usual subject.
fn coordinator(seen: &Seen<'_, MapReduce>) -> Option<Subject> {
    seen.node(COORDINATOR)
}

fn second_file(world: &World<MapReduce>, lang: Lang) -> String {
    match final_lines(world, SECOND_REDUCE) {
        Some(all) => say!(lang, "file 2: {}", "文件 2：{}", lines(&all, lang)),
        None => say!(lang, "no file 2 yet", "还没有文件 2"),
    }
}
