//! Where the users, the servers, the monitor and the operator stand, and the facts on their plates.
//!
//! The picture depends on what a run is about: filling disks (`disks` is set), an error budget (`budget_ppm` is set),
//! or else health checks. The error budget is the share of requests that may fail, and the burn rate is the actual
//! share as a multiple of it. A `Spot`'s `x` and `y` are fractions of the stage; its box is the plate.

use super::{FAILED, WELL, percent, trend};
use crate::MonitoringLesson;
use crate::parts::{is_full, is_healthy, target, used_ppm};
use crate::protocol::{Alert, HOUR, Monitor, Monitoring, Node, Operator, STUCK, Sample, Users, Variant, WINDOW};
use crate::words::brief;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::is_down;
use kit::scene::{Cell, Fact, Form, Piece, Spot, Zone, decimal};
use kit::session::Picture;

/// How many of the users' last answers their plate has room for.
const ANSWERS_MAX: usize = 4;
/// The width that the plates of the operator and the monitor share on a phone.
const PHONE_TOP_ROW_PX: f64 = 340.0;
const PPM_PER_PERCENT: u32 = 10_000;

/// The servers stand in a row at the bottom. In a run with disks, the plot of the trend takes half of the stage.
pub fn zones(monitoring: &Monitoring, lang: Lang) -> Vec<Zone> {
    let (users, monitor, operator) = (monitoring.users(), monitoring.monitor(), monitoring.operator());
    let row_end = if monitoring.disks.is_some() { 0.33 } else { 0.56 };
    // Up to three servers get plates that widen with their row.
    let roomy_plate_px = 70.0 + 200.0 * row_end;
    let servers = Zone::of(Form::Line, monitoring.server_ids());
    let servers = match monitoring.servers {
        0..=3 => servers
            .on_laptop(Spot::on_stage().x(0.0..=row_end).y(1.0).box_width_px(roomy_plate_px).box_rows(1))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(115.0).box_rows(1)),
        _ => servers
            .on_laptop(Spot::on_stage().x(0.01..=row_end + 0.08).y(1.0).box_width_px(120.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.02..=0.98).y(1.0).box_width_px(84.0))
            .captioned(lang.pick("Servers", "服务器")),
    };
    if monitoring.disks.is_some() {
        return vec![
            Zone::of(Form::Backdrop(trend::AREA), [])
                .on_laptop(Spot::on_stage().x(0.45..=0.99).y(0.0..=1.0))
                .on_phone(Spot::on_stage().x(0.01..=0.99).y(0.0..=0.45)),
            Zone::of(Form::Line, [users])
                .on_laptop(Spot::on_stage().x(0.0).y(0.0).box_width_px(150.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.0).y(0.58).box_width_px(110.0).box_rows(1)),
            Zone::of(Form::Line, [monitor])
                .on_laptop(Spot::on_stage().x(0.31).y(0.0).box_width_px(150.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.455).y(0.58).box_width_px(100.0)),
            Zone::of(Form::Line, [operator])
                .on_laptop(Spot::on_stage().x(0.0).y(0.36).box_width_px(150.0).box_rows(1))
                .on_phone(Spot::on_stage().x(1.0).y(0.58).box_width_px(130.0).box_rows(1)),
            servers,
        ];
    }
    let (caption, users_rows, phone_monitor_px) = match monitoring.budget_ppm {
        Some(_) => (lang.pick("Failures, against the limit", "失败率与上限"), 3, 200.0),
        None => ("", 2, 168.0),
    };
    vec![
        Zone::of(Form::Line, [users])
            .on_laptop(Spot::on_stage().x(0.0).y(0.0).box_width_px(250.0).box_rows(users_rows).large())
            .on_phone(Spot::on_stage().x(0.0).y(0.55).box_width_px(170.0).box_rows(2)),
        Zone::of(Form::Line, [monitor])
            .on_laptop(Spot::on_stage().x(1.0).y(0.0).box_width_px(270.0).box_rows(3).large())
            .on_phone(Spot::on_stage().x(1.0).y(0.0).box_width_px(phone_monitor_px).box_rows(3))
            .captioned(caption),
        Zone::of(Form::Line, [operator])
            .on_laptop(Spot::on_stage().x(1.0).y(1.0).box_width_px(270.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0).y(0.0).box_width_px(PHONE_TOP_ROW_PX - phone_monitor_px).box_rows(2)),
        servers,
    ]
}

/// Words that are red if they name a fault.
fn red_if(is_bad: bool, words: String) -> Vec<Piece> {
    vec![match is_bad {
        true => Piece::Bad(words),
        false => Piece::Good(words),
    }]
}

fn bad(words: String) -> Vec<Piece> {
    red_if(true, words)
}

