//! The faults that a lesson's protocol survives even if they never end: see [`crate::session::Claims::tolerance`].

use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, Protocol, Random, World};

/// The name of the search's own property: each request of a healthy client is served.
pub const EACH_REQUEST: &str = "each-request";
/// A delay is drawn from up to this many halvings of its limit, since a small one may harm where a large one is noticed.
const HALVINGS_MAX: u64 = 5;

/// One faulty node in so many has a second fault, and one in so many has links that duplicate each message.
const PAIR_EVERY: u64 = 3;
const DUPLICATES_EVERY: u64 = 3;
const ALWAYS_PPM: u32 = 1_000_000;

/// A kind of lasting fault.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Lasting {
    /// A node stays crashed.
    Down,
    /// One direction of a link stays cut.
    Cut,
    /// A node stays slow.
    Slow,
    /// A link stays slow.
    SlowLink,
}

impl Lasting {
    const ALL: [Self; 4] = [Self::Down, Self::Cut, Self::Slow, Self::SlowLink];
}

/// A fault that a faulty node may have.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Allowed {
    /// Its kind.
    pub kind: Lasting,
    /// For a link: the nodes that may be at its other end.
    pub peers: Vec<NodeId>,
    /// For slowness: the longest delay.
    pub delay_max: Micros,
}

/// A group of nodes of which some are faulty for ever. Each of those has one or two of the faults that the group allows,
/// and its links may duplicate messages. Two delays together stay within the longer limit.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Faulty {
    /// The group.
    pub nodes: Vec<NodeId>,
    /// How many of them may be faulty at once.
    pub count_max: usize,
    /// The faults.
    pub allowed: Vec<Allowed>,
    /// See [`Faulty::excusing`].
    pub excused: Vec<(&'static str, Text)>,
}

impl Faulty {
    /// At most `count_max` of these nodes.
    pub fn among(nodes: &[NodeId], count_max: usize) -> Self {
        Self { nodes: nodes.to_vec(), count_max: count_max.min(nodes.len()), allowed: Vec::new(), excused: Vec::new() }
    }

    /// They may be crashed.
    pub fn down(self) -> Self {
        self.allowing(Lasting::Down, &[], Micros::ZERO)
    }

    /// One direction may be cut between each and one of the peers, or all of them.
    pub fn cut(self, peers: &[NodeId]) -> Self {
        self.allowing(Lasting::Cut, peers, Micros::ZERO)
    }

    /// They may be this slow.
    pub fn slow(self, delay_max: Micros) -> Self {
        self.allowing(Lasting::Slow, &[], delay_max)
    }

    /// Messages may take this long, one way or both, between each and one of the peers, or all of them.
    pub fn slow_links(self, peers: &[NodeId], delay_max: Micros) -> Self {
        self.allowing(Lasting::SlowLink, peers, delay_max)
    }

    /// This *eventually*, or [`EACH_REQUEST`], is not promised while one of them is faulty. The reason, in English and in
    /// Chinese, is a clause that can follow "because".
    pub fn excusing(mut self, property: &'static str, (en, zh): (&'static str, &'static str)) -> Self {
        self.excused.push((property, Text::new(en, zh)));
        self
    }

    fn allowing(mut self, kind: Lasting, peers: &[NodeId], delay_max: Micros) -> Self {
        self.allowed.push(Allowed { kind, peers: peers.to_vec(), delay_max });
        self
    }

    fn allows(&self, kind: Lasting) -> bool {
        self.allowed.iter().any(|allowed| allowed.kind == kind)
    }
}

/// The part of a [`Tolerance`] that names faults.
#[derive(Clone, Debug, Default)]
pub struct LastingFaults {
    alternatives: Vec<Vec<Faulty>>,
    reasons: Vec<(Lasting, Text)>,
    why_no_duplicates: Option<Text>,
}

/// The lasting faults of one run.
#[derive(Default)]
pub(crate) struct Drawn {
    pub nodes: Vec<NodeId>,
    pub inputs: Vec<Input>,
    pub excused: Vec<&'static str>,
    /// The longest delay that they cause.
    pub delay: Micros,
}

