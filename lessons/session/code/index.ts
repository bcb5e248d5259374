import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { type ChooseCode, ownSteps } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { lostRegistration } from '../../kit/code/lost-registration.ts';
import { busy, everySession, idle, impatient, lookup, once, oneAtATime } from './printed.ts';

/** Ana's code on kazoo is Python. Where she uses the Java client, our own client stands in for it. */
export const code: ChooseCode = (program) => {
  if (inputOf(program.own, 'lookup')) return listing('lookup', lookup);
  const lister = inputOf(program.own, 'lister');
  if (lister) {
    const { waitMs, sleepMs } = lister;
    const sleep = { literals: [sleepMs / 1000] };
    if (waitMs) return listing('lister', impatient, { sleep, wait: { literals: [waitMs / 1000] } });
    return listing('lister', waitMs === 0 ? busy : oneAtATime, { sleep });
  }
  const [registrar, session] = [inputOf(program.own, 'registrar'), inputOf(program.own, 'session')];
  if (!registrar || !session?.behaviour) return undefined;
  const { timeoutMs, behaviour } = session;
  if (behaviour.hangsUp === 'onUnansweredPing')
    return listing('registrar', idle, { timeout: { literals: [timeoutMs / 1000] } });
  // These two files don't say what happens if the znode exists, as it may after a restart in Explore.
  if (ownSteps(program, 'registrar').some(({ event }) => event['error'] === 'NodeExists')) return undefined;
  return listing('registrar', registrar.strategy === 'once' ? once : everySession, {
    timeout: { literals: [timeoutMs] },
    behaviour: { literals: [behaviour.afterExpiry] },
    start: { flaw: () => lostRegistration(program) },
  });
};
