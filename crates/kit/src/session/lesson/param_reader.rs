//! Pairs parameter values with their declarations, so that `params.of(SPECS).count("nodes")` reads one by name.

use super::params::{Param, Params};
use engine::sim::Micros;

/// Parameter values and their declarations. Each method forwards to the method of the same name in [`Params`].
#[derive(Copy, Clone, Debug)]
pub struct Chosen<'a> {
    params: &'a Params,
    specs: &'a [Param],
}

impl Params {
    /// Pairs these values with their declarations.
    pub fn of<'a>(&'a self, specs: &'a [Param]) -> Chosen<'a> {
        Chosen { params: self, specs }
    }
}

impl Chosen<'_> {
    /// See [`Params::get`].
    pub fn get(self, key: &str) -> i64 {
        self.params.get(self.specs, key)
    }

    /// See [`Params::number`].
    pub fn number(self, key: &str) -> u64 {
        self.params.number(self.specs, key)
    }

    /// See [`Params::count`].
    pub fn count(self, key: &str) -> u16 {
        self.params.count(self.specs, key)
    }

    /// See [`Params::ms`].
    pub fn ms(self, key: &str) -> Micros {
        self.params.ms(self.specs, key)
    }

    /// See [`Params::is_on`].
    pub fn is_on(self, key: &str) -> bool {
        self.params.is_on(self.specs, key)
    }

    /// See [`Params::place`].
    pub fn place<T: Copy>(self, key: &str, of: &[T]) -> T {
        self.params.place(self.specs, key, of)
    }
}
