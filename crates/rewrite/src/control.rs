//! Adds the means to stop a runaway program: counters in WebAssembly globals, a `stop` function, and exports through
//! which the host resets and reads the counters.

use crate::Done;
use crate::code::{add, function, instructions, when};
use crate::symbols::STACK_TOP;
use walrus::ValType::I32;
use walrus::ir::{BinaryOp, Instr, Value};
use walrus::{ConstExpr, FunctionId, GlobalId, Module, TableId};

/// The fuel and the depth that a stop grants, so that the interpreter can write its traceback.
const GRACE_FUEL: i32 = 200_000;
const GRACE_DEPTH: i32 = 50;
/// A program that catches this many stops is ended by a trap.
const STOPS_MAX: i32 = 5;
/// The most nested calls of counted functions. MicroPython's own check misses `==`, `hash`, `repr` and its compiler.
const DEPTH_MAX: i32 = 400;

/// Why a program was stopped. `crates/python` reads these numbers.
#[derive(Copy, Clone)]
pub enum Reason {
    Fuel = 1,
    Depth = 2,
    Unavailable = 3,
    /// An exception left the interpreter.
    Escaped = 4,
}

pub struct Control {
    /// How much work the program may still do, counted mainly in loop iterations and calls.
    pub fuel: GlobalId,
    /// How many more calls may be nested.
    pub depth: GlobalId,
    /// Set while an exception unwinds the C stack.
    pub thrown: GlobalId,
    pub stack_pointer: GlobalId,
    pub table: TableId,
    /// `stop(reason, may_raise)` raises an exception on the spot, or else asks the interpreter to raise one.
    pub stop: FunctionId,
    reason: GlobalId,
    /// How often `stop` has been called since `reset`.
    stops: GlobalId,
    /// The table index of the C function of `sys.exit`, which `stop` calls to raise. The host passes it to `reset`.
    raiser: GlobalId,
}

impl Control {
    pub fn add(module: &mut Module) -> Done<Self> {
        let table = module.tables.main_function_table()?;
        let table = table.ok_or("the module has no table of functions")?;
        let interrupt = module.exports.get_func("mp_sched_keyboard_interrupt")?;
        let reads_stack = module.exports.get_func("emscripten_stack_get_current")?;
        let stack_pointer = instructions(module, reads_stack).find_map(|instr| match instr {
            Instr::GlobalGet(get) => Some(get.global),
            _ => None,
        });
        let [fuel, depth, thrown, reason, stops, raiser] = [(); 6].map(|()| {
            let zero = ConstExpr::Value(Value::I32(0));
            module.globals.add_local(I32, true, false, zero)
        });
        let exit = module.types.add(&[I32, I32], &[I32]);
        let stop = function(module, &[I32, I32], &[], |code, params| {
            let (new_reason, may_raise) = (params[0], params[1]);
            // reason = if reason != 0 { reason } else { new_reason }
            code.global_get(reason).local_get(new_reason);
            code.global_get(reason).select(None).global_set(reason);
            add(code, stops, 1);
            code.global_get(stops).i32_const(STOPS_MAX);
            when(code.binop(BinaryOp::I32GtS), |code| _ = code.unreachable());
            code.i32_const(GRACE_FUEL).global_set(fuel);
            add(code, depth, GRACE_DEPTH);
            code.local_get(may_raise).if_else(
                None,
                |code| {
                    code.i32_const(0).i32_const(0).global_get(raiser);
                    code.call_indirect(exit, table).drop();
                },
                |code| _ = code.call(interrupt),
            );
        });
        Ok(Self {
            stack_pointer: stack_pointer.ok_or("the module has no stack pointer")?,
            fuel,
            depth,
            thrown,
            table,
            stop,
            reason,
            stops,
            raiser,
        })
    }

    /// Exports `reset(fuel, raiser)`, `fuel()` and `reason()`. After `reset`, the memory is an instance's whole state.
    pub fn export(&self, module: &mut Module) {
        let reset = function(module, &[I32, I32], &[], |code, params| {
            code.local_get(params[0]).global_set(self.fuel);
            code.local_get(params[1]).global_set(self.raiser);
            code.i32_const(DEPTH_MAX).global_set(self.depth);
            code.i32_const(STACK_TOP).global_set(self.stack_pointer);
            for global in [self.reason, self.thrown, self.stops] {
                code.i32_const(0).global_set(global);
            }
        });
        let fuel = function(module, &[], &[I32], |code, _| _ = code.global_get(self.fuel));
        let reason = function(module, &[], &[I32], |code, _| {
            // if reason != 0 { reason } else { thrown * Escaped }
            code.global_get(self.reason).global_get(self.thrown);
            code.i32_const(Reason::Escaped as i32).binop(BinaryOp::I32Mul);
            code.global_get(self.reason).select(None);
        });
        for (name, id) in [("reset", reset), ("fuel", fuel), ("reason", reason)] {
            module.exports.add(name, id);
        }
    }
}
