from netsplit import *


def on_first_start():
    disk.term, disk.voted_for = 0, None
    disk.log = [[0, None]]


def on_start():
    node.committed, node.total, node.last = 0, 0, {}
    follow()


def follow():
    node.role = "follower"
    cancel_timer("beat")
    set_timer("election", randint(150, 300))


def on_timer(name):
    if name == "beat":
        return beat()
    disk.term += 1
    disk.voted_for, node.role, node.votes = me, "candidate", {me}
    for peer in peers:
        send(peer, "ask", term=disk.term, last=[disk.log[-1][0], len(disk.log)])
    set_timer("election", randint(150, 300))


def beat():
    for peer in peers:
        append(peer)
    set_timer("beat", 60)


def append(peer):
    at = node.next[peer]
    entries = disk.log[at : at + 8]
    send(peer, "append", term=disk.term, at=at, before=disk.log[at - 1][0], entries=entries, commit=node.committed)


def on_request(req):
    if node.role == "leader":
        disk.log.append([disk.term, req])
        beat()


def commit(index):
    while node.committed < index:
        node.committed += 1
        req = disk.log[node.committed][1]
        announce("applied", index=node.committed, request=req)
        number, answer = node.last.get(req["client"], (0, None))
        if req["number"] > number:
            node.total += req.get("amount", 0)
            number, answer = node.last[req["client"]] = (req["number"], node.total)
        if node.role == "leader" and req["number"] == number:
            reply(req, answer)


def on_ask(src, msg):
    if disk.voted_for in (None, src) and msg["last"] >= [disk.log[-1][0], len(disk.log)]:
        disk.voted_for = src
        follow()
        send(src, "vote", term=disk.term)


def on_vote(src, msg):
    if node.role != "candidate":
        return
    node.votes.add(src)
    if len(node.votes) > len(nodes) // 2:
        node.role = "leader"
        node.next, node.match = {peer: len(disk.log) for peer in peers}, {peer: 0 for peer in peers}
        announce("leader", term=disk.term)
        cancel_timer("election")
        beat()


def on_append(src, msg):
    follow()
    at = msg["at"]
    if at > len(disk.log) or disk.log[at - 1][0] != msg["before"]:
        return send(src, "refused", term=disk.term, next=min(at - 1, node.committed + 1))
    for entry in msg["entries"]:
        if at == len(disk.log) or disk.log[at][0] != entry[0]:
            disk.log[at:] = [entry]
        at += 1
    commit(min(msg["commit"], at - 1))
    send(src, "stored", term=disk.term, match=at - 1)


def on_refused(src, msg):
    if node.role == "leader":
        node.next[src] = max(node.match[src] + 1, min(node.next[src], msg["next"]))


def on_stored(src, msg):
    if node.role != "leader" or msg["match"] <= node.match[src]:
        return
    node.match[src], node.next[src] = msg["match"], msg["match"] + 1
    index = sorted(node.match.values())[-(len(nodes) // 2)]
    if disk.log[index][0] == disk.term:
        commit(index)


HANDLERS = {"ask": on_ask, "vote": on_vote, "append": on_append, "refused": on_refused, "stored": on_stored}


def on_message(src, msg):
    if msg["term"] > disk.term:
        disk.term, disk.voted_for = msg["term"], None
        if node.role != "follower":
            follow()
    if msg["term"] == disk.term:
        HANDLERS[msg["type"]](src, msg)
