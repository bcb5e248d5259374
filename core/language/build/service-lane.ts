import type { Span } from '../../frame/figure/figure.ts';
import type { LaneOf } from '../../frame/figure/run.ts';
import { faultIntervals, faultRecordsOf } from '../../facts/faults.ts';
import { leasesOf } from '../../facts/holdings.ts';
import { fencingNumbersOf } from '../../lanes/lock.ts';
import { during, ground, blank } from '../../frame/figure/spans.ts';
import { serviceAddress } from './setup.ts';

/** Whose the lock is, and when its server is down or frozen. */
export function serviceLane(name: string): LaneOf {
  return (run) => {
    const numbers = fencingNumbersOf(run.trace);
    const grants = leasesOf(run.trace);
    const free = (fromMs: number, toMs = Infinity): Span[] =>
      fromMs < toMs ? [{ ...blank, says: 'free', fromMs, toMs }] : [];
    let spans = [
      ...free(0, grants[0]?.fromMs),
      ...grants.flatMap((grant, at): Span[] => {
        const { participant, fromMs, toMs } = grant;
        const held = {
          ...ground('holds', `${run.nameOf(participant)}’s`),
          fromMs,
          toMs,
          number: numbers.during(grant),
        };
        return [held, ...free(toMs, grants[at + 1]?.fromMs)];
      }),
    ];
    for (const [type, says] of [
      ['pause', 'frozen'],
      ['kill', 'down'],
    ] as const) {
      const away = { look: 'hatched', tone: 'done', label: says, short: says, says, number: undefined } as const;
      spans = during(spans, faultIntervals(run.trace, type, serviceAddress), away);
    }
    const jumps = faultRecordsOf(run.trace).filter(({ fault }) => fault.type === 'skew');
    const notes = jumps.map(({ atMs }) => ({ atMs, text: 'clock jumps', short: 'clock' }));
    return { id: serviceAddress, name, spans, notes };
  };
}
