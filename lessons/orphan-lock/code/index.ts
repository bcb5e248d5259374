import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { addressOf } from '../../../core/pictures/stage/read/actors.ts';
import { type ChooseCode, states } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { abandonedZnode } from '../../kit/code/lock-facts.ts';
import { asWritten, closing, recovering, retrying } from './printed.ts';

/** Spells out a library's lock, to show how a waiter leaves its line. kazoo's lock tries once, and ours retries. */
export const code: ChooseCode = (program) => {
  const { own, trace } = program;
  const machine = addressOf(own, 'lock') === undefined ? 'kazooLock' : 'lock';
  const lock = addressOf(own, machine);
  if (lock === undefined) return undefined;
  const joining = machine === 'lock' ? 'joining' : 'trying.creating';
  const details = {
    join: { at: states(machine, joining) },
    leave: { at: [...states(machine, 'cleaning'), ...states('lockHolder', 'leaving')] },
    ignore: { flaw: () => abandonedZnode(program, lock) },
  };
  const closes = Object.values(own).some(({ wires }) => wires?.['close']?.length);
  const once = closes ? closing : asWritten;
  const file = machine === 'lock' ? retrying : once;
  // All waiters run the same code, so it has the recovery that any of them needs.
  const losesReply = stepsOf(trace, 'lock').some(
    ({ from, event }) => from?.startsWith(joining) && event['error'] === 'ConnectionLoss',
  );
  if (!losesReply) return listing('lockHolder', file, details);
  return file === asWritten ? listing('lockHolder', recovering, details) : undefined;
};
