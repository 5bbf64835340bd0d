# A PN-counter, gossiped to one peer at a time.
from netsplit import *


def on_first_start():
    disk.ups = [0] * len(nodes)
    disk.downs = [0] * len(nodes)


def on_start():
    node.turn = 0
    set_timer("gossip", 150)


def on_request(req):
    if req["type"] == "add":
        side = disk.ups if req["amount"] > 0 else disk.downs
        side[me - 1] += abs(req["amount"])
    reply(req, sum(disk.ups) - sum(disk.downs))


def on_timer(name):
    node.turn += 1
    send(peers[node.turn % len(peers)], "state", ups=disk.ups, downs=disk.downs)
    set_timer(name, 150)


def on_message(src, msg):
    disk.ups = list(map(max, disk.ups, msg["ups"]))
    disk.downs = list(map(max, disk.downs, msg["downs"]))
