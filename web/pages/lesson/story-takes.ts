import { openingTakes } from 'zootrope:opening-takes';
import { firstPickOf } from '../../../lessons/kit/source/finished/pick.ts';
import type { PosterBeat } from '../../../lessons/kit/source/open/poster-beat.ts';
import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
import { formatPick } from '../../player/pick-link.ts';
import { createTakeSource, type TakeSource } from '../../run/takes.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';

/** A lesson's takes. Its opening run comes prebuilt, and the simulator loads only when another one is asked for. */
export function storyTakes({ id, beats }: Story<Beat | PosterBeat>): TakeSource {
  const simulate = createTakeSource(id);
  const takes: TakeSource = async (...request) => {
    const [script, pick] = request;
    const [beat] = beats;
    const load = openingTakes[id];
    const first = beat && 'script' in beat && beat.script === script && firstPickOf(beat);
    if (!load || !first || formatPick(pick) !== formatPick(first)) return simulate(...request);
    // Neither the request nor the drawing should lengthen the task before it.
    await yieldToInput();
    const prebuilt = await load().catch(() => undefined);
    await yieldToInput();
    return prebuilt?.take ?? simulate(...request);
  };
  return Object.assign(takes, simulate);
}
