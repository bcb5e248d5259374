import os
import time

import requests

SERVER = os.environ["SERVICE_URL"]
valid_until = float("-inf")
token = 0


class LeaseOver(Exception):
    pass


def request_lease() -> tuple[float, int]:
    """Returns the granted term in seconds, and the lease's fencing token."""
    answer = requests.post(f"{SERVER}/lease", timeout=10)
    answer.raise_for_status()
    term_ms, granted = answer.text.split()
    return int(term_ms) / 1000, int(granted)


def write_report(text: str, token: int) -> None:
    requests.put(f"{SERVER}/report/{token}", data=text, timeout=10).raise_for_status()


# region
def renew() -> None:
    global valid_until, token
    asked = time.monotonic()  # before the request
    seconds, token = request_lease()
    valid_until = asked + seconds * 0.99  # Clocks drift.

def write(text: str) -> None:
    if time.monotonic() >= valid_until:
        raise LeaseOver
    write_report(text, token)  # An old token is refused.
# endregion
