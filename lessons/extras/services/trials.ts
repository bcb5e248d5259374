/** One trial for every client, written in sentences: Ana has had the lock for 2 s, Bo waits, and something goes wrong. */

import type { RunView } from '../../../core/pictures/timeline/run-view.ts';
import { effectsIn, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { textOf } from '../../../core/trace/fields.ts';
import type { Discovery } from '../../../core/machines/lock-service/lock-client.ts';
import { presets, usualPreset, type PresetId } from '../../../core/machines/lock-service/presets.ts';
import { atWork, timesOf } from '../../../core/authoring/language/judge/event-times.ts';
import { occurrences } from '../../../core/authoring/language/judge/occurrences.ts';
import { run } from '../../../core/authoring/language/index.ts';
import { parseFaultSentence } from '../../../core/authoring/language/parse/faults.ts';
import { tokenize } from '../../../core/authoring/language/parse/tokens.ts';
import { faultKinds, type FaultKind } from '../../../core/simulator/scenario/faults.ts';

export type ClientId = PresetId | 'kazoo' | 'curator';

export const clients: readonly ClientId[] = [...(Object.keys(presets) as PresetId[]), 'kazoo', 'curator'];

/** Times are in ms after the fault began; null if it didn't happen while the run was watched. */
export interface ServiceTrial {
  /** When Bo learns that he has the lock. */
  nextMs: number | null;
  /** When Ana's client finds out that she has lost it, whether her program listens or not. */
  toldMs: number | null;
  how: Discovery | null;
  /** When a client of ZooKeeper says SUSPENDED. */
  warnedMs: number | null;
  /** For how long both programs believe that they hold it, frozen or not. */
  overlapMs: number;
  /** Whether Ana writes over what Bo has written. */
  isLate: boolean;
}

/** As in the measurements, the fault comes just after client-go's first renewal. */
const heldMs = 2100;
const watchedMs = 46_000;

/** A minute of work, which outlasts the watch. */
const worksOn = 'works 5 s, writes the report 12 times';

interface TrialSentences {
  title: string;
  fault: string;
  /** Ana works for as long as she did in the measurements. */
  work?: string;
}

/** By the ids that `measured.json` stores as `trouble`. */
const sentences = {
  frozen: { title: 'Ana freezes', fault: 'pause ana for 30 s', work: 'works 4.5 s, writes the report' },
  killed: { title: 'Ana is killed', fault: 'kill ana' },
  stopped: { title: 'Ana gets SIGTERM', fault: 'terminate ana' },
  'cut-off': { title: 'Ana is cut off', fault: 'partition ana for 30 s', work: 'works 20 s, writes the report' },
  hung: { title: 'Ana’s work hangs', fault: "ana's work hangs" },
  reset: { title: 'Ana’s connection breaks once', fault: 'cut ana' },
  clock: { title: 'The server’s clock jumps', fault: "the server's clock jumps 1 min ahead" },
  'killed-restart': {
    title: 'Ana is killed, and the server restarts',
    fault: `kill ana\n${(heldMs + 1000) / 1000} s after ana holds the lock: restart the server for 2 s`,
  },
  restart: { title: 'The server restarts', fault: 'restart the server for 2 s' },
  crash: { title: 'The server crashes', fault: 'crash the server for 2 s' },
  failover: { title: 'A replica takes over', fault: 'fail over for 2 s' },
  'stale-failover': { title: 'A replica is behind in a failover', fault: 'fail over to a stale replica for 2 s' },
} satisfies Record<string, TrialSentences>;

export type TrialId = keyof typeof sentences;

export const trialIds = Object.keys(sentences) as readonly TrialId[];

/** @returns the catalogue's kind of a trial's first fault. */
export function faultKindOf(trialId: TrialId): FaultKind {
  return parseFaultSentence(tokenize(sentences[trialId].fault.split('\n')[0]!))!.type;
}

/** @returns undefined for a failover of Redlock, which has no replicas. */
export function trialText(client: ClientId, trialId: TrialId): string | undefined {
  const { title, fault, work = worksOn }: TrialSentences = sentences[trialId];
  const isFailover = faultKinds[faultKindOf(trialId)].needsServers === 'several';
  if (isFailover && client.startsWith('redlock')) return undefined;
  const preset = client === 'kazoo' || client === 'curator' ? undefined : presets[client];
  const service = preset?.service;
  return [
    `# ${title}: ${preset?.client ?? (client === 'kazoo' ? client : 'Curator')}`,
    `on ${service ?? 'ZooKeeper'}`,
    // Curator 5.4 was measured, and 5.9 gives its session up sooner.
    ...(service && usualPreset[service] === client ? [] : [`client ${client === 'curator' ? 'curator-5-8' : client}`]),
    ...(isFailover && !service ? ['3 servers'] : []),
    // A leader in Kubernetes has no single piece of work.
    `ana takes the lock, ${service === 'Kubernetes' ? worksOn : work}`,
    `bo takes the lock, ${service === 'Kubernetes' ? worksOn : 'works 5 s, writes the report'}`,
    `${heldMs / 1000} s after ana holds the lock: ${fault}`,
    'show 50 s',
  ].join('\n');
}

/** @throws for a trial that has no text. */
export function runTrial(client: ClientId, trialId: TrialId, seed: number): ServiceTrial {
  const { run: view, setup } = run(trialText(client, trialId) ?? '', { seed, draws: false });
  if (!view || !setup) throw new Error(`${client} has no trial "${trialId}"`);
  const fromMs = timesOf({ who: 'ana', does: 'hold' }, view, setup)[0]!.fromMs + heldMs;
  const untilMs = fromMs + watchedMs;
  const watched = <T extends { atMs: number }>(all: T[]) => all.find(({ atMs }) => atMs <= untilMs);
  const next = watched(effectsIn(stepsOf(view.trace, 'bo/lock'), 'held'));
  const news = watched(newsOf(view));
  const warned = watched(effectsIn(stepsOf(view.trace, 'ana/session'), 'suspended'));
  const bothUntilMs = Math.min(untilMs, believesUntilMs(view, 'ana'), believesUntilMs(view, 'bo'));
  return {
    nextMs: next ? Math.round(next.atMs - fromMs) : null,
    toldMs: news ? Math.round(news.atMs - fromMs) : null,
    how: news?.how ?? null,
    warnedMs: warned ? Math.round(warned.atMs - fromMs) : null,
    overlapMs: next ? Math.round(Math.max(0, bothUntilMs - next.atMs)) : 0,
    isLate: watched(occurrences({ id: 'lateWrite' }, view, setup)) !== undefined,
  };
}

/** A client of ZooKeeper finds out when its session expires: from its own timer, or from the server. */
function newsOf(run: RunView): { atMs: number; how: Discovery }[] {
  const session = stepsOf(run.trace, 'ana/session');
  if (session.length === 0)
    return effectsIn(stepsOf(run.trace, 'ana/lock'), 'lost').map(({ atMs, effect }) => {
      return { atMs, how: textOf(effect, 'how') as Discovery };
    });
  return session
    .filter(({ effects }) => effects.some(({ type }) => type === 'expired'))
    .map(({ atMs, event }) => ({ atMs, how: event.type.includes('after') ? 'deadline' : 'refusal' }));
}

/** Until the program is out of its work, or dead. */
function believesUntilMs(run: RunView, who: string): number {
  return atWork(run, who).at(-1)?.toMs ?? 0;
}

/** One entry for each run, in ms after the fault began. null: not while it was watched. */
export interface Times {
  nextMs: readonly (number | null)[];
  toldMs: readonly (number | null)[];
}

/** The runs of one trial, simulated or real. */
export interface TrialRuns extends Times {
  client: ClientId;
  trouble: TrialId;
}

/** A simulated run shows more than its times. */
export interface Simulated extends TrialRuns {
  trials: readonly ServiceTrial[];
}

export function runsIn<R extends TrialRuns>(all: readonly R[], client: ClientId, trialId: TrialId): R | undefined {
  return all.find((candidate) => candidate.client === client && candidate.trouble === trialId);
}

/** Runs every trial that has a text, except `killed-restart`, which has no column in the tables. */
export function simulateTrials(): Simulated[] {
  return clients.flatMap((client) =>
    trialIds
      .filter((trialId) => trialId !== 'killed-restart' && trialText(client, trialId))
      .map((trialId) => runsOf(client, trialId)),
  );
}

/** Most trials hardly depend on chance, so only those whose first two runs differ get more. */
function runsOf(client: ClientId, trialId: TrialId): Simulated {
  const under = (seeds: readonly number[]) => seeds.map((seed) => runTrial(client, trialId, seed));
  const runs = under([1, 2]);
  const [first = 0, second = 0] = runs.map(({ nextMs }) => nextMs ?? 0);
  if (Math.abs(first - second) > 300) runs.push(...under([3, 4, 5, 6, 7, 8, 9, 10]));
  return {
    client,
    trouble: trialId,
    nextMs: runs.map((run) => run.nextMs),
    toldMs: runs.map((run) => run.toldMs),
    trials: runs,
  };
}
