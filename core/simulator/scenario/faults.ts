/**
 * The catalogue of faults. Sentences, links, `--decide`, `serve --script`, the search, the map, captions and Explore's
 * menus all read `faultKinds`.
 *
 * To add a fault, add a row. If it can't be expressed by existing faults, also add its interface to `Fault` and its
 * effect to `core/simulator/sim`. A driver that the row doesn't list refuses it.
 */
import { formatDuration } from '../../text/duration.ts';

/** What the simulator injects. A trace records it as it is, so these names and fields never change. */
export type Fault = (UntimedFault | LostMessage) & FaultTimes;

/** A fault that can begin without a known end, less its times. */
export type UntimedFault = Partition | Pause | Kill | WrongClock | SlowDisk | Disconnect | Expiry;

export interface FaultTimes {
  fromMs: number;
  toMs?: number;
}

/**
 * Silence: messages sent into it wait, and arrive after it heals if the connection is still open at both ends, as with
 * TCP retransmission.
 */
interface Partition {
  type: 'partition';
  /** The participant cut off, such as `caller-3`, and what it can no longer reach: two clients, servers, or one of each. */
  between: readonly [string, string];
}

/** The first message that is sent before `toMs` is lost in transit, along with its connection. */
interface LostMessage {
  /** Its name in traces. The word `cut` in a sentence is a `Disconnect`. */
  type: 'cut';
  /** The receiver, then the sender. */
  between: readonly [string, string];
  toMs: number;
}

/** To the simulator, a turn of a reader's program is one instant. A fault can still fall inside it. */
interface InProgram {
  /** The program's call or look at the clock, counted from 1, before which it falls. `fromMs` is a microsecond after that turn. */
  point?: number;
}

/**
 * SIGSTOP and SIGCONT: a process, `caller-3` or `server-2`, neither receives nor sends, and its connections stay open.
 * When it resumes, everything sent to it meanwhile arrives at once, and its overdue timers fire.
 */
interface Pause extends InProgram {
  type: 'pause';
  process: string;
  /** What a process handles first when it wakes up: its overdue timers or its messages. Random by default. */
  first?: 'timers' | 'news';
}

/**
 * SIGKILL: the process is gone, and its system closes its connections; its sessions live on until they time out. With `toMs`
 * it is started again: a server with what it had on its disk, a client with nothing, and so with a new session.
 */
interface Kill extends InProgram {
  type: 'kill';
  process: string;
}

/**
 * A server's clock advances by `rate` for every millisecond, and with it the time of the sessions that it keeps as a
 * leader; the date that it stamps on znodes is wrong by `offsetMs` as well.
 */
interface WrongClock {
  type: 'skew';
  process: string;
  /** 1 by default. */
  rate?: number;
  /** 0 by default. */
  offsetMs?: number;
}

/** Every disk write on a server takes this long, and the server acknowledges a proposal only afterwards. */
interface SlowDisk {
  type: 'slowDisk';
  process: string;
  fsyncMs: number;
}

/** Closes the connections of a client or server, and both ends notice at once. With `toMs`, new ones are closed until then. */
interface Disconnect {
  type: 'disconnect';
  process: string;
}

/** The ensemble ends a client's session, as if it had not heard from it in time. */
interface Expiry {
  type: 'expire';
  process: string;
}

/** `bo>server-1:exists:2`, or the `seq` of its sending. */
export type MessageName = string | number;

export type MessageFault =
  | { type: 'drop'; message: MessageName }
  | { type: 'delay'; message: MessageName; byMs: number }
  /** It arrives a second time, after the same delay again. TCP has no duplicates, so a ZooKeeper message arrives only once. */
  | { type: 'twice'; message: MessageName };

/** A fault of the `nth` message, counted from 1, that one participant sends to another from `fromMs` on. There may be none. */
export interface TimedMessageFault {
  from: string;
  to: string;
  fromMs: number;
  nth: number;
  /** Without it, the message is dropped. */
  delayMs?: number | undefined;
  /** The delay is that of a copy, and the message itself is unharmed. */
  isCopy?: boolean;
}

/** Faults that only a sentence names. Each is made of one or more `Fault`s. */
type CompositeKind =
  | 'loseReply'
  | 'loseRequest'
  | 'terminate'
  | 'hang'
  | 'restart'
  | 'crash'
  | 'failover'
  | 'staleFailover'
  | 'jump';

