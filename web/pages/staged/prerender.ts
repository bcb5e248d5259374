import type { PageParts } from '../../html.ts';
import { firstBeat } from '../story/prerender.ts';
import StageBeat from './StageBeat.svelte';

export function prerender(parts: Record<string, string>): PageParts {
  return firstBeat(parts, StageBeat);
}
