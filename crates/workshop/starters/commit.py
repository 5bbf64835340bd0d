from netsplit import *


def on_start() -> None:
    node.requests = {}
    node.yes = {}


def on_request(req: Request) -> None:
    txn = req["txn"]
    node.requests[txn], node.yes[txn] = req, set()
    for peer in peers:
        send(peer, "prepare", txn=txn)


def on_message(src: int, msg: Message) -> None:
    txn = msg["txn"]
    if msg["type"] == "prepare":
        send(src, "vote", yes=can_commit(txn), txn=txn)
    elif msg["type"] == "decide":
        announce("decided", txn=txn, commit=msg["commit"])
    elif txn in node.requests:
        node.yes[txn].add(src)
        if not msg["yes"] or len(node.yes[txn]) == len(peers):
            reply(node.requests.pop(txn), msg["yes"])
            for peer in peers:
                send(peer, "decide", commit=msg["yes"], txn=txn)
