# A class for each role, an empty entry for each new leader, slow timeouts, and followers that forward requests.
from netsplit import *


class Follower:
    name = "follower"

    def __init__(self, leader=None):
        self.leader = leader
        set_timer("tick", randint(300, 600))

    def tick(self):
        disk.term, disk.vote = disk.term + 1, me
        become(Candidate())

    def request(self, req):
        if self.leader:
            send(self.leader, "forward", term=disk.term, req=req)

    def matched(self, src, msg):
        pass


class Candidate(Follower):
    name = "candidate"

    def __init__(self):
        super().__init__()
        for peer in peers:
            send(peer, "ask", term=disk.term, last=last())

    def voted(self):
        announce("leader", term=disk.term)
        become(Leader())


class Leader(Follower):
    name = "leader"

    def __init__(self):
        self.next = {peer: len(disk.log) for peer in peers}
        self.request(None)

    def tick(self):
        for peer in peers:
            self.push(peer)
        set_timer("tick", 100)

    def push(self, peer):
        start = self.next[peer]
        before, entries = disk.log[start - 1][0], disk.log[start:]
        send(peer, "append", term=disk.term, start=start, before=before, entries=entries, commit=node.applied)

    def request(self, req):
        disk.log.append([disk.term, req])
        self.tick()

    def matched(self, src, msg):
        self.next[src] = msg["length"]
        if not msg["ok"]:
            self.push(src)
        elif disk.log[msg["length"] - 1][0] == disk.term:
            apply(msg["length"] - 1)


def become(state):
    node.state, node.role = state, state.name


def last():
    return [disk.log[-1][0], len(disk.log)]


def apply(index):
    while node.applied < index:
        node.applied += 1
        req = disk.log[node.applied][1]
        announce("applied", index=node.applied, request=req)
        if req:
            if node.answers.get(req["client"], (0, 0))[0] < req["number"]:
                node.total += req.get("amount", 0)
                node.answers[req["client"]] = (req["number"], node.total)
            if node.role == "leader":
                reply(req, node.answers[req["client"]][1])


def append(src, msg):
    become(Follower(src))
    index = msg["start"]
    if index > len(disk.log) or disk.log[index - 1][0] != msg["before"]:
        send(src, "matched", term=disk.term, ok=False, length=node.applied + 1)
        return
    for entry in msg["entries"]:
        if disk.log[index : index + 1] != [entry]:
            disk.log = disk.log[:index] + [entry]
        index += 1
    apply(min(msg["commit"], index - 1))
    send(src, "matched", term=disk.term, ok=True, length=index)


def on_first_start():
    disk.term, disk.vote, disk.log = 0, None, [[0, None]]


def on_start():
    node.applied, node.total, node.answers = 0, 0, {}
    become(Follower())


def on_timer(name):
    node.state.tick()


def on_request(req):
    node.state.request(req)


def on_message(src, msg):
    kind = msg["type"]
    if msg["term"] > disk.term:
        disk.term, disk.vote = msg["term"], None
        if node.role != "follower":
            become(Follower())
        node.state.leader = None
    if msg["term"] < disk.term:
        if kind != "stale":
            send(src, "stale", term=disk.term)
    elif kind == "ask" and disk.vote in (None, src) and msg["last"] >= last():
        disk.vote = src
        become(Follower())
        send(src, "vote", term=disk.term)
    elif kind == "vote" and node.role == "candidate":
        node.state.voted()
    elif kind == "append":
        append(src, msg)
    elif kind == "matched":
        node.state.matched(src, msg)
    elif kind == "forward":
        node.state.request(msg["req"])
