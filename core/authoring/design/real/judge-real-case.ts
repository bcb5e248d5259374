/** Judges one case by the records of its real run. Its simulation only says which faults the run was meant to have. */

import { whyKeptOut } from '../../../analysis/check/kept-out.ts';
import { narrator, preludeMs, zookeeperId } from '../../../machines/program/design-protocol.ts';
import { formatDuration } from '../../../text/duration.ts';
import { operationOf } from '../../../trace/fields.ts';
import type { SendRecord, TraceRecord } from '../../../trace/record.ts';
import type { CaseRun, DesignCase, DesignGap, DesignRun, UnjudgedDesignRun, Waiter } from '../design.ts';
import { nameOf } from '../findings.ts';
import { missedAnchors } from './fault-anchors.ts';
import { RunMonitor } from './run-monitor.ts';

export interface RealCase extends CaseRun {
  simulated: DesignRun;
  /** Why claims that look true are left unjudged. */
  gaps: DesignGap[];
  /** Who still waits at the end, if the server didn't let us see whether that is a hang. */
  unexplained: Waiter[];
  grantedMs: number;
  isStopped: boolean;
}

/** @param records with one server. They are empty if the command was stopped before this case. */
export function judgeRealCase(source: DesignCase, records: readonly TraceRecord[]): RealCase {
  const { title, plan, asWritten: simulated } = source;
  const end = records.at(-1);
  const isStopped = end?.kind !== 'end' || end.why === 'stopped';
  const isObserved = end?.kind === 'end' && !end.unobserved;
  const monitor = new RunMonitor(plan, records);
  const judged = source.judge(unjudgedRun(records, monitor, simulated));
  const common = { title, plan, simulated, grantedMs: monitor.sessionMs, isStopped, unexplained: [] };
  const delayed = monitor.faults.flatMap(({ fault, hit }) => (hit && fault.kind === 'delay' ? hit.seq : []));
  const run: DesignRun = { ...judged, ...endingOf(judged, simulated, isObserved), real: { delayed } };
  const unfinished: DesignRun = { ...run, ending: 'cutShort', waiting: [], unusedFaults: [], claims: [] };
  // A claim that was false at some moment stays so, whatever is missing from the run.
  const witnessed = run.claims.filter(({ claim, holds }) => claim.kind === 'always' && !holds);
  const keptOut = whyKeptOut({ records }, (who) => nameOf(plan, who));
  if (keptOut !== undefined) {
    const asWritten = { ...unfinished, claims: witnessed, error: undefined };
    return { ...common, asWritten, gaps: [realGap(1, keptOut, 'Raise that limit, or use fewer clients.')] };
  }
  if (isSetUpLate(records)) {
    const says = `The server took over ${formatDuration(preludeMs)} to create the first znodes.`;
    return { ...common, asWritten: { ...unfinished, error: undefined }, gaps: [realGap(1, says, 'Run it again.')] };
  }
  if (isStopped) return { ...common, asWritten: { ...unfinished, claims: witnessed }, gaps: [] };
  const gaps = run.error ? [] : [...missedFaults(monitor, simulated), ...mistimedFaults(monitor, records, simulated)];
  // Whatever went wrong did happen, with or without the fault.
  const isProvisional = gaps.length > 0 || run.error !== undefined;
  const claims = run.claims.filter(({ claim, holds }) => !isProvisional || holds === (claim.kind === 'bug'));
  const unexplained = judged.ending === 'hang' && run.ending === 'finished' ? judged.waiting : [];
  return { ...common, asWritten: { ...run, claims }, gaps, unexplained };
}

export function realGap(line: number, says: string, advice: string): DesignGap {
  return { code: 'real-run', line, says, advice };
}

const emits =
  (effect: string) =>
  (record: TraceRecord): boolean =>
    record.kind === 'step' && record.effects.some(({ type }) => type === effect);

