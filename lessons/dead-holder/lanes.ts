import { amendLane } from '../kit/amend-lane.ts';
import type { Band, Mark, Span } from '../../core/pictures/timeline/timeline.ts';
import type { BandOf, LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { cutAt, during, inTurn, blank } from '../../core/pictures/timeline/spans.ts';
import { fieldOf, textOf } from '../../core/trace/fields.ts';
import { nobodyGetsIt } from '../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { markOf, stopAt } from '../../core/pictures/timeline/lanes/states.ts';
import { patienceMs } from './checks.ts';

/** A tick for each ping of Ana's client, which knows nothing of her work. */
export const heartbeats: LaneOf = (run) => {
  const steps = stepsOf(run.trace, 'ana/session');
  const marks = effectsIn(steps, 'send')
    .filter(({ effect }) => textOf(fieldOf(effect['message'], 'request'), 'op') === 'ping')
    .map(({ atMs }): Mark => ({ atMs, look: 'tick', tone: 'calls', says: 'a heartbeat' }));
  const stops = [
    ...faultIntervals(run.trace, 'kill', 'ana').map(({ fromMs }) => fromMs),
    ...effectsIn(steps, 'closed').map(({ atMs }) => atMs),
  ];
  const changes = [
    // From the second on: until then, the story's question is still open.
    ...marks.slice(1).map(({ atMs }) => ({ ...blank, atMs, says: 'keep coming' })),
    ...stops.map((atMs) => ({ ...blank, atMs, says: 'have stopped' })),
  ];
  const spans = inTurn(changes.sort((a, b) => a.atMs - b.atMs));
  return { id: 'heartbeats', name: 'Heartbeats', spans, marks };
};

/** A worker, with a mark where the timeout ends the work. That is harm unless the work had hung. Giving up the wait has a mark, too. */
export function worker(who: string): LaneOf {
  return amendLane(beliefs(who), (lane, run) => {
    const steps = stepsOf(run.trace, `${who}/caller`);
    const ends = steps.filter(({ event }) => event.type.includes('.holdDeadline.'));
    const marks = ends.map(({ atMs, from }): Mark => {
      return { atMs, look: 'stop', tone: from?.endsWith('.hanging') ? 'done' : 'harm' };
    });
    const notes = marks.map(({ atMs, tone }) => ({ atMs, text: tone === 'harm' ? 'cut short' : 'timed out' }));
    const givesUp = steps.filter((step) => markOf(run, step) === 'lost').slice(0, 1);
    const after = givesUp.map(({ atMs }) => ({ fromMs: atMs, toMs: Infinity }));
    notes.push(...givesUp.map(({ atMs }) => ({ atMs, text: 'gives up' })));
    return {
      spans: during(withHang(lane.spans, run), after, { says: 'has given up' }),
      marks: [...lane.marks, ...marks, ...givesUp.map(stopAt)],
      ...(notes.length > 0 && { notes }),
    };
  });
}

/** A hang doesn't look like work. Too long a wait behind it is harm from when a crash would have been over. */
function withHang(spans: readonly Span[], { trace }: RunView): Span[] {
  const hangs = stepsOf(trace, 'ana/caller').filter(({ event }) => event.type === 'hang');
  const sessionTimeoutMs = Number(trace.header.knobs['sessionTimeoutMs']);
  const overdue = spans
    .filter(({ look, tone, toMs }) => look === 'thin' && tone === 'waits' && toMs > patienceMs)
    .flatMap(({ toMs }) => hangs.map(({ atMs }) => ({ fromMs: atMs + sessionTimeoutMs, toMs })))
    .filter(({ fromMs, toMs }) => fromMs < toMs);
  const toned = spans.map((span): Span => (span.says === 'hangs' ? { ...span, tone: 'doubtful' } : span));
  return during(toned, overdue, { tone: 'harm', label: 'still waits', short: 'waits' });
}

/**
 * Nobody works: while Ana hangs, and then while she is dead. A hang that Bo waits too long for does harm from when
 * a crash would have been over.
 */
export const standstill: BandOf = (lanes, harms, run) => {
  const killedMs = faultIntervals(run.trace, 'kill', 'ana').map(({ fromMs }) => fromMs);
  const sessionTimeoutMs = Number(run.trace.header.knobs['sessionTimeoutMs']);
  return nobodyGetsIt(['ana', 'bo'], 'nobody works', 'no work')(lanes, harms, run)
    .flatMap((band) => cutAt(band, killedMs))
    .map(({ harmsFromMs: _, ...band }): Band => {
      if (killedMs.includes(band.fromMs)) return { ...band, label: 'dead', short: 'dead' };
      const isTooLong = band.toMs > patienceMs || band.toMs === run.endMs;
      return { ...band, ...(isTooLong && { harmsFromMs: Math.min(band.toMs, band.fromMs + sessionTimeoutMs) }) };
    });
};
