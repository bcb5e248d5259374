from app import show, show_last_list, zk
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.retry import KazooRetry, RetryFailedError

zk.start()

while True:
    # region
    def list_products():
        return zk.get_children_async("/products").get(timeout=0.5)

    try:
        products = KazooRetry(max_tries=3)(list_products)
    except (KazooTimeoutError, RetryFailedError):
        show_last_list()
    else:
        show(products)
    # endregion
