/** Lends the ensemble of `zootrope serve --control` to one test at a time. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { UsageError } from '../../../text/usage-error.ts';
import { version } from '../../wire/version.ts';
import { checkEnsembleOptions, checksOf } from '../ensemble-options.ts';
import { ensembleOf, type OpenEnsemble } from '../start-ensemble.ts';
import type { TestFault } from '../trial/outcome.ts';
import type { Trial } from '../trial/trial.ts';
import { outsideWork } from './outside-work.ts';
import { settingsHeader, versionHeader, type SharedSettings, type TurnCalls, type TurnGrant } from './protocol.ts';
import { expireWhenGone, planRecovery } from './recovery.ts';

export interface SharedEnsemble {
  /** The current test's trial, or the one between tests. */
  trial(): Trial;
  /** From now on, a check of that run's configuration also applies outside its tests. */
  addRun(name: string): void;
  /** Resolves when the turn is over. @throws {UsageError} at once, if this ensemble can't be shared. */
  lend(response: ServerResponse): Promise<void>;
  /** @throws {UsageError} */
  call(id: string, name: string, body: string): Promise<unknown>;
}

/** @param refusal why tests can't take turns, if they can't. */
export function sharedEnsemble(first: Trial, refusal?: string): SharedEnsemble {
  let trial = first;
  let line: Promise<unknown> = Promise.resolve();
  let current: { id: string; calls: TurnCalls } | undefined;
  let missing: string[] = [];
  const { servers, tickTimeMs } = first;
  const settings: SharedSettings = { servers: servers.length, tickTimeMs, port: servers[0]!.port };
  const outside = outsideWork();
  /** A test's checks go on until the ensemble has recovered. A test that has failed needs no second failure. */
  let phase: 'outside' | 'test' | 'passed' = 'outside';
  let turns = 0;
  const judge = (): void => (phase === 'test' ? undefined : outside.judge(trial.claims, phase === 'passed'));
  first.onApplied(judge);

  /** @param checks those of a test. */
  function restart(checks?: readonly string[]): Trial {
    judge();
    trial = trial.restart(checks ?? outside.checks());
    phase = checks ? 'test' : 'outside';
    return trial;
  }

  async function runTurn(response: ServerResponse): Promise<void> {
    if (response.closed) return;
    const recovery = planRecovery(restart());
    let hasPassed = false;
    const onPassed = (): void => {
      hasPassed = true;
      if (phase === 'test') phase = 'passed';
      judge();
    };
    current = { id: randomUUID(), calls: turnCalls(restart, onPassed) };
    const grant: TurnGrant = { id: current.id, connectString: trial.connectString, missing };
    response.write(`${JSON.stringify(grant)}\n`);
    await once(response, 'close');
    current = undefined;
    const ended = trial;
    const isCalm = (): boolean => trial === ended || trial.plan.all.every(({ atMs }) => atMs === undefined);
    missing = await recovery.run(ended, hasPassed, (sessions) => expireWhenGone(sessions, ended, isCalm));
    restart();
  }

  return {
    trial: () => trial,
    addRun(name) {
      // Every turn ends with a restart.
      if (refusal === undefined && outside.addRun(name) && turns === 0) restart();
    },
    async lend(response) {
      response.setHeader(versionHeader, version()).setHeader(settingsHeader, JSON.stringify(settings));
      if (refusal !== undefined) throw new UsageError(refusal);
      response.flushHeaders();
      turns++;
      const turn = line.then(() => runTurn(response)).finally(() => turns--);
      line = turn.catch(() => response.destroy());
      await line;
    },
    async call(id, name, body) {
      if (current?.id !== id) throw new UsageError('this test’s turn is over; await every call to zoo within its test');
      if (!Object.hasOwn(current.calls, name)) throw new UsageError('a turn has no such call');
      try {
        return await current.calls[name as keyof TurnCalls]((JSON.parse(body) as { value: never }).value);
      } catch (error) {
        throw new UsageError((error as Error).message);
      }
    },
  };
}

function turnCalls(restart: (checks: readonly string[]) => Trial, onPassed: () => void): TurnCalls {
  const faults: TestFault[] = [];
  let opened: OpenEnsemble | undefined;
  const ensemble = (check?: unknown): OpenEnsemble =>
    (opened ??= ensembleOf(restart(checksOf(checkEnsembleOptions({ check }, 'zooOptions')))));
  return {
    open: (checks) => void ensemble(checks),
    fault: async (text) => faults.push(await ensemble().zoo.fault(text)) - 1,
    heal: async (fault) => faults[fault]?.heal(),
    called: (call) => ensemble().called(call),
    serviceChanged: (state) => ensemble().serviceChanged(state),
    close: () => ensemble().zoo.close(),
    review: () => ensemble().review(),
    history: (startedAtMs) => ensemble().history(startedAtMs),
    draw: (context) => ensemble().draw(context),
    passed: onPassed,
  };
}
