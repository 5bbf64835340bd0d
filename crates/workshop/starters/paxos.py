from netsplit import *


def on_first_start() -> None:
    disk.value = None


def on_request(req: Request) -> None:
    # The first value that a server hears of wins.
    if disk.value is None:
        disk.value = req["value"]
    for peer in peers:
        send(peer, "chosen", value=disk.value)
    reply(req, disk.value)


def on_message(src: int, msg: Message) -> None:
    if disk.value is None:
        disk.value = msg["value"]
