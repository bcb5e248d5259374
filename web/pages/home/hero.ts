/** The home page's first figure, as both the build and the browser draw it. */
import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Ahead } from '../../../core/frame/figure/plan.ts';
import { describeInWords } from '../../../core/frame/figure/svg.ts';

export const heroLesson = 'two-holders';
/** The axis stays the same in every try, so the handle stays under the pointer. */
export const heroEndMs = 25_000;

/** The figure's size in a window of 1280 × 800, and on a phone. */
export const heroRooms = { wide: { width: 720, height: 300 }, narrow: { width: 328, height: 232 } };

/** Leaves the lesson's question open: it covers the report's lane, and no write is drawn or described. */
export function withoutAnswer(figure: Figure): { ahead: Ahead[]; description: string } {
  const report = figure.lanes.find(({ id }) => id === 'resource')!;
  const lateActs = figure.lanes.flatMap(({ spans }) => spans).filter(({ look, wrong }) => look === 'bar' && wrong);
  const hints = [
    report.name,
    ...lateActs.map(({ says }) => says),
    ...figure.arrows.flatMap(({ label }) => label ?? []),
  ];
  const sentences = describeInWords(figure).split(/(?<=\.) /);
  return {
    ahead: [{ lanes: [report.id], fromMs: 0, label: 'Who writes?' }],
    description: sentences.filter((sentence) => !hints.some((hint) => sentence.includes(hint))).join(' '),
  };
}
