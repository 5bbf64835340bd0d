//! A challenge's tools, and what each offers at a moment of a run.

use super::picture::Picture;
use super::{Words, events, in_lang};
use crate::i18n::{Lang, fill};
use crate::session::Session;
use crate::session::words::{Act, NamesOf, parse};
use crate::sim::{Input, Micros, NodeId};
use crate::ui::model::thing::Thing;

/// As [`Tool::targets`], every message in flight.
pub const MESSAGES: &str = "*";

pub struct Tool {
    name: Words,
    /// An act in the script syntax. `{0}` is the target, and `{1}` lists the other targets.
    act: &'static str,
    /// Nodes, links such as `S1-S2`, or other words for the act, with spaces between. Empty if the act needs none.
    targets: &'static str,
    /// The name and the act that end its fault. `{0}` is the target in both.
    repair: Option<(Words, &'static str)>,
    /// How many of its faults can last at once.
    at_once: usize,
}

impl Tool {
    pub const fn new(name: Words, act: &'static str) -> Self {
        Self { name, act, targets: "", repair: None, at_once: 1 }
    }

    pub const fn on(self, targets: &'static str) -> Self {
        Self { targets, ..self }
    }

    pub const fn repaired_by(self, name: Words, act: &'static str) -> Self {
        Self { repair: Some((name, act)), ..self }
    }

    pub const fn at_once(self, at_once: usize) -> Self {
        Self { at_once, ..self }
    }

    pub const fn crash(name: Words, nodes: &'static str) -> Self {
        Self::new(name, "crash {0}").on(nodes).repaired_by(("Restart {0}", "重启 {0}"), "restart {0}")
    }

    pub const fn pause(name: Words, nodes: &'static str) -> Self {
        Self::new(name, "pause {0}").on(nodes).repaired_by(("Resume {0}", "让 {0} 继续"), "resume {0}")
    }

    pub const fn cut(links: &'static str) -> Self {
        Self::new(("Cut a link", "切断链路"), "cut {0}").on(links).repaired_by(("Heal {0}", "接通 {0}"), "heal {0}")
    }

    /// Parts one of these nodes from the others among them.
    pub const fn cut_off(name: Words, nodes: &'static str) -> Self {
        Self::new(name, "partition {0} | {1}").on(nodes).repaired_by(("Reconnect {0}", "重新接通 {0}"), "heal all")
    }

    pub const DROP: Self = Self::new(("Drop a message", "丢弃消息"), "drop {0}").on(MESSAGES);
    pub const HOLD: Self = Self::new(("Hold up a message", "扣住消息"), "hold {0}")
        .on(MESSAGES)
        .repaired_by(("Let the message go", "放行消息"), "release {0}");
}

/// One use of a tool.
#[derive(Clone, PartialEq, Debug)]
pub struct Move {
    /// The tool's index.
    pub tool: usize,
    /// As the act has it: a message is its number.
    pub target: String,
    pub is_repair: bool,
}

/// A move that can be made now.
#[derive(Clone, PartialEq, Debug)]
pub struct Offer {
    pub what: Move,
    /// In the script syntax.
    pub act: String,
    pub inputs: Vec<Input>,
    /// Its entry in the list of targets.
    pub label: String,
    /// Its target on the stage.
    pub thing: Option<Thing>,
}

/// A tool at one moment. Without offers, it cannot be used.
#[derive(Clone, PartialEq, Debug)]
pub struct ToolButton {
    pub label: String,
    pub offers: Vec<Offer>,
    /// Whether a press lists the offers. Otherwise it makes the only one.
    pub asks_target: bool,
}

impl ToolButton {
    /// One of its offers, in words that need no button beside them.
    pub fn title_of(&self, offer: &Offer, lang: Lang) -> String {
        match (self.asks_target, offer.what.is_repair) {
            (true, false) => self.label.replace('…', lang.pick(": ", "：")) + &offer.label,
            (true, true) => offer.label.clone(),
            (false, _) => self.label.clone(),
        }
    }
}

/// What the tools are used on.
#[derive(Copy, Clone)]
pub struct Situation<'a> {
    pub run: &'a Session,
    pub picture: &'a Picture,
    pub moves: &'a [Move],
    pub lang: Lang,
}

