import os
import time
from contextlib import suppress

import requests

REPLICAS = [f"{os.environ['SERVICE_URL']}/{n}" for n in (1, 2, 3)]


# region
# Each payment is its own entry, so none replaces another.
def record(payment_id: str, cents: int) -> str:
    missing = {f"{url}/{payment_id}" for url in REPLICAS}
    for wait in (0, 0.2, 0.4):
        time.sleep(wait)
        for url in list(missing):  # Resend. Never roll back.
            with suppress(requests.RequestException):
                if requests.put(url, json=cents, timeout=5).ok:
                    missing.remove(url)
        if len(missing) <= 1:  # of three
            return "saved"
    return "unknown"  # A silent replica may have it.
# endregion
