//! Ketama, the ring that memcached clients share, as libketama (Richard Jones, 2007) builds it. Native
//! only: the lesson does not use it, and MD5 stays out of the page.

use md5::{Digest, Md5};

/// How many times the label of a server of mean weight is hashed; each digest gives four points.
const LABELS: f64 = 40.0;

/// A continuum of 2^32 places.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ketama {
    points: Vec<(u32, u32)>,
}

impl Ketama {
    /// 160 points for a server of mean weight: for r from 0 to 39, the MD5 digest of `host:port-r` is
    /// cut into four numbers of 32 bits, the lowest byte first. Where two servers have the same point,
    /// the first by name has it; libketama leaves that to its sorting.
    pub fn new(names: &[&str], weights: &[u32]) -> Self {
        let all: u64 = weights.iter().copied().map(u64::from).sum();
        let mut points = Vec::new();
        for ((node, name), weight) in (0..).zip(names).zip(weights) {
            for r in 0..labels(*weight, all, names.len()) {
                points.extend(places(&format!("{name}-{r}")).map(|at| (at, *name, node)));
            }
        }
        points.sort_unstable();
        let points = points.into_iter().map(|(at, _, node)| (at, node));
        Self { points: points.collect() }
    }

    /// The node of a key: the first point at or after the first four bytes of the key's MD5
    /// digest, the lowest first; zero when there are no nodes.
    pub fn owner(&self, key: &str) -> u32 {
        let [place, ..] = places(key);
        let index = self.points.partition_point(|(at, _)| *at < place);
        let point = self.points.get(index).or_else(|| self.points.first());
        point.map_or(0, |(_, node)| *node)
    }
}

/// How many labels a server has, in libketama's own arithmetic: shares are single-precision
/// numbers, so with 61 or 122 equal servers each has 39.
fn labels(weight: u32, all: u64, servers: usize) -> u32 {
    let share = weight as f32 / all as f32;
    (f64::from(share) * LABELS * f64::from(servers as f32)) as f32 as u32
}

/// The four numbers of a text's MD5 digest, each with its lowest byte first.
fn places(text: &str) -> [u32; 4] {
    let digest = Md5::digest(text);
    core::array::from_fn(|index| u32::from_le_bytes(digest.as_chunks().0[index]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digests_are_cut_with_the_lowest_byte_first() {
        // RFC 1321: MD5 ("abc") = 900150983cd24fb0d6963f7d28e17f72.
        assert_eq!(places("abc"), [0x9850_0190, 0xb04f_d23c, 0x7d3f_96d6, 0x727f_e128]);
    }

    const KNOWN_SERVERS: [&str; 4] =
        ["192.168.1.101:11210", "192.168.1.102:11210", "192.168.1.103:11210", "192.168.1.104:11210"];
    // Worked out apart from this code, with Python's hashlib.
    const KNOWN_POINTS: [(u32, u32); 3] = [(19_069_626, 3), (28_439_255, 0), (36_078_660, 3)];
    const KNOWN_KEYS: [&str; 8] = ["foo", "bar", "user:1", "user:2", "a", "b", "session-17", ""];
    const KNOWN_OWNERS: [u32; 8] = [2, 3, 0, 2, 3, 0, 1, 3];

    #[test]
    fn points_and_owners_are_known() {
        let ketama = Ketama::new(&KNOWN_SERVERS, &[1; 4]);
        assert_eq!(ketama.points.len(), 640);
        assert_eq!(ketama.points[..3], KNOWN_POINTS);
        let owners = KNOWN_KEYS.map(|key| ketama.owner(key));
        assert_eq!(owners, KNOWN_OWNERS);
    }

    #[test]
    fn labels_are_counted_as_libketama_counts_them() {
        let equal = |servers: u32| labels(1, u64::from(servers), servers as usize);
        assert_eq!([1, 4, 60, 61, 62, 122].map(equal), [40, 40, 40, 39, 40, 39]);
        assert_eq!([labels(3, 4, 2), labels(1, 4, 2)], [60, 20]);
    }

    #[test]
    fn a_point_of_two_servers_belongs_to_the_same_whatever_their_order() {
        let (a, b) = ("10.0.2.53:11211", "10.0.2.161:11211");
        let point = |ketama: &Ketama| ketama.points.iter().filter(|point| point.0 == 3_152_960_057).count();
        let (one, other) = (Ketama::new(&[a, b], &[1; 2]), Ketama::new(&[b, a], &[1; 2]));
        assert_eq!((point(&one), point(&other)), (2, 2));
        for key in (0..2_000).map(|key| format!("user:{key}")) {
            assert_eq!(one.owner(&key), 1 - other.owner(&key), "{key}");
        }
    }
}
