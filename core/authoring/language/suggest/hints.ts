/** What can be said about a line that isn't understood. A hint is true of the language, whatever the author meant by the words that call it up. */

type Hint = readonly [words: RegExp, hint: string];

/** Things that no sentence can express. */
const unsupported: readonly Hint[] = [
  [
    /\b(?:pgbouncer|pooler)\b/,
    'A connection pooler can’t be simulated here. The page locks.html says what one does to an advisory lock',
  ],
  [/\b(?:read|write|shared|reader|writer)[- ]locks?\b/, 'There are no read and write locks here'],
  [
    /\b(?:del|delet\w+) (?:[\w'’]+ ){0,3}lock\b|\b(?:without checking|not check|n.t check) (?:\w+ )?owner/,
    'Deleting another client’s lock can’t be simulated here: “let go” always checks the owner',
  ],
  [
    /\b(?:(?:from|to|into) (?:a |the )?queue|message queues?|enqueues?|dequeues?|kafka|rabbitmq|sqs|consumer lag|redeliver\w*)\b/,
    'There are no message queues here',
  ],
  [/\btokens (?:a|per) (?:minute|second)\b/, 'A rate limit counts calls here, so divide by the tokens in one call'],
  [/\b(?:sagas?|transactions?|roll(?:s|ed)? ?back)\b/, 'There are no transactions here'],
  [/\b(?:falls?|fell) ?backs?\b/, 'A fallback can’t be simulated here. The lesson “latency-aware-cache” has one'],
  [
    /\bcach(?:es?|ed|ing)\b(?!-\d)/,
    'What a cache holds can’t be simulated here. The lesson “latency-aware-cache” has a cache',
  ],
  [
    /\b(?:stale reads?|replica(?:tion)? lag|read replicas?)\b/,
    'Reads from a replica can’t be simulated here. The lesson “stale-read” shows one that lags',
  ],
  [
    /\b(?:watch(?:es|ers?)|(?:a|the) watch)\b/,
    'A client can’t set its own watch here. The lesson “lost-watch” has one',
  ],
  [
    /\b(?:dns|certificates?|disks?|load balancers?|autoscal\w+)\b/,
    'DNS, certificates, disks, load balancers and autoscaling can’t be simulated here, only the outage or delay that they cause',
  ],
];

/** What the nearest form doesn't tell. */
const spellings: readonly Hint[] = [
  [
    /\b(?:no|without an?|without) (?:ttl|expiry)\b|\bttl (?:forever|never|none)\b/,
    'For a Redis lock that never expires, add the line “client redis-py-default”',
  ],
  [
    /\b(?:quorum|majority)\b|\b(?:kill|crash|los[et])\w* (?:(?:\d|two|three) (?:of \w+ )?(?:servers|nodes)|server \d)/,
    'ZooKeeper’s “3 servers” lose their quorum with “kill server-1 and server-2”. Another service’s servers count as one, as in “kill the server for 20 s”. No lock or lead changes hands meanwhile',
  ],
  [/^expect (?:no|an?) leader\b/, 'Name the moment, as in “expect nobody leads at 20 s” or “expect somebody leads”'],
  [/^expect (?:no|an?) holder\b/, 'Name the moment, as in “expect nobody holds the lock at 20 s”'],
  [/^expect\b.*\b(?:forever|starves)\b/, 'An endless wait is written as in “expect bo never holds the lock”'],
  [
    /\blease[ _-]?time\b|\block\(\d+, ?timeunit/,
    'With a leaseTime, Redisson doesn’t renew its lock. Write that where the lock is taken, as in “ana takes /lock with a TTL of 5 s”',
  ],
  [
    /^(?!expect\b).*\bretr(?:y|ies)\b(?!.*(?:budget|%))/,
    'The first try counts too: two retries are written “tries 3 times”',
  ],
  [/^expect\b.* (?:from|between|until) \d/, 'An expectation takes one time, with “before”, “after” or “at”'],
  [
    /: (?:(?:restart|resume|heal) (?!.*(?:server|node))|.* (?:wakes up|restarts|starts again|is up again|is back)$)/,
    'A participant comes back when its fault ends, as in “10 s: kill api until 40 s”',
  ],
  [/^expect\b.*\bwithin \d/, 'Times count from the start of the run, as in “expect bo holds the lock before 15 s”'],
  [
    /\b(?:lease[ _-]?duration|renew[ _-]?deadline|retry[ _-]?period)/,
    'On Kubernetes, the lease duration is written as in “ttl 15 s”. The renew deadline and the retry period can’t be set',
  ],
  [
    /^(?:on|using) [\w-]+$|^(?=.*\b(?:locks?|leases?|lead\w*)\b).*\b(?:redis|etcd|kubernetes|k8s|postgres(?:ql)?)\b/,
    'A lock or an election runs on ZooKeeper, Redis, etcd, Kubernetes or Postgres, as in “ana and bo take the lock on Redis”',
  ],
  [/, (?:ttl|network delay) \d/, 'A setting has a line of its own, as in “ttl 30 s”'],
  [/^(?:\/\/|--)/, 'A comment begins with #'],
  [/^[\w-]+(?: ?(?:->|→) ?[\w-]+)+/, 'Each call has its own line, as in “web calls api”'],
];

/** @param names the participants: one of them may be called `queue`. */
export function hintFor(
  sentence: string,
  names: readonly string[],
): { hint: string; isUnsupported: boolean } | undefined {
  const words = sentence
    .toLowerCase()
    .replace(/(?<!\w)\/\S+|[\p{L}\d_-]+/gu, (word) => (names.includes(word) ? 'it' : word.replace(/^\/.*/, 'path')));
  const found = [...unsupported, ...spellings].find(([pattern]) => pattern.test(words));
  return found && { hint: found[1], isUnsupported: unsupported.includes(found) };
}

/** Things that are pasted whole. One message about them helps more than one for each line. */
const pasted: readonly Hint[] = [
  [
    /\b(?:CircuitBreakerConfig|CircuitBreakerAsync|errorThresholdPercentage|resetTimeout|volumeThreshold|rollingCountTimeout|FailureRatio|SamplingDuration|MinimumThroughput|BreakDuration|durationOfBreak)\b/i,
    'A breaker’s options are read only from resilience4j’s YAML or properties. Write them as in “the breaker opens at 50 % of at least 20 calls in 60 s for 30 s”',
  ],
  [
    /^(?:tickTime|initLimit|syncLimit|dataDir|clientPort|(?:min|max)SessionTimeout|server\.\d+)\s*=|^(?:init|sync)Limit\b/i,
    'Of zoo.cfg, only tickTime, minSessionTimeout and maxSessionTimeout are read, as in “tickTime=3000”. Leave out the other lines; an ensemble is written “3 servers”',
  ],
  [
    /^\[?\d{4}-\d\d-\d\d[ T]\d\d:\d\d|not heard from server in \d/,
    'This looks like a log. “zootrope open” and the page incident.html read ZooKeeper’s logs',
  ],
];

export function pastedHint(line: string): string | undefined {
  return pasted.find(([pattern]) => pattern.test(line))?.[1];
}
