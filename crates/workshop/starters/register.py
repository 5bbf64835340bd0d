from netsplit import *


def on_first_start() -> None:
    disk.value = 0


def on_request(req: Request) -> None:
    if req["type"] == "write":
        disk.value = req["value"]
        for peer in peers:
            send(peer, "store", value=disk.value)
    reply(req, disk.value)


def on_message(src: int, msg: Message) -> None:
    disk.value = msg["value"]
