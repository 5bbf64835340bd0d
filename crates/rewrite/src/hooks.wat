;; Calls into crates/python/src/runtime.py where MicroPython would do otherwise than CPython.
;;
;; A value is a pointer if its low two bits are zero, and its first word is then its type.
;; None is 6, False 14 and True 30, and a small integer n is 2n + 1.

;; The tuple of hooks. It is zero in the language of release 0.1.1, for which nothing here has an effect or takes fuel.
(func $hooks (result i32) (i32.load (i32.const @hooks)))

(func $hook (param $place i32) (param $first i32) (param $second i32) (param $third i32) (result i32)
  (local $args i32)
  (global.set 0 (local.tee $args (i32.sub (global.get 0) (i32.const 16))))
  (i32.store (local.get $args) (local.get $first))
  (i32.store offset=4 (local.get $args) (local.get $second))
  (i32.store offset=8 (local.get $args) (local.get $third))
  (call $call (i32.load offset=8 (i32.add (call $hooks) (i32.shl (local.get $place) (i32.const 2))))
    (i32.const 3) (i32.const 0) (local.get $args))
  (global.set 0 (i32.add (local.get $args) (i32.const 16))))

;; Zero for a value that is no pointer, and for all in the released language.
(func $type (param $value i32) (result i32)
  (if (i32.or (i32.and (local.get $value) (i32.const 3)) (i32.eqz (call $hooks))) (then (return (i32.const 0))))
  (i32.load (local.get $value)))

(func $is_class (param $value i32) (result i32)
  (i32.eq (call $type (local.get $value)) (i32.const @type_type)))

;; Whether its class is written in Python.
(func $is_instance (param $value i32) (result i32)
  (if (i32.eqz (local.tee $value (call $type (local.get $value)))) (then (return (i32.const 0))))
  (i32.and (i32.load16_u offset=4 (local.get $value)) (i32.const 0x200)))

;; An iterator's fourth word is its place. Its upper half notes the size, plus one, at which the loop began.
(func $new_dict_next (param $iterator i32) (result i32)
  (local $size i32)
  (if (i32.eqz (call $hooks)) (then (return (call $dict_next (local.get $iterator)))))
  (local.set $size (i32.shr_u (i32.load offset=4 (i32.load offset=8 (local.get $iterator))) (i32.const 3)))
  (call $require_size (local.get $iterator) (local.get $size))
  (call $dict_next (local.get $iterator))
  (i32.store16 offset=14 (local.get $iterator) (i32.add (local.get $size) (i32.const 1))))

(func $new_set_next (param $iterator i32) (result i32)
  (local $size i32)
  (if (i32.eqz (call $hooks)) (then (return (call $set_next (local.get $iterator)))))
  (local.set $size (i32.load offset=8 (i32.load offset=8 (local.get $iterator))))
  (call $require_size (local.get $iterator) (local.get $size))
  (call $set_next (local.get $iterator))
  (i32.store16 offset=14 (local.get $iterator) (i32.add (local.get $size) (i32.const 1))))

(func $require_size (param $iterator i32) (param $size i32)
  (local $noted i32)
  (if (local.tee $noted (i32.load16_u offset=14 (local.get $iterator)))
    (then
      (if (i32.ne (local.get $noted) (i32.add (local.get $size) (i32.const 1)))
        (then (drop (call $hook (i32.const 0) (i32.load offset=8 (local.get $iterator)) (i32.const 6) (i32.const 6)))))))
  (i32.store16 offset=14 (local.get $iterator) (i32.const 0)))

;; An empty set does not hash what is looked up in it, and so would accept a list.
(func $new_set_lookup (param $set i32) (param $key i32) (param $how i32) (result i32)
  (if (i32.and (i32.eqz (i32.load (local.get $set))) (i32.ne (call $type (local.get $key)) (i32.const 0)))
    (then (drop (call $unary_op (i32.const 6) (local.get $key)))))
  (call $set_lookup (local.get $set) (local.get $key) (local.get $how)))

