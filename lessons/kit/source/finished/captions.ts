/** When a story's captions stand under their boxes. */
import { isInState, stepsInto, stepsOf } from '../../../../core/analysis/facts/steps.ts';
import type { CaptionLifetime, ScriptCaption } from '../../story/story.ts';
import { ifItHappens, type PickedRun, type RunMoment } from './picked-run.ts';

/** Without an `end`, it lasts for the rest of the run. */
type Period = RunMoment & { end?: RunMoment | undefined };

export type TakeCaption = Period & Pick<ScriptCaption, 'box' | 'mark' | 'html'>;

/** @returns a caption for each period in which its fact holds, in the run's order. */
export function placeCaptions(captions: readonly ScriptCaption[], run: PickedRun): TakeCaption[] {
  const place = ({ lifetime, box, mark, html }: ScriptCaption): TakeCaption[] =>
    periodsOf(lifetime, run).map((period) => ({ ...period, box, mark, html: run.fill(html) }));
  return captions
    .filter(run.fits)
    .flatMap((caption) => ifItHappens(() => place(caption)) ?? [])
    .sort((a, b) => a.atMs - b.atMs);
}

/** @throws {RangeError} if the run lacks the event that starts it. */
function periodsOf(lifetime: CaptionLifetime, { trace, find }: PickedRun): Period[] {
  if ('state' in lifetime) {
    const { actor, state } = lifetime;
    return stepsInto(trace, actor, state).map((entry) => {
      const exit = stepsOf(trace, entry.actor).find(({ seq, to }) => seq > entry.seq && !isInState(to, state));
      return { atMs: entry.atMs, seq: entry.seq, end: exit && { atMs: exit.atMs, seq: exit.seq } };
    });
  }
  const start = find(lifetime.from);
  const ends = lifetime.to.flatMap((moment) => ifItHappens(() => find(moment, start)) ?? []);
  const [end] = ends.sort((a, b) => a.atMs - b.atMs);
  return end && end.atMs < start.atMs ? [] : [{ ...start, end }];
}