impl<'a> Situation<'a> {
    /// The targets of a tool's uses that have not been repaired.
    fn unrepaired(self, index: usize) -> Vec<&'a str> {
        let own = || self.moves.iter().enumerate().filter(|(_, it)| it.tool == index);
        let lasting = own()
            .filter(|(at, it)| !it.is_repair && own().all(|(later, other)| later <= *at || other.target != it.target));
        lasting.map(|(_, it)| it.target.as_str()).collect()
    }

    pub fn has_lasting_fault(self, tools: &[Tool]) -> bool {
        tools.iter().enumerate().any(|(index, tool)| tool.repair.is_some() && !self.unrepaired(index).is_empty())
    }

    /// A button for each tool, in order, and then one for the repairs of each tool that can cause several faults.
    pub fn buttons(self, tools: &[Tool]) -> Vec<ToolButton> {
        let (mut buttons, mut repair_buttons) = (Vec::new(), Vec::new());
        for (index, tool) in tools.iter().enumerate() {
            match self.repair_button(index, tool) {
                Some(repair) if tool.at_once == 1 => buttons.push(repair),
                repair => {
                    let lasting_count = repair.as_ref().map_or(0, |it| it.offers.len());
                    buttons.push(self.fault_button(index, tool, lasting_count < tool.at_once));
                    repair_buttons.extend(repair);
                }
            }
        }
        buttons.append(&mut repair_buttons);
        buttons
    }

    fn fault_button(self, index: usize, tool: &Tool, has_room: bool) -> ToolButton {
        let lasting = self.unrepaired(index);
        let is_new = |target: &String| tool.repair.is_none() || !lasting.contains(&target.as_str());
        let targets = self.targets(tool).into_iter().filter(|(target, _)| has_room && is_new(target));
        let what = |target| Move { tool: index, target, is_repair: false };
        let offers = targets.filter_map(|(target, label)| self.offer(tool, what(target), tool.act, label)).collect();
        let asks_target = tool.targets == MESSAGES || tool.targets.contains(' ');
        let label = in_lang(tool.name, self.lang).to_owned() + if asks_target { "…" } else { "" };
        ToolButton { label, offers, asks_target }
    }

    /// `None` if no fault of the tool lasts.
    fn repair_button(self, index: usize, tool: &Tool) -> Option<ToolButton> {
        let (name, act) = tool.repair?;
        let name = in_lang(name, self.lang);
        let repair = |target: &&str| {
            let what = Move { tool: index, target: (*target).to_owned(), is_repair: true };
            self.offer(tool, what, act, fill(name, &[&target.replace('-', "–")]))
        };
        let mut offers = Vec::from_iter(self.unrepaired(index).iter().filter_map(repair));
        if offers.len() < 2 {
            return Some(ToolButton { label: offers.first()?.label.clone(), offers, asks_target: false });
        }
        if tool.targets == MESSAGES {
            for (target, label) in self.targets(tool) {
                if let Some(offer) = offers.iter_mut().find(|it| it.what.target == target) {
                    offer.label = [name, self.lang.pick(": ", "："), &label].concat();
                }
            }
        }
        Some(ToolButton { label: fill(name, &[""]).trim().to_owned() + "…", offers, asks_target: true })
    }

    /// Each target as the act has it, and as the learner reads it.
    fn targets(self, tool: &Tool) -> Vec<(String, String)> {
        if tool.targets != MESSAGES {
            return tool.targets.split(' ').map(|target| (target.to_owned(), target.replace('-', "–"))).collect();
        }
        let staging = self.run.staging(Micros::ZERO, None, self.lang);
        let messages = staging.scene.messages.iter().zip(&staging.capsules);
        let targets = messages.filter(|(it, _)| it.lost.is_none() && !staging.periodic.contains(&it.id));
        let listed = targets.filter_map(|(message, capsule)| {
            let [from, to] = [message.from, message.to].map(|id| &staging.scene.nodes[id.index()].name);
            let capsule = capsule.as_ref().filter(|_| self.picture.draws(from) && self.picture.draws(to))?;
            Some((message.id.0.to_string(), format!("{from} → {to}: {}", events::label(capsule))))
        });
        listed.collect()
    }

    /// `None` if the run does not allow the act now.
    fn offer(self, tool: &Tool, what: Move, act: &str, label: String) -> Option<Offer> {
        let others = Vec::from_iter(tool.targets.split(' ').filter(|other| *other != what.target)).join(",");
        let act = fill(act, &[&what.target, &others]);
        let input = |act: Act| match act {
            Act::Input(input) => Some(input),
            Act::Fire(node, name) => {
                let (.., timer) = self.run.timers(node, Lang::En).into_iter().find(|(_, it, _)| *it == name)?;
                Some(Input::FireTimer(node, timer))
            }
        };
        let acts = parse(&format!("0s {act}"), &NamesOf(self.run)).ok()?.acts.into_iter();
        let inputs: Vec<_> =
            acts.map(|it| input(it.act).filter(|it| self.run.check(it).is_ok())).collect::<Option<_>>()?;
        let thing = match (inputs.first()?, what.target.split_once('-')) {
            (Input::Message(id, _), _) => Some(Thing::Message(*id)),
            (_, Some((a, b))) => self.node(a).zip(self.node(b)).map(|(a, b)| Thing::Link(a.min(b), a.max(b))),
            (_, None) => self.node(&what.target).map(Thing::Node),
        };
        Some(Offer { what, act, inputs, label, thing })
    }

    fn node(self, name: &str) -> Option<NodeId> {
        self.run.nodes().into_iter().find(|(_, known, _)| known == name).map(|(id, ..)| id)
    }
}
