import { formatDuration } from '../../core/text/duration.ts';
import { flightNamed, type Flight, type Flights } from '../../core/frame/stage/messages.ts';
import { whoIs } from '../../core/text/names.ts';
import type { Decision, MessageName, FaultDecision } from '../../core/scenario/decision.ts';
import type { LessonData } from '../../lessons/kit/lesson-data.ts';

/** @returns a message in words: `call of caller 3`, `reply to Ana`. */
export function wordsOfMessage({ label, from, to, kind }: Pick<Flight, 'label' | 'from' | 'to' | 'kind'>): string {
  return kind === 'request' ? `${label} of ${whoIs(from)}` : `${label} to ${whoIs(to)}`;
}

/** @returns a decision as the name of a branch, in a few words. */
export function describeDecision(
  decision: Decision,
  { lesson, flights }: { lesson: Pick<LessonData, 'knobs'>; flights: Flights },
): string {
  switch (decision.type) {
    case 'drop':
      return `drop ${messageOf(decision.message, flights)}`;
    case 'twice':
      return `duplicate ${messageOf(decision.message, flights)}`;
    case 'delay':
      return `delay ${messageOf(decision.message, flights)} by ${shortOf(decision.byMs)}`;
    case 'turn': {
      const { label = decision.knob, unit = '' } = lesson.knobs[decision.knob] ?? {};
      const value = unit === 'ms' ? formatDuration(decision.value) : `${decision.value} ${unit}`;
      return `${label}: ${value} ${fromOn(decision.atMs)}`;
    }
    case 'strike':
      return wordsOfStrike(decision.fault);
  }
}

/** @returns decisions as the name of a branch; cuts that were made together are named once. */
export function wordsOfAll(decisions: readonly Decision[], within: Parameters<typeof describeDecision>[1]): string {
  const change = lastChange(decisions);
  if (!change[0]) return '';
  const cut = change.length > 1 && lastingOf(change);
  const last = cut ? `cut ${whoIs(cut.who)} off${spanOf(cut)}` : describeDecision(change[0], within);
  return [wordsOfAll(decisions.slice(0, -change.length), within), last].filter(Boolean).join(', ');
}

/** @returns what the reader did, as a sentence. */
export function actionText(decision: Decision): string {
  if (decision.type === 'turn') return 'You changed a setting during the run.';
  if (decision.type !== 'strike')
    return `You ${{ drop: 'dropped', delay: 'delayed', twice: 'duplicated' }[decision.type]} a message.`;
  const who = whoIs(struckBy(decision.fault));
  return {
    pause: `You froze ${who}.`,
    kill: `You killed ${who}.`,
    partition: `You cut ${who} off.`,
    skew: `You made ${who}’s clock run wrong.`,
    slowDisk: `You slowed ${who}’s disk.`,
  }[decision.fault.type];
}

function struckBy(fault: FaultDecision['fault']): string {
  return fault.type === 'partition' ? fault.between[0] : fault.process;
}

/** @returns what the reader did last. To cut somebody off from everyone takes a decision for each of the others. */
export function lastChange(decisions: readonly Decision[]): Decision[] {
  const cutOf = (decision: Decision | undefined) =>
    decision?.type === 'strike' && decision.fault.type === 'partition'
      ? JSON.stringify(lastingOf([decision]))
      : undefined;
  const cut = cutOf(decisions.at(-1));
  return decisions.slice(cut === undefined ? -1 : decisions.findLastIndex((decision) => cutOf(decision) !== cut) + 1);
}

/** @returns whom a change strikes and for how long; undefined unless it is a fault with an end. */
export function lastingOf([first]: readonly Decision[]): { who: string; fromMs: number; toMs: number } | undefined {
  if (first?.type !== 'strike' || first.fault.toMs === undefined) return undefined;
  return { who: struckBy(first.fault), fromMs: first.fault.fromMs, toMs: first.fault.toMs };
}

/** @returns the same decisions, with another end to the last change. */
export function endingAt(decisions: readonly Decision[], toMs: number): Decision[] {
  const change = lastChange(decisions);
  return decisions.map((decision) =>
    decision.type === 'strike' && change.includes(decision)
      ? { ...decision, fault: { ...decision.fault, toMs } }
      : decision,
  );
}

function spanOf({ fromMs, toMs }: Pick<FaultDecision['fault'], 'fromMs' | 'toMs'>): string {
  return `${toMs === undefined ? '' : ` for ${formatDuration(toMs - fromMs)}`} ${fromOn(fromMs)}`;
}

function wordsOfStrike(fault: FaultDecision['fault']): string {
  const lasting = spanOf(fault);
  switch (fault.type) {
    case 'pause':
      return `freeze ${whoIs(fault.process)}${lasting}${fault.first ? `, then ${fault.first} first` : ''}`;
    case 'kill':
      return `kill ${whoIs(fault.process)}${lasting}`;
    case 'partition':
      return `cut ${whoIs(fault.between[0])} off from ${whoIs(fault.between[1])}${lasting}`;
    case 'skew':
      return `${whoIs(fault.process)}’s clock at ${fault.rate ?? 1}×${lasting}`;
    case 'slowDisk':
      return `${whoIs(fault.process)}’s disk at ${formatDuration(fault.fsyncMs)}${lasting}`;
  }
}

/** To let another message pass takes microseconds. */
function shortOf(ms: number): string {
  return ms < 1 ? `${Math.round(1000 * ms)} µs` : formatDuration(ms);
}

function fromOn(atMs: number): string {
  return `at ${Number((atMs / 1000).toFixed(2))} s`;
}

function messageOf(message: MessageName, flights: Flights): string {
  const flight = flightNamed(flights, message);
  return flight ? wordsOfMessage(flight) : `message ${message}`;
}

/** @returns when a decision takes effect; undefined when the run has no message of that name. */
function effectMs(decision: Decision, flights: Flights): number | undefined {
  if (decision.type === 'strike') return decision.fault.fromMs;
  if (decision.type === 'turn') return decision.atMs;
  return flightNamed(flights, decision.message)?.sentMs;
}

/**
 * The decisions of a branch: those that had taken effect by then, and the new one. What was decided about later
 * instants belongs to the run that is left, and stays with it.
 *
 * @param made decisions of the run that is left, whose messages `flights` are.
 */
export function fork(made: readonly Decision[], next: Decision, flights: Flights): Decision[] {
  return [...made.filter((decision) => comesBefore(decision, next, flights)), next];
}

function comesBefore(decision: Decision, next: Decision, flights: Flights): boolean {
  if ('message' in decision && 'message' in next)
    return placeOf(decision.message, flights) < placeOf(next.message, flights);
  const [oneMs, nextMs] = [effectMs(decision, flights) ?? Infinity, effectMs(next, flights) ?? 0];
  // A fault is the first thing to happen at its instant: what is sent then has another name with it than without.
  return 'message' in decision ? oneMs < nextMs : oneMs <= nextMs;
}

function placeOf(message: MessageName, flights: Flights): number {
  return typeof message === 'number' ? message : (flightNamed(flights, message)?.seq ?? Infinity);
}

/**
 * @returns the first instant after the cursor: all that is on view has then happened, and nothing else.
 */
export function justAfter(atMs: number): number {
  return (Math.floor(Math.round(atMs * 1e6) / 1e3) + 1) / 1000;
}
