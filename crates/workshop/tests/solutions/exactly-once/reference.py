from netsplit import *


def on_first_start():
    disk.total = 0
    disk.last = {}


def on_request(req):
    number, answer = disk.last.get(req["client"], (0, None))
    if req["number"] > number:
        disk.total += req["amount"]
        number, answer = disk.last[req["client"]] = (req["number"], disk.total)
    if req["number"] == number:
        reply(req, answer)
