// The globals of a design, for editors: /// <reference types="zootrope/design" />
// docs/api/design.md is generated from these comments. The site's editor shows the first paragraph of each, as plain text.

declare namespace ZootropeDesign {
  // oxlint-disable-next-line typescript/no-explicit-any -- plain JavaScript has no annotations to narrow `unknown` with
  type Value = any;

  /**
   * A length of time or an instant: a number of milliseconds, or a string such as `'200ms'`, `'3s'`, `'10min'`, `'24h'`
   * or `'7d'`. The most is `'3650d'`.
   */
  type Time = number | string;

  /** A call to another participant. Without `await`, it is an event. */
  interface Call<Result> extends Promise<Result> {
    /**
     * Changes the label on a call's arrow. `reply` is a function that makes the reply's label from the call's result.
     *
     * If `reply` returns nothing, the reply isn't drawn. Only a call to another participant or a store has `label`;
     * calls of `zk` and of your own methods don't.
     */
    label(text: string, reply?: (result: Result) => unknown): Call<Result>;
  }

  interface Participant {
    /** The text of its current `status`. */
    status: string | undefined;
    [field: string]: Value;
  }

  /** A participant's own field or method called `status` replaces the usual one. */
  type ParticipantWith<Members> = 'status' extends keyof Members
    ? { status: Value; [field: string]: Value }
    : Participant;

  /** A participant, or its name. */
  type Who = Participant | ZooKeeper | string;

  /** The two members of a participant that have a special meaning. */
  interface SpecialMembers {
    /** The state that a crash resets to its first value. Read it as `api.memory.seen`, not `api.seen`. */
    memory?: object;
    /** Runs when the participant is back from a crash, but not at its first start. */
    onRestart?(me: Participant): void;
  }

  type Definition<Members, Self> = Members & SpecialMembers & ThisType<Members & Self & ParticipantWith<Members>>;

  /** As others see it. A result's type is looked up late, so that two methods can call each other. */
  type Remote<Members> = {
    [Name in keyof Members]: 0 extends 1 & Members[Name]
      ? Value
      : Members[Name] extends (...args: infer Args) => void
        ? (...args: [...Args, ...unknown[]]) => Call<Awaited<ReturnType<Members[Name]>>>
        : Members[Name];
  };

  /** As its own code sees it: a call returns at once, unless the method is `async`. */
  type Local<Members> = {
    [Name in keyof Members]: Members[Name] extends (...args: infer Args) => void
      ? (...args: Args) => Value
      : Members[Name];
  };

  type Key = string | number | Participant;

  /** The options of a store's `set`. */
  interface SetOptions {
    /** How long the key lasts, which must be above 0. Without this option, an earlier TTL is cleared. */
    ttl?: Time;
    /** Writes only if there is no such key. */
    ifAbsent?: boolean;
    /**
     * Writes only if the key has this value. Values are compared as strings, so `6` equals `'6'`, and a participant
     * equals its name. If you also give `ifAbsent`, either condition is enough.
     */
    ifValue?: unknown;
  }

  interface DelOptions {
    /** Deletes only if the key has this value. */
    ifValue?: unknown;
  }

  interface IncrOptions {
    /** How long the key lasts, if this call creates it. */
    ttl?: Time;
  }

  /** The command that reads a store. Other participants `await` it, and a claim calls it without `await`. */
  interface StoreReads {
    /**
     * Returns a copy of the key's value, or null if the key is absent. Unlike in Redis, a key that is set to null
     * counts as absent.
     */
    get(key: Key): Value;
  }

  /** The commands that change a store. Other participants `await` them. */
  interface StoreWrites {
    /** Writes a key, and returns whether it did. Without a value, it writes `true`. */
    set(key: Key, value?: unknown, options?: SetOptions): boolean;
    /**
     * Deletes a key, and returns whether it did. With the option `ifValue`, it deletes the key only if it has that
     * value.
     */
    del(key: Key, options?: DelOptions): boolean;
    /**
     * Adds 1 to an integer, and returns the result. An absent key counts as 0, and any other value throws an error. The
     * option `ttl` applies only if this call creates the key.
     */
    incr(key: Key, options?: IncrOptions): number;
  }