export type FaultKind = Fault['type'] | CompositeKind | 'drop' | 'delay';

/** What injects faults: the simulator, `run --on HOST`, `serve`, or the simulated Redis, etcd, Kubernetes and PostgreSQL. */
export type FaultDriver = 'simulator' | 'live' | 'serve' | 'lockService';

/** A client, one server, all servers of a service together, the work that a client does under a lock, or one message. */
export type FaultTarget = 'client' | 'server' | 'service' | 'work' | 'message';

export interface FaultRow {
  /** As a user writes it, without its target. */
  name: string;
  /** The drivers that can inject it, and into what. */
  drivers: Partial<Record<FaultDriver, readonly FaultTarget[]>>;
  /** If the number of ZooKeeper servers matters to `expand`. */
  needsServers?: 'one' | 'several';
  sentences?: readonly SentenceForm[];
  /** What a sentence becomes on ZooKeeper, for one target. */
  expand?: (at: Placement) => Fault[];
  /** Only a fault with these labels gets a map of all its starts and durations. */
  map?: FaultMapLabels;
  search?: SearchLabels;
  /** In Explore's menu for a participant; `short` is the label and hint in the menu of its bar. */
  menu?: { label: string; serverLabel?: string; short?: readonly [label: string, hint: string] };
}

/** See `core/authoring/language/parse/form.ts`. A `{time}` after `for` or `by` is the duration, and any other is `byMs`. */
export interface SentenceForm {
  pattern: string;
  example: string;
  /** Multiplies `byMs`. */
  sign?: -1;
}

interface Placement {
  process: string;
  /** The leader comes last. */
  servers: readonly string[];
  fromMs: number;
  /** For a fault that must end: 10 minutes later if the sentence gives no duration. */
  toMs: number;
  /** For a fault that need not end. */
  span: FaultTimes;
  byMs: number;
}

/** Each pair is singular, then plural. */
export interface FaultMapLabels {
  link: string;
  heading: string;
  happens: readonly [string, string];
  /** With both times in braces. */
  spot: readonly [string, string];
}

export interface SearchLabels {
  /** In `zootrope break --json`. */
  id: string;
  result: (found: { who: string; other: string; message: string; duration: string }) => string;
}

/** What a row has in addition if it is a `Fault`. In the wordings, `who` and `other` are the targets as a reader sees them. */
interface SimulatedRow<F extends Fault> {
  /** `NAME:ARGS@FROM-TO`. The order of the keys that `parse` returns ends up in the trace. */
  link: {
    /** Its first word is the name. */
    example: string;
    args(fault: F): readonly (string | number)[];
    parse(args: readonly [string, ...string[]], span: FaultTimes): F | undefined;
  };
  /** When it begins, and when it ends. */
  caption(who: string, other: string): readonly [string, string];
  /** The name of a branch in Explore. @param when `for 6 s at 2 s` */
  branch(words: { who: string; other: string; when: string }, fault: F): string;
  /** What the reader did: `You ….` */
  action(who: string): string;
}

type Catalogue = {
  [K in FaultKind]: FaultRow & (K extends Fault['type'] ? SimulatedRow<Extract<Fault, { type: K }>> : unknown);
};

const killLabels: FaultMapLabels = {
  link: 'See every restart',
  heading: 'Which restarts do harm?',
  happens: ['crashes, and is started again', 'crash, and are started again'],
  spot: ['crashes at {fromMs}, and is back after {forMs}', 'crash at {fromMs}, and are back after {forMs}'],
};

const outageLabels = { link: 'See every outage', heading: 'Which outages do harm?' };

const signalDrivers: FaultRow['drivers'] = {
  simulator: ['client', 'server'],
  live: ['client'],
  serve: ['server'],
  lockService: ['client', 'server'],
};

const outageDrivers = { simulator: ['service'], serve: ['service'], lockService: ['service'] } as const;

const messageDrivers = { simulator: ['message'], lockService: ['message'] } as const;

/** A ZooKeeper server has every write on its disk, however it goes down. */
const killAll = ({ servers, fromMs, toMs }: Placement): Fault[] =>
  servers.map((process) => ({ type: 'kill', process, fromMs, toMs }));

/** A server that lacks a committed write can't win an election, so ZooKeeper has no stale failover. */
const killLeader = (at: Placement): Fault[] => killAll({ ...at, servers: at.servers.slice(-1) });

