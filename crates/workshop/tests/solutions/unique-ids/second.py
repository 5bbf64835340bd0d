# No blocks: an id names the server, its life and a count.
from netsplit import *


def on_start():
    disk.life = getattr(disk, "life", 0) + 1
    node.count = 0


def on_request(req):
    node.count += 1
    reply(req, f"S{me}-{disk.life}-{node.count}")
