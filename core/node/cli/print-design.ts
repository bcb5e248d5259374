import type { Sequence } from '../../pictures/sequence/sequence.ts';
import { formatDuration } from '../../text/duration.ts';
import type { DesignReport } from '../design/design-report.ts';
import {
  designJson,
  located,
  oneLine,
  printDesignWarnings,
  verdictLines,
  withoutClaim,
} from '../docs/design-verdict.ts';
import type { TextLocation } from '../docs/report.ts';
import { writeErr, writeTo } from '../wire/terminal.ts';
import { comparisonLines, traceHint } from './comparison-lines.ts';
import type { Options } from './options.ts';
import { isStandardOutput } from './out-file.ts';
import { rowLine, sequenceLines } from './sequence-lines.ts';

export function printDesign(report: DesignReport, place: TextLocation, options: Options): void {
  const { sequence, logs, claims, comparison } = report;
  const stream = options.out !== undefined && isStandardOutput(options.out) ? process.stderr : process.stdout;
  if (options.json) {
    const steps = options.steps && sequence && stepsOf(sequence);
    writeTo(
      stream,
      `${JSON.stringify({ ...designJson(report), ...(logs.length > 0 && { logs }), steps, comparison })}\n`,
    );
  } else if (sequence) {
    printDesignWarnings(report, place);
    const verdicts = [...verdictLines(report, place, stream.isTTY), ...(claims.length === 0 ? [withoutClaim] : [])];
    const compared = comparison ? [...comparisonLines(comparison).map(oneLine), ...traceHint(options.out)] : [];
    const blocks = [
      sequence.heading ? [`${sequence.heading}:`] : [],
      sequenceLines(sequence),
      logs.map((log) => logLine(log, place)),
      [...verdicts, ...report.evidence.map((text) => `Evidence: ${oneLine(text)}`)],
      compared,
    ];
    writeTo(stream, blocks.flatMap((lines) => (lines.length > 0 ? `${lines.join('\n')}\n` : [])).join('\n'));
  } else writeErr(`${located(report.mistake!, place)}\n`);
}

function logLine({ line, atMs, who, case: title, text }: DesignReport['logs'][number], place: TextLocation): string {
  const context = [title, who, formatDuration(atMs)].filter(Boolean).join(', ');
  return located({ line, message: `log (${context}): ${text}` }, place);
}

function stepsOf(sequence: Sequence): { seq: number; atMs: number; text: string; case: string | undefined }[] {
  return sequence.rows.map((row, index) => ({
    seq: row.seqs[1],
    atMs: row.atMs,
    text: rowLine(sequence, row),
    case: sequence.alternatives?.findLast(({ first }) => first <= index)?.title,
  }));
}
