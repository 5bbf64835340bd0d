//! `logs-and-clocks/order`: whether one of two events happened before the other.

use super::bank_name;
use crate::protocol::{Clocks, Entry};
use crate::view::STAMP;
use core::cmp::Ordering;
use core::ops::RangeInclusive;
use engine::i18n::{Lang, Text, say};
use engine::sim::NodeId;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const BEFORE: &str = "before";
const AFTER: &str = "after";
const CONCURRENT: &str = "concurrent";

/// The Lamport times of events that have some history, but small counts.
const TIMES: RangeInclusive<u64> = 3..=9;
/// A difference of Lamport times that tempts one to see an order.
const FAR_APART: u64 = 3;

#[derive(Serialize)]
pub struct Pair {
    x: Event,
    y: Event,
}

#[derive(Serialize)]
struct Event {
    vector: Vec<u32>,
    lamport_time: u64,
    /// Its bank, and its number in that bank's log.
    #[serde(skip)]
    id: (NodeId, u32),
}

impl Event {
    /// The entry's event, if it makes a good question: it knows of another bank, and its numbers are small.
    fn if_suitable(Entry { bank, number, stamp, .. }: &Entry) -> Option<Self> {
        let knows_of_others = stamp.vector.iter().sum::<u32>() > *number;
        (knows_of_others && TIMES.contains(&stamp.time)).then(|| Self {
            vector: stamp.vector.clone(),
            lamport_time: stamp.time,
            id: (*bank, *number),
        })
    }

    fn row(&self, name: &str) -> Field {
        let counts = self.vector.iter().map(|count| Value::chip(count, STAMP));
        Field::new(name, name, counts.chain([Value::words(self.lamport_time)]))
    }

    /// The first index at which its vector is larger than the other's, and the same in words: "B2 (3 > 1)".
    fn lead_over(&self, other: &Self, lang: Lang) -> Option<(usize, String)> {
        let index = self.vector.iter().zip(&other.vector).position(|(own, other)| own > other)?;
        Some((
            index,
            say!(
                lang,
                "{} ({}\u{a0}>\u{a0}{})",
                "{} 位更大（{}\u{a0}>\u{a0}{}）",
                bank_name(index),
                self.vector[index],
                other.vector[index]
            ),
        ))
    }
}

