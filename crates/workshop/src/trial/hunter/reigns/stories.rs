//! Scripts of leader changes that expose mistakes in Raft: who leads after whom, whom each leader reaches, and which
//! old messages are delivered later.
//!
//! Servers play the parts A to E, where A is whoever wins the first election. `reign(B, C, A | C, 1)` reads: B is
//! elected with C's vote, leads while A and C are up, and gets one request.

use engine::sim::Random;

/// A set of parts, one bit for each.
pub type Parts = u8;

pub const NOBODY: Parts = 0;
pub const A: Parts = 1;
const B: Parts = 2;
pub const C: Parts = 4;
const D: Parts = 8;
const E: Parts = 16;

#[derive(Copy, Clone, Debug)]
pub struct Reign {
    pub leader: Parts,
    /// Who is up for its election. Nobody, if it leads already.
    pub voters: Parts,
    /// Who is up while it leads.
    pub followers: Parts,
    /// How many requests reach it.
    pub requests: u32,
    /// The servers that are paused and cut off from the leader instead of crashed, so that they keep their memory.
    pub sleepers: Parts,
}

impl Reign {
    const fn pausing(self, sleepers: Parts) -> Self {
        Self { sleepers, ..self }
    }
}

const fn reign(leader: Parts, voters: Parts, followers: Parts, requests: u32) -> Reign {
    Reign { leader, voters, followers, requests, sleepers: NOBODY }
}

/// Which messages are held, and delivered late.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stale {
    /// Each follower's last reply to A arrives when A leads again.
    Replies,
    /// A copy of each vote of the first election arrives when its candidate stands again.
    Votes,
    /// A copy of an early message from the leader arrives at the end of that reign or of a later one.
    Appends,
    /// A copy of the first message from A to C arrives in the last reign, just after C has heard from its leader.
    FirstAppend,
}

#[derive(Debug)]
pub struct Story {
    servers: u16,
    reigns: &'static [Reign],
    stale: Option<Stale>,
}

impl Story {
    /// The script for a cluster of this size. If the story is for another size, a random script replaces it: A and B
    /// lead twice in turn, each elected by a bare majority, and then C leads everyone.
    pub fn draw(&self, servers: u16, random: &mut Random) -> (Vec<Reign>, Option<Stale>) {
        if servers == self.servers {
            return (self.reigns.to_vec(), self.stale);
        }
        let everyone = (1 << servers) - 1;
        let mut reigns = Vec::new();
        for leader in [A, B, A, B] {
            let mut voters = everyone & !leader;
            while voters.count_ones() > u32::from(servers / 2) {
                voters &= !(1 << random.below(servers.into()));
            }
            let followers = random.below(1 << servers) as Parts;
            reigns.push(reign(leader, voters, followers, random.below(4) as u32));
        }
        reigns.push(reign(C, everyone & !(A | B | C) | B, everyone, 2));
        let stale = [Stale::Replies, Stale::Votes, Stale::Appends];
        (reigns, Some(stale[random.below(3) as usize]))
    }
}

/// Fits no cluster, and so always gives a random script.
pub static ANY: Story = Story { servers: 0, reigns: &[], stale: None };

/// Entries that a majority has stored are overwritten, as in figure 8 of the Raft paper. Then A hears that C has them.
#[rustfmt::skip]
pub static FIGURE_8: Story = Story { servers: 3, stale: Some(Stale::Replies), reigns: &[
    reign(A, NOBODY, NOBODY, 3), reign(B, C, NOBODY, 1), reign(A, C, C, 0),
    reign(B, C, A | C, 1).pausing(A), reign(A, C, NOBODY, 3), reign(B, C, C, 3),
] };

/// Entries that a minority has stored are overwritten. Then A hears that C has them.
#[rustfmt::skip]
pub(crate) static OVERWRITTEN: Story = Story { servers: 5, stale: Some(Stale::Replies), reigns: &[
    reign(A, NOBODY, C, 3), reign(B, D | E, A | C | D | E, 1).pausing(A),
    reign(A, D | E, D, 3), reign(B, C | E, C | E, 3),
] };

/// C learns of a commit together with entries that will be overwritten.
#[rustfmt::skip]
pub(crate) static MINORITY: Story = Story { servers: 5, stale: None, reigns: &[
    reign(A, NOBODY, B | D, 2), reign(A, NOBODY, NOBODY, 2), reign(A, NOBODY, C, 0), reign(B, D | E, D | E, 3),
] };

/// A returns with entries that nobody else has, to a leader that has nothing to send.
#[rustfmt::skip]
pub(crate) static LEFTOVERS: Story = Story { servers: 3, stale: None, reigns: &[
    reign(A, NOBODY, B | C, 2), reign(A, NOBODY, NOBODY, 2).pausing(B),
    reign(B, C, A | C, 0), reign(B, NOBODY, C, 3), reign(B, NOBODY, A | C, 0),
] };

/// A returns with entries that nobody else has, at the end of a log that one message may not cover.
#[rustfmt::skip]
pub(crate) static LONG_LOG: Story = Story { servers: 3, stale: None, reigns: &[
    reign(A, NOBODY, B | C, 10), reign(A, NOBODY, NOBODY, 2), reign(B, C, C, 3), reign(C, B, A | B, 1),
] };

/// C returns with entries that nobody else has, at the end of a long log. It refuses a message of A's former term, and
/// that may make A send its log again from the start.
#[rustfmt::skip]
pub(crate) static LONG_TAIL: Story = Story { servers: 3, stale: Some(Stale::FirstAppend), reigns: &[
    reign(A, NOBODY, B | C, 10), reign(C, B, NOBODY, 3), reign(B, A, A, 3), reign(A, B, B, 1), reign(A, NOBODY, C, 1),
] };

/// C gets an old message after entries were committed with its help, and then votes.
#[rustfmt::skip]
pub(crate) static LATE_APPEND: Story = Story { servers: 3, stale: Some(Stale::Appends), reigns: &[
    reign(A, NOBODY, C, 3), reign(B, C, C, 3),
] };

/// A stands for the term that B has won, and gets the votes of its first election again.
#[rustfmt::skip]
pub(crate) static LATE_VOTE: Story = Story { servers: 3, stale: Some(Stale::Votes), reigns: &[
    reign(A, NOBODY, B | C, 1), reign(B, C, C, 2), reign(A, C, C, 2),
] };

/// C's entries are overwritten by fewer, and it never restarts. Then B must not count C for the indexes that it once had.
#[rustfmt::skip]
pub(crate) static SHORTENED: Story = Story { servers: 5, stale: None, reigns: &[
    reign(A, NOBODY, C, 3), reign(B, D | E, C, 1).pausing(C), reign(B, NOBODY, D, 2), reign(C, A | E, A | E, 3),
] };
