# Operations are generators. Stamps end in the request's name, and a read whose majority agrees skips the write-back.
from netsplit import *


def on_first_start():
    disk.cell = [[0, 0, 0], 0]


def on_start():
    node.running = {}


def operation(req):
    cells = yield None
    newest = max(cells)
    if req["type"] == "write":
        yield [[newest[0][0] + 1, req["client"], req["number"]], req["value"]]
    elif min(cells) != newest:
        yield newest
    reply(req, newest[1])


def advance(name, steps, cells):
    try:
        cell = steps.send(cells)
    except StopIteration:
        return
    node.running[name + "+"] = (steps, cell, {})
    on_timer(name + "+")


def on_request(req):
    advance(f"{req['client']}.{req['number']}", operation(req), None)


def on_timer(name):
    _, cell, cells = node.running[name]
    for server in nodes:
        if server not in cells:
            send(server, "merge", name=name, cell=cell)
    set_timer(name, 120)


def on_message(src, msg):
    name = msg["name"]
    if msg["type"] == "merge":
        disk.cell = max(disk.cell, msg["cell"] or disk.cell)
        send(src, "have", name=name, cell=disk.cell)
    elif name in node.running:
        steps, _, cells = node.running[name]
        cells[src] = msg["cell"]
        if len(cells) == 2:
            del node.running[name]
            cancel_timer(name)
            advance(name, steps, list(cells.values()))
