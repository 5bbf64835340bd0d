//! Instruments MicroPython's WebAssembly functions, so that a program stops at the same point in every host.
//!
//! The added code counts fuel and call depth, returns early while an exception is unwinding the stack, and gives every
//! NaN the same bits. One unit of fuel is a loop iteration, a call of a counted function, or 64 bytes copied or filled.

use crate::Done;
use crate::code::{add, callees, function, instructions, sequences, when, zero};
use crate::control::{Control, Reason};
use crate::extend::{is_added, original};
use crate::imports::Replaced;
use std::collections::{BTreeMap, BTreeSet};
use walrus::ValType::{F32, F64, I32};
use walrus::ir::{
    BinaryOp as B, Binop, Block, Br, BrIf, Instr, InstrSeqId, LoadKind, MemArg, StoreKind, UnaryOp as U, Unop,
};
use walrus::{FunctionId, GlobalId, InstrSeqBuilder, Module};

const BYTES_PER_FUEL_LOG2: i32 = 6;

type Functions = BTreeSet<FunctionId>;

struct Meter<'a> {
    control: &'a Control,
    /// The functions that catch exceptions. A stop must not raise one in their own frame.
    catching: Functions,
    /// The functions whose calls use up fuel and depth. Every recursion passes through one of them.
    counted: Functions,
    /// The functions that may return with an exception under way, which their callers must check for.
    throwing: Functions,
    /// Takes fuel for a number of bytes, and leaves that number on the stack.
    charge_bytes: FunctionId,
    /// Give every NaN the same bits.
    nan_64: FunctionId,
    nan_32: FunctionId,
}

/// The blocks around a rewritten body, nested as `entry { out { unwind { body } push zero } restore depth }`. A normal
/// return branches to the end of `out`. An exception branches to the end of `unwind`, and so returns zero.
#[derive(Copy, Clone)]
struct Exits {
    entry: InstrSeqId,
    out: InstrSeqId,
    unwind: InstrSeqId,
}

pub(crate) fn instrument(
    module: &mut Module,
    originals: &[FunctionId],
    control: &Control,
    replaced: &Replaced,
) -> Done<()> {
    // The constructor of dicts has no name in the module, but it is the second function that `proxy_c_init` calls.
    let new_dict = callees(module, module.exports.get_func("proxy_c_init")?)[1];
    let meter = Meter::new(module, originals, control, replaced);
    for id in originals {
        meter.rewrite(module, *id);
    }
    keep_order(module, new_dict)
}

/// Sets `is_ordered` in every new dict, so that it keeps the order of insertion as in CPython.
fn keep_order(module: &mut Module, new_dict: FunctionId) -> Done<()> {
    const IS_ORDERED: i32 = 4;
    let (memory, dict) = (module.get_memory_id()?, module.locals.add(I32));
    let flags = MemArg { align: 4, offset: 4 };
    let function = module.funcs.get_mut(new_dict).kind.unwrap_local_mut();
    let mut code = function.builder_mut().func_body();
    code.local_tee(dict).local_get(dict);
    code.load(memory, LoadKind::I32 { atomic: false }, flags);
    code.i32_const(IS_ORDERED).binop(B::I32Or);
    code.store(memory, StoreKind::I32 { atomic: false }, flags);
    code.local_get(dict);
    Ok(())
}

fn recurses(calls: &BTreeMap<FunctionId, Vec<FunctionId>>, id: FunctionId) -> bool {
    let (mut seen, mut next) = (Functions::new(), calls[&id].clone());
    while let Some(callee) = next.pop() {
        if seen.insert(callee) {
            next.extend(calls.get(&callee).into_iter().flatten());
        }
    }
    seen.contains(&id)
}

impl<'a> Meter<'a> {
    fn new(module: &mut Module, originals: &[FunctionId], control: &'a Control, replaced: &Replaced) -> Self {
        let calls = originals.iter().map(|id| (*id, callees(module, *id)));
        let calls: BTreeMap<_, _> = calls.collect();
        let calls_any = |id: &FunctionId, of: &Functions| calls[id].iter().any(|it| of.contains(it));
        let has = |id: &FunctionId, predicate: fn(&Instr) -> bool| instructions(module, *id).any(predicate);
        let functions_where = |predicate: &dyn Fn(&FunctionId) -> bool| -> Functions {
            originals.iter().copied().filter(predicate).collect()
        };
        let catching = functions_where(&|id| calls_any(id, &replaced.catching));
        // Added functions are not counted, so that a released program takes the fuel that it took. Every cycle through
        // them passes a counted function.
        let published = calls.iter().filter(|(id, _)| !is_added(module, **id));
        let published: BTreeMap<_, Vec<_>> =
            published.map(|(id, all)| (*id, all.iter().map(|it| original(module, *it)).collect())).collect();
        let counted = functions_where(&|id| {
            published.contains_key(id)
                && (catching.contains(id) || has(id, Instr::is_call_indirect) || recurses(&published, *id))
        });
        let mut throwing =
            functions_where(&|id| counted.contains(id) || has(id, |it| it.is_loop() || it.is_call_indirect()));
        throwing.extend(&replaced.throwing);
        loop {
            let more = functions_where(&|id| !throwing.contains(id) && calls_any(id, &throwing));
            if more.is_empty() {
                break;
            }
            throwing.extend(more);
        }
        let charge_bytes = function(module, &[I32], &[I32], |code, params| {
            code.global_get(control.fuel).local_get(params[0]);
            code.i32_const(BYTES_PER_FUEL_LOG2).binop(B::I32ShrU).binop(B::I32Sub);
            code.global_set(control.fuel).local_get(params[0]);
        });
        // if x == x { x } else { the canonical NaN }
        let nan_64 = function(module, &[F64], &[F64], |code, params| {
            code.local_get(params[0]).f64_const(f64::from_bits(0x7ff8 << 48));
            code.local_get(params[0]).local_get(params[0]);
            code.binop(B::F64Eq).select(None);
        });
        let nan_32 = function(module, &[F32], &[F32], |code, params| {
            code.local_get(params[0]).f32_const(f32::from_bits(0x7fc0 << 16));
            code.local_get(params[0]).local_get(params[0]);
            code.binop(B::F32Eq).select(None);
        });
        Self { control, catching, counted, throwing, charge_bytes, nan_64, nan_32 }
    }

