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


class Breaker:
    def __init__(self) -> None:
        self.window: deque[bool] = deque(maxlen=20)
        self.test_at = 0.0

    # region
    async def call(self) -> str:  # window = deque(maxlen=20)
        is_test = self.window.count(False) >= 8  # 40% failed
        if is_test and monotonic() < self.test_at: raise BreakerOpen
        self.test_at = monotonic() + 5  # one test call in 5 s
        try:
            answer = await call_service(timeout=1)
        except httpx.HTTPError:  # A timeout is a failure, too.
            self.window.append(False)
            raise
        if is_test: self.window.clear()  # closed again
        elif self.window.count(False) < 8: self.window.append(True)
        return answer
    # endregion


call = Breaker().call
