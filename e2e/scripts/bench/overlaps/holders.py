"""Holds locks with kazoo, until the connection is suspended. library.ts describes its input and output."""

import contextlib
import logging
import os
import sys
import threading
import time

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import KazooException

logging.disable()
clients = []


def say(path, belief):
    os.write(1, b"%s %s %d\n" % (path.encode(), belief.encode(), time.time() * 1000))


def in_background(work, *args):
    threading.Thread(target=work, args=args, daemon=True).start()


def hold(server, path, timeout_ms, read_every_ms):
    def on_state(state):
        if state != KazooState.CONNECTED:
            say(path, "doubts")

    client = KazooClient(server, timeout=int(timeout_ms) / 1000)
    clients.append(client)
    client.start(timeout=60)
    client.Lock(path).acquire()
    say(path, "holds")
    client.add_listener(on_state)
    if int(read_every_ms) > 0:
        in_background(keep_reading, client, path, int(read_every_ms))


def keep_reading(client, path, every_ms):
    while client in clients:
        with contextlib.suppress(KazooException):
            client.exists(path)
        time.sleep(every_ms / 1000)


def close(client):
    client.stop()
    client.close()


for line in sys.stdin:
    command, *args = line.split()
    if command == "hold":
        hold(*args)
    else:
        while clients:
            in_background(close, clients.pop())
os._exit(0)
