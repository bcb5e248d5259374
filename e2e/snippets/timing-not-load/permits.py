from threading import Thread

from app import call_model, next_question, say, zk
from kazoo.exceptions import LockTimeout


# region
def ask_model(question: str) -> None:
    # As many as the model has slots, for all processes.
    # Unlike a shared counter, it frees a dead caller's permit.
    permit = zk.Semaphore("/model/permits", max_leases=5)
    # The sixth caller waits here, or raises LockTimeout.
    permit.acquire(timeout=20)
    try:
        call_model(question)
    finally:
        permit.release()
# endregion


def worker() -> None:
    try:
        while question := next_question():
            ask_model(question)
    except LockTimeout:
        say("gives up")


zk.start()
workers = [Thread(target=worker) for _ in range(4)]
for thread in workers:
    thread.start()
for thread in workers:
    thread.join()