  /** The options of `zookeeper`. */
  interface ZooKeeperOptions {
    /** The session timeout, from `'100ms'` to `'1h'`. The default is `'10s'`. */
    session?: Time;
    /**
     * The znodes that exist at the start, with their data, such as `{ '/app/config': 'v1' }`. Their parents are created
     * too.
     */
    znodes?: Record<string, unknown>;
  }

  /**
   * A lock from `zk.lock`, or a permit from `zk.semaphore`. It is lost when its session expires, but the holder's code
   * keeps running.
   */
  interface Lock {
    /**
     * The fencing token. A later holder has a greater one. Tokens are transaction ids, so they don't count up by one.
     */
    readonly token: number;
    /**
     * What the client believes: `'held'`, `'doubtful'`, `'lost'` or `'released'`. A claim can read it if you keep the
     * lock in a field.
     */
    readonly state: string;
    /** An `AbortSignal` for work that needs the lock. Like `state`, it follows only what the client knows. */
    readonly signal: Value;
    /** Gives the lock up. A lock that is never released stays until its session ends. */
    release(): Promise<void>;
  }

  /** The options of `zk.lock` and `zk.semaphore`. */
  interface LockOptions {
    /** An `AbortSignal` that ends the wait, such as `AbortSignal.timeout(5000)`. Without one, the wait has no limit. */
    signal?: Value;
    /** The access control list of the znodes that the lock creates. */
    acl?: readonly object[];
  }

  /** The options of `withLock`. */
  interface WithLockOptions {
    /** How many may work at once. The default is 1, and more make it a semaphore. */
    permits?: number;
    /** How long to wait for the lock. The default is no limit. */
    acquireWithinMs?: Time;
  }

  /** Text is stored as UTF-8, and a participant as its name. */
  type Data = string | Participant | ArrayBufferView | ArrayBufferLike | null;

  /** The options of `zk.create`. */
  interface CreateOptions {
    /**
     * The default is `'persistent'`. An ephemeral znode ends with its session, and a sequential one gets a number after
     * its name.
     */
    mode?: 'persistent' | 'ephemeral' | 'persistentSequential' | 'ephemeralSequential' | 'container';
  }

  interface Stat {
    /** How often the data has changed. */
    version: number;
    /** How often its children have changed. */
    cversion: number;
    /** How often its ACL has changed. */
    aversion: number;
    /** The transaction that created it. */
    czxid: number;
    /** The transaction that last changed its data. */
    mzxid: number;
    /** The transaction that last changed its children. */
    pzxid: number;
    ctimeMs: number;
    mtimeMs: number;
    /** The id of the session that owns an ephemeral znode, and `'0x0'` for any other. */
    ephemeralOwner: string;
    dataLength: number;
    numChildren: number;
    [field: string]: Value;
  }

  type Watcher = (event: { type: string; path: string; state: 'connected' }) => unknown;

