//! Translates statements. Each is written on a line of its own, without its type annotations. The `_ns_*` functions in
//! the output are our Python helpers, which make MicroPython behave as CPython does.

use super::{Writer, quoted};
use core::mem::replace;
use ruff_python_ast::{
    Decorator, ExceptHandler, Expr, ParameterWithDefault, Stmt, StmtAnnAssign, StmtClassDef, StmtFunctionDef, StmtTry,
    TypeParams, WithItem,
};
use ruff_text_size::Ranged;

const BUILT_IN_BASES: [&str; 7] = ["int", "float", "str", "list", "tuple", "set", "frozenset"];

fn async_prefix(is_async: bool) -> &'static str {
    if is_async { "async " } else { "" }
}

fn is_slice(target: &Expr) -> bool {
    matches!(target, Expr::Subscript(it) if it.slice.is_slice_expr())
}

impl<'a> Writer<'a> {
    pub(super) fn statements(&mut self, all: &'a [Stmt]) {
        for statement in all {
            self.statement(statement);
            if let Some(tracer) = self.tracer_after_statement(statement) {
                let line = self.line_at(statement.start());
                self.write(statement, &format!("{tracer}({line})"));
            }
        }
    }

    /// Writes `head:` and the indented body. Writes nothing if the body is empty, as for an absent `else`.
    pub(super) fn block(&mut self, from: &impl Ranged, head: &str, body: &'a [Stmt]) {
        if !body.is_empty() {
            self.write(from, &format!("{head}:"));
            self.indent += 1;
            self.statements(body);
            self.indent -= 1;
        }
    }

    fn statement(&mut self, statement: &'a Stmt) {
        match statement {
            Stmt::FunctionDef(it) => self.function(it),
            Stmt::ClassDef(it) => self.class(it),
            Stmt::AnnAssign(it) => self.annotated(it),
            Stmt::Match(it) => self.cases(it),
            Stmt::Try(it) => self.try_statement(it),
            Stmt::If(it) => {
                let head = format!("if {}", self.operand(&it.test));
                self.block(it, &head, &it.body);
                for clause in &it.elif_else_clauses {
                    let test = clause.test.as_ref().map(|test| self.operand(test));
                    let head = test.map_or("else".to_owned(), |test| format!("elif {test}"));
                    self.block(clause, &head, &clause.body);
                }
            }
            Stmt::While(it) => {
                let head = format!("while {}", self.operand(&it.test));
                self.block(it, &head, &it.body);
                self.block(it, "else", &it.orelse);
            }
            Stmt::For(it) => {
                let (target, items) = (self.operand(&it.target), self.operand(&it.iter));
                // MicroPython compiles `for … in range(…)` to a counting loop, which wrongly accepts `range(2.5)`.
                // Unless the arguments are integer literals, a tuple hides the call from that optimisation.
                let is_literal = |it: &str| it.bytes().all(|it| b"0123456789_*(), ".contains(&it));
                let items = match items.strip_prefix("(range(").is_some_and(|it| !is_literal(it)) {
                    true => format!("({items},)[0]"),
                    false => items,
                };
                self.block(it, &format!("{}for {target} in {items}", async_prefix(it.is_async)), &it.body);
                self.block(it, "else", &it.orelse);
            }
            Stmt::With(it) => {
                let items: Vec<_> = it.items.iter().map(|item| self.with_item(item)).collect();
                self.block(it, &format!("{}with {}", async_prefix(it.is_async), items.join(", ")), &it.body);
            }
            Stmt::TypeAlias(it) => {
                let name = self.expression(&it.name);
                self.write(it, &format!("{name} = object"));
            }
            // MicroPython fills a slice only from a list or a tuple.
            Stmt::Assign(it) if matches!(&it.targets[..], [one] if is_slice(one)) && !it.value.is_list_expr() => {
                let (target, value) = (self.operand(&it.targets[0]), self.operand(&it.value));
                self.write(it, &format!("{target} = _ns_filling({value})"));
            }
            _ => {
                if let Stmt::ImportFrom(it) = statement {
                    self.are_annotations_text |= it.module.as_deref() == Some("__future__");
                }
                let code = self.copied(statement);
                self.write(statement, &code);
            }
        }
    }

    fn with_item(&mut self, item: &'a WithItem) -> String {
        let manager = self.operand(&item.context_expr);
        match &item.optional_vars {
            Some(target) => format!("{manager} as {}", self.operand(target)),
            None => manager,
        }
    }

    fn try_statement(&mut self, it: &'a StmtTry) {
        if it.is_star {
            self.lacks(it, "except*");
        }
        self.block(it, "try", &it.body);
        for ExceptHandler::ExceptHandler(handler) in &it.handlers {
            let kind = handler.type_.as_ref().map(|kind| self.operand(kind));
            let name = handler.name.as_ref().map(|name| format!(" as {name}"));
            let head = format!("except {}{}", kind.unwrap_or_default(), name.unwrap_or_default());
            self.block(handler, &head, &handler.body);
        }
        self.block(it, "else", &it.orelse);
        self.block(it, "finally", &it.finalbody);
    }

