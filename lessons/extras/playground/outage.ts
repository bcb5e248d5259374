import { outageCues } from '../../../core/simulator/cast/breaker.ts';
import type { Cue } from '../../../core/simulator/scenario/scenario.ts';
import { choice, count, ms } from '../../kit/knobs.ts';

/** The service's failure rate and its outage. */
export const serviceKnobs = {
  failing: count('Calls that fail by chance', 40, { min: 0, max: 1000 }, 'of 1000'),
  unwellFromMs: ms('The outage starts at', 10_000, { min: 0, max: 120_000, step: 500 }),
  unwellForMs: ms('The outage lasts', 10_000, { min: 0, max: 120_000, step: 500 }),
  hangs: choice('During it, the service', ['refuses calls', 'hangs']),
};

/** The service refuses or hangs for a while, then recovers. Empty if the duration is 0. */
export function unwell({ unwellFromMs, unwellForMs, hangs }: Record<keyof typeof serviceKnobs, number>): Cue[] {
  return unwellForMs === 0 ? [] : outageCues(hangs === 1 ? 'hung' : 'broke', unwellFromMs, unwellFromMs + unwellForMs);
}