  /**
   * The client that `zookeeper` returns, usually called `zk`. Each member uses the session of the participant that is
   * running.
   *
   * A call that fails throws an error whose `name` is ZooKeeper's. Any request can throw `ConnectionLoss` or
   * `SessionExpired`, and one that needs a missing znode or parent throws `NoNode`. Data is a string, bytes, null, or a
   * participant, which is stored as its name. A watch (`onChange`) is called at most once, with the event's `type` and
   * `path`.
   */
  interface ZooKeeper {
    /**
     * What the client believes, such as `'connected'` or `'suspended'`. It begins as `'connecting'`, because a session
     * opens at the first use of `zk`.
     */
    readonly state: string;
    /** The id of the session, which changes after an expiry. Compare it with a stat's `ephemeralOwner`. */
    readonly sessionId: string;
    /** Ends the session, which deletes its ephemeral znodes. */
    close(): Promise<void>;
    /** Waits for the lock, and returns it. The path is created if necessary. */
    lock(path: string, options?: LockOptions): Promise<Lock>;
    /** Waits for one of the semaphore's `permits`, and returns it. The path is created if necessary. */
    semaphore(path: string, permits: number, options?: LockOptions): Promise<Lock>;
    /** Creates a znode, and returns its path. Throws `NodeExists` if the znode exists. */
    create(path: string, data?: Data, options?: CreateOptions): Promise<string>;
    /** Writes a znode, and returns its new stat. Throws `BadVersion` if `version` is given and out of date. */
    setData(path: string, data: Data, version?: number): Promise<Stat>;
    /**
     * Deletes a znode. Throws `NotEmpty` if it has children, and `BadVersion` if `version` is given and out of date.
     */
    delete(path: string, version?: number): Promise<void>;
    /**
     * Returns the znode's stat, or null if it doesn't exist. The watch fires when the znode is created, changed or
     * deleted.
     */
    exists(path: string, onChange?: Watcher): Promise<Stat | null>;
    /**
     * Reads a znode. `data` is bytes, or null if null was written, and `stat.version` says how often it has changed.
     */
    getData(path: string, onChange?: Watcher): Promise<{ data: Value; stat: Stat }>;
    /** Returns the names of a znode's children. */
    getChildren(path: string, onChange?: Watcher): Promise<string[]>;
    /**
     * Listens to an event of the session, and returns a function that stops listening. A crash removes the listeners,
     * so add them again in `onRestart`.
     */
    on(event: 'connected' | 'suspended' | 'expired' | (string & {}), listener: (event: Value) => unknown): () => void;
  }

  /** The options of `retry`. */
  interface RetryOptions {
    /** The most attempts, including the first. The default is 3, or no limit if there is a `deadline`. */
    tries?: number;
    /**
     * The first wait, by default none, or a function `(n, error)` that returns the wait after attempt `n` has failed.
     *
     * A function can't be combined with `factor`, `maxWait` or `jitter`. If its second parameter has a default of its
     * own, as in `(n, baseMs = 200)`, it keeps that default instead of getting the error, unless the default is `{}`,
     * `null` or `undefined`. If you don't want the error passed, write `(n) => backoff(n)`.
     */
    wait?: Time | ((n: number, error: Value) => Time);
    /** Multiplies the wait after each attempt. The default is 1. */
    factor?: number;
    /** The longest wait. */
    maxWait?: Time;
    /** The most time to add to a wait at random, or `'full'` to wait for a random part of it. The default is none. */
    jitter?: 'full' | number | (string & {});
    /** The time limit for each attempt. The default is none. */
    timeout?: Time;
    /** The time limit for all attempts and waits together. The default is none. */
    deadline?: Time;
  }

  /** The options of `breaker`. Give either `failures`, or `percent` with `window` and `minCalls`. */
  interface BreakerOptions {
    /** The breaker opens after this many failures in a row. The default is 5. */
    failures?: number;
    /** How long the breaker refuses calls. The default is `'30s'`. */
    openFor?: Time;
    /** How many calls the breaker lets through while it is half-open. The default is 1. */
    trials?: number;
    /** The breaker opens at this failure rate instead, which is above 0 and at most 100. */
    percent?: number;
    /** The time, not the number of calls, over which the rate is measured. The default is `'10s'`. */
    window?: Time;
    /** The fewest calls from which a rate counts. The default is 5. */
    minCalls?: number;
  }

  /** The options of `fault.kill`. */
  interface KillOptions {
    /** How long the participant is down. Without this option, it stays down. */
    restartAfter?: Time;
    /** Your words for the crash in the picture, such as `'Out of memory'`. */
    label?: string;
  }

  interface NthOptions {
    /** Picks a later one instead of the first. The count starts at 1. */
    nth?: number;
  }

