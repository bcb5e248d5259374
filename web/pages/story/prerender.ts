import { render } from 'svelte/server';
import type { Take } from '../../../lessons/kit/story/take.ts';
import { type PageParts, trusted } from '../../html.ts';
import { inflate } from '../../inflate.ts';
import { parseStory } from './story-data.ts';
import StoryPage from './StoryPage.svelte';

/** The first beat, with its stage but without a timeline: that is laid out for the reader's window. */
export function prerender(parts: Record<string, string>): PageParts {
  const story = parseStory(parts['story']!);
  const opening = JSON.parse(inflate(parts['opening']!)) as Take;
  return { first: trusted(render(StoryPage, { props: { story, opening } }).body) };
}
