//! Chooses an exam's questions.
//!
//! A row holds one question for each version, all from one *case*: a group of interchangeable questions. No version has
//! a question twice, and versions share a question only if its case has no unused one left.

use super::catalog::Pool;
use super::{Catalog, Exam, GUIDE, Row};
use crate::sim::Random;

impl Exam {
    /// Sets the number of versions. None that the exam has, or has had, is drawn again.
    pub fn set_versions(&mut self, versions: usize, catalog: &Catalog, random: &mut Random) {
        self.versions = versions;
        for index in 0..self.rows.len() {
            let pool = catalog.pool(&self.rows[index]);
            self.fill(index, pool, case_of(&self.rows[index], pool), random);
        }
    }

    /// Whether a row has a question that another version has too. The guide's fixed questions do not count.
    pub fn repeats(&self, row: &Row, catalog: &Catalog) -> bool {
        row.kind != GUIDE && row.names[..self.versions].iter().any(|name| self.use_count(catalog.pool(row), name) > 1)
    }

    fn rows_of(&self, pool: &Pool) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(move |row| pool.has(row))
    }

    fn use_count(&self, pool: &Pool, name: &str) -> usize {
        self.rows_of(pool).flat_map(|row| row.names.iter().take(self.versions)).filter(|it| *it == name).count()
    }

    /// Gives a row the least used questions of a case, in the versions where it has none.
    fn fill(&mut self, index: usize, pool: &Pool, case: usize, random: &mut Random) {
        for version in self.rows[index].names.len()..self.versions {
            let is_free = |name: &&String| self.rows_of(pool).all(|row| row.names.get(version) != Some(*name));
            let free = names(pool, case).filter(is_free);
            let name = free.min_by_key(|name| (self.use_count(pool, name), random.below(u64::MAX)));
            self.rows[index].names.push(name.expect("a case has no more rows than questions").clone());
        }
    }
}

/// What only the page's editor does.
#[cfg(any(test, target_arch = "wasm32"))]
impl Exam {
    /// A change of the questions changes every version, so neither spare versions nor an old order have to be kept.
    fn begin_change(&mut self) {
        self.is_shuffled = true;
        self.rows.iter_mut().for_each(|row| row.names.truncate(self.versions));
    }

    /// Replaces repeated questions with unused ones of the same case, starting with the last version.
    fn replace_repeats(&mut self, pool: &Pool) {
        for version in (1..self.versions).rev() {
            for index in 0..self.rows.len() {
                let row = &self.rows[index];
                if pool.has(row)
                    && self.use_count(pool, &row.names[version]) > 1
                    && let Some(unused) = names(pool, case_of(row, pool)).find(|name| self.use_count(pool, name) == 0)
                {
                    self.rows[index].names[version].clone_from(unused);
                }
            }
        }
    }

    pub fn remove_lesson(&mut self, lesson: &str) {
        if self.lessons().contains(&lesson) {
            self.begin_change();
            self.rows.retain(|row| row.lesson != lesson);
        }
    }

    pub fn count(&self, pool: &Pool) -> usize {
        self.rows_of(pool).count()
    }

    /// The most questions that it can take from a pool.
    pub fn count_max(&self, pool: &Pool) -> usize {
        pool.entries.len().min(super::QUESTIONS_MAX - self.rows.len() + self.count(pool))
    }

    /// Removes a pool's last questions, or adds some of its least used cases, up to [`Self::count_max`].
    pub fn set_count(&mut self, pool: &Pool, count: usize, random: &mut Random) {
        self.begin_change();
        let mut pool_rows = 0;
        self.rows.retain(|row| {
            pool_rows += usize::from(pool.has(row));
            !pool.has(row) || pool_rows <= count
        });
        for _ in pool_rows..count.min(self.count_max(pool)) {
            let case = self.open_cases(pool).min_by_key(|(_, rows)| (*rows, random.below(u64::MAX)));
            let index = self.rows.iter().rposition(|row| pool.has(row)).map_or(self.rows.len(), |last| last + 1);
            self.rows.insert(index, Row { lesson: pool.about.id.into(), kind: pool.kind.into(), names: Vec::new() });
            self.fill(index, pool, case.expect("the pool has questions left").0, random);
        }
        self.replace_repeats(pool);
    }

    /// Replaces a question in all versions, unless the exam has its whole pool. Cases take turns, the least used first.
    pub fn replace(&mut self, index: usize, catalog: &Catalog, random: &mut Random) {
        let pool = catalog.pool(&self.rows[index]);
        let old_case = case_of(&self.rows[index], pool);
        // Prefer another case, then the one with the fewest rows, then the next after the old one.
        let next = self.open_cases(pool).min_by_key(|&(case, rows)| (case == old_case, rows, case < old_case));
        let Some((case, _)) = next else { return };
        self.begin_change();
        // The old row stays meanwhile, so that no version gets the same question again.
        self.rows.push(Row { names: Vec::new(), ..self.rows[index].clone() });
        self.fill(self.rows.len() - 1, pool, case, random);
        self.rows.swap_remove(index);
        self.replace_repeats(pool);
    }

    /// The cases that have a question left, each with its number of rows.
    fn open_cases(&self, pool: &Pool) -> impl Iterator<Item = (usize, usize)> {
        let cases = 0..=pool.entries.iter().map(|it| it.case).max().unwrap_or(0);
        let counted =
            cases.map(move |case| (case, self.rows_of(pool).filter(|row| case_of(row, pool) == case).count()));
        counted.filter(move |&(case, rows)| rows < names(pool, case).count())
    }
}

fn case_of(row: &Row, pool: &Pool) -> usize {
    pool.entry(&row.names[0]).case
}

fn names(pool: &Pool, case: usize) -> impl Iterator<Item = &String> {
    pool.entries.iter().filter(move |it| it.case == case).map(|it| &it.name)
}
