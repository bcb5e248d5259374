/** The trials of `lessons/extras/services/trials.ts` on real servers, all side by side. */
import { setTimeout as delay } from 'node:timers/promises';
import type { TrialId } from '../../lessons/extras/services/trials.ts';
import { kindOf, type Case } from './cases.ts';
import type { Tools } from './find-tools.ts';
import { openLine, type Line } from './line.ts';
import { startPlayer, type Player } from './players.ts';
import { setStage, type Keep, type Stage } from './stages.ts';

/** Times are in ms after the trouble began; null if it didn't happen while the run was watched. */
export interface RealRun extends Case {
  nextMs: number | null;
  toldMs: number | null;
  /** Whether Ana only found out when she let go. */
  isToldAtRelease: boolean;
  /** When the command of `etcd-command` ended its work. */
  wroteMs: number | null;
  /** What a player printed that ended without a reason. That nothing happened then proves nothing. */
  failure: string | undefined;
}

const [heldMs, termMs, awayMs, silentMs, watchedMs] = [2000, 10_000, 2000, 30_000, 46_000];

/** After she got the lock. In the other troubles she works on for longer than the run is watched. */
const anasWorkMs: Partial<Record<TrialId, number>> = { frozen: 4500, 'cut-off': 20_000 };
const longMs = 2 * watchedMs;

/** In `killed-restart`, from Ana's death to the outage. */
const restartsAfterMs = 1000;

/** Between the starts of two rounds: servers that all restart at once would keep each other waiting. */
const apartMs = 700;

const serverTroubles: readonly TrialId[] = [
  'clock',
  'killed-restart',
  'restart',
  'crash',
  'failover',
  'stale-failover',
];

interface Pair extends Case {
  ana: Player;
  bo: Player;
  anasLines: Line[];
  bosLines: Line[];
}

/** Those who share servers. A trouble of the servers strikes all of them at once. */
interface Round {
  stage: Stage;
  pairs: Pair[];
}

/** Takes a minute, and some seconds for every set of servers. @returns a run for each case. */
export async function runRealTrials(cases: readonly Case[], tools: Tools): Promise<RealRun[]> {
  const opened: { close: () => unknown }[] = [];
  const keep: Keep = (thing) => (opened.push(thing), thing);
  try {
    // Starting takes processor time, so all of it is done before anything is timed.
    const rounds: Round[] = [];
    for (const group of groupsOf(cases)) rounds.push(await prepare(group, tools, keep));
    const played = await Promise.allSettled(rounds.map((round, at) => delay(apartMs * at).then(() => play(round))));
    return played.flatMap((result) => {
      if (result.status === 'rejected') throw result.reason;
      return result.value;
    });
  } finally {
    for (const thing of opened.reverse()) await thing.close();
  }
}

const serverTroubleOf = ({ trouble }: Case) => (serverTroubles.includes(trouble) ? trouble : undefined);

function groupsOf(cases: readonly Case[]): Case[][] {
  const keyOf = (trial: Case) => `${kindOf(trial.client)} ${serverTroubleOf(trial) ?? ''}`;
  return [...new Set(cases.map(keyOf))].map((key) => cases.filter((trial) => keyOf(trial) === key));
}

async function prepare(group: Case[], tools: Tools, keep: Keep): Promise<Round> {
  const kind = kindOf(group[0]!.client);
  const stage = await setStage(kind, serverTroubleOf(group[0]!), keep);
  const python = kind === 'postgres' ? tools.psycopg2Python : tools.redisPython;
  const join = async ({ client, trouble }: Case, workMs: number): Promise<[Player, Line[]]> => {
    const lines = await Promise.all(stage.servers.map(async ({ port }) => keep(await openLine(port))));
    const [lock, ports] = [`${client}-${trouble}`, lines.map(({ port }) => port)];
    const player = keep(startPlayer({ client, lock, ports, python, workMs }));
    await player.until('ready');
    return [player, lines];
  };
  const pairs: Pair[] = [];
  for (const trial of group) {
    const [[ana, anasLines], [bo, bosLines]] = await Promise.all([
      join(trial, anasWorkMs[trial.trouble] ?? longMs),
      join(trial, longMs),
    ]);
    pairs.push({ ...trial, ana, bo, anasLines, bosLines });
  }
  return { stage, pairs };
}

