//! The layout of the site, and the facts on its plates: each server's load and health, and the balancer's rule.
//!
//! A view (`Backend`) is the balancer's record of a server. A request is open until the balancer has its outcome.
//!
//! In the layout, `x` and `y` run from 0 at the stage's left and top to 1, and `box_rows` is the room for facts.

use super::{LOAD, ONE_ROW_MAX};
use crate::parts::{Site, backend, next_pair};
use crate::protocol::{Backend, Balancer, Balancing, Check, ERRORS_MAX, Node, Policy, Variant};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Cell, Fact, Form, Piece, Spot, Zone};
use kit::{NOBODY, count_as_u32};

/// Up to this many servers, their plates have room for long labels.
const FEW: u16 = 6;
/// How many of its latest choices a balancer shows.
const CHOICES: usize = 5;
/// With health checks, shares are hidden until this many requests: a 0% by chance would look like an ejection.
const PICKS_MIN: u32 = 50;

/// The servers stand side by side under the balancer. A phone has half of them above it.
pub fn zones(protocol: &Balancing, lang: Lang) -> Vec<Zone> {
    let (all, half, database) = (protocol.servers, protocol.servers.div_ceil(2), protocol.database());
    // The margin leaves room for a pin beside the outermost plates.
    let margin = if all <= FEW { 0.01 } else { 0.0 };
    let x_of = |index: u16| margin + (1.0 - 2.0 * margin) * f64::from(index) / f64::from(all - 1);
    // The first and second half of the servers are separate zones.
    let (first_on_laptop, second_on_laptop) = if all <= ONE_ROW_MAX {
        let (widest_plate_px, whole_row_px) = (134.0, 860.0);
        let row =
            Spot::on_stage().y(1.0).box_width_px(f64::min(widest_plate_px, whole_row_px / f64::from(all))).box_rows(5);
        (row.x(x_of(0)..=x_of(half - 1)), row.x(x_of(half)..=x_of(all - 1)))
    } else {
        let row = Spot::on_stage().x(0.0..=1.0).box_width_px(84.0).box_rows(1);
        (row.y(0.7), row.y(1.0))
    };
    let phone_row = match all {
        ..=FEW => Spot::on_stage().box_width_px(117.0).box_rows(2),
        _ if all <= ONE_ROW_MAX => Spot::on_stage().box_width_px(68.0).box_rows(1),
        _ => Spot::on_stage().box_width_px(66.0),
    };
    let (first_on_phone, second_on_phone) = match all {
        ..=ONE_ROW_MAX => (phone_row.y(0.0), phone_row.y(1.0)),
        _ => (phone_row.y(0.0..=0.2), phone_row.y(0.8..=1.0)),
    };
    // On a phone, messages need room above the balancer's tab.
    let balancer_phone_y = if all <= ONE_ROW_MAX { 0.555 } else { 0.5 };
    let (balancers_on_laptop, balancers_on_phone) = match protocol.balancers {
        1 => (
            Spot::on_stage().x(0.5).y(0.0).box_width_px(260.0).box_rows(2),
            Spot::on_stage().x(0.5).y(balancer_phone_y).box_width_px(196.0).box_rows(2),
        ),
        _ => (
            Spot::on_stage().x(0.34..=0.66).y(0.0).box_width_px(220.0).box_rows(3),
            Spot::on_stage().x(0.35..=0.65).y(0.5).box_width_px(84.0),
        ),
    };
    let users = (1..=protocol.users).map(|k| NodeId(database.0 + k));
    // A phone draws three groups of users as dots, which need a caption.
    let caption = if protocol.users > 2 { lang.pick("Users", "用户") } else { "" };
    vec![
        Zone::of(Form::Grid, (0..half).map(NodeId)).on_laptop(first_on_laptop).on_phone(first_on_phone),
        Zone::of(Form::Grid, (half..all).map(NodeId)).on_laptop(second_on_laptop).on_phone(second_on_phone),
        Zone::of(Form::Line, protocol.balancer_ids()).on_laptop(balancers_on_laptop).on_phone(balancers_on_phone),
        Zone::of(Form::Line, [database])
            .on_laptop(Spot::on_stage().x(1.0).y(0.15).box_width_px(160.0))
            .on_phone(Spot::on_stage().x(1.0).y(0.5).box_width_px(68.0).box_rows(1))
            .aside(),
        Zone::of(Form::Line, users)
            .on_laptop(Spot::on_stage().x(0.0).y(0.0..=0.33).box_width_px(170.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.0).y(0.4..=0.6).box_width_px(60.0))
            .captioned(caption),
    ]
}