(func $new_dict_update (param $count i32) (param $args i32) (param $keywords i32) (result i32)
  (if (i32.eq (local.get $count) (i32.const 2))
    (then
      (if (call $is_instance (i32.load offset=4 (local.get $args)))
        (then (i32.store offset=4 (local.get $args)
          (call $hook (i32.const 1) (i32.load offset=4 (local.get $args)) (i32.const 6) (i32.const 6)))))))
  (call $dict_update (local.get $count) (local.get $args) (local.get $keywords)))

;; The operators are 0 <, 1 >, 3 <=, 4 >=, 6 in, 9 to 21 those in place from |= ^= &= on, and 22 to 24 | ^ &.
(func $new_binary_op (param $op i32) (param $left i32) (param $right i32) (result i32)
  (local $result i32)
  (if (i32.and (i32.lt_u (i32.sub (local.get $op) (i32.const 9)) (i32.const 14)) (i32.eqz (i32.and (local.get $left) (i32.const 3))))
    (then
      (if (local.tee $result (call $overlooked (local.get $op) (local.get $left) (local.get $right)))
        (then (return (local.get $result))))))
  (if (i32.and (i32.shr_u (i32.const 0x1410824) (local.get $op)) (i32.eqz (i32.and (local.get $left) (i32.const 3))))
    (then
      (if (call $is_mended (local.get $op) (call $type (local.get $left)))
        (then (return (call $hook (i32.const 8)
          (i32.add (i32.shl (local.get $op) (i32.const 1)) (i32.const 1)) (local.get $left) (local.get $right)))))))
  (block $original
    (br_if $original (i32.and (local.get $right) (i32.const 1)))
    ;; 30 is @, by which the library calls twister.wat.
    (if (i32.and (i32.eq (local.get $op) (i32.const 30)) (i32.eq (local.get $left) (call $hooks)))
      (then (return (call $stir (local.get $right)))))
    ;; 33 is %, which takes the items of a named tuple only from a plain one.
    (if (i32.eq (local.get $op) (i32.const 33))
      (then
        (if (call $is_instance (local.get $right))
          (then (local.set $right (call $hook (i32.const 6) (local.get $left) (local.get $right) (i32.const 6)))))))
    (br_if $original (i32.gt_u (local.get $op) (i32.const 24)))
    (br_if $original (i32.eqz (i32.and (i32.shl (i32.const 1) (local.get $op)) (i32.const 0x1c00e1b))))
    (br_if $original (i32.eqz (call $hooks)))
    (if (local.tee $result (call $operate (local.get $op) (local.get $left) (local.get $right)))
      (then (return (local.get $result)))))
  (if (i32.eq (local.get $op) (i32.const 6))
    (then
      (if (call $is_class (local.get $right))
        (then (return (call $hook (i32.const 2) (i32.const 3) (local.get $right) (local.get $left)))))))
  (call $binary_op (local.get $op) (local.get $left) (local.get $right)))

;; 2 == and 5 != of a range or a slice, 11 &= and 24 & of a frozenset, 16 *= of a list, and 22 | of a dict.
(func $is_mended (param $op i32) (param $type i32) (result i32)
  (if (i32.lt_u (local.get $op) (i32.const 6))
    (then (return (i32.or (i32.eq (local.get $type) (i32.const @range_type)) (i32.eq (local.get $type) (i32.const @slice_type))))))
  (i32.and (i32.lt_u (local.get $op) (i32.const 25)) (i32.eq (local.get $type)
    (select (i32.const @list_type) (select (i32.const @dict_type) (i32.const @frozenset_type) (i32.eq (local.get $op) (i32.const 22)))
      (i32.eq (local.get $op) (i32.const 16))))))

;; The result of an operator in place on an instance, or of a dict's | with one. Zero for other operands.
(func $overlooked (param $op i32) (param $left i32) (param $right i32) (result i32)
  (local $result i32)
  (if (i32.eqz (if (result i32) (i32.eq (local.get $op) (i32.const 22))
        (then (select (call $is_instance (local.get $right)) (i32.const 0) (i32.eq (call $type (local.get $left)) (i32.const @dict_type))))
        (else (call $is_instance (local.get $left)))))
    (then (return (i32.const 0))))
  (local.set $result (call $hook (i32.const 5)
    (i32.add (i32.shl (local.get $op) (i32.const 1)) (i32.const 1)) (local.get $left) (local.get $right)))
  (if (result i32) (i32.eq (local.get $result) (i32.const 6))
    (then (i32.const 0)) (else (i32.load offset=8 (local.get $result)))))

