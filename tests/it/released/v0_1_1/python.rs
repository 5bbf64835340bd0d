//! `netsplit_python`, as released.

use python::{Call, Done, Halt, Machine, Module, ModuleError, Op, Python, Runtime, Stop};
use std::rc::Rc;

items!([] python { const EXPORTS: [(&str, usize, bool)]; const MODULE_HASH: u64; fn language() -> u32; });
fields!([] Call<'_> { op: Op, text: &str, number: i32, seed: i32, now_ms: i32 });
members!([] Call<'_> { fn new(Op, &str) -> Call<'_>; });
fields!([] Done { text: String, stop: Option<Stop>, fuel: u32 });
variants!([] Halt { Trap, Host });
members!([This: Machine] This {
    fn call(&mut This, usize, [i32; 4]) -> Result<i32, Halt>; fn read(&This, usize, &mut [u8]);
    fn write(&mut This, usize, &[u8]);
});
members!([] Module {
    const PATH: &str; const IS_COMPILED: bool; fn new(&[u8]) -> Result<Module, ModuleError>;
    fn runtime(&Module) -> Rc<Runtime>;
});
variants!([] ModuleError { Other(u64), Refused(String) });
variants!([] Op { Message, Timer, Request, Boot, Disk, Compile, Look });
members!([] Python {
    fn start(&Rc<Runtime>) -> Option<Python>; fn resting(Python) -> Python; fn runtime(&Python) -> Rc<Runtime>;
    fn call(&mut Python, Call<'_>, u32) -> Done;
});
members!([A1: Fn() -> Option<Box<dyn Machine>> + 'static] Runtime { fn new(A1) -> Rc<Runtime>; });
members!([] Runtime { fn take_failure(&Runtime) -> bool; });
variants!([] Stop { Fuel, Depth, Unavailable, Broken });
