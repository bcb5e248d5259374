import { flawNotes } from '../../../core/pictures/stage/flaw-notes.ts';
import { addressOf, inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { type ChooseCode, ownSteps } from '../../../core/pictures/stage/read/code/listing.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import { listing } from '../../kit/code/listing.ts';
import { tokens, unfencedWrite } from '../../kit/code/lock-facts.ts';
import {
  announced,
  asWritten,
  careful,
  corrected,
  durableReceiver,
  numbered,
  receiver,
  resigning,
  stepsDown,
} from './printed.ts';

export const code: ChooseCode = (program) => {
  const { own, actors } = program;
  if (inputOf(own, 'resource')?.checks) {
    const isDurable = own[addressOf(own, 'resource')!]!.disk?.includes('latest');
    return listing('resource', isDurable ? durableReceiver : receiver);
  }
  const orders = inputOf(own, 'orders');
  // The earlier edition's leaders stop after a number of prices, which these listings don't.
  if (orders?.orders !== Infinity) return undefined;
  const pauses = inputOf(own, 'election')!.whenInDoubt === 'pauses';
  const hasToken = inputOf(actors, 'resource')!.checks;
  const sleep = { literals: [orders.everyMs] };
  const blamed = { flaw: () => unfencedWrite(program, orders.to, flawNotes.unfencedLeader) };
  const isToldToResign = ownSteps(program, 'election').some(
    ({ event, cause }) => event.type === 'resign' && cause === null,
  );
  if (isToldToResign) return pauses || hasToken ? undefined : listing('election', resigning, { sleep, send: blamed });
  if (!hasToken)
    return pauses
      ? listing('election', stepsDown, { sleep, send: blamed })
      : listing('election', asWritten, { sleep, loop: blamed });
  const [silent, announcing] = pauses ? [careful, corrected] : [numbered, announced];
  const lead = { values: tokens(program, `${participantOf(addressOf(own, 'election')!)}/lock`) };
  return listing('election', orders.announces ? announcing : silent, { sleep, lead });
};
