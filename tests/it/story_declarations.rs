//! The declarations of stories that `kit::teaching!` refuses while compiling.

use kit::session::Track;
use kit::session::story::Script;
use netsplit::i18n::Text;
use netsplit::protocols::raft::Raft;

fn story() -> Script<Raft> {
    Script::new("any", Track { title: Text::new("", ""), params: &[("nodes", 3)] }, &[], |_| Vec::new())
}

#[test]
#[should_panic = "takes no `chosen_if`"]
fn the_first_story_is_not_chosen_by_a_test() {
    Script::check(&[story().chosen_if(|_| true)]);
}

#[test]
#[should_panic = "must set the parameter `story`"]
fn a_demonstration_sets_the_parameter_story() {
    Script::check(&[story(), story().demonstration_only()]);
}
