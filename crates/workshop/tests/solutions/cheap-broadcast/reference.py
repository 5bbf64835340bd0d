from netsplit import *

# A tree, in which each server has up to five children.
NEIGHBOURS = [n for n in nodes if n > 1 and (n - 2) // 5 + 1 == me] + ([(me - 2) // 5 + 1] if me > 1 else [])


def on_first_start():
    disk.values = set()
    disk.owed = {peer: set() for peer in NEIGHBOURS}


def on_start():
    on_timer("flush")


def on_timer(name):
    node.is_armed = False
    for peer, values in disk.owed.items():
        if values:
            send(peer, "tell", values=list(values))
            arm()


def arm():
    if not node.is_armed:
        node.is_armed = True
        set_timer("flush", 150)


def learn(values, src):
    for value in values:
        if value not in disk.values:
            disk.values.add(value)
            for peer in NEIGHBOURS:
                if peer != src:
                    disk.owed[peer].add(value)
                    arm()


def on_request(req):
    if req["type"] == "read":
        return reply(req, sorted(disk.values))
    learn([req["value"]], None)
    reply(req)


def on_message(src, msg):
    if msg["type"] == "tell":
        learn(msg["values"], src)
        send(src, "ack", values=msg["values"])
    else:
        disk.owed[src].difference_update(msg["values"])
