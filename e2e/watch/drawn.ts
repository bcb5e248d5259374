/** What the pictures of a recording show, on the host's clock. */
import { recordingOf } from '../../core/analysis/facts/recording.ts';
import type { TryOutcome } from '../../core/analysis/facts/recording/calls.ts';
import type { Interval } from '../../core/analysis/facts/steps.ts';
import type { Trace } from '../../core/trace/record.ts';
import type { Drawn } from './match.ts';

const outcomes: Record<TryOutcome, string> = {
  ok: 'succeeded',
  failed: 'failed',
  timedOut: 'timedOut',
  cancelled: 'cancelled',
  refused: 'rejected',
};

/** A process that has not named itself yet, or whose namesake may still be running, has a longer name in the picture. */
export type NameOf = (shown: string | undefined) => string;

export function drawnOf(trace: Trace, nameOf: NameOf): Drawn[] {
  const { zeroMs } = trace.header.recording!;
  const { processes, holdings, expiries, overlaps, falseBeliefs } = recordingOf(trace);
  const instant = (kind: string, what: string, atMs: number): Drawn => ({ kind, what, fromMs: zeroMs + atMs });
  const period = (kind: string, what: string, { fromMs, toMs }: Interval): Drawn => ({
    ...instant(kind, what, fromMs),
    toMs: zeroMs + toMs,
  });
  return [
    ...holdings.map((holding) => period('holder', nameOf(holding.who), holding)),
    ...falseBeliefs.map((belief) => period('false belief', nameOf(belief.who), belief)),
    ...expiries.map(({ who, session, atMs }) => instant('expiry', `${nameOf(who)} ${session}`, atMs)),
    ...overlaps.map((overlap) => period('overlap', overlap.between.map(nameOf).sort().join(' and '), overlap)),
    ...processes.flatMap(({ name: shown, beliefs, tries, breakers, freezes, absences }) => {
      const name = nameOf(shown);
      return [
        ...beliefs.filter(({ state }) => state === 'holding').map((belief) => period('belief', name, belief)),
        ...tries.map((made) =>
          period('try', `${name} try ${made.attempt} ${made.outcome ? outcomes[made.outcome] : 'unknown'}`, made),
        ),
        ...breakers
          .flatMap(({ states }) => states.filter(({ fromMs, toMs }) => fromMs < toMs))
          .map((each) => period('breaker', `${name} ${each.state}`, each)),
        ...freezes.map((freeze) => period('freeze', name, freeze)),
        ...absences.filter(({ how }) => how === 'killed').map(({ fromMs }) => instant('death', name, fromMs)),
      ];
    }),
  ];
}
