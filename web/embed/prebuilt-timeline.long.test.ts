import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readFence } from '../../core/embedding/fence/read-spec.ts';
import { timelineDrawing } from '../../core/pictures/timeline/timeline-drawing.ts';
import { svgInPage } from '../../core/pictures/shapes/in-page.ts';
import { captionOf, checkFigure } from '../../core/node/docs/check-figure.ts';
import type { CaptionedView } from './captioned-view.ts';
import { prebuiltTimeline, type TimelineFile } from './prebuilt-timeline.ts';

async function prebuilt(fence: string): Promise<CaptionedView | undefined> {
  const spec = readFence(fence);
  const [id] = spec.settings.lesson!.value.split('/');
  const file = (await import(resolve(`dist/site/embed/${id}-timeline.js`))) as TimelineFile;
  return prebuiltTimeline(spec, file, timelineDrawing);
}

test.each([
  'lesson: two-holders\nexpect harm',
  'lesson: two-holders\nat: 12.5s\ncaption: Ours',
  'lesson: two-holders\nbeat: 4\nnames: ana=billing-1',
  'lesson: two-holders/corrected',
  'lesson: idempotency\nvariant: bank-only\nat: 0s',
])('the prebuilt timeline of %j equals the simulated one', async (fence) => {
  const checked = checkFigure(readFence(fence));
  const { title, stops, initial, draw } = checked.view!;
  const { drawing, ...view } = (await prebuilt(fence))!;
  expect(view).toEqual({ title, stops, initial, caption: captionOf(readFence(fence), checked) });
  for (const stop of [initial, 1])
    expect(svgInPage(drawing(stop, 'wide'), 'wide', { title })).toEqual(draw(stop, 'wide'));
});

test.each([
  'seed: 3',
  'knobs: silenceMs=3000',
  'variant: nope',
  'at: 900s',
  'beat: 99',
  'at: 1s\nbeat: 4',
  'names: zed=a',
  'ana takes /lock',
])('%j is left to the simulator', async (line) => {
  expect(await prebuilt(`lesson: two-holders\n${line}`)).toBeUndefined();
});
