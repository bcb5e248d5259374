"""The application around a kazoo snippet. The test plays its part: see program.ts."""
import os
import sys

from kazoo.client import KazooClient

HOSTS = os.environ["HOSTS"]
SESSION_S = int(os.environ["SESSION_MS"]) / 1000
zk = KazooClient(HOSTS, timeout=SESSION_S)
ENTRY = "/services/web/ana"


def say(*words: object) -> None:
    os.write(1, (" ".join(map(str, words)) + "\n").encode())


def ask(*words: object) -> str:
    say(*words, "?")
    return sys.stdin.readline().strip()


def build_report() -> str:
    return ask("builds")


def save(report: str, token: int) -> None:
    say("saves", report, token)


def work() -> None:
    say("works")


def give_up() -> None:
    ask("gives up")


def log(what: object) -> None:
    say("logs", what)


def announce(epoch: int) -> None:
    ask("announces", epoch)


def next_prices() -> str:
    if (prices := ask("calculates")) == "fail":
        raise RuntimeError("no prices")
    return prices


def send(prices: str, epoch: int) -> None:
    say("sends", prices, epoch)


def back_off() -> None:
    ask("backs off")


def work_on(tasks: list[str]) -> None:
    ask("works on", *tasks)


def pack(order: bytes) -> str:
    ask("packs for", order.decode())
    return order.decode()


def is_shipped(order: bytes) -> bool:
    return order.endswith(b", shipped")


def marked_shipped(order: bytes) -> bytes:
    return order + b", shipped"


def ship(parcel: str) -> None:
    say("ships to", parcel)


def apply(setting: bytes) -> None:
    say("applies", setting.decode())


def next_night() -> str:
    return ask("sleeps")


CUSTOMERS = ["cleo", "dan"]


def bill(customer: str, key: str) -> None:
    ask(f"bills {customer} {key}")


def next_question() -> str:
    return "Why?"


def call_model(question: str) -> None:
    if ask("calls with", question) == "fail":
        raise RuntimeError("the model failed")