impl LastingFaults {
    /// A run takes one of these lists, and has faulty nodes in some of its groups.
    pub fn alternatives(&self) -> &[Vec<Faulty>] {
        &self.alternatives
    }

    /// The kinds that no group has, each with the reason that the lesson gives, if it gives one.
    pub fn not_survived(&self) -> Vec<(Lasting, Option<&Text>)> {
        let is_missing = |kind: &Lasting| !self.alternatives.iter().flatten().any(|group| group.allows(*kind));
        let reason = |kind| self.reasons.iter().find(|(of, _)| *of == kind).map(|(_, reason)| reason);
        Lasting::ALL.into_iter().filter(is_missing).map(|kind| (kind, reason(kind))).collect()
    }

    /// Why no link duplicates messages for ever, if the lesson says that none may.
    pub fn why_no_duplicates(&self) -> Option<&Text> {
        self.why_no_duplicates.as_ref()
    }

    /// Whether each request is still to be served while these nodes stay down.
    pub(crate) fn tolerate_crashes(&self, crashed: &[NodeId]) -> bool {
        self.alternatives.iter().any(|groups| {
            let mut left = crashed.to_vec();
            for group in groups {
                if group.allows(Lasting::Down) && group.excused.iter().all(|(id, _)| *id != EACH_REQUEST) {
                    left.extract_if(.., |id| group.nodes.contains(id)).take(group.count_max).for_each(drop);
                }
            }
            left.is_empty()
        })
    }

    /// Draws the faults of at most `faulty_max` nodes, in a world of `node_count`.
    pub(crate) fn draw(&self, faulty_max: usize, node_count: u16, random: &mut Random) -> Drawn {
        let mut drawn = Drawn::default();
        let Some(groups) = pick(&self.alternatives, random) else { return drawn };
        let chosen = if faulty_max == 1 {
            1 << random.below(groups.len() as u64)
        } else {
            random.between(1, (1 << groups.len()) - 1)
        };
        for (index, group) in groups.iter().enumerate() {
            if chosen >> index & 1 == 0 {
                continue;
            }
            drawn.excused.extend(group.excused.iter().map(|(id, _)| *id));
            for _ in 0..random.between(1, group.count_max.min(faulty_max) as u64) {
                let healthy = Vec::from_iter(group.nodes.iter().filter(|id| !drawn.nodes.contains(id)));
                if let Some(node) = pick(&healthy, random)
                    && let Some(allowed) = pick(&group.allowed, random)
                {
                    let node = **node;
                    drawn.add_node(node, allowed, group, random);
                    let may_duplicate = allowed.kind != Lasting::Down && self.why_no_duplicates.is_none();
                    if may_duplicate && random.below(DUPLICATES_EVERY) == 0 {
                        drawn.add_duplicates(node, node_count, random);
                    }
                }
            }
        }
        drawn
    }
}

impl Drawn {
    fn add_node(&mut self, node: NodeId, first: &Allowed, group: &Faulty, random: &mut Random) {
        self.nodes.push(node);
        if first.kind == Lasting::Down {
            self.add(node, first, 1, random);
            return;
        }
        let others = Vec::from_iter(group.allowed.iter().filter(|it| ![first.kind, Lasting::Down].contains(&it.kind)));
        let second = pick(&others, random).filter(|_| random.below(PAIR_EVERY) == 0);
        let shares = 1 + u64::from(second.is_some_and(|it| it.kind != Lasting::Cut && first.kind != Lasting::Cut));
        let mut delay = Micros::ZERO;
        for allowed in [first].into_iter().chain(second.copied()) {
            delay += self.add(node, allowed, shares, random);
        }
        self.delay = self.delay.max(delay);
    }

