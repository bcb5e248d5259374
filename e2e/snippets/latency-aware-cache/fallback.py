import os
from asyncio import Semaphore
from contextlib import suppress

import httpx
from cachetools import TTLCache
from redis import RedisError
from redis.asyncio import Redis

REDIS_URL = os.environ["REDIS_URL"]
database = httpx.AsyncClient(base_url=os.environ["SERVICE_URL"], timeout=60)


class Busy(Exception):
    pass


async def from_database(item: str) -> str:
    answer = await database.get(f"/{item}")
    answer.raise_for_status()
    return answer.text


# region
redis = Redis.from_url(REDIS_URL, socket_timeout=0.1)
local, queries = TTLCache(10_000, ttl=30), Semaphore(3)

async def price(item: str) -> str:
    if found := local.get(item): return found
    with suppress(RedisError):  # A timeout is one, too.
        found = (await redis.get(item) or b"").decode()
    if not found:
        if queries.locked(): raise Busy  # at once: no queue
        async with queries: found = await from_database(item)
    local[item] = found  # from Redis or the database
    return found
# endregion
