import type { ScriptContext } from './rewrite/context.ts';
import { hostNamed } from '../parse/services.ts';

type Reason = readonly [words: RegExp, why: string];

/** Topics that the language lacks, the most specific first. Saying so helps more than a suggestion that means something else. */
const topics: readonly Reason[] = [
  [
    /\b(inserts?|upserts?|unique|constraints?|sql|isolation level|serializable|foreign key)\b/,
    'there is no database. Clients can write a resource under a lock, and the resource can refuse old tokens',
  ],
  [
    /\b(raft|paxos|consensus|followers?|votes?|voting|log entr(y|ies)|commits (nothing|entries))\b/,
    'nodes don’t vote here. ZooKeeper decides who leads, as in “n1, n2 and n3 stand for leader”',
  ],
  [
    /\b(queues?|enqueues?|dequeues?|producers?|consumers?|topics?|kafka|rabbitmq|sqs|backlog|offsets?)\b|\b(jobs?|messages?|tasks?) from\b|^expect\b.*\b(lost|duplicated?) messages?\b/,
    'there is no queue. Workers can take a lock, or one of several permits',
  ],
  [
    /\b(sagas?|compensat\w+|undo|undoes|roll(ed|s)? ?back|rollback|transactions?|reserves?|releases? the (?!lock)|prepares?d?|commits?|aborts? the|cancels? the|refunds?|books?|booked|2pc|two-phase|coordinator)\b/,
    'there are no transactions, and nothing undoes a write. There are locks, elections, registrations, calls and payments',
  ],
  [
    /\b(pg_\w+|advisory lock|select .* for update|for update|get_lock|row locks?|table locks?|mysql|postgres\w*)\b/,
    'a database’s lock is free as soon as its holder’s connection ends. That’s written “ana and bo take the lock on Postgres”',
  ],
  [
    /\b(clocks?|ntp|skew|clock drift)\b/,
    "clients’ clocks make no difference here. The server’s can be set, as in “2 s: the server's clock jumps 1 min ahead”",
  ],
  [
    /\b(rate[- ]?limit\w*|throttl\w+|429s?|token bucket|leaky bucket|quotas?)\b|\b(allows?|limit(ed|s)? to|at most) \d+ (requests?|calls?|messages?) (a|per) (second|minute|hour)\b/,
    'there are no rate limits. There are timeouts, retries and a breaker',
  ],
  [
    /\b(setnx|redis|redlock|memcached)\b/,
    'a Redis lock is written “ana and bo take the lock on Redis”, with “ttl 30 s” or “client redlock” on a separate line',
  ],
  [/^(on|using) (?!the\b)[\w-]+$/, 'a text runs on ZooKeeper, Redis, etcd, Kubernetes or Postgres'],
  [
    /\b(replicas?|replicat\w+|lag|lags|caches?|cached|shards?|gossip|crdts?|eventual\w*)\b/,
    'data isn’t copied. You can ask who leads, and a lock’s server can “fail over to a stale replica for 2 s”',
  ],
  [
    /\b(disk|cpu|bandwidth|packets?|thread pool|load balancer|dns|autoscal\w+)\b/,
    'the faults are pauses, kills, partitions, broken connections, expired sessions and lost messages',
  ],
  [/\b(no|without a|without any) lock\b/, 'writers take a lock first, as in “a and b take /lock, write the mails”'],
];