    /// Writes `x: T = value` as a plain assignment. In a class body, it also records `T` in `__annotations__`.
    fn annotated(&mut self, it: &'a StmtAnnAssign) {
        let target = self.operand(&it.target);
        let value = it.value.as_ref().map(|value| self.operand(value));
        self.write(it, &value.map_or("pass".to_owned(), |value| format!("{target} = {value}")));
        if self.is_in_class_body && it.target.is_name_expr() {
            let mut kind = quoted(&self.source[it.annotation.range()]);
            if !self.are_annotations_text {
                kind = format!("_ns_annotation(lambda: {}, {kind})", self.operand(&it.annotation));
            }
            self.write(it, &format!("__annotations__[{}] = {kind}", quoted(&target)));
        }
    }

    /// Writes what precedes a `def` or `class`: `T = object` for each type parameter, and the decorators.
    fn definition_preamble(&mut self, types: Option<&TypeParams>, decorators: &'a [Decorator]) {
        for parameter in types.iter().flat_map(|it| it.iter()).filter(|_| !self.is_in_class_body).collect::<Vec<_>>() {
            self.write(parameter, &format!("{} = object", parameter.name()));
        }
        for it in decorators {
            let decorator = self.operand(&it.expression);
            self.write(it, &format!("@_ns_same({decorator})"));
        }
    }

    fn parameter(&mut self, it: &'a ParameterWithDefault) -> String {
        match &it.default {
            Some(default) => format!("{}={}", it.name(), self.operand(default)),
            None => it.name().to_string(),
        }
    }

    fn function(&mut self, it: &'a StmtFunctionDef) {
        self.definition_preamble(it.type_params.as_deref(), &it.decorator_list);
        match it.name.as_str() {
            "__getattribute__" => drop(self.lacks(&it.name, "__getattribute__")),
            "__bool__" | "__len__" | "__repr__" | "__str__" if self.is_in_class_body => {
                self.write(&it.name, "@_ns_checked");
            }
            _ => {}
        }
        let (all, mut parameters) = (&it.parameters, Vec::new());
        // MicroPython has no positional-only parameters. Each gets a prefix so that no caller can name it, and the body
        // begins by copying it to its real name.
        for positional in &all.posonlyargs {
            parameters.push(format!("_ns_{}", self.parameter(positional)));
        }
        parameters.extend(all.args.iter().map(|it| self.parameter(it)));
        let star = all.vararg.as_ref().map(|it| format!("*{}", it.name));
        parameters.extend(star.or(all.kwonlyargs.first().map(|_| "*".to_owned())));
        parameters.extend(all.kwonlyargs.iter().map(|it| self.parameter(it)));
        parameters.extend(all.kwarg.as_ref().map(|it| format!("**{}", it.name)));
        let (name, parameters) = (self.local(&it.name), parameters.join(", "));
        self.write(&it.name, &format!("{}def {name}({parameters}):", async_prefix(it.is_async)));
        let was_in_class_body = replace(&mut self.is_in_class_body, false);
        let was_in_hash = replace(&mut self.is_in_hash, name == "__hash__");
        self.indent += 1;
        for positional in &all.posonlyargs {
            self.write(positional, &format!("{0} = _ns_{0}", positional.name()));
        }
        self.statements(&it.body);
        self.indent -= 1;
        (self.is_in_class_body, self.is_in_hash) = (was_in_class_body, was_in_hash);
    }

    fn class(&mut self, it: &'a StmtClassDef) {
        self.definition_preamble(it.type_params.as_deref(), &it.decorator_list);
        let is_root = it.arguments.as_ref().is_none_or(|it| it.is_empty()) && it.decorator_list.is_empty();
        let is_built_in = |base: &Expr| BUILT_IN_BASES.contains(&&self.source[base.range()]);
        let has_slots = |statement: &Stmt| self.source[statement.range()].starts_with("__slots__");
        // Decorators that add what MicroPython's classes lack, each with whether this class needs it.
        let shims = [
            (is_root, "@_ns_root"),
            (it.bases().iter().any(is_built_in), "@_ns_derived"),
            (it.body.iter().any(has_slots), "@_ns_slotted"),
        ];
        for (_, decorator) in shims.iter().filter(|(is_needed, _)| *is_needed) {
            self.write(&it.name, decorator);
        }
        let base = |base: &'a Expr| match base {
            Expr::Starred(_) => self.expression(base),
            _ => format!("_ns_base({})", self.operand(base)),
        };
        let mut bases: Vec<_> = it.bases().iter().map(base).collect();
        for keyword in it.keywords() {
            let name = keyword.arg.as_ref().map(|name| format!("{name}="));
            bases.push(name.unwrap_or("**".to_owned()) + &self.operand(&keyword.value));
        }
        self.write(&it.name, &format!("class {}({}):", self.local(&it.name), bases.join(", ")));
        let outer_class = self.class.replace(&it.name);
        let was_in_class_body = replace(&mut self.is_in_class_body, true);
        self.indent += 1;
        if it.body.iter().any(Stmt::is_ann_assign_stmt) {
            self.write(it, "__annotations__ = {}");
        }
        self.statements(&it.body);
        self.indent -= 1;
        (self.class, self.is_in_class_body) = (outer_class, was_in_class_body);
    }
}
