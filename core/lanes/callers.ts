import { participantOf } from '../trace/participant-of.ts';
import { type LaneOf, type LaneRead, stepsOf } from '../frame/figure/run.ts';
import { asksIn } from './messages.ts';
import { markOf } from './states.ts';
import type { Mark, Span } from '../frame/figure/figure.ts';
import { textOf } from '../trace/fields.ts';
import { type LookChange, ground, inTurn } from '../frame/figure/spans.ts';

/**
 * A thin row for each of many callers, in the order in which they are served: how long they waited for it, and each call
 * that was refused meanwhile.
 */
export function callers(id: string, name: string): LaneOf {
  return (run) => {
    const served = asksIn(stepsOf(run, 'model'), 'work', 'worked');
    const works = new Map(
      served.toReversed().map((work) => [participantOf(String(work.request['id']).replace(/#.*$/, '')), work]),
    );
    const steps = stepsOf(run, 'caller').filter((step) => markOf(run, step) !== 'idle');
    const all = [...new Set(steps.map(({ actor }) => actor))].map((caller): CallerTurn => {
      const calls = steps.filter(({ actor }) => actor === caller);
      const { fromMs = Infinity, toMs = Infinity } = works.get(participantOf(caller)) ?? {};
      const wastedMs = calls.filter(({ event }) => event.type === 'throttled').map(({ atMs }) => atMs);
      const tone = wastedMs.length > 0 ? 'harm' : 'waits';
      return { askedMs: calls[0]!.atMs, fromMs, toMs, wastedMs, waits: { tone, says: 'waits' } };
    });
    all.sort((a, b) => (a.fromMs === b.fromMs ? 0 : a.fromMs - b.fromMs));
    return { id, name, ...turns(all, 'is served'), counts: 'refused calls' };
  };
}

export interface CallerTurn {
  askedMs: number;
  fromMs: number;
  toMs: number;
  /** What came to nothing meanwhile. */
  wastedMs: readonly number[];
  /** What the row looks like until then. */
  waits: Pick<Span, 'tone' | 'says'>;
}

/** A thin row for each of many, with their turn, and a mark for each thing that came to nothing. */
export function turns(all: readonly CallerTurn[], says: string): Pick<LaneRead, 'rows' | 'spans' | 'marks'> {
  return {
    rows: all.length,
    spans: all.flatMap(({ askedMs, fromMs, toMs, waits }, row): Span[] => [
      { row, fromMs: askedMs, toMs: fromMs, look: 'thin', ...waits },
      { row, fromMs, toMs, look: 'bar', tone: 'holds', says },
    ]),
    marks: all.flatMap(({ wastedMs }, row) =>
      wastedMs.map((atMs): Mark => ({ row, atMs, look: 'tick', tone: 'harm' })),
    ),
  };
}

/** Whether a rate limiter lets calls through, makes them wait or refuses them. Runs without a limiter have no such lane. */
export function limit(name: string): LaneOf {
  return (run) => {
    let waiting = 0;
    const steps = stepsOf(run, 'limiter');
    const first = steps.findIndex(({ event }) => event.type === 'acquire');
    if (first === -1) return undefined;
    const states = steps.slice(first).map(({ atMs, event, effects }): LookChange => {
      const told = (type: string) => effects.filter(({ message }) => textOf(message, 'type') === type).length;
      if (told('throttled') > 0) return { atMs, ...ground('harm', 'refuses the rest') };
      waiting += event.type === 'acquire' ? 1 : 0;
      waiting -= told('admitted');
      const look = waiting > 0 ? ground('waits', 'makes them wait') : ground('holds', 'lets everyone through');
      return { atMs, ...look };
    });
    return { id: 'limit', name, spans: inTurn(states) };
  };
}
