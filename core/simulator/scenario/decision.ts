/**
 * What a reader did to a run. A run is just as reproducible with decisions as without.
 *
 * A message is named in the run that results from the earlier decisions. The two runs are identical up to that point,
 * so the name is valid in both. It comes from `core/trace/message-names.ts` or, in older links, is the `seq` of the
 * send.
 */
import {
  partiesOf,
  simulatedFaults,
  type Fault,
  type MessageFault,
  type MessageName,
  type UntimedFault,
} from './faults.ts';
import type { Cue, Scenario, Schedule } from './scenario.ts';

export type Decision = MessageFault | TimedDecision | EndDecision;

export type TimedDecision = FaultDecision | HealDecision | KnobTurn;

/** A fault at a time of the reader's choosing. */
export interface FaultDecision {
  type: 'fault';
  fault: Fault;
}

/** Ends the faults of this type and these parties that began earlier without an end. */
interface HealDecision {
  type: 'heal';
  fault: UntimedFault;
  atMs: number;
}

/** The run lasts exactly this long, as the play that it reproduces did. */
interface EndDecision {
  type: 'end';
  atMs: number;
}

export const longestPlayMs = 900_000;

/** A knob turned during the run. */
export interface KnobTurn {
  type: 'turn';
  knob: string;
  value: number;
  atMs: number;
}

export function timeOf(decision: TimedDecision | EndDecision): number {
  return decision.type === 'fault' ? decision.fault.fromMs : decision.atMs;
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
    case 'fault':
      return formatFault(decision.fault);
    case 'heal':
      return `heal:${formatFault({ ...decision.fault, fromMs: decision.atMs })}`;
    case 'end':
      return `end@${decision.atMs}`;
  }
}

function formatFault(fault: Fault): string {
  const { link } = simulatedFaults.get(fault.type)!;
  const end = fault.toMs === undefined ? '' : `-${fault.toMs}`;
  return `${linkName(link)}:${link.args(fault).join(',')}@${fault.fromMs}${end}`;
}

const links = [...simulatedFaults.values()].map(({ link }) => link);
const linkName = ({ example }: { example: string }) => example.slice(0, example.indexOf(':'));

const number = String.raw`-?\d+(?:\.\d+)?`;
const message = String.raw`(\d+|[\w-]+>[\w-]+:[\w-]+:\d+)`;
const forms: readonly [RegExp, (parts: string[]) => Decision | undefined][] = [
  [
    new RegExp(`^(drop|twice):${message}$`),
    ([type, name = '']) => ({ type: type as 'drop' | 'twice', message: parseName(name) }),
  ],
  [
    new RegExp(`^delay:${message}\\+(${number})$`),
    ([name = '', by]) => ({ type: 'delay', message: parseName(name), byMs: Number(by) }),
  ],
  [
    new RegExp(`^(\\w+)=(${number})@(${number})$`),
    ([knob = '', value, at]) => ({ type: 'turn', knob, value: Number(value), atMs: Number(at) }),
  ],
  [/^end@(\d+(?:\.\d+)?)$/, ([at]) => ({ type: 'end', atMs: Number(at) })],
  [new RegExp(`^heal:(\\w+):([^@]+)@(${number})$`), parseHeal],
  [new RegExp(`^(\\w+):([^@]+)@(${number})(?:-(${number}))?$`), parseFault],
];

/** @throws {RangeError} with a one-line message, if the text is not a decision. */
export function parseDecision(text: string): Decision {
  for (const [form, parse] of forms) {
    const found = form.exec(text);
    const decision = found && parse(found.slice(1));
    if (decision) return decision;
  }
  const examples = [
    'drop:120',
    'delay:120+500',
    'twice:120',
    ...links.map(({ example }) => example),
    'heal:kill:server-1@8000',
    'end@30000',
  ];
  throw new RangeError(`"${text}" is not a decision; for example: ${examples.join(', ')}, serviceMs=8000@15000`);
}

function parseName(text: string): MessageName {
  return /^\d+$/.test(text) ? Number(text) : text;
}

