/** The components of the beats. Each kind loads when the page first needs it, since the first screen has none. */
import type { ColumnBlock } from '../../../lessons/kit/story/column.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';
import { blockIndexOf, type ColumnBeat, type ColumnStory } from './column-story.ts';

const loaders = {
  figure: () => import('./figure/LessonFigure.svelte'),
  live: () => import('./figure/PrimerFigure.svelte'),
  'new-case': () => import('./exhibits/CaseQuestion.svelte'),
  'fix-it': () => import('./exhibits/Exercise.svelte'),
  end: () => import('./exhibits/BeforeAndAfter.svelte'),
  'live-end': () => import('./exhibits/PrimerEnding.svelte'),
};

type ViewKind = keyof typeof loaders;

export class BeatViews {
  loaded = $state.raw<{ [Kind in ViewKind]?: Awaited<ReturnType<(typeof loaders)[Kind]>> }>({});
  hasFailed = $state(false);

  /** Loads the components of the beats among these blocks. */
  async load(story: ColumnStory, blocks: readonly ColumnBlock[]): Promise<void> {
    const missing = kindsIn(story, blocks).filter((kind) => !this.loaded[kind]);
    try {
      const views = await Promise.all(missing.map(async (kind) => [kind, await loaders[kind]()] as const));
      if (views.length === 0) return;
      // Loading the components and drawing them are each enough for one task on a phone.
      await yieldToInput();
      this.loaded = { ...this.loaded, ...Object.fromEntries(views) };
    } catch {
      this.hasFailed = true;
    }
  }

  /** @returns the blocks above the first one that can't be drawn yet, which would push the rest down when it arrived. */
  ready(story: ColumnStory, blocks: readonly ColumnBlock[]): readonly ColumnBlock[] {
    const waiting = blocks.findIndex((block) => kindsIn(story, [block]).some((kind) => !this.loaded[kind]));
    return waiting === -1 ? blocks : blocks.slice(0, waiting);
  }
}

function kindsIn({ beats }: ColumnStory, blocks: readonly ColumnBlock[]): ViewKind[] {
  return [...new Set(beats.filter(({ id }) => blockIndexOf(blocks, id) >= 0).map(kindOf))];
}

function kindOf(beat: ColumnBeat): ViewKind {
  if (beat.kind === 'end' && beat.runs.length === 0) return 'live-end';
  return 'script' in beat ? 'figure' : beat.kind;
}
