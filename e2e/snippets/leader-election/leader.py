import threading

from app import announce, back_off, log, next_prices, send, zk

zk.start()

# region
doubt = threading.Event()
zk.add_listener(lambda state: doubt.set())

while True:
    try:
        with (lock := zk.Lock("/leader")):
            doubt.clear()
            token = zk.get(f"/leader/{lock.node}")[1].czxid
            announce(token)  # waits for everyone's answer
            while not doubt.is_set():
                send(next_prices(), token)
            log("stepped down")
    except Exception as error:
        log(error)
        back_off()  # and then stand again
# endregion
