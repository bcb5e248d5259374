/**
 * A bounded history of episodes of one kind.
 *
 * Whatever is left out lies within a gap, so the history is complete outside its gaps. Each gap keeps the last steps that
 * machines took in it, so their states are right when it ends. No entry is ever moved or made up.
 *
 * A failure and its surroundings are never left out, and neither is an episode that has yet to be judged.
 *
 * An excerpt keeps to the budget. The history itself holds more, so that it can trim in batches, and an entry costs the same
 * however many episodes are under way.
 */

import { periodOf, restingStateOf, slotOf, topStateOf, type Entry, type RecordedEpisode } from './entry.ts';
import { surroundingsOf, type KeptFailure } from './failures.ts';
import type { Landmarks } from './landmarks.ts';
import type { HostPeriod } from './host-period.ts';

interface TrimmedPeriod extends HostPeriod {
  lastSteps: Entry[];
}

export interface HistoryExcerpt {
  entries: Entry[];
  /** Steps from within the gaps. */
  lastSteps: Entry[];
  /** In order. The first may begin at -Infinity, and the last may end at Infinity. */
  gaps: HostPeriod[];
}

/** An episode that never ends, such as endless retries, loses its middle when it grows beyond this many entries. */
const longestEpisode = 300;
const keptOpening = 40;
/** How many machines without any kept entry are remembered because they aren't at rest, as an open breaker isn't. */
const mostLingering = 16;

interface HistorySettings {
  /** In entries. */
  budget: number;
  landmarks: Landmarks;
  /** Absent if the history has nothing that explains a failure. */
  failures?: (() => readonly KeptFailure[]) | undefined;
  /** The path of the lock whose history it is. */
  lock?: string;
  /** The end of an initial gap. */
  unknownUntilMs?: number | undefined;
}

export class BoundedHistory {
  /** Only the episodes that were over by this time may be forgotten. */
  judgedMs = Infinity;
  /** The time of the latest entry, or end of an episode. */
  lastMs = -Infinity;
  readonly #settings: HistorySettings;
  /** Oldest first. An episode without entries is in neither set. */
  readonly #running = new Set<RecordedEpisode>();
  readonly #finished = new Set<RecordedEpisode>();
  /** The next trim joins them. */
  #gaps: TrimmedPeriod[] = [];
  /** How many entries may still come before the next trim. */
  #room: number;

  constructor(settings: HistorySettings) {
    const { budget, unknownUntilMs } = settings;
    this.#settings = settings;
    this.#room = 2 * budget;
    if (unknownUntilMs !== undefined) this.#gaps = [{ fromMs: -Infinity, toMs: unknownUntilMs, lastSteps: [] }];
  }

  get isRunning(): boolean {
    return this.#running.size > 0;
  }

  begin(): RecordedEpisode {
    return { entries: [], isOver: false, isKept: true };
  }

