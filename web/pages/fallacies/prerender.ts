import { render } from 'svelte/server';
import { type Fallacy, fallacies } from '../../../lessons/extras/fallacies.ts';
import { fallacyPicture } from '../../../lessons/extras/fallacy-pictures.ts';
import { shapesSvg } from '../../stage/shapes-svg.ts';
import { type PageParts, responsiveSvg, toHtml, trusted } from '../../html.ts';
import { fitStage } from '../../player/fit-stage.ts';
import Fallacies from './Fallacies.svelte';
import { playFallacy } from './play-fallacy.ts';

/** The whole page, with each system's first frame. */
export function prerender(parts: Record<string, string>): PageParts {
  const lessonTitles = JSON.parse(parts['titles']!) as Record<string, string>;
  return { first: trusted(render(Fallacies, { props: { lessonTitles, stills: fallacies.map(firstFrame) } }).body) };
}

function firstFrame({ id, believed }: Fallacy): string {
  const { stage, position } = playFallacy(id, false).frame(true);
  const plans = {
    wide: fitStage(stage, { width: 680, height: 220 }).plan,
    small: fitStage(stage, { width: 328, height: 220 }).plan,
  };
  return toHtml(
    responsiveSvg(plans, believed, (plan) => shapesSvg(fallacyPicture(id, { stage, plan, position, isFalse: false }))),
  );
}
