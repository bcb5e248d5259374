/** Plays a text on a real ensemble: injects each fault when its event happens, and ends the run when the story is over. */
import { isEvidence } from '../../analysis/facts/steps.ts';
import type { RunView } from '../../pictures/timeline/run-view.ts';
import type { Setup } from '../../authoring/language/build/setup.ts';
import { atWork, clientsIn, holdersOf, timesOf } from '../../authoring/language/judge/event-times.ts';
import { nextFault, type TimedFault } from '../../authoring/language/judge/next-fault.ts';
import { roles } from '../../authoring/language/parse/faults.ts';
import { limits } from '../../authoring/language/parse/limits.ts';
import type { ScheduledFault, Script } from '../../authoring/language/parse/script.ts';
import { cutOf, isQuiet, runIn, scenarioOf, timedFaultsOf } from '../../authoring/language/play.ts';
import { realPlanOf, realSetupOf } from '../../authoring/language/real-run.ts';
import type { TextRun } from '../../authoring/language/run.ts';
import { timeNeeded } from '../../authoring/language/unjudged-run.ts';
import type { Schedule } from '../../simulator/scenario/scenario.ts';
import type { Trace } from '../../trace/record.ts';
import { runLive, type LiveRun, type Steering } from './run-live.ts';

interface LiveText {
  script: Script;
  setup: Setup;
  /** It lasts at least this long, unless nothing is left to happen. */
  leastMs: number;
  expectedMs: number;
}

/** Those who never finish go on for as long as in the simulation, so that both runs count the same period. */
export function planText(simulated: TextRun): LiveText {
  const { script, setup, run } = simulated as Required<TextRun>;
  const namedMs = Math.max(0, ...script.expects.map(({ claim }) => timeNeeded(claim, setup)));
  const leastMs = setup.restMs === undefined ? namedMs : run.endMs;
  const lastMs = run.trace.records.findLast((record) => record.kind === 'step' && isEvidence(record))!.atMs;
  const settledMs = lastMs + (isQuiet(run) ? 0 : (setup.progress?.settleMs ?? 0));
  return {
    script,
    setup: realSetupOf(script, setup),
    leastMs,
    expectedMs: Math.min(run.endMs, Math.max(leastMs, settledMs)),
  };
}

export async function playText(run: Omit<LiveRun, 'scenario'>, text: LiveText): Promise<Trace> {
  const { script, setup } = text;
  const injected = timedFaultsOf(script);
  let poll: NodeJS.Timeout | undefined;
  try {
    return await runLive({
      ...run,
      scenario: scenarioOf(script, setup, injected, limits.runMs),
      modelledServers: script.settings.servers ?? 1,
      possibleFaults: script.faults.flatMap((scheduled) => scheduleOf(againstAnybody(scheduled, setup), text).faults),
      steer(steering) {
        poll = setInterval(() => isOver(steering, text, injected) && steering.finish('time'), 100);
        return faultTrigger(steering, text, injected);
      },
    });
  } finally {
    clearInterval(poll);
  }
}

/** A role such as `them` may turn out to be any client. */
function againstAnybody(scheduled: ScheduledFault, setup: Setup): TimedFault {
  const { names } = setup;
  const isRole = (name: string): boolean => !names.includes(name) && (name === roles.actor || name === roles.next);
  const targets = scheduled.fault.targets.flatMap((name) => (isRole(name) ? clientsIn(setup) : name));
  return { scheduled, fault: { ...scheduled.fault, targets }, fromMs: 0 };
}

function scheduleOf(timed: TimedFault, { script, setup }: LiveText): Schedule {
  const { script: cues, faults } = scenarioOf(script, { ...setup, cues: [] }, [timed], limits.runMs);
  const sentence = script.faults.indexOf(timed.scheduled);
  return {
    script: cues.filter(({ event }) => event.type !== 'start'),
    faults: faults.map((fault) => ({ ...fault, sentence })),
  };
}

/** @returns a function that injects the faults whose events have happened, and adds them to `injected`. */
function faultTrigger({ trace, add }: Steering, text: LiveText, injected: TimedFault[]): () => void {
  const { script, setup } = text;
  const waiting = new Set(script.faults.filter(({ when }) => 'after' in when));
  let seen = 0;
  return () => {
    const hasNews = trace.records.slice(seen).some(isEvidence);
    seen = trace.records.length;
    if (!hasNews || waiting.size === 0) return;
    const run = runIn(trace, setup);
    for (const scheduled of waiting) {
      const due = nextFault([scheduled], run, setup);
      if (!due || isPremature(due, run, setup)) continue;
      waiting.delete(scheduled);
      injected.push(due);
      add(scheduleOf(due, text));
    }
  };
}

/** A simulation knows what follows: it makes work hang once it has begun, and counts a lock as released once its znode is gone. */
function isPremature({ scheduled: { when }, fault, fromMs }: TimedFault, run: RunView, setup: Setup): boolean {
  if (fault.type === 'hang') return !atWork(run, fault.targets[0]!).some(({ toMs }) => toMs > fromMs);
  if (!('after' in when) || when.after.does !== 'letGo') return false;
  const { who = when.after.who, fromMs: releasedMs } = timesOf(when.after, run, setup)[0]!;
  return holdersOf(run, setup).every(
    (held) => held.toMs !== releasedMs || (!when.after.count && held.participant !== who),
  );
}

/** Time for the last messages of clients that stay connected. */
const lingerMs = 1000;

function isOver(
  { trace, now }: Steering,
  { script, setup, leastMs }: LiveText,
  injected: readonly TimedFault[],
): boolean {
  if (trace.records.length > limits.records) return true;
  const endMs = now();
  if (endMs < leastMs) return false;
  const plan = realPlanOf(script, setup, injected, trace);
  const dueMs = setup.restMs === undefined ? trace.records.findLast(isEvidence)!.atMs + lingerMs : plan.endMs;
  return endMs >= dueMs && cutOf({ ...runIn(trace, setup), endMs }, plan, injected) === undefined;
}
