import type { Story } from '../../../lessons/kit/story/story.ts';

/** @returns the story for its page, with null wherever a beat repeats the story's figure: gzip doesn't look back that far. */
export function withoutRepeats(story: Story): unknown {
  const own = JSON.stringify(story.figure);
  const beats = JSON.stringify(story.beats, (key, value: unknown) =>
    key === 'figure' && JSON.stringify(value) === own ? null : value,
  );
  return { ...story, beats: JSON.parse(beats) as unknown };
}

/** Reads what `withoutRepeats` made. */
export function parseStory(json: string): Story {
  const { figure } = JSON.parse(json) as Story;
  return JSON.parse(json, (key, value: unknown) => (key === 'figure' && value === null ? figure : value)) as Story;
}
