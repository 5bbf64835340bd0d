//! Tracks the open menu or dialog (at most one), and the tray, a panel that lists all possible acts.

use super::RunId;
use crate::scene::Scene;
use crate::sim::{MessageId, NodeId};
use crate::ui::model::partition::PartitionDraft;
use crate::ui::model::thing::Thing;

/// A menu or a dialog.
#[derive(Clone, PartialEq, Debug)]
pub enum Overlay {
    Menu(Thing),
    /// The chooser of a partition's sides, with the choice so far.
    Partition(PartitionDraft),
    /// The dialog for the latency and loss of all network links.
    LinkSettings,
    /// The dialog for scheduling faults that repeat.
    Schedule,
    Share,
    QrCode,
    /// The dialog for handing in the task with this id.
    HandIn(&'static str),
    Quiz,
    AddToMyStory,
}

/// What the buttons in the tray's last row act on.
#[derive(Clone, PartialEq, Debug)]
pub enum TrayChoice {
    Network,
    Node(NodeId),
    /// One message or all of a kind, and the name that the tray shows for them.
    Messages(Vec<MessageId>, String),
}

#[derive(Default)]
pub struct Overlays {
    current: Option<Overlay>,
    /// `None` while the tray is closed.
    tray: Option<TrayChoice>,
    /// The run that the message ids in the other fields belong to.
    run: RunId,
}

impl Overlays {
    pub fn current(&self) -> Option<&Overlay> {
        self.current.as_ref()
    }

    pub fn partition(&self) -> Option<&PartitionDraft> {
        if let Some(Overlay::Partition(draft)) = &self.current { Some(draft) } else { None }
    }

    pub fn tray_choice(&self) -> Option<&TrayChoice> {
        self.tray.as_ref()
    }

    pub fn is_tray_open(&self) -> bool {
        self.tray.is_some()
    }

    pub fn open(&mut self, overlay: Overlay) {
        self.current = Some(overlay);
    }

    pub fn close(&mut self) {
        self.current = None;
    }

    pub fn show_tray(&mut self, is_open: bool) {
        self.tray = is_open.then_some(TrayChoice::Network);
    }

    /// Changes the choice in an open tray, and returns the previous one.
    pub fn choose(&mut self, choice: TrayChoice) -> Option<TrayChoice> {
        Some(core::mem::replace(self.tray.as_mut()?, choice))
    }

    /// Deselects messages that have left the stage or belong to another run. Message ids are reused after *Undo*, in a
    /// new run and in another branch, so a stale id could refer to a different message.
    pub fn forget_stale_messages(&mut self, run: RunId, scene: &Scene) {
        let is_same_run = core::mem::replace(&mut self.run, run) == run;
        let mut in_flight = scene.messages.iter().filter(|message| message.lost.is_none());
        if let Some(TrayChoice::Messages(ids, _)) = &self.tray
            && !(is_same_run && in_flight.any(|message| ids.contains(&message.id)))
        {
            self.tray = Some(TrayChoice::Network);
        }
        self.current.take_if(|overlay| !is_same_run && matches!(overlay, Overlay::Menu(Thing::Message(_))));
    }
}
