# Ballots are pairs, refusals raise them, every server learns from the acceptors, and a decision is kept.
from netsplit import *


def on_first_start():
    disk.promised = [0, 0]
    disk.accepted = [[0, 0], None]
    disk.chosen = None


def on_start():
    node.waiting = []
    node.ballot = None
    node.acceptors = {}


def everyone(kind, **fields):
    for server in nodes:
        send(server, kind, **fields)


def on_request(req):
    if disk.chosen is not None:
        reply(req, disk.chosen)
        return
    node.waiting.append(req)
    if len(node.waiting) == 1:
        on_timer("again")


def on_timer(name):
    disk.promised = node.ballot = [disk.promised[0] + 1, me]
    node.promises = {me: disk.accepted}
    for peer in peers:
        send(peer, "prepare", ballot=node.ballot)
    set_timer(name, randint(130, 400))


def learn(value):
    disk.chosen, node.ballot = value, None
    cancel_timer("again")
    while node.waiting:
        reply(node.waiting.pop(), value)


def on_message(src, msg):
    kind, ballot = msg["type"], msg["ballot"]
    if kind == "chosen":
        learn(msg["value"])
    elif kind == "accepted":
        acceptors = node.acceptors.setdefault(tuple(ballot), set())
        acceptors.add(src)
        if len(acceptors) == 2:
            learn(msg["value"])
    elif kind == "refused":
        disk.promised = max(disk.promised, ballot)
    elif kind == "promise":
        if ballot == node.ballot:
            node.promises[src], node.ballot = msg["accepted"], None
            _, value = max(node.promises.values(), key=lambda it: it[0])
            everyone("accept", ballot=ballot, value=node.waiting[0]["value"] if value is None else value)
    elif disk.chosen is not None:
        send(src, "chosen", ballot=ballot, value=disk.chosen)
    elif ballot < disk.promised:
        send(src, "refused", ballot=disk.promised)
    elif kind == "prepare":
        disk.promised = ballot
        send(src, "promise", ballot=ballot, accepted=disk.accepted)
    else:
        disk.promised, disk.accepted = ballot, [ballot, msg["value"]]
        everyone("accepted", ballot=ballot, value=msg["value"])