    fn add_duplicates(&mut self, node: NodeId, node_count: u16, random: &mut Random) {
        let is_outward = random.below(2) == 0;
        for peer in (0..node_count).map(NodeId).filter(|peer| *peer != node) {
            let link = if is_outward { LinkTo::OneWay(node, peer) } else { LinkTo::OneWay(peer, node) };
            self.inputs.push(Input::Link(link, LinkChange::Duplication(ALWAYS_PPM)));
        }
    }

    /// Adds a fault with one of so many `shares` of the allowed delay. Returns its delay.
    fn add(&mut self, node: NodeId, allowed: &Allowed, shares: u64, random: &mut Random) -> Micros {
        let limit = (allowed.delay_max.0 / shares) >> random.below(HALVINGS_MAX + 1).saturating_sub(1);
        let delay = Micros(random.between(limit.div_ceil(2), limit));
        let mut peers = Vec::from_iter(allowed.peers.iter().copied().filter(|peer| *peer != node));
        if random.below(2) == 0 {
            peers = Vec::from_iter(pick(&peers, random).copied());
        }
        let is_outward = random.below(2) == 0;
        let links = peers.iter().map(|peer| if is_outward { (node, *peer) } else { (*peer, node) });
        match allowed.kind {
            Lasting::Down => self.inputs.push(Input::node(node, NodeFault::Crash)),
            Lasting::Slow => self.inputs.push(Input::node(node, NodeFault::Slow(delay))),
            Lasting::Cut => self.inputs.extend(links.map(|(from, to)| Input::Cut(from, to))),
            Lasting::SlowLink => {
                let slow =
                    |(from, to)| Input::Link(LinkTo::OneWay(from, to), LinkChange::Latency(Latency::Fixed(delay)));
                self.inputs.extend(links.clone().map(slow));
                if random.below(2) == 0 {
                    self.inputs.extend(links.map(|(from, to)| slow((to, from))));
                }
            }
        }
        delay
    }
}

fn pick<'a, T>(all: &'a [T], random: &mut Random) -> Option<&'a T> {
    all.get(random.below(all.len() as u64) as usize)
}

/// See [`Tolerance::serving`].
pub(crate) struct Serving<P: Protocol> {
    pub is_request: fn(&P::Request) -> bool,
    pub is_success: fn(&P::Reply) -> bool,
}

/// See [`Tolerance::provided`].
type Precondition<P> = fn(&World<P>, &[NodeId]) -> bool;

/// The lasting faults under which a protocol keeps all its promises, and serves each request of a healthy client.
pub struct Tolerance<P: Protocol> {
    pub(crate) faults: LastingFaults,
    pub(crate) serving: Option<Serving<P>>,
    pub(crate) precondition: Precondition<P>,
}

impl<P: Protocol> Tolerance<P> {
    /// Any of these groups may have faulty nodes, all at once too.
    pub fn of(groups: impl IntoIterator<Item = Faulty>) -> Self {
        Self { faults: LastingFaults::default(), serving: None, precondition: |_, _| true }.or(groups)
    }

    /// Or else these groups may.
    pub fn or(mut self, groups: impl IntoIterator<Item = Faulty>) -> Self {
        let groups = Vec::from_iter(groups.into_iter().filter(|it| it.count_max > 0 && !it.allowed.is_empty()));
        if !groups.is_empty() {
            self.faults.alternatives.push(groups);
        }
        self
    }

    /// Says why a kind of fault is not survived, where no group has it. The reason, in English and in Chinese, is a
    /// clause that can follow "because".
    pub fn not(mut self, kind: Lasting, (en, zh): (&'static str, &'static str)) -> Self {
        self.faults.reasons.push((kind, Text::new(en, zh)));
        self
    }

    /// Says why the links of a faulty node may not duplicate messages for ever. The reason, in English and in Chinese, is a
    /// clause that can follow "because".
    pub fn without_duplicates(mut self, (en, zh): (&'static str, &'static str)) -> Self {
        self.faults.why_no_duplicates = Some(Text::new(en, zh));
        self
    }

