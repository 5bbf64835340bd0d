//! Finds handlers that were written as coroutines or generators. Calling such a function runs none of its body.

use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, Mod, Stmt};
use ruff_python_parser::{Mode, ParseOptions, parse_unchecked};
use ruff_text_size::TextSize;

/// The line of the first `async def` or `yield` in the top-level functions with these names. The source must have
/// compiled. A function that is decorated or reassigned later is skipped, since a wrapper may drive it.
pub fn suspending_line(source: &str, names: &[&str]) -> Option<u32> {
    (source.contains("async") || source.contains("yield")).then_some(())?;
    let parsed = parse_unchecked(source, ParseOptions::from(Mode::Module));
    let Mod::Module(module) = parsed.syntax() else {
        return None;
    };
    let suspension_offset = |name: &&str| {
        let binds = |statement: &&Stmt| match statement {
            Stmt::FunctionDef(function) => function.name.as_str() == *name,
            Stmt::Assign(it) => it.targets.iter().any(|it| matches!(it, Expr::Name(it) if it.id.as_str() == *name)),
            _ => false,
        };
        let function = module.body.iter().rfind(binds)?.as_function_def_stmt()?;
        let mut first = FirstYield(function.is_async.then(|| function.range.start()));
        first.visit_body(&function.body);
        first.0.filter(|_| function.decorator_list.is_empty())
    };
    let at = names.iter().filter_map(suspension_offset).min()?.to_usize();
    Some(source[..at].matches('\n').count() as u32 + 1)
}

/// Finds the offset of a function's first `yield`, ignoring nested functions.
struct FirstYield(Option<TextSize>);

impl Visitor<'_> for FirstYield {
    fn visit_stmt(&mut self, statement: &Stmt) {
        if !statement.is_function_def_stmt() {
            walk_stmt(self, statement);
        }
    }

    fn visit_expr(&mut self, expression: &Expr) {
        match expression {
            Expr::Yield(it) => self.0 = self.0.or(Some(it.range.start())),
            Expr::YieldFrom(it) => self.0 = self.0.or(Some(it.range.start())),
            Expr::Lambda(_) => {}
            _ => walk_expr(self, expression),
        }
    }
}