  interface Faults {
    /**
     * Crashes a participant, which ends its running code and erases its `memory` and its status.
     *
     * Any field that holds a promise or a callback is reset too. A restart runs `onRestart`, but no earlier `at`.
     */
    kill(who: Who, options?: KillOptions): Promise<void>;
    /**
     * Freezes a participant, as a long garbage collection does. It runs no code and sends no heartbeats until it wakes
     * up.
     *
     * In a design with ZooKeeper it wakes up as Node does: its overdue timers fire before it reads any message.
     * Without a time, or with `Infinity`, it never wakes up. `label` is your words for the pause in the picture.
     */
    pause(who: Who, time?: Time, label?: string): Promise<void>;
    /**
     * Holds back the messages between two participants, and delivers them when the partition ends.
     *
     * Without a time, or with `Infinity`, it never ends.
     */
    partition(who: Who, other: Who, time?: Time, label?: string): Promise<void>;
    /** Loses the next message, or the `nth`. The caller isn't told, so without a timeout it waits forever. */
    drop(from: Who, to: Who, options?: NthOptions): Promise<void>;
    /**
     * Delays the next message, or the `nth`.
     *
     * Later messages can overtake it, as with a pool of connections, except that ZooKeeper's messages stay in order.
     */
    delay(from: Who, to: Who, time: Time, options?: NthOptions): Promise<void>;
    /**
     * Loses the next message, or the `nth`, and makes its call throw a `ConnectionError`.
     *
     * A lost request fails before the call takes effect, and a lost reply after it. An event, which nobody awaits, is
     * only lost. With ZooKeeper, the connection breaks, and the error is `ConnectionLoss`.
     */
    fail(from: Who, to: Who, options?: NthOptions): Promise<void>;
    /**
     * Delivers a copy of the next message, or the `nth`, this much later. The default is 1 ms.
     *
     * The method runs again, and the caller takes the first reply. ZooKeeper's messages can't be duplicated.
     */
    duplicate(from: Who, to: Who, time?: Time, options?: NthOptions): Promise<void>;
    /**
     * Sets a participant's `Date` ahead by this much, or back with a time such as `'-2s'`.
     *
     * A store's TTLs move with its clock, but timers and `performance.now()` don't. ZooKeeper's clock can't be skewed.
     */
    skew(who: Who, time: Time): Promise<void>;
    /**
     * Moves the first `at` of a participant, or the `nth`, to another time. The search prints this line to reproduce a
     * race.
     *
     * It works only at the top level, below the `at` that it moves.
     */
    startAt(who: Who, time: Time, options?: NthOptions): void;
    /**
     * Sets the seed of `Math.random()` and of the jitter of retries, for the whole run.
     *
     * It works only at the top level. A seed is a whole number from 1 up, and the default is 1.
     */
    seed(seed: number): void;
  }

  /**
   * A limit on one kind of fault. A time is the most that all such faults of one run may last together, and a list
   * names the participants that can be hit. `false` rules the fault out, and `true` allows it without a limit.
   */
  type Limit = Time | readonly Who[] | boolean;

  /**
   * The limits that `assume` takes, with a key for each member of `fault`.
   *
   * If you leave a key out, the search tries that fault without a limit, so the fault may outlast any TTL or timeout
   * under an hour. The exceptions are `duplicate` and `skew`, which the search tries only if you name them.
   */
  interface Assumptions {
    /** How far starts can move, earlier or later. */
    startAt?: Limit;
    /** How late messages can be, or the receivers whose messages can be late. */
    delay?: Limit;
    /** Whether messages can be lost in silence, or on their way to whom. */
    drop?: readonly Who[] | boolean;
    /** Whether calls can fail before or after their effect, or the receivers of the messages that can fail. */
    fail?: readonly Who[] | boolean;
    /** How much later a message's copy can arrive. The search duplicates messages only if you give this key. */
    duplicate?: Limit;
    /** How long pauses can last, or who can be paused. */
    pause?: Limit;
    /** How long partitions can last, or a list that must include one side of each partition. */
    partition?: Limit;
    /**
     * How long restarts can take, or who can crash. Every crash is followed by a restart, unless you give `Infinity`.
     */
    kill?: Limit;
    /**
     * How far clocks can be off or jump, ahead or back. The search skews clocks only if you give this key.
     *
     * Setting a clock back can make `Date.now()` negative, which no real clock is. The search therefore reports such a
     * run only if it also breaks when every clock starts an hour later.
     */
    skew?: Limit;
    /** Whether the search varies random numbers. */
    seed?: boolean;
  }

