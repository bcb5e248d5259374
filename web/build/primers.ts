import { readFileSync } from 'node:fs';
import { streams } from '../../core/sim/server/streams.ts';
import type { ChartGraph } from '../../core/frame/chart/chart.ts';
import type { MachineMove } from '../../core/frame/stage/stage.ts';
import { planStage } from '../../core/frame/stage/plan.ts';
import { lessons } from '../../lessons/index.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { playAtRandom, playGoals } from '../../lessons/kit/source/open/show-me.ts';
import { statusOf } from '../../lessons/kit/source/open/status.ts';
import { posterPlay, stillOf } from '../../lessons/kit/source/open/still.ts';
import { liveBeatsIn, type LiveBeat } from '../../lessons/kit/story/live-beats.ts';
import { primers } from '../../lessons/primers.ts';
import { embeddedJson, type PageParts, trusted } from '../html.ts';
import { areaOf } from '../player/areas.ts';
import type { NamedControl, PosterBeat, PrimerData } from '../../lessons/kit/source/open/poster-beat.ts';
import { foreseenChart, withSharedLayouts } from './charts/foreseen-chart.ts';
import { cached } from './generator/cache.ts';
import { headTags, previewSvg } from './previews/link-previews.ts';
import { rasterize } from './previews/rasterize.ts';
import { resultOf, type Search } from './searches/saved.ts';
import type { Beat, Story } from '../../lessons/kit/story/story.ts';
import { posterSizes, stagePoster } from './stage-poster.ts';
import { storyHtml } from './stories.ts';
import { type Targets, targetsFor } from './target.ts';

/** Each primer's page and link preview. @param root the repository. */
export function primerTargets(root: string): Targets {
  const cards = primers.map(({ id, title, question }) => ({ id, title, question }));
  const pages = targetsFor(primers, (primer) => ({
    [`${primer.id}.html`]: { kind: 'page', make: () => primerPage(primer, primerData(root, primer)) },
    [`${primer.id}.png`]: { kind: 'file', make: () => rasterize(root, primerPreview(root, primer)) },
  }));
  return {
    ...pages,
    'zootrope:primers': { kind: 'module', make: () => `export const cards = ${JSON.stringify(cards)};` },
  };
}

/** @param html renders a line of Markdown. @throws {RangeError} when the text doesn't fit the primer. */
export function readBeats(
  root: string,
  primer: Primer,
  html = (text: string) => storyHtml(text, 'inline'),
): LiveBeat[] {
  const markdown = readFileSync(`${root}/lessons/${primer.id}/story.md`, 'utf8');
  return liveBeatsIn(primer, markdown, { html, lessons: [...lessons, ...primers].map(({ id }) => id) });
}

export function primerData(root: string, primer: Primer): PrimerData {
  const { id, title, question } = primer;
  const next = primers[primers.indexOf(primer) + 1];
  const beats = readBeats(root, primer).map((beat) =>
    cached(['primer', id, beat], undefined, () => posterBeat(primer, beat)),
  );
  return { id, title, question, beats: withSharedLayouts(beats), next: next && { id: next.id, title: next.title } };
}

/** @returns the first primer that leads to this lesson. */
export function primerBefore(root: string, lesson: string): Pick<Primer, 'id' | 'title'> | undefined {
  const found = primers.find((primer) =>
    readBeats(root, primer, String)
      .at(-1)!
      .lessons.some(({ id }) => id === lesson),
  );
  return found && { id: found.id, title: found.title };
}

/** @returns a beat at the end of its “Show me”. */
export function shownPlay(primer: Primer, beat: LiveBeat): BeatPlay {
  const play = new BeatPlay(primer, beat);
  playGoals(play);
  return play;
}

function primerPage(primer: Primer, { id, title, question, beats, next }: PrimerData): PageParts {
  const description = `${question} Find out on a running system that you can break.`;
  const head = headTags({ name: id, title: `${title} · Zootrope`, heading: title, description });
  const { moral = '', lessons, snippet, code } = beats.at(-1)!;
  const ending: Beat = { kind: 'end', id: 'end', step: 'Keep it', heading: moral, html: '', runs: [], lessons };
  const story: Story<Beat | PosterBeat> = {
    id,
    title,
    question,
    description,
    path: primer.path,
    beats: [...beats, ending],
    snippets: [
      {
        library: 'Python',
        title: 'The code',
        ranWith: '',
        html: '',
        code: snippet ?? code.map(({ text }) => text).join('\n'),
      },
    ],
    next: next ? { id: next.id, question: next.title } : { id: 'index', question: 'All lessons' },
  };
  const { stage, nowMs } = new BeatPlay(primer, beats[0]!);
  const poster = trusted(stagePoster(stage, { atMs: nowMs, isStill: true }));
  return { head, text: `${id}.md`, firstBeat: beats[0]!.id, story: embeddedJson(story), poster };
}

function primerPreview(root: string, primer: Primer): string {
  const play = posterPlay(primer, readBeats(root, primer));
  return previewSvg({ heading: primer.title, foot: primer.question, figure: (size) => stillOf(play, size).shapes });
}

function posterBeat(primer: Primer, beat: LiveBeat): PosterBeat {
  const play = new BeatPlay(primer, beat);
  const search = chartSearch(play);
  return {
    ...beat,
    controls: controlsBySide(play),
    status: statusOf(play),
    kind: 'live',
    step: beat.id,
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
    const play = seed % 2 === 0 ? new BeatPlay(primer, beat) : shownPlay(primer, beat);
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
