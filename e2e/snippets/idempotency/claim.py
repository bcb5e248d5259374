import os

import requests

BANK = os.environ["SERVICE_URL"]


def charge(cents: int, headers: dict[str, str]) -> str:
    answer = requests.post(f"{BANK}/charges", json={"cents": cents}, headers=headers, timeout=20)
    answer.raise_for_status()
    return answer.text


def receipt_of(sql, key: str) -> str | None:
    sql.execute("SELECT receipt FROM payments WHERE key = %s", [key])
    return sql.fetchone()[0]


def save_receipt(db, key: str, receipt: str) -> None:
    with db, db.cursor() as sql:
        sql.execute("UPDATE payments SET receipt = %s WHERE key = %s", [receipt, key])


# region
CLAIM = """INSERT INTO payments AS p VALUES (%s, now(), NULL)
  ON CONFLICT (key) DO UPDATE SET claimed = now()
  WHERE p.receipt IS NULL AND now() - p.claimed > '30 s'"""
# The key names a payment, so another card needs a new key.
def pay(db, key: str, cents: int) -> str:
    with db, db.cursor() as sql:  # Commit before you charge.
        sql.execute(CLAIM, [key])
        if sql.rowcount == 0:  # somebody else's claim
            return receipt_of(sql, key) or "in progress"
    receipt = charge(cents, headers={"Idempotency-Key": key})
    save_receipt(db, key, receipt)
    return receipt
# endregion
