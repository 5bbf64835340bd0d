//! The facts on each node's plate, in all three designs.
//!
//! The designs (`Mode`) are a supervision tree; a kubelet that probes and restarts workers, which need a database and
//! serve behind a balancer; and reconciliation, where controllers write a plan to a store and hosts read it through
//! caches. Workers and hosts have the lowest ids. `System` is this lesson's `World`, and `healing` its configuration.
//!
//! An *incarnation* numbers the starts of a process. A `Child` is what a parent remembers of a process.

use super::{WAITING, countdown};
use crate::parts::{REPLICAS, SECOND, System, clock, disk, is_in, kubelet, name, process, record};
use crate::protocol::{Child, Host, Mode, Node, Outcome, Phase, Plan, STORE, Status, Strategy, Variant};
use crate::trials::seconds;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::joined;
use kit::scene::{Cell, Fact, Piece, Tint, decimal};
use kit::session::short;

/// The most workers or jobs that a plate lists.
const LISTED_MAX: usize = 4;
/// The kubelet's limit on concurrent starts when it has none.
const NO_LIMIT: u8 = u8::MAX;

/// The text and colour of an incarnation (`#3`) or a plan version (`v3`). Successive numbers differ in colour, so an
/// outdated one stands out.
pub fn numbered(prefix: char, number: u32) -> (String, Tint) {
    let tint = match number % 4 {
        0 => 4,
        1 => 5,
        2 => 7,
        _ => 3,
    };
    (format!("{prefix}{number}"), Tint(tint))
}

fn chip(prefix: char, number: u32) -> Piece {
    let (words, tint) = numbered(prefix, number);
    Piece::Chip(words, tint)
}

pub fn facts(world: &System, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (healing, disk) = (world.protocol(), disk(world, id));
    let plan = |label, plan: &Plan| {
        let value = vec![chip('v', plan.version), Piece::Words(placements(plan, lang))];
        Fact::new("plan", label, value)
    };
    let (is_host, is_worker) = (id < STORE, id.0 < healing.workers);
    match (healing.mode, world.node(id)) {
        (Mode::Reconcile, node) if is_host => {
            let version = vec![chip('v', disk.seen)];
            let mut facts = vec![Fact::new("plan", lang.pick("plan", "计划"), version)];
            // In this broken variant, a restarted host does not remember the newest version that it has seen.
            facts[0].durable = !healing.variants.has(Variant::OlderVersion);
            if let Some(Node::Host(host)) = node {
                facts.insert(0, replicas_fact(host, lang));
            }
            facts
        }
        (Mode::Reconcile, _) if id == STORE => {
            let wanted = disk.store.wanted;
            let names = REPLICAS[..wanted.replicas.into()].join(", ");
            let wanted = with_image(&names, wanted.image, lang);
            vec![
                Fact::words("wanted", lang.pick("desired", "期望"), wanted).on_disk(),
                plan(lang.pick("plan", "计划"), &disk.store.plan).on_disk(),
            ]
        }
        (_, Some(Node::Cache(cache))) => vec![plan("", &cache.snapshot.unwrap_or_default().plan)],
        (_, Some(Node::Kubelet(_))) => kubelet_facts(world, id, lang),
        (_, Some(Node::Database(database))) => {
            let jobs = database.jobs().take(LISTED_MAX).map(|it| job_cell(world, *it));
            let count = database.jobs().count().to_string();
            let hidden_before = 0;
            vec![
                Fact::words("jobs", lang.pick("startup jobs", "启动查询"), count),
                Fact::new("queue", "", vec![Piece::Cells(jobs.collect(), hidden_before)]),
            ]
        }
        (_, Some(Node::Balancer(balancer))) => {
            let has_ready_bit = |worker: NodeId| balancer.ready >> worker.0 & 1 == 1;
            let ready = worker_names(world, &has_ready_bit, lang);
            // A phone has no room for both on one line.
            vec![Fact::new("sends", lang.pick("sends to", "把请求发给"), Vec::new()), Fact::words("ready", "", ready)]
        }
        (Mode::Probes | Mode::Supervisor, _) if is_worker => worker_facts(world, id, lang),
        (Mode::Supervisor, _) => supervisor_facts(world, id, lang),
        _ => Vec::new(),
    }
}

