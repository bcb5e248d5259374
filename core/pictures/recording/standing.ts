/** Where a recorded process stands at each moment. Its card, its lane and its lifeline all show this. */
import { unexplainedIn } from '../../analysis/facts/gate/account.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import { gapsFor } from '../../analysis/facts/recording/gaps.ts';
import type { ZnodePeriod } from '../../analysis/facts/recording/lock.ts';
import { finishOf, type RecordPlace } from '../../analysis/facts/recording/periods.ts';
import type { LockBelief, RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { type Track, valueAt } from '../stage/track.ts';
import { activeOf, computed } from './tracks.ts';

export interface Standing {
  condition: 'running' | 'frozen' | 'killed' | 'exited';
  /** Its records about the lock are missing. */
  isUnrecorded: boolean;
  /** The weightiest belief of its lock machines. */
  belief: LockBelief | undefined;
  /** It believes that it holds the lock, but the server has deleted its znode. */
  isFalse: boolean;
  /** It is one of too many that claim the lock, and nothing shows which of them is wrong. */
  isContested: boolean;
  /** The state of its newest session. */
  session: string | undefined;
}

const byWeight: readonly LockBelief[] = [
  'holding',
  'doubting',
  'waiting',
  'asking',
  'releasing',
  'leaving',
  'lost',
  'failed',
];

export function standingsOf(facts: RecordingFacts, process: RecordedProcess): Track<Standing> {
  const { account } = facts;
  const { name, machines } = process;
  const sources = {
    beliefs: activeOf(process.beliefs),
    freezes: activeOf(process.freezes),
    absences: activeOf(process.absences),
    gaps: activeOf(gapsFor(process.gaps, usesLock(process) ? 'lock' : 'all')),
    falseBeliefs: activeOf(account.falseBeliefs.filter(({ who }) => who === name)),
    overlaps: activeOf(unexplainedIn(account).filter(({ beliefs }) => beliefs.some(({ who }) => who === name))),
    sessions: activeOf(machines.flatMap(({ machine, periods }) => (machine === 'session' ? periods : []))),
  };
  return computed(facts.start, Object.values(sources), (now): Standing => {
    const has = (track: Track<readonly unknown[]>): boolean => (valueAt(track, now)?.length ?? 0) > 0;
    const beliefs = valueAt(sources.beliefs, now) ?? [];
    const sessions = valueAt(sources.sessions, now) ?? [];
    const belief = byWeight.find((state) => beliefs.some((own) => own.state === state));
    // A lock that was lost or never won stays in that state, which says nothing once the process has asked again.
    const isOld = (belief === 'lost' || belief === 'failed') && !isLatest(process, beliefs.at(-1)!.fromSeq, now.seq);
    return {
      condition: valueAt(sources.absences, now)?.[0]?.how ?? (has(sources.freezes) ? 'frozen' : 'running'),
      isUnrecorded: has(sources.gaps),
      belief: isOld ? undefined : belief,
      isFalse: has(sources.falseBeliefs),
      isContested: has(sources.overlaps),
      session: (sessions.findLast(({ state }) => state !== 'closed' && state !== 'expired') ?? sessions.at(-1))?.state,
    };
  });
}

function isLatest({ beliefs }: RecordedProcess, sinceSeq: number, nowSeq: number): boolean {
  return !beliefs.some(({ fromSeq }) => fromSeq > sinceSeq && fromSeq <= nowSeq);
}

/** A znode outlives its release if the server never gets the request. @returns from when on its owner has no more use for it. */
export function letGoOf(
  { processes }: RecordingFacts,
  { who, path, fromSeq, toSeq }: ZnodePeriod,
): RecordPlace | undefined {
  const release = processes
    .find(({ name }) => name === who)
    ?.beliefs.find(
      (own) =>
        own.znode === path &&
        (own.state === 'releasing' || own.state === 'leaving') &&
        !own.isTornTo &&
        own.toSeq > fromSeq &&
        own.toSeq < toSeq,
    );
  return release && finishOf(release);
}

export function runsMachine({ machines }: RecordedProcess, id: string): boolean {
  return machines.some(({ machine }) => machine === id);
}

export function usesLock(process: RecordedProcess): boolean {
  return runsMachine(process, 'lock');
}
