import type { Step } from '../../../core/analysis/facts/steps.ts';
import { addressOf, emits, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { textOf } from '../../../core/trace/fields.ts';
import { listing } from '../../kit/code/listing.ts';
import { lateShipment, repeatedWork, storedTimeout } from './flaws.ts';
import { asWritten, bank, bankOnly, byContent, claim, complete, corrected, locked } from './printed.ts';

// A handler has one state for all of its calls, so its effects tell which line is current.
const consults = (op: string) => (step: Step) => step.effects.some(({ request }) => textOf(request, 'op') === op);
const charge = { when: (step: Step) => emits(step, 'call') };

export const code: ChooseCode = (program) => {
  const { own, actors } = program;
  if (inputOf(own, 'charge')?.knowsKeys) return listing('charge', bank);
  const claiming = inputOf(own, 'idempotency');
  if (claiming) {
    const keyed = addressOf(own, 'shipping') === undefined ? corrected : complete;
    return listing('idempotency', inputOf(actors, 'charge')!.knowsKeys ? keyed : claim, {
      claim: { when: consults('claim'), literals: [claiming.leaseMs] },
      charge,
      ship: { flaw: () => lateShipment(program) },
      save: { when: consults('finish') },
    });
  }
  const looking = inputOf(own, 'idempotencyAsWritten');
  if (!looking) return addressOf(own, 'callTimeout') === undefined ? undefined : listing('callTimeout', bankOnly);
  const details = {
    look: { when: consults('get'), flaw: () => repeatedWork(program) },
    charge,
    save: { when: consults('set'), flaw: () => storedTimeout(program) },
  };
  const lock = inputOf(own, 'keyLock');
  if (lock) return listing('idempotencyAsWritten', locked, { ...details, lock: { literals: [lock.leaseMs] } });
  return listing('idempotencyAsWritten', looking.keys === 'content' ? byContent : asWritten, details);
};