    /// Progress is demanded only if this holds of the world after the last request, given its faulty nodes. Earlier
    /// faults and requests may have used up the spare copies, for example. A third of the runs have neither, and
    /// only one faulty node. They show it the world before the lasting faults begin, so that the protocol cannot excuse itself.
    pub fn provided(self, precondition: Precondition<P>) -> Self {
        Self { precondition, ..self }
    }

    /// The requests that must be served, and the replies that serve them. Without this, they are those of
    /// [`crate::session::Teaching::trial_request`].
    pub fn serving(self, is_request: fn(&P::Request) -> bool, is_success: fn(&P::Reply) -> bool) -> Self {
        Self { serving: Some(Serving { is_request, is_success }), ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
    const CLIENT: NodeId = NodeId(3);
    const DELAY_MAX: Micros = Micros::from_ms(320);

    fn faults(alternatives: Vec<Vec<Faulty>>) -> LastingFaults {
        LastingFaults { alternatives, reasons: vec![(Lasting::Cut, Text::new("no", "不"))], why_no_duplicates: None }
    }

    #[test]
    fn what_is_drawn_stays_within_the_declaration_and_covers_it() {
        let servers = Faulty::among(&SERVERS, 2).down().slow(DELAY_MAX);
        let faults = faults(vec![vec![servers, Faulty::among(&[CLIENT], 1).cut(&SERVERS[..2])]]);
        let all = Vec::from_iter((0..300).map(|seed| faults.draw(usize::MAX, 4, &mut Random::stream(seed, 0))));
        for drawn in &all {
            assert!(!drawn.nodes.is_empty() && drawn.nodes.iter().filter(|id| **id != CLIENT).count() <= 2);
            assert!(drawn.delay <= DELAY_MAX && !drawn.inputs.contains(&Input::Cut(CLIENT, SERVERS[2])));
        }
        assert!(all.iter().any(|drawn| drawn.nodes.len() == 3));
        assert!(all.iter().any(|drawn| drawn.inputs == [Input::Cut(SERVERS[1], CLIENT)]));
        assert!(all.iter().any(|drawn| (1..20_000).contains(&drawn.delay.0)));
        assert!(all.iter().any(|drawn| drawn.delay > Micros::from_ms(300)));
        let missing = Vec::from_iter(faults.not_survived().into_iter().map(|(kind, why)| (kind, why.is_some())));
        assert_eq!(missing, [(Lasting::SlowLink, false)]);
    }

    #[test]
    fn a_node_may_have_two_faults_within_one_limit_and_duplicates_too() {
        let faults = faults(vec![vec![Faulty::among(&SERVERS, 1).slow(DELAY_MAX).slow_links(&SERVERS, DELAY_MAX)]]);
        let all = Vec::from_iter((0..100).map(|seed| faults.draw(1, 3, &mut Random::stream(seed, 0))));
        assert!(all.iter().all(|drawn| drawn.delay <= DELAY_MAX));
        let has_all = |drawn: &Drawn| {
            drawn.inputs.iter().any(|it| matches!(it, Input::Node(_, NodeFault::Slow(_))))
                && drawn.inputs.iter().any(|it| matches!(it, Input::Link(_, LinkChange::Latency(_))))
                && drawn.inputs.iter().any(|it| matches!(it, Input::Link(_, LinkChange::Duplication(_))))
        };
        assert!(all.iter().any(has_all));
    }

    #[test]
    fn crashes_are_tolerated_up_to_the_count_of_one_alternative() {
        let stops_service = Faulty::among(&SERVERS, 3).down().excusing(EACH_REQUEST, ("no", "不"));
        let one_of = |nodes| vec![Faulty::among(nodes, 1).down()];
        let faults = faults(vec![one_of(&SERVERS), one_of(&[CLIENT]), vec![stops_service]]);
        let crashed: [&[NodeId]; 4] = [&SERVERS[..1], &[CLIENT], &SERVERS[..2], &[SERVERS[0], CLIENT]];
        assert_eq!(crashed.map(|nodes| faults.tolerate_crashes(nodes)), [true, true, false, false]);
    }
}
