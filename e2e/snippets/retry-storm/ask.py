import asyncio
import os
import random

import httpx

model = httpx.AsyncClient(base_url=os.environ["SERVICE_URL"], timeout=10)


class Overloaded(Exception):
    pass


async def call_model(question: str) -> str:
    answer = await model.post("/responses", json={"input": question})
    if answer.status_code in (429, 503):
        raise Overloaded
    answer.raise_for_status()
    return answer.text


# region
budget = 100  # A question earns 1, a retry costs 10.

async def ask(question: str) -> str:
    global budget
    budget = min(budget + 1, 100)
    for tries in (1, 2, 3):
        try:
            return await call_model(question)  # tries once
        except (httpx.TransportError, Overloaded):
            if tries == 3 or budget < 10:
                raise
            budget -= 10
            await asyncio.sleep(random.uniform(0, tries / 2))
# endregion
