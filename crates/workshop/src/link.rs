//! Links that carry code. The version of the language and the source follow the run, within the link's compression.

use crate::assignment::Assignment;
use crate::program::{Program, clean_source};
use crate::stage;
use kit::session::{LinkError, LinkFormat, Session, Shared, split_link};

/// What follows the run in a link.
pub(crate) fn appendix(program: &Program) -> Vec<u8> {
    let language = match program.is_released() {
        true => python::released_language(),
        false => python::language(),
    };
    [&language.to_le_bytes(), program.source().as_bytes()].concat()
}

/// A link with code, read but not run.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct CodeLink {
    pub assignment: &'static Assignment,
    /// The program.
    pub source: String,
    /// False if it was made with another version of the language, so that its run may differ.
    pub is_same_language: bool,
    /// Whether it was made with release 0.1.1, in whose language it plays.
    pub is_released: bool,
    run: Shared,
}

impl CodeLink {
    /// Reads the value of `run=`.
    pub fn read(link: &str) -> Result<Self, LinkError> {
        let (run, appendix) = split_link(link)?;
        let run = LinkFormat::of::<stage::Bench>().read(&run)?;
        let (language, source) = appendix.split_first_chunk().ok_or(LinkError::Refused)?;
        let source = str::from_utf8(source).ok().and_then(|text| clean_source(text).ok());
        let language = u32::from_le_bytes(*language);
        let is_released = language == python::released_language();
        let assignment = stage::listed(&run.params);
        if stage::servers(&run.params).is_some_and(|count| assignment.on(count).is_none()) {
            return Err(LinkError::Refused);
        }
        Ok(Self {
            assignment,
            source: source.ok_or(LinkError::Refused)?,
            is_same_language: is_released || language == python::language(),
            is_released,
            run,
        })
    }

    /// Its run before the first step, given its compiled source. [`Session::replay`] takes it to the shared moment.
    pub fn load(&self, program: &Program) -> Result<Box<Session>, LinkError> {
        let Shared { params, seed, .. } = &self.run;
        let released = self.is_released.then(|| program.released()).flatten();
        let program = released.as_ref().unwrap_or(program);
        let mut run = stage::begin(params.clone(), program, *seed);
        run.follow(self.run.clone());
        Ok(Box::new(run))
    }
}
