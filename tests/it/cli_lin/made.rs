//! Generated histories that are long or hard. `benches/lin.rs` uses them too.

use oorandom::Rand32;

/// Ten clients use a correct register. Half of the operations are writes, each of a new value. About `unknown_pct`
/// percent end in `info`, an unknown outcome.
pub fn register(operations: u32, unknown_pct: u32) -> String {
    enum Client {
        Idle,
        Called(u32),
        Served(u32, String),
    }
    let mut random = Rand32::new(1);
    let mut clients: Vec<_> = (0..10).map(|process| (process, Client::Idle)).collect();
    let (mut log, mut value) = (String::new(), "nil".to_owned());
    let (mut begun, mut ended) = (0, 0);
    let is_write = |nth: u32| nth.is_multiple_of(2);
    while ended < operations {
        let (process, client) = &mut clients[random.rand_range(0..10) as usize];
        *client = match client {
            Client::Idle if begun == operations => continue,
            Client::Idle => {
                begun += 1;
                log += &match is_write(begun) {
                    true => format!("{process} :invoke :write {begun}\n"),
                    false => format!("{process} :invoke :read nil\n"),
                };
                Client::Called(begun)
            }
            Client::Called(nth) => {
                if is_write(*nth) {
                    value = nth.to_string();
                }
                Client::Served(*nth, value.clone())
            }
            Client::Served(nth, answer) => {
                let operation = if is_write(*nth) { "write" } else { "read" };
                if random.rand_range(0..100) < unknown_pct {
                    log += &format!("{process} :info :{operation} nil\n");
                    // As in Jepsen, a client continues as a new process after an unknown outcome.
                    *process += 10;
                } else {
                    log += &format!("{process} :ok :{operation} {answer}\n");
                }
                ended += 1;
                Client::Idle
            }
        };
    }
    log
}

/// The history of `register`, with a stale read of the first written value in its middle. That read ends at line
/// `operations + 2`.
pub fn stale_read(operations: u32) -> String {
    let log = register(operations, 0);
    let mut lines: Vec<&str> = log.lines().collect();
    lines.insert(operations as usize, "99 :invoke :read nil\n99 :ok :read 2");
    lines.join("\n")
}

/// Fifty clients use ten keys of a store, as in Porcupine's hardest test: appends of texts that occur once, gets, and a
/// few puts. From the `stale`th operation on, a get misses the last change now and then.
pub fn store(operations: u32, stale: u32, name: fn(u32) -> u32) -> String {
    let mut random = Rand32::new(1);
    let mut values = vec![[String::new(), String::new()]; 10];
    // Each client's open operation: its name, key and value, and whether it has taken effect.
    let mut clients: Vec<Option<(&str, u32, String, bool)>> = vec![None; 50];
    let (mut log, mut begun, mut ended) = (String::new(), 0, 0);
    while ended < operations {
        let process = random.rand_range(0..50) as usize;
        let mut log_event = |kind, operation, key, value: &str| {
            log += &format!("{process} :{kind} :{operation} [{} {value:?}]\n", name(key));
        };
        clients[process] = match clients[process].take() {
            None if begun == operations => None,
            None => {
                begun += 1;
                let (operation, value) = match random.rand_range(0..20) {
                    0 => ("put", format!("p{begun};")),
                    1..11 => ("append", format!("a{begun};")),
                    _ => ("get", String::new()),
                };
                // The first key is the busiest by far.
                let key = random.rand_range(0..13).saturating_sub(3);
                log_event("invoke", operation, key, &value);
                Some((operation, key, value, false))
            }
            Some((operation, key, mut value, false)) => {
                let [now, before] = &mut values[key as usize];
                match operation {
                    "get" if ended >= stale && ended % 5 == 0 => value.clone_from(before),
                    "get" => value.clone_from(now),
                    "put" => *before = std::mem::replace(now, value.clone()),
                    _ => *before = std::mem::replace(now, format!("{now}{value}")),
                }
                Some((operation, key, value, true))
            }
            Some((operation, key, value, true)) => {
                log_event("ok", operation, key, &value);
                ended += 1;
                None
            }
        };
    }
    log
}

/// Two clients fill a queue, two values at a time, and one empties it.
pub fn long_queue(pairs: u32) -> String {
    let fill = |pair| {
        let value = |process| 1 + 2 * pair + process;
        events(2, ":invoke :enqueue", value) + &events(2, ":ok :enqueue", value)
    };
    // `n ^ 1` swaps the two values of each pair.
    let take = |n: u32| format!("0 :invoke :dequeue nil\n0 :ok :dequeue {}\n", 1 + (n ^ 1));
    let taken = (0..2 * pairs).map(take);
    (0..pairs).map(fill).chain(taken).collect()
}

/// One line with `event` for each of `count` processes.
fn events(count: u32, event: &str, value: impl Fn(u32) -> u32) -> String {
    let line = |process| match event {
        ":invoke :dequeue" => format!("{process} {event} nil\n"),
        _ => format!("{process} {event} {}\n", value(process)),
    };
    (0..count).map(line).collect()
}

/// `count` operations that all overlap.
fn overlapping(count: u32, operation: &str, value: fn(u32) -> u32) -> String {
    events(count, &format!(":invoke :{operation}"), value) + &events(count, &format!(":ok :{operation}"), value)
}

/// Twenty writes with unknown outcomes, then a read of a value that none of them wrote.
pub fn unwritten_read() -> String {
    events(20, ":invoke :write", |n| n) + "99 :invoke :read nil\n99 :ok :read 77\n"
}

/// Twenty-four additions overlap a read of more than their sum.
pub fn impossible_sum() -> String {
    events(24, ":invoke :add", |n| 1 << n)
        + "99 :invoke :read nil\n99 :ok :read 16777217\n"
        + &events(24, ":ok :add", |n| 1 << n)
}

/// Twelve values are enqueued at once, and one is dequeued twice.
pub fn dequeued_twice() -> String {
    overlapping(12, "enqueue", |n| n) + &overlapping(12, "dequeue", |n| n.max(1))
}

/// Twelve values come and go at once, and two more leave in the wrong order. The search tries every
/// order of the twelve, so it always reaches a bound.
pub fn hard_queue() -> String {
    [
        overlapping(12, "enqueue", |n| n),
        overlapping(1, "enqueue", |_| 90),
        overlapping(1, "enqueue", |_| 91),
        overlapping(12, "dequeue", |n| n),
        overlapping(1, "dequeue", |_| 91),
        overlapping(1, "dequeue", |_| 90),
    ]
    .concat()
}

/// The peak memory of this process in bytes, on systems that report it.
pub fn peak_bytes() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kib = status.split_once("VmHWM:")?.1.split_whitespace().next()?;
    Some(kib.parse::<u64>().ok()? << 10)
}
