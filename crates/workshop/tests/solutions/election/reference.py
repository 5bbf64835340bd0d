def on_first_start():
    disk.term = 0
    disk.voted_for = None

def on_start():
    node.role = "follower"
    set_timer("election", randint(150, 300))

def on_timer(name):
    if name == "election":
        disk.term += 1
        disk.voted_for = me
        node.role = "candidate"
        node.votes = {me}
    for peer in peers:
        send(peer, "beat" if node.role == "leader" else "ask", term=disk.term)
    set_timer(name, 50 if name == "beat" else randint(150, 300))

def on_message(src, msg):
    if msg["term"] > disk.term:
        disk.term, disk.voted_for = msg["term"], None
        cancel_timer("beat")
        on_start()
    if msg["term"] < disk.term:
        return
    if msg["type"] == "beat":
        on_start()
    elif msg["type"] == "ask" and disk.voted_for in (None, src):
        disk.voted_for = src
        send(src, "vote", term=disk.term)
    elif msg["type"] == "vote" and node.role == "candidate":
        node.votes.add(src)
        if len(node.votes) > len(nodes) // 2:
            node.role = "leader"
            announce("leader", term=disk.term)
            cancel_timer("election")
            set_timer("beat", 0)