  /** An episode that is over may still get entries, such as a reply that nobody waits for. */
  add(episode: RecordedEpisode, entry: Entry): void {
    episode.entries.push(entry);
    this.lastMs = Math.max(this.lastMs, entry.atMs);
    if (episode.isKept) (episode.isOver ? this.#finished : this.#running).add(episode);
    else this.#gaps.push(gapOver({ entries: [entry] }));
    if (episode.entries.length > longestEpisode) this.#shorten(episode);
    if (--this.#room < 0) this.#trim();
  }

  end(episode: RecordedEpisode): void {
    episode.isOver = true;
    this.lastMs = Math.max(this.lastMs, episode.endMs ?? -Infinity);
    if (this.#running.delete(episode)) this.#finished.add(episode);
  }

  /** @returns every episode that has yet to be judged to its end, whatever the budget. A dead holder's turn lasts as long as its znode. */
  unjudged(): RecordedEpisode[] {
    const isOpen = (episode: RecordedEpisode) => !episode.isOver || periodOf(episode).toMs > this.judgedMs;
    return [...this.#running, ...this.#finished].filter((each) => isOpen(each) || each.parts?.some(isOpen));
  }

  /**
   * @param failures those to keep with their surroundings, beside what the budget allows.
   * @param hasBudget false to leave out everything else.
   * @returns the episodes that weren't over before `fromMs`.
   */
  excerpt(fromMs: number, failures: readonly KeptFailure[] = [], hasBudget = true): HistoryExcerpt {
    const budget = hasBudget ? this.#settings.budget : 0;
    const own = this.#ownAmong(failures);
    const spared = surroundingsOf(own, [...this.#finished, ...this.#running], this.#settings.lock);
    const kept = new Set<RecordedEpisode>();
    const hidden: TrimmedPeriod[] = [];
    let size = 0;
    for (const episode of this.#running)
      if (size < budget || spared.has(episode)) {
        kept.add(episode);
        size += episode.entries.length;
      } else hidden.push({ ...gapOver(episode), toMs: Infinity });
    const leftOut = this.#surplus(Math.max(budget - size, budget / 2), spared);
    for (const episode of this.#finished)
      if (periodOf(episode).toMs < fromMs) leftOut.add(episode);
      else if (!leftOut.has(episode)) kept.add(episode);
    for (const { parts = [] } of kept) for (const part of parts) if (spared.has(part)) kept.add(part);
    const entries = [...kept].flatMap((episode) => episode.entries);
    const gaps = pruned(this.#joined([...this.#gaps, ...Array.from(leftOut, gapOver), ...hidden], own), entries);
    return { entries, lastSteps: gaps.flatMap(({ lastSteps }) => lastSteps), gaps };
  }

  /** A lock's history has nothing to say about the failures of another lock. */
  #ownAmong(failures: readonly KeptFailure[]): KeptFailure[] {
    const { lock } = this.#settings;
    return failures.filter(({ call, place }) => lock === undefined || call !== undefined || place === lock);
  }

  /** A turn keeps the steps at which its lock changed its belief, because a judge needs them. */
  #shorten(episode: RecordedEpisode): void {
    const { entries } = episode;
    const middle = entries.slice(keptOpening, longestEpisode / 2 + keptOpening);
    const beliefs = middle.filter((entry) => entry.place?.machine === 'lock' && entersState(entry));
    const needed = new Set([...lastStepsAmong(middle).slice(-keptOpening), ...beliefs.slice(-keptOpening)]);
    const spared = middle.filter((entry) => needed.has(entry));
    episode.entries = [...entries.slice(0, keptOpening), ...spared, ...entries.slice(keptOpening + middle.length)];
    this.#gaps.push(gapOver({ entries: middle }));
  }

  /** @returns the oldest finished episodes, without which those not spared fit the budget. Those at a landmark may fill half of it. */
  #surplus(budget: number, spared: ReadonlySet<RecordedEpisode>): Set<RecordedEpisode> {
    const others = [...this.#finished].filter((episode) => !spared.has(episode));
    const episodes = others
      .map((episode) => {
        const { fromMs, toMs } = periodOf(episode);
        return { episode, toMs, isAtLandmark: this.#settings.landmarks.isNear(fromMs, toMs) };
      })
      .sort((a, b) => a.toMs - b.toMs);
    let size = sizeOf(others);
    let atLandmarks = sizeOf(episodes.flatMap(({ episode, isAtLandmark }) => (isAtLandmark ? episode : [])));
    const surplus = new Set<RecordedEpisode>();
    for (const { episode, isAtLandmark } of episodes) {
      if (size <= budget) break;
      if (isAtLandmark && atLandmarks <= budget / 2) continue;
      if (isAtLandmark) atLandmarks -= episode.entries.length;
      size -= episode.entries.length;
      surplus.add(episode);
    }
    return surplus;
  }

  /** Its cost grows with what is kept, and so does the time until the next one. */
  #trim(): void {
    const { budget, lock } = this.#settings;
    const failures = this.#ownAmong(this.#settings.failures?.() ?? []);
    const spared = surroundingsOf(failures, [...this.#finished, ...this.#running], lock);
    for (const episode of this.#surplus(budget, spared)) {
      const gap = gapOver(episode);
      if (gap.toMs > this.judgedMs) continue;
      episode.isKept = false;
      this.#finished.delete(episode);
      this.#gaps.push(gap);
    }
    const kept = [...this.#running, ...this.#finished].flatMap(({ entries }) => entries);
    this.#gaps = pruned(this.#joined(this.#gaps, failures), kept);
    this.#room = Math.max(budget, kept.length);
  }

  /** Joins the gaps that neither a landmark nor an end of a failure separates, which bounds their number. */
  #joined(gaps: readonly TrimmedPeriod[], failures: readonly KeptFailure[]): TrimmedPeriod[] {
    const ends = failures.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
    const joined: TrimmedPeriod[] = [];
    for (const { fromMs, toMs, lastSteps } of gaps.toSorted((a, b) => (a.fromMs < b.fromMs ? -1 : 1))) {
      const last = joined.at(-1);
      const lastMs = last?.toMs ?? -Infinity;
      const isApart =
        this.#settings.landmarks.isBetween(lastMs, fromMs) || ends.some((atMs) => lastMs < atMs && atMs < fromMs);
      if (last && !isApart) {
        last.toMs = Math.max(last.toMs, toMs);
        for (const step of lastSteps) last.lastSteps.push(step);
      } else joined.push({ fromMs: isApart ? fromMs : -Infinity, toMs, lastSteps: [...lastSteps] });
    }
    return joined.map((gap) => ({ ...gap, lastSteps: lastStepsAmong(gap.lastSteps) }));
  }
}

function entersState({ body }: Entry): boolean {
  return body.kind === 'step' && (body.from === null || topStateOf(body.from) !== topStateOf(body.to));
}

function sizeOf(episodes: Iterable<RecordedEpisode>): number {
  let size = 0;
  for (const { entries } of episodes) size += entries.length;
  return size;
}

/** A session needs no last step, because every entry that concerns it brings its whole history along. */
function gapOver(stretch: Pick<RecordedEpisode, 'entries' | 'endMs'>): TrimmedPeriod {
  return {
    ...periodOf(stretch),
    lastSteps: stretch.entries.filter(({ place, body }) => place?.machine !== 'session' && body.kind === 'step'),
  };
}

/** @returns each machine's last step, and the step at which it entered its last state, in order. */
function lastStepsAmong(entries: readonly Entry[]): Entry[] {
  const last: Entry[] = [];
  /** By slot: whether the step that entered the state has been found too. */
  const isFound = new Map<string, boolean>();
  for (const entry of entries.toSorted((a, b) => b.id - a.id)) {
    const { place, body } = entry;
    if (!place || body.kind !== 'step' || entry === last.at(-1)) continue;
    const slot = slotOf(place);
    const wasFound = isFound.get(slot);
    if (wasFound) continue;
    const enters = entersState(entry);
    if (enters || wasFound === undefined) last.push(entry);
    isFound.set(slot, enters);
  }
  return last.reverse();
}

/** Forgets the machines that have no kept entry, apart from the latest few that aren't at rest at the end of a gap. */
function pruned(gaps: readonly TrimmedPeriod[], kept: readonly Entry[]): TrimmedPeriod[] {
  const places = new Set(kept.flatMap(({ place }) => place ?? []));
  const wanted = new Set(Array.from(places, slotOf));
  const lingering = new Set<string>();
  for (const { toMs, lastSteps } of gaps)
    for (const [slot, { place, body }] of new Map(lastSteps.map((step) => [slotOf(step.place!), step]))) {
      const isResting = body.kind === 'step' && topStateOf(body.to) === restingStateOf(place!.machine);
      if (isResting || wanted.has(slot) || (place!.process.end?.atMs ?? Infinity) < toMs) continue;
      lingering.delete(slot);
      lingering.add(slot);
    }
  for (const slot of [...lingering].slice(-mostLingering)) wanted.add(slot);
  return gaps.map((gap) => ({ ...gap, lastSteps: gap.lastSteps.filter(({ place }) => wanted.has(slotOf(place!))) }));
}
