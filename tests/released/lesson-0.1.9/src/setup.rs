//! What can be chosen before a run, and the world that it starts in.

use super::MyProtocolLesson;
use super::MyProtocolLesson as This;
use crate::protocol::MyProtocol;
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, param};

static ABOUT: About = About {
    id: "my-protocol",
    stage: Stage::Prevent,
    title: Text::new("My protocol", "My protocol"),
    minutes: 5,
    after: &[],
};

/// The correct algorithm, or one with a rule left out.
#[derive(Clone, Copy, PartialEq)]
enum Variant {
    None,
    TakesAll,
}

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::TakesAll => {
        id: "takes-all",
        label: ("Takes whatever comes", "来者不拒"),
        breaks: "once",
        found_within_runs: 1_000,
        example_seed: 1,
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 3] = [
    param!("variant", variants VARIANTS,
        help: ("Leaves out the rule that makes a number count once.", "去掉“每个数字只算一次”的规则。")),
    param!("latency_ms", 1..=5_000 "ms", default: 100,
        label: ("Message delay, mean", "消息平均延迟"),
        help: ("Each message takes between ½ and 1½ times this.", "实际延迟在其一半到一倍半之间。")),
    param!("tell_every_ms", 0..=60_000 "ms", default: 0,
        label: ("A tells a number every", "A 自动发送的间隔"),
        help: ("Zero means only when it is asked.", "0 表示只在收到请求时发送。")),
];

impl Lesson for MyProtocolLesson {
    type P = MyProtocol;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Take each number once, though the network may deliver it twice.",
        "网络可能重复投递消息，但每个数字只接收一次。",
    );
    const QUESTION: Text = Text::new("What if a message comes twice?", "消息到达两次，怎么办？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[("Took PassedOver", "number")];
    const ROWS: Option<Rows<MyProtocol>> = Some(Rows::new(words::message, words::note, view::node));
    const SPEED_MILLI: u32 = 100;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(1), Micros::from_ms(41));

    fn protocol(params: &Params) -> MyProtocol {
        let variant = params.place(&PARAMS, "variant", VARIANT_BY_CHOICE);
        MyProtocol { takes_all: variant == Variant::TakesAll, period: params.ms(&PARAMS, "tell_every_ms") }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
}