function parseFault([name, args = '', from, to]: (string | undefined)[]): FaultDecision | undefined {
  const span = { fromMs: Number(from), ...(to !== undefined && { toMs: Number(to) }) };
  const fault = links.find((link) => linkName(link) === name)?.parse(args.split(',') as [string, ...string[]], span);
  return fault && { type: 'fault', fault };
}

function parseHeal(parts: string[]): HealDecision | undefined {
  const parsed = parseFault(parts)?.fault;
  if (!parsed || !isOpen(parsed)) return undefined;
  const { fromMs: atMs, ...fault } = parsed;
  return { type: 'heal', fault, atMs };
}

/** Whether a fault lasts until it is healed. Without an end, a disconnect or an expiry is over at once. */
function isOpen(fault: Fault): fault is Exclude<Fault, { type: 'cut' }> {
  return fault.toMs === undefined && fault.type !== 'disconnect' && fault.type !== 'expire';
}

export function isSameFault(a: Fault, b: UntimedFault): boolean {
  return a.type === b.type && partiesOf(a).toSorted().join() === partiesOf(b).toSorted().join();
}

/** Pairs each heal with the faults that it ends. @param earlier faults that began apart from these decisions. */
export function matchHeals(earlier: readonly Fault[], decisions: readonly Decision[]) {
  const open = new Set<Fault>(earlier.filter(isOpen));
  const heals: { atMs: number; fault: Fault }[] = [];
  for (const decision of decisions) {
    if (decision.type === 'fault' && isOpen(decision.fault)) open.add(decision.fault);
    if (decision.type !== 'heal') continue;
    for (const fault of open) {
      if (fault.fromMs >= decision.atMs || !isSameFault(fault, decision.fault)) continue;
      open.delete(fault);
      heals.push({ atMs: decision.atMs, fault });
    }
  }
  return { heals, open: [...open] };
}

/** After a long fault, kazoo waits for up to a minute before it reconnects: only then is the outcome visible. */
const aftermathMs = 120_000;

/** For each knob that can be turned during a run, the events that announce a new value. */
export type TurnCues = Partial<Readonly<Record<string, (value: number) => readonly Omit<Cue, 'atMs'>[]>>>;

/** @param earlier faults that the decisions may heal, besides their own. */
export function scheduleOf(
  decisions: readonly Decision[],
  earlier: readonly Fault[],
  turns: TurnCues = {},
): Required<Schedule> {
  return {
    script: decisions
      .filter((decision) => decision.type === 'turn')
      .flatMap(({ knob, value, atMs }) => (turns[knob]?.(value) ?? []).map((cue) => ({ atMs, ...cue }))),
    faults: decisions.filter((decision) => decision.type === 'fault').map(({ fault }) => fault),
    heals: matchHeals(earlier, decisions).heals,
  };
}

/** @returns the scenario with a reader's decisions applied. */
export function applyDecisions(scenario: Scenario, decisions: readonly Decision[], turns?: TurnCues): Scenario {
  if (decisions.length === 0) return scenario;
  const { script, faults, heals } = scheduleOf(decisions, scenario.faults, turns);
  // The end of a lost message's span is only a deadline, so the run need not wait for it.
  const endsMs = faults.map(({ type, fromMs, toMs = 0 }) => (type === 'cut' ? fromMs : toMs));
  const healedMs = Math.max(...endsMs, ...heals.map(({ atMs }) => atMs));
  const end = decisions.findLast((decision) => decision.type === 'end');
  return {
    ...scenario,
    // A knob may also address actors that only other variants have.
    script: [...scenario.script, ...script.filter(({ to }) => to in scenario.actors)].sort((a, b) => a.atMs - b.atMs),
    faults: [...scenario.faults, ...faults],
    ...(heals.length > 0 && { heals }),
    messageFaults: decisions.filter((decision) => 'message' in decision),
    endMs: end?.atMs ?? Math.max(scenario.endMs, healedMs + aftermathMs),
    ...(end && { runsToEnd: true }),
  };
}
