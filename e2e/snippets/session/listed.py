from time import sleep

from app import log, zk
from kazoo.client import KazooState

# region
party = zk.Party("/services/web", "10.0.0.7:8080")

def on_state(state):
    log(state)  # SUSPENDED means: I don't know
    if state == KazooState.CONNECTED:  # maybe a new session
        zk.handler.spawn(party.join)

zk.add_listener(on_state)
zk.start()
while True:  # wait for each answer before the next request
    zk.retry(zk.exists, "/services/web")
    sleep(1)
# endregion
