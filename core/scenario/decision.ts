/**
 * What a reader did to a run. A run is just as reproducible with decisions as without.
 *
 * A message is named in the run that results from the earlier decisions. The two runs are identical up to that point,
 * so the name is valid in both. It comes from `core/trace/message-names.ts` or, in older links, is the `seq` of the
 * send.
 */
import { simulatedFaults, type Fault, type MessageFault, type MessageName } from './faults.ts';
import type { Cue, Scenario } from './scenario.ts';

export type Decision = MessageFault | FaultDecision | KnobTurn;

/** A fault at a time of the reader's choosing. */
export interface FaultDecision {
  type: 'fault';
  fault: Fault;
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
    case 'fault':
      return formatFault(decision.fault);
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
  [new RegExp(`^(\\w+):([^@]+)@(${number})(?:-(${number}))?$`), parseFault],
];

/** @throws {RangeError} with a one-line message, if the text is not a decision. */
export function parseDecision(text: string): Decision {
  for (const [form, parse] of forms) {
    const found = form.exec(text);
    const decision = found && parse(found.slice(1));
    if (decision) return decision;
  }
  const examples = ['drop:120', 'delay:120+500', 'twice:120', ...links.map(({ example }) => example)];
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

/** After a long fault, kazoo waits for up to a minute before it reconnects: only then is the outcome visible. */
const aftermathMs = 120_000;

/** For each knob that can be turned during a run, the events that announce a new value. */
type TurnCues = Partial<Readonly<Record<string, (value: number) => readonly Omit<Cue, 'atMs'>[]>>>;

/** @returns the scenario with a reader's decisions applied. */
export function applyDecisions(scenario: Scenario, decisions: readonly Decision[], turns: TurnCues = {}): Scenario {
  if (decisions.length === 0) return scenario;
  const cues = decisions
    .filter((decision) => decision.type === 'turn')
    .flatMap(({ knob, value, atMs }) => (turns[knob]?.(value) ?? []).map((cue) => ({ atMs, ...cue })));
  const faults = decisions.filter((decision) => decision.type === 'fault').map(({ fault }) => fault);
  // The end of a lost message's span is only a deadline, so the run need not wait for it.
  const healedMs = Math.max(...faults.map(({ type, fromMs, toMs = 0 }) => (type === 'cut' ? fromMs : toMs)));
  return {
    ...scenario,
    script: [...scenario.script, ...cues].sort((a, b) => a.atMs - b.atMs),
    faults: [...scenario.faults, ...faults],
    messageFaults: decisions.filter((decision) => 'message' in decision),
    endMs: Math.max(scenario.endMs, healedMs + aftermathMs),
  };
}
