/** Gives each beat its source of runs. This is the only place where the page tells a primer's run from a lesson's. */
import type { PosterBeat } from '../../../lessons/kit/source/open/poster-beat.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import type { Beat, StagedBeat, Story } from '../../../lessons/kit/story/story.ts';
import { createAnswer } from '../../player/answer.svelte.ts';
import { BeatPlayer } from '../../player/beat-player.svelte.ts';
import type { BeatSource } from '../../player/beat-source.ts';
import { Experiment, type ExperimentMemory } from '../../player/experiment.ts';
import { experimentStatus } from '../../player/experiment-status.ts';
import { openStatus } from '../../player/open-status.ts';
import type { TakeSource } from '../../run/takes.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';

export type PageStory = Story<Beat | PosterBeat>;
export type PlayedBeat = StagedBeat | PosterBeat;

/** How the reader has come to a beat. */
export interface BeatVisit {
  at: number;
  /** What follows the `?` in the address. */
  query?: string | undefined;
  /** By a link or by going back, so nothing should move yet. */
  isAtRest: boolean;
  /** From the bookmark of their last visit. */
  memory?: unknown;
}

const primers = import.meta.glob<Primer>('../../../lessons/*/primer.ts', { import: 'default' });

export function isPlayed(beat: Beat | PosterBeat): beat is PlayedBeat {
  return beat.kind === 'live' || 'script' in beat;
}

/** @returns a player that has yet to load its source. */
export function playerFor(story: PageStory, beat: PlayedBeat): BeatPlayer {
  if (beat.kind === 'live') return new BeatPlayer(openStatus(beat), beat.ask && createAnswer(beat.ask));
  const question = beat.kind === 'ask' ? createAnswer({ choices: beat.choices }, story) : undefined;
  return new BeatPlayer(experimentStatus(beat), question);
}

export function sourceFor(
  lesson: string,
  beat: PlayedBeat,
  visit: BeatVisit,
  takes: TakeSource,
): BeatSource | Promise<BeatSource> {
  const { isAtRest, memory, query } = visit;
  if (beat.kind !== 'live')
    return new Experiment(beat, { lesson, takes, isAtRest, query, memory: memory as ExperimentMemory | undefined });
  return openPrimerBeat(lesson, beat, visit);
}

/** Requesting the simulator, loading it, starting the run and drawing it are each enough for one task on a phone. */
async function openPrimerBeat(id: string, beat: PosterBeat, visit: BeatVisit): Promise<BeatSource> {
  await yieldToInput();
  const loading = [import('../../player/open-beat.ts'), primers[`../../../lessons/${id}/primer.ts`]!()] as const;
  const [{ openBeat }, primer] = await Promise.all(loading);
  await yieldToInput();
  const source = await openBeat(primer, beat, visit);
  await yieldToInput();
  return source;
}

/** Simulates what the reader is likely to ask for next. A failure is reported if they do. */
export async function prefetchTakes(
  beats: PageStory['beats'],
  takes: TakeSource,
  isWanted: () => boolean,
): Promise<void> {
  for (const { script } of beats.filter((beat) => 'script' in beat))
    for (const pick of [{}, ...script.options.map(({ id }) => ({ option: id }))])
      if (isWanted()) await takes(script, pick).catch(() => undefined);
}
