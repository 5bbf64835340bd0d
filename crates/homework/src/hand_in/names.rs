//! Normalises and compares students' names and IDs. Case, accents, the order of words, separators and leading zeros do
//! not matter.

use crate::seat::{plain_id, unsigned};
use icu_normalizer::properties::CanonicalCombiningClassMapBorrowed;
use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use std::borrow::Cow;
use std::ops::Range;

/// Words that Chinese file names put right beside a name.
const FILLERS: [&str; 6] = ["作业", "实验", "副本", "同学", "提交", "的"];
/// Words in the names of files and folders that name nobody.
const GENERIC_WORDS: &str = "my mine node main solution program code src py hw homework \
    netsplit lab exercise assignment submission version attempt 版本 \
    final new old copy v test tests util utils helper helpers init 副本 作业";
/// A longer number is a student's ID, and no count of copies.
pub(crate) const COUNT_DIGITS_MAX: usize = 2;
/// The first character of Unicode's CJK blocks.
const CJK_START: char = '\u{2e80}';
/// How many rotations of a name's words are tried.
const ROTATIONS_MAX: usize = 8;
/// The letters whose stroke or missing dot Unicode does not treat as an accent, each with its plain letter.
const STROKED: [(char, char); 4] = [('đ', 'd'), ('ł', 'l'), ('ø', 'o'), ('ı', 'i')];

/// The text in Unicode NFC. macOS stores file names decomposed.
pub(crate) fn composed(text: &str) -> Cow<'_, str> {
    if text.is_ascii() { text.into() } else { ComposingNormalizerBorrowed::new_nfc().normalize(text) }
}

/// Whether a character is an accent or a tone mark on the letter before it.
pub(crate) fn is_combining(letter: char) -> bool {
    CanonicalCombiningClassMapBorrowed::new().get_u8(letter) != 0
}

/// In lower case, and without accents and full-width forms. Marks of other scripts, such as Hindi's and Thai's, stay.
pub fn plain(text: &str) -> String {
    let text = plain_id(text).to_lowercase();
    if text.is_ascii() {
        return text;
    }
    let letters = DecomposingNormalizerBorrowed::new_nfd().normalize_iter(text.chars());
    let unstroked = |letter| STROKED.iter().find(|it| it.0 == letter).map_or(letter, |it| it.1);
    let letters: String = letters.filter(|letter| !('\u{300}'..='\u{36f}').contains(letter)).map(unstroked).collect();
    composed(&letters).into_owned()
}

/// What all spellings of a name share.
pub(crate) fn name_key(name: &str) -> String {
    let mut words = words_of(name);
    words.sort_unstable();
    words.join(" ")
}

/// What all spellings of an ID share. A spreadsheet removes a number's leading zeros, and a registrar may add a suffix,
/// as in `00412348/1`. A mail address stays whole.
pub(crate) fn id_key(id: &str) -> String {
    const NUMBER_CHARS_MIN: usize = 5;
    let id = plain(id);
    if id.contains('@') {
        return id;
    }
    let number = id.split_once('/').filter(|(number, suffix)| number.len() >= NUMBER_CHARS_MIN && suffix.len() == 1);
    let mut key = number.map_or(&*id, |it| it.0).replace(|it: char| !it.is_alphanumeric(), "");
    key.drain(..(key.len() - key.trim_start_matches('0').len()).min(key.len().saturating_sub(1)));
    key
}

/// Like [`plain`], with [`FILLERS`] replaced by spaces, so that names can be found in a path or a cell.
pub(crate) fn searchable(text: &str) -> String {
    FILLERS.iter().fold(plain(text), |text, filler| text.replace(filler, " "))
}

/// Whether a text has only generic words and short numbers, as `my_solution_v2` has, and so names nobody.
pub fn is_plain(text: &str) -> bool {
    let is_listed = |word: &str| GENERIC_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    let mut words = text.split(|it: char| !it.is_alphabetic());
    let mut numbers = text.split(|it: char| !it.is_ascii_digit());
    words.all(|word| word.is_empty() || is_listed(word)) && numbers.all(|number| number.len() <= COUNT_DIGITS_MAX)
}