    fn rewrite(&self, module: &mut Module, id: FunctionId) {
        let signature = module.types.get(module.funcs.get(id).ty());
        let result = signature.results().first().copied();
        let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
        let (all, entry) = (sequences(function), function.entry_block());
        let builder = function.builder_mut();
        let out = builder.dangling_instr_seq(result).id();
        let unwind = builder.dangling_instr_seq(None).id();
        let (control, is_counted) = (self.control, self.counted.contains(&id));
        // Emits code that decrements a counter, and stops the program once it is negative.
        let count = |code: &mut InstrSeqBuilder, left: GlobalId, reason: Reason| {
            add(code, left, -1);
            code.global_get(left).i32_const(0).binop(B::I32LtS);
            when(code, |code| {
                code.i32_const(reason as i32);
                code.i32_const(i32::from(!self.catching.contains(&id)));
                code.call(control.stop).global_get(control.thrown).br_if(unwind);
            });
        };
        for (sequence, is_loop) in all {
            let old = std::mem::take(builder.instr_seq(sequence).instrs_mut());
            let code = &mut builder.instr_seq(if sequence == entry { unwind } else { sequence });
            let is_entered = sequence == entry && is_counted;
            if is_entered {
                count(code, control.depth, Reason::Depth);
            }
            if is_entered || is_loop {
                count(code, control.fuel, Reason::Fuel);
            }
            for (instr, _) in old {
                self.copy(code, instr, Exits { entry, out, unwind });
            }
        }
        builder.instr_seq(unwind).br(out);
        zero(builder.instr_seq(out).instr(Block { seq: unwind }), result);
        let code = &mut builder.instr_seq(entry);
        code.instr(Block { seq: out });
        if is_counted {
            add(code, control.depth, 1);
        }
    }

    /// Copies an instruction, with its instrumentation. Whatever left the function now branches to `exits.out`.
    fn copy(&self, code: &mut InstrSeqBuilder, mut instr: Instr, exits: Exits) {
        let redirect_exit = |target: &mut InstrSeqId| {
            if *target == exits.entry {
                *target = exits.out;
            }
        };
        match &mut instr {
            Instr::Return(_) => instr = Br { block: exits.out }.into(),
            Instr::Br(Br { block }) | Instr::BrIf(BrIf { block }) => redirect_exit(block),
            Instr::BrTable(table) => {
                table.blocks.iter_mut().for_each(redirect_exit);
                redirect_exit(&mut table.default);
            }
            Instr::MemoryCopy(_) | Instr::MemoryFill(_) => _ = code.call(self.charge_bytes),
            _ => {}
        }
        code.instr(instr.clone());
        match instr {
            Instr::Call(call) if !self.throwing.contains(&call.func) => code,
            Instr::Call(_) | Instr::CallIndirect(_) => code.global_get(self.control.thrown).br_if(exits.unwind),
            Instr::Binop(Binop { op }) => match op {
                B::F64Add | B::F64Sub | B::F64Mul | B::F64Div => code.call(self.nan_64),
                B::F32Add | B::F32Sub | B::F32Mul | B::F32Div => code.call(self.nan_32),
                B::F64Min | B::F64Max => code.call(self.nan_64),
                B::F32Min | B::F32Max => code.call(self.nan_32),
                _ => code,
            },
            Instr::Unop(Unop { op }) => match op {
                U::F64Sqrt | U::F64Ceil | U::F64Floor | U::F64Trunc => code.call(self.nan_64),
                U::F32Sqrt | U::F32Ceil | U::F32Floor | U::F32Trunc => code.call(self.nan_32),
                U::F64Nearest | U::F64PromoteF32 => code.call(self.nan_64),
                U::F32Nearest | U::F32DemoteF64 => code.call(self.nan_32),
                _ => code,
            },
            _ => code,
        };
    }
}
