//! Checks that voters keep their word: each reply to a candidate is compared with its request.

use super::claims::Servers;
use crate::protocol::{Message, PreVote, Raft, RequestVote, Role};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{MessageId, NodeId, Record, What, World};
use litemap::LiteMap;

/// A reply paired with its request, its sender and its receiver.
struct Answer<'a, T> {
    voter: NodeId,
    to: NodeId,
    request: &'a T,
    message: &'a Message,
}

/// A monitor that remembers the requests of type `T` in flight, and checks the reply to each.
#[derive(Clone)]
pub(super) struct ReplyMonitor<T> {
    in_flight: LiteMap<MessageId, T>,
    as_request: fn(&Message) -> Option<&T>,
    /// Describes what is wrong with a reply, if anything is.
    check_reply: fn(&World<Raft>, Answer<'_, T>) -> Option<Text>,
}

/// Hashes nothing: the world already hashes the messages in flight, and deliberately leaves out their ids.
impl<T> Hash for ReplyMonitor<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<T: Clone + 'static> Monitor<Raft> for ReplyMonitor<T> {
    fn observe(&mut self, world: &World<Raft>, records: &[Record<Raft>]) -> Signal {
        let mut answered = None;
        for record in records {
            match &record.what {
                What::Delivered { .. } | What::Lost { .. } if self.in_flight.is_empty() => {}
                What::Delivered { message, .. } => answered = self.in_flight.remove(message),
                What::Lost { message, .. } => {
                    self.in_flight.remove(message);
                }
                What::Sent { message, from, to, payload, .. } => {
                    if let Some(request) = (self.as_request)(payload) {
                        self.in_flight.insert(*message, request.clone());
                    } else if let Some(request) = &answered {
                        let answer = Answer { voter: *from, to: *to, request, message: payload };
                        if let Some(wrong) = (self.check_reply)(world, answer) {
                            return Signal::Hit(wrong);
                        }
                    }
                }
                _ => {}
            }
        }
        Signal::Quiet
    }
}

/// A vote that was given is given again, unless the voter's log has grown (figure 2, receiver of RequestVote).
pub(super) fn vote_stands() -> ReplyMonitor<RequestVote> {
    ReplyMonitor {
        in_flight: LiteMap::new(),
        as_request: |message| match message {
            Message::RequestVote(request) => Some(request),
            _ => None,
        },
        check_reply: |world, answer| {
            let Message::RequestVoteReply(reply) = answer.message else {
                return None;
            };
            let (voter, to, request) = (answer.voter, answer.to, answer.request);
            let server = world.node(voter).and_then(|node| node.server())?;
            let voted = (server.current_term, server.voted_for) == (request.term, Some(to));
            let log = world.log(voter)?;
            let must_grant = voted && log.no_newer_than(request.last_log_index, request.last_log_term);
            let term = request.term;
            (must_grant && !reply.vote_granted).then(|| {
                text!(
                    "S{voter} voted for S{to} in term {term}, but refused when asked again.",
                    "S{voter} 在任期 {term} 已投票给 S{to}，再次被请求时却拒绝了它。"
                )
            })
        },
    }
}

/// A reply to a pre-vote states how the server would vote (thesis section 9.6). A vote already cast in that same term
/// is not considered.
pub(super) fn pre_vote_holds() -> ReplyMonitor<PreVote> {
    ReplyMonitor {
        in_flight: LiteMap::new(),
        as_request: |message| match message {
            Message::PreVote(request) => Some(request),
            _ => None,
        },
        check_reply: |world, answer| {
            let Message::PreVoteReply(reply) = answer.message else {
                return None;
            };
            let (voter, to, request) = (answer.voter, answer.to, answer.request);
            let server = world.node(voter).and_then(|node| node.server())?;
            let log = world.log(voter)?;
            let hears_leader = server.role == Role::Leader || server.heard_from_leader;
            let should_grant = !hears_leader && log.no_newer_than(request.last_log_index, request.last_log_term);
            if request.next_term <= server.current_term || should_grant == reply.vote_granted {
                return None;
            }
            Some(match should_grant {
                true => text!(
                    "S{voter} refused a pre-vote to S{to}, although it hears no leader and the log of S{to} is as up to date as its own.",
                    "S{voter} 听不到领导者，S{to} 的日志也不比它的旧，它却拒绝了 S{to} 的预投票。"
                ),
                false => text!(
                    "S{voter} said that it would vote for S{to}, but it would not.",
                    "S{voter} 说愿意投票给 S{to}，实际上却不会投。"
                ),
            })
        },
    }
}
