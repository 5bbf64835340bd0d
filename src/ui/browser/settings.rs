//! The reader's settings: language, theme, keyboard shortcuts.

use super::site_url;
use super::storage;
use crate::i18n::Lang;
use crate::strings::Strings;
use yew::prelude::*;

/// The page's colour theme.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// Follows the device's setting.
    #[default]
    Auto,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

impl Theme {
    /// Every theme, in the order in which the switch goes through them.
    pub const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// Its name in storage and in `data-theme`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The one that the switch goes to next.
    pub const fn next(self) -> Self {
        match self {
            Self::Auto => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::Auto,
        }
    }
}

/// The reader's settings.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Settings {
    /// The language.
    pub lang: Lang,
    pub theme: Theme,
    /// True when single keys are shortcuts.
    pub keys: bool,
    /// True when lessons open at the beginning of their story, and nothing moves before the reader wants it.
    pub from_start: bool,
}

impl Settings {
    /// Loads the settings from the last visit, falling back to the browser's language and the defaults. A page
    /// generated for one language uses that language.
    pub fn load() -> Self {
        let kept = || Lang::from_tag(&storage::get("lang")?);
        let lang = site_url::lang().or_else(kept);
        let theme = storage::get("theme").and_then(|name| Theme::ALL.into_iter().find(|theme| theme.name() == name));
        Self {
            lang: lang.or_else(browser_lang).unwrap_or_default(),
            theme: theme.unwrap_or_default(),
            keys: storage::get("keys").as_deref() != Some("off"),
            from_start: storage::get("open").as_deref() == Some("start"),
        }
    }

    /// Saves the settings that differ from `before` for the next visit.
    pub fn save(self, before: Self) {
        if self.lang != before.lang {
            storage::set("lang", self.lang.tag());
            site_url::turn(self.lang);
        }
        if self.theme != before.theme {
            storage::set("theme", self.theme.name());
        }
        if self.keys != before.keys {
            storage::set("keys", if self.keys { "on" } else { "off" });
        }
        if self.from_start != before.from_start {
            storage::set("open", if self.from_start { "start" } else { "alive" });
        }
    }

    /// Applies the language and the theme, as attributes of `<html>`.
    pub fn wear(self) {
        let Some(root) = root_element() else { return };
        // Setting a plain attribute on <html> is never refused.
        let _ = root.set_attribute("lang", self.lang.tag());
        let _ = root.set_attribute("data-theme", self.theme.name());
    }
}

fn root_element() -> Option<web_sys::Element> {
    web_sys::window()?.document()?.document_element()
}

/// The first of the browser's preferred languages that the site supports.
fn browser_lang() -> Option<Lang> {
    let navigator = web_sys::window()?.navigator();
    navigator.languages().iter().filter_map(|tag| Lang::from_tag(&tag.as_string()?)).next()
}

/// The Yew context through which components read and change the settings.
#[derive(Clone, PartialEq, Debug)]
pub struct Prefs {
    /// The current settings.
    pub settings: Settings,
    /// Changes and saves the settings.
    pub set: Callback<Settings>,
}

impl Prefs {
    /// The language.
    pub const fn lang(&self) -> Lang {
        self.settings.lang
    }

    /// The interface strings of the language.
    pub const fn strings(&self) -> &'static Strings {
        Strings::of(self.settings.lang)
    }
}

/// The settings from the context. Without one, as in a test of one component, they are loaded from storage.
#[hook]
pub fn use_prefs() -> Prefs {
    use_context::<Prefs>().unwrap_or_else(|| Prefs { settings: Settings::load(), set: Callback::noop() })
}
