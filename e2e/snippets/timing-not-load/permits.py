from threading import Thread

from app import call_model, next_question, zk


# region
def worker() -> None:
    # As many as the model has slots, for all processes.
    # Unlike a shared counter, it frees a dead caller's permit.
    permit = zk.Semaphore("/model/permits", max_leases=5)
    while question := next_question():
        with permit:  # The sixth caller waits here.
            call_model(question)
# endregion


zk.start()
workers = [Thread(target=worker) for _ in range(4)]
for thread in workers:
    thread.start()
for thread in workers:
    thread.join()
