import { render } from 'svelte/server';
import { type PageParts, trusted } from '../../html.ts';
import type { PrimerData } from '../../../lessons/kit/source/open/poster-beat.ts';
import PrimerPage from './PrimerPage.svelte';

/** The first beat, with its first picture. */
export function prerender(parts: Record<string, string>): PageParts {
  const data = JSON.parse(parts['primer']!) as PrimerData;
  const load = () => Promise.reject(new Error('a prerendered page doesn’t run'));
  return { first: trusted(render(PrimerPage, { props: { data, load } }).body) };
}
