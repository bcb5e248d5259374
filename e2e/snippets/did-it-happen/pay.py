import os
import time

import requests

CHARGES = os.environ["SERVICE_URL"] + "/charges"


# region
# Make the ID when the user presses Pay, and store it.
# Paying again with another card is a new payment.
def pay(payment_id: str, cents: int) -> str:
    for wait in (0, 0.5, 1, 2, 4):
        time.sleep(wait)
        try:
            reply = requests.post(
                CHARGES,
                headers={"Idempotency-Key": payment_id},
                json={"cents": cents},
                timeout=(2, 5),  # to connect, for each read
            )
        except requests.RequestException:
            continue  # No reply: ask again.
        if reply.status_code == 200:
            return "paid"
        if reply.status_code == 402:
            return "declined"
        # 409 means "still in progress": ask again.
    return "unknown"  # Not "failed": look it up later.
# endregion
