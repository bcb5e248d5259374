import { render } from 'svelte/server';
import { type Fallacy, fallacies } from '../../../lessons/extras/fallacies.ts';
import { fallacyClip } from '../../../lessons/extras/fallacies/clip.ts';
import { figureSizes } from '../../../lessons/extras/fallacies/sheet.ts';
import { shapesSvg } from '../../stage/shapes-svg.ts';
import { type PageParts, responsiveSvg, toHtml, trusted } from '../../html.ts';
import Fallacies from './Fallacies.svelte';

/** The whole page, with each system's first frame. */
export function prerender(parts: Record<string, string>): PageParts {
  const lessonTitles = JSON.parse(parts['titles']!) as Record<string, string>;
  return { first: trusted(render(Fallacies, { props: { lessonTitles, stills: fallacies.map(firstFrame) } }).body) };
}

function firstFrame({ id, believed, levels }: Fallacy): string {
  const { draw, startMs } = fallacyClip(id, { level: levels[0]! });
  return toHtml(responsiveSvg(figureSizes, believed, (size) => shapesSvg(draw(startMs, size))));
}
