//! Clock skew adjustment: the collector shifts spans that extend beyond the calls that caused them
//! (Jaeger's adjuster).

use super::Span;

/// How far to shift the start of a span, in microseconds. A span that fits within its parent stays
/// put. Otherwise it is centred, as if the latency were equal in both directions. A span longer
/// than its parent is only kept from starting before it.
pub fn skew_us(parent: &Span, child: &Span) -> i64 {
    let head_start_us = parent.began_us.saturating_sub(child.began_us);
    let slack_us = took(parent).saturating_sub(took(child));
    if slack_us < 0 {
        return head_start_us.max(0);
    }
    let fits = head_start_us <= 0 && -head_start_us <= slack_us;
    if fits { 0 } else { centring_us(parent, child) }
}

/// The shift that centres a span in its parent, in microseconds. It estimates the offset between their clocks.
pub fn centring_us(parent: &Span, child: &Span) -> i64 {
    let head_start_us = parent.began_us.saturating_sub(child.began_us);
    head_start_us.saturating_add((took(parent) - took(child)) / 2)
}

fn took(span: &Span) -> i64 {
    i64::try_from(span.took.0).unwrap_or(i64::MAX)
}

/// The spans of a trace, each adjusted for skew, from the root down. A service has one clock, so
/// its work for a request shifts along with the request.
pub fn adjusted(spans: &[&Span]) -> Vec<Span> {
    let is_top = |span: &&&Span| spans.iter().all(|other| span.parent != Some(other.id));
    let tops = spans.iter().filter(is_top);
    let mut stack: Vec<(&Span, i64)> = tops.map(|span| (*span, 0)).collect();
    let mut moved: Vec<Span> = Vec::new();
    while let Some((span, parent_shift_us)) = stack.pop() {
        let parent = moved.iter().find(|other| span.parent == Some(other.id));
        let shift_us = match parent {
            Some(parent) if parent.service != span.service => skew_us(parent, span),
            _ => parent_shift_us,
        };
        let children = spans.iter().filter(|other| other.parent == Some(span.id));
        stack.extend(children.map(|child| (*child, shift_us)));
        moved.push(Span { began_us: span.began_us.saturating_add(shift_us), ..span.clone() });
    }
    moved
}
