/** A fence's picture, caption and written verdict say what is known of its run from the way it was built. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { captionOf, checkFigure } from './check-figure.ts';
import { fencesIn } from './fences.ts';
import { verdictLine } from './verdict-line.ts';

const lock = 'ana and bo take /lock, work 4.5 s, write the report\nthe report checks tokens';
const payment = 'shop pays the bank, gives up after 2 s, tries 3 times, uses a key';

/** Each has a fault that hits, and an outcome that earns a tick. */
const stories = [
  { lines: [lock, '2 s: pause ana for 20 s'], claim: 'no late write', opposite: 'a late write', miss: 'kill bo' },
  {
    lines: [payment, 'lose a reply to shop'],
    claim: '1 charge',
    opposite: '2 charges',
    miss: 'pause the bank for 1 s',
  },
  {
    lines: ['web calls api, tries 3 times', 'api fails the next call'],
    claim: 'no failed call',
    opposite: 'a failed call',
    miss: 'kill api for 1 s',
  },
];

const fences = fc.record({
  story: fc.constantFrom(...stories),
  truth: fc.constantFrom('true', 'false', 'only fault misses', 'second fault misses'),
  lateS: fc.integer({ min: 60, max: 200 }),
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  caption: fc.constantFrom('', 'caption: A safe design'),
});

function shownOf(text: string) {
  const spec = readFence(text);
  const proof = checkFigure(spec);
  const page = `\`\`\`zootrope\n${text}\n\`\`\`\n`;
  const written = verdictLine(page.split('\n'), fencesIn(page)[0]!, proof)?.due.join('') ?? '';
  const { look, text: banner } = proof.run!.sequence().outcome!;
  const doubts = [captionOf(spec, proof), written, banner].map((words) => /Not (everything is )?tested/.test(words));
  return { hasTick: look === 'safe', isUntested: proof.untested.length > 0, doubts };
}

test('only a true and tested text gets a tick, and every part of an untested one says so', { timeout: 120_000 }, () => {
  const wrong = fc.sample(fences, { seed: 1, numRuns: sampled(1000, 36) }).flatMap((fence) => {
    const { story, truth, lateS, seed, caption } = fence;
    const lines = truth === 'only fault misses' ? story.lines.slice(0, 1) : story.lines;
    const isUntested = truth.endsWith('misses');
    const text = [
      ...['view: messages', `seed: ${seed}`, caption, ...lines],
      isUntested ? `${lateS} s: ${story.miss}` : '',
      `expect ${truth === 'false' ? story.opposite : story.claim}`,
    ].join('\n');
    const due = { hasTick: truth === 'true', isUntested, doubts: [isUntested, isUntested, isUntested] };
    const shown = shownOf(text);
    return JSON.stringify(shown) === JSON.stringify(due) ? [] : { text, shown };
  });
  expect(wrong).toEqual([]);
});
