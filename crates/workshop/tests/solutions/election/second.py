# No vote is stored: each term belongs to one server, which takes it once a majority has joined it.
from netsplit import *


def on_first_start():
    disk.term = 0


def on_start():
    node.role = "follower"
    node.quiet = 0
    set_timer("tick", 80)


def on_timer(name):
    node.quiet += 1
    if node.role != "leader" and node.quiet > 2 + me:
        disk.term = (disk.term // len(nodes) + 1) * len(nodes) + me - 1
        node.role, node.quiet, node.joined = "candidate", 0, {me}
    if node.role != "follower":
        for peer in peers:
            send(peer, "join", term=disk.term)
    set_timer(name, 80)


def on_message(src, msg):
    if msg["term"] > disk.term:
        disk.term, node.role = msg["term"], "follower"
    if msg["type"] == "join":
        if msg["term"] == disk.term:
            node.quiet = 0
        send(src, "joined", term=disk.term)
    elif node.role == "candidate" and msg["term"] == disk.term:
        node.joined.add(src)
        if 2 * len(node.joined) > len(nodes):
            node.role = "leader"
            announce("leader", term=disk.term)
