import type { HomemadeLockInput } from '../../../core/machines/lock/homemade-lock.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { readValues } from '../../kit/code/lock-facts.ts';
import { queueDetails } from '../../kit/code/queue-details.ts';
import { asWritten, corrected, herd, holder, polling } from './printed.ts';

export const code: ChooseCode = (program) => {
  const [lock, errand] = [inputOf(program.own, 'homemadeLock'), inputOf(program.own, 'errand')];
  if (!lock || !errand) return undefined;
  const readIndex = errand.steps.findIndex(({ does }) => does === 'read');
  const read = { values: readValues(program, 'resource', readIndex) };
  return listing('errand', fileOf(lock), { ...queueDetails(program, lock), read });
};

function fileOf({ watches, assumesTurn, pollMs }: HomemadeLockInput): typeof asWritten {
  if (pollMs !== undefined) return polling;
  if (watches === 'predecessor') return assumesTurn ? asWritten : corrected;
  return assumesTurn ? holder : herd;
}
