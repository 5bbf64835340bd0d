//! Adjusts the verdicts of safety properties for broken assumptions. Once a disk has lost data, for example, a property
//! is no longer guaranteed (`Unclaimed`). The verdict then says why, and whether it held anyway (`InFact`).

use super::session::Session;
use crate::session::api::views::PropertyView;
use engine::checks::{InFact, Kind, Mark, Verdict};
use engine::i18n::{Text, text};
use engine::sim::NodeId;

impl Session {
    /// The property with this index, with its adjusted verdict.
    pub(super) fn property(&self, index: usize) -> Option<PropertyView> {
        let (mut view, in_fact) = self.state.world.property(index)?;
        if view.kind != Kind::Always {
            return Some(view);
        }
        view.verdict = match (view.verdict, self.data_loss(view.id)) {
            // A student would otherwise blame the algorithm.
            (Verdict::Violated(mark, why), Some((lost, _))) if lost.step <= mark.step => {
                let assumption = Text::new(
                    "This run broke an assumption of the algorithm: that a disk keeps what was written to it.",
                    "这次运行破坏了算法的一个前提：写入磁盘的数据不会丢失。",
                );
                Verdict::Violated(mark, join_sentences(&why, &assumption))
            }
            (Verdict::Unclaimed(mark, why), _) => unclaimed(mark, &why, in_fact),
            (Verdict::Holding, Some((mark, node))) => {
                let name = self.state.world.name(node);
                let why = text!(
                    "the disk of {name} lost data. The algorithm assumes that a disk keeps what was written to it.",
                    "{name} 的磁盘丢失了数据。算法的前提是写入磁盘的数据不会丢失。"
                );
                unclaimed(mark, &why, in_fact)
            }
            (verdict, _) => verdict,
        };
        Some(view)
    }

    /// When the property with this index was violated, or was in fact broken in a run that does not claim it.
    pub(crate) fn broken_at(&self, index: usize) -> Option<Mark> {
        match (self.property(index)?.verdict, self.state.world.property(index)?.1) {
            (Verdict::Violated(mark, _), _) => Some(mark),
            (Verdict::Unclaimed(..), InFact::Broken(mark, _)) => Some(mark),
            _ => None,
        }
    }

    /// Describes a failure that does not violate the property, because the property exempts faulty nodes.
    pub fn exception(&self, id: &str) -> Option<Text> {
        let mut all = (0..).map_while(|index| self.state.world.property(index));
        match all.find(|(view, _)| view.id == id)? {
            (PropertyView { verdict: Verdict::Holding, .. }, InFact::Broken(_, how))
                if self.data_loss(id).is_none() =>
            {
                Some(join_sentences(
                    &Text::new("The promise does not cover what follows", "这条保证不涵盖以下情况"),
                    how,
                ))
            }
            _ => None,
        }
    }

    /// The first loss of data that the property does not tolerate.
    fn data_loss(&self, property: &str) -> Option<(Mark, NodeId)> {
        let (at, tolerant) = (&self.state.at, self.state.world.tolerate_wipes()?);
        let wipe = at.first_wipe.filter(|_| !tolerant.contains(&property));
        wipe.into_iter().chain(at.first_lost_write).min_by_key(|(mark, _)| mark.step)
    }
}

fn unclaimed(mark: Mark, why: &Text, in_fact: InFact<'_>) -> Verdict {
    let outcome = match in_fact {
        InFact::NoViolation => Text::new("No violation has been found so far.", "到目前为止还没有发现违反。"),
        InFact::Unknown => Text::new(
            "The check cannot tell whether the promise was kept anyway.",
            "检查无法判断这条保证是否仍然成立。",
        ),
        InFact::Broken(Mark { at, .. }, how) => {
            join_sentences(&text!("The promise was in fact broken at {at}.", "这条保证确实在 {at} 被打破了。"), how)
        }
    };
    Verdict::Unclaimed(mark, join_sentences(why, &outcome))
}

fn join_sentences(first: &Text, second: &Text) -> Text {
    let (en, zh) = (first.en.trim_end_matches('.'), first.zh.trim_end_matches('。'));
    Text::made(format!("{en}. {}", second.en), format!("{zh}。{}", second.zh))
}
