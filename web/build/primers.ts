import { readFileSync } from 'node:fs';
import { streams } from '../../core/simulator/sim/server/streams.ts';
import type { ChartGraph } from '../../core/pictures/statechart/chart.ts';
import type { MachineMove } from '../../core/pictures/stage/stage.ts';
import { planStage } from '../../core/pictures/stage/paint/plan.ts';
import { stepOf, storyAfter } from '../../lessons/extras/path.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { playAtRandom, playGoals } from '../../lessons/kit/source/open/show-me.ts';
import { statusOf } from '../../lessons/kit/source/open/status.ts';
import { type LiveBeat, type LiveStory, liveStoryOf } from '../../lessons/kit/story/live-beats.ts';
import { liveColumnOf } from '../../lessons/kit/story/live-column.ts';
import { storyBeats } from '../../core/node/views/package-data.ts';
import { areaOf } from '../../core/pictures/stage/paint/areas.ts';
import type { NamedControl, PosterBeat, PrimerData } from '../../lessons/kit/source/open/poster-beat.ts';
import { foreseenChart, withSharedLayouts } from './charts/foreseen-chart.ts';
import { cached } from './generator/cache.ts';
import { resultOf, type Search } from './searches/saved.ts';
import type { Beat, Story } from '../../lessons/kit/story/story.ts';
import { posterSizes } from './stage-poster.ts';
import { storyHtml, withoutLinks } from './stories.ts';

const storyFile = (root: string, { id }: Primer): string => `${root}/lessons/${id}/story.md`;
const inlineHtml = (markdown: string): string => storyHtml(markdown, 'inline');

/** @param html renders a line of Markdown. @throws {RangeError} when the text doesn't fit the primer. */
export function readPrimer(root: string, primer: Primer, html = inlineHtml): LiveStory {
  return liveStoryOf(primer, readFileSync(storyFile(root, primer), 'utf8'), { html });
}

/** @returns the beats that play. The ending isn't one. */
export function readBeats(root: string, primer: Primer): LiveBeat[] {
  return readPrimer(root, primer).beats;
}

/** @returns what an embedded primer needs. */
export function primerData(root: string, primer: Primer): PrimerData {
  const { id, title, question } = primer;
  return { id, title, question, beats: posterBeats(primer, storyBeats(primer, storyFile(root, primer), inlineHtml)) };
}

/** @returns the primer that opens this lesson's chapter. */
export function primerBefore(lesson: string): Pick<Primer, 'id' | 'title'> | undefined {
  const { primer } = stepOf(lesson).chapter;
  return primer && { id: primer.id, title: primer.title };
}

const shownPlays = new WeakMap<LiveBeat, BeatPlay>();

/** @returns a beat at the end of its “Show me”. Its reply and its still share the play, so callers must not advance it. */
export function shownPlay(primer: Primer, beat: LiveBeat): BeatPlay {
  if (!shownPlays.has(beat)) shownPlays.set(beat, playShowMe(primer, beat));
  return shownPlays.get(beat)!;
}

function playShowMe(primer: Primer, beat: LiveBeat): BeatPlay {
  const play = new BeatPlay(primer, beat);
  playGoals(play);
  return play;
}

/** @param form `markdown` leaves the text as Markdown, without links into the site. */
export function primerStory(
  root: string,
  primer: Primer,
  form: 'html' | 'markdown' = 'html',
): Story<Beat | PosterBeat> {
  const html: typeof storyHtml = form === 'html' ? storyHtml : withoutLinks;
  const { id, title, question } = primer;
  const markdown = readFileSync(storyFile(root, primer), 'utf8');
  const { beats, ending, code } = readPrimer(root, primer, (text) => html(text, 'inline'));
  return {
    id,
    title,
    question,
    ...cached(['column', id, form, markdown], undefined, () => liveColumnOf(primer, markdown, html)),
    path: stepOf(id).chapter.name,
    beats: [...posterBeats(primer, beats), ending],
    snippets: code ? [{ library: 'JavaScript', title: 'The code', ranWith: '', html: '', code }] : [],
    next: storyAfter(id),
  };
}

function posterBeats(primer: Primer, beats: readonly LiveBeat[]): PosterBeat[] {
  return withSharedLayouts(
    beats.map((beat) => cached(['primer', primer.id, beat], undefined, () => posterBeat(primer, beat))),
  );
}

function posterBeat(primer: Primer, beat: LiveBeat): PosterBeat {
  const play = new BeatPlay(primer, beat);
  const search = chartSearch(play);
  return {
    ...beat,
    controls: controlsBySide(play),
    status: statusOf(play),
    kind: 'live',
    chart: search && resultOf(search),
    foldsChart: play.setup.foldsChart ?? false,
  };
}

function controlsBySide({ primer, setup, stage }: BeatPlay): NamedControl[][] {
  const plan = planStage(stage, posterSizes.wide);
  const sides: NamedControl[][] = [[], [], []];
  for (const id of setup.controls) {
    const control = primer.controls[id]!;
    const { x = 0, width = 0 } = areaOf(control, stage, plan) ?? {};
    sides[Math.floor((3 * (x + width / 2)) / plan.width)]!.push({ ...control, id });
  }
  return sides;
}

/** The chart has the transitions that the beat's controls can cause, as found by playing it. */
export function chartSearch(play: BeatPlay): Search<ChartGraph> | undefined {
  const { primer, beat, setup, scenario } = play;
  if (setup.chart === undefined) return undefined;
  const actors = Object.values(scenario.actors).filter(({ machine }) => machine.id === setup.chart);
  if (!actors[0]) throw new RangeError(`lessons/${primer.id}/primer.ts: "${beat.id}" has no machine "${setup.chart}"`);
  const { machine } = actors[0];
  return {
    name: `chart ${primer.id}/${beat.id}`,
    inputs: () => [foreseenChart(machine, []), setup, setup.controls.map((id) => primer.controls[id])],
    // Each member of a crowd is a sample of its own.
    run: () => foreseenChart(machine, sampleMoves(play, actors.length > 10 ? 1 : 8)),
  };
}

function sampleMoves({ primer, beat, setup }: BeatPlay, randomPlays: number): MachineMove[] {
  const plays = Array.from({ length: randomPlays }, (_, seed) => {
    const play = seed % 2 === 0 ? new BeatPlay(primer, beat) : playShowMe(primer, beat);
    playAtRandom(play, 60_000, streams(seed)('reader'));
    return play;
  });
  // Chance rarely ends a fault between two timeouts, so each is also tried alone, for longer and longer.
  const faults = setup.controls
    .filter((id) => primer.controls[id]!.is === 'fault')
    .map((control) => {
      const play = new BeatPlay(primer, beat);
      for (const waitMs of [4000, 6000, 8000, 10_000, 16_000].flatMap((faultMs) => [10_000, faultMs])) {
        play.seek(play.nowMs + waitMs);
        play.press({ control });
      }
      return play;
    });
  const machines = [shownPlay(primer, beat), ...faults, ...plays].flatMap(({ stage }) => stage.machines ?? []);
  return machines.flatMap(({ id, moves }) => (id === setup.chart ? moves : []));
}
