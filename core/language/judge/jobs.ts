import { faultIntervals, stepsOf, type RunView } from '../../frame/figure/run.ts';
import type { Interval } from '../../frame/figure/spans.ts';
import type { Setup } from '../build/setup.ts';

/** Who has come to the end of their work, and when, in order. */
export function jobsDone(run: RunView, { jobs, names }: Setup): { who: string; atMs: number }[] {
  const all = jobs?.(run) ?? names.flatMap((who) => roundsOf(run, who));
  return all.sort((a, b) => a.atMs - b.atMs);
}

/** A worker lets go after each round. */
function roundsOf(run: RunView, who: string): { who: string; atMs: number }[] {
  return stepsOf(run, `${who}/caller`).flatMap(({ atMs, from, to, event }) => {
    const isDone = (event.type === 'written' || event.type === 'refused') && from !== to && !to.startsWith('calling');
    return isDone ? [{ who, atMs }] : [];
  });
}

/** When somebody is in the middle of their work, with the lock or without: also while they are paused, since they go on with it. */
export function atWork(run: RunView, who: string): Interval[] {
  const steps = ['caller', 'errand'].flatMap((machine) => stepsOf(run, `${who}/${machine}`));
  const isAtIt = ({ to }: { to: string }) => /^(?:calling|working)/.test(to);
  const all: Interval[] = [];
  for (const [at, step] of steps.entries()) {
    const isNew = isAtIt(step) && !(steps[at - 1] && isAtIt(steps[at - 1]!));
    if (isNew) all.push({ fromMs: step.atMs, toMs: Infinity });
    else if (!isAtIt(step) && all.at(-1)?.toMs === Infinity) all.at(-1)!.toMs = step.atMs;
  }
  const kills = faultIntervals(run, 'kill', who);
  return all.map(({ fromMs, toMs }) => {
    const killed = kills.find((kill) => fromMs <= kill.fromMs && kill.fromMs < toMs);
    return { fromMs, toMs: killed?.fromMs ?? toMs };
  });
}
