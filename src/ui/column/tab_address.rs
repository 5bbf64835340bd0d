//! Names an open tab in the page's address, so that it can be copied and reloaded.

use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::{resume, site_url};
use crate::ui::model::route::asked;
use yew::prelude::*;

/// Gives a key of the page's address this value, or none. The rest stays, since it says whose run the lesson has.
pub fn set_in_address(key: &str, value: Option<&str>) {
    let hash = site_url::asked();
    let (path, query) = hash.split_once('?').unwrap_or((&hash, ""));
    let others = query.split('&').filter(|pair| !pair.is_empty() && pair.split('=').next() != Some(key));
    let own = value.map(|value| format!("{key}={value}"));
    let query = Vec::from_iter(own.as_deref().into_iter().chain(others)).join("&");
    site_url::replace(format!("{path}?{query}").trim_end_matches('?'));
}

/// Keeps `key` in the address for as long as the component is shown. It gets the value `first` unless it has one.
#[hook]
pub fn use_tab_address(key: &'static str, first: String) {
    // A page that was made for one language has it only while its address has no route.
    let is_routeless = *use_memo((), |()| site_url::lang().is_some());
    let entry = use_memo((), |()| resume::entry());
    let lang = use_prefs().lang();
    use_effect_with(is_routeless.then_some(lang), move |&lang| {
        lang.inspect(|lang| set_in_address("lang", Some(lang.tag())));
        if asked(&site_url::asked(), key).is_none() {
            set_in_address(key, Some(&first));
        }
        move || match lang {
            _ if resume::entry() != *entry => {}
            Some(lang) => {
                site_url::replace("");
                site_url::turn(lang);
            }
            None => set_in_address(key, None),
        }
    });
}
