//! Translates expressions. Most are copied from the source, with their subexpressions translated. Where MicroPython
//! differs from CPython, the expression calls a shim instead: one of our Python functions `_ns_*`, which behaves as
//! CPython does. For example, `[*a, b]` becomes `(_ns_list(a) + [b])`.

use super::{DEPTH_MAX, TOO_DEEP, Writer, listed, quoted};
use ruff_python_ast::visitor::{Visitor, walk_comprehension, walk_expr, walk_stmt};
use ruff_python_ast::{
    ConversionFlag, DictItem, Expr, ExprBinOp, ExprCall, ExprDictComp, ExprFString, FStringPart, InterpolatedElement,
    InterpolatedStringElement, InterpolatedStringElements, Keyword, Stmt,
};
use ruff_text_size::{Ranged, TextRange, TextSize};

/// Collects the direct subexpressions of a syntax node.
#[derive(Default)]
struct Subexpressions<'a>(Vec<&'a Expr>);

impl<'a> Visitor<'a> for Subexpressions<'a> {
    fn visit_expr(&mut self, part: &'a Expr) {
        self.0.push(part);
    }
}

fn is_named(expr: &Expr, name: &str) -> bool {
    matches!(expr, Expr::Name(it) if it.id == name)
}

/// Attributes that some of MicroPython's objects lack.
const LACKING: &str = "__add__ __call__ __cause__ __contains__ __context__ __delitem__ __doc__ __eq__ __format__ \
    __func__ __getitem__ __hash__ __iter__ __len__ __lt__ __mro__ __new__ __repr__ __self__ __setitem__ __str__ \
    __subclasses__ __traceback__ add_note denominator fdel fget fset imag numerator real with_traceback";

fn is_super(expr: &Expr) -> bool {
    matches!(expr, Expr::Call(call) if is_named(&call.func, "super"))
}

/// The name, without `_ns_`, of the shim that this call of a builtin needs.
fn shim_for_call(call: &ExprCall) -> Option<&str> {
    match call.func.as_name_expr()?.id.as_str() {
        name @ ("slice" | "float") => Some(name),
        // MicroPython's compiler would drop the call.
        "const" => Some("same"),
        "int" | "str" | "bytes" | "min" | "max" if has_unchecked_keywords(call) => Some("keywords"),
        _ => None,
    }
}

/// Whether it gives a builtin keywords that MicroPython refuses or ignores.
fn has_unchecked_keywords(call: &ExprCall) -> bool {
    let is_usual = |keyword: &Keyword| match keyword.arg.as_deref() {
        Some("key") => keyword.value.is_lambda_expr(),
        Some("default") => call.arguments.args.len() == 1,
        _ => false,
    };
    !call.arguments.keywords.iter().all(is_usual)
}

/// The object of `object.__dict__`.
fn owner(expr: &Expr) -> Option<&Expr> {
    let attribute = expr.as_attribute_expr()?;
    (attribute.attr.as_str() == "__dict__").then_some(&attribute.value)
}

/// Whether it is `object.__dict__` or `vars(object)`.
fn is_attributes(expr: &Expr) -> bool {
    let is_vars = |call: &ExprCall| is_named(&call.func, "vars") && call.arguments.len() == 1;
    owner(expr).is_some() || expr.as_call_expr().is_some_and(is_vars)
}

impl<'a> Writer<'a> {
    /// `object.__dict__` or `vars(object)` for writing, since MicroPython's is a read-only copy.
    fn attributes(&mut self, expr: &'a Expr) -> String {
        match owner(expr) {
            Some(owner) => format!("_ns_attributes({})", self.operand(owner)),
            None => self.with_translated_parts(expr).replacen("vars", "_ns_written(vars)", 1),
        }
    }

    /// Translates an expression, and puts it in parentheses unless it is a name.
    pub(super) fn operand(&mut self, expr: &'a Expr) -> String {
        match self.expression(expr) {
            text if expr.is_name_expr() => text,
            text => format!("({text})"),
        }
    }

    /// Copies a statement without a body from the source, translating its expressions.
    pub(super) fn copied(&mut self, statement: &'a Stmt) -> String {
        let mut parts = Subexpressions::default();
        walk_stmt(&mut parts, statement);
        self.spliced(statement.range(), parts)
    }