  interface Claims {
    (text: string, isTrue: () => unknown): void;
    /**
     * Claims that something is true at every step. Prefer it for the search, which reports the step at which it becomes
     * false.
     *
     * A claim that calls `Date.now()` is also checked between events, but only at some instants, so Zootrope can miss a
     * condition that is false for just a moment. Such a claim sees the true time instead of a participant's skewed
     * clock, so the search doesn't judge it in runs with `fault.skew`.
     */
    always(text: string, isTrue: () => unknown): void;
    /**
     * States a bug that you mean to show. It must be true at the end, and is marked in red where it becomes true.
     *
     * The search ignores it, and doesn't report an endless wait in a design that has one.
     */
    bug(text: string, isTrue: () => unknown): void;
  }

  type WithTones<Plain> = Plain & {
    /** Does the same, but draws in green. */
    good: Plain;
    /** Does the same, but draws in red. */
    bad: Plain;
  };

  interface ShowOptions {
    /** `false` hides the times, and the policies of retries. */
    times?: boolean;
  }
}

/**
 * Declares a person or a process, with its fields and methods. It is a column of the picture, and brackets in its name
 * become a subtitle.
 *
 * Call it at the top level, with a name of its own. Calling another participant's method sends a message, and returns a
 * promise. Only the participant itself and claims can read its fields, and only the participant can change them. It can
 * have getters, but no setters.
 *
 * Arguments, results and first values are copied. A message can't hold a function or a cycle, except in an error's
 * `cause`, which arrives without those parts. If two fields of one participant refer to the same object, they still
 * do after a crash.
 *
 * @see docs/designs/participants.md
 */
declare function participant<Members = object>(
  name: string,
  members?: ZootropeDesign.Definition<Members, unknown>,
): ZootropeDesign.Remote<Members> & ZootropeDesign.ParticipantWith<Members>;

/**
 * Declares a participant that works like Redis. Its fields are its first keys, and a method without `await` is an
 * atomic script.
 *
 * Call it at the top level. A key is a string, a number or a participant, of at most 300 characters. Keys survive a
 * crash, and a key with a TTL is drawn as a bar. The only commands are `get`, `set`, `del` and `incr`.
 *
 * @see docs/designs/stores.md
 */
declare function store<Members = object>(
  name: string,
  members?: ZootropeDesign.Definition<Members, ZootropeDesign.StoreReads & ZootropeDesign.StoreWrites>,
): ZootropeDesign.Remote<Members & ZootropeDesign.StoreWrites> &
  ZootropeDesign.StoreReads &
  ZootropeDesign.ParticipantWith<Members>;

/**
 * Declares ZooKeeper, and returns its client. Each participant that uses the client gets a session of its own.
 *
 * Call it once, at the top level. Only a running participant can use the client, so keep what a claim needs in a field.
 *
 * @see docs/designs/zookeeper.md
 */
declare function zookeeper(name?: string, options?: ZootropeDesign.ZooKeeperOptions): ZootropeDesign.ZooKeeper;

/**
 * Takes a lock or a permit, runs a function, releases it, and returns the function's result.
 *
 * Like [the real `withLock`](machines-zookeeper.md#withlock), it throws a `PolicyError` whose `error` is `'timeout'`,
 * `'expired'` or `'lost'`. When the lock is in doubt, `signal` aborts and the call throws at once, but the lock is
 * released only when the function has ended. A call that a `timeout` or `retry` has given up on counts as ended, as it
 * does if your real code passes its signal on.
 *
 * @see docs/designs/zookeeper.md#share-permits
 */
