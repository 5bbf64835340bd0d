from netsplit import *

MAJORITY = len(nodes) // 2 + 1
TIMEOUT = 200


def on_first_start() -> None:
    disk.promised = [0, 0]
    disk.vote = None
    disk.tried = 0
    disk.ledger = []


def on_start() -> None:
    node.ballot = None
    node.heard = 0
    node.reported = {}
    node.proposed = False
    node.tally = {}
    node.waiting = []
    if not disk.ledger:
        set_timer("learn", TIMEOUT)


def broadcast(kind: str, **fields: object) -> None:
    for server in nodes:
        send(server, kind, **fields)


def on_request(req: Request) -> None:
    if disk.ledger:
        reply(req, disk.ledger[0])
        return
    node.waiting.append(req)
    if node.ballot is None:
        node.value = req["value"]
        begin_ballot()


def begin_ballot() -> None:
    disk.tried = max(disk.tried, node.heard) + 1
    node.ballot = [disk.tried, me]
    node.reported = {}
    node.proposed = False
    broadcast("Prepare", ballot=node.ballot)
    set_timer("ballot", TIMEOUT)


def back_off() -> None:
    cancel_timer("ballot")
    set_timer("retry", randint(20, 300))


def on_timer(name: str) -> None:
    if disk.ledger:
        return
    if name == "ballot":
        back_off()
    elif name == "retry":
        begin_ballot()
    elif name == "learn":
        broadcast("Learn")
        set_timer("learn", TIMEOUT)


def on_message(src: int, msg: Message) -> None:
    for field in ("ballot", "promised"):
        if field in msg:
            node.heard = max(node.heard, msg[field][0])
    kind = msg["type"]
    if kind in ("Prepare", "Accept"):
        answer_proposer(src, msg)
    elif kind == "Promise":
        count_promise(src, msg)
    elif kind == "Accepted":
        count_vote(src, msg)
    elif kind == "Reject" and msg["ballot"] == node.ballot:
        back_off()
    elif kind == "Learn" and disk.vote is not None:
        send(src, "Accepted", **disk.vote)


def answer_proposer(src: int, msg: Message) -> None:
    ballot = msg["ballot"]
    if ballot < disk.promised:
        send(src, "Reject", ballot=ballot, promised=disk.promised)
        return
    disk.promised = ballot
    if msg["type"] == "Prepare":
        send(src, "Promise", ballot=ballot, vote=disk.vote)
    else:
        disk.vote = {"ballot": ballot, "value": msg["value"]}
        broadcast("Accepted", **disk.vote)


def count_promise(src: int, msg: Message) -> None:
    if disk.ledger or msg["ballot"] != node.ballot or node.proposed:
        return
    node.reported[src] = msg["vote"]
    if len(node.reported) >= MAJORITY:
        votes = [vote for vote in node.reported.values() if vote is not None]
        value = max(votes, key=lambda vote: vote["ballot"])["value"] if votes else node.value
        node.proposed = True
        broadcast("Accept", ballot=node.ballot, value=value)


def count_vote(src: int, msg: Message) -> None:
    vote = {"ballot": msg["ballot"], "value": msg["value"]}
    if src not in node.tally or vote["ballot"] > node.tally[src]["ballot"]:
        node.tally[src] = vote
    if sum(other == vote for other in node.tally.values()) >= MAJORITY:
        disk.ledger = [vote["value"]]
        for req in node.waiting:
            reply(req, vote["value"])
        node.waiting = []
