import { namesDesignFile, readDesign, readDesignFence } from '../../embedding/fence/design-spec.ts';
import { type FenceSpec, SettingError } from '../../embedding/fence/figure-spec.ts';
import { figureView } from '../../embedding/fence/figure-view.ts';
import type { Theme } from '../../pictures/shapes/colours.ts';
import { UsageError } from '../../text/usage-error.ts';
import type { Verdict } from '../../text/verdict.ts';
import { type DesignReport, mistakeReport } from '../design/design-report.ts';
import { runInThread } from '../design/run-in-thread.ts';
import { staticSequence, type StaticView } from '../views/static-view.ts';
import { type DesignAccess, readDesignFile } from './design-file.ts';

export interface CheckedDesign extends DesignReport {
  /** For a fence that names a file, its text is the file's code, or else the fence's own text if that code doesn't run. */
  spec: FenceSpec;
  /** Absent after a mistake. */
  view?: StaticView;
}

/** Runs the design in a fence or a file, or the one that a fence names. Without `access`, the source can't name a file. */
export function checkDesign(source: string, theme?: Theme, access?: DesignAccess): CheckedDesign {
  const { spec, ...report } = access && namesDesignFile(source) ? runNamedFile(source, access) : runCode(source);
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

function runCode(source: string, caseTitle?: string): CheckedDesign {
  const spec = readDesign(source);
  return { ...(spec.mistakes?.[0] ? mistakeReport(spec.mistakes[0]) : runInThread(spec.text, caseTitle)), spec };
}

function runNamedFile(source: string, access: DesignAccess): CheckedDesign {
  const { settings, mistakes: [mistake] = [] } = readDesignFence(source);
  const refused = (report: DesignReport): CheckedDesign => ({ ...report, spec: { text: source, settings } });
  if (mistake) return refused(mistakeReport(mistake));
  const { value: name, line } = settings.design!;
  try {
    const file = readDesignFile(name, access);
    const { spec, knownCases, ...own } = runCode(file.source, settings.case?.value);
    if (knownCases) return refused(mistakeReport(unknownCase(settings.case!, file.path, knownCases)));
    const report = atFenceLine(own, file.path, line);
    if (report.mistake) return refused(report);
    // The file's own caption and moment are meant for the picture of all its cases, which also has their titles.
    const ownSettings = Object.entries(spec.settings).map(
      ([setting, { value }]) => [setting, { value, line }] as const,
    );
    const defaults = settings.case ? { caption: settings.case } : Object.fromEntries(ownSettings);
    return { ...report, spec: { text: spec.text, settings: { ...defaults, ...settings } } };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refused(mistakeReport({ line, message: error.message }));
  }
}

function unknownCase({ value, line }: { value: string; line: number }, path: string, known: readonly string[]) {
  const advice =
    known.length > 0
      ? `its cases are: ${known.map((title) => `"${title}"`).join(', ')}`
      : 'it doesn’t call cases(…), so remove this line';
  return { line, message: `${path} has no case "${value}"; ${advice}` };
}

/** Moves everything to the fence's `design` line, and begins each message with its place in the design's file. */
function atFenceLine(report: DesignReport, path: string, line: number): DesignReport {
  const withMessage = <Item extends { line: number; message: string }>(item: Item): Item => ({
    ...item,
    line,
    message: `${path}:${item.line}: ${item.message}`,
  });
  const placed = (verdict: Verdict, at: number): Verdict =>
    verdict.status === 'holds' ? { ...verdict, says: `${path}:${at}: ${verdict.says}` } : verdict;
  if (report.mistake) return mistakeReport(withMessage(report.mistake));
  return {
    ...report,
    claims: report.claims.map((claim) => ({ ...claim, line, verdict: placed(claim.verdict, claim.line) })),
    findings: report.findings.map(withMessage),
    gaps: report.gaps.map((gap) => ({ ...gap, line, says: `${path}:${gap.line}: ${gap.says}` })),
    warnings: report.warnings.map(withMessage),
  };
}
