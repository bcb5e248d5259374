/**
 * The plain words of statecharts.
 *
 * A trigger's words follow “when”. Its key is `event`, `event [guard]` or `after delay`, optionally followed by `> state` for the
 * transitions that end there. A guard's parameters may be left out. `state: event` is for the transitions that one state defines.
 * Words under an event alone must be true whichever guard held.
 */
import { flawNotes } from '../stage/flaw-notes.ts';
import type { MachineId, StateOf } from '../../machines/catalogue.ts';

type WordTable = Readonly<Record<string, string>>;

type ByState<State extends string, Row> = Readonly<Partial<Record<State, Row>>>;

interface MachineWords<State extends string = string> {
  title?: string;
  /** Whose states they are, if not those of the process that runs it. */
  subject?: string;
  /** By path. It replaces a state's description, or gives a nested state that has none a box of its own. */
  states?: ByState<State, string>;
  /** By path, for a small room. By default, a state's name in the source. */
  shorts?: ByState<State | `${State}:${'succeeded' | 'failed'}`, string>;
  /** By path, the other states that count as that one in a run's chart. */
  merged?: ByState<State, readonly State[]>;
  /** The same, for primers. */
  coarse?: ByState<State, readonly State[]>;
  triggers?: WordTable;
  /** The keys of the triggers that mean success. Their arrows are drawn even in a run that only fails. */
  successes?: readonly string[];
  /** By the path of a state that the machine returns to however it fares. Each outcome gets a box of its own: `idle:failed`. */
  outcomes?: ByState<State, { succeeded: string; failed: string }>;
  /** What a line at fault does in the chart, and the key of its arrow, by its entry in `flawNotes`. */
  flaws?: LineWords;
  /** What a changed line does in the chart, by a part of its code. */
  fixes?: LineWords;
  /** The same, for lines that may or may not help. */
  changes?: LineWords;
}

type LineWords = Readonly<Record<string, { words: string; arrow?: string; label?: string }>>;

/** For events that mean the same in every machine. */
export const commonTriggers: WordTable = {
  start: 'the code starts',
  acquire: 'acquire() is called',
  release: 'release() is called',
  cancel: 'the caller gives up',
  call: 'a request arrives',
  settled: 'the call ends',
  connected: 'it connects',
  suspended: 'the link drops',
  notified: 'a watch fires',
  replied: 'a request ends',
  'replied [done]': 'the server confirms',
  'replied [answered]': 'the server answers',
  'replied [unknown]': 'the answer is lost',
  'replied [noNode]': 'the znode is missing',
  'replied [done(enter)]': 'its znode is created',
  'replied [done(watch)]': 'the watch is set',
  'replied [answered(leave)]': 'the delete returns',
  'replied [isFirst]': 'nobody is ahead',
  'after acquireDeadline': 'the time is up',
  'after work': 'the work is done',
};

/** The triggers that a reader can cause in any run, by beginning or ending a fault. */
export const faultTriggers = [
  'suspended',
  'expired',
  'disconnected',
  'received [accepts]',
  'settled [trips]',
  'settled [reopens]',
  'settled [recloses]',
];

const lockShorts = { joining: 'asking', trying: 'asking', queued: 'checking', held: 'holding', withdrawing: 'leaving' };
const sessionEnds = { expired: 'the session is lost', closed: 'the session is closed' };
const lockNews = {
  held: 'the lock is granted',
  released: 'the lock is freed',
  doubted: 'the lock is in doubt',
  lost: 'the lock is lost',
  failed: 'the attempt fails',
};
const writes = { written: 'the write succeeds', refused: 'the write is refused' };
const [pauseEnds, leaseEnds] = ['the pause ends', 'the lease runs out'];
/** A holder goes by its own clock, so the lease itself may have run out earlier. */
const countdownEnds = 'its own countdown ends';
const jitter = { drawn: 'the wait is chosen' };
const lockStates = { queued: 'checks who is ahead', 'queued.waiting': 'waits for the lock' };
/** The states of a lock with several permits. */
export const permitStates: WordTable = {
  idle: 'doesn’t need a permit',
  joining: 'asks for a permit',
  'queued.waiting': 'waits for a permit',
  held: 'holds a permit',
  doubtful: 'may have lost a permit',
  releasing: 'gives a permit back',
  lost: 'has lost a permit',
  failed: 'didn’t get a permit',
};
const lockFlaws = {
  [flawNotes.unfenced]: { words: 'trusts “holds the lock”, but a process can stay there after its session ends' },
};
const lockFixes = {
  token: { words: 'lets the store refuse a holder that is out of date' },
};
const registersAgain = { words: 'registers again in each new session' };
const retryStates = { drawing: 'picks a random wait' };
const votes = { '[hasQuorum]': 'a quorum says OK', 'after timeout': 'the time is up' };
const resentVotes = {
  ...votes,
  '[isBeyond]': 'too many refuse',
  '[isEverywhere]': 'all say OK',
  'after retry': pauseEnds,
};

