/** `zootrope watch --example`: three processes, their ZooKeeper, and the service that they call. */
import { fileURLToPath } from 'node:url';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { packageFile } from '../wire/version.ts';
import { exampleFaults, type ExampleFaults } from './example-faults.ts';
import type { Example } from './examples.ts';
import { startFlakyService } from './flaky-service.ts';
import { startFreezable, type FreezableProcess } from './freezable-process.ts';

export interface RunningExample extends ExampleFaults {
  connectString: string;
  /** For the terminal. */
  instructions: string;
  /** Starts the processes. @returns an exit status, once they have all ended. */
  run(): Promise<number>;
  /** Ends the processes, including a frozen one. */
  stop(): void;
  /** Also ends the ensemble and the service. */
  close(): Promise<void>;
}

/** @param env for the processes. */
export async function startExample(example: Example, env: NodeJS.ProcessEnv): Promise<RunningExample> {
  const { names, serviceVariable, words } = example;
  const program = fileURLToPath(packageFile(`docs/examples/watch/${example.program}`));
  const [zoo, service] = await Promise.all([startEnsemble(), startFlakyService(example.habits)]);
  const { connectString } = zoo;
  const processes = new Map<string, FreezableProcess>();
  const faults = exampleFaults(example, { connectString, processes, service });
  let isStopped = false;

  function stop(): void {
    isStopped = true;
    for (const child of processes.values()) child.kill();
  }

  async function runProcess(name: string): Promise<number> {
    const child = startFreezable(program, {
      ...env,
      NAME: name,
      ZOOKEEPER: connectString,
      [serviceVariable]: service.url,
    });
    processes.set(name, child);
    const status = await child.ended;
    processes.delete(name);
    return status;
  }

  return {
    connectString,
    instructions: [
      `Open that page, and press “Freeze ${words.holder}”. After 4 s, another ${words.process} takes its place.`,
      `Then wake it, and press “Break the ${words.service}” to see the breakers open. Ctrl-C ends the example.`,
      `The three ${words.process}s run ${program}`,
    ].join('\n'),
    async run() {
      const statuses = isStopped ? [] : await Promise.all(names.map(runProcess));
      return isStopped ? 0 : (statuses.find((status) => status !== 0) ?? 0);
    },
    stop,
    async close() {
      stop();
      await Promise.all([zoo.close(), service.close()]);
    },
    ...faults,
  };
}
