from netsplit import *

BLOCK = 10


def on_first_start():
    disk.reserved = 0


def on_start():
    node.count = disk.reserved


def on_request(req):
    node.count += 1
    if node.count > disk.reserved:
        disk.reserved += BLOCK
    reply(req, node.count * len(nodes) + me)
