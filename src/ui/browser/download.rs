//! Saving files.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlElement, Url};

/// Has the browser save a text as a file.
pub fn save(file: &str, text: &str) -> Option<()> {
    let blob = Blob::new_with_str_sequence(&Array::of1(&JsValue::from(text))).ok()?;
    let address = Url::create_object_url_with_blob(&blob).ok()?;
    download(file, &address)?;
    Url::revoke_object_url(&address).ok()
}

/// Has the browser save what is at an address as a file.
pub fn download(file: &str, address: &str) -> Option<()> {
    let link = web_sys::window()?.document()?.create_element("a").ok()?;
    link.set_attribute("href", address).ok()?;
    link.set_attribute("download", file).ok()?;
    link.dyn_into::<HtmlElement>().ok()?.click();
    Some(())
}
