/** The notes of a sequence diagram about what happens between messages: timeouts, charges, and a breaker's changes of state. */
import { breakerSteps } from '../../../analysis/facts/breaker.ts';
import { errorIn } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { type Step, stepsOf } from '../../../analysis/facts/steps.ts';
import { valueAt } from '../../stage/track.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { textOf } from '../../../trace/fields.ts';
import { paymentRoleOf } from '../../stage/read/steps/labels.ts';
import { nth } from '../../stage/read/steps/telling.ts';
import {
  noteEntry,
  type SequenceEntry,
  type SequenceFindings,
  type SequenceSource,
  type TimedPeriod,
} from './entry.ts';
import { messageOfHarm } from './messages.ts';

export function readCalls(source: SequenceSource): SequenceFindings {
  const breaker = readBreaker(source);
  return {
    ...breaker,
    entries: [...timeoutNotes(source), ...chargeNotes(source), ...keyNotes(source), ...breaker.entries],
  };
}

/** A note for each attempt of a call that times out. */
function timeoutNotes(source: SequenceSource): SequenceEntry[] {
  const { run, cast, tries: attempts, episodes } = source;
  // These calls fail without an error reply, so no arrow shows the failure and a note has to.
  const failures = run.harms.filter((harm) => harm.kind === 'failed-call' && !messageOfHarm(source, harm));
  // An episode is a record together with all that follows from it at once, such as a timeout and the failure that it causes.
  const failingEpisodes = new Set(failures.map(({ seq }) => episodes.bySeq[seq]));
  return [...attempts].flatMap(([{ from, to, sent }, { timeout, number = 1 }]) => {
    if (!timeout) return [];
    const after = `after ${formatDuration(timeout.atMs - sent.atMs)}`;
    const column = cast.boxOf(from)!.id;
    // The caller is somebody's own code. We see that it closes its connection, but not whether a timeout is the reason.
    if (run.trace.header.ownCode?.onDemand) return noteEntry(timeout, column, 'plain', `Hangs up ${after}`);
    const kind = `Times out ${after}`;
    const isInDoubt = paymentRoleOf(cast, to) === 'charge' && number === 1;
    const text = isInDoubt ? `${kind}, and can’t tell whether the card was charged` : kind;
    if (!failingEpisodes.has(episodes.bySeq[timeout.seq]))
      return noteEntry(timeout, column, 'plain', text, { kind, isTimeout: true });
    return noteEntry(timeout, column, 'harm', `${text}. Gives up`);
  });
}

function chargeNotes({ run, cast }: SequenceSource): SequenceEntry[] {
  const counts = new Map<string, number>();
  const harmed = new Set(run.harms.map(({ seq }) => seq));
  return chargesOf(run.trace).flatMap(({ step, order, isRepeat }) => {
    const column = cast.boxOf(step.actor)?.id;
    const count = counts.set(order, (counts.get(order) ?? 0) + 1).get(order)!;
    if (column === undefined) return [];
    const key = step.effects.map((effect) => textOf(effect, 'key')).find(Boolean);
    const first = key === undefined ? 'Charges the card' : 'Charges the card, and saves the result under the key';
    if (!isRepeat || (run.trace.header.ownCode?.onDemand && !harmed.has(step.seq)))
      return noteEntry(step, column, 'plain', first);
    const text = `Looks like a new payment: charges the card ${nth(count, 'time')}`;
    const kind = 'Charges the card again';
    return noteEntry(step, column, harmed.has(step.seq) ? 'harm' : 'risk', text, { kind });
  });
}

/** A note wherever the bank recognises a retry by its idempotency key. */
function keyNotes({ run, cast }: SequenceSource): SequenceEntry[] {
  const isRecognised = ({ event, effects }: Step): boolean =>
    event.type === 'call' &&
    'key' in event &&
    effects.every((effect) => effect.type !== 'work' && [undefined, 'inProgress'].includes(errorIn(effect)));
  return cast.addressesOf('charge').flatMap((bank) =>
    stepsOf(run.trace, bank)
      .filter(isRecognised)
      .map((step) => {
        const isDone = step.effects.some((effect) => effect.type === 'settled' && errorIn(effect) === undefined);
        const text = `The key is known: ${isDone ? 'returns the saved result' : 'the first charge is under way'}, with no new charge`;
        return noteEntry(step, cast.boxOf(bank)!.id, 'guard', text);
      }),
  );
}

function readBreaker({ run: { trace }, cast }: SequenceSource): SequenceFindings {
  const entries: SequenceEntry[] = [];
  const periods: TimedPeriod[] = [];
  for (const { seq, from, to } of breakerSteps(trace)) {
    const step = trace.records[seq] as Step;
    const box = cast.boxOf(step.actor);
    if (from === to || box?.kind !== 'card') continue;
    const last = periods.at(-1);
    if (last) last.to ??= step;
    const part = box.parts.find((shown) => shown.is === 'breaker');
    const forMs = part && valueAt(part.state, step)?.forMs;
    const cause = from === 'halfOpen' ? ' again' : part?.limit ? ` after ${counted(part.limit, 'failures')}` : '';
    const moves: Record<string, string> = {
      open: `Opens${cause}, and refuses all calls${forMs === undefined ? '' : ` for ${formatDuration(forMs)}`}`,
      halfOpen: 'Half-open: lets trial calls through',
      closed: 'Closes, and lets all calls through',
    };
    if (moves[to])
      entries.push(noteEntry(step, box.id, to === 'open' ? 'wait' : 'plain', moves[to], { isLandmark: true }));
    if (to === 'open') periods.push({ column: box.id, look: 'waits', legend: 'open', from: step, to: undefined });
    if (to === 'halfOpen')
      periods.push({ column: box.id, look: 'doubts', legend: 'half-open', from: step, to: undefined });
  }
  return { entries, periods };
}
