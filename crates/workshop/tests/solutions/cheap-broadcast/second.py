# A star of logs: S1 orders the values, and each link acknowledges a length.
from netsplit import *

LINKS = peers if me == 1 else (1,)


def on_first_start():
    disk.values = set()
    disk.log = []
    disk.got = {peer: 0 for peer in LINKS}


def on_start():
    node.acked = {peer: 0 for peer in LINKS}
    node.is_set = False
    wake()


def wake():
    if not node.is_set:
        node.is_set = True
        set_timer("flush", 200)


def learn(value, is_passed_on):
    if value not in disk.values:
        disk.values.add(value)
        if is_passed_on:
            disk.log.append(value)
            wake()


def on_request(req):
    if req["type"] == "read":
        reply(req, list(disk.values))
    else:
        learn(req["value"], True)
        reply(req)


def on_timer(name):
    node.is_set = False
    for peer, start in node.acked.items():
        if start < len(disk.log):
            send(peer, "log", start=start, values=disk.log[start:])
            wake()


def on_message(src, msg):
    if msg["type"] == "ack":
        node.acked[src] = max(node.acked[src], msg["length"])
        return
    for value in msg["values"]:
        learn(value, me == 1)
    disk.got[src] = max(disk.got[src], msg["start"] + len(msg["values"]))
    send(src, "ack", length=disk.got[src])
