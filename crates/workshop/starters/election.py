from netsplit import *


def on_first_start() -> None:
    disk.term = 0


def on_start() -> None:
    node.role = "follower"
    set_timer("election", randint(150, 300))


def on_timer(name: str) -> None:
    if name == "election":
        # Nobody is asked.
        disk.term += 1
        node.role = "leader"
        announce("leader", term=disk.term)
    for peer in peers:
        send(peer, "beat", term=disk.term)
    set_timer("beat", 50)


def on_message(src: int, msg: Message) -> None:
    if msg["term"] >= disk.term:
        disk.term = msg["term"]
        cancel_timer("beat")
        on_start()