declare function withLock<Result>(
  zk: ZootropeDesign.ZooKeeper,
  path: string,
  work: (held: Pick<ZootropeDesign.Lock, 'signal' | 'token'>) => Result,
  options?: ZootropeDesign.WithLockOptions,
): Promise<Awaited<Result>>;

/**
 * In a method, returns the participant that called it. Where nobody has called, as in an `at`, it returns the
 * participant that is running.
 */
declare function caller(): ZootropeDesign.Participant;

/**
 * Starts a function in a participant, or in each of an array, and passes that participant as `me`.
 *
 * Call it at the top level; during the run, use `sleep` or `setTimeout`. A design must start at least one participant,
 * and can't start ZooKeeper. The time can be a time of day, such as `'14:00:05'`. The run starts at the first such
 * time, so put the earliest `at` first. For a time after midnight, write `'24:05'`.
 *
 * An error that nothing catches ends only that function, and is drawn. A programming mistake, such as a `TypeError`,
 * fails the design.
 */
declare function at<Who extends ZootropeDesign.Participant>(
  time: ZootropeDesign.Time,
  who: Who | readonly Who[],
  code: (me: ZootropeDesign.Local<Who>) => unknown,
): void;
/** You can give a participant's name in place of the participant. */
declare function at(
  time: ZootropeDesign.Time,
  who: string | readonly (string | ZootropeDesign.Participant)[],
  code: (me: ZootropeDesign.Participant) => unknown,
): void;
/** Without a participant, `at` schedules faults, phases, and notes across all columns. */
declare function at(time: ZootropeDesign.Time, code: () => unknown): void;

/**
 * Waits in virtual time. With a label, the wait is drawn, with its length.
 *
 * `sleep(Infinity)` never returns, and a negative wait is no wait. It doesn't work at the top level, or in a claim.
 */
declare function sleep(time: ZootropeDesign.Time, label?: string): Promise<void>;

/** In a design, the time can be text, such as `'2s'`. */
declare function setTimeout<Values extends unknown[]>(
  callback: (...values: Values) => unknown,
  time: string,
  ...values: Values
): number;

/** In a design, the time can be text, such as `'2s'`. */
declare function setInterval<Values extends unknown[]>(
  callback: (...values: Values) => unknown,
  time: string,
  ...values: Values
): number;

/**
 * Sets the run's length, to end an endless loop or to wait for an expiry.
 *
 * Call it at the top level. Without it, a run ends when no code has anything left to do.
 */
declare function runUntil(time: ZootropeDesign.Time): void;

/**
 * Makes one run for each key of `values`, which is that run's title, and returns this run's value.
 *
 * Call it once, at the top level.
 *
 * @see docs/designs/participants.md#compare-alternatives
 */
declare function cases<Values extends object>(values: Values): Values[keyof Values];

/**
 * Runs a function, and throws a `TimeoutError` when the time is up. It cancels nothing, so the other side carries on.
 *
 * `timeout(Infinity, …)` never throws, and tells the search that this wait is meant to last.
 */
declare function timeout<Result>(
  time: ZootropeDesign.Time,
  work: (() => Result) | Promise<Result>,
): Promise<Awaited<Result>>;

/**
 * Repeats a function for as long as it throws, and returns its result. `n` counts the attempts from 1.
 *
 * It retries every error, so to stop at some errors, catch them inside the function. When it gives up, it throws the
 * last attempt's error, or a `TimeoutError` if that attempt ran out of time. Only a running participant can call it.
 *
 * @see docs/designs/retries.md#retry
 */
declare function retry<Result>(
  options: ZootropeDesign.RetryOptions,
  work: (n: number) => Result,
): Promise<Awaited<Result>>;

/**
 * Makes a circuit breaker. Pass calls to the function that it returns.
 *
 * While the breaker is open, that function throws a `BreakerOpenError` without making the call. Each participant that
 * uses the function has a breaker of its own.
 */
