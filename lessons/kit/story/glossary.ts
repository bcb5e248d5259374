/** A term as the lessons use it. Stories link to it with `[lease](#term:lease)`; `glossary-runs.ts` has its example. */
export interface GlossaryTerm {
  term: string;
  /** One or two sentences. */
  definition: string;
  /** Search terms for it: synonyms, error names. */
  also?: string;
}

export const glossary = {
  availability: {
    term: 'availability',
    definition: 'The share of calls that get a good answer.',
    also: 'uptime, SLA, nines',
  },
  backoff: {
    term: 'backoff',
    definition: 'Waiting before the next attempt, and longer after each failure.',
    also: 'exponential backoff, retry delay',
  },
  believes: {
    term: 'believes',
    definition: 'What a client has in memory. It can be wrong, and the client may have no way to know.',
    also: 'zombie, stale holder, split brain',
  },
  breaker: {
    term: 'circuit breaker',
    definition: 'Sits in front of a service and stops calls to it while too many of them fail.',
    also: 'CircuitBreakerOpenException, CallNotPermittedException, fail fast',
  },
  bulkhead: {
    term: 'bulkhead',
    definition:
      'A limit on the calls in progress to one dependency, so that it can’t tie up all your threads when it’s slow. Further calls wait in a short queue, or are refused.',
    also: 'BulkheadFullException, isolation',
  },
  'client-library': {
    term: 'Curator, kazoo',
    definition:
      'Client libraries for ZooKeeper: Curator for Java, kazoo for Python. They reconnect for you, and come with locks and elections.',
    also: 'client library, recipes',
  },
  consensus: {
    term: 'consensus',
    definition:
      'How servers agree on one value, or one order of changes, even if some of them fail. Each decision costs at least a round trip to a majority.',
    also: 'Paxos, Raft, Zab, atomic broadcast',
  },
  czxid: {
    term: 'czxid',
    definition:
      'The zxid of the change that created a znode. A znode created later has a higher one; those created in one multi share it.',
  },
  deadline: {
    term: 'deadline',
    definition:
      'The time by which a whole call should be over, with all its retries. Many retry loops check it only between tries, so a try without a timeout can outlast it.',
    also: 'time limit',
  },
  ensemble: {
    term: 'ensemble',
    definition:
      'The servers of one ZooKeeper, usually three or five. Each has a copy of all znodes, and a change needs a majority of them.',
    also: 'cluster, follower, replica',
  },
  ephemeral: {
    term: 'ephemeral',
    definition: 'An ephemeral znode is deleted when the session that created it ends.',
    also: 'NoChildrenForEphemerals, ephemeral node, ephemeralOwner',
  },
  fallback: {
    term: 'fallback',
    definition: 'What a caller does instead when its first choice fails or is too slow.',
    also: 'graceful degradation',
  },
  'fencing-token': {
    term: 'fencing token',
    definition:
      'A number that goes up with every new holder of a lock. A resource refuses any number lower than the highest it has seen, but a write that is based on a read still needs a version check.',
    also: 'zombie write, late write, stale writer',
  },
  generation: {
    term: 'generation',
    definition:
      'A number that goes up whenever a breaker changes state. A call carries the generation that let it through.',
  },
  'half-open': {
    term: 'half-open',
    definition: 'The state in which a breaker lets a few calls through to find out whether the service has recovered.',
    also: 'trial call, probe',
  },
  heartbeat: {
    term: 'heartbeat',
    definition:
      'A small message that an idle client sends to keep its session alive. It shows that the client library runs, not that your code does.',
    also: 'ping, keepalive',
  },
  holds: {
    term: 'holds',
    definition:
      'Owns the first znode in line. ZooKeeper only keeps the znodes; the clients agree that the first one holds the lock.',
    also: 'lock owner',
  },
  'hybrid-clock': {
    term: 'hybrid clock',
    definition:
      'A wall clock with a counter behind it: close to the real time, and always ahead of every stamp that its server has seen.',
    also: 'hybrid logical clock, HLC',
  },
  idempotent: {
    term: 'idempotent',
    definition: 'Doing it twice has the same effect as doing it once.',
    also: 'exactly once, duplicate request, double charge, idempotency key',
  },
  invariant: { term: 'invariant', definition: 'Something that has to be true at every instant of every run.' },
  jitter: {
    term: 'jitter',
    definition: 'A random part of a wait, so that clients don’t all come back at once.',
    also: 'thundering herd, retry storm',
  },
  'lamport-clock': {
    term: 'Lamport clock',
    definition:
      'A counter that servers pass along in their messages. Each event gets a higher number than any event that the server has heard of.',
    also: 'logical clock, logical timestamp, happened before',
  },
  'last-write-wins': {
    term: 'last write wins',
    definition:
      'When two writes conflict, the database keeps the one with the later timestamp and silently drops the other.',
    also: 'LWW, conflict resolution, lost update, clock skew',
  },
  leader: {
    term: 'leader',
    definition:
      'The member of a group that is elected to decide for all. An ensemble has one among its servers, and your programs can elect their own.',
    also: 'master, primary',
  },
  lease: { term: 'lease', definition: 'A right that expires unless it is renewed in time.', also: 'TTL, lock timeout' },
  'load-shedding': {
    term: 'load shedding',
    definition: 'Refusing some calls at once when there are too many, so that the rest are answered in time.',
    also: 'admission control, bounded queue',
  },
  'metastable-failure': {
    term: 'metastable failure',
    definition:
      'An outage that outlasts its trigger, because the system’s own reaction, such as retrying, keeps it overloaded.',
    also: 'death spiral, congestion collapse',
  },
  partition: {
    term: 'partition',
    definition: 'Two machines are both running and can’t reach each other.',
    also: 'split brain, netsplit, network failure, ConnectionLoss',
  },
  permit: { term: 'permit', definition: 'One of a limited number of rights to go ahead.' },
  quorum: {
    term: 'quorum',
    definition: 'Enough servers that any two such groups share one: here, a majority.',
    also: 'majority, split brain',
  },
  'retry-budget': {
    term: 'retry budget',
    definition:
      'Allows retries only in proportion to calls: one for ten, say. When it is spent, a failure stays a failure.',
    also: 'retry throttling, retry quota, retry token bucket',
  },
  saga: {
    term: 'saga',
    definition:
      'A change in several places, where each part can be undone by itself. If the change fails, the parts that were made are undone.',
    also: 'compensation, compensating transaction, rollback, two-phase commit, distributed transaction',
  },
  seed: {
    term: 'seed',
    definition:
      'The number from which a simulated run takes all its randomness. The same seed and settings give the same run.',
    also: 'deterministic, reproducible',
  },
  semaphore: {
    term: 'semaphore',
    definition: 'Lets in as many callers as it has permits. With one permit it’s a lock.',
    also: 'concurrency limit',
  },
  sequential: {
    term: 'sequential',
    definition: 'ZooKeeper appends a rising number to the name of a sequential znode.',
    also: 'NodeExists, sequence number',
  },
  session: {
    term: 'session',
    definition:
      'Ties a client to an ensemble. It survives lost connections, and ends when the client closes it or the ensemble hears nothing for the session timeout, counted from its last heartbeat or request.',
    also: 'session expired, SessionExpired, SessionExpiredException, KeeperErrorCode, heartbeat, GC pause',
  },
  stale: { term: 'stale', definition: 'True before a change, and read after it.', also: 'stale read, old value' },
  suspended: {
    term: 'suspended',
    definition: 'The client has lost its connection and doesn’t know whether its session is still alive.',
    also: 'ConnectionLoss, ConnectionLossException, disconnected, KeeperErrorCode',
  },
  sync: {
    term: 'sync',
    definition:
      'Asks a client’s server to catch up with the ensemble’s leader before it answers the next read. On the leader itself it doesn’t wait, and can miss the latest write.',
  },
  throttle: {
    term: 'throttle',
    definition: 'To refuse or delay calls because too many come, in a period or at once.',
    also: 'rate limit, quota',
  },
  timeout: {
    term: 'timeout',
    definition: 'The longest that a caller waits for one answer. It ends the wait, not the work at the other end.',
    also: 'read timeout, connect timeout',
  },
  'vector-clock': {
    term: 'vector clock',
    definition:
      'One counter for each server. Comparing two stamps shows whether one write knew of the other, or neither did.',
    also: 'version vector, siblings, concurrent writes, conflict',
  },
  watch: {
    term: 'watch',
    definition:
      'A request to be told when a znode changes. One set by a read fires once; one set with addWatch keeps firing. Both end with the session.',
    also: 'watcher, missed event',
  },
  znode: {
    term: 'znode',
    definition: 'A node of ZooKeeper’s tree: a path, a little data, and a version.',
    also: 'NodeExists, NodeExistsException, NoNode, NoNodeException, BadVersion, NotEmpty, KeeperErrorCode',
  },
  zxid: { term: 'zxid', definition: 'The number ZooKeeper gives to each change. Later changes have higher numbers.' },
} as const satisfies Record<string, GlossaryTerm>;

export type TermId = keyof typeof glossary;

export function isTerm(id: string): id is TermId {
  return Object.hasOwn(glossary, id);
}
