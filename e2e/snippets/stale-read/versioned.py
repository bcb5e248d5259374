from app import is_shipped, marked_shipped, pack, say, ship, zk
from kazoo.exceptions import BadVersionError

ORDER = "/orders/17"

zk.start()

# region
while True:
    order, stat = zk.get(ORDER)
    if is_shipped(order):
        break  # Another worker was faster.
    parcel = pack(order)
    try:
        zk.set(ORDER, marked_shipped(order), stat.version)
    except BadVersionError:
        continue  # What we read was old.
    ship(parcel)
    break
# endregion
say("is done")
