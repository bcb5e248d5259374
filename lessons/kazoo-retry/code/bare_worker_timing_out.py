from time import sleep

from app import log, work, zk

while True:
    try:
        call = zk.get_children_async("/")
        # @at poller:asking poller:working @name timeout
        work(call.get(timeout=0.4))
    except Exception:
        log.exception("Backing off")
        # @at poller:backingOff @name sleep
        sleep(15)
