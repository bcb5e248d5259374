import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import { type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { Backoff } from '../../../core/machines/retry/backoff.ts';
import { addressesOf, addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  type Blame,
  blameAt,
  type ChooseCode,
  type Program,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { numberOf, textOf } from '../../../core/trace/fields.ts';
import { listing, type Printed } from '../../kit/code/listing.ts';
import {
  appLayer,
  appLayerCancel,
  appLayerJitter,
  appLayerOnce,
  cappedQueue,
  framework,
  frameworkCancel,
  frameworkJitter,
  frameworkOnce,
  library,
  libraryBudget,
  libraryCancel,
  libraryJitter,
} from './printed.ts';

type File = Printed<'loop' | 'limit' | 'giveUp' | 'sleep' | 'timeout' | 'spend'>;

/** By layer, its loop and that loop with each change. */
const files: Record<string, { plain: File } & Partial<Record<string, File>>> = {
  app: { plain: appLayer, once: appLayerOnce, jitter: appLayerJitter, cancel: appLayerCancel },
  framework: { plain: framework, once: frameworkOnce, jitter: frameworkJitter, cancel: frameworkCancel },
  library: { plain: library, budget: libraryBudget, jitter: libraryJitter, cancel: libraryCancel },
};

export const code: ChooseCode = (program) => {
  const { own, actors } = program;
  const cap = inputOf(own, 'workerQueue')?.waitingRoom;
  if (cap !== undefined) return listing('workerQueue', cappedQueue, { cap: { literals: [cap] } });
  const [first, second] = addressesOf(own, 'retry');
  if (first === undefined) return undefined;
  const { totalCalls, tryTimeoutMs, backoff } = inputOf(own, 'retry')!;
  // A crowd has a copy of each layer for each question: `library-12`.
  const layer = files[first.replace(/-\d+$/, '')]!;
  const { baseMs, jitter } = backoff as Extract<Backoff, { kind: 'exponential' }>;
  const changes = [
    totalCalls === 1 && 'once',
    addressOf(actors, 'retryBudget') !== undefined && 'budget',
    jitter !== undefined && 'jitter',
    (addressOf(actors, 'callTimeout') !== undefined || inputOf(actors, 'asker')?.cancels === true) && 'cancel',
  ];
  const [file = layer.plain] = changes.flatMap((change) => (change && layer[change]) || []);
  const below = actors[own[first]!.wires!['call']![0]!];
  const stretch = typeof jitter === 'object' && 'times' in jitter ? jitter.times[1] : 1;
  return listing('retry', file, {
    loop: {
      ...(second === undefined && {
        values: valuesIn(program, 'retry', (step) => attemptIn(step)?.toString().replace(/^/, 'try ')),
      }),
      ...((numberOf(below?.input, 'totalCalls') ?? 1) > 1 && { flaw: () => lastAttempt(program, totalCalls) }),
    },
    limit: { literals: [totalCalls] },
    timeout: { literals: [tryTimeoutMs ?? 0] },
    sleep: { literals: [baseMs * stretch] },
    spend: { when: isOverBudget },
    giveUp: { when: givesUp },
  });
};

function attemptIn({ effects }: Step): number | undefined {
  return numberOf(
    effects.find(({ type }) => type === 'call'),
    'attempt',
  );
}

function isOverBudget({ event }: Step): boolean {
  return textOf(event['outcome'], 'error') === 'overBudget';
}

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

/** A layer above another that retries is blamed once it has used all of its tries. */
function lastAttempt({ own, trace }: Program, totalCalls: number): Blame | undefined {
  return blameAt(
    stepsOf(trace).find((step) => step.actor in own && attemptIn(step) === totalCalls),
    'retries the retries',
  );
}
