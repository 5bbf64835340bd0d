from netsplit import *


def on_first_start() -> None:
    disk.values = set()


def on_request(req: Request) -> None:
    if req["type"] == "read":
        reply(req, sorted(disk.values))
        return
    disk.values.add(req["value"])
    for peer in peers:
        send(peer, "tell", value=req["value"])
    reply(req)


def on_message(src: int, msg: Message) -> None:
    if msg["type"] == "tell":
        disk.values.add(msg["value"])
        send(src, "ack", value=msg["value"])
