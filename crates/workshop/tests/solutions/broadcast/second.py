# Gossip of whole sets: a server goes on until it has heard that each peer knows all that it knows.
from netsplit import *


def on_first_start():
    disk.values = set()


def on_start():
    node.known = {peer: set() for peer in peers}
    node.is_set = False
    wake()


def wake():
    if not node.is_set:
        node.is_set = True
        set_timer("gossip", randint(100, 200))


def on_request(req):
    if req["type"] == "broadcast":
        disk.values.add(req["value"])
        wake()
    reply(req, list(disk.values))


def on_timer(name):
    node.is_set = False
    for peer in peers:
        if disk.values - node.known[peer]:
            send(peer, "push", values=list(disk.values))
            wake()


def on_message(src, msg):
    node.known[src].update(msg["values"])
    disk.values.update(msg["values"])
    if msg["type"] == "push":
        send(src, "have", values=list(disk.values))
    wake()