function unjudgedRun(all: readonly TraceRecord[], monitor: RunMonitor, simulated: DesignRun): UnjudgedDesignRun {
  const { lengthMs, failure, activity, faults } = monitor;
  const isTimed = lengthMs !== undefined && !failure;
  const lastSeq = Math.max(activity.lastSeq, all.findLastIndex(emits('expired')));
  const records = all.slice(0, isTimed ? -1 : lastSeq + 1);
  const lastMs = (isTimed ? all : records).at(-1)?.atMs ?? 0;
  return {
    records,
    endMs: Math.max(0, lastMs - preludeMs),
    unusedFaults: simulated.unusedFaults.filter((unused) => !faults.some(({ line, hit }) => line === unused && hit)),
    knockOnFaults: [],
    hasSetLength: lengthMs !== undefined,
    isCutShort: isTimed && !monitor.isSettled(lastMs),
    failure,
  };
}

/** A wait that the simulation shows to be a hang, with or without the faults, is one here too. */
function endingOf(
  { ending, waiting, records }: DesignRun,
  simulated: DesignRun,
  isObserved: boolean,
): Pick<DesignRun, 'ending' | 'waiting'> {
  const hanging = waiting.filter(({ who, line }) =>
    simulated.waiting.some((each) => each.who === who && each.line === line),
  );
  if (simulated.ending === 'hang' && hanging.length > 0) return { ending: 'hang', waiting: hanging };
  // Only the znodes tell a standby from somebody who hangs.
  if (!isObserved && ending === 'hang') return { ending: 'finished', waiting: [] };
  // No record says that a real connection has lost a message, or that a session without a znode has expired.
  const hasLoss = records.some(emits('suspended'));
  return { ending: ending === 'hang' && hasLoss ? 'stranded' : ending, waiting };
}

/** The narrator closes its session once it has created the znodes. */
function isSetUpLate(records: readonly TraceRecord[]): boolean {
  const own = records.filter(({ actor }) => actor === `${narrator}/session`);
  const done = own.find((record) => record.kind === 'send' && operationOf(record.message) === 'closeSession');
  return own.length > 0 && (done ?? records.at(-1)!).atMs > preludeMs;
}

function missedFaults(real: RunMonitor, simulated: DesignRun): DesignGap[] {
  const meant = new RunMonitor(simulated.plan, simulated.records).faults;
  const missed = meant.flatMap(({ line = 1, hit }): [number, string][] => {
    const made = real.faults.filter((each) => each.line === line);
    const hits = made.flatMap((each) => (each.hit ? subjectOf(each.hit) : []));
    if (made.length === 0) return [[line, 'The real run never reaches this fault.']];
    if (!hit || hits.includes(subjectOf(hit))) return [];
    if (hits.length === 0) return [[line, 'No such message follows this fault in the real run.']];
    return [[line, `This fault hits “${hits[0]}” in the real run, not “${subjectOf(hit)}”.`]];
  });
  return Array.from(new Map(missed), ([line, says]) =>
    realGap(line, says, 'Put it just before the call that it should hit.'),
  );
}

/** A fault that comes before the step it is aimed at tests another situation than the one that the author wrote. */
function mistimedFaults(real: RunMonitor, records: readonly TraceRecord[], simulated: DesignRun): DesignGap[] {
  const byLine = new Map(missedAnchors(simulated, records, real.faults).map((anchor) => [anchor.line, anchor]));
  return Array.from(byLine.values(), ({ line = 1, who, step }) => {
    const name = nameOf(simulated.plan, who);
    const says = `This fault comes just after ${name} ${step} in the simulation, but not in the real run.`;
    return realGap(line, says, `Move the fault to that step in ${name}’s code.`);
  });
}

/** Heartbeats count as messages, so the nth may be another one on a real server. */
function subjectOf({ actor, to, message }: SendRecord): string {
  if (actor === zookeeperId || to === zookeeperId) return operationOf(message);
  return message.type === 'invoke' ? String(message['method']) : 'a reply';
}
