import { formatDuration } from '../../../text/duration.ts';
import { anybody, roles } from '../trial/served-fault.ts';
import type { ObservedWork } from './scene.ts';

/** How many faults are tried. */
const most = 10;

/**
 * What happens to those who use locks, at the moments that matter: at work, while a write is on its way, and when they have got the lock.
 *
 * @returns lines as `readFault` takes them, those first that do most harm.
 */
export function faultsFor({ lock, path, workMs, isContended, timeoutMs }: Omit<ObservedWork, 'session'>): string[] {
  const [long, short] = [formatDuration(2 * timeoutMs), formatDuration(timeoutMs / 2)];
  const { doer, next } = roles;
  const taking = lock === undefined ? undefined : `when ${anybody} holds ${lock}`;
  const under = lock === undefined ? '' : ` under ${lock}`;
  const writing = path === undefined ? undefined : `when ${anybody} writes ${path}${under}`;
  // More digits would only look exact.
  const halfWay = formatDuration(Math.max(1, Number((workMs / 2).toPrecision(2))));
  const working = lock === undefined ? writing : `${halfWay} after ${anybody} holds ${lock}`;
  const all = [
    [working, `pause ${doer} for ${long}`],
    [working, `pause ${doer} for ${short}`],
    [working, `expire ${doer}`],
    [working, `cut ${doer} for ${long}`],
    [working, `kill server-1 for ${short}`],
    [writing, `pause ${doer} for ${long}`],
    [writing, `cut ${doer}`],
    [writing, `lose a reply to ${doer}`],
    [taking, `lose a reply to ${doer}`],
    [isContended ? (writing ?? working) : undefined, `pause ${next} for ${long}`],
    // For those who do less than that.
    [writing, `expire ${doer}`],
    [working, `cut ${doer}`],
    [taking, `pause ${doer} for ${long}`],
    [taking, `expire ${doer}`],
  ];
  const lines = all.flatMap(([moment, fault]) => (moment === undefined ? [] : [`${moment}: ${fault}`]));
  return [...new Set(lines)].slice(0, most);
}
