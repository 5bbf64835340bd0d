//! The states of a model as numbers, so that the search is one piece of code for all models.

use super::sorting::distinct;
use super::table::{Index, Mixer, hash};
use super::{Model, Part};
use std::hash::{BuildHasher, BuildHasherDefault};

/// The search's view of a model. State 0 is the initial state.
pub(super) trait Space {
    /// The state and response that an input produces; `None` if it cannot be executed. A response that occurs nowhere
    /// in the history is [`UNKNOWN_OUTPUT`].
    fn step(&mut self, state: u32, input: u32) -> Option<(u32, u32)>;
    /// See [`Model::helps`].
    fn helps(&self, input: u32, to: u32) -> bool;
    /// See [`Model::defers`].
    fn defers(&self, input: u32) -> bool;
    /// See [`Model::serves`].
    fn serves(&self, state: u32, input: u32, next: u32, output: u32) -> bool;
    /// See [`Model::feeds`].
    fn feeds(&self, state: u32) -> bool;
    /// How many steps were computed because the cache lacked them.
    fn steps(&self) -> u64;
    /// How much memory states and steps take, about.
    fn bytes(&self) -> u64;
}

/// The number of an answer that is none of the history's.
pub(super) const UNKNOWN_OUTPUT: u32 = u32::MAX;
/// The cached (state, output) of an input that cannot be executed.
const REFUSED: (u32, u32) = (u32::MAX, u32::MAX);

/// The inputs, answers and states of one history, each kept once and known by its number.
pub(super) struct Numbered<'a, M: Model> {
    model: M,
    inputs: Vec<&'a M::Input>,
    outputs: Vec<&'a M::Output>,
    states: Vec<M::State>,
    numbers: Index,
    /// Recent steps: a state and an input in one word, and their result. A new step evicts the one in its slot.
    cache: Vec<(u64, (u32, u32))>,
    steps: u64,
    /// The memory that the states use beyond their own size.
    weight: usize,
}

/// The size of the cache at first, and its largest size. Both are powers of two.
const CACHED_FIRST: usize = 1 << 8;
const CACHED_MAX: usize = 1 << 14;
const NOT_CACHED: (u64, (u32, u32)) = (u64::MAX, REFUSED);

impl<'a, M: Model> Numbered<'a, M> {
    /// Also returns the input number of every operation, and the output number of every answered operation.
    pub fn new(model: M, history: &[Part<'a, M>]) -> (Self, [Vec<u32>; 2]) {
        let inputs = history.iter().map(|part| &part.operation.input);
        let (inputs, input_numbers) = distinct(inputs.collect());
        let mut outputs = Vec::with_capacity(history.len());
        outputs.extend(history.iter().filter_map(|part| {
            let answer = part.operation.answer.as_ref();
            answer.map(|answer| &answer.output)
        }));
        let (outputs, output_numbers) = distinct(outputs);
        let mut numbered = Self {
            model,
            inputs,
            outputs,
            states: Vec::new(),
            numbers: Index::default(),
            cache: vec![NOT_CACHED; CACHED_FIRST],
            steps: 0,
            weight: 0,
        };
        numbered.state(numbered.model.start());
        (numbered, [input_numbers, output_numbers])
    }

    /// The input with the given number.
    pub fn input_of(&self, input: u32) -> &M::Input {
        self.inputs[input as usize]
    }

    fn output(&self, output: &M::Output) -> u32 {
        self.outputs.binary_search(&output).map_or(UNKNOWN_OUTPUT, |found| found as u32)
    }

    pub fn model(&self) -> &M {
        &self.model
    }

    fn state(&mut self, state: M::State) -> u32 {
        let hash = |state| BuildHasherDefault::<Mixer>::new().hash_one(state) as u32;
        let stored = |number: u32| &self.states[number as usize];
        let is_same = |number| *stored(number) == state;
        let (number, is_new) = self.numbers.number(hash(&state), &is_same, &|it| hash(stored(it)));
        if is_new {
            self.weight += self.model.weight(&state);
            self.states.push(state);
        }
        number
    }

    fn apply(&mut self, state: u32, input: u32) -> (u32, u32) {
        let from = &self.states[state as usize];
        match self.model.apply(from, self.inputs[input as usize]) {
            Some((to, output)) => (self.state(to), self.output(&output)),
            None => REFUSED,
        }
    }
}

impl<M: Model> Space for Numbered<'_, M> {
    fn step(&mut self, state: u32, input: u32) -> Option<(u32, u32)> {
        let cache_key = u64::from(state) << 32 | u64::from(input);
        // The cache grows on demand, because most searches end before a large one would pay off.
        if self.steps > self.cache.len() as u64 && self.cache.len() < CACHED_MAX {
            self.cache = vec![NOT_CACHED; self.cache.len() * 4];
        }
        let slot = hash(&[cache_key]) as usize & (self.cache.len() - 1);
        if self.cache[slot].0 != cache_key {
            self.steps += 1;
            self.cache[slot] = (cache_key, self.apply(state, input));
        }
        Some(self.cache[slot].1).filter(|result| *result != REFUSED)
    }

    fn helps(&self, input: u32, to: u32) -> bool {
        let (input, to) = (self.inputs[input as usize], &self.states[to as usize]);
        self.model.helps(input, to)
    }

    fn defers(&self, input: u32) -> bool {
        self.model.defers(self.input_of(input))
    }

    fn serves(&self, state: u32, input: u32, next: u32, output: u32) -> bool {
        let (state, output) = (&self.states[state as usize], self.outputs[output as usize]);
        self.model.serves(state, self.input_of(input), self.input_of(next), output)
    }

    fn feeds(&self, state: u32) -> bool {
        self.model.feeds(&self.states[state as usize])
    }

    fn steps(&self) -> u64 {
        self.steps
    }

    fn bytes(&self) -> u64 {
        let lists = size_of_val(&self.states[..]) + size_of_val(&self.cache[..]);
        (lists + self.weight) as u64 + self.numbers.bytes()
    }
}
