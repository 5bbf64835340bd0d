# One record on disk, and an answer to every copy, however old.
from netsplit import *


def on_first_start():
    disk.state = (0, {})


def on_request(req):
    total, last = disk.state
    name = str(req["client"])
    if name not in last or last[name][0] < req["number"]:
        total += req["amount"]
        last[name] = [req["number"], total]
        disk.state = (total, last)
    reply(req, last[name][1])
