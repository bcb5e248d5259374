import os
import time
from contextlib import suppress

import requests

CHARGES = os.environ["SERVICE_URL"] + "/charges"


# region
def pay(order_id: str, cents: int) -> str:
    key = {"Idempotency-Key": order_id}  # on every try
    for wait in (0, 0.5, 1, 2, 4):
        time.sleep(wait)
        with suppress(requests.RequestException):
            reply = requests.post(CHARGES, headers=key,
                json={"cents": cents},
                timeout=(2, 5))  # to connect, for each read
            if reply.status_code == 200: return "paid"
            if reply.status_code == 402: return "declined"
        # No reply, or 409 (still in progress): ask again.
    return "unknown"  # Not "failed": look it up later.
# endregion
