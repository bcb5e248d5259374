import type { Story } from '../../../lessons/kit/story/story.ts';
import { inflate } from '../../inflate.ts';
import { isLongList, isPacked, pack, unpack } from '../../packed-list.ts';

/**
 * @returns the story for its page, with its long lists packed, and with null wherever a beat repeats the story's figure: gzip
 * doesn't look back that far.
 */
export function withoutRepeats(story: Story): unknown {
  const own = JSON.stringify(story.figure);
  const beats = JSON.stringify(story.beats, (key, value: unknown) =>
    key === 'figure' && JSON.stringify(value) === own ? null : value,
  );
  const packed = JSON.stringify({ ...story, beats: JSON.parse(beats) as unknown }, (key, value: unknown) =>
    key !== 'shapes' && isLongList(value) ? pack(value) : value,
  );
  return JSON.parse(packed);
}

/** Reads what `withoutRepeats` made, and the build compressed. */
export function parseStory(compressed: string): Story {
  const json = inflate(compressed);
  const unpacked = (_: string, value: unknown) => (isPacked(value) ? unpack(value) : value);
  const { figure } = JSON.parse(json, unpacked) as Story;
  return JSON.parse(json, (key, value: unknown) =>
    key === 'figure' && value === null ? figure : unpacked(key, value),
  ) as Story;
}
