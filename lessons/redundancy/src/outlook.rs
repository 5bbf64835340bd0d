//! What the service can still do, given who works and who reaches whom.
//!
//! `Plant` is this lesson's `World`, and `plant` its configuration. `HOLLOW` and `STUCK` are hidden defects that stop a
//! module's results, and `OFF` disables its takeover.

use crate::parts::{Plant, count, is_active, lie, module};
use crate::protocol::{HOLLOW, OFF, STUCK, Variant};
use crate::protocol::{Node, Redundancy};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use engine::sim::{Record, What};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// Whether the front end could get results from a module.
fn is_useful(world: &Plant, id: NodeId) -> bool {
    let works = module(world, id).is_none_or(|it| !it.is_halted());
    works && !matches!(lie(world, id), HOLLOW | STUCK) && can_talk(world, id, world.protocol().front())
}

/// Whether a record brings a client the front end's answer that it was served.
pub fn is_client_served(world: &Plant, record: &Record<Redundancy>) -> bool {
    matches!(record.what, What::Delivered { to, .. } if matches!(world.node(to), Some(Node::Client(Some(true)))))
}

/// Says whether the front end, F, gets enough results. Then adds whether a client reaches it and, if modules
/// wear out, any module that cannot reach the repair workshop.
pub fn outlook(world: &Plant, lang: Lang) -> Outlook {
    let (plant, front) = (world.protocol(), world.protocol().front());
    let (useful, all, needed) = (count(world, is_useful), plant.modules, plant.needed);
    let mut sentence = match useful.checked_sub(needed) {
        _ if !is_awake(world, front) => {
            return Outlook::new(
                Some(front),
                say!(
                    lang,
                    "The front end is not running, so no request can be served, however many modules work.",
                    "前端没有运行，无论多少模块完好，都无法处理请求。"
                ),
            )
            .denying_if(true);
        }
        _ if plant.is_standby => standby(world, lang),
        margin => say!(
            lang,
            "F can get results from {useful} of {all} modules and needs {needed}, {}.",
            "F 能从 {all} 个模块中的 {useful} 个得到结果，需要 {needed} 个，{}。",
            match margin {
                None => say!(lang, "so it has too few", "已经不够"),
                Some(0) => say!(lang, "so it cannot lose another", "不能再少"),
                Some(more) => say!(lang, "so it can lose {more}", "还可以少 {more} 个"),
            }
        ),
    };
    let has_client = plant.clients().into_iter().any(|id| can_talk(world, id, front));
    sentence +=
        if has_client { "" } else { lang.pick(" No client can get an answer.", "客户端都得不到答复。") };
    if plant.wear.is_some()
        && let Some(id) = plant.module_ids().find(|id| is_awake(world, *id) && !can_talk(world, *id, plant.workshop()))
    {
        sentence += &match is_awake(world, plant.workshop()) {
            true => say!(lang, " M{id} is cut off from repairs.", "M{id} 与维修站失联。"),
            false => say!(lang, " No module can be repaired.", "模块都无法得到维修。"),
        };
    }
    Outlook::new(Some(front), sentence.clone())
        .resting_on(sentence)
        .promising_if(has_client && useful >= needed)
        .denying_if(!has_client)
}

/// Says who is active, how many spares could take over, and who misses the heartbeats.
fn standby(world: &Plant, lang: Lang) -> String {
    let plant = world.protocol();
    let active = plant.module_ids().find(|id| is_active(world, *id));
    let mut sentence = match (active, count(world, is_active)) {
        (None, _) => say!(lang, "No running module is active.", "运行中的模块里没有主用模块。"),
        (_, many @ 2..) => say!(lang, "{many} modules are active at once.", "{many} 个模块同时主用。"),
        (Some(id), _) if is_useful(world, id) => {
            say!(lang, "M{id} is active and can serve.", "M{id} 主用，能处理请求。")
        }
        (Some(id), _) => {
            say!(lang, "M{id} is active, but F cannot get its results.", "M{id} 主用，但 F 得不到它的结果。")
        }
    };
    let is_spare = |id| {
        !is_active(world, id)
            && is_useful(world, id)
            && lie(world, id) != OFF
            && !plant.variants.has(Variant::NeverPromotes)
    };
    sentence += &match plant.module_ids().filter(|id| is_spare(*id)).count() {
        0 => say!(lang, " No spare can take over and serve.", "没有备机能接管并处理请求。"),
        1 => say!(lang, " One spare can take over and serve.", "有 1 台备机能接管并处理请求。"),
        spares => say!(lang, " {spares} spares can take over and serve.", "有 {spares} 台备机能接管并处理请求。"),
    };
    if let Some(active) = active
        && let Some(id) = plant.module_ids().find(|id| is_awake(world, *id) && !can_deliver(world, active, *id))
    {
        sentence += &say!(lang, " M{id} cannot hear M{active}'s heartbeats.", "M{id} 收不到 M{active} 的心跳。");
    }
    sentence
}

/// The label of one side of a partition; `None` for a side that lacks the front end, but still reaches it.
pub fn side(world: &Plant, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (plant, useful) = (world.protocol(), count(world, is_useful));
    match nodes.contains(&plant.front()) {
        true if useful < plant.needed => {
            Some(say!(lang, "{useful} of {}: too few modules", "{useful}/{} 个模块：不够", plant.modules))
        }
        true => Some(say!(lang, "{useful} of {}: enough modules", "{useful}/{} 个模块：足够", plant.modules)),
        false if nodes.iter().any(|id| can_talk(world, *id, plant.front())) => None,
        false => Some(say!(lang, "no front end: no service", "没有前端：无法服务")),
    }
}
