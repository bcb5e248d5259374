import { formatDuration } from '../../../text/duration.ts';
import { trialOutcome, type Trial } from '../trial/trial.ts';
import { type TransactionObserver, isWithin } from '../trial/transaction-observer.ts';
import { UsageError } from '../../wire/usage-error.ts';
import { attempt, brokenIn, describeExit, hostsVariable, type ProgramRun, type ProgramUnderTest } from './attempt.ts';
import { type Incident, incidentsIn } from '../../../incident/incident.ts';
import type { Proposal } from '../../../sim/changes/proposal.ts';
import { parentOf } from '../../../zk/paths.ts';
import type { Guard } from '../trial/lock-claim.ts';
import { anybody, roles } from '../trial/fault-script.ts';

interface FirstRun {
  calm: ProgramRun;
  /** What it did that faults are about, in words. */
  action?: string;
  faults: string[];
}

/**
 * Runs a program without faults, to see which to try: none if it breaks a claim as it is, or was stopped.
 *
 * @throws {UsageError} when there is no use in trying any.
 */
export async function firstRun(subject: ProgramUnderTest, limitMs: number): Promise<FirstRun> {
  const { applied, scene } = onlooker();
  const calm = await attempt(subject, limitMs, { applied });
  if (subject.stop.aborted || brokenIn(calm) !== undefined) return { calm, faults: [] };
  const { seen, guards } = calm.trial;
  const obstacle = obstacleIn(calm, scene({ seen, guards: [] }));
  if (obstacle !== undefined) throw new UsageError(obstacle);
  const meant = scene({ seen, guards })!;
  return { calm, action: actionIn(meant, seen), faults: faultsFor(meant) };
}

/** @param scene what was seen, whatever the claims are about. */
function obstacleIn({ trial, ended }: ProgramRun, scene: ObservedWork | undefined): string | undefined {
  const end = describeExit(ended);
  if (trial.seen.sessions().length === 0)
    return `the program never connected to {hosts}, which is also in $${hostsVariable}; it ${end}`;
  if (ended.isLate) return `without any fault, the program ${end} (--limit allows more time)`;
  if (ended.exit !== 0) return `without any fault, the program ${end}`;
  if (!scene) return 'the program held no lock and wrote nothing, so there is no moment for a fault';
  const open = trialOutcome(trial).claims.find(({ verdict }) => verdict === 'unknown');
  return open && `--check has nothing to look at: ${open.why}; ${actionIn(scene, trial.seen)}`;
}

function actionIn({ session, lock, path, workMs }: ObservedWork, { nameOf }: TransactionObserver): string {
  const who = nameOf(session);
  if (lock === undefined) return `${who} wrote ${path} without a lock`;
  return path === undefined
    ? `${who} held ${lock}`
    : `${who} held ${lock} and wrote ${path} after ${formatDuration(workMs)}`;
}

/** What a program did, as far as it matters for faults. */
export interface ObservedWork {
  /** The session that did it. */
  session: string;
  /** What somebody held: a lock, or else a place on a list. Without it, nobody held anything. */
  lock?: string;
  /** What its holder wrote to first. */
  path?: string;
  /** From getting the lock to that write, or else to letting go. */
  workMs: number;
  /** Somebody else waited for the lock at that write, or else half-way. */
  isContended: boolean;
  /** The longest session timeout. */
  timeoutMs: number;
}

interface Write {
  session: string;
  atMs: number;
  path: string;
}

/** Watches a run. */
export function onlooker() {
  const writes: Write[] = [];
  let timeoutMs = 0;
  return {
    applied({ header: { session, timeMs: atMs }, txn }: Proposal): void {
      if (txn.type === 'createSession') timeoutMs = Math.max(timeoutMs, txn.timeoutMs);
      for (const part of txn.type === 'multi' ? txn.parts : [txn])
        if (part.type === 'setData') writes.push({ session, atMs, path: part.path });
        else if (part.type === 'create' && part.kind !== 'ephemeral')
          writes.push({ session, atMs, path: withoutNumber(part.path) });
    },
    /** @returns undefined if nobody held or wrote anything; with a guard, its lock and its path alone are looked at. */
    scene({ seen, guards: [guard] }: Pick<Trial, 'seen' | 'guards'>): ObservedWork | undefined {
      const all = incidentsIn(seen.lines()).filter(({ path }) => guard === undefined || path === guard.lock);
      const locks = all.filter(({ purpose }) => purpose !== 'list');
      const scenes = (locks.length > 0 ? locks : all).flatMap((incident) => sceneAt(incident, writes, guard) ?? []);
      const found = scenes.find(({ path }) => path !== undefined) ?? scenes[0];
      if (found) return { ...found, timeoutMs };
      const [first] = writes;
      return first && { session: first.session, path: first.path, workMs: 0, isContended: false, timeoutMs };
    },
  };
}

