from netsplit import *


def on_first_start() -> None:
    disk.total = 0


def on_request(req: Request) -> None:
    disk.total += req["amount"]
    reply(req, disk.total)
