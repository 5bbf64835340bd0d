"""What a translated program calls: see the folder `translate`."""

from _runtime import builtins, differs, extend, native, plain

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

is_a = native(builtins, "isinstance")
is_derived = native(builtins, "issubclass")
# The types that are one in CPython, or base and subclass.
KINDRED = {int: bool, type(lambda: None): type((lambda held: lambda: held)(None))}
ABSENT = object()


@extend(builtins, "isinstance")
def is_instance(value: object, kind: Any) -> bool:
    """Unlike MicroPython's, it takes a bool for an int, and asks a kind that is no class."""
    if type(kind) is type:
        if is_a(value, kind) or KINDRED.get(kind) is type(value):
            return True
        return hasattr(kind, "__class_instancecheck__") and kind.__class_instancecheck__(value)
    if type(kind) is tuple:
        for one in kind:
            if is_instance(value, one):
                return True
        return False
    if not hasattr(kind, "__instancecheck__"):
        raise TypeError("isinstance() arg 2 must be a type, a tuple of types, or a union")
    return bool(kind.__instancecheck__(value))


@extend(builtins, "issubclass")
def is_subclass(kind: Any, base: Any) -> bool:
    if type(base) is tuple:
        return any([is_subclass(kind, one) for one in base])
    if is_derived(kind, base) or (kind is bool and base is int):
        return True
    if hasattr(base, "__class_instancecheck__"):
        raise differs("issubclass with " + base.__name__ + ", unless that is a base of the class")
    return False


# A program may have variables named list, tuple, set, dict or format.
@extend(builtins, "_ns_list")
def to_list(values: Any) -> list[Any]:
    return list(values)


@extend(builtins, "_ns_tuple")
def to_tuple(values: Any) -> tuple[Any, ...]:
    return tuple(values)


@extend(builtins, "_ns_set")
def to_set(values: Any) -> set[Any]:
    return set(values)


@extend(builtins, "_ns_dict")
def to_dict(pairs: Any) -> dict[Any, Any]:
    return dict(pairs)


@extend(builtins, "_ns_format")
def to_formatted(value: object, spec: str) -> str:
    return format(value, spec)


@extend(builtins, "_ns_ascii")
def to_ascii(value: object) -> str:
    return ascii(value)


@extend(builtins, "_ns_same")
def unchanged(decorator: Any) -> Any:
    """MicroPython's decorators are only names and calls."""
    return decorator


@extend(builtins, "_ns_pairs")
def pairs_of(mapping: Any) -> list[tuple[Any, Any]]:
    if not hasattr(mapping, "keys"):
        raise TypeError("'" + type(mapping).__name__ + "' object is not a mapping")
    return [(key, mapping[key]) for key in (mapping if is_a(mapping, dict) else mapping.keys())]


@extend(builtins, "_ns_annotation")
def annotation_of(evaluate: Callable[[], object], text: str) -> object:
    """One that names a later class stays text, as in Python 3.14."""
    try:
        return evaluate()
    except Exception:
        return text


@extend(builtins, "_ns_filling")
def filling_of(values: Any) -> Any:
    return values if type(values) in (list, tuple, bytes, bytearray) else list(values)


@extend(builtins, "_ns_attributes")
class Attributes:
    """An object's `__dict__`, for writing."""

    def __init__(self, owner: Any) -> None:
        self.owner = owner

    def __getitem__(self, name: str) -> Any:
        return self.owner.__dict__[name]

    def __setitem__(self, name: str, value: object) -> None:
        object.__setattr__(self.owner, name, value)

    def update(self, *pairs: Any, **named: object) -> None:
        named = dict(*pairs, **named)
        for name in named:
            self[name] = named[name]


@extend(builtins, "_ns_written")
def for_writing(named_vars: Any) -> Any:
    return Attributes if named_vars is vars else named_vars


class Stepped:
    """A built-in sequence, for a slice with a step."""

    def __init__(self, sequence: Any) -> None:
        self.sequence = sequence

    def places(self, part: slice) -> range:
        if part.step == 0:
            raise ValueError("slice step cannot be zero")
        return range(*part.indices(len(self.sequence)))

    def __getitem__(self, part: slice) -> Any:
        taken = [self.sequence[place] for place in self.places(part)]
        return "".join(taken) if type(self.sequence) is str else type(self.sequence)(taken)

    def __setitem__(self, part: slice, values: Any) -> None:
        places, values = self.places(part), list(values)
        if places.step == 1:
            self.sequence[part.start : part.stop] = values
        elif len(places) != len(values):
            raise ValueError(
                "attempt to assign sequence of size %d to extended slice of size %d" % (len(values), len(places))
            )
        else:
            for count, place in enumerate(places):
                self.sequence[place] = values[count]

    def __delitem__(self, part: slice) -> None:
        places = self.places(part)
        for place in places if places.step < 0 else range(len(self.sequence) - 1, -1, -1):
            if place in places:
                del self.sequence[place]


@extend(builtins, "_ns_stepped")
def stepped_of(value: Any) -> Any:
    is_built_in = is_a(value, (str, list, tuple, bytes, bytearray)) and not hasattr(type(value), "__getitem__")
    return Stepped(tuple(value) if is_a(value, tuple) else plain(value)) if is_built_in else value


# Each of these gives the parts that a pattern matches further, or None if the subject does not fit.
@extend(builtins, "_ns_sequence")
def match_sequence(subject: Any, length: int, star: int) -> list[Any] | None:
    if not is_a(subject, (list, tuple, range)) and type(subject).__name__ != "deque":
        return None
    parts = list(subject)
    if star < 0:
        return parts if len(parts) == length else None
    end = len(parts) - (length - star - 1)
    return parts[:star] + [parts[star:end]] + parts[end:] if end >= star else None


@extend(builtins, "_ns_mapping")
def match_mapping(subject: Any, wanted: tuple[Any, ...], has_rest: int) -> list[Any] | None:
    if not is_a(subject, dict):
        return None
    parts = []
    for key in wanted:
        if key not in subject:
            return None
        parts.append(subject[key])
    if has_rest:
        parts.append({key: subject[key] for key in subject if key not in wanted})
    return parts


@extend(builtins, "_ns_instance")
def match_instance(subject: Any, kind: Any, length: int, names: tuple[str, ...]) -> list[Any] | None:
    if not is_instance(subject, kind):
        return None
    parts, places = [], getattr(kind, "__match_args__", None)
    if (
        places is None
        and length == 1
        and is_a(subject, (bool, int, float, str, bytes, list, tuple, dict, set, frozenset))
    ):
        parts, length = [subject], 0
    if length > len(places or ()):
        raise TypeError(
            "%s() accepts %d positional sub-patterns (%d given)" % (kind.__name__, len(places or ()), length)
        )
    for name in (places or ())[:length] + names:
        parts.append(getattr(subject, name, ABSENT))
        if parts[-1] is ABSENT:
            return None
    return parts