pub fn facts(world: &Site, id: NodeId, lang: Lang) -> Vec<Fact> {
    match (backend(world, id), world.node(id)) {
        (Some(it), _) => server_facts(world, it, lang),
        (_, Some(Node::Balancer(it))) => balancer_facts(world, it, lang),
        (_, Some(Node::User(it))) => {
            let failed = match it.failed {
                0 => Piece::Words("0".to_owned()),
                count => Piece::Bad(count.to_string()),
            };
            let label = lang.pick("failed requests", "失败的请求");
            vec![Fact::new("failed", label, vec![failed])]
        }
        _ => Vec::new(),
    }
}

/// A fact without a label. It stays while its node is down, as the balancer's opinion of a server does.
fn opinion(id: &'static str, piece: Piece) -> Fact {
    Fact::new(id, "", vec![piece])
}

/// The balancer's view of a server, and the server's real queue.
fn server_facts(world: &Site, view: &Backend, lang: Lang) -> Vec<Fact> {
    let (servers, open) = (world.protocol().servers, view.open);
    let mut facts = health_facts(world, view, lang);
    let Some(Node::Server(server)) = world.node(view.id) else {
        let words = say!(lang, "{open} still open", "{open} 个仍未完成");
        facts.push(opinion("open", Piece::Words(words)));
        if servers <= FEW && is_avoided(world, view) {
            let words = [say!(lang, "looks busy", "显得很忙"), say!(lang, "so is avoided", "因此被避开")];
            facts.extend(words.map(|words| opinion("avoided", Piece::Words(words))));
        }
        return facts;
    };
    let label = match servers {
        ..=FEW => lang.pick("open requests", "未完成请求"),
        _ => lang.pick("open", "未完成"),
    };
    facts.extend((servers <= ONE_ROW_MAX).then(|| Fact::words("open", label, open.to_string())));
    let recent_picks = crate::parts::balancer(world).map_or(0, |it| count_as_u32(it.recent.len()));
    let share = format!("{}%", (view.picked * 100 + recent_picks / 2) / recent_picks.max(1));
    // With most servers down, the shares still describe the time before the outage.
    let is_outdated = crate::parts::balancer(world).is_some_and(|it| world.protocol().too_few(it));
    if (recent_picks >= PICKS_MIN && !is_outdated) || world.protocol().settings.check == Check::Off {
        facts.push(Fact::words("share", lang.pick("share", "份额"), share));
    }
    let queue = match server.queue.len() {
        0 => Piece::Words(say!(lang, "empty", "空")),
        len if len >= world.protocol().queue.into() => Piece::Bad(say!(lang, "full", "已满")),
        len => Piece::Words(len.to_string()),
    };
    facts.push(Fact::new("queue", lang.pick("queue", "队列"), vec![queue]).piled(server.queue.len()));
    facts
}

/// Whether least connections passes over a usable server, because another has fewer open requests.
fn is_avoided(world: &Site, view: &Backend) -> bool {
    let is_better = |other: &Backend| other.is_usable() && other.open < view.open;
    let prefers_another =
        |balancer: &Balancer| balancer.settings.policy == Policy::Least && balancer.backends.iter().any(is_better);
    view.is_usable() && crate::parts::balancer(world).is_some_and(prefers_another)
}