/// Where the words of a text lie. Digits, Chinese and other letters are separate words even where they touch.
pub fn words(text: &str) -> Vec<Range<usize>> {
    let script = |letter: char| {
        (letter.is_alphanumeric() || is_combining(letter)).then_some((letter.is_numeric(), letter >= CJK_START))
    };
    let (mut all, mut last) = (Vec::<Range<usize>>::new(), None);
    for (at, letter) in text.char_indices() {
        let end = at + letter.len_utf8();
        match (script(letter), all.last_mut()) {
            (None, _) => {}
            (own, Some(word)) if own == last => word.end = end,
            _ => all.push(at..end),
        }
        last = script(letter);
    }
    all
}

pub(crate) fn words_of(name: &str) -> Vec<String> {
    let name = plain(name);
    words(&name).into_iter().map(|word| name[word].to_owned()).collect()
}

/// The words of a name in one order.
#[derive(PartialEq, Eq)]
pub struct Spelling {
    /// The words joined without spaces, except between two numbers.
    pub letters: String,
    /// The offset of each word in `letters`.
    starts: Vec<usize>,
}

impl Spelling {
    pub fn of(words: &[impl AsRef<str>]) -> Self {
        let (mut letters, mut starts) = (String::new(), Vec::new());
        for word in words.iter().map(AsRef::as_ref) {
            if letters.ends_with(char::is_numeric) && word.starts_with(char::is_numeric) {
                letters.push(' ');
            }
            starts.push(letters.len());
            letters += word;
        }
        Self { letters, starts }
    }

    pub(crate) fn is_one_word(&self) -> bool {
        self.starts.len() == 1
    }

    /// Whether one is the other with spaces left out. "Linan" may be "Li Nan", but "Lin An" is somebody else.
    pub(crate) fn may_be(&self, other: &Self) -> bool {
        let is_within = |few: &Self, many: &Self| few.starts.iter().all(|at| many.starts.binary_search(at).is_ok());
        self.letters == other.letters && (is_within(self, other) || is_within(other, self))
    }
}

/// The rotations of a name's words, such as "Li Nan" and "Nan Li", which may be run together, and its sorted words.
pub fn spellings(name: &str) -> Vec<Spelling> {
    let mut words = words_of(name);
    let rotated = |first| Spelling::of(&[&words[first..], &words[..first]].concat());
    let mut all = Vec::from_iter((0..words.len().min(ROTATIONS_MAX)).map(rotated));
    words.sort_unstable();
    all.extend((words.len() > 2).then(|| Spelling::of(&words)));
    all
}

/// Whether the platform's name has every word of a typed one. Canvas runs them together, the last name first.
pub fn agrees(typed: &str, platform: &str) -> bool {
    let (typed, platform) = (plain(unsigned(typed).0), plain(platform));
    let mut words = typed.split(|it: char| !it.is_alphanumeric());
    !typed.is_empty() && words.all(|word| platform.contains(word))
}

/// Whether two names can be one person's.
pub fn are_alike(one: &str, other: &str) -> bool {
    let spelling = Spelling::of(&words_of(other));
    agrees(one, other) || agrees(other, one) || spellings(one).iter().any(|own| own.may_be(&spelling))
}

/// What IDs of one kind share, such as all student numbers, or all addresses at one host.
pub(crate) fn id_shape(id: &str) -> String {
    match id.split_once('@') {
        Some((_, host)) => host.to_owned(),
        None => id_key(id).replace(char::is_alphabetic, "a").replace(char::is_numeric, "9"),
    }
}

/// Whether two IDs differ though they are of one kind. One person has only one of a kind.
pub(crate) fn contradict(one: &str, other: &str) -> bool {
    id_key(one) != id_key(other) && id_shape(one) == id_shape(other)
}

/// An ID, and of a mail address also what stands before the `@`.
pub(crate) fn with_local_part(id: &str) -> impl Iterator<Item = &str> {
    [Some(id), id.split_once('@').map(|it| it.0)].into_iter().flatten()
}

/// The parts of a name as one. The first may be the whole name already.
pub fn joined(parts: &[impl AsRef<str>]) -> String {
    let mut name = String::new();
    for part in parts.iter().map(AsRef::as_ref) {
        if name.len() <= part.len() || !name.ends_with(&format!(" {part}")) && !name.starts_with(&format!("{part},")) {
            name.extend([if name.is_empty() { "" } else { " " }, part]);
        }
    }
    name
}
