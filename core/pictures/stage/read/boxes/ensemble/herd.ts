/** What each worker of a task pool waits for, and what wakes it. */

import { killed } from '../../../../../analysis/facts/faults.ts';
import { isInState, type Step } from '../../../../../analysis/facts/steps.ts';
import type { HerdPhase, HerdWorker, StageHerd } from '../../../herd.ts';
import type { StateOf } from '../../../../../machines/catalogue.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { parentOf } from '../../../../../zk/paths.ts';
import type { Cast } from '../../cast.ts';
import { emits, inputOf } from '../../actors.ts';
import { openTrack, put, trackOf } from '../../open-tracks.ts';
import { treeOf } from './tree.ts';

const phasesByState: Readonly<Record<string, HerdPhase>> = {
  working: 'busy',
  seeking: 'asking',
  sleeping: 'asleep',
  watching: 'watching',
  queueing: 'queued',
} satisfies Partial<Record<StateOf<'taskSeeker'>, HerdPhase>>;

export function herdOf(feed: Feed, cast: Cast, members: readonly string[]): StageHerd {
  const workers = members.map((who, member) => workerOf(feed, who, member));
  const linePath = inputOf(cast.actors, 'lock')?.path;
  let line: number[] = [];
  treeOf(feed, cast).forEach((event) => {
    const member = members.indexOf(event.life.owner ?? '');
    if (member < 0 || parentOf(event.path) !== linePath) return;
    line = event.life.to ? line.filter((other) => other !== member) : [...line, member];
    for (const [place, behind] of line.slice(1).entries()) put(workers[behind]!.ahead, event, line[place]!);
  });
  return { linesUp: linePath !== undefined, workers };
}

/** A worker that starts to look for a task forgets its last claim. */
function claimIn(step: Step): 'won' | 'lost' | null | undefined {
  if (emits(step, 'claimed')) return 'won';
  if (emits(step, 'missed')) return 'lost';
  return isInState(step.to, 'seeking') && !isInState(step.from ?? '', 'seeking') ? null : undefined;
}

function workerOf(feed: Feed, who: string, member: number): HerdWorker {
  const steps = feed.steps(`${who}/worker`);
  const phaseIn = (state: string | null) => phasesByState[state?.split('.')[0] ?? ''];
  const worker: HerdWorker = {
    member,
    phase: trackOf(feed, steps, ({ to }) => phaseIn(to)),
    wakeUps: openTrack(feed),
    claim: trackOf(feed, steps, claimIn),
    ahead: openTrack(feed),
  };
  feed.records('fault').forEach((record) => {
    if (killed(record) === who) put(worker.phase, record, 'dead');
  });
  steps.forEach(({ atMs, seq, from, to }) => {
    const before = phaseIn(from);
    // The first in line gets the lock without waiting for anybody.
    const hasWaited = before === 'watching' || (before === 'queued' && worker.ahead.length > 0);
    if (hasWaited && isInState(to, 'seeking')) worker.wakeUps.push([atMs, seq, before]);
  });
  return worker;
}
