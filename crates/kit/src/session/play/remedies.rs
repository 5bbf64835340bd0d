//! Lists the repair buttons (remedies) that the stage shows for the faults that are still in effect.

use crate::board::{Remedy, RemedyPlace, Staging};
use crate::scene::{Scene, SceneLink, SceneNode, Vital};
use crate::session::run::session::Session;
use engine::i18n::{Lang, say};
use engine::sim::{DiskFault, Input, Lie, LinkChange, LinkSettings, LinkTo, Micros, NodeFault};

/// More cut links than this are healed together.
const CUTS_MAX: usize = 3;

/// The repairs of the faults on this stage of a run.
pub fn remedies(run: &Session, staging: &Staging, lang: Lang) -> Vec<Remedy> {
    let nodes = staging.scene.nodes.iter().filter_map(|node| node_remedy(node, lang));
    let settings = link_setting_remedies(run, &staging.scene, lang);
    nodes.chain(cut_remedies(staging, lang)).chain(settings).collect()
}

fn name(scene: &Scene, link: &SceneLink) -> String {
    format!("{}–{}", scene.nodes[link.a.index()].name, scene.nodes[link.b.index()].name)
}

fn cut_remedies(staging: &Staging, lang: Lang) -> Vec<Remedy> {
    let (scene, mut all) = (&staging.scene, Vec::new());
    let heal = |place, words, inputs| Remedy { place, label: lang.pick("Heal", "恢复"), words, inputs };
    let cuts: Vec<&SceneLink> = scene.links.iter().filter(|link| link.cut_ab || link.cut_ba).collect();
    if staging.partition.is_some() || cuts.len() > CUTS_MAX {
        let place = cuts
            .first()
            .filter(|_| staging.partition.is_none())
            .map_or(RemedyPlace::Rift, |link| RemedyPlace::Link(link.a, link.b));
        let label = lang.pick("Heal all", "全部恢复");
        all.push(Remedy { place, label, words: label.to_owned(), inputs: vec![Input::HealAll] });
    } else {
        for link in cuts {
            let (words, inputs) = (
                say!(lang, "Heal {}", "恢复 {}", name(scene, link)),
                vec![Input::Heal(link.a, link.b), Input::Heal(link.b, link.a)],
            );
            all.push(heal(RemedyPlace::Link(link.a, link.b), words, inputs));
        }
    }
    all
}

/// The repairs of links that are slow, lossy or the like.
fn link_setting_remedies(run: &Session, scene: &Scene, lang: Lang) -> Vec<Remedy> {
    let mut all = Vec::new();
    let (network, usual) = (run.state.world.network(), run.first_link_settings());
    let restore = |place, words, inputs: Vec<Input>| {
        (!inputs.is_empty()).then(|| Remedy { place, label: lang.pick("Restore", "复原"), words, inputs })
    };
    if network.default_settings() != usual {
        let inputs = restoring(LinkTo::All, network.default_settings(), usual);
        all.extend(restore(RemedyPlace::Network, say!(lang, "Restore all links", "复原所有链路"), inputs));
        return all;
    }
    for link in scene.links.iter().filter(|link| link.special) {
        let ways = [(link.a, link.b), (link.b, link.a)].into_iter();
        let inputs = ways.flat_map(|(from, to)| restoring(LinkTo::OneWay(from, to), network.settings(from, to), usual));
        all.extend(restore(
            RemedyPlace::Link(link.a, link.b),
            say!(lang, "Restore {}", "复原 {}", name(scene, link)),
            inputs.collect(),
        ));
    }
    all
}

/// The repair of a node's gravest fault.
fn node_remedy(node: &SceneNode, lang: Lang) -> Option<Remedy> {
    let (label, fault) = match node.vital {
        Vital::Down => (lang.pick("Restart", "重启"), NodeFault::Restart),
        Vital::Paused => (lang.pick("Resume", "恢复"), NodeFault::Resume),
        Vital::Up => {
            let faults = [
                (node.lying, NodeFault::Lie(Lie(0))),
                (node.slow > Micros::ZERO, NodeFault::Slow(Micros::ZERO)),
                (node.drift_ppm != 0, NodeFault::Drift(0)),
                (node.disk_faulty, NodeFault::Disk(DiskFault::Sound)),
            ];
            (lang.pick("Repair", "修复"), faults.into_iter().find(|(is_present, _)| *is_present)?.1)
        }
    };
    Some(Remedy {
        place: RemedyPlace::Node(node.id),
        label,
        words: format!("{label} {}", node.name),
        inputs: vec![Input::node(node.id, fault)],
    })
}

/// The inputs that change each setting of these links from `now` back to `usual`.
fn restoring(links: LinkTo, now: LinkSettings, usual: LinkSettings) -> Vec<Input> {
    let changes = |link: LinkSettings| {
        [
            LinkChange::Latency(link.latency),
            LinkChange::Loss(link.loss_ppm),
            LinkChange::Duplication(link.duplication_ppm),
            LinkChange::Reordering(link.reordering_ppm),
        ]
    };
    let both = changes(now).into_iter().zip(changes(usual));
    both.filter(|(now, usual)| now != usual).map(|(_, usual)| Input::Link(links, usual)).collect()
}
