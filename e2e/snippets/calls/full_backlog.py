"""A port on loopback at which connecting hangs: Linux drops a SYN while the listener's backlog is full."""

import socket

listener = socket.create_server(("127.0.0.1", 0), backlog=0)
never_accepted = socket.create_connection(listener.getsockname())


def url() -> str:
    return "http://%s:%d" % listener.getsockname()
