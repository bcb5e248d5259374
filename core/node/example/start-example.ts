/** `zootrope watch --example`: three replicas of a job, their ZooKeeper, and the bank that they call. */
import { fileURLToPath } from 'node:url';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { packageFile } from '../wire/version.ts';
import { exampleFaults, type ExampleFaults } from './example-faults.ts';
import { startFlakyBank } from './flaky-bank.ts';
import { startFreezable, type FreezableProcess } from './freezable-process.ts';

export interface RunningExample extends ExampleFaults {
  connectString: string;
  /** For the terminal. */
  instructions: string;
  /** Starts the replicas. @returns an exit status, once they have all ended. */
  run(): Promise<number>;
  /** Ends the replicas, including a frozen one. */
  stop(): void;
  /** Also ends the ensemble and the bank. */
  close(): Promise<void>;
}

const names = ['billing-1', 'billing-2', 'billing-3'];

/** @param env for the replicas. */
export async function startExample(env: NodeJS.ProcessEnv): Promise<RunningExample> {
  const program = fileURLToPath(packageFile('docs/examples/watch/replica.mjs'));
  const [zoo, bank] = await Promise.all([startEnsemble(), startFlakyBank()]);
  const { connectString } = zoo;
  const replicas = new Map<string, FreezableProcess>();
  const faults = exampleFaults({ connectString, replicas, bank });
  let isStopped = false;

  function stop(): void {
    isStopped = true;
    for (const replica of replicas.values()) replica.kill();
  }

  async function runReplica(name: string): Promise<number> {
    const replica = startFreezable(program, { ...env, NAME: name, ZOOKEEPER: connectString, BANK: bank.url });
    replicas.set(name, replica);
    const status = await replica.ended;
    replicas.delete(name);
    return status;
  }

  return {
    connectString,
    instructions: [
      'Open that page, and press “Freeze the holder”. After 4 s, that replica loses the lock to another.',
      'Then wake it, and press “Break the service” to see the breakers open. Ctrl-C ends the example.',
      `The three replicas run ${program}`,
    ].join('\n'),
    async run() {
      const statuses = isStopped ? [] : await Promise.all(names.map(runReplica));
      return isStopped ? 0 : (statuses.find((status) => status !== 0) ?? 0);
    },
    stop,
    async close() {
      stop();
      await Promise.all([zoo.close(), bank.close()]);
    },
    ...faults,
  };
}
