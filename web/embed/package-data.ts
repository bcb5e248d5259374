/** Stands in for core/node/views/package-data.ts, which reads the same data from files. */
import { beats, figureTexts, loadCharts } from 'zootrope:view-data';
import type * as InNode from '../../core/node/views/package-data.ts';

let charts: ReturnType<typeof InNode.builtCharts>;

/** Must finish before a statechart is drawn. */
export async function prepareCharts(): Promise<void> {
  charts = (await loadCharts()).default;
}

export const builtCharts: typeof InNode.builtCharts = () => charts;
export const readFigureText: typeof InNode.readFigureText = ({ id }) => figureTexts[id]!;
export const storyBeats: typeof InNode.storyBeats = ({ id }) => beats[id]!;
