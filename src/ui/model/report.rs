//! The text with which a reader reports a mistake, and the address of a new issue that has it.

use crate::homework::query::encoded;
use crate::i18n::{Lang, say};

/// Hosts refuse longer addresses.
const ADDRESS_BYTES_MAX: usize = 8_000;

/// Where the reader has found a mistake.
pub struct Place {
    /// The lesson or the challenge.
    pub title: String,
    /// The whole address of the run at this moment.
    pub run: String,
    /// The title of the card that is shown, if any.
    pub card: Option<String>,
}

impl Place {
    pub fn text(&self, release: &str, lang: Lang) -> String {
        let Self { title, run, card } = self;
        let question = say!(lang, "What is wrong, and what did you expect?", "哪里有错？你原以为会怎样？");
        let mut text = format!("{question}\n\n\n{release} ({})\n{title}\n", lang.tag());
        if let Some(card) = card {
            text += &say!(lang, "Card: {card}\n", "卡片：{card}\n");
        }
        text + run
    }

    /// `None` if the text is too long for an address.
    pub fn new_issue(&self, repository: &str, text: &str) -> Option<String> {
        let repository = repository.trim_end_matches('/');
        let address = format!("{repository}/issues/new?title={}&body={}", encoded(&self.title), encoded(text));
        (address.len() <= ADDRESS_BYTES_MAX).then_some(address)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::homework::query::{decoded, value};

    fn place(link: &str) -> Place {
        let run = format!("https://a.example/raft/#/lesson/raft?run={link}&overdue=leader");
        Place { title: "Raft & more".to_owned(), run, card: Some("选票".to_owned()) }
    }

    #[test]
    fn a_new_issue_has_the_release_the_card_and_the_whole_link() {
        let place = place("2.abc");
        let text = place.text("Netsplit 1.2.3", Lang::En);
        assert!(text.ends_with(&format!("Netsplit 1.2.3 (en)\nRaft & more\nCard: 选票\n{}", place.run)), "{text}");
        let address = place.new_issue("https://b.example/n/", &text).unwrap();
        let query = address.strip_prefix("https://b.example/n/issues/new?").unwrap();
        assert!(query.is_ascii() && !query.contains(['#', ' ', '\n']) && query.matches('&').count() == 1, "{query}");
        assert_eq!(decoded(value(query, "body").unwrap()).unwrap(), text);
    }

    #[test]
    fn a_run_that_is_too_long_for_an_address_gets_none() {
        let place = place(&"a".repeat(ADDRESS_BYTES_MAX));
        assert_eq!(place.new_issue("https://b.example/n", &place.text("", Lang::Zh)), None);
    }
}
