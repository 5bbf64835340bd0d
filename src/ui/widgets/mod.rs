//! Controls that any part of the page may use.

pub(super) mod bin;
pub(super) mod copy_button;
pub(super) mod dialog;
pub(super) mod dropdown;
pub(super) mod hand_out;
pub(super) mod icons;
pub mod live_region;
pub(super) mod long_list;
pub mod notices;
pub(super) mod option_count;
pub(super) mod paged;
pub(super) mod param_field;
pub(super) mod roving;
pub(super) mod tabs;
