from time import sleep

from app import zk

# @at lister:idle
while True:
    reply = zk.get_children_async("/services")
    # @at lister:asking @name wait
    reply.wait(timeout=1)
    # @at lister:sleeping @name sleep
    sleep(1)
