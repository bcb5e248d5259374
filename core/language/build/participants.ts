import { callingMs } from './covered.ts';
import { actionOf, partsOf, type Participant, type Setup } from './setup.ts';
import { serviceOf } from '../parse/services.ts';
import type { Settings } from '../parse/settings.ts';
import type { Script } from '../parse/script.ts';

/** What somebody does first, and what a text is about therefore. */
const families = ['take', 'stand', 'register', 'call', 'pay'] as const;
export type Family = (typeof families)[number];

/** An actor that reads and writes is in the same family as those that do so under a lock. */
export function familyOf({ actions }: Participant): Family | undefined {
  const own = actions.flatMap(({ does }) => families.filter((family) => family === does));
  return own[0] ?? (actionOf(actions, 'read') ? 'take' : undefined);
}

/** All that machines and lanes are made of. */
export interface Participants {
  parts: readonly Participant[];
  things: readonly Participant[];
  settings: Settings;
  /** How long calls go on. */
  forMs: number;
}

export function companyOf(script: Script): Participants {
  const { declarations, settings } = script;
  const all = partsOf(declarations).map((part) => timed(part, settings));
  const [parts, things] = [all.filter(familyOf), all.filter((participant) => !familyOf(participant))];
  return { parts, things, settings, forMs: callingMs(script) };
}

/** Said once, how long a lock lasts is true of all who take it. */
function timed(part: Participant, { ttlMs }: Settings): Participant {
  if (ttlMs === undefined) return part;
  const actions = part.actions.map((action) => (action.does === 'take' ? { leaseMs: ttlMs, ...action } : action));
  return { ...part, actions };
}

/** Each kind of run has machines of its own, in the file of that name. */
export type RunKind = 'services' | 'leases' | 'errands' | 'locks' | 'elections' | 'registries' | 'payments' | 'calls';
export type StageOf = (company: Participants) => Setup;

export function runKindOf({ parts, settings }: Participants): RunKind {
  const family = familyOf(parts[0]!)!;
  if (serviceOf(settings) && (family === 'take' || family === 'stand')) return 'services';
  if (family !== 'take')
    return ({ stand: 'elections', register: 'registries', pay: 'payments', call: 'calls' } as const)[family];
  if (parts.some(({ actions }) => actionOf(actions, 'take')?.leaseMs)) return 'leases';
  return isErrand(parts) ? 'errands' : 'locks';
}

/** Whether somebody takes more than a lock, works and writes: several locks, or the same in another order. */
export function isErrand(parts: readonly Participant[]): boolean {
  const isFree = ({ actions }: Participant) =>
    actions[0]!.does !== 'take' ||
    actions.some(({ does }) => does === 'read') ||
    actions.filter(({ does }) => does === 'take').length > 1 ||
    actions.some(({ does }) => does === 'letGo');
  return parts.some(isFree) || pathsIn(parts).length > 1;
}

/** The locks that somebody takes. */
export function pathsIn(parts: readonly Participant[]): string[] {
  return [
    ...new Set(
      parts.flatMap(({ actions }) => actions.flatMap((action) => (action.does === 'take' ? [action.path] : []))),
    ),
  ];
}

/** Whether kazoo's lock won't do: it gives no token, has one permit, and doesn't say when it is in doubt. */
export function asksMore({ parts, things }: Pick<Participants, 'parts' | 'things'>): boolean {
  const asks = things.some(({ actions }) => actionOf(actions, 'check') ?? actionOf(actions, 'permit'));
  return asks || parts.some(({ actions }) => actionOf(actions, 'stopWhen'));
}

/** Whether a callee calls another in turn. */
export function isLayered(parts: readonly Participant[]): boolean {
  return parts.some(({ name }) => parts.some((part) => targetOf(part) === name));
}

/** @returns those who call each other, from the first on; fewer than there are where they don’t stand in one row. */
export function inOrder(parts: readonly Participant[]): Participant[] {
  const row: Participant[] = [];
  let next = parts.find(({ name }) => !parts.some((part) => targetOf(part) === name));
  while (next && !row.includes(next)) {
    row.push(next);
    const target = targetOf(next);
    next = parts.find(({ name }) => name === target);
  }
  return row;
}

export function targetOf({ actions }: Participant): string | undefined {
  return actionOf(actions, 'call')?.target;
}
