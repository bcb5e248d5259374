import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { locked, lockedSave, unlocked, versioned } from './printed.ts';

export const code: ChooseCode = ({ own, actors }) => {
  const worker = inputOf(own, 'appender');
  if (!worker) return undefined;
  if (!worker.locks) return listing('appender', unlocked);
  if (worker.locksOnlySave) return listing('appender', lockedSave);
  return listing('appender', inputOf(actors, 'report')?.checksVersions ? versioned : locked);
};
