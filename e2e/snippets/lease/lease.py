import os
import time
from collections import namedtuple

import requests

SERVER = os.environ["SERVICE_URL"]
Lease = namedtuple("Lease", "token until")
lease = Lease(0, float("-inf"))


class LeaseOver(Exception):
    pass


def request_lease() -> tuple[float, int]:
    """Returns the granted term in seconds, and the lease's fencing token."""
    answer = requests.post(f"{SERVER}/lease", timeout=10)
    answer.raise_for_status()
    term_ms, granted = answer.text.split()
    return int(term_ms) / 1000, int(granted)


def build_report() -> str:
    return requests.get(f"{SERVER}/query", timeout=60).text


def write_report(text: str, token: int) -> None:
    requests.put(f"{SERVER}/report/{token}", data=text, timeout=10).raise_for_status()


# region
def renew() -> None:
    global lease
    asked = time.monotonic()  # before the request
    seconds, token = request_lease()
    lease = Lease(token, asked + seconds * 0.99)  # for drift


def update() -> None:
    token = lease.token  # The work belongs to this token.
    text = build_report()
    if lease.token != token or time.monotonic() >= lease.until:
        raise LeaseOver
    write_report(text, token)  # An old token is refused.
# endregion
