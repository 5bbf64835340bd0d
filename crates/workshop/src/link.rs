//! Links that carry code. The version of the language and the source follow the run, within the link's compression.

use crate::assignment::Assignment;
use crate::program::{Program, clean_source};
use crate::stage;
use kit::session::{LinkError, Origin, Session, lesson_of, split_link};

/// What follows the run in a link.
pub(crate) fn appendix(source: &str) -> Vec<u8> {
    [&python::language().to_le_bytes(), source.as_bytes()].concat()
}

/// A link with code, read but not run.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct CodeLink {
    /// The assignment.
    pub assignment: &'static Assignment,
    /// The program.
    pub source: String,
    /// False if it was made with another version of the language, so that its run may differ.
    pub is_same_language: bool,
    run: String,
    origin: Origin,
}

impl CodeLink {
    /// Reads the value of `run=`.
    pub fn read(link: &str) -> Result<Self, LinkError> {
        let (run, appendix) = split_link(link)?;
        let lesson = lesson_of(&run)?;
        if lesson != crate::ID {
            return Err(LinkError::OtherLesson(lesson));
        }
        let (language, source) = appendix.split_first_chunk().ok_or(LinkError::Refused)?;
        let source = str::from_utf8(source)
            .ok()
            .and_then(|text| clean_source(text).ok());
        let mut origin = Origin::of(&run)?;
        origin.params = origin
            .params
            .checked(&stage::PARAMS)
            .map_err(|_| LinkError::Refused)?;
        Ok(Self {
            assignment: stage::assignment(&origin.params),
            source: source.ok_or(LinkError::Refused)?,
            is_same_language: u32::from_le_bytes(*language) == python::language(),
            run,
            origin,
        })
    }

    /// Its run before the first step, given its compiled source. [`Session::replay`] takes it to the shared moment.
    pub fn load(&self, program: &Program) -> Result<Box<dyn Session>, LinkError> {
        let Origin { params, seed, .. } = &self.origin;
        let mut run = stage::begin(self.assignment, program, stage::is_busy(params), *seed);
        run.follow(&self.run)?;
        Ok(Box::new(run))
    }
}
