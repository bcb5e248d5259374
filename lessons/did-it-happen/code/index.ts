import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import { chargesOf } from '../../../core/analysis/facts/charges.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import {
  type Blame,
  blameAt,
  type ChooseCode,
  ownSteps,
  type Program,
  valuesIn,
} from '../../../core/pictures/stage/read/code/listing.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { listing } from '../../kit/code/listing.ts';
import { askFirst, asWritten, bank, keyed, once } from './printed.ts';

export const code: ChooseCode = (program) => {
  const { own, actors, trace } = program;
  if (inputOf(own, 'charge')?.knowsKeys) return listing('charge', bank);
  const retry = inputOf(own, 'retry');
  if (!retry) return undefined;
  const lastWord = inputOf(own, 'fallback')?.value;
  const guess = { when: givesUp, flaw: () => wrongGuess(program) };
  const details = {
    loop: { values: valuesIn(program, 'retry', tryOf) },
    timeout: { literals: [retry.tryTimeoutMs! / 1000] },
    limit: { literals: [retry.totalCalls] },
    giveUp: lastWord === undefined ? guess : { when: givesUp, literals: [lastWord] },
  };
  if (inputOf(actors, 'charge')!.knowsKeys) return listing('retry', keyed, details);
  if (retry.totalCalls === 1) return listing('retry', once, details);
  return listing('retry', addressOf(own, 'askFirst') === undefined ? asWritten : askFirst, {
    ...details,
    charge: { flaw: () => blameAt(chargesOf(trace)[1]?.step, flawNotes.unsafeRetry) },
    giveUp: { when: givesUp },
  });
};

function givesUp({ from, effects }: Step): boolean {
  return from !== 'idle' && effects.some((effect) => effect.type === 'settled' && !isSuccess(effect));
}

function tryOf({ effects }: Step): string | undefined {
  const call = effects.find(({ type }) => type === 'call');
  return call && `try ${numberOf(call, 'attempt')}`;
}

/** The shop says “failed”, and the bank charges, in either order. */
function wrongGuess(program: Program): Blame | undefined {
  const said = ownSteps(program, 'retry').find(givesUp);
  const charged = chargesOf(program.trace)[0]?.step;
  return blameAt(said && charged && (said.seq > charged.seq ? said : charged), 'only a guess');
}
