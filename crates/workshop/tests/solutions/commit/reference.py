from netsplit import *


def on_first_start():
    disk.votes = {}
    disk.outcomes = {}


def on_start():
    node.open = {}
    for txn in disk.votes:
        on_timer(str(txn))


def on_request(req):
    txn = req["txn"]
    if txn in disk.outcomes:
        return reply(req, disk.outcomes[txn])
    node.open.setdefault(txn, (req, set()))
    for peer in peers:
        send(peer, "prepare", txn=txn)


def on_timer(name):
    txn = int(name)
    if txn not in disk.outcomes:
        send(1, "vote", yes=disk.votes[txn], txn=txn)
        set_timer(name, 300)


def decide(txn, commit):
    disk.outcomes[txn] = commit
    announce("decided", txn=txn, commit=commit)


def on_message(src, msg):
    txn = msg["txn"]
    if msg["type"] == "prepare":
        if txn not in disk.votes:
            disk.votes[txn] = can_commit(txn)
        on_timer(str(txn))
    elif msg["type"] == "decide":
        decide(txn, msg["commit"])
    elif txn in disk.outcomes:
        send(src, "decide", commit=disk.outcomes[txn], txn=txn)
    elif txn in node.open:
        req, voters = node.open[txn]
        voters.add(src)
        if not msg["yes"] or len(voters) == len(peers):
            decide(txn, msg["yes"])
            reply(req, msg["yes"])
            for peer in peers:
                send(peer, "decide", commit=msg["yes"], txn=txn)
