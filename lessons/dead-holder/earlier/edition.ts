/** The released edition, in which Ana crashes. She has a minute of work, and Bo ten seconds. */

import { lockHolder, resource } from '../../../core/simulator/cast/zookeeper.ts';
import { nobodyGetsIt } from '../../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../../core/pictures/timeline/lanes/beliefs.ts';
import { lock } from '../../../core/pictures/timeline/lanes/lock.ts';
import { edition } from '../../kit/lesson.ts';
import { claimsOf } from '../claims.ts';
import { closesSession, fates, faults, hangs, isToldToStop, script } from '../fates.ts';

export const earlier = edition({
  knobs: fates,
  cast: ({ sessionTimeoutMs }, { servers }) => {
    const gate = { path: '/lock', permits: 1, sessionTimeoutMs, servers };
    const worker = (name: string, workMs: number) =>
      lockHolder({ name, resource: 'resource', workMs, stopsOn: 'loss' }, gate);
    return { ...worker('ana', 60_000), ...worker('bo', 10_000), ...resource({ checks: false }) };
  },
  starts: { bo: 1000 },
  faults,
  script,
  endMs: 601_000,
  axisMs: 20_000,
  lanes: [lock('The lock'), beliefs('ana'), beliefs('bo')],
  bands: [nobodyGetsIt(['ana', 'bo'], 'nobody works', 'no work')],
  remedies: {
    'short-session': {
      title: 'A shorter timeout: 4 s',
      summary: 'Now short freezes cost the lock, too.',
      knobs: { sessionTimeoutMs: 4000 },
    },
    'long-session': {
      title: 'A longer timeout: 40 s',
      summary: 'After a crash, everyone waits 40 s.',
      knobs: { sessionTimeoutMs: 40_000 },
    },
    corrected: {
      title: 'Close the session on exit',
      summary: 'One line in the shutdown code. No help in a crash.',
      knobs: { onExit: closesSession },
    },
    'told-to-stop': {
      title: 'Told to stop',
      summary: 'Ana closes her session on the way out.',
      knobs: { fate: isToldToStop, onExit: closesSession },
    },
    hung: { title: 'Hung', summary: 'Ana’s work never ends.', knobs: { fate: hangs } },
  },
  claims: claimsOf(['as-written', 'short-session', 'long-session', 'corrected']),
});
