from netsplit import *


def on_start() -> None:
    node.count = 0


def on_request(req: Request) -> None:
    node.count += 1
    reply(req, node.count * len(nodes) + me)
