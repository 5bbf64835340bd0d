//! A serde serializer that turns a note into a tree of values, for comparing and exporting it. A note's sentence may be
//! reworded, but its serialised form is stable, because digests depend on it.

use core::fmt::Error;
use engine::sim::NodeId;
use serde::ser::{self, Serialize};

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Value {
    Null,
    Flag(bool),
    Number(i128),
    Text(String),
    Node(NodeId),
    Group(Group),
}

/// A list, a struct, or a variant of an enum.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Group {
    /// The names of the enum and its variant.
    pub variant: Option<(&'static str, &'static str)>,
    /// Each with the name of its field, or an empty one.
    pub items: Vec<(&'static str, Value)>,
}

impl Group {
    /// `None` if the note is no enum.
    pub(crate) fn of_note(note: &impl Serialize) -> Option<Self> {
        match note.serialize(Serializer) {
            Ok(Value::Group(group)) if group.variant.is_some() => Some(group),
            _ => None,
        }
    }

    /// A key for grouping notes: the variant's name with its nested variants and booleans, but no numbers or nodes.
    pub fn kind(&self) -> String {
        let mut kind = self.variant.map_or("", |(_, name)| name).to_owned();
        for (_, value) in &self.items {
            match value {
                Value::Flag(is) => kind.push(if *is { '+' } else { '-' }),
                Value::Group(group) => kind += &group.kind(),
                _ => {}
            }
        }
        kind
    }

    pub(crate) fn of_variant(name: &'static str, variant: &'static str) -> Self {
        Self { variant: Some((name, variant)), items: Vec::new() }
    }

    /// Not generic, so that it is compiled once for all lessons.
    fn push(&mut self, field: &'static str, value: Result<Value, Error>) -> Result<(), Error> {
        self.items.push((field, value?));
        Ok(())
    }
}

/// Recognises nodes by the name of their newtype: `NodeId`, or a bit set with `#[serde(rename = "NodeSet")]`.
fn newtype_struct_value(name: &str, value: Value) -> Value {
    match (name, value) {
        ("NodeId", Value::Number(id)) => Value::Node(NodeId(id as u16)),
        ("NodeSet", Value::Number(bits)) => {
            let ids = (0..64).filter(|id| bits >> id & 1 == 1);
            Value::Group(Group { variant: None, items: ids.map(|id| ("", Value::Node(NodeId(id)))).collect() })
        }
        (_, value) => value,
    }
}

/// A lesson with several protocols wraps the `Note` of each in a variant of its own. That wrapper is left out.
fn newtype_variant_value(name: &'static str, variant: &'static str, value: Value) -> Value {
    match value {
        Value::Group(Group { variant: Some(("Note", _)), .. }) => value,
        _ => Value::Group(Group { variant: Some((name, variant)), items: vec![("", value)] }),
    }
}

struct Serializer;

/// Methods of [`ser::Serializer`] that cannot fail.
macro_rules! infallible_methods {
    ($result:ty: $($method:ident($($argument:tt: $kind:ty),*) => $value:expr;)*) => {
        $(fn $method(self, $($argument: $kind),*) -> Result<$result, Error> {
            Ok($value)
        })*
    };
}

type Name = &'static str;

impl ser::Serializer for Serializer {
    type Ok = Value;
    type Error = Error;
    type SerializeSeq = Group;
    type SerializeTuple = Group;
    type SerializeTupleStruct = Group;
    type SerializeTupleVariant = Group;
    type SerializeMap = Group;
    type SerializeStruct = Group;
    type SerializeStructVariant = Group;

    infallible_methods! { Value:
        serialize_bool(it: bool) => Value::Flag(it);
        serialize_i8(it: i8) => Value::Number(it.into());
        serialize_i16(it: i16) => Value::Number(it.into());
        serialize_i32(it: i32) => Value::Number(it.into());
        serialize_i64(it: i64) => Value::Number(it.into());
        serialize_u8(it: u8) => Value::Number(it.into());
        serialize_u16(it: u16) => Value::Number(it.into());
        serialize_u32(it: u32) => Value::Number(it.into());
        serialize_u64(it: u64) => Value::Number(it.into());
        serialize_u128(it: u128) => Value::Text(format!("{it:032x}"));
        serialize_f32(it: f32) => Value::Text(it.to_string());
        serialize_f64(it: f64) => Value::Text(it.to_string());
        serialize_char(it: char) => Value::Text(it.into());
        serialize_str(it: &str) => Value::Text(it.into());
        serialize_bytes(it: &[u8]) => it.serialize(Self)?;
        serialize_none() => Value::Null;
        serialize_unit() => Value::Null;
        serialize_unit_struct(_: Name) => Value::Null;
        serialize_unit_variant(name: Name, _: u32, variant: Name) => Value::Group(Group::of_variant(name, variant));
    }
    infallible_methods! { Group:
        serialize_seq(_: Option<usize>) => Group::default();
        serialize_map(_: Option<usize>) => Group::default();
        serialize_tuple(_: usize) => Group::default();
        serialize_tuple_struct(_: Name, _: usize) => Group::default();
        serialize_struct(_: Name, _: usize) => Group::default();
        serialize_tuple_variant(name: Name, _: u32, variant: Name, _: usize) => Group::of_variant(name, variant);
        serialize_struct_variant(name: Name, _: u32, variant: Name, _: usize) => Group::of_variant(name, variant);
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<Value, Error> {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: Name, value: &T) -> Result<Value, Error> {
        Ok(newtype_struct_value(name, value.serialize(self)?))
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: Name,
        _: u32,
        variant: Name,
        value: &T,
    ) -> Result<Value, Error> {
        Ok(newtype_variant_value(name, variant, value.serialize(self)?))
    }
}

/// The traits by which the items of a [`Group`] arrive. A map becomes its keys and values in turn.
macro_rules! impl_compound_serializers {
    ($($kind:ident: $($method:ident($($field:ident)?) => $name:expr),+;)*) => {
        $(impl ser::$kind for Group {
            type Ok = Value;
            type Error = Error;

            $(fn $method<T: Serialize + ?Sized>(&mut self, $($field: Name,)? value: &T) -> Result<(), Error> {
                self.push($name, value.serialize(Serializer))
            })+

            fn end(self) -> Result<Value, Error> {
                Ok(Value::Group(self))
            }
        })*
    };
}

impl_compound_serializers! {
    SerializeSeq: serialize_element() => "";
    SerializeTuple: serialize_element() => "";
    SerializeTupleStruct: serialize_field() => "";
    SerializeTupleVariant: serialize_field() => "";
    SerializeMap: serialize_key() => "", serialize_value() => "";
    SerializeStruct: serialize_field(field) => field;
    SerializeStructVariant: serialize_field(field) => field;
}
