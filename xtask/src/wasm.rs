//! What the build reads and changes in wasm files: their imports, their tables, and where their data ends.

use std::ops::Range;

use wasm_encoder::{
    CustomSection, ElementSection, EntityType, ExportKind, ExportSection, ImportSection, Module, RawSection, Section,
};
use wasmparser::{
    ConstExpr, DataKind, Element, ElementItems, ElementKind, ImportSectionReader, Operator, Parser, Payload,
};

/// An item that a chunk imports from the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Import {
    name: String,
    entity_type: EntityType,
}

fn parse_error(error: impl std::fmt::Display) -> String {
    format!("a wasm file cannot be read: {error}")
}

fn payloads(wasm: &[u8]) -> Result<Vec<Payload<'_>>, String> {
    let payloads = Parser::new(0).parse_all(wasm);
    payloads.collect::<Result<_, _>>().map_err(parse_error)
}

/// The imports of a section, each with its module.
fn entries(section: ImportSectionReader<'_>) -> Result<Vec<(&str, Import)>, String> {
    let mut all = Vec::new();
    for import in section.into_imports() {
        let import = import.map_err(parse_error)?;
        let (name, entity_type) = (import.name.to_owned(), import.ty.try_into().map_err(parse_error)?);
        all.push((import.module, Import { name, entity_type }));
    }
    Ok(all)
}

/// A wasm file's imports, in order. A chunk imports a table, a memory and globals, all from one module; anything else
/// is an error, since nothing could provide it.
pub fn imports(wasm: &[u8]) -> Result<Vec<Import>, String> {
    let mut all = Vec::new();
    for payload in payloads(wasm)? {
        if let Payload::ImportSection(section) = payload {
            all.extend(entries(section)?.into_iter().map(|(_, import)| import));
        }
    }
    match all.iter().find(|import| matches!(import.entity_type, EntityType::Function(_))) {
        Some(Import { name, .. }) => Err(format!("a chunk imports `{name}`, which no chunk may")),
        None => Ok(all),
    }
}

/// The address after each data segment that is not empty. The linker puts constants first, and variables after them.
pub fn data_ends(wasm: &[u8]) -> Result<Vec<usize>, String> {
    let mut ends = Vec::new();
    for payload in payloads(wasm)? {
        let Payload::DataSection(segments) = payload else {
            continue;
        };
        for segment in segments {
            let segment = segment.map_err(parse_error)?;
            let offset = match segment.kind {
                DataKind::Active { offset_expr, .. } => offset_expr.get_operators_reader().read().ok(),
                DataKind::Passive => None,
            };
            let Some(Operator::I32Const { value }) = offset else {
                return Err("a data segment has no constant address".into());
            };
            let len = segment.data.len();
            ends.extend((len > 0).then_some(value.cast_unsigned() as usize + len));
        }
    }
    Ok(ends)
}

/// A wasm file that imports these from the module `from`, and exports them again under their names.
pub fn passing_on(from: &str, imports: &[Import]) -> Vec<u8> {
    let (mut import_section, mut export_section, mut kinds) = (ImportSection::new(), ExportSection::new(), Vec::new());
    for Import { name, entity_type } in imports {
        let kind = match entity_type {
            EntityType::Table(_) => ExportKind::Table,
            EntityType::Memory(_) => ExportKind::Memory,
            EntityType::Global(_) => ExportKind::Global,
            _ => ExportKind::Func,
        };
        import_section.import(from, name, *entity_type);
        export_section.export(name, kind, kinds.iter().filter(|other| **other == kind).count() as u32);
        kinds.push(kind);
    }
    let mut module = Module::new();
    module.section(&import_section).section(&export_section);
    module.finish()
}

/// Returns the file with short names for its imports from the module `from`, plus the long names in matching order:
/// [`short`] maps each index to its short name.
pub fn shortened(wasm: &[u8], from: &str) -> Result<(Vec<u8>, Vec<Vec<u8>>), String> {
    let (mut module, mut names) = (Module::new(), Vec::new());
    for payload in payloads(wasm)? {
        if let Payload::ImportSection(section) = payload {
            let mut shorter = ImportSection::new();
            for (module_name, Import { mut name, entity_type }) in entries(section)? {
                if module_name == from {
                    let known = names.iter().position(|known| known == name.as_bytes());
                    let index = known.unwrap_or(names.len());
                    names.extend(known.is_none().then(|| name.into_bytes()));
                    name = short(index);
                }
                shorter.import(module_name, &name, entity_type);
            }
            module.section(&shorter);
        } else if let Some((id, range)) = payload.as_section() {
            let data = &wasm[range.start as usize..range.end as usize];
            module.section(&RawSection { id, data });
        }
    }
    Ok((module.finish(), names))
}

