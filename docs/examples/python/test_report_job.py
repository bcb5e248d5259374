"""A job that writes a report under a kazoo lock, tested while its ZooKeeper session breaks.

    pytest test_report_job.py

Needs kazoo, pytest and Zootrope. The variable ZOOTROPE is how to start the latter: `npx --no --offline zootrope` unless set,
which needs the package `zootrope` in this folder or one above.
"""

import json
import os
import subprocess
import threading
import time
import urllib.request

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException


def write_anyway(client, lock, name):
    """Has a bug: after an outage, kazoo writes on a new session, and the lock went with the old one."""
    client.retry(client.set, "/report", name)


def write_with_lock(client, lock, name):
    """ZooKeeper writes only if this lock's own znode is still there."""
    write = client.transaction()
    write.check("/lock/" + lock.node, version=0)
    write.set_data("/report", name)
    for result in write.commit():
        if isinstance(result, Exception):
            raise result


def job(client, name, write, pages=50):
    lock = client.Lock("/lock", name)
    with lock:
        try:
            for _ in range(pages):
                write(client, lock, name.encode())
                time.sleep(0.1)
        except KazooException:
            pass  # The lock may be gone, so the rest is for the next holder.


class Trial:
    def __init__(self, *options):
        command = os.environ.get("ZOOTROPE", "npx --no --offline zootrope").split()
        serve = ["serve", "--json", "--port", "0", "--control", "0", "--tick-time", "200"]
        self.process = subprocess.Popen([*command, *serve, *options], stdout=subprocess.PIPE, text=True)
        ready = json.loads(self.process.stdout.readline())
        self.hosts, self.control = ready["connectString"], ready["control"]

    def fault(self, line):
        urllib.request.urlopen(self.control + "/faults", line.encode()).close()

    def verdict(self):
        with urllib.request.urlopen(self.control + "/state") as answer:
            return json.load(answer)

    def stop(self):
        urllib.request.urlopen(self.control + "/stop", b"").close()
        self.process.communicate()


@pytest.fixture
def trial(tmp_path):
    trial = Trial("--check", "/report under /lock", "--out", str(tmp_path / "run.html"))
    yield trial
    trial.stop()


@pytest.fixture
def connect(trial):
    clients = []

    def connect():
        client = KazooClient(trial.hosts, timeout=1, command_retry={"max_tries": -1})
        client.start()
        clients.append(client)
        return client

    yield connect
    for client in clients:
        client.stop()


finds_the_bug = pytest.mark.xfail(strict=True, raises=AssertionError, reason="writes without the lock")


@pytest.mark.parametrize("write", [pytest.param(write_anyway, marks=finds_the_bug), write_with_lock])
def test_one_job_writes_at_a_time(trial, connect, write):
    ana, ben = connect(), connect()
    ana.create("/report")
    trial.fault("500 ms after ana holds /lock: partition ana for 2 s")
    jobs = [threading.Thread(target=job, args=(client, name, write)) for client, name in [(ana, "ana"), (ben, "ben")]]
    for one in jobs:
        one.start()
        time.sleep(0.2)  # So that ana is first in line.
    for one in jobs:
        one.join()
    verdict = trial.verdict()
    assert verdict["passed"], json.dumps(verdict, indent=2)
