/**
 * A bounded history of episodes of one kind.
 *
 * Whatever is left out lies within a gap, so the history is complete outside its gaps. Each gap keeps the last steps that
 * machines took in it, so their states are right when it ends. No entry is ever moved or made up.
 */

import { restingStateOf, slotOf, topStateOf, type Entry, type RecordedEpisode } from './entry.ts';
import type { Landmarks } from './landmarks.ts';
import type { HostPeriod } from './host-period.ts';

interface TrimmedPeriod extends HostPeriod {
  lastSteps: Entry[];
}

type Stretch = Pick<RecordedEpisode, 'entries' | 'endMs'>;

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
/** Trimming goes this far below the budget, so that it runs seldom. */
const slack = 0.15;
/** How many machines without any kept entry are remembered because they aren't at rest, as an open breaker isn't. */
const mostLingering = 16;

export class BoundedHistory {
  readonly #budget: number;
  readonly #landmarks: Landmarks;
  readonly #kept = new Set<RecordedEpisode>();
  /** Episodes that were left out before their end, because too many ran at once. */
  readonly #hidden = new Set<RecordedEpisode>();
  #gaps: TrimmedPeriod[] = [];
  #size = 0;
  #trimsAt: number;

  /** @param budget in entries. @param unknownUntilMs the end of an initial gap. */
  constructor(budget: number, landmarks: Landmarks, unknownUntilMs?: number) {
    this.#budget = budget;
    this.#trimsAt = budget;
    this.#landmarks = landmarks;
    if (unknownUntilMs !== undefined) this.#gaps = [{ fromMs: -Infinity, toMs: unknownUntilMs, lastSteps: [] }];
  }

  begin(): RecordedEpisode {
    return { entries: [], isOver: false, isKept: true };
  }

  /** An episode that is over may still get entries, such as a reply that nobody waits for. */
  add(episode: RecordedEpisode, entry: Entry): void {
    episode.entries.push(entry);
    if (episode.isKept) {
      this.#kept.add(episode);
      this.#size++;
    } else if (episode.isOver) this.#leaveOut([{ entries: [entry] }]);
    if (episode.entries.length > longestEpisode) this.#shorten(episode);
    if (this.#size > this.#trimsAt) this.#trim();
  }

  end(episode: RecordedEpisode): void {
    episode.isOver = true;
    if (this.#hidden.delete(episode)) this.#leaveOut([episode]);
  }

  /** @returns the episodes that weren't over before `fromMs`. */
  excerpt(fromMs: number): HistoryExcerpt {
    const episodes = [...this.#kept];
    const isEarly = (episode: RecordedEpisode) => episode.isOver && periodOf(episode).toMs < fromMs;
    const entries = episodes.filter((episode) => !isEarly(episode)).flatMap(({ entries }) => entries);
    const early = episodes.filter(isEarly).map(gapOver);
    const hidden = [...this.#hidden].map((episode) => ({ ...gapOver(episode), toMs: Infinity }));
    const gaps = pruned(this.#joined([...this.#gaps, ...early, ...hidden]), entries);
    return { entries, lastSteps: gaps.flatMap(({ lastSteps }) => lastSteps), gaps };
  }

  #shorten(episode: RecordedEpisode): void {
    const { entries } = episode;
    const middle = entries.slice(keptOpening, longestEpisode / 2 + keptOpening);
    const spared = lastStepsAmong(middle).slice(-keptOpening);
    episode.entries = [...entries.slice(0, keptOpening), ...spared, ...entries.slice(keptOpening + middle.length)];
    if (episode.isKept) this.#size -= middle.length - spared.length;
    this.#leaveOut([{ entries: middle }]);
  }

  /** Leaves out the oldest episodes. Those at a landmark may fill half of the budget. */
  #trim(): void {
    const goal = this.#budget * (1 - slack);
    const episodes = Array.from(this.#kept, (episode) => {
      const { fromMs, toMs } = periodOf(episode);
      return { episode, toMs, isAtLandmark: this.#landmarks.isNear(fromMs, toMs) };
    }).sort((a, b) => a.toMs - b.toMs);
    const finished = episodes.filter(({ episode }) => episode.isOver);
    let atLandmarks = finished.reduce((sum, each) => sum + (each.isAtLandmark ? each.episode.entries.length : 0), 0);
    const leftOut: RecordedEpisode[] = [];
    for (const { episode, isAtLandmark } of finished) {
      if (this.#size <= goal) break;
      if (isAtLandmark && atLandmarks <= this.#budget / 2) continue;
      if (isAtLandmark) atLandmarks -= episode.entries.length;
      this.#remove(episode);
      leftOut.push(episode);
    }
    for (const { episode } of episodes.toReversed()) {
      if (this.#size <= this.#budget * 1.5) break;
      if (episode.isOver) continue;
      this.#remove(episode);
      this.#hidden.add(episode);
    }
    this.#leaveOut(leftOut);
    this.#gaps = pruned(
      this.#gaps,
      [...this.#kept].flatMap(({ entries }) => entries),
    );
    this.#trimsAt = Math.max(this.#budget, this.#size + this.#budget * slack);
  }

  #remove(episode: RecordedEpisode): void {
    episode.isKept = false;
    this.#kept.delete(episode);
    this.#size -= episode.entries.length;
  }

  #leaveOut(stretches: readonly Stretch[]): void {
    this.#gaps = this.#joined([...this.#gaps, ...stretches.map(gapOver)]);
  }

  /** Joins the gaps that no landmark separates, which bounds their number. A gap only ever grows. */
  #joined(gaps: readonly TrimmedPeriod[]): TrimmedPeriod[] {
    const joined: TrimmedPeriod[] = [];
    for (const { fromMs, toMs, lastSteps } of gaps.toSorted((a, b) => (a.fromMs < b.fromMs ? -1 : 1))) {
      const last = joined.at(-1);
      const isApart = this.#landmarks.isBetween(last?.toMs ?? -Infinity, fromMs);
      if (last && !isApart) {
        last.toMs = Math.max(last.toMs, toMs);
        last.lastSteps.push(...lastSteps);
      } else joined.push({ fromMs: isApart ? fromMs : -Infinity, toMs, lastSteps: [...lastSteps] });
    }
    return joined.map((gap) => ({ ...gap, lastSteps: lastStepsAmong(gap.lastSteps) }));
  }
}

function periodOf({ entries, endMs = -Infinity }: Stretch): HostPeriod {
  const period = { fromMs: Infinity, toMs: endMs };
  for (const { atMs } of entries) {
    period.fromMs = Math.min(period.fromMs, atMs);
    period.toMs = Math.max(period.toMs, atMs);
  }
  return period;
}

/** A session needs no last step, because every entry that concerns it brings its whole history along. */
function gapOver(stretch: Stretch): TrimmedPeriod {
  return { ...periodOf(stretch), lastSteps: stretch.entries.filter(({ place }) => place?.machine !== 'session') };
}

/** @returns each machine's last step, and the step at which it entered its last state, in order. */
function lastStepsAmong(entries: readonly Entry[]): Entry[] {
  const last = new Map<string, Entry>();
  for (const entry of entries.toSorted((a, b) => a.id - b.id)) {
    const { place, body } = entry;
    if (!place || body.kind !== 'step') continue;
    const slot = slotOf(place);
    last.set(slot, entry);
    if (body.from === null || topStateOf(body.from) !== topStateOf(body.to)) last.set(`${slot} entered`, entry);
  }
  return [...new Set(last.values())].sort((a, b) => a.id - b.id);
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
