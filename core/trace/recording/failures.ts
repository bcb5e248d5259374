/** The failures of one kind that are kept for good, and the episodes that are kept with them. */

import { periodOf, slotOf, type RecordedEpisode } from './entry.ts';
import type { HostPeriod } from './host-period.ts';

export interface KeptFailure extends HostPeriod {
  /** A failure that is reported again, because it has gone on, has the same id. */
  id: string;
  /** The lock's path, or the participant that made the call. */
  place: string;
  /** Absent if the failure is a lock's. */
  call?: RecordedEpisode;
  /** Whether the lock had too many holders, which is worse than a false belief alone. */
  isOverLimit?: boolean;
}

function isWorse(a: KeptFailure, b: KeptFailure): boolean {
  return a.isOverLimit === b.isOverLimit ? a.toMs - a.fromMs > b.toMs - b.fromMs : a.isOverLimit === true;
}

/** When there are too many, it keeps the first at each place, the latest, and the worst of the rest. */
export class Failures {
  readonly #most: number;
  #all: KeptFailure[];

  constructor(most: number, all: readonly KeptFailure[] = []) {
    this.#most = most;
    this.#all = [...all];
  }

  /** In the order in which they were found. */
  get all(): readonly KeptFailure[] {
    return this.#all;
  }

  copy(): Failures {
    return new Failures(this.#most, this.#all);
  }

  add(failure: KeptFailure): void {
    const known = this.#all.find(({ id }) => id === failure.id);
    if (known) {
      const period = { fromMs: Math.min(known.fromMs, failure.fromMs), toMs: Math.max(known.toMs, failure.toMs) };
      this.#all[this.#all.indexOf(known)] = { ...(known.isOverLimit ? known : failure), ...period };
      return;
    }
    if (this.#all.length === this.#most) this.#dropMildest();
    this.#all.push(failure);
  }

  #dropMildest(): void {
    const places = new Set<string>();
    let mildest: KeptFailure | undefined;
    for (const failure of this.#all)
      if (!places.has(failure.place) && places.size < this.#most / 2) places.add(failure.place);
      else if (!mildest || !isWorse(failure, mildest)) mildest = failure;
    this.#all = this.#all.filter((failure) => failure !== mildest);
  }
}

/** In entries, beside those that make up the failure itself: some 15 turns around a lock's failure, and otherwise a few calls or turns. */
const allowances = { turnsAtLock: 400, other: 60 };
/** What happened longer before or after a failure doesn't explain it. */
const reachMs = 10_000;
const mostHolders = 200;

interface Dated extends HostPeriod {
  episode: RecordedEpisode;
}

/**
 * A failure at a busy lock may last for thousands of turns, so its surroundings are what lies nearest to its two ends.
 *
 * @param lock the path of the lock whose episodes these are, or undefined if they are calls.
 * @returns the episodes that make up the failures or surround them.
 */
export function surroundingsOf(
  failures: readonly KeptFailure[],
  episodes: Iterable<RecordedEpisode>,
  lock: string | undefined,
): Set<RecordedEpisode> {
  const chosen = new Set<RecordedEpisode>();
  if (failures.length === 0) return chosen;
  const dated = Array.from(episodes, (episode): Dated => {
    const { fromMs, toMs } = periodOf(episode);
    return { episode, fromMs, toMs: episode.isOver ? toMs : Infinity };
  });
  for (const failure of failures) {
    const isAtLock = lock !== undefined && !failure.call;
    const near = dated.filter(({ fromMs, toMs }) => fromMs < failure.toMs + reachMs && toMs > failure.fromMs - reachMs);
    if (failure.call && lock === undefined) chosen.add(failure.call);
    for (const turn of isAtLock ? firstTurnsOfHolders(near, failure) : []) chosen.add(turn);
    const distanceOf = ({ fromMs, toMs }: Dated): number =>
      Math.min(
        Math.max(fromMs - failure.fromMs, failure.fromMs - toMs, 0),
        Math.max(fromMs - failure.toMs, failure.toMs - toMs, 0),
      );
    let left = isAtLock ? allowances.turnsAtLock : allowances.other;
    for (const { episode } of near.sort((a, b) => distanceOf(a) - distanceOf(b))) {
      if (left <= 0) break;
      chosen.add(episode);
      left -= episode.entries.length;
    }
  }
  for (const { parts = [] } of chosen) for (const part of parts) chosen.add(part);
  return chosen;
}

/** @returns a turn for each machine that held the lock during a period, so that a judge can still name them all. */
function firstTurnsOfHolders(episodes: readonly Dated[], period: HostPeriod): RecordedEpisode[] {
  const holds = episodes.flatMap(({ episode, toMs }) => {
    const steps = episode.entries.filter(({ place }) => place?.machine === 'lock');
    const last = steps.findLastIndex(({ body }) => body.kind === 'step' && body.to.startsWith('held'));
    const first = steps.find(({ body }) => body.kind === 'step' && body.to.startsWith('held'));
    const isDuring = first && first.atMs <= period.toMs && (steps[last + 1]?.atMs ?? toMs) >= period.fromMs;
    return isDuring ? { episode, atMs: first.atMs, slot: slotOf(first.place!) } : [];
  });
  const bySlot = new Map<string, RecordedEpisode>();
  for (const { slot, episode } of holds.sort((a, b) => a.atMs - b.atMs))
    if (!bySlot.has(slot) && bySlot.size < mostHolders) bySlot.set(slot, episode);
  return [...bySlot.values()];
}
