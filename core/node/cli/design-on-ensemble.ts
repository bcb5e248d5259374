/** `zootrope run DESIGN.js --on HOST`. The cases run one after the other, each under a chroot of its own. */
import { inWholeTrace } from '../../authoring/design/real/design-trace.ts';
import type { RealPlan } from '../../authoring/design/real/real-plan.ts';
import { isComplete } from '../../analysis/facts/steps.ts';
import { formatLongDuration } from '../../text/duration.ts';
import { UsageError } from '../../text/usage-error.ts';
import {
  newestTraceVersion,
  zootropeVersion,
  type Trace,
  type TraceHeader,
  type TraceRecord,
} from '../../trace/record.ts';
import { playDesign } from '../design/play-design.ts';
import { planInThread } from '../design/run-in-thread.ts';
import { designStatus } from '../docs/design-verdict.ts';
import type { TextLocation } from '../docs/report.ts';
import { type ConnectString, readOnOption } from '../wire/servers.ts';
import { judgeDesignTrace, withPlace } from './design-trace.ts';
import { catchInterruption } from './exit-status.ts';
import { onEnsemble } from './on-ensemble.ts';
import type { Options } from './options.ts';
import { traceFile } from './out-file.ts';
import { printDesign } from './print-design.ts';
import { refuseSpoiledRun } from './spoiled-run.ts';

/** Hours cost nothing in simulation, so a design may well sleep for a day. */
const longestRunMs = 3_600_000;

/** @param code of a design that has no mistake in simulation. */
export async function runDesignOnEnsemble(code: string, place: TextLocation, options: Options): Promise<number> {
  const trace = await recordDesign(code, options).catch((error: unknown) => {
    throw withPlace(error, place);
  });
  const report = judgeDesignTrace(place.file, trace, place);
  printDesign(report, place, options);
  if (report.verdict.status === 'broken') return designStatus(report);
  refuseSpoiledRun(trace);
  // If a signal stopped it, that decides the status.
  return isComplete(trace) ? designStatus(report) : 0;
}

function plansOf(code: string): RealPlan[] {
  const plans = planInThread(code);
  if (plans.every(({ plan }) => plan.sessionMs === undefined))
    throw new UsageError('--on does not apply to a design without zookeeper(). Leave it out to simulate the design');
  const totalMs = plans.reduce((sumMs, { expectedMs }) => sumMs + expectedMs, 0);
  if (totalMs > longestRunMs)
    throw new UsageError(
      `this design would take ${formatLongDuration(totalMs)} in real time, and --on allows an hour. Shorten its times, or end it with runUntil`,
    );
  return plans;
}

async function recordDesign(code: string, { out, ...options }: Options): Promise<Trace> {
  const target = readOnOption(options.on!);
  const plans = plansOf(code);
  const trace: Trace = { header: headerOf(code, target), records: [] };
  let file: ReturnType<typeof traceFile> | undefined;
  // It also covers the time between two cases.
  const interruption = catchInterruption();
  try {
    file = out === undefined ? undefined : traceFile(out, trace.header);
    for (const [index, real] of plans.entries()) {
      const previousEnd = trace.records.at(-1);
      const add = (record: TraceRecord): void => {
        trace.records.push(inWholeTrace(record, previousEnd));
        file?.add(trace.records.at(-1)!);
      };
      await onEnsemble(target, options, {
        sessionTimeoutMs: Math.max(...plans.map(({ plan }) => plan.sessionMs ?? 0)),
        expectedMs: real.expectedMs,
        isObserved: true,
        headerIn: () => trace.header,
        play: (run) => playDesign(real, index, { ...run, onRecord: add }),
      });
      if (!isComplete(trace)) break;
    }
    file?.keep();
    return trace;
  } catch (error) {
    file?.discard();
    throw error;
  } finally {
    interruption.release();
  }
}

function headerOf(code: string, { servers }: ConnectString): TraceHeader {
  return {
    schema: 'zootrope-trace',
    version: newestTraceVersion,
    writtenBy: zootropeVersion,
    lesson: 'design',
    variant: 'as-written',
    seed: 1,
    knobs: {},
    design: { code },
    world: 'live',
    vantage: 'client',
    servers: servers.length,
    startedAt: new Date().toISOString(),
  };
}
