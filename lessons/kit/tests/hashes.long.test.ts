/**
 * Hashes of every variant's trace and figure, which show that a change to the code changed no run.
 * e2e/README.md says how to check one lesson and how to update its hashes.
 */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { svgContent } from '../../../core/pictures/timeline/timeline-svg.ts';
import { writeTrace } from '../../../core/trace/ndjson.ts';
import { lessons } from '../../index.ts';
import { isReleased } from '../fixtures/released.ts';
import type { Model } from '../model.ts';
import { choicesOf, draw, play } from '../run.ts';
import { allSets } from '../../extras/playground/sets.ts';

function editionsOf(lesson: Model, name = lesson.id): { name: string; lesson: Model }[] {
  return [{ name, lesson }, ...(lesson.earlier ? editionsOf(lesson.earlier, `${name}/earlier`) : [])];
}

const runs = [...lessons.filter(({ id }) => isReleased(id)), ...allSets]
  .flatMap((lesson) => editionsOf(lesson))
  .flatMap(({ name, lesson }) => lesson.variants.map((variant) => [`${name}/${variant.id}`, lesson, variant] as const));

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

test.each(runs)('%s', (_name, lesson, variant) => {
  const trace = play(lesson, choicesOf(lesson, variant));
  const figure = draw(lesson, trace);
  const svg = svgContent(figure, { width: 960, height: 540 });
  // A new version number changes no run.
  const { writtenBy: _writtenBy, ...header } = trace.header;
  expect(
    `trace ${hashOf(writeTrace({ ...trace, header }))}, figure ${hashOf(JSON.stringify(figure))}, svg ${hashOf(svg)}`,
  ).toMatchSnapshot();
});
