from netsplit import *

MAJORITY = len(nodes) // 2 + 1
HEARTBEAT = 75


def on_first_start() -> None:
    disk.current_term = 0
    disk.voted_for = None
    disk.log = []


def on_start() -> None:
    node.role = "follower"
    node.commit_index = 0
    node.last_applied = 0
    node.total = 0
    node.answers = {}
    restart_timer()


def restart_timer() -> None:
    set_timer("Election", randint(250, 500))


def tell(to: int, kind: str, **fields: object) -> None:
    send(to, kind, term=disk.current_term, **fields)


def term_at(index: int) -> int:
    return disk.log[index - 1]["term"] if index else 0


def follow() -> None:
    if node.role == "leader":
        restart_timer()
    node.role = "follower"


def stand() -> None:
    node.role = "candidate"
    disk.current_term += 1
    disk.voted_for = me
    node.votes = {me}
    restart_timer()
    for peer in peers:
        tell(peer, "RequestVote", last_log_term=term_at(len(disk.log)), last_log_index=len(disk.log))


def lead() -> None:
    node.role = "leader"
    announce("leader", term=disk.current_term)
    node.next_index = dict.fromkeys(peers, len(disk.log) + 1)
    node.match_index = dict.fromkeys(peers, 0)
    heartbeat()


def heartbeat() -> None:
    for peer in peers:
        send_entries(peer)
    set_timer("Heartbeat", HEARTBEAT)


def send_entries(peer: int) -> None:
    prev = node.next_index[peer] - 1
    tell(
        peer,
        "AppendEntries",
        prev_log_index=prev,
        prev_log_term=term_at(prev),
        entries=disk.log[prev:],
        leader_commit=node.commit_index,
    )


def on_timer(name: str) -> None:
    if name == "Election" and node.role != "leader":
        stand()
    elif name == "Heartbeat" and node.role == "leader":
        heartbeat()


def on_request(req: Request) -> None:
    if node.role == "leader":
        disk.log.append({"term": disk.current_term, "request": req})
        for peer in peers:
            send_entries(peer)


def on_message(src: int, msg: Message) -> None:
    kind = msg["type"]
    if msg["term"] > disk.current_term:
        disk.current_term = msg["term"]
        disk.voted_for = None
        follow()
    if msg["term"] < disk.current_term:
        if kind == "RequestVote":
            tell(src, "RequestVoteReply", granted=False)
        elif kind == "AppendEntries":
            tell(src, "Conflict")
    elif kind == "RequestVote":
        vote(src, msg)
    elif kind == "RequestVoteReply" and node.role == "candidate" and msg["granted"]:
        node.votes.add(src)
        if len(node.votes) >= MAJORITY:
            lead()
    elif kind == "AppendEntries":
        take_entries(src, msg)
    elif kind == "Success" and node.role == "leader":
        count_copies(src, msg["index"])
    elif kind == "Conflict" and node.role == "leader":
        node.next_index[src] = max(1, node.next_index[src] - 1)
        send_entries(src)


def vote(src: int, msg: Message) -> None:
    behind = (msg["last_log_term"], msg["last_log_index"]) < (term_at(len(disk.log)), len(disk.log))
    granted = disk.voted_for in (None, src) and not behind
    if granted:
        disk.voted_for = src
        restart_timer()
    tell(src, "RequestVoteReply", granted=granted)


def take_entries(src: int, msg: Message) -> None:
    follow()
    restart_timer()
    prev = msg["prev_log_index"]
    if prev != 0 and (prev > len(disk.log) or term_at(prev) != msg["prev_log_term"]):
        tell(src, "Conflict")
        return
    for index, entry in enumerate(msg["entries"], prev + 1):
        if index <= len(disk.log) and term_at(index) != entry["term"]:
            disk.log = disk.log[: index - 1]
        if index > len(disk.log):
            disk.log.append(entry)
    matched = prev + len(msg["entries"])
    tell(src, "Success", index=matched)
    commit(min(matched, msg["leader_commit"]))


def count_copies(src: int, reported: int) -> None:
    node.match_index[src] = max(node.match_index[src], reported)
    node.next_index[src] = max(node.next_index[src], reported + 1)
    for index in range(node.commit_index + 1, len(disk.log) + 1):
        copies = 1 + sum(matched >= index for matched in node.match_index.values())
        if copies >= MAJORITY and term_at(index) == disk.current_term:
            commit(index)


def commit(index: int) -> None:
    node.commit_index = max(node.commit_index, index)
    while node.last_applied < node.commit_index:
        req = disk.log[node.last_applied]["request"]
        node.last_applied += 1
        announce("applied", index=node.last_applied, request=req)
        key = (req["client"], req["number"])
        if key not in node.answers:
            if req["type"] == "add":
                node.total += req["amount"]
            node.answers[key] = node.total
        if node.role == "leader":
            reply(req, node.answers[key])
