import type { ScriptContext } from './rewrite/context.ts';
import { hostNamed } from '../parse/services.ts';

type Reason = readonly [words: RegExp, why: string];

/** What texts may be about and ours can't: to be told so helps more than a sentence that means something else. What says most comes first. */
const subjects: readonly Reason[] = [
  [
    /\b(inserts?|upserts?|unique|constraints?|sql|isolation level|serializable|foreign key)\b/,
    'there is no database. Somebody can write under a lock, and what is written can refuse old tokens',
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
    'there are no transactions, and nobody undoes what was done. There are locks, elections, registrations, calls and payments',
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
    'nothing limits how often somebody calls. There are timeouts, tries and a breaker',
  ],
  [
    /\b(setnx|redis|redlock|memcached)\b/,
    'a lock of Redis is written “ana and bo take the lock on Redis”, and “ttl 30 s” or “client redlock” has a line of its own',
  ],
  [/^(on|using) (?!the\b)[\w-]+$/, 'a text runs on ZooKeeper, Redis, etcd, Kubernetes or Postgres'],
  [
    /\b(replicas?|replicat\w+|lag|lags|caches?|cached|shards?|gossip|crdts?|eventual\w*)\b/,
    'data isn’t copied. Who leads can be asked, and a lock’s server can “fail over to a stale replica for 2 s”',
  ],
  [
    /\b(disk|cpu|bandwidth|packets?|thread pool|load balancer|dns|autoscal\w+)\b/,
    'what can go wrong is a pause, a kill, a partition, a broken connection, an expired session or a lost message',
  ],
  [
    /\b(no|without a|without any) lock\b/,
    'all who write take a lock before, as in “a and b take /lock, write the mails”',
  ],
];

/** What can't be said of a lock, a call or an event. */
const details: readonly Reason[] = [
  [
    /^(\d+ ?\w+: )?(resume|unpause|continue|wake|heal|reconnect|restore|unfreeze|start)s?\b/,
    'how long a fault lasts stands with it, as in “2 s: pause ana for 20 s”',
  ],
  [
    /^expect\b(?!.*\b(?:know|sure)\b).*\bif\b/,
    'what is so in the run has a line of its own, as in “the report checks tokens”',
  ],
  [
    /^(expect|how)\b.*\b(is called|(calls?|requests?) (to|does|reach))\b/,
    'calls are counted at the last service that they reach, as in “expect at most 9 calls”',
  ],
  [
    /^expect\b(?=.*\b(opens?|closes?|leads?|leader|listed|lock|succeeds?)\b).* within \d/,
    'times count from the beginning of the run. Say what is so at a time, as in “expect ana leads at 15 s” or “expect no failed call after 15 s”',
  ],
  [
    /^expect\b.*\bfor (at least|at most|more than|less than|over|under) \d/,
    'how long something lasts can’t be expected, but what is so at a time can, as in “expect nobody leads at 20 s”',
  ],
  [
    /^expect\b.*\b(nobody|no one|not|never|doesn't|don't) (\w+ to )?waits?\b|^expect\b.*\bwaits? (for )?(more|less|longer|at most|at least)\b/,
    'how long somebody waits can’t be expected, but when they get the lock can, as in “expect bo holds the lock before 2 s” or “expect everybody is done before 10 s”',
  ],
  [
    /^expect\b.*\b(retry storm|amplification|overload(ed)?)\b/,
    'how many calls are too many is a number, as in “expect at least 100 calls”',
  ],
  [
    /^expect (the )?(counter|count|balance|stock|total|value) (is|to be|=|equals|ends at) \d+( at the end)?$/,
    'what is written has no value. If they “read the counter” before they write it, “expect no lost update” says whether it adds up',
  ],
  [
    /^(?!expect\b).*(,| and| then) (crash(es)?|dies?)$/,
    'a fault has a line of its own, as in “2 s after ana holds the lock: kill ana”',
  ],
  [
    /^(?!expect\b).*\b(kill|pause|partition|cut|expire) the (new |next |current )?leader\b/,
    'a fault strikes somebody by name, as in “5 s after bo leads: kill bo”',
  ],
  [
    /^(?!expect\b).*\b(takes?|locks?|gets?) +every \d/,
    'how often somebody takes a lock is a number, as in “repeats 3 times”',
  ],
  [
    /\d+ ?%.*\b(repl(y|ies)|messages?|packets?|requests?)\b.*\b(lost|dropped|missing)\b|\b(loses?|drops?) \d+ ?%/,
    'messages are lost one at a time, as in “5 s: lose a reply to ana”',
  ],
  [
    /^(?!expect\b).*\b(checks?|verif(y|ies)|makes? sure)\b.*\b(lock|still)\b/,
    'nobody looks at the lock before a write: a pause can come right after the look. What helps is “the report checks tokens”',
  ],
  [
    /^((just|right|shortly|\d+ ?\w+) )?before .*:/,
    'a fault comes at a time, or after something, as in “4.9 s after ana holds the lock: pause ana for 20 s”',
  ],
  [
    /\bnever (releases?|lets? go|unlocks?|frees?|returns?)\b|\bforgets? to\b/,
    'who is done lets go of the lock. Somebody who keeps it works for longer, as in “ana takes /lock, works 5 min”',
  ],
  [
    /\b(starts?|begins?|comes?|arrives?) .*\b(earlier|later|first|before|after|last)\b/,
    'whoever is named first starts first, and a time in front says when, as in “3 s: bo takes /lock”',
  ],
  [
    /^(?!expect\b)(?!.*\?$).*\b(if|unless|otherwise|depending on)\b/,
    'nobody decides by what happens. Each does the same in every run',
  ],
  [
    /\b(read|write|shared|reader|writer)s?[- ]?locks?\b|\b(for reading|in (shared|read) mode|as (a )?readers?)\b/,
    'a lock is for one at a time. With “/lock has 3 permits” it lets three in',
  ],
  [
    /^expect\b.*\b(immediately|right away|at once|instantly|soon|quickly|fast|in time)\b/,
    'how soon is a time, as in “expect bo holds the lock before 15 s”',
  ],
  [
    /^(?!expect\b).*\b(whoever|the one (who|that|which|with)|the (current |lock )?(holder|owner))\b/,
    'a fault strikes somebody by name, as in “when ana holds the lock: kill ana”',
  ],
  [/^(?!expect\b).*\b(until|till)\b(?! \d)/, 'how long something lasts is a time, as in “pause ana for 20 s”'],
  [
    /\b(slow|latency|lag|delayed)\b/,
    'how slow something is is a time, as in “10 s: payments takes 3 s” or “network delay 50 ms”',
  ],
  [
    /\b(without waiting|non-?blocking|try-?lock|no wait|nowait)\b/,
    'whoever takes a lock waits for it, for as long as they say, as in “gives up after 1 s”',
  ],
  [/\b(priority|priorities|prefers?|preferred|fair|unfair|random(ly)?)\b/, 'whoever asks first is first'],
  [
    /\b(back-?off|jitter)\b/,
    'how long somebody waits before another try can’t be set but to one time, as in “waits 2 s between tries”',
  ],
  [
    /^expect.*(%|percent|\brate\b|\bp9\d\b|\bpercentile\b|\baverage\b)/,
    'things can be counted, as in “expect at most 3 refused calls”, but not in percent',
  ],
  [/\b\d{1,2}:\d\d:\d\d\b/, 'times count from the beginning of the run, as in “10 s: kill ana”'],
];