    /// The source in `range`, with each of `parts` replaced by its translation.
    fn spliced(&mut self, range: TextRange, mut parts: Subexpressions<'a>) -> String {
        parts.0.sort_by_key(|part| part.start());
        let (mut text, mut at) = (String::new(), range.start());
        for part in parts.0 {
            text += &self.source[TextRange::new(at, part.start())];
            let new = self.expression(part);
            // Without a space, a shim's name would merge with a keyword before it, as in `return{*a}`.
            if new.starts_with('_') && text.ends_with(char::is_alphanumeric) {
                text.push(' ');
            }
            text += &new;
            at = part.end();
        }
        text + &self.source[TextRange::new(at, range.end())]
    }

    pub(super) fn expression(&mut self, expr: &'a Expr) -> String {
        if self.depth == 2 * DEPTH_MAX {
            return self.refuse(expr, TOO_DEEP);
        }
        self.depth += 1;
        let text = self.rewritten(expr).unwrap_or_else(|| self.with_translated_parts(expr));
        self.depth -= 1;
        text
    }

    fn with_translated_parts(&mut self, expr: &'a Expr) -> String {
        let mut parts = Subexpressions::default();
        walk_expr(&mut parts, expr);
        self.spliced(expr.range(), parts)
    }

    /// The replacement for an expression, or `None` if only its subexpressions need translating.
    fn rewritten(&mut self, expr: &'a Expr) -> Option<String> {
        Some(match expr {
            Expr::Name(name) if name.ctx.is_load() && self.shim(&name.id).is_some() => {
                format!("_ns_{}({})", self.shim(&name.id)?, name.id)
            }
            Expr::Call(call) if shim_for_call(call).is_some() => {
                let shim = shim_for_call(call)?;
                let (callee, kept) = (&self.source[call.func.range()], self.with_translated_parts(expr));
                format!("_ns_{shim}({callee}){}", kept.strip_prefix(callee)?)
            }
            Expr::Attribute(it) if it.ctx.is_load() && is_super(&it.value) => {
                let name = quoted(&self.mangled(&it.attr));
                format!("_ns_inherited({}, {name})", self.operand(&it.value))
            }
            Expr::Attribute(it) if it.ctx.is_load() && LACKING.split(' ').any(|name| it.attr == *name) => {
                format!("_ns_attribute({}, {})", self.operand(&it.value), quoted(&it.attr))
            }
            Expr::BinOp(it) if it.op.is_mod() && self.needs_percent_shim(it) => {
                let (template, values) = (self.operand(&it.left), self.operand(&it.right));
                format!("_ns_percent({template}, {values})")
            }
            Expr::Name(name) => self.local(&name.id),
            Expr::FString(text) => self.formatted(text),
            Expr::TString(_) => self.lacks(expr, "template strings"),
            Expr::List(it) if it.ctx.is_load() => self.unpacked(&it.elts)?,
            Expr::Tuple(it) if it.ctx.is_load() => {
                format!("_ns_tuple({})", self.unpacked(&it.elts)?)
            }
            Expr::Set(it) => format!("_ns_set({})", self.unpacked(&it.elts)?),
            Expr::Dict(it) => self.dict(&it.items),
            Expr::DictComp(it) => self.dict_comprehension(it)?,
            Expr::Attribute(it) if it.attr.as_str() == "update" && is_attributes(&it.value) => {
                format!("{}.update", self.attributes(&it.value))
            }
            Expr::Subscript(it) if it.ctx.is_store() && is_attributes(&it.value) => {
                format!("{}[{}]", self.attributes(&it.value), self.operand(&it.slice))
            }
            Expr::Attribute(it) => {
                let kept = self.with_translated_parts(expr);
                kept.strip_suffix(it.attr.as_str())?.to_owned() + &self.mangled(&it.attr)
            }
            Expr::Subscript(it) if it.slice.as_slice_expr()?.step.is_some() => {
                let (value, slice) = (self.operand(&it.value), self.expression(&it.slice));
                format!("_ns_stepped({value})[{slice}]")
            }
            Expr::Call(call) => {
                let (tracer, line) = (self.tracer_around_call(call)?, self.line_at(expr.start()));
                format!("{tracer}({line}, {})", self.with_translated_parts(expr))
            }
            _ => return None,
        })
    }

    /// Whether this `%` operation may use other conversions than `%s`, `%r` and `%d`.
    fn needs_percent_shim(&self, percent: &ExprBinOp) -> bool {
        let Expr::StringLiteral(template) = &*percent.left else {
            return self.has_precision;
        };
        let mut fields = template.value.to_str().split('%').skip(1);
        fields.any(|it| !it.starts_with(['s', 'r', 'd']))
    }

