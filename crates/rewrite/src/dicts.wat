;; Dicts that keep their order and find a key in constant time. MicroPython's do one or the other.
;;
;; A map is three words: flags and count, capacity, table. The flags are 1 (all keys are interned), 2 (read-only) and
;; 4 (ordered), and the count is above them. An entry is a key and a value. The key 0 is free, and 4 is deleted.
;; An ordered table of up to 8 entries is searched from its start. In a larger one, the value of the last entry points
;; to an index: the entries taken, the cells taken, a mask, and then 16-bit cells, each an entry's place plus one.

;; `how` is 0 to find, 1 to add and 2 to remove. It gives the entry, or zero.
(func $new_map_lookup (param $map i32) (param $key i32) (param $how i32) (result i32)
  (local $flags i32) (local $size i32) (local $entry i32)
  (block $original
    (br_if $original (i32.eqz (call $hooks)))
    (local.set $size (i32.load offset=4 (local.get $map)))
    (if (i32.and (i32.ne (local.get $how) (i32.const 2)) (i32.ne (local.get $size) (i32.const 0)))
      (then
        (local.set $entry (i32.add (i32.load offset=8 (local.get $map))
          (i32.shl (i32.rem_u (i32.load8_u (call $guess (local.get $key))) (local.get $size)) (i32.const 3))))
        (if (i32.eq (i32.load (local.get $entry)) (local.get $key)) (then (return (local.get $entry))))))
    (local.set $flags (i32.load (local.get $map)))
    (br_if $original (i32.and (local.get $flags) (i32.const 2)))
    (if (i32.eqz (i32.and (local.get $flags) (i32.const 4)))
      (then
        (br_if $original (i32.ge_u (local.get $flags) (i32.const 8)))
        (memory.fill (i32.load offset=8 (local.get $map)) (i32.const 0) (i32.shl (local.get $size) (i32.const 3)))
        (i32.store (local.get $map) (i32.or (local.get $flags) (i32.const 4)))))
    (if (i32.gt_u (local.get $size) (i32.const 8))
      (then (return (call $lookup_indexed (local.get $map) (local.get $key) (local.get $how)))))
    (return (call $lookup_small (local.get $map) (local.get $key) (local.get $how))))
  (call $map_lookup (local.get $map) (local.get $key) (local.get $how)))

;; Where MicroPython remembers the place at which it last found a key.
(func $guess (param $key i32) (result i32)
  (i32.add (i32.const @map_cache) (i32.and (i32.shr_u (local.get $key) (i32.const 2)) (i32.const 127))))

;; Two different small integers or interned strings are never equal, which spares most comparisons.
(func $is_same (param $one i32) (param $other i32) (result i32)
  (if (i32.eq (local.get $one) (local.get $other)) (then (return (i32.const 1))))
  (if (i32.and (call $is_atom (local.get $one)) (call $is_atom (local.get $other))) (then (return (i32.const 0))))
  (call $equal (local.get $one) (local.get $other)))

(func $is_atom (param $value i32) (result i32)
  (i32.or (i32.and (local.get $value) (i32.const 1)) (i32.eq (i32.and (local.get $value) (i32.const 7)) (i32.const 2))))

(func $lookup_small (param $map i32) (param $key i32) (param $how i32) (result i32)
  (local $entry i32) (local $end i32) (local $value i32)
  ;; This raises the error for a key that has no hash.
  (if (i32.eqz (i32.and (local.get $key) (i32.const 3)))
    (then (drop (call $unary_op (i32.const 6) (local.get $key)))))
  (local.set $entry (i32.load offset=8 (local.get $map)))
  (local.set $end (i32.add (local.get $entry) (i32.and (i32.load (local.get $map)) (i32.const -8))))
  (block $found
    (loop $next
      (if (i32.lt_u (local.get $entry) (local.get $end))
        (then
          (br_if $found (call $is_same (i32.load (local.get $entry)) (local.get $key)))
          (local.set $entry (i32.add (local.get $entry) (i32.const 8)))
          (br $next))))
    (if (i32.ne (local.get $how) (i32.const 1)) (then (return (i32.const 0))))
    (if (i32.eq (i32.shr_u (i32.load (local.get $map)) (i32.const 3)) (i32.load offset=4 (local.get $map)))
      (then (return (call $grow_and_add (local.get $map) (local.get $key)))))
    (return (call $occupy (local.get $map) (local.get $end) (local.get $key))))
  (if (i32.ne (local.get $how) (i32.const 2))
    (then (return (call $remembered (local.get $map) (local.get $entry) (local.get $key)))))
  (local.set $value (i32.load offset=4 (local.get $entry)))
  (local.set $end (i32.sub (local.get $end) (i32.const 8)))
  (memory.copy (local.get $entry) (i32.add (local.get $entry) (i32.const 8)) (i32.sub (local.get $end) (local.get $entry)))
  (i32.store offset=4 (local.get $end) (local.get $value))
  (call $vacate (local.get $map) (local.get $end)))

