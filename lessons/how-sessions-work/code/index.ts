import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { listing } from '../../kit/code/listing.ts';
import type { BeatCodeChooser } from '../../kit/source/open/primer.ts';
import { stopsOnIn } from '../billing.ts';
import { connected, listed, pausing, returning, stopping } from './printed.ts';

/** The beats run the same machines, and differ in Ana's handlers. So a run without a beat has no listing. */
export const code: BeatCodeChooser = ({ own }, beat) => {
  const session = inputOf(own, 'session');
  if (!session || beat === undefined) return undefined;
  const connect = { literals: [session.timeoutMs] };
  if (!inputOf(own, 'registrar')) return listing('session', connected, { connect });
  const stopsOn = stopsOnIn[beat];
  if (stopsOn !== 'suspended')
    return listing('registrar', stopsOn ? { nothing: listed, expired: stopping }[stopsOn] : returning, { connect });
  return listing('registrar', pausing, {
    connect,
    resume: { when: ({ from }) => from?.startsWith('suspended') === true },
  });
};
