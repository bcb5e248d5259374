/**
 * Static SVG views of any run. Everything is synchronous, and bad input throws a UsageError of one line.
 *
 *   const run = resolveRun({ lesson: 'two-holders', set: [['silenceMs', '30000']] });
 *   const { stops, initial, draw } = staticView(run, { view: 'stage', at: '12s' });
 *   const both = [draw(initial, 'wide'), draw(initial, 'narrow')];
 *
 * Put both drawings into the page: each hides itself in a column that the other fits better.
 */
export { mermaidOf } from './mermaid.ts';
export { resolveRun } from './resolve-run.ts';
export { staticEnding, type StaticView, staticView } from './static-view.ts';
