/**
 * The simulated ZooKeeper of `zootrope serve`, inside a test's own process.
 *
 *     await using zoo = await startEnsemble({ check: '/report under /lock' });
 *     await zoo.fault('200 ms after somebody holds /lock: expire them');
 *     await runJobs(zoo.connectString);
 *     const { holds, why } = await zoo.verdict();
 */
import { setImmediate } from 'node:timers/promises';
import { formatValue, validOptions } from '../client/arguments.ts';
import { serverCounts, tickTimeRangeMs, type ServeSettings } from './serve.ts';
import { readScript } from './trial/fault-script.ts';
import type { TrialDetails } from './trial/outcome.ts';
import { addFaults, missedFaults, startTrial, testSettings, trialOutcome, type Trial } from './trial/trial.ts';

export interface TestEnsembleOptions {
  /** Which writes need which lock, such as `/report under /lock`. */
  check?: string | readonly string[];
  /** 1 by default. */
  servers?: 1 | 3 | 5;
  /** 200 by default. A session lasts 2 to 20 ticks, whatever its client asks for. */
  tickTimeMs?: number;
  /** The first server's port on 127.0.0.1; each further server takes the next. By default, free ports. */
  port?: number;
}

export interface TestVerdict extends TrialDetails {
  /** Whether every check holds and every fault has happened. */
  holds: boolean;
  /** `unknown` if no check is broken but the run proves nothing: a fault has not happened, or no holder has written. */
  status: 'holds' | 'broken' | 'unknown';
  /** One line for each reason why it doesn't hold; empty if it holds. */
  why: string;
}

export interface TestEnsemble extends AsyncDisposable {
  /** Such as `127.0.0.1:40123`, for any ZooKeeper client in any process. */
  readonly connectString: string;
  /**
   * Injects a fault now (`expire ana`), or plans it (`when ana holds /lock: cut ana`). Takes one fault per line.
   * Rejects if a line is not a fault, or if a fault is due at once and cannot happen.
   */
  fault(text: string): Promise<void>;
  /** Judges the run so far. Also works after `close`. */
  verdict(): Promise<TestVerdict>;
  /** Draws the lock's holders and the late writes as SVG; undefined if the lock was never used. Also works after `close`. */
  figure(): Promise<string | undefined>;
  /** Closes the ports and their connections, and cancels planned faults. `await using` calls it. */
  close(): Promise<void>;
}

/** Starts an empty ensemble. Rejects if an option or a check is invalid, or the port is taken. */
export async function startEnsemble(options: TestEnsembleOptions = {}): Promise<TestEnsemble> {
  validOptions(options, ['check', 'servers', 'tickTimeMs', 'port']);
  const trial = await startTrial(readSettings(options), { claims: readChecks(options.check), needsLiveTargets: true });
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= trial.stop());
  return {
    connectString: trial.connectString,
    async fault(text) {
      if (closed) throw new Error('the ensemble is closed, so it takes no more faults');
      const faults = typeof text === 'string' ? readScript(text, 'fault', trial.ensemble.servers) : [];
      if (faults.length === 0)
        throw new TypeError(`a fault is a sentence such as "expire ana", not ${formatValue(text)}`);
      const failure = await addFaults(trial, faults);
      if (failure !== undefined) throw new Error(failure);
    },
    async verdict() {
      // A fault that has just been triggered may still fail.
      await setImmediate();
      return verdictOf(trial);
    },
    // Loaded on demand: a test that passes draws nothing.
    figure: async () => (await import('./trial/trial-incident.ts')).trialSvg(trial),
    close,
    [Symbol.asyncDispose]: close,
  };
}

function verdictOf(trial: Trial): TestVerdict {
  const { claims, faults, clients } = structuredClone(trialOutcome(trial));
  const reasons = claims
    .flatMap(({ verdict, why, unused }, index) => {
      const { path, lock } = trial.claims[index]!;
      const hint = unused === undefined ? '' : `; nobody used ${unused}`;
      return { holds: [], broken: `"${path} under ${lock}" is broken: ${why}`, unknown: `Not tested: ${why}${hint}` }[
        verdict
      ];
    })
    .concat(missedFaults(faults));
  if (claims.length + faults.length === 0) reasons.push('Not tested: there is no check and no fault');
  const holds = reasons.length === 0;
  const failure = claims.some(({ verdict }) => verdict === 'broken') ? 'broken' : 'unknown';
  return { holds, status: holds ? 'holds' : failure, why: reasons.join('\n'), claims, faults, clients };
}

function readSettings(options: TestEnsembleOptions): ServeSettings {
  const { servers = testSettings.servers, tickTimeMs = testSettings.tickTimeMs, port = testSettings.port } = options;
  if (!serverCounts.includes(servers)) throw new TypeError(`servers must be 1, 3 or 5, not ${formatValue(servers)}`);
  requireRange('tickTimeMs', tickTimeMs, ...tickTimeRangeMs);
  requireRange('port', port, 0, 65_536 - servers);
  return { ...testSettings, servers, tickTimeMs, port };
}

function requireRange(name: string, value: number, least: number, most: number): void {
  if (!Number.isInteger(value) || value < least || value > most)
    throw new TypeError(`${name} must be a whole number from ${least} to ${most}, not ${formatValue(value)}`);
}

function readChecks(check: unknown = []): string[] {
  const checks = [check].flat();
  if (checks.every((text) => typeof text === 'string')) return checks;
  throw new TypeError(
    `check must be a string such as "/report under /lock", or a list of them, not ${formatValue(check)}`,
  );
}
