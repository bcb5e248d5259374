/**
 * What a reader did to a run. A run is just as reproducible with decisions as without.
 *
 * A message is named in the run that results from the earlier decisions. The two runs are identical up to that point,
 * so the name is valid in both. It comes from `core/trace/message-names.ts` or, in older links, is the `seq` of the
 * send.
 */
import type { Fault } from './faults.ts';

export type Decision = MessageFault | FaultDecision | KnobTurn;

/** `bo>server-1:exists:2`, or the `seq` of its sending. */
export type MessageName = string | number;

export type MessageFault =
  | { type: 'drop'; message: MessageName }
  | { type: 'delay'; message: MessageName; byMs: number }
  /** It arrives a second time, after the same delay again. TCP has no duplicates, so a ZooKeeper message arrives only once. */
  | { type: 'twice'; message: MessageName };

/** A fault at a time of the reader's choosing. */
export interface FaultDecision {
  type: 'strike';
  fault: Extract<Fault, { type: 'partition' | 'pause' | 'kill' | 'skew' | 'slowDisk' }>;
}

/** A knob turned during the run. */
export interface KnobTurn {
  type: 'turn';
  knob: string;
  value: number;
  atMs: number;
}

/** @returns a decision as it appears in a link: `drop:120`, `delay:120+500`, `pause:ana@2000-8000`, `serviceMs=8000@15000`. */
export function formatDecision(decision: Decision): string {
  switch (decision.type) {
    case 'drop':
    case 'twice':
      return `${decision.type}:${decision.message}`;
    case 'delay':
      return `delay:${decision.message}+${decision.byMs}`;
    case 'turn':
      return `${decision.knob}=${decision.value}@${decision.atMs}`;
    case 'strike':
      return formatStrike(decision.fault);
  }
}

function formatStrike(fault: FaultDecision['fault']): string {
  const span = `@${fault.fromMs}${fault.toMs === undefined ? '' : `-${fault.toMs}`}`;
  if (fault.type === 'partition') return `partition:${fault.between.join(',')}${span}`;
  if (fault.type === 'skew') return `skew:${fault.process},${fault.rate ?? 1},${fault.offsetMs ?? 0}${span}`;
  if (fault.type === 'slowDisk') return `slowDisk:${fault.process},${fault.fsyncMs}${span}`;
  const first = fault.type === 'pause' && fault.first ? `,${fault.first}` : '';
  return `${fault.type}:${fault.process}${first}${span}`;
}

const number = String.raw`-?\d+(?:\.\d+)?`;
const message = String.raw`(\d+|[\w-]+>[\w-]+:[\w-]+:\d+)`;
const forms: readonly [RegExp, (parts: string[]) => Decision][] = [
  [
    new RegExp(`^(drop|twice):${message}$`),
    ([type, name = '']) => ({ type: type as 'drop' | 'twice', message: readName(name) }),
  ],
  [
    new RegExp(`^delay:${message}\\+(${number})$`),
    ([name = '', by]) => ({ type: 'delay', message: readName(name), byMs: Number(by) }),
  ],
  [
    new RegExp(`^(\\w+)=(${number})@(${number})$`),
    ([knob = '', value, at]) => ({ type: 'turn', knob, value: Number(value), atMs: Number(at) }),
  ],
  [
    new RegExp(`^(partition|pause|kill|skew|slowDisk):([^@]+)@(${number})(?:-(${number}))?$`),
    ([type = '', target = '', from, to]) => readStrike(type, target.split(','), Number(from), to),
  ],
];

/** @throws {RangeError} with a one-line message, if the text is not a decision. */
export function parseDecision(text: string): Decision {
  for (const [form, read] of forms) {
    const found = form.exec(text);
    if (found) return read(found.slice(1));
  }
  throw unreadable(text);
}

function readName(text: string): MessageName {
  return /^\d+$/.test(text) ? Number(text) : text;
}

function readStrike(
  type: string,
  [first = '', ...rest]: string[],
  fromMs: number,
  to: string | undefined,
): FaultDecision {
  const span = { fromMs, ...(to !== undefined && { toMs: Number(to) }) };
  const [one = NaN, two = NaN] = rest.map(Number);
  const isLasting = to !== undefined && Number(to) > fromMs;
  if (type === 'partition' && rest.length === 1 && isLasting)
    return strike({ type, between: [first, rest[0]!], fromMs, toMs: Number(to) });
  if (type === 'pause' && isLasting && (rest.length === 0 || /^(timers|news)$/.test(rest.join())))
    return strike({
      type,
      process: first,
      fromMs,
      toMs: Number(to),
      ...(rest[0] && { first: rest[0] as 'timers' | 'news' }),
    });
  if (type === 'kill' && rest.length === 0) return strike({ type, process: first, ...span });
  if (type === 'skew' && rest.length === 2 && one > 0 && !Number.isNaN(two))
    return strike({ type, process: first, rate: one, offsetMs: two, ...span });
  if (type === 'slowDisk' && rest.length === 1 && one >= 0)
    return strike({ type, process: first, fsyncMs: one, ...span });
  throw unreadable(`${type}:${[first, ...rest].join(',')}@${fromMs}${to === undefined ? '' : `-${to}`}`);
}

function strike(fault: FaultDecision['fault']): FaultDecision {
  return { type: 'strike', fault };
}

function unreadable(text: string): RangeError {
  return new RangeError(
    `"${text}" is no decision; such are: drop:120, delay:120+500, twice:120, pause:ana@2000-8000, kill:server-1@2000, ` +
      `partition:ana,server-1@2000-8000, skew:server-1,1.1,0@0, slowDisk:server-1,50@0, serviceMs=8000@15000`,
  );
}
