//! Finds the links of a scene that are slower or lose more messages than at the start of the run.

use super::fault_labels::{mean_latency, short};
use crate::board::PoorLink;
use crate::scene::{Scene, SceneLink, decimal};
use engine::i18n::{Lang, say};
use engine::sim::{Latency, LinkSettings, Network, NodeId};

/// A link counts as slow once its messages take this many times as long as usual.
const SLOW_FACTOR: u64 = 2;

/// How long a slow link takes, and the share of messages that a lossy one loses, in parts per million.
type Faults = (Option<Latency>, Option<u32>);

pub fn poor_links(scene: &Scene, network: &Network, usual: LinkSettings, lang: Lang) -> Vec<PoorLink> {
    let faults = |settings: LinkSettings| -> Faults {
        let (latency, usual_latency) = (mean_latency(settings.latency), mean_latency(usual.latency));
        let is_slow = latency > usual_latency && latency.0 >= SLOW_FACTOR * usual_latency.0;
        (is_slow.then_some(settings.latency), (settings.loss_ppm > usual.loss_ppm).then_some(settings.loss_ppm))
    };
    let poor = |link: &SceneLink| {
        let (there, back) = (faults(network.settings(link.a, link.b)), faults(network.settings(link.b, link.a)));
        let ways = [(link.a, link.b, there), (link.b, link.a, back)].into_iter();
        let mut ways = ways.filter(|(.., faults)| *faults != (None, None)).peekable();
        ways.peek()?;
        let one_way = |(from, to, faults): (NodeId, NodeId, Faults)| {
            format!("{} → {} {}", scene.nodes[from.index()].name, scene.nodes[to.index()].name, words(faults, lang))
        };
        let words = match (there == back, network.special().next()) {
            (true, None) => say!(lang, "every link {}", "每条链路：{}", words(there, lang)),
            (true, Some(_)) => words(there, lang),
            (false, _) => Vec::from_iter(ways.map(one_way)).join(" · "),
        };
        let (is_slow, is_lossy) = (there.0.or(back.0).is_some(), there.1.or(back.1).is_some());
        Some(PoorLink { ends: (link.a, link.b), is_slow, is_lossy, words })
    };
    scene.links.iter().filter_map(poor).collect()
}

fn words((latency, loss_ppm): Faults, lang: Lang) -> String {
    let slow = latency.map(|latency| match latency {
        Latency::Fixed(time) => say!(lang, "takes {}", "耗时 {}", short(time)),
        _ => say!(lang, "takes about {}", "耗时约 {}", short(mean_latency(latency))),
    });
    let lossy = loss_ppm.map(|ppm| say!(lang, "loses {} %", "丢失 {}%", decimal(f64::from(ppm) / 1e4, 1)));
    Vec::from_iter(slow.into_iter().chain(lossy)).join(lang.pick(", ", "，"))
}
