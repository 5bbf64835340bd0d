//! Free play and tasks: what the learner's acts do to the clock, the run and a task's conditions.

use super::{Page, WAIT_FRAMES};
use crate::i18n::Lang;
use crate::session::MarkKind;
use crate::sim::{Input, MessageFault, Micros, NodeFault, NodeId};
use crate::ui::model::command::Command;
use crate::ui::model::partition::Options;
use crate::ui::model::player::RunPlayer;
use crate::ui::model::player::overlays::TrayChoice;
use crate::ui::model::thing::Thing;

/// Raft at its start, paused, in a run that is the learner's.
const OWN_RAFT: &str = "#/lesson/raft?task=two-terms";

/// Plays, and stops giving frames as soon as `is_done` holds. The clock is left running.
#[track_caller]
fn play_until(page: &mut Page, is_done: impl Fn(&RunPlayer) -> bool) {
    page.command(Command::Resume);
    for _ in 0..WAIT_FRAMES * 2 {
        if is_done(page.player()) {
            return;
        }
        page.play(1);
    }
    panic!("it has not happened by {:?}", page.player().snapshot.status);
}

fn leader(player: &RunPlayer) -> Option<NodeId> {
    player.snapshot.staging.scene.nodes.iter().find(|node| node.glance.crowned).map(|node| node.id)
}

/// Raft, paused at the step that elects its first leader.
fn raft_with_leader() -> (Page, NodeId) {
    let mut page = Page::open(OWN_RAFT);
    let first = (0..60).find_map(|_| leader(page.press("next, next"))).expect("somebody is elected");
    (page, first)
}

/// Plays until another server than `old` leads, and pauses.
#[track_caller]
fn next_leader(page: &mut Page, old: NodeId) -> NodeId {
    page.press("fastest");
    play_until(page, |player| leader(player).is_some_and(|id| id != old));
    page.command(Command::Pause);
    leader(page.player()).unwrap()
}

/// A node's role, as the tab *State* shows it.
fn role(page: &Page, node: NodeId) -> String {
    page.player().run.borrow().views(Lang::En).swap_remove(node.index()).role
}

/// A number that the tab *State* shows for a node.
fn variable(page: &Page, node: NodeId, name: &str) -> u64 {
    let view = page.player().run.borrow().views(Lang::En).swap_remove(node.index());
    view.rows.iter().find(|row| row.name == name).expect(name).value.parse().unwrap()
}

fn inject(page: &mut Page, input: Input) {
    page.command(Command::Inject(vec![input]));
}

/// Chooses a side and options in the chooser of a partition, and confirms.
fn partition(page: &mut Page, side: &[u16], options: Options) {
    page.command(Command::SetPartitionSide(side.iter().copied().map(NodeId).collect()));
    page.command(Command::SetPartitionOptions(options));
    let RunPlayer { overlays, snapshot, .. } = page.player();
    let inputs = overlays.partition().unwrap().inputs(&snapshot.nodes, &snapshot.staging.scene.links);
    page.command(Command::Inject(inputs));
}

/// "Runs" if time passes, or else the dock's reason why it does not.
fn clock(page: &mut Page) -> &'static str {
    let before = page.player().run.borrow().status().now;
    page.play(4);
    let now = page.player().run.borrow().status().now;
    if now > before { "Runs" } else { page.player().pause_reason().unwrap_or("no reason") }
}

