"""The loop of the lesson on sessions in its three forms, with shorter times."""
from time import sleep

from app import ENTRY, ask, log, zk

waits = ask("waits")
path = "/services"
zk.add_listener(log)
zk.start()
zk.create(ENTRY, ephemeral=True, makepath=True)
while True:
    reply = zk.get_children_async(path)
    if waits == "briefly":
        reply.wait(timeout=0.3)
    elif waits == "always":
        reply.wait()
    sleep(0.3)
