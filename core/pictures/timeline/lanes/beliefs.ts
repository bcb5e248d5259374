import type { Tone, Wedge } from '../timeline.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { holdingsOf, type Holding } from '../../../analysis/facts/holdings.ts';
import { lapsesOf } from '../../../analysis/facts/beliefs.ts';
import { effectsIn, stepsOf } from '../../../analysis/facts/steps.ts';
import { during } from '../spans.ts';
import { silencesOf } from './lock.ts';
import { crossAt, statesOf, stopAt } from './states.ts';

/** What a belief is about. */
export interface BeliefSubject {
  /** The machine whose states tell what a participant believes: `lock`. */
  machine: string;
  /** Who really holds it, and when. */
  holdings: (run: RunView) => readonly Holding[];
  /** The lane's caption during a false belief. */
  says: string;
  /** The label of a false belief; by default, that it still holds the lock. */
  lapse?: string;
  /** The label of a true one, in place of its state's words. */
  role?: string;
  /** The labels of a wait for it, and of a doubt about it, in place of their states' words. */
  waiting?: string;
  doubt?: string;
  /** Countdowns to draw under the lane; none by default. */
  wedges?: (run: RunView, who: string) => Wedge[];
}

const lockHoldings = ({ trace, endMs }: RunView) => holdingsOf(trace, endMs);

export const theLock: BeliefSubject = { machine: 'lock', holdings: lockHoldings, says: 'still acts as holder' };

/** The holder of the lock leads. */
export const leading: BeliefSubject = {
  machine: 'election',
  holdings: lockHoldings,
  role: 'leader',
  lapse: 'thinks it still leads',
  says: 'still acts as leader',
  // The lock has no lane of its own to show the countdown.
  wedges(run, who) {
    const own = lockHoldings(run).filter(({ participant }) => participant === who);
    return silencesOf(run, own);
  },
};

/**
 * What a participant believes. A frozen process notices neither the time passing nor its session ending.
 *
 * @param who a participant: `ana`. The lane is left out if the run has no such participant.
 * @param subject what the belief is about; by default, holding the lock.
 */
export function beliefs(who: string, subject = theLock): LaneOf {
  const { machine, holdings, says, role, waiting, doubt, lapse = 'thinks it still holds the lock', wedges } = subject;
  return (run) => {
    let spans = statesOf(run, `${who}/${machine}`);
    if (spans.length === 0) return undefined;
    const killed = faultIntervals(run.trace, 'kill', who);
    const programs = ['caller', 'errand'].flatMap((program) => stepsOf(run.trace, `${who}/${program}`));
    const hangs = programs.filter(({ event }) => event.type === 'hang');

    const labels: Partial<Record<Tone, string>> = { holds: role, waits: waiting, doubtful: doubt };
    spans = spans.map((span) => (labels[span.tone] ? { ...span, label: labels[span.tone] } : span));
    spans = during(spans, faultIntervals(run.trace, 'pause', who), ({ look, label, says: state }) => {
      return look === 'none' ? { says: 'frozen' } : { look: 'hatched', label: label ?? state, says: 'frozen' };
    });
    const hanging = hangs.slice(0, 1).map(({ atMs }) => ({ fromMs: atMs, toMs: Infinity }));
    spans = during(
      spans,
      hanging,
      ({ look }) =>
        look === 'bar' && {
          look: 'hatched',
          label: 'hangs',
          remark: 'it keeps the lock, and does no work',
          says: 'hangs',
        },
    );
    spans = during(spans, killed, { look: 'none', tone: 'done', says: 'killed', label: undefined });
    spans = during(spans, lapsesOf(run.trace, who, holdings(run)), ({ look, tone, says: now }) => {
      if (tone !== 'holds') return false;
      return { wrong: true, label: lapse, remark: undefined, says: look === 'bar' ? says : now };
    });
    // A process that is asked to stop is killed once it has cleaned up.
    const isStopped = stepsOf(run.trace, `${who}/lock`).some(({ event }) => event.type === 'terminate');
    return {
      id: who,
      name: run.nameOf(who),
      spans,
      marks: killed.map(({ fromMs }) => ({ ...crossAt({ atMs: fromMs }), ...(isStopped && { says: 'shuts down' }) })),
      wedges: wedges?.(run, who) ?? [],
    };
  };
}

/** The same, with a mark wherever it gives up waiting. */
export function beliefsUntilGivingUp(who: string, subject: BeliefSubject): LaneOf {
  return (run) => {
    const lane = beliefs(who, subject)(run);
    const gaveUp = effectsIn(stepsOf(run.trace, `${who}/lock`), 'failed').map(stopAt);
    return lane && { ...lane, marks: [...(lane.marks ?? []), ...gaveUp] };
  };
}