fn clock_after(page: &mut Page, presses: &'static str) -> &'static str {
    page.press(presses);
    clock(page)
}

/// The step, the time and the digest of a paused run.
fn moment(player: &RunPlayer) -> (u32, Micros, u64) {
    (player.snapshot.status.step, player.snapshot.status.now, player.snapshot.digest.expect("it is paused"))
}

/// For each condition of a task, whether it is met.
fn met(player: &RunPlayer, task: &str) -> Vec<bool> {
    player.run.borrow().conditions(task, Lang::En).iter().map(|condition| condition.is_met).collect()
}

#[test]
fn the_tray_holds_the_clock_through_several_acts_and_a_chosen_message_holds_it_too() {
    let page = &mut Page::open("#/lesson/raft");
    page.press("tool l");
    page.command(Command::Resume);
    assert_eq!(clock_after(page, "tray"), "Press Run");
    assert_eq!(clock_after(page, "tray"), "Runs");
    assert_eq!(clock_after(page, "tray"), "Press Run");
    assert_eq!(clock_after(page, "tray-request"), "Press Run");
    page.command(Command::ChooseInTray(TrayChoice::Node(NodeId(0))));
    assert_eq!(clock(page), "Press Run");
    inject(page, Input::Cut(NodeId(0), NodeId(1)));
    assert_eq!(clock(page), "Press Run");
    assert_eq!(clock_after(page, "run"), "Runs");
    inject(page, Input::Heal(NodeId(0), NodeId(1)));
    assert_eq!(clock(page), "Runs");

    play_until(page, |player| player.snapshot.staging.scene.messages.iter().any(|it| it.lost.is_none()));
    assert_eq!(clock_after(page, "first-message"), "On hold");
    let Some(TrayChoice::Messages(ids, _)) = page.player().overlays.tray_choice().cloned() else {
        panic!("no message is chosen")
    };
    inject(page, Input::Message(ids[0], MessageFault::Duplicate));
    assert_eq!(clock(page), "Runs");
    assert_eq!(clock_after(page, "partition"), "On hold");
    assert_eq!(clock_after(page, "close"), "Runs");
    assert!(page.player().explanation.chapters().iter().any(|it| it.title.starts_with("You duplicated ")));
}

#[test]
fn nine_servers_that_two_partitions_part_into_threes_elect_nobody_until_they_are_healed() {
    let page = &mut Page::open(OWN_RAFT);
    let run = page.player().run.clone();
    let params = run.borrow().params().with(run.borrow().param_specs(), "nodes", 9).unwrap();
    page.command(Command::RestartWith { params, seed: 1 });
    let step = page.player().snapshot.status.step;
    partition(page, &[0, 1, 2], Options::default());
    assert_eq!(page.player().snapshot.status.step, step + 1, "one act");
    partition(page, &[3, 4, 5], Options { keeps_cuts: true, ..Options::default() });
    let links = page.player().snapshot.staging.scene.links.clone();
    let between_servers = Vec::from_iter(links.iter().filter(|link| link.b.index() < 9));
    assert_eq!(between_servers.len(), 36);
    for link in between_servers {
        let is_across = link.a.index() / 3 != link.b.index() / 3;
        assert_eq!([link.cut_ab, link.cut_ba], [is_across; 2], "{} and {}", link.a, link.b);
    }
    page.press("fastest");
    play_until(page, |player| player.snapshot.status.step >= step + 300);
    assert_eq!(leader(page.player()), None);
    inject(page, Input::HealAll);
    play_until(page, |player| leader(player).is_some());
}

#[test]
fn a_follower_that_is_cut_off_from_its_leader_one_way_brings_about_a_higher_term() {
    let (mut page, first) = raft_with_leader();
    let term = variable(&page, first, "currentTerm");
    inject(&mut page, Input::Cut(first, NodeId(u16::from(first == NodeId(0)))));
    let second = next_leader(&mut page, first);
    assert!(variable(&page, second, "currentTerm") > term);
}

#[test]
fn a_crashed_leader_is_replaced_and_keeps_its_term_unless_its_disk_is_wiped() {
    let (mut page, first) = raft_with_leader();
    let state = |page: &Page, node| (role(page, node), variable(page, node, "currentTerm"));
    let (_, term) = state(&page, first);
    inject(&mut page, Input::node(first, NodeFault::Crash));
    let second = next_leader(&mut page, first);
    assert_eq!(role(&page, second), "leader");
    assert!(variable(&page, second, "currentTerm") > term);
    assert_eq!(state(&page, first), ("down".to_owned(), term));
    inject(&mut page, Input::node(first, NodeFault::Restart));
    assert_eq!(state(&page, first), ("follower".to_owned(), term));
    inject(&mut page, Input::node(first, NodeFault::Crash));
    inject(&mut page, Input::node(first, NodeFault::RestartWiped));
    assert_eq!(variable(&page, first, "currentTerm"), 0);
}

#[test]
fn a_write_from_the_tray_is_committed() {
    let (mut page, first) = raft_with_leader();
    page.press("tray, tray-request, tray, fastest");
    play_until(&mut page, |player| player.snapshot.marks.iter().any(|mark| mark.kind == MarkKind::Commit));
    assert!(variable(&page, first, "commitIndex") >= 1);
}

#[test]
fn going_back_before_a_crash_brings_the_old_leader_back() {
    let (mut page, first) = raft_with_leader();
    let before = moment(page.player());
    inject(&mut page, Input::node(first, NodeFault::Crash));
    assert_eq!(leader(page.player()), None);
    assert_eq!(leader(page.press("step-back")), Some(first));
    assert_eq!(leader(page.press("step")), None, "the crash comes again");
    next_leader(&mut page, first);
    assert_eq!(page.press("seek 0").snapshot.status.step, 0);
    for _ in 0..before.0 {
        page.press("step");
    }
    assert_eq!((moment(page.player()), leader(page.player())), (before, Some(first)));
}

#[test]
fn an_act_in_the_past_starts_a_branch_and_both_keep_their_ends() {
    let (mut page, first) = raft_with_leader();
    let (fork_step, _, at_fork) = moment(page.player());
    page.press("fastest");
    play_until(&mut page, |player| player.snapshot.status.step >= fork_step + 60);
    let (.., main_end) = moment(page.press("run"));
    page.command(Command::SeekStep(fork_step));
    assert_eq!(page.player().snapshot.digest, Some(at_fork));
    inject(&mut page, Input::node(first, NodeFault::Crash));
    assert_eq!((page.player().snapshot.branches.len(), leader(page.player())), (2, None));
    let (.., branch_end) = moment(page.player());
    let main = page.press("branch 0");
    assert_eq!((main.snapshot.digest, leader(main)), (Some(at_fork), Some(first)), "it is shown where they part");
    assert_eq!(page.press("end").snapshot.digest, Some(main_end));
    assert_eq!(page.press("branch 1, end").snapshot.digest, Some(branch_end));
}

#[test]
fn skip_solves_a_task_that_lacks_only_time() {
    let page = &mut Page::open("#/lesson/raft");
    page.press("tool l, tab tasks, task no-leader");
    play_until(page, |player| leader(player).is_some());
    let conditions = page.player().run.borrow().conditions("no-leader", Lang::En);
    assert!(conditions.iter().any(|it| !it.is_met && it.words.contains(" still")), "{conditions:?}");
    partition(page, &[0, 1], Options::default());
    partition(page, &[2, 3], Options { keeps_cuts: true, ..Options::default() });
    // Cut off, a leader goes on believing that it leads.
    let first = leader(page.player()).unwrap();
    for fault in [NodeFault::Crash, NodeFault::Restart] {
        inject(page, Input::node(first, fault));
    }
    let tasks = &page.press("frames 4, skip, frames 40").snapshot.tasks;
    assert!(tasks.iter().any(|task| task.id == "no-leader" && task.solved.is_some()));
}

#[test]
fn a_fast_run_stops_once_at_the_step_that_solves_its_task() {
    let page = &mut Page::open("#/lesson/raft?task=two-terms");
    page.press("fastest");
    play_until(page, |player| leader(player).is_some());
    inject(page, Input::node(leader(page.player()).unwrap(), NodeFault::Crash));
    play_until(page, |player| player.snapshot.task_end.is_some());
    let player = page.player();
    let solved = player.snapshot.tasks.iter().find(|task| task.id == "two-terms").unwrap().solved;
    assert_eq!((solved, player.snapshot.status.in_past), (Some(player.snapshot.status.step), false));
    assert!(
        !player.clock.is_running() && player.snapshot.task_end.as_ref().unwrap().iter().all(|lines| lines.len() == 2)
    );
    let player = page.press("run, frames 20");
    assert!(player.clock.is_running() && Some(player.snapshot.status.step) > solved);
}

#[test]
fn a_task_that_was_set_up_begins_with_the_first_act() {
    let mut page = Page::open("#/lesson/heartbeat");
    assert!(!page.press("tab tasks, task patience").clock.is_running());
    assert!(page.press("menu 1, crash").clock.is_running());
}

#[test]
fn skip_goes_to_the_next_change_of_a_tasks_conditions() {
    let mut page = Page::open("#/lesson/heartbeat");
    page.press("tab tasks, task one-sided, tool x");
    let nodes = page.player().run.borrow().nodes();
    let (monitor, ..) = nodes.iter().find(|(_, name, _)| name == "M").unwrap();
    page.command(Command::PressOnStage(Thing::Link(NodeId(0), *monitor)));
    // At reading speed the suspicion is several seconds away.
    assert!(met(page.press("skip, frames 20"), "one-sided").contains(&true));
}

#[test]
fn the_hint_for_rafts_lost_entry_works_as_it_is_written() {
    let page = &mut Page::open("#/lesson/raft?task=lost-entry");
    play_until(page, |player| leader(player).is_some());
    let first = leader(page.press("frames 60")).unwrap();
    partition(page, &[first.0], Options { spares_clients: true, ..Options::default() });
    assert_eq!(met(page.press("tray, tray-request, tray, skip, wait"), "lost-entry"), [true, false, true]);
    let player = page.press("start-again");
    assert_eq!(player.snapshot.status.now, Micros::ZERO);
    assert!(player.run.borrow().requests().iter().any(|it| it.label.get(Lang::En) == "read x"));
}

#[test]
fn a_task_waits_for_its_first_act_through_a_menu_and_the_dock_says_why_it_stands() {
    let page = &mut Page::open("#/lesson/self-healing");
    assert_eq!(clock_after(page, "tab tasks, task outlast"), "Your move");
    assert_eq!(clock_after(page, "menu 0, close"), "Your move");
    assert_eq!(page.player().snapshot.status.now, Micros::ZERO);
    assert_eq!(clock_after(page, "run, menu 0"), "On hold");
    assert!(page.press("close").clock.is_running());
    assert_eq!(clock_after(page, "run"), "Stopped");
}