/** In another run, a sequential znode has another number: what is above it is meant. */
function withoutNumber(path: string): string {
  const parent = parentOf(path) ?? '/';
  return /\d{10}$/.test(path) && parent !== '/' ? parent : path;
}

function sceneAt(
  { path: lock, holdings, queue: line }: Incident,
  writes: readonly Write[],
  guard?: Guard,
): Omit<ObservedWork, 'timeoutMs'> | undefined {
  const isMeant = ({ path }: Write) => !isWithin(path, lock) && (!guard || isWithin(path, guard.path));
  const turns = holdings.map(({ ephemeral: { session }, fromMs, toMs }) => {
    const write = writes.find((write) => {
      return write.session === session && write.atMs >= fromMs && write.atMs <= toMs && isMeant(write);
    });
    // Who never lets go has it for as long as the run lasts, which is of no use here.
    const untilMs = write?.atMs ?? (toMs === Infinity ? fromMs : toMs);
    return { session, write, workMs: untilMs - fromMs, lookMs: write?.atMs ?? (fromMs + untilMs) / 2 };
  });
  const turn = turns.find(({ write }) => write) ?? turns[0];
  if (!turn) return undefined;
  const { session, write, workMs, lookMs } = turn;
  const isContended = line.ephemerals.some(({ fromMs, toMs = Infinity, heldFromMs = Infinity }) => {
    return fromMs < lookMs && toMs > lookMs && heldFromMs > lookMs;
  });
  return { session, lock, ...(write && { path: guard?.path ?? write.path }), workMs, isContended };
}

/** How many faults are tried. */
const most = 10;

/**
 * What happens to those who use locks, at the moments that matter: at work, while a write is on its way, and when they have got the lock.
 *
 * @returns lines as `readFault` takes them, those first that do most harm.
 */
export function faultsFor({ lock, path, workMs, isContended, timeoutMs }: Omit<ObservedWork, 'session'>): string[] {
  const [long, short] = [formatDuration(2 * timeoutMs), formatDuration(timeoutMs / 2)];
  const { doer, next } = roles;
  const taking = lock === undefined ? undefined : `when ${anybody} holds ${lock}`;
  const under = lock === undefined ? '' : ` under ${lock}`;
  const writing = path === undefined ? undefined : `when ${anybody} writes ${path}${under}`;
  // More digits would only look exact.
  const halfWay = formatDuration(Math.max(1, Number((workMs / 2).toPrecision(2))));
  const working = lock === undefined ? writing : `${halfWay} after ${anybody} holds ${lock}`;
  const all = [
    [working, `pause ${doer} for ${long}`],
    [working, `pause ${doer} for ${short}`],
    [working, `expire ${doer}`],
    [working, `cut ${doer} for ${long}`],
    [working, `kill server-1 for ${short}`],
    [writing, `pause ${doer} for ${long}`],
    [writing, `cut ${doer}`],
    [writing, `lose a reply to ${doer}`],
    [taking, `lose a reply to ${doer}`],
    [isContended ? (writing ?? working) : undefined, `pause ${next} for ${long}`],
    // For those who do less than that.
    [writing, `expire ${doer}`],
    [working, `cut ${doer}`],
    [taking, `pause ${doer} for ${long}`],
    [taking, `expire ${doer}`],
  ];
  const lines = all.flatMap(([moment, fault]) => (moment === undefined ? [] : [`${moment}: ${fault}`]));
  return [...new Set(lines)].slice(0, most);
}
