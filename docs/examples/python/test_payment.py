"""A payment that is retried after its reply is lost.

    pytest test_payment.py

Needs pytest and Zootrope. The variable ZOOTROPE is the command that starts Zootrope:
`npx --no --offline zootrope` by default. Under Yarn 4, set it to `yarn zootrope`.
"""

import json
import os
import subprocess
from urllib.request import Request, urlopen

TEXT = """shop pays the bank
drop the next message from the bank to shop
expect 1 charge"""


def pay(url):
    request = Request(url, b"{}", {"Idempotency-Key": "order-7"})
    try:
        urlopen(request, timeout=2).close()
    except OSError:
        urlopen(request, timeout=30).close()


def test_a_retry_charges_once(tmp_path):
    (tmp_path / "bank.txt").write_text(TEXT)
    zootrope = os.environ.get("ZOOTROPE", "npx --no --offline zootrope").split()
    command = [*zootrope, "serve", tmp_path / "bank.txt", "--control", "0", "--json"]
    server = subprocess.Popen(command, stdout=subprocess.PIPE)
    bank = json.loads(server.stdout.readline())
    try:
        pay(bank["url"])
    finally:
        urlopen(bank["control"] + "/stop", b"").close()
    verdict = json.loads(server.communicate()[0])
    assert verdict["holds"], verdict["why"]