const hasEnd = (span: FaultTimes): span is Required<FaultTimes> => span.toMs !== undefined && span.toMs > span.fromMs;

const isValidSpan = (span: FaultTimes): boolean => span.toMs === undefined || hasEnd(span);

/** The link form of a fault whose only argument is its process. */
function processLink<T extends string>(
  type: T,
  example: string,
  isValid: (span: FaultTimes, process: string) => boolean,
) {
  return {
    example,
    args: ({ process }: { process: string }) => [process],
    parse: ([process, ...rest]: readonly [string, ...string[]], span: FaultTimes) =>
      rest.length === 0 && isValid(span, process) ? { type, process, ...span } : undefined,
  };
}

/** Adds an optional last argument to a link form: `kill:ana,point6@2000`. */
function withPoint<F extends Fault & InProgram>(link: SimulatedRow<F>['link']): SimulatedRow<F>['link'] {
  return {
    example: link.example,
    args: (fault) => [...link.args(fault), ...(fault.point === undefined ? [] : [`point${fault.point}`])],
    parse([process, ...rest], span) {
      const point = /^point(\d+)$/.exec(rest.at(-1) ?? '')?.[1];
      if (point === undefined) return link.parse([process, ...rest], span);
      const fault = link.parse([process, ...rest.slice(0, -1)], span);
      return fault && { ...fault, point: Number(point) };
    },
  };
}

