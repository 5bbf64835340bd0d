from netsplit import *


def on_first_start():
    # For each server: how many adds it has taken, and their sum.
    disk.parts = [[0, 0] for _ in nodes]


def on_start():
    set_timer("gossip", 500)


def on_timer(name):
    for peer in peers:
        send(peer, "part", part=disk.parts[me - 1])
    on_start()


def on_request(req):
    if req["type"] == "add":
        count, total = disk.parts[me - 1]
        disk.parts[me - 1] = [count + 1, total + req["amount"]]
    reply(req, sum(total for _, total in disk.parts))


def on_message(src, msg):
    disk.parts[src - 1] = max(disk.parts[src - 1], msg["part"])
