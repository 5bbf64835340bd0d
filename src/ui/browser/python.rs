//! Runs the Python interpreter, a separate WebAssembly module, in the browser. These are the bindings to its loader,
//! `static/workshop/start.js`.

use super::site_url;
use js_sys::{Array, Function, Promise, Reflect, global};
use python::{EXPORTS, Halt, Machine, Python, Runtime};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = import)]
    fn import_module(address: &str) -> Promise;

    type Instance;
    #[wasm_bindgen(method)]
    fn run(this: &Instance, export: usize, a: i32, b: i32, c: i32, d: i32) -> f64;
    #[wasm_bindgen(method)]
    fn read(this: &Instance, at: usize, to: &mut [u8]);
    #[wasm_bindgen(method)]
    fn write(this: &Instance, at: usize, from: &[u8]);
}

/// The instances of the interpreter that the page keeps: enough for the largest assignment.
pub(in crate::ui) const PAGE_INSTANCES: u16 = 27;
/// The instances that all workers share. Each takes one of the 124 WebAssembly memories that Chromium allows, so this
/// is what [`PAGE_INSTANCES`] leaves, less a margin.
pub(in crate::ui) const THREADS_INSTANCES: u16 = 84;

struct BrowserMachine(Instance);

impl Machine for BrowserMachine {
    fn call(&mut self, export: usize, [a, b, c, d]: [i32; 4]) -> Result<i32, Halt> {
        // `start.js` returns a float, so that NaN and infinity can stand for the two kinds of failure.
        match self.0.run(export, a, b, c, d) {
            result if result.is_nan() => Err(Halt::Trap),
            f64::INFINITY => Err(Halt::Host),
            result => Ok(result as i32),
        }
    }

    fn read(&self, at: usize, to: &mut [u8]) {
        self.0.read(at, to);
    }

    fn write(&mut self, at: usize, from: &[u8]) {
        self.0.write(at, from);
    }
}

/// Calls a method of an object. `None` if it throws.
pub(in crate::ui) fn call(object: &JsValue, method: &str, args: &[JsValue]) -> Option<JsValue> {
    let method: Function = Reflect::get(object, &method.into()).ok()?.dyn_into().ok()?;
    method.apply(object, &args.iter().collect::<Array>()).ok()
}

/// The address of one of the workshop's files.
pub(in crate::ui) fn file(name: &str) -> String {
    // Without a known root, use the current URL's folder: workers' scripts and such pages are at the top of the site.
    let current_folder = || {
        let location = Reflect::get(&global(), &"location".into()).ok()?;
        let address = Reflect::get(&location, &"href".into()).ok()?.as_string()?;
        let path = address.split(['#', '?']).next()?;
        Some(format!("{}/", path.rsplit_once('/')?.0))
    };
    format!("{}workshop/{name}", site_url::root().or_else(current_folder).unwrap_or_default())
}

/// Under `trunk serve` in a new checkout, the promise that the workshop's files have been built.
pub(in crate::ui) fn pending_build() -> Option<Promise> {
    cfg!(debug_assertions).then(|| Reflect::get(&global(), &"pendingWorkshop".into()).ok()?.dyn_into().ok())?
}

/// Imports `start.js`, calls one of its async loaders, and returns the function that the loader resolves to.
pub(in crate::ui) async fn fetched(function: &str, args: &[JsValue]) -> Option<Function> {
    if let Some(built) = pending_build() {
        JsFuture::from(built).await.ok()?;
    }
    let module = JsFuture::from(import_module(&file("start.js"))).await.ok()?;
    let promise: Promise = call(&module, function, args)?.unchecked_into();
    JsFuture::from(promise).await.ok()?.dyn_into().ok()
}

/// Fetches the interpreter and starts it, in the page or in a thread. Machines beyond `instances_max` are slower.
pub(in crate::ui) async fn start(instances_max: u16) -> Option<Python> {
    let names = EXPORTS.map(|(name, ..)| name).join(" ");
    let instantiate = fetched("python", &[names.into(), instances_max.into()]).await?;
    Python::start(&Runtime::new(move || {
        let instance = instantiate.call0(&JsValue::NULL).ok()?;
        Some(Box::new(BrowserMachine(instance.unchecked_into())))
    }))
}