/** Of two sentences that a mistaken line resembles equally, the earlier one is suggested. */
const catalogue: Catalogue = {
  pause: {
    name: 'pause',
    drivers: signalDrivers,
    sentences: [
      {
        pattern: 'pause {who} for {time}',
        example: 'pause ana for 20 s',
      },
    ],
    expand: ({ process, fromMs, toMs }) => [{ type: 'pause', process, fromMs, toMs }],
    link: withPoint({
      example: 'pause:ana@2000-8000',
      args: ({ process, first }) => (first ? [process, first] : [process]),
      parse([process, first, ...rest], span) {
        if (!isValidSpan(span) || rest.length > 0) return undefined;
        if (first === undefined) return { type: 'pause', process, ...span };
        return first === 'timers' || first === 'news' ? { type: 'pause', process, ...span, first } : undefined;
      },
    }),
    caption: (who) => [`${who} freezes`, `${who} wakes up`],
    branch: ({ who, when }, { first }) => `freeze ${who} ${when}${first ? `, then ${first} first` : ''}`,
    action: (who) => `froze ${who}`,
    menu: { label: 'Freeze it', short: ['Freeze', 'like a long GC pause'] },
    search: { id: 'frozen', result: ({ who, duration }) => `freeze ${who} for ${duration}` },
    map: {
      link: 'See every freeze',
      heading: 'Which freezes do harm?',
      happens: ['freezes', 'freeze'],
      spot: ['freezes at {fromMs} for {forMs}', 'freeze at {fromMs} for {forMs}'],
    },
  },
  kill: {
    name: 'kill',
    drivers: signalDrivers,
    sentences: [
      { pattern: 'kill {who}', example: 'kill ana' },
      {
        pattern: 'kill {who} for {time}',
        example: 'kill ana for 3 s',
      },
    ],
    expand: ({ process, span }) => [{ type: 'kill', process, ...span }],
    link: withPoint<Kill & FaultTimes>(processLink('kill', 'kill:server-1@2000', () => true)),
    caption: (who) => [`${who} is killed`, `${who} starts again`],
    branch: ({ who, when }) => `kill ${who} ${when}`,
    action: (who) => `killed ${who}`,
    menu: {
      label: 'Kill it for good',
      serverLabel: 'Kill it, and start it again after that',
      short: ['Kill', 'the process is gone'],
    },
    search: { id: 'restarted', result: ({ who, duration }) => `restart ${who} in ${duration}` },
    map: killLabels,
  },
  partition: {
    name: 'partition',
    drivers: {
      simulator: ['client', 'server'],
      live: ['client'],
      serve: ['client', 'server'],
      lockService: ['client', 'server'],
    },
    sentences: [
      {
        pattern: 'partition {who} for {time}',
        example: 'partition ana for 20 s',
      },
    ],
    expand: ({ process, servers, fromMs, toMs }) =>
      servers
        .filter((server) => server !== process)
        .map((server) => ({ type: 'partition', between: [process, server], fromMs, toMs })),
    link: {
      example: 'partition:ana,server-1@2000-8000',
      args: ({ between }) => between,
      parse: ([who, other, ...rest], span) =>
        other !== undefined && rest.length === 0 && isValidSpan(span)
          ? { type: 'partition', between: [who, other], ...span }
          : undefined,
    },
    caption: (who, other) => [
      `${who} and ${other} cannot reach each other`,
      `${who} and ${other} reach each other again`,
    ],
    branch: ({ who, other, when }) => `cut ${who} off from ${other} ${when}`,
    action: (who) => `cut ${who} off`,
    menu: { label: 'Cut it off from', short: ['Cut off', 'from everyone'] },
    search: { id: 'cut', result: ({ who, other, duration }) => `cut ${who} off from ${other} for ${duration}` },
    map: {
      ...outageLabels,
      happens: ['is cut off', 'are cut off'],
      spot: ['is cut off at {fromMs} for {forMs}', 'are cut off at {fromMs} for {forMs}'],
    },
  },
  disconnect: {
    name: 'cut',
    drivers: {
      simulator: ['client', 'server'],
      live: ['client'],
      serve: ['client', 'server'],
      lockService: ['client', 'server'],
    },
    sentences: [
      { pattern: 'cut {who}', example: 'cut ana' },
      {
        pattern: 'cut {who} for {time}',
        example: 'cut ana for 3 s',
      },
    ],
    expand: ({ process, span }) => [{ type: 'disconnect', process, ...span }],
    link: processLink('disconnect', 'disconnect:ana@2000', isValidSpan),
    caption: (who) => [`${who}’s connection is cut`, `${who} can connect again`],
    branch: ({ who, when }) => `disconnect ${who} ${when}`,
    action: (who) => `disconnected ${who}`,
    map: {
      ...outageLabels,
      happens: ['has no connection', 'have no connection'],
      spot: ['loses the connection at {fromMs} for {forMs}', 'lose the connection at {fromMs} for {forMs}'],
    },
  },
  expire: {
    name: 'expire',
    drivers: { simulator: ['client'], live: ['client'], serve: ['client'] },
    sentences: [{ pattern: 'expire {who}', example: 'expire ana' }],
    expand: ({ process, servers, fromMs }) => (servers.length > 0 ? [{ type: 'expire', process, fromMs }] : []),
    link: processLink('expire', 'expire:ana@2000', ({ toMs }, process) => toMs === undefined && !isServer(process)),
    caption: (who) => [`${who}’s session is ended`, `${who}’s session is ended`],
    branch: ({ who, when }) => `expire ${who}’s session ${when}`,
    action: (who) => `ended ${who}’s session`,
  },
  cut: {
    name: 'lose a message',
    drivers: { simulator: ['client', 'server'], live: ['client'] },
    link: {
      example: 'lose:server-1,ana@2000-8000',
      args: ({ between }) => between.toReversed(),
      parse: ([from, to, ...rest], span) =>
        to !== undefined && rest.length === 0 && hasEnd(span)
          ? { type: 'cut', between: [to, from], ...span }
          : undefined,
    },
    caption: (who, other) => [`${who} loses the next message of ${other}`, `${who} hears ${other} again`],
    branch: ({ who, other, when }) => `lose the next message from ${other} to ${who} ${when}`,
    action: (who) => `dropped a message to ${who}`,
  },
  loseReply: {
    name: 'lose a reply',
    drivers: { simulator: ['client'], live: ['client'], serve: ['client'] },
    needsServers: 'one',
    sentences: [{ pattern: 'lose reply to {word}', example: 'lose a reply to ana' }],
    expand: ({ process, fromMs, toMs }) => [{ type: 'cut', between: [process, 'server-1'], fromMs, toMs }],
  },
  loseRequest: {
    name: 'lose a request',
    drivers: { simulator: ['client'], live: ['client'] },
    needsServers: 'one',
    sentences: [{ pattern: 'lose request of {word}', example: 'lose a request of ana' }],
    expand: ({ process, fromMs, toMs }) => [{ type: 'cut', between: ['server-1', process], fromMs, toMs }],
  },
  terminate: {
    name: 'terminate',
    drivers: { simulator: ['client'], live: ['client'], lockService: ['client'] },
    sentences: [{ pattern: 'terminate {who}', example: 'terminate ana' }],
    // Neither kazoo nor Curator closes its session on SIGTERM by itself.
    expand: ({ process, span }) => [{ type: 'kill', process, ...span }],
  },
  hang: {
    name: 'make work hang',
    drivers: { simulator: ['work'], live: ['work'], lockService: ['work'] },
    sentences: [{ pattern: '{who} work hang', example: "ana's work hangs" }],
    // The text's runner sends the worker an event instead.
    expand: () => [],
  },
  restart: {
    name: 'restart the server',
    drivers: outageDrivers,
    sentences: [{ pattern: 'restart {server} for {time}', example: 'restart the server for 2 s' }],
    expand: killAll,
    map: {
      ...killLabels,
      happens: ['restarts', 'restart'],
      spot: ['stops at {fromMs}, and is back after {forMs}', 'stop at {fromMs}, and are back after {forMs}'],
    },
  },
  crash: {
    name: 'crash the server',
    drivers: outageDrivers,
    sentences: [{ pattern: 'crash {server} for {time}', example: 'crash the server for 2 s' }],
    expand: killAll,
    map: killLabels,
  },
  failover: {
    name: 'fail over',
    drivers: outageDrivers,
    needsServers: 'several',
    sentences: [{ pattern: 'fail over for {time}', example: 'fail over for 2 s' }],
    expand: killLeader,
  },
  staleFailover: {
    name: 'fail over to a stale replica',
    drivers: outageDrivers,
    needsServers: 'several',
    sentences: [{ pattern: 'fail over to stale replica for {time}', example: 'fail over to a stale replica for 2 s' }],
    expand: killLeader,
  },
  jump: {
    name: 'make the clock jump',
    drivers: { simulator: ['service'], lockService: ['service'] },
    sentences: [
      { pattern: '{server} clock jump {time} ahead', example: "the server's clock jumps 1 min ahead" },
      { pattern: '{server} clock jump {time} back', example: "the server's clock jumps 1 min back", sign: -1 },
    ],
    expand: ({ servers, byMs, fromMs }) =>
      servers.map((process) => ({ type: 'skew', process, offsetMs: byMs, fromMs })),
  },
  // These two become a `TimedMessageFault`.
  drop: {
    name: 'drop a message',
    drivers: messageDrivers,
    sentences: [
      { pattern: 'drop next message from {thing} to {thing}', example: 'drop the next message from ana to the server' },
      { pattern: 'drop message {count} from {thing} to {thing}', example: 'drop message 2 from ana to the server' },
    ],
  },
  delay: {
    name: 'delay a message',
    drivers: messageDrivers,
    sentences: [
      {
        pattern: 'delay next message from {thing} to {thing} by {time}',
        example: 'delay the next message from ana to the server by 2 s',
      },
      {
        pattern: 'delay message {count} from {thing} to {thing} by {time}',
        example: 'delay message 2 from ana to the server by 2 s',
      },
    ],
  },
  skew: {
    name: 'skew the clock',
    drivers: { simulator: ['server'] },
    link: {
      example: 'skew:server-1,1.1,0@0',
      args: ({ process, rate = 1, offsetMs = 0 }) => [process, rate, offsetMs],
      parse([process, ...numbers], span) {
        const [rate = NaN, offsetMs = NaN] = numbers.map(Number);
        const isValid = numbers.length === 2 && rate > 0 && !Number.isNaN(offsetMs);
        return isValid ? { type: 'skew', process, rate, offsetMs, ...span } : undefined;
      },
    },
    caption: (who) => [`${who}’s clock goes wrong`, `${who}’s clock is right again`],
    branch: ({ who, when }, { rate = 1 }) => `${who}’s clock at ${rate}× ${when}`,
    action: (who) => `made ${who}’s clock run wrong`,
    menu: { label: 'Let its clock run wrong', serverLabel: 'Let its clock run at' },
  },
  slowDisk: {
    name: 'slow the disk',
    drivers: { simulator: ['server'] },
    link: {
      example: 'slowDisk:server-1,50@0',
      args: ({ process, fsyncMs }) => [process, fsyncMs],
      parse: ([process, fsyncMs, ...rest], span) =>
        rest.length === 0 && Number(fsyncMs) >= 0
          ? { type: 'slowDisk', process, fsyncMs: Number(fsyncMs), ...span }
          : undefined,
    },
    caption: (who) => [`${who}’s disk is slow`, `${who}’s disk is fast again`],
    branch: ({ who, when }, { fsyncMs }) => `${who}’s disk at ${formatDuration(fsyncMs)} ${when}`,
    action: (who) => `slowed ${who}’s disk`,
    menu: { label: 'Let its disk take' },
  },
};

