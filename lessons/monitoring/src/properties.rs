//! The properties: failures that hurt users are noticed, nothing counts as healthy until it is known to be, and the
//! monitor's own absence is detected.

mod claims;
mod disks;
#[cfg(test)]
mod tests;

use super::MonitoringLesson;
use super::MonitoringLesson as This;
use super::parts::{all_answer, is_alarmed, is_woken, warns_early};
use super::setup::BROKEN;
use crate::protocol::Monitoring;
use claims::{
    AllClear, DeadMonitorNoticed, NoStaleAlert, Noticed, OperatorInformed, TrueCounts, always, noticed_within, seconds,
};
use disks::{Foreseen, NoFalseWarning, guard_delays, is_steady, noise_delays, noise_margin_ppm};
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::sim::{LinkSettings, Micros, Random, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{Setting, event_monitor, flight_scan, given};

impl Claims for MonitoringLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    // Each property checks its own assumptions, so a loss of data does not suspend them all.
    const ASSUMES_DURABLE_DISKS: bool = false;
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "noticed",
            "If most requests keep failing, a monitor that can reach the users raises an alert.",
            "多数请求持续失败时，只要监控器能联系到用户，就会告警。",
        ),
        Promise::new(
            "missed",
            "If the monitor stays down, an operator on duty notices.",
            "监控器持续宕机，值班的运维人员就会发现。",
        ),
    ];
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["measure" = "servers"],
        given!["for_ms" = 1000],
        given!["mode" = "budget", "slo" = 90],
        given!["mode" = "budget", "slo" = "99.9"],
        given!["mode" = "disk", "jitter" = 1],
        given!["mode" = "disk", "jitter" = 5, "write" = 20],
        given!["mode" = "disk", "jitter" = 2, "warning" = "nearly"],
        given!["mode" = "disk", "health" = "deep", "work_ms" = 100, "guard" = "on"],
    ];

    fn step_work(world: &World<Self::P>) -> u64 {
        flight_scan(world)
    }

    /// The users' entry or the operator crashes, and comes back.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        kit::client_crash(setting, random)
    }

    fn tolerance(world: &World<Self::P>, pace: Micros) -> Option<Tolerance<Self::P>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Monitoring>> {
        properties(&Self::protocol(params), Self::config(params, 0).link)
    }
}

/// The properties that the configuration guarantees, in their initial state. "noticed" is left out if the error budget
/// is so generous that half of the requests can fail for a long time before anyone is paged.
pub fn properties(monitoring: &Monitoring, link: LinkSettings) -> Vec<Watch<Monitoring>> {
    let mut all = common_properties(link);
    if let Some(within) = noticed_within(monitoring) {
        all.insert(0, noticed(within, link));
    }
    if is_steady(monitoring) {
        all.extend(disk_properties(link));
    }
    if monitoring.disks.is_some() {
        let name = Text::new("An early warning", "提前预警");
        let text =
            Text::new("The monitor warns about a disk that still has room.", "磁盘尚有空间时，监控器就发出了预警。");
        all.push(Watch::sometimes("predicted", name, text.clone(), event_monitor(text, |world, _| warns_early(world))));
    }
    if guard_delays(monitoring) || noise_delays(monitoring) {
        all.retain(|watch| watch.id != "foreseen");
    }
    let margin_percent = noise_margin_ppm(monitoring) / 10_000;
    allow_for_noise(&mut all, margin_percent);
    if monitoring.at_servers {
        // These claims depend on the users' counters.
        all.retain(|watch| !matches!(watch.id, "noticed" | "no-false-all-clear" | "no-stale-alert"));
    }
    all
}

/// Restates the claims that noise weakens. The margin is a percentage of the disk.
fn allow_for_noise(all: &mut [Watch<Monitoring>], margin: u64) {
    if margin == 0 {
        return;
    }
    for watch in all {
        watch.claim = match watch.id {
            "no-false-warning" => text!(
                "The monitor warns of a disk that fills steadily only if at most {margin} % will be free in fifteen seconds. This margin allows for noise.",
                "对匀速增长的磁盘，只有当十五秒后的剩余空间不超过 {margin}% 时，监控器才预警。这是为噪声留出的余量。"
            ),
            "told" => Text::new(
                "After the last fault, the operator knows exactly which alerts fire. Disk warnings are exempt, because noise switches them on and off.",
                "最后一次故障之后，运维人员知道的告警与监控器发出的一致。磁盘预警除外，因为噪声会使它反复发出又解除。",
            ),
            _ => continue,
        };
    }
}

