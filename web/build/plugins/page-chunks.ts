import type { Rolldown } from 'vite';
import { moduleList } from './module-list.ts';
import { stageChunkOf } from './stage-chunks.ts';

/**
 * The chunks that pages share. Each file costs a phone a round trip, and by default there is one for every set of pages that share
 * a module.
 */
export const pageChunks: Rolldown.CodeSplittingGroup[] = [
  {
    name: 'svelte',
    tags: ['$initial'],
    test: moduleList(['node_modules/svelte/', 'web/player/Prose.svelte', 'web/player/painter-context.ts']),
  },
  // Listed before `figure`, which would take core/text along: pages that only format text would then load all of it.
  // `decode.ts` stays out because of its library, which only the pages that open files need.
  {
    name: 'common',
    tags: ['$initial'],
    test: moduleList(
      ['core/text/', 'web/site/main.ts', 'web/storage/'],
      ['core/text/did-you-mean.ts', 'core/text/decode.ts', 'core/text/credentials.ts'],
    ),
  },
  // A few lines each, and most pages use some of them.
  {
    name: 'basics',
    test: moduleList([
      'core/collections/',
      'core/trace/fields.ts',
      'core/trace/participant-of.ts',
      'web/player/keys.ts',
      'web/player/serial-queue.ts',
      'web/site/yield-to-input.ts',
      'web/worker.ts',
    ]),
  },
  { name: 'course', test: moduleList(['web/pages/course/course.ts', 'web/pages/course/current-course.ts']) },
  { name: 'scenario', tags: ['$initial'], test: moduleList(['core/simulator/scenario/']) },
  // What a story needs of the drawing code at its start. Without this group, it would load all of `figure`.
  {
    name: 'shapes',
    test: moduleList([
      'core/pictures/timeline/axis.ts',
      'core/pictures/timeline/draw-spans.ts',
      'core/pictures/timeline/timeline.ts',
      'core/pictures/shapes/looks.ts',
    ]),
  },
  // Small modules that only a page with a stage needs.
  {
    name: 'run-basics',
    test: moduleList([
      'core/zk/paths.ts',
      'core/zk/messages.ts',
      'core/analysis/facts/report.ts',
      'lessons/kit/knobs.ts',
      'web/player/frame-clock.ts',
      'core/pictures/stage/paint/looks.ts',
      'core/pictures/stage/track.ts',
    ]),
  },
  {
    name: 'trace-input',
    test: moduleList(['web/pages/trace/ChooseTrace.svelte', 'web/pages/trace/DropTrace.svelte']),
  },
  // Listed before `editing`, which would take it along: Explore keeps its runs with it, and has no editor.
  { name: 'own-work', test: moduleList(['web/drafts/own-work.ts', 'web/drafts/Unsaved.svelte']) },
  {
    name: 'editing',
    test: moduleList([
      'web/editor/Editor.svelte',
      'web/editor/text-edit.ts',
      'web/drafts/drafts.ts',
      'web/drafts/open-draft.ts',
      'web/pages/write/ShareButtons.svelte',
    ]),
  },
  { name: 'playback', test: moduleList(['core/pictures/stage/paint/playback.ts', 'web/player/finished-run.ts']) },
  {
    name: 'figure',
    tags: ['$initial'],
    test: moduleList(
      [
        'core/pictures/shapes/',
        'core/pictures/words/',
        'core/pictures/timeline/',
        'core/pictures/strip/',
        'web/figure/',
        'web/run/job.ts',
      ],
      [
        'core/pictures/shapes/svg.ts',
        'core/pictures/shapes/colours.ts',
        'core/pictures/shapes/in-page.ts',
        'core/pictures/shapes/heading.ts',
        'core/pictures/shapes/footnote.ts',
        'core/pictures/words/mermaid.ts',
        'core/pictures/words/fired-timer.ts',
        'core/pictures/timeline/timeline-svg.ts',
        'core/pictures/timeline/timeline-drawing.ts',
        'core/pictures/timeline/lanes/',
        'core/pictures/strip/open-strip.ts',
      ],
    ),
  },
  { debugName: 'running stage', name: stageChunkOf, includeDependenciesRecursively: false },
];
