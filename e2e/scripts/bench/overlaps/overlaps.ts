import { setMaxListeners } from 'node:events';
import { loadavg } from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { groups } from 'd3-array';
import type { Command } from '../../../contenders/commands.ts';
import { linkFaults } from '../../../nemesis/link-faults.ts';
import { startEnsemble } from '../../../servers/start-ensemble.ts';
import { hasDoubted } from './beliefs.ts';
import { findLibraries, startLibrary, type Holder } from './library.ts';
import { faultTrial, healthyTrial, type Handover, type Setup } from './trials.ts';

type Progress = (line: string) => void;

/** Faults begin at even steps across this time, so they meet new and old holds at different phases of their pings. */
const latestFaultMs = 11_300;

/** A tie counts against the holder. */
const overlaps = ({ marginMs }: Handover): boolean => marginMs <= 0;
const doubts = ({ beliefs }: Holder): boolean => hasDoubted(beliefs);

/**
 * Whether a holder stops before its successor holds, and whether it doubts without cause. A round has each fault twice,
 * while a second ensemble spends two minutes without faults.
 */
export async function benchOverlaps(rounds: number, progress: Progress) {
  const commands = findLibraries();
  const limitMinutes = 2.5 + 3.5 * rounds;
  const limit = new AbortController();
  const timer = setTimeout(
    () => limit.abort(new Error(`overlaps: not done after ${limitMinutes} minutes`)),
    60_000 * limitMinutes,
  );
  setMaxListeners(0, limit.signal);
  const report = withLoad(progress);
  const onMinute = (minute: number, holders: readonly Holder[]) =>
    report(`healthy minute ${minute} of ${2 * rounds}, false doubts: ${tally(holders, doubts)}`);
  const [handovers, healthy] = await Promise.all([
    withSetup(commands, limit.signal, (setup) => allFaults(setup, 2 * rounds, report)),
    withSetup(commands, limit.signal, (setup) => healthyTrial(setup, 2 * rounds, onMinute)),
  ]).finally(() => {
    clearTimeout(timer);
    limit.abort();
  });
  return { summary: summaryOf(handovers, healthy), handovers, healthy };
}

/** The relays run in this process, so a stall here is a fault on every link. */
function withLoad(progress: Progress): Progress {
  const stalls = monitorEventLoopDelay();
  stalls.enable();
  return (line) => {
    progress(`  ${line}; load ${loadavg()[0]!.toFixed(1)}, longest stall ${Math.round(stalls.max / 1e6)} ms`);
    stalls.reset();
  };
}

async function withSetup<T>(
  commands: ReadonlyMap<string, Command>,
  signal: AbortSignal,
  use: (setup: Setup) => Promise<T>,
): Promise<T> {
  const ensemble = await startEnsemble({ relayed: true, config: { forceSync: 'yes' } });
  const libraries = [...commands].map(([name, command]) => startLibrary(name, command));
  const stopLibraries = () => libraries.forEach((library) => library.stop());
  signal.addEventListener('abort', stopLibraries);
  try {
    return await use({ ensemble, libraries, signal });
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    stopLibraries();
    await ensemble.stop();
  }
}

async function allFaults(setup: Setup, times: number, progress: Progress): Promise<Handover[]> {
  const handovers: Handover[] = [];
  for (let time = 1; time <= times; time++)
    for (const fault of linkFaults) {
      const found = await faultTrial(setup, fault, (latestFaultMs * (time - 0.5)) / times);
      handovers.push(...found);
      progress(
        `${fault.name} ${time} of ${times}, overlaps: ${tally(found, overlaps)}; our margin ${ourMargin(found)}`,
      );
    }
  return handovers;
}

function summaryOf(handovers: readonly Handover[], healthy: readonly Holder[]): string[] {
  const rows = groups(handovers, ({ fault, timeoutMs }) => `${fault}, ${timeoutMs / 1000} s sessions`);
  return [
    ...rows.map(
      ([name, row]) => `overlaps under ${name}: ${tally(row, overlaps)}; our smallest margin ${ourMargin(row)}`,
    ),
    `false doubts before a fault: ${tally(handovers, ({ doubtedEarly }) => doubtedEarly)}`,
    `false doubts without faults: ${tally(healthy, doubts)}`,
  ];
}

/** How many holders of each library it applies to. */
function tally<T extends Holder>(holders: readonly T[], applies: (holder: T) => boolean): string {
  return groups(holders, ({ library }) => library)
    .map(([library, own]) => `${library} ${own.filter(applies).length} of ${own.length}`)
    .join(', ');
}

function ourMargin(handovers: readonly Handover[]): string {
  return `${Math.min(...handovers.filter(({ library }) => library === 'ours').map(({ marginMs }) => marginMs))} ms`;
}