/// What the checks say of a server. Narrow plates leave that to their colour and their tab.
fn health_facts(world: &Site, view: &Backend, lang: Lang) -> Vec<Fact> {
    let (protocol, is_running) = (world.protocol(), world.node(view.id).is_some());
    let mut facts = Vec::new();
    if protocol.servers > FEW || protocol.settings.check == Check::Off {
        return facts;
    }
    if !view.up && !is_running {
        let words = say!(lang, "marked down", "已标记为下线");
        facts.push(opinion("verdict", Piece::Bad(words)));
    } else if view.up && view.ejected {
        let words = say!(lang, "failed {ERRORS_MAX} times", "连续失败 {ERRORS_MAX} 次");
        facts.push(opinion("verdict", Piece::Bad(words)));
    }
    // `contrary` counts the latest probes that contradict `up`, and `fall` failed probes mark a server down.
    let failed = match (view.up, view.contrary) {
        (true, failed_in_a_row) => failed_in_a_row,
        (false, 0) => protocol.fall,
        (false, _passed_in_a_row) => 0,
    };
    let probes = match failed {
        0 => Piece::Good(say!(lang, "passes probes", "探测通过")),
        1 => Piece::Bad(say!(lang, "1 probe failed", "1 次探测失败")),
        _ => Piece::Bad(say!(lang, "{failed} probes failed", "{failed} 次探测失败")),
    };
    facts.extend((is_running || failed > 0).then(|| opinion("probes", probes)));
    if view.ramp_pct < 100 && view.is_usable() {
        let (label, percent) = (lang.pick("weight", "权重"), view.ramp_pct);
        facts.push(Fact::words("weight", label, format!("{percent}%")));
    }
    facts
}

/// A balancer's rule in plain words, with its latest choices or with what its checks leave to choose from.
fn balancer_facts(world: &Site, balancer: &Balancer, lang: Lang) -> Vec<Fact> {
    let takes = lang.pick("takes", "选择");
    let has_checks = world.protocol().settings.check != Check::Off;
    if !has_checks && let Some([winner, loser]) = next_pair(world) {
        let drawn = say!(lang, "S{winner} and S{loser}", "S{winner} 和 S{loser}");
        let taken = say!(lang, "the less busy: S{winner}", "较空闲的 S{winner}");
        return vec![
            Fact::words("drawn", lang.pick("draws next", "下一次抽到"), drawn),
            Fact::words("rule", takes, taken),
        ];
    }
    let rule = match balancer.settings.policy {
        Policy::RoundRobin if balancer.backends.iter().any(|it| it.weight > 1) => {
            lang.pick("in turn, by weight", "按权重轮流")
        }
        Policy::RoundRobin => lang.pick("servers in turn", "依次轮流"),
        Policy::Random => lang.pick("any, at random", "随机的一台"),
        Policy::TwoChoices => lang.pick("the better of two", "两台中较空闲的"),
        Policy::Least => lang.pick("fewest open requests", "未完成请求最少的"),
    };
    let rule = Fact::words("rule", takes, rule);
    if has_checks {
        let (usable, all) = (balancer.count(Backend::is_usable), balancer.backends.len());
        let words = say!(lang, "{usable} of {all}", "{usable} 台，共 {all} 台");
        let value = match world.protocol().too_few(balancer) {
            true => Piece::Bad(words),
            false => Piece::Words(words),
        };
        let usable = Fact::new("usable", lang.pick("usable servers", "可用"), vec![value]);
        return vec![usable, checks_fact(world.protocol(), balancer, lang), rule];
    }
    let cell = |id: &NodeId| Cell { label: format!("S{id}"), tint: LOAD, solid: true };
    let latest = &balancer.recent[balancer.recent.len().saturating_sub(CHOICES)..];
    let cells = Piece::Cells(latest.iter().map(cell).collect(), 0);
    vec![rule, Fact::new("chose", lang.pick("chose", "刚选了"), vec![cells])]
}

fn checks_fact(protocol: &Balancing, balancer: &Balancer, lang: Lang) -> Fact {
    let is_passive = balancer.settings.passive && !protocol.variants.has(Variant::BlackHole);
    let words = match (balancer.settings.check, is_passive) {
        _ if balancer.panics => lang.pick("ignored: uses all", "不再理会，全部使用"),
        (Check::Deep, _) => lang.pick("the database too", "连数据库一起探测"),
        (Check::Shallow, true) => lang.pick("probes and answers", "探测和真实答复"),
        (Check::Shallow, false) => lang.pick("probes only", "只有探测"),
        (Check::Off, true) => lang.pick("answers only", "只有真实答复"),
        (Check::Off, false) => NOBODY,
    };
    Fact::words("checks", lang.pick("checks", "检查"), words)
}
