//! The tasks on broadcast: make posts overtake each other, wait, go missing or appear twice. Also the runs that refute
//! common mistakes, such as that TCP's order is enough.

use crate::BroadcastLesson as This;
use crate::chats::{P1, P2, P3, chat, have_same_posts, held, is_over, overtaken};
use crate::protocol::{Broadcast, Entry, Kind, Note};
use engine::sim::{Record, World};
use kit::session::{Refutation, Task};
use kit::{is_down, mistake, noted, notes, task};

/// The posts shown in one step: the one that arrives, and the three held posts that it releases.
const ARRIVAL_AND_THREE_HELD: usize = 4;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Broadcast>> {
    vec![
        task!("overtake", settings: ["order" = "fifo", "spread" = "relay", "variant" = "none"], |world, step| {
            milestone once posts_answer(step)
                => ("a question is answered", "有问题得到了回答");
            shows_answer(step) && overtaken(world).is_some()
                => ("a member shows the answer before the question", "有成员先显示回答，后显示问题");
        }),
        task!("release", settings: ["order" = "causal", "variant" = "none"], |world, step| {
            milestone holds_back(world, 3) => ("a member holds back three posts", "有成员暂存了三个帖子");
            posts_shown(step) >= ARRIVAL_AND_THREE_HELD => ("one arrival releases three", "一个帖子到达，同时放行三个");
        }),
        task!("three-chats", settings: ["order" = "causal", "nodes" = 3, "variant" = "none"], |world, step| {
            all_orders_differ(world) => ("no two chats have the same order", "任意两份聊天记录的顺序都不同");
            !chat(world, P1).is_empty() && all_have_same_posts(world)
                => ("all three show the same posts", "三个成员显示的帖子相同");
            posts_shown(step) > 0 => ("both hold just after a post is shown", "某个帖子刚显示时，以上两条都成立");
        }),
        task!("stuck", settings: ["order" = "causal", "spread" = "retry", "variant" = "none"], |world, _| {
            holds_back(world, 1) => ("a member holds a post back", "有成员暂存着帖子");
            is_over(world)
                => ("all members run, and nothing is on its way or will be repeated", "所有成员都在运行，没有消息在途，也没有消息要重发");
        }),
        task!("left-out", settings: ["order" = "none", "spread" = "relay", "variant" = "no-relay"], |world, _| {
            !all_have_same_posts(world) => ("a member lacks a post that another shows", "有成员缺少别人已显示的帖子");
            is_over(world)
                => ("all members run, and nothing is on its way or will be repeated", "所有成员都在运行，没有消息在途，也没有消息要重发");
        }),
        task!("twice", settings: ["order" = "none", "spread" = "retry", "variant" = "seen-expires"], breaks "once"),
        task!("renumber", settings: ["order" = "fifo", "spread" = "retry", "variant" = "count-in-memory"], breaks "fifo"),
        task!("build-show", settings: ["rule" = "show", "order" = "causal", "variant" = "none"], |world, step| {
            world.ids().any(|id| is_down(world, id)) => ("a member is down", "有成员宕机");
            shows_anothers_post(step)
                => ("meanwhile, a member shows another's post", "此时有成员显示了别人的帖子");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Broadcast>> {
    vec![
        mistake!("tcp", script: "slow-link", settings: ["order" = "fifo"], solves "overtake"),
        mistake!("same-chat", script: "three-chats", settings: [], solves "three-chats"),
        mistake!("retry", script: "left-out", settings: ["order" = "none"], solves "left-out"),
    ]
}

fn is_answer(entry: &Entry) -> bool {
    matches!(entry.kind, Kind::Answer { .. })
}

fn posts_shown(step: &[Record<Broadcast>]) -> usize {
    notes(step).filter(|(_, note)| matches!(note, Note::Shown(_))).count()
}

/// Whether a member holds back at least so many posts.
fn holds_back(world: &World<Broadcast>, posts: usize) -> bool {
    world.ids().any(|id| held(world, id).len() >= posts)
}

fn all_have_same_posts(world: &World<Broadcast>) -> bool {
    world.ids().all(|id| have_same_posts(world, P1, id))
}

fn all_orders_differ(world: &World<Broadcast>) -> bool {
    // A chat that is only behind another has the same order.
    let differ = |(one, other)| chat(world, one).iter().zip(chat(world, other)).any(|it| it.0 != it.1);
    [(P1, P2), (P1, P3), (P2, P3)].into_iter().all(differ)
}

fn posts_answer(step: &[Record<Broadcast>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Posted(it) if is_answer(it)))
}

fn shows_answer(step: &[Record<Broadcast>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Shown(it) if is_answer(it)))
}

fn shows_anothers_post(step: &[Record<Broadcast>]) -> bool {
    noted(step, |id, note| matches!(note, Note::Shown(it) if it.author != id))
}
