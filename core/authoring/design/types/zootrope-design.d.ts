// The globals of a design, for editors: /// <reference types="zootrope/design" />

declare namespace ZootropeDesign {
  // oxlint-disable-next-line typescript/no-explicit-any -- plain JavaScript has no annotations to narrow `unknown` with
  type Value = any;

  /** Milliseconds, or text such as `'200ms'`, `'3s'`, `'10min'` or `'24h'`. */
  type Time = number | string;

  /** A call to another participant. Without `await`, it is an event. */
  interface Call<Result> extends Promise<Result> {
    /** Rewords the arrow, and optionally its reply. */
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

  interface SpecialMembers {
    /** The state that a crash erases. All other fields survive, as if on disk. */
    memory?: object;
    /** Runs when the participant is back from a crash. */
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

  interface SetOptions {
    /** When the key expires. Without it, an earlier TTL is cleared. */
    ttl?: Time;
    /** Writes only if there is no such key. */
    ifAbsent?: boolean;
    /** Writes only if the key has this value. With `ifAbsent`, either is enough. */
    ifValue?: unknown;
  }

  interface DelOptions {
    /** Deletes only if the key has this value. */
    ifValue?: unknown;
  }

  interface IncrOptions {
    /** Applies only to a new key. */
    ttl?: Time;
  }

  interface StoreReads {
    /** The key's value, or null if it is absent. A claim calls this without `await`. */
    get(key: Key): Value;
  }

  interface StoreWrites {
    /** Writes a key, and returns whether it did. */
    set(key: Key, value?: unknown, options?: SetOptions): boolean;
    /** Deletes a key, and returns whether it did. */
    del(key: Key, options?: DelOptions): boolean;
    /** Adds 1 to an integer, and returns the result. An absent key counts as 0. */
    incr(key: Key, options?: IncrOptions): number;
  }

  interface ZooKeeperOptions {
    /** The session timeout. */
    session?: Time;
    /** The znodes that exist at the start, with their data: `{ '/app': '' }`. */
    znodes?: Record<string, unknown>;
  }

  interface Lock {
    /** The fencing token. A later holder has a greater one. */
    readonly token: number;
    /** What the client believes, such as `'held'`. */
    readonly state: string;
    /** An AbortSignal for work that needs the lock. */
    readonly signal: Value;
    /** Gives the lock up. */
    release(): Promise<void>;
  }

  interface LockOptions {
    /** An AbortSignal that ends the wait. */
    signal?: Value;
    /** For the znodes that it creates. */
    acl?: readonly object[];
  }

  /** Text is stored as UTF-8, and a participant as its name. */
  type Data = string | Participant | ArrayBufferView | ArrayBufferLike | null;

  interface CreateOptions {
    /** An ephemeral znode ends with its session, and a sequential one gets a number. */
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

  interface ZooKeeper {
    /** What the client of whoever is running believes, such as `'connected'`. */
    readonly state: string;
    /** The id of that client's session. */
    readonly sessionId: string;
    /** Ends the session, which deletes its ephemeral znodes. */
    close(): Promise<void>;
    /** Waits for the lock. */
    lock(path: string, options?: LockOptions): Promise<Lock>;
    /** Creates a znode, and returns its path. Throws if it exists. */
    create(path: string, data?: Data, options?: CreateOptions): Promise<string>;
    /** Writes a znode. Throws if `version` is given and out of date. */
    setData(path: string, data: Data, version?: number): Promise<Stat>;
    /** Deletes a znode. Throws if `version` is given and out of date. */
    delete(path: string, version?: number): Promise<void>;
    /** The znode's stat, or null if it doesn't exist. `onChange` is called at most once. */
    exists(path: string, onChange?: Watcher): Promise<Stat | null>;
    /** Reads a znode. `data` is bytes, or null if null was written. `onChange` is called at most once. */
    getData(path: string, onChange?: Watcher): Promise<{ data: Value; stat: Stat }>;
    /** The names of a znode's children. `onChange` is called at most once. */
    getChildren(path: string, onChange?: Watcher): Promise<string[]>;
    /** Listens to the session of whoever is running. Returns a function that stops listening. */
    on(event: 'connected' | 'suspended' | 'expired' | (string & {}), listener: (event: Value) => unknown): () => void;
  }

