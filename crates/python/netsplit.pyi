"""What a node finds in Netsplit's workshop. Keep this file beside yours, and begin with `from netsplit import *`.

Define those of these handlers that you need:

    def on_first_start() -> None: ...                    # the disk is empty; runs before on_start
    def on_start() -> None: ...                          # at the start, and after every crash
    def on_message(src: int, msg: Message) -> None: ...  # from the node src
    def on_request(req: Request) -> None: ...            # from a client
    def on_timer(name: str) -> None: ...
    def show() -> dict[str, object]: ...                 # "role", "facts" and "strip" for the node's plate
"""

from typing import Any, TypeAlias

Message: TypeAlias = dict[str, Any]
"""The fields given to `send`, and "type". It travels as JSON."""
Request: TypeAlias = dict[str, Any]
"""Has "type", "client" and "number", and what the assignment names. It may be kept or forwarded."""

class _State:
    def __getattr__(self, name: str) -> Any: ...
    def __setattr__(self, name: str, value: Any) -> None: ...

node: _State
"""Memory: lost in a crash. `node.role` is shown on the stage."""
disk: _State
"""Survives a crash. It holds numbers, texts, lists, tuples, sets and dicts."""
me: int
"""This node's number, from 1."""
nodes: tuple[int, ...]
"""The numbers of all nodes."""
peers: tuple[int, ...]
"""The numbers of all other nodes."""

def send(to: int, type: str, /, **fields: object) -> None:
    """Sends a message. It may be lost, delayed, doubled or overtaken."""

def reply(req: Request, value: object = None) -> None:
    """Answers a client's request."""

def announce(type: str, /, **fields: object) -> None:
    """Tells the checks what clients cannot see."""

def set_timer(name: str, ms: float) -> None:
    """Calls `on_timer(name)` once, after so many milliseconds. It replaces a timer of that name."""

def cancel_timer(name: str) -> None:
    """Stops a timer, if it is set."""

def now() -> int:
    """This node's clock, in milliseconds. It may jump."""

def randint(a: int, b: int, /) -> int:
    """A random whole number from a to b. The same run always draws the same numbers."""

def can_commit(txn: int) -> bool:
    """In the assignment `commit`: whether this node can commit the transaction. Only the first answer counts."""
