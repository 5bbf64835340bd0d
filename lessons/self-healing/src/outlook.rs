//! What can still be repaired, given who runs and who reaches whom.
//!
//! The designs (`Mode`) are a supervision tree; a kubelet that probes and restarts workers, which need a database and
//! serve behind a balancer; and reconciliation, where controllers write a plan to a store and hosts read it through
//! caches. Workers and hosts have the lowest ids. `System` is this lesson's `World`, and `healing` its configuration.
//!
//! In the sentences, K is the kubelet and B the balancer. `can_deliver` needs a link in one direction, and `can_talk`
//! in both.

use crate::parts::{FIRST, NO_BUG, ROOT, SECOND, System, hosts, in_service, is_in, is_root_down, name};
use crate::protocol::{CACHES, CONTROLLERS, Mode, Phase, STORE};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::session::{Gauge, Outlook};
use kit::{can_deliver, can_talk, is_awake, is_down, joined};

/// The most sentences that fit on a phone.
const SENTENCES_MAX: usize = 3;
/// A sentence about more nodes gives their number instead of their names.
const NAMES_MAX: usize = 6;

/// Lists what cannot be repaired now, worst first, or says that everything can be.
pub fn outlook(world: &System, lang: Lang) -> Outlook {
    let (healing, mut found, mut pin) = (world.protocol(), Vec::new(), None);
    // Adds the sentence if any node satisfies `is_affected`. The names of those nodes replace the `@`.
    let mut report = |en, zh, is_affected: &dyn Fn(NodeId) -> bool| {
        let ids: Vec<NodeId> = world.ids().filter(|id| is_affected(*id)).collect();
        let names = match ids.len() {
            0 => return,
            1..=NAMES_MAX => joined(ids.iter().map(|id| name(world, *id)), lang.pick(", ", "、")),
            count => count.to_string() + lang.pick(" nodes", " 个节点"),
        };
        pin = pin.or(Some(ids[0]));
        found.push(str::replace(lang.pick(en, zh), '@', &names));
    };
    let is_orphan = |id| healing.parent(id).is_some_and(|parent| !can_talk(world, parent, id));
    let worker_cannot_reach =
        |id: NodeId, other| id.0 < healing.workers && is_awake(world, id) && !can_talk(world, id, other);
    // Each arm reports its problems, and yields the sentence to show if there are none.
    let (en, zh) = match healing.mode {
        Mode::Supervisor => {
            report("@ has given up, and only a person can start it.", "@ 已放弃，只能由人来启动。", &|id| {
                id == ROOT && is_root_down(world)
            });
            report(
                "The whole machine is down at @. Supervisors restart only processes, so you must restart it.",
                "@ 整台机器宕机了。监督者只能重启进程，机器要由你来重启。",
                &|id| is_down(world, id),
            );
            report(
                "No supervisor can see or repair an exit at @.",
                "监督者无法发现并修复 @ 的退出。",
                &|id| is_orphan(id) && !is_down(world, id),
            );
            report("@ cannot get an answer from W1.", "@ 得不到 W1 的答复。", &|id| {
                id == SECOND && worker_cannot_reach(id, FIRST)
            });
            ("Every supervisor reaches its children, and can restart them.", "每个监督者都能联系并重启自己的子进程。")
        }
        Mode::Probes => {
            let (kubelet, balancer) = (healing.kubelet(), healing.balancer());
            report(
                "The whole machine is down at @. K restarts only processes, so you must restart it.",
                "@ 整台机器宕机了。K 只能重启进程，机器要由你来重启。",
                &|id| id.0 < healing.workers && is_down(world, id),
            );
            report("K cannot check or restart @.", "K 无法检查或重启 @。", &|id| {
                is_orphan(id) && !is_down(world, id)
            });
            report(
                "Without the database, @ cannot start or stay ready.",
                "连不上数据库，@ 无法启动或保持就绪。",
                &|id| worker_cannot_reach(id, healing.database()),
            );
            report("@ cannot learn which workers are ready.", "@ 无法得知哪些进程就绪。", &|id| {
                id == balancer && !can_deliver(world, kubelet, id)
            });
            report("B cannot get an answer from @.", "B 得不到 @ 的答复。", &|id| {
                worker_cannot_reach(id, balancer)
            });
            (
                "K can check and restart every worker, and each reaches the database.",
                "K 能检查并重启每个进程，各进程也都连得上数据库。",
            )
        }
        Mode::Reconcile => {
            let is_host = |id: NodeId| id < STORE;
            let gets_snapshots = |cache, id| can_deliver(world, STORE, cache) && can_deliver(world, cache, id);
            report("@ cannot get new plans.", "@ 收不到新计划。", &|id| {
                is_host(id)
                    && is_awake(world, id)
                    && hosts(world).any(|(host, it)| host == id && !gets_snapshots(it.cache, id))
            });
            report(
                "The store cannot hear from @, or know what still runs there.",
                "存储收不到 @ 的消息，无从得知那里还在运行什么。",
                &|id| is_host(id) && !can_deliver(world, id, STORE),
            );
            report("@ cannot update the plan.", "@ 无法更新计划。", &|id| {
                let is_controller = id >= CONTROLLERS[0];
                let own_cache = CACHES[usize::from(id == CONTROLLERS[1])];
                is_controller && !(gets_snapshots(own_cache, id) && can_deliver(world, id, STORE))
            });
            (
                "Both controllers can update the plan, and every host can get it.",
                "两个控制器都能更新计划，每台主机也都收得到。",
            )
        }
    };
    report("No restart can remove the bug in @.", "重启无法消除 @ 的缺陷。", &|id| {
        world.slots()[id.index()].lie != NO_BUG
    });
    found.truncate(SENTENCES_MAX);
    Outlook::new(pin, if found.is_empty() { lang.pick(en, zh).to_owned() } else { found.join(lang.pick(" ", "")) })
}

