from netsplit import *


def on_first_start():
    disk.total = 0


def on_start():
    node.answers = {}


def on_request(req):
    key = (req["client"], req["number"])
    if key not in node.answers:
        disk.total += req["amount"]
        node.answers[key] = disk.total
    reply(req, node.answers[key])