/** Details of locks, calls and events that the language lacks. */
const details: readonly Reason[] = [
  [
    /^(\d+ ?\w+: )?(resume|unpause|continue|wake|heal|reconnect|restore|unfreeze|start)s?\b/,
    'a fault includes its duration, as in “2 s: pause ana for 20 s”',
  ],
  [/^expect\b(?!.*\b(?:know|sure)\b).*\bif\b/, 'a condition goes on a separate line, as in “the report checks tokens”'],
  [
    /^(expect|how)\b.*\b(is called|(calls?|requests?) (to|does|reach))\b/,
    'calls are counted at the last service that they reach, as in “expect at most 9 calls”',
  ],
  [
    /^expect\b(?=.*\b(opens?|closes?|leads?|leader|listed|lock|succeeds?)\b).* within \d/,
    'times count from the beginning of the run. Say what is true at a given time, as in “expect ana leads at 15 s” or “expect no failed call after 15 s”',
  ],
  [
    /^expect\b.*\bfor (at least|at most|more than|less than|over|under) \d/,
    'a duration can’t be checked, but the state at a given time can, as in “expect nobody leads at 20 s”',
  ],
  [
    /^expect\b.*\b(nobody|no one|not|never|doesn't|don't) (\w+ to )?waits?\b|^expect\b.*\bwaits? (for )?(more|less|longer|at most|at least)\b/,
    'a waiting time can’t be checked, but when a client gets the lock can, as in “expect bo holds the lock before 2 s” or “expect everybody is done before 10 s”',
  ],
  [
    /^expect\b.*\b(retry storm|amplification|overload(ed)?)\b/,
    'say how many calls are too many, as in “expect at least 100 calls”',
  ],
  [
    /^expect (the )?(counter|count|balance|stock|total|value) (is|to be|=|equals|ends at) \d+( at the end)?$/,
    'writes have no value. If clients “read the counter” before they write it, “expect no lost update” says whether it adds up',
  ],
  [
    /^(?!expect\b).*(,| and| then) (crash(es)?|dies?)$/,
    'a fault goes on a separate line, as in “2 s after ana holds the lock: kill ana”',
  ],
  [
    /^(?!expect\b).*\b(kill|pause|partition|cut|expire) the (new |next |current )?leader\b/,
    'a fault names its target, as in “5 s after bo leads: kill bo”',
  ],
  [/^(?!expect\b).*\b(takes?|locks?|gets?) +every \d/, 'say how many times the lock is taken, as in “repeats 3 times”'],
  [
    /\d+ ?%.*\b(repl(y|ies)|messages?|packets?|requests?)\b.*\b(lost|dropped|missing)\b|\b(loses?|drops?) \d+ ?%/,
    'messages are lost one at a time, as in “5 s: lose a reply to ana”',
  ],
  [
    /^(?!expect\b).*\b(checks?|verif(y|ies)|makes? sure)\b.*\b(lock|still)\b/,
    'clients don’t check the lock before a write, since a pause can come right after the check. What helps is “the report checks tokens”',
  ],
  [
    /^((just|right|shortly|\d+ ?\w+) )?before .*:/,
    'a fault comes at a time, or after something, as in “4.9 s after ana holds the lock: pause ana for 20 s”',
  ],
  [
    /\bnever (releases?|lets? go|unlocks?|frees?|returns?)\b|\bforgets? to\b/,
    'a client releases the lock when it is done. To keep the lock, let it work longer, as in “ana takes /lock, works 5 min”',
  ],
  [
    /\b(starts?|begins?|comes?|arrives?) .*\b(earlier|later|first|before|after|last)\b/,
    'clients start in the order of the text, or at a given time, as in “3 s: bo takes /lock”',
  ],
  [
    /^(?!expect\b)(?!.*\?$).*\b(if|unless|otherwise|depending on)\b/,
    'there are no conditions. Each participant does the same in every run',
  ],
  [
    /\b(read|write|shared|reader|writer)s?[- ]?locks?\b|\b(for reading|in (shared|read) mode|as (a )?readers?)\b/,
    'a lock has one holder at a time. With “/lock has 3 permits” it lets three in',
  ],
  [
    /^expect\b.*\b(immediately|right away|at once|instantly|soon|quickly|fast|in time)\b/,
    'say by what time, as in “expect bo holds the lock before 15 s”',
  ],
  [
    /^(?!expect\b).*\b(whoever|the one (who|that|which|with)|the (current |lock )?(holder|owner))\b/,
    'a fault names its target, as in “when ana holds the lock: kill ana”',
  ],
  [/^(?!expect\b).*\b(until|till)\b(?! \d)/, 'give a duration, as in “pause ana for 20 s”'],
  [
    /\b(slow|latency|lag|delayed)\b/,
    'give the delay as a time, as in “10 s: payments takes 3 s” or “network delay 50 ms”',
  ],
  [
    /\b(without waiting|non-?blocking|try-?lock|no wait|nowait)\b/,
    'a client always waits for a lock, but can set a limit, as in “gives up after 1 s”',
  ],
  [
    /\b(priority|priorities|prefers?|preferred|fair|unfair|random(ly)?)\b/,
    'clients get the lock in the order in which they ask',
  ],
  [/\b(back-?off|jitter)\b/, 'the wait between tries can only be a fixed time, as in “waits 2 s between tries”'],
  [
    /^expect.*(%|percent|\brate\b|\bp9\d\b|\bpercentile\b|\baverage\b)/,
    'things can be counted, as in “expect at most 3 refused calls”, but not in percent',
  ],
  [/\b\d{1,2}:\d\d:\d\d\b/, 'times count from the beginning of the run, as in “10 s: kill ana”'],
];