declare function breaker(
  options?: ZootropeDesign.BreakerOptions,
): <Result>(work: () => Result) => Promise<Awaited<Result>>;

/**
 * Makes something go wrong. A fault begins when the code calls it, as in `at('5s', () => fault.kill(db))`.
 *
 * At the top level, a fault begins at time 0. You can give a participant's name in place of the participant. A fault on
 * a message hits the next one from `from` to `to`, or the one that the option `nth` counts from 1. Every call has a
 * reply that counts, even if none is drawn, and ZooKeeper's heartbeats count too.
 *
 * @see docs/designs/faults.md
 */
declare const fault: ZootropeDesign.Faults;

/**
 * Says which faults the design has to survive, as in `assume({ pause: '30s', kill: [worker], fail: false })`.
 *
 * Call it at the top level. It changes no run, because only the search of `zootrope break` reads it.
 *
 * @see docs/designs/faults.md#state-your-assumptions
 */
declare function assume(assumptions: ZootropeDesign.Assumptions): void;

/**
 * Claims that something is true at the end of the run. Only the function is checked, not the text.
 *
 * These rules apply to all three kinds of claim:
 *
 * - Declare claims at the top level. The function can read any participant's fields or a store's keys, but can't be
 *   `async`, change a field or use `zk`.
 * - Reading a field or a key that nothing sets is an error, since it is probably misspelt. Declare it with its first
 *   value.
 * - Return true or false. Any falsy value counts as false, and a lookup such as `rows.find(isPaid)` passes if it finds
 *   something.
 * - A result that would be truthy whatever happened is refused: an array, `-1`, `{ ok: false }`, or the string from `ok
 *   ? 'fine' : 'too many'`.
 * - Any other truthy result, as from `isPaid && order.id`, passes with a warning if the claim's code or its run shows
 *   that it can be false. Otherwise it is refused.
 *
 * @see docs/designs/claims.md
 */
declare const claim: ZootropeDesign.Claims;

/**
 * Draws a note on the participant that is running.
 *
 * In an `at` without a participant, the note spans all columns. `note.bad` doesn't fail the run.
 */
declare const note: ZootropeDesign.WithTones<(text: unknown) => void>;

/**
 * Draws a labelled bar on the participant that is running, until the next status, `status()` or a crash.
 *
 * A claim can read the text as `worker.status`. In an editor, the DOM's `status` hides this type until you copy the
 * package's `docs/examples/editor/jsconfig.json` beside your design.
 */
// oxlint-disable-next-line no-var -- only a var merges with that of the DOM
declare var status: typeof globalThis extends { document: unknown }
  ? string
  : ZootropeDesign.WithTones<(text?: unknown) => void>;

/** Draws a heading across all columns. At the top level, it comes at time 0. */
declare function phase(text: string): void;

/** Adds a remark to the picture that belongs to no event, and has no time. */
declare function caption(text: string): void;

/**
 * Runs a function, tints the rows that it causes, and returns its result.
 *
 * Pass it a function, not a call that you have already made. It doesn't work at the top level.
 */
declare const highlight: ZootropeDesign.WithTones<<Result>(work: () => Result) => Result>;

/**
 * Runs a function without drawing it, and returns its result. Use it for setup, polls and heartbeats.
 *
 * It doesn't work at the top level.
 */
declare function quiet<Result>(work: () => Result): Result;
/** With a summary, only the summary is drawn. */
declare function quiet<Result>(summary: string, work: () => Result): Result;

/**
 * Crops the picture, or hides its times. If you give one time, the picture ends at that time.
 *
 * Call it at the top level. It never changes a verdict.
 */
declare function show(
  toOrOptions: ZootropeDesign.Time | ZootropeDesign.ShowOptions,
  options?: ZootropeDesign.ShowOptions,
): void;
/** With two times, the picture shows only that period. */
declare function show(from: ZootropeDesign.Time, to: ZootropeDesign.Time, options?: ZootropeDesign.ShowOptions): void;
