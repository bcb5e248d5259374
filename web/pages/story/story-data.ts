import type { Story } from '../../../lessons/kit/story/story.ts';
import { inflate } from '../../inflate.ts';
import { isLongList, isPacked, pack, unpack } from '../../packed-list.ts';

/** @returns the story for its page, with the long lists of its figures packed. */
export function packStory(story: Story): unknown {
  return JSON.parse(
    JSON.stringify(story, (key, value: unknown) => (key !== 'shapes' && isLongList(value) ? pack(value) : value)),
  );
}

/** Reads what `packStory` made, and the build compressed. */
export function parseStory(compressed: string): Story {
  return JSON.parse(inflate(compressed), (_, value: unknown) => (isPacked(value) ? unpack(value) : value)) as Story;
}
