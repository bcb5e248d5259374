import os
from asyncio import Semaphore
from contextlib import suppress

import httpx
from cachetools import TTLCache
from redis import RedisError
from redis.asyncio import Redis

REDIS_URL = os.environ["REDIS_URL"]
database = httpx.AsyncClient(base_url=os.environ["SERVICE_URL"])


class Busy(Exception):
    pass


async def from_database(item: str, timeout: float) -> str:
    answer = await database.get(f"/{item}", timeout=timeout)
    answer.raise_for_status()
    return answer.text


# region
redis = Redis.from_url(REDIS_URL, socket_timeout=0.1)
local = TTLCache(10_000, ttl=30)
queries = Semaphore(3)


async def price(item: str) -> str:
    if found := local.get(item):
        return found
    with suppress(RedisError):  # A timeout is one, too.
        found = (await redis.get(item) or b"").decode()
    if not found:
        if queries.locked():
            raise Busy  # at once: no queue
        async with queries:
            # Without a timeout, three hung queries block all.
            found = await from_database(item, timeout=5)
    local[item] = found  # from Redis or the database
    return found
# endregion
