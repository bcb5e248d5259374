import { nameOf } from '../text/names.ts';
import { faultIntervals, type LaneOf, type RunView } from '../frame/figure/run.ts';
import { fencingNumbersOf, type Holding, holdingsOf } from './holdings.ts';
import { silencesOf } from './silences.ts';
import type { Span } from '../frame/figure/figure.ts';
import { during, type Look } from '../frame/figure/spans.ts';

/** Whose the lock is. */
export function lock(name: string): LaneOf {
  return (run) => {
    const holdings = holdingsOf(run);
    const { during } = fencingNumbersOf(run);
    const spans = owned(
      run,
      holdings,
      (holding) => {
        const whose = `${nameOf(holding.participant)}’s`;
        return { label: whose, says: whose, number: during(holding) };
      },
      'nobody’s',
      (owner) => ({ label: `${owner}’s, who is dead`, short: `${owner}’s`, says: `still ${owner}’s` }),
    );
    return { id: 'lock', name, spans, wedges: silencesOf(run, holdings) };
  };
}

/**
 * Whose something is: ZooKeeper's word, whatever anybody believes. What a killed process had stays until its session ends.
 *
 * @param lookOf the label is also what the lane's head says.
 * @param left what it is called once its owner is dead.
 * @param free what the head says while it is nobody's.
 */
export function owned(
  run: RunView,
  holdings: readonly Holding[],
  lookOf: (holding: Holding, at: number) => Partial<Look>,
  free: string,
  left?: (name: string) => Partial<Look>,
): Span[] {
  return holdings.flatMap((holding, at): Span[] => {
    const { participant, fromMs, toMs } = holding;
    const span: Span = { fromMs, toMs, look: 'ground', tone: 'holds', says: '', ...lookOf(holding, at) };
    const deaths = faultIntervals(run, 'kill', participant).filter(
      (death) => left && death.toMs > fromMs && death.fromMs < toMs,
    );
    const ghosts = deaths.slice(0, 1).map((death) => ({ fromMs: death.fromMs, toMs }));
    const gap = { fromMs: toMs, toMs: holdings[at + 1]?.fromMs ?? Infinity };
    return [
      ...during([span], ghosts, { look: 'ghost', ...left?.(nameOf(participant)) }),
      { ...gap, look: 'gap', tone: 'done', says: free },
    ];
  });
}