/** Faults of one message, which a decision picks by its name. Only the simulator injects them. */
export const messageFaultKinds = {
  drop: {
    verb: 'drop',
    past: 'dropped',
    menu: 'Drop it',
    search: { id: 'lost', result: ({ message }) => `lose ${message}` } satisfies SearchLabels,
  },
  delay: {
    verb: 'delay',
    past: 'delayed',
    menu: 'Delay it by',
    search: { id: 'late', result: ({ message, duration }) => `delay ${message} by ${duration}` } satisfies SearchLabels,
  },
  twice: { verb: 'duplicate', past: 'duplicated', menu: 'Duplicate it' },
};

export const faultKinds: Readonly<Record<FaultKind, FaultRow>> = catalogue;

export const allFaultKinds = Object.keys(catalogue) as readonly FaultKind[];

/** The rows of the `Fault`s, by their `type`. */
export const simulatedFaults: ReadonlyMap<string, SimulatedRow<Fault>> = new Map(
  Object.entries(catalogue).flatMap(([type, row]) => ('link' in row ? [[type, row as SimulatedRow<Fault>]] : [])),
);

/** @returns the `Fault`s that a sentence becomes on ZooKeeper. @param servers the leader comes last. */
export function expandFault(
  { type, targets, forMs, byMs = 0 }: { type: FaultKind; targets: readonly string[]; forMs?: number; byMs?: number },
  fromMs: number,
  servers: readonly string[],
): Fault[] {
  const toMs = fromMs + (forMs ?? 600_000);
  const span = forMs === undefined ? { fromMs } : { fromMs, toMs };
  return targets.flatMap((process) => faultKinds[type].expand?.({ process, servers, fromMs, toMs, span, byMs }) ?? []);
}

