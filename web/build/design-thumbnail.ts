import guest from 'virtual:design-guest';
import { designSequence } from '../../core/authoring/design/diagram/design-sequence.ts';
import { loadDesign } from '../../core/authoring/design/load-design.ts';
import { searchDesign } from '../../core/authoring/design/search/search-design.ts';
import { svgFile } from '../../core/pictures/shapes/in-page.ts';
import { markupOf } from '../../core/pictures/shapes/svg.ts';
import { sequenceDrawings } from '../../core/pictures/sequence/sequence-drawing.ts';
import { openDesignSandbox } from '../../core/node/sandbox.ts';
import { firstExample } from '../pages/design/first-example.ts';
import { thumbnailFile } from '../site/thumbnail-file.ts';
import type { Targets } from './target.ts';

/** For the home page: what the search finds in the write page's first design. */
export const designThumbnailTargets: Targets = {
  [thumbnailFile('write-design')]: { kind: 'file', make: drawCounterexample },
};

async function drawCounterexample(): Promise<string> {
  const steps = searchDesign(loadDesign(await openDesignSandbox(guest), firstExample));
  let step = steps.next();
  while (!step.done) step = steps.next();
  const { counterexample } = step.value;
  if (!counterexample) throw new Error('The search no longer breaks web/pages/design/first-example.ts');
  const { run, heading } = counterexample;
  const svg = svgFile(sequenceDrawings(designSequence([run], heading))('wide'), { title: heading });
  // Without a colour scheme of its own, it follows the page's.
  return markupOf({ ...svg, properties: { ...svg.properties, style: '' } });
}