  interface RetryOptions {
    /** The most tries, including the first. */
    tries?: number;
    /** The first wait, or a function that gives the wait once try `n` has failed with `error`. */
    wait?: Time | ((n: number, error: Value) => Time);
    /** Multiplies the wait after each try. */
    factor?: number;
    /** The longest wait. */
    maxWait?: Time;
    /** The most time to add at random, or `'full'` for a random part of the wait. */
    jitter?: 'full' | number | (string & {});
    /** The limit for each try. */
    timeout?: Time;
    /** The limit for all tries and waits together. */
    deadline?: Time;
  }

  interface BreakerOptions {
    /** Opens after this many failures in a row. */
    failures?: number;
    /** How long it refuses calls. */
    openFor?: Time;
    /** How many calls it lets through while half-open. */
    trials?: number;
    /** Opens at this failure rate instead. */
    percent?: number;
    /** The time over which the rate is measured, not a number of calls. */
    window?: Time;
    /** The fewest calls from which a rate counts. */
    minCalls?: number;
  }

  interface KillOptions {
    /** Without it, the participant stays down. */
    restartAfter?: Time;
    /** Your words for the crash. */
    label?: string;
  }

  interface NthOptions {
    /** Which one, counted from 1. */
    nth?: number;
  }

  interface Faults {
    /** Crashes a participant, which ends its running code and erases its `memory`. */
    kill(who: Who, options?: KillOptions): Promise<void>;
    /** Freezes a participant. Without a time, or with `Infinity`, it never wakes. */
    pause(who: Who, time?: Time, label?: string): Promise<void>;
    /** Holds back the messages between two participants. Without a time, or with `Infinity`, it never heals. */
    partition(who: Who, other: Who, time?: Time, label?: string): Promise<void>;
    /** Loses the next message, or the `nth`. Every call has a reply, even if none is drawn. */
    drop(from: Who, to: Who, options?: NthOptions): Promise<void>;
    /** Delays the next message, or the `nth`. */
    delay(from: Who, to: Who, time: Time, options?: NthOptions): Promise<void>;
    /** Loses the next message, or the `nth`, and its call throws: before its effect for a request, after it for a reply. */
    fail(from: Who, to: Who, options?: NthOptions): Promise<void>;
    /** A copy of the next message, or the `nth`, arrives this much later: by default, 1 ms. */
    duplicate(from: Who, to: Who, time?: Time, options?: NthOptions): Promise<void>;
    /** Sets a participant's `Date` ahead, or back with `'-2s'`. A store's TTLs move with it, and timers don't. */
    skew(who: Who, time: Time): Promise<void>;
    /** Moves the first `at` of a participant, or the `nth`. */
    startAt(who: Who, time: Time, options?: NthOptions): void;
    /** Gives the whole run other random numbers. The usual seed is 1. */
    seed(seed: number): void;
  }

  /** A time (at most this long, in all, in one run), who can be hit, or whether the fault can happen. */
  type Limit = Time | readonly Who[] | boolean;

  /** The keys are the members of `fault`. For a message, a list names its receivers. */
  interface Assumptions {
    /** A time is how far starts can move. */
    startAt?: Limit;
    delay?: Limit;
    drop?: readonly Who[] | boolean;
    fail?: readonly Who[] | boolean;
    /** It counts only if it is named. A time is how much later the copy can arrive. */
    duplicate?: Limit;
    pause?: Limit;
    partition?: Limit;
    /** A time is how long a restart can take. `Infinity` adds crashes for good. */
    kill?: Limit;
    /** It counts only if it is named. */
    skew?: Limit;
    seed?: boolean;
  }

  interface Claims {
    (text: string, isTrue: () => unknown): void;
    /** Must be true at every step. It can read any field. */
    always(text: string, isTrue: () => unknown): void;
    /** A bug that you mean to show, in red. It must be true at the end, and the search ignores it. */
    bug(text: string, isTrue: () => unknown): void;
  }

  type WithTones<Plain> = Plain & {
    /** The same, in green. */
    good: Plain;
    /** The same, in red. */
    bad: Plain;
  };

