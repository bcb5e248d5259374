from kazoo.client import KazooClient

from app import hosts, register_in_every_session, serve

# @name timeout
zk = KazooClient(hosts, timeout=10)
# @at registrar:away
zk.start()
# @at registrar:registering
register_in_every_session(zk, "/services/ana")
# @at registrar:registered
serve()
