//! Names an open tab in the page's address, so that it can be copied and reloaded.

use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{resume, site_url};
use crate::ui::model::route::asked;
use yew::prelude::*;

/// Sets or removes one query parameter in the URL's fragment. The others stay, because they identify the run.
pub fn set_in_address(key: &str, value: Option<&str>) {
    let hash = site_url::asked();
    let (path, query) = hash.split_once('?').unwrap_or((&hash, ""));
    let others = query.split('&').filter(|pair| !pair.is_empty() && pair.split('=').next() != Some(key));
    let new_pair = value.map(|value| format!("{key}={value}"));
    let query = Vec::from_iter(new_pair.as_deref().into_iter().chain(others)).join("&");
    site_url::replace(format!("{path}?{query}").trim_end_matches('?'));
}

/// Keeps `key` in the URL while the component is mounted. If it has no value yet, it gets `initial`.
#[hook]
pub fn use_tab_address(key: &'static str, initial: String) {
    // A page that was pre-rendered in one language implies that language only while its URL has no fragment. Adding a
    // fragment must therefore add `lang` too, and the clean-up restores the bare URL.
    let has_implied_lang = *use_memo((), |()| site_url::lang().is_some());
    let entry = use_memo((), |()| resume::entry());
    let lang = use_prefs().lang();
    use_effect_with(has_implied_lang.then_some(lang), move |&lang| {
        lang.inspect(|lang| set_in_address("lang", Some(lang.tag())));
        if asked(&site_url::asked(), key).is_none() {
            set_in_address(key, Some(&initial));
        }
        move || match lang {
            // The reader has navigated away, so the URL belongs to another page.
            _ if resume::entry() != *entry => {}
            Some(lang) => {
                site_url::replace("");
                site_url::turn(lang);
            }
            None => set_in_address(key, None),
        }
    });
}
