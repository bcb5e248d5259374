from random import uniform
from time import sleep

from app import log, work
from blocking import read_list

while True:
    try:
        # @at poller:asking poller:working
        work(read_list())
    except Exception:
        log.exception("Backing off")
        # @at poller:drawing poller:backingOff @name sleep
        sleep(uniform(4, 12))
