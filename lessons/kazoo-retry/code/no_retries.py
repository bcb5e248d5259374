from app import zk


def read_list():  # KazooRetry(max_tries=0)
    # @at kazooRetry:trying @name read
    return zk.get_children("/")
