import { addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { tokens, unfencedWrite } from '../../kit/code/lock-facts.ts';
import { asWritten, careful, fenced, repeating, stopping, storage } from './printed.ts';

export const code: ChooseCode = (program) => {
  if (inputOf(program.own, 'resource')?.checks) return listing('resource', storage);
  const holder = inputOf(program.own, 'lockHolder');
  if (!holder) return undefined;
  if (inputOf(program.actors, 'resource')?.checks)
    return listing('lockHolder', fenced, { lock: { values: tokens(program, addressOf(program.own, 'lock')!) } });
  const file = { nothing: asWritten, doubt: careful, loss: holder.writes === 1 ? stopping : repeating }[holder.stopsOn];
  return listing('lockHolder', file, { write: { flaw: () => unfencedWrite(program, ['resource']) } });
};
