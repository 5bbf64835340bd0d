//! Calls a node that is the only one of its kind by that kind: "the service" instead of "S".

use super::picture::Picture;
use crate::i18n::Lang;
use crate::session::Session;
use kit::session::RunReader;

/// The name and the kind of each drawn node that has no other of its kind beside it.
#[derive(Default)]
pub struct PlainNames {
    kinds: Vec<(String, &'static str)>,
    lang: Lang,
}

impl PlainNames {
    pub fn of(run: &Session, picture: &Picture, lang: Lang) -> Self {
        let drawn = run.nodes().into_iter().filter(|(_, name, _)| picture.draws(name));
        let all = Vec::from_iter(drawn.map(|(id, name, _)| (name, RunReader::of(run).plate(id, lang).1.kind.noun)));
        let is_alone = |(_, kind): &&(String, &str)| all.iter().filter(|(_, other)| other == kind).count() == 1;
        Self { kinds: all.iter().filter(is_alone).cloned().collect(), lang }
    }

    pub fn has(&self, name: &str) -> bool {
        self.kinds.iter().any(|(known, _)| known == name)
    }

    /// Replaces each such name in a text, with or without its kind before it.
    pub fn apply(&self, text: &str) -> String {
        self.kinds.iter().fold(text.to_owned(), |text, (name, kind)| self.replace(&text, name, kind))
    }

    fn replace(&self, text: &str, name: &str, kind: &str) -> String {
        let (mut plain, mut rest) = (String::new(), text);
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
        while let Some((before, after)) = rest.split_once(name) {
            plain += before;
            rest = after;
            if plain.ends_with(is_in_word) || after.starts_with(is_in_word) {
                plain += name;
                continue;
            }
            let lower = kind.to_lowercase();
            let forms = [format!("the {lower} "), format!("The {lower} "), format!("{kind} "), format!("{lower} ")];
            let kept = forms.iter().find_map(|form| plain.strip_suffix(form.as_str())).unwrap_or(&plain).len();
            plain.truncate(kept);
            if self.lang == Lang::Zh {
                plain = plain.trim_end().to_owned() + kind;
                rest = rest.trim_start();
            } else {
                plain += if plain.is_empty() || plain.ends_with(". ") { "The " } else { "the " };
                plain += &lower;
            }
        }
        plain + rest
    }
}
