import { expect, test } from 'vitest';
import { windowOf } from '../../core/frame/views/lanes.ts';
import { frontAt } from '../../core/frame/views/cast.ts';
import { treeAt } from '../../core/frame/views/znode-tree.ts';
import { lessons } from '../../lessons/index.ts';
import { defaultKnobs } from '../../lessons/kit/knobs.ts';
import { runJob } from '../run/run-job.ts';

const lesson = lessons.find(({ id }) => id === 'timing-not-load')!;
const knobs = { ...defaultKnobs(lesson), callers: 12 };
const [answer] = runJob({
  lesson: lesson.id,
  variant: 'lock',
  knobs,
  decisions: [],
  task: { kind: 'run', seed: 7 },
});
if (answer?.kind !== 'run') throw new Error(JSON.stringify(answer));
const { index } = answer.run;

/** All that any view looks up at one instant. */
function frameAt(atMs: number): unknown {
  const names = frontAt(index.line, atMs, 5, null);
  return [windowOf(index, names, atMs - 2000, atMs + 1000), treeAt(index.znodes, index.queue, atMs, atMs - 100)];
}

test('an instant looks the same whichever way one comes to it', () => {
  const forth = [100, 900, 2500].map((atMs) => frameAt(atMs));
  const back = [2500, 900, 100].map((atMs) => frameAt(atMs)).reverse();
  expect(back).toEqual(forth);
});
