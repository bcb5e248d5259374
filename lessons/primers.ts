import breakers from './how-breakers-work/primer.ts';
import locks from './how-locks-work/primer.ts';
import retries from './how-retries-work/primer.ts';
import sessions from './how-sessions-work/primer.ts';
import type { Primer } from './kit/source/open/primer.ts';

/** All primers, in the order of the site's path. */
export const primers: readonly Primer[] = [sessions, locks, retries, breakers];
