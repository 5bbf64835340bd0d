from netsplit import *


def on_first_start() -> None:
    disk.log = []


def on_start() -> None:
    # S1 leads for ever, and waits for nobody.
    node.role = "leader" if me == 1 else "follower"
    if me == 1:
        announce("leader", term=1)


def on_request(req: Request) -> None:
    if node.role != "leader":
        return
    disk.log.append(req)
    announce("applied", index=len(disk.log), request=req)
    for peer in peers:
        send(peer, "append", index=len(disk.log), request=req)
    reply(req, sum(entry.get("amount", 0) for entry in disk.log))


def on_message(src: int, msg: Message) -> None:
    if msg["index"] == len(disk.log) + 1:
        disk.log.append(msg["request"])
        announce("applied", index=msg["index"], request=msg["request"])


def show() -> dict[str, object]:
    return {"strip": [entry.get("amount", "r") for entry in disk.log]}
