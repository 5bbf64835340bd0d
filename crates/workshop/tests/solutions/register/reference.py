from netsplit import *


def on_first_start():
    disk.stamp, disk.value = [0], 0


def on_start():
    node.rounds = {}


def begin(kind, req, stamp, value):
    key = f"{req['client']}.{req['number']}.{kind}"
    node.rounds[key] = {"req": req, "stamp": stamp, "value": value, "heard": set()}
    for server in nodes:
        send(server, kind, key=key, stamp=stamp, value=value)


def on_request(req):
    begin("query", req, [0], 0)


def on_message(src, msg):
    if msg["type"] != "ok":
        if msg["stamp"] > disk.stamp:
            disk.stamp, disk.value = msg["stamp"], msg["value"]
        return send(src, "ok", key=msg["key"], stamp=disk.stamp, value=disk.value)
    state = node.rounds.get(msg["key"])
    if state is None:
        return
    is_query = msg["key"].endswith("query")
    if is_query and msg["stamp"] > state["stamp"]:
        state["stamp"], state["value"] = msg["stamp"], msg["value"]
    state["heard"].add(src)
    if len(state["heard"]) <= len(nodes) // 2:
        return
    req = node.rounds.pop(msg["key"])["req"]
    if not is_query:
        reply(req, state["value"])
    elif req["type"] == "write":
        begin("store", req, [state["stamp"][0] + 1, req["client"], req["number"]], req["value"])
    else:
        begin("store", req, state["stamp"], state["value"])
