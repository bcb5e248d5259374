import os
from collections import deque
from time import monotonic

import httpx

service = httpx.AsyncClient(base_url=os.environ["SERVICE_URL"])


class BreakerOpen(Exception):
    pass


async def call_service(timeout: float) -> str:
    answer = await service.get("/", timeout=timeout)
    answer.raise_for_status()
    return answer.text


# region
class Breaker:
    def __init__(self) -> None:
        self.window = deque(maxlen=20)  # the last results
        self.next_test = 0.0

    def is_open(self) -> bool:
        return self.window.count(False) >= 8  # 40% failed

    async def call(self) -> str:
        is_test = self.is_open()
        if is_test and monotonic() < self.next_test:
            raise BreakerOpen
        self.next_test = monotonic() + 5  # one test in 5 s
        try:
            answer = await call_service(timeout=1)
        except httpx.HTTPError:  # A timeout is a failure, too.
            self.window.append(False)
            raise
        if is_test:
            self.window.clear()  # closed again
        elif not self.is_open():
            self.window.append(True)
        return answer
# endregion


call = Breaker().call
