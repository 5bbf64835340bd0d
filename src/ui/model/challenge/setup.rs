//! Opens the run of a challenge. The home page plays the first one too, so this needs none of their texts.

use crate::lessons::Opening;
use crate::session::{Param, Params, Session};

pub const SEED: u64 = 1;

/// The first challenge's task and settings. Its start is empty.
pub const FIRST_TASK: &str = "charged-twice";
pub const FIRST_SETTINGS: &str = "backup=off cache=off breaker=none budget=none";

/// A run in which nothing has happened. Each of the `settings` is applied in turn, after the task's own.
pub fn open(opening: &Opening, task: &str, settings: &[&str]) -> Option<Box<Session>> {
    let (specs, defaults) = (opening.params, Params::defaults(opening.params));
    let task = (opening.open)(defaults.clone(), SEED).ok()?.tasks().into_iter().find(|it| it.id == task)?;
    (opening.open)(with_settings(specs, defaults.with_each(specs, task.params).ok()?, settings)?, SEED).ok()
}

/// Applies lines of `key=value` with spaces between.
pub fn with_settings(specs: &'static [Param], mut params: Params, settings: &[&str]) -> Option<Params> {
    for setting in settings.iter().flat_map(|line| line.split_whitespace()) {
        let (key, word) = setting.split_once('=')?;
        params = params.with(specs, key, specs.iter().find(|spec| spec.key == key)?.parse(word)?).ok()?;
    }
    Some(params)
}
