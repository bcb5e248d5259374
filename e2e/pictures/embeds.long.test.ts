import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { checkFigure } from '../../core/node/docs/check-figure.ts';
import { fencesIn } from '../../core/node/docs/fences.ts';
import { readFence } from '../../core/embedding/fence/read-spec.ts';
import type { ResolvedRun } from '../../core/embedding/fence/resolved-run.ts';
import { resolveRun, type StaticView, staticView } from '../../core/node/views/index.ts';
import { lessons } from '../../lessons/index.ts';
import { sampleOf } from '../suite/sampled.ts';
import { expectPinnedHashes, type PictureSeries, type PinnedPicture } from './pin.ts';

/** The opening stop and one halfway, in both sizes. */
function picturesOf({ stops, initial, draw }: StaticView): PinnedPicture[] {
  return [...new Set([initial, Math.floor(stops.length / 2)])].flatMap((stop) =>
    (['wide', 'narrow'] as const).map((size) => {
      const drawn = draw(stop, size);
      // Its own style would hide it in a window of the other size.
      const properties = { ...drawn.properties, xmlns: 'http://www.w3.org/2000/svg', style: '' };
      return { content: [drawn, stops[stop]], svg: () => ({ ...drawn, properties }) };
    }),
  );
}

function everyView(name: string, run: ResolvedRun): PictureSeries[] {
  const views = ['timeline', 'stage', 'messages', ...(run.stage().machines?.length ? ['statechart'] : [])];
  return views.map((view) => [`${name} ${view}`, picturesOf(staticView(run, { view }))]);
}

test.each(sampleOf(lessons, 6).map(({ id }) => id))('embedded %s looks as pinned', async (id) => {
  await expectPinnedHashes(`embeds/${id}`, everyView(id, resolveRun({ lesson: id })));
});

test('the gallery looks as pinned', { tags: 'nightly' }, async () => {
  const fences = fencesIn(readFileSync(new URL('../../docs/gallery.md', import.meta.url), 'utf8'));
  const texts = fences.filter(({ isDesign }) => !isDesign);
  const series = texts.flatMap(({ text }, index): PictureSeries[] => {
    const { view, played } = checkFigure(readFence(text), { seeds: 1 });
    const name = `fence ${index + 1}`;
    return played.figure ? everyView(name, resolveRun({ text: played })) : [[name, picturesOf(view!)]];
  });
  await expectPinnedHashes('embeds/gallery', series);
});

test('the machines look as pinned', async () => {
  const machines = ['session', 'lock', 'retry', 'breaker'];
  const series = machines.map((machine): PictureSeries => [machine, picturesOf(staticView(undefined, { machine }))]);
  await expectPinnedHashes('embeds/machines', series);
});
