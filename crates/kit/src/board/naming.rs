//! Finds the nodes that a story card's text mentions, so that the stage does not hide or dim them.

use super::staging::Staging;

/// A text in HTML without its tags.
pub fn plain_text(html: &str) -> String {
    html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect()
}

/// Whether `text` contains `phrase` as a whole: "S10" does not mention "S1".
pub fn mentions(text: &str, phrase: &str) -> bool {
    let is_word_char = |letter: char| letter.is_ascii_alphanumeric();
    let (text, phrase) = (text.as_bytes(), phrase.as_bytes());
    let is_boundary =
        |index: Option<usize>| index.and_then(|it| text.get(it)).is_none_or(|it| !is_word_char(char::from(*it)));
    // Chinese has no spaces between its words.
    let is_whole =
        |at: usize| !phrase.is_ascii() || is_boundary(at.checked_sub(1)) && is_boundary(Some(at + phrase.len()));
    (0..text.len()).any(|at| text[at..].starts_with(phrase) && is_whole(at))
}

impl Staging {
    /// Adds the nodes that `html` mentions to the current card. A noun such as "the clients" adds all nodes of that
    /// kind, unless the card already has one of them.
    pub fn show_named(&mut self, html: &str) {
        let Some(card) = &mut self.card else { return };
        let (text, nodes) = (plain_text(html), &self.scene.nodes);
        card.others.extend(nodes.iter().filter(|node| mentions(&text, &node.name)).map(|node| node.id));
        let (text, actors) = (text.to_ascii_lowercase(), card.actors(&self.scene));
        for (node, plate) in nodes.iter().zip(&self.plates) {
            let noun = plate.kind.noun.to_ascii_lowercase();
            let has_same_kind =
                actors.iter().any(|id| self.plates.get(id.index()).is_some_and(|it| it.kind == plate.kind));
            if !has_same_kind && (mentions(&text, &noun) || mentions(&text, &(noun + "s"))) {
                card.others.push(node.id);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_only_as_a_whole() {
        let text = plain_text("<li>S10 tells <b class=\"S1\">C2</b>'s client x=12.</li><li>S3向客户端C1答复</li>");
        for (phrase, is_there) in [("S10", true), ("S1", false), ("C2", true), ("x=1", false), ("x=12", true)] {
            assert_eq!(mentions(&text, phrase), is_there, "{phrase}");
        }
        assert!(["S3", "客户端", "C1"].iter().all(|phrase| mentions(&text, phrase)));
    }
}
