//! The tasks: win each level with a design, and break designs that look safe. Also the runs that refute common mistakes
//! about spare servers, retries and standbys.

use crate::DesignLesson as This;
use crate::properties::{LostOrder, Records, confirmed_order};
use crate::protocol::{BALANCER, Note, Request, Shop, USERS};
use crate::scorecard::{Address, Choices, Level};
use crate::setup::{BOUNDED, FENCED, RETRYING, WINNING};
use crate::state::{self, ShopWorld};
use crate::story::is_storm;
use engine::checks::Monitor;
use engine::sim::Input;
use kit::session::{Refutation, StatedTask, Task};
use kit::{Memory, Setting, checklist, given, inputs, is_down, mistake, noted, task};

/// Settings that rule out ready-made runs as solutions: the scorecard's runs set `follow`, and the search's `strict`.
const OWN_RUN: &[Setting] = given!["crowd" = "on", "follow" = 0, "strict" = "off", "variant" = "none"];

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Shop>> {
    vec![
        task!("level-1", settings: [], level::<1>()),
        task!("level-2", settings: [], level::<2>()),
        task!("level-3", settings: [], level::<3>()),
        task!("level-4", settings: [], level::<4>()),
        task!("level-5", settings: [], level::<5>()),
        task!("level-6", settings: [], level::<6>()),
        task!("level-7", settings: [], level::<7>()),
        task!("level-8", settings: [], level::<8>()),
        task!("charged-twice", settings: [BOUNDED; "crowd" = "off", "variant" = "ignores-key"], breaks "once"),
        task!("one-crash", settings: [WINNING, OWN_RUN;], |world, _, it: InputCounts| {
            is_one_backend_down(world) => ("one node behind the balancer is down", "均衡器后面有一个节点宕机");
            it.faults == 1, impossible_if it.faults > 1 => ("the run has exactly one fault", "这次运行恰好有一个故障");
            state::serves_nobody(world) => ("the last 64 requests all failed", "最近 64 个请求全部失败");
        }),
        task!("lose-order", settings: [WINNING, OWN_RUN;], |world, step| {
            never deletes(step) || world.last_data_loss().is_some()
                => ("nothing was deleted, and no disk lost data", "没有删除订单，也没有磁盘丢失数据");
            loses_order(world, step) => ("the primary lacks a confirmed order", "主库缺少一笔已确认的订单");
        }),
        task!("build-fencing", settings: [FENCED; "rule" = "fencing", "variant" = "none"], |_, step| {
            confirmed_order(step).is_some() => ("an order is confirmed", "有订单得到确认");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Shop>> {
    vec![
        mistake!("spare-server", script: "spare-server", settings: ["servers" = 3],
            |world, _| state::served_percent(world).is_some_and(|it| it < 80)),
        mistake!("retries-help", script: "storm", settings: [RETRYING;], |world, _| is_storm(world)),
        mistake!("standby-keeps", script: "standby-keeps", settings: [BOUNDED; "standby" = "async", "failover" = "on"],
            LostOrder::default()),
    ]
}

#[derive(Clone, Hash, Default)]
struct InputCounts {
    faults: u32,
    submissions: u32,
}

impl Memory<Shop> for InputCounts {
    fn observe(&mut self, _: &ShopWorld, step: Records) {
        // An input is the first record of its step.
        self.faults += faults(&step[..1]);
        self.submissions += u32::from(submission(&step[..1]).is_some());
    }
}

/// The scorecard is computed here, so that grading needs nothing but the link. Only a run's first submission counts,
/// which bounds that work.
fn level<const NUMBER: u8>() -> impl Monitor<Shop> {
    checklist!(|_, step, it: InputCounts| {
        it.submissions == 1 && wins(step, NUMBER), impossible_if it.submissions > 0
            => ("the first design that is handed in wins the level", "提交的第一个设计通过本关");
    })
}

/// The level and the design that a step submits. The design is `None` if a value is out of range.
fn submission(step: Records) -> Option<(u8, Option<Choices>)> {
    let Input::Request(_, request) = inputs(step).next()? else { return None };
    let Request::Submit { level, choices } = request.read()? else { return None };
    Some((level, Choices::from_values(choices)))
}

fn wins(step: Records, number: u8) -> bool {
    let Some((level, Some(choices))) = submission(step) else { return false };
    level == number && Level::numbered(level).is_some_and(|level| level.is_won_by(choices))
}

/// Grades a design that is submitted for a brief, which is a level with a client's own targets. Briefs are not in
/// [`tasks`], since a new task there would change the marks of courses that set the whole lesson.
pub fn of_brief(input: &Input, step: u32) -> Option<StatedTask> {
    let Address { level, choices, .. } = Address::handed_in(input).filter(|it| it.level.brief().is_some())?;
    Some(StatedTask { id: level.task()?, solved: level.is_won_by(choices).then_some(step) })
}

fn faults(records: Records) -> u32 {
    inputs(records).filter(|input| input.is_fault() && !matches!(input, Input::Every(_))).count() as u32
}

/// Whether exactly one node is down, and users can still reach the shop.
fn is_one_backend_down(world: &ShopWorld) -> bool {
    let mut down = world.ids().filter(|id| is_down(world, *id));
    down.next().is_some_and(|id| id != USERS && id != BALANCER) && down.next().is_none()
}

fn deletes(records: Records) -> bool {
    noted(records, |_, note| matches!(note, Note::Deletes { .. }))
}

fn loses_order(world: &ShopWorld, records: Records) -> bool {
    let may_lose = confirmed_order(records).is_some() || noted(records, |_, note| *note == Note::TakesOver);
    may_lose && state::lost(world).count() > 0
}
