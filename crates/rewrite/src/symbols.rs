//! The numbers of MicroPython's functions and the addresses of its data. The published module has no names for them.
//!
//! They hold for the version in `package.json` alone; `crates/python/README.md` says how to find them in another. Two
//! addresses are repeated in `crates/python/src/runtime.py`, where any edit would change the language's version:
//! `HOOKS_AT`, and 96176, the slot of `int` for its methods.

/// The functions that the added code calls: its name for each, the number, and MicroPython's name.
pub(crate) const FUNCTIONS: [(&str, u32); 23] = [
    ("allocate", 71),      // m_malloc0
    ("reallocate", 72),    // m_realloc
    ("qstr_hash", 101),    // qstr_hash
    ("qstr_data", 104),    // qstr_data
    ("unary_op", 395),     // mp_unary_op
    ("binary_op", 396),    // mp_binary_op
    ("iterate", 397),      // mp_getiter
    ("call", 403),         // mp_call_function_n_kw
    ("map_lookup", 458),   // mp_map_lookup
    ("set_lookup", 461),   // mp_set_lookup
    ("print", 469),        // mp_obj_print_helper
    ("equal", 476),        // mp_obj_equal
    ("len", 488),          // mp_obj_len
    ("subscript", 489),    // mp_obj_subscr
    ("dict_update", 550),  // dict_update
    ("dict_copy", 554),    // mp_obj_dict_copy
    ("dict_next", 565),    // dict_view_it_iternext
    ("dict_popitem", 576), // dict_popitem
    ("set_next", 725),     // set_it_iternext
    ("tuple", 843),        // mp_obj_new_tuple
    ("qstr_find", 96),     // qstr_find_strn
    ("print_json", 751),   // mp_str_print_json
    ("compare", 1442),     // memcmp
];

/// The data that the added code uses. It writes `@name` for an address.
pub(crate) const ADDRESSES: [(&str, usize); 22] = [
    ("dict_type", 94_160),
    ("key_error_type", 95_196),
    ("os_error_type", 95_304),
    ("float_type", 95_704),
    ("int_type", 96_112),
    ("list_type", 96_288),
    ("range_type", 97_280),
    ("set_type", 97_496),
    ("frozenset_type", 97_540),
    ("slice_type", 98_032),
    ("bytes_type", 98_704),
    ("str_type", 98_804),
    ("tuple_type", 99_192),
    ("type_type", 99_380),
    // A double quote, in any constant.
    ("quote", 86_029),
    // The pointer to the newest pool of interned strings.
    ("last_qstr_pool", 188_156),
    // Where each key was last found in a map.
    ("map_cache", 188_376),
    // The added code's own variables, in the free memory.
    ("hooks", FREE_AT),
    ("qstr_length", FREE_AT + 8),
    ("hashed_count", FREE_AT + 12),
    ("hash_bits", FREE_AT + 16),
    ("last_by_hash", FREE_AT + 2_064),
];

/// The added code takes this memory for its own, and needs it to be zero. It held the JavaScript of the imports.
pub(crate) const FREE_AT: usize = 182_032;
pub(crate) const FREE_BYTES: usize = 6_000;

/// Where the C stack begins.
pub(crate) const STACK_TOP: i32 = 65_536;