/// The label of one side of a partition: the most important node that it cannot reach.
pub fn side(world: &System, nodes: &[NodeId], lang: Lang) -> Option<&'static str> {
    let healing = world.protocol();
    let cannot_reach = |other| !nodes.iter().any(|id| can_talk(world, *id, other));
    let has_worker = nodes.iter().any(|id| id.0 < healing.workers);
    Some(match healing.mode {
        Mode::Reconcile if cannot_reach(STORE) => lang.pick("no store: no new plans", "没有存储：没有新计划"),
        Mode::Supervisor | Mode::Probes
            if nodes.iter().all(|id| healing.parent(*id).is_none_or(cannot_reach)) && has_worker =>
        {
            lang.pick("nobody can restart workers", "无人能重启工作进程")
        }
        Mode::Supervisor if !is_awake(world, ROOT) => lang.pick("the root is not running", "根监督者未运行"),
        Mode::Supervisor if cannot_reach(ROOT) => lang.pick("cut off from the root", "联系不上根监督者"),
        Mode::Probes if has_worker && cannot_reach(healing.database()) => {
            lang.pick("no database: none is ready", "没有数据库：无法就绪")
        }
        _ => return None,
    })
}

/// How many workers or replicas serve. The explanation of a fault needs this figure, since no note reports that a
/// worker has left the service, or that a replica has started or stopped.
pub fn gauge(world: &System, lang: Lang) -> Gauge {
    let (en, zh, count) = match world.protocol().mode {
        Mode::Supervisor => (
            "The number of running workers",
            "运行中的工作进程数",
            (0..world.protocol().workers)
                .filter(|id| is_in(world, NodeId(*id), Phase::Running) && is_awake(world, NodeId(*id)))
                .count(),
        ),
        Mode::Probes => {
            ("The number of workers in service", "提供服务的工作进程数", in_service(world).count_ones() as usize)
        }
        Mode::Reconcile => (
            "The number of running replicas",
            "运行中的副本数",
            hosts(world).flat_map(|(_, host)| host.running).flatten().count(),
        ),
    };
    let (unit, noticeable_change) = ("", 1);
    Gauge::new(lang.pick(en, zh), count as u32, unit, noticeable_change)
}
