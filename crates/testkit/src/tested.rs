//! A lesson under test, with the files of its folder.

use crate::Lack;
use core::ops::Deref;
use kit::entry::Entry;
use std::path::Path;

/// Where a lesson's files are.
enum Files {
    /// They are read when a test runs, so that an edit or a new record compiles nothing.
    Folder(&'static str),
    /// (lesson, file, content), for a browser, which can read no folder.
    Included(&'static [(&'static str, &'static str, &'static str)]),
}

/// A lesson under test.
pub struct Tested {
    entry: &'static Entry,
    files: Files,
    lacks: &'static [(Lack, &'static str)],
    pub(crate) measured: std::sync::OnceLock<Vec<(String, bool)>>,
    #[cfg(not(target_arch = "wasm32"))]
    stored: std::sync::OnceLock<Vec<kit::entry::StoredCheck>>,
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) prose: std::sync::OnceLock<crate::prose::Prose>,
}

impl Tested {
    /// The lesson in this folder.
    pub const fn new(entry: &'static Entry, folder: &'static str) -> Self {
        Self::with(entry, Files::Folder(folder))
    }

    /// The lesson with its files among these: (lesson, file, content).
    pub const fn included(entry: &'static Entry, files: &'static [(&str, &str, &str)]) -> Self {
        Self::with(entry, Files::Included(files))
    }

    const fn with(entry: &'static Entry, files: Files) -> Self {
        Self {
            entry,
            files,
            lacks: &[],
            measured: std::sync::OnceLock::new(),
            #[cfg(not(target_arch = "wasm32"))]
            stored: std::sync::OnceLock::new(),
            #[cfg(not(target_arch = "wasm32"))]
            prose: std::sync::OnceLock::new(),
        }
    }

    /// The same lesson, which does without these, each for a reason.
    pub const fn lacking(mut self, lacks: &'static [(Lack, &'static str)]) -> Self {
        self.lacks = lacks;
        self
    }

    /// Fails if a test met no case and the lesson does not declare that, or the other way round.
    #[track_caller]
    pub(crate) fn assert_has(&self, what: Lack, has: bool) {
        let id = self.about.id;
        match self.lacks.iter().find(|(lack, _)| *lack == what) {
            Some((_, why)) => assert!(!has, "{id} has {what:?}: remove `{what:?}: {why:?}`"),
            None => assert!(
                has,
                "{id} has no {what:?}, so this test checks nothing: add some, or say why in \
                 `lesson_tests!(…::ENTRY, lacks {{ {what:?}: \"why\" }})`"
            ),
        }
    }

    /// Its stored runs, played once for all tests.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn stored_runs(&self) -> &[kit::entry::StoredCheck] {
        self.stored.get_or_init(self.entry.stored)
    }

    /// Its folder.
    pub fn folder(&self) -> &'static Path {
        match self.files {
            Files::Folder(folder) => Path::new(folder),
            Files::Included(_) => panic!("this test needs the lesson's folder"),
        }
    }

    pub(crate) fn path(&self, file: &str) -> std::path::PathBuf {
        let mut paths = ["recorded", "released"].into_iter().map(|subfolder| self.folder().join(subfolder).join(file));
        paths.find(|path| path.exists()).unwrap_or_else(|| self.folder().join(file))
    }

    /// A file of its folder, or of `recorded/` or `released/` in it.
    pub fn read(&self, file: &str) -> String {
        if let Files::Included(files) = self.files {
            let found = files.iter().find(|row| (row.0, row.1) == (self.about.id, file));
            return found.expect("build.rs lists it").2.to_owned();
        }
        let path = self.path(file);
        let text = std::fs::read_to_string(&path);
        text.unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    }

    /// The rows of a file that not every lesson has, without blank lines and comments.
    pub fn rows(&self, file: &str) -> Vec<String> {
        if !self.path(file).exists() {
            return Vec::new();
        }
        let is_row = |line: &&str| !line.is_empty() && !line.starts_with('#');
        let text = self.read(file);
        text.lines().filter(is_row).map(str::to_owned).collect()
    }

    /// Compares what a test found with what is recorded in a file. With `NETSPLIT_WRITE=1` it writes the file instead.
    pub fn compare(&self, file: &str, found: &str) {
        #[cfg(not(target_arch = "wasm32"))]
        if std::env::var_os("NETSPLIT_WRITE").is_some() {
            let path = netsplit_press::record_path(self.folder(), file);
            let written =
                path.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(&path, found));
            return written.unwrap_or_else(|error| panic!("{file}: {error}"));
        }
        let (lesson, recorded) = (self.about.id, self.read(file));
        assert!(
            recorded == found,
            "not as recorded (see CONTRIBUTING.md on digests; NETSPLIT_WRITE=1 records it):\n\
             --- {lesson}/{file}\n{recorded}+++ found\n{found}"
        );
    }
}

impl Deref for Tested {
    type Target = Entry;

    fn deref(&self) -> &Entry {
        self.entry
    }
}
