//! Says which calls can still succeed, given which nodes run and which links work. The sentences are about calls that
//! are sent, so they stay true while a circuit breaker stops a client from sending any.

use crate::protocol::{BACKUP, OPERATOR, Retry, SERVICE};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Power, World};
use kit::session::Outlook;

/// Whether a node is neither down nor paused.
pub fn runs(world: &World<Retry>, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| slot.power == Power::Up)
}

/// How many of some nodes can call a target.
struct Callers {
    /// The number whose calls reach the target.
    heard: usize,
    /// The number that also get its replies.
    answered: usize,
}

fn callers(world: &World<Retry>, nodes: &[NodeId], target: NodeId) -> Callers {
    let (mut heard, mut answered) = (0, 0);
    for &id in nodes.iter().filter(|id| kit::can_deliver(world, **id, target)) {
        heard += 1;
        answered += usize::from(kit::can_deliver(world, target, id));
    }
    Callers { heard, answered }
}

/// A sentence on the service, then one each on the backup and the operator's log if a fault makes them matter.
pub fn outlook(world: &World<Retry>, lang: Lang) -> Outlook {
    let clients: Vec<NodeId> = world.protocol().client_ids().collect();
    let (all, any_client_runs) = (clients.len(), clients.iter().any(|id| runs(world, *id)));
    let service = callers(world, &clients, SERVICE);
    let mut sentence = match service {
        _ if world.node(SERVICE).is_none() => {
            say!(lang, "The service is down, and cannot charge or reply.", "服务已宕机，无法扣款或回复。")
        }
        _ if !runs(world, SERVICE) => {
            say!(lang, "The service is paused, and cannot charge or reply.", "服务已停顿，无法扣款或回复。")
        }
        _ if !any_client_runs => {
            say!(lang, "No client is running, so none can call the service.", "没有客户端在运行，谁也无法调用服务。")
        }
        Callers { heard: 0, .. } => say!(lang, "No client can reach the service.", "没有客户端能联系上服务。"),
        Callers { answered: 0, .. } => say!(
            lang,
            "The service can get calls and charge, but its replies cannot get back.",
            "服务能收到调用并扣款，但回复传不回去。"
        ),
        Callers { answered, .. } if answered == all => {
            say!(lang, "Calls can reach the service, and replies can get back.", "调用能到达服务，回复也能传回。")
        }
        Callers { answered, .. } => say!(
            lang,
            "{answered} of {all} clients can reach the service and get its replies.",
            "{all} 个客户端中有 {answered} 个能联系上服务并收到回复。"
        ),
    };
    let about_backup = match callers(world, &clients, BACKUP) {
        _ if !world.protocol().backup || !any_client_runs => "",
        Callers { heard: 0, .. } => lang.pick(" No payment can go to the backup.", "付款无法交给备用节点。"),
        Callers { answered: 0, .. } => {
            lang.pick(" The backup can store payments, but cannot confirm them.", "备用节点能暂存付款，但无法确认。")
        }
        _ if runs(world, SERVICE) && callers(world, &[BACKUP], SERVICE).answered == 0 => lang.pick(
            " The backup can store payments, but cannot talk with the service.",
            "备用节点能暂存付款，但无法与服务互通。",
        ),
        Callers { answered, .. } if answered < all => {
            lang.pick(" Only some clients can use the backup.", "只有部分客户端能使用备用节点。")
        }
        _ if service.answered < all => {
            lang.pick(" The backup can store payments for later.", "备用节点能暂存付款，留待以后。")
        }
        _ => "",
    };
    let is_log_unreachable = any_client_runs && callers(world, &clients, OPERATOR).heard == 0;
    sentence += about_backup;
    sentence +=
        if is_log_unreachable { lang.pick(" No failure can be logged.", "故障无法记入日志。") } else { "" };
    // The outlook points at the service, unless only the backup or the log has a problem.
    let serves_all = service.answered == all;
    let node = match serves_all {
        true if !about_backup.is_empty() => BACKUP,
        true if is_log_unreachable => OPERATOR,
        _ => SERVICE,
    };
    Outlook::new(Some(node), sentence).promising_if(service.answered > 0).denying_if(service.answered == 0)
}

/// Who can answer the running clients on one side of a partition.
pub fn side(world: &World<Retry>, nodes: &[NodeId], lang: Lang) -> Option<&'static str> {
    let mut clients = nodes.to_vec();
    clients.retain(|id| world.protocol().is_client(*id) && runs(world, *id));
    let answers = |id| callers(world, &clients, id).answered > 0;
    let (en, zh) = if answers(SERVICE) {
        ("the service can answer", "服务能答复")
    } else if world.protocol().backup && answers(BACKUP) {
        ("only the backup can answer", "只有备用节点能答复")
    } else {
        ("no call can be answered", "调用得不到答复")
    };
    (!clients.is_empty()).then(|| lang.pick(en, zh))
}
