import { type Harm, harmAt } from '../../core/analysis/check/harm.ts';
import { savedBy, writerOf } from '../../core/analysis/facts/report.ts';
import type { Step } from '../../core/analysis/facts/steps.ts';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import { nameOf } from '../../core/text/names.ts';
import type { Feed } from '../../core/trace/feed.ts';
import { participantOf } from '../../core/trace/participant-of.ts';

interface Worker {
  name: string;
  state: string;
  sinceMs: number;
  runs: number;
  saves: number;
  longestWaitMs: number;
}

export interface Facts {
  workers: Worker[];
  lines: readonly string[];
  /** When the report last accepted a save. */
  savedMs?: number;
  /** The first lost update. */
  loss?: { culprit: string; victim: string };
  /** Whether two workers have been busy at once. */
  hasOverlap: boolean;
  hasRefused?: boolean;
  /** When ZooKeeper first ended a session. */
  expiredMs?: number;
}

export function watch(feed: Feed, { actors }: Scenario): Facts {
  const facts: Facts = { workers: [], lines: [], hasOverlap: false };
  for (const address of Object.keys(actors).filter((own) => own.endsWith('/appender'))) {
    const worker = { name: participantOf(address), state: 'idle', sinceMs: 0, runs: 0, saves: 0, longestWaitMs: 0 };
    facts.workers.push(worker);
    feed.steps(address).forEach(({ from, to, atMs, event }) => {
      if (from === to) return;
      if (from === 'idle') worker.runs++;
      if (from === 'waiting') worker.longestWaitMs = Math.max(worker.longestWaitMs, atMs - worker.sinceMs);
      if (event.type === 'written') worker.saves++;
      worker.state = to;
      worker.sinceMs = atMs;
      facts.hasOverlap ||= facts.workers.filter(({ state }) => state !== 'idle' && state !== 'leaving').length > 1;
    });
  }
  feed.steps('report').forEach((step) => {
    const saved = savedBy(step);
    if (saved) [facts.lines, facts.savedMs] = [saved.lines, step.atMs];
    else if (step.event.type === 'write') facts.hasRefused = true;
  });
  onLoss(feed, (_, loss) => (facts.loss ??= loss));
  feed.records('session').forEach(({ change, atMs }) => {
    if (change === 'expired') facts.expiredMs ??= atMs;
  });
  return facts;
}

export function judge(feed: Feed, report: (harm: Harm) => void): void {
  onLoss(feed, (step, { culprit, victim }) =>
    report(harmAt(step, 'lost-update', `${nameOf(culprit)} erases ${nameOf(victim)}’s line`, { culprit })),
  );
}

function onLoss(feed: Feed, read: (step: Step, loss: NonNullable<Facts['loss']>) => void): void {
  feed.steps('report').forEach((step) => {
    const { lines = [], dropped = [] } = savedBy(step) ?? {};
    if (dropped[0]) read(step, { culprit: writerOf(lines.at(-1)!), victim: writerOf(dropped[0]) });
  });
}
