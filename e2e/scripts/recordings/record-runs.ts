/**
 * Records lessons' runs, each on an Apache ZooKeeper of its own:
 *
 *   npm run record [-- LESSON[/VARIANT] …]        the runs of endings; all of them by default
 *   npm run record -- --explore LESSON/VARIANT …  a variant with its default knobs, which Explore compares with
 *
 * An ending's run is kept only if it has its simulation's verdict, and its faults came on time. Explore's is kept only if
 * its claims hold.
 */
import { deepStrictEqual } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { faultRecordsOf } from '../../../core/analysis/facts/faults.ts';
import { recordsOfKind } from '../../../core/analysis/facts/steps.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { writeTrace } from '../../../core/trace/ndjson.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { lessons } from '../../../lessons/index.ts';
import { findLesson } from '../../../lessons/kit/choose.ts';
import {
  gistOf,
  recordingFile,
  type SimulatedEnding,
  simulatedEndings,
} from '../../../lessons/kit/fixtures/ending-recordings.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { type EndingRecording, runArguments } from '../../../lessons/kit/source/finished/recorded-take.ts';
import { withServerSide } from './both-sides.ts';
import { capture } from './capture.ts';
import { quoteRules, quotesOf } from './quotes.ts';
import { logLinesOf } from './server-log.ts';

const mostLateMs = 100;

function save(file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

function checkTiming(trace: Trace): void {
  for (const { atMs, change, fault } of faultRecordsOf(trace)) {
    const lateMs = Math.round(atMs - numberOf(fault, change === 'begins' ? 'fromMs' : 'toMs')!);
    if (lateMs > mostLateMs) throw new Error(`the ${fault.type} ${change} ${lateMs} ms late: the machine is too busy`);
  }
}

async function recordEnding(lesson: Lesson, { script, simulated }: SimulatedEnding): Promise<void> {
  const servers = new Set(recordsOfKind(simulated, 'ensemble').map(({ actor }) => actor)).size || 1;
  const captured = await capture(runArguments(lesson, simulated.header), servers as 1 | 3 | 5);
  const { trace, originMs } = withServerSide(captured);
  checkTiming(trace);
  deepStrictEqual(gistOf(lesson, script, trace), gistOf(lesson, script, simulated));
  const recording: EndingRecording = { trace, quotes: quotesOf(trace, logLinesOf(captured.logs), originMs) };
  save(recordingFile(lesson, script.variant), gzipSync(JSON.stringify(recording), { level: 9 }));
}

async function recordForExplore(name: string): Promise<void> {
  const { trace, status } = await capture([name], 1);
  if (status !== 0) throw new Error(`the run ended with status ${status}`);
  const { lesson, variant } = trace.header;
  save(join(import.meta.dirname, '../../../lessons', lesson, 'recorded', `${variant}.ndjson`), writeTrace(trace));
}

async function record(name: string): Promise<void> {
  const [id = '', variant] = name.split('/');
  const lesson = findLesson(lessons, id);
  const ending = simulatedEndings(lesson).find(({ script }) => script.variant === variant);
  if (!ending || !quoteRules[id]?.[variant!])
    throw new Error('name a run of an ending that has a row in e2e/scripts/recordings/quotes.ts');
  await recordEnding(lesson, ending);
}

function withVariants(name: string): string[] {
  const variants = quoteRules[name];
  return variants ? Object.keys(variants).map((variant) => `${name}/${variant}`) : [name];
}

const { values, positionals } = parseArgs({ options: { explore: { type: 'boolean' } }, allowPositionals: true });
const endings = (positionals.length > 0 ? positionals : Object.keys(quoteRules)).flatMap(withVariants);
// One at a time, because a server that is starting would delay another run.
for (const name of values.explore ? positionals : endings)
  await (values.explore ? recordForExplore : record)(name).catch((error: unknown) => {
    console.error(`${name} was not kept: ${(error as Error).message}`);
    process.exitCode = 1;
  });
