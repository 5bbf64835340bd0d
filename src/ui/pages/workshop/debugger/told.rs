//! The debugger's descriptions of traced steps. They own their text, so they stay valid when the run is rewound.

use crate::i18n::Lang;
use crate::sim::{Micros, NodeId};
use workshop::trace::{EffectKind, Event, Origin, Side, Step, Trace};

/// One thing that a handler did.
pub struct EffectText {
    pub line: Option<u32>,
    /// Its kind, for the style sheet.
    pub kind: &'static str,
    pub words: String,
}

pub struct StepText {
    pub number: u32,
    pub at: Micros,
    pub heading: String,
    /// Where its message was sent or its timer set, with the name of that server.
    pub origin: Option<(String, Origin)>,
    pub is_timer: bool,
    pub effects: Vec<EffectText>,
}

impl StepText {
    pub fn new(trace: &Trace, step: &Step, lang: Lang) -> Self {
        let effects = step.effects.iter().map(|effect| EffectText {
            line: effect.line,
            kind: match effect.kind {
                EffectKind::Change(_) => "change",
                EffectKind::Error(_) => "error",
                _ => "act",
            },
            words: trace.words(step, effect, lang),
        });
        // Says so if a handler did nothing, which is often the mistake. `step` may hold only the effects that bear on a
        // failure, so this asks the trace.
        let has_none = trace.step(step.number).is_some_and(|it| it.effects.is_empty());
        let nothing = (has_none && step.handler().is_some()).then(|| EffectText {
            line: None,
            kind: "nothing",
            words: lang.pick("changes nothing and sends nothing", "没有改变变量，也没有发送消息").to_owned(),
        });
        let sender = step.delivery().map_or(step.server, |it| it.from);
        Self {
            number: step.number,
            at: step.at,
            heading: trace.heading(step, lang),
            origin: step.origin().map(|origin| (trace.name(sender), origin)),
            is_timer: matches!(step.event, Event::Timer(..)),
            effects: effects.chain(nothing).collect(),
        }
    }

    /// The line of the step's first effect that has one. The editor jumps to it.
    pub fn line(&self) -> Option<u32> {
        self.effects.iter().find_map(|effect| effect.line)
    }
}

/// One of a failure's conflicting facts, with the steps that led to it.
pub struct SideText {
    pub title: String,
    pub steps: Vec<StepText>,
}

impl SideText {
    pub fn new(trace: &Trace, side: &Side, lang: Lang) -> Self {
        Self {
            title: side.title.get(lang).to_owned(),
            steps: side.steps.iter().map(|it| StepText::new(trace, it, lang)).collect(),
        }
    }
}

/// A line of the console.
pub struct Print {
    pub step: u32,
    pub at: Micros,
    pub server: NodeId,
    pub line: Option<u32>,
    pub text: String,
}

impl Print {
    pub fn all_of(step: &Step) -> impl Iterator<Item = Self> {
        step.prints().map(|(text, line)| Self {
            step: step.number,
            at: step.at,
            server: step.server,
            line,
            text: text.to_owned(),
        })
    }
}