const sleepUntil = (atMs: number) => delay(Math.max(0, atMs - performance.now()));

/** An event of the trial: when it was planned, after the trouble began, and when it really was. */
type Mark = readonly [plannedMs: number, atMs: number];

async function play({ stage, pairs }: Round): Promise<RealRun[]> {
  for (const { ana } of pairs) ana.acquire();
  const fromMs = Math.max(...(await Promise.all(pairs.map(({ ana }) => ana.until('held'))))) + heldMs;
  for (const { bo } of pairs) bo.acquire();
  await sleepUntil(fromMs);
  const beganMs = performance.now();
  const [marks] = await Promise.all([
    strikeServers(stage, pairs, beganMs),
    ...pairs.map((pair) => strikeAna(pair, beganMs)),
    sleepUntil(beganMs + watchedMs),
  ]);
  return pairs.map((pair) => runOf(pair, [[0, beganMs], ...marks]));
}

async function strikeAna({ ana, anasLines, trouble }: Pair, beganMs: number): Promise<void> {
  if (trouble === 'killed' || trouble === 'killed-restart') ana.signal('SIGKILL');
  if (trouble === 'stopped') ana.signal('SIGTERM');
  if (trouble === 'reset') for (const line of anasLines) line.reset();
  if (trouble === 'frozen') ana.signal('SIGSTOP');
  if (trouble === 'cut-off') for (const line of anasLines) line.hold();
  await sleepUntil(beganMs + silentMs);
  if (trouble === 'frozen') ana.signal('SIGCONT');
  if (trouble === 'cut-off') for (const line of anasLines) line.resume();
}

/** @returns when the servers were back, if they were away, and when a term ends that started again then. */
async function strikeServers({ jumpClock, outage }: Stage, pairs: Pair[], beganMs: number): Promise<Mark[]> {
  jumpClock?.();
  if (!outage) return [];
  const isAfterKill = pairs[0]!.trouble === 'killed-restart';
  if (isAfterKill) await sleepUntil(beganMs + restartsAfterMs);
  const backMs = (isAfterKill ? restartsAfterMs : 0) + awayMs;
  const sets = pairs.flatMap(({ anasLines, bosLines }) => [anasLines, bosLines]);
  // A PostgreSQL that ends Ana's session just before Bo's grants him the lock on its way down.
  for (const line of sets.flat()) line.hold();
  await outage.begin();
  for (const line of sets.flat()) line.close();
  // etcd counts from its own start, so closed lines can't stand in for its absence.
  if (isAfterKill) await sleepUntil(beganMs + backMs);
  const servers = await outage.end();
  await sleepUntil(beganMs + backMs);
  await Promise.all(sets.flatMap((lines) => lines.map((line, at) => line.reopen(servers[at]!.port))));
  const atMs = performance.now();
  return [
    [backMs, atMs],
    [backMs + termMs, atMs + termMs],
  ];
}

function runOf({ client, trouble, ana, bo }: Pair, marks: Mark[]): RealRun {
  const isAnaAlive = !['killed', 'killed-restart', 'stopped'].includes(trouble) && !anasWorkMs[trouble];
  const failure =
    (bo.said.held === undefined ? bo.failure() : undefined) ??
    (isAnaAlive && !ana.said.lost ? ana.failure() : undefined);
  const all: Mark[] = [...marks, [termMs - heldMs, ana.said.held! + termMs]];
  return {
    client,
    trouble,
    nextMs: timeOf(bo.said.held, all),
    toldMs: timeOf(ana.said.lost ?? ana.said['too-late'], all),
    isToldAtRelease: ana.said.lost === undefined && ana.said['too-late'] !== undefined,
    wroteMs: timeOf(ana.said.wrote, all),
    failure,
  };
}

/** Counts from the nearest event, so that a server that was slow to start doesn't make Bo look late. */
function timeOf(atMs: number | undefined, marks: Mark[]): number | null {
  if (atMs === undefined) return null;
  const [plannedMs, markMs] = marks.toSorted((a, b) => Math.abs(a[1] - atMs) - Math.abs(b[1] - atMs))[0]!;
  return Math.round(plannedMs + atMs - markMs);
}
