import fcntl
import os
import signal
import subprocess
import tempfile

from app import ask, zk

# A wrapper, whose own child calls a server that never answers.
# The file stays locked for as long as either of them lives.
alive = tempfile.NamedTemporaryFile()
JOB = ["flock", alive.name, "sh", "-c", "echo builds; read reply"]
LIMIT_S = 2

zk.start()

try:
    # region
    with zk.Lock("/locks/report"):
        job = subprocess.Popen(JOB, start_new_session=True)
        try:
            job.wait(timeout=LIMIT_S)
        except subprocess.TimeoutExpired:
            # The whole group: a child could still write late.
            os.killpg(job.pid, signal.SIGKILL)
            job.wait()
            raise  # releases the lock
    # endregion
except subprocess.TimeoutExpired:
    fcntl.flock(alive, fcntl.LOCK_EX)
    ask("times out")
