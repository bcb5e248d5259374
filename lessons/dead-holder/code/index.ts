import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { endlessWork, unfencedWrite } from '../../kit/code/lock-facts.ts';
import { asWritten, impatient, impatientLimited, limited } from './printed.ts';

export const code: ChooseCode = (program) => {
  const holder = inputOf(program.own, 'lockHolder');
  if (!holder) return undefined;
  const [limitMs, patienceMs] = [holder.holdWithinMs, inputOf(program.own, 'lock')?.acquireWithinMs];
  const [unlimitedFile, limitedFile] = patienceMs === undefined ? [asWritten, limited] : [impatient, impatientLimited];
  return listing<'build' | 'limit' | 'patience' | 'save'>(
    'lockHolder',
    limitMs === undefined ? unlimitedFile : limitedFile,
    {
      patience: { literals: [patienceMs ?? 0] },
      limit: { literals: [limitMs ?? 0] },
      build: { flaw: () => endlessWork(program) },
      save: { flaw: () => unfencedWrite(program, [holder.resource]) },
    },
  );
};
