//! A limit on the address space of the process (`ulimit -v`), as shared servers and autograders set it.

use std::{env, thread};

/// The address space to allow for each thread. glibc's allocator reserves up to half of this, even for an idle one.
const THREAD_BYTES: u64 = 256 << 20;

/// The limit, if there is one.
#[cfg(unix)]
pub(super) fn limit_bytes() -> Option<u64> {
    let limit = rlimit::Resource::AS.get_soft().ok();
    limit.filter(|limit| *limit != rlimit::INFINITY)
}

#[cfg(not(unix))]
pub(super) fn limit_bytes() -> Option<u64> {
    None
}

/// Keeps rayon to as many threads as the limit has room for. It must be called before rayon is first used.
pub(super) fn fit_threads() {
    let Some(limit) = limit_bytes() else { return };
    let threads_max = usize::try_from(limit / THREAD_BYTES).map_or(usize::MAX, |threads_max| threads_max.max(1));
    let requested = env::var("RAYON_NUM_THREADS").ok();
    let requested = requested.and_then(|count| count.parse().ok().filter(|count| *count > 0));
    let cores = || thread::available_parallelism().map_or(1, usize::from);
    if requested.unwrap_or_else(cores) > threads_max {
        // A program that calls `cli::main` may have started its own pool, which then stays.
        let _ = rayon::ThreadPoolBuilder::new().num_threads(threads_max).build_global();
    }
}
