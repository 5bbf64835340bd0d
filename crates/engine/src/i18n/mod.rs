//! Languages: which there are, and text that exists in all of them.

use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// A language of the page.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Lang {
    /// Every language.
    pub const ALL: [Self; 2] = [Self::En, Self::Zh];

    /// The tag for the `lang` attribute, links and storage.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh-CN",
        }
    }

    /// The language of a tag such as `zh`, `zh-CN` or `en-GB`; `None` for one we do not speak.
    pub fn from_tag(tag: &str) -> Option<Self> {
        let primary = tag.split(['-', '_']).next().unwrap_or_default();
        match primary.to_ascii_lowercase().as_str() {
            "en" => Some(Self::En),
            "zh" => Some(Self::Zh),
            _ => None,
        }
    }

    /// The one of two that is in this language.
    pub fn pick<T>(self, en: T, zh: T) -> T {
        match self {
            Self::En => en,
            Self::Zh => zh,
        }
    }
}

/// One text in every language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Text {
    /// In English.
    pub en: Cow<'static, str>,
    /// In Simplified Chinese.
    pub zh: Cow<'static, str>,
}

impl Text {
    /// A fixed text.
    pub const fn new(en: &'static str, zh: &'static str) -> Self {
        Self { en: Cow::Borrowed(en), zh: Cow::Borrowed(zh) }
    }

    /// A text made at run time.
    pub fn made(en: String, zh: String) -> Self {
        Self { en: Cow::Owned(en), zh: Cow::Owned(zh) }
    }

    /// A name or a number, which is the same in every language.
    pub fn same(text: String) -> Self {
        Self::made(text.clone(), text)
    }

    /// The text in one language.
    pub fn get(&self, lang: Lang) -> &str {
        match lang {
            Lang::En => &self.en,
            Lang::Zh => &self.zh,
        }
    }
}

/// A text built at run time, in one language: `say!(lang, "term {term}", "任期 {term}")`. Only the requested language
/// is formatted. Both use the same variables, either captured from scope or passed after the strings, positionally or
/// as `name = value`.
#[macro_export]
macro_rules! say {
    ($lang:expr, $en:literal, $zh:literal $(, $($value:tt)*)?) => {
        match $lang {
            $crate::i18n::Lang::En => {
                $crate::i18n::formatted(format_args!($en $(, $($value)*)?))
            }
            $crate::i18n::Lang::Zh => {
                $crate::i18n::formatted(format_args!($zh $(, $($value)*)?))
            }
        }
    };
}

/// A [`Text`] built at run time, with the syntax of [`say`].
#[macro_export]
macro_rules! text {
    ($en:literal, $zh:literal $(, $($value:tt)*)?) => {
        $crate::i18n::Text::made(
            $crate::i18n::formatted(format_args!($en $(, $($value)*)?)),
            $crate::i18n::formatted(format_args!($zh $(, $($value)*)?)),
        )
    };
}

pub use {say, text};

/// The function that [`say`] and [`text`] expand to; without variables, no formatting is needed.
pub fn formatted(arguments: core::fmt::Arguments<'_>) -> String {
    match arguments.as_str() {
        Some(text) => text.to_owned(),
        None => arguments.to_string(),
    }
}

/// A text with its places `{0}`, `{1}` ... filled.
pub fn fill(template: &str, values: &[&str]) -> String {
    let mut filled = String::with_capacity(template.len() + 16);
    let mut rest = template;
    while let Some(at) = rest.find('{') {
        let (before, place) = rest.split_at(at);
        filled.push_str(before);
        let number = place[1..].split_once('}').unwrap_or_default().0;
        match number.parse().ok().and_then(|n: usize| values.get(n)) {
            Some(value) => {
                filled.push_str(value);
                rest = &place[number.len() + 2..];
            }
            None => {
                filled.push('{');
                rest = &place[1..];
            }
        }
    }
    filled.push_str(rest);
    filled
}

#[cfg(test)]
mod tests {
    use super::fill;

    #[test]
    fn fills_places_and_leaves_the_rest() {
        let check = |template, values: &[&str], expect| assert_eq!(fill(template, values), expect);
        check("a {0", &["x"], "a {0");
        check("step {0} of {1}", &["3", "9"], "step 3 of 9");
        check("共 {1} 步，第 {0} 步", &["3", "9"], "共 9 步，第 3 步");
        check("{9} {x} {", &["3"], "{9} {x} {");
        check("{0}", &["{0}"], "{0}");
    }
}
