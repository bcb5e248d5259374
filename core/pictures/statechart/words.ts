import { spaced } from '../words/state-words.ts';
import { commonTriggers, machineWords } from './word-table.ts';

/** What makes a machine take a transition. */
export interface ChartTrigger {
  /** `replied`, `after backoff`; empty if the transition needs no event. */
  event: string;
  /** As a trace spells it: `done(enter)`, `isOurs & not isLastWrite`. */
  guard?: string;
  /** The path of the state that defines the transition. */
  source?: string;
}

/** @returns the name of a machine's tab. */
export function machineTitle({ id, isSemaphore }: { id: string; isSemaphore?: boolean }): string {
  return machineWords[isSemaphore ? 'semaphore' : id]?.title ?? spaced(id).replaceAll('-', ' ');
}

/** @returns a word or two for a state. */
export function shortWords(machine: string, path: string): string {
  return machineWords[machine]?.shorts?.[path] ?? spaced(path.split(/[.:]/).at(-1)!);
}

export function meansSuccess(machine: string, trigger: ChartTrigger): boolean {
  return triggerKeys(trigger, undefined).some((key) => machineWords[machine]?.successes?.includes(key));
}

/** @returns the keys under which the tables may have a trigger's words, the most exact first. */
export function triggerKeys({ event, guard, source }: ChartTrigger, to: string | undefined): string[] {
  const guards = guard === undefined ? [] : [guard, guard.replace(/\(.*?\)/g, '')];
  const names = [...guards.map((name) => `${event} [${name}]`.trim()), event];
  const inSource = source ? [`${source}: ${event}`] : [];
  return [...inSource, ...names.flatMap((name) => [`${name} > ${to}`.trim(), name])];
}

/**
 * @param to the path of the state that the transition leads to.
 * @returns a clause that follows “when”, and whether a table has it. Otherwise it is spelled from the names in the source.
 */
export function triggerWords(machine: string, trigger: ChartTrigger, to?: string): { text: string; isListed: boolean } {
  const keys = triggerKeys(trigger, to);
  const tables = [machineWords[machine]?.triggers ?? {}, commonTriggers];
  const listed = keys.flatMap((key) => tables.flatMap((table) => table[key] ?? []))[0];
  return { text: listed ?? spelledOut(trigger), isListed: listed !== undefined };
}

function spelledOut({ event, guard }: ChartTrigger): string {
  if (event.startsWith('after ')) return `the ${spaced(event.slice('after '.length))} timer fires`;
  if (event !== '') return `“${spaced(event)}” arrives`;
  return guard === undefined ? 'it is ready' : `“${guardWords(guard)}” is true`;
}

/** `isOurs & not done(enter)` → `is ours and not done enter`. */
export function guardWords(guard: string): string {
  return spaced(guard).replaceAll('&', 'and').replaceAll('|', 'or').replace(/[(-]/g, ' ').replaceAll(')', '');
}

/** @returns a clause as short as a headline, to stand on an arrow: `the znode ahead is deleted` → `znode ahead deleted`. */
export function headlineOf(clause: string): string {
  // Limitation: the first pattern undoes `spelledOut`, so the two have to be reworded together.
  return clause.replace(/“(.*)” (arrives|is true)$/, '$1').replace(/\b(the|an?|it|is|are) /g, '');
}
