from netsplit import *


def on_first_start():
    disk.promised = 0
    disk.accepted = [0, None]
    disk.round = 0


def on_start():
    node.waiting, node.phase, node.ballot = [], None, 0


def on_request(req):
    node.waiting.append(req)
    if node.phase is None:
        on_timer("again")


def on_timer(name):
    disk.round = max(disk.round, disk.promised // 10) + 1
    node.ballot, node.best = disk.round * 10 + me, [0, node.waiting[0]["value"]]
    begin("promise", "prepare")
    set_timer("again", randint(150, 450))


def begin(phase, kind):
    node.phase, node.heard = phase, set()
    for server in nodes:
        send(server, kind, ballot=node.ballot, value=node.best[1])


def on_message(src, msg):
    kind, ballot = msg["type"], msg["ballot"]
    if kind in ("prepare", "accept"):
        if ballot < disk.promised:
            return send(src, "no", ballot=disk.promised)
        disk.promised = ballot
        if kind == "accept":
            disk.accepted = [ballot, msg["value"]]
        send(src, "promise" if kind == "prepare" else "accepted", ballot=ballot, accepted=disk.accepted)
    elif kind == "no":
        disk.round = max(disk.round, ballot // 10)
    elif kind == node.phase and ballot == node.ballot:
        node.heard.add(src)
        if kind == "promise" and msg["accepted"][0] > node.best[0]:
            node.best = msg["accepted"]
        if len(node.heard) <= len(nodes) // 2:
            return
        if kind == "promise":
            return begin("accepted", "accept")
        for req in node.waiting:
            reply(req, node.best[1])
        cancel_timer("again")
        node.waiting, node.phase = [], None
