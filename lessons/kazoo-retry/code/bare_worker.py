from time import sleep

from app import log, work, zk

while True:
    try:
        # @at poller:asking poller:working
        work(zk.get_children("/"))
    except Exception:
        log.exception("Backing off")
        # @at poller:backingOff @name sleep
        sleep(15)
