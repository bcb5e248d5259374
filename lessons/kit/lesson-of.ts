import type { Model } from './model.ts';
import { judge } from '../../core/language/judge/judge.ts';
import { runIn, type TextRun } from '../../core/language/index.ts';

/**
 * @returns a text as a lesson that tells nothing: what readers can do to a lesson’s run they can do to this one. Nothing for a text that
 * doesn’t run.
 */
export function lessonOf({ script, setup, scenario, figure }: TextRun): Model | undefined {
  if (!setup || !scenario || !figure) return undefined;
  const title = script.title ?? 'Your own run';
  return {
    id: 'text',
    title,
    question: title,
    path: 'Locks and sessions',
    minutes: 0,
    seed: 7,
    vantage: 'omniscient',
    knobs: {},
    sources: [],
    outcome: [],
    figure: { lanes: setup.lanes, bands: setup.bands, endMs: figure.endMs },
    variants: [
      {
        id: 'as-written',
        title,
        summary: '',
        scenario: () => scenario,
        claims: script.expects.map((expectation) => ({
          id: `line-${expectation.line}`,
          statement: expectation.text,
          check: () => (trace) => {
            const { holds, says } = judge(expectation, runIn(trace, setup), setup);
            return holds ? { verdict: 'holds' } : { verdict: 'broken', why: says };
          },
        })),
      },
    ],
  };
}
