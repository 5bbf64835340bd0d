//! What a learner can do once she knows the cause.

use super::Case;
use super::cause::Cause;
use crate::i18n::{Lang, fill};
use crate::ui::model::challenge::{Words, in_lang};

pub struct Remedy {
    /// `{0}` is the target.
    label: Words,
    /// What it does. It does not say whether that helps.
    pub note: Words,
    /// Why it is no cure, in words that are true of every night on which it fails. `None` if it never fails by itself.
    pub flaw: Option<Words>,
    /// Lines of a script. One that would change nothing, such as the crash of a crashed node, is left out.
    acts: &'static [&'static str],
    target: Target,
}

#[derive(Copy, Clone)]
pub enum Target {
    First,
    Second,
    /// Both places, as a link.
    Link,
    /// The first place that is among the case's suspects.
    Suspect,
    /// The first suspect that is no place of the cause.
    Innocent,
    Named(&'static str),
}

impl Remedy {
    pub const fn new(label: Words, note: Words, acts: &'static [&'static str]) -> Self {
        Self { label, note, flaw: None, acts, target: Target::First }
    }

    pub const fn on(self, target: Target) -> Self {
        Self { target, ..self }
    }

    pub const fn fails(self, flaw: Words) -> Self {
        Self { flaw: Some(flaw), ..self }
    }

    pub fn why_it_failed(&self, lang: Lang) -> &'static str {
        in_lang(self.flaw.unwrap_or(("An earlier remedy got in its way.", "之前的对策妨碍了它。")), lang)
    }

    fn target(&self, case: &Case, cause: Cause) -> String {
        let is_place = |node| cause.places().any(|place| place == node);
        let node = match self.target {
            Target::First => Some(cause.first),
            Target::Second => cause.second,
            Target::Link => return Vec::from_iter(cause.places()).join("-"),
            Target::Suspect => cause.places().find(|place| case.suspects().any(|it| it == *place)),
            Target::Innocent => case.suspects().find(|it| !is_place(*it)),
            Target::Named(name) => Some(name),
        };
        node.expect("the tests apply every remedy on every night").to_owned()
    }

    pub fn label(&self, case: &Case, cause: Cause, lang: Lang) -> String {
        fill(in_lang(self.label, lang), &[&self.target(case, cause).replace('-', "–")])
    }

    pub fn acts(&self, case: &Case, cause: Cause) -> Vec<String> {
        let target = self.target(case, cause);
        self.acts.iter().map(|line| fill(line, &[&target])).collect()
    }
}

pub const RESTART: Remedy = Remedy::new(
    ("Restart {0}", "重启 {0}"),
    ("It comes back on the same machine, with its disk.", "它在同一台机器上重新启动，磁盘不变。"),
    &["crash {0}", "restart {0}"],
);

pub const SWITCH_OFF: Remedy =
    Remedy::new(("Switch {0} off", "关闭 {0}"), ("It stays down.", "它会一直停着。"), &["crash {0}"]);

pub const DRAIN: Remedy = Remedy::new(
    ("Take {0} off the balancer's list", "把 {0} 移出均衡器的名单"),
    ("The other servers get its requests.", "它的请求改由其他服务器处理。"),
    &["request B1 drain {0}"],
);

pub const REPLACE: Remedy = Remedy::new(
    ("Replace {0}", "更换 {0}"),
    ("A new machine with an empty disk takes its name.", "换上一台磁盘为空的新机器，沿用原来的名字。"),
    &["crash {0}", "wipe {0}"],
);

pub const RESTART_BESIDE_CUT: Remedy = RESTART.fails(("A restart does not mend the network.", "重启修不好网络。"));

pub const NOT_THE_CULPRIT: Words = ("That node was healthy.", "那个节点本来就是好的。");
