//! Runs that follow rules which have since been corrected: an old edition of their lesson, or old timers.

use super::session::Session;
use engine::i18n::Lang;

impl Session {
    /// Whether it has [old timers](engine::sim::World::keep_old_timers), and acts for which that may matter.
    pub fn has_old_timers(&self) -> bool {
        self.params.has_old_timers && self.branch().script.may_drift_a_slow_node()
    }

    /// Gives a run the timers that release 0.1.9 had in its settings. Returns false if it is too late for that,
    /// because the run has acts.
    pub fn keep_old_timers(&mut self) -> bool {
        if self.params.has_old_timers || (self.facts.link_format.always_had_right_timers)(&self.params) {
            return true;
        }
        if self.branches.iter().any(|branch| !branch.script.0.is_empty()) {
            return false;
        }
        let (mut params, mut state) = (self.params.clone(), self.state_after(0));
        params.has_old_timers = true;
        state.world.keep_old_timers();
        let mut run = Self::assemble(self.facts.clone(), params, self.seed, state, self.trace().prefix(0));
        run.go_before(self.state.at.steps, self.now);
        (run.questions, run.violation_stops) = (self.questions, self.violation_stops);
        *self = run;
        true
    }

    /// What the reader must be told of such rules; nothing for a run that has every correction.
    pub fn old_rules_warnings(&self, lang: Lang) -> Vec<String> {
        let mut warnings = Vec::from_iter(self.params.old_edition_warning(self.facts.specs, lang));
        if self.has_old_timers() {
            let words = lang.pick(
                "This run keeps a fault of the release that made it: if a slow node's clock changes its rate, its timers can run out too early or too late.",
                "这次运行保留了生成它的那个版本的一个缺陷：如果变慢的节点的时钟改变了快慢，它的定时器可能提前或推迟到期。",
            );
            warnings.push(words.to_owned());
        }
        warnings
    }
}
