import { expect, test } from 'vitest';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { exercises } from '../../exercises.ts';
import { lessons } from '../../index.ts';
import { shownSource } from '../fixtures/listings/shown-source.ts';
import { judgeProgram } from './judge.ts';

/** By exercise: the variant that its story shows as the fix, and then others that it shows to fall short. */
const shown: Record<string, [fix: string, ...others: string[]]> = {
  'build-a-lock-1': ['ephemeral'],
  'build-a-lock-2': ['herd', 'ephemeral'],
  'build-a-lock-3': ['next-in-line', 'line'],
  'did-it-happen': ['corrected', 'once', 'ask-first'],
  idempotency: ['corrected', 'claim', 'bank-only'],
  'lost-watch': ['corrected', 'persistent', 'watch-again'],
  'orphan-lock': ['corrected'],
  registration: ['corrected', 'every-session', 'replacing'],
  'runs-twice': ['keyed', 'crash-before-note', 'note-first'],
  'timing-not-load': ['semaphore-three-tries', 'lock-three-tries', 'jitter-alone'],
  'two-holders': ['corrected', 'long-session'],
};

test.each(exercises)('$id: the fix that the story shows holds when it is typed in', async (exercise) => {
  const lesson = lessons.find(({ id }) => id === exercise.id.replace(/-\d$/, ''))!;
  for (const [index, variant] of shown[exercise.id]!.entries()) {
    const { verdict, text } = judgeProgram(await openNodeSandbox(), exercise, shownSource(lesson, variant)).verdict;
    expect.soft(verdict, `${variant}: ${text}`).toBeOneOf(index === 0 ? ['holds'] : ['broken', 'incomplete']);
  }
});