/// The file without the element segments that only write null into entries which nothing has set. The splitter
/// leaves one for each run of functions that it has moved to chunks, although a new table is null already.
///
/// Later segments get other indices. That is harmless, since LLVM writes no instruction that names a segment.
pub fn without_null_segments(wasm: &[u8]) -> Result<Vec<u8>, String> {
    let mut module = Module::new();
    for payload in payloads(wasm)? {
        if let Payload::ElementSection(segments) = payload {
            let (mut kept, mut set) = (ElementSection::new(), Vec::<Range<u32>>::new());
            for segment in segments {
                let segment = segment.map_err(parse_error)?;
                let (entries, is_null) = written_entries(&segment);
                if !is_null || set.iter().any(|other| other.start < entries.end && entries.start < other.end) {
                    kept.raw(&wasm[segment.range.start as usize..segment.range.end as usize]);
                    set.push(entries);
                }
            }
            module.section(&kept);
        } else if let Some((id, range)) = payload.as_section() {
            module.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
        }
    }
    Ok(module.finish())
}

/// The entries of a table that a segment may write at the start, and whether it certainly writes only null.
fn written_entries(segment: &Element<'_>) -> (Range<u32>, bool) {
    let ElementKind::Active { offset_expr, .. } = &segment.kind else { return (0..0, false) };
    let Ok(Operator::I32Const { value }) = offset_expr.get_operators_reader().read() else {
        return (0..u32::MAX, false);
    };
    let is_null = |item: ConstExpr<'_>| matches!(item.get_operators_reader().read(), Ok(Operator::RefNull { .. }));
    let (count, are_null) = match segment.items.clone() {
        ElementItems::Functions(items) => (items.count(), false),
        ElementItems::Expressions(_, items) => (items.count(), items.into_iter().all(|it| it.is_ok_and(is_null))),
    };
    (value.cast_unsigned()..value.cast_unsigned() + count, are_null)
}

/// A custom section with this name and text. It can be appended to any module.
pub fn custom(name: &str, text: &str) -> Vec<u8> {
    let (name, data, mut bytes) = (name.into(), text.as_bytes().into(), Vec::new());
    CustomSection { name, data }.append_to(&mut bytes);
    bytes
}

/// The short name for an index: `a` to `z`, then `ba` and so on.
pub fn short(index: usize) -> String {
    let last = char::from(b'a' + (index % 26) as u8);
    match index / 26 {
        0 => last.to_string(),
        before => short(before) + &last.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{ConstExpr, DataSection, Elements, GlobalType, HeapType, RefType, ValType};

    fn all() -> Vec<Import> {
        let global = |mutable| EntityType::Global(GlobalType { val_type: ValType::I32, mutable, shared: false });
        let all = [("base", global(false)), ("__stack_pointer", global(true))];
        all.map(|(name, entity_type)| Import { name: name.into(), entity_type }).into()
    }

    #[test]
    fn data_segments_end_where_their_bytes_do() {
        let (mut module, mut data) = (Module::new(), DataSection::new());
        assert_eq!(data_ends(module.as_slice()), Ok(vec![]));
        data.active(0, &ConstExpr::i32_const(8), [7, 7]).active(0, &ConstExpr::i32_const(20), []);
        assert_eq!(data_ends(module.section(&data).as_slice()), Ok(vec![10]));
    }

    #[test]
    fn null_is_written_only_over_a_function() {
        let module = |segments: &[(i32, &[Option<u32>])]| {
            let (mut module, mut section) = (Module::new(), ElementSection::new());
            for (offset, items) in segments {
                let item = |it: &Option<u32>| it.map_or(ConstExpr::ref_null(HeapType::FUNC), ConstExpr::ref_func);
                let items = Elements::Expressions(RefType::FUNCREF, items.iter().map(item).collect());
                section.active(None, &ConstExpr::i32_const(*offset), items);
            }
            module.section(&section);
            module.finish()
        };
        let [functions, beside, over, mixed]: [(i32, &[Option<u32>]); 4] =
            [(1, &[Some(7), Some(8)]), (3, &[None, None]), (2, &[None]), (5, &[None, Some(9)])];
        let expected = module(&[functions, over, mixed]);
        assert_eq!(without_null_segments(&module(&[functions, beside, over, mixed])), Ok(expected));
    }

    #[test]
    fn what_passes_imports_on_imports_them() {
        assert_eq!(imports(&passing_on("e", &all())), Ok(all()));
        assert_eq!(imports(&passing_on("e", &[])), Ok(vec![]));
    }

    #[test]
    fn what_no_chunk_may_import_is_named() {
        let (name, entity_type) = ("call".into(), EntityType::Function(3));
        assert!(imports(&passing_on("e", &[Import { name, entity_type }])).unwrap_err().contains("call"));
    }

    #[test]
    fn names_of_one_module_become_short() {
        let wasm = passing_on("js", &all());
        let (shorter, names) = shortened(&wasm, "js").unwrap();
        assert_eq!(names, [&b"base"[..], b"__stack_pointer"]);
        let found = imports(&shorter).unwrap().into_iter();
        assert!(found.map(|one| one.name).eq(["a", "b"]));
        assert_eq!(shortened(&wasm, "other"), Ok((wasm, vec![])));
        assert_eq!([25, 26, 700].map(short), ["z", "ba", "bay"]);
    }

    #[test]
    fn what_is_damaged_is_an_error() {
        assert!(imports(b"#!/bin/sh").is_err());
        assert!(imports(&passing_on("e", &all())[..20]).is_err());
    }
}