(func $lookup_indexed (param $map i32) (param $key i32) (param $how i32) (result i32)
  (local $index i32) (local $hash i32) (local $cell i32) (local $entry i32) (local $taken i32)
  (local.set $hash (call $hash (local.get $key)))
  (local.set $index (call $index (local.get $map)))
  (block $found
    (loop $next
      (local.set $cell (call $cell (local.get $index) (local.get $hash)))
      (if (i32.load16_u (local.get $cell))
        (then
          (local.set $entry (call $entry (local.get $map) (i32.sub (i32.load16_u (local.get $cell)) (i32.const 1))))
          (if (call $is_filled (local.get $entry))
            (then (br_if $found (call $is_same (i32.load (local.get $entry)) (local.get $key)))))
          (local.set $hash (i32.add (local.get $hash) (i32.const 1)))
          (br $next))))
    (if (i32.ne (local.get $how) (i32.const 1)) (then (return (i32.const 0))))
    (if (i32.ge_u (i32.add (i32.load offset=4 (local.get $index)) (i32.const 1)) (i32.load offset=4 (local.get $map)))
      (then (return (call $grow_and_add (local.get $map) (local.get $key)))))
    (local.set $taken (i32.load (local.get $index)))
    (call $link (local.get $index) (local.get $cell))
    (return (call $occupy (local.get $map) (call $entry (local.get $map) (local.get $taken)) (local.get $key))))
  (if (i32.eq (local.get $how) (i32.const 2)) (then (return (call $vacate (local.get $map) (local.get $entry)))))
  (call $remembered (local.get $map) (local.get $entry) (local.get $key)))

(func $remembered (param $map i32) (param $entry i32) (param $key i32) (result i32)
  (i32.store8 (call $guess (local.get $key))
    (i32.shr_u (i32.sub (local.get $entry) (i32.load offset=8 (local.get $map))) (i32.const 3)))
  (local.get $entry))

(func $entry (param $map i32) (param $place i32) (result i32)
  (i32.add (i32.load offset=8 (local.get $map)) (i32.shl (local.get $place) (i32.const 3))))

(func $last_entry (param $map i32) (result i32)
  (call $entry (local.get $map) (i32.sub (i32.load offset=4 (local.get $map)) (i32.const 1))))

(func $is_filled (param $entry i32) (result i32)
  (i32.and (i32.load (local.get $entry)) (i32.const -5)))

(func $occupy (param $map i32) (param $entry i32) (param $key i32) (result i32)
  (i64.store (local.get $entry) (i64.extend_i32_u (local.get $key)))
  (i32.store (local.get $map) (i32.and (i32.add (i32.load (local.get $map)) (i32.const 8))
    (select (i32.const -1) (i32.const -2) (i32.eq (i32.and (local.get $key) (i32.const 7)) (i32.const 2)))))
  (local.get $entry))

;; The caller still reads the value.
(func $vacate (param $map i32) (param $entry i32) (result i32)
  (i32.store (local.get $entry) (i32.const 4))
  (i32.store (local.get $map) (i32.sub (i32.load (local.get $map)) (i32.const 8)))
  (local.get $entry))

;; Python's hash, scattered so that consecutive numbers do not fill consecutive cells.
(func $hash (param $key i32) (result i32)
  (if (i32.eq (i32.and (local.get $key) (i32.const 7)) (i32.const 2))
    (then (local.set $key (call $qstr_hash (i32.shr_u (local.get $key) (i32.const 3)))))
    (else
      (if (i32.eqz (i32.and (local.get $key) (i32.const 1)))
        (then (local.set $key (call $unary_op (i32.const 6) (local.get $key)))))
      (local.set $key (i32.shr_s (local.get $key) (i32.const 1)))))
  (i32.shr_u (i32.mul (local.get $key) (i32.const 0x9e3779b1)) (i32.const 15)))

(func $cell (param $index i32) (param $hash i32) (result i32)
  (i32.add (i32.add (local.get $index) (i32.const 12))
    (i32.shl (i32.and (local.get $hash) (i32.load offset=8 (local.get $index))) (i32.const 1))))

;; Takes the next entry for a free cell.
(func $link (param $index i32) (param $cell i32)
  (i32.store (local.get $index) (i32.add (i32.load (local.get $index)) (i32.const 1)))
  (i32.store offset=4 (local.get $index) (i32.add (i32.load offset=4 (local.get $index)) (i32.const 1)))
  (i32.store16 (local.get $cell) (i32.load (local.get $index))))

(func $index (param $map i32) (result i32)
  (if (i32.eqz (i32.load offset=4 (call $last_entry (local.get $map)))) (then (call $build_index (local.get $map))))
  (i32.load offset=4 (call $last_entry (local.get $map))))

