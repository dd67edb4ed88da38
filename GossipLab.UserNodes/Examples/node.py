"""A node that passes the challenges echo and 3a. Save it as node.py.

In virtual time:  gossiplab challenge 3a -- python3 node.py
"""
import json
import sys
import threading

lock = threading.Lock()  # Held while a message is handled. Take it in your own threads too.
node_id = None
peers = []
values = set()


def handle(request):
    global node_id, peers
    body = request["body"]
    if body["type"] == "init":
        node_id = body["node_id"]
        peers = [name for name in body["node_ids"] if name != node_id]
        reply(request, type="init_ok")
    elif body["type"] == "echo":
        reply(request, type="echo_ok", echo=body["echo"])
    elif body["type"] == "topology":
        reply(request, type="topology_ok")
    elif body["type"] == "broadcast":
        values.add(body["message"])
        reply(request, type="broadcast_ok")
    elif body["type"] == "read":
        reply(request, type="read_ok", messages=sorted(values))
    else:
        raise ValueError(f"no handler for {body['type']}")


def send(dest, **body):
    print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def reply(request, **body):
    send(request["src"], in_reply_to=request["body"]["msg_id"], **body)


for line in sys.stdin:
    with lock:
        handle(json.loads(line))