const ofZooKeeper: readonly Reason[] = [
  [/\b(watch(es)?|znodes?|ephemeral)\b/, 'on this service, a text has a lock and nothing else'],
];

const isClock = /\b(clocks?|ntp)\b/;

/** What can be left out, and nearly the same happens. */
const dispensable: readonly Reason[] = [
  [/^\W*(doesn't|don't|do(es)? not) (notice|know)( it| that| anything)?$/, 'whoever is cut off isn’t told'],
  [
    /^(?:the |a )?[\w-]* ?(?:is|=|starts? (?:at|with)|begins? (?:at|with)) \d+$/,
    'nobody counts. Whether an update is lost shows all the same, as in “expect no lost update”',
  ],
  [
    /\b(connect-?string|bootstrap\.servers|hosts?|servers?|url|endpoints?|port)\s*[=:]/,
    'where the servers are makes no difference',
  ],
  [/^(there is )?(no|without an?) (circuit )?(breaker|retries)$/, 'there is none unless a line says so'],
  [/\bheartbeats? (every|interval|period)\b/, 'three heartbeats come in each session timeout'],
  [
    /^(nobody|no one|\W*(and\W*)?(doesn't|don't|never|do(es)? not)) (renew|extend|refresh)(s|es)?\b/,
    'a lock isn’t renewed unless somebody “renews it”',
  ],
];

export interface Absent {
  says: string;
  /** Whether the rest says nearly the same. */
  isDispensable: boolean;
  /** Of a subject, how much it says of the text: the lowest says most. */
  rank?: number;
}

/** @returns why a sentence that wasn't understood can't be said in other words either, as far as that is known. @param scene whose names say nothing of it. */
export function whyAbsent(sentence: string, { names, about, isLeased, service }: ScriptContext): Absent | undefined {
  const written = sentence
    .toLowerCase()
    .replace(/\/\S+/g, '')
    .replace(/[\p{L}\d_-]+/gu, (word) =>
      names.includes(word) || (service && hostNamed(word) === service) ? '' : word,
    );
  // A line that says more than that is still needed.
  const without = /, (?=[a-z])/i.test(sentence) ? undefined : dispensable.find(([words]) => words.test(written));
  // Where ZooKeeper decides, a wrong clock doesn't change what a client does.
  const isVain = isClock.test(written) && about !== undefined && !isLeased && !service && !/^expect\b/.test(written);
  const rank = subjects.findIndex(([words]) => words.test(written));
  const found =
    without ?? [...(service ? ofZooKeeper : []), ...subjects, ...details].find(([words]) => words.test(written));
  const quoted = sentence.length > 80 ? `${sentence.slice(0, 80).replace(/\s+\S*$/, '')} …` : sentence;
  const says = found && `“${quoted}” can’t be said here: ${found[1]}`;
  return says === undefined
    ? undefined
    : { says, isDispensable: without !== undefined || isVain, ...(rank !== -1 && { rank }) };
}