    /// The name, without `_ns_`, of the shim for a builtin. The shim leaves a program's own variable of that name
    /// alone.
    fn shim<'n>(&self, name: &'n str) -> Option<&'n str> {
        match name {
            // A dict calls `__hash__`, and compares the result with MicroPython's own hashes.
            "hash" if self.is_in_hash => Some("inner_hash"),
            "hash" => Some(name),
            "hasattr" | "getattr" if self.has_special_attributes => Some(name),
            _ => None,
        }
    }

    /// The items of a list, tuple or set literal as a sum of lists. `None` if no item is starred.
    fn unpacked(&mut self, items: &'a [Expr]) -> Option<String> {
        items.iter().find(|item| item.is_starred_expr())?;
        let part = |item: &'a Expr| match item {
            Expr::Starred(all) => format!("_ns_list({})", self.operand(&all.value)),
            one => format!("[{}]", self.operand(one)),
        };
        let parts: Vec<_> = items.iter().map(part).collect();
        Some(format!("({})", parts.join(" + ")))
    }

    /// Translates a dict literal. MicroPython lacks `**` in one, and evaluates each value before its key. So a literal
    /// with `**`, or with a key that may call a function, is built from a list of pairs.
    fn dict(&mut self, items: &'a [DictItem]) -> String {
        let (mut plain, mut pairs, mut is_plain) = (String::new(), Vec::new(), true);
        for DictItem { key, value } in items {
            let key = key.as_ref().map(|key| self.expression(key));
            let value = self.operand(value);
            is_plain &= key.as_ref().is_some_and(|key| !key.contains('('));
            pairs.push(
                key.as_ref().map_or_else(|| format!("_ns_pairs({value})"), |key| format!("[(({key}), {value})]")),
            );
            plain += &format!("({}): {value}, ", key.unwrap_or_default());
        }
        match is_plain {
            true => format!("{{{plain}}}"),
            false => format!("_ns_dict({})", pairs.join(" + ")),
        }
    }

    /// Builds the dict from pairs if its key may call a function, so that the key is evaluated before the value.
    fn dict_comprehension(&mut self, it: &'a ExprDictComp) -> Option<String> {
        let key = it.key.as_deref()?;
        self.source[key.range()].find('(')?;
        let mut parts = Subexpressions::default();
        for generator in &it.generators {
            walk_comprehension(&mut parts, generator);
        }
        let rest = TextRange::new(it.generators.first()?.start(), it.end() - TextSize::new(1));
        let (key, value) = (self.operand(key), self.operand(&it.value));
        let rest = self.spliced(rest, parts);
        Some(format!("_ns_dict([({key}, {value}) {rest}])"))
    }

    /// Translates an f-string into `template % (values)`.
    fn formatted(&mut self, text: &'a ExprFString) -> String {
        let (mut template, mut values) = (String::new(), Vec::new());
        for part in &text.value {
            match part {
                FStringPart::Literal(literal) => template += &literal.value.replace('%', "%%"),
                FStringPart::FString(it) => self.fill(&it.elements, &mut template, &mut values),
            }
        }
        format!("({} % ({}))", quoted(&template), listed(values))
    }

    fn fill(&mut self, elements: &'a InterpolatedStringElements, template: &mut String, values: &mut Vec<String>) {
        for element in elements {
            match element {
                InterpolatedStringElement::Literal(it) => *template += &it.value.replace('%', "%%"),
                InterpolatedStringElement::Interpolation(field) => {
                    let label = field.debug_text.as_ref().map_or("", |it| it.as_str());
                    *template += &(label.replace('%', "%%") + "%s");
                    values.push(self.field(field));
                }
            }
        }
    }

    fn field(&mut self, field: &'a InterpolatedElement) -> String {
        let value = self.operand(&field.expression);
        let defaults_to_repr = field.debug_text.is_some() && field.format_spec.is_none();
        let value = match field.conversion {
            ConversionFlag::None if !defaults_to_repr => value,
            ConversionFlag::None | ConversionFlag::Repr => format!("'%r' % ({value},)"),
            ConversionFlag::Str => format!("'%s' % ({value},)"),
            ConversionFlag::Ascii => format!("_ns_ascii({value})"),
        };
        let (mut template, mut values) = (String::new(), Vec::new());
        match &field.format_spec {
            Some(spec) => self.fill(&spec.elements, &mut template, &mut values),
            None if self.source.contains("__format__") => {}
            None => return value,
        }
        format!("_ns_format({value}, {} % ({}))", quoted(&template), listed(values))
    }
}
