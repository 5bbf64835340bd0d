//! The public items of release 0.1.1 in every library crate, from its rustdoc, without what exists only in wasm.
//!
//! These files never change. If one does not compile, restore or re-export what it names. An item is listed in the crate
//! that defines it; a module that is re-exported whole is only named again. Nothing here is called, so the compiler checks
//! its types and generates no code.
//!
//! Each macro begins with the generic parameters that its rows need, in brackets. `This` is any type that implements a
//! trait, and `A1`, `B1`, … stand for arguments of `impl Trait`. A constant array is listed without its length, since a
//! list such as `Variant::ALL` may grow.
#![allow(unused, deprecated, irrefutable_let_patterns, clippy::all)]

/// A value of any type.
fn any<T>() -> T {
    unreachable!("nothing here is called")
}

/// Statements that must compile.
macro_rules! compiles {
    ([$($generic:tt)*] $([where $($bound:tt)*])? { $($statement:tt)* }) => {
        const _: () = {
            use super::any;
            fn probe<$($generic)*>() $(where $($bound)*)? { $($statement)* }
        };
    };
}

/// A struct has these fields, of these types.
macro_rules! fields {
    ($([$($generics:tt)*])+ $owner:ident $(<$($argument:tt),*>)? { $($field:tt: $type:ty),* $(,)? }) => {
        compiles!($([$($generics)*])+ {
            let owner = any::<&$owner $(<$($argument),*>)?>();
            $(let _: *const $type = &raw const owner.$field;)*
        });
    };
}

/// An enum has these variants, with these fields.
macro_rules! variants {
    ($([$($generics:tt)*])+ $owner:ident $(<$($argument:tt),*>)? {
        $($variant:ident $(($($element:ty),*))? $({ $($field:ident: $type:ty),* })?),* $(,)?
    }) => {
        compiles!($([$($generics)*])+ {
            let mut owner = any::<$owner $(<$($argument),*>)?>();
            $(
                if let $owner::$variant { .. } = &owner {}
                $(owner = $owner::$variant($(any::<$element>()),*);)?
                $($(if let $owner::$variant { $field: field, .. } = &owner { let _: *const $type = field; })*)?
            )*
        });
    };
}

/// A type has these associated types and constants, and its functions can be called like this.
macro_rules! members {
    ($([$($generics:tt)*])+ $owner:ident $(<$($argument:tt),*>)? { $($row:tt)* }) => {
        rows!([$([$($generics)*])+] [<$owner $(<$($argument),*>)?>] $($row)*);
    };
}

/// A module has these constants or statics, and its functions can be called like this.
macro_rules! items {
    ($([$($generics:tt)*])+ $module:ident { $($row:tt)* }) => {
        rows!([$([$($generics)*])+] [$module] $($row)*);
    };
}

/// The rows of `members!` and `items!`, whose names follow `$owner::`.
macro_rules! rows {
    (
        [$($generics:tt)*] $owner:tt
        $(type $associated:ident;)*
        $(const $constant:ident: $type:ty;)*
        $(fn $function:ident $(<$($explicit:ident),*>)? ($($input:ty),*) $(-> $output:ty)?;)*
    ) => {
        compiles!($($generics)* {
            $(let _: &path!($owner $associated);)*
            $(let _: &$type = &path!($owner $constant);)*
            $(let _: ($($output)?) = path!($owner $function $(::<$($explicit),*>)?)($(any::<$input>()),*);)*
        });
    };
}

/// Joins an owner and a name.
macro_rules! path {
    ([$($owner:tt)*] $($name:tt)*) => { $($owner)*::$($name)* };
}

mod engine;
mod engine_i18n;
mod engine_sim;
mod homework;
mod kit;
mod kit_session;
mod lesson_checkpoint_rollback;
mod lesson_consistent_hashing;
mod lesson_counters;
mod lesson_dns_failover;
mod lesson_hdfs;
mod lesson_heartbeat;
mod lesson_load_balancing;
mod lesson_locks;
mod lesson_logs_and_clocks;
mod lesson_monitoring;
mod lesson_paxos;
mod lesson_primary_backup;
mod lesson_quorum_replication;
mod lesson_raft;
mod lesson_redundancy;
mod lesson_retry;
mod lesson_self_healing;
mod lesson_shared_memory;
mod lesson_tracing;
mod lesson_transactions;
mod lesson_voting;
mod netsplit;
mod press;
mod python;
mod testkit;
mod workshop;
