//! The layout of the stage, and the facts on the plate of each kind of node.
//!
//! Positions are fractions of the stage, from 0 at the left or top to 1 at the right or bottom. A *crowd* is so many
//! users that they are drawn as dots. There are two domain names: `www`, and `new`, which can be added during a run.
//! `Zone` is a group of nodes on the stage, whereas `disk.zone` holds a name server's DNS records.

use super::parts::{is_expired, results};
use super::view::{FAILED, SITES, SUSPECT, is_crowd, rows, tint, ttl_arc};
use super::words::{letter, record};
use crate::protocol::{Checker, DAY_S, Data, Dns, Job, Name, Node, Outcome, PRIMARY, Resolver, Site, Timer, User};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot, World};
use kit::scene::{Fact, Form, Piece, Shape, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::{disk_row, timer_arc};

/// A lookup runs from the users through the resolvers to the name servers: to the right, or on a phone downwards.
pub fn zones(dns: &Dns, lang: Lang) -> Vec<Zone> {
    let line = |job| Zone::of(Form::Line, dns.ids(job));
    let phone_row = |count: u16| Spot::on_stage().x(0.0..=1.0).box_width_px(if count > 2 { 116.0 } else { 170.0 });
    let (is_crowd, has_checkers) = (is_crowd(dns), dns.checkers > 0);
    let last_user_y = if dns.users > 3 { 1.0 } else { 0.66 };
    let users = match is_crowd {
        true => Zone::of(Form::Grid, dns.ids(Job::User))
            .on_laptop(Spot::on_stage().x(0.01..=0.2).y(0.02..=0.62))
            .on_phone(Spot::on_stage().x(0.01..=0.99).y(0.27..=0.39))
            .captioned(lang.pick("Plan: move 30 users, stop A", "计划：迁走 30 个用户，关闭 A")),
        false => line(Job::User)
            .on_laptop(Spot::on_stage().x(0.0).y(0.0..=last_user_y).box_width_px(150.0).box_rows(1))
            .on_phone(phone_row(dns.users).y(0.175).box_rows(1)),
    };
    // On a laptop, up to three checkers get plates. More are drawn as dots.
    let checkers = match dns.checkers {
        ..=3 => Spot::on_stage().x(0.7..=1.0).y(1.0).box_width_px(122.0).box_rows(1),
        _ => Spot::on_stage().x(0.8..=0.98).y(0.98),
    };
    let last_resolver_y = if dns.resolvers > 2 { 0.65 } else { 0.48 };
    // On a phone, the gaps above and below the resolvers are just high enough for a message.
    let phone_resolvers = match (is_crowd, has_checkers) {
        (true, _) => phone_row(dns.resolvers).y(0.68).box_rows(2),
        (_, true) => phone_row(dns.resolvers).y(0.592).box_rows(1),
        _ => phone_row(dns.resolvers).y(0.57).box_rows(1),
    };
    // On a phone, the sites have a row for their number of users only with a crowd.
    let site_rows = u8::from(is_crowd);
    // The checkers take their room from the name servers and the sites.
    let last_name_server_y = if has_checkers { 0.53 } else { 1.0 };
    let name_server_rows = if has_checkers { 2 } else { 3 };
    let laptop_site_b_x = if has_checkers { 0.46 } else { 0.55 };
    let phone_site_b_x = if has_checkers { 0.46 } else { 1.0 };
    vec![
        users,
        line(Job::Resolver)
            .on_laptop(Spot::on_stage().x(0.47).y(0.0..=last_resolver_y).box_width_px(186.0).box_rows(2))
            .on_phone(phone_resolvers),
        line(Job::NameServer)
            .on_laptop(
                Spot::on_stage().x(1.0).y(0.0..=last_name_server_y).box_width_px(200.0).box_rows(name_server_rows),
            )
            .on_phone(phone_row(dns.secondaries + 1).y(1.0).box_rows(1)),
        line(Job::Site)
            .on_laptop(Spot::on_stage().x(0.24..=laptop_site_b_x).y(1.0).box_width_px(140.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.0..=phone_site_b_x).y(0.0).box_width_px(110.0).box_rows(site_rows)),
        line(Job::Checker)
            .on_laptop(checkers)
            .on_phone(Spot::on_stage().x(0.76..=0.98).y(0.0))
            .captioned(lang.pick("Checkers", "检查器"))
            .aside(),
    ]
}

fn chip(name: Name, data: Data, lang: Lang) -> Piece {
    Piece::Chip(record(name, data, lang), tint(data))
}

pub fn facts(world: &World<Dns>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (dns, slot) = (world.protocol(), &world.slots()[id.index()]);
    facts.inspect(|| rows(world, slot, lang));
    match (dns.job(id).0, &slot.node) {
        (Job::NameServer, _) => name_server_facts(world, id, lang, facts),
        (Job::Site, node) => {
            // Sites A and B are nodes 0 and 1.
            facts.tint(SITES[id.index()]);
            if is_crowd(dns) {
                facts.role([lang.pick("old site", "旧站点"), lang.pick("new site", "新站点")][id.index()]);
            }
            if node.is_some() {
                let count = results(world).filter(|last| *last == Some(Outcome::Served(Site::of(id)))).count();
                facts.show(Fact::words("users", lang.pick("users", "用户"), count.to_string()));
            }
        }
        (_, Some(Node::Checker(it))) => {
            let (verdict, tint) = verdict(dns, it, slot, lang);
            facts.tint(tint).show(Fact::new("verdict", "", vec![verdict]));
        }
        (_, Some(Node::Resolver(names @ [www, _]))) => {
            let now = slot.clock.read(world.now());
            let colour = dns.cached(www, now).map(|answer| tint(answer.data)).or(dns.stale(www, now).map(|_| SUSPECT));
            facts.tint(colour.unwrap_or(Tint::NEUTRAL)).timer(ttl_arc(www.entry, slot, world.now()));
            for fact in cache_facts(world, names, slot, lang) {
                facts.show(fact);
            }
        }
        (_, Some(Node::User(user))) => {
            match user.last {
                None => {}
                Some(Outcome::Served(site)) => _ = facts.tint(SITES[site as usize]),
                Some(_) => _ = facts.tint(FAILED).shape(Shape::Triangle),
            }
            facts.timer(ttl_arc(user.entry.filter(|_| !is_crowd(dns)), slot, world.now())).show(Fact::new(
                "page",
                "",
                vec![page(world, user, slot, lang)],
            ));
        }
        _ => {}
    }
}

fn name_server_facts(world: &World<Dns>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (dns, slot) = (world.protocol(), &world.slots()[id.index()]);
    // With checkers, the plate omits the role, because a story's card needs that room on a phone.
    let role =
        if id == PRIMARY { lang.pick("primary", "主服务器") } else { lang.pick("secondary", "辅服务器") };
    facts.crowned(id == PRIMARY).inspect(|| [disk_row(lang.pick("role", "角色"), role)]);
    let Some(zone) = slot.disk.zone else { return };
    if is_expired(world, id) {
        facts.show(Fact::new("record", "", vec![Piece::Bad(say!(lang, "copy expired", "副本已过期"))]).on_disk());
        return;
    }
    let left = timer_arc(slot, &Timer::Expire);
    facts.tint(tint(zone.www)).timer(left.filter(|_| dns.expire_s < DAY_S));
    facts.show(Fact::new("record", "", vec![chip(Name::Www, zone.www, lang)]).on_disk());
    if dns.checkers > 0 {
        facts.show(
            Fact::words("ttl", lang.pick("gives TTL", "给出 TTL"), say!(lang, "{} s", "{} 秒", zone.ttl_s)).on_disk(),
        );
        return;
    }
    facts.role(say!(
        lang,
        "{0} · serial {1}",
        "{0} · 序列号 {1}",
        lang.pick(role, if id == PRIMARY { "主" } else { "辅" }),
        zone.serial
    ));
    if zone.has_new {
        facts.show(Fact::new("new", "", vec![chip(Name::New, zone.www, lang)]).on_disk());
    }
    if let Some(left) = left {
        facts.show(Fact::new("valid", lang.pick("expires", "有效期"), vec![Piece::Timer(left)]));
    }
}

/// A checker's opinion: the unhealthy sites, or else the site with more failed probes in a row.
fn verdict(dns: &Dns, checker: &Checker, slot: &Slot<Dns>, lang: Lang) -> (Piece, Tint) {
    let down = |sites| (Piece::Bad(say!(lang, "{sites} unhealthy", "{sites} 不健康")), FAILED);
    // Both arrays hold site A, then site B.
    match (slot.disk.is_unhealthy, checker.streak) {
        ([true, true], _) => (Piece::Bad(say!(lang, "none healthy", "都不健康")), FAILED),
        ([true, _], _) => down("A"),
        ([_, true], _) => down("B"),
        (_, [0, 0]) => (Piece::Words(say!(lang, "saw both up", "上次都正常")), Tint::NEUTRAL),
        (_, [failures_of_a, failures_of_b]) => {
            let (site, count, most) =
                (if failures_of_a < failures_of_b { "B" } else { "A" }, failures_of_a.max(failures_of_b), dns.fails);
            (Piece::Bad(say!(lang, "{site} failed {count}/{most}", "{site} 失败 {count}/{most}")), SUSPECT)
        }
    }
}

/// A resolver's cached answers for both names, with the time that each has left.
fn cache_facts(world: &World<Dns>, [www, new]: &[Resolver; 2], slot: &Slot<Dns>, lang: Lang) -> Vec<Fact> {
    let (dns, now) = (world.protocol(), slot.clock.read(world.now()));
    // Three resolvers on a phone have no room for the label.
    let label = if dns.resolvers > 2 { "" } else { lang.pick("cache", "缓存") };
    let mut facts = match (dns.cached(www, now), dns.stale(www, now)) {
        (Some(answer), _) => {
            let left = say!(lang, "{} s left", "还剩 {} 秒", answer.ttl_s.max(1));
            vec![
                Fact::new("cache", label, vec![chip(Name::Www, answer.data, lang)]),
                match ttl_arc(www.entry, slot, world.now()) {
                    Some(timer) if dns.resolvers <= 2 => Fact::new("ttl", "TTL", vec![Piece::Timer(timer)]),
                    _ => Fact::words("ttl", "TTL", left),
                },
            ]
        }
        (_, Some(answer)) => {
            let value = vec![chip(Name::Www, answer.data, lang)];
            vec![Fact::new("cache", lang.pick("stale", "陈旧"), value)]
        }
        _ => Vec::new(),
    };
    if let Some(answer) = dns.cached(new, now) {
        let left = Piece::Words(say!(lang, "{} s", "{} 秒", answer.ttl_s));
        let value = match answer.data {
            Data::NxDomain => Piece::Chip(say!(lang, "no “new”", "没有 new"), tint(answer.data)),
            data => chip(Name::New, data, lang),
        };
        let after_www_address = facts.len().min(1);
        facts.insert(after_www_address, Fact::new("new", label, vec![value, left]));
    }
    if facts.is_empty() {
        facts.push(Fact::words("cache", "", lang.pick("cache empty", "缓存为空")));
    }
    facts
}

/// The site that served the latest visit, or the time since the latest page.
fn page(world: &World<Dns>, user: &User, slot: &Slot<Dns>, lang: Lang) -> Piece {
    let waited_s = (slot.clock.monotonic(world.now()) - user.served_at).as_ms() / 1_000;
    match user.last {
        None => Piece::Words(say!(lang, "wants www", "想访问 www")),
        Some(Outcome::Served(site)) => {
            Piece::Chip(say!(lang, "page from {}", "{} 的页面", letter(site)), tint(Data::One(site)))
        }
        Some(Outcome::NoSuchName) => Piece::Bad(say!(lang, "not found", "域名不存在")),
        Some(_) => Piece::Bad(say!(lang, "no page for {waited_s} s", "{waited_s} 秒无页面")),
    }
}