fn good(words: String) -> Vec<Piece> {
    red_if(false, words)
}

/// Whether a node is a server. Servers have the lowest ids.
fn is_server(monitoring: &Monitoring, id: NodeId) -> bool {
    id < monitoring.users()
}

pub fn facts(world: &World<Monitoring>, id: NodeId, lang: Lang) -> Vec<Fact> {
    let monitoring = world.protocol();
    match world.node(id) {
        _ if is_server(monitoring, id) && monitoring.disks.is_some() => {
            let used = red_if(is_full(world, id), percent(used_ppm(world, id)));
            vec![Fact::new("disk", lang.pick("disk", "磁盘"), used).on_disk()]
        }
        Some(Node::Server(_)) if errors(world, id) > 0 => {
            let share = bad(percent(errors(world, id) * PPM_PER_PERCENT));
            vec![Fact::new("work", lang.pick("errors", "出错"), share)]
        }
        Some(Node::Server(server)) => {
            let count = server.requests.to_string();
            vec![Fact::words("work", lang.pick("counter", "计数器"), count)]
        }
        Some(Node::Users(users)) => users_facts(world, users, lang),
        Some(Node::Monitor(monitor)) => monitor_facts(world, monitor, lang),
        Some(Node::Operator(operator)) => alerts(world, operator, lang),
        None => Vec::new(),
    }
}

/// How many requests in a hundred a faulty server fails. Its fault `Lie(n)` stands for n %, capped at 100, except
/// for `STUCK`, which only freezes the numbers that it reports.
pub fn errors(world: &World<Monitoring>, id: NodeId) -> u32 {
    let lie = world.slot(id).map(|slot| slot.lie);
    lie.filter(|lie| *lie != STUCK).map_or(0, |lie| lie.0.min(100).into())
}

/// The share of requests that the present faults make fail, in parts per million.
fn failing_ppm(world: &World<Monitoring>) -> u32 {
    let monitoring = world.protocol();
    let is_cut = |from, to| world.network().cut(from, to).is_some();
    let users = monitoring.users();
    let share = |id| match is_down(world, id) || is_cut(users, id) || is_cut(id, users) {
        true => 100,
        false => errors(world, id),
    };
    monitoring.server_ids().map(share).sum::<u32>() * PPM_PER_PERCENT / u32::from(monitoring.servers)
}

/// How the users fare, and what they were promised.
fn users_facts(world: &World<Monitoring>, users: &Users, lang: Lang) -> Vec<Fact> {
    if world.protocol().disks.is_some() {
        let last = match users.log.last() {
            Some((_, false)) => bad(say!(lang, "request failed", "请求失败")),
            Some(_) => good(say!(lang, "request done", "请求成功")),
            None => Vec::new(),
        };
        return vec![Fact::new("answers", "", last)];
    }
    let cell = |(_, ok): &(NodeId, bool)| Cell {
        label: if *ok { "✓" } else { "✗" }.to_owned(),
        tint: if *ok { WELL } else { FAILED },
        solid: true,
    };
    let last = &users.log[users.log.len().saturating_sub(ANSWERS_MAX)..];
    let last = match last {
        [] => Piece::Words(say!(lang, "none yet", "还没有")),
        _ => Piece::Cells(last.iter().map(cell).collect(), 0),
    };
    let results = Fact::new("answers", lang.pick("results", "结果"), vec![last]);
    let Some(budget) = world.protocol().budget_ppm else {
        let failed = say!(lang, "{} of {}", "{}/{}", users.failed, users.asked);
        return vec![results, Fact::words("failed", lang.pick("failed", "失败"), failed)];
    };
    let failing = failing_ppm(world);
    if failing == 0 {
        let promise = percent_rounded_up(f64::from(1_000_000 - budget));
        let promise = say!(lang, "{promise} succeed", "{promise} 成功");
        let budget = percent_rounded_up(budget.into());
        return vec![
            results,
            Fact::words("promise", lang.pick("promise", "承诺"), promise),
            Fact::words("budget", lang.pick("error budget", "错误预算"), budget),
        ];
    }
    let rate = decimal(f64::from(failing) / f64::from(budget), 1) + "×";
    let share = bad(percent(failing));
    vec![
        results,
        Fact::new("failing", lang.pick("failing now", "当前失败率"), share),
        Fact::words("burn", lang.pick("burn rate", "消耗速率"), rate),
    ]
}

/// Parts per million in percent, rounded up to a tenth so that a share above a limit never reads as that limit.
fn percent_rounded_up(ppm: f64) -> String {
    decimal(libm::ceil(ppm / 1e3) / 10.0, 1) + " %"
}

