/** What the lock did for its clients when a request got no answer. A text doesn't ask for this, and not every library does it. */
import { type Step, stepsOf, topStateOf } from '../../../analysis/facts/steps.ts';
import { formatList } from '../../../text/sentence.ts';
import { textOf } from '../../../trace/fields.ts';
import type { Trace } from '../../../trace/record.ts';

const deeds = {
  release: 'retries a release that got no answer',
  znode: 'finds its own znode again after a lost connection',
} as const;

export type LockHelp = keyof typeof deeds;

export function lockHelpIn(trace: Trace): LockHelp[] {
  const found = new Set<LockHelp>();
  const retrying = new Set<string>();
  for (const step of stepsOf(trace)) {
    const { actor, from, to } = step;
    if (!from || !/\/lock(?:-|$)/.test(actor)) continue;
    if (/\.(?:finding|seeking)$/.test(from) && /\.(?:listing|recognising)$/.test(to)) found.add('znode');
    if (retrying.has(actor) && isRelease(step)) found.add('release');
    if (!['releasing', 'cleaning'].includes(topStateOf(to))) retrying.delete(actor);
    else if (from !== 'held' && isUnanswered(step)) retrying.add(actor);
  }
  return [...found];
}

const isDelete = ({ event }: Step): boolean => /(?:delete|leave)$/.test(textOf(event, 'id') ?? '');

/** ZooKeeper's clients see a lost connection, and those of other services a timer that runs out. */
function isUnanswered(step: Step): boolean {
  const { event, from } = step;
  return isDelete(step) ? event['error'] === 'ConnectionLoss' : from === 'releasing' && event.type.includes('after');
}

/** A retry that finds the lock gone has changed nothing. */
function isRelease(step: Step): boolean {
  return isDelete(step) ? step.event['error'] === null : step.event.type === 'released';
}

/** @param where such as `In this run`. */
export function describeLockHelp(help: readonly LockHelp[], where: string): string {
  return `${where}, the lock ${formatList(help.map((deed) => deeds[deed]))}; check that your library does too.`;
}
