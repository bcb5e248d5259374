"""The application around a Python snippet. Its work is the program build_report, as for the shell's."""
import os
import subprocess

PORT = int(os.environ["PORT"])
DATA_PORT = int(os.environ["DATA_PORT"])
TIMEOUT_S = int(os.environ["TIMEOUT_S"])
REPORT_ID = 42


def build_report() -> str:
    return subprocess.check_output("build_report", text=True).strip()
