const wordsOf = (list: string): Set<string> => new Set(list.split(/\s+/));

/** Clients, SDKs, and the parts of an exchange. Most people who ask about requests or retries mean HTTP's, too. */
const httpWords = wordsOf(`http rest api sdk grpc graphql webhook endpoint url upstream
  fetch axios undici ky superagent httpx aiohttp urllib urllib3 okhttp retrofit feign curl guzzle faraday reqwest
  stripe paypal twilio aws boto3 openai anthropic
  post put header body response upload download sse abort econnreset econnaborted etimedout epipe
  request retry retries retried retrying backoff 408 429 502 503 504`);

/** One of these outweighs any word above: “the lock holder hangs in an HTTP call” is about the lock. */
const coordinationWords = wordsOf(`zookeeper keeper zk 2181 kazoo curator etcd znode ephemeral session watch watcher
  lock mutex holder lease leader election quorum replica cron clock`);

/** Whether a query is about an HTTP client. Its symptoms, such as “hangs” or “times out”, would fit a ZooKeeper client just as well. */
export function isAboutHttp(words: readonly string[]): boolean {
  const hasAny = (known: Set<string>): boolean =>
    words.some((word) => known.has(word) || known.has(word.replace(/s$/, '')));
  return (hasAny(httpWords) || words.join(' ').includes('socket hang up')) && !hasAny(coordinationWords);
}
