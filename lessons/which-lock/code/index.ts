import { addressesOf, addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { unfencedWrite } from '../../kit/code/lock-facts.ts';
import { asWritten, checked, checkedAndTimed, guardedStore, storage, timed } from './printed.ts';

export const code: ChooseCode = (program) => {
  const { own, actors } = program;
  const holder = inputOf(own, 'lockHolder');
  if (!holder) {
    // With all four locks, the rows themselves say what each report checks.
    if (addressesOf(actors, 'lockService').length > 1) return undefined;
    if (addressOf(own, 'guardedStore')) return listing('guardedStore', guardedStore);
    return inputOf(own, 'resource')?.checks ? listing('resource', storage) : undefined;
  }
  const { resource, holdWithinMs } = holder;
  const isChecked = actors[resource]!.machine.id === 'guardedStore' || inputOf(actors, 'resource')!.checks;
  const save = { flaw: () => unfencedWrite(program, [resource]) };
  if (holdWithinMs === undefined) return listing('lockHolder', isChecked ? checked : asWritten, { save });
  return listing('lockHolder', isChecked ? checkedAndTimed : timed, { save, timeout: { literals: [holdWithinMs] } });
};
