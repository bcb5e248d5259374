import { claimsOf } from '../../core/analysis/facts/claims.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { actsOf, hasLeft } from '../../core/analysis/facts/programs.ts';
import type { Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { during } from '../../core/pictures/timeline/spans.ts';
import { owned, silencesOf } from '../../core/pictures/timeline/lanes/lock.ts';
import { programLane, watchArrows } from '../../core/pictures/timeline/lanes/programs.ts';
import { statesOf } from '../../core/pictures/timeline/lanes/states.ts';

/** It is harm if the entry ends up missing while Ana runs, or there while she is dead. */
const entry: LaneOf = (run) => {
  const { trace } = run;
  const claims = claimsOf(trace);
  const listed = () => ({ label: 'Ana', says: 'clients find it' });
  const left = () => ({ label: 'left by the dead process', short: 'old', says: 'left over' });
  const isDead = hasLeft(trace, 'ana');
  const backMs = isDead ? 0 : (faultIntervals(trace, 'pause', 'ana').at(-1)?.toMs ?? 0);
  const spans = during(
    owned(run, claims, listed, 'missing', left),
    [{ fromMs: backMs, toMs: Infinity }],
    ({ look, toMs }) => {
      if (toMs < Infinity || look !== (isDead ? 'ghost' : 'gap')) return false;
      return { tone: 'harm', ...(!isDead && { label: 'nobody finds her', short: 'not found' }) };
    },
  );
  const wedges = silencesOf(
    run,
    claims.filter(({ isEphemeral }) => isEphemeral),
  );
  return { id: 'entry', name: 'Ana’s znode', spans, wedges, arrows: watchArrows(run, 'entry') };
};

/** Her service keeps running after the code that registers it has returned. */
function running(run: RunView): Span[] {
  const returns = actsOf(run.trace, 'returned');
  return statesOf(run, 'ana/caller').map((span) =>
    returns.some(({ atMs }) => atMs === span.fromMs)
      ? { ...span, look: 'bar', tone: 'holds', says: 'is running' }
      : span,
  );
}

export const entryLanes = (): LaneOf[] => [entry, programLane('ana', running)];