/// The share of failures in a window, against a limit. As in the rules, time without samples has no failures.
fn share_against_limit(world: &World<Monitoring>, (window, limit_ppm): (Micros, u64), lang: Lang) -> Vec<Piece> {
    let monitoring = world.protocol();
    if monitoring.variants.has(Variant::ServersOnly) {
        return vec![Piece::Words(say!(lang, "not watched", "未监控"))];
    }
    let users = target(world, monitoring.users());
    let Some(users) = users.filter(|users| users.is_silent() != Some(true)) else {
        return bad(say!(lang, "no data", "没有数据"));
    };
    let grown = monitoring.increase(&users.samples, window);
    let covered = grown.over.min(window).0 as f64 / window.0 as f64;
    let ppm = 1e6 * covered * (grown.failed as f64 / grown.requests.max(1) as f64).min(1.0);
    let limit = limit_ppm as f64;
    let sign = if ppm > limit { " > " } else { " ≤ " };
    red_if(ppm > limit, percent_rounded_up(ppm) + sign + &percent_rounded_up(limit))
}

/// What the monitor concludes from its samples.
fn monitor_facts(world: &World<Monitoring>, monitor: &Monitor, lang: Lang) -> Vec<Fact> {
    let (monitoring, rules) = (world.protocol(), world.protocol().rules());
    let share = |id, label, window_and_limit| Fact::new(id, label, share_against_limit(world, window_and_limit, lang));
    // Only a run with an error budget has two rules.
    if let [fast, slow] = rules[..] {
        let (short, long) = ((fast.short, fast.limit_ppm), (HOUR, fast.limit_ppm));
        let longest = (slow.long, slow.limit_ppm);
        return vec![
            share("short", lang.pick("last 5 min", "近五分钟"), short),
            share("long", lang.pick("last hour", "近一小时"), long),
            share("longest", lang.pick("last 6 hours", "近六小时"), longest),
        ];
    }
    let servers = || monitoring.server_ids().zip(&monitor.targets);
    let name = |id| MonitoringLesson::name(world, id);
    let failing = || servers().filter(|(_, target)| !is_healthy(target));
    let health = match failing().next() {
        Some(_) if failing().count() > 1 => bad(say!(lang, "{} fail", "{} 台未通过", failing().count())),
        Some((id, _)) => bad(say!(lang, "{} fails", "{} 未通过", name(id))),
        None if servers().any(|(_, target)| target.samples.is_empty()) => {
            vec![Piece::Words(say!(lang, "asking", "询问中"))]
        }
        None => good(say!(lang, "all pass", "全部通过")),
    };
    if monitoring.disks.is_some() {
        return vec![Fact::new("health", lang.pick("checks", "检查"), health)];
    }
    let failures = (WINDOW, rules[0].limit_ppm);
    let mut facts = vec![
        Fact::new("health", lang.pick("health checks", "健康检查"), health),
        share("failures", lang.pick("failures", "失败率"), failures),
    ];
    // A sample carries its server's start time, `born`.
    let has_restarted = |samples: &[Sample]| samples.windows(2).any(|two| two[0].born != two[1].born);
    if let Some((id, _)) = servers().find(|(_, target)| has_restarted(&target.samples)) {
        let label = lang.pick("new start time", "启动时间变了");
        facts.push(Fact::words("restart", label, name(id)));
        let (label, zero) = (lang.pick("so it counts", "所以计数"), lang.pick("from 0", "从 0 算起"));
        facts.push(Fact::words("restart", label, zero));
    }
    facts
}

/// The alerts that the operator knows of, the urgent ones first.
fn alerts(world: &World<Monitoring>, operator: &Operator, lang: Lang) -> Vec<Fact> {
    let (label, symptom) = (lang.pick("alert", "告警"), lang.pick("symptom", "症状"));
    let (mut urgent, mut others) = (Vec::new(), Vec::new());
    for &alert in &operator.firing {
        let words = match alert {
            Alert::Silent { node } if is_server(world.protocol(), node) => {
                let name = MonitoringLesson::name(world, node);
                say!(lang, "{name} is silent", "{name} 无答复")
            }
            _ => brief(alert, lang).to_owned(),
        };
        let cause = lang.pick("cause only", "只是原因");
        match world.protocol().is_urgent(alert) {
            true if alert == Alert::Errors => urgent.push(Fact::new("alert", symptom, bad(words))),
            true => urgent.push(Fact::new("alert", label, bad(words))),
            false => others.push(Fact::words("notice", cause, words)),
        }
    }
    urgent.dedup();
    urgent.append(&mut others);
    if urgent.is_empty() {
        let none = good(say!(lang, "none", "无"));
        urgent.push(Fact::new("alert", label, none));
    }
    urgent
}
