//! Technical terms that a lesson's events use. A challenge defines one while its caption has it.

use super::{Words, in_lang};
use crate::i18n::Lang;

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

/// The first of the terms that the sentences use.
pub fn first_in(terms: &'static [Term], sentences: &str, lang: Lang) -> Option<&'static Term> {
    terms.iter().find(|term| term.is_in(sentences, lang))
}

pub const HEARTBEAT: Term =
    Term::new(("heartbeat", "心跳"), ("a message that says “I am alive”", "表示“我还活着”的消息"));
pub const RECORD: Term = Term::new(("record", "记录"), ("one write in a log", "日志里的一次写入"));
pub const LOG: Term = Term::new(("log", "日志"), ("a server's list of writes, in order", "服务器按顺序记下的写入"));
