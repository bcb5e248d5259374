from time import sleep

from app import zk

# @at lister:idle
while True:
    # @at lister:asking
    reply = zk.get_children_async("/services")
    # @at lister:sleeping @name sleep
    sleep(1)
