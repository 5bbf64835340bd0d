//! Technical terms that a lesson's nodes, messages and events use. A challenge defines each while it is on screen.

use super::{Words, events, in_lang};
use crate::i18n::Lang;
use crate::scene::Piece;
use kit::board::Staging;

/// More definitions than this would leave a phone no room for the goal.
const SHOWN_MAX: usize = 2;
/// A challenge's narrow plates have room for two short cells, such as "x=1". Of more, they count the earlier ones.
const CELL_LETTERS_MAX: usize = 6;

pub struct Term {
    /// How the term begins, so that "probe" also finds "probes".
    pub word: Words,
    pub meaning: Words,
}

impl Term {
    pub const fn new(word: Words, meaning: Words) -> Self {
        Self { word, meaning }
    }

    fn is_in(&self, text: &str, lang: Lang) -> bool {
        let text = text.to_lowercase();
        let begins_word = |at: usize| !text[..at].ends_with(|letter: char| letter.is_ascii_alphabetic());
        text.match_indices(&in_lang(self.word, lang).to_lowercase()).any(|(at, _)| begins_word(at))
    }
}

/// The terms to define now: first those in `sentences`, and then those of the stage.
pub fn on_screen(terms: &'static [Term], sentences: &str, staging: &Staging, lang: Lang) -> Vec<&'static Term> {
    let messages = Vec::from_iter(staging.capsules.iter().flatten().map(events::label)).join(" ");
    let stage = messages + " " + &node_words(staging).join(" ");
    let (told, others): (Vec<_>, Vec<_>) = terms.iter().partition(|term| term.is_in(sentences, lang));
    told.into_iter().chain(others.into_iter().filter(|term| term.is_in(&stage, lang))).take(SHOWN_MAX).collect()
}

/// All that is written on the nodes.
fn node_words(staging: &Staging) -> Vec<&str> {
    let mut words = Vec::new();
    for (node, plate) in staging.scene.nodes.iter().zip(&staging.plates) {
        words.extend([plate.kind.noun, &node.glance.role].into_iter().chain(node.signs.iter().map(String::as_str)));
        words.extend(plate.facts.iter().map(|fact| fact.label));
        for piece in plate.facts.iter().flat_map(|fact| &fact.value) {
            match piece {
                Piece::Words(text) | Piece::Good(text) | Piece::Bad(text) | Piece::Chip(text, _) => words.push(text),
                Piece::Cells(cells, _) => {
                    words.extend(cells.iter().map(|cell| cell.label.as_str()));
                    let letters: usize = cells.iter().map(|cell| cell.label.chars().count()).sum();
                    words.extend((cells.len() > 1 && letters > CELL_LETTERS_MAX).then_some(EARLIER_WRITES.word.0));
                }
                _ => {}
            }
        }
    }
    words
}

pub const HEARTBEAT: Term =
    Term::new(("heartbeat", "心跳"), ("a message that says “I am alive”", "表示“我还活着”的消息"));
pub const EARLIER_WRITES: Term =
    Term::new(("+1", "+1"), ("counts the earlier writes in a log", "日志中更早的写入有几次"));
pub const RECORD: Term = Term::new(("record", "记录"), ("one write in a log", "日志里的一次写入"));
pub const LOG: Term = Term::new(("log", "日志"), ("a server's list of writes, in order", "服务器按顺序记下的写入"));
