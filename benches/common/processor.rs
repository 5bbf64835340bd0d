//! Processor time, which other programs on the machine disturb less than the time of day.

use std::time::Instant;

/// The processor time of this program in nanoseconds, or the time since `from` where the system does not report it.
pub fn processor_ns(from: Instant) -> f64 {
    // The scheduler updates its count when a thread yields.
    std::thread::yield_now();
    let status = std::fs::read_to_string("/proc/self/schedstat").unwrap_or_default();
    let on_cpu_ns = status.split(' ').next().and_then(|on_cpu_ns| on_cpu_ns.parse().ok());
    on_cpu_ns.unwrap_or_else(|| from.elapsed().as_secs_f64() * 1e9)
}
