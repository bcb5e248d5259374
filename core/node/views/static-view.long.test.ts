import { describe, expect, test } from 'vitest';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { markupOf } from '../../pictures/shapes/svg.ts';
import { captionOf, checkFigure } from '../docs/check-figure.ts';
import { resolveRun } from './resolve-run.ts';
import { type StaticView, staticView } from './static-view.ts';

const stageOf = (lesson: string, more = '') => checkFigure(readFence(`lesson: ${lesson}\nview: stage\n${more}`)).view!;

function labelsOf({ draw, initial }: StaticView, stop = initial): string[] {
  return [...markupOf(draw(stop, 'wide')).matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text!);
}

describe('an embedded stage', () => {
  test.each([
    ['idempotency', 'charged again'],
    ['lease', 'renewal lost'],
    ['orphan-lock', 'left behind, and first'],
    ['timing-not-load', 'retries skip the limiter'],
    ['retry-storm', 'per question'],
    ['lost-watch', 'watch lost'],
  ])('of %s has the lesson’s drawing', (lesson, label) => {
    expect(labelsOf(stageOf(lesson))).toContain(label);
  });

  test('keeps the steps of participants that the lesson leaves out, and names them', () => {
    const run = resolveRun({ lesson: 'orphan-lock' });
    const view = staticView(run, { view: 'stage' });
    expect(view.stops).toMatchObject(run.stage().steps.map(({ atMs, text }) => ({ atMs, text })));
    expect(labelsOf(view)).toContain('Not drawn: Dan and Report.');
  });

  test('has a box for everyone once a fault is added', () => {
    const run = resolveRun({ lesson: 'orphan-lock', decide: ['20 s: kill dan'] });
    expect(labelsOf(staticView(run, { view: 'stage' }))).toContain('Dan');
  });

  test('labels the messages of a step', () => {
    const view = stageOf('lock-recipe');
    const stop = view.stops.findIndex(({ text }) => text.startsWith('Bo sets a watch'));
    expect(labelsOf(view, stop)).toContain('watch set');
  });

  test('shows a session’s remaining time at the instant that is asked for', () => {
    expect(labelsOf(stageOf('two-holders', 'at: 7s'))).toContain('3.3 s');
    expect(labelsOf(stageOf('two-holders', 'at: 9s'))).toContain('1.3 s');
  });

  test('uses the new names in the drawing', () => {
    const labels = labelsOf(stageOf('lease', 'names: ana=cron')).join('\n');
    expect(labels).toContain('cron’s lease');
    expect(labels).not.toContain('Ana');
  });

  test('tells apart new names that have the same initial', () => {
    const labels = labelsOf(stageOf('two-holders', 'names: ana=cron-x bo=cron-y'));
    expect(labels).toEqual(expect.arrayContaining(['X', 'Y']));
  });

  test.each([
    ['idempotency/merged', 'not there yet'],
    ['lease/frozen', 'stops 0.2 s early'],
    ['latency-aware-cache', '978 ms'],
  ])('of %s doesn’t say “%s”, which its run contradicts', (lesson, label) => {
    expect(labelsOf(stageOf(lesson))).not.toContain(label);
  });
});

test('an ending has the broken run, the fixed run, and the lesson’s conclusion', () => {
  const spec = readFence('lesson: did-it-happen\nview: ending');
  const checked = checkFigure(spec);
  expect(labelsOf(checked.view!)).toEqual(
    expect.arrayContaining(['Without a key', '$60, told “failed”', 'Sees 3 sales', 'With a key', 'same key']),
  );
  expect(captionOf(spec, checked)).toMatch(/^A timeout means .* idempotency key/);
});