;; Zero if MicroPython's own result is right.
(func $operate (param $op i32) (param $left i32) (param $right i32) (result i32)
  (local $result i32)
  (if (i32.lt_u (local.get $op) (i32.const 5))
    (then
      (if (i32.eqz (call $is_instance (local.get $right))) (then (return (i32.const 0))))
      (if (local.tee $result (call $own_op (local.get $op) (local.get $left) (local.get $right)))
        (then (return (local.get $result))))
      (return (call $own_op (select (i32.sub (i32.const 1) (local.get $op)) (i32.sub (i32.const 7) (local.get $op))
        (i32.lt_u (local.get $op) (i32.const 2))) (local.get $right) (local.get $left)))))
  (if (i32.and (i32.eq (i32.or (local.get $left) (i32.const 16)) (i32.const 30))
               (i32.eq (i32.or (local.get $right) (i32.const 16)) (i32.const 30)))
    (then (return (select (i32.const 14) (i32.const 30)
      (i32.eq (call $binary_op (local.get $op) (local.get $left) (local.get $right)) (i32.const 1))))))
  (if (i32.and (i32.eq (local.get $op) (i32.const 22))
               (i32.or (call $is_class (local.get $left)) (call $is_class (local.get $right))))
    (then (return (call $hook (i32.const 2) (i32.const 1) (local.get $left) (local.get $right)))))
  (i32.const 0))

;; What the type of the left operand makes of an operator, or zero.
(func $own_op (param $op i32) (param $left i32) (param $right i32) (result i32)
  (local $type i32) (local $slot i32)
  (if (i32.eqz (local.tee $type (call $type (local.get $left)))) (then (return (i32.const 0))))
  (if (i32.eqz (local.tee $slot (i32.load8_u offset=12 (local.get $type)))) (then (return (i32.const 0))))
  (call_indirect (param i32 i32 i32) (result i32) (local.get $op) (local.get $left) (local.get $right)
    (i32.load offset=16 (i32.add (local.get $type) (i32.shl (local.get $slot) (i32.const 2))))))

;; The value 4 asks to load.
(func $new_subscript (param $of i32) (param $index i32) (param $value i32) (result i32)
  (if (i32.and (call $is_class (local.get $of)) (i32.eq (local.get $value) (i32.const 4)))
    (then (return (call $hook (i32.const 2) (i32.const 5) (local.get $of) (local.get $index)))))
  (call $subscript (local.get $of) (local.get $index) (local.get $value)))

(func $new_iterate (param $of i32) (param $room i32) (result i32)
  (if (call $is_class (local.get $of))
    (then (local.set $of (call $hook (i32.const 2) (i32.const 7) (local.get $of) (i32.const 6)))))
  (call $iterate (local.get $of) (local.get $room)))

(func $new_len (param $of i32) (result i32)
  (if (call $is_class (local.get $of))
    (then (return (call $hook (i32.const 2) (i32.const 9) (local.get $of) (i32.const 6)))))
  (call $len (local.get $of)))

;; `how` is 0 for str, 1 for repr and 3 for JSON. A hook gives what to write in JSON instead, or the text of a repr.
(func $new_print (param $to i32) (param $value i32) (param $how i32)
  (local $text i32)
  (if (call $hooks)
    (then
      (if (i32.eq (local.get $how) (i32.const 3))
        (then
          (if (i32.eqz (call $is_json (local.get $value)))
            (then (local.set $value (call $hook (i32.const 3) (local.get $value) (i32.const 6) (i32.const 6))))))
        (else
          (local.set $text (i32.const 6))
          (if (i32.eq (local.get $how) (i32.const 1))
            (then
              (if (call $needs_text (local.get $value))
                (then (local.set $text (call $hook (i32.const 4) (local.get $value) (i32.const 6) (i32.const 6)))))))
          ;; 128 is added for the exception within an instance.
          (if (i32.eqz (i32.and (local.get $how) (i32.const 127)))
            (then
              (if (call $needs_str (call $type (local.get $value)))
                (then (local.set $text (call $hook (i32.const 7) (local.get $value) (i32.const 6) (i32.const 6)))))))
          (if (i32.ne (local.get $text) (i32.const 6))
            (then (local.set $value (local.get $text)) (local.set $how (i32.const 0))))))))
  (call $print (local.get $to) (local.get $value) (local.get $how)))

