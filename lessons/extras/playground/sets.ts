import { breakers } from './retired/breakers.ts';
import { elections } from './elections.ts';
import { gates } from './gates.ts';
import { leases } from './leases.ts';
import { locks } from './retired/locks.ts';
import { logs } from './logs.ts';
import { queues } from './queues.ts';
import { retries } from './retired/retries.ts';
import { sessions } from './retired/sessions.ts';
import type { PlaygroundSet } from './set.ts';
import { stacks } from './stacks.ts';
import { caches } from './retired/caches.ts';
import { clocks } from './retired/clocks.ts';
import { limits } from './retired/limits.ts';
import { payments } from './retired/payments.ts';
import { quorums } from './retired/quorums.ts';
import { tasks } from './retired/tasks.ts';

/** Sets that lessons and primers have replaced. The playground doesn't list them; links, traces and scripts that name them still open. */
export const retired: readonly PlaygroundSet[] = [
  tasks,
  limits,
  caches,
  payments,
  quorums,
  clocks,
  sessions,
  locks,
  retries,
  breakers,
];

/** The playground's sets, in the order in which the site lists them. */
export const sets: readonly PlaygroundSet[] = [elections, gates, queues, stacks, logs, leases];

export const allSets: readonly PlaygroundSet[] = [...sets, ...retired];