fn noticed(within: Micros, link: LinkSettings) -> Watch<Monitoring> {
    let seconds = seconds(within);
    let claim = text!(
        "If half of the users' requests or more fail for {seconds} seconds, and the monitor can ask how they fare, an alert about it fires within that time.",
        "如果用户的请求有一半或更多失败，持续 {seconds} 秒，而监控器能够了解用户的情况，那么在这段时间内必定有相应的告警。"
    );
    let name = Text::new("Users' trouble is noticed", "用户受影响，必有告警");
    always("noticed", name, claim, Noticed::new(within, link))
}

/// The guarantees of a trend-based monitor while disks fill steadily.
#[rustfmt::skip]
fn disk_properties(link: LinkSettings) -> [Watch<Monitoring>; 2] {
    [
        always("foreseen", Text::new("A full disk was foreseen", "磁盘写满，事先有预警"), Text::new(
            "When a disk that has filled steadily is full, the monitor has warned of it for five seconds or more.",
            "如果磁盘一直匀速增长直到写满，监控器至少在五秒前就发出了预警。",
        ), Foreseen::new(link)),
        always("no-false-warning", Text::new("No warning far too early", "不过早预警"), Text::new(
            "The monitor warns of a disk that fills steadily only if it will be full within fifteen seconds.",
            "对匀速增长的磁盘，只有当它会在十五秒内写满时，监控器才预警。",
        ), NoFalseWarning::new(link)),
    ]
}

#[rustfmt::skip]
fn common_properties(link: LinkSettings) -> Vec<Watch<Monitoring>> {
    vec![
        always("no-false-all-clear", Text::new("No all-clear without data", "没有数据，不解除告警"), Text::new(
            "An alert about failing requests ends only if the monitor has numbers about the users that are hardly older than a second.",
            "只有当监控器掌握的用户数据几乎不超过一秒之前，关于请求失败的告警才会解除。",
        ), AllClear::default()),
        always("true-counts", Text::new("No invented requests", "不虚报请求数"), Text::new(
            "The monitor never counts more requests at a server than the server has really handled in that time.",
            "监控器算出的请求数，绝不超过服务器在那段时间里真正处理过的。",
        ), TrueCounts::default()),
        always("no-stale-alert", Text::new("No alert long after the failures", "故障早已过去，告警不再持续"), Text::new(
            "When no request has failed for as long as the short window of an alert, and a second more, no alert about failing requests fires.",
            "如果在告警的短窗口再加一秒的时间内没有请求失败，就不再有关于请求失败的告警。",
        ), NoStaleAlert::new(link)),
        always("missed", Text::new("A dead monitor is missed", "监控器停了，会有人发现"), Text::new(
            "When the monitor has been down or paused for a second and a half, with no report on its way, the operator knows that its reports are missing.",
            "监控器宕机或暂停、且没有报告在途一秒半之后，运维人员就知道它的报告没有来。",
        ), DeadMonitorNoticed::default()),
        Watch::sometimes("woken", Text::new("The operator is woken", "运维人员被叫醒"), Text::new(
            "The operator hears that too many requests fail.",
            "运维人员得知失败的请求太多。",
        ), sometimes(|world, _| is_woken(world).then(|| Text::new(
            "The operator has heard that too many requests fail.",
            "运维人员得知失败的请求太多。",
        )))),
        Watch::sometimes("gray", Text::new("A gray failure", "灰色故障"), Text::new(
            "Too many requests of users fail, while every server answers the monitor.",
            "用户的请求失败太多，而每台服务器都能答复监控器。",
        ), sometimes(|world, _| gray(world))),
        Watch::eventually("told", Text::new("The operator knows what fires", "告警最终送达"), Text::new(
            "After the last fault, the operator knows of exactly those alerts that fire at the monitor.",
            "最后一次故障之后，运维人员知道的告警，与监控器发出的完全一致。",
        ), OperatorInformed::default()),
    ]
}

fn gray(world: &World<Monitoring>) -> Option<Text> {
    (is_alarmed(world) && all_answer(world)).then(|| {
        Text::new("Requests fail, and all servers answer the monitor.", "请求在失败，而所有服务器都能答复监控器。")
    })
}
