//! The lasting faults under which a healthy client's payments are charged, or stored by the backup.

use crate::protocol::policy::backoff::Jitter;
use crate::protocol::{BACKUP, OPERATOR, Reply, Request, Retry, RetryAfterForm, SERVICE};
use engine::sim::{Micros, NodeId, World};
use kit::session::{Faulty, Tolerance};

type Because = (&'static str, &'static str);

const ONE_SERVICE: Because = ("only the service can charge a payment", "只有服务才能扣款");
const ONE_BACKUP: Because = ("only the backup has the payments that it stored", "备用节点保存的付款只有它自己才有");
const COUNTS_ALL: Because = ("it also counts the requests of a faulty client", "出故障的客户端的请求也计算在内");
const MORE_LOAD: Because =
    ("each copy of a request adds to the load of the service", "请求的每一份副本都会增加服务的负载");

pub fn declared(world: &World<Retry>, pace: Micros) -> Tolerance<Retry> {
    let retry = world.protocol();
    let (all, clients) = (Vec::from_iter(world.ids()), Vec::from_iter(retry.client_ids()));
    let any_fault =
        |nodes: &[NodeId], count| Faulty::among(nodes, count).down().cut(&all).slow(pace).slow_links(&all, pace);
    let operator = || any_fault(&[OPERATOR], 1);
    let backup = any_fault(&[BACKUP], 1).excusing("settles", ONE_BACKUP);
    let other_clients = any_fault(&clients, clients.len() / 2).excusing("recovers", COUNTS_ALL);
    let slow_backup = Faulty::among(&[BACKUP], 1).slow(pace).slow_links(&all, pace);
    // An endless stream of payments would fill the backup.
    let can_backup_stand_in = retry.client_period == Micros::ZERO && reaches_backup_in_time(retry);
    let service = any_fault(&[SERVICE], usize::from(can_backup_stand_in));
    let tolerance = Tolerance::<Retry>::of([operator(), backup, other_clients])
        .or([slow_backup])
        .or([operator(), service.excusing("recovers", ONE_SERVICE).excusing("settles", ONE_SERVICE)])
        // If some calls are slow, every attempt of a request can be too slow by chance.
        .provided(|world, _| !world.protocol().has_slow_calls())
        .serving(
            |request| matches!(request, Request::Pay { .. }),
            |reply| matches!(reply, Reply::Paid { .. } | Reply::Accepted),
        );
    if retry.client_period == Micros::ZERO { tolerance } else { tolerance.without_duplicates(MORE_LOAD) }
}

/// Whether all attempts, the longest waits between them, and a call to the backup fit before the deadline.
fn reaches_backup_in_time(retry: &Retry) -> bool {
    let (base, cap) = (retry.backoff.base.0, retry.backoff.cap.0);
    let longest_wait = |retries: u32| match retry.backoff.jitter {
        Jitter::Decorrelated => cap.min(base * 3_u64.pow(retries + 1)),
        Jitter::None | Jitter::Equal | Jitter::Full => cap.min(base << retries),
    };
    let waits: u64 = (0..retry.attempts_max - 1).map(longest_wait).sum();
    let calls = retry.timeout.0 * u64::from(retry.attempts_max + 1);
    retry.backup && retry.retry_after == RetryAfterForm::None && waits + calls < retry.deadline.0
}