const zooKeeperOnly: readonly Reason[] = [
  [/\b(watch(es)?|znodes?|ephemeral)\b/, 'on this service, a text has a lock and nothing else'],
];

const isClock = /\b(clocks?|ntp)\b/;

/** Lines that can be deleted with little or no effect on the run. */
const unnecessary: readonly Reason[] = [
  [
    /^\W*(doesn't|don't|do(es)? not) (notice|know)( it| that| anything)?$/,
    'a client that is cut off isn’t told anyway',
  ],
  [
    /^(?:the |a )?[\w-]* ?(?:is|=|starts? (?:at|with)|begins? (?:at|with)) \d+$/,
    'writes have no value. A lost update still shows, as in “expect no lost update”',
  ],
  [
    /\b(connect-?string|bootstrap\.servers|hosts?|servers?|url|endpoints?|port)\s*[=:]/,
    'server addresses make no difference',
  ],
  [/^(there is )?(no|without an?) (circuit )?(breaker|retries)$/, 'there is none unless a line says so'],
  [/\bheartbeats? (every|interval|period)\b/, 'there are always three heartbeats per session timeout'],
  [
    /^(nobody|no one|\W*(and\W*)?(doesn't|don't|never|do(es)? not)) (renew|extend|refresh)(s|es)?\b/,
    'a lock isn’t renewed unless its holder “renews it”',
  ],
];

interface Unsupported {
  code: 'unsupported' | 'unnecessary';
  message: string;
  /** The index in `topics`, if the sentence is about one. The lowest rank describes the text best. */
  topicRank: number | undefined;
}

/** @returns why a sentence can't be written in the language at all, if that is known. */
export function findUnsupported(sentence: string, context: ScriptContext): Unsupported | undefined {
  const { names, about, hasTtl, service } = context;
  // Names and paths don't count: a participant may be called `consumer`.
  const written = sentence
    .toLowerCase()
    .replace(/\/\S+/g, '')
    .replace(/[\p{L}\d_-]+/gu, (word) =>
      names.includes(word) || (service && hostNamed(word) === service) ? '' : word,
    );
  const matches = ([words]: Reason) => words.test(written);
  // A line with more clauses is still needed.
  const needless = /, (?=[a-z])/i.test(sentence) ? undefined : unnecessary.find(matches);
  const found = needless ?? [...(service ? zooKeeperOnly : []), ...topics, ...details].find(matches);
  if (!found) return undefined;
  // On ZooKeeper, a wrong clock doesn't change what a client does.
  const isHarmlessClock =
    isClock.test(written) && about !== undefined && !hasTtl && !service && !/^expect\b/.test(written);
  const quoted = sentence.length > 80 ? `${sentence.slice(0, 80).replace(/\s+\S*$/, '')} …` : sentence;
  const rank = topics.findIndex(matches);
  return {
    code: needless || isHarmlessClock ? 'unnecessary' : 'unsupported',
    message: `“${quoted}” isn’t supported: ${found[1]}`,
    topicRank: rank === -1 ? undefined : rank,
  };
}
