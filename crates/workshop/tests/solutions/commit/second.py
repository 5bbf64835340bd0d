# The coordinator drives all: it repeats both phases until they are acknowledged, and participants have no timers.
from netsplit import *


def on_first_start():
    disk.votes = {}
    disk.outcomes = {}
    disk.owed = {}


def on_start():
    node.requests = {}
    for txn in disk.owed:
        if txn not in disk.outcomes:
            disk.outcomes[txn], disk.owed[txn] = False, set(peers)
        on_timer(str(txn))


def on_request(req):
    txn = req["txn"]
    if txn in disk.outcomes:
        reply(req, disk.outcomes[txn])
    elif txn not in disk.owed:
        node.requests[txn], disk.owed[txn] = req, set(peers)
        on_timer(str(txn))


def on_timer(name):
    txn = int(name)
    for peer in disk.owed[txn]:
        if txn in disk.outcomes:
            send(peer, "outcome", txn=txn, commit=disk.outcomes[txn])
        else:
            send(peer, "prepare", txn=txn)
        set_timer(name, 150)


def on_message(src, msg):
    kind, txn = msg["type"], msg["txn"]
    if kind == "prepare":
        if txn not in disk.votes:
            disk.votes[txn] = can_commit(txn)
        send(src, "vote", txn=txn, yes=disk.votes[txn])
    elif kind == "outcome":
        disk.votes.setdefault(txn, False)
        announce("decided", txn=txn, commit=msg["commit"])
        send(src, "done", txn=txn)
    elif kind == "done":
        disk.owed[txn].discard(src)
    elif txn not in disk.outcomes:
        disk.owed[txn].discard(src)
        if not msg["yes"] or not disk.owed[txn]:
            disk.outcomes[txn], disk.owed[txn] = msg["yes"], set(peers)
            reply(node.requests.pop(txn), msg["yes"])
            on_timer(str(txn))
