/** What each step of the path asks of code under review. The last page of a chapter, or of the route, lists those of its steps. */
export interface ReviewRule {
  /** True of code that passes. Markdown. */
  check: string;
  /** What happens otherwise. Markdown. */
  why: string;
  /** The id of the lesson's figure whose proof bears the rule out. A primer has no proofs. */
  figure?: string;
  /** Further runs, under that figure's settings, for what the rule says beyond the figure: see `kit/story/proof.ts`. */
  proof?: string;
}

/** By the id of a lesson or a primer. */
export const reviewRules: Readonly<Record<string, ReviewRule>> = {
  'how-sessions-work': {
    check: 'Work that depends on a session pauses when the connection is lost.',
    why: 'The server ends the session by its own countdown, and can’t tell a client that it can’t reach.',
  },
  registration: {
    check: 'Each new session creates its own ephemeral znode, once the old one has gone.',
    why: 'After a quick restart, `NodeExists` may mean the dead process’s znode, which is about to expire.',
    figure: 'end',
  },
  'lost-watch': {
    check: 'After a reconnection, the code reads again and sets its watches again.',
    why: 'A watch can be lost with its connection or session, and a new one doesn’t report what you missed.',
    figure: 'end',
  },
  session: {
    check: 'When answers stop, the client stops sending or reconnects, even if it says “connected”.',
    why: 'Each request restarts kazoo’s silence timer, so a busy client can lose its session without a warning.',
    figure: 'end',
  },
  'stale-read': {
    check: 'A write that depends on a read names the version that was read.',
    why: 'Any read can be stale by the time you act, even after a `sleep` or a `sync`.',
    figure: 'end',
  },
  'how-locks-work': {
    check: 'One lock is held from the read to the write, and it isn’t the data’s only protection.',
    why: 'A lock around the save alone still loses updates, and a frozen holder can lose its lock without knowing it.',
  },
  'build-a-lock': {
    check: 'The lock is freed when its holder dies.',
    why: 'A persistent znode, or a key without an expiry, stays until somebody deletes it. Prefer your library’s lock to your own.',
    figure: 'end',
  },
  'lock-recipe': {
    check: 'A waiter checks again after every wake-up: `while`, not `if`.',
    why: 'The znode ahead also goes when its owner leaves the line, while somebody else still holds the lock.',
    figure: 'end',
  },
  'orphan-lock': {
    check: 'Releasing a lock, or giving up on it, is retried until the znode is gone.',
    why: 'After a lost delete, the znode can block everybody for as long as its session lives.',
    figure: 'end',
  },
  'dead-holder': {
    check: 'The work under a lock has a timeout that stops it, set above your slowest good run.',
    why: 'Heartbeats go on while the work hangs, so the lock is never freed.',
    figure: 'end',
  },
  'two-holders': {
    check: 'Each write under a lock carries a fencing token, which storage checks in the same step.',
    why: 'A holder can freeze after checking its lock, and write after the next holder has. Without a version check, reads need the token too.',
    figure: 'end',
    proof: 'harm in careful; not harm in corrected',
  },
  'which-lock': {
    check: 'You know what keeps this lock alive: a clock, a thread or a connection.',
    why: 'None of them sees the work. Ask what happens when the holder is slow, hung or frozen.',
    figure: 'end',
  },
  'runs-twice': {
    check: 'A scheduled job is safe to run twice, even with a lock.',
    why: 'A server that starts late finds the lock free again. Give each effect a key that its receiver checks.',
    figure: 'end',
  },
  'thundering-herd': {
    check: 'Each waiter watches the one ahead of it, not the whole list.',
    why: 'Otherwise one task wakes them all, and everybody who shares the server waits for their requests. The cost is that a dead watcher stalls the line until its session expires.',
    figure: 'attack',
  },
  'how-retries-work': {
    check: 'Retries are limited, back off, and have jitter.',
    why: 'Every retry is more load, and callers that failed together come back together.',
  },
  'timing-not-load': {
    check: 'A limit on calls in progress is kept with a semaphore that all callers share.',
    why: 'A rate limiter doesn’t know when a call ends. At the same rate, slower calls mean more of them at once.',
    figure: 'slow',
  },
  'kazoo-retry': {
    check: 'Every try has its own timeout, and the caller backs off when it fires.',
    why: 'Many retry deadlines are checked only after an error. A slow answer isn’t one, so callers keep an overloaded server busy.',
    figure: 'fixes',
  },
  'retry-storm': {
    check: 'Only one layer retries, and it has a budget.',
    why: 'Three layers of three tries make up to 27 calls. Count your SDKs and proxies too.',
    figure: 'fixes',
  },
  'did-it-happen': {
    check: 'A timeout is handled as “unknown”, and every try sends the same idempotency key.',
    why: 'The call may have worked. Without the key, the other side can’t tell a retry from a new request.',
    figure: 'end',
  },
  idempotency: {
    check:
      'A handler claims the key atomically before it acts, and passes the key on to everything that must happen once.',
    why: 'If it looks first and saves afterwards, two requests can both find nothing, and both charge. A claim can also expire while its owner is only frozen, so the charge and the parcel each need the key.',
    figure: 'end',
  },
  'how-breakers-work': {
    check: 'Calls through a breaker have a timeout, and a half-open breaker limits its trial calls.',
    why: 'A call that hangs is never counted as failed, and a service that is recovering can’t take everybody at once.',
  },
  'circuit-breaker': {
    check: 'The breaker opens on the recent failure rate, after a minimum number of calls.',
    why: 'A total of failures opens on a healthy service. “Five in a row” misses a stalled server while a healthy one keeps answering.',
    figure: 'stall',
  },
  'latency-aware-cache': {
    check: 'A cache’s fallback refills the cache, and has its own limit.',
    why: 'Otherwise the cache drains during an outage, and the fallback gets the full load.',
    figure: 'grow',
  },
  'partial-failure': {
    check: 'An undo reverses only what its step did, and leaves a record that refuses the step if it arrives later.',
    why: 'After a timeout, you don’t know whether the step or its undo happened. Dropping repeats isn’t enough: if the step never arrived, the first undo is one too many.',
    figure: 'end',
  },
  'quorum-write': {
    check: 'A write with too few OKs counts as “unknown”, and is finished, not rolled back.',
    why: 'A silent server may have stored it, and somebody may have read it.',
    figure: 'end',
  },
  'leader-election': {
    check:
      'A new leader announces its fencing token to every receiver before it acts, and each receiver stores it durably.',
    why: 'A receiver obeys the old leader until it has seen a higher token, and does so again if a restart makes it forget that token.',
    figure: 'end',
  },
  lease: {
    check: 'A lease is counted from when it was requested, and each write under it carries its fencing token.',
    why: 'The server’s countdown starts before the grant arrives, a frozen holder can’t stop itself, and a write can be delayed.',
    figure: 'end',
  },
  clocks: {
    check: 'Conflicting writes are settled by version, not by timestamps from different machines.',
    why: 'With “last write wins”, a slow or fast clock makes the newer write lose, without an error. A hybrid clock orders a write only after the stamps that its server has seen.',
    figure: 'end',
  },
};
