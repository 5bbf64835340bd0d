from netsplit import *


def on_first_start() -> None:
    disk.total = 0


def on_request(req: Request) -> None:
    if req["type"] == "add":
        disk.total += req["amount"]
        for peer in peers:
            send(peer, "add", amount=req["amount"])
    reply(req, disk.total)


def on_message(src: int, msg: Message) -> None:
    disk.total += msg["amount"]
