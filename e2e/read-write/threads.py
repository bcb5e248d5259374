"""Reads lines of the form CLIENT THREAD ACTION, and prints each one when it is done. kazoo's locks ignore threads."""
import functools
import os
import sys
import threading

from kazoo.client import KazooClient


@functools.lru_cache(maxsize=None)
def actions_of(name):
    zk = KazooClient(sys.argv[1], timeout=40)
    zk.start()
    writer = zk.WriteLock("/rw", name)
    reader = zk.ReadLock("/rw", name)
    return {
        "lock-write": writer.acquire,
        "unlock-write": writer.release,
        "lock-read": reader.acquire,
        "unlock-read": reader.release,
        "lease": lambda: zk.Semaphore("/pool", name, max_leases=1).acquire(),
        "write": lambda: zk.set("/data", name.encode()),
    }


def run(action, line):
    action()
    os.write(1, line.encode())


for line in sys.stdin:
    name, _, action = line.split()
    threading.Thread(target=run, args=(actions_of(name)[action], line), daemon=True).start()