;; A table without an index has no gaps.
(func $build_index (param $map i32)
  (local $index i32) (local $cells i32) (local $hash i32)
  (local.set $cells (i32.shl (i32.const 1)
    (i32.sub (i32.const 31) (i32.clz (i32.mul (i32.load offset=4 (local.get $map)) (i32.const 3))))))
  (local.set $index (call $allocate (i32.add (i32.shl (local.get $cells) (i32.const 1)) (i32.const 12))))
  (i32.store offset=8 (local.get $index) (i32.sub (local.get $cells) (i32.const 1)))
  (loop $entries
    (if (i32.lt_u (i32.load (local.get $index)) (i32.shr_u (i32.load (local.get $map)) (i32.const 3)))
      (then
        (local.set $hash (call $hash (i32.load (call $entry (local.get $map) (i32.load (local.get $index))))))
        (loop $probe
          (if (i32.load16_u (call $cell (local.get $index) (local.get $hash)))
            (then (local.set $hash (i32.add (local.get $hash) (i32.const 1))) (br $probe))))
        (call $link (local.get $index) (call $cell (local.get $index) (local.get $hash)))
        (br $entries))))
  (i32.store offset=4 (call $last_entry (local.get $map)) (local.get $index)))

;; Closes the gaps of a table, and drops its index.
(func $compact (param $map i32)
  (local $from i32) (local $to i32) (local $end i32)
  (local.set $from (local.tee $to (i32.load offset=8 (local.get $map))))
  (local.set $end (call $entry (local.get $map) (i32.load offset=4 (local.get $map))))
  (loop $next
    (if (i32.lt_u (local.get $from) (local.get $end))
      (then
        (if (call $is_filled (local.get $from))
          (then
            (i64.store (local.get $to) (i64.load (local.get $from)))
            (local.set $to (i32.add (local.get $to) (i32.const 8)))))
        (local.set $from (i32.add (local.get $from) (i32.const 8)))
        (br $next))))
  (memory.fill (local.get $to) (i32.const 0) (i32.sub (local.get $end) (local.get $to))))

(func $grow_and_add (param $map i32) (param $key i32) (result i32)
  (local $count i32) (local $size i32)
  (call $compact (local.get $map))
  (local.set $count (i32.shr_u (i32.load (local.get $map)) (i32.const 3)))
  (local.set $size (select
    (i32.add (i32.and (local.get $count) (i32.const 4)) (i32.const 4))
    (i32.shl (local.get $count) (i32.const 1))
    (i32.lt_u (local.get $count) (i32.const 8))))
  (i32.store offset=8 (local.get $map)
    (call $reallocate (i32.load offset=8 (local.get $map)) (i32.shl (local.get $size) (i32.const 3))))
  (i32.store offset=4 (local.get $map) (local.get $size))
  (memory.fill (call $entry (local.get $map) (local.get $count)) (i32.const 0)
    (i32.shl (i32.sub (local.get $size) (local.get $count)) (i32.const 3)))
  (call $new_map_lookup (local.get $map) (local.get $key) (i32.const 1)))

;; A dict is its type and a map.
(func $is_indexed (param $dict i32) (result i32)
  (i32.and (i32.ne (call $hooks) (i32.const 0)) (i32.and
    (i32.eq (i32.and (i32.load offset=4 (local.get $dict)) (i32.const 6)) (i32.const 4))
    (i32.gt_u (i32.load offset=8 (local.get $dict)) (i32.const 8)))))

(func $new_dict_copy (param $dict i32) (result i32)
  (local.set $dict (call $dict_copy (local.get $dict)))
  (if (call $is_indexed (local.get $dict))
    (then
      ;; The copy of a full, read-only table needs room for an index.
      (call $compact (i32.add (local.get $dict) (i32.const 4)))
      (if (call $is_filled (call $last_entry (i32.add (local.get $dict) (i32.const 4))))
        (then (call $widen (i32.add (local.get $dict) (i32.const 4)))))))
  (local.get $dict))

(func $widen (param $map i32)
  (local $size i32)
  (local.set $size (i32.add (i32.load offset=4 (local.get $map)) (i32.const 1)))
  (i32.store offset=8 (local.get $map)
    (call $reallocate (i32.load offset=8 (local.get $map)) (i32.shl (local.get $size) (i32.const 3))))
  (i32.store offset=4 (local.get $map) (local.get $size))
  (i64.store (call $last_entry (local.get $map)) (i64.const 0)))

(func $new_dict_popitem (param $dict i32) (result i32)
  (if (i32.and (call $is_indexed (local.get $dict)) (i32.ge_u (i32.load offset=4 (local.get $dict)) (i32.const 8)))
    (then (return (call $pop_last (i32.add (local.get $dict) (i32.const 4))))))
  (call $dict_popitem (local.get $dict)))

(func $pop_last (param $map i32) (result i32)
  (local $index i32) (local $entry i32) (local $pair i32)
  (local.set $index (call $index (local.get $map)))
  (loop $back
    (i32.store (local.get $index) (i32.sub (i32.load (local.get $index)) (i32.const 1)))
    (local.set $entry (call $entry (local.get $map) (i32.load (local.get $index))))
    (br_if $back (i32.eqz (call $is_filled (local.get $entry)))))
  (local.set $pair (call $tuple (i32.const 2) (local.get $entry)))
  (i32.store offset=4 (call $vacate (local.get $map) (local.get $entry)) (i32.const 0))
  (local.get $pair))
