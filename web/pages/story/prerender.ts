import { render } from 'svelte/server';
import type { Story } from '../../../lessons/kit/story/story.ts';
import { type PageParts, trusted } from '../../html.ts';
import StoryPage from './StoryPage.svelte';

/** The first beat. Its stage is drawn at two sizes, of which a media query picks one. */
export function prerender(parts: Record<string, string>): PageParts {
  const story = JSON.parse(parts['story']!) as Story;
  return { first: trusted(render(StoryPage, { props: { story, poster: parts['poster'] } }).body) };
}
