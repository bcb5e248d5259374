import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import type { Step } from '../../../core/analysis/facts/steps.ts';
import { addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode, ownSteps } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { asWritten, reader, resending, saga } from './printed.ts';

const succeeds = ({ effects }: Step): boolean =>
  effects.some((effect) => effect.type === 'settled' && isSuccess(effect));
const fails = (step: Step): boolean => emits(step, 'settled') && !succeeds(step);

export const code: ChooseCode = (program) => {
  const { own } = program;
  if (addressOf(own, 'quorumReader')) return listing('quorumReader', reader);
  const writer = inputOf(own, 'quorumAsWritten') ?? inputOf(own, 'saga') ?? inputOf(own, 'register');
  if (!writer) return undefined;
  const quorum = { literals: [writer.quorum] };
  const saved = { when: succeeds };
  if (addressOf(own, 'saga')) return listing('saga', saga, { quorum });
  if (addressOf(own, 'register')) return listing('register', resending, { quorum, saved });
  const flaw = () => blameAt(ownSteps(program, 'quorumAsWritten').find(fails), 'takes silence for “no”');
  const tidy = { when: (step: Step) => succeeds(step) && emits(step, 'post') };
  return listing('quorumAsWritten', asWritten, { quorum, tidy, saved, rollBack: { when: fails, flaw } });
};
