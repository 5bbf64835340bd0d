//! The contents of a menu: every fault in the vocabulary that applies to an item, with the reason for any that is
//! currently unavailable.

use super::choices::{ItemBuilder, link_groups, message_groups, node_groups, own_groups};
use super::quick::{self, Quick};
use super::words;
use crate::i18n::{Lang, Text};
use crate::scene::{Scene, SceneNode, Vital};
use crate::session::Session;
use crate::sim::{Input, NodeId};
use crate::ui::stage::Pick;

/// The menu of one thing.
#[derive(Clone, PartialEq, Debug)]
pub struct Menu {
    /// The thing.
    pub pick: Pick,
    /// Its name.
    pub title: String,
    /// A description of the item's current state.
    pub detail: String,
    /// The usual acts.
    pub quick: Vec<Quick>,
    /// The actions specific to this item.
    pub own: Vec<Group>,
    /// Settings, and rarer acts.
    pub more: Vec<Group>,
}

impl Menu {
    /// Leaves a node's menu with its requests, crash, pause and cuts, and what the task speaks of. The rest goes to `more`.
    pub(super) fn fold_rare_acts(&mut self, task: &str, lang: Lang) {
        if let Some(timer) = self.quick.iter().position(Quick::fires_timer).map(|index| self.quick.remove(index)) {
            let label = if timer.label == words::FIRE.get(lang) { timer.hint } else { timer.label };
            let item = Item { label, kind: Kind::Act(timer.inputs), refused: timer.refused };
            match self.more.iter_mut().find(|group| *group.title == words::TIMERS) {
                Some(timers) => timers.items.insert(0, item),
                None => self.more.push(Group { title: &words::TIMERS, items: vec![item] }),
            }
        }
        self.more.splice(0..0, self.own.extract_if(.., |group| *group.title == words::LIES));
        *self = self.clone().put_forward(task, lang);
    }

    /// Moves to the front those groups of `more` whose keywords occur in the task's text.
    pub(in crate::ui) fn put_forward(mut self, task: &str, lang: Lang) -> Self {
        #[rustfmt::skip]
        let keywords: [(&Text, [&[&str]; 2]); 5] = [
            (&words::CLOCK, [&["clock", "slow"], &["时钟", "变慢"]]),
            (&words::DISK, [&["disk", "next write"], &["磁盘", "写盘"]]),
            (&words::FAULTS, [&["wipe"], &["清空"]]),
            (&words::TIMERS, [&["timer", "time out", "timeout"], &["定时器", "计时器", "超时"]]),
            (&words::LIES, [&[" lie", "liar", "lying", "traitor", "misbehav", "wrong"], &["说谎", "叛徒", "异常", "错误"]]),
        ];
        let task = task.to_ascii_lowercase();
        let is_mentioned = |group: &Group| {
            let mut own = keywords
                .iter()
                .filter(|(title, _)| *title == group.title)
                .flat_map(|(_, [en, zh])| lang.pick(*en, *zh));
            own.any(|word| task.contains(word))
        };
        let (mut mentioned, others): (Vec<_>, _) = self.more.into_iter().partition(is_mentioned);
        mentioned.append(&mut self.own);
        Self { own: mentioned, more: others, ..self }
    }
}

/// Acts that belong together.
#[derive(Clone, PartialEq, Debug)]
pub struct Group {
    /// The group's heading.
    pub title: &'static Text,
    /// The acts.
    pub items: Vec<Item>,
}

/// One act.
#[derive(Clone, PartialEq, Debug)]
pub struct Item {
    /// The action's label.
    pub label: String,
    /// The control that triggers it.
    pub kind: Kind,
    /// Why the action is currently unavailable.
    pub refused: Option<String>,
}

/// The kind of control that triggers an act.
#[derive(Clone, PartialEq, Debug)]
pub enum Kind {
    /// By one press.
    Act(Vec<Input>),
    /// With a number.
    Amount(Amount),
}

/// A number that an act takes.
#[derive(Clone, Copy, Debug)]
#[allow(missing_docs)]
pub struct Amount {
    pub unit: &'static str,
    /// The initial value.
    pub value: i64,
    /// The smallest.
    pub min: i64,
    /// The largest.
    pub max: i64,
    /// Builds the inputs for a value.
    pub make: fn(Pick, i64) -> Vec<Input>,
}

/// Two amounts are equal if they look the same: the label determines the inputs that they build.
impl PartialEq for Amount {
    fn eq(&self, other: &Self) -> bool {
        (self.unit, self.value, self.min, self.max) == (other.unit, other.value, other.min, other.max)
    }
}

/// The menu of a thing; `None` when it is not on the stage.
pub fn menu(session: &Session, scene: &Scene, pick: Pick, lang: Lang) -> Option<Menu> {
    let builder = ItemBuilder { session, pick, lang };
    let menu = match pick {
        Pick::Node(id) => {
            let node = scene.nodes.iter().find(|node| node.id == id)?;
            Menu {
                pick,
                title: node.name.clone(),
                detail: node_detail(session, node, lang),
                quick: quick::of_node(&builder, scene, id),
                own: own_groups(&builder, id),
                more: node_groups(&builder, node),
            }
        }
        Pick::Link(a, b) => {
            let link = scene.links.iter().find(|link| (link.a, link.b) == (a, b))?;
            let (one, other) = (name(scene, a), name(scene, b));
            Menu {
                pick,
                title: format!("{one} – {other}"),
                detail: crate::ui::stage::words::link(link, (&one, &other), lang),
                quick: quick::of_link(&builder, link, (&one, &other)).into(),
                own: Vec::new(),
                more: link_groups(&builder, a, b),
            }
        }
        Pick::Message(id) => {
            let message = scene.messages.iter().find(|message| message.id == id)?;
            let (from, to) = (name(scene, message.from), name(scene, message.to));
            Menu {
                pick,
                title: format!("{from} → {to}"),
                detail: message.words.clone(),
                quick: quick::of_message(&builder, id),
                own: Vec::new(),
                more: message_groups(&builder),
            }
        }
    };
    let non_empty = |groups: Vec<Group>| {
        let groups = groups.into_iter();
        groups.filter(|group| !group.items.is_empty()).collect()
    };
    Some(Menu { own: non_empty(menu.own), more: non_empty(menu.more), ..menu })
}

/// A node's description. If it lacks a role, the State tab's role is inserted, or else "server" or "client".
fn node_detail(session: &Session, node: &SceneNode, lang: Lang) -> String {
    if !node.glance.role.is_empty() || node.vital == Vital::Down {
        return node.words.clone();
    }
    let (views, nodes) = (session.views(lang), session.nodes());
    let role = views.get(node.id.index()).map(|view| &*view.role);
    let is_server = nodes.get(node.id.index()).is_some_and(|(.., is_server)| *is_server);
    let kind = match role.filter(|role| !role.is_empty()) {
        Some(role) => role,
        None if is_server => words::SERVER.get(lang),
        None => words::CLIENT.get(lang),
    };
    match node.words.strip_prefix(&node.name) {
        Some(rest) if !rest.contains(kind) => [&*node.name, lang.pick(", ", "，"), kind, rest].concat(),
        _ => node.words.clone(),
    }
}

/// The name of a node on the stage.
pub fn name(scene: &Scene, id: NodeId) -> String {
    let node = scene.nodes.iter().find(|node| node.id == id);
    node.map_or_else(|| id.to_string(), |node| node.name.clone())
}
