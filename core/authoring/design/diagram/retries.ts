/** A retry's policy, numbered tries, timeouts and waits, read from the steps of its machine. */
import type { Instant } from '../../../pictures/stage/track.ts';
import type { RetrySettings } from '../../../machines/program/design-protocol.ts';
import { type Backoff, nextWait } from '../../../machines/retry/backoff.ts';
import { backoffText, largestLimit } from '../../../pictures/sequence/rows/wording.ts';
import { textOf } from '../../../trace/fields.ts';
import type { StepRecord } from '../../../trace/record.ts';
import { type DraftRow, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import { sameInstantMs } from './journey.ts';
import { type DiagramSource, pointOf, type RunPoint, searchBy } from './source.ts';

/** One call of `retry`. */
interface RetryCall {
  address: string;
  start: RunPoint;
  settings: RetrySettings;
  tries: Try[];
}

interface Try extends Instant {
  of: RetryCall;
  number: number;
  timeout?: Instant;
  /** The note on the wait after it. */
  backoff?: DraftRow;
}

export interface RetryDraft {
  rows: DraftRow[];
  /** @returns when the try that this belongs to timed out. */
  timeoutOf(point: RunPoint): Instant | undefined;
  /** Gives the first request of each try its number, unless there is only one try. */
  numberTries(rows: readonly DraftRow[]): void;
}

export function readRetries(source: DiagramSource): RetryDraft {
  const spawns = searchBy(
    source.effects('spawn').filter((spawn) => spawn.kind !== 'session'),
    ({ address }) => address,
  );
  const calls = source.effects('call').flatMap((start) => {
    const spawn = spawns.before(start.to, start.seq);
    return spawn?.kind === 'retry'
      ? { address: start.to, start, seq: start.seq, settings: spawn.settings, tries: [] as Try[] }
      : [];
  });
  const byAddress = searchBy(calls, ({ address }) => address);
  const notes = source.steps('retry').flatMap((step) => {
    const call = byAddress.before(step.actor, step.seq);
    return call ? readStep(call, step) : [];
  });
  const tries = searchBy(
    calls.flatMap((call) => call.tries),
    ({ of, number }) => `${of.start.who} ${of.address} ${number}`,
  );
  const tryAt = ({ who, seq, scope }: RunPoint) =>
    scope?.attempt && tries.before(`${who} ${scope.attempt.of} ${scope.attempt.number}`, seq);
  return {
    rows: source.plan.show.times === false ? notes : [...policyNotes(calls), ...notes],
    timeoutOf: (point) => tryAt(point)?.timeout,
    numberTries(rows) {
      const numbered = new Set<Try>();
      for (const draft of rows) {
        const found = draft.row.look === 'request' && tryAt(draft.points[0]);
        if (!found || found.of.tries.length < 2 || numbered.has(found)) continue;
        numbered.add(found);
        const { number, of } = found;
        const limit = of.settings.totalCalls <= largestLimit ? of.settings.totalCalls : undefined;
        draft.attempt = { number, limit, backoff: of.tries[number - 2]?.backoff };
      }
    },
  };
}

function readStep(call: RetryCall, step: StepRecord): DraftRow[] {
  const { start, settings, tries } = call;
  const { atMs, seq, effects } = step;
  const point = { ...pointOf(step), line: start.line, scope: start.scope };
  const next = { ...point, seq: seq + 0.5 };
  const current = tries.at(-1);
  const rows: DraftRow[] = [];
  if (effects.some(({ type }) => type === 'call')) tries.push({ of: call, number: tries.length + 1, atMs, seq });
  if (!current) return rows;
  if (step.from === 'trying' && step.event.type.startsWith('xstate.after')) {
    current.timeout = step;
    rows.push({ ...noteAt(point, 'wait', `Times out after ${durationText(atMs - current.atMs)}`), isTimeout: true });
  }
  const waitMs = step.to === 'waiting' ? (Object.values(step.set ?? {})[0] ?? atMs) - atMs : 0;
  if (waitMs > sameInstantMs) {
    current.backoff = noteAt(next, 'wait', backoffText(waitText(settings.backoff, current.number, waitMs)), { waitMs });
    rows.push(current.backoff);
  }
  const hasFailed = effects.some(({ outcome }) => textOf(outcome, 'type') === 'failed');
  return hasFailed && settings.totalCalls > 1 ? [...rows, noteAt(next, 'risk', givingUpText(call, atMs))] : rows;
}

function waitText(backoff: Backoff, afterTry: number, waitMs: number): string {
  if (!('jitter' in backoff) || backoff.jitter === 'none') return durationText(waitMs);
  const { delayMs } = nextWait({ ...backoff, jitter: 'none' }, { retry: afterTry - 1, delayMs: 0, carried: 0 }, 0);
  return backoff.jitter === 'full'
    ? `${durationText(waitMs)} (random, up to ${durationText(delayMs)})`
    : `${durationText(delayMs)} + ${durationText(waitMs - delayMs)} jitter`;
}

function givingUpText({ start, tries, settings: { totalCalls, deadlineMs } }: RetryCall, atMs: number): string {
  if (tries.length >= totalCalls || deadlineMs === undefined) return `Gives up after ${tries.length} tries`;
  const deadline = `the ${durationText(deadlineMs)} deadline`;
  return atMs - start.atMs > deadlineMs - sameInstantMs
    ? `Gives up at ${deadline}`
    : `Gives up: try ${tries.length + 1} wouldn’t start before ${deadline}`;
}

/** Each participant states a policy once, where it first has an effect. */
function policyNotes(calls: readonly RetryCall[]): DraftRow[] {
  const notes = new Map<string, DraftRow>();
  for (const { start, settings, tries } of calls) {
    const text = policyText(settings);
    const key = `${start.who} ${text}`;
    if (tries.length > 1 && !start.scope?.isQuiet && !notes.has(key)) notes.set(key, noteAt(start, 'plain', text));
  }
  return [...notes.values()];
}

function policyText({ totalCalls, tryTimeoutMs, deadlineMs, backoff }: RetrySettings): string {
  const parts = [
    totalCalls <= largestLimit && `up to ${totalCalls} tries`,
    tryTimeoutMs && `${durationText(tryTimeoutMs)} timeout`,
    scheduleText(backoff),
    'jitter' in backoff && backoff.jitter !== 'none' && 'with jitter',
    deadlineMs && `${durationText(deadlineMs)} deadline`,
  ];
  return `Retry: ${parts.filter(Boolean).join(', ') || 'until it works'}`;
}

/** A schedule of the author's own shows in its waits. */
function scheduleText(backoff: Backoff): string {
  if (backoff.kind !== 'exponential' || backoff.baseMs === 0) return '';
  const { baseMs, factor, windowCapMs } = backoff;
  if (factor === 1) return `${durationText(baseMs)} apart`;
  const cap = windowCapMs ? ` to ${durationText(windowCapMs)}` : '';
  return `waits ${factor === 2 ? 'double' : `grow ${factor}×`} from ${durationText(baseMs)}${cap}`;
}
