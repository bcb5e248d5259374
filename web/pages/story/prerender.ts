import { render } from 'svelte/server';
import type { Story } from '../../../lessons/kit/story/story.ts';
import { type PageParts, trusted } from '../../html.ts';
import StoryPage from './StoryPage.svelte';

/** The first beat, without its figure: that is laid out for the reader's window. */
export function prerender(parts: Record<string, string>): PageParts {
  return { first: trusted(render(StoryPage, { props: { story: JSON.parse(parts['story']!) as Story } }).body) };
}
