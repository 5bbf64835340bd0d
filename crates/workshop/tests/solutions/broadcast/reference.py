from netsplit import *


def on_first_start():
    disk.values = set()
    disk.owed = set()


def on_start():
    on_timer("again")


def on_timer(name):
    for peer, value in disk.owed:
        send(peer, "tell", value=value)
    if disk.owed:
        set_timer("again", 300)


def on_request(req):
    if req["type"] == "read":
        return reply(req, sorted(disk.values))
    if not disk.owed:
        set_timer("again", 300)
    disk.values.add(req["value"])
    for peer in peers:
        disk.owed.add((peer, req["value"]))
        send(peer, "tell", value=req["value"])
    reply(req)


def on_message(src, msg):
    if msg["type"] == "tell":
        disk.values.add(msg["value"])
        send(src, "ack", value=msg["value"])
    else:
        disk.owed.discard((src, msg["value"]))