;; KeyError, OSError, type and float.
(func $needs_str (param $type i32) (result i32)
  (i32.or (i32.or (i32.eq (local.get $type) (i32.const @key_error_type)) (i32.eq (local.get $type) (i32.const @os_error_type)))
    (i32.or (i32.eq (local.get $type) (i32.const @type_type)) (i32.eq (local.get $type) (i32.const @float_type)))))

(func $is_literal (param $type i32) (result i32)
  (i32.or
    (i32.or (i32.or (i32.eqz (local.get $type)) (i32.eq (local.get $type) (i32.const @str_type)))
            (i32.or (i32.eq (local.get $type) (i32.const @list_type)) (i32.eq (local.get $type) (i32.const @tuple_type))))
    (i32.or (i32.eq (local.get $type) (i32.const @int_type)) (i32.eq (local.get $type) (i32.const @float_type)))))

(func $is_json (param $value i32) (result i32)
  (local $entry i32) (local $end i32)
  (if (i32.ne (call $type (local.get $value)) (i32.const @dict_type))
    (then (return (call $is_literal (call $type (local.get $value))))))
  (if (i32.and (i32.load offset=4 (local.get $value)) (i32.const 1)) (then (return (i32.const 1))))
  (local.set $entry (i32.load offset=12 (local.get $value)))
  (local.set $end (i32.add (local.get $entry) (i32.shl (i32.load offset=8 (local.get $value)) (i32.const 3))))
  (loop $keys
    (if (i32.ge_u (local.get $entry) (local.get $end)) (then (return (i32.const 1))))
    (local.set $entry (i32.add (local.tee $value (local.get $entry)) (i32.const 8)))
    (br_if $keys (i32.eqz (call $is_filled (local.get $value))))
    (br_if $keys (i32.eqz (local.tee $value (call $type (i32.load (local.get $value))))))
    (br_if $keys (i32.eq (local.get $value) (i32.const @str_type))))
  (i32.const 0))

;; A string beyond ASCII, a float, and any object that is no literal.
(func $needs_text (param $value i32) (result i32)
  (local $type i32) (local $at i32) (local $end i32)
  (if (i32.eq (local.tee $type (call $type (local.get $value))) (i32.const @float_type)) (then (return (i32.const 1))))
  (if (i32.or (i32.eq (local.get $type) (i32.const @str_type)) (i32.eq (i32.and (local.get $value) (i32.const 7)) (i32.const 2)))
    (then
      (if (local.get $type)
        (then
          (local.set $at (i32.load offset=12 (local.get $value)))
          (local.set $end (i32.load offset=8 (local.get $value))))
        (else
          (local.set $at (call $qstr_data (i32.shr_u (local.get $value) (i32.const 3)) (i32.const @qstr_length)))
          (local.set $end (i32.load (i32.const @qstr_length)))))
      (local.set $end (i32.add (local.get $at) (local.get $end)))
      (loop $bytes
        (if (i32.ge_u (local.get $at) (local.get $end)) (then (return (i32.const 0))))
        (local.set $at (i32.add (local.tee $value (local.get $at)) (i32.const 1)))
        (br_if $bytes (i32.lt_u (i32.load8_u (local.get $value)) (i32.const 128))))
      (return (i32.const 1))))
  (i32.eqz (i32.or
    (i32.or (call $is_literal (local.get $type)) (i32.eq (local.get $type) (i32.const @dict_type)))
    (i32.or (i32.eq (local.get $type) (i32.const @bytes_type))
      (i32.or (i32.eq (local.get $type) (i32.const @set_type)) (i32.eq (local.get $type) (i32.const @frozenset_type)))))))
