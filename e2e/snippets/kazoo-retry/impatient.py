from app import HOSTS, SESSION_S, show, show_last_list
from kazoo.client import KazooClient
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.retry import RetryFailedError

# region
zk = KazooClient(HOSTS, timeout=SESSION_S,
    connection_retry={"max_tries": -1},  # reconnect for ever
    command_retry={"max_tries": 3})  # only for zk.retry()

def list_products():
    return zk.get_children_async("/products").get(timeout=0.5)

def show_page():
    try:
        show(zk.retry(list_products))
    except (KazooTimeoutError, RetryFailedError):
        show_last_list()
# endregion


zk.start()
while True:
    show_page()
