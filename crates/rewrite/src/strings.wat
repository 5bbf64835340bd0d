;; Shortcuts for the two things on which a handler of JSON messages would spend a fifth of its time.

;; Every new string is first looked for among the interned ones, of which MicroPython searches the program's one by one.
;; At @hash_bits stands a bit for each hash that an interned string has, and at @last_by_hash the last one found for each hash.
(func $new_qstr_find (param $text i32) (param $length i32) (result i32)
  (if (i32.and (i32.ne (call $hooks) (i32.const 0)) (i32.ne (local.get $length) (i32.const 0)))
    (then (return (call $find_interned (local.get $text) (local.get $length)))))
  (call $qstr_find (local.get $text) (local.get $length)))

(func $find_interned (param $text i32) (param $length i32) (result i32)
  (local $hash i32) (local $at i32) (local $last i32) (local $known i32)
  (if (i32.gt_u (local.get $length) (i32.const 255)) (then (return (i32.const 0))))
  (local.set $hash (i32.const 5381))
  (loop $bytes
    (local.set $hash (i32.xor (i32.mul (local.get $hash) (i32.const 33))
      (i32.load8_u (i32.add (local.get $text) (local.get $at)))))
    (br_if $bytes (i32.lt_u (local.tee $at (i32.add (local.get $at) (i32.const 1))) (local.get $length))))
  (local.set $hash (i32.and (local.get $hash) (i32.const 0xffff)))
  (local.set $hash (select (local.get $hash) (i32.const 1) (local.get $hash)))
  (local.set $last (i32.add (i32.const @last_by_hash) (i32.shl (i32.rem_u (local.get $hash) (i32.const 1931)) (i32.const 1))))
  (local.set $known (call $qstr_data (i32.load16_u (local.get $last)) (i32.const @qstr_length)))
  (if (i32.eq (i32.load (i32.const @qstr_length)) (local.get $length))
    (then
      (if (i32.eqz (call $compare (local.get $known) (local.get $text) (local.get $length)))
        (then (return (i32.load16_u (local.get $last)))))))
  (call $note_hashes)
  (if (i32.eqz (i32.and (i32.load8_u (call $hash_byte (local.get $hash))) (call $hash_bit (local.get $hash))))
    (then (return (i32.const 0))))
  (if (local.tee $known (call $qstr_find (local.get $text) (local.get $length)))
    (then (i32.store16 (local.get $last) (local.get $known))))
  (local.get $known))

;; Sets the bits of the strings that were interned since the last call, whose count is at @hashed_count.
(func $note_hashes
  (local $count i32) (local $hash i32)
  (local.set $count (i32.load (i32.const @last_qstr_pool)))
  (local.set $count (i32.add (i32.and (i32.load offset=4 (local.get $count)) (i32.const 0x7fffffff))
    (i32.load offset=12 (local.get $count))))
  (loop $next
    (if (i32.lt_u (i32.load (i32.const @hashed_count)) (local.get $count))
      (then
        (local.set $hash (call $qstr_hash (i32.load (i32.const @hashed_count))))
        (i32.store8 (call $hash_byte (local.get $hash))
          (i32.or (i32.load8_u (call $hash_byte (local.get $hash))) (call $hash_bit (local.get $hash))))
        (i32.store (i32.const @hashed_count) (i32.add (i32.load (i32.const @hashed_count)) (i32.const 1)))
        (br $next)))))

(func $hash_byte (param $hash i32) (result i32)
  (i32.add (i32.const @hash_bits) (i32.and (i32.shr_u (local.get $hash) (i32.const 3)) (i32.const 2047))))

(func $hash_bit (param $hash i32) (result i32)
  (i32.shl (i32.const 1) (i32.and (local.get $hash) (i32.const 7))))

;; MicroPython formats a string of JSON byte by byte, although most have nothing to escape.
(func $new_print_json (param $to i32) (param $text i32) (param $length i32)
  (if (call $hooks)
    (then
      (if (call $is_plain_text (local.get $text) (local.get $length))
        (then
          (call $write (local.get $to) (i32.const @quote) (i32.const 1))
          (call $write (local.get $to) (local.get $text) (local.get $length))
          (call $write (local.get $to) (i32.const @quote) (i32.const 1))
          (return)))))
  (call $print_json (local.get $to) (local.get $text) (local.get $length)))

(func $is_plain_text (param $text i32) (param $length i32) (result i32)
  (local $byte i32)
  (loop $bytes
    (if (i32.eqz (local.get $length)) (then (return (i32.const 1))))
    (local.set $length (i32.sub (local.get $length) (i32.const 1)))
    (local.set $byte (i32.load8_u (i32.add (local.get $text) (local.get $length))))
    (br_if $bytes (i32.and (i32.ge_u (local.get $byte) (i32.const 32))
      (i32.and (i32.ne (local.get $byte) (i32.const 34)) (i32.ne (local.get $byte) (i32.const 92))))))
  (i32.const 0))

;; A printer is its data and its function.
(func $write (param $to i32) (param $text i32) (param $length i32)
  (call_indirect (param i32 i32 i32)
    (i32.load (local.get $to)) (local.get $text) (local.get $length) (i32.load offset=4 (local.get $to))))
