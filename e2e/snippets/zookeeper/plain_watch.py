"""The faulty code of lost-watch, in kazoo."""
from kazoo.exceptions import KazooException

from app import apply, ask, log, zk


def refresh(event: object = None) -> None:
    if event is not None:
        log(f"event {event.type}")
    try:
        apply(zk.get("/price", watch=refresh)[0])
    except KazooException as error:
        log(type(error).__name__)


zk.start()
refresh()
ask("serves")