impl Kind for Pair {
    type P = Clocks;
    const ID: &str = "order";
    const TITLE: &Text = &Text::new("Ordering two events", "判断两个事件的先后");
    const FORM: Form = Form::WorkOut;
    const SECTION: &str = "explain.vector";
    /// A new event is paired with each of the next bank's last three, both ways round.
    const VARIATIONS: u8 = 6;
    const CASES: &[Case] = &[
        Case::new("nowhere-larger", "The first vector is nowhere larger", "前一个向量每一位都不更大").answered(BEFORE),
        Case::new("nowhere-smaller", "The second vector is nowhere larger", "后一个向量每一位都不更大").answered(AFTER),
        Case::new("each-larger", "Each vector is larger somewhere", "两个向量各有更大的位").answered(CONCURRENT),
        Case::new("far-apart", "Concurrent, with Lamport times far apart", "Lamport 时间相差很大，却是并发的")
            .answered(CONCURRENT),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Compare the vectors place by place. An event happened before another if its vector is nowhere larger, and not the same. If each is larger somewhere, they are concurrent. A smaller Lamport time does not prove that an event happened before another.",
            "逐位比较向量。一个事件的向量每一位都不大于另一个，且两者不同，它就先行发生于另一个。各有更大的位，两者就是并发的。Lamport 时间较小，并不能证明先行发生。",
        )
    }

    fn given(view: &View<'_, Clocks>) -> Option<Self> {
        let (world, _) = view.everything().filter(|_| view.me != view.protocol.collector())?;
        // `view.disk` is from before the step and `world` from after it, so this is the entry that the step wrote.
        let new = Event::if_suitable(world.slot(view.me)?.disk.log.get(view.disk.log.len())?)?;
        let next_bank = world.slot(NodeId((view.me.0 + 1) % view.protocol.banks))?;
        let (age, is_old_first) = (usize::from(view.variation / 2), view.variation.is_multiple_of(2));
        let old = Event::if_suitable(next_bank.disk.log.iter().nth_back(age)?)?;
        Some(if is_old_first { Self { x: old, y: new } } else { Self { x: new, y: old } })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let question = lang.pick(
            "Each row has an event's vector and its Lamport time. How are X and Y related?",
            "每一行是一个事件的向量和 Lamport 时间。X 和 Y 是什么关系？",
        );
        let banks = (0..self.x.vector.len()).map(bank_name);
        Prompt::new(
            lang.pick("Two of the banks have logged the events X and Y.", "其中两家银行分别记下了事件 X 和 Y。"),
            question,
        )
        .headings([say!(lang, "event", "事件")].into_iter().chain(banks).chain(["Lamport".to_owned()]))
        .state(self.x.row("X"))
        .state(self.y.row("Y"))
        .option(BEFORE, lang.pick("X happened before Y", "X 先行发生于 Y"))
        .option(AFTER, lang.pick("Y happened before X", "Y 先行发生于 X"))
        .option(CONCURRENT, lang.pick("They are concurrent", "X 和 Y 是并发的"))
        .ordered()
    }

    fn answer(&self, outcome: &Outcome<'_, Clocks>) -> Option<Answer> {
        let entry = |id: (NodeId, u32)| outcome.world.slot(id.0)?.disk.log.find(id);
        let (x, y) = (&entry(self.x.id)?.stamp, &entry(self.y.id)?.stamp);
        let order = if x.happened_before(y) { BEFORE } else { AFTER };
        Some(Answer::one(if x.is_concurrent(y) { CONCURRENT } else { order }))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let by_time = match self.x.lamport_time.cmp(&self.y.lamport_time) {
            Ordering::Less => BEFORE,
            Ordering::Equal => CONCURRENT,
            Ordering::Greater => AFTER,
        };
        vec![WrongRule::new("the smaller Lamport time happened before", by_time)]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Self { x, y } = self;
        let in_order = |case: &'static str, earlier: &str, later: &str| {
            let reason = say!(
                lang,
                "In every place, {later}'s count is at least as large as {earlier}'s. So {later} knows of all the events that {earlier} counts, including {earlier} itself: {earlier} happened before {later}, not after it. To be concurrent, each would have to be larger somewhere.",
                "{later} 的向量每一位都不小于 {earlier} 的，可见 {earlier} 计入的事件（包括它本身）{later} 都知道，所以 {earlier} 先行发生于 {later}，而不是相反。只有各有更大的位时，两者才是并发的。"
            );
            (0..x.vector.len()).fold(Explanation::new(case, reason), |so_far, index| so_far.outline_value(later, index))
        };
        let Some((x_index, x_lead)) = x.lead_over(y, lang) else { return in_order("nowhere-larger", "X", "Y") };
        let Some((y_index, y_lead)) = y.lead_over(x, lang) else { return in_order("nowhere-smaller", "Y", "X") };
        let apart = x.lamport_time.abs_diff(y.lamport_time);
        let remark = match apart {
            0 => lang.pick("Their equal Lamport times show this too.", "两者的 Lamport 时间相同，也说明了这一点。"),
            _ => lang.pick(
                "They are concurrent: Lamport times prove no order in either direction.",
                "两者是并发的：Lamport 时间无论大小，都不能证明先行发生。",
            ),
        };
        let reason = say!(
            lang,
            "X has the larger count for {x_lead}, so X did not happen before Y. Y has it for {y_lead}, so Y did not happen before X. {remark}",
            "X 在 {x_lead}，所以 X 不先行发生于 Y；Y 在 {y_lead}，所以 Y 也不先行发生于 X。{remark}"
        );
        let case = if apart >= FAR_APART { "far-apart" } else { "each-larger" };
        Explanation::new(case, reason).outline_value("X", x_index).outline_value("Y", y_index)
    }
}
