import { render } from 'svelte/server';
import type { Story } from '../../../lessons/kit/story/story.ts';
import StoryPage from './StoryPage.svelte';

/** @returns the page as it begins, as HTML: all but the figure, which is laid out for the reader's window. */
export function firstBeat(story: Story): string {
  return render(StoryPage, { props: { story } }).body;
}
