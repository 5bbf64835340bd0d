//! Labels each link with the text before it, such as "Model answer" or "Your link".
//!
//! A platform's export may repeat the question and its model answer in every student's work. Links in those have the
//! same label everywhere, which is how `marks::question` tells them from the students' own.

use serde::{Deserialize, Serialize};

/// What platforms and teachers call the answer that a question expects, in lower case.
const MODEL_ANSWER: &str = "correct answer|right answer|model answer|sample answer|example answer|expected answer|\
    reference answer|suggested answer|answer key|correct response|model solution|sample solution|reference solution|\
    正确答案|参考答案|标准答案|示例答案|正確答案|參考答案|標準答案|musterlösung|musterantwort|richtige antwort|\
    réponse correcte|bonne réponse|corrigé|respuesta correcta|respuesta modelo|resposta correta|risposta corretta|\
    правильный ответ|正解|模範解答|정답|모범 답안";
/// Words that introduce an example run.
const EXAMPLE: &str = "example|sample|demo|watch|reference|teacher|instructor|\
    教师|老师|示例|例子|例如|范例|演示|参考|beispiel|exemple|ejemplo";
/// Words that ask for a student's answer, or announce it, and say no more.
const PLAIN: &str = "a|an|the|here|is|are|for|of|to|my|our|your|s|student|answer|answers|response|link|links|run|runs|\
    task|tasks|exercise|homework|submission|field|online|text|paste|please|\
    答案|学生答案|我的答案|你的答案|学生作答|作答|回答|链接|任务|作业|\
    meine|ihre|antwort|abgabe|aufgabe|ma|votre|réponse|lien|mi|tu|su|respuesta|enlace";
/// What ends a phrase.
const PHRASE_ENDS: [char; 14] = [':', '：', '.', '。', ',', '，', ';', '；', '!', '！', '?', '？', '|', '\t'];
/// Of a longer phrase, only the end is kept.
const PHRASE_BYTES_MAX: usize = 120;

/// The context in which a link appears.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub struct Label {
    /// The title of its column and the last phrase before it, each as [`phrase`] gives it.
    pub words: String,
    /// How many other links stand between those words and it.
    pub links_before: u32,
    /// Whether the link ends a `name,task,link` line, as the button *Hand in* writes it. `words` then ends with that
    /// name.
    pub is_signed: bool,
    pub is_in_column: bool,
    /// Whether the line or cell that gives the words says more than that an answer follows.
    pub follows_sentence: bool,
}

impl Label {
    /// This label, for a link in a table's column with the given title.
    pub(crate) fn in_column(self, title: &str) -> Self {
        Self { words: join_with_space(&phrase(title), &self.words), is_in_column: true, ..self }
    }

    /// Whether the words call the link a model answer.
    pub(crate) fn names_model_answer(&self) -> bool {
        self.links_before == 0 && MODEL_ANSWER.split('|').any(|words| self.words.contains(words))
    }

    pub(crate) fn names_example(&self) -> bool {
        let is_there =
            |word: &str| self.words.split(' ').any(|own| own == word || !word.is_ascii() && own.contains(word));
        EXAMPLE.split('|').any(is_there)
    }

    /// Whether there are no words but those that stand before any student's answer.
    pub fn is_plain(&self) -> bool {
        are_plain(&self.words)
    }
}

fn are_plain(words: &str) -> bool {
    words.split_whitespace().all(|word| PLAIN.split('|').any(|plain| plain == word))
}

/// Follows a text from its start, and gives each link its label.
#[derive(Default)]
pub struct Labeller {
    phrase: String,
    links: u32,
    is_sentence: bool,
}

impl Labeller {
    /// Takes in text that has no link.
    pub fn read(&mut self, text: &str) {
        let phrase = phrase(text);
        if !phrase.is_empty() {
            *self = Self { phrase, links: 0, is_sentence: !are_plain(&normalised_tail(text)) };
        }
    }

    /// The label of the link that comes next.
    pub fn of_link(&mut self) -> Label {
        let (words, follows_sentence) = (self.phrase.clone(), self.is_sentence);
        let label = Label { words, links_before: self.links, follows_sentence, ..Label::default() };
        self.links += 1;
        label
    }

    /// The label of a line with a name, a task and a link. Several such lines stand under one heading.
    pub(crate) fn of_signed_line(&self, name: &str) -> Label {
        let words = join_with_space(&self.phrase, &normalised_tail(name));
        Label { words, links_before: self.links, is_signed: true, ..Label::default() }
    }
}

/// The [`normalised_tail`] of the last phrase of a text. What stands before that may be a student's own words.
fn phrase(text: &str) -> String {
    let text = text.trim_end_matches(|it: char| !it.is_alphabetic());
    normalised_tail(text.rsplit(PHRASE_ENDS).next().unwrap_or(text))
}

/// The last words of a text in lower case, without numbers: those differ from question to question.
fn normalised_tail(text: &str) -> String {
    let end = text[text.floor_char_boundary(text.len().saturating_sub(PHRASE_BYTES_MAX))..].to_lowercase();
    let words = end.split(|it: char| !it.is_alphabetic()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

fn join_with_space(first: &str, second: &str) -> String {
    format!("{first} {second}").trim().to_owned()
}
