from itertools import count
from time import sleep, time

from app import backoff, zk
from kazoo.exceptions import ConnectionLoss
from kazoo.exceptions import SessionExpiredError


def read_list():  # KazooRetry, written out
    # @name deadline
    deadline = time() + 0.5
    for attempt in count(1):
        try:
            call = zk.get_children_async("/")
            # @at kazooRetry:trying @name timeout
            return call.get(timeout=0.5)
        except (ConnectionLoss, SessionExpiredError):
            # @at kazooRetry:drawing
            pause = backoff(attempt)
            if time() + pause >= deadline:
                raise
            # @at kazooRetry:sleeping
            sleep(pause)
