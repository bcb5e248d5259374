import type { Knobs } from '../../../core/trace/record.ts';
import { sentencesOf } from '../../../lessons/kit/of-lessons.ts';
import type { Story } from '../../../lessons/kit/story/story.ts';

/**
 * @param changed what the reader has set under “your turn”.
 * @returns their run in a few sentences. Where these can’t say all that the reader did, the run that was told; undefined where no text
 * says that, either.
 */
export function ownSentences({ id, knobs }: Pick<Story, 'id' | 'knobs'>, changed: Knobs): string | undefined {
  const told = sentencesOf(id, knobs);
  const isSaid = Object.entries(changed).every(([knob, value]) => {
    return value === knobs[knob] || sentencesOf(id, { ...knobs, [knob]: value }) !== told;
  });
  return isSaid ? sentencesOf(id, { ...knobs, ...changed }) : told;
}
