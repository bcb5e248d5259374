import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { svgContent } from '../../core/pictures/timeline/timeline-svg.ts';
import { chosenBy } from '../../lessons/extras/excerpt.ts';
import { examples, type GlossaryExample } from '../../lessons/extras/glossary-runs.ts';
import { linkTo } from '../../lessons/kit/choose.ts';
import { isLesson } from '../../lessons/kit/lesson.ts';
import { excerptOf } from './runs.ts';
import { dataModule, type Targets, targetsFor } from './target.ts';

/** The figure and links beside a glossary term. */
export interface Drawn {
  /** The inside of an SVG of this size. */
  drawing: string;
  width: number;
  height: number;
  caption: string;
  /** The run in Explore. */
  href: string;
  /** Absent for a run from the playground. */
  lesson: { id: string; title: string } | undefined;
}

/** Makes `import { drawn } from 'zootrope:glossary'` give each word's figure, so that the page runs nothing. */
export function glossaryTargets(): Targets {
  const all = Object.entries<GlossaryExample>(examples);
  const steps = targetsFor(all, ([term, example]) => ({
    [`glossary/${term}`]: { kind: 'step', group: example.lesson, make: () => drawnOf(example) },
  }));
  const make = (): string => {
    const drawn = all.map(([term, example]) => [term, drawnOf(example)]);
    return dataModule(Object.fromEntries(drawn), 'drawn');
  };
  return {
    ...steps,
    'zootrope:glossary': { kind: 'module', needs: Object.keys(steps), make },
  };
}

/** Fits a phone of 360 px without being scaled. */
const width = 328;

export function drawnOf(example: GlossaryExample): Drawn {
  const { caption } = example;
  const [model, choices] = chosenBy(example);
  const figure = excerptOf(example);
  const room = { width, height: heightOf(figure) };
  const lesson = isLesson(model) ? { id: model.id, title: model.title } : undefined;
  return { drawing: svgContent(figure, room), ...room, caption, href: `./${linkTo(model, choices)}`, lesson };
}

/** Room for the axis and each lane, with more for stacked rows and for labels between lanes. */
function heightOf({ lanes, bands, arrows }: Timeline): number {
  const between = bands.length + arrows.length > 0 ? 10 : 0;
  return lanes.reduce((sum, { rows, stairs }) => sum + (rows > 1 || stairs.length > 0 ? 96 : 52 + between), 30);
}
