"""The built-in functions on iterables and objects that MicroPython lacks or gets wrong."""

from _runtime import builtins, differs, extend, native, plain

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator
    from typing import Any

_dir = native(builtins, "dir")
_iter = native(builtins, "iter")
_reversed = native(builtins, "reversed")
_sha256 = native("hashlib").sha256
_zip = native(builtins, "zip")
_DICT_VIEW: Any = type({}.values())


@extend(builtins, "reversed")
def reversed(sequence: Any) -> Any:
    if type(sequence) is list or hasattr(sequence, "__reversed__"):
        return _reversed(sequence)
    if isinstance(sequence, (dict, _DICT_VIEW)):
        return _reversed(list(sequence))
    if isinstance(sequence, (set, frozenset)):
        raise TypeError("'" + type(sequence).__name__ + "' object is not reversible")
    return _reversed(sequence)


def _zip_strictly(iterators: list[Iterator[Any]]) -> Iterator[tuple[Any, ...]]:
    while True:
        row = [next(iterator, iterators) for iterator in iterators]
        ended = len([item for item in row if item is iterators])
        if ended == len(row):
            return
        if ended:
            raise ValueError("zip() has arguments of different lengths")
        yield tuple(row)


@extend(builtins, "zip")
def zip(*iterables: Iterable[Any], strict: bool = False) -> Any:
    return _zip_strictly(list(map(_iter, iterables))) if strict else _zip(*iterables)


def _results_until(call: Callable[[], Any], sentinel: object) -> Iterator[Any]:
    try:
        while (result := call()) != sentinel:
            yield result
    except StopIteration:
        pass


@extend(builtins, "iter")
def iter(source: Any, sentinel: Any = _iter) -> Any:
    if sentinel is _iter:
        return _iter(source)
    if not callable(source):
        raise TypeError("iter(v, w): v must be callable")
    return _results_until(source, sentinel)


@extend(builtins, "vars")
def vars(*holder: object) -> Any:
    if not holder:
        raise differs("vars() without an argument")
    if len(holder) > 1 or not hasattr(holder[0], "__dict__"):
        raise TypeError("vars() argument must have __dict__ attribute")
    return holder[0].__dict__


@extend(builtins, "locals")
def locals() -> None:
    raise differs("locals()")


@extend(builtins, "dir")
def dir(*holder: Any) -> list[str]:
    if not holder:
        raise differs("dir() without an argument")
    return sorted(holder[0].__dir__() if hasattr(type(holder[0]), "__dir__") else set(_dir(*holder)))


# The objects whose `__hash__` is being called by the program, and not by a dict or a set.
_widening: list[object] = []
_MODULUS = (1 << 61) - 1
_WORD = (1 << 64) - 1


def _mixed(hashes: list[int]) -> int:
    """CPython's hash of a tuple, which is the rounds of xxHash."""
    state = 2870177450012600261
    for lane in hashes:
        state = (state + lane * 14029467366897019727) & _WORD
        state = ((state << 31 | state >> 33) & _WORD) * 11400714785074694791 & _WORD
    state = (state + (len(hashes) ^ 2870177450012600261 ^ 3527539)) & _WORD
    return state - (state >> 63 << 64)


def _mixed_without_order(hashes: list[int]) -> int:
    """CPython's hash of a frozenset."""
    state = (len(hashes) + 1) * 1927868237
    for lane in hashes:
        state ^= (lane ^ 89869747 ^ lane << 16) * 3644798167 & _WORD
    state = ((state ^ state >> 11 ^ state >> 25) * 69069 + 907133923) & _WORD
    return state - (state >> 63 << 64)


def wide_hash(value: Any) -> Any:
    """A program's `hash`. MicroPython's own has few bits, and is the same for (1, 2) and (2, 1)."""
    if type(value) is str or type(value) is bytes:
        return int.from_bytes(_sha256(value).digest()[:7], "big")
    if type(value) is int and 0 <= value < _MODULUS:
        return value
    narrow = hash(value)
    # The library's classes say what they hash. A subclass may hash something else.
    if hasattr(type(value), "__hashed__") and hash(value.__hashed__()) == narrow:
        return wide_hash(value.__hashed__())
    if hasattr(value, "__hash__") and type(value) is not type:
        _widening.append(value)
        try:
            own = value.__hash__()
        finally:
            _widening.pop()
        return own if -(1 << 63) <= own < 1 << 63 and own != -1 else wide_hash(own)
    value = plain(value)
    if type(value) is str or type(value) is bytes:
        return wide_hash(value)
    if type(value) is frozenset:
        return _mixed_without_order([wide_hash(item) & _WORD for item in value])
    if isinstance(value, tuple):
        return _mixed([wide_hash(item) for item in value])
    if not isinstance(value, (int, float)) or value != value:
        return narrow
    if value - value != 0:
        return 314159 if value > 0 else -314159
    above, below = abs(value).as_integer_ratio()
    size = above * pow(below, _MODULUS - 2, _MODULUS) % _MODULUS
    return size if value >= 0 else -2 if size == 1 else -size


@extend(builtins, "_ns_hash")
def widened(named_hash: Any) -> Any:
    return wide_hash if named_hash is hash else named_hash


@extend(builtins, "_ns_inner_hash")
def widened_within_hash(named_hash: Any) -> Any:
    return widened(named_hash) if _widening else named_hash


class _Slices:
    def __getitem__(self, part: slice) -> slice:
        return part


def _new_slice(first: Any, *rest: Any) -> slice:
    start, stop, step = ((first,) + rest + (None,))[:3] if rest else (None, first, None)
    return _Slices()[start:stop:step]


@extend(builtins, "_ns_slice")
def constructible(named_slice: Any) -> Any:
    return _new_slice if named_slice is slice else named_slice


def _extreme(function: Any, values: tuple[Any, ...], key: Any = None, **keywords: Any) -> Any:
    if len(keywords) > ("default" in keywords and len(values) == 1):
        raise TypeError("min() and max() take the keyword key, and with one iterable also default")
    if key is not None:
        keywords["key"] = key
    return function(*values, **keywords)


@extend(builtins, "_ns_keywords")
def with_keywords(function: Any) -> Any:
    """The builtin, made to take the keywords that it takes in CPython. Anything else is returned as it is."""
    if function is min or function is max:
        return lambda *values, **keywords: _extreme(function, values, **keywords)
    if function is int:
        return lambda text, base=10: int(text, base)
    if function is str or function is bytes:
        return lambda source, encoding, errors="strict": function(source, encoding, errors)
    return function
