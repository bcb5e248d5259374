/** An example run for each glossary term. Only the build reads this; pages get the finished drawings. */
import type { Excerpt } from './excerpt.ts';
import type { TermId } from '../kit/story/glossary.ts';

export interface GlossaryExample extends Excerpt {
  /** What to see in the figure, in a sentence. */
  caption: string;
}

const frozenHolder = { lesson: 'two-holders', lanes: ['lock', 'ana', 'bo'] };
const fenced = { lesson: 'two-holders', variant: 'corrected', lanes: ['ana', 'bo', 'resource'] };
const fivePermits = { lesson: 'timing-not-load', variant: 'semaphore' };
const storm = { lesson: 'retry-storm', variant: 'crowd' };
const limitedQueries = { lesson: 'latency-aware-cache', variant: 'limited', toMs: 25_000 };
const serverBehind = { lesson: 'stale-read', lanes: ['server-3', 'server-1'] };

export const examples: Readonly<Record<TermId, GlossaryExample>> = {
  availability: {
    ...storm,
    caption: 'Every question is answered until the model slows down. Soon none is, even after it recovers.',
  },
  backoff: {
    lesson: 'retry-storm',
    variant: 'agent-mended',
    lanes: ['library'],
    toMs: 3500,
    caption: 'Five tries. Each wait is twice as long as the one before.',
  },
  believes: { ...frozenHolder, caption: 'The lock is Bo’s now, and Ana still believes it’s hers.' },
  breaker: {
    lesson: 'circuit-breaker',
    variant: 'limit',
    caption: 'The service hangs, calls time out, and the breaker opens.',
  },
  bulkhead: {
    ...limitedQueries,
    caption: 'Only a few queries may go to the database at once. The rest are refused, so no long queue forms.',
  },
  'client-library': {
    lesson: 'registration',
    variant: 'frozen',
    caption: 'Ana’s session ends. kazoo opens a new one by itself, without her znode.',
  },
  consensus: { ...serverBehind, caption: 'Two servers of three agree on the change. The third learns of it later.' },
  czxid: { ...fenced, caption: 'Each holder’s token is the czxid of their znode, drawn here as 1 and 2.' },
  deadline: {
    lesson: 'kazoo-retry',
    toMs: 10_000,
    caption: 'The deadline passes after 0.5 s, in the middle of a try. The call goes on.',
  },
  ensemble: {
    ...serverBehind,
    caption: 'An ensemble of three. Two servers go on while the third is cut off.',
  },
  ephemeral: {
    lesson: 'registration',
    caption: 'Ana’s znode outlives her process, and goes with its session.',
  },
  fallback: {
    lesson: 'latency-aware-cache',
    toMs: 25_000,
    caption: 'Redis hangs, so every query goes to the database, which can’t keep up.',
  },
  'fencing-token': { ...fenced, caption: 'The report has seen Bo’s 2, so it refuses Ana’s 1.' },
  generation: {
    lesson: 'playground/breakers',
    variant: 'corrected',
    toMs: 30_000,
    caption: 'The breaker opens, tests, opens again and closes: a new generation each time.',
  },
  'half-open': {
    lesson: 'circuit-breaker',
    variant: 'stuck',
    caption: 'The test call is never answered, so this breaker stays half-open.',
  },
  heartbeat: {
    lesson: 'dead-holder',
    lanes: ['lock', 'heartbeats', 'ana'],
    caption: 'Ana’s heartbeats go on while her work hangs, and stop when she is killed.',
  },
  holds: {
    ...frozenHolder,
    caption: 'The top bar is what ZooKeeper says: first Ana holds the lock, then Bo.',
  },
  'hybrid-clock': {
    lesson: 'clocks',
    variant: 'hybrid',
    caption: 'Bo’s clock is slow, but he has seen Ana’s write. His correction wins.',
  },
  idempotent: {
    lesson: 'did-it-happen',
    variant: 'corrected',
    caption: 'The shop asks again with the same key. The bank charges once.',
  },
  invariant: {
    ...frozenHolder,
    caption: '“At most one believes they hold the lock” is false during the band.',
  },
  jitter: {
    lesson: 'retry-storm',
    variant: 'random',
    knobs: { perSecond: 0, stumbleFromMs: 0, stumbleMs: 70_000 },
    lanes: ['library'],
    toMs: 20_000,
    caption: 'The waits between these tries are random.',
  },
  'lamport-clock': {
    lesson: 'clocks',
    variant: 'counter-busy',
    caption: 'Bo’s server has heard of Ana’s write, so his gets a higher number.',
  },
  'last-write-wins': { lesson: 'clocks', caption: 'Bo writes last, but his clock is slow. The typo stays.' },
  leader: {
    lesson: 'leader-election',
    lanes: ['ana', 'bo'],
    caption: 'Ana is cut off and Bo is elected. For a while, both lead.',
  },
  lease: {
    lesson: 'lease',
    lanes: ['lease', 'ana'],
    caption: 'Ana’s renewal is lost. Her lease expires, and Bo gets it.',
  },
  'load-shedding': {
    ...limitedQueries,
    caption: 'Queries beyond the limit are refused, and the database keeps up with the rest.',
  },
  'metastable-failure': { ...storm, caption: 'The slowdown ends, but retries keep the model overloaded.' },
  partition: {
    lesson: 'session',
    caption: 'Ana and ZooKeeper are both running. The network between them is down.',
  },
  permit: { ...fivePermits, caption: 'Fifty callers, a row each. Each calls only while it holds a permit.' },
  quorum: {
    ...serverBehind,
    caption: 'Two servers of three have the new address. That’s enough to confirm it.',
  },
  'retry-budget': {
    lesson: 'retry-storm',
    variant: 'both',
    caption: 'Few calls are retried while the model is slow, so answers come back when it recovers.',
  },
  saga: {
    lesson: 'partial-failure',
    variant: 'corrected',
    caption: 'Ana’s card is declined, so her order puts the book back. A second undo changes nothing.',
  },
  seed: {
    lesson: 'playground/queues',
    variant: 'exponential',
    lanes: ['caller-1'],
    caption: 'These calls come at random, and at the same moments each time you open this run.',
  },
  semaphore: { ...fivePermits, caption: 'Five permits: fifty callers are served five at a time.' },
  sequential: {
    lesson: 'lock-recipe',
    variant: 'crowd',
    lanes: ['workers'],
    caption: 'Twenty workers get the lock in the order of their znodes’ numbers.',
  },
  session: { lesson: 'session', caption: 'Ana’s session outlives her connection, until the timeout is up.' },
  stale: {
    lesson: 'stale-read',
    lanes: ['server-3', 'server-1', 'bo'],
    caption: 'Bo’s server is behind, and answers with the old address.',
  },
  suspended: {
    lesson: 'session',
    caption: 'Ana is disconnected. Her session ends meanwhile, and she can’t know.',
  },
  sync: {
    lesson: 'stale-read',
    variant: 'sync',
    lanes: ['server-3', 'server-1', 'bo'],
    caption: 'Bo calls sync, and reads only after his server has caught up.',
  },
  throttle: {
    lesson: 'timing-not-load',
    caption: 'Fifty call at once. The model takes five and refuses the rest.',
  },
  timeout: {
    lesson: 'kazoo-retry',
    variant: 'each',
    toMs: 5000,
    caption: 'The shop stops waiting when its timeout is up, whatever the network does.',
  },
  'vector-clock': {
    lesson: 'clocks',
    variant: 'vector-phone',
    caption: 'Neither write knew of the other, so both are kept.',
  },
  watch: {
    lesson: 'lost-watch',
    lanes: ['price', 'session', 'ana'],
    caption: 'Ana’s watch fires for the first change. It ends with her session, so nobody tells her of the second.',
  },
  znode: {
    lesson: 'stale-read',
    lanes: ['ana', 'server-3'],
    caption: 'Ana creates a znode with an address in it, then changes it: version 0, then 1.',
  },
  zxid: {
    ...serverBehind,
    caption: 'Every server applies changes in zxid order. Bo’s gets to the second one later.',
  },
};
