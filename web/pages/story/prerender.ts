import { render } from 'svelte/server';
import type { Shape } from '../../../core/frame/figure/shape.ts';
import Shapes from '../../figure/Shapes.svelte';
import { type PageParts, trusted } from '../../html.ts';
import { inflate } from '../../inflate.ts';
import { parseStory } from './story-data.ts';
import StoryPage from './StoryPage.svelte';

/** The first beat. Its stage is drawn at two sizes, of which a media query picks one. */
export function prerender(parts: Record<string, string>): PageParts {
  const story = parseStory(parts['story']!);
  const pictures = JSON.parse(inflate(parts['pictures']!)) as { name: string; viewBox: string; shapes: Shape[] }[];
  const svgs = pictures.map(({ name, viewBox, shapes }) => {
    const drawn = render(Shapes, { props: { shapes } }).body.replace(/<!--.*?-->/g, '');
    return `<svg class="${name}" viewBox="${viewBox}" aria-hidden="true">${drawn}</svg>`;
  });
  return { first: trusted(render(StoryPage, { props: { story, poster: svgs.join('') } }).body) };
}
