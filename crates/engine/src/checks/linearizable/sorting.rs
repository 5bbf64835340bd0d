//! Sorting for the checker. The library's sort is compiled anew for each closure, and so for each model; this is compiled
//! once.

use core::cmp::Ordering;

/// The indices `0..count`, stably sorted by `compare`.
pub(super) fn order(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// The items in the order of their keys. Equals keep their order.
pub(super) fn sorted<T: Clone, K: Ord>(items: &[T], key: impl Fn(&T) -> K) -> Vec<T> {
    let order = order(items.len(), &|one, other| key(&items[one]).cmp(&key(&items[other])));
    order.iter().map(|index| items[*index].clone()).collect()
}

/// The distinct items, sorted, and each item's index in that list: `[b, a, b]` gives `[a, b]` and `[1, 0, 1]`.
pub(super) fn distinct<T: Ord>(items: Vec<&T>) -> (Vec<&T>, Vec<u32>) {
    let (representatives, numbers) = classes(items.len(), &|one, other| items[one].cmp(items[other]));
    (representatives.iter().map(|index| items[*index]).collect(), numbers)
}

/// Groups the indices `0..count` into classes of equal items. Returns one representative index per class, in sorted
/// order, and the class number of every index.
fn classes(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> (Vec<usize>, Vec<u32>) {
    /// Up to so many classes, looking each item up among them is quicker than sorting all.
    const FEW_CLASSES: usize = 64;
    let (mut representatives, mut representative_of) = (Vec::with_capacity(FEW_CLASSES), Vec::with_capacity(count));
    while representative_of.len() < count && representatives.len() < FEW_CLASSES {
        let index = representative_of.len();
        let found = representatives.binary_search_by(|first| compare(*first, index));
        if let Err(at) = found {
            representatives.insert(at, index);
        }
        representative_of.push(found.map_or(index, |at| representatives[at]));
    }
    // There are too many classes for insertion, so start again with a full sort.
    if representative_of.len() < count {
        representatives.clear();
        representative_of.resize(count, 0);
        for index in order(count, compare) {
            if representatives.last().is_none_or(|last| compare(*last, index).is_ne()) {
                representatives.push(index);
            }
            representative_of[index] = representatives[representatives.len() - 1];
        }
    }
    let mut numbers = vec![0; count];
    for (number, first) in (0..).zip(&representatives) {
        numbers[*first] = number;
    }
    for (index, first) in representative_of.into_iter().enumerate() {
        numbers[index] = numbers[first];
    }
    (representatives, numbers)
}
