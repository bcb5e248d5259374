from app import HOSTS, SESSION_S, back_off, work_on
from kazoo.client import KazooClient
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.retry import RetryFailedError

# region
zk = KazooClient(
    HOSTS,
    timeout=SESSION_S,
    connection_retry={"max_tries": -1},  # reconnect for ever
    command_retry={"max_tries": 3},  # only for zk.retry()
)


def get_tasks():
    return zk.get_children_async("/tasks").get(timeout=0.5)


def poll():
    try:
        work_on(zk.retry(get_tasks))
    except (KazooTimeoutError, RetryFailedError):
        # A long sleep, with jitter, for the whole process.
        # While anything sends, kazoo won't notice a dead link.
        back_off()
# endregion


zk.start()
while True:
    poll()
