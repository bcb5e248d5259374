import { readDesign } from '../../embedding/fence/design-spec.ts';
import { type FenceSpec, SettingError } from '../../embedding/fence/figure-spec.ts';
import { figureView } from '../../embedding/fence/figure-view.ts';
import type { Theme } from '../../pictures/shapes/colours.ts';
import { type DesignReport, mistakeReport } from '../design/design-report.ts';
import { runInThread } from '../design/run-in-thread.ts';
import { staticSequence, type StaticView } from '../views/static-view.ts';

export interface CheckedDesign extends DesignReport {
  spec: FenceSpec;
  /** Absent after a mistake. */
  view?: StaticView;
}

/** Runs the design in a fence or a file. */
export function checkDesign(source: string, theme?: Theme): CheckedDesign {
  const spec = readDesign(source);
  const report = spec.mistakes?.[0] ? mistakeReport(spec.mistakes[0]) : runInThread(spec.text);
  const { sequence } = report;
  if (!sequence) return { ...report, spec };
  try {
    const view = figureView(spec, ({ at }) => staticSequence(sequence, { at, theme }, spec.settings.caption?.value));
    return { ...report, spec, view };
  } catch (error) {
    if (!(error instanceof SettingError)) throw error;
    return { ...mistakeReport(error), spec };
  }
}