export function canInject(driver: FaultDriver, kind: FaultKind, target: FaultTarget): boolean {
  return faultKinds[kind].drivers[driver]?.includes(target) ?? false;
}

/** @returns what kind of target a name is in a sentence about this fault. */
export function classifyTarget(kind: FaultKind, name: string): FaultTarget {
  const implied = (['service', 'work', 'message'] as const).find((target) => canInject('simulator', kind, target));
  return implied ?? (isServer(name) ? 'server' : 'client');
}

/** @returns the faults with a sentence that a driver can inject into any of the targets. */
export function injectableKinds(driver: FaultDriver, ...targets: FaultTarget[]): FaultKind[] {
  return allFaultKinds.filter(
    (kind) => faultKinds[kind].sentences && targets.some((target) => canInject(driver, kind, target)),
  );
}

const driverNames = { simulator: 'a lesson', live: 'a live run', serve: 'serve', lockService: 'this service' };
const targetNames = [
  ['client', 'clients'],
  ['server', 'one server'],
  ['service', 'the ensemble'],
] as const;

/** @param fault as the user wrote it. @returns one line that says that the driver can't inject it, and what it can. */
export function describeRefusal(driver: FaultDriver, fault: string): string {
  const supported = targetNames.flatMap(([target, label]) => {
    const names = injectableKinds(driver, target).map((kind) => faultKinds[kind].name);
    return names.length > 0 ? [`for ${label}: ${names.join(', ')}`] : [];
  });
  // Only a text has work that can hang.
  const ofWork = driver === 'simulator' ? [] : injectableKinds(driver, 'work');
  supported.push(...ofWork.map((kind) => `in a scenario: ${faultKinds[kind].sentences![0]!.example}`));
  return `${driverNames[driver]} can't inject "${fault}". It supports, ${supported.join('; ')}`;
}

/** @returns the process, or both parties. */
export function partiesOf(fault: Fault | UntimedFault): readonly [string] | readonly [string, string] {
  return 'between' in fault ? fault.between : [fault.process];
}

export function isServer(name: string): boolean {
  return /^server-\d+$/.test(name);
}

export function serverNames(count: number): string[] {
  return Array.from({ length: count }, (_, index) => `server-${index + 1}`);
}

/** Runs count in microseconds. */
export function roundToMicros(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Partitions a client from all of the servers. */
export function cutOff(client: string, servers: number, fromMs: number, toMs: number): Fault[] {
  return serverNames(servers).map((server) => ({ type: 'partition', between: [client, server], fromMs, toMs }));
}