export const machineWords: Readonly<Record<string, MachineWords>> = {
  session: {
    shorts: { suspended: 'disconnected' },
    successes: ['received [accepts]'],
    triggers: {
      received: 'the server answers',
      'received > suspended': 'a reply is out of order',
      'received [accepts]': 'the server accepts',
      'received [refuses]': 'the server says “expired”',
      'received [replaces]': 'the session is replaced',
      'received [deniesUs]': 'the login is denied',
      'received [endsSession]': 'the server confirms',
      disconnected: 'the link drops',
      'disconnected > connecting': 'it starts a new session',
      '[canOpenAnother]': 'it starts a new session',
      close: 'the code closes',
      'after readTimeout': 'the server is silent',
      'after pingInterval': 'a ping gets no answer',
      'after patience': 'it gives up waiting',
      'after mostSuspended': 'it gives up waiting',
    },
  },
  lock: {
    shorts: { ...lockShorts, doubtful: 'in doubt' },
    // How the line works is the answer to an exercise.
    coarse: { 'queued.waiting': ['joining', 'queued'], idle: ['releasing', 'cleaning'] },
    states: lockStates,
    flaws: lockFlaws,
    fixes: {
      ...lockFixes,
      'zk.delete': { arrow: 'cleaning>idle', label: 'ZooKeeper answers', words: 'runs again if it gets no answer' },
    },
    triggers: {
      ...sessionEnds,
      // `withLock` closes its session right after it releases, without waiting for the server's answer.
      'releasing: closed': 'it has let go',
      'replied [admitted]': 'its turn has come',
      'replied [done(list)]': 'others are ahead',
      'replied [done(recognise)]': 'its znode is found',
      'replied [missing]': 'its znode is missing',
      'replied [isIntruded]': 'a stranger is in the line',
      'replied [refusedEntry]': 'the server refuses',
      'replied [refusedLine]': 'the server refuses',
      'replied [stillOwn]': 'its znode is still there',
      'replied [ownGone]': 'its znode is gone',
      'replied [answered(verify)]': 'the check fails',
      'replied [answered(seek)]': 'no znode is found',
      'notified [ownGone]': 'its znode is deleted',
      'notified [wakes]': 'its watch fires',
    },
  },
  quorumAsWritten: {
    title: 'quorum write',
    triggers: { ...votes, '[hasAll]': 'too few say OK', 'after stragglers': pauseEnds },
  },
  quorumReader: { title: 'quorum read', triggers: { '[isAgreed]': 'a quorum agrees' } },
  register: { title: 'quorum write', triggers: resentVotes },
  saga: {
    title: 'quorum write',
    triggers: { ...resentVotes, '[isNowhere]': 'all have undone it', crashed: 'it crashes', restarted: 'it restarts' },
  },
  singleZnodeLock: {
    title: 'lock',
    shorts: lockShorts,
    states: { trying: 'tries to create the znode', 'trying.waiting': 'waits to try again' },
    flaws: {
      [flawNotes.persistentLock]: {
        arrow: 'trying>trying.waiting',
        words: 'leaves a dead holder’s znode, so this loop never ends',
      },
    },
    fixes: {
      'gone(': { arrow: 'trying.waiting>trying', words: 'waits for a watch to fire, instead of polling' },
      ephemeral: { arrow: 'trying>held', words: 'removes a dead holder’s znode, so the next try succeeds' },
    },
    triggers: {
      expired: sessionEnds.expired,
      notified: 'its watch fires',
      'replied [done(create)]': 'the znode is created',
      'replied > trying.waiting': 'the znode is taken',
      'replied > failed': 'a request fails',
      'after pollInterval': pauseEnds,
    },
  },
  program: {
    title: 'your code',
    triggers: {
      '> waiting': 'the code awaits',
      '> working': 'work() is called',
      '> calling': 'it calls a service',
      '> returned': 'the code returns',
      '> crashed': 'an error isn’t caught',
      '> gaveUp': 'it is told to stop',
    },
  },
  homemadeLock: {
    title: 'lock',
    shorts: lockShorts,
    states: { ...lockStates, withdrawing: 'gives up its place' },
    flaws: {
      [flawNotes.looksOnce]: {
        arrow: 'queued.waiting>held',
        words: 'goes from waiting to holding without checking who is ahead',
      },
    },
    fixes: {
      while: {
        arrow: 'queued.waiting>queued',
        words: 'leads from waiting to a check, never straight to holding',
      },
    },
    triggers: {
      expired: sessionEnds.expired,
      'replied [isBehind]': 'others are ahead',
      'notified [watchedGone & assumesTurn]': 'the znode ahead is deleted',
      'notified > held': 'the znode ahead is deleted',
      'notified [watchedChanged]': 'its watch fires',
      'replied [isBehind & polls]': 'others are ahead',
      'replied [done(watch)]': 'others are ahead',
      'replied > failed': 'a request fails',
      'after pollInterval': pauseEnds,
    },
  },
  kazooLock: {
    title: 'lock',
    shorts: { ...lockShorts, 'trying.listing': lockShorts.queued },
    // It gets the states of our lock, which stories compare it with.
    states: { 'trying.listing': lockStates.queued },
    merged: { trying: ['backingOff'], 'trying.listing': ['trying.watching'] },
    flaws: {
      ...lockFlaws,
      [flawNotes.lostDelete]: { arrow: 'cleaning>idle', words: 'ignores a lost delete, so the znode stays in line' },
    },
    fixes: lockFixes,
    triggers: {
      ...jitter,
      expired: sessionEnds.expired,
      'replied [isRetried]': 'the link or session is lost',
      'replied [done(create)]': 'its znode is created',
      'replied [finds]': 'its znode is found',
      'replied [isOver]': 'a request fails',
      'replied [isMissing]': 'its znode is missing',
      'replied [done(watch)]': 'others are ahead',
      'replied [answered(delete)]': 'the delete returns',
      'cleaning.deleting: replied': 'the delete works or fails',
      'drawn [isTooLate]': 'no time is left',
      'after wakeTimeout': 'the time is up',
      'after retrySleep': pauseEnds,
    },
  },
  lockHolder: {
    title: 'work',
    states: { 'calling.working': 'works under the lock', 'calling.writing': 'writes', 'calling.hanging': 'is stuck' },
    flaws: {
      [flawNotes.unfenced]: {
        arrow: 'calling.working>calling.writing',
        words: 'is reached even if the lock was lost during the work',
      },
    },
    fixes: lockFixes,
    triggers: {
      ...lockNews,
      ...writes,
      expired: sessionEnds.expired,
      hang: 'the work hangs',
      unwelcome: 'it is asked to leave',
      'after holdDeadline': 'the time is up',
    },
  },
  errand: {
    title: 'work',
    triggers: {
      ...lockNews,
      ...writes,
      found: 'the value arrives',
      hang: 'the work hangs',
    },
  },
  follower: {
    title: 'watcher',
    states: { following: 'uses its cached value' },
    fixes: {
      "'expired', refresh": {
        arrow: 'following>reading',
        label: 'a new session starts',
        words: 'adds a way back to reading that needs no watch',
      },
    },
    flaws: {
      [flawNotes.lostWatch]: {
        arrow: 'following>reading',
        words: 'is the only way back to reading, and it ends with the session',
      },
      [flawNotes.noReread]: { arrow: 'watching>following', words: 'goes back to the old value without reading' },
    },
    triggers: {
      'connected [readsAgain]': 'a new session starts',
      'connected [watchesAgain]': 'a new session starts',
      'replied [isRead]': 'the value arrives',
      'replied > waiting': 'the read fails',
      notified: 'the watch fires',
      'after retry': pauseEnds,
      'after poll': 'the poll timer fires',
    },
  },
  writer: {
    triggers: {
      change: 'a new value is due',
      'replied [isConfirmed]': 'the server confirms',
      'after tell': 'others are told',
    },
  },
  caller: {
    shorts: { drawing: 'jitter', backingOff: 'backoff' },
    states: { ...retryStates, backingOff: 'waits to try again', leaving: 'passes its turn on' },
    fixes: {
      semaphore: {
        arrow: 'waiting>calling',
        words: 'gives a turn only when a slot is free, so nobody has to retry',
      },
    },
    flaws: {
      [flawNotes.unboundedCalls]: {
        arrow: 'waiting>calling',
        words: 'gives a caller its turn even if the model is full',
      },
    },
    triggers: {
      ...jitter,
      failed: lockNews.failed,
      held: 'the turn comes',
      admitted: 'the turn comes',
      answered: 'the model answers',
      throttled: 'the call is refused',
      released: 'the place is freed',
      'after callTimeout': 'the call times out',
      'after retryWait': 'it is time to retry',
    },
  },
  model: { triggers: { 'call [takesLastSlot]': 'the last slot is taken', worked: 'a call is done' } },
  localSemaphore: {
    title: 'semaphore',
    triggers: { acquire: 'the last permit is taken', release: 'a permit is released' },
  },
  limiterPolicy: {
    title: 'limiter',
    triggers: { acquire: 'a caller asks', 'after turn': 'the next turn comes' },
  },
  asker: {
    title: 'request',
    successes: ['settled [isAnswer]'],
    triggers: {
      'settled [isAnswer]': 'the call succeeds',
      'settled > failed': 'the call fails',
      'settled [hasMore]': 'the next call is due',
      'after patience': 'the time is up',
    },
  },
  retry: {
    shorts: { trying: 'calling', drawing: 'jitter', 'idle:succeeded': 'answered', 'idle:failed': 'gave up' },
    coarse: { waiting: ['drawing'] },
    states: { ...retryStates, trying: 'is calling' },
    successes: ['settled [hasSucceeded]'],
    outcomes: { idle: { succeeded: 'has the answer', failed: 'has given up' } },
    flaws: {
      [flawNotes.unsafeRetry]: { arrow: 'waiting>trying', words: 'runs again, though the try before may have charged' },
    },
    fixes: {
      key: {
        arrow: 'waiting>trying',
        words: 'retries as before, but the key marks it as a repeat',
      },
    },
    triggers: {
      ...jitter,
      'settled [hasSucceeded]': 'the try succeeds',
      'settled [isOverBudget]': 'the budget is spent',
      'settled [hasFailed]': 'the try fails',
      'settled [hasFailed] > idle:failed': 'the last try fails',
      'after patience': 'the try times out',
      'after patience > idle:failed': 'the last try times out',
      'drawn > idle:failed': 'no time is left',
      'after backoff': 'it is time to retry',
    },
  },
  kazooRetry: {
    title: 'retry',
    states: retryStates,
    triggers: {
      ...jitter,
      'settled [isRetryable]': 'the try fails',
      'settled [isRetryable] > idle': 'the last try fails',
      'drawn > idle': 'no time is left',
      'after slice [isInterrupted]': 'it is interrupted',
      'after slice > trying': 'it is time to retry',
    },
  },
  relay: {
    title: 'client',
    triggers: {
      call: 'a call starts',
      requested: 'it sends a request',
      settled: 'an answer comes',
      aborted: 'it stops waiting',
      finished: 'the call ends',
    },
  },
  askFirst: {
    triggers: { 'call [isRetry]': 'a retry arrives', 'settled [isUnpaid]': 'no payment is found' },
  },
  callTimeout: {
    title: 'timeout',
    triggers: {
      progressed: 'it connects',
      'after connectTimeout': 'connecting takes too long',
      'after readTimeout': 'the time is up',
    },
  },
  lockClient: {
    title: 'lock',
    states: { insisting: 'keeps trying to give it back' },
    flaws: {
      [flawNotes.unfenced]: { words: 'trusts “holds the lock”, but a process stays there until it notices the loss' },
    },
    changes: {
      'ttl=': { words: 'changes how soon a silent holder loses the lock, and not whether it notices' },
      timeout: { words: 'makes a holder whose work hangs give the lock back' },
      save_if_holder: { words: 'leaves the check to the store, since “holds the lock” may be out of date' },
    },
    triggers: {
      granted: lockNews.held,
      released: lockNews.released,
      terminate: 'it is told to stop',
      notOwned: 'the service says “not yours”',
      'after restOfLease': countdownEnds,
      'after tries': 'no renewal gets through',
      'after insists': 'it stops trying',
      'after resigns': 'it gives up the lock',
    },
  },
  lockService: {
    triggers: {
      'after 0': 'it has started',
      '[isNew]': 'it has started',
      renew: 'a renewal arrives',
      fault: 'a fault strikes',
      'after restOfTerm': leaseEnds,
    },
  },
  lease: {
    triggers: {
      granted: 'the lease is granted',
      refused: 'the lease is taken',
      failed: 'the request fails',
      redirected: 'it is sent elsewhere',
      look: 'its clock says “too late”',
      lapsed: 'it hears “too late”',
      revoked: 'the lease is taken away',
      released: 'the lease is freed',
      'after answerTimeout': 'no answer comes',
      'after othersRest': 'the other’s lease runs out',
      'after redirectPause': pauseEnds,
      'after restOfLease': countdownEnds,
    },
  },
  checkingHolder: {
    title: 'work',
    states: {
      'calling.working': 'works under the lease',
      'calling.checking': 'checks its clock',
      'calling.sending': 'starts to save',
      'calling.writing': 'writes',
    },
    triggers: {
      held: 'the lease is granted',
      failed: 'the request fails',
      lost: countdownEnds,
      released: 'the lease is freed',
      looked: 'its clock shows time left',
      'after send': 'the write leaves',
      written: 'the write is accepted',
    },
  },
  leaseGrantor: {
    title: 'lease service',
    triggers: { renew: 'the lease is renewed', revoke: 'the lease is taken away', 'after restOfTerm': leaseEnds },
  },
  log: {
    triggers: {
      standing: 'a candidate asks',
      append: 'a leader is heard',
      voted: 'a vote arrives',
      'voted [isNewer]': 'it hears of a newer epoch',
      acked: 'it hears of a newer epoch',
      '[hasMajority]': 'a majority votes for it',
      crashed: 'it crashes',
      restarted: 'it restarts',
      'after electionTimeout': 'no leader is heard',
    },
  },
  appender: {
    title: 'worker',
    triggers: {
      run: 'you run it',
      held: 'it gets the lock',
      failed: 'it gives up',
      found: 'a copy arrives',
      'after edit': 'the line is added',
      written: 'the copy is saved',
      refused: 'the save is refused',
      released: 'the lock is released',
    },
  },
  scheduledJob: {
    title: 'job',
    triggers: {
      due: 'the job is due',
      held: lockNews.held,
      failed: lockNews.failed,
      'after item': 'the job is done',
      'after linger': 'the extra time is up',
    },
  },
  registrar: {
    title: 'registration',
    states: { away: 'has no session' },
    flaws: {
      [flawNotes.oldZnode]: {
        arrow: 'registering>registered',
        words: 'goes to “is registered” without asking whose znode it is',
      },
      [flawNotes.registersOnce]: { words: 'stays in “is registered”, whatever becomes of the session' },
    },
    fixes: {
      'zk.exists': {
        arrow: 'registering>registering.waiting',
        words: 'waits for the old znode to go, and then registers',
      },
      on_every_session: registersAgain,
      "'expired', register": registersAgain,
    },
    triggers: {
      withdraw: 'it is told to leave',
      'replied [answer(register, null)]': 'the znode is created',
      'replied [answer(register, NodeExists)]': 'it gets NodeExists',
      'replied > registering.waiting': 'another session owns it',
      'replied [ours]': 'the znode is its own',
    },
  },
  reader: {
    shorts: { marking: 'checking version', acted: 'done' },
    states: { marking: 'writes if unchanged' },
    merged: { waiting: ['idle', 'syncing', 'refused'] },
    flaws: { [flawNotes.staleRead]: { words: 'trusts the first answer, and never asks again' } },
    fixes: {
      if_version: { arrow: 'working>marking', words: 'adds a check before it acts, and a way back to reading' },
    },
    triggers: {
      'after wait': pauseEnds,
      'replied [isDone] > working': 'the value arrives',
      'replied [isDone] > acted': 'the version matches',
      'replied [isDone] > reading': 'its server has caught up',
      'replied [isTooOld]': 'the value is too old',
      'replied > reading': 'the write fails',
    },
  },
  orders: {
    triggers: {
      ...writes,
      lead: 'it becomes leader',
      stepDown: 'it stops leading',
      'after pause': 'the last order is given',
      'after leave': 'it has left',
    },
  },
  taskSeeker: {
    title: 'worker',
    triggers: {
      expired: sessionEnds.expired,
      held: 'its turn comes',
      released: 'it leaves the line',
      failed: 'it loses its place',
      '[isStirred]': 'the list has changed',
      'after sleep': pauseEnds,
    },
  },
  lister: { title: 'request loop', triggers: { 'after timeout': 'no answer comes', 'after sleep': pauseEnds } },
  poller: { title: 'worker', merged: { backingOff: ['drawing'] }, triggers: { ...jitter, 'after backOff': pauseEnds } },
  workerQueue: {
    title: 'workers',
    states: { saturated: 'is fully busy' },
    triggers: {
      'call [takesLastServer]': 'the last slot is taken',
      scale: 'the pool is resized',
      worked: 'a call is done',
    },
  },
  bulkhead: {
    shorts: { open: 'has room' },
    triggers: { reconfigured: 'the limit changes', 'after patience': 'a call stops waiting' },
  },
  arrivals: {
    title: 'traffic',
    subject: 'The traffic',
    triggers: { ...jitter, 'after gap': 'the next call is due', 'after gap [isLast]': 'the last call is made' },
  },
  flakyService: {
    title: 'health',
    triggers: {
      fails: 'a failure is planned',
      drawn: 'its time is chosen',
      broke: 'it breaks',
      hung: 'it hangs',
      lostInstance: 'an instance dies',
      restarted: 'it restarts',
      recovered: 'it recovers',
    },
  },
  cache: { triggers: { 'after storeTimeout': 'the store is too slow' } },
  idempotency: {
    title: 'keys',
    triggers: { '[hasUnstored]': 'storing an answer fails', 'after storeAgain': 'it stores it again' },
  },
  keyLock: {
    title: 'lock',
    triggers: { consulted: 'the store answers', 'consulted [isOurs]': lockNews.held, 'after poll': pauseEnds },
  },
  order: {
    triggers: {
      taken: 'the book is reserved',
      soldOut: 'no book is left',
      undone: 'it hears the undo worked',
      'after timeout': 'no answer comes',
      'after payment': 'the bank decides',
      'after payment [isDeclined]': 'the card is declined',
      'after payment > paid': 'the card is charged',
    },
  },
  clock: { triggers: { stop: 'it stops', restart: 'it restarts' } },
  editor: { triggers: { conflict: 'the save is refused', 'after look': 'it has seen the other edit' } },
  clerk: {
    triggers: {
      enter: 'a value is entered',
      saved: 'the replica confirms',
      conflict: 'the save is refused',
      'conflict [isExpected]': 'the typo is there now',
      'after look': 'it has seen the other edit',
    },
  },
  warehouse: { triggers: { heard: 'the store answers', 'heard [hasSiblings]': 'two versions come back' } },
  breaker: {
    subject: 'The breaker',
    shorts: { halfOpen: 'half-open' },
    states: { closed: 'is closed (calls pass)', open: 'is open (refuses calls)', halfOpen: 'is half-open (on trial)' },
    flaws: {
      [flawNotes.cumulativeCount]: {
        arrow: 'closed>open',
        words: 'ignores successes, so even rare failures add up to the limit',
      },
    },
    fixes: {
      drop_older_than: { arrow: 'closed>open', words: 'forgets old calls, so rare failures never add up' },
    },
    triggers: {
      'call [trips]': 'bad calls reach the limit',
      'settled [trips]': 'bad calls reach the limit',
      'cancel [trips]': 'bad calls reach the limit',
      'call [isRested]': 'the wait is over',
      'after openTime': 'the wait is over',
      'call [reopens]': 'the trial fails',
      'settled [reopens]': 'the trial fails',
      'cancel [reopens]': 'the trial fails',
      'settled [recloses]': 'the trial succeeds',
      'cancel [recloses]': 'the trial succeeds',
      'after deadline': 'the trial times out',
      trip: 'it is opened by hand',
      isolate: 'it is held open by hand',
      disable: 'it is switched off',
      observe: 'it is set to only watch',
      reset: 'it is reset by hand',
    },
  },
  election: {
    flaws: {
      [flawNotes.unfencedLeader]: {
        words: 'trusts its election, but a process can go on leading after its session ends',
      },
    },
    fixes: { token: { words: 'makes the receivers refuse a leader that has been replaced' } },
    triggers: {
      ...lockNews,
      resign: 'it resigns',
      'after term': 'its term ends',
    },
  },
} satisfies { [Id in MachineId]?: MachineWords<StateOf<Id>> };