  interface ShowOptions {
    /** False hides times that only order the events. */
    times?: boolean;
  }
}

/** A column, with its fields and methods. Brackets in the name become a subtitle. */
declare function participant<Members = object>(
  name: string,
  members?: ZootropeDesign.Definition<Members, unknown>,
): ZootropeDesign.Remote<Members> & ZootropeDesign.ParticipantWith<Members>;

/** A participant like Redis. Its fields are its first keys, and a method without `await` is an atomic script. */
declare function store<Members = object>(
  name: string,
  members?: ZootropeDesign.Definition<Members, ZootropeDesign.StoreReads & ZootropeDesign.StoreWrites>,
): ZootropeDesign.Remote<Members & ZootropeDesign.StoreWrites> &
  ZootropeDesign.StoreReads &
  ZootropeDesign.ParticipantWith<Members>;

/** ZooKeeper, with a session for each participant that uses it. */
declare function zookeeper(name?: string, options?: ZootropeDesign.ZooKeeperOptions): ZootropeDesign.ZooKeeper;

/** In a method: the participant that called it. */
declare function caller(): ZootropeDesign.Participant;

/** Starts a participant, or each of an array. Times of day work too: `'14:00:05'`. */
declare function at<Who extends ZootropeDesign.Participant>(
  time: ZootropeDesign.Time,
  who: Who | readonly Who[],
  code: (me: ZootropeDesign.Local<Who>) => unknown,
): void;
/** Starts participants by their names. */
declare function at(
  time: ZootropeDesign.Time,
  who: string | readonly (string | ZootropeDesign.Participant)[],
  code: (me: ZootropeDesign.Participant) => unknown,
): void;
/** Schedules faults, phases and wide notes. */
declare function at(time: ZootropeDesign.Time, code: () => unknown): void;

/** Waits. With a label, it is drawn. `sleep(Infinity)` never returns. */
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

/** Sets the run's length, to end an endless loop or to wait for an expiry. */
declare function runUntil(time: ZootropeDesign.Time): void;

/** Makes one run for each title, and returns this run's value. Once in a design. */
declare function cases<Values extends object>(values: Values): Values[keyof Values];

/** Throws when the time is up. The other side carries on. */
declare function timeout<Result>(
  time: ZootropeDesign.Time,
  work: (() => Result) | Promise<Result>,
): Promise<Awaited<Result>>;

/** Repeats whatever throws. `n` counts the tries from 1. */
declare function retry<Result>(
  options: ZootropeDesign.RetryOptions,
  work: (n: number) => Result,
): Promise<Awaited<Result>>;

/** A circuit breaker. Pass calls to the function that it returns, which throws while it is open. */
declare function breaker(
  options?: ZootropeDesign.BreakerOptions,
): <Result>(work: () => Result) => Promise<Awaited<Result>>;

/** A fault begins now: `at('5s', () => fault.kill(db))`. */
declare const fault: ZootropeDesign.Faults;

/** Limits the faults that `break` holds against the design: `assume({ pause: '30s', fail: false })`. It changes no run. */
declare function assume(assumptions: ZootropeDesign.Assumptions): void;

/** Must be true at the end. Only the function is checked, not the text. */
declare const claim: ZootropeDesign.Claims;

/** A note on whoever is running. */
declare const note: ZootropeDesign.WithTones<(text: unknown) => void>;

/**
 * A labelled bar, until the next status, `status()` or a crash. Also `status.good` and `status.bad`.
 *
 * The DOM's `status` hides this type. To get it, copy the package's docs/examples/editor/jsconfig.json beside your design.
 */
// oxlint-disable-next-line no-var -- only a var merges with that of the DOM
declare var status: typeof globalThis extends { document: unknown }
  ? string
  : ZootropeDesign.WithTones<(text?: unknown) => void>;

/** A heading across all columns. */
declare function phase(text: string): void;

/** A remark that is no event, and has no time. */
declare function caption(text: string): void;

/** Tints the rows that matter. It returns what the work returns. */
declare const highlight: ZootropeDesign.WithTones<<Result>(work: () => Result) => Result>;

/** Runs, but isn't drawn: setup, polls, heartbeats. */
declare function quiet<Result>(work: () => Result): Result;
/** Runs, but only the summary is drawn. */
declare function quiet<Result>(summary: string, work: () => Result): Result;

/** Ends the picture at a time, or hides its times. It never changes a verdict. */
declare function show(
  toOrOptions: ZootropeDesign.Time | ZootropeDesign.ShowOptions,
  options?: ZootropeDesign.ShowOptions,
): void;
/** Crops the picture. It never changes a verdict. */
declare function show(from: ZootropeDesign.Time, to: ZootropeDesign.Time, options?: ZootropeDesign.ShowOptions): void;
