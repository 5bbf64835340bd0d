//! The properties of caches, name servers and the failover as a whole.

mod released;

use super::DnsLesson as This;
use super::monitors::{Deadlines, UsersFollowRecord, empty_answer, serial_misused, verdict_outdated, verdict_replaced};
use super::parts::{Step, is_in_sync, outcome, served_stale};
use super::setup::BROKEN;
use crate::protocol::{Ask, Data, Dns, Job, Name, Note, Outcome, Site};
use engine::checks::Watch;
use engine::explore::{Planned, random};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, Random, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance};
use kit::{Setting, event_monitor, given, on_note, progress_monitor, stateful_monitor};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Dns>] = &[Service::new("comes-over")
        .only(|ask: &Ask| *ask == Ask::Get(Name::Www))
        .failing_with(|outcome: &Outcome| !matches!(outcome, Outcome::Served(_)))];
    // A wiped name server can go back to an older serial.
    const TOLERATE_WIPES: &'static [&'static str] =
        &["ttl-kept", "never-empty", "newest-verdict", "stale-last", "negative-bounded"];
    const PROMISES: &'static [Promise] = &[Promise::new(
        "ttl-kept",
        "A cached address expires when the resolver's clock says its time is up.",
        "按解析器自己的时钟，缓存的地址到时就会过期。",
    )];
    const REQUEST_BYTES: usize = 0;
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["stale" = "on", "max_stale_s" = 20, "ttl_s" = 10, "app_cache" = "left", "agree" = "all"],
        given!["app_cache" = "anew", "min_ttl_s" = 20, "ttl_s" = 10, "agree" = "majority", "fails" = 1],
        given!["mode" = "zone", "secondaries" = 2, "stale" = "on", "ttl_s" = 0, "expire_s" = 20],
    ];

    fn properties(params: &Params) -> Vec<Watch<Dns>> {
        let dns = Self::protocol(params);
        let mut all = properties();
        all.retain(|watch| match watch.id {
            "newest-verdict" => dns.checkers > 0,
            "stale-last" | "stale-served" => dns.max_stale_s > 0,
            "transferred" | "one-serial" => dns.secondaries > 0,
            "comes-over" => dns.ask_every > Micros::ZERO,
            _ => true,
        });
        all
    }

    /// One plan in four crashes a user for a while.
    fn further_faults(params: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        if random.below(4) > 0 {
            return Vec::new();
        }
        let dns = Self::protocol(params);
        let user = dns.id(Job::User, random.below(dns.users.into()) as u16);
        let at = random.span(Micros::ZERO, setting.faults_for);
        vec![Planned {
            at,
            input: Input::node(user, NodeFault::Crash),
            undo_after: Some(random.span(Micros::ZERO, setting.faults_for - at)),
        }]
    }

    fn tolerance(world: &World<Dns>, _: Micros) -> Option<Tolerance<Dns>> {
        Some(crate::tolerance::declared(world))
    }
}

/// A property that is met once `happens` holds for some step.
fn witness(id: &'static str, name: Text, description: Text, happens: fn(&World<Dns>, &Step) -> bool) -> Watch<Dns> {
    Watch::sometimes(id, name, description.clone(), event_monitor(description, happens))
}

#[rustfmt::skip]
fn properties() -> Vec<Watch<Dns>> {
    vec![
        Watch::always("ttl-kept", Text::new("Caches obey the TTL", "缓存遵守 TTL"), Text::new(
            "By its own clock, a resolver treats an address as fresh for at most its TTL, or the configured minimum.",
            "按解析器自己的时钟，地址的有效期不超过其 TTL 或所配置的下限。",
        ), stateful_monitor(|known: &mut Deadlines, world, step| known.overrun(world, step, Data::has_address))),
        Watch::always("never-empty", Text::new("No empty answer", "应答不为空"), Text::new(
            "While a site is running, a name server gives an address for www, unless it has no zone or its clock says that the zone has expired.",
            "只要有站点在运行，域名服务器就会给出 www 的地址，除非它没有区域，或区域按其时钟已过期。",
        ), stateful_monitor(empty_answer)),
        Watch::always("same-serial-same-zone", Text::new("Same serial, same zone", "序列号相同则区域相同"), Text::new(
            "Zones with the same serial have the same records, and no serial goes back.",
            "序列号相同的区域，记录也相同；序列号从不倒退。",
        ), stateful_monitor(serial_misused)),
        Watch::always("newest-verdict", Text::new("The newest verdict counts", "以最新判定为准"), Text::new(
            "N1 never replaces a checker's verdict on a site with an older one.",
            "N1 从不用同一检查器对同一站点的旧判定覆盖新判定。",
        ), stateful_monitor(verdict_replaced)).with_goal(released::newest_verdict()),
        Watch::always("stale-last", Text::new("Stale answers are a last resort", "陈旧应答是最后手段"), Text::new(
            "A stale answer follows the resolver's own timeout or a failed lookup, obeys the stale limit by the resolver's clock, and has a TTL of at most 30 s.",
            "陈旧应答只在解析器自身的定时器超时或解析失败后给出，按其时钟不超过陈旧期限，且 TTL 至多为 30 秒。",
        ), stateful_monitor(Deadlines::needless_stale)),
        Watch::always("negative-bounded", Text::new("Negative answers expire", "否定应答会过期"), Text::new(
            "By its own clock, a resolver remembers a missing name for at most the negative TTL.",
            "按解析器自己的时钟，它缓存“域名不存在”的时间不超过否定应答的 TTL。",
        ), stateful_monitor(|known: &mut Deadlines, world, step| known.overrun(world, step, |data| data == Data::NxDomain))),
        witness("served-by-b", Text::new("Served by B", "由 B 提供服务"),
            Text::new("A user gets a page from B.", "用户从 B 取得页面。"),
            |_, step| outcome(step) == Some(Outcome::Served(Site::B))),
        witness("from-cache", Text::new("A cache hit", "缓存命中"),
            Text::new("A resolver answers from its cache.", "解析器用缓存应答。"), on_note!(Note::Hit)),
        witness("transferred", Text::new("A zone transfer", "区域传送"),
            Text::new("A secondary copies a newer zone.", "辅服务器复制了较新的区域。"), on_note!(Note::Transferred(_))),
        witness("stale-served", Text::new("A stale answer", "陈旧应答"),
            Text::new("A resolver falls back on an expired address.", "解析器退而使用过期的地址。"), served_stale),
        Watch::eventually("comes-over", Text::new("Users follow the record", "用户跟随记录"), Text::new(
            "After the last fault or change of address, every user reaches a site in the record.",
            "最后一次故障或地址变更之后，每个用户都能访问到记录中的站点。",
        ), UsersFollowRecord::default()),
        Watch::eventually("one-serial", Text::new("The name servers agree", "域名服务器达成一致"), Text::new(
            "After the last fault, all name servers have the same zone and serial.",
            "最后一次故障之后，所有域名服务器的区域和序列号都相同。",
        ), progress_monitor(|world, _| is_in_sync(world).then(|| Text::new("All copies are equal.", "所有副本都相同。")))),
    ]
}