fn supervisor_facts(world: &System, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (tree, disk) = (&world.protocol().tree, disk(world, id));
    let strategy = tree.strategy_of(id, disk);
    let chips = vec![Piece::Chip(strategy.name().to_owned(), WAITING)];
    let strategy_fact = match disk.strategy {
        Some(_) => Fact::new("strategy", lang.pick("new strategy", "新策略"), chips).on_disk(),
        None => Fact::new("strategy", lang.pick("strategy", "策略"), chips),
    };
    let covers = match strategy {
        Strategy::OneForOne => lang.pick("only the failed child", "仅出错的子进程"),
        Strategy::RestForOne => lang.pick("failed and later children", "出错的及其后的子进程"),
        Strategy::OneForAll => lang.pick("all children", "所有子进程"),
    };
    // A supervisor that has stopped keeps the count that it stopped with.
    let is_running = is_in(world, id, Phase::Running);
    let restarts = process(world, id).map_or(&[][..], |it| &it.restarts).iter();
    let recent = restarts.filter(|at| !is_running || clock(world, id) - **at <= tree.max_t);
    let (used, most, window) = (recent.count(), tree.max_r, short(tree.max_t));
    let used = say!(lang, "{used} of {most} in {window}", "{window} 内 {used}/{most} 次");
    let used = Fact::words("used", lang.pick("restarts used", "已用重启"), used);
    if id == tree.root() {
        return vec![used];
    }
    vec![strategy_fact, Fact::words("covers", lang.pick("restarts", "重启"), covers), used]
}

fn worker_facts(world: &System, id: NodeId, lang: Lang) -> Vec<Fact> {
    let number = vec![chip('#', disk(world, id).incarnation)];
    let mut facts = vec![Fact::new("number", lang.pick("incarnation", "实例号"), number)];
    if let (Mode::Probes, Some(child)) = (world.protocol().mode, record(world, id)) {
        facts.extend(health(world, id, child, lang));
        let label = lang.pick("failures in a row", "连续失败次数");
        facts.push(Fact::words("failures", label, child.failures.to_string()));
        facts.push(pauses(world, child, lang));
    } else if id == SECOND && is_in(world, id, Phase::Running) {
        // W2 is the only worker that calls another. It shows the incarnation of W1 that it knows.
        let peer = process(world, id).map(|caller| chip('#', caller.peer));
        let label = lang.pick("calls W1", "调用 W1");
        facts.push(Fact::new("calls", label, peer.into_iter().collect()));
    }
    facts
}

/// The time left for a start, or else the result of the last probes.
fn health(world: &System, id: NodeId, child: &Child, lang: Lang) -> Option<Fact> {
    let healing = world.protocol();
    if child.status == Status::Starting {
        let timer = countdown(world, healing.kubelet(), child.since, healing.deadline(child)?)?;
        let label = lang.pick("deadline", "启动期限");
        return Some(Fact::new("probes", label, vec![Piece::Timer(timer)]));
    }
    let history = &kubelet(world)?.probes[id.index()].history;
    let value = match history.last()? {
        Outcome::Ready => Piece::Good(say!(lang, "passed", "通过")),
        Outcome::Unready => Piece::Words(say!(lang, "live, unready", "存活但未就绪")),
        Outcome::Missed => {
            let misses = history.iter().rev().take_while(|it| **it == Outcome::Missed);
            // The kubelet keeps only five results.
            Piece::Bad(match misses.count() {
                count @ ..5 => say!(lang, "{count} missed", "失败 {count} 次"),
                _ => say!(lang, "5+ missed", "至少失败 5 次"),
            })
        }
    };
    Some(Fact::new("probes", lang.pick("probes", "探测"), vec![value]))
}

/// A worker's last four completed backoff pauses. The current pause is left out, since the learner must predict it.
fn pauses(world: &System, child: &Child, lang: Lang) -> Fact {
    let (healing, backoff) = (world.protocol(), world.protocol().probing.backoff);
    let is_pausing = matches!(child.status, Status::Stopping | Status::Stopped);
    // Each failure is followed by one pause. `backoff.pause` counts them from one.
    let completed = child.failures.saturating_sub(is_pausing.into());
    let pauses = (completed.saturating_sub(4)..completed).map(|k| decimal(seconds(backoff.pause(k + 1)), 1));
    let value = match completed > 0 && !healing.variants.has(Variant::NoBackoff) {
        true if backoff.jitter => format!("≤ {} s", joined(pauses, ", ")),
        true => format!("{} s", joined(pauses, ", ")),
        false => say!(lang, "none", "无"),
    };
    Fact::words("pauses", lang.pick("pauses", "退避"), value)
}

/// The names of the workers that satisfy `is_listed`, or their number if they are many.
fn worker_names(world: &System, is_listed: &dyn Fn(NodeId) -> bool, lang: Lang) -> String {
    let all = (0..world.protocol().workers).map(NodeId).filter(|id| is_listed(*id));
    match all.clone().count() {
        0 => say!(lang, "no worker", "没有进程"),
        1..=LISTED_MAX => joined(all.map(|id| name(world, id)), " "),
        count => say!(lang, "{count} workers", "{count} 个进程"),
    }
}

/// What the kubelet does, and within which limits.
fn kubelet_facts(world: &System, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (healing, disk) = (world.protocol(), disk(world, id));
    let (probing, children) = (&healing.probing, &disk.children);
    let is_killed = |id: NodeId| children.get(id.index()).is_some_and(|it| it.status == Status::Stopping);
    let starting = children.iter().filter(|it| it.status == Status::Starting).count();
    let none_starting = starting == 0;
    let starting = match probing.limit(disk) {
        limit if limit < NO_LIMIT && !healing.variants.has(Variant::NoBackoff) => {
            say!(lang, "{starting}, at most {limit}", "{starting}，至多 {limit}")
        }
        _ => say!(lang, "{starting}, no limit", "{starting}，不限"),
    };
    let misses = say!(lang, "{} misses", "失败 {} 次", probing.threshold(disk));
    let mut facts = vec![
        Fact::words("threshold", lang.pick("kills after", "终止条件"), misses),
        Fact::words("starting", lang.pick("starting", "启动中"), starting),
        Fact::words("kills", lang.pick("is killing", "正在终止"), worker_names(world, &is_killed, lang)),
        Fact::words("startup", lang.pick("start deadline", "启动期限"), short(probing.startup)),
    ];
    // The plate shows only two facts. While no worker is starting, "kills" takes the row of "starting".
    if none_starting {
        facts.swap(1, 2);
    }
    facts
}

/// A job is grey and dashed once its process has ended.
fn job_cell(world: &System, (owner, incarnation): (NodeId, u32)) -> Cell {
    let solid = is_in(world, owner, Phase::Starting) && disk(world, owner).incarnation == incarnation;
    Cell { label: name(world, owner), tint: if solid { WAITING } else { Tint::NEUTRAL }, solid }
}

fn with_image(names: &str, image: u8, lang: Lang) -> String {
    say!(lang, "{names} (image {image})", "{names} 镜像 {image}")
}

fn replicas_fact(host: &Host, lang: Lang) -> Fact {
    let running = REPLICAS.iter().zip(host.running);
    let running = running.filter_map(|(name, image)| Some(Piece::Good(with_image(name, image?, lang))));
    let mut value: Vec<Piece> = running.collect();
    if value.is_empty() {
        value.push(Piece::Words(say!(lang, "nothing", "无")));
    }
    Fact::new("runs", lang.pick("runs", "运行"), value)
}

/// Where a plan puts the replicas.
pub fn placements(plan: &Plan, lang: Lang) -> String {
    let placements = REPLICAS.iter().zip(plan.instances).filter_map(|(name, it)| {
        Some(match it? {
            it if it.run => format!("{name}→H{}", it.host + 1),
            _ => say!(lang, "stop {name}", "停止 {name}"),
        })
    });
    joined(placements, ", ")
}
